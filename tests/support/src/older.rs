//! Snapshots have the output on the current release. These filters translate the sentences that differ on older ones,
//! so that all the rest is compared there too.

/// Before this minor release, this pattern stands for this text.
const SENTENCES: [(u32, &str, &str); 10] = [
    (
        21,
        r"(?s)(namespace/(\S+) (?:has been|is not).*?)set failurePolicy of webhook (\S+) to Ignore([^\n]*) and the whole cluster",
        "${1}bypass webhook $3 in namespace $2$4 and controllers",
    ),
    (
        30,
        r"for all users and controllers",
        "only for you and the controllers that delete objects",
    ),
    // Each ServiceAccount has a Secret.
    (24, r"(?m)^.*delete secret default-token-.*\n", ""),
    (24, r"it still contains 4 objects", "it still contains 3 objects"),
    // Without aggregated discovery.
    (
        27,
        r"Error from server \((ServiceUnavailable|NotFound)\): the server (is currently unable to handle the request|could not find the requested resource)",
        "stale GroupVersion discovery; Error from server (ServiceUnavailable): the server is currently unable to handle the request",
    ),
    (
        28,
        r"(?m)^(is powered off, evacuate removes .*;) (disruption)",
        "$1\n$2",
    ),
    (
        28,
        r"(machine\sis powered off, evacuate) removes (\d+ pods?) by deletion with grace period 0",
        "$1 uses the taint node.kubernetes.io/out-of-service to remove $2, and then removes the taint",
    ),
    (28, r"(detaches its volumes) after six minutes", "$1"),
    (36, r"pkg/api/legacyscheme/scheme\.go", "pkg/runtime/scheme.go"),
    (36, r#"(<nil>: Invalid value:) "object":"#, "$1"),
];

/// These filters, and those for the release of the servers.
pub fn with_older(mut filters: Vec<(&'static str, &'static str)>) -> Vec<(&'static str, &'static str)> {
    let older = SENTENCES
        .into_iter()
        .filter(|(before, ..)| crate::kube_minor() < *before);
    filters.extend(older.map(|(_, old, current)| (old, current)));
    filters
}
