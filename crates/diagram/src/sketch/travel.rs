//! What travels through a sketch: records from log to log, the news of a high watermark, an answer.
//!
//! A way is a shape where it begins, and by how much it moves. When, and how fast, is not known here.

use highwater_engine::Node;

use crate::draw::Shape;
use crate::model::Span;

/// Something that goes from one place to another.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Travel {
    /// Where it comes from.
    pub from: Node,
    /// Where it goes.
    pub to: Node,
    /// Of which partition it is.
    pub partition: u16,
    /// What it is.
    pub freight: Freight,
}

/// What travels.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Freight {
    /// Records at these offsets, written in this epoch.
    Records(Span, u32),
    /// The news that the high watermark is at this offset.
    HighWatermark(u32),
    /// What is told, in a few letters, and whether it is good news.
    Word(String, News),
}

/// How news are taken.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum News {
    /// As hoped for.
    Good,
    /// Not so.
    Bad,
    /// A question or its answer.
    Plain,
}

/// A shape and the way that it goes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Flight {
    /// The arrow along which it goes.
    pub arrow: Shape,
    /// The shape, where it begins.
    pub shape: Shape,
    /// To the right, and down.
    pub by: (i32, i32),
}
