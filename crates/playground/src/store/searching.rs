//! The search for the least that must go wrong: what is asked, and playing what was found.

use std::rc::Rc;

use highwater_explorer::kafka::Forbidden;
use highwater_explorer::map::MapBounds;
use highwater_messages::Locale;
use highwater_protocol::KafkaVersion;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::node_ids::NodeIds;
use highwater_queries::SearchButton;
use highwater_queries::explorer::{Finding, Search};
use highwater_queries::found::{with_captions, with_healed_links};
use highwater_queries::searching::{FAULTS_MAX, SearchStage, Searching, Under, step_caption};
use highwater_scenario::Settings;
use highwater_scenario::failures::HEALTHY;
use highwater_scenario::renumber::first_partition_ids;
use highwater_scenario::settings::Setting;
use highwater_storyboard::runs::Drawn;

use super::Store;
use crate::intent::{Panel, SearchIntent};

impl Store {
    pub(super) fn apply_to_search(&mut self, intent: SearchIntent) {
        match intent {
            SearchIntent::Start | SearchIntent::Worst if self.runs.now.pair().is_some() => {
                self.notice = Some(super::Notice::MirrorNotCovered)
            }
            SearchIntent::Start | SearchIntent::Worst
                if self.runs.now.last().config().has_tiered_topics() =>
            {
                self.notice = Some(super::Notice::TiersNotCovered)
            }
            SearchIntent::Question(index) => {
                let Some(question) = Forbidden::ALL.get(index).copied() else { return };
                let under = Under::Settings;
                self.searching =
                    Searching { question, under, stage: SearchStage::Idle, ..self.searching };
            }
            SearchIntent::Faults(faults) if faults <= FAULTS_MAX => {
                let under = Under::Settings;
                self.searching =
                    Searching { faults, under, stage: SearchStage::Idle, ..self.searching };
            }
            SearchIntent::Faults(_) => {}
            SearchIntent::Start => {
                self.begin(Searching {
                    under: Under::Settings,
                    stage: SearchStage::Idle,
                    ..self.searching
                });
            }
            SearchIntent::Worst => {
                self.begin(Searching { faults: FAULTS_MAX, ..Searching::default() });
                self.plays_finding = true;
            }
            SearchIntent::Cancel => {
                (self.searching.stage, self.plays_finding) = (SearchStage::Idle, false)
            }
            SearchIntent::Play => self.play_found(),
        }
    }

    /// Takes a reply of the explorer, which came so many ms after the start.
    pub fn hear_search(
        &mut self,
        reply: Result<highwater_queries::explorer::FromExplorer, String>,
        ms: u64,
    ) {
        self.searching.hear(reply, ms);
        if !self.searching.is_working() && std::mem::take(&mut self.plays_finding) {
            self.play_found();
        }
    }

    fn begin(&mut self, searching: Searching) {
        self.plays_finding = false;
        self.panel = Some(Panel::Breaking);
        self.searching = Searching { stage: SearchStage::Working(Default::default()), ..searching };
    }

    /// Searches for what a button of the map or the lab says; a cell's settings take the place of the
    /// present ones.
    pub(super) fn search_for(&mut self, button: &str) {
        let (measure, settings) = match SearchButton::read(button) {
            Some(SearchButton::Cell { measure, settings }) => (measure, settings),
            Some(SearchButton::Guard { guard, is_on }) => {
                let under = Under::Guard(guard, is_on);
                return self.begin(Searching { under, ..Searching::default() });
            }
            None => return,
        };
        let Ok(overrides) = Settings::read(settings) else { return };
        let brokers = self.config().brokers.len() as u8;
        let overrides = overrides
            .with_brokers(overrides.replication_factor().map(|factor| factor.max(brokers)));
        if overrides.generation().is_some() {
            self.rerun(overrides, Setting::Generation, Drawn::Always);
        }
        let under = Under::Measure(measure);
        let faults = MapBounds::DEFAULT.faults;
        self.begin(Searching { faults, under, ..Searching::default() });
    }

    /// What the explorer is to search for.
    #[must_use]
    pub fn search(&self) -> Search {
        let acks = self.choices.scenario.effective_settings(&self.choices.settings).acks();
        let settings = match self.kafka().supports_unclean_setting() {
            true => self.choices.settings,
            false => self.choices.settings.with_unclean(Some(UncleanElection::Disabled)),
        };
        self.searching.search(&settings.config(&self.choices.scenario), acks)
    }

    /// The version that the user searches for, also while a finding is played.
    pub fn searched_kafka(&self) -> KafkaVersion {
        self.choices
            .own_settings
            .filter(|_| self.kafka().release().is_none())
            .map_or_else(|| self.kafka(), |it| it.kafka(&self.choices.scenario))
    }

    /// The ids of the replicas that the explorer numbers from 0.
    pub fn searched_ids(&self) -> NodeIds {
        first_partition_ids(&self.choices.scenario, &self.choices.settings)
    }

    /// Whether a finding is played, and the user has not acted in it.
    #[must_use]
    pub fn is_finding(&self) -> bool {
        self.choices.is_finding && self.runs.now.user_actions().is_empty()
    }

    /// Leaves a finding before a setting changes. Its script cuts links to hold fetches back, which would count as an
    /// outage under other settings. [`Store::search_again`] finds the script for those.
    pub(super) fn leave_finding(&mut self) {
        if self.choices.is_finding {
            self.open_failure(&HEALTHY.into(), self.dial_settings(), None);
            self.plays_finding = true;
        }
    }

    pub(super) fn search_again(&mut self) {
        self.apply_to_search(SearchIntent::Start);
        self.plays_finding = true;
    }

    /// An answer holds for the settings it was asked under.
    pub(super) fn forget_search(&mut self) {
        self.searching.stage = SearchStage::Idle;
    }

    /// Plays the schedule that was found, as a text of the reader's own; what was found stays.
    fn play_found(&mut self) {
        let SearchStage::Ended(Finding::Violated { steps, scenario: Some(text) }) =
            &self.searching.stage
        else {
            return;
        };
        let ids = self.searched_ids();
        let caption = |index, locale: &Locale| step_caption(steps, index, locale);
        let question = self.searching.asked().name();
        let text = with_captions(text, question, (&[self.lang], &ids), caption);
        if let Some(text) = text.as_deref().and_then(with_healed_links) {
            let searching = std::mem::take(&mut self.searching);
            let has_others = self.searched_kafka().release().is_some() || self.is_watching();
            let from = has_others.then(|| self.dial_settings());
            self.show_text(Rc::from(text));
            (self.searching, self.choices.own_settings) = (searching, from);
            // The script cuts links to hold fetches back. That is not part of the failure.
            self.choices.is_finding = !self.options.detailed;
            self.derive();
            let shows_cuts = self.options.detailed && self.derived.subject.has_broker_cuts();
            self.notice = shows_cuts.then_some(super::Notice::Finding);
            self.play();
        }
    }
}
