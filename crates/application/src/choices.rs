//! What the files can't say: the switches for the application's code, and the questions about open values.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;

use serde::{Deserialize, Serialize};

use crate::Options;
use crate::settings::Side;

/// The name of the active profiles.
pub const PROFILE: &str = "spring.profiles.active";
/// The name of the release of the Java clients.
pub const CLIENT_VERSION: &str = "client-version";
/// The name of the topic, where several are described.
pub const TOPIC: &str = "topic";
/// With `true`, the application has a producer even if the files have no setting of one.
pub const WITH_PRODUCER: &str = "with-producer";
/// The same for a consumer.
pub const WITH_CONSUMER: &str = "with-consumer";

/// The name of the files that take precedence where nothing shows their order. Commas separate them, and the first one wins.
pub const PREFER: &str = "prefer";
/// The value for a file, a variable or a key that has no effect on the clients.
pub const IGNORED: &str = "ignored";
/// The value for a file or a variable that the application gets, although nothing shows that.
pub(crate) const USED: &str = "used";

/// Something that only the application's code decides.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Switch {
    pub name: &'static str,
    pub values: &'static [&'static str],
    pub(crate) side: Side,
}

/// What the code does if a write fails.
pub(crate) const SEND_ERROR: Switch =
    Switch { name: "send-error", values: &["handle", "ignore", "resend"], side: Side::Producer };
/// When a record is processed.
pub(crate) const PROCESSING: Switch = Switch {
    name: "processing",
    values: &["inline", "workers", "other-thread", "after-commit"],
    side: Side::Consumer,
};
/// What becomes of a record that can't be processed.
pub(crate) const FAILED_RECORD: Switch = Switch {
    name: "failed-record",
    values: &["skip", "dead-letter", "stop"],
    side: Side::Consumer,
};
/// What the code does with a record that it has processed before.
pub(crate) const REDELIVERY: Switch =
    Switch { name: "redelivery", values: &["process", "ignore"], side: Side::Consumer };

pub const SWITCHES: [Switch; 4] = [SEND_ERROR, PROCESSING, FAILED_RECORD, REDELIVERY];

/// A value that the files leave open.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Question {
    pub(crate) name: String,
    pub(crate) subject: Subject,
    pub(crate) values: Vec<String>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Subject {
    Profile,
    /// A placeholder in the value of this setting.
    Placeholder(&'static str),
    /// Which of several producers or consumers is meant.
    Client(Side),
    ClientVersion,
    Topic,
    /// Whether the application gets a file or a variable.
    Source,
    /// Which of several files takes precedence.
    Order,
}

/// Why the files give no application.
pub(crate) enum Stop {
    Question(Question),
    NoSettings,
    Error(String),
}

impl Question {
    pub(crate) fn stop(
        name: &str,
        subject: Subject,
        values: impl IntoIterator<Item = impl Into<String>>,
    ) -> Stop {
        let values = values.into_iter().map(Into::into).collect();
        Stop::Question(Question { name: name.to_owned(), subject, values })
    }
}

/// The user's values, and those that are tried for open questions.
#[derive(Clone, Default)]
pub(crate) struct Values {
    pub(crate) pairs: Vec<(String, String)>,
    /// The names whose value has been asked for, here or in a copy.
    asked: Rc<RefCell<BTreeSet<String>>>,
}

impl Values {
    pub(crate) fn new(options: &Options) -> Values {
        Values { pairs: [&options.typed[..], &options.values].concat(), asked: Rc::default() }
    }

    pub(crate) fn get(&self, name: &str) -> Option<&str> {
        let (_, value) = self.pairs.iter().rfind(|(known, _)| known == name)?;
        self.asked.borrow_mut().insert(name.to_owned());
        Some(value.trim()).filter(|value| !value.is_empty())
    }

    pub(crate) fn was_asked(&self, name: &str) -> bool {
        self.asked.borrow().contains(name)
    }

    pub(crate) fn ignores(&self, name: &str) -> bool {
        self.get(name) == Some(IGNORED)
    }

    pub(crate) fn with(&self, name: &str, value: &str) -> Values {
        let mut values = self.clone();
        values.pairs.push((name.to_owned(), value.to_owned()));
        values
    }
}

/// A switch or a question, for a form.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Choice {
    /// Its name in `Options::values`.
    pub name: String,
    pub label: String,
    /// Each value with its label.
    pub values: Vec<(String, String)>,
    /// `None` for a question without an answer.
    pub value: Option<String>,
}
