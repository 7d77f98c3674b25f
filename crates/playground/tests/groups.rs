//! A delayed group is named in the captions, headings and results of the simple view.

use std::rc::Rc;

use highwater_assessment::changed::Change;
use highwater_messages::Lang::En;
use highwater_messages::Locale;
use highwater_playground::caption::{Caption, Level};
use highwater_scenario::model::Scenario;
use highwater_scenario::{Settings, Timeline, library};
use highwater_storyboard::result::RunResult;

fn last_caption(rest: &str) -> String {
    let text =
        format!("scenario s;cluster kafka=4.4 brokers=3;topic t rf=3;group t consumers=1 {rest}");
    let scenario = Scenario::parse(&text.replace(';', "\n")).unwrap();
    let run = Timeline::run(Rc::new(scenario), Settings::NONE).unwrap();
    let caption = Caption::at(&run, &[], 0, Level::Milestones, En).continued(&run, run.len(), En);
    format!("{} {}", caption.sentence.what, caption.sentence.why)
}

fn contrast(slug: &str) -> ([Timeline; 2], RunResult) {
    let scenario = Rc::new(library::scenario(slug).unwrap());
    let [before, now] =
        scenario.contrast().unwrap().map(|side| Timeline::run(Rc::clone(&scenario), side).unwrap());
    let result = RunResult::of_change(&before, &now, Rc::new(Change::new(&before, &now))).unwrap();
    ([before, now], result)
}

#[test]
fn the_caption_of_a_healthy_cluster_names_a_delayed_group() {
    for (rest, start, end) in [
        ("each=2s;traffic 1/s;wait 1min", "A consumer group is behind.", "whose lag is growing."),
        (
            ";traffic 1/s;pause g1;wait 1min;resume g1;wait 30s",
            "Every replica is in sync",
            "which then catches up.",
        ),
        (";traffic 1/s;wait 1min", "A record is acknowledged once", "copy from it."),
    ] {
        let caption = last_caption(rest);
        assert!(caption.starts_with(start) && caption.ends_with(end), "{caption}");
    }
}

#[test]
fn a_run_whose_consumers_have_stopped_does_not_look_like_the_better_one() {
    let (runs, result) = contrast("poison-record");
    let headings = result.headings(runs.each_ref().map(|run| (run, run.len())), En);
    assert_eq!(headings.map(|lines| lines[0].lead.clone()), ["group stopped", "writes work"]);
    let cause = result.cause_sentence(&Locale::of(En, runs[1].last()));
    assert!(cause.contains("exited, so the group never got past it"), "{cause}");
}

#[test]
fn the_cost_of_lost_commits_includes_the_repeated_records() {
    let [_, cost] = contrast("offsets-lost").1.lines(En);
    assert!(
        cost.text.starts_with("2 offset commits are lost; m1 and m2 are processed twice"),
        "{}",
        cost.text
    );
}
