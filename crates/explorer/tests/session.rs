//! A session: requests, slices, the end of it all.

use highwater_explorer::kafka::{Assumption, Disturbance, Forbidden, Guard, Settings};
use highwater_explorer::lab::exhibit;
use highwater_explorer::reference::Variant;
use highwater_explorer::search::Limit;
use highwater_explorer::session::{
    KafkaRequest, ReferenceRequest, RequestError, SearchAnswer, SearchRequest, SearchSession, Stage,
};
use highwater_protocol::Generation;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::produce::Acks;

fn answer(request: &str, slice: u64) -> (SearchSession, SearchAnswer) {
    let request = SearchRequest::parse(request).expect("a good request");
    let mut session = SearchSession::start(&request).expect("settings that can be explored");
    while session.run(slice).stage == Stage::Working {}
    let answer = session.answer().expect("it has ended");
    (session, answer)
}

#[test]
fn every_setting_of_a_request_has_a_line() {
    let mut kafka = KafkaRequest {
        settings: Settings {
            replication_factor: 5,
            min_insync_replicas: 4,
            acks: Acks::Leader,
            unclean: UncleanElection::Enabled,
            records: 3,
            preloaded: 0,
            fetch_records: 2,
            without: Some(Guard::EpochStart),
            ..Settings::usual(Generation::Elr)
        },
        question: Forbidden::Unrecoverable,
        ..KafkaRequest::default()
    };
    kafka.budget.faults =
        kafka.budget.faults.with(Disturbance::LAG, 1).with(Disturbance::BLACKOUT, 2);
    kafka.budget.faults.total = 4;
    kafka.budget.states = 12;
    let text = "generation elr\nrf 5\nmin.insync.replicas 4\nacks 1\nunclean true\nrecords 3\n\
                preloaded 0\nfetch.records 2\nwithout epoch-start\nquestion unrecoverable\n\
                faults 4\nlimit lag 1\nlimit blackout 2\nstates 12\n";
    assert_eq!(SearchRequest::parse(text), Ok(SearchRequest::Kafka(kafka)));
    assert_eq!(SearchRequest::parse(""), Ok(SearchRequest::Kafka(KafkaRequest::default())));
    let usual = ReferenceRequest::usual(Variant::Kip279);
    let text = "reference kip279\nclaim strong\nreplicas 3\nlog 2\nrecords 2\nepochs 2\n";
    assert_eq!(SearchRequest::parse(text), Ok(SearchRequest::Reference(usual)));
}

#[test]
fn an_exhibit_of_the_lab_can_be_asked_for_by_name() {
    let shown =
        SearchRequest::parse("exhibit min-isr-gate\nwithout min-isr-gate").expect("a guard");
    let mut expected = exhibit(Guard::MinIsrGate);
    expected.settings.without = Some(Guard::MinIsrGate);
    assert_eq!(shown, SearchRequest::Kafka(expected));
}

#[test]
fn a_bad_request_is_refused_with_its_line() {
    let error = |text| SearchRequest::parse(text).expect_err("a bad request");
    assert_eq!(error("rf 3\n\nspeed 2"), RequestError::UnknownWord { line: 3 });
    let wanted = "unclean is true or false";
    assert_eq!(error("unclean maybe"), RequestError::BadValue { line: 1, wanted });
    assert_eq!(error("rf 6").to_string(), "the replication factor is 1 to 5 here");
    assert_eq!(error("records 5").to_string(), "the number of records is 1 to 4 here");
    assert_eq!(error("reference kip320\nepochs 8"), RequestError::Bounds);
    assert_eq!(error("reference kip320\nacks all"), RequestError::UnknownWord { line: 2 });
}

#[test]
fn slices_of_any_size_come_to_the_same_answer() {
    // How many states wait to be expanded at the moment of the answer is a matter of slices.
    let figures = |session: &SearchSession| {
        let progress = session.report().progress;
        (progress.generated, progress.distinct, progress.faults, progress.depth)
    };
    for request in ["rf 2\nfaults 2", "rf 2\nfaults 1", "rf 2\nstates 200"] {
        let (whole, expected) = answer(request, u64::MAX);
        for slice in [1, 7, 1_000] {
            let (session, found) = answer(request, slice);
            assert_eq!(found, expected, "{request} by {slice}");
            assert_eq!(figures(&session), figures(&whole), "{request} by {slice}");
        }
    }
}

#[test]
fn there_are_three_answers() {
    let (_, violated) = answer("generation hw\nrf 2\nfaults 2", 100);
    let SearchAnswer::Violated(found) = violated else { panic!("{violated:?}") };
    let steps: Vec<(&str, bool)> =
        found.steps.iter().map(|step| (&*step.text, step.is_fault)).collect();
    let expected = [
        ("write", false),
        ("exchange 1", false),
        ("exchange 1", false),
        ("clean-stop 0", true),
        ("power-cut 1", true),
        ("fence 1", false),
        ("start 1", false),
    ];
    assert_eq!((found.faults, &*steps), (2, &expected[..]));
    let scenario = found.scenario.expect("it can be played");
    assert!(scenario.starts_with("scenario found-acked-record-lost\n"), "{scenario}");
    assert!(scenario.ends_with("\nexpect lost r1\n"), "{scenario}");
    let (_, exhausted) = answer("rf 2\nfaults 1", 100);
    assert_eq!(exhausted, SearchAnswer::Exhausted { assumptions: &Assumption::USUAL });
    let (_, limited) = answer("rf 2\nstates 200", 100);
    assert_eq!(limited, SearchAnswer::LimitHit { limit: Limit::States });
}

#[test]
fn the_abstract_model_can_be_asked_for() {
    let (session, found) = answer("reference kip320\nreplicas 2", 1_000);
    assert_eq!(found, SearchAnswer::Exhausted { assumptions: &[] });
    assert_eq!(session.report().progress.distinct, 5_973);
    let (_, found) = answer("reference hw\nreplicas 2", 1_000);
    let SearchAnswer::Violated(found) = found else { panic!("{found:?}") };
    assert_eq!((found.steps.len(), found.scenario), (9, None));
}

/// The last steps of a schedule, and what is expected then, letter by letter.
#[test]
fn a_schedule_is_written_in_the_scenario_language() {
    let (_, found) = answer("rf 2\nfaults 2", 10_000);
    let SearchAnswer::Violated(found) = found else { panic!("{found:?}") };
    let text = found.scenario.expect("it can be played");
    let head = "scenario found-acked-record-lost\n\ncluster brokers=2 generation=strict\nset network.delay.ms=1\n";
    assert!(text.starts_with(head), "{text}");
    let topic = "topic t partitions=1 rf=2 min.insync.replicas=2 unclean.leader.election.enable=false\n\
                 preload t-0 name=old records=1 epoch=0\n";
    assert!(text.contains(topic), "{text}");
    let end = "
say en \"4. clean-stop 0\"
stop 0 clean
until down 0
wait 10ms
say en \"5. power-cut 1\"
stop 1 power-cut
wait 10ms
say en \"6. fence 1\"
until fenced 1
wait 10ms
say en \"7. start 1\"
start 1
until up 1
until not fenced 1
wait 10ms
expect lost r1
";
    assert!(text.ends_with(end), "{text}");
}
