//! Short texts of the page: buttons, headings, legends.
//!
//! A label has no numbers in it; those are in [`crate::caption`]. What a label says is in the files
//! of words, under its name.

#[macro_use]
mod details;
#[macro_use]
mod figure;
#[macro_use]
mod playground;

use crate::keys::Key;
use crate::lang::Lang;
use crate::pack;

macro_rules! labels {
    (; $($(#[$doc:meta])* $name:ident;)*) => {
        /// A short text.
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        pub enum Label {
            $($(#[$doc])* $name = Key::$name as isize,)*
        }

        impl Label {
            /// Every label.
            pub const ALL: &'static [Label] = &[$(Label::$name,)*];
        }
    };
}

impl Label {
    /// The text.
    #[must_use]
    pub fn text(self, lang: Lang) -> &'static str {
        pack::entry(lang, self as usize).what
    }
}

// Each macro appends its rows and calls the next.
playground_labels!(details_labels figure_labels labels;);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_label_is_said_in_both_languages() {
        for label in Label::ALL {
            assert!(!label.text(Lang::Ko).is_empty());
            assert!(!label.text(Lang::En).is_empty());
        }
    }
}
