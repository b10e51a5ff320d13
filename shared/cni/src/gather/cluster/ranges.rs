//! Where the addresses of pods and Services come from.

use std::collections::BTreeMap;

use kube::api::ListParams;
use serde::Deserialize;
use upkeep::discovery::Discovery;

use super::{
    path,
    reader::{Meta, Reader},
};
use crate::facts::{AddressRange, RangeSource};

/// IPPools of Calico. A cluster can serve the same ones in both groups.
const POOLS: [&str; 2] = ["crd.projectcalico.org", "projectcalico.org"];
/// The ConfigMaps with the configuration of Flannel: current releases, old releases, Canal.
const FLANNEL: [(&str, &str); 3] = [
    ("kube-flannel", "kube-flannel-cfg"),
    ("kube-system", "kube-flannel-cfg"),
    ("kube-system", "canal-config"),
];

#[derive(Clone, Default, Deserialize)]
#[serde(default)]
struct Pool {
    metadata: Meta,
    spec: PoolSpec,
}

#[derive(Clone, Default, Deserialize)]
#[serde(default)]
struct PoolSpec {
    cidr: String,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct ConfigMap {
    data: BTreeMap<String, String>,
}

/// `net-conf.json`.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
struct Network {
    network: String,
    #[serde(rename = "IPv6Network")]
    ipv6_network: String,
}

/// The ClusterConfiguration of kubeadm.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Configuration {
    networking: Networking,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Networking {
    pod_subnet: String,
    service_subnet: String,
}

/// The IPPools of Calico, if the cluster has this kind.
pub async fn pools(reader: &Reader<'_>, found: &Discovery) -> Vec<AddressRange> {
    let mut kinds = POOLS.into_iter().flat_map(|group| found.versions(group, "ippools"));
    let Some(kind) = kinds.next() else {
        return Vec::new();
    };
    let keep = |pool: Pool| {
        Some(AddressRange {
            range: pool.spec.cidr,
            source: RangeSource::IpPool(pool.metadata.name),
        })
    };
    reader.list("ippools", &path(kind), ListParams::default(), keep).await
}

/// The ranges in the configurations of kubeadm and Flannel.
pub async fn configured(reader: &Reader<'_>) -> Vec<AddressRange> {
    let get = async |namespace: &str, name: &str| {
        let path = format!("/api/v1/namespaces/{namespace}/configmaps");
        let what = format!("configmap {namespace}/{name}");
        let found = reader.get::<ConfigMap>(&what, &path, name).await;
        found.unwrap_or_default().data
    };
    let [first, second, third] = FLANNEL;
    let (kubeadm, first, second, third) = futures::join!(
        get("kube-system", "kubeadm-config"),
        get(first.0, first.1),
        get(second.0, second.1),
        get(third.0, third.1),
    );
    let flannel = [first, second, third];
    let flannel = flannel.iter().filter_map(|data| data.get("net-conf.json"));
    let kubeadm = kubeadm.get("ClusterConfiguration").map(|text| of_kubeadm(text));
    kubeadm
        .into_iter()
        .flatten()
        .chain(flannel.flat_map(|text| of_flannel(text)))
        .collect()
}

fn of_kubeadm(text: &str) -> Vec<AddressRange> {
    let Networking {
        pod_subnet,
        service_subnet,
    } = serde_yaml::from_str::<Configuration>(text)
        .unwrap_or_default()
        .networking;
    let pods = ranges(&pod_subnet, RangeSource::PodSubnet);
    pods.chain(ranges(&service_subnet, RangeSource::ServiceSubnet))
        .collect()
}

fn of_flannel(text: &str) -> Vec<AddressRange> {
    let Network { network, ipv6_network } = serde_json::from_str(text).unwrap_or_default();
    let v4 = ranges(&network, RangeSource::Flannel);
    v4.chain(ranges(&ipv6_network, RangeSource::Flannel)).collect()
}

/// One range for each address family.
fn ranges(list: &str, source: RangeSource) -> impl Iterator<Item = AddressRange> {
    let parts = list.split(',').map(str::trim).filter(|range| !range.is_empty());
    parts.map(move |range| AddressRange {
        range: range.to_owned(),
        source: source.clone(),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn texts(ranges: &[AddressRange]) -> Vec<&str> {
        ranges.iter().map(|range| range.range.as_str()).collect()
    }

    #[test]
    fn kubeadm_has_a_range_for_each_family() {
        let text = "apiServer: {}\nkind: ClusterConfiguration\nkubernetesVersion: v1.36.0\nnetworking:\n  \
                    dnsDomain: cluster.local\n  podSubnet: 10.244.0.0/16,fd00:10::/56\n  serviceSubnet: 10.96.0.0/12\n";
        let found = of_kubeadm(text);
        assert_eq!(texts(&found), ["10.244.0.0/16", "fd00:10::/56", "10.96.0.0/12"]);
        assert_eq!(found[2].source, RangeSource::ServiceSubnet);
        assert!(of_kubeadm("networking: {}").is_empty() && of_kubeadm("- x").is_empty());
    }

    #[test]
    fn flannel_has_one_network() {
        let text = r#"{"Network": "10.244.0.0/16", "EnableNFTables": false, "Backend": {"Type": "vxlan"}}"#;
        assert_eq!(texts(&of_flannel(text)), ["10.244.0.0/16"]);
        assert!(of_flannel("x").is_empty());
    }
}
