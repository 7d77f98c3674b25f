//! The still picture of a scene has the labels that give its reason.

use highwater_diagram::diagram::PictureSize;
use highwater_engine::Node;
use highwater_figure::{Figure, Take};
use highwater_messages::Lang;
use highwater_protocol::BrokerId;
use highwater_scenario::{Settings, library};

use crate::shapes::{labels, overlap};

/// The labels of a scene on a phone, and its text alternative. Scenes count from 1.
fn still(slug: &str, scene: usize) -> (Vec<String>, String) {
    let figure = Figure::parse(&library::text(slug).unwrap(), Settings::NONE).unwrap();
    let take = figure.take().unwrap();
    let snapshot = take.snapshot(scene - 1, usize::MAX);
    let diagram = take.diagram(&snapshot, PictureSize { width: 388, height: 312 }, Lang::En);
    (labels(&diagram.draw()).into_iter().map(|(text, _)| text).collect(), diagram.describe())
}

#[test]
fn a_reason_is_drawn_and_described() {
    let cases: &[(&str, usize, &[&str])] = &[
        ("follower-hw", 3, &["Fetch from 0", "m1, HW 3"]),
        ("fetch-waits", 2, &["waits for records", "replica.fetch.wait.max.ms: 480 of 500 ms"]),
        ("kip320-hole", 3, &["Where does epoch 0 end?", "at offset 1"]),
        ("ack-lost", 4, &["m2 again, sequence 0", "known, not appended"]),
        ("isr-shrink-expand", 2, &["replica.lag.time.max.ms: 21 of 30 s"]),
        ("polled-too-late", 3, &["max.poll.interval.ms: over 60 s"]),
        ("deleted-unread", 4, &["committed 2 · lag 4", "skipped"]),
        ("read-bounds", 5, &["open", "waits at LSO 3"]),
        ("compact-and-delete", 4, &["pear", "134 s"]),
        ("five-controllers", 4, &["2 of 5 controllers up · below the majority of 3"]),
        ("two-errors", 3, &["NOT_ENOUGH_REPLICAS", "acks=all"]),
        ("uncommitted-tail", 2, &["x1: acks=1"]),
        ("why-commit", 4, &["m2: never read"]),
        ("change-with-stop-conditions", 3, &["isr-size < 2: met"]),
    ];
    for (slug, scene, texts) in cases {
        let (drawn, description) = still(slug, *scene);
        for text in *texts {
            assert!(drawn.iter().any(|label| label.contains(text)), "{slug}: {text} in {drawn:?}");
            assert!(description.contains(text), "{slug}: {text} in {description}");
        }
    }
}

#[test]
fn an_expired_timeout_goes_when_its_node_has_returned() {
    let has_timeout = |scene| still("isr-shrink-expand", scene).1.contains(": over ");
    assert_eq!([3, 5].map(has_timeout), [true, false]);
}

#[test]
fn a_partition_is_one_row_only_where_replication_plays_no_part() {
    let has_brokers = |slug| still(slug, 1).0.iter().any(|label| label == "Broker 0");
    assert_eq!(["lag-zero", "offsets-lost"].map(has_brokers), [false, true]);
}

#[test]
fn a_record_of_the_producer_never_stands_above_another_record_of_the_log() {
    for (slug, scene) in [("why-commit", 4), ("metrics-in-failure", 6), ("uncommitted-tail", 5)] {
        let figure = Figure::parse(&library::text(slug).unwrap(), Settings::NONE).unwrap();
        let take = figure.take().unwrap();
        let snapshot = take.snapshot(scene - 1, usize::MAX);
        let size = PictureSize { width: 388, height: 312 };
        let drawing = take.diagram(&snapshot, size, Lang::En).draw();
        let leader = snapshot.partitions[0].leader.unwrap();
        let labels_in = |node| {
            let card = drawing.node(node).unwrap();
            let all = labels(&drawing).into_iter();
            Vec::from_iter(
                all.filter(move |(text, area)| overlap(*area, card) && !text.contains([' ', '_'])),
            )
        };
        let log = labels_in(Node::Broker(BrokerId(leader)));
        let pairs = labels_in(Node::Producer).into_iter().filter_map(|(name, area)| {
            let (below, _) = log
                .iter()
                .find(|(_, other)| (other.x + other.w / 2).abs_diff(area.x + area.w / 2) < 3)?;
            Some((name, below))
        });
        let pairs = Vec::from_iter(pairs);
        assert!(
            !pairs.is_empty() && pairs.iter().all(|(name, below)| name == *below),
            "{slug}: {pairs:?}"
        );
    }
}

#[test]
fn a_record_before_the_start_of_a_group_without_commits_is_skipped() {
    let text = library::text("partition-expansion").unwrap();
    let figure = Figure::parse(&text, Settings::NONE).unwrap();
    let is_skipped = |take: &Take| {
        let snapshot = take.snapshot(take.scenes().len() - 1, usize::MAX);
        let size = PictureSize { width: 388, height: 312 };
        take.diagram(&snapshot, size, Lang::En).describe().contains("skipped 0")
    };
    assert_eq!(
        [figure.take(), figure.other()].map(|take| is_skipped(take.unwrap())),
        [false, true]
    );
}

#[test]
fn the_producer_does_not_show_a_lost_record_after_the_one_that_replaced_it() {
    let figure =
        Figure::parse(&library::text("kip101-divergence").unwrap(), Settings::NONE).unwrap();
    let take = figure.take().unwrap();
    let snapshot = take.snapshot(take.scenes().len() - 1, usize::MAX);
    let drawing = take.diagram(&snapshot, PictureSize { width: 768, height: 262 }, Lang::En).draw();
    let lane = drawing.node(Node::Producer).unwrap();
    let in_lane = labels(&drawing).into_iter().filter(|(_, area)| overlap(*area, lane));
    let texts = Vec::from_iter(in_lane.map(|(text, _)| text));
    assert!(texts.iter().any(|it| it == "m3") && !texts.iter().any(|it| it == "m2"), "{texts:?}");
    assert!(texts.iter().any(|it| it.contains("m2 is lost")), "{texts:?}");
}
