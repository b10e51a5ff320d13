//! The kubeconfig of a CNI plugin.

use base64::{Engine as _, engine::general_purpose::URL_SAFE_NO_PAD};
use serde::Deserialize;
use upkeep::args::Secret;

/// How much of an address is kept. Real ones have about 30 characters.
const LONGEST: usize = 200;

/// What its current context uses.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Kubeconfig {
    /// The address of the API server.
    pub server: String,
    /// Nothing if the user has a certificate instead.
    pub token: Option<Secret>,
    /// When the token expires, in seconds since 1970.
    pub expires: Option<i64>,
}

// These types have no `Debug`, because it would show the token.

#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
struct File {
    current_context: String,
    contexts: Vec<Named<Context>>,
    clusters: Vec<Named<Cluster>>,
    users: Vec<Named<User>>,
}

#[derive(Deserialize)]
struct Named<T> {
    name: String,
    #[serde(alias = "context", alias = "cluster", alias = "user")]
    content: T,
}

#[derive(Deserialize)]
struct Context {
    cluster: String,
    user: String,
}

#[derive(Deserialize)]
struct Cluster {
    server: String,
}

#[derive(Deserialize)]
struct User {
    token: Option<String>,
}

/// Nothing if the file is damaged.
pub fn parse(file: &[u8]) -> Option<Kubeconfig> {
    let file: File = serde_yaml::from_str(std::str::from_utf8(file).ok()?).ok()?;
    let context = find(file.contexts, &file.current_context)?;
    let token = find(file.users, &context.user)?.token.filter(|token| !token.is_empty());
    let server = find(file.clusters, &context.cluster)?.server;
    Some(Kubeconfig {
        server: server.chars().take(LONGEST).collect(),
        expires: token.as_deref().and_then(expires),
        token: token.map(Secret),
    })
}

fn find<T>(entries: Vec<Named<T>>, name: &str) -> Option<T> {
    let mut entries = entries.into_iter();
    entries.find(|entry| entry.name == name).map(|entry| entry.content)
}

/// `exp` of a token. Those in Secrets never expire, and have none.
fn expires(token: &str) -> Option<i64> {
    #[derive(Deserialize)]
    struct Claims {
        exp: Option<i64>,
    }
    let claims = URL_SAFE_NO_PAD.decode(token.split('.').nth(1)?).ok()?;
    serde_json::from_slice::<Claims>(&claims).ok()?.exp
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    /// As Calico writes it.
    const CALICO: &str = r#"# Kubeconfig file for Calico CNI plugin. Installed by calico/node.
apiVersion: v1
kind: Config
clusters:
- name: local
  cluster:
    server: https://10.96.0.1:443
    certificate-authority-data: "TFMwdA=="
users:
- name: calico
  user:
    token: TOKEN
contexts:
- name: calico-context
  context:
    cluster: local
    user: calico
current-context: calico-context"#;

    fn token(claims: &str) -> String {
        format!("eyJhbGciOiJSUzI1NiJ9.{}.c2lnbmF0dXJl", URL_SAFE_NO_PAD.encode(claims))
    }

    #[test]
    fn the_kubeconfig_of_calico() {
        let token = token(r#"{"aud":["x"],"exp":1800086400,"iat":1800000000,"sub":"system:serviceaccount:a:b"}"#);
        let found = parse(CALICO.replace("TOKEN", &token).as_bytes()).unwrap();
        assert!(!format!("{found:?}").contains(&token));
        assert_eq!(
            found,
            Kubeconfig {
                server: "https://10.96.0.1:443".to_owned(),
                token: Some(Secret(token)),
                expires: Some(1_800_086_400),
            }
        );
    }

    #[test]
    fn other_users_and_damaged_files() {
        let certificate = CALICO.replace("token: TOKEN", "client-certificate: /etc/cni/multus/certs/current.pem");
        assert_eq!(parse(certificate.as_bytes()).unwrap().token, None);
        assert_eq!(parse(&CALICO.as_bytes()[..300]), None);
        assert_eq!(parse(CALICO.replace("user: calico", "user: other").as_bytes()), None);
        assert_eq!(parse(b"\0\0"), None);
        for without in ["secret", "a.%.c", &token("{}"), &token("[")] {
            assert_eq!(expires(without), None, "{without}");
        }
    }
}
