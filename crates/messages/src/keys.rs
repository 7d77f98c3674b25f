//! Which texts there are: the keys in `crates/catalog/keys.txt`, as the build script reads them.
//!
//! A key has no text here. What is said under it is in `crates/catalog/`, at the same place in the order.

macro_rules! keys {
    ($($name:ident $values:literal $($why:ident)?;)*) => {
        /// The name of a text.
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        #[expect(clippy::enum_variant_names, reason = "some texts are about keys of the keyboard")]
        pub(crate) enum Key {
            $($name,)*
        }

        /// The compiler looks up every key that is used, and a `match` would make it read all of them each time.
        const ROWS: &[(&str, &str)] = &[$(($values, concat!($(stringify!($why))?)),)*];

        impl Key {
            /// The names of the values that it is given.
            pub(crate) const fn values(self) -> &'static str {
                ROWS[self as usize].0
            }

            /// Whether a why belongs to it.
            pub(crate) const fn has_why(self) -> bool {
                !ROWS[self as usize].1.is_empty()
            }
        }
    };
}

include!(concat!(env!("OUT_DIR"), "/keys.rs"));
