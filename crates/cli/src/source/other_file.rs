//! Recognizes a file that is meant for another command.

use highwater_application::Kind;
use highwater_scenario::block::line_of;

use super::shell_word;

/// A file shows what it is within so many bytes.
const SAMPLE_BYTES: usize = 64 << 10;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum OtherFile {
    /// Anything that `before` reads.
    Cluster,
    /// Anything that `app` reads.
    Application,
    /// Properties that only say how to connect.
    ClientProperties,
    Markdown,
}

impl OtherFile {
    /// What a file is that can't be read as a scenario. `None` also stands for a scenario with mistakes.
    pub(super) fn of(path: &str, bytes: &[u8]) -> Option<OtherFile> {
        let text = highwater_input::decode(&bytes[..bytes.len().min(SAMPLE_BYTES)]);
        let has_key = |key| text.lines().any(|line| line.starts_with(key));
        let is_markdown = [".md", ".mdx", ".markdown"].iter().any(|ending| path.ends_with(ending));
        if has_key("```hw") || is_markdown && has_scenario_line(&text) {
            Some(OtherFile::Markdown)
        } else if has_scenario_line(&text) {
            None
        } else if let Some(command) = Kind::of(path, &text).command().filter(|it| *it != "run") {
            Some(if command == "app" { OtherFile::Application } else { OtherFile::Cluster })
        } else if has_key("security.protocol") || has_key("bootstrap.servers") {
            Some(OtherFile::ClientProperties)
        } else {
            is_markdown.then_some(OtherFile::Markdown)
        }
    }

    /// The command line that reads the file.
    pub(super) fn call(self, path: &str) -> String {
        let path = shell_word(path);
        match self {
            OtherFile::Cluster => format!("highwater before {path}"),
            OtherFile::Application => format!("highwater app {path}"),
            OtherFile::ClientProperties => {
                format!("highwater snapshot --bootstrap-server HOST:PORT --command-config {path}")
            }
            OtherFile::Markdown => format!("npx highwater check {path}"),
        }
    }

    /// A sentence about the file, and below it the command line.
    pub(super) fn advice(self, path: &str) -> String {
        let sentence = match self {
            OtherFile::Cluster => {
                "this file is about a real cluster, and is not a scenario. To check it, run:"
            }
            OtherFile::Application => {
                "this file is about an application, and is not a scenario. To check it, run:"
            }
            OtherFile::ClientProperties => {
                "this file has a client's properties, and is not a scenario. To read its cluster, run:"
            }
            OtherFile::Markdown => {
                "this file is Markdown. To check its scenarios with the npm package, run:"
            }
        };
        format!("{path}: {sentence}\n\n    {}", self.call(path))
    }
}

/// Whether a text has one of the statements that begin a scenario.
pub(super) fn has_scenario_line(text: &str) -> bool {
    line_of(text, "scenario").or(line_of(text, "cluster")).is_some()
}
