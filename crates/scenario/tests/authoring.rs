//! What a new author types and saves: texts without a language, guessed words, and files from any editor.

use highwater_scenario::encoding::decode;
use highwater_scenario::model::Scenario;

const SETUP: &str = "scenario s\ncluster brokers=3 generation=elr\ntopic orders rf=3\n";

fn captions(scenario: &Scenario) -> Vec<(&str, &str)> {
    let texts = scenario.script().iter().filter_map(|it| it.action.caption());
    texts.map(|text| (text.korean(), text.english())).collect()
}

#[test]
fn a_text_without_a_language_is_for_both_and_is_no_translation() {
    let script = "title ko \"제목\"\ntitle \"Title\"\nsay en \"a\"\nsay \"b\"\nsay ko \"c\"\nsay \"d\"\nsay \"{hw}\" always";
    let scenario = Scenario::parse(&format!("{SETUP}{script}")).unwrap();
    assert_eq!((scenario.title().korean(), scenario.title().english()), ("제목", "Title"));
    assert_eq!(captions(&scenario), ["a", "b", "c", "d", "{hw}"].map(|text| (text, text)));
    assert_eq!(captions(&Scenario::parse(&scenario.to_string()).unwrap()), captions(&scenario));
}

#[test]
fn a_guessed_word_gets_the_one_of_the_language() {
    for (line, suggestion) in [
        ("kill 0", "stop 0 crash"),
        ("Kill -9 broker 0,1 as both # now", "stop 0,1 crash as both"),
        ("crash", "stop leader crash"),
        ("shutdown the leader in hw", "stop leader clean in hw"),
        ("unplug followers except 1", "stop followers except 1 power-cut"),
        ("fail over", "failover"),
        ("bounce 2", "restart 2 clean"),
        ("send m", "produce"),
        ("sleep 5s", "wait"),
        ("stop 0 gracefully", "clean"),
        ("stop 0 unclean", "crash"),
        ("topic t replicas=3", "rf"),
        ("// a note", "# a note"),
    ] {
        let errors = Scenario::parse(&format!("{SETUP}{line}")).unwrap_err();
        assert_eq!(errors[0].suggestion.as_deref(), Some(suggestion), "{line}");
    }
}

#[test]
fn utf8_and_utf16_with_a_mark_give_the_same_text_with_any_line_ending() {
    let clean = format!("{SETUP}\nsay \"한글 🙂\"\n");
    for mark in ["", "\u{feff}"] {
        for ending in ["\n", "\r\n", "\r"] {
            let text = format!("{mark}{}", clean.replace('\n', ending));
            let little: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
            let big: Vec<u8> = text.encode_utf16().flat_map(u16::to_be_bytes).collect();
            assert_eq!(decode(text.as_bytes()).as_ref(), Ok(&clean));
            for bytes in [little, big] {
                let expected = if mark.is_empty() { Err(1) } else { Ok(clean.clone()) };
                assert_eq!(decode(&bytes).map_err(|error| error.line), expected);
            }
        }
    }
}

#[test]
fn an_invalid_byte_is_reported_with_its_position() {
    let position = |bytes: &[u8]| decode(bytes).map_err(|error| (error.line, error.column));
    assert_eq!(position(b"scenario s\rsay \"\xc7\xd1\""), Err((2, 6)), "CP949");
    assert_eq!(position(b"\xff\xfea\0b"), Err((1, 2)), "half a code unit");
    assert_eq!(position(b"\xff\xfea\0\0\xd8b\0"), Err((1, 2)), "half a surrogate pair");
    assert_eq!(position(b"\xff\xfe\0\0a\0\0\0"), Err((1, 1)), "UTF-32");
    assert!(position(b"# \xc7\xd1\nwait 1s # \xc7\xd1").is_ok(), "CP949 in comments");
    assert_eq!(position(b"say \"# \xc7\xd1\""), Err((1, 8)), "no comment");
}

#[test]
fn formatting_keeps_a_translation_with_its_caption() {
    let scenario =
        Scenario::parse(&format!("{SETUP}say en \"a\"\nsay en \"b\"\nsay ko \"나\"")).unwrap();
    assert_eq!(
        captions(&Scenario::parse(&scenario.to_string()).unwrap()),
        [("a", "a"), ("나", "b")]
    );
}

#[test]
fn acks_may_be_written_as_minus_one() {
    let parse =
        |acks| Scenario::parse(&format!("{SETUP}produce m acks={acks}")).unwrap().to_string();
    assert_eq!(parse("-1"), parse("all"));
}

#[test]
fn an_error_leads_to_what_was_meant() {
    for (line, expected) in [
        ("restart g1 clean", "accepted: stop g1 clean, start g1"),
        ("stop controller crash", "did you mean `c1`?"),
        ("set eligible.leader.replicas.version=1", "not supported"),
        ("expect lost > 0", "did you mean `expect not missing = none`?"),
    ] {
        let errors = Scenario::parse(&format!("{SETUP}group orders consumers=1\nwait 1s\n{line}"))
            .unwrap_err();
        assert!(errors[0].to_string().contains(expected), "{}", errors[0]);
    }
}
