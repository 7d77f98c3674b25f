//! What one side writes the other reads, whatever it is; and no text makes a reader panic.
#![expect(deprecated, reason = "the text format must keep working")]

use std::rc::Rc;

use highwater_explorer::kafka::{Forbidden, Guard};
use highwater_explorer::map::{MapPlace, Measure};
use highwater_explorer::search::Progress;
use highwater_phrase::Lang;
use highwater_protocol::Generation;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::produce::Acks;
use highwater_wire::SearchButton;
use highwater_wire::answers::{Answered, FromAnswers, ToAnswers, event_asked, why_event};
use highwater_wire::explorer::{Finding, FoundStep, FromExplorer, Search, ToExplorer};
use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;

/// Any text, with the characters that messages are made of more often than by chance.
fn text() -> impl Strategy<Value = String> {
    prop_oneof![any::<String>(), "([a-z]{0,3}[ \n\r=,-]{1,2}){0,6}"]
}

/// Settings and deeds stand on a line each.
fn line() -> impl Strategy<Value = String> {
    text().prop_map(|text| text.replace('\n', ""))
}

fn word() -> impl Strategy<Value = String> {
    "[a-z][a-z-]{0,12}"
}

fn place() -> impl Strategy<Value = MapPlace> {
    let unclean = select(&[UncleanElection::Disabled, UncleanElection::Enabled][..]);
    let acks = select(&[Acks::All, Acks::Leader, Acks::None][..]);
    (select(&Generation::ALL[..]), unclean, acks, any::<u8>(), any::<u8>()).prop_map(
        |(generation, unclean, acks, replication_factor, min_insync_replicas)| MapPlace {
            generation,
            unclean,
            acks,
            replication_factor,
            min_insync_replicas,
        },
    )
}

fn to_explorer() -> impl Strategy<Value = ToExplorer> {
    let question = (place(), select(&Forbidden::ALL[..]), any::<u8>());
    let guard = (select(&Guard::ALL[..]), any::<bool>());
    prop_oneof![
        question.prop_map(|(place, question, faults)| ToExplorer::Search(Search::Question {
            place,
            question,
            faults
        })),
        (place(), select(&Measure::ALL[..]))
            .prop_map(|(place, measure)| ToExplorer::Search(Search::Measure { place, measure })),
        guard.prop_map(|(guard, is_on)| ToExplorer::Search(Search::Guard { guard, is_on })),
        any::<u32>().prop_map(ToExplorer::GoOn),
        Just(ToExplorer::Stop),
    ]
}

fn from_explorer() -> impl Strategy<Value = FromExplorer> {
    let progress = any::<(u64, u32, u32, u32, u32, u64)>().prop_map(
        |(generated, distinct, faults, depth, frontier, bytes)| Progress {
            generated,
            distinct,
            faults,
            depth,
            frontier,
            bytes,
        },
    );
    let step = (any::<bool>(), word(), any::<Option<u8>>())
        .prop_map(|(is_fault, word, number)| FoundStep { is_fault, word, number });
    let violated = (vec(step, 0..9), option::of(text()))
        .prop_map(|(steps, scenario)| Finding::Violated { steps, scenario });
    let exhausted = (any::<u32>(), vec(word(), 0..9))
        .prop_map(|(states, assumptions)| Finding::Exhausted { states, assumptions });
    let limit =
        (any::<u32>(), word()).prop_map(|(states, limit)| Finding::LimitHit { states, limit });
    prop_oneof![
        progress.prop_map(FromExplorer::Working),
        prop_oneof![violated, exhausted, limit].prop_map(FromExplorer::Ended),
    ]
}

fn from_answers() -> impl Strategy<Value = FromAnswers> {
    let answered = (vec(any::<u8>(), 0..5), vec(any::<(usize, usize)>(), 0..5), text()).prop_map(
        |(endangered, windows, html)| Answered { endangered, windows, html: Rc::from(html) },
    );
    prop_oneof![Just(FromAnswers::Ready), answered.prop_map(FromAnswers::Answered)]
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn the_explorer_reads_what_the_page_writes(message in to_explorer()) {
        prop_assert_eq!(ToExplorer::read(&message.write()), Ok(message));
    }

    #[test]
    fn the_page_reads_what_the_explorer_writes(reply in from_explorer(), reason in text()) {
        for reply in [Ok(reply), Err(reason)] {
            prop_assert_eq!(FromExplorer::read(&FromExplorer::write(&reply)), reply);
        }
    }

    #[test]
    fn the_answers_read_what_the_page_writes(
        lang in select(&Lang::ALL[..]),
        (settings, deeds) in (line(), line()),
        text in text(),
        (position, fingerprint) in any::<(usize, u64)>(),
    ) {
        for message in [
            ToAnswers::Run { lang, settings: &settings, deeds: &deeds, fingerprint, scenario: &text },
            ToAnswers::Ask { position, question: &text },
            ToAnswers::Changed { from: &text },
            ToAnswers::Check { lang, scenario: &text },
        ] {
            let written = message.write();
            prop_assert_eq!(ToAnswers::read(&written), Ok(message));
        }
    }

    #[test]
    fn the_page_reads_what_the_answers_write(reply in from_answers(), reason in text()) {
        for reply in [Ok(reply), Err(reason)] {
            prop_assert_eq!(FromAnswers::read(&FromAnswers::write(&reply)), reply);
        }
    }

    #[test]
    fn a_button_is_read_as_it_is_written(
        measure in select(&Measure::ALL[..]),
        settings in text(),
        guard in select(&Guard::ALL[..]),
        is_on in any::<bool>(),
    ) {
        let cell = SearchButton::Cell { measure, settings: &settings };
        for button in [cell, SearchButton::Guard { guard, is_on }] {
            let written = button.write();
            prop_assert_eq!(SearchButton::read(&written), Some(button));
        }
    }

    #[test]
    fn no_text_makes_a_reader_panic(
        word in select(&[
            "question ", "measure ", "guard ", "go-on ", "working ", "violated\n", "exhausted ",
            "limit-hit ", "run ", "ask ", "changed ", "check ", "answer\n", "ready\n", "cell ", "",
        ][..]),
        rest in text(),
    ) {
        let text = format!("{word}{rest}");
        // What can be read is written as something that reads the same.
        if let Ok(read) = ToExplorer::read(&text) {
            prop_assert_eq!(ToExplorer::read(&read.write()), Ok(read));
        }
        if let Ok(read) = ToAnswers::read(&text) {
            let written = read.write();
            prop_assert_eq!(ToAnswers::read(&written), Ok(read));
        }
        let (explorer, answers) = (FromExplorer::read(&text), FromAnswers::read(&text));
        prop_assert_eq!(FromExplorer::read(&FromExplorer::write(&explorer)), explorer);
        prop_assert_eq!(FromAnswers::read(&FromAnswers::write(&answers)), answers);
        let _ = SearchButton::read(&text);
    }
}

#[test]
fn a_message_that_is_none_is_refused_with_what_is_wanted() {
    let explorer = |text| ToExplorer::read(text).expect_err("it is none").to_string();
    let place = "a cell such as `strict false all 3 2` is wanted, not";
    for (text, error) in [
        ("stop\nnow", "question, measure, guard or go-on is wanted, not `stop`"),
        ("question why 2 hw false all 3 2", "a question is wanted, not `why`"),
        (
            "question diverged 256 hw false all 3 2",
            "a number of faults below 256 is wanted, not `256`",
        ),
        ("question diverged 2 hw", &format!("{place} `hw`")),
        ("measure block hw false all 3 2 1", &format!("{place} `hw false all 3 2 1`")),
        ("measure luck hw false all 3 2", "a figure of the map is wanted, not `luck`"),
        ("guard duty on", "a guard is wanted, not `duty`"),
        ("guard epoch-start off", "true or false is wanted, not `off`"),
        ("go-on -1", "a number of successors is wanted, not `-1`"),
    ] {
        assert_eq!(explorer(text), error);
    }
    let answers = |text| ToAnswers::read(text).expect_err("it is none").to_string();
    for (text, error) in [
        ("who are you\nthere", "run, ask, changed or check is wanted, not `who are you`"),
        ("run xx\n\n\n1\nscenario x", "a language is wanted, not `xx`"),
        ("run en\n\n\nscenario x", "a fingerprint is wanted, not `scenario x`"),
        ("check", "a language is wanted, not ``"),
        ("ask x danger", "a position is wanted, not `x`"),
    ] {
        assert_eq!(answers(text), error);
    }
}

/// A program that doesn't arrive replies nothing: what a script sends on then is what was thrown.
#[test]
fn a_reply_that_is_none_is_the_reason() {
    let thrown = "TypeError: Failed to fetch";
    assert_eq!(FromExplorer::read(thrown), Err(thrown.to_owned()));
    assert_eq!(FromAnswers::read(thrown), Err(thrown.to_owned()));
    for text in ["working 1 2 3 4 5", "violated\nfault crash x", "exhausted", "limit-hit states"] {
        assert_eq!(FromExplorer::read(text), Err(text.to_owned()));
    }
    for text in ["ready\n.", "answer\n1 x\n\n", "answer\n\n3-\n<p>"] {
        assert_eq!(FromAnswers::read(text), Err(text.to_owned()));
    }
}

#[test]
fn only_what_asks_why_an_event_happened_names_one() {
    assert_eq!(event_asked(&why_event(12)), Some("12"));
    assert_eq!(event_asked("why hw-1-0"), None);
}
