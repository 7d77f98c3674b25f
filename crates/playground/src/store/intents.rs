//! Passes each intent to the part of the store that handles it.

use highwater_engine::Node;
use highwater_scenario::PredictedValue;
use highwater_scenario::link::View;

use super::{Notice, Store};
use crate::intent::{Intent, Menu, Panel};
use crate::playback::Motion;

impl Store {
    /// Whether Escape has an effect.
    #[must_use]
    pub fn has_something_to_close(&self) -> bool {
        self.menu.is_some()
            || self.term.is_some()
            || self.inquiry.question.is_some()
            || self.view == View::Cause
    }

    /// Carries out an intent.
    pub fn apply(&mut self, intent: Intent) {
        let run = self.run;
        let is_tick = matches!(intent, Intent::Tick(_));
        let had_term = self
            .term
            .take_if(|_| !is_tick && !matches!(intent, Intent::Resize(..) | Intent::Visible(_)))
            .is_some();
        let names_result = matches!(
            intent,
            Intent::TableFailure(_) | Intent::ReferenceFailure(_) | Intent::WatchBoth(_)
        );
        match intent {
            Intent::CloseMenu if had_term => {}
            Intent::CloseMenu if self.menu.is_none() && self.inquiry.question.is_none() => {
                if self.view == View::Cause {
                    self.view = View::Result;
                }
            }
            // Fetching is not the store's work: what is asked for here comes back as `Brought`.
            Intent::OpenLibrary(_) | Intent::Address(_) | Intent::VisitLibrary(_) => {}
            Intent::NotFetched => self.notice = Some(Notice::NotFetched),
            Intent::Brought(..) | Intent::OpenFreePlay => self.open(intent),
            Intent::Set(setting, value) => self.keeping_menu(|store| store.set(setting, value)),
            Intent::ChangeCluster(change) => {
                self.keeping_menu(|store| store.change_cluster(change))
            }
            Intent::Adjust(action) => self.keeping_menu(|store| store.act(action)),
            Intent::Operate(partition) => {
                self.operated = partition;
                self.show_panel(Some(Panel::Operations));
            }
            Intent::OpenPartitions(partitions) => {
                self.opened = Some(partitions);
                self.update_least_height();
            }
            Intent::ToggleReplicas => {
                self.has_opened_replicas = !self.has_opened_replicas;
                self.update_least_height();
            }
            Intent::Challenge(id) => self.open_challenge(id),
            Intent::SetKafka(kafka) => self.set_kafka(kafka),
            Intent::ResetSettings => self.reset_settings(),
            Intent::TogglePlay
            | Intent::ToStart
            | Intent::ToEnd
            | Intent::Step(..)
            | Intent::Seek(_)
            | Intent::ToMoment(_)
            | Intent::SeekTime(_)
            | Intent::Tick(_) => self.move_in_time(intent),
            Intent::StepMode(mode) => self.mode = mode,
            Intent::Speed(speed) => self.speed = speed,
            Intent::SelectCluster(site) => self.select_cluster(site),
            Intent::ActOnPair(command) => self.act_on_pair(command),
            Intent::Act(act) => {
                self.has_tools = true;
                self.act(act);
            }
            Intent::CrashLeader => self.crash_leader(),
            Intent::RunOn => self.run_on(),
            Intent::ToggleTools => self.has_tools = !self.has_tools,
            Intent::Branch(branch) => {
                self.runs.now.select(branch);
                self.derive();
                self.go_to(self.position);
            }
            Intent::Undo => self.undo(),
            Intent::Redo => self.redo(),
            Intent::Ask(question) => self.ask(question.into()),
            Intent::AskWhy => self.ask_why(),
            Intent::AskNoMore => self.ask_no_more(),
            Intent::Show(panel) => self.show_panel(panel),
            Intent::Guess(outcome) => self.guess(outcome),
            Intent::GuessAt(value) => self.guesses.slider = Some(value),
            Intent::SkipGuess => self.skip_guess(),
            Intent::OpenMenu(Menu::Node(Node::Broker(broker))) if self.asks_for_leader() => {
                self.guess(PredictedValue::Leader(Some(broker)));
            }
            Intent::OpenMenu(menu) => {
                self.is_playing &= self.runs.now.is_live();
                self.menu = Some(menu);
            }
            Intent::CloseMenu if self.menu.is_none() => self.ask_no_more(),
            Intent::CloseMenu => self.menu = None,
            Intent::LookAt(offset) => self.pan = offset,
            Intent::Language(lang) => self.lang = lang,
            Intent::Resize(width, height) if width == self.size.0 => self.size.1 = height,
            Intent::Resize(width, height) => {
                self.size = (width, height);
                self.update_least_height();
            }
            Intent::Failure(name) => self.open_failure(&name.into(), self.chosen_settings(), None),
            Intent::TableFailure(id) => self.open_failure(&id, self.dial_settings(), None),
            Intent::ReferenceFailure(id) => self.edit_reference(&id),
            Intent::WatchBoth(id) => self.watch_both(&id),
            Intent::ClearerFailure(id) => {
                self.open_failure(&id, self.dial_settings(), self.dial_settings_before());
            }
            Intent::SliderReleased => self.show_change(),
            Intent::ToResult => self.show_result(),
            Intent::AskForPrevention => self.view = View::Remedy,
            Intent::Try(settings) => self.try_settings(settings),
            Intent::CompareWith(settings) => self.show_beside(settings),
            Intent::CloseBefore => self.close_before(),
            Intent::TakeStep(step) => self.take_step(step),
            Intent::TogglePin => self.toggle_pin(),
            Intent::Stress(change) => self.stress.change(change),
            Intent::Incident(number, at) => self.open_incident(number, at),
            Intent::Watch(settings) => self.watch(settings),
            Intent::StopWatching => self.stop_watching(),
            Intent::UseWatchedSettings => self.use_watched_settings(),
            Intent::SetDetail(detail) => {
                self.options.set_detail(detail);
                self.update_least_height();
            }
            Intent::ShowCause => self.show_cause(),
            Intent::AskForChain => self.ask_for_chain(),
            Intent::Define(term) => self.term = term,
            Intent::CloseDrawer => {
                self.ask_no_more();
                (self.panel, self.is_table_open) = (None, false);
            }
            Intent::AskWhyLost => self.ask_why_lost(),
            Intent::Visible(is_visible) => self.is_visible = is_visible,
            Intent::ReducedMotion(reduced) => {
                self.motion = if reduced { Motion::Reduced } else { Motion::Full };
            }
            Intent::Search(intent) => self.apply_to_search(intent),
            Intent::SearchFor(what) => self.search_for(&what),
            Intent::Share => self.pause(),
        }
        if names_result {
            self.skip_to_known_result();
        }
        if !is_tick || run != self.run {
            self.update_stress();
        }
    }
}
