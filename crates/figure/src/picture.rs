//! The diagrams of a run.

use highwater_diagram::diagram::{Added, Diagram, Omitted, PictureSize, Subject};
use highwater_diagram::focus::{RecordNote, Replicas};
use highwater_diagram::layout::Box4;
use highwater_diagram::model::Span;
use highwater_diagram::sketch::travel::Flight;
use highwater_diagram::{SceneSnapshot, svg};
use highwater_engine::Fact;
use highwater_messages::Lang;
use highwater_scenario::concept::{Concept, Detail};
use highwater_storyboard::focus::{self, Captions};
use highwater_storyboard::moments::RunMoment;
use highwater_storyboard::runs::View;

use crate::Take;

impl Take {
    /// What a diagram shows at a beat of a scene.
    #[must_use]
    pub fn snapshot(&self, scene: usize, beat: usize) -> SceneSnapshot {
        let (before, position) = self.positions(scene, beat);
        let timeline = self.timeline();
        let recent: Vec<_> =
            (before + 1..=position).flat_map(|at| timeline.events_at(at)).collect();
        // The way to a result can be long, and its record old.
        let moment = self.moment(scene).filter(|_| {
            self.result_scene() != Some(scene) || self.reached_moment(scene, beat).is_some()
        });
        // A scene about a request shows that request, and not the response before it.
        let is_request = self.request(scene).is_some() && position == self.scenes()[scene].position;
        let since = if is_request { position } else { self.previous_position(position) };
        let view = View { position, since, recent: &recent, focus: &self.subject.focus };
        let around_record =
            moment.and_then(|moment| self.storyboard.scene_around(moment, self.which, view));
        around_record.unwrap_or_else(|| view.scene(timeline, &timeline.state_at(position), None))
    }

    /// The position of the last scene that ends before a position.
    fn previous_position(&self, position: usize) -> usize {
        let ends = self.scenes().iter().map(|shot| shot.position);
        ends.filter(|end| *end < position).max().unwrap_or(0)
    }

    /// This run's part of a scene's moment, once a beat has reached it.
    pub(crate) fn reached_moment(&self, scene: usize, beat: usize) -> Option<&RunMoment> {
        let moment = self.moment(scene)?.of(self.which)?;
        (self.positions(scene, beat).1 == moment.position).then_some(moment)
    }

    /// The diagram of a snapshot, with the nodes and offsets that the whole run is about.
    #[must_use]
    pub fn diagram<'a>(
        &self,
        snapshot: &'a SceneSnapshot,
        size: PictureSize,
        lang: Lang,
    ) -> Diagram<'a> {
        Diagram::of(snapshot, &self.subject, size, lang)
            .offsets(self.course)
            .without_wires()
            .with_map()
            .with_replica_details(self.has_replica_details)
            .with_room_for_details()
    }

    /// What travels through the diagram during a beat of a scene.
    #[must_use]
    pub fn flights(&self, scene: usize, beat: usize, size: PictureSize, lang: Lang) -> Vec<Flight> {
        let Some(step) = self.scenes().get(scene).and_then(|shot| shot.beats.get(beat)) else {
            return Vec::new();
        };
        self.diagram(&self.snapshot(scene, beat), size, lang).flights(&step.travels)
    }
}

/// A diagram that marks what a moment's sentence names.
pub(crate) fn marking<'a>(diagram: Diagram<'a>, moment: Option<&'a RunMoment>) -> Diagram<'a> {
    match moment {
        Some(moment) => moment.mark_in(diagram),
        None => diagram,
    }
}

/// All takes have the same axis and nodes, so that a switch moves nothing that is the same.
pub(crate) fn align(takes: &mut [Take]) {
    let courses = takes.iter().map(|take| take.course);
    let whole = courses.reduce(|a, b| Span { from: a.from.min(b.from), to: a.to.max(b.to) });
    let subject = subject(takes);
    if takes.iter().any(is_about_own_watermarks) {
        takes.iter_mut().for_each(Take::show_replica_details);
    }
    for take in takes {
        let mut own = subject.clone();
        // The zones and the ids in a picture are those of its own run.
        own.add_run(take.timeline().last(), std::iter::empty());
        take.subject = own;
        if subject.focus.replicas == Replicas::Collapsed {
            take.set_scenes(take.division());
        }
        // The sides can differ in the size of the group.
        take.subject.members =
            Subject::of(take.timeline().last(), take.timeline().events()).members;
        take.course = whole.unwrap_or(take.course);
    }
}

/// Whether a run or its captions are about a checkpoint, or about the high watermark of a replica other than the leader.
fn is_about_own_watermarks(take: &Take) -> bool {
    const WATERMARK: [&str; 3] = ["hw", "watermark", "워터마크"];
    const OWNER: [&str; 12] = [
        "follower",
        "checkpoint",
        "truncat",
        "learn",
        "'s h",
        "its h",
        "own h",
        "whose h",
        "팔로워",
        "체크포인트",
        "의 hw",
        "자기 hw",
    ];
    // Without leader epochs, a follower's own high watermark decides what it truncates.
    !take.timeline().last().kafka().has_epoch_cache()
        || take.timeline().model().details().iter().any(|detail| detail.is_of_replica())
        || Captions::of(&[take.timeline()]).name_together(&WATERMARK, &OWNER)
}

/// What the runs of a figure are about: the nodes that act in them, and those that captions name.
fn subject(takes: &[Take]) -> Subject {
    let mut subject = Subject::default();
    for take in takes {
        subject.add_run(take.timeline().last(), take.timeline().events());
        let hides = |concept| take.timeline().model().hidden().contains(&concept);
        subject.omitted = Omitted {
            leader: hides(Concept::Leader),
            isr: hides(Concept::Isr),
            high_watermark: hides(Concept::HighWatermark),
            min_isr: hides(Concept::MinIsr),
            epoch: hides(Concept::Epoch),
            elr: hides(Concept::Elr),
            flush: hides(Concept::Flush),
        };
        let shows = |detail| take.timeline().model().details().contains(&detail);
        subject.added = Added {
            leo: shows(Detail::Leo),
            lso: shows(Detail::Lso),
            epoch_checkpoint: shows(Detail::EpochCheckpoint),
            high_watermark_checkpoint: shows(Detail::HighWatermarkCheckpoint),
        };
        let captions = Captions::of(&[take.timeline()]);
        subject.elr |= captions.name(&["elr", "eligible leader"]);
        subject.flush |= captions.name(&[
            "flush",
            "unflushed",
            "플러시",
            "page cache",
            "페이지 캐시",
            "in memory",
            "on disk",
        ]);
        subject.producer |= captions.name(&["producer", "프로듀서"]);
        subject.consumer |= captions.name(&["consumer", "컨슈머"]) && subject.members.is_empty();
        // The engine's captions attribute elections and ISR changes to the controller.
        subject.controller |=
            captions.name(&["controller", "컨트롤러"]) || take.has_engine_captions();
    }
    let runs = Vec::from_iter(takes.iter().map(Take::timeline));
    let question = takes.iter().find_map(|take| take.storyboard.result()?.cause.question());
    subject.focus = focus::of(&runs, question);
    for take in takes {
        for request in (0..take.scenes().len()).filter_map(|scene| take.request(scene)) {
            let requests = &mut subject.focus.requests;
            match request {
                Fact::EpochAsked { .. } => requests.epoch = true,
                _ => requests.fetch = true,
            }
        }
    }
    // The engine's captions name single brokers.
    if takes.iter().any(Take::has_engine_captions) {
        subject.focus.replicas = Replicas::Each;
    }
    if subject.focus.replicas == Replicas::Collapsed {
        subject.added.lso |= subject.focus.notes.contains(&RecordNote::Transaction);
    }
    subject
}

/// Adds the patterns that later leader epochs need.
pub(crate) fn with_patterns(picture: &str) -> String {
    picture.replacen("</title>", &format!("</title>{}", svg::WEAVES), 1)
}

/// A diagram as SVG that takes its style from the page.
pub(crate) fn to_svg(diagram: &Diagram<'_>) -> String {
    let (description, drawing) = (diagram.describe(), diagram.draw());
    let head = svg::PictureHead { title: &description, style: "" };
    let mut document = svg::document(&drawing.picture, &[], head, diagram.node_ids());
    if let Some((Box4 { x, y, w, h }, end)) = drawing.replicas_button.zip(document.rfind("</svg>"))
    {
        let mut button = format!(
            r#"<rect class="touch replicas" fill-opacity="0" x="{x}" y="{y}" width="{w}" height="{h}"><title>"#
        );
        svg::escape(&mut button, &diagram.replicas_label());
        document.insert_str(end, &(button + "</title></rect>"));
    }
    document
}
