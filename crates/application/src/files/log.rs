//! Reads the values that a client logs when it starts (`AbstractConfig.logAll`).

use std::collections::BTreeSet;
use std::sync::LazyLock;

use highwater_input::clean;
use regex_lite::Regex;

use super::{Entry, File, Format, Place};
use crate::settings::{Side, is_read_from_log};

const HEADINGS: [(&str, Side); 2] =
    [("ProducerConfig values:", Side::Producer), ("ConsumerConfig values:", Side::Consumer)];

/// A value, after whatever a container runtime puts before its line.
static VALUE: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(r"(?:^|\s)([a-z][a-z0-9.]*) =(?: (.*))?$").expect("a valid pattern")
});

pub(crate) fn has_values(text: &str) -> bool {
    HEADINGS.iter().any(|(heading, _)| text.contains(heading))
}

/// Spring's loggers and the threads of its listener containers have these names, also where they are shortened.
pub(super) fn is_of_spring(text: &str) -> bool {
    ["springframework", "o.s.k.", "o.s.b.", "Spring Boot", "ntainer#", " --- ["]
        .iter()
        .any(|it| text.contains(it))
}

/// A file for each client. Clients with the same values have one. `lines` gets the numbers of the lines that were read.
pub(super) fn read(text: &str, start: &Place, lines: &mut BTreeSet<usize>) -> Vec<File> {
    let mut clients = Vec::<(Side, Vec<Entry>)>::new();
    // The last key of the present list. The keys are sorted, so another line is not taken for one of them.
    let mut last_key: Option<String> = None;
    for (line, number) in text.lines().zip(1..) {
        if last_key.is_none() && !line.contains("Config values:") {
            continue;
        }
        // A log in JSON has the whole list on one line.
        for part in clean(line).replace("\\t", "\t").split("\\n") {
            let value = VALUE.captures(part.trim_end());
            if let Some((_, side)) = HEADINGS.iter().find(|(heading, _)| part.contains(heading)) {
                clients.push((*side, Vec::new()));
                last_key = Some(String::new());
            } else if part.contains("Config values:") {
                last_key = None;
            } else if let (Some(value), Some(last), Some((side, entries))) =
                (value, &mut last_key, clients.last_mut())
                && **last < value[1]
            {
                let (key, value) = (&value[1], value.get(2).map_or("", |it| it.as_str()));
                // In a post, a remark can follow the value.
                let value = if value.starts_with('[') {
                    value
                } else {
                    value.trim_start_matches("class ").split(' ').next().unwrap_or(value)
                };
                key.clone_into(last);
                let is_set = !["", "null", "[]"].contains(&value);
                lines.insert(number);
                entries.extend((is_set && is_read_from_log(key)).then(|| {
                    Entry::new(
                        key.to_owned(),
                        value.to_owned(),
                        start.at(number),
                        Format::Log(*side),
                    )
                }));
                last_key.take_if(|key| key.starts_with("value."));
            }
        }
    }
    let mut seen = BTreeSet::new();
    clients.retain(|(side, entries)| {
        let values = entries.iter().map(|it| (it.key.clone(), it.value.clone()));
        !entries.is_empty() && seen.insert((*side, Vec::from_iter(values)))
    });
    Vec::from_iter(clients.into_iter().map(|(side, entries)| File {
        path: String::new(),
        label: String::new(),
        start: entries[0].place.clone(),
        format: Format::Log(side),
        is_spring: false,
        is_unnamed: false,
        documents: vec![entries],
    }))
}
