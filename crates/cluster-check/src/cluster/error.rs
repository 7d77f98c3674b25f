//! Why an input or an option is rejected.

use highwater_cluster_input::Wanted;
use highwater_messages::{Lang, before as text, checks, copies};

use crate::Objection;

/// Why there is no answer.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Error {
    /// The description or the plan is invalid.
    Input(Objection),
    /// This is not a version of Kafka.
    Version(String),
    /// The version and ELR options contradict each other or the description.
    Contradiction,
    /// This part of the typed racks is invalid.
    Racks(String),
    /// An option names a broker that the description lacks.
    UnknownBroker(u32),
    /// This option has an invalid value.
    Option(String),
    /// The option with this name has something else than a size or a rate.
    Quantity { option: &'static str, found: String, example: &'static str },
    /// A write rate names a topic that the description lacks.
    UnknownTopic(String),
    /// An option names a node that neither the description nor the quorum has.
    UnknownNode(u32),
    /// The broker that is to be replaced is a separate controller.
    ReplacedController(u32),
    /// This is not a time with a zone.
    Time(String),
}

impl From<Objection> for Error {
    fn from(objection: Objection) -> Error {
        Error::Input(objection)
    }
}

impl Error {
    /// What is wrong, and where.
    #[must_use]
    pub fn say(&self, lang: Lang) -> String {
        match self {
            Error::Input(objection) => objection.say(lang),
            Error::Version(found) => text::invalid_version(lang, found),
            Error::Contradiction => text::contradiction(lang),
            Error::Racks(found) => text::invalid_racks(lang, found),
            Error::UnknownBroker(id) => text::unknown_broker(lang, id),
            Error::UnknownNode(id) => checks::unknown_node(lang, id),
            Error::ReplacedController(id) => checks::replaced_controller(lang, id),
            Error::Time(found) => text::invalid_time(lang, found),
            Error::Option(found) => text::invalid_option(lang, found),
            Error::Quantity { option, found, example } => {
                copies::invalid_quantity(lang, option, example, found)
            }
            Error::UnknownTopic(name) => copies::unknown_topic(lang, name),
        }
    }

    /// Whether the inputs together are too large.
    #[must_use]
    pub fn is_past_limit(&self) -> bool {
        matches!(self, Error::Input(Objection::Description(it)) if matches!(it.wanted, Wanted::Within(_)))
    }

    /// Whether the inputs have nothing that the readers know, and so nothing that is damaged.
    #[must_use]
    pub fn lacks_content(&self) -> bool {
        matches!(self, Error::Input(Objection::Description(it)) if matches!(it.wanted, Wanted::KnownContent | Wanted::KnownFormat))
    }

    pub(crate) fn locate(&mut self, texts: &[impl AsRef<str>]) -> Option<usize> {
        let Error::Input(Objection::Description(cause)) = self else { return None };
        let locate = |line: &mut usize| {
            texts.iter().enumerate().find_map(|(index, text)| {
                let lines = text.as_ref().split('\n').count();
                if *line <= lines || index + 1 == texts.len() {
                    return Some(index);
                }
                *line -= lines;
                None
            })
        };
        let input = locate(&mut cause.line);
        if let Wanted::SameState { earlier_line, is_in_earlier_input } = &mut cause.wanted {
            *is_in_earlier_input = locate(earlier_line) != input;
        }
        input
    }

    /// The input to correct: `description`, `plan`, `racks`, `kafka`, `brokers`, `options`, or the name of a size or a rate.
    #[must_use]
    pub fn field(&self) -> &'static str {
        match self {
            Error::Input(Objection::Plan(_) | Objection::NotDescribed(_)) => "plan",
            Error::Input(_) => "description",
            Error::Version(_) | Error::Contradiction => "kafka",
            Error::Racks(_) => "racks",
            Error::UnknownBroker(_) | Error::UnknownNode(_) | Error::ReplacedController(_) => {
                "brokers"
            }
            Error::Option(_) => "options",
            Error::Time(_) => "now",
            Error::Quantity { option, .. } => option,
            Error::UnknownTopic(_) => "write-rate",
        }
    }
}
