//! The settings that a figure lets its reader change.

use crate::overrides::Overrides;
use crate::script::{Action, Scenario};

/// A slider or a switch.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub enum Control {
    /// The replication factor.
    ReplicationFactor,
    /// `min.insync.replicas`.
    MinInsyncReplicas,
    /// `unclean.leader.election.enable`.
    Unclean,
}

impl Control {
    /// The accepted names: those of links, and those of a `topic` statement.
    pub(crate) const NAMES: &[(&str, Control)] = &[
        ("rf", Control::ReplicationFactor),
        ("min", Control::MinInsyncReplicas),
        ("unclean", Control::Unclean),
        ("min.insync.replicas", Control::MinInsyncReplicas),
        ("unclean.leader.election.enable", Control::Unclean),
    ];

    /// The setting's name in a link.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Control::ReplicationFactor => "rf",
            Control::MinInsyncReplicas => "min",
            Control::Unclean => "unclean",
        }
    }

    /// Reads names that are separated by commas or spaces.
    ///
    /// # Errors
    /// The first unknown name.
    pub fn parse_list(text: &str) -> Result<Vec<Control>, &str> {
        let names = text.split(',').flat_map(str::split_whitespace);
        let control = |name| Control::NAMES.iter().find(|(known, _)| *known == name).ok_or(name);
        names.map(|name| Ok(control(name)?.1)).collect()
    }

    /// Whether these settings give it a value.
    #[must_use]
    pub fn is_set_by(self, settings: &Overrides) -> bool {
        settings.pairs().iter().any(|(name, _)| *name == self.name())
    }
}

impl Scenario {
    /// What its `controls` statement lists.
    #[must_use]
    pub fn controls(&self) -> &[Control] {
        match self.script.first().map(|statement| &statement.action) {
            Some(Action::Controls(controls)) => controls,
            _ => &[],
        }
    }
}
