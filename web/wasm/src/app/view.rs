//! The layout of the page, and how often each part of it is drawn.

use std::rc::Rc;

use highwater_messages::{moments, result};
use yew::prelude::*;

use super::App;
use crate::components::{
    About, Actions, Answer, ChallengeBanner, Compare, Counters, Definition, Dials, Explorer,
    FailureTable, Failures, Header, InForce, MoreSettings, Narration, NextStep, Notices, OpenFull,
    OpenMenu, Operate, Outcome, PairBar, Placement, Questions, Quiz, ResultLines, Runs, Score,
    Script, SettingsGrid, StressTest, Summary, Tabs, Tools, Transport, Ui, Verdict, Why, has_title,
};
use crate::intent::Panel;
use crate::store::{Slot, Which};

/// Counters that say when a component has to be drawn again.
#[derive(Default)]
pub(super) struct Revisions {
    /// Counts everything but playback.
    run: u64,
    /// Also counts each new position.
    position: u64,
}

/// What playback can change.
#[derive(Clone, Copy)]
pub(super) struct Progress {
    run: u64,
    playing: bool,
    positions: [usize; 2],
    moment: Option<usize>,
    /// Stacked pictures have their own heights, whatever the room.
    pub(super) is_stacked: bool,
}

impl Revisions {
    /// Counts an update, and returns whether it was more than playback.
    pub(super) fn advance(&mut self, is_frame: bool, before: Progress, after: Progress) -> bool {
        let is_new = !is_frame || (before.run, before.playing) != (after.run, after.playing);
        self.run += u64::from(is_new);
        self.position += u64::from(
            is_new || (before.positions, before.moment) != (after.positions, after.moment),
        );
        is_new
    }
}

impl App {
    pub(super) fn progress(&self) -> Progress {
        let store = self.store.borrow();
        Progress {
            run: store.run(),
            playing: store.is_playing(),
            moment: store.moment_index(),
            is_stacked: store.stage().is_stacked(),
            positions: [Which::Before, Which::Now].map(|it| store.shown(it).1),
        }
    }

    fn ui(&self, revision: u64) -> Ui {
        Ui {
            lang: self.store.borrow().lang,
            on: self.on.clone(),
            store: Rc::clone(&self.store),
            revision,
        }
    }

    pub(super) fn page(&self) -> Html {
        let store = self.store.borrow();
        let (run, moment) = (|| self.ui(self.revisions.run), || self.ui(self.revisions.position));
        let (embed, detailed) = (store.options.embed, store.options.detailed);
        let has_result = store.result().is_some();
        let shows_cause = store.shown_cause().is_some();
        let (is_calm, is_single) = (store.is_calm(), store.before_run().is_none());
        let has_question = store.shows_own_cluster() && !store.has_drawer();
        // The order of the document is that of the screen.
        let has_settings_first = store.has_drawer() || has_title(&store);
        let last = store.timeline().last();
        let has_counters = is_calm && is_single && store.timeline().is_live();
        let has_score =
            !is_calm || !has_result && (last.has_sizes() || last.groups().next().is_some());
        let dials = html! { <Dials ui={run()} in_force={InForce::of(&store)} /> };
        let class = classes!(
            "page",
            has_result.then_some("has-result"),
            store.stage().has_two.then_some("two-runs"),
            store.stage().is_stacked().then_some("stacked"),
            store.is_fitted().then_some("fitted"),
            store.is_calm().then_some("calm"),
            (!store.has_drawer()).then_some("no-drawer"),
            (!store.stage().has_details && !store.has_placement()).then_some("plain"),
            embed.then_some("compact"),
            detailed.then_some("detailed"),
        );
        html! {
            <div {class} onkeydown={&self.onkeydown}>
                if embed { <OpenFull ..run() /> } else { <Header ..run() /> }
                <main>
                    if has_question {
                        <h1 class="headline" data-testid="question">{ moments::question(store.lang) }</h1>
                        <h2 class="out-of-sight" data-testid="title">{ store.title() }</h2>
                    } else {
                        <h1 class={if has_settings_first { "out-of-sight" } else { "headline" }} data-testid="title">{ store.title() }</h1>
                    }
                    <div class="out-of-sight" aria-live="polite" data-testid="live">{ &self.live.0 }</div>
                    if has_settings_first { { dials.clone() } }
                    <div class="figure tile" data-testid="figure">
                        <ChallengeBanner ..moment() />
                        if !embed && !is_calm { <Failures ..run() /> }
                        <PairBar ..moment() />
                        <Placement ..moment() />
                        if shows_cause { <Why ..run() /> }
                        <div class="stage-frame" hidden={shows_cause} ref={&self.stage} ~style={format!("--least:{}", store.least_height())}>
                            <div class="ruler" aria-hidden="true" />
                            <Runs ui={moment()} micros={store.micros()} />
                        </div>
                        <div class="narration">
                            <div class="story">
                                <div class="say" tabindex={embed.then_some("0")}>
                                    if is_single { <Narration ..moment() /> }
                                    <ResultLines ..run() />
                                    if !store.is_held() { <Quiz ..moment() /> }
                                    <Notices ..run() />
                                </div>
                                if has_counters { <Counters ..moment() /> }
                            </div>
                            <div class="controls">
                                <NextStep ..moment() />
                                <Transport ..moment() />
                            </div>
                        </div>
                        <OpenMenu ..run() />
                        if !embed && !is_calm { <Tools ..run() /> }
                        <Definition ..run() />
                    </div>
                    if !has_settings_first { { dials } }
                    if has_score { <Score ..moment() /> }
                    if is_calm {
                        <div class="further">
                            <Failures ..run() />
                            <Summary ..run() />
                            if !embed {
                                <a data-testid="my-application" href={format!("before.html?lang={}#application", store.lang.tag())}>{ result::my_application(store.lang) }</a>
                            }
                        </div>
                        if store.has_tools() { <Tools ..run() /> }
                    }
                    { self.drawer() }
                </main>
            </div>
        }
    }

    /// Panels with an answer stay in the document, so that it is still there when they open again.
    fn drawer(&self) -> Html {
        let store = self.store.borrow();
        let run = || self.ui(self.revisions.run);
        let closed = |panel| store.panel != Some(panel);
        let verdict =
            if closed(Panel::Settings) { run() } else { self.ui(self.revisions.position) };
        html! {
            <div class="drawer tile" id="drawer" hidden={!store.has_drawer() || store.options.embed && store.inquiry.question.is_none()}>
                if store.has_drawer() && !store.options.embed { <Tabs ..run() /> }
                <div class="panel">
                    if store.panel.is_none() && store.has_drawer() && !store.options.embed { <FailureTable ..run() /> }
                    if !closed(Panel::Comparing) && store.inquiry.question.is_none() { <Compare ..run() /> }
                    if !closed(Panel::Grid) { <SettingsGrid ..run() /> }
                    if !closed(Panel::Stress) { <StressTest ..run() /> }
                    if !closed(Panel::Operations) { <Operate ..self.ui(self.revisions.position) /> }
                    if store.has_drawer() {
                        <div hidden={closed(Panel::Settings)}>
                            <MoreSettings ..run() />
                            <Outcome ..run() />
                            <Verdict ..verdict />
                        </div>
                        <div hidden={closed(Panel::Answers) || store.options.embed}><Questions ..run() /></div>
                        <div hidden={closed(Panel::Breaking)}><Explorer ..run() /><Actions ..run() /></div>
                    }
                    <div hidden={closed(Panel::Answers) && closed(Panel::Comparing)}>
                        <Answer ui={run()} slot={self.place(Slot::Question)} />
                    </div>
                    <div hidden={closed(Panel::Scenario)}>
                        <Script ui={run()} slot={self.place(Slot::Mistakes)} />
                        if store.has_drawer() { <About ..run() /> }
                    </div>
                </div>
            </div>
        }
    }
}
