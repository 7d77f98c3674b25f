//! Figures with a mirror or tiered storage.

use highwater_diagram::sketch::PictureSize;
use highwater_figure::Figure;
use highwater_messages::Lang;
use highwater_scenario::Settings;
use highwater_scenario::Setup;
use highwater_scenario::failures::Failure;
use highwater_scenario::model::Scenario;
use highwater_scenario::own_cluster::{ClusterChange, Load};

use crate::comparison::open;

fn picture(figure: &Figure, scene: usize) -> String {
    let end = (scene, figure.beat_count(scene).saturating_sub(1));
    figure.picture(end, PictureSize { width: 880, height: 600 }, false, Lang::En)
}

#[test]
fn a_scene_reports_the_loss_of_the_only_disk() {
    let text = "scenario s\ncluster kafka=4.4 brokers=2\ntopic t rf=1\nproduce m\nuntil acked m\nstop 0 crash\nreplace-disk 0\nwait 30s";
    let figure = Figure::with_release(Scenario::parse(text).unwrap().into());
    let take = figure.take().unwrap();
    let losses =
        Vec::from_iter((0..take.scenes().len()).filter(|scene| take.scenes()[*scene].is_loss));
    assert_eq!(losses.len(), 1);
    assert!(
        take.text(losses[0], Lang::En).contains("1 acknowledged record is lost"),
        "{}",
        take.text(losses[0], Lang::En)
    );
}

#[test]
fn a_failover_is_a_loss_only_if_the_target_lacks_records() {
    for (name, losses) in [("site-lost-mirrored", 1), ("mirror-failover", 0)] {
        let figure = open(name);
        let scenes = figure.take().unwrap().scenes();
        assert_eq!(scenes.iter().filter(|it| it.is_loss).count(), losses, "{name}");
    }
}

#[test]
fn the_target_shows_the_offsets_that_a_real_mirror_translated() {
    let mut figure = open("mirror-failover");
    assert!(picture(&figure, 2).contains("offset 50 → 1, not committed"));
    figure.choose(1);
    assert!(picture(&figure, 2).contains("source 50, committed here 1"));
}

#[test]
fn a_whole_rebuild_is_drawn_at_the_time_when_the_tiered_one_ends() {
    let settings = Settings::read("kafka=4.4&remote.storage.enable=true").unwrap();
    let changes = [ClusterChange::Load(Some(Load::MEDIUM)), ClusterChange::LocalRetention];
    let scenario =
        changes.into_iter().fold(Failure::named("disk-dies").unwrap().scenario(), |it, change| {
            it.on_changed_cluster(Some(change), &settings).unwrap().scenario
        });
    let mut figure = Figure::new(scenario.into(), settings);
    let before = Settings::read("kafka=4.4&remote.storage.enable=false").unwrap();
    figure.compare_with(Some(Setup::new(figure.model(), before)));
    let svg = picture(&figure, figure.comparison().unwrap().result_scene);
    // All of it takes 1 h 39 min.
    assert!(svg.contains("1 h 33 min left"), "{svg}");
}

#[test]
fn records_that_a_failover_repeats_come_before_the_latest_ones() {
    let script = "scenario s\ncluster brokers=3 kafka=4.4\ntopic t rf=3\ngroup consumers=1 auto.offset.reset=earliest\n\
        mirror show=target\nproduce a x2\nuntil committed = 2\nuntil mirrored a = 1\nstop source crash\nwait 1s\nfailover\n\
        produce b x20\nuntil target position = 22\nuntil quiet\nsay en \"Done.\"\nsay ko \"끝.\"";
    let figure = Figure::new(Scenario::parse(script).unwrap().into(), Settings::NONE);
    let svg = picture(&figure, figure.take().unwrap().scenes().len() - 1);
    // The legend has one more.
    assert_eq!(svg.matches("×2<").count(), 2 + 1, "{svg}");
}
