//! The certificates that the operator has given, and the variables that etcdctl needs for the same access.

use std::path::{Path, PathBuf};

use upkeep::{
    Error, Result, input,
    tls::{Shown, Tls, Trust, identity, roots},
};

use crate::{
    facts::{Credentials, Layout},
    options::Options,
    without_user,
};

/// The contents of `--cacert`, `--cert` and `--key`. They are read once, because a pipe has its content only once.
pub struct Files {
    cacert: Option<Vec<u8>>,
    cert: Option<Vec<u8>>,
    key: Option<Vec<u8>>,
}

impl Files {
    /// Reads the files of the flags.
    ///
    /// # Errors
    /// A file cannot be read, or one of a pair is missing.
    pub fn read(options: &Options) -> Result<Self> {
        let content = |flag: &str, file: &Option<PathBuf>| given(file).map(|file| read(flag, file)).transpose();
        match (given(&options.cert), given(&options.key)) {
            (Some(_), None) => return Err(Error::usage("--cert needs --key (or ETCDCTL_KEY)")),
            (None, Some(_)) => return Err(Error::usage("--key needs --cert (or ETCDCTL_CERT)")),
            _ => {}
        }
        Ok(Self {
            cacert: content("--cacert", &options.cacert)?,
            cert: content("--cert", &options.cert)?,
            key: content("--key", &options.key)?,
        })
    }

    /// TLS with these files. Nothing if there are none.
    ///
    /// # Errors
    /// Invalid certificates, or a key that does not match.
    pub fn tls(&self, options: &Options) -> Result<Option<Tls>> {
        let path = |file: &Option<PathBuf>| given(file).map_or_else(String::new, |file| file.display().to_string());
        let trust = match &self.cacert {
            Some(text) => {
                let invalid = |why: String| Error::failed(format!("--cacert {}: {why}", path(&options.cacert)));
                Trust::Roots(roots(text).map_err(invalid)?)
            }
            None => Trust::System,
        };
        let pair = self.cert.as_ref().zip(self.key.as_ref());
        let identity = pair.map(|(cert, key)| identity(cert, key)).transpose();
        let identity = identity.map_err(|why| {
            Error::failed(why).hint(format!(
                "--cert {} and --key {} must be a matching pair of PEM files without a password",
                path(&options.cert),
                path(&options.key)
            ))
        })?;
        let is_given = self.cacert.is_some() || identity.is_some();
        Ok(is_given.then_some(Tls { trust, identity }))
    }

    /// The certificates, whose dates are checked.
    pub fn credentials(&self, options: &Options) -> Credentials {
        let shown = |text: &Option<Vec<u8>>| text.as_ref().map_or_else(Vec::new, |text| Shown::all(text));
        let paths: Vec<String> = options.cacert.iter().map(|file| file.display().to_string()).collect();
        let layout = match Layout::of_paths(&paths) {
            // RKE2 gives its CA the same name, but its members show their flags.
            Layout::Unknown
                if shown(&self.cacert)
                    .iter()
                    .any(|ca| ca.subject.contains("etcd-server-ca@")) =>
            {
                Layout::K3s
            }
            // The guide of kubeadm puts the CA of an external etcd there as well.
            Layout::Kubeadm => Layout::Unknown,
            layout => layout,
        };
        Credentials {
            layout,
            certificate: shown(&self.cert).into_iter().next(),
            authorities: shown(&self.cacert),
            exports: if options.endpoints.is_empty() {
                Vec::new()
            } else {
                exports(options)
            },
        }
    }
}

/// An empty path is none.
fn given(file: &Option<PathBuf>) -> Option<&PathBuf> {
    file.as_ref().filter(|file| !file.as_os_str().is_empty())
}

fn read(flag: &str, file: &Path) -> Result<Vec<u8>> {
    input::bytes(file).map_err(|error| {
        Error::failed(format!("cannot read {flag} {}", file.display())).caused_by(input::reason(&error))
    })
}

/// The variables of etcdctl that have another value than the flags.
fn exports(options: &Options) -> Vec<String> {
    let path = |file: &Option<PathBuf>| given(file).map_or_else(String::new, |file| file.display().to_string());
    let urls: Vec<String> = options.endpoints.iter().map(|url| without_user(url)).collect();
    let all = [
        ("ETCDCTL_ENDPOINTS", urls.join(",")),
        ("ETCDCTL_CACERT", path(&options.cacert)),
        ("ETCDCTL_CERT", path(&options.cert)),
        ("ETCDCTL_KEY", path(&options.key)),
        (
            "ETCDCTL_USER",
            options
                .login
                .as_ref()
                .filter(|_| std::env::var_os("ETCDCTL_USER").is_none())
                .map_or_else(String::new, |login| login.user.clone()),
        ),
    ];
    let is_missing = |(name, value): &(&str, String)| {
        !value.is_empty() && std::env::var(name).map_or(true, |known| without_user(&known) != *value)
    };
    let missing = all.into_iter().filter(is_missing);
    missing.map(|(name, value)| format!("{name}={value}")).collect()
}
