//! Reads by SSH what later checks can use on a node.

use std::time::Duration;

use k8s_openapi::api::core::v1::Node as KubeNode;
use kube::ResourceExt as _;
use upkeep::ssh::{Hosts, Script, address};

use crate::facts::HostAnswer;

/// Prints who logs in, whether sudo works without a password, and which tools exist. Without a line `sudo=`, there is
/// no sudo. The names of the tools are the input, one in each line.
const LOOK: Script = Script::new(concat!(
    upkeep::prelude!(),
    r#"echo "user=$(id -un)"
if [ "$(id -u)" -eq 0 ]; then
	echo root=login
elif ! command -v sudo >/dev/null; then
	echo root=no
elif said=$(sudo -n -- sh -c : 2>&1 </dev/null); then
	echo root=sudo
else
	echo root=no
	printf '%s\n' "$said" | sed 's/^/sudo=/'
fi
while read -r tool; do
	if command -v "$tool" >/dev/null; then echo "tool=$tool"; fi
done"#
));

/// Connects to a node, and looks for these tools.
pub async fn observe(
    hosts: &Hosts,
    node: &KubeNode,
    ssh_hosts: &[(String, String)],
    tools: &str,
    limit: Duration,
) -> HostAnswer {
    let name = node.name_any();
    // Without a valid address, the connection fails with the reason.
    let (address, source) = address(node, ssh_hosts).unwrap_or_default();
    let host = hosts.host(&name, &address).once();
    let text = host.succeed(LOOK, tools.as_bytes(), limit).await;
    HostAnswer {
        node: name,
        address,
        source,
        text: text.map(|text| String::from_utf8_lossy(&text).into_owned()),
    }
}
