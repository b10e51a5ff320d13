//! Chooses a damage from the interfaces, routes, kernel settings, chains, ports and configurations that carry the packets of pods.

use serde_json::{Value, json};

use super::dice::{Dice, UNSET};
use crate::site::Site;

/// Those with addresses of pods behind them.
const LINKS: &str = r"ip route | sed -nE 's/^10\.(244|88)\..* dev ([^ ]*).*/\2/p' | sort -u";
/// Prints `TABLE CHAIN` for the chains of the cluster that have counted packets.
const CHAINS: &str = r#"iptables-save -c | awk '/^\*/ { table = substr($0, 2) } /^\[[1-9]/ && $3 ~ /^(KUBE|FLANNEL|cali)/ { print table, $3 }' | sort -u"#;
/// Prints `PROTOCOL PORT` for tunnels, BGP and Services.
const PORTS: &str = r#"{ ss -Hlntup | awk '!/users/ || /bird/ { sub(/.*:/, "", $5); print $1, $5 }'
    iptables-save -t nat | sed -nE 's/^-A KUBE-(SERVICES|NODEPORTS) .*-p (...) .*--dport ([0-9]+).*/\2 \3/p'; } | sort -u"#;

enum Step {
    /// For root on the node.
    Run(String),
    /// For the administrator.
    Admin(String),
    /// The pod of a DaemonSet on the node, or all of DNS.
    Restart(&'static str),
}

pub struct Damage {
    pub node: &'static str,
    pub text: String,
    /// The first finding has to contain one of them.
    pub names: Vec<String>,
    apply: Vec<Step>,
    undo: Vec<Step>,
}

/// Its methods return nothing if the node has no such thing.
struct Chooser<'a> {
    site: &'a Site,
    node: &'static str,
    dice: &'a mut Dice,
}

impl Damage {
    pub fn choose(site: &Site, dice: &mut Dice) -> Self {
        let mut chooser = Chooser {
            site,
            node: dice.pick(&["w1", "w2"]),
            dice,
        };
        loop {
            let damage: Option<Self> = match chooser.dice.below(10) {
                0 => chooser.interface(),
                1 => chooser.pod_interface(),
                2 => chooser.address(),
                3 => chooser.route(),
                4 => chooser.kernel_setting(),
                5 => chooser.chain(),
                6 => chooser.port(),
                7 => chooser.file(),
                _ => chooser.config_map(),
            };
            if let Some(damage) = damage {
                return damage;
            }
        }
    }

    /// In seconds: a healthy pod needs some for its restart, too.
    pub fn tolerated(&self) -> u32 {
        if matches!(self.apply.last(), Some(Step::Restart(_))) {
            18
        } else {
            0
        }
    }

    pub fn apply(&self, site: &Site) {
        self.apply.iter().for_each(|step| self.make(site, step));
    }

    pub fn undo(&self, site: &Site) {
        self.undo.iter().for_each(|step| self.make(site, step));
    }

    fn make(&self, site: &Site, step: &Step) {
        match step {
            Step::Run(line) => drop(site.sh(self.node, line)),
            Step::Admin(line) => drop(site.admin(line)),
            Step::Restart(app) => site.restart_pods(app, (*app != "kube-dns").then_some(self.node)),
        }
    }
}

impl Chooser<'_> {
    /// The words of one line.
    fn one(&mut self, text: &str) -> Option<Vec<String>> {
        let lines: Vec<&str> = text.lines().collect();
        (!lines.is_empty()).then(|| self.dice.pick(&lines).split_whitespace().map(str::to_owned).collect())
    }

    fn one_of(&mut self, command: &str) -> Option<Vec<String>> {
        self.one(&self.site.try_sh(self.node, command).stdout)
    }

    fn damage(&self, line: String, names: &[&str], undo: Vec<Step>) -> Damage {
        Damage {
            node: self.node,
            names: names.iter().map(|name| (*name).to_owned()).collect(),
            apply: vec![Step::Run(line.clone())],
            text: line,
            undo,
        }
    }

    /// The agent creates a tunnel, and new pods a bridge.
    fn rebuild(&self, link: &str) -> Vec<Step> {
        let pods: String = format!(
            r#"kubectl get pods -A -o wide | awk '/ {} / && !/ 10\.77\./ {{ print "-n", $1, $2 }}' | xargs -P 8 -L 1 kubectl delete pod --grace-period=1 --ignore-not-found"#,
            self.node
        );
        let creation: Step = if link.contains('.') {
            Step::Restart(self.site.agent())
        } else {
            Step::Admin(pods)
        };
        vec![Step::Run(format!("ip link del {link} || :")), creation]
    }

    fn of_link(&mut self, link: &str, owner: &str) -> Damage {
        let change: &str = self.dice.pick(&["del %", "set % down", "set % mtu 1000"]);
        self.damage(
            format!("ip link {}", change.replace('%', link)),
            &[link, owner],
            self.rebuild(link),
        )
    }

    fn interface(&mut self) -> Option<Damage> {
        let link: String = self
            .one_of(&format!("{{ {LINKS}; echo eth0; }} | grep -v cali"))?
            .pop()?;
        // SSH needs this one.
        Some(match link == "eth0" {
            true => self.damage(
                "ip link set eth0 mtu 1300".to_owned(),
                &["eth0"],
                vec![Step::Run("ip link set eth0 mtu 1500".to_owned())],
            ),
            false => self.of_link(&link, &link),
        })
    }

    fn pod_interface(&mut self) -> Option<Damage> {
        let pods: String = format!(
            "kubectl get pods -n judge -l judge=judge-stays --no-headers --field-selector=spec.nodeName={}",
            self.node
        );
        let pod: String = self.one(&self.site.admin(&pods))?.swap_remove(0);
        let index: String = self.site.admin(&format!(
            "kubectl exec -n judge {pod} -- cat /sys/class/net/eth0/iflink"
        ));
        let link: String = self
            .one_of(&format!(
                "grep -lx {} /sys/class/net/*/ifindex | cut -d / -f 5",
                index.trim()
            ))?
            .pop()?;
        Some(Damage {
            undo: vec![Step::Admin(format!("kubectl delete pod -n judge {pod}"))],
            ..self.of_link(&link, &pod)
        })
    }

    /// Of an interface or of a neighbour.
    fn address(&mut self) -> Option<Damage> {
        let words: Vec<String> = self.one_of(&format!(
            r#"for link in $({LINKS} | grep -v eth0); do
                ip -4 -br addr show dev $link | awk '{{ print "addr", $3, $1 }}'
                ip -4 neigh show nud permanent dev $link | awk -v link=$link 'link !~ /cali/ {{ print "neigh", $1, link }}'
            done"#
        ))?;
        let [kind, address, link] = &words[..] else { return None };
        Some(self.damage(
            format!("ip {kind} del {address} dev {link}"),
            &[address.split('/').next()?],
            self.rebuild(link),
        ))
    }

    fn route(&mut self) -> Option<Damage> {
        let words: Vec<String> = self.one_of(r"ip route | grep -E '^(default|10\.(244|88)\.)'")?;
        let (to, route) = (&words[0], words.join(" "));
        let change: &str = self
            .dice
            .pick(&["del %", "replace blackhole %", "replace % via 10.77.0.99"]);
        let undo = Step::Run(format!("ip route flush exact {to}; ip route replace {route} || :"));
        Some(self.damage(format!("ip route {}", change.replace('%', to)), &[to], vec![undo]))
    }

    /// Only those of the network namespace: test hosts share one kernel.
    fn kernel_setting(&mut self) -> Option<Damage> {
        let name: String = self
            .one_of(&format!(
                "cd /proc/sys; grep -lx 1 net/ipv4/ip_forward net/bridge/*-iptables \
                $({LINKS} | sed 's|.*|net/ipv4/conf/&/forwarding net/ipv4/conf/&/proxy_arp|')"
            ))?
            .pop()?;
        let undo = Step::Run(format!("sysctl -ew {name}=1"));
        Some(self.damage(
            format!("sysctl -w {name}=0; ip -all netns exec ip neigh flush all || :"),
            &[name.rsplit('/').next()?],
            vec![undo],
        ))
    }

    fn chain(&mut self) -> Option<Damage> {
        let [table, chain] = &self.one_of(CHAINS)?[..] else {
            return None;
        };
        let (app, writer) = if chain.starts_with("KUBE") {
            ("kube-proxy", "kube-proxy")
        } else {
            (self.site.agent(), chain.as_str())
        };
        Some(self.damage(
            format!("iptables -w -t {table} -F {chain}"),
            &[chain, writer],
            vec![Step::Restart(app)],
        ))
    }

    fn port(&mut self) -> Option<Damage> {
        let [protocol, port] = &self.one_of(PORTS)?[..] else {
            return None;
        };
        let table: &str = self.dice.pick(&["raw", "mangle"]);
        let rule = |verb: &str| {
            format!("iptables -w -t {table} {verb} PREROUTING -p {protocol} -m multiport --ports {port} -j DROP")
        };
        let mut damage: Damage = self.damage(rule("-I"), &[&format!("{port} -j DROP")], vec![Step::Run(rule("-D"))]);
        // A session would outlive the rule for minutes.
        if port == "179" {
            damage.apply.push(Step::Restart(self.site.agent()));
        }
        Some(damage)
    }

    /// Changes one character of a value. Returns the whole text, the line, and the word.
    fn slip(&mut self, text: &str) -> Option<[String; 3]> {
        let values = text.lines().enumerate().filter_map(|(number, line)| {
            let start: usize = line.find(": ").or(line.find('=')).unwrap_or(0);
            let is_set: bool = line[start..].contains(char::is_alphanumeric)
                && !line.starts_with('#')
                && !UNSET.iter().any(|end| line.ends_with(end));
            (is_set && line.len() < 200).then_some((number, line, start))
        });
        let values: Vec<(usize, &str, usize)> = values.collect();
        values.first()?;
        let (number, line, start) = self.dice.pick(&values);
        let (at, new) = self.dice.slip(line, start);
        let changed: String = format!("{}{new}{}", &line[..at], &line[at + 1..]);
        let words = |line: &str| Vec::from_iter(line.split([' ', '"', ',', '=']).map(str::to_owned));
        let (word, _) = words(&changed)
            .into_iter()
            .zip(words(line))
            .find(|(new, old)| new != old && !new.is_empty())?;
        let mut lines: Vec<&str> = text.split('\n').collect();
        lines[number] = &changed;
        Some([lines.join("\n"), changed.trim().to_owned(), word])
    }

    /// One that the agent writes for its plugin.
    fn file(&mut self) -> Option<Damage> {
        let file: String = self.one_of("ls /etc/cni/net.d/*conf* /run/flannel/*")?.pop()?;
        let old: String = self.site.sh(self.node, &format!("cat {file}"));
        let [new, line, word] = self.slip(&old)?;
        let write = |text: &str| format!("printf %s '{text}' >{file}");
        Some(Damage {
            text: format!("{file}: {line}"),
            ..self.damage(
                write(&new),
                &[&word, file.rsplit('/').next()?],
                vec![Step::Run(write(&old))],
            )
        })
    }

    fn config_map(&mut self) -> Option<Damage> {
        let of_cni: &str = if self.site.is_old {
            "kube-flannel kube-flannel-cfg"
        } else {
            "kube-system calico-config"
        };
        let (map, app) = self.dice.pick(&[
            (of_cni, self.site.agent()),
            ("kube-system kube-proxy", "kube-proxy"),
            ("kube-system coredns", "kube-dns"),
        ]);
        let data: Value = self
            .site
            .try_admin(&format!("kubectl get configmap -n {map} -o jsonpath={{.data}}"))
            .expect(0)
            .json();
        let (key, old) = self.dice.pick(&Vec::from_iter(data.as_object()?));
        let [new, line, word] = self.slip(old.as_str()?)?;
        let steps = |text: &str| {
            vec![
                Step::Admin(format!(
                    "kubectl patch configmap -n {map} -p '{}'",
                    json!({"data": {key: text}})
                )),
                Step::Restart(app),
            ]
        };
        Some(Damage {
            node: self.node,
            text: format!("{map}, {key}: {line}"),
            names: vec![word],
            apply: steps(&new),
            undo: steps(old.as_str()?),
        })
    }
}
