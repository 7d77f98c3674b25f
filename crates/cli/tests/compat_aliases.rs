//! Rust items of release 5028681 that were renamed or moved are still available at their old paths.
#![allow(deprecated)]

use std::any::{TypeId, type_name};

use highwater_engine as engine;
use highwater_explorer as explorer;
use highwater_kafka_text as kafka_text;
use highwater_protocol as protocol;
use highwater_scenario as scenario;

#[track_caller]
fn same<Old: 'static, New: 'static>() {
    assert_eq!(TypeId::of::<Old>(), TypeId::of::<New>(), "{}", type_name::<Old>());
}

#[test]
fn protocol_types() {
    same::<
        protocol::control::broker_registration::RegisterBrokerRequest,
        protocol::control::broker_registration::RegisterBroker,
    >();
    same::<protocol::control::reassignment::Moving, protocol::control::reassignment::MovingReplicas>(
    );
    same::<protocol::isr::Standing, protocol::isr::BrokerStanding>();
    same::<protocol::list_offsets::Spot, protocol::list_offsets::OffsetSpec>();
    same::<protocol::read::Reader, protocol::read::ReaderKind>();
    same::<protocol::replica::IsrAnswer, protocol::isr::IsrAnswer>();
    same::<protocol::replica::IsrAfterChange, protocol::isr::AlteredPartition>();
    same::<protocol::replica::IsrOutcome, protocol::isr::IsrOutcome>();
    same::<protocol::replica::FetchOutcome, protocol::follower::FetchOutcome>();
}

#[test]
fn engine_types() {
    same::<engine::client_metadata::KnownLeader, engine::image::KnownLeader>();
    same::<engine::client_metadata::ClientMetadata, engine::client::ClientMetadata>();
    same::<engine::consumer::Told, engine::consumer::ConsumerAnswer>();
    same::<engine::control::Controller, protocol::controller::Controller>();
    same::<engine::idempotence::Numbering, engine::client::Numbering>();
    same::<engine::ledger::Outcome, engine::ledger::ProduceOutcome>();
    same::<engine::metrics::Counters, engine::counters::Counters>();
    same::<engine::metrics::BrokerCounters, engine::counters::BrokerCounters>();
    same::<engine::metrics::Source, engine::metrics::MetricSource>();
    same::<engine::network::IsrAnswer, engine::network::IsrReply>();
    same::<engine::network::IsrState, protocol::isr::AlteredPartition>();
    same::<engine::producer::PendingProduce, engine::client::PendingProduce>();
    same::<engine::producer::Producer, engine::client::Producer>();
    same::<engine::table::Table<u8, u8>, engine::table::SmallMap<u8, u8>>();
    same::<engine::table::Members<u8>, engine::table::SmallSet<u8>>();
    same::<engine::transactions::Part, engine::transactions::TransactionPart>();
}

#[test]
fn scenario_types() {
    same::<scenario::condition::EpochLine, scenario::condition::ExpectedEpoch>();
    same::<scenario::differences::Answer, scenario::differences::ProduceAnswer>();
    same::<scenario::differences::Fate, scenario::differences::BatchFate>();
    same::<scenario::error::Accepted, scenario::error::Alternative>();
    same::<scenario::library::Entry, scenario::library::LibraryEntry>();
    same::<scenario::prediction::Outcome, scenario::prediction::PredictedValue>();
    same::<scenario::timeline::BranchId, scenario::branches::BranchId>();
    same::<scenario::timeline::BranchInfo, scenario::branches::BranchInfo>();
    same::<scenario::timeline::Origin, scenario::branches::Origin>();
    same::<scenario::timeline::Deed, scenario::branches::Deed>();
    same::<scenario::timeline::DeedAct, scenario::branches::DeedAct>();
    same::<scenario::Accepted, scenario::error::Alternative>();
    same::<scenario::Outcome, scenario::prediction::PredictedValue>();
}

#[test]
fn explorer_types() {
    same::<explorer::kafka::Outcome, explorer::kafka::Exploration>();
    same::<explorer::kafka::Fate, explorer::kafka::RecordOutcome>();
    same::<explorer::kafka::Deed, explorer::kafka::Instruction>();
    same::<explorer::kafka::Ending, explorer::kafka::ProcessEnd>();
    same::<explorer::kafka::Question, explorer::kafka::Forbidden>();
    same::<explorer::kafka::Fault, explorer::kafka::Disturbance>();
    same::<explorer::kafka::Contact, explorer::kafka::ControllerContact>();
    same::<explorer::kafka::Process, explorer::kafka::ProcessState>();
    same::<explorer::kafka::View, explorer::kafka::MetadataView>();
    same::<explorer::map::Cell, explorer::map::MapCell>();
    same::<explorer::map::Place, explorer::map::MapPlace>();
    same::<explorer::reference::Action, explorer::reference::ReferenceAction>();
    same::<explorer::reference::Claim, explorer::reference::ReferenceInvariant>();
    same::<explorer::reference::Entry, explorer::reference::ReferenceRecord>();
    same::<explorer::reference::Members, explorer::reference::ReplicaSet>();
    same::<explorer::reference::State, explorer::reference::ReferenceState>();
    same::<
        explorer::search::Trace<explorer::kafka::Kafka>,
        explorer::search::Schedule<explorer::kafka::Kafka>,
    >();
    same::<
        explorer::search::Search<explorer::kafka::Kafka>,
        explorer::search::Walk<explorer::kafka::Kafka>,
    >();
    same::<explorer::session::Answer, explorer::session::SearchAnswer>();
    same::<explorer::session::Request, explorer::session::SearchRequest>();
    same::<
        explorer::session::Run<explorer::kafka::Kafka>,
        explorer::session::SearchRun<explorer::kafka::Kafka>,
    >();
    same::<explorer::session::Session, explorer::session::SearchSession>();
}

#[test]
fn kafka_text_types() {
    same::<kafka_text::election::Asked, kafka_text::election::ElectionScope>();
    same::<kafka_text::reassignment::Standing, kafka_text::reassignment::PartitionStanding>();
}

#[test]
fn constants_functions_and_traits() {
    use explorer::kafka::{Assumption, Kafka, Question, Settings};

    assert_eq!(engine::submit::BATCH_RECORDS_MAX, engine::cluster::BATCH_RECORDS_MAX);
    assert_eq!(explorer::map::default_lines(), explorer::map::print(&explorer::map::default_map()));
    let settings = Settings::usual(protocol::Generation::Strict);
    let kafka = Kafka::new(settings, Question::AckedRecordLost).expect("valid settings");
    assert_eq!(explorer::session::Subject::assumptions(&kafka), Assumption::ALL);
}
