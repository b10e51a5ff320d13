use super::*;

fn frame() -> Frame {
    Frame { mark: "M".to_owned() }
}

#[test]
fn the_command_has_nothing_that_a_login_shell_changes() {
    for text in [START, AS_ROOT] {
        assert!(!text.contains(['\'', '!', '\\', '\n']), "{text}");
    }
    assert!(AS_ROOT.contains(NO_SUDO));
    let around = frame().around(Script::new("é").in_login(), b"abc", 7);
    assert_eq!(around, ("M 5 3 7\né\n#M".to_owned(), "M\n".to_owned()));
    assert_ne!(Frame::new().mark, Frame::new().mark);
}

#[test]
fn the_output_of_a_script_is_between_the_marks() {
    let all = b"Welcome!\nM begin\nM end 1\nab\n\nM end 255\nlate";
    for size in 1..all.len() {
        let mut received = frame().received(100);
        for part in all.chunks(size) {
            // The rest is not read.
            if received.code.is_none() {
                received.add(part);
            }
        }
        assert_eq!(received.text, b"M end 1\nab\n", "{size}");
        assert_eq!(received.code, Some(255), "{size}");
    }
}

#[test]
fn a_stream_can_end_early() {
    let mut received = frame().received(100);
    received.add(b"no sudo\n");
    assert!(!received.began && received.text == b"no sudo\n");
    received.add(b"M begin\nx\nM end 2");
    assert_eq!((received.began, received.code), (true, None));
}

#[tokio::test(flavor = "current_thread")]
async fn output_has_a_limit() {
    let time = Limit::new(Script::new(":"), std::time::Duration::MAX);
    let mut received = frame().received(100);
    assert_eq!(received.read(&[b'x'; 101][..], &time).await, Err(TooLarge(100)));
    let mut received = frame().received(100);
    assert_eq!(received.read(&b"M begin\n\nM end 0\n"[..], &time).await, Ok(()));
    assert_eq!((received.text.len(), received.code), (0, Some(0)));
}

/// Starts `sh` as a node does, in a process group of its own, because it ends its group.
#[cfg(unix)]
fn start_sh(command: &str) -> std::process::Child {
    use std::os::unix::process::CommandExt as _;
    use std::process::{Command, Stdio};

    let mut sh = Command::new("sh");
    sh.args(["-c", command]).process_group(0);
    sh.env("TIME_STYLE", "long-iso").env("ODD", "* a-b=c 1=2 =\n'");
    sh.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null());
    sh.spawn().unwrap()
}

/// Runs a script as a node does. If `cut`, the connection ends within the data.
#[cfg(unix)]
fn run(script: Script, data: &[u8], cut: bool) -> Received {
    use std::io::{Read as _, Write as _};

    let mut child = start_sh(START);
    let mut stdin = child.stdin.take();
    let (before, after) = frame().around(script, data, 600);
    let pipe = stdin.as_mut().unwrap();
    pipe.write_all(before.as_bytes()).unwrap();
    if cut {
        pipe.write_all(&data[..data.len() / 2]).unwrap();
        stdin = None;
    } else {
        pipe.write_all(data).unwrap();
        pipe.write_all(after.as_bytes()).unwrap();
    }
    let mut stdout = child.stdout.take().unwrap();
    let mut received = frame().received(1 << 20);
    let mut buffer = [0; 1000];
    while received.code.is_none() {
        match stdout.read(&mut buffer).unwrap() {
            0 => break,
            length => received.add(&buffer[..length]),
        }
    }
    drop(stdin);
    child.wait().unwrap();
    received
}

#[cfg(unix)]
#[test]
fn a_script_gets_its_data_and_keeps_its_exit_code() {
    let data: Vec<u8> = (0..=255).cycle().take(50_000).collect();
    let received = run(Script::new("cat\necho \"it's\" 'é'\nexit 255\n"), &data, false);
    assert_eq!(received.code, Some(255));
    assert!(received.text.starts_with(&data) && received.text.ends_with("it's é\n".as_bytes()));
    let unread = run(Script::new("exec </dev/null; sleep 0.1; exit 3"), &data, false);
    assert_eq!(unread.code, Some(3));
    let invalid = run(Script::new("if"), b"", false);
    assert!(invalid.code.is_some_and(|code| code != 0));
}

#[cfg(unix)]
#[test]
fn a_script_never_sees_the_end_of_incomplete_data() {
    let received = run(Script::new("cat >/dev/null; echo complete"), b"half of this", true);
    assert_eq!((received.text.as_slice(), received.code), (&b""[..], None));
}

#[cfg(unix)]
#[test]
fn only_a_script_in_the_login_keeps_its_variables() {
    const COUNT: &str = "env | grep -c -e ^TIME_STYLE= -e ^ODD=";
    for (script, wanted) in [
        (Script::new(COUNT), b"0\n"),
        (Script::on_node(COUNT), b"0\n"),
        (Script::new(COUNT).in_login(), b"2\n"),
    ] {
        assert_eq!(run(script, b"", false).text, wanted, "{script:?}");
    }
}

/// The network has failed: nothing more arrives, but stdin stays open.
#[cfg(unix)]
#[test]
fn a_script_without_a_connection_ends_after_its_time_limit() {
    use std::io::Write as _;

    let (before, after) = frame().around(Script::new("cat; sleep 600"), b"data", 1);
    let all = format!("{before}data{after}");
    // Nothing arrived, a part of the script, a part of the data, or all.
    let arrived = [0, before.len() - 5, before.len() + 2, all.len()];
    let children = arrived.map(|length| {
        let mut child = start_sh(&START.replace("w 60 ", "w 1 "));
        let stdin = child.stdin.as_mut().unwrap();
        stdin.write_all(&all.as_bytes()[..length]).unwrap();
        child
    });
    for (mut child, length) in children.into_iter().zip(arrived) {
        let ended = (0..3000).any(|_| {
            std::thread::sleep(std::time::Duration::from_millis(10));
            child.try_wait().unwrap().is_some()
        });
        assert!(ended, "still runs after {length} bytes");
    }
}

#[cfg(target_os = "linux")]
#[test]
fn processes_that_a_script_leaves_end_with_it() {
    let received = run(Script::new("sleep 600 >/dev/null 2>&1 & echo $!"), b"", false);
    let pid = String::from_utf8(received.text).unwrap();
    let stat = format!("/proc/{}/stat", pid.trim());
    let runs = || std::fs::read_to_string(&stat).is_ok_and(|stat| !stat.contains(") Z "));
    for _ in 0..500 {
        if !runs() {
            return;
        }
        std::thread::sleep(std::time::Duration::from_millis(10));
    }
    panic!("{stat} still exists");
}
