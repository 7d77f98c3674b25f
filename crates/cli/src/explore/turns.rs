//! What is searched where nobody says how much may happen: three bounds in turn, until something is found.
//!
//! Whoever lets an operator move a partition to a single replica needs no search to see what a power cut does then. So
//! faults and operations are mostly looked at apart, and what comes out is worth reading.

use highwater_explorer::kafka::Disturbance;
use highwater_explorer::session::{KafkaRequest, SearchRequest};

/// How many operations are looked at where nothing goes wrong. Three replicas with four take minutes.
const OPERATIONS: u8 = 3;

/// First what an operator does without any fault; then faults alone; then one of each, with every disk whole.
pub(super) fn of(request: SearchRequest) -> Vec<SearchRequest> {
    let SearchRequest::Kafka(alone) = request else { return vec![request] };
    let with = |faults: u8, operations: u8| {
        let mut request = alone;
        request.budget.faults.total = faults;
        request.budget.operations.total = operations;
        request
    };
    let mut mixed: KafkaRequest = with(1, 1);
    mixed.budget.faults = mixed.budget.faults.with(Disturbance::POWER_CUT, 0);
    [with(0, OPERATIONS), alone, mixed].map(SearchRequest::Kafka).to_vec()
}
