//! Recognizes a file that is meant for another command.

use highwater_cluster_input::Wanted;
use highwater_cluster_input::described::Limit;
use highwater_cluster_input::paste::blocks;
use highwater_cluster_input::paste::blocks::{Block, Input};
use highwater_input::is_log;
use highwater_scenario::block::line_of;

use super::shell_word;

/// A file shows what it is within so many bytes.
const SAMPLE_BYTES: usize = 64 << 10;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum OtherFile {
    /// Anything that `before` reads.
    Cluster,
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
        } else if describes_cluster(&text) {
            Some(OtherFile::Cluster)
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

/// Whether the readers of `before` know the format, even if the text is damaged or cut off.
fn describes_cluster(text: &str) -> bool {
    let has_data = text.lines().any(|line| !line.trim().is_empty() && !line.starts_with('#'));
    let is_known = |block: &Block<'_>| match block {
        Block::Skipped { .. } => false,
        Block::Topics { paste, .. } => match &**paste {
            Err(error) if error.wanted == Wanted::KnownFormat => false,
            Err(error) if error.wanted == Wanted::KnownContent => has_data,
            Err(error) => error.wanted != Wanted::Within(Limit::SkippedLines),
            Ok(_) => true,
        },
        _ => true,
    };
    text.lines().any(is_log) || blocks::read(&[Input::new("", text)]).iter().any(is_known)
}
