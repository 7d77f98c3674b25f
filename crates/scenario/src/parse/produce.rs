//! The statements that write records.

use highwater_engine::capacity::WRITE_RATE_MAX;
use highwater_engine::command::{Command, Produce, RecordKey};
use highwater_engine::traffic::{
    Partitioning, Producers, RECORD_RATE_MAX, RECORD_SIZE_MAX, Traffic, TrafficPlan,
};
use highwater_input::units::exact_size;
use highwater_protocol::buffer::BUFFER_MEMORY;
use highwater_protocol::produce::Acks;

use super::actions::restriction_and_end;
use super::brokers::broker;
use super::cursor::{Cursor, Parsed, whole_number};
use super::finish::record_name;
use super::names::{Known, Names};
use crate::error::{Alternative, Kind, Problem};
use crate::settings::{MOST_RETRIES, Setting};

pub(super) const PRODUCE_OPTIONS: &[Alternative] = &[
    Alternative::Kind(Kind::Count),
    Alternative::Word("to"),
    Alternative::Word("acks"),
    Alternative::Word("retries"),
    Alternative::Word("at"),
    Alternative::Word("tx"),
    Alternative::Word("key"),
    Alternative::Word("value"),
];

/// `produce m2 [x100] [to orders-0] [acks=all|1|0] [retries=N] [at 1] [tx=t1]`, options in any order. With `key=K`, `to`
/// names a topic, and `value=null` can follow.
pub(crate) fn produce(cursor: &mut Cursor<'_>, names: &mut Names) -> Parsed<Command> {
    let known = names.batches_known;
    // Until the line is read to its end, uses of its name are let through.
    names.batches_known = Known::InPart;
    let spot = record_name(cursor)?;
    let (mut count, mut target, mut acks, mut retries) = (None, None, None, None);
    let (mut at, mut transaction, mut key) = (None, None, None);
    let mut is_tombstone = false;
    while let Some(option) = cursor.peek_word() {
        match option.text {
            "to" if target.is_none() => {
                cursor.takes_word("to");
                target = Some(cursor.word(Kind::Partition)?);
            }
            "acks" if acks.is_none() => {
                cursor.takes_word("acks");
                cursor.equals()?;
                acks = Some(cursor.value_as(Setting::Acks)?);
            }
            "retries" if retries.is_none() => {
                cursor.takes_word("retries");
                cursor.equals()?;
                retries = Some(cursor.number(0, MOST_RETRIES)?);
            }
            "tx" if transaction.is_none() => {
                cursor.takes_word("tx");
                cursor.equals()?;
                transaction = Some(record_name(cursor)?);
            }
            "key" if key.is_none() => {
                cursor.takes_word("key");
                cursor.equals()?;
                key = Some(record_name(cursor)?);
            }
            "value" if key.is_some() && !is_tombstone => {
                cursor.takes_word("value");
                cursor.equals()?;
                is_tombstone = cursor.choice(&[("null", true)])?;
            }
            "at" if at.is_none() => {
                cursor.takes_word("at");
                at = Some(broker(cursor, names, None)?);
            }
            text if count.is_none() && is_count(text) => count = Some(cursor.count()?),
            _ => break,
        }
    }
    // A misspelled option is reported before what is missing because of it.
    restriction_and_end(&mut cursor.clone(), PRODUCE_OPTIONS)?;
    let partition = match target {
        Some(topic) if key.is_some() => names.topic_called(cursor, topic)?,
        Some(partition) => names.partition_called(cursor, partition)?,
        None => names.only_partition(cursor)?,
    };
    if let Some(spot) = transaction.filter(|_| acks.is_some_and(|acks| acks != Acks::All)) {
        return Err(cursor.fail_at(spot, Problem::TransactionNeedsAcksAll));
    }
    let count = count.unwrap_or(1);
    let name = names.add_batch(cursor, spot, count)?;
    names.batches_known = known;
    let default_acks = names.config.producer_defaults(names.client).acks;
    let produce = Produce {
        name,
        count,
        partition,
        acks: acks.unwrap_or(if transaction.is_some() { Acks::All } else { default_acks }),
        retries,
        at,
        transaction: transaction.map(|spot| names.begun_transaction(spot)),
        key: key.map(|spot| RecordKey { name: spot.text.into(), is_tombstone }),
    };
    Ok(Command::Produce(produce))
}

/// `traffic 5/s [to orders-0] [keys=N] [acks=all|1|0] [retries=N]`, options in any order, or `traffic off`. `to` can name a
/// topic, and does with `keys`. The rate can be `2MB/s`, and `record.size=200B` and `producers=N [batch.size=16kB]` can follow.
pub(super) fn traffic(cursor: &mut Cursor<'_>, names: &Names) -> Parsed<Command> {
    if cursor.takes_word("off") {
        return Ok(Command::StopTraffic);
    }
    let bytes = cursor.optional_speed()?;
    let rate = if bytes.is_some() { 1 } else { record_rate(cursor)? };
    let (mut target, mut keys, mut acks, mut retries) = (None, None, None, None);
    let (mut count, mut batch_size, mut record_size) = (None, None, None);
    // Kafka's producer fails every write if a record or a batch does not fit into its buffer.
    let memory = names.config.producer_buffer.memory.unwrap_or(BUFFER_MEMORY);
    let up_to = |cursor: &mut Cursor<'_>, limits: &[(u64, &str)]| {
        size_up_to(cursor, limits.iter().fold((memory, "buffer.memory"), |a, b| a.min(*b)))
    };
    loop {
        if target.is_none() && cursor.takes_word("to") {
            target = Some(cursor.word(Kind::Partition)?);
        } else if keys.is_none() && cursor.takes_word("keys") {
            cursor.equals()?;
            keys = Some(Partitioning::Keys(cursor.number(1, Partitioning::KEYS_MAX)?));
        } else if count.is_none() && cursor.takes_word("producers") {
            cursor.equals()?;
            count = Some(if cursor.takes_word("unlimited") {
                Producers::UNLIMITED.count
            } else {
                cursor.number(1, Producers::COUNT_MAX)?
            });
        } else if batch_size.is_none() && cursor.takes_word("batch.size") {
            cursor.equals()?;
            batch_size = Some(up_to(cursor, &[(Producers::BATCH_SIZE_MAX.into(), "")])?);
        } else if record_size.is_none() && cursor.takes_word("record.size") {
            cursor.equals()?;
            // Traffic has at least one record a second, and no more than the highest rate in bytes.
            let most = bytes.unwrap_or(WRITE_RATE_MAX / u64::from(rate));
            record_size = Some(up_to(cursor, &[(RECORD_SIZE_MAX.into(), ""), (most, "traffic")])?);
        } else if acks.is_none() && cursor.takes_word("acks") {
            cursor.equals()?;
            acks = Some(cursor.value_as(Setting::Acks)?);
        } else if retries.is_none() && cursor.takes_word("retries") {
            cursor.equals()?;
            retries = Some(cursor.number(0, MOST_RETRIES)?);
        } else if cursor.peek_word().is_some_and(|word| word.text != "in") {
            let options =
                ["to", "keys", "record.size", "producers", "batch.size", "acks", "retries", "in"];
            return Err(cursor.unexpected(options.map(Alternative::Word).into()));
        } else {
            break;
        }
    }
    if batch_size.is_some() && count.is_none_or(|count| count > Producers::COUNT_MAX) {
        return Err(cursor.unexpected(vec![Alternative::Word("producers")]));
    }
    let batch_size = batch_size.unwrap_or(Producers::BATCH_SIZE);
    let producers = count.map(|count| Producers { count, batch_size });
    let (partition, partitioning) = match target {
        None => (names.only_partition(cursor)?, keys),
        Some(topic) if keys.is_some() => (names.topic_called(cursor, topic)?, keys),
        Some(spot) => match names.partition_called(cursor, spot) {
            Ok(partition) => (partition, None),
            Err(error) => {
                let topic = names.topic_called(cursor, spot).map_err(|_| error)?;
                (topic, Some(Partitioning::RoundRobin))
            }
        },
    };
    let acks = acks.unwrap_or(names.config.producer_defaults(names.client).acks);
    Ok(TrafficPlan {
        traffic: Traffic { partition, rate, acks },
        retries,
        partitioning,
        bytes,
        record_size,
        producers,
    }
    .into())
}

/// The error names the setting that limits the size, if one does.
fn size_up_to(cursor: &mut Cursor<'_>, (most, limited_by): (u64, &str)) -> Parsed<u32> {
    let mut range = format!("1B … {}", exact_size(most));
    if !limited_by.is_empty() {
        range = format!("{range} ({limited_by})");
    }
    let wrong = cursor.unexpected(vec![Alternative::Name(range)]);
    let size = cursor.bytes(0)?.cast_unsigned();
    if (1..=most).contains(&size) {
        Ok(size as u32)
    } else {
        Err(wrong.with_problem(Problem::OutOfRange))
    }
}

fn is_count(text: &str) -> bool {
    text.strip_prefix('x').is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_digit()))
}

fn record_rate(cursor: &mut Cursor<'_>) -> Parsed<u32> {
    let accepted = vec![
        Alternative::Name(format!("1/s … {RECORD_RATE_MAX}/s")),
        Alternative::Kind(Kind::Speed),
        Alternative::Word("off"),
    ];
    let wrong = cursor.unexpected(accepted);
    let digits = cursor.word(Kind::Count).ok().and_then(|spot| spot.text.strip_suffix("/s"));
    match digits.map(whole_number) {
        Some(Ok(rate @ 1..=RECORD_RATE_MAX)) => Ok(rate),
        Some(Ok(_)) => Err(wrong.with_problem(Problem::OutOfRange)),
        _ => Err(wrong),
    }
}
