//! The binary, run as a script runs it.

use std::path::PathBuf;
use std::process::{Command, Output};

use unicode_width::UnicodeWidthStr;

/// The binary with these arguments, not yet run; it speaks English unless told otherwise.
pub(crate) fn command(arguments: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_highwater"));
    command.args(arguments).env_remove("LC_ALL").env_remove("LC_MESSAGES").env("LANG", "C");
    command
}

/// Runs the binary, and joins the wrapped lines of its errors: where they break depends on the length of paths.
pub(crate) fn highwater(arguments: &[&str]) -> Output {
    let output = command(arguments).output().expect("the binary was built for this test");
    Output { stderr: unwrapped(&output.stderr).into_bytes(), ..output }
}

pub(crate) fn code(output: &Output) -> i32 {
    output.status.code().expect("it ends by itself")
}

/// A file with this text that lives as long as the tests' temporary folder.
pub(crate) fn file(name: &str, text: &str) -> String {
    let path = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name);
    std::fs::write(&path, text).expect("the folder can be written");
    path.to_string_lossy().into_owned()
}

/// Errors with each message on one line again. A line that continues a message is indented.
pub(crate) fn unwrapped(errors: &[u8]) -> String {
    let mut text = String::new();
    for line in String::from_utf8_lossy(errors).split_inclusive('\n') {
        if line.starts_with("  ") && text.ends_with('\n') && !text.ends_with("\n\n") {
            text = format!("{} {}", text.trim_end_matches([' ', '\\', '\n']), line.trim_start());
        } else {
            text += line;
        }
    }
    text
}

#[track_caller]
pub(crate) fn assert_fits(text: &str, columns: usize) {
    for line in text.lines() {
        assert!(line.width() <= columns, "longer than {columns} columns: {line}");
    }
}
