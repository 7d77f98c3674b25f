//! The page, made of what the store shows.

use highwater_answers::{changed, outcome};
use highwater_engine::Node;
use highwater_engine::broker::Broker;
use highwater_phrase::{Label, Lang, caption, refusal};
use highwater_protocol::BrokerId;
use highwater_protocol::control::UncleanElection;
use highwater_scenario::format::format_command;
use highwater_scenario::link::{FREE_PLAY, Note};
use highwater_scenario::{Expectation, Held, Overrides, ScriptEnd};
use highwater_scene::draw;
use highwater_scene::layout::{Layout, Size};
use yew::prelude::*;

use super::{App, effects};
use crate::components::{
    Axis, BranchRow, FilmPosition, Memo, MenuFacts, Run, SettingValues, Staged, Ui, about, acts,
    answer, branches, breaking, difference, editor, header, menu, now_line, outcome_card, panels,
    picker, place, prediction, questions, settings, stage, strip, transport, verdicts,
};
use crate::dom::el;
use crate::intent::Panel;
use crate::player::Motion;
use crate::shown::Shown;
use crate::store::{Notice, Slot, Source, explored};
use highwater_figure::words;

/// Everything but the stage, made once for each version of the page.
#[derive(Clone)]
pub(super) struct Kept {
    head: Html,
    strip: Html,
    /// What is said of this moment and the way to another one.
    dock: Html,
    /// One panel at a time.
    beside: Html,
}

impl App {
    /// The page.
    pub(super) fn page(&self) -> Html {
        let store = &self.store;
        let shown = store.shown();
        let ui = self.ui();
        let Kept { head, strip, dock, beside } = self.kept(&ui, &shown);
        let version = self.version;
        let still = store.motion() == Motion::Reduced;
        html! {
            <main class="page"
                onkeydown={self.onkeydown.clone()}>
                <Memo {version} content={head} />
                <figure class={classes!("figure", still.then_some("still"))} data-testid="figure">
                    <Memo {version} content={strip} />
                    { self.stage(&ui, &shown) }
                    <Memo {version} content={dock} />
                </figure>
                <Memo {version} content={beside} />
            </main>
        }
    }

    fn kept(&self, ui: &Ui, shown: &Shown) -> Kept {
        let mut kept = self.kept.borrow_mut();
        match &*kept {
            Some((version, pieces)) if *version == self.version => pieces.clone(),
            _ => {
                let pieces = self.pieces(ui, shown);
                *kept = Some((self.version, pieces.clone()));
                pieces
            }
        }
    }

    fn pieces(&self, ui: &Ui, shown: &Shown) -> Kept {
        let store = &self.store;
        let choice = picker(ui, &store.source);
        Kept {
            head: el("div.top")
                .put(header(ui, choice))
                .put(el("h1.out-of-sight @title").text(effects::title(store)))
                .put(el("div.out-of-sight aria-live=polite @live").text(self.live.0.clone()))
                .into(),
            strip: strip(ui, &shown.scene),
            dock: self.dock(ui, shown),
            beside: self.beside(ui, shown),
        }
    }

    fn beside(&self, ui: &Ui, shown: &Shown) -> Html {
        let store = &self.store;
        // What is not open stays on the page, so that a draft or an answer is there again.
        let panel = |panel: Panel| el("div").hidden(store.panel != Some(panel));
        el("aside.beside")
            .put(panels(ui, store.panel))
            .put(
                el("div.panel")
                    .hidden(store.panel.is_none())
                    .put(
                        panel(Panel::Settings)
                            .put(settings(ui, self.settings()))
                            .put(outcome_card(store))
                            .put(verdicts(
                                ui,
                                &shown.verdict,
                                outcome::reservation(&store.outcome),
                                self.recording(),
                            ))
                            .put(difference(
                                ui,
                                store.changed_from.is_some(),
                                self.place(Slot::Changed),
                            )),
                    )
                    .put(panel(Panel::Answers).put(questions(ui, &store.inquiry)))
                    .put(
                        el("div")
                            .hidden(!matches!(store.panel, Some(Panel::Answers | Panel::Comparing)))
                            .put(answer(ui, &store.inquiry, self.place(Slot::Question))),
                    )
                    .put(
                        panel(Panel::Breaking)
                            .put(acts(ui))
                            .put(branches(ui, &self.branches()))
                            .put(breaking(ui, &store.searching)),
                    )
                    .put(
                        panel(Panel::Scenario)
                            .put(editor(
                                ui,
                                &store.draft,
                                *store.draft != *store.text(),
                                store.mistakes,
                                self.place(Slot::Mistakes),
                            ))
                            .put(about(ui, &self.run())),
                    ),
            )
            .into()
    }

    fn stage(&self, ui: &Ui, shown: &Shown) -> Html {
        let store = &self.store;
        let clock = store.player().clock(store.timeline(), store.position());
        let messages = draw::messages(&shown.scene, &shown.layout, clock, ui.lang);
        let over = match self.menu_facts(shown) {
            Some(facts) => menu(ui, &facts),
            None => el("span").hidden(true).into(),
        };
        let frame = self.stage.clone();
        let (figure, open, axis) = (&*shown.figure, store.menu, axis(shown));
        let endangered = store.inquiry.endangered();
        stage(ui, Staged { figure, messages: &messages, open, endangered, axis, over, frame })
    }

    fn dock(&self, ui: &Ui, shown: &Shown) -> Html {
        let store = &self.store;
        let notice = self.notice();
        let place = FilmPosition {
            position: store.position(),
            len: store.timeline().len(),
            at: shown.scene.at,
            playing: store.player().playing,
            mode: store.mode,
            speed: store.speed,
            ticks: &store.ticks,
            windows: store.inquiry.windows(),
        };
        let is_silent = notice.is_empty();
        let unfinished = self.unfinished();
        el("div.dock")
            .put(
                el("div.say")
                    .put(el("p.notice role=status @notice").hidden(is_silent).text(notice))
                    .put(
                        el("p.notice @unfinished")
                            .hidden(store.position() < place.len || unfinished.is_none())
                            .text(unfinished.unwrap_or_default()),
                    )
                    .put(now_line(ui, &shown.now))
                    .put(self.prediction(ui)),
            )
            .put(transport(ui, &place))
            .into()
    }

    fn prediction(&self, ui: &Ui) -> Html {
        let asked = self.store.asked();
        let question = asked
            .as_ref()
            .map(|(_, prediction, _)| words::question(prediction, self.store.scenario(), ui.lang));
        let asked = asked.map(|(_, prediction, standing)| (prediction, standing));
        prediction(ui, asked, question.unwrap_or_default(), &self.store.guesses)
    }

    fn notice(&self) -> String {
        let lang = self.store.lang;
        match &self.store.notice {
            None => String::new(),
            Some(Notice::Refused(refusal)) => {
                let why = refusal::say(lang, refusal);
                caption::not_done(lang, &why)
            }
            Some(Notice::NotFetched) => Label::NotFetched.text(lang).to_owned(),
            Some(Notice::BrokenLink(notes)) => broken_link(lang, notes),
            Some(Notice::TextTooLong) => Label::TextTooLong.text(lang).to_owned(),
            Some(Notice::LinkCopied(true)) => Label::LinkCopied.text(lang).to_owned(),
            Some(Notice::LinkCopied(false)) => Label::LinkBlocked.text(lang).to_owned(),
        }
    }

    fn menu_facts(&self, shown: &Shown) -> Option<MenuFacts> {
        let cluster = self.store.timeline().state_at(self.store.position());
        self.store.menu.and_then(|id| {
            let broker = cluster.broker(BrokerId(id))?;
            let others = cluster.brokers().iter().map(|other| other.id).filter(|o| o.0 != id);
            let mut links: Vec<Node> = others.map(Node::Broker).collect();
            links.push(Node::Controller);
            let this = Node::Broker(BrokerId(id));
            let is_cut = |other: Node| {
                shown
                    .scene
                    .cuts
                    .iter()
                    .any(|(a, b)| [(this, other), (other, this)].contains(&(*a, *b)))
            };
            Some(MenuFacts {
                broker: id,
                has_process: Broker::has_process(broker),
                is_slow: 0 < broker.slow,
                links: links.into_iter().map(|other| (other, is_cut(other))).collect(),
                at: place(menu_place(&shown.layout, id), (shown.layout.width, shown.layout.height)),
            })
        })
    }

    fn settings(&self) -> SettingValues {
        let config = self.store.config();
        let overrides = self.store.overrides();
        let place = explored(&config, overrides.acks);
        SettingValues {
            generation: config.generation,
            brokers: config.brokers.len() as u8,
            replication_factor: place.replication_factor,
            min_insync_replicas: place.min_insync_replicas,
            unclean: place.unclean == UncleanElection::Enabled,
            lag: config.timings.replica_lag_time_max,
            acks: overrides.acks,
            changed: *overrides != Overrides::default(),
        }
    }

    fn branches(&self) -> Vec<BranchRow> {
        let (timeline, lang) = (self.store.timeline(), self.store.lang);
        let row = |(index, info): (usize, highwater_scenario::BranchInfo)| BranchRow {
            id: info.id,
            text: match &info.origin {
                None => Label::Original.text(lang).to_owned(),
                Some(origin) => {
                    let letter = letters(index);
                    let done = format_command(self.store.scenario(), &origin.command);
                    format!("{} — {done}", caption::branch(lang, &letter, origin.at))
                }
            },
            selected: info.id == timeline.selected(),
        };
        timeline.branches().into_iter().enumerate().map(row).collect()
    }

    /// A line of the scenario as it stands in its text, with its number.
    fn line(&self, number: u32) -> String {
        let text = self.store.text();
        let line = text.lines().nth(number.saturating_sub(1) as usize).unwrap_or_default();
        format!("{number}: {line}")
    }

    /// How the script ended, where that is not at its end.
    fn unfinished(&self) -> Option<String> {
        let (end, lang) = (self.store.timeline().script_end(), self.store.lang);
        let told = || changed::end(end, lang, |line, _| self.line(line)).say(lang);
        (*end != ScriptEnd::Finished).then(told).or_else(|| self.store.outcome_change())
    }

    /// The page about this run on a real cluster, if one has played it: the library's text under these settings.
    fn recording(&self) -> String {
        let generation = self.store.config().generation;
        let others = Overrides { generation: None, ..*self.store.overrides() };
        let is_as_played = others == Overrides::default();
        match &self.store.source {
            Source::Library(slug) if is_as_played => format!("played/{slug}.{generation}.html"),
            _ => String::new(),
        }
    }

    fn run(&self) -> Run {
        let timeline = self.store.timeline();
        let slug = match &self.store.source {
            Source::Library(slug) => slug.clone(),
            Source::FreePlay => FREE_PLAY.to_owned(),
            Source::OwnText => self.store.scenario().slug.to_string(),
        };
        let failed =
            |expectation: &&Expectation| matches!(expectation.held, Held::No | Held::NotReached);
        let unmet = timeline.expectations().iter().filter(failed);
        Run {
            slug,
            generation: self.store.config().generation.name(),
            digest: timeline.last().events_digest(),
            unmet: unmet.map(|expectation| self.line(expectation.line)).collect(),
        }
    }
}

/// What a reader can move along, where not every record is shown by itself.
fn axis(shown: &Shown) -> Option<Axis> {
    let pan = shown.scene.pan;
    let close = shown.layout.window.close().last().map(|piece| piece.span.from);
    shown.layout.map.map(|place| Axis {
        all: shown.scene.span,
        from: pan.or(close).unwrap_or(shown.scene.span.from),
        is_chosen: pan.is_some(),
        place,
    })
}

/// The letter of a branch: B is the first that was made.
fn letters(index: usize) -> String {
    let letter = (b'A' + (index % 26) as u8) as char;
    if index < 26 { letter.to_string() } else { format!("{letter}{}", index / 26) }
}

/// Where a menu stands: beside the label of its broker, inside the picture.
fn menu_place(layout: &Layout, id: u8) -> (i32, i32) {
    const MENU_WIDTH: i32 = 244;
    let top = layout.broker(id).map_or(0, |broker| broker.y);
    // Over the messages rather than over names and logs, as far as there is room.
    let x = (layout.gutter.x - 40).min(layout.width - MENU_WIDTH).max(4);
    match layout.size {
        Size::Small => (x, top + 30),
        Size::Medium | Size::Large => (x, top + 16),
    }
}

/// What a link says that was not taken as it stands, each part with what stands in its place.
fn broken_link(lang: Lang, notes: &[Note]) -> String {
    let mut parts = String::new();
    for note in notes {
        if !parts.is_empty() {
            parts.push_str(", ");
        }
        match note {
            Note::Damaged => parts.push_str(Label::LinkDamaged.text(lang)),
            Note::Instead(part, instead) => {
                parts.push_str(part);
                parts.push_str(" → ");
                let left_out = Label::LeftOut.text(lang);
                parts.push_str(if instead.is_empty() { left_out } else { instead });
            }
        }
    }
    caption::broken_link(lang, &parts)
}
