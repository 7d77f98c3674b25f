//! The names that a result mentions. An assessment is copied and sent to workers, so it holds them by value.

use std::fmt;

use arrayvec::ArrayString;
use highwater_engine::application::GroupName;
use highwater_messages::{Lang, consumers as words};
use serde::{Deserialize, Serialize};

const NAME_BYTES_MAX: usize = 48;

/// The name of a record, a topic or a group. A name that is too long ends with an ellipsis.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(super) struct Name(ArrayString<NAME_BYTES_MAX>);

impl Name {
    pub(super) fn new(name: &str) -> Name {
        Name(ArrayString::from(name).unwrap_or_else(|_| {
            let mut shortened = ArrayString::new();
            shortened.push_str(&name[..name.floor_char_boundary(NAME_BYTES_MAX - '…'.len_utf8())]);
            shortened.push('…');
            shortened
        }))
    }
}

impl fmt::Display for Name {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.0)
    }
}

/// The names of one or two records. More records are counted instead.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(super) struct Names(Name, Option<Name>);

impl Names {
    /// `None` if there is no name, or there are more than two.
    pub(super) fn of(names: &mut dyn Iterator<Item = String>) -> Option<Names> {
        let (first, second) = (names.next()?, names.next());
        if names.next().is_some() {
            return None;
        }
        Some(Names(Name::new(&first), second.as_deref().map(Name::new)))
    }

    pub(super) fn count(self) -> u64 {
        1 + u64::from(self.1.is_some())
    }

    pub(super) fn text(self, lang: Lang) -> String {
        match self {
            Names(only, None) => only.to_string(),
            Names(first, Some(second)) => words::two_names(lang, first, second),
        }
    }
}

/// An application that reads records.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(super) enum Reader {
    Consumer,
    OnlyGroup,
    /// The group of the `group` line, which has no name.
    FirstGroup,
    Group(Name),
}

impl Reader {
    pub(super) fn group(name: &GroupName, group_count: usize) -> Reader {
        match name {
            Some(name) => Reader::Group(Name::new(name)),
            None if group_count == 1 => Reader::OnlyGroup,
            None => Reader::FirstGroup,
        }
    }

    /// `group audit`
    pub(super) fn text(self, lang: Lang) -> String {
        match self {
            Reader::Consumer => words::the_consumer(lang),
            Reader::OnlyGroup => words::the_group(lang),
            Reader::FirstGroup => words::first_group(lang),
            Reader::Group(name) => words::named_group(lang, name),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_name_is_shortened_between_characters() {
        assert_eq!(
            Name::new(&format!("a{}", "가".repeat(20))).to_string(),
            format!("a{}…", "가".repeat(14))
        );
    }
}
