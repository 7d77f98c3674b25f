//! An author is warned at the line that is wrong, and the suggested fix removes the warning.

use highwater_assessment::assessment::Measure;
use highwater_figure::Figure;
use highwater_messages::Lang;
use highwater_scenario::settings::Setting;
use highwater_scenario::{Settings, library};

const MIXED_ACKS: &str = include_str!("warnings/slider-says-all.hw");
const SETUP: &str = "scenario s\ncluster brokers=3 kafka=4.4\ntopic t replication-factor=3 min=2\n";

fn script(lines: &str) -> String {
    format!("{SETUP}{}", lines.replace(';', "\n"))
}

#[track_caller]
fn assert_warns(text: &str, expected: &[(u32, &str)]) {
    let figure = Figure::parse(text, Settings::NONE).unwrap();
    let found = figure.warnings(text, figure.model().controls(), Lang::En);
    let matches = found
        .iter()
        .zip(expected)
        .all(|(warning, (line, part))| warning.line == *line && warning.to_string().contains(part));
    assert!(matches && found.len() == expected.len(), "{found:#?}\n{text}");
}

#[test]
fn a_start_during_a_controlled_shutdown() {
    let text = include_str!("warnings/start-is-skipped.hw");
    assert_warns(text, &[(12, "Broker 1 is still shutting down")]);
    assert_warns(&text.replace("start old", "until down old\nstart old"), &[]);
    assert_warns(&script("stop 0 crash;stop 1 clean;start all"), &[(6, "Broker 1 is still")]);
}

#[test]
fn a_command_without_effect() {
    assert_warns(
        &script("stop leader crash as old;wait 1m;stop old crash;reconnect old"),
        &[(6, "does nothing"), (7, "does nothing")],
    );
    assert_warns(&script("stop if down 0;stop 0 crash;stop follower crash;finally;start all"), &[]);
}

#[test]
fn runs_that_cannot_be_compared() {
    let text = include_str!("warnings/two-down.hw").replace(",unclean", "");
    assert_warns(&text, &[(9, "With rf=1: The two runs can't be compared"), (9, "With rf=2:")]);
    // Without a leader, `until answered m2` lasts for `delivery.timeout.ms`.
    let text = text.replace("third-broker", "first-broker");
    assert_warns(&text, &[(9, "With rf=1: An `until` waits at least a minute longer")]);
    assert_warns(&text.replace("until answered m2", "wait 1s"), &[]);

    let followers =
        script("controls rf;traffic 1/s;wait 3s;stop followers crash;wait 30s;start all;wait 20s");
    assert_warns(
        &followers,
        &[
            (7, "With rf=1:"),
            (7, "With rf=2, rf=4, rf=5: The two runs can't be compared. This line affects"),
        ],
    );
    assert_warns(&followers.replace("followers", "first-broker,second-broker"), &[]);

    let waits =
        script("controls min;stop 2 clean;until isr-settled;produce m retries=0;until acked m");
    assert_warns(&waits, &[(8, "With min=3, min=4, min=5:")]);
    assert_warns(&waits.replace("acked", "answered"), &[]);
}

#[test]
fn a_control_or_a_contrast_that_changes_nothing() {
    assert_warns(
        &script("controls rf,acks,unclean;produce m;until answered m"),
        &[(4, "No value of `unclean`")],
    );
    assert_warns(
        &script("contrast unclean=false,true;produce m;until acked m"),
        &[(4, "on both sides")],
    );
}

#[test]
fn a_control_can_matter_only_together_with_another() {
    let text = script("controls rf,unclean;traffic 1/s acks=1;wait 2s;stop second-broker crash;wait 20s;stop first-broker crash;wait 20s;start second-broker;wait 30s;start all;wait 20s").replace("min=2", "min=1").replace("kafka=4.4", "kafka=2.8");
    assert_warns(&text, &[]);
    assert_warns(&text.replace("rf,unclean", "unclean"), &[(4, "No value of `unclean`")]);
}

#[test]
fn positions_beyond_the_budget_are_not_called_useless() {
    assert_warns(
        &script("controls rf,min,unclean;traffic 20/s;wait 100s"),
        &[(4, "too long to check")],
    );
}

#[test]
fn an_error_names_its_cause() {
    let text = include_str!("warnings/not-kept-without-leader.hw");
    assert_warns(text, &[(17, "no running leader"), (5, "default of unclean")]);
    assert_warns(&text.replace("restart 1 clean", "restart 1 crash"), &[(10, "ZooKeeper session")]);
}

#[test]
fn details_without_room() {
    assert_warns(&script("show leo,leader-epoch-checkpoint;produce m"), &[]);
    assert_warns(
        &script("show leo,leader-epoch-checkpoint;produce m").replace("brokers=3", "brokers=6"),
        &[(4, "no room")],
    );
}

#[test]
fn a_control_shows_the_values_that_are_played() {
    assert_warns(
        &MIXED_ACKS.replace("rf,min,acks", "acks"),
        &[(3, "several values of `acks` (all, 1)")],
    );
    let mut figure = Figure::parse(MIXED_ACKS, Settings::NONE).unwrap();
    let shown = |figure: &Figure| {
        let values = figure
            .played_values(Setting::Acks)
            .into_iter()
            .map(|value| Setting::Acks.row().write(value));
        (Vec::from_iter(values).join("/"), figure.take().unwrap().timeline().outcome().lost)
    };
    assert_eq!(shown(&figure), ("all/1".to_owned(), 1));
    for (acks, lost) in [("all", 0), ("1", 1), ("all", 0)] {
        figure.move_control(Settings::read(&format!("acks={acks}")).unwrap(), Lang::En);
        assert_eq!(shown(&figure), (acks.to_owned(), lost));
    }
}

/// Some released scripts, which can't change, have a question that spans several scenes.
#[test]
fn the_library_is_warned_only_about_questions_for_the_playground() {
    let mut warned = 0;
    for slug in library::slugs() {
        let text = library::text(slug).unwrap();
        let figure = Figure::parse(&text, Settings::NONE).unwrap();
        let warnings = figure.warnings(&text, &[], Lang::En);
        assert!(
            warnings.iter().all(|warning| warning.message.contains("skips this question")),
            "{slug}: {warnings:?}"
        );
        warned += warnings.len();
        assert_eq!(figure.warnings(&format!("scenario {slug}"), &[], Lang::En), []);
    }
    assert_eq!(warned, 21);
}

#[test]
fn lines_that_play_differently_than_they_read() {
    for (lines, line, part, wrong, fixed) in [
        ("contrast rf=2,3;say \"a\" in rf=2", 4, "Only one side", " in rf=2", ""),
        (
            "predict leader;stop 0 crash;say \"a\";until failover-done;reveal;say \"b\"",
            4,
            "skips this question",
            "say \"a\";",
            "",
        ),
        (
            "elect preferred;wait 1s;say \"done\"",
            4,
            "ELECTION_NOT_NEEDED",
            "done",
            "ELECTION_NOT_NEEDED",
        ),
        ("consume from 0;consume from 1;say \"a\"", 5, "replaces it", "0;", "0;say \"b\";"),
        ("say \"HW {hw}\"", 4, "`hw` in braces", "}\"", "}\" always"),
        ("produce m;say \"a\"", 5, "no broker has the record", "m;", "m;wait 1s;"),
        (
            "isolate leader as old;wait 30s;reconnect leader",
            6,
            "Broker 0 stays isolated",
            "t leader",
            "t old",
        ),
        (
            "group t consumers=2 each=1s commit=after;produce m x4;wait 1500ms;stop g1 crash;wait 60s",
            4,
            "defaults to `latest`",
            "after",
            "after auto.offset.reset=earliest",
        ),
        (
            "controls rf;stop first-broker clean;wait 5s;produce m retries=0;until answered m;start all;wait 20s",
            5,
            "With rf=1: An `until` waits",
            "until answered m",
            "wait 5s",
        ),
        (
            "controls rf;cut 0 2;produce m acks=1;wait 2s;heal 0 2;wait 2s",
            5,
            "With rf=1, rf=2: The two runs can't",
            "controls rf",
            "",
        ),
        (
            "contrast kafka=0.10,0.11;stop followers crash;wait 30s;stop 0 crash;wait 30s;start 1;wait 30s",
            3,
            "default of unclean",
            "kafka=0.10,0.11",
            "unclean=false,true",
        ),
    ] {
        assert_warns(&script(lines), &[(line, part)]);
        assert_warns(&script(&lines.replace(wrong, fixed)), &[]);
    }
}

#[test]
fn a_misspelled_library_name_gets_a_suggestion() {
    let errors = Figure::parse("scenario two-crashs", Settings::NONE).err().unwrap();
    assert_eq!(
        (errors.len(), errors[0].column, errors[0].suggestion.as_deref()),
        (1, 10, Some("two-crashes"))
    );
}

#[test]
fn a_caption_about_an_ack_is_not_shown_without_acks() {
    let text = script("produce m;until answered m;say \"written\" if acked m");
    for (settings, count) in [("acks=1", 1), ("acks=0", 0)] {
        let figure = Figure::parse(&text, Settings::read(settings).unwrap()).unwrap();
        assert_eq!(figure.take().unwrap().timeline().narrations().count(), count);
    }
}

#[test]
fn a_write_that_outwaits_an_offline_partition_is_no_gain() {
    let text = script(
        "stop 0 clean;wait 5s;stop 1 clean;wait 5s;produce m retries=0;wait 5s;start all;wait 20s",
    );
    let mut figure = Figure::parse(&text, Settings::NONE).unwrap();
    figure.move_control(Settings::read("rf=1").unwrap(), Lang::En);
    let comparison = figure.comparison().unwrap().result.comparison().unwrap();
    assert_eq!([comparison.before, comparison.now].map(|run| run.outcome.rejected), [1, 0]);
    assert!(
        comparison.differs_in(Measure::Rejected)
            && !comparison.gains().contains(&Measure::Rejected)
    );
}

#[test]
fn a_minimum_above_two_gets_no_credit_for_a_second_copy() {
    let text =
        script("stop 0 clean;until down 0;produce a;wait 5s;stop 1 clean;until down 1;produce b;wait 5s;start all;until isr-settled;produce c;until answered c").replace("4.4", "3.9");
    let mut figure = Figure::parse(&text, Settings::NONE).unwrap();
    figure.move_control(Settings::read("min=3").unwrap(), Lang::En);
    assert!(figure.comparison().unwrap().result.comparison().unwrap().before.writes_one_copy);
    let [gain, _] = figure.comparison().unwrap().result.lines(Lang::En);
    assert!(!gain.text.contains("one copy"), "{}", gain.text);
}

#[test]
fn a_write_that_waits_for_a_leader_delays_the_next_fault_and_has_another_error() {
    let text = script(
        "stop first-broker crash;wait 25s;produce m2 retries=0;until answered m2;stop second-broker crash;wait 25s;\
         produce m3 retries=0;until answered m3;say \"Too few replicas.\" if refused m3",
    )
    .replace("cluster", "controls rf\ncluster");
    assert_warns(
        &text,
        &[(13, "With rf=1, rf=2: This caption is shown although m3 fails with REQUEST_TIMED_OUT")],
    );
    assert_warns(
        &text.replace("refused m3", "refused m3 NOT_ENOUGH_REPLICAS"),
        &[(5, "waits at least a minute longer")],
    );
}
