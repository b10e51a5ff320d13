//! Users with few permissions and a client certificate of the cluster's authority.

use std::io::Write as _;
use std::path::PathBuf;
use std::process::Stdio;

use super::Kubeadm;
use crate::users::published_role;

impl Kubeadm {
    /// Creates a user with these roles of `docs/rbac`, unchanged: `evacuate-look`. Returns the kubeconfig; the
    /// authorizer knows the roles shortly after.
    pub fn user_with_roles(&self, user: &str, roles: &[&str]) -> PathBuf {
        for role in roles {
            let (role, binding) = published_role(user, role);
            self.apply(&role);
            self.apply(&binding.to_string());
        }
        self.certified(user)
    }

    /// Server-side apply of YAML or JSON documents.
    pub fn apply(&self, documents: &str) {
        self.input(&["apply", "--server-side", "-f", "-"], documents);
    }

    fn certified(&self, user: &str) -> PathBuf {
        let words: &[&str] = match self.is_k3s() {
            true => &["sh", "-ec", SIGN_WITH_K3S, user, &self.setting("ENDPOINT")],
            false => &[
                "kubeadm",
                "kubeconfig",
                "user",
                "--client-name",
                user,
                "--config",
                CONFIG,
            ],
        };
        let text = self.host("cp1").read(words);
        let path = self.dir().join(format!("{user}.kubeconfig"));
        std::fs::write(&path, text).unwrap_or_else(|e| panic!("{}: {e}", path.display()));
        path
    }

    fn input(&self, args: &[&str], input: &str) -> String {
        let mut command = self.kubectl_command(args);
        command
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped());
        let mut child = command.spawn().unwrap_or_else(|e| panic!("{e}"));
        let mut stdin = child.stdin.take().unwrap();
        stdin.write_all(input.as_bytes()).unwrap_or_else(|e| panic!("{e}"));
        drop(stdin);
        let output = child.wait_with_output().unwrap_or_else(|e| panic!("{e}"));
        let said = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.success(), "kubectl {args:?}: {said}\n{input}");
        String::from_utf8_lossy(&output.stdout).into_owned()
    }
}

/// The configuration of kubeadm, which it needs to sign certificates.
const CONFIG: &str = "/root/kubeadm.yaml";

/// Prints a kubeconfig for the user `$0`. `$1` is the endpoint of the cluster, or empty.
const SIGN_WITH_K3S: &str = r#"cd "$(mktemp -d)"; ca=/var/lib/rancher/k3s/server/tls/client-ca
openssl req -x509 -newkey rsa:2048 -nodes -keyout key -out crt -subj "/CN=$0" -days 2 -CA $ca.crt -CAkey $ca.key 2>/dev/null
sed "s|127.0.0.1:6443|${1:-10.77.0.11:6443}|; s|certificate-data: .*|certificate-data: $(base64 -w0 crt)|
    s|key-data: .*|key-data: $(base64 -w0 key)|" /etc/rancher/k3s/k3s.yaml
rm -r "$PWD""#;
