//! States generated per second, and bytes per distinct state, of the abstract model and of one Kafka partition.

use std::time::Instant;

use highwater_explorer::kafka::{Forbidden, Kafka, Settings, usual_budget};
use highwater_explorer::reference::{Bounds, Reference, ReferenceInvariant, Variant};
use highwater_explorer::search::{Budget, Model, Status, Walk};
use highwater_protocol::Generation;

const ROUNDS: usize = 10;

/// Reports the best round.
fn measure<M: Model + Clone>(name: &str, model: &M, budget: Budget) {
    let rounds = (0..ROUNDS).map(|_| {
        let began = Instant::now();
        let mut search = Walk::new(model.clone(), budget);
        assert_eq!(search.run_to_answer(), Status::Exhausted);
        (began.elapsed(), search.progress())
    });
    let (time, progress) = rounds.min_by_key(|(time, _)| *time).expect("a round");
    let rate = u128::from(progress.generated) * 1_000_000 / time.as_micros().max(1);
    let size = progress.bytes / u64::from(progress.distinct);
    eprintln!("{name}: {rate} states/s; {} distinct, {size} bytes each", progress.distinct);
}

fn main() {
    let bounds = Bounds::new(3, 2, 2, 2).expect("small enough");
    let model =
        Reference { variant: Variant::Kip320, bounds, claim: ReferenceInvariant::StrongIsr };
    measure("reference kip320 3/2/2/2", &model, Budget::unlimited());

    let settings = Settings::usual(Generation::Strict);
    let model = Kafka::new(settings, Forbidden::AckedRecordLost).expect("settings that fit");
    measure("kafka strict 3/2, two faults", &model, usual_budget(2));
}
