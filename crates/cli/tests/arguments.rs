//! Help, suggestions and the accepted spellings of arguments.

use crate::binary::{code, file, highwater};
use crate::help::all_helps;

fn output(call: &str, exit: i32) -> String {
    let output = highwater(&call.split(' ').collect::<Vec<_>>());
    assert_eq!(code(&output), exit, "{call}: {output:?}");
    String::from_utf8(if exit == 0 { output.stdout } else { output.stderr }).unwrap()
}

#[test]
fn every_command_has_its_own_help_and_every_flag_is_documented() {
    let manual = include_str!("../../../docs/cli.md");
    for (path, help) in all_helps().into_iter().skip(1) {
        let command = path.join(" ");
        assert!(help.contains(&format!("Usage: highwater {command} ")), "{help}");
        assert!(manual.contains(&format!("`{command}")), "{command}");
        // A wrapped description is indented further than a flag.
        let rows = help.lines().filter(|line| !line.starts_with("       "));
        let first_words = rows.filter_map(|line| line.split_whitespace().next());
        for flag in first_words.filter(|word| word.starts_with("--")) {
            assert!(manual.contains(flag), "{command} {flag}");
        }
    }
    assert_eq!(output("--version", 0), format!("highwater {}\n", env!("CARGO_PKG_VERSION")));
}

#[test]
fn equivalent_spellings_give_the_same_output() {
    for (command, plain, other) in [
        ("run two-crashes", "--rf 2", "--rf=4 --rf=2"),
        ("run two-crashes", "--acks all", "--acks 0 --acks -1"),
        ("run two-crashes", "--lang ko", "--lang ko_KR"),
        ("run", "--help", "--unknown --help"),
        ("list", "--json", "--json --json=true"),
        ("why kip101-loss", "--event 14", "--event 1 --event #14"),
        ("svg two-crashes", "--scene 1", "--scene 1 --generation all"),
        ("explore --states 50", "--limit clean-stop=0", "--limit=clean-restart=0"),
    ] {
        assert_eq!(
            output(&format!("{command} {plain}"), 0),
            output(&format!("{command} {other}"), 0)
        );
    }
}

#[test]
fn errors_suggest_a_fix_or_name_the_flag_that_does_not_apply() {
    for (call, expected) in [
        ("swep", "'sweep'"),
        ("run two-crashes --minisr 2", "'--min-isr'"),
        ("run two-crashes --generation strikt", "'strict'"),
        ("sweep two-crashes --trace", "'--trace'"),
        ("explore --replicas 2", "--reference"),
        ("explore --replicas 2 --rf 2", "--replicas"),
        ("explore --card --faults 1", "--faults"),
        ("before --describe a --reassign b --reassign c", "only one"),
    ] {
        let error = output(call, 2);
        assert!(error.contains(expected), "{call}: {error}");
    }
}

#[test]
fn explore_takes_the_acks_of_a_scenarios_traffic() {
    let source = file(
        "traffic-acks.hw",
        "scenario s\ncluster brokers=3 generation=elr\ntopic t rf=3\ntraffic 5/s acks=1\nwait 1s\n",
    );
    let output = highwater(&["explore", &source, "--faults", "0"]);
    assert!(String::from_utf8_lossy(&output.stdout).contains(" acks=1 "), "{output:?}");
}

#[test]
fn check_plays_both_sides_of_a_contrast() {
    let text = "scenario a\ncontrast acks=1,all\ncluster brokers=3 kafka=4.4\ntopic t rf=3\nproduce m\nuntil acked m\nexpect has 1 m";
    let checked = highwater(&["check", &file("sides.hw", text)]);
    let printed = String::from_utf8_lossy(&checked.stdout);
    assert!(code(&checked) == 1 && printed.contains("the side `acks=1`"), "{printed}");
    assert_eq!(code(&highwater(&["check", &file("sides.hw", &format!("{text} in acks=all"))])), 0);
}
