//! The names that go with a simulated partition.

use highwater_protocol::BrokerId;

/// A partition as it was simulated.
pub struct Situation {
    /// Its name, `orders-1`.
    pub name: String,
    /// The ids that brokers have in the text, by their number in the engine.
    pub(crate) ids: Vec<u32>,
    pub(crate) min_isr: u8,
}

impl Situation {
    /// The id that a broker has in the text.
    #[must_use]
    pub fn id(&self, broker: BrokerId) -> u32 {
        self.ids.get(usize::from(broker.0)).copied().unwrap_or_default()
    }
}
