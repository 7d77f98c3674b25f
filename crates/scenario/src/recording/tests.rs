//! The limits of a recording.

use highwater_protocol::lag::Millis;

use super::*;
use crate::model::Scenario;
use crate::settings::Settings;

fn run(preloads: &str, ms: Millis) -> Recording {
    let head = "scenario s\ncluster brokers=9 generation=strict\ntopic t rf=9\n";
    let scenario = Scenario::parse(&format!("{head}{preloads}")).expect("it reads");
    let config = Settings::default().config(&scenario);
    let mut recording =
        Recording::new(Cluster::start(config).expect("it fits together").into(), Keep::Frames);
    recording.go_on(ms);
    recording
}

#[test]
fn what_is_kept_of_a_run_does_not_grow_with_it() {
    let small = run("", 600_000);
    assert!(KEYFRAMES_MAX * CHUNK < small.len());
    assert!((KEYFRAMES_MAX / 2..=KEYFRAMES_MAX).contains(&small.keyframes.len()));

    let preload = |index| format!("preload t name=p{index}x records=1000\n");
    let large = run(&(0..20).map(preload).collect::<String>(), 600_000);
    assert!(40 * CHUNK < large.len());
    assert!(large.keyframes.len() <= budget::states_max(large.head.source(), large.appended));
    assert!((2..=22).contains(&large.keyframes.len()), "{}", large.keyframes.len());
    assert_eq!(large.keyframes[0].0, 0);
}

#[test]
fn nothing_happens_in_a_run_that_is_full() {
    let mut recording = run("", 1_000);
    recording.work = WORK_MAX;
    let (len, now) = (recording.len(), recording.head().now());
    recording.go_on(1_000);
    assert!(recording.settle(None));
    assert_eq!((recording.len(), recording.head().now()), (len, now));
    assert!(recording.fork(len / 2).work < WORK_MAX);
}
