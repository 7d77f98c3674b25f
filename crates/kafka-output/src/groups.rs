//! What `kafka-consumer-groups.sh --describe` prints.
//!
//! The first group is called [`GROUP`], and consumers `g1`, `g2` and so on. Ids of members and hosts are made up, and the same
//! each time. Source: `ConsumerGroupCommand`.

use std::fmt::Write;

use highwater_engine::group_status::GroupStatus;
use highwater_engine::{Cluster, PartitionId};
use highwater_protocol::group::progress::Distance;
use highwater_protocol::group::{GroupMember, GroupState};
use highwater_protocol::sorting::SharedSort;

/// The group's id. The model has none.
pub const GROUP: &str = "orders-app";

/// How wide columns are at least; the last one is as wide as it is.
const WIDTHS: [usize; 9] = [15, 15, 10, 15, 15, 15, 15, 15, 0];

const HEAD: [&str; 9] = [
    "GROUP",
    "TOPIC",
    "PARTITION",
    "CURRENT-OFFSET",
    "LOG-END-OFFSET",
    "LAG",
    "CONSUMER-ID",
    "HOST",
    "CLIENT-ID",
];

/// The offsets of each group: a line for each partition that somebody reads or that has a committed offset. `None` if there is
/// no group.
#[must_use]
pub fn describe(cluster: &Cluster) -> Option<String> {
    cluster.config().group?;
    Some(cluster.groups().map(|group| describe_group(cluster, group)).collect())
}

fn describe_group(cluster: &Cluster, status: GroupStatus<'_>) -> String {
    let (group, name) = (status.state(), status.name().as_deref().unwrap_or(GROUP));
    let mut text = match group.state {
        GroupState::Empty => format!("\nConsumer group '{name}' has no active members.\n"),
        GroupState::Stable => String::new(),
        _ => format!("\nWarning: Consumer group '{name}' is rebalancing.\n"),
    };
    let mut members: Vec<&GroupMember> = group.members.iter().collect();
    members.sort_shared_by_key(|member| std::cmp::Reverse(member.assigned.len()));
    let owned =
        members.iter().flat_map(|member| member.assigned.iter().map(|id| (*id, Some(*member))));
    let mut rows: Vec<(PartitionId, Option<&GroupMember>)> = owned.collect();
    for id in status.partitions() {
        if status.committed(id).is_some() && rows.iter().all(|(known, _)| *known != id) {
            rows.push((id, None));
        }
    }
    let mut lines = vec![HEAD.map(str::to_owned)];
    lines.extend(rows.into_iter().map(|(id, member)| row(cluster, status, id, member)));
    let wide = |column: usize| lines.iter().map(|line| line[column].len()).max().unwrap_or(0);
    let widths: Vec<usize> = WIDTHS
        .iter()
        .enumerate()
        .map(|(column, least)| if *least == 0 { 0 } else { wide(column).max(*least) })
        .collect();
    for line in &lines {
        let cells = line.iter().zip(&widths).map(|(cell, width)| format!("{cell:<width$}"));
        // Writing to a string can't fail.
        let _ = write!(text, "\n{}", cells.collect::<Vec<_>>().join(" "));
    }
    text.push('\n');
    text
}

fn row(
    cluster: &Cluster,
    status: GroupStatus<'_>,
    id: PartitionId,
    member: Option<&GroupMember>,
) -> [String; 9] {
    let dash = || "-".to_owned();
    let topic = cluster.config().partition(id);
    let (topic, number) = topic.map_or(("?", 0), |(topic, number)| (&*topic.name, number));
    let progress = status.progress(id);
    let end = progress.map_or_else(dash, |known| known.end.to_string());
    let lag = progress.and_then(|known| known.distance(Distance::Lag));
    let who = member.map(|member| member.claim.member);
    [
        status.name().as_deref().unwrap_or(GROUP).to_owned(),
        topic.to_owned(),
        number.to_string(),
        status.committed(id).map_or_else(dash, |at| at.to_string()),
        end,
        lag.map_or_else(dash, |lag| lag.to_string()),
        who.map_or_else(dash, |id| {
            format!("g{}-{:08x}-0000-4000-8000-{:012x}", id.consumer, id.process, id.consumer)
        }),
        who.map_or_else(dash, |id| format!("/10.0.0.{}", 100 + u32::from(id.consumer))),
        who.map_or_else(dash, |id| format!("g{}", id.consumer)),
    ]
}
