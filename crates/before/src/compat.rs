//! Released items that were replaced. Nothing in Highwater uses them.

use std::borrow::Cow;

use highwater_kafka_text::paste::blocks::{self, Block, Input};
use highwater_phrase::Lang;

use crate::files::{Error, Explanation, explain_blocks};

/// Explains the inputs; `None` if they have no checkpoint, Docker Compose file or consumer group.
#[deprecated(
    note = "use `highwater_before::inputs::check`, which also checks the topics in the inputs"
)]
#[must_use]
pub fn explain(inputs: &[Input<'_>], lang: Lang) -> Option<Result<Explanation, Error>> {
    let mut blocks = blocks::read(inputs);
    let result = explain_blocks(&blocks, lang).map(|explained| explained.explanation);
    let mut result = result.transpose()?;
    if let (Ok(explanation), Some(Block::Topics { texts, .. })) = (&mut result, blocks.pop()) {
        explanation.rest = texts.into_iter().map(Cow::into_owned).collect();
    }
    Some(result)
}
