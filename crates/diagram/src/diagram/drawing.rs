//! The result of drawing a diagram.

use highwater_messages::Lang;

use super::columns::Columns;
use super::frame::Frame;
use super::{PictureTerm, Target, requests};
use crate::draw::Picture;
use crate::layout::Box4;

/// A drawn diagram and its geometry.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Drawing {
    /// The shapes. Parts and groups keep their keys and their order from scene to scene.
    pub picture: Picture,
    /// What can be pressed; empty unless the diagram is interactive.
    pub targets: Vec<Target>,
    /// Whether a detail of [`super::Subject::added`] had no room.
    pub omits_details: bool,
    /// The area that opens or closes the replicas of a collapsed row.
    pub replicas_button: Option<Box4>,
    pub(super) frame: Frame,
    pub(super) columns: Columns,
    pub(super) colours_epochs: bool,
    pub(super) requests: Vec<requests::Request>,
    pub(super) lang: Lang,
    pub(super) terms: Vec<(PictureTerm, Box4)>,
    /// The records in the producer's lane, by id.
    pub(super) writes: Vec<(u32, Box4)>,
}

impl Drawing {
    /// The language of the labels.
    #[must_use]
    pub fn lang(&self) -> Lang {
        self.lang
    }

    /// The labels that have an entry in the glossary, each at most once.
    #[must_use]
    pub fn terms(&self) -> &[(PictureTerm, Box4)] {
        &self.terms
    }
}
