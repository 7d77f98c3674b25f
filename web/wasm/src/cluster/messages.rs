//! The messages between before.html and its worker.

use highwater_application::{Choice, FileAccount, Finding, Refusal};
use highwater_cluster_check::cluster::{Options, Progress, Report, Risk};
use highwater_input::normalize;
use highwater_input::stream::{BLOCK_BYTES, Source, Visit};
use highwater_messages::Lang;
use highwater_queries::by_name;
use js_sys::JsString;
use serde::{Deserialize, Serialize};

/// A file or a large paste.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Attachment {
    /// Its name in errors.
    pub name: String,
    /// When it was last changed, in milliseconds since 1970.
    pub modified: f64,
    /// The size of the file in bytes.
    pub size: usize,
    /// Its content.
    #[serde(with = "serde_wasm_bindgen::preserve")]
    pub text: JsString,
}

impl Attachment {
    /// Whether both come from the same file. The logs of two brokers can have the same name.
    pub(super) fn is_same_file(&self, other: &Attachment) -> bool {
        let identity = |it: &Attachment| (it.name.clone(), it.size, it.modified.to_bits());
        identity(self) == identity(other)
    }
}

impl Source for Attachment {
    fn size(&self) -> usize {
        self.size
    }

    fn for_each_chunk(&self, visit: Visit<'_>) -> std::io::Result<()> {
        let (mut start, length) = (0, self.text.length());
        while start < length {
            let line_feed = self.text.index_of("\n", start as i32 + BLOCK_BYTES as i32);
            let end = u32::try_from(line_feed).map_or(length, |at| at + 1);
            if visit(&normalize(&String::from(self.text.slice(start, end)))).is_break() {
                break;
            }
            start = end;
        }
        Ok(())
    }

    fn saved_text(&self) -> Option<String> {
        Some(String::from(&self.text))
    }
}

impl PartialEq for Attachment {
    fn eq(&self, other: &Attachment) -> bool {
        js_sys::Object::is(&self.text, &other.text) && self.is_same_file(other)
    }
}

/// Everything that an answer depends on.
#[derive(Serialize, Deserialize)]
pub struct Check {
    /// The language of the answer.
    #[serde(with = "by_name")]
    pub lang: Lang,
    /// The content of the text area.
    pub text: String,
    /// Further input.
    pub attachments: Vec<Attachment>,
    /// The rest of the form.
    pub options: Options,
    /// What applies if the input has an application's configuration.
    pub application: ApplicationOptions,
    /// The address of the page's folder, for the links in Markdown.
    pub site: String,
}

/// The controls of the answer for an application.
#[derive(Clone, PartialEq, Default, Serialize, Deserialize)]
pub struct ApplicationOptions {
    /// The topic's replication factor and minimum, once a slider has been moved.
    pub sliders: Option<[u8; 2]>,
    /// The values of questions and switches.
    pub values: Vec<(String, String)>,
}

/// The answer for an application.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct ApplicationAnswer {
    /// Whether it can lose a record, and then what that depends on.
    pub sentences: Vec<String>,
    /// The worst thing that can happen.
    pub risk: Risk,
    /// The rows, the change and the settings, as HTML.
    pub html: String,
    /// The values of the sliders, unless the input describes the topic.
    pub sliders: Option<[u8; 2]>,
    /// What the files leave open.
    pub questions: Vec<Choice>,
    /// What is assumed.
    pub switches: Vec<Choice>,
}

/// From the page to the worker.
#[derive(Serialize, Deserialize)]
pub enum Request {
    /// Loads the catalog and checks an example, since browsers compile a function only when it first runs.
    WarmUp(#[serde(with = "by_name")] Lang),
    /// Analyzes an input.
    Check(Box<Check>),
    /// Shows the whole of a list in the latest answer.
    Expand(String),
}

/// From the worker to the page.
#[derive(Serialize, Deserialize)]
pub enum Response {
    /// The warm-up has ended.
    Ready,
    /// The check goes on.
    Progress(Progress),
    /// The check has ended.
    Checked(Box<Answer>),
    /// The latest answer, with a longer list.
    Expanded(Box<Documents>),
}

/// The result of a check.
#[derive(Serialize, Deserialize)]
pub struct Answer {
    /// The report, if the input has topics, without the partitions of its findings.
    pub report: Option<Report>,
    /// Its text.
    pub documents: Documents,
}

/// The text of an answer.
#[derive(Default, Serialize, Deserialize)]
pub struct Documents {
    /// The sections of the report, as HTML.
    pub report: Option<String>,
    /// What checkpoints, Compose files and consumer groups say, as HTML.
    pub explanation: Option<String>,
    /// The address of a scenario that shows the headline's finding.
    pub run: Option<String>,
    /// The answer for an application's configuration.
    pub application: Option<Result<ApplicationAnswer, Refusal>>,
    /// Whether an input is about a cluster.
    pub has_cluster: bool,
    /// The error of the cluster's part.
    pub error: Option<InputError>,
    /// The main result of each part, the worst first.
    pub findings: Vec<Finding>,
    /// What became of each input.
    pub files: Vec<FileAccount>,
    /// The verdict, the checks and the worst findings, for a ticket or a chat.
    pub markdown: String,
}

/// An error in a field of the form.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct InputError {
    /// The id of the field.
    pub field: String,
    /// What is wrong, and where.
    pub message: String,
}

impl InputError {
    /// An error in the field with this id.
    #[must_use]
    pub fn new(field: &str, message: String) -> InputError {
        InputError { field: field.to_owned(), message }
    }
}
