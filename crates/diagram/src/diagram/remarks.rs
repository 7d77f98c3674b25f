//! What is wrong with a replica, in the free space after its records.

use highwater_engine::Node;
use highwater_engine::event::ElectedFrom;
use highwater_messages::{Label, capacity, hosts, marks, metadata, picture, result};
use highwater_protocol::{BrokerId, PartitionId};

use super::canvas::{Canvas, when};
use super::columns::Column;
use super::text::{Line, prefixes};
use super::{Diagram, links, membership, racks};
use crate::draw::{Shape, Style};
use crate::layout::Box4;
use crate::model::{Fate, LaneView, MembershipView, PartitionView, RoleView};

/// A replica that lacks so many records is labelled with their number.
const FAR_BEHIND: u32 = 3;

/// A label beside a replica.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Remark {
    /// A reassignment has removed it.
    Removed,
    EmptyLeader,
    DirOffline,
    /// It is down, and the controller has not replaced it.
    StillLeader,
    /// It is the leader and is down, and the controller has not fenced it.
    DownUnnoticed,
    /// Its log differs from the leader's from this offset on.
    Diverges(u32),
    Behind(u32),
    BytesBehind(u64),
    EmptyLog,
    /// Its broker runs again after its disk was replaced, and it has no records.
    NewDisk,
    Throttled(u32),
    OutOfIsr,
    LastInSync,
    NoLink(Vec<Node>),
    /// It has records of a partition that the cluster has forgotten.
    Forgotten,
    /// It has been elected since the previous moment.
    Elected(ElectedFrom),
}

impl Diagram<'_> {
    pub(super) fn is_forgotten(&self, partition: &PartitionView) -> bool {
        let loss = self.applications.and_then(|snapshot| snapshot.metadata_loss.as_ref());
        loss.is_some_and(|loss| loss.partitions.contains(&PartitionId(partition.id)))
    }

    /// Whether a partition lacks a leader, and the controller knows that this broker did not shut down cleanly.
    pub(super) fn has_unclean_shutdown(&self, broker: u8) -> bool {
        self.applications
            .is_some_and(|snapshot| snapshot.unclean_shutdowns.contains(BrokerId(broker)))
            && self
                .scene
                .partitions
                .iter()
                .any(|partition| partition.leader.is_none() && partition.replicas.contains(&broker))
    }

    fn election_remark(&self, partition: &PartitionView, lane: &LaneView) -> Option<Remark> {
        let (leader, from) = self.applications?.elections.get(&partition.id)?;
        let is_elected = *leader == lane.broker && partition.leader == Some(lane.broker);
        is_elected.then_some(Remark::Elected(*from))
    }

    /// The labels of a replica, the most important first.
    #[must_use]
    pub fn remarks(&self, partition: &PartitionView, lane: &LaneView) -> Vec<Remark> {
        let is_left_empty = self.is_interactive
            && lane.leo == 0
            && self.scene.replicas(partition.id).any(|other| other.leo > 0);
        let omitted = self.subject.omitted;

        match lane.role {
            _ if self.is_forgotten(partition) => {
                return Vec::from_iter((lane.start < lane.leo).then_some(Remark::Forgotten));
            }
            _ if self.is_interactive && !partition.replicas.contains(&lane.broker) => {
                return vec![Remark::Removed];
            }
            RoleView::Leader | RoleView::Elected if is_left_empty => {
                return vec![Remark::EmptyLeader];
            }
            RoleView::Offline => return vec![Remark::DirOffline],
            RoleView::Down if partition.leader == Some(lane.broker) && !omitted.leader => {
                let is_fenced =
                    self.scene.broker(lane.broker).is_some_and(|broker| broker.fenced.is_some());
                // Without a majority, no time that passes will change it.
                let quorum = self.applications.and_then(|snapshot| snapshot.quorum);
                let is_stuck = quorum.is_some_and(|quorum| quorum.running < quorum.majority);
                return vec![if is_fenced || is_stuck {
                    Remark::StillLeader
                } else {
                    Remark::DownUnnoticed
                }];
            }
            _ => {}
        }
        let leader = self.scene.leader(partition.id);
        let divergence = self
            .applications
            .and_then(|snapshot| snapshot.divergences.get(&(lane.broker, lane.partition)));
        let has_new_disk =
            self.applications.is_some_and(|it| it.replaced_disks.contains(BrokerId(lane.broker)));
        let mut remarks = match leader.map_or(0, |leader| leader.leo.saturating_sub(lane.leo)) {
            _ if let Some(offset) = divergence => vec![Remark::Diverges(*offset)],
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
        remarks.splice(..0, self.election_remark(partition, lane));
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
            Remark::Forgotten => (metadata::stray(lang), Some(metadata::stray_short(lang))),
            Remark::Elected(ElectedFrom::Isr) => (marks::elected_from_isr(lang), None),
            Remark::Elected(ElectedFrom::Elr) if diagram.subject.omitted.elr => {
                (picture::last_in_sync(lang), None)
            }
            Remark::Elected(ElectedFrom::LastKnownLeader) if diagram.subject.omitted.elr => {
                (marks::elected_last_short(lang), None)
            }
            Remark::Elected(ElectedFrom::Elr) => {
                (marks::elected_from_elr(lang), Some(marks::elected_from_elr_short(lang)))
            }
            Remark::Elected(ElectedFrom::LastKnownLeader) => {
                (marks::elected_last(lang), Some(marks::elected_last_short(lang)))
            }
            Remark::Elected(ElectedFrom::AnyReplica) => (marks::elected_unclean(lang), None),
            Remark::EmptyLeader => (result::empty_leader(lang), None),
            Remark::DirOffline => (
                hosts::dir_offline(lang),
                Some(hosts::HostState::Offline.text(lang).to_ascii_lowercase()),
            ),
            Remark::StillLeader => {
                (hosts::still_listed_as_leader(lang), Some(hosts::still_leader(lang)))
            }
            Remark::DownUnnoticed => (picture::leader_down(lang), Some(picture::not_noticed(lang))),
            Remark::Diverges(offset) => {
                (picture::diverges_at(lang, offset), Some(picture::diverged(lang)))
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

/// The remarks about elections, which no other part of the text alternative has.
pub(super) fn describe(diagram: &Diagram<'_>) -> Vec<String> {
    let unclean =
        diagram.scene.brokers.iter().filter(|broker| diagram.has_unclean_shutdown(broker.id));
    let mut sentences = Vec::from_iter(unclean.map(|broker| {
        format!(
            "{}: {}",
            diagram.locale.broker(broker.id),
            marks::unclean_shutdown(diagram.locale.lang)
        )
    }));
    for partition in &diagram.scene.partitions {
        for lane in diagram.scene.replicas(partition.id) {
            sentences.extend(diagram.election_remark(partition, lane).map(|remark| {
                format!(
                    "{}, {}: {}",
                    diagram.locale.broker(lane.broker),
                    lane.name,
                    remark.wordings(diagram).0
                )
            }));
        }
    }
    sentences
}

/// The labels of a replica, in a card at the height `top`.
pub(super) fn draw(
    canvas: &mut Canvas<'_>,
    partition: &PartitionView,
    lane: &LaneView,
    column: &Column,
    top: i32,
) -> Vec<Shape> {
    let diagram = canvas.diagram;
    let last = lane.cells.iter().rfind(|cell| column.cell(cell.offset).is_some());
    // Lost records beyond the log end can be folded, and have their dots too.
    let last_lost = lane.cells.iter().rfind(|cell| cell.fate == Fate::Lost);
    let end =
        last.into_iter().chain(last_lost).fold(lane.leo, |end, cell| end.max(cell.offset + 1));
    let x = column.window.after(end) + 6;
    let mut free = Box4 { x, w: column.log.right() - x, ..column.log };
    let elr = membership::elr_label(canvas, partition, lane, &mut free, top);
    let is_lost = last.is_some_and(|cell| cell.fate == Fate::Lost);
    let remarks = diagram.remarks(partition, lane);
    let election = diagram.election_remark(partition, lane).map(|remark| remark.wordings(diagram));
    let wordings = if is_lost {
        let lost = Label::LostRecord.text(diagram.locale.lang).to_owned();
        let reasons = election.into_iter().flat_map(|(long, short)| [Some(long), short]).flatten();
        let with_reason = Vec::from_iter(reasons.map(|reason| format!("{lost} · {reason}")));
        [with_reason, vec![diagram.lost_text(), lost]].concat()
    } else {
        let (texts, short): (Vec<_>, Vec<_>) =
            remarks.iter().map(|it| it.wordings(diagram)).unzip();
        prefixes(&texts).into_iter().chain(short.into_iter().flatten()).collect()
    };
    let tone = when(
        is_lost || remarks == [Remark::Forgotten] || lane.role == RoleView::Offline,
        Style::Bad,
    );
    let line = Line::first(&wordings, Style::Note, free.w);
    line.map(|line| line.tone(tone).at(x, free.centre().1)).into_iter().chain(elr).collect()
}
