//! The manual's page on outcomes is written from the table of measures.

use std::fmt::Write;

use expect_test::expect_file;
use highwater_assessment::assessment::{
    GROWING_WAIT_MS, LONG_OUTAGE_MS, LONG_WAIT_MS, Measure, OUTAGE_MS, Role, SLOW_ACK_MS,
};
use highwater_messages::Lang;

fn table(role: Role) -> String {
    let mut table = "| Measure | Key | Meaning |\n|---|---|---|".to_owned();
    for measure in Measure::ALL.iter().filter(|measure| measure.role() == role) {
        write!(
            table,
            "\n| {} | `{}` | {} |",
            measure.label(Lang::En),
            measure.key(),
            measure.meaning()
        )
        .unwrap();
    }
    table
}

#[test]
fn the_page_on_outcomes_is_that_of_the_table() {
    expect_file!["../../../docs/outcomes.md"].assert_eq(&format!(
        include_str!("outcomes.template"),
        record_harm = table(Role::RecordHarm),
        service_harm = table(Role::ServiceHarm),
        cost = table(Role::Cost),
        context = table(Role::Context),
        outage = OUTAGE_MS / 1_000,
        long_outage = LONG_OUTAGE_MS / 1_000,
        slow_ack = SLOW_ACK_MS,
        long_wait = LONG_WAIT_MS / 1_000,
        growing_wait = GROWING_WAIT_MS / 1_000,
    ));
}
