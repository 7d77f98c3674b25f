//! The pictures that the page shows until its module arrives. `UPDATE_EXPECT=1` writes them.
#![allow(deprecated, reason = "these tests also cover the released adapters")]

use std::rc::Rc;

use expect_test::expect_file;
use highwater_phrase::{Label, Lang};
use highwater_playground::playback::OPENING_MS;
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Timeline, failures};
use highwater_scene::Scene;
use highwater_scene::diagram::{Diagram, PictureSize, Subject};
use highwater_scene::svg::{self, PictureHead};

#[test]
fn the_posters_are_the_first_frame() {
    let scenario = Scenario::parse(failures::text(failures::HEALTHY).unwrap()).unwrap();
    let run = Timeline::run(Rc::new(scenario), Settings::NONE).unwrap();
    let scene = Scene::tail(&run.state_at(run.position_at(OPENING_MS)), &[]);
    let subject = Subject::of(run.last(), run.events());
    for lang in Lang::ALL {
        for (name, width, height) in [("wide", 860, 380), ("narrow", 340, 340)] {
            let drawing = Diagram::new(&scene, &subject, PictureSize { width, height }, lang)
                .interactive()
                .draw();
            let head = PictureHead { title: Label::StageTitle.text(lang), style: "" };
            // That class would bring in the styles of the detailed view.
            let poster =
                svg::write(&drawing.picture, &[], head).replacen(r#" class="stage""#, "", 1);
            expect_file![format!("../../../web/posters/{}-{name}.svg", lang.tag())]
                .assert_eq(&poster);
        }
    }
}
