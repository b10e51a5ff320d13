//! Where a path of a static pod is on its node.

use serde_json::Value;

/// The innermost of the `volumeMounts` of a container that contains a path, and the rest of the path below it.
pub fn mount_of<'a, 'p>(mounts: &'a Value, path: &'p str) -> Option<(&'a Value, &'p str)> {
    let containing = mounts.as_array()?.iter().filter_map(|mount| {
        let rest: &str = path.strip_prefix(mount["mountPath"].as_str()?.trim_end_matches('/'))?;
        (rest.is_empty() || rest.starts_with('/')).then_some((mount, rest.trim_end_matches('/')))
    });
    containing.min_by_key(|(_, rest)| rest.len())
}

/// `mounts` are those of the container, and `volumes` those of its pod. `None`: the path is in the image or in another
/// kind of volume, or its place depends on a variable.
pub fn host_path(mounts: &Value, volumes: &Value, path: &str) -> Option<String> {
    let (mount, rest) = mount_of(mounts, path).filter(|(mount, _)| mount["subPathExpr"].is_null())?;
    let volume: &Value = volumes
        .as_array()?
        .iter()
        .find(|volume| volume["name"] == mount["name"])?;
    let folder: &str = volume["hostPath"]["path"].as_str()?.trim_end_matches('/');
    Some(
        match mount["subPath"].as_str().unwrap_or_default().trim_end_matches('/') {
            "" => format!("{folder}{rest}"),
            inner => format!("{folder}/{inner}{rest}"),
        },
    )
}

/// The same for the first container of a pod.
pub fn host_path_in(pod: &Value, path: &str) -> Option<String> {
    host_path(
        &pod["spec"]["containers"][0]["volumeMounts"],
        &pod["spec"]["volumes"],
        path,
    )
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn the_innermost_mount_and_its_sub_path_count() {
        let mounts = json!([
            {"name": "host", "mountPath": "/etc/pki/"},
            {"name": "host", "mountPath": "/etc/pki/etcd", "subPath": "of-etcd"},
            {"name": "host", "mountPath": "/logs", "subPathExpr": "$(POD)"},
            {"name": "scratch", "mountPath": "/tmp"},
        ]);
        let volumes = json!([{"name": "host", "hostPath": {"path": "/srv/"}}, {"name": "scratch", "emptyDir": {}}]);
        for (path, wanted) in [
            ("/etc/pki/ca.crt", Some("/srv/ca.crt")),
            ("/etc/pki/etcd/ca.crt", Some("/srv/of-etcd/ca.crt")),
            ("/etc/pki/etcd/", Some("/srv/of-etcd")),
            ("/etc/pki-old/ca.crt", None),
            ("/logs/audit", None),
            ("/tmp/a", None),
        ] {
            assert_eq!(host_path(&mounts, &volumes, path).as_deref(), wanted, "{path}");
        }
    }
}
