//! Questions on a terminal, and what happens after "no".

use std::{
    io::{Read as _, Write as _},
    process::{Command, Stdio},
    time::Instant,
};

use serde_json::json;
use testsupport::{Cluster, DEFAULT_TIMEOUT, wait_for};

use crate::{
    kit::{Ran, command, finalize, kubectl},
    scene::Scene,
};

/// Runs the plugin on its own terminal (`script`) and types these answers. All output is on stderr.
pub fn typed(scene: &Scene, args: &[&str], answers: &[&str]) -> Ran {
    typed_on(scene.cluster, args, answers)
}

/// As [`typed`], on any cluster.
pub fn typed_on(cluster: &Cluster, args: &[&str], answers: &[&str]) -> Ran {
    // Wide enough that no line is broken.
    typed_in(cluster, args, answers, 10_000)
}

pub fn typed_in(cluster: &Cluster, args: &[&str], answers: &[&str], columns: usize) -> Ran {
    let plugin = command(cluster, args);
    let words = plugin.get_args().map(|word| word.to_string_lossy().into_owned());
    let words: Vec<String> = std::iter::once(env!("CARGO_BIN_EXE_kubectl-finalize").to_owned())
        .chain(words)
        .map(|word| format!("'{word}'"))
        .collect();
    let began = Instant::now();
    let mut child = Command::new("script")
        .args(["--quiet", "--return", "--command", &words.join(" "), "/dev/null"])
        .env_clear()
        .envs(plugin.get_envs().filter_map(|(name, value)| Some((name, value?))))
        .env("PATH", std::env::var_os("PATH").unwrap_or_default())
        .env("SHELL", "/bin/sh")
        .env("COLUMNS", columns.to_string())
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .expect("script starts");
    let mut typing = child.stdin.take().unwrap();
    let mut terminal = child.stdout.take().unwrap();
    let (mut shown, mut part) = (String::new(), [0; 4096]);
    let mut answers = answers.iter();
    let mut asked = 0;
    while let Ok(read @ 1..) = terminal.read(&mut part) {
        shown += &String::from_utf8_lossy(&part[..read]);
        while shown.matches("(y/N): ").count() > asked {
            asked += 1;
            let answer = answers
                .next()
                .unwrap_or_else(|| panic!("nobody answers this:\n{shown}"));
            writeln!(typing, "{answer}").unwrap();
        }
    }
    // Kept open until now, because the end of stdin would close the terminal.
    drop(typing);
    Ran {
        stdout: String::new(),
        stderr: shown.replace('\r', ""),
        code: child.wait().unwrap().code(),
        took: began.elapsed(),
    }
}

fn held(name: &str, finalizers: &[&str]) -> Scene {
    let scene = Scene::new(name);
    scene.config_map("a", finalizers);
    kubectl(scene.cluster, &["delete", "cm", "a", "-n", name, "--wait=false"]);
    wait_for("the deletion to be old enough", DEFAULT_TIMEOUT * 2, || {
        let place = ["cm/a", "-n", name, "--force-up-to=wait", "--timeout=1s"];
        (finalize(scene.cluster, &place).code == Some(4)).then_some(())
    });
    scene
}

fn finalizers(scene: &Scene) -> serde_json::Value {
    let found = scene.cluster.get("v1/ConfigMap", &scene.name, "a").unwrap();
    found["metadata"]["finalizers"].clone()
}

#[test]
fn a_no_ends_the_run() {
    let scene = held("asked", &["example.com/cleanup"]);
    assert_steps!(typed(&scene, &["cm/a", "-n", "asked"], &["n"]).expect(3), @"
    --- stderr
    strip: configmap asked/a: remove example.com/cleanup [can leave objects behind]. Do you want to continue? (y/N): n
    error: configmap asked/a is still held: you answered no; nothing was changed
      hint: as a last resort, re-run with --force-up-to=strip --namespace=asked: this can leave objects behind
    --- exit Some(3)
    ");
    assert_eq!(finalizers(&scene), json!(["example.com/cleanup"]));
    // The question also appears when a plan is applied.
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("plan.json");
    let file = file.to_str().unwrap();
    finalize(
        scene.cluster,
        &["cm/a", "-n", "asked", "--force-up-to=strip", "--plan-out", file],
    )
    .expect(0);
    let apply = ["--apply", file, "--force-up-to=strip"];
    assert_steps!(typed(&scene, &apply, &["n"]).expect(3), @"
    --- stderr
    strip: configmap asked/a: remove example.com/cleanup [can leave objects behind]. Do you want to continue? (y/N): n
    error: configmap asked/a is still held: you answered no; nothing was changed
    --- exit Some(3)
    ");
    assert_eq!(finalizers(&scene), json!(["example.com/cleanup"]));
    assert_steps!(typed(&scene, &["cm/a", "-n", "asked"], &["y"]).expect(0), @"
    --- stderr
    strip: configmap asked/a: remove example.com/cleanup [can leave objects behind]. Do you want to continue? (y/N): y
    taking step strip: configmap asked/a: remove example.com/cleanup
    configmap asked/a is deleted
    changed objects are saved; to restore them: kubectl finalize restore SAVED
    --- exit Some(0)
    ");
}

/// After a change, the message is not "nothing was changed".
#[test]
fn a_no_after_a_yes_is_incomplete() {
    let scene = held("asked-twice", &["example.com/one", "example.com/two"]);
    let place = ["cm/a", "-n", "asked-twice"];
    assert_steps!(typed(&scene, &place, &["y", "n"]).expect(4), @"
    --- stderr
    strip: configmap asked-twice/a: remove example.com/one [can leave objects behind]. Do you want to continue? (y/N): y
    taking step strip: configmap asked-twice/a: remove example.com/one
    strip: configmap asked-twice/a: remove example.com/two [can leave objects behind]. Do you want to continue? (y/N): n
    changed objects are saved; to restore them: kubectl finalize restore SAVED
    error: configmap asked-twice/a is still held
      hint: as a last resort, re-run with --force-up-to=strip --namespace=asked-twice: this can leave objects behind
    --- exit Some(4)
    ");
    assert_eq!(finalizers(&scene).as_array().unwrap().len(), 1);
    let place = ["cm/a", "-n", "asked-twice", "--force-up-to=strip"];
    finalize(scene.cluster, &place).expect(0);
}

/// Both the question and the run name the first few changes. The objects are deleted some seconds apart, as on a busy
/// server, and the run starts when only the first half has waited long enough.
#[test]
fn one_question_for_many_changes() {
    let scene = Scene::new("asked-many");
    for number in 0..12 {
        scene.config_map(&format!("c{number:02}"), &["example.com/cleanup"]);
    }
    // The test deletes them itself, because a busy namespace controller can come much later.
    let delete = |number| {
        scene
            .cluster
            .delete("v1/ConfigMap", "asked-many", &format!("c{number:02}"))
    };
    scene.cluster.delete("v1/Namespace", "", "asked-many");
    (0..6).for_each(delete);
    let deleted = Instant::now();
    let after = |seconds| {
        wait_for("the first deletions to be old enough", DEFAULT_TIMEOUT, || {
            (deleted.elapsed().as_secs() >= seconds).then_some(())
        });
    };
    after(3);
    (6..12).for_each(delete);
    scene.delete();
    after(15);
    assert_steps!(typed(&scene, &["ns", "asked-many"], &["y"]).expect(0), @"
    --- stderr
    strip: configmap asked-many/c00: remove example.com/cleanup; configmap asked-many/c01: remove example.com/cleanup; configmap asked-many/c02: remove example.com/cleanup; and 9 more [can leave objects behind]. Do you want to continue? (y/N): y
    taking step strip: configmap asked-many/c00: remove example.com/cleanup
    taking step strip: configmap asked-many/c01: remove example.com/cleanup
    taking step strip: configmap asked-many/c02: remove example.com/cleanup
    taking step strip: configmap asked-many/c03: remove example.com/cleanup
    taking step strip: configmap asked-many/c04: remove example.com/cleanup
    taking step strip: configmap asked-many/c05: remove example.com/cleanup
    taking step strip: configmap asked-many/c06: remove example.com/cleanup
    taking step strip: configmap asked-many/c07: remove example.com/cleanup
    taking step strip: configmap asked-many/c08: remove example.com/cleanup
    taking step strip: configmap asked-many/c09: remove example.com/cleanup
    ... and 2 more
    namespace/asked-many is deleted
    changed objects are saved; to restore them: kubectl finalize restore SAVED
    --- exit Some(0)
    ");
}
