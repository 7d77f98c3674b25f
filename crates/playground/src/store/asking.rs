//! What the reader asks about the run, and what was answered.
//!
//! Here it is only decided which question and which answer stand; what they mean is the answers'.

use highwater_engine::mirror::Site;
use highwater_queries::answers::ABOUT_TARGET;
use std::rc::Rc;

use highwater_messages::Lang;
use highwater_queries::answers::{Answered, FromAnswers, Request};

use super::Store;
use crate::intent::Panel;

/// The question that puts several settings side by side.
pub const COMPARE: &str = "compare";

/// What is asked, and the last answer to it.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Inquiry {
    /// The question that stands.
    pub question: Option<Rc<str>>,
    /// The last answer; of the question before until there is another.
    pub answered: Option<Rc<Answered>>,
    /// Whether that is about another run than the one that is shown.
    pub is_old: bool,
    /// Whether there is no answer: the program could not be loaded, or nothing is there to be asked.
    pub has_failed: bool,
}

impl Inquiry {
    /// The brokers to shade.
    #[must_use]
    pub fn endangered(&self) -> &[u8] {
        self.current().map_or(&[], |answered| &answered.endangered)
    }

    /// The stretches of time to shade.
    #[must_use]
    pub fn windows(&self) -> &[(usize, usize)] {
        self.current().map_or(&[], |answered| &answered.windows)
    }

    /// The answer, if it is one about the run that is shown.
    #[must_use]
    pub fn current(&self) -> Option<&Answered> {
        self.answered.as_deref().filter(|_| !self.is_old)
    }
}

/// What is asked side by side; each has a place of its own on the page.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Slot {
    /// The reader's question.
    Question,
    /// What is wrong with the text of a link.
    Mistakes,
}

impl Slot {
    /// All, the most urgent first.
    pub const ALL: [Slot; 2] = [Slot::Mistakes, Slot::Question];
}

/// Something to be asked. While it stays the same the answer does, too.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Wanted {
    site: Site,
    /// What it is about.
    pub text: Rc<str>,
    /// The position at which it is asked.
    pub position: usize,
    /// The language of the answer.
    pub lang: Lang,
    /// The run it is about; 0 for none.
    pub run: u64,
}

impl Wanted {
    /// The message that asks it for a place.
    #[must_use]
    pub fn message(&self, slot: Slot) -> Request {
        let text = self.text.to_string();
        match slot {
            Slot::Question if self.site == Site::Target => {
                Request::Ask { position: self.position, question: format!("{ABOUT_TARGET}{text}") }
            }
            Slot::Question => Request::Ask { position: self.position, question: text },
            Slot::Mistakes => Request::Check { lang: self.lang, scenario: text },
        }
    }
}

impl Store {
    pub(super) fn ask(&mut self, question: Rc<str>) {
        self.menu = None;
        // A live run would scroll away from what was asked about.
        self.is_playing &= !self.runs.now.is_live();
        let compares = question.starts_with(COMPARE);
        self.panel = Some(if compares { Panel::Comparing } else { Panel::Answers });
        self.inquiry.question = Some(question);
        self.inquiry.has_failed = false;
    }

    pub(super) fn ask_why_lost(&mut self) {
        if let Some(pair) = self.runs.now.clusters_at(self.position).pair()
            && let Some(first) = pair.records().iter().find(|it| it.fate.is_missing())
        {
            return self
                .ask(format!("record {}", pair.source.ledger().record_name(first.record)).into());
        }
        let state = self.runs.now.state_at(self.position);
        let Some(batch) =
            state.lost_records().into_keys().next().map(|id| state.ledger().batch(id))
        else {
            return;
        };
        let metadata_lost = state
            .verdicts()
            .last()
            .filter(|_| state.is_forgotten(batch.partition))
            .map(|(event, _)| *event);
        let question = match batch.lost_in.or(metadata_lost) {
            Some(event) => highwater_assessment::why_event(event.0),
            None => format!("record {}", state.ledger().record_name(batch.first)),
        };
        self.ask(question.into());
    }

    pub(super) fn ask_no_more(&mut self) {
        self.inquiry = Inquiry::default();
        if self.panel == Some(Panel::Comparing) && self.options.detailed {
            self.panel = Some(Panel::Answers);
        }
    }

    /// Shows another panel. The detailed view has no room for two runs, so there Compare is an answer.
    pub(super) fn show_panel(&mut self, panel: Option<Panel>) {
        if [self.panel, panel].contains(&Some(Panel::Comparing)) {
            self.ask_no_more();
        }
        (self.panel, self.is_table_open) = (panel, true);
        match panel {
            Some(Panel::Comparing) if self.options.detailed => self.ask(COMPARE.into()),
            Some(Panel::Comparing) => self.start_comparing(),
            _ => {}
        }
    }

    /// What is to be asked for a place on the page, if anything is.
    #[must_use]
    pub fn wanted(&self, slot: Slot) -> Option<Wanted> {
        let (text, position, run) = match slot {
            Slot::Question => (self.inquiry.question.clone()?, self.position, self.run),
            Slot::Mistakes => (self.invalid_text.clone()?, 0, 0),
        };
        Some(Wanted { site: self.runs.now.shown(), text, position, lang: self.lang, run })
    }

    /// The message that makes the run known to the program that answers.
    #[must_use]
    pub fn run_message(&self) -> Request {
        Request::Run {
            lang: self.lang,
            settings: self.runs.now.settings().write(),
            actions: self.choices.scenario.format_user_actions(self.runs.now.user_actions()),
            fingerprint: self.runs.now.fingerprint(),
            scenario: self.choices.text.to_string(),
        }
    }

    /// Takes the reply to what was asked for a place about a run.
    pub fn hear_answer(&mut self, slot: Slot, run: u64, reply: Result<FromAnswers, String>) {
        let answered = match reply {
            Ok(FromAnswers::Answered(answered)) => Some(answered),
            Ok(FromAnswers::Ready) | Err(_) => None,
        };
        match (slot, answered) {
            (Slot::Question, _) if self.inquiry.question.is_none() => {}
            (Slot::Question, Some(answered)) => {
                self.inquiry.has_failed = false;
                self.inquiry.is_old = run != self.run;
                self.inquiry.answered = Some(Rc::new(answered));
            }
            (Slot::Question, None) => {
                self.inquiry.has_failed = true;
                if self.inquiry.is_old {
                    self.inquiry.answered = None;
                }
            }
            (Slot::Mistakes, Some(answered)) => self.mistakes_told = answered.html,
            // Without an answer what stands there says nothing, and nothing false.
            (Slot::Mistakes, None) => self.mistakes_told = Rc::from(""),
        }
    }

    /// What is to stand at a place of the page.
    #[must_use]
    pub fn told(&self, slot: Slot) -> Rc<str> {
        match slot {
            Slot::Question => match &self.inquiry.answered {
                Some(answered) => Rc::clone(&answered.html),
                None => Rc::from(""),
            },
            Slot::Mistakes if self.invalid_text.is_none() => Rc::from(""),
            Slot::Mistakes => Rc::clone(&self.mistakes_told),
        }
    }
}
