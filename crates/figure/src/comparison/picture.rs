//! Both runs in one SVG, each below a heading with its settings.

use std::fmt::Write;

use highwater_assessment::assessment::ResultLine;
use highwater_diagram::diagram::{Added, Diagram, PictureSize, text_width};
use highwater_diagram::draw::{Shape, Style};
use highwater_diagram::sketch::lines;
use highwater_diagram::sketch::travel::Flight;
use highwater_diagram::stage::{HEADING, Stage};
use highwater_diagram::{SceneSnapshot, svg};
use highwater_messages::{Lang, result as words};
use highwater_storyboard::label::Severity;
use highwater_storyboard::moments::RunMoment;
use highwater_storyboard::result::availability;

use super::ComparedTakes;
use crate::Take;
use crate::picture::{marking, to_svg};

/// A narrower figure is taller, and has one run above the other.
const STACKED_BELOW: i32 = 518;
const MARGIN: i32 = 4;
const PADDING: i32 = 8;
/// The size at which the bold text of a heading is measured.
const HEADING_TEXT: i32 = 14;

/// One run at one moment, and its place in the picture.
struct Pane<'a> {
    take: &'a Take,
    /// The moment that the run has reached.
    moment: Option<&'a RunMoment>,
    snapshot: SceneSnapshot,
    /// The top left corner of its heading.
    at: (i32, i32),
    /// The room below the heading.
    size: PictureSize,
    is_stacked: bool,
    /// Captions say what the consumer reads, so a compact picture leaves it out only in the scene of the result.
    is_result: bool,
}

impl Pane<'_> {
    /// The diagram, with the same columns as that of the other run.
    fn diagram<'a>(&'a self, other: &'a Pane<'_>, lang: Lang) -> Diagram<'a> {
        let mut subject = self.take.subject.clone();
        // The settings act through these, even where the author has not introduced them. The replication factor alone needs only the leader.
        let has_minimum =
            self.snapshot.partitions.iter().zip(&other.snapshot.partitions).any(|(own, others)| {
                own.min_isr != others.min_isr
                    || own.min_isr > 1 && own.isr.len().min(others.isr.len()) < own.min_isr.into()
            });
        let [own, others] =
            [self, other].map(|pane| pane.take.timeline().settings().with_replication_factor(None));
        subject.omitted.leader = false;
        subject.omitted.min_isr &= !has_minimum;
        subject.omitted.isr &= !has_minimum && own == others;
        subject.controller = false;
        let is_compact = self.is_stacked && subject.added == Added::default();
        subject.consumer &= !is_compact || !self.is_result;
        let diagram = Diagram::of(&self.snapshot, &subject, self.size, lang)
            .offsets(self.take.course)
            .with_replica_details(self.take.has_replica_details)
            .aligned_with(Some(&other.snapshot))
            .without_wires()
            .with_map();
        let diagram = marking(diagram, self.moment);
        if is_compact { diagram.compact() } else { diagram.with_room_for_details() }
    }
}

fn each_with_other<T>([before, now]: &[T; 2]) -> impl Iterator<Item = (&T, &T)> {
    [(before, now), (now, before)].into_iter()
}

fn is_result(take: &Take, scene: usize) -> bool {
    take.result_scene() == Some(scene)
}

fn bottom(panes: &[Pane<'_>; 2]) -> i32 {
    each_with_other(panes)
        .map(|(pane, other)| pane.at.1 + HEADING + pane.diagram(other, Lang::En).height())
        .fold(0, i32::max)
}

/// The height that a stacked picture needs at the end of a scene. Two can exceed their room, which then grows.
fn least_height(take: &Take, scene: usize, size: PictureSize) -> i32 {
    let snapshot = take.snapshot(scene, usize::MAX);
    let pane = Pane {
        take,
        moment: None,
        snapshot,
        at: (0, 0),
        size: PictureSize { height: 0, ..size },
        is_stacked: true,
        is_result: is_result(take, scene),
    };
    let diagram = pane.diagram(&pane, Lang::En);
    diagram.least_height().max(diagram.height())
}

impl ComparedTakes {
    /// The height of a scene's picture, which can exceed its room.
    pub(crate) fn height(&self, scene: usize, room: PictureSize) -> i32 {
        bottom(&self.panes((scene, usize::MAX), room))
    }

    fn panes(&self, (scene, beat): (usize, usize), room: PictureSize) -> [Pane<'_>; 2] {
        let takes = [&self.before, &self.now];
        let is_stacked = room.width < STACKED_BELOW;
        let stage = Stage { size: room, has_two: true, has_details: false };
        let heights = stage.heights(takes.map(|take| least_height(take, scene, room)));
        [0, 1].map(|run| {
            let (take, half) = (takes[run], room.width / 2);
            let (at, size) = if is_stacked {
                (
                    (0, run as i32 * (HEADING + heights[0])),
                    PictureSize { height: heights[run], ..room },
                )
            } else {
                (
                    (run as i32 * half, 0),
                    PictureSize { width: half, height: (room.height - HEADING).max(0) },
                )
            };
            let (moment, snapshot) = (take.reached_moment(scene, beat), take.snapshot(scene, beat));
            Pane { take, moment, snapshot, at, size, is_stacked, is_result: is_result(take, scene) }
        })
    }

    /// The picture after a beat of a scene. In a page, "Before" has a button that closes it.
    pub(crate) fn picture(
        &self,
        moment: (usize, usize),
        room: PictureSize,
        is_in_page: bool,
        lang: Lang,
    ) -> String {
        let panes = self.panes(moment, room);
        let (width, height) = (room.width, bottom(&panes));
        let settings = self.change.settings(lang);
        let mut out = format!(
            r#"<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {width} {height}" width="{width}" height="{height}" class="stage diagram"><title>"#
        );
        svg::escape(&mut out, &settings.join(" → "));
        out.push_str("</title>");
        let names = [("before", words::before(lang)), ("now", words::now(lang))];
        let headings = settings.iter().zip(self.verdicts(&panes, moment, lang));
        for (((pane, other), (run, name)), (settings, verdict)) in
            each_with_other(&panes).zip(names).zip(headings)
        {
            let _ = write!(
                out,
                r#"<g data-run="{run}" transform="translate({} {})">"#,
                pane.at.0, pane.at.1
            );
            let mut right = pane.size.width - MARGIN;
            let _ = write!(
                out,
                r#"<rect fill="gray" fill-opacity="0.12" x="{MARGIN}" width="{}" height="{HEADING}" rx="6"/>"#,
                right - MARGIN
            );
            if is_in_page && run == "before" {
                right -= HEADING;
                close_button(&mut out, right, lang);
            }
            heading(&mut out, [&name, settings], verdict, right - PADDING);
            let _ = write!(
                out,
                r#"<g transform="translate(0 {HEADING})">{}</g></g>"#,
                to_svg(&pane.diagram(other, lang))
            );
        }
        out + "</svg>"
    }

    /// What became of each run's records, or else whether it serves its clients. Runs that can't be compared get neither.
    fn verdicts(
        &self,
        panes: &[Pane<'_>; 2],
        (scene, beat): (usize, usize),
        lang: Lang,
    ) -> [Option<ResultLine>; 2] {
        let shown =
            panes.each_ref().map(|pane| (pane.take.timeline(), pane.take.positions(scene, beat).1));
        if panes.iter().all(|pane| pane.is_result && pane.moment.is_some()) {
            return self.result.headings(shown, lang).map(|mut lines| lines.pop());
        }
        let is_comparable = self.change.comparison.not_comparable.is_none();
        shown.map(|(run, position)| is_comparable.then(|| availability(run, position, lang)))
    }

    pub(crate) fn flights(
        &self,
        (scene, beat): (usize, usize),
        room: PictureSize,
        lang: Lang,
    ) -> Vec<Flight> {
        let mut flights = Vec::new();
        let panes = self.panes((scene, beat), room);
        for (pane, other) in each_with_other(&panes) {
            let Some(step) = pane.take.scenes().get(scene).and_then(|it| it.beats.get(beat)) else {
                continue;
            };
            for mut flight in pane.diagram(other, lang).flights(&step.travels) {
                for shape in [&mut flight.arrow, &mut flight.shape] {
                    if let Shape::Group(group) = shape {
                        group.at = (group.at.0 + pane.at.0, group.at.1 + pane.at.1 + HEADING);
                    }
                }
                flights.push(flight);
            }
        }
        flights
    }
}

/// The settings come first: the verdict is left out if there is no room for both.
fn heading(out: &mut String, [name, settings]: [&str; 2], verdict: Option<ResultLine>, right: i32) {
    text(out, "d-note", MARGIN + PADDING, "start", name);
    let left = MARGIN + PADDING + text_width(name, Style::None) + MARGIN;
    let settings = match &lines(settings, HEADING_TEXT, (right - left).max(HEADING))[..] {
        [first, _, ..] => format!("{first}…"),
        whole => whole.concat(),
    };
    text(out, "d-strong", left, "start", &settings);
    if let Some(verdict) = verdict
        && left + text_width(&settings, Style::Strong) + text_width(&verdict.lead, Style::Strong)
            <= right
    {
        let class = match verdict.severity {
            Severity::Good => "d-strong d-healthy",
            Severity::Outage | Severity::LongOutage => "d-strong d-stalled",
            Severity::Loss => "d-strong d-bad",
            Severity::Unknown => "d-note",
        };
        text(out, class, right, "end", &verdict.lead);
    }
}

fn close_button(out: &mut String, x: i32, lang: Lang) {
    out.push_str(r#"<g class="close" role="button" tabindex="0"><title>"#);
    svg::escape(out, &words::close(lang));
    let _ = write!(
        out,
        r#"</title><rect fill-opacity="0" x="{x}" width="{HEADING}" height="{HEADING}" rx="6"/>"#
    );
    text(out, "d-strong", x + HEADING / 2, "middle", "✕");
    out.push_str("</g>");
}

fn text(out: &mut String, class: &str, x: i32, anchor: &str, content: &str) {
    let _ = write!(out, r#"<text class="{class}" x="{x}" y="17" text-anchor="{anchor}">"#);
    svg::escape(out, content);
    out.push_str("</text>");
}
