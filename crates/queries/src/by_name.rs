//! Serializes a value of another crate as its public name: `#[serde(with = "by_name")]`.

use highwater_explorer::kafka::{Forbidden, Guard};
use highwater_explorer::map::{MapPlace, Measure};
use highwater_messages::Lang;
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serializer};

/// A value that a name identifies.
pub trait Named: Sized {
    /// What error messages call the type.
    const KIND: &str;

    /// The value's name.
    fn to_name(&self) -> String;

    /// The value with this name.
    fn from_name(name: &str) -> Option<Self>;
}

macro_rules! named {
    ($type:ty, $kind:literal, $to:ident, $from:ident) => {
        impl Named for $type {
            const KIND: &str = $kind;

            fn to_name(&self) -> String {
                self.$to().into()
            }

            fn from_name(name: &str) -> Option<Self> {
                Self::$from(name)
            }
        }
    };
}

named!(Lang, "language", tag, by_tag);
named!(Forbidden, "safety property", name, by_name);
named!(Guard, "guard", name, by_name);
named!(Measure, "measure", name, by_name);
named!(MapPlace, "cell of the safety map", to_string, parse);

/// Writes the name.
///
/// # Errors
/// Those of the serializer.
pub fn serialize<T: Named, S: Serializer>(value: &T, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(&value.to_name())
}

/// Reads a name.
///
/// # Errors
/// If no value has that name.
pub fn deserialize<'de, T: Named, D: Deserializer<'de>>(deserializer: D) -> Result<T, D::Error> {
    let name = String::deserialize(deserializer)?;
    T::from_name(&name)
        .ok_or_else(|| D::Error::custom(format_args!("unknown {} `{name}`", T::KIND)))
}
