//! The groups of a broker's menu.

use highwater_engine::Command;
use highwater_engine::host::HostAction;
use highwater_messages::{Lang, menus as words};

use super::{Action, MenuItem};

#[derive(Clone, Copy, PartialEq, Eq)]
enum Group {
    Process,
    Disk,
    Network,
    Partition,
}

impl Group {
    fn of(action: &Action) -> Group {
        let command = match action {
            Action::DestroyDisk(_) => return Group::Disk,
            Action::ToggleLink(..) => return Group::Network,
            Action::Do(command) => Some(command),
            Action::Statement(statement) => statement.command(),
            _ => None,
        };
        match command {
            Some(
                Command::Flush(_)
                | Command::Host(
                    _,
                    HostAction::FillDisk(_) | HostAction::FailDisk(_) | HostAction::RepairDisk,
                ),
            ) => Group::Disk,
            Some(
                Command::Slow(..)
                | Command::CutLink(..)
                | Command::HealLink(..)
                | Command::Host(_, HostAction::Throttle(_) | HostAction::Limit(..)),
            ) => Group::Network,
            Some(Command::Elect(..)) => Group::Partition,
            _ => Group::Process,
        }
    }

    fn title(self, lang: Lang) -> String {
        match self {
            Group::Process => words::group_process(lang),
            Group::Disk => words::group_disk(lang),
            Group::Network => words::group_network(lang),
            Group::Partition => words::group_partition(lang),
        }
    }
}

/// The items by what they act on, each group with its title.
#[must_use]
pub fn grouped(items: &[MenuItem], lang: Lang) -> Vec<(String, Vec<&MenuItem>)> {
    let of_group = |group: Group| {
        (
            group.title(lang),
            Vec::from_iter(items.iter().filter(|item| Group::of(&item.action) == group)),
        )
    };
    let groups = [Group::Process, Group::Disk, Group::Network, Group::Partition].map(of_group);
    groups.into_iter().filter(|(_, items)| !items.is_empty()).collect()
}
