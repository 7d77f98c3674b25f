//! Between the page and the program that answers: a run, and questions about it.
//!
//! The page makes a run known once and then asks about it. A scenario, settings, deeds and questions are
//! carried as the texts that they are in links and on a command line.

use std::rc::Rc;

use highwater_phrase::Lang;
use serde::{Deserialize, Serialize};

use crate::{Parts, Unreadable, by_name, cut, reason, refusal, wanted};

/// A request to the answers worker.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Request {
    /// Replays a run, which replaces the previous one.
    Run {
        /// The language of the answers.
        #[serde(with = "by_name")]
        lang: Lang,
        /// The user's settings.
        settings: String,
        /// The user's actions.
        actions: String,
        /// The fingerprint that the replayed run must have.
        fingerprint: u64,
        /// The scenario's text.
        scenario: String,
    },
    /// Answers a question about the run.
    Ask {
        /// The position on the timeline.
        position: usize,
        /// The question.
        question: String,
    },
    /// Reports how the run differs from the one with other settings.
    Changed {
        /// The other settings.
        from: String,
    },
    /// Reports the errors in a scenario.
    Check {
        /// The language of the answer.
        #[serde(with = "by_name")]
        lang: Lang,
        /// The scenario's text.
        scenario: String,
    },
}

impl Request {
    /// The language whose catalog must be installed before the request is handled.
    #[must_use]
    pub fn lang(&self) -> Option<Lang> {
        match self {
            Request::Run { lang, .. } | Request::Check { lang, .. } => Some(*lang),
            Request::Ask { .. } | Request::Changed { .. } => None,
        }
    }
}

impl From<ToAnswers<'_>> for Request {
    fn from(message: ToAnswers<'_>) -> Request {
        match message {
            ToAnswers::Run { lang, settings, deeds, fingerprint, scenario } => Request::Run {
                lang,
                settings: settings.into(),
                actions: deeds.into(),
                fingerprint,
                scenario: scenario.into(),
            },
            ToAnswers::Ask { position, question } => {
                Request::Ask { position, question: question.into() }
            }
            ToAnswers::Changed { from } => Request::Changed { from: from.into() },
            ToAnswers::Check { lang, scenario } => {
                Request::Check { lang, scenario: scenario.into() }
            }
        }
    }
}

/// A [`Request`] that borrows its texts. New kinds of request go into [`Request`] only.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ToAnswers<'a> {
    /// To make a run, in the place of the last one.
    Run {
        /// The language of the answers.
        lang: Lang,
        /// The reader's settings.
        settings: &'a str,
        /// What the reader did.
        deeds: &'a str,
        /// The fingerprint of the run that the page shows: about another one nothing is to be answered.
        fingerprint: u64,
        /// The scenario.
        scenario: &'a str,
    },
    /// To answer a question about the run.
    Ask {
        /// The position at which it is asked.
        position: usize,
        /// The question.
        question: &'a str,
    },
    /// To tell what came out differently than under other settings.
    Changed {
        /// The other settings.
        from: &'a str,
    },
    /// To tell what is wrong with a scenario.
    Check {
        /// The language of the answer.
        lang: Lang,
        /// The scenario.
        scenario: &'a str,
    },
}

/// What the program says.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum FromAnswers {
    /// The run is made.
    Ready,
    /// An answer.
    Answered(Answered),
}

/// An answer, as far as the page has to know it.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Answered {
    /// Brokers that a single fault would make lose a record.
    pub endangered: Vec<u8>,
    /// Positions between which some single fault would lose a record.
    pub windows: Vec<(usize, usize)>,
    /// What is said, as HTML.
    pub html: Rc<str>,
}

impl ToAnswers<'_> {
    /// The message as text.
    #[must_use]
    #[deprecated(note = "use the serde types")]
    pub fn write(&self) -> String {
        match self {
            ToAnswers::Run { lang, settings, deeds, fingerprint, scenario } => {
                format!("run {}\n{settings}\n{deeds}\n{fingerprint}\n{scenario}", lang.tag())
            }
            ToAnswers::Ask { position, question } => format!("ask {position} {question}"),
            ToAnswers::Changed { from } => format!("changed {from}"),
            ToAnswers::Check { lang, scenario } => format!("check {}\n{scenario}", lang.tag()),
        }
    }

    /// Reads a message.
    ///
    /// # Errors
    /// What is wanted in the place of the first word or value that is none.
    #[deprecated(note = "use the serde types")]
    pub fn read(text: &str) -> Result<ToAnswers<'_>, Unreadable> {
        let (word, rest) = cut(text, b' ');
        let (tag, body) = cut(rest, b'\n');
        let lang = || wanted(Lang::by_tag(tag), "a language", tag);
        Ok(match word {
            "run" => {
                let (settings, body) = cut(body, b'\n');
                let (deeds, body) = cut(body, b'\n');
                let (number, scenario) = cut(body, b'\n');
                let fingerprint = wanted(number.parse().ok(), "a fingerprint", number)?;
                ToAnswers::Run { lang: lang()?, settings, deeds, fingerprint, scenario }
            }
            "ask" => {
                let (position, question) = cut(rest, b' ');
                let position = wanted(position.parse().ok(), "a position", position)?;
                ToAnswers::Ask { position, question }
            }
            "changed" => ToAnswers::Changed { from: rest },
            "check" => ToAnswers::Check { lang: lang()?, scenario: body },
            _ => wanted(None, "run, ask, changed or check", text)?,
        })
    }

    /// The language that a message brings, whose words are needed from now on.
    #[must_use]
    pub fn lang(&self) -> Option<Lang> {
        match self {
            ToAnswers::Run { lang, .. } | ToAnswers::Check { lang, .. } => Some(*lang),
            ToAnswers::Ask { .. } | ToAnswers::Changed { .. } => None,
        }
    }
}

impl FromAnswers {
    /// A reply as text; an error is the reason why there is none.
    #[must_use]
    #[deprecated(note = "use the serde types")]
    pub fn write(reply: &Result<FromAnswers, String>) -> String {
        match reply {
            Ok(FromAnswers::Ready) => "ready".to_owned(),
            Ok(FromAnswers::Answered(Answered { endangered, windows, html })) => {
                let endangered: String = endangered.iter().map(|id| format!("{id} ")).collect();
                let windows = windows.iter().map(|(from, to)| format!("{from}-{to} "));
                format!("answer\n{endangered}\n{}\n{html}", windows.collect::<String>())
            }
            Err(reason) => refusal(reason),
        }
    }

    /// Reads a reply.
    ///
    /// # Errors
    /// The reason why there is none; of a text that is no reply, the text.
    #[deprecated(note = "use the serde types")]
    pub fn read(text: &str) -> Result<FromAnswers, String> {
        let reply = match cut(text, b'\n') {
            ("ready", "") => Some(FromAnswers::Ready),
            ("answer", rest) => Answered::read(rest).map(FromAnswers::Answered),
            _ => None,
        };
        reply.ok_or_else(|| reason(text))
    }
}

impl Answered {
    fn read(text: &str) -> Option<Answered> {
        let (endangered, rest) = cut(text, b'\n');
        let (windows, html) = cut(rest, b'\n');
        let mut answered = Answered { html: html.into(), ..Answered::default() };
        for id in (Parts { rest: endangered, at: b' ' }) {
            answered.endangered.push(id.parse().ok()?);
        }
        for window in (Parts { rest: windows, at: b' ' }) {
            let (from, to) = cut(window, b'-');
            answered.windows.push((from.parse().ok()?, to.parse().ok()?));
        }
        Some(answered)
    }
}

/// The prefix of a question about the target of a pair.
#[doc(hidden)]
pub const ABOUT_TARGET: &str = "target ";

/// The question why an event happened, which the page and the answers ask most.
#[must_use]
pub fn why_event(event: u32) -> String {
    format!("{WHY_EVENT}{event}")
}

/// Which event such a question is about, if it is one.
#[must_use]
pub fn event_asked(question: &str) -> Option<&str> {
    question.strip_prefix(WHY_EVENT)
}

const WHY_EVENT: &str = "why event ";
