//! The voters of a cluster in which no member answers, by what SSH shows of their nodes.

use crate::{
    facts::{Facts, Local, Machine},
    quorum::Margin,
};

/// Only if the quorum is certainly lost. A node that root has not read may run etcd.
pub fn margin(facts: &Facts) -> Option<Margin> {
    let has_none = |local: &Local| local.is_root && !local.has_member();
    let has_member = |machine: &&Machine| !machine.local.as_ref().is_ok_and(has_none);
    let is_stopped = |machine: &&Machine| machine.local.as_ref().is_ok_and(Local::is_stopped);
    let seen = facts.machines.iter().filter(has_member).count() + facts.unread.len();
    let stopped = facts.machines.iter().filter(is_stopped).filter(has_member).count();
    // The user can name only some of the nodes. The others may run etcd.
    let saved = facts.last_look.as_ref().map_or(0, |last| last.nodes.len());
    let voters = seen.max(saved).max(members_at_join(facts));
    // One node says nothing about the others, unless there are none.
    let is_alone = saved == 1;
    let is_lost = !Margin::new(voters, voters - stopped).has_quorum();
    (is_lost && (voters > 1 || voters == 1 && is_alone)).then(|| Margin::new(voters, 0))
}

/// The members when the latest node joined, by the flags of etcd.
fn members_at_join(facts: &Facts) -> usize {
    let locals = facts.machines.iter().filter_map(|machine| machine.local.as_ref().ok());
    let lists = locals.filter_map(|local| local.flag("initial-cluster"));
    lists.map(|list| list.split(',').count()).max().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use upkeep::ssh::{Evidence, HostError};

    use super::*;
    use crate::facts::{Manifest, Pod};

    fn machine(local: Option<Local>) -> Machine {
        Machine {
            node: "cp".to_owned(),
            address: "10.0.0.1".to_owned(),
            local: local.ok_or(HostError::Unreachable(Evidence::default())),
        }
    }

    fn stopped() -> Machine {
        machine(Some(Local {
            is_root: true,
            manifests: vec![Manifest::default()],
            ..Local::default()
        }))
    }

    fn lost(machines: &[Machine]) -> Option<usize> {
        let facts = Facts {
            machines: machines.to_vec(),
            ..Facts::default()
        };
        margin(&facts).map(|margin| margin.voters)
    }

    /// The user named two of five nodes.
    #[test]
    fn other_members_may_have_a_quorum() {
        let mut last = stopped();
        let flag =
            "--initial-cluster=a=https://1:2380,b=https://2:2380,c=https://3:2380,d=https://4:2380,e=https://5:2380";
        if let Ok(local) = &mut last.local {
            local.pod = Some(Pod {
                command: vec!["etcd".to_owned(), flag.to_owned()],
                ..Pod::default()
            });
        }
        assert_eq!(lost(&[stopped(), last.clone()]), None);
        assert_eq!(lost(&[stopped(), stopped(), last]), Some(5));
    }

    #[test]
    fn nodes_beyond_the_limit_may_have_a_quorum() {
        let mut facts = Facts {
            machines: vec![stopped(), stopped()],
            ..Facts::default()
        };
        assert!(margin(&facts).is_some());
        facts.unread = ["cp3", "cp4", "cp5"].map(str::to_owned).to_vec();
        assert_eq!(margin(&facts), None);
    }

    #[test]
    fn only_nodes_that_were_read_prove_a_lost_quorum() {
        let running = machine(Some(Local {
            is_root: true,
            is_running: true,
            ..Local::default()
        }));
        let unread = machine(None);
        // Another user does not see all processes.
        let other = machine(Some(Local::default()));
        let worker = machine(Some(Local {
            is_root: true,
            ..Local::default()
        }));
        assert_eq!(lost(&[stopped(), stopped(), stopped()]), Some(3));
        assert_eq!(lost(&[stopped(), stopped(), unread.clone()]), Some(3));
        assert_eq!(lost(&[stopped(), stopped(), running.clone(), worker]), Some(3));
        assert_eq!(lost(&[stopped(), unread.clone(), unread]), None);
        assert_eq!(lost(&[stopped(), running.clone(), running]), None);
        assert_eq!(lost(&[other.clone(), other]), None);
        assert_eq!(lost(&[stopped()]), None);
        assert_eq!(lost(&[]), None);
    }
}
