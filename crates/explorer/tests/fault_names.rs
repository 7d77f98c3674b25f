//! Every reader of fault names accepts both spellings.

use highwater_explorer::kafka::Step;
use highwater_explorer::session::SearchRequest;

#[test]
fn a_limit_takes_a_name_or_its_alias() {
    let limit = |kind: &str| SearchRequest::parse(&format!("deeds 2\nlimit {kind} 1"));
    for (name, alias) in [
        ("clean-stop", "clean-restart"),
        ("isolation", "isolate"),
        ("reassignment", "reassign"),
        ("reconfiguration", "set-min-insync-replicas"),
    ] {
        assert_eq!(limit(alias).expect(alias), limit(name).expect(name));
    }
    assert!(limit("restart").is_err());
}

#[test]
fn a_step_is_read_in_both_spellings_and_printed_in_one() {
    for (printed, other) in [("clean-stop 1", "clean-restart 1"), ("isolate 2", "isolation 2")] {
        for text in [printed, other] {
            assert_eq!(Step::parse(text).expect(text).to_string(), printed);
        }
    }
}
