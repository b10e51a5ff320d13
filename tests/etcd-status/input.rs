//! Invalid input.

use std::{
    io::{Read as _, Write as _},
    net::{SocketAddr, TcpListener},
    process::Command,
    time::Duration,
};

use testsupport::{Etcd, stretched};

use crate::{
    kit::{look, plain, run},
    proxy::{Proxy, flood, request},
};

#[test]
fn invalid_endpoints() {
    for bad in ["ftp://h", "https://h:port", "user@h"] {
        run(plain(&["--endpoints", bad])).expect(2).says("invalid endpoint");
    }
}

/// No command ignores these flags.
#[test]
fn ssh_options_that_do_not_fit() {
    run(plain(&["explain", "--ssh"]))
        .expect(2)
        .says("this command does not connect to nodes");
    run(plain(&["--ssh", "--endpoints=https://h"]))
        .expect(2)
        .says("hint: remove --endpoints to query etcd through its nodes");
}

#[test]
fn nothing_listens_there() {
    let port = TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap().port();
    // The same endpoint twice is queried once.
    let ran = run(plain(&[
        "--endpoints",
        &format!("http://127.0.0.1:{port},http://127.0.0.1:{port}/"),
    ]));
    let ran = ran.expect(1);
    ran.says("UNKNOWN: cannot query any member");
    assert_eq!(ran.text().matches("WARN W1").count(), 1, "{}", ran.text());
}

#[test]
fn a_missing_kubeconfig_is_not_taken_for_a_lost_quorum() {
    for args in [&[][..], &["what-if", "kill", "cp1"], &["defrag"]] {
        let ran = run(plain(args)).expect(1);
        ran.says("hint: no kubeconfig names a server; set KUBECONFIG");
        assert!(!ran.text().contains("quorum"), "{}", ran.text());
    }
}

#[test]
fn files_that_cannot_be_read() {
    let cert = ["--endpoints=https://127.0.0.1:1", "--cert=/nowhere"];
    run(plain(&cert)).expect(2).says("--cert needs --key");
    run(plain(&["--endpoints=https://127.0.0.1:1", "--cacert=/nowhere"]))
        .expect(1)
        .says("cannot read --cacert /nowhere");
}

/// A pipe has its content only once.
#[test]
fn a_certificate_from_a_pipe() {
    let etcd = Etcd::of(1);
    let pipe = etcd.dir().join("pipe");
    assert!(Command::new("mkfifo").arg(&pipe).status().unwrap().success());
    let (from, to) = (etcd.pki().join("ca.crt"), pipe.clone());
    let writer = std::thread::spawn(move || std::fs::copy(from, to));
    let pipe = pipe.display().to_string();
    look(&etcd, &["--cacert", &pipe]).expect(0).says("OK 1/1");
    writer.join().unwrap().unwrap();
}

#[test]
fn urls_that_are_malformed() {
    for bad in [
        "https://",
        "https://[::1:2379",
        "https://h:99999",
        "https://h/path?x=1",
        "a b",
        "https://h:2379#x",
    ] {
        let ran = run(plain(&["--endpoints", bad])).expect(2);
        ran.says("invalid endpoint").says("use https://HOST:2379");
    }
    // A password in a URL is not printed.
    run(plain(&["--endpoints=https://root:topsecret@h:2379"]))
        .expect(2)
        .says_nothing_of("topsecret");
    run(plain(&["--endpoints=https://h", "--window=10ms"]))
        .expect(2)
        .says("it must be at least 1s");
}

/// Ports with another protocol, without an answer, or with an endless one. Each run ends in time.
#[test]
fn ports_that_are_no_etcd() {
    let silent = Proxy::answering(|_, mut stream| drop(stream.read_to_end(&mut Vec::new())));
    let closes = Proxy::answering(|_, _| {});
    let floods = Proxy::answering(|_, mut stream| flood(&mut stream, usize::MAX));
    let web = Proxy::answering(|_, mut stream| {
        request(&mut stream);
        let _ = stream.write_all(b"HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nhello");
    });
    let huge = Proxy::answering(|_, mut stream| {
        request(&mut stream);
        let size = 100 << 20;
        let _ = write!(stream, "HTTP/1.1 200 OK\r\nContent-Length: {size}\r\n\r\n");
        flood(&mut stream, size);
    });
    let all = [
        ("silent", &silent),
        ("closes", &closes),
        ("floods", &floods),
        ("web", &web),
        ("huge", &huge),
    ];
    std::thread::scope(|scope| {
        for (what, proxy) in all {
            for url in [proxy.plain_url(), proxy.url()] {
                scope.spawn(move || {
                    let ran = run(plain(&["--endpoints", &url])).expect(1);
                    ran.says("UNKNOWN: cannot query any member");
                    assert!(ran.took < stretched(Duration::from_secs(8)), "{what}: {:?}", ran.took);
                });
            }
        }
    });
}

/// Ports of etcd that are not for clients. This says nothing about its health.
#[test]
fn other_ports_of_etcd() {
    let etcd = Etcd::of(1);
    let ip = etcd.member(1).ip;
    let flags = etcd.flags();
    let certificates: Vec<&str> = flags.iter().skip(1).map(String::as_str).collect();
    for (url, hint) in [
        (format!("http://{ip}:2381"), "this is the metrics port"),
        (format!("https://{ip}:2380"), "port 2380 is for the other members"),
        (format!("http://{ip}:2379"), "begin it with https://"),
        (format!("https://{ip}:2382"), "to see whether etcd runs"),
    ] {
        let ran = run(plain(&[&["--endpoints", &url], &certificates[..]].concat())).expect(1);
        ran.says("UNKNOWN: cannot query any member").says("WARN W1").says(hint);
    }
}

/// A wrong endpoint does not change the verdict of a healthy cluster.
#[test]
fn one_port_that_is_no_etcd() {
    let etcd = Etcd::of(1);
    let floods = Proxy::answering(|_, mut stream| flood(&mut stream, usize::MAX));
    let endpoints = format!("{},{}", etcd.endpoints(), floods.url());
    look(&etcd, &["--endpoints", &endpoints]).says("OK 1/1 (need 1), can lose 0");
}

/// One endpoint with three members behind it.
#[test]
fn m11_a_load_balancer() {
    let etcd = Etcd::of(3);
    etcd.wait_healthy();
    let targets: Vec<SocketAddr> = (1..=3).map(|n| etcd.member(n).client_addr()).collect();
    let balancer = Proxy::to(&targets);
    let ran = look(&etcd, &["--endpoints", &balancer.url()]).expect(1);
    ran.says("OK 3/3 (need 2), can lose 1")
        .says("WARN M11")
        .says(" leads to several members (cp")
        .says("it is a load balancer, which hides failed members")
        .says(&format!("--endpoints={}", etcd.endpoints()));
}
