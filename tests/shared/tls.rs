//! We accept the same TLS servers and certificates as kubectl, and refuse the others with the same message, except for
//! the rows in [`DIFFERENT`]. Each row runs both.

#[path = "tls/clients.rs"]
mod clients;
#[path = "tls/keys.rs"]
mod keys;
#[path = "tls/servers.rs"]
mod servers;

use std::io::{Read as _, Write as _};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::path::Path;
use std::process::Command;
use std::sync::Arc;

use rustls::pki_types::CertificateDer;
use rustls::sign::{CertifiedKey, SingleCertAndKey};
use rustls::{ServerConfig, ServerConnection, StreamOwned};
use serde_json::{Value, json};
use testsupport::x509::{Key, pem};

use crate::bench::{Ran, probe_path};

/// A server on loopback with this certificate chain. It answers everything with an empty list of nodes.
struct Server {
    port: u16,
}

impl Server {
    fn start(chain: Vec<Vec<u8>>, key: &Key) -> Self {
        Self::with_versions(chain, key, rustls::ALL_VERSIONS)
    }

    fn with_versions(chain: Vec<Vec<u8>>, key: &Key, versions: &[&'static rustls::SupportedProtocolVersion]) -> Self {
        let chain = chain.into_iter().map(CertificateDer::from).collect();
        let identity = CertifiedKey::new(chain, key.rustls());
        let provider = Arc::new(upkeep::tls::provider());
        let config = ServerConfig::builder_with_provider(provider)
            .with_protocol_versions(versions)
            .unwrap()
            .with_no_client_auth()
            .with_cert_resolver(Arc::new(SingleCertAndKey::from(identity)));
        let config = Arc::new(config);
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        let port = listener.local_addr().unwrap().port();
        std::thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let config = Arc::clone(&config);
                std::thread::spawn(move || serve(stream, config));
            }
        });
        Self { port }
    }

    fn url(&self, host: &str) -> String {
        format!("https://{host}:{}", self.port)
    }
}

fn serve(stream: TcpStream, config: Arc<ServerConfig>) -> Option<()> {
    let mut tls = StreamOwned::new(ServerConnection::new(config).ok()?, stream);
    let mut head = Vec::new();
    let mut byte = [0];
    while !head.ends_with(b"\r\n\r\n") {
        tls.read_exact(&mut byte).ok()?;
        head.push(byte[0]);
    }
    let body = r#"{"kind":"NodeList","apiVersion":"v1","metadata":{},"items":[]}"#;
    let length = body.len();
    let head = "HTTP/1.1 200 OK\r\ncontent-type: application/json\r\nconnection: close";
    write!(tls, "{head}\r\ncontent-length: {length}\r\n\r\n{body}").ok()?;
    tls.conn.send_close_notify();
    tls.flush().ok()
}

/// Runs kubectl and the probe with the same kubeconfig.
fn both(dir: &Path, cluster: &Value, user: &Value, vars: &[(&str, &str)]) -> [Ran; 2] {
    let config = json!({
        "clusters": [{"name": "c", "cluster": cluster}],
        "users": [{"name": "u", "user": user}],
        "contexts": [{"name": "x", "context": {"cluster": "c", "user": "u"}}],
        "current-context": "x",
    });
    let path = dir.join("config");
    std::fs::write(&path, config.to_string()).unwrap();
    let run = |mut command: Command| {
        command
            .env_clear()
            .envs(vars.iter().copied())
            .env("HOME", dir)
            .arg("--kubeconfig")
            .arg(&path);
        let started = std::time::Instant::now();
        let output = command.output().unwrap();
        Ran {
            code: output.status.code().unwrap_or(-1),
            stdout: String::from_utf8(output.stdout).unwrap(),
            stderr: String::from_utf8(output.stderr).unwrap(),
            took: started.elapsed(),
        }
    };
    let mut kubectl = Command::new(testsupport::program("kubectl").unwrap());
    kubectl.args(["get", "--raw", "/api/v1/nodes"]);
    [run(kubectl), run(Command::new(probe_path()))]
}

/// The rows in which we differ from kubectl, with the message of our refusal. `docs/safety.md` names the differences.
const DIFFERENT: &[(&str, Option<&str>)] = &[
    // Only kubectl accepts these.
    ("without the public key", Some("failed to parse private key")),
    ("a wildcard with one label", Some(", not a.example")),
    ("issued with CA:TRUE", Some("CaUsedAsEndEntity")),
    // Only kubectl refuses these.
    ("leaf as CA, for clients only", None),
    ("root for clients only", None),
    ("root that may not sign", None),
    ("too long a path", None),
    // Both refuse these, with other words.
    ("no key", Some("found no unencrypted private key")),
    ("a certificate as key", Some("found no unencrypted private key")),
    ("switched", Some("no valid certificate in PEM format")),
    ("no certificate", Some("no valid certificate in PEM format")),
    ("no PEM", Some("no valid certificate in PEM format")),
    ("no address", Some("valid for localhost, not 127.0.0.1")),
    ("common name", Some("valid for no name, not localhost")),
    ("critical extension", Some("UnsupportedCriticalExtension")),
    ("SHA-1", Some("signed with an unsupported algorithm")),
    ("v1 server", Some("UnsupportedCertVersion")),
    ("v1 leaf as CA", Some("UnsupportedCertVersion")),
    ("v1 intermediate", Some("UnsupportedCertVersion")),
    ("v3 root that is no CA", Some("signed by unknown authority")),
    ("name constraint that does not", Some("NameConstraintViolation")),
    ("intermediate that is no CA", Some("EndEntityUsedAsCa")),
];

/// Asserts that kubectl accepts, or refuses with this message, and that we do the same.
fn compare(name: &str, [kubectl, ours]: &[Ran; 2], refused: Option<&str>) -> Result<(), String> {
    let does = |ran: &Ran, refused: Option<&str>| match refused {
        None => ran.code == 0,
        Some(words) => ran.code != 0 && ran.stderr.replace("\\\"", "\"").contains(words),
    };
    let different = DIFFERENT.iter().find(|(row, _)| *row == name);
    let right: bool = does(kubectl, refused) && does(ours, different.map_or(refused, |(_, ours)| *ours));
    let [kubectl, ours] = [kubectl, ours].map(|ran| format!("{} {}", ran.code, ran.stderr.trim_end()));
    right
        .then_some(())
        .ok_or_else(|| format!("{name}, {refused:?}\n  kubectl: {kubectl}\n  ours:    {ours}"))
}

/// One server and one kubeconfig.
struct Row {
    name: &'static str,
    server: Server,
    host: &'static str,
    cluster: Value,
    vars: Vec<(&'static str, String)>,
    /// The message of a refusal.
    refused: Option<&'static str>,
}

impl Row {
    fn run(&self) -> Result<(), String> {
        let dir = tempfile::tempdir().unwrap();
        let mut cluster = json!({"server": self.server.url(self.host)});
        testsupport::merge(&mut cluster, self.cluster.clone());
        if let Some(text) = cluster["ca"].take().as_str() {
            std::fs::write(dir.path().join("ca.pem"), text).unwrap();
            cluster["certificate-authority"] = json!("ca.pem");
        }
        cluster.as_object_mut().unwrap().remove("ca");
        let vars: Vec<_> = self
            .vars
            .iter()
            .map(|(name, text)| {
                let path = dir.path().join(name);
                std::fs::write(&path, text).unwrap();
                (*name, path.display().to_string())
            })
            .collect();
        let vars: Vec<_> = vars.iter().map(|(name, path)| (*name, path.as_str())).collect();
        // Without credentials kubectl would ask for a user name and a password.
        let user = json!({"token": "t"});
        compare(self.name, &both(dir.path(), &cluster, &user, &vars), self.refused)
    }
}

fn run_all(rows: &[Row]) {
    probe_path();
    let failed: Vec<String> = std::thread::scope(|scope| {
        let running: Vec<_> = rows.iter().map(|row| scope.spawn(|| row.run())).collect();
        running
            .into_iter()
            .filter_map(|row| row.join().unwrap().err())
            .collect()
    });
    assert!(
        failed.is_empty(),
        "{} of {} rows:\n{}",
        failed.len(),
        rows.len(),
        failed.join("\n")
    );
}

fn certificate(der: &[u8]) -> String {
    pem("CERTIFICATE", der)
}

fn base64(text: &str) -> String {
    use base64::Engine as _;
    base64::engine::general_purpose::STANDARD.encode(text)
}
