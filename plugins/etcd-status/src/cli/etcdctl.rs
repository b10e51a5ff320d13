//! Translates the flags of etcdctl that have another meaning in kubectl. Only forms that kubectl rejects or ignores.

use std::ffi::OsString;

const FORMATS: [&str; 5] = ["table", "simple", "json", "fields", "protobuf"];

/// `has_endpoints`: the environment names endpoints.
pub fn translate(arguments: Vec<OsString>, has_endpoints: bool) -> Vec<OsString> {
    let has = |flags: &[&str]| {
        arguments
            .iter()
            .filter_map(|word| word.to_str()?.split('=').next())
            .any(|flag| flags.contains(&flag))
    };
    let is_etcd_user = !has(&["--etcd-user"])
        && (has(&["--endpoints", "--password"])
            || (has_endpoints && !has(&["--context", "--kubeconfig", "--server", "--ssh", "--sudo"])));
    let mut translated: Vec<OsString> = Vec::new();
    let mut words = arguments.into_iter().peekable();
    while let Some(word) = words.next() {
        let text = word.to_str().unwrap_or_default();
        let next = words.peek().and_then(|next| next.to_str()).unwrap_or("-").to_owned();
        let attached = text
            .strip_prefix("-w")
            .map(|rest| rest.trim_start_matches('='))
            .filter(|rest| FORMATS.contains(rest));
        if let Some(format) = attached.or(text.strip_prefix("--write-out=")) {
            translated.push(output(format));
        } else if text == "--write-out" || (text == "-w" && FORMATS.contains(&next.as_str())) {
            words.next();
            translated.push(output(&next));
        } else if is_etcd_user && (text == "--user" || text.starts_with("--user=")) {
            translated.push(text.replacen("--user", "--etcd-user", 1).into());
        } else if text == "--" {
            translated.extend([word].into_iter().chain(words.by_ref()));
        } else if text != "--cluster"
            || !(next.starts_with('-') || ["endpoint", "member", "defrag"].contains(&next.as_str()))
        {
            translated.push(word);
        }
    }
    translated
}

fn output(format: &str) -> OsString {
    format!(
        "--output={}",
        if matches!(format, "table" | "simple") {
            "wide"
        } else {
            format
        }
    )
    .into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_meanings_of_kubectl_stay() {
        for (typed, meant) in [
            ("-w table --cluster", "--output=wide"),
            ("--cluster -wjson", "--output=json"),
            ("--write-out json", "--output=json"),
            ("--endpoints=a --user root:x", "--endpoints=a --etcd-user root:x"),
            (
                "-w --cluster prod --user=system:admin -w=false",
                "-w --cluster prod --user=system:admin -w=false",
            ),
        ] {
            let words = |line: &str| line.split(' ').map(OsString::from).collect::<Vec<OsString>>();
            assert_eq!(translate(words(typed), false), words(meant));
        }
    }
}
