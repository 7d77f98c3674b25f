//! Parsers for values that have names.

use std::ffi::OsStr;

use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};
use clap::error::ErrorKind;
use clap::{Arg, Command, Error};
use highwater_protocol::Generation;

/// Parses a library type by name, and lists the names in help, errors and completions.
#[derive(Clone)]
pub struct NameParser<T> {
    names: PossibleValuesParser,
    by_name: fn(&str) -> Option<T>,
}

impl<T> NameParser<T> {
    /// `by_name` must accept all `names`, and may accept aliases.
    pub fn new(
        names: impl IntoIterator<Item = &'static str>,
        by_name: fn(&str) -> Option<T>,
    ) -> Self {
        NameParser { names: PossibleValuesParser::new(names), by_name }
    }
}

impl<T: Clone + Send + Sync + 'static> TypedValueParser for NameParser<T> {
    type Value = T;

    fn parse_ref(&self, command: &Command, arg: Option<&Arg>, value: &OsStr) -> Result<T, Error> {
        value.to_str().and_then(self.by_name).ok_or_else(|| {
            let error = self.names.parse_ref(command, arg, value).err();
            error.unwrap_or_else(|| Error::new(ErrorKind::InvalidValue))
        })
    }

    fn possible_values(&self) -> Option<Box<dyn Iterator<Item = PossibleValue> + '_>> {
        self.names.possible_values()
    }
}

/// The value of a `--generation` that accepts `all`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Generations {
    /// This generation.
    One(Generation),
    /// Every generation.
    All,
}

impl Generations {
    /// The selected generations, oldest first.
    #[must_use]
    pub fn to_vec(self) -> Vec<Generation> {
        match self {
            Generations::One(generation) => vec![generation],
            Generations::All => Generation::ALL.to_vec(),
        }
    }
}

/// Parses one generation.
#[must_use]
pub fn generation() -> NameParser<Generation> {
    NameParser::new(Generation::ALL.map(Generation::name), Generation::by_name)
}

/// Parses a generation or `all`.
#[must_use]
pub fn generations() -> NameParser<Generations> {
    NameParser::new(Generation::ALL.map(Generation::name).into_iter().chain(["all"]), |name| {
        match name {
            "all" => Some(Generations::All),
            _ => Generation::by_name(name).map(Generations::One),
        }
    })
}
