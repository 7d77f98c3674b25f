//! Texts of the generated pages, from `crates/catalog/site`.

use crate::compose::{said, text};
use crate::keys::Key;
use crate::lang::Lang;

macro_rules! site_texts {
    ($($name:ident = $key:ident;)*) => {
        /// A text without values.
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        #[non_exhaustive]
        pub enum SiteText {
            $(#[doc = concat!("The catalog entry `", stringify!($key), "`.")] $name,)*
        }

        impl SiteText {
            /// The text in a language.
            #[must_use]
            pub fn text(self, lang: Lang) -> &'static str {
                said(lang, match self { $(SiteText::$name => Key::$key,)* })
            }
        }
    };
}

site_texts! {
    LanguageName = SiteLanguageName;
    Challenge = SiteChallenge;
    Challenges = SiteChallenges;
    ChallengesAbout = SiteChallengesAbout;
    LibraryAbout = SiteLibraryAbout;
    Lecture = SiteLecture;
    Trademark = SiteTrademark;
    TableReplicas = SiteTableReplicas;
    TableFailure = SiteTableFailure;
    TableCaption = SiteTableCaption;
    TableWrites = SiteTableWrites;
    TableAllUp = SiteTableAllUp;
    TableOneDown = SiteTableOneDown;
    TableLost = SiteTableLost;
    TableVariants = SiteTableVariants;
    TableNote = SiteTableNote;
    OneFails = SiteOneFails;
    ElrOff = SiteElrOff;
    Recommended = SiteRecommended;
    ByCrash = SiteByCrash;
    ByPowerFailure = SiteByPowerFailure;
    ByEither = SiteByEither;
    UpperBound = SiteUpperBound;
    AlreadyStopped = SiteAlreadyStopped;
    AlreadyStoppedTitle = SiteAlreadyStoppedTitle;
    LostAnyway = SiteLostAnyway;
    LostAnywayTitle = SiteLostAnywayTitle;
    SettingsLink = SiteSettingsLink;
    SettingsSummary = SiteSettingsSummary;
    SettingsKeywords = SiteSettingsKeywords;
    OwnTopicLink = SiteOwnTopicLink;
    OwnTopicSummary = SiteOwnTopicSummary;
    OwnTopicKeywords = SiteOwnTopicKeywords;
    MythsLink = SiteMythsLink;
    MythsSummary = SiteMythsSummary;
    MythsKeywords = SiteMythsKeywords;
    Search = SiteSearch;
    SearchExample = SiteSearchExample;
    NoMatch = SiteNoMatch;
    OwnCluster = SiteOwnCluster;
    TryIt = SiteTryIt;
    Questions = SiteQuestions;
    Recovery = SiteRecovery;
    Prevention = SitePrevention;
    MythOffset = SiteMythOffset;
    FactOffset = SiteFactOffset;
    MythReplicas = SiteMythReplicas;
    FactReplicas = SiteFactReplicas;
    MythCopies = SiteMythCopies;
    FactCopies = SiteFactCopies;
    MythTruncation = SiteMythTruncation;
    FactTruncation = SiteFactTruncation;
    MythLongestLog = SiteMythLongestLog;
    FactLongestLog = SiteFactLongestLog;
    MythNeverLost = SiteMythNeverLost;
    FactNeverLost = SiteFactNeverLost;
    MythLag = SiteMythLag;
    FactLag = SiteFactLag;
    MythUnclean = SiteMythUnclean;
    FactUnclean = SiteFactUnclean;
    MythsTitle = SiteMythsTitle;
    MythsAbout = SiteMythsAbout;
    Play = SitePlay;
    EveryRelease = SiteEveryRelease;
    WithElr = SiteWithElr;
}

/// A number of brokers in the settings table.
#[must_use]
pub fn broker_count(lang: Lang, count: u8) -> String {
    text!(lang, SiteBrokerCount { count })
}

/// A lower bound on that number.
#[must_use]
pub fn at_least(lang: Lang, count: u8) -> String {
    text!(lang, SiteAtLeast { count })
}

/// This many failures lose nothing.
#[must_use]
pub fn no_loss_with(lang: Lang, count: u8) -> String {
    text!(lang, SiteNoLossWith { count })
}

/// A clause for [`writes_stop`] and [`record_lost`].
#[must_use]
pub fn several_fail(lang: Lang, count: u8) -> String {
    text!(lang, SiteSeveralFail { count })
}

/// The title of a failure sequence that blocks writes.
#[must_use]
pub fn writes_stop(lang: Lang, failures: &str) -> String {
    text!(lang, SiteWritesStop { failures })
}

/// The title of a failure sequence that loses a record.
#[must_use]
pub fn record_lost(lang: Lang, failures: &str) -> String {
    text!(lang, SiteRecordLost { failures })
}

/// The releases that a verdict applies to.
#[must_use]
pub fn since_release(lang: Lang, release: &str) -> String {
    text!(lang, SiteSinceRelease { release })
}

/// The introduction to a recording.
#[must_use]
pub fn recorded_on(lang: Lang, date: &str) -> String {
    text!(lang, SiteRecordedOn { date })
}

/// Other releases with the same result.
#[must_use]
pub fn same_on(lang: Lang, releases: &str) -> String {
    text!(lang, SiteSameOn { releases })
}

crate::compose::messages! {
    variants() = SiteVariants;
}
