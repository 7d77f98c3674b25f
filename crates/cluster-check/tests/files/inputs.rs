use highwater_cluster_check::cluster::{Options, Report};
use highwater_cluster_check::files::examples::{COMPOSE, EPOCHS};
use highwater_cluster_check::files::{Input, MAX_BYTES};
use highwater_cluster_check::inputs::{Checked, check};
use highwater_messages::Lang;

use super::{assert_fails, sections};

const TOPIC: &str = "Topic: t Partition: 0 Leader: 1 Replicas: 1 Isr: 1\n";

fn checked(texts: &[&str]) -> Checked {
    let inputs: Vec<_> = texts.iter().map(|text| Input::new("", text)).collect();
    check(&inputs, &Options::default(), Lang::En, &mut |_| {}).unwrap()
}

/// The report, and the number of explained files.
#[track_caller]
fn report(texts: &[&str]) -> (Report, usize) {
    let Checked::Topics { analysis, explanation } = checked(texts) else { panic!("no topics") };
    (analysis.unwrap().report(Lang::En), explanation.map_or(0, |it| it.sections.len()))
}

#[test]
fn files_and_topics_are_answered_alone_and_together() {
    assert!(matches!(checked(&[EPOCHS]), Checked::Files(it) if it.sections == sections(EPOCHS)));
    let mixed = [COMPOSE, TOPIC, EPOCHS];
    for (texts, files) in [(&[TOPIC][..], 0), (&mixed, 2), (&[&mixed.concat()], 2)] {
        let (report, explained) = report(texts);
        assert_eq!((report.input.partitions, explained), (1, files));
    }
}

#[test]
fn an_error_in_the_topics_names_its_input_and_its_line_there() {
    let damaged = format!("{TOPIC}{}", TOPIC.replace("Partition: 0", "Partition: x"));
    let Checked::Topics { analysis: Err(error), explanation: Some(_) } =
        checked(&[EPOCHS, &damaged])
    else {
        panic!("expected an error and an explanation");
    };
    assert_eq!(error.input, Some(1));
    assert!(error.error.say(Lang::En).contains("line 2"), "{error:?}");
}

#[test]
fn topics_that_are_read_alone_are_read_beside_a_file() {
    let kafka_0_8 = "topic: t\tpartition: 0\tleader: 1\treplicas: 1\tisr: 1\n";
    let (alone, beside) = (report(&[kafka_0_8]), report(&[kafka_0_8, EPOCHS]));
    assert_eq!((alone.0.input.partitions, beside.1), (1, 1));
    assert_eq!(beside.0.headline, alone.0.headline);
}

#[test]
fn beside_a_file_only_a_damaged_topic_is_an_error() {
    let Checked::Files(explanation) = checked(&[EPOCHS, "min.insync.replicas=2"]) else {
        panic!("a setting alone is no topic");
    };
    assert!(explanation.skipped.unwrap().contains("min.insync.replicas=…"));
    for damaged in [
        "Partition: 0 Leader: 1 Replicas: 1 Isr: 1",
        "partition 0, leader 1, replicas: 1, isrs: 1",
        "Dynamic configs for topic t",
        "kind: KafkaTopic\nspec:\n  partitions: x",
    ] {
        assert!(
            matches!(checked(&[EPOCHS, damaged]), Checked::Topics { analysis: Err(_), .. }),
            "{damaged}"
        );
    }
}

#[test]
fn a_large_description_can_have_a_row_about_node_0() {
    let topics = TOPIC.repeat(MAX_BYTES / TOPIC.len() + 1);
    let quorum = "NodeId LogEndOffset Lag LastFetchTimestamp LastCaughtUpTimestamp Status\n0 100 0 5000 5000 Leader\n";
    assert_eq!(report(&[&(topics.clone() + quorum)]).0.input.partitions, 1);
    assert_fails(&(topics + "0\n1\n3 0\n"), 0, "4 MiB");
}
