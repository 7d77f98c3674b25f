//! The statements for the producer's settings, process and transactions.

use highwater_engine::command::{Command, ProducerCommand};
use highwater_engine::transactions::TransactionEnd;
use highwater_protocol::sender::MAX_IN_FLIGHT;

use super::cursor::{Cursor, Parsed, Spot};
use super::finish::record_name;
use super::names::Names;
use crate::error::{Kind, ScenarioError};
use crate::settings::Setting;

/// `producer max.in.flight.requests.per.connection=1`, or `producer client=sarama`
pub(super) fn setting(cursor: &mut Cursor<'_>) -> Parsed<Command> {
    let names =
        [("max.in.flight.requests.per.connection", false), (Setting::Client.row().text, true)];
    let is_client = cursor.choice(&names).map_err(ScenarioError::of_setting_name)?;
    cursor.equals()?;
    if is_client {
        return Ok(Command::Producer(ProducerCommand::SetClient(
            cursor.value_as(Setting::Client)?,
        )));
    }
    let value = cursor.number(1, MAX_IN_FLIGHT as u32)?;
    Ok(Command::Producer(ProducerCommand::SetMaxInFlight(value as u8)))
}

/// `stop producer crash`, after its second word.
pub(super) fn stop(cursor: &mut Cursor<'_>) -> Parsed<Command> {
    cursor.choice(&[("crash", ())])?;
    Ok(Command::Producer(ProducerCommand::Crash))
}

/// `begin t2 after t1`
pub(super) fn begin(cursor: &mut Cursor<'_>, names: &mut Names) -> Parsed<Command> {
    let spot = record_name(cursor)?;
    let after = cursor.choice(&[("after", ())]).and_then(|()| names.transaction(cursor));
    let name = names.begun_transaction(spot);
    Ok(Command::Producer(ProducerCommand::Begin { name, after: after? }))
}

/// `commit t1 [delayed]`, `abort t1 [delayed]`. The marker, `t1-commit`, is a record from here on.
pub(super) fn end(
    cursor: &mut Cursor<'_>,
    names: &mut Names,
    end: TransactionEnd,
) -> Parsed<Command> {
    let column = cursor.clone().word(Kind::RecordName)?.column;
    let name = names.transaction(cursor)?;
    let marker = format!("{name}-{}", end.name());
    if !names.batches.iter().any(|batch| *batch.name == *marker) {
        names.add_batch(cursor, Spot { text: &marker, column }, 1)?;
    }
    Ok(if cursor.takes_word("delayed") {
        Command::Producer(ProducerCommand::EndDelayed(name, end))
    } else {
        Command::EndTransaction(name, end)
    })
}

/// `deliver t1`
pub(super) fn deliver(cursor: &mut Cursor<'_>, names: &Names) -> Parsed<Command> {
    Ok(Command::Producer(ProducerCommand::Deliver(names.transaction(cursor)?)))
}
