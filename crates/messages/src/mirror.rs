//! Texts about a mirrored pair.

use highwater_engine::Stop;
use highwater_engine::capacity::Amount;
use highwater_engine::command::PairCommand;
use highwater_engine::mirror::Site;
use highwater_engine::pair::{MirrorFate, MirrorState};

use crate::Lang;
use crate::compose::text;
pub use crate::messages::mirror::*;

/// A cluster's name within a sentence.
#[must_use]
pub fn site(lang: Lang, site: Site) -> String {
    title(lang, site).to_ascii_lowercase()
}

#[must_use]
pub fn title(lang: Lang, site: Site) -> String {
    match site {
        Site::Source => text!(lang, PairSource),
        Site::Target => text!(lang, PairTarget),
    }
}

/// A number of records, with the noun.
#[must_use]
pub fn records(lang: Lang, count: u64) -> String {
    if count == 1 { text!(lang, PairOneRecord) } else { text!(lang, PairRecords { count }) }
}

/// `3 records` or `15 MB`
#[must_use]
pub fn amount(lang: Lang, amount: Amount) -> String {
    match amount {
        Amount::Records(count) => records(lang, count),
        Amount::Bytes(bytes) => text!(lang, PairBytes { size: &crate::capacity::size(bytes) }),
    }
}

/// What MirrorMaker does, in a few words.
#[must_use]
pub fn state(lang: Lang, state: MirrorState) -> String {
    match state {
        MirrorState::Copying => text!(lang, PairCopying),
        MirrorState::Stopped => text!(lang, PairStopped),
        MirrorState::Disconnected(it) => text!(lang, PairDisconnected { cluster: site(lang, it) }),
        MirrorState::Waiting(it) => text!(lang, PairWaiting { cluster: site(lang, it) }),
    }
}

/// Whether the target has a record, and why not.
#[must_use]
pub fn fate(lang: Lang, fate: MirrorFate) -> String {
    match fate {
        MirrorFate::Copied => text!(lang, PairFateCopied),
        MirrorFate::Pending => text!(lang, PairFatePending),
        MirrorFate::Stranded => text!(lang, PairFateStranded),
        MirrorFate::Buffered => text!(lang, PairFateBuffered),
        MirrorFate::LostInSource => text!(lang, PairFateLostInSource),
        MirrorFate::DeletedInSource => text!(lang, PairFateDeletedInSource),
        MirrorFate::Skipped => text!(lang, PairFateSkipped),
        MirrorFate::LostInTarget => text!(lang, PairFateLostInTarget),
        MirrorFate::NotRequired => text!(lang, PairFateNotRequired),
    }
}

/// A command as a menu offers it.
#[must_use]
pub fn command(lang: Lang, command: PairCommand) -> String {
    match command {
        PairCommand::StopMirror(Stop::Clean) => text!(lang, PairDoStop),
        PairCommand::StopMirror(_) => text!(lang, PairDoCrash),
        PairCommand::StartMirror => text!(lang, PairDoStart),
        PairCommand::CutMirror(it) => text!(lang, PairDoCut { cluster: site(lang, it) }),
        PairCommand::HealMirror(it) => text!(lang, PairDoHeal { cluster: site(lang, it) }),
        PairCommand::StopCluster(it, _) => text!(lang, PairDoLose { cluster: site(lang, it) }),
        PairCommand::StartCluster(it) => text!(lang, PairDoRestore { cluster: site(lang, it) }),
        PairCommand::FailOver => text!(lang, PairDoFailOver),
    }
}
