//! `highwater snapshot`, against servers that these tests start on loopback.

mod any_config;
mod any_response;
mod clusters;
mod exchange;
mod failures;
mod recording;
mod security;
mod server;

use std::path::PathBuf;
use std::process::Command;
use std::sync::atomic::{AtomicUsize, Ordering};

pub(crate) use recording::replay;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/snapshot");

/// The exit code, stdout and stderr.
fn highwater(arguments: &[&str]) -> (i32, String, String) {
    let output = Command::new(env!("CARGO_BIN_EXE_highwater"))
        .args(arguments)
        .args(["--lang", "en"])
        .output()
        .unwrap();
    let text = String::from_utf8(output.stdout).unwrap();
    (output.status.code().unwrap(), text, crate::binary::unwrapped(&output.stderr))
}

/// A new file in a folder of its own.
fn file(content: &str) -> String {
    static COUNT: AtomicUsize = AtomicUsize::new(0);
    let name = format!("snapshot-{}-{}", std::process::id(), COUNT.fetch_add(1, Ordering::Relaxed));
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name);
    std::fs::create_dir_all(&folder).unwrap();
    std::fs::write(folder.join("file"), content).unwrap();
    folder.join("file").to_str().unwrap().to_owned()
}

/// The command must fail with this in its message, and leave the output file as it was.
#[track_caller]
fn assert_fails(address: &str, config: &str, expected: &str) {
    let out = file("earlier");
    let (code, text, errors) = highwater(&[
        "snapshot",
        "--bootstrap-server",
        address,
        "--command-config",
        &file(config),
        "-o",
        &out,
    ]);
    assert_eq!((code, &*text), (2, ""), "{errors}");
    assert!(errors.contains(expected) && !errors.contains("secret"), "{errors}");
    assert_eq!(std::fs::read_to_string(out).unwrap(), "earlier");
}
