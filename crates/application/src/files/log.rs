//! Reads the values that a client logs when it starts (`AbstractConfig.logAll`).

use std::sync::LazyLock;

use highwater_input::clean;
use regex_lite::Regex;

use super::{Document, Entry, Format, Place};
use crate::settings::{Side, is_read_from_log};

const HEADINGS: [(&str, Side); 2] =
    [("ProducerConfig values:", Side::Producer), ("ConsumerConfig values:", Side::Consumer)];

/// A value, after whatever a container runtime puts before its line.
static VALUE: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(r"(?:^|\s)([a-z][a-z0-9.]*) =(?: (.*))?$").expect("a valid pattern")
});

pub(super) fn has_values(text: &str) -> bool {
    HEADINGS.iter().any(|(heading, _)| text.contains(heading))
}

/// Spring's loggers and the threads of its listener containers have these names, also where they are shortened.
pub(super) fn is_of_spring(text: &str) -> bool {
    ["springframework", "o.s.k.", "o.s.b.", "Spring Boot", "ntainer#", " --- ["]
        .iter()
        .any(|it| text.contains(it))
}

/// A document for each client. Clients with the same values have one.
pub(super) fn read(text: &str, start: &Place) -> Vec<Document> {
    let mut documents = Vec::<Document>::new();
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
                let format = Format::Log(*side);
                documents.push(Document {
                    name: String::new(),
                    format,
                    is_spring: false,
                    entries: Vec::new(),
                });
                last_key = Some(String::new());
            } else if part.contains("Config values:") {
                last_key = None;
            } else if let (Some(value), Some(last), Some(document)) =
                (value, &mut last_key, documents.last_mut())
                && **last < value[1]
            {
                let (key, value) = (&value[1], value.get(2).map_or("", |it| it.as_str()));
                // In a post, a remark can follow the value.
                let value = if value.starts_with('[') {
                    value
                } else {
                    value.split(' ').next().unwrap_or(value)
                };
                key.clone_into(last);
                let is_set = !["", "null", "[]"].contains(&value);
                document.entries.extend((is_set && is_read_from_log(key)).then(|| Entry {
                    key: key.to_owned(),
                    inherited: 0,
                    value: value.to_owned(),
                    place: start.at(number),
                    format: document.format,
                    last_line: number,
                }));
                last_key.take_if(|key| key.starts_with("value."));
            }
        }
    }
    let mut distinct = Vec::<Document>::new();
    for document in documents.into_iter().filter(|document| !document.entries.is_empty()) {
        let values = |it: &Document| {
            Vec::from_iter(it.entries.iter().map(|it| (it.key.clone(), it.value.clone())))
        };
        if !distinct
            .iter()
            .take(100)
            .any(|other| other.format == document.format && values(other) == values(&document))
        {
            distinct.push(document);
        }
    }
    distinct
}
