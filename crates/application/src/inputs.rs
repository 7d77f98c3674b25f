//! Decides who reads each input.

use std::ops::ControlFlow;
use std::sync::LazyLock;

use highwater_cluster_check::inputs::describes_cluster;
use highwater_input::{clean, is_log};
use regex_lite::Regex;

use crate::Input;
use crate::files::paste::{is_content, key_of};
use crate::files::{self, extension, file_name, has_only_variables, is_spring_key};
use crate::settings::side_of_key;

/// The largest configuration file.
pub(crate) const MAX_FILE_BYTES: usize = 1 << 20;
/// The largest log that is searched for the values of a client.
const MAX_LOG_BYTES: usize = 32 << 20;

/// The last line of an answer that the page has saved.
pub const ANSWER_MARK: &str = "<!-- An answer of Highwater -->";

const CODE_EXTENSIONS: &str = "c cc cjs clj cpp cs ex exs go gradle groovy h hcl java js jsx kt kts mjs php py rb rs scala swift tf tfvars ts tsx xml";

pub(crate) fn is_code(path: &str) -> bool {
    CODE_EXTENSIONS.split(' ').any(|it| it == extension(path))
}

/// What an input is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Kind {
    /// A file of Spring Boot, or the properties of a client.
    Configuration,
    /// A log with `ProducerConfig values:` or `ConsumerConfig values:`.
    ClientLog,
    /// Other YAML, properties or variables, which an application may load.
    Values,
    /// Anything that `highwater before` reads.
    Cluster,
    Code,
    Scenario,
    /// An answer that the page has saved.
    Answer,
    Unknown,
}

impl Kind {
    /// The kind of a text, or of the beginning of a large one.
    #[must_use]
    pub fn of(name: &str, text: &str) -> Kind {
        static OF_APPLICATION: LazyLock<Regex> = LazyLock::new(|| {
            Regex::new(&format!("^{}$", files::paste::FILE_NAME)).expect("a valid pattern")
        });
        let first = text.lines().find(|line| is_content(line)).unwrap_or_default();
        match extension(name) {
            _ if text.trim_end().ends_with(ANSWER_MARK) => Kind::Answer,
            _ if is_code(name) => Kind::Code,
            ending if ending == "hw" || first.starts_with("scenario ") => Kind::Scenario,
            _ if files::log::has_values(text) => Kind::ClientLog,
            _ if OF_APPLICATION.is_match(file_name(name)) => Kind::Configuration,
            ending => Kind::by_content(ending, name, &clean(text)),
        }
    }

    fn by_content(ending: &str, name: &str, text: &str) -> Kind {
        let lines = text.lines().filter(|line| is_content(line) && !line.contains("Partition"));
        let indent = |line: &str| line.len() - line.trim_start().len();
        let least = lines.clone().map(indent).min();
        // Below the first line of a paste, the lines of a copied block can be indented.
        let keys = lines.filter(|it| Some(indent(it)) == least || key_of(it) == "spring");
        let keys = keys.map(key_of);
        let is_of_client = |key| side_of_key(key).is_some() && key != "compression.type";
        let is_of_server =
            |key| ["broker.id", "node.id", "log.dirs", "services", "apiVersion"].contains(&key);
        let has_client_block = || {
            keys.clone().next() == Some("kafka")
                && text.lines().any(|it| ["producer:", "consumer:"].contains(&it.trim()))
        };
        let has_client = keys.clone().any(|key| is_spring_key(key) || is_of_client(key));
        let is_of_deployment = keys.clone().any(is_of_server);
        let has_values = ["yml", "yaml", "properties", "env"].contains(&ending);
        let is_prose = ["md", "sh", "html"].contains(&ending) && !has_only_variables(name, text);
        if !is_of_deployment && !is_prose && (has_client || name.is_empty() && has_client_block()) {
            Kind::Configuration
        } else if keys.clone().next() == Some("apiVersion") && !text.contains("strimzi") {
            Kind::Unknown
        } else if describes_cluster(text) || text.is_empty() && !has_values {
            Kind::Cluster
        } else if !is_of_deployment && (has_values || has_only_variables(name, text)) {
            Kind::Values
        } else {
            Kind::Unknown
        }
    }

    /// The command that reads such an input, without `highwater`.
    #[must_use]
    pub fn command(self) -> Option<&'static str> {
        match self {
            Kind::Configuration | Kind::ClientLog | Kind::Code => Some("app"),
            Kind::Cluster => Some("before"),
            Kind::Scenario => Some("run"),
            _ => None,
        }
    }
}

/// An input with its kind.
pub(crate) struct Given<'a> {
    pub(crate) input: Input<'a>,
    pub(crate) kind: Kind,
    /// The text of a small input or of a client's log, and otherwise its beginning.
    pub(crate) text: String,
    /// The lines of a configuration that are about the cluster, if it has any. Its other lines are empty there.
    pub(crate) of_cluster: Option<String>,
}

impl<'a> Given<'a> {
    /// The readers of a cluster report why an input can't be decoded, so they get such an input.
    pub(crate) fn new(input: Input<'a>) -> Given<'a> {
        let (mut text, is_small) = (String::new(), input.size() <= MAX_FILE_BYTES);
        let (mut is_searched, mut has_values) = (false, false);
        let result = input.read(&mut |chunk| {
            if text.is_empty() || is_small {
                text += chunk;
                is_searched =
                    is_small || input.size() <= MAX_LOG_BYTES && chunk.lines().any(is_log);
            }
            has_values =
                !is_small && input.size() <= MAX_LOG_BYTES && files::log::has_values(chunk);
            if is_searched && !has_values {
                ControlFlow::Continue(())
            } else {
                ControlFlow::Break(())
            }
        });
        if has_values {
            text = input.text().unwrap_or_default().into_owned();
        }
        let kind = match Kind::of(input.name(), &text) {
            _ if result.is_err() => Kind::Cluster,
            Kind::ClientLog if !is_small && !has_values => Kind::Cluster,
            Kind::Values if !is_small => Kind::Unknown,
            kind => kind,
        };
        let of_cluster = (kind == Kind::Configuration).then(|| files::paste::divide(&clean(&text)));
        Given { input, kind, text, of_cluster: of_cluster.flatten().map(|[_, rest]| rest) }
    }

    pub(crate) fn is_of_application(&self) -> bool {
        matches!(self.kind, Kind::Configuration | Kind::ClientLog)
    }

    pub(crate) fn is_small(&self) -> bool {
        self.input.size() <= MAX_FILE_BYTES
    }

    pub(crate) fn names_kafka(&self) -> bool {
        let text = [self.input.name(), &self.text].concat().to_ascii_lowercase();
        ["kafka", "producerconfig", "consumerconfig"].iter().any(|it| text.contains(it))
    }
}
