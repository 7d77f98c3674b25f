//! The tabs of the partitions: one for all of them, and one for the logs of each.

use highwater_messages::result as words;
use highwater_protocol::{BrokerId, PartitionId};
use highwater_scenario::outcome::user_partitions;
use yew::prelude::*;

use super::Ui;
use crate::intent::{Intent, Partitions};

#[component]
pub(crate) fn Placement(ui: &Ui) -> Html {
    let store = ui.store();
    if !store.has_placement() {
        return Html::default();
    }
    let opened = store.opened_partition();
    let state = store.timeline().state_at(store.position());
    let lost = state.lost_records();
    let ids = |brokers: &[BrokerId]| match brokers {
        [] => "–".to_owned(),
        _ => state.node_ids().join(brokers.iter().copied()),
    };
    let is_one_topic =
        user_partitions(&state).count() == state.topic_partitions(PartitionId(0)).count();
    let button = |id| {
        let (partition, name) = (state.registration(id)?, state.config().partition_name(id));
        let title = words::placed(
            ui.lang,
            &name,
            ids(&partition.replicas),
            ids(partition.leader.as_slice()),
            ids(&partition.isr),
        );
        let has_loss = lost.keys().any(|batch| state.ledger().batch(*batch).partition == id);
        let number = state
            .config()
            .partition(id)
            .filter(|_| is_one_topic)
            .map(|(_, number)| format!("P{number}"));
        Some(html! {
            <button type="button" data-testid={format!("open-partition-{}", id.0)} {title} aria-pressed={(Some(id) == opened).to_string()}
                onclick={ui.send(Intent::OpenPartitions(Partitions::One(id)))}>
                <b class={classes!(has_loss.then_some("loss"))}>{ number.unwrap_or(name) }if has_loss { { " ✗" } }</b>
            </button>
        })
    };
    html! {
        <div class="placement scroll" role="group" aria-label={words::placement(ui.lang)}>
            { ui.toggle("open-partitions", &words::all_partitions(ui.lang), opened.is_none(), Intent::OpenPartitions(Partitions::All)) }
            { for user_partitions(&state).filter_map(button) }
        </div>
    }
}
