//! The certificates that the operator has given with `--cert` and `--cacert`.

use upkeep::tls::Shown;

/// What the files contain.
#[derive(Debug, Clone, Default)]
pub struct Credentials {
    /// `--cert`: the client certificate.
    pub certificate: Option<Shown>,
    /// `--cacert`: the CAs that may have signed the certificates of members.
    pub authorities: Vec<Shown>,
    /// The variables that etcdctl needs for the same access, as far as the environment lacks them:
    /// `ETCDCTL_CERT=client.crt`.
    pub exports: Vec<String>,
    /// The installer that their paths or names show.
    pub layout: super::Layout,
}
