//! The controls and sentences of the playground.

use crate::capacity;
use crate::compose::{messages, text};
use crate::keys::Key;
use crate::lang::Lang;
use crate::pack;

/// A text without values.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Text {
    NavPlayground = Key::PlayNavPlayground as isize,
    NavLearn = Key::PlayNavLearn as isize,
    NavLibrary = Key::PlayNavLibrary as isize,
    NavCluster = Key::PlayNavCluster as isize,
    NavWrite = Key::PlayNavWrite as isize,
    NavManual = Key::PlayNavManual as isize,
    Unclean = Key::PlayUnclean as isize,
    Off = Key::PlayOff as isize,
    On = Key::PlayOn as isize,
    Failures = Key::PlayFailures as isize,
    FindWorst = Key::PlayFindWorst as isize,
    More = Key::PlayMore as isize,
    StartOver = Key::PlayStartOver as isize,
    Detailed = Key::PlayDetailed as isize,
    Share = Key::PlayShare as isize,
    MakeFigure = Key::PlayMakeFigure as isize,
    Edit = Key::PlayEdit as isize,
    ActionsOmitted = Key::PlayActionsOmitted as isize,
    OpenFull = Key::PlayOpenFull as isize,
    BeforeFailure = Key::PlayBeforeFailure as isize,
    Score = Key::PlayScore as isize,
    TabGrid = Key::PlayTabGrid as isize,
    TabDetails = Key::PlayTabDetails as isize,
    TabOperate = Key::OperateTitle as isize,
    TabInspect = Key::PlayTabInspect as isize,
    TabExplore = Key::PlayTabExplore as isize,
    TabCompare = Key::PlayTabCompare as isize,
    TabText = Key::PlayTabText as isize,
    GridTitle = Key::PlayGridTitle as isize,
    GridLegend = Key::PlayGridLegend as isize,
    GridPartial = Key::PlayGridPartial as isize,
    GridFailed = Key::PlayGridFailed as isize,
    NoHistory = Key::PlayNoHistory as isize,
    Offline = Key::PlayOffline as isize,
    Stopped = Key::PlayStopped as isize,
    Harmed = Key::PlayHarmed as isize,
    Writable = Key::PlayWritable as isize,
    Blocked = Key::PlayBlocked as isize,
    NoLeader = Key::PlayNoLeader as isize,
    AckedThenLost = Key::PlayAckedThenLost as isize,
    SessionTimeout = Key::PlaySessionTimeout as isize,
    LagCheck = Key::PlayLagCheck as isize,
    NextEvent = Key::PlayNextEvent as isize,
    ThisFailureOnly = Key::PlayThisFailureOnly as isize,
    Harmless = Key::PlayHarmless as isize,
    NoCureForLoss = Key::PlayNoCureForLoss as isize,
    NoCureForOutage = Key::PlayNoCureForOutage as isize,
    NothingLost = Key::PlayNothingLost as isize,
    NoVerdict = Key::PlayNoVerdict as isize,
    PriceNothing = Key::PlayPriceNothing as isize,
    PriceStopped = Key::PlayPriceStopped as isize,
    PriceUnclean = Key::PlayPriceUnclean as isize,
    PriceFewerCopies = Key::PlayPriceFewerCopies as isize,
    PriceLatency = Key::PlayPriceLatency as isize,
    HistoryDropped = Key::PlayHistoryDropped as isize,
    Challenge = Key::PlayChallenge as isize,
    Solved = Key::PlaySolved as isize,
    Hint = Key::PlayHint as isize,
    UnknownChallenge = Key::PlayUnknownChallenge as isize,
    GoalLate = Key::PlayGoalLate as isize,
    HintLate = Key::PlayHintLate as isize,
    GoalVanish = Key::PlayGoalVanish as isize,
    HintVanish = Key::PlayHintVanish as isize,
    GoalEpoch = Key::PlayGoalEpoch as isize,
    HintEpoch = Key::PlayHintEpoch as isize,
    GoalLast = Key::PlayGoalLast as isize,
    HintLast = Key::PlayHintLast as isize,
    GoalToday = Key::PlayGoalToday as isize,
    HintToday = Key::PlayHintToday as isize,
    GoalSettings = Key::PlayGoalSettings as isize,
    HintSettings = Key::PlayHintSettings as isize,
}

impl Text {
    /// The text in a language.
    #[must_use]
    pub fn text(self, lang: Lang) -> &'static str {
        pack::entry(lang, self as usize).what
    }
}

/// `{count} lost`
#[must_use]
pub fn lost(lang: Lang, count: u32) -> String {
    text!(lang, PlayLost { count })
}

/// `{event} in {seconds} s`
#[must_use]
pub fn countdown(lang: Lang, event: &str, seconds: u64) -> String {
    if seconds >= capacity::LONG_MS / 1_000 {
        return capacity::countdown(lang, event, capacity::estimate(lang, seconds * 1_000));
    }
    text!(lang, PlayCountdown { event, seconds })
}

/// `For example: {title}`
#[must_use]
pub fn example(lang: Lang, title: &str) -> String {
    text!(lang, PlayExample { title })
}

/// `Your action "{action}" cannot be replayed under these settings.`
#[must_use]
pub fn not_replayed(lang: Lang, action: &str) -> String {
    text!(lang, PlayNotReplayed { action })
}

/// `would have lost nothing. The price: {price}.`
#[must_use]
pub fn avoids_loss(lang: Lang, price: &str) -> String {
    text!(lang, PlayAvoidsLoss { price })
}

/// `would have kept the time without writes to {time}. The price: {price}.`
#[must_use]
pub fn shortens_outage(lang: Lang, time: &str, price: &str) -> String {
    text!(lang, PlayShortensOutage { time, price })
}

messages! {
    redo() = PlayRedo;
    script_stopped() = PlayScriptStopped;
    outcome_until(time) = PlayOutcomeUntil;
}

messages! {
    challenge_by_hand() = PlayChallengeByHand;
    next_challenge() = PlayNextChallenge;
    challenges() = PlayChallenges;
    challenge_welcome() = PlayChallengeWelcome;
}
