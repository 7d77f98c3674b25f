//! Settings as `name=value`. Their names, types and ranges come from the table.

use super::cursor::{Cursor, Parsed};
use crate::error::{Problem, ScenarioError};
use crate::settings::{Encoded, Kind, Setting, Settings};

impl Cursor<'_> {
    /// Takes a value of a setting. A list is read by its statement instead.
    pub(super) fn value(&mut self, setting: Setting) -> Parsed<u32> {
        match setting.row().kind {
            Kind::Number(least, most) => self.number(least, most),
            Kind::Duration => self.duration().map(Encoded::encode),
            Kind::Generation => self.generation().map(Encoded::encode),
            kind @ (Kind::Boolean | Kind::Words(_) | Kind::Release | Kind::List(_)) => {
                let spelled = self.peek_word().filter(|spot| !kind.words().contains(&spot.text));
                if let Some(spot) = spelled
                    && let Some(value) = setting.row().read_word(spot.text)
                {
                    self.takes_word(spot.text);
                    return Ok(value);
                }
                self.choice(&kind.words().into_iter().zip(0..).collect::<Vec<_>>())
            }
        }
    }

    /// The same as a type of the engine.
    pub(super) fn value_as<T: Encoded>(&mut self, setting: Setting) -> Parsed<T> {
        self.value(setting).map(T::decode)
    }

    /// Takes the name of a setting that two runs can differ in.
    pub(super) fn compared_setting(&mut self) -> Parsed<Setting> {
        self.choice(&Setting::by(|row| row.is_compared.then_some(row.text)))
    }

    /// Takes a value of such a setting.
    pub(super) fn side(&mut self, setting: Setting) -> Parsed<Settings> {
        Ok(Settings::NONE.with(setting, Some(self.value(setting)?)))
    }
}

/// `name=value` pairs up to the end of a line, each name at most once.
pub(super) struct Pairs<T> {
    known: Vec<(&'static str, T)>,
    /// Each with a mistake at its name, for what turns out to be wrong with it later.
    given: Vec<(T, ScenarioError)>,
}

impl<T: Copy + PartialEq> Pairs<T> {
    pub(super) fn new(known: impl Into<Vec<(&'static str, T)>>) -> Pairs<T> {
        Pairs { known: known.into(), given: Vec::new() }
    }

    /// The next name, with the cursor behind its equals sign; `None` at the end of the line.
    pub(super) fn next(&mut self, cursor: &mut Cursor<'_>) -> Parsed<Option<T>> {
        if cursor.end(Vec::new()).is_ok() {
            return Ok(None);
        }
        let here = cursor.fail(Problem::Repeated { before: cursor.line });
        let setting = cursor.choice(&self.known).map_err(ScenarioError::of_setting_name)?;
        if self.has(setting) {
            return Err(here);
        }
        self.given.push((setting, here));
        cursor.equals()?;
        Ok(Some(setting))
    }

    /// Whether the line has named it so far.
    pub(super) fn has(&self, setting: T) -> bool {
        self.given.iter().any(|(given, _)| *given == setting)
    }

    /// Fails at the name of a setting, if the line has it.
    pub(super) fn reject(&self, setting: T, problem: Problem) -> Parsed<()> {
        match self.given.iter().find(|(given, _)| *given == setting) {
            Some((_, here)) => Err(here.clone().with_problem(problem)),
            None => Ok(()),
        }
    }
}
