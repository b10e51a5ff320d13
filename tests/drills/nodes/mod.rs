//! `kubectl evacuate`.

pub mod boot;
pub mod control_plane;
pub mod docker;
pub mod drain;
pub mod endpoint;
pub mod errors;
pub mod history;
pub mod images;
pub mod kept;
pub mod reboot;
pub mod repair;
pub mod reset;

use std::time::Duration;

use testsupport::{Live, Ran, condition, documented};

use crate::site::{Site, until};

/// The hosts have no configuration of their kernel.
const JOIN: &str = "--yes --ignore-preflight-errors=SystemVerification";

pub fn evacuate(args: &str) -> String {
    format!("evacuate --sudo --step-timeout=3m {args}")
}

impl Site {
    pub fn evacuate(&self, args: &str) -> Ran {
        self.run(&evacuate(args))
    }

    #[track_caller]
    pub fn refuses(&self, args: &str, why: &str) -> Ran {
        let ran = self.evacuate(&format!("{args} --yes")).expect(3);
        assert_eq!(ran.says(why).stdout, "");
        ran
    }

    pub fn rejoin_line(&self, node: &str) -> String {
        documented(
            "evacuate NODE --rejoin --ssh-host=NODE=ADDRESS --sudo",
            &format!("{node} --ssh-host={node}={} {JOIN}", self.cluster.host(node).address()),
        )
    }

    #[track_caller]
    pub fn rejoin(&self, node: &str) -> Ran {
        self.run(&self.rejoin_line(node)).expect(0)
    }

    /// Runs the first command that the output has for root on a node.
    #[track_caller]
    pub fn follow_hint(&self, node: &str, ran: &Ran) {
        self.sh(
            node,
            ran.says("as root: '")
                .text()
                .split_once("as root: '")
                .unwrap()
                .1
                .split('\'')
                .next()
                .unwrap(),
        );
    }

    /// Returns when its container runtime and sshd work.
    pub fn power_on(&self, node: &str) {
        self.cluster.host(node).power_on();
        until("the boot", || {
            self.try_sh(node, "systemctl is-active site; systemctl is-active ssh")
                .code
                == Some(0)
        });
    }

    pub fn wait_silent(&self, node: &str) {
        until("the end of the kubelet", || {
            condition(&self.node(node), "Ready") == Some("Unknown")
        });
    }

    /// Ends its connections to the host and the API server shortly after each new result line. Only then may a run fail.
    fn with_cuts(&self, line: &str, node: &str) {
        let mut known: Vec<String> = Vec::new();
        loop {
            let (mut live, before) = (Live::start(self.command(line)), known.len());
            while live.is_running() {
                let said: String = live.said();
                let results = said.lines().take_while(|line| *line != "--- stderr").map(str::to_owned);
                let new: Vec<String> = results.filter(|line| !known.contains(line)).collect();
                std::thread::sleep(Duration::from_millis(300));
                if !new.is_empty() {
                    self.cut(node);
                }
                known.extend(new);
            }
            let ran = live.finish();
            eprintln!("{}", ran.text());
            if ran.code == Some(0) || known.len() == before {
                ran.expect(0);
                return;
            }
        }
    }

    /// Only the plugin connects to these ports from the network of the operator.
    fn cut(&self, node: &str) {
        let api: &str = if self.control_plane().len() == 1 {
            "10.77.0.11"
        } else {
            "10.77.0.1"
        };
        self.admin(&format!(
            "ss -tK 'dst {}:22 or dst {api}:6443'",
            self.cluster.host(node).address()
        ));
        // Not all kernels can close sockets.
        self.try_sh(node, "pkill -f '^sshd(-session)?: (ops|root)'");
    }
}
