//! `highwater svg` writes the format that the file's name promises, or leaves the file alone.

use std::fs;

use crate::binary::{code, file, highwater};

const HEAD: &str = "scenario mine\ncluster brokers=1 generation=elr\ntopic t rf=1\n";

/// The exit code, the errors, and the content of a file that had `old` before.
fn render(source: &str, options: &str, name: &str) -> (i32, String, Vec<u8>) {
    let path = file(name, "old");
    let arguments: Vec<_> =
        ["svg", source, "-o", &path].into_iter().chain(options.split(' ')).collect();
    let output = highwater(&arguments);
    (code(&output), String::from_utf8(output.stderr).unwrap(), fs::read(path).unwrap())
}

#[test]
fn the_extension_chooses_the_format() {
    let source = file("short.hw", &format!("{HEAD}say ko \"안녕\"\n"));
    for (options, name, start) in [
        ("--scene 1", "format.PNG", &b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR\0\0\x06\0"[..]),
        ("--animated", "format.gif", b"GIF89a\0\x03"),
        ("--scene 1", "format.tmp", b"<svg"),
    ] {
        let (code, errors, bytes) = render(&source, options, name);
        assert!(code == 0 && bytes.starts_with(start), "{name}: {errors}");
    }
}

#[test]
fn settings_reach_the_png() {
    let [two, five] =
        [2, 5].map(|rf| render("two-crashes", &format!("--scene 1 --scale 1 --rf {rf}"), "rf.png"));
    assert!((two.0, five.0) == (0, 0) && two.2 != five.2);
}

#[test]
fn a_refusal_names_its_cause_and_keeps_the_file() {
    let scenes =
        (1..=80).map(|n| format!("produce m{n}\nuntil acked m{n}\nsay en \"Record {n}.\"\n"));
    let long = file("long-animation.hw", &(HEAD.replace("=1", "=3") + &String::from_iter(scenes)));
    for (source, options, name, cause) in [
        ("two-crashes", "--scene 1", "kept.jpg", "use .svg, .png or .gif"),
        ("two-crashes", "--animated", "kept.png", "use --scene N"),
        ("two-crashes", "--scene 1", "kept.gif", "use --animated"),
        ("two-crashes", "--scene 99", "kept.png", "no scene 99"),
        ("two-crashes", "--scene 1 --scale 5", "kept.png", "--scale"),
        ("two-crashes", "--scene 1 --scale 2", "kept.svg", "--scale"),
        (&long, "--animated", "kept.gif", "a GIF can have 200"),
    ] {
        let (code, errors, bytes) = render(source, options, name);
        assert!(
            code == 2 && errors.contains(cause) && bytes == b"old",
            "{options} {name}: {errors}"
        );
    }
}
