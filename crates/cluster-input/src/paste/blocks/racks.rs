//! Refuses the name of a rack that could not be decoded, because different racks would then have the same name.
//!
//! Ids, numbers and the names of topics are ASCII. Bytes that can't be decoded are harmless in comments, prompts and unused settings.

use super::compose::Service;
use super::error::{Parsed, Problem};
use super::{Block, Input};
use crate::paste::inventory::BrokerFact;

fn is_damaged(name: &str) -> bool {
    name.contains(char::REPLACEMENT_CHARACTER)
}

/// Checks a service of a Compose file, or a `server.properties`.
pub(super) fn check(service: &Service) -> Parsed<()> {
    match service.get("broker.rack").filter(|rack| is_damaged(&rack.text)) {
        Some(rack) => Err(Problem::RackNotUtf8.at(rack.line)),
        None => Ok(()),
    }
}

/// The error for such a rack in a snapshot or in the output of a tool.
pub(super) fn check_output<'a>(blocks: &[Block<'a>], inputs: &[Input<'a>]) -> Option<Block<'a>> {
    let Some(Block::Topics { paste, .. }) = blocks.last() else { return None };
    let paste = (**paste).as_ref().ok()?;
    let entries = paste.inventory.brokers.values().flatten();
    let damaged =
        entries.filter(|it| matches!(&it.fact, BrokerFact::Rack(name) if is_damaged(name)));
    let (name, line) = paste.locate(damaged.map(|it| it.line).min()?);
    let input = inputs.iter().find(|input| input.name == name)?.name;
    Some(Block::Damaged { input, error: Problem::RackNotUtf8.at(line) })
}
