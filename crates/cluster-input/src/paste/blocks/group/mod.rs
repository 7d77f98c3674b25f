//! Reads the offsets table of `kafka-consumer-groups.sh --describe`. Source: `ConsumerGroupCommand`.
//!
//! The columns differ between releases, so they are found by the header.

mod wrapping;

use std::collections::{BTreeMap, BTreeSet};

use highwater_input::{is_log, is_noise};

use super::error::{Expected, Parsed, Problem};
use super::lines::{Line, arguments, excerpt, is_name};
use crate::paste::has_topic_data;

const MISSING: [&str; 3] = ["-", "unknown", "none"];
const MAX_COLUMNS: usize = 20;

/// The columns of rows whose header `grep` has removed.
const DEFAULT_HEADER: &str =
    "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID";

/// Whether a text has the column that tells this table from the tool's others.
pub(super) fn has_header(text: &str) -> bool {
    text.contains("CURRENT-OFFSET") || text.contains("CURRENT OFFSET")
}

/// One group at one time.
#[derive(Default)]
pub struct Table {
    pub group: String,
    pub is_rebalancing: bool,
    /// By topic and partition.
    pub rows: BTreeMap<(String, u32), Row>,
    /// The number of members without a partition.
    pub idle: usize,
}

pub struct Row {
    pub committed: Option<u64>,
    pub end: Option<u64>,
    pub owner: Owner,
}

#[derive(PartialEq)]
pub enum Owner {
    /// The column was cut off.
    Unknown,
    Unassigned,
    Member(String),
}

impl Row {
    #[must_use]
    pub fn lag(&self) -> Option<i128> {
        Some(i128::from(self.end?) - i128::from(self.committed?))
    }
}

#[derive(Default)]
pub(crate) struct Reader {
    tables: Vec<Table>,
    header: Vec<String>,
    is_wrapped: bool,
    /// The line of a header that has no rows yet.
    empty_header: Option<usize>,
    /// Whether the tool's output still continues.
    is_open: bool,
    /// The first cell of the previous row.
    previous: String,
    /// From the command or a message, since some releases print no GROUP column.
    group: String,
    rebalancing: BTreeSet<String>,
}

impl Reader {
    /// Reads a message, a header or a row, and returns its number of lines.
    pub(crate) fn read(&mut self, lines: &[Line<'_>]) -> Parsed<Option<usize>> {
        let header = wrapping::header(lines);
        self.is_wrapped |= header.is_some();
        let may_continue =
            self.is_wrapped && self.is_open && cells(lines[0].text).len() < self.header.len();
        let row = || {
            let (text, count) = may_continue.then(|| wrapping::row(lines, &self.header))??;
            let partition = self.header.iter().position(|column| column == "PARTITION")?;
            let is_row = cells(&text)
                .get(partition..partition + 3)?
                .iter()
                .all(|cell| offset(cell).is_some());
            is_row.then_some((text, count))
        };
        let joined = header.or_else(row);
        let (text, count) =
            joined.as_ref().map_or((lines[0].text, 1), |(text, count)| (text, *count));
        Ok(self.read_line(&Line { text, ..lines[0] })?.then_some(count))
    }

    fn read_line(&mut self, line: &Line<'_>) -> Parsed<bool> {
        if self.read_message(line.text) {
            return Ok(true);
        }
        let cells = cells(line.text);
        let Some(&first) = cells.first() else { return Ok(false) };
        if ["GROUP", "TOPIC", "PARTITION"].contains(&first) {
            return self.read_header(line);
        }
        if self.header.is_empty() {
            if cells.len() != 9 || !starts_offsets(&cells[2..]) || !cells[7].starts_with(['/', '-'])
            {
                return Ok(false);
            }
            self.header = DEFAULT_HEADER.split(' ').map(str::to_owned).collect();
            self.is_open = true;
        }
        if line.text.chars().all(|c| "|-: ".contains(c)) {
            return Ok(true);
        }
        // A group's name can contain spaces.
        let extra = cells.len().saturating_sub(self.header.len());
        if self.read_row(&cells, 0).or_else(|| self.read_row(&cells, extra)).is_some() {
            (self.is_open, self.previous) = (true, first.into());
            return Ok(true);
        }
        let numbers = cells.iter().filter(|cell| offset(cell).is_some()).count();
        let is_other = is_noise(line.text) || has_topic_data(line.text) || first == "==>";
        let is_row = first == self.previous && (numbers > 0 || cells.len() <= 2)
            || !is_other
                && is_name(first)
                && numbers >= if self.empty_header.is_some() { 1 } else { 3 };
        if self.is_open && is_row {
            return Err(line.expected(Expected::Row));
        }
        self.is_open &= !is_other || is_log(line.text);
        Ok(false)
    }

    pub(crate) fn finish(mut self) -> Parsed<Vec<Table>> {
        if let Some(line) = self.empty_header.filter(|_| self.tables.is_empty()) {
            return Err(Problem::NoRows.at(line));
        }
        // The warning goes to stderr, so it can also follow its table.
        for table in self.tables.iter_mut().rev() {
            table.is_rebalancing |= self.rebalancing.remove(&table.group);
        }
        Ok(self.tables)
    }

    fn read_message(&mut self, line: &str) -> bool {
        if let Some(group) = arguments(line, "--group").next() {
            self.group = excerpt(group);
        }
        match line.split_once("Consumer group '").and_then(|(_, rest)| rest.rsplit_once("' ")) {
            Some((group, state @ ("is rebalancing." | "has no active members."))) => {
                self.group = excerpt(group);
                self.rebalancing.extend((state == "is rebalancing.").then(|| group.into()));
                true
            }
            _ => line.starts_with("Note: This will "),
        }
    }

    fn read_header(&mut self, line: &Line<'_>) -> Parsed<bool> {
        let text = line.text.replace(" OFFSET", "-OFFSET").replace("LOG END", "LOG-END");
        let header = cells(&text);
        self.is_open = header.contains(&"CURRENT-OFFSET");
        if self.is_open {
            if !["TOPIC", "PARTITION", "LOG-END-OFFSET"].iter().all(|name| header.contains(name)) {
                return Err(line.expected(Expected::Columns));
            }
            if header.windows(3).any(starts_offsets) {
                return Err(line.expected(Expected::Row));
            }
            self.header = header.into_iter().map(str::to_owned).collect();
            self.empty_header = Some(line.number);
        }
        Ok(self.is_open)
    }

    fn read_row(&mut self, cells: &[&str], shift: usize) -> Option<()> {
        let column = |name: &str| self.header.iter().position(|column| column == name);
        let cell = |name: &str| cells.get(column(name)? + shift).copied();
        let owner = match cell("CONSUMER-ID").or(cell("OWNER")) {
            None => Owner::Unknown,
            Some(id) if MISSING.contains(&id) => Owner::Unassigned,
            // Old releases print no space between a long id and the host.
            Some(id) => Owner::Member(id.split('/').next()?.into()),
        };
        let row = Row {
            committed: offset(cell("CURRENT-OFFSET")?)?,
            end: offset(cell("LOG-END-OFFSET")?)?,
            owner,
        };
        let last = column("LAG").or(column("LOG-END-OFFSET"))? + shift;
        let others = [cells.get(..shift)?, cells.get(last + 1..)?];
        let has_second_row = others.iter().any(|cells| cells.windows(3).any(starts_offsets));
        if has_second_row || column("LAG").is_some() && cell("LAG")?.parse().ok() != row.lag() {
            return None;
        }
        let partition = match (cell("TOPIC")?, cell("PARTITION")?) {
            ("-", "-") => None,
            (topic, number) => {
                Some((is_name(topic).then(|| topic.to_owned())?, number.parse().ok()?))
            }
        };
        let group = match column("GROUP") {
            Some(index) => cells.get(index..=index + shift)?.join(" "),
            None => (shift == 0).then(|| self.group.clone())?,
        };
        let continues = |table: &Table| {
            table.group == group
                && partition.as_ref().is_none_or(|key| !table.rows.contains_key(key))
        };
        if self.empty_header.take().is_some() || !self.tables.last().is_some_and(continues) {
            let is_rebalancing = self.rebalancing.remove(&group);
            self.tables.push(Table { group, is_rebalancing, ..Table::default() });
        }
        let table = self.tables.last_mut()?;
        table.idle += usize::from(partition.is_none());
        table.rows.extend(partition.map(|key| (key, row)));
        Some(())
    }
}

/// Kafka 0.9 puts a comma after each cell, and Markdown a bar.
fn cells(line: &str) -> Vec<&str> {
    let cells = line.split([' ', '\t', '|']).map(|cell| cell.trim_end_matches(','));
    cells.filter(|cell| !cell.is_empty()).take(MAX_COLUMNS).collect()
}

/// Whether cells begin with a partition and two offsets.
fn starts_offsets(cells: &[&str]) -> bool {
    cells[0].parse::<u32>().is_ok() && cells[1..3].iter().all(|cell| offset(cell).is_some())
}

/// `Some(None)` where the tool has no value.
fn offset(cell: &str) -> Option<Option<u64>> {
    if cell == "-1" || MISSING.contains(&cell) { Some(None) } else { cell.parse().ok().map(Some) }
}
