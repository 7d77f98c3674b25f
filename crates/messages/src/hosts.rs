//! Texts about frozen brokers, disks, throttles and racks.

use highwater_engine::host::HostAction;
use highwater_protocol::BrokerId;

use crate::Locale;
use crate::compose::{messages, said, sentence, text};
use crate::keys::Key;
use crate::{Lang, Sentence, capacity};

messages! {
    rack(name) = HostRack;
    with_broker(broker) = HostOfController;
    dir_offline() = HostStateDirOffline;
    still_listed_as_leader() = HostStillListedAsLeader;
    still_leader() = HostStillLeader;
    pause_member(member) = MenuPauseMember;
    resume_member(member) = MenuResumeMember;
    consume_in_rack(name) = MenuConsumeInRack;
    replace_controller_disk(controller) = MenuReplaceControllerDisk;
    unreleased() = HostUnreleased;
}

/// The state of a broker or replica in the picture.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum HostState {
    Frozen,
    DiskFull,
    DiskFailed,
    Offline,
    ReadReplica,
}

impl HostState {
    /// Its label.
    #[must_use]
    pub fn text(self, lang: Lang) -> &'static str {
        let key = match self {
            HostState::Frozen => Key::HostStateFrozen,
            HostState::DiskFull => Key::HostStateDiskFull,
            HostState::DiskFailed => Key::HostStateDiskFailed,
            HostState::Offline => Key::HostStateOffline,
            HostState::ReadReplica => Key::HostStateReadReplica,
        };
        said(lang, key)
    }
}

/// A number of records per minute, per second where that needs no fraction.
#[must_use]
pub fn rate(lang: Lang, per_minute: u32) -> String {
    match per_minute % 60 {
        0 => text!(lang, RecordsPerSecond { count: per_minute / 60 }),
        _ => text!(lang, RecordsPerMinute { count: per_minute }),
    }
}

/// The label of a throttled replica.
#[must_use]
pub fn throttled(lang: Lang, per_minute: u32) -> String {
    text!(lang, HostStateThrottled { rate: &rate(lang, per_minute) })
}

/// An action in a broker's menu.
#[must_use]
pub fn menu_item(lang: Lang, action: HostAction) -> String {
    match action {
        HostAction::Freeze => text!(lang, MenuFreeze),
        HostAction::Resume => text!(lang, MenuResume),
        HostAction::FillDisk(_) => text!(lang, MenuFillDisk),
        HostAction::FailDisk(dir) => text!(lang, MenuFailDisk { dir }),
        HostAction::RepairDisk => text!(lang, MenuRepairDisk),
        HostAction::Throttle(Some(limit)) => text!(lang, MenuThrottle { rate: &rate(lang, limit) }),
        HostAction::Throttle(None) => text!(lang, MenuUnthrottle),
        HostAction::Limit(limit, value) => {
            let (name, value) = &capacity::limit(lang, limit, value);
            text!(lang, MenuLimit { name, value })
        }
    }
}

pub(crate) fn event(locale: &Locale, broker: BrokerId, action: HostAction) -> Sentence {
    match action {
        HostAction::Freeze => sentence!(locale, HostFrozen { broker }),
        HostAction::Resume => sentence!(locale, HostResumed { broker }),
        HostAction::FillDisk(dir) => sentence!(locale, HostDiskFull { broker, dir }),
        HostAction::FailDisk(dir) => sentence!(locale, HostDiskFailed { broker, dir }),
        HostAction::RepairDisk => sentence!(locale, HostDiskRepaired { broker }),
        HostAction::Throttle(Some(limit)) => {
            sentence!(locale, HostThrottled { broker, rate: &rate(locale.lang, limit) })
        }
        HostAction::Throttle(None) => sentence!(locale, HostUnthrottled { broker }),
        HostAction::Limit(limit, value) => {
            let (name, value) = &capacity::limit(locale.lang, limit, value);
            if limit.is_throttle() {
                sentence!(locale, ThrottleSet { broker, name, value })
            } else {
                sentence!(locale, LimitSet { broker, name, value })
            }
        }
    }
}

pub(crate) fn cause(locale: &Locale, by: Key, broker: BrokerId, action: HostAction) -> String {
    match action {
        HostAction::Freeze => text!(locale, RootFreeze { by, broker }),
        HostAction::Resume => text!(locale, RootResume { by, broker }),
        HostAction::FillDisk(_) => text!(locale, RootFillDisk { by, broker }),
        HostAction::FailDisk(_) => text!(locale, RootFailDisk { by, broker }),
        HostAction::RepairDisk => text!(locale, RootRepairDisk { by, broker }),
        HostAction::Throttle(Some(limit)) => {
            text!(locale, RootThrottle { by, broker, rate: &rate(locale.lang, limit) })
        }
        HostAction::Throttle(None) => text!(locale, RootUnthrottle { by, broker }),
        HostAction::Limit(limit, value) => {
            let (name, value) = &capacity::limit(locale.lang, limit, value);
            text!(locale, RootLimit { by, broker, name, value })
        }
    }
}

pub(crate) fn clause(lang: Lang, who: &str, action: HostAction) -> String {
    match action {
        HostAction::Freeze => text!(lang, StepFrozen { who }),
        HostAction::Resume => text!(lang, StepResumed { who }),
        HostAction::FillDisk(_) => text!(lang, StepDiskFull { who }),
        HostAction::FailDisk(_) => text!(lang, StepDiskFailed { who }),
        HostAction::RepairDisk => text!(lang, StepDiskRepaired { who }),
        HostAction::Throttle(Some(_)) => text!(lang, StepThrottled { who }),
        HostAction::Throttle(None) => text!(lang, StepUnthrottled { who }),
        HostAction::Limit(limit, value) => {
            let (name, value) = &capacity::limit(lang, limit, value);
            text!(lang, StepLimit { who, name, value })
        }
    }
}
