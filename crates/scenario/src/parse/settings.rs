//! Settings as `name=value`. Their names, types and ranges come from the table.

use highwater_protocol::retention::CleanupPolicy;

use super::cursor::{Cursor, Parsed};
use crate::error::{Alternative, Problem, ScenarioError};
use crate::settings::{Encoded, Kind, Setting, Settings};

impl Cursor<'_> {
    /// Takes a value of a setting, of at most 32 bits.
    pub(super) fn value(&mut self, setting: Setting) -> Parsed<u32> {
        self.long_value(setting).map(|value| value.try_into().unwrap_or(u32::MAX))
    }

    /// Takes a value of any setting. A list other than `cleanup.policy` is read by its statement instead.
    pub(super) fn long_value(&mut self, setting: Setting) -> Parsed<i64> {
        let value = match setting.row().kind {
            _ if setting == Setting::CleanupPolicy => {
                self.cleanup_policy().map(|policy| policy as u32)
            }
            Kind::Long(least) => return self.long(least),
            Kind::Bytes(least) => return self.bytes(least),
            Kind::SocketBuffer(..) if self.takes_word("-1") => Ok(u32::MAX),
            Kind::SocketBuffer(least, most) => self.number(least, most).map_err(|error| {
                let accepted = [&error.accepted[..], &[Alternative::Word("-1")]].concat();
                error.accepting(accepted)
            }),
            Kind::Number(least, most) => self.number(least, most),
            Kind::Duration => self.duration().map(Encoded::encode),
            Kind::Micros => self.micros().map(Encoded::encode),
            Kind::Generation => self.generation().map(Encoded::encode),
            kind @ (Kind::Boolean | Kind::Words(_) | Kind::Release | Kind::List(_)) => {
                let spelled = self.peek_word().filter(|spot| !kind.words().contains(&spot.text));
                if let Some(spot) = spelled
                    && let Some(value) = setting.row().read_word(spot.text)
                {
                    self.takes_word(spot.text);
                    return Ok(value.into());
                }
                self.choice(&kind.words().into_iter().zip(0..).collect::<Vec<_>>())
            }
        };
        value.map(i64::from)
    }

    /// `delete`, `compact`, or both in either order.
    fn cleanup_policy(&mut self) -> Parsed<CleanupPolicy> {
        let (policy, other) = self.choice(&[
            ("delete", (CleanupPolicy::Delete, "compact")),
            ("compact", (CleanupPolicy::Compact, "delete")),
        ])?;
        if self.takes_comma() {
            return self.choice(&[(other, CleanupPolicy::CompactAndDelete)]);
        }
        Ok(policy)
    }

    /// Takes a value as a type of the engine.
    pub(super) fn value_as<T: Encoded>(&mut self, setting: Setting) -> Parsed<T> {
        self.long_value(setting).map(T::decode_long)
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
