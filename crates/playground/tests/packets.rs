//! What moves between the lanes of the picture.

use std::rc::Rc;

use highwater_diagram::SceneSnapshot;
use highwater_diagram::diagram::{Diagram, PictureSize, Subject};
use highwater_diagram::draw::Shape;
use highwater_messages::Lang;
use highwater_playground::playback::packet_shapes;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Settings, Timeline};

#[test]
fn a_record_its_rejection_its_retry_and_its_ack_move_with_its_name() {
    let text = "scenario s\ncluster kafka=4.4 brokers=2\ntopic t rf=2 min.insync.replicas=2\n\
                stop 1 clean\nwait 5s\nproduce m retries=50\nwait 300ms\nstart 1\nuntil acked m";
    let run = Timeline::run(Rc::new(Scenario::parse(text).unwrap()), Settings::NONE).unwrap();
    let (subject, size) =
        (Subject::of(run.last(), run.events()), PictureSize { width: 366, height: 200 });
    let mut texts = Vec::new();
    for position in 0..run.len() {
        let scene = SceneSnapshot::of(&run.state_at(position), &[]);
        let drawing = Diagram::of(&scene, &subject, size, Lang::En).draw();
        let [_, packets] = packet_shapes(&run, position, run.time_at(position) * 1_000, &drawing);
        let Shape::Group(packets) = packets else { panic!("{packets:?}") };
        for shape in packets.shapes {
            let Shape::Group(group) = shape else { panic!("{shape:?}") };
            let [_, Shape::Text { text, .. }] = &group.shapes[..] else { panic!("{group:?}") };
            texts.push(text.clone());
        }
    }
    texts.dedup();
    assert_eq!(texts[..3], ["m", "m rejected", "m sent again"]);
    assert_eq!(texts[texts.len() - 3..], ["m sent again", "m", "m ack ✓"]);
}
