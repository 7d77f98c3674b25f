//! Writes the pictures that the page shows until its module arrives:
//! `cargo run -p highwater-playground --example posters`. Its test only compares them.

use std::path::{Path, PathBuf};
use std::rc::Rc;
use std::{fs, io};

use highwater_phrase::{Label, Lang};
use highwater_playground::playback::OPENING_MS;
use highwater_protocol::KafkaVersion;
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Timeline, failures};
use highwater_scene::Scene;
use highwater_scene::diagram::{Diagram, PictureSize, Subject};
use highwater_scene::svg::{self, PictureHead};

fn main() -> io::Result<()> {
    posters().into_iter().try_for_each(|(path, poster)| fs::write(path, poster))
}

/// The playground's first frame in each language and width, with its file.
fn posters() -> Vec<(PathBuf, String)> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../web/posters");
    let scenario = Scenario::parse(failures::text(failures::HEALTHY).unwrap()).unwrap();
    let run = Timeline::run(Rc::new(scenario), Settings::of_kafka(KafkaVersion::latest())).unwrap();
    let scene = Scene::tail(&run.state_at(run.position_at(OPENING_MS)), &[]);
    let subject = Subject::of(run.last(), run.events());
    let mut posters = Vec::new();
    for lang in Lang::ALL {
        for (name, width, height) in [("wide", 820, 340), ("narrow", 340, 340)] {
            let drawing = Diagram::new(&scene, &subject, PictureSize { width, height }, lang)
                .interactive()
                .compact()
                .draw();
            let head = PictureHead { title: Label::StageTitle.text(lang), style: "" };
            // That class would bring in the styles of the detailed view.
            let poster = svg::document(&drawing.picture, &[], head, run.last().node_ids())
                .replacen(r#" class="stage""#, "", 1);
            posters.push((folder.join(format!("{}-{name}.svg", lang.tag())), poster));
        }
    }
    posters
}

#[test]
fn the_posters_are_the_first_frame() {
    for (path, poster) in posters() {
        assert!(
            fs::read_to_string(&path).is_ok_and(|shipped| shipped == poster),
            "{} is out of date: cargo run -p highwater-playground --example posters",
            path.display()
        );
    }
}
