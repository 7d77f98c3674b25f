//! The words of each language: where they come from, and what is said under a key.
//!
//! Words are written in `crates/catalog/ko.txt` and `crates/catalog/en.txt`, and packed when this crate is built. With the
//! feature `embedded` both languages are part of the program and nothing has to be done. Without it, as in
//! the page, a reader fetches the one language that is wanted and [`install`]s it; until then every text is
//! `…`. Only a catalog for the keys of this build is installed. Nothing here panics, and a
//! language once installed stays as it is.

use std::fmt;
use std::sync::OnceLock;

use highwater_catalog::catalog::{KEYS_HASH, hash, is_valid};

use crate::lang::Lang;

/// What is said under a key.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct PackedText<'a> {
    /// What happened.
    pub(crate) what: &'a str,
    /// Why; empty where the key has none.
    pub(crate) why: &'a str,
}

/// The packed words: a line for each key, with its why after a tab.
fn index(text: &str) -> Vec<PackedText<'_>> {
    let entry = |line| {
        let (what, why) = str::split_once(line, '\t').unwrap_or((line, ""));
        PackedText { what, why }
    };
    text.lines().map(entry).collect()
}

#[cfg(feature = "embedded")]
const KO: &str = include_str!(concat!(env!("OUT_DIR"), "/ko.txt"));
#[cfg(feature = "embedded")]
const EN: &str = include_str!(concat!(env!("OUT_DIR"), "/en.txt"));

/// Identifies the catalogs that fit this build, for the address of their files. It changes with the keys, the library's
/// list and the crate's version.
pub const VERSION: u32 = hash(hash(KEYS_HASH, LIBRARY), env!("CARGO_PKG_VERSION").as_bytes());

/// Titles are matched to scenarios by position, so a cached catalog must be for the same list.
const LIBRARY: &[u8] = include_bytes!("../../../scenarios/library.txt");

/// Where the words of each language are kept, in the order of [`Lang::ALL`].
struct Catalogs([OnceLock<Vec<PackedText<'static>>>; 2]);

static CATALOGS: Catalogs = Catalogs::new();

impl Catalogs {
    const fn new() -> Catalogs {
        Catalogs([const { OnceLock::new() }; 2])
    }

    fn words(&self, lang: Lang) -> Option<&[PackedText<'static>]> {
        self.0[lang as usize].get().map(Vec::as_slice)
    }

    fn install(&self, lang: Lang, text: String) -> Result<(), OtherWords> {
        if self.words(lang).is_some() {
            return Ok(());
        }
        if !is_valid(lang.tag(), &text) {
            return Err(OtherWords);
        }
        let _ = self.0[lang as usize].set(index(text.leak()));
        Ok(())
    }

    fn entry(&self, lang: Lang, index: usize) -> Option<PackedText<'static>> {
        self.words(lang)?.get(index).copied()
    }
}

/// The installed catalogs. An embedded one is loaded on first use.
#[cfg_attr(not(feature = "embedded"), expect(unused_variables, reason = "nothing is part of it"))]
fn catalogs(lang: Lang) -> &'static Catalogs {
    #[cfg(feature = "embedded")]
    CATALOGS.0[lang as usize].get_or_init(|| index(lang.pick(KO, EN)));
    &CATALOGS
}

/// Gives a language its words, for as long as the program runs. Does nothing where it has them.
///
/// # Errors
/// If `text` is not the language's file of words as this build has it.
pub fn install(lang: Lang, text: String) -> Result<(), OtherWords> {
    catalogs(lang).install(lang, text)
}

/// Whether a language has its words.
#[must_use]
pub fn is_installed(lang: Lang) -> bool {
    catalogs(lang).words(lang).is_some()
}

/// A language's compiled catalog, for [`install`] in a program built without `embedded`.
#[cfg(feature = "embedded")]
#[must_use]
pub fn catalog(lang: Lang) -> &'static str {
    lang.pick(KO, EN)
}

/// Writes the [`catalog`] as the files that pages load.
#[cfg(feature = "embedded")]
pub fn write_for_pages(folder: &std::path::Path, lang: Lang) -> std::io::Result<()> {
    highwater_catalog::catalog::write_for_pages(folder, lang.tag(), catalog(lang))
}

/// What is said under a key, by its place among all. Without words it is `…`.
pub(crate) fn entry(lang: Lang, index: usize) -> PackedText<'static> {
    catalogs(lang).entry(lang, index).unwrap_or(PackedText { what: "…", why: "" })
}

/// A text that is not the words of this build.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct OtherWords;

impl fmt::Display for OtherWords {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(
            "these are the words of another build; the address of this one's ends in VERSION",
        )
    }
}

impl std::error::Error for OtherWords {}

#[cfg(test)]
mod tests {
    use highwater_catalog::catalog::{KEYS, checksum};

    use super::*;
    use crate::keys::Key;
    use crate::label::Label;

    #[test]
    fn words_are_said_once_they_are_installed() {
        let (catalogs, label) = (Catalogs::new(), Label::Language as usize);
        let consumed = Key::Consumed as usize;
        assert_eq!(catalogs.entry(Lang::Ko, label), None);
        assert_eq!(catalogs.install(Lang::Ko, KO.replace("언어", "말")), Err(OtherWords));
        assert_eq!(catalogs.install(Lang::Ko, EN.to_owned()), Err(OtherWords));
        assert_eq!(catalogs.entry(Lang::Ko, consumed), None);
        assert_eq!(catalogs.install(Lang::Ko, KO.to_owned()), Ok(()));
        assert_eq!(catalogs.entry(Lang::Ko, label), Some(PackedText { what: "언어", why: "" }));
        let consumed = catalogs.entry(Lang::Ko, consumed);
        assert!(consumed.is_some_and(|entry| entry.why.starts_with("브로커 {1b}")));
        assert_eq!(catalogs.words(Lang::En), None);
        assert_eq!(catalogs.entry(Lang::Ko, usize::MAX), None);
    }

    #[test]
    fn the_common_catalog_lacks_only_the_texts_of_my_cluster() {
        let catalogs = Catalogs::new();
        let common = highwater_catalog::catalog::without_cluster_texts("en", catalog(Lang::En));
        assert_eq!(catalogs.install(Lang::En, common), Ok(()));
        let text = |key| catalogs.entry(Lang::En, key as usize).unwrap().what;
        assert_eq!([Key::LogsStrayLog, Key::TradeUndecided].map(text), ["", "undecided"]);
    }

    #[test]
    fn a_language_keeps_its_words() {
        let catalogs = Catalogs::new();
        assert_eq!(catalogs.install(Lang::En, EN.to_owned()), Ok(()));
        assert_eq!(catalogs.install(Lang::En, "anything".to_owned()), Ok(()));
        let entry = catalogs.entry(Lang::En, Label::Language as usize);
        assert_eq!(entry.map(|entry| entry.what), Some("Language"));
    }

    #[test]
    fn the_version_is_a_hash_of_the_keys_and_the_list() {
        let start = hash(0x811C_9DC5, b"");
        assert_eq!(hash(start, b"foobar"), 0xBF9C_F968);
        assert_eq!(hash(hash(start, b"foo"), b"bar"), hash(start, b"foobar"));
        let parts = [KEYS.as_bytes(), LIBRARY, env!("CARGO_PKG_VERSION").as_bytes()];
        assert_eq!(VERSION, hash(start, &parts.concat()));
    }

    #[test]
    fn a_catalog_with_edited_titles_and_sentences_fits_the_same_build() {
        let (packed, _checksum) = EN.trim_end().rsplit_once('\n').unwrap();
        let edited = format!("{packed}\n")
            .replace(Label::LibraryTitles.text(Lang::En), "A | B")
            .replace("Language\n", "Locale\n");
        let catalogs = Catalogs::new();
        assert_eq!(catalogs.install(Lang::En, edited.clone()), Err(OtherWords));
        assert_eq!(catalogs.install(Lang::En, edited.clone() + &checksum("en", &edited)), Ok(()));
        let text = |label| catalogs.entry(Lang::En, label as usize).unwrap().what;
        assert_eq!([Label::LibraryTitles, Label::Language].map(text), ["A | B", "Locale"]);
    }
}
