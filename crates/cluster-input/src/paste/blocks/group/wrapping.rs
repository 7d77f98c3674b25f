//! Joins the lines of a header or a row that a terminal or a mail program has wrapped.

use crate::paste::blocks::lines::Line;

const MAX_LINES: usize = 6;
const COLUMNS: &str = "GROUP TOPIC PARTITION LEADER-EPOCH CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID OWNER HOST CLIENT-ID";

/// The header that begins at the first line and continues, with its number of lines.
pub(super) fn header(lines: &[Line<'_>]) -> Option<(String, usize)> {
    let is_header = |text: &str| {
        let mut columns = COLUMNS.split(' ');
        text.split_whitespace().all(|cell| columns.any(|column| column == cell))
    };
    let first = lines[0].text.split_whitespace().next()?;
    is_header(first).then(|| joins(lines).rfind(|(text, _)| is_header(text)))?
}

/// Likewise a row. It has a cell for each column, and its host is in the right place.
pub(super) fn row(lines: &[Line<'_>], header: &[String]) -> Option<(String, usize)> {
    let host = header.iter().position(|column| column == "HOST");
    joins(lines).find(|(text, _)| {
        let cells: Vec<_> = text.split_whitespace().collect();
        cells.len() == header.len()
            && host.is_none_or(|at| cells[at] == "-" || cells[at].starts_with('/'))
    })
}

/// The first two lines joined, then three and so on: as if the longest were cut within a word, and as if none was.
fn joins(lines: &[Line<'_>]) -> impl DoubleEndedIterator<Item = (String, usize)> {
    (2..=lines.len().min(MAX_LINES)).flat_map(move |count| {
        let lines = &lines[..count];
        [lines.iter().map(|line| line.raw.len()).max(), None].map(|width| {
            let parts = lines
                .iter()
                .flat_map(|line| [line.raw, if Some(line.raw.len()) == width { "" } else { " " }]);
            (parts.collect(), count)
        })
    })
}
