//! The plugin on a small kubeadm cluster, as a user with only the published roles.
#![allow(clippy::print_stderr)]

use std::{
    path::PathBuf,
    process::{Command, Stdio},
};

use testsupport::{DEFAULT_TIMEOUT, Host, Kubeadm, Live, Ran, wait_for};

pub struct Site {
    pub cluster: Kubeadm,
    kubeconfig: PathBuf,
}

impl Site {
    pub fn start(roles: &[&str]) -> Option<Self> {
        let cluster = Kubeadm::is_available().then(Kubeadm::small)?;
        let kubeconfig = cluster.user_with_roles("operator", &[&["cni-purge", "node-pods"], roles].concat());
        Some(Self { cluster, kubeconfig })
    }

    pub fn command(&self, line: &str) -> Command {
        let mut command = self.cluster.command(env!("CARGO_BIN_EXE_kubectl-cni_purge"));
        command
            .env_clear()
            .env("KUBECONFIG", &self.kubeconfig)
            .env("HOME", self.cluster.dir())
            .args(line.split(' '))
            .stdin(Stdio::null());
        if !line.contains("--via=pod") {
            command
                .env("PATH", std::env::var_os("PATH").unwrap())
                .args(self.cluster.ssh_flags());
        }
        command
    }

    pub fn run(&self, line: &str) -> Ran {
        let ran = Live::start(self.command(line)).finish();
        eprintln!("== {line}, {:?}\n{}", ran.took, ran.text());
        ran
    }

    /// Until the agents have noticed what the test has done.
    pub fn until(&self, line: &str, text: &str) {
        wait_for(text, DEFAULT_TIMEOUT, || {
            self.run(line).text().contains(text).then_some(())
        });
    }

    #[track_caller]
    pub fn admin(&self, line: &str) -> String {
        self.cluster.shell(line).expect(0).stdout
    }

    pub fn temporary_objects(&self) -> String {
        self.admin("kubectl get jobs,pods -A -l kubectl-upkeep/run -o name")
    }
}

pub fn sh(host: &Host<'_>, command: &str) -> String {
    host.read(&["sh", "-ec", command])
}

/// The printed command that begins with these words.
pub fn hint(ran: &Ran, start: &str) -> String {
    let text = ran.text();
    let found = text
        .split_once(&format!("'{start}"))
        .or(text.split_once(&format!("hint: {start}")));
    format!("{start}{}", found.expect(&text).1.split(['\'', '\n']).next().unwrap())
}
