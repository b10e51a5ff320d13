//! sudo with a password, jump hosts, and options of the user.

use std::{fs, os::unix::fs::PermissionsExt as _};

use testsupport::{CNI_TOOLS, DEFAULT_TIMEOUT, Hosts, Ran};

use crate::{
    faults::RESIDUE,
    kit::{api_server, plain, run},
};

#[test]
fn the_password_for_sudo_is_asked_for_once() {
    if !Hosts::can_run_with(&CNI_TOOLS) {
        return;
    }
    let hosts = Hosts::start(3);
    for host in hosts.iter() {
        host.exec(&RESIDUE).expect(0);
    }
    hosts.iter().take(2).for_each(|host| host.sudo_with_password());
    let folder = tempfile::tempdir().unwrap();
    let program = folder.path().join("ask");
    fs::write(&program, "#!/bin/sh\necho >>\"$0.calls\"\necho \"$ANSWER\"\n").unwrap();
    fs::set_permissions(&program, fs::Permissions::from_mode(0o700)).unwrap();
    let purge = |answer: &str| {
        let mut command = plain(&["calico", "--nodes-only", "--yes", "-v=9"]);
        command
            .envs(api_server().env())
            .env("SUDO_ASKPASS", &program)
            .env("ANSWER", answer);
        command.args(hosts.sudo_flags()).args(hosts.addresses());
        Ran::to_the_end(command, DEFAULT_TIMEOUT)
    };
    purge("mistyped")
        .expect(4)
        .says("incorrect password")
        .says("node/cp3 cleaned")
        .says_nothing_of("mistyped");
    purge("testbed")
        .expect(0)
        .says("node/cp1 cleaned")
        .says("node/cp2 cleaned");
    assert_eq!(fs::read_to_string(folder.path().join("ask.calls")).unwrap(), "\n\n");

    hosts
        .host(3)
        .exec(&["sh", "-c", "echo 'Defaults requiretty' >>/etc/sudoers"])
        .expect(0);
    purge("testbed").expect(4).says("remove requiretty");
}

#[test]
fn many_nodes_behind_one_jump_host() {
    if !Hosts::can_run() {
        return;
    }
    let hosts = Hosts::start(24);
    let purge = |options: &str, more: &[&str]| {
        let jump = format!(
            "--ssh-option=ProxyCommand=ssh {options} -F {} -W %h:%p cp1",
            hosts.config().display()
        );
        // Only the ssh of macOS knows the second option.
        let args = [
            "list",
            "--timeout=2m",
            &jump,
            "--ssh-option=IgnoreUnknown=UseKeychain",
            "--ssh-option=UseKeychain=yes",
        ];
        run(
            api_server(),
            &[hosts.flags(), hosts.addresses()].concat(),
            &[&args, more].concat(),
        )
    };
    purge("", &[]).says_nothing_of("Unreachable").says("no CNI found");
    let unknown = "-oBatchMode=no -oStrictHostKeyChecking=ask -oUserKnownHostsFile=/dev/null";
    purge(unknown, &["--node=cp2"])
        .expect(4)
        .says("jump host: Host key verification failed");
}
