//! Everything that a CNI can create on a host.

use testsupport::TestHost;

/// Its rules, sets, links, routes and files, as lines.
pub fn state(host: &TestHost) -> Vec<String> {
    let ran = host.exec(&["sh", "-c", include_str!("state.sh")]).expect(0);
    ran.stdout.lines().map(str::to_owned).collect()
}

/// Asserts that a host has this state, and shows the lines that differ.
#[track_caller]
pub fn assert_state(host: &TestHost, wanted: &[String]) {
    assert_same(&host.name, &state(host), wanted);
}

#[track_caller]
pub fn assert_same(name: &str, now: &[String], wanted: &[String]) {
    let only_in = |these: &[String], others: &[String]| {
        let lines = these.iter().filter(|line| !others.contains(line));
        lines.map(|line| format!("\n  {line}")).collect::<String>()
    };
    let (left, lost) = (only_in(now, wanted), only_in(wanted, now));
    // If no line differs, their order does.
    assert!(now == wanted, "{name}: left:{left}\nlost:{lost}");
}
