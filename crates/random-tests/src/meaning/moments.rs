//! What the moments of a result say is true in the state that their picture shows.

use highwater_engine::command::Stop;
use highwater_engine::ledger::ProduceOutcome;
use highwater_engine::{Fact, Node, PartitionId};
use highwater_protocol::produce::Acks;
use highwater_scenario::Timeline;
use highwater_storyboard::moments::{BrokerFault, Moments, RunMoment, Statement};
use highwater_storyboard::result::RunResult;

use super::causes::{has_isr, is_rejection, none_is_eligible};
use super::state::State;
use super::{Report, claims_nothing};

pub(super) fn check(
    report: &mut Report,
    before: Option<&Timeline>,
    now: &Timeline,
    result: &RunResult,
) {
    let moments = Moments::new(before, now, result);
    let positions = Vec::from_iter(moments.on_timeline().iter().map(|moment| moment.now.position));
    report.check(
        State(now.last()),
        &("The moments are in order", &positions),
        positions.is_sorted_by(|earlier, later| earlier < later),
    );
    for moment in &moments.list {
        for (run, own) in before.zip(moment.before.as_ref()).into_iter().chain([(now, &moment.now)])
        {
            let cluster = run.state_at(own.position);
            for statement in &own.statements {
                let state = State(&cluster);
                report.check(
                    state,
                    &(statement, &own.subject.record),
                    holds(run, state, own.subject.partition, own, statement),
                );
            }
        }
    }
}

fn holds(
    run: &Timeline,
    state: State<'_>,
    id: PartitionId,
    moment: &RunMoment,
    statement: &Statement,
) -> Option<bool> {
    let record = moment.subject.record.as_ref().and_then(|name| state.record_named(name));
    let batch_id =
        record.and_then(|record| state.ledger().batch_of(record)).map(|(batch, _)| batch);
    let (batch, copies) = (
        record.and_then(|record| state.batch_of(record)),
        record.map(|record| state.copies(record)),
    );
    let is_acked = batch.is_some_and(|batch| matches!(batch.outcome, ProduceOutcome::Acked(_)));
    let past = || {
        (1..=moment.position)
            .rev()
            .flat_map(|position| run.events_at(position))
            .map(|event| &event.fact)
    };
    let mut of_write = past().filter(|fact| batch_id.is_some() && fact.batch() == batch_id);
    Some(match *statement {
        Statement::AwaitsCopies => batch?.outcome == ProduceOutcome::Pending && batch?.acks == Acks::All && copies?.contains(state.leader(id)?),
        Statement::AcksAtOnce => is_acked && batch?.acks == Acks::Leader,
        Statement::SendsWithoutAck => is_acked && batch?.acks == Acks::None,
        Statement::Accepts(isr) => has_isr(state, id, isr)? && !batch?.appends.is_empty(),
        Statement::Rejects(isr) => has_isr(state, id, isr)? && isr.size < isr.minimum && of_write.any(is_rejection),
        Statement::RejectsAppended(isr) => has_isr(state, id, isr)? && isr.size < isr.minimum && of_write.any(is_rejection) && copies?.contains(state.leader(id)?),
        Statement::StillHeld => batch?.outcome == ProduceOutcome::Pending,
        Statement::WrittenWithoutAck => batch?.outcome == ProduceOutcome::Pending && !copies?.is_empty(),
        Statement::SendsAgain => of_write.any(|fact| matches!(fact, Fact::ProduceSent { attempt: 2.., .. })),
        Statement::IsOn(brokers) => copies? == brokers,
        Statement::OnlyOnStopped(brokers) => copies? == brokers && !brokers.iter().any(|broker| state.has_process(broker)),
        Statement::LostDespiteCopy(brokers) => is_acked && copies? == brokers && state.leader(id).is_none_or(|leader| !brokers.contains(leader)),
        Statement::NoCopy => copies?.is_empty(),
        Statement::Unflushed => copies?.is_empty() && past().any(|fact| matches!(fact, Fact::Stopped { how: Stop::PowerCut, .. })),
        Statement::MissingFromLeader => is_acked && !copies?.contains(state.leader(id)?),
        Statement::Fails(fault, brokers) => brokers.iter().all(|broker| {
            let has_stopped = |how| past().any(|fact| *fact == Fact::Stopped { broker, how });
            match fault {
                BrokerFault::Shutdown => has_stopped(Stop::Clean),
                BrokerFault::Crash => has_stopped(Stop::Crash),
                BrokerFault::PowerCut => has_stopped(Stop::PowerCut),
                BrokerFault::DiskLoss => state.replaced_disks().contains(broker),
            }
        }),
        Statement::ZoneLosesPower(zone, brokers) => brokers.iter().all(|broker| state.config().rack_of_broker(broker) == Some(zone) && !state.has_process(broker)),
        Statement::Starts(brokers) => brokers.iter().all(|broker| past().any(|fact| *fact == Fact::Started { broker })),
        Statement::CutOff { broker, from, includes_controller } => from.iter().map(Node::Broker).chain(includes_controller.then_some(Node::Controller)).all(|other| {
            let ends = [Node::Broker(broker), other];
            past().any(|fact| matches!(fact, Fact::LinkCut { a, b } if ends.contains(a) && ends.contains(b)))
        }),
        Statement::Event(event, _) => run.position_of(event)? <= moment.position,
        Statement::TakesOver { leader, from: claimed, has_restarted } => {
            let from = past().find_map(|fact| match *fact {
                Fact::LeaderElected { partition, from, .. } if partition == id => Some(from),
                _ => None,
            });
            state.leader(id) == Some(leader) && claimed == from? && (!has_restarted || past().any(|fact| *fact == Fact::Started { broker: leader }))
        }
        Statement::LeaderDown(leader) => state.leader(id) == Some(leader) && !state.has_process(leader),
        Statement::NotEligible { running } => none_is_eligible(state, id, running)?,
        Statement::NoLeader => state.leader(id).is_none(),
        Statement::MirrorsAsynchronously => run.pair().is_some(),
        Statement::Outcome(ref assessment, _) => assessment.outcome == run.outcome().for_clients(),
        Statement::InSync(isr) => has_isr(state, id, isr)?,
        Statement::Caption(index) => run.captions().nth(index)?.position == moment.position,
        Statement::Between { from, to } => from <= to && to == moment.position,
        Statement::Decided(_) => claims_nothing("the cause has this decision, and is checked at its own position"),
    })
}
