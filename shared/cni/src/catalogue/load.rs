//! Reads the catalogue. The built-in entries are `catalogue/*.yaml`. A file of the user (`--catalogue`) has the same
//! form and takes precedence.

use std::{collections::BTreeSet, path::Path};

use upkeep::{Error, Exit, Result, input};
use wildmatch::WildMatch;

use super::{Entry, PLUGIN_FOLDERS, Pattern, Role};

pub(super) const BUILT_IN: [(&str, &str); 11] = [
    ("calico.yaml", include_str!("../../catalogue/calico.yaml")),
    ("flannel.yaml", include_str!("../../catalogue/flannel.yaml")),
    ("cilium.yaml", include_str!("../../catalogue/cilium.yaml")),
    ("weave.yaml", include_str!("../../catalogue/weave.yaml")),
    ("antrea.yaml", include_str!("../../catalogue/antrea.yaml")),
    ("kube-router.yaml", include_str!("../../catalogue/kube-router.yaml")),
    ("multus.yaml", include_str!("../../catalogue/multus.yaml")),
    (
        "ovn-kubernetes.yaml",
        include_str!("../../catalogue/ovn-kubernetes.yaml"),
    ),
    ("kube-ovn.yaml", include_str!("../../catalogue/kube-ovn.yaml")),
    ("kubernetes.yaml", include_str!("../../catalogue/kubernetes.yaml")),
    ("host.yaml", include_str!("../../catalogue/host.yaml")),
];

/// Folders that belong to all CNIs, to Kubernetes, to container runtimes and to the system.
const SHARED: [&str; 28] = [
    "/etc/cni/net.d",
    "/opt/cni/bin",
    "/var/lib/cni/networks",
    "/var/lib/cni/results",
    "/var/lib/cni/cache",
    "/run/netns",
    "/sys/fs/bpf",
    "/etc/kubernetes/manifests",
    "/etc/kubernetes/pki",
    "/etc/rancher",
    "/etc/ssh",
    "/var/lib/etcd",
    "/var/lib/kubelet/pki",
    "/var/lib/kubelet/plugins",
    "/var/lib/kubelet/pods",
    "/var/lib/rancher",
    "/var/lib/containerd",
    "/var/lib/containers",
    "/var/lib/docker",
    "/run/containerd",
    "/run/systemd",
    "/boot",
    "/home",
    "/root/.ssh",
    "/var/lib/kubelet/plugins_registry",
    "/usr/local/bin",
    "/usr/lib",
    "/var/log/pods",
];

/// Resources that an entry cannot list as its objects: a deletion would also remove what belongs to others.
const KEPT: [&str; 3] = ["namespaces", "nodes", "customresourcedefinitions.apiextensions.k8s.io"];

/// Patterns need far more memory than their text, so they are counted before they are compiled.
const MAX_PATTERNS: usize = 2_000;

const FORMAT: &str = "see https://github.com/kubectl-upkeep/kubectl-upkeep/tree/main/shared/cni/catalogue#readme";

/// All entries. Those of the user come first.
#[derive(Debug, Clone, Default)]
pub struct Catalogue {
    /// No two have the same name.
    pub entries: Vec<Entry>,
}

impl Catalogue {
    /// The entries that are part of this program.
    ///
    /// # Errors
    /// Never: the tests read the same data.
    pub fn built_in() -> Result<Self> {
        let mut entries = Vec::new();
        for (name, text) in BUILT_IN {
            entries.extend(parse(name, text)?);
        }
        Ok(Self { entries })
    }

    /// With the entries of a file before the others. An entry replaces a built-in one of the same name.
    ///
    /// # Errors
    /// The file cannot be read, or an entry is invalid.
    pub fn with_file(self, path: &Path) -> Result<Self> {
        let name = path.display().to_string();
        let mut entries = parse(&name, &read(path)?)?;
        let own: BTreeSet<String> = entries.iter().map(|entry| entry.name.clone()).collect();
        entries.extend(self.entries.into_iter().filter(|entry| !own.contains(&entry.name)));
        let catalogue = Self { entries };
        match catalogue.problem() {
            Some(problem) => Err(Error::usage(format!("cannot use {name}: {problem}")).hint(FORMAT)),
            None => Ok(catalogue),
        }
    }

    /// The entry with this name.
    pub fn entry(&self, name: &str) -> Option<&Entry> {
        self.entries.iter().find(|entry| entry.name == name)
    }

    /// The name of the entry that a user means: `calico` for `Calico`. An unknown name stays as it is.
    pub fn spelling<'a>(&'a self, typed: &'a str) -> &'a str {
        let similar = || self.entries.iter().find(|entry| entry.name.eq_ignore_ascii_case(typed));
        self.entry(typed).or_else(similar).map_or(typed, |entry| &entry.name)
    }

    /// All CNIs, without the programs that only look similar.
    pub fn cnis(&self) -> impl Iterator<Item = &Entry> {
        self.entries.iter().filter(|entry| entry.role == Role::Cni)
    }

    /// The files of all entries, for the script that looks for them on a node. Only some runtimes name the folders of their
    /// plugins, so the usual ones are included.
    pub fn files(&self) -> Vec<String> {
        let files = self.entries.iter().flat_map(|entry| {
            let plugins = entry.plugins.iter();
            let plugins = plugins.flat_map(|plugin| PLUGIN_FOLDERS.map(|folder| format!("{folder}/{plugin}")));
            entry.files.iter().chain(&entry.needs).cloned().chain(plugins)
        });
        files.collect()
    }

    /// What the format alone cannot exclude.
    pub(super) fn problem(&self) -> Option<String> {
        let mut names = BTreeSet::new();
        self.entries.iter().find_map(|entry| {
            let name = &entry.name;
            if !names.insert(name) {
                return Some(format!("two entries have the name {name}"));
            }
            if let Some(part) = entry.parts.iter().find(|part| self.entry(part).is_none()) {
                return Some(format!("{name} has the part {part}, which is not an entry"));
            }
            if let Some(file) = entry.files.iter().chain(&entry.needs).find(|file| !is_own(file)) {
                return Some(format!(
                    "{name} has the file {file}, which is not an absolute path, or includes a folder that others use"
                ));
            }
            if let Some(resource) = entry.objects.keys().find(|resource| KEPT.contains(&resource.as_str())) {
                return Some(format!("{name} has {resource} as objects, which can belong to others"));
            }
            let object = entry.objects.values().flatten().find(|object| !is_exact(object))?;
            Some(format!(
                "{name} has the object {object:?}, which is not NAME or NAMESPACE/NAME"
            ))
        })
    }
}

/// Whether it names one object: `calico-node`, `kube-system/calico-config`.
fn is_exact(object: &str) -> bool {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '.' | ':');
    let is_name = |part: &str| part.starts_with(|c: char| c.is_ascii_alphanumeric()) && part.chars().all(is_plain);
    object.split('/').count() < 3 && object.split('/').all(is_name)
}

/// Whether a pattern of files is an absolute path, and includes no folder that others use.
fn is_own(file: &str) -> bool {
    let file = file.trim_end_matches('/');
    let pattern = WildMatch::new(file);
    let mut shared = SHARED.iter().flat_map(|folder| Path::new(folder).ancestors());
    let is_shared = shared.any(|folder| pattern.matches(&folder.to_string_lossy()));
    // `/x/../etc` and `//etc` are other names of `/etc`.
    let mut parts = file.split('/').skip(1);
    let is_plain = parts.all(|part| !matches!(part, "" | "." | ".."));
    file.starts_with('/') && is_plain && !file.ends_with("/*") && !is_shared
}

fn read(path: &Path) -> Result<String> {
    let text = input::read(path, Exit::Usage)?;
    // `parse` reports invalid YAML.
    let documents: Vec<serde_json::Value> = input::documents(&text).unwrap_or_default();
    if documents.iter().map(Pattern::count_in).sum::<usize>() > MAX_PATTERNS {
        let name = path.display();
        return Err(Error::usage(format!("cannot use {name}: it has more than {MAX_PATTERNS} patterns")).hint(FORMAT));
    }
    Ok(text)
}

fn parse(name: &str, text: &str) -> Result<Vec<Entry>> {
    let lists = input::documents::<Vec<Entry>>(text).map_err(|why| {
        Error::usage(format!("cannot use {name}: it is not a list of CNIs"))
            .caused_by(why)
            .hint(FORMAT)
    })?;
    Ok(lists.into_iter().flatten().collect())
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use upkeep::Exit;

    use super::*;

    fn with(text: &str) -> Result<Catalogue> {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("own.yaml");
        std::fs::write(&file, text).unwrap();
        Catalogue::built_in().unwrap().with_file(&file)
    }

    const OWN: &str = "- {name: own, title: Own, role: cni, sources: []}\n";

    #[test]
    fn patterns_have_limits() {
        let too_large = Pattern::try_from("(a{400}){400}".to_owned()).unwrap_err();
        assert!(too_large.contains("is too large"), "{too_large}");
        assert!(Pattern::try_from(".{1,253}".to_owned()).is_ok());
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(&file, "- a+\n".repeat(MAX_PATTERNS + 1)).unwrap();
        assert!(
            read(file.path())
                .unwrap_err()
                .to_string()
                .ends_with("more than 2000 patterns")
        );
    }

    #[test]
    fn names_can_have_capitals() {
        assert_eq!(Catalogue::built_in().unwrap().spelling("Calico"), "calico");
    }

    #[test]
    fn entries_of_the_user_come_first_and_replace_others() {
        let built_in = Catalogue::built_in().unwrap().entries.len();
        let catalogue = with(&format!(
            "{OWN}- {{name: calico, title: Mine, role: foreign, sources: []}}\n"
        ))
        .unwrap();
        let first: Vec<&str> = catalogue
            .entries
            .iter()
            .map(|entry| entry.title.as_str())
            .take(2)
            .collect();
        assert_eq!(first, ["Own", "Mine"]);
        assert_eq!(catalogue.entries.len(), built_in + 1);
        assert_eq!(catalogue.entry("calico").unwrap().title, "Mine");
        assert!(catalogue.cnis().all(|entry| entry.name != "calico"));
        assert!(catalogue.entry("none").is_none());
    }

    #[test]
    fn an_invalid_entry_is_refused_with_the_reason() {
        let twice = OWN.repeat(2);
        let cases = [
            ("- {name: own}", "missing field"),
            (
                "- {name: own, title: Own, role: cni, sources: [], colour: red}",
                "colour",
            ),
            (
                "- {name: own, title: Own, role: cni, sources: [], chains: ['a(']}",
                "\"a(\" is not a regular expression",
            ),
            (twice.as_str(), "two entries have the name own"),
            (
                "- {name: own, title: Own, role: cni, sources: [], parts: [none]}",
                "which is not an entry",
            ),
            (
                "- {name: own, title: Own, role: cni, sources: [], files: [/etc/cni/net.d/]}",
                "a folder that others use",
            ),
            (
                "- {name: own, title: Own, role: cni, sources: [], objects: {namespaces: [own]}}",
                "which can belong to others",
            ),
            (
                "- {name: own, title: Own, role: cni, sources: [], objects: {services: [own/own-*]}}",
                "which is not NAME or NAMESPACE/NAME",
            ),
        ];
        for (text, reason) in cases {
            let error = with(text).unwrap_err();
            let shown = format!("{error} {}", error.causes().join(" "));
            assert!(shown.contains(reason), "{text}: {shown}");
            assert_eq!(error.exit(), Exit::Usage);
        }
        let folder = tempfile::tempdir().unwrap();
        let of = |path: &Path| Catalogue::default().with_file(path).unwrap_err().to_string();
        assert!(of(folder.path()).contains("cannot read"));
        assert!(of(&folder.path().join("none")).contains("cannot read"));
    }

    #[test]
    fn an_object_has_an_exact_name() {
        for object in ["calico-node", "kube-system/calico-config", "system:kube-ovn-cni"] {
            assert!(is_exact(object), "{object}");
        }
        for object in ["", "calico-*", "kube-system/", "/x", "a/b/c", "..", "a/..", "a?b"] {
            assert!(!is_exact(object), "{object}");
        }
    }

    #[test]
    fn a_file_never_includes_a_folder_of_all_cnis() {
        for file in [
            "/var/lib/calico",
            "/etc/cni/net.d/calico-tls",
            "/opt/cni/bin/weave-plugin-*",
        ] {
            assert!(is_own(file), "{file}");
        }
        let shared = [
            "/",
            "/*",
            "/etc",
            "/etc/cni*",
            "/etc/cni/net.d/",
            "/etc/cni/net.d/*",
            "/etc/cni/net.d/*/",
            "/var/lib/cni",
            "/var/lib/kubelet",
            "/var/lib/kubelet/pods",
            "/etc/kubernetes/pki",
            "/var/lib/*d",
            "/usr",
            "//etc/example",
            "/run/example/../netns",
            "calico",
        ];
        for file in shared {
            assert!(!is_own(file), "{file}");
        }
    }
}
