//! The keys and the forms of values that are known to carry no secret.

use std::sync::LazyLock;

use regex_lite::Regex;

use super::HIDDEN;

/// The last words of keys of systemd, Kubernetes, etcd, k3s and the runtimes whose values are names, modes, places or amounts.
const PLAIN: &str = "\
    action actions address addresses adj after alias allocatable anonymous attr before behavior bind bindsto bip burst \
    by bytes cert certificate cgroup cgroupdriver cgroups cidr cidrs class cluster component config conflicts context controllers \
    core count cpu default delegate description dir dirs directory disable dns documentation domain driver enable \
    enabled endpoint endpoints file files flannel format gates group groups hard headers host hostname iface image \
    interface interval ip issuer kind kubeconfig label labels level limit list max memlock memory method mirror \
    mirrors mode mtu name names nameserver namespace network nofile nproc override path period plugins pods policy \
    port ports prefix priority protocol provider proxy range registries registry requires reserved resolv restart root \
    runtime san scheme score search sec seconds server servers service size snapshotter socket soft state suites taint \
    taints threshold tier timeout type types url urls user version wants backend percent available free conf qps \
    install unit sandbox";
/// The last words of keys whose values are more settings.
const CONTAINERS: &str = "arg args command environment exec options opts post pre reload start stop";

/// Values that are no secret under any key: switches, small numbers, amounts with a unit, paths, addresses, variables,
/// empty collections, and certificates in Base64.
static FORM: LazyLock<Option<Regex>> = LazyLock::new(|| {
    let address: &str = r"(\d{1,3}\.){3}\d{1,3}(/\d+|:\d+)?";
    let forms: [&str; 8] = [
        "true|false|yes|no|on|off|null|none|infinity|Always|Never|CrossSubnet|[.]|---|[|>]-?",
        r"-?\d{1,3}",
        r"(\d{1,5}(\.\d+)?(ms|s|m|h|%|[KMGT]i?))+",
        r"(unix://)?-?/[a-z]+(/[\w.@:*-]*)*",
        &format!("{address}(,{address})*"),
        r"\$\{?[A-Z_]+\}?",
        "LS0tLS1CRUdJTiBDRVJU[A-Za-z0-9+/=]*",
        HIDDEN,
    ];
    Regex::new(&format!("^({})$", forms.join("|"))).ok()
});
/// The login of a URL or a proxy, whose password can contain any character, and the query of a URL.
static LOGIN: LazyLock<Option<Regex>> = LazyLock::new(|| Regex::new(r"^([^@]*?://)?.*@").ok());
/// Another key within a value: a line has lost its end, or has several variables.
static NEXT_KEY: LazyLock<Option<Regex>> = LazyLock::new(|| Regex::new(r"\s[\w.-]+=|[A-Z0-9]_[A-Z0-9_]+=|\w:\s").ok());
static TOML_TABLE: LazyLock<Option<Regex>> = LazyLock::new(|| Regex::new(r#"^\[+[a-z_]+\.[\w."':/-]+\]*$"#).ok());

/// What a key says about its value.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Key {
    #[default]
    Unknown,
    Plain,
    /// It names a user or an image, so an `@` in its value begins no host.
    Name,
    Container,
}

impl Key {
    pub fn of(name: &str) -> Self {
        let word: String = last_word(name);
        // One typo does not turn a secret word such as "token" or "password" into one of these.
        let is_meant = |known: &str| known == word || known.len() > 5 && strsim::osa_distance(known, &word) == 1;
        if CONTAINERS.split(' ').any(is_meant) {
            return Self::Container;
        }
        match PLAIN.split_whitespace().find(|known| is_meant(known)) {
            Some("cluster" | "context" | "image" | "name" | "sandbox" | "user") => Self::Name,
            Some(_) => Self::Plain,
            None => Self::Unknown,
        }
    }
}

/// `driver` of `cgroupDriver`, `--cgroup-driver` and `CGROUP_DRIVER`.
fn last_word(name: &str) -> String {
    let part: &str = name.rsplit(['-', '_', '.', '/']).next().unwrap_or(name);
    let mut pairs = part.as_bytes().windows(2);
    let hump: Option<usize> = pairs.rposition(|pair| pair[0].is_ascii_lowercase() && pair[1].is_ascii_uppercase());
    part[hump.map_or(0, |at| at + 1)..].to_ascii_lowercase()
}

/// Whether a word can be the name of a setting. Random text has digits all over.
pub fn is_name(word: &str) -> bool {
    let numbers = word
        .split(|c: char| !c.is_ascii_digit())
        .filter(|part| !part.is_empty());
    word.len() < 100 && numbers.count() <= 2 && word.chars().all(|c| c.is_ascii_alphanumeric() || "-_./".contains(c))
}

/// `[Service]`, also with a typo.
pub(crate) fn is_section(line: &str) -> bool {
    let name: &str = line.trim_matches(['[', ']']);
    name.len() < line.len() && name.chars().all(|c| c.is_ascii_alphabetic() || c == '_')
}

pub(crate) fn is_toml_table(line: &str) -> bool {
    TOML_TABLE.as_ref().is_some_and(|table| table.is_match(line))
}

/// What may be shown of a value. `None`: nothing.
pub fn shown(key: Key, value: &str) -> Option<String> {
    if FORM.as_ref()?.is_match(value) {
        return Some(value.to_owned());
    }
    let is_url: bool = value.contains("://");
    let mut text: String = match key {
        Key::Unknown => return None,
        Key::Name if !is_url => value.to_owned(),
        _ => LOGIN.as_ref()?.replace(value, format!("${{1}}{HIDDEN}@")).into_owned(),
    };
    if let Some(query) = text.find('?').filter(|_| is_url) {
        text.replace_range(query + 1.., HIDDEN);
    }
    if let Some(end) = NEXT_KEY.as_ref()?.find(&text).map(|next| next.end()) {
        text.replace_range(end.., HIDDEN);
    }
    Some(text)
}
