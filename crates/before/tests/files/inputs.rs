use highwater_before::cluster::{Options, Report};
use highwater_before::files::Input;
use highwater_before::files::examples::{COMPOSE, EPOCHS};
use highwater_before::inputs::{Checked, check};
use highwater_phrase::Lang;

use crate::sections;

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
