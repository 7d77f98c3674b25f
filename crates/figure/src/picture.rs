//! The diagrams of a run.

use highwater_phrase::Lang;
use highwater_scenario::concept::{Concept, Detail};
use highwater_scene::diagram::{Added, Diagram, Omitted, PictureSize, Subject};
use highwater_scene::model::Span;
use highwater_scene::sketch::travel::Flight;
use highwater_scene::{SceneSnapshot, svg};
use highwater_storyboard::moments::RunMoment;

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
        let around_record = moment
            .and_then(|moment| self.storyboard.scene_around(moment, self.which, position, &recent));
        around_record.unwrap_or_else(|| {
            SceneSnapshot::of(&timeline.state_at(position), &recent)
                .in_pair(&timeline.clusters_at(position), timeline.shown())
        })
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
        take.subject = subject.clone();
        // The sides can differ in the size of the group.
        take.subject.members =
            Subject::of(take.timeline().last(), take.timeline().events()).members;
        take.course = whole.unwrap_or(take.course);
    }
}

/// The author's captions in both languages, in lower case.
fn captions(take: &Take) -> impl Iterator<Item = String> {
    let texts = take.timeline().narrations().flat_map(|(_, text)| [text.english(), text.korean()]);
    texts.map(str::to_lowercase)
}

/// Whether a text has a term other than inside a word, as "Highwater" has "hw". Endings and particles can follow.
fn starts_a_word(text: &str, term: &str) -> bool {
    let is_letter = |letter: char| letter.is_ascii_alphabetic();
    text.match_indices(term)
        .any(|(at, _)| !(term.starts_with(is_letter) && text[..at].ends_with(is_letter)))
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
        || !take.timeline().model().details().is_empty()
        || captions(take).any(|caption| {
            caption.split(". ").any(|sentence| {
                let names = |words: &[&str]| words.iter().any(|word| starts_a_word(sentence, word));
                names(&WATERMARK) && names(&OWNER)
            })
        })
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
        let text = Vec::from_iter(captions(take)).join(" ");
        let names = |words: [&str; 2]| words.iter().any(|word| starts_a_word(&text, word));
        subject.elr |= names(["elr", "eligible leader"]);
        subject.flush |= names(["flush", "플러시"])
            || text.contains("unflushed")
            || names(["page cache", "페이지 캐시"])
            || names(["in memory", "on disk"]);
        subject.producer |= names(["producer", "프로듀서"]);
        subject.consumer |= names(["consumer", "컨슈머"]) && subject.members.is_empty();
        // The engine's captions attribute elections and ISR changes to the controller.
        subject.controller |= names(["controller", "컨트롤러"]) || take.has_engine_captions();
    }
    subject
}

/// Adds the patterns that later leader epochs need.
pub(crate) fn with_patterns(picture: &str) -> String {
    picture.replacen("</title>", &format!("</title>{}", svg::WEAVES), 1)
}

/// A diagram as SVG that takes its style from the page.
pub(crate) fn to_svg(diagram: &Diagram<'_>) -> String {
    let head = svg::PictureHead { title: &diagram.describe(), style: "" };
    svg::document(&diagram.draw().picture, &[], head, diagram.node_ids())
}
