//! A load beside the same traffic record by record. `LOAD_SEEDS=2000` tries more scripts.

use std::mem::discriminant;
use std::rc::Rc;

use highwater_assessment::assessment::{Assessment, Measure, Status};
use highwater_scenario::model::Scenario;
use highwater_scenario::{Settings, Timeline};
use highwater_storyboard::Storyboard;
use highwater_storyboard::cause::DecisionKind;
use highwater_test_support::{Rand32, load_seeds, pick};
use rayon::prelude::*;

/// Record by record, a result depends on where the last batch and the last fetch are. A load has the mean of that.
const FAULT_TIMES: u64 = 4;

const FAULTS: [&str; 5] = [
    "wait 5s",
    "stop 0 crash;wait 5s;start 0",
    "stop 0 clean;wait 5s;start 0",
    "stop 1,2 clean;wait 6300ms;start 1,2",
    "stop 1 crash;wait 5s;start 1",
];

/// What is said about a run.
struct Judgement {
    assessment: Assessment,
    /// The decision behind its worst harm.
    cause: Option<DecisionKind>,
}

impl Judgement {
    /// The brokers and the sizes that a decision names can depend on the millisecond of the fault.
    fn agrees_with(&self, other: &Judgement) -> bool {
        let [own, other] = [self, other].map(|Judgement { assessment, cause }| {
            (assessment.status(), assessment.worst_harm(), cause.as_ref().map(discriminant))
        });
        own == other
    }

    fn text(&self) -> String {
        format!("{:?} by {:?}", self.assessment.worst_harm(), self.cause)
    }
}

struct Case {
    setup: String,
    traffic: String,
    rate: u64,
    partitions: u64,
    record_size: u64,
    fault: &'static str,
    at: u64,
    round_trip: u64,
}

impl Case {
    fn new(seed: u64) -> Case {
        let random = &mut Rand32::new(seed);
        let (rate, record_size) = pick(
            random,
            &[(20, 1_000), (100, 200), (101, 1_000), (400, 500), (1_000, 100), (2_000, 100)],
        );
        let delay = pick(random, &[1, 10]);
        let client = pick(
            random,
            &["", "", "set linger.ms=0", "set linger.ms=50", "idempotence off", "set send=sync"],
        );
        let fault = pick(random, &FAULTS);
        // The exponential backoff of newer clients is too long for these timeouts: its phase would decide what expires.
        let version = if fault.contains("1,2") { "client.version=3.6" } else { "" };
        let (partitions, keys) = pick(random, &[(1, ""), (3, "keys=30")]);
        let acks = pick(random, &["all", "all", "1", "0"]);
        Case {
            setup: format!(
                "cluster kafka=4.4 {version} brokers=3;topic t partitions={partitions} rf=3 min.insync.replicas=2;\
                 set network.delay.ms={delay};set replica.socket.receive.buffer.bytes=-1;\
                 set broker.heartbeat.interval.ms=200;set broker.session.timeout.ms=1500;\
                 set replica.fetch.wait.max.ms=50;set request.timeout.ms=1000;set delivery.timeout.ms=4000;{client}"
            ),
            traffic: format!(
                "{rate}/s to t record.size={record_size}B {keys} acks={acks} producers=1"
            ),
            rate,
            partitions,
            record_size,
            fault,
            at: 1_500 + u64::from(random.rand_range(0..1_000)),
            round_trip: 2 * delay,
        }
    }

    fn text(&self, at: u64) -> String {
        let Case { setup, traffic, fault, .. } = self;
        format!(
            "scenario t;{setup};traffic {traffic};wait {at}ms;{fault};wait 1s;traffic off;wait 5s"
        )
    }

    fn play(&self, at: u64, prepare: fn(Scenario) -> Scenario) -> Judgement {
        let scenario = Scenario::parse(&self.text(at).replace(';', "\n")).unwrap();
        let run = Timeline::run(Rc::new(prepare(scenario)), Settings::NONE).unwrap();
        let assessment = Assessment::of(&run);
        let storyboard = assessment.worst_harm().map(|_| Storyboard::new(run, None));
        let cause = storyboard.and_then(|it| Some(it.cause()?.decisions().next()?.kind));
        Judgement { assessment, cause }
    }

    fn check(&self) -> Result<(), String> {
        let load = self.play(self.at, |scenario| scenario);
        let period = self.round_trip.max(1_000 / self.rate);
        let times = (0..FAULT_TIMES).map(|index| self.at + period * index / FAULT_TIMES);
        let singles = Vec::from_iter(times.map(|at| self.play(at, Scenario::with_single_records)));
        assert!(load.assessment.outcome.bytes.is_some());
        assert!(singles[0].assessment.outcome.bytes.is_none());
        if load.assessment.worst_harm().is_some() && load.cause.is_none() {
            return Err(format!("no cause: {}", load.text()));
        }
        // A fault that harms in one millisecond of ten can miss all of those times.
        let mut further = (1..16).flat_map(|step| [step, step * (3_000 / self.rate).max(4)]);
        let play_later = |later| self.play(self.at + later, Scenario::with_single_records);
        if !singles.iter().any(|single| single.agrees_with(&load))
            && !further.any(|later| play_later(later).agrees_with(&load))
        {
            return Err(format!("{} | {}", load.text(), singles[0].text()));
        }
        if self.fault == "wait 5s" && !self.setup.ends_with("sync") {
            assert_eq!(load.assessment.status(), Status::Clear, "{}", self.text(self.at));
        }
        use Measure::{Acknowledged, Duplicated, Lost, NeverSent, Rejected, Unknown};
        for measures in
            [&[Acknowledged][..], &[Lost], &[Duplicated], &[NeverSent], &[Rejected, Unknown]]
        {
            let amount = |run: &Judgement| {
                measures.iter().map(|measure| run.assessment.number(*measure)).sum::<u64>()
            };
            let mean = singles.iter().map(amount).sum::<u64>() / FAULT_TIMES;
            // Each partition has batches of its own.
            if amount(&load).abs_diff(mean)
                > (mean / 10).max(self.partitions * 16_384 / self.record_size)
            {
                return Err(format!("{measures:?}: {} | {mean}", amount(&load)));
            }
        }
        Ok(())
    }
}

#[test]
fn a_load_has_the_result_of_its_records_one_by_one() {
    let failures: Vec<String> = load_seeds(60)
        .into_par_iter()
        .map(Case::new)
        .filter_map(|case| Some(format!("{}\n  {}", case.text(case.at), case.check().err()?)))
        .collect();
    assert!(failures.is_empty(), "{} failed:\n{}", failures.len(), failures.join("\n"));
}
