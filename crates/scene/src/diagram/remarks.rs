//! What is wrong with a replica, in the free space after its records.

use highwater_engine::Node;
use highwater_phrase::{Label, capacity, hosts, picture, result};
use highwater_protocol::BrokerId;

use super::canvas::when;
use super::columns::Column;
use super::text::{Line, prefixes};
use super::{Diagram, links, racks};
use crate::draw::{Shape, Style};
use crate::model::{Fate, LaneView, MembershipView, PartitionView, RoleView};

/// A replica that lacks so many records is labelled with their number.
const FAR_BEHIND: u32 = 3;

/// A label beside a replica.
#[doc(hidden)]
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Remark {
    /// A reassignment has removed it.
    Removed,
    EmptyLeader,
    DirOffline,
    /// It is down, and the controller has not replaced it.
    StillLeader,
    Behind(u32),
    BytesBehind(u64),
    EmptyLog,
    /// Its broker runs again after its disk was replaced, and it has no records.
    NewDisk,
    Throttled(u32),
    OutOfIsr,
    LastInSync,
    NoLink(Vec<Node>),
}

impl Diagram<'_> {
    /// The labels of a replica, the most important first.
    #[doc(hidden)]
    #[must_use]
    pub fn remarks(&self, partition: &PartitionView, lane: &LaneView) -> Vec<Remark> {
        let replicas = || {
            self.scene
                .brokers
                .iter()
                .flat_map(|it| &it.lanes)
                .filter(|it| it.partition == lane.partition)
        };
        let is_left_empty = self.is_interactive && lane.leo == 0 && replicas().any(|it| it.leo > 0);
        let omitted = self.subject.omitted;
        match lane.role {
            _ if self.is_interactive && !partition.replicas.contains(&lane.broker) => {
                return vec![Remark::Removed];
            }
            RoleView::Leader | RoleView::Elected if is_left_empty => {
                return vec![Remark::EmptyLeader];
            }
            RoleView::Offline => return vec![Remark::DirOffline],
            RoleView::Down if partition.leader == Some(lane.broker) && !omitted.leader => {
                return vec![Remark::StillLeader];
            }
            _ => {}
        }
        let leader = replicas().find(|it| Some(it.broker) == partition.leader);
        let has_new_disk =
            self.applications.is_some_and(|it| it.replaced_disks.contains(BrokerId(lane.broker)));
        let mut remarks = match leader.map_or(0, |leader| leader.leo.saturating_sub(lane.leo)) {
            FAR_BEHIND..
                if let Some(&bytes @ 1..) =
                    self.sizes(lane.broker).and_then(|it| it.backlogs.get(&lane.partition)) =>
            {
                vec![Remark::BytesBehind(bytes)]
            }
            behind @ FAR_BEHIND.. => vec![Remark::Behind(behind)],
            0 if is_left_empty && lane.role != RoleView::Down => vec![Remark::EmptyLog],
            _ if has_new_disk && lane.leo == 0 && lane.role != RoleView::Down => {
                vec![Remark::NewDisk]
            }
            _ => Vec::new(),
        };
        if let RoleView::Throttled(_, rate) = lane.role {
            remarks.push(Remark::Throttled(rate));
        }
        // The details of a single partition already say it.
        let is_said = self.is_detailed && !self.has_several_partitions();
        remarks.extend(match lane.membership {
            _ if is_said || omitted.isr => None,
            MembershipView::Outside => Some(Remark::OutOfIsr),
            MembershipView::Elr if omitted.elr && partition.isr.is_empty() => {
                Some(Remark::LastInSync)
            }
            MembershipView::Elr if omitted.elr => Some(Remark::OutOfIsr),
            MembershipView::Isr | MembershipView::Elr => None,
        });
        let cut = links::neighbours(&racks::single_cuts(self), Node::Broker(BrokerId(lane.broker)));
        remarks.extend((!cut.is_empty()).then_some(Remark::NoLink(cut)));
        remarks
    }
}

impl Remark {
    /// Its text, and a shorter one if it has any.
    fn wordings(&self, diagram: &Diagram<'_>) -> (String, Option<String>) {
        let lang = diagram.locale.lang;
        match self {
            Remark::Removed => (picture::removed_replica(lang), None),
            Remark::EmptyLeader => (result::empty_leader(lang), None),
            Remark::DirOffline => (
                hosts::dir_offline(lang),
                Some(hosts::HostState::Offline.text(lang).to_lowercase()),
            ),
            Remark::StillLeader => {
                (hosts::still_listed_as_leader(lang), Some(hosts::still_leader(lang)))
            }
            Remark::BytesBehind(bytes) => (capacity::behind(lang, capacity::size(*bytes)), None),
            Remark::Behind(count) => (picture::behind(lang, *count), None),
            Remark::EmptyLog => (result::empty_log(lang), None),
            Remark::Throttled(rate) => {
                (hosts::throttled(lang, *rate), Some(hosts::rate(lang, *rate)))
            }
            Remark::NewDisk => (result::new_disk(lang), Some(result::empty_log(lang))),
            Remark::OutOfIsr => (Label::OutOfIsr.text(lang).to_owned(), None),
            Remark::LastInSync => (picture::last_in_sync(lang), None),
            Remark::NoLink(nodes) => (diagram.locale.cut_links(nodes).unwrap_or_default(), None),
        }
    }
}

pub(super) fn draw(
    diagram: &Diagram<'_>,
    partition: &PartitionView,
    lane: &LaneView,
    column: &Column,
) -> Option<Shape> {
    let last = lane.cells.iter().rfind(|cell| column.cell(cell.offset).is_some());
    let x = column.window.after(last.map_or(0, |cell| cell.offset + 1).max(lane.leo)) + 10;
    let is_lost = last.is_some_and(|cell| cell.fate == Fate::Lost);
    let wordings = if is_lost {
        vec![diagram.lost_text(), Label::LostRecord.text(diagram.locale.lang).to_owned()]
    } else {
        let (texts, short): (Vec<_>, Vec<_>) =
            diagram.remarks(partition, lane).iter().map(|it| it.wordings(diagram)).unzip();
        prefixes(&texts).into_iter().chain(short.into_iter().flatten()).collect()
    };
    let line = Line::first(&wordings, Style::Note, column.log.right() - x)?;
    Some(
        line.tone(when(is_lost || lane.role == RoleView::Offline, Style::Bad))
            .at(x, column.log.centre().1),
    )
}
