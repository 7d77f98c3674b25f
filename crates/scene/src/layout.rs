//! Geometry, in whole pixels.

#[expect(deprecated, reason = "released at this path")]
pub use crate::compat::layout::{
    AxisPart, BrokerBox, LaneBox, Layout, Size, Tier, WIDTH_MAX, WIDTH_MIN, Window,
};

/// A rectangle.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Box4 {
    /// Left.
    pub x: i32,
    /// Top.
    pub y: i32,
    /// Width.
    pub w: i32,
    /// Height.
    pub h: i32,
}
