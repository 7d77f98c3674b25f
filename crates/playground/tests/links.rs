//! What a link keeps of the page.

use highwater_engine::PartitionId;
use highwater_playground::intent::{Intent, Partitions};
use highwater_playground::store::Notice;
use highwater_scenario::link::{Link, Note};
use highwater_scenario::own_cluster::ClusterChange;

use crate::intents::{crash, open, pictures, set};

#[test]
fn a_link_to_a_moment_opens_paused_there() {
    let mut store = open("crash-before-copy?kafka=4.4", [set("acks=1")]);
    let count = store.moments().expect("a failure has moments").list.len();
    assert!(count >= 4);
    for moment in 0..count {
        store.apply(Intent::ToMoment(moment));
        let link = Intent::Brought(Link::read(&store.link().write()).into(), None);
        let mut opened = open("", [Intent::ReducedMotion(false), link]);
        opened.apply(Intent::Tick(100));
        assert!(!opened.is_playing());
        assert_eq!((opened.moment_index(), opened.position()), (Some(moment), store.position()));
    }
}

#[test]
fn a_link_keeps_the_open_partition() {
    for (partitions, name) in
        [(Partitions::One(PartitionId(2)), "orders-2"), (Partitions::All, "all")]
    {
        let shape = Intent::ChangeCluster(ClusterChange::Partitions(6));
        let store = open("", [shape, Intent::OpenPartitions(partitions)]);
        let link = store.link().write();
        assert!(link.contains(&format!("partition={name}")), "{link}");
        let opened = open(&link, []);
        assert_eq!(
            (opened.opened_partition(), pictures(&opened)),
            (store.opened_partition(), pictures(&store))
        );
    }
    let notes = vec![Note::left_out("partition=other-1")];
    assert_eq!(open("disk-dies?partition=other-1", []).notice, Some(Notice::BrokenLink(notes)));
}

#[test]
fn a_link_keeps_its_moment_under_a_load_on_several_partitions() {
    let text = "scenario s\ncluster kafka=4.4 brokers=4\ntopic t partitions=6 rf=3\ntraffic 10000/s to t record.size=1kB\nwait 5s\n";
    let link = Link { slug: "own-text".into(), text: Some(text.into()), ..Link::default() };
    let store = open(&link.write(), [Intent::SeekTime(6_000), crash(1), Intent::SeekTime(15_000)]);
    assert!(store.timeline().model().has_sizes(), "{:?}", store.notice);
    assert!(store.link().actions.contains(":k1"), "{:?}", store.link());
    let opened = open(&store.link().write(), []);
    assert_eq!((&opened.notice, opened.link().at), (&None, store.link().at));
    assert_eq!(pictures(&opened), pictures(&store));
}
