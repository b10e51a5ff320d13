//! Certificates that one side rejects.

use std::{fs, process::Command};

use testsupport::{Cert, Etcd};

use crate::{
    kit::{document, evidence_of, left_out, look, row},
    proxy::Proxy,
};

#[test]
fn o1_a_client_certificate_that_is_refused() {
    let etcd = Etcd::of(1);
    let other = Etcd::of(1);
    let file = |name: &str| other.pki().join(name).display().to_string();
    let ran = look(&etcd, &["--cert", &file("client.crt"), "--key", &file("client.key")]);
    ran.expect(1)
        .says("UNKNOWN")
        .says("it rejects your client certificate")
        .says("WARN O1")
        .says_nothing_of("LOST");
}

#[test]
fn o1_a_wrong_authority_is_not_lost() {
    let etcd = Etcd::of(1);
    let other = Etcd::of(1);
    let ca = other.pki().join("ca.crt").display().to_string();
    look(&etcd, &["--cacert", &ca])
        .expect(1)
        .says("UNKNOWN")
        .says("certificate signed by unknown authority")
        .says("check that --cacert is the CA of this etcd")
        .says_nothing_of("LOST");
}

/// One endpoint belongs to another cluster. The others are checked all the same.
#[test]
fn c1_a_member_of_another_authority() {
    let etcd = Etcd::of(3);
    etcd.wait_healthy();
    let other = Etcd::of(1);
    let endpoints = format!("{},{}", etcd.endpoints(), other.member(1).client_url());
    look(&etcd, &["--endpoints", &endpoints])
        .expect(1)
        .says("OK 3/3 (need 2), can lose 1")
        .says("certificate signed by unknown authority")
        .says("WARN C1");
}

/// Issues a certificate for a member, valid between two days that are relative to today.
fn certify(etcd: &Etcd, n: usize, from: i64, until: i64) {
    let member = etcd.member(n);
    let names = [member.ip.to_string(), "127.0.0.1".to_owned(), member.name.clone()];
    let names: Vec<&str> = names.iter().map(String::as_str).collect();
    let cert = Cert {
        names: &names,
        from,
        until,
    };
    etcd.certify(n, &cert);
}

#[test]
fn c2_certificates_that_end_soon() {
    let etcd = Etcd::of(3);
    etcd.wait_healthy();
    certify(&etcd, 1, -360, 5);
    certify(&etcd, 2, -340, 25);
    certify(&etcd, 3, -300, 65);
    etcd.authority_until("other", 100);
    let file = |name: &str| fs::read_to_string(etcd.pki().join(name)).unwrap();
    let both = etcd.pki().join("both.crt");
    fs::write(&both, file("ca.crt") + &file("other.crt")).unwrap();
    let ran = look(&etcd, &["--cacert", both.to_str().unwrap()]).expect(1);
    ran.says("OK 3/3 (need 2), can lose 1")
        .says("CRIT C2  the certificate of cp1 expires in 5 days, on 20")
        .says("WARN C2  the certificate of cp2 expires in 25 days, on 20")
        .says("INFO C2  the CA other expires in 100 days, on 20")
        .says_nothing_of("certificate of cp3");
}

/// The certificate of one member was copied to another one, which still works and counts as healthy.
#[test]
fn c1_c4_a_copied_certificate() {
    let etcd = Etcd::of(3);
    etcd.wait_healthy();
    certify(&etcd, 1, -1, 365);
    let leader = etcd.wait_leader();
    let [copied, _] = [[2, 3], [1, 3], [1, 2]][leader - 1];
    certify(&etcd, leader, -1, 365);
    etcd.copy_certificate(leader, copied);
    let seen = document(&etcd);
    let name = format!("cp{copied}");
    assert_eq!(
        row(&seen, &name)["state"],
        "Alive",
        "the leader receives messages from it"
    );
    assert_eq!((&seen["verdict"], &seen["healthy"]), (&"OK".into(), &3.into()));
    assert!(
        evidence_of(&seen, "C1").contains(&format!("certificate is valid for {}", etcd.member(leader).ip)),
        "{seen:#}"
    );
    let mut both = [name, format!("cp{leader}")];
    both.sort();
    let [one, other] = both;
    assert_eq!(
        evidence_of(&seen, "C4"),
        format!("{one} and {other} use the same certificate, which was issued for etcd: it was copied between nodes")
    );
}

/// A certificate without IP addresses, although clients connect to IP addresses.
#[test]
fn c1_names_only() {
    let etcd = Etcd::of(1);
    let names = ["cp1", "cp1.example"];
    etcd.certify(
        1,
        &Cert {
            names: &names,
            from: -1,
            until: 365,
        },
    );
    let ran = look(&etcd, &[]).expect(1);
    ran.says("UNKNOWN")
        .says("certificate is valid for cp1, cp1.example, not 127.")
        .says("WARN C1")
        .says_nothing_of("LOST");
}

/// A tunnel to 127.0.0.1 works, but clients that use the member list reject the certificate.
#[test]
fn c3_a_certificate_for_other_addresses() {
    let etcd = Etcd::of(1);
    etcd.certify(
        1,
        &Cert {
            names: &["127.0.0.1", "10.0.0.1"],
            from: -1,
            until: 365,
        },
    );
    let tunnel = Proxy::to(&[etcd.member(1).client_addr()]);
    let ran = look(&etcd, &["--endpoints", &tunnel.url()]).expect(1);
    let ip = etcd.member(1).ip;
    ran.says("OK 1/1 (need 1), can lose 0").says(&format!(
        "WARN C3  cp1 advertises {ip}, but its certificate is only valid for 127.0.0.1, 10.0.0.1"
    ));
}

/// The client certificate of the operator.
#[test]
fn o1_your_own_certificate() {
    let etcd = Etcd::of(1);
    let run = |stem: &str, from: i64, until: i64| {
        etcd.client(
            stem,
            &Cert {
                names: &[],
                from,
                until,
            },
        );
        let file = |end: &str| etcd.pki().join(format!("{stem}.{end}")).display().to_string();
        look(&etcd, &["--cert", &file("crt"), "--key", &file("key")])
    };
    run("ended", -400, -35)
        .expect(1)
        .says("UNKNOWN")
        .says("WARN O1  your client certificate (--cert) expired on 20")
        .says("your client certificate was rejected by ")
        .says_nothing_of("LOST");
    run("early", 2, 300)
        .expect(1)
        .says("WARN O1  your client certificate (--cert) is not valid before 20");
    run("soon", -355, 10)
        .expect(0)
        .says("INFO O1  your client certificate (--cert) expires in 10 days, on 20");
    // Without a client certificate.
    let ca = etcd.pki().join("ca.crt").display().to_string();
    crate::kit::run(crate::kit::plain(&["--endpoints", &etcd.endpoints(), "--cacert", &ca]))
        .expect(1)
        .says("UNKNOWN")
        .says("a client certificate is required by ")
        .says("add --cert and --key");
}

#[test]
fn a_key_with_a_password() {
    let etcd = Etcd::of(1);
    let key = etcd.pki().join("locked.key");
    let made = Command::new("openssl")
        .args(["pkcs8", "-topk8", "-passout", "pass:topsecret", "-in"])
        .arg(etcd.pki().join("client.key"))
        .arg("-out")
        .arg(&key)
        .status();
    if !made.is_ok_and(|status| status.success()) {
        left_out("openssl");
        return;
    }
    let ran = look(&etcd, &["--key", key.to_str().unwrap()]).expect(1);
    ran.says("must be a matching pair of PEM files without a password");
}
