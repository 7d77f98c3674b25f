//! What differs on a terminal, and the completions of the shells. The terminal is that of util-linux's `script`.
#![cfg(target_os = "linux")]

use std::process::{Command, Stdio};

use crate::binary::{assert_fits, command, file, highwater};

const PROGRAM: &str = env!("CARGO_BIN_EXE_highwater");

/// What a terminal with so many columns receives.
fn on_terminal(columns: usize, call: &str) -> String {
    on_terminal_with("", columns, call)
}

fn on_terminal_with(variables: &str, columns: usize, call: &str) -> String {
    let line = format!(
        "stty cols {columns} rows 24; LC_ALL=C TERM=xterm NO_COLOR= {variables} '{PROGRAM}' {call}"
    );
    let output =
        Command::new("script").args(["-qc", &line, "/dev/null"]).stdin(Stdio::null()).output();
    String::from_utf8(output.expect("`script` is installed").stdout).unwrap()
}

#[test]
fn help_and_errors_follow_the_terminal_up_to_100_columns() {
    for call in ["--help", "run --help", "explore --without luck"] {
        assert_fits(&on_terminal(60, call), 60);
        let wide = on_terminal(200, call);
        assert_fits(&wide, 100);
        assert!(wide.lines().any(|line| line.len() > 80), "{wide}");
    }
}

#[test]
fn only_a_terminal_gets_progress() {
    for (call, expected) in [
        ("check two-crashes kip101-loss wait-or-lose", "\r2 of 3 done"),
        ("sweep kip101-loss", "\r29 of 30 done"),
        ("failures --acks 1 --json", "\r3 of "),
        ("failures --lang ko", "개 중 3개 완료"),
        ("upgrade 4.3 4.4", "\r3 of "),
        ("compare kip101-loss hw,elr", "\r2 of 3 done"),
        ("windows kip101-loss", "\r3 of "),
        ("stress --incidents 2", "\r1 of 2 incidents"),
        (
            "explore --rf 2 --faults 1",
            "\r1 fault, depth 13: 337 distinct states of 524 generated, 0 to expand, 1 MiB",
        ),
    ] {
        let shown = on_terminal(80, &format!("{call} >/dev/null"));
        assert!(shown.contains(expected) && shown.ends_with("  \r"), "{call}: {shown:?}");
        let piped = highwater(&Vec::from_iter(call.split(' ')));
        assert_eq!(String::from_utf8_lossy(&piped.stderr), "", "{call}");
    }
    assert_eq!(on_terminal(80, "explore --rf 2 --faults 1 --quiet >/dev/null"), "");
}

#[test]
fn bash_completes_flags_values_scenarios_releases_and_files() {
    file("completed-file.hw", "");
    for (typed, expected) in [
        ("swe", "sweep"),
        ("run two-crashes --min", "--min-isr"),
        ("run two-crashes --generation kip2", "kip279"),
        ("run two-crashe", "two-crashes"),
        ("check two-crashes wait-or-l", "wait-or-lose"),
        ("run completed-f", "completed-file.hw"),
        ("failures --kafka 0.", "0.10 0.11"),
        ("before --kafka 1.", "1.0 1.1"),
        ("snapshot --command-config completed-f", "completed-file.hw"),
        ("upgrade 3.6-", "3.6-zookeeper 3.6-kraft"),
        ("compare two-crashes 3.6,4.4-n", "3.6,4.4-no-elr"),
    ] {
        let script = format!(
            r#"source <('{PROGRAM}' completions bash)
            COMP_WORDS=(highwater {typed}); COMP_CWORD=$((${{#COMP_WORDS[@]}} - 1))
            _clap_complete_highwater highwater "${{COMP_WORDS[-1]}}"; echo "${{COMPREPLY[@]}}""#
        );
        let output = Command::new("bash")
            .args(["-c", &script])
            .current_dir(env!("CARGO_TARGET_TMPDIR"))
            .output();
        assert_eq!(
            String::from_utf8_lossy(&output.unwrap().stdout).trim_end(),
            expected,
            "{typed}"
        );
    }
}

#[test]
fn the_script_of_every_shell_asks_for_scenarios_and_releases() {
    for shell in ["bash", "zsh", "fish", "elvish", "powershell"] {
        let script = String::from_utf8(highwater(&["completions", shell]).stdout).unwrap();
        assert!(script.contains("HIGHWATER_COMPLETE") && script.contains(PROGRAM), "{script}");
        for (subcommand, typed, expected) in
            [("run", "two-crashe", "two-crashes"), ("upgrade", "3.6-z", "3.6-zookeeper")]
        {
            let mut request = command(&["--", "highwater", subcommand, typed]);
            let output = request
                .env("HIGHWATER_COMPLETE", shell)
                .env("_CLAP_COMPLETE_INDEX", "2")
                .output()
                .unwrap();
            assert_eq!(String::from_utf8_lossy(&output.stdout).trim_end(), expected, "{shell}");
        }
    }
}

#[test]
fn a_verdict_has_colour_unless_that_is_turned_off() {
    let snapshot = concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/../cluster-check/tests/transcripts/out-of-sync/in0.json"
    );
    let shown = |variables: &str, options: &str| {
        on_terminal_with(variables, 80, &format!("before restart 1 '{snapshot}' {options}"))
    };
    let red_verdict = "\u{1b}[1m\u{1b}[31mDo not restart broker 1 now.\u{1b}[0m";
    assert!(shown("", "").starts_with(red_verdict));
    assert!(shown("", "--color always | cat").starts_with(red_verdict));
    for plain in [shown("NO_COLOR=1", ""), shown("", "--color never"), shown("", "| cat")] {
        assert!(plain.starts_with("Do not restart") && !plain.contains('\u{1b}'), "{plain:?}");
    }
}
