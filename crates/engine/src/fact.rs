//! Everything that can be said to have happened, and what is to be known of it.
//!
//! A [`Fact`] has one place: its row in the file of its subject. The row says what it means, what it
//! carries, its name for machines, its category, how much it weighs, which rule of Kafka decided it and what explains
//! it. To add a fact, write a row; the compiler asks for every part, and then for the sentence in
//! `highwater-messages`. Rows carry no text for a reader, and looking back never changes a run.
//!
//! | part | what it is |
//! |---|---|
//! | `name` | the kind of the event in JSON; `field as "other"` gives a field another name there |
//! | `setting` | only for what sets one: its name in Kafka |
//! | `category` | its [`Category`], by which playback, figures and narration treat it |
//! | `weight` | how much it means to somebody who steps through a run |
//! | `rule` | the [`Rule`] that decided, or `Rule::Nobodys` for a command, an accident or a mere message |
//! | `because` | the earlier event that explains it: a search in `past`, which is [`Before`] it |
//!
//! Fields are at hand in `category`, `weight`, `rule` and `because`, as references. A field of a new type implements
//! `Field`, beside the row or in `value.rs`.
//!
//! Each subject hands its rows on to the next one, and the last hands them all to `facts!` below, which makes
//! one enum of them. Names in a row are therefore those that this file knows.

#[macro_use]
mod clients;
#[macro_use]
mod replication;
#[macro_use]
mod control;
#[macro_use]
mod brokers;
#[macro_use]
mod losses;
#[macro_use]
mod quorum;
#[macro_use]
mod group;
#[macro_use]
mod producer;
#[macro_use]
mod hosts;
#[macro_use]
mod applications;
#[macro_use]
mod limits;
#[macro_use]
mod capacity;
#[macro_use]
mod tiers;
#[macro_use]
mod mirror;
mod category;
mod history;
mod rule;
mod value;

use std::rc::Rc;

use highwater_protocol::client_library::ClientLibrary;
use highwater_protocol::control::{LeaderRecoveryState, PreviousShutdown, UncleanElection};
use highwater_protocol::epoch_cache::EpochEnd;
use highwater_protocol::follower::CutRule;
use highwater_protocol::generation::IsrChange;
use highwater_protocol::group::MemberGone;
use highwater_protocol::internal_topics::Shortage;
use highwater_protocol::lag::Millis;
use highwater_protocol::lifecycle::BrokerTimeout;
use highwater_protocol::produce::Acks;
use highwater_protocol::unclean_recovery::RecoveryStrategy;
use highwater_protocol::{BrokerEpoch, BrokerId, BrokerList, ErrorCode, LeaderEpoch, Offset};

use crate::command::{Command, Node, Stop};
use crate::config::PartitionId;
use crate::consumer::LogEdge;
use crate::host::HostAction;
use crate::idempotence::Idempotence;
use crate::ids::BatchId;
use crate::mirror::Site;
use crate::verdict::Verdict;
use Weight::{Detail, Landmark, Meaningful};
use value::{Field, called};

pub use category::Category;
pub use control::{ElectedFrom, IsrChangedBy};
pub use history::{Before, Explanation, Ground, History, Root, Snapshot, hindrance};
pub use replication::{HeldBack, HighWatermarkCause, RemovedBy};
pub use rule::Rule;
pub use value::Value;

/// How much an event means to somebody who steps through a run.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Weight {
    /// Housekeeping: messages, metadata that changes nothing.
    Detail,
    /// Something on the stage changed.
    Meaningful,
    /// A leader was chosen, records disappeared, an invariant broke.
    Landmark,
}

/// Makes the enum and its questions of all rows. Each question is one `match` without a wildcard.
macro_rules! facts {
    (; $({
        $past:ident;
        $(
            $(#[$meaning:meta])*
            $fact:ident
            $({ $($(#[$about:meta])* $field:ident $(as $other:literal)?: $type:ty),* $(,)? })?
            $(($verdict:ident: $of:ty))?
            => {
                name: $name:literal,
                $(setting: $setting:literal,)?
                category: $category:expr,
                weight: $weight:expr,
                rule: $rule:expr,
                because: $because:expr $(,)?
            }
        )*
    })*) => {
        /// What happened.
        #[derive(Clone, PartialEq, Eq, Hash, Debug)]
        #[expect(missing_docs, reason = "the variants are explained; their fields are named as Kafka does")]
        pub enum Fact {
            $($(
                $(#[$meaning])*
                $fact $({ $($(#[$about])* $field: $type),* })? $(($of))?,
            )*)*
        }

        #[expect(unused_variables, reason = "a row uses those of its fields that it needs")]
        impl Fact {
            /// What kind of event it is.
            #[doc(hidden)]
            #[must_use]
            pub fn category(&self) -> Category {
                match self {
                    $($(Fact::$fact $({ $($field),* })? $(($verdict))? => $category,)*)*
                }
            }

            /// How much it means.
            #[must_use]
            pub fn weight(&self) -> Weight {
                match self {
                    $($(Fact::$fact $({ $($field),* })? $(($verdict))? => $weight,)*)*
                }
            }

            /// A word for machines.
            #[must_use]
            pub fn name(&self) -> &'static str {
                match self {
                    $($(Fact::$fact { .. } => $name,)*)*
                }
            }

            /// What it carries, by name. Two values with one name belong together.
            #[must_use]
            pub fn fields(&self) -> Vec<(&'static str, Value<'_>)> {
                match self {
                    $($(Fact::$fact $({ $($field),* })? $(($verdict))? => vec![
                        $(("name", Value::Word($setting)),)?
                        $($((called!($field $($other)?), $field.value()),)*)?
                        $(("kind", Value::Word($verdict.kind())), ("verdict", $verdict.value()),)?
                    ],)*)*
                }
            }

            /// The partition that it is about: the one that it carries. A verdict names its own.
            #[inline]
            #[must_use]
            pub fn partition(&self) -> Option<PartitionId> {
                match self {
                    $($(Fact::$fact $({ $($field),* })? $(($verdict))? => {
                        None $($(.or($field.partition()))*)?
                    })*)*
                }
            }

            /// The batch that it is about.
            #[must_use]
            pub fn batch(&self) -> Option<BatchId> {
                match self {
                    $($(Fact::$fact $({ $($field),* })? $(($verdict))? => {
                        None $($(.or($field.batch()))*)? $(.or($verdict.batch()))?
                    })*)*
                }
            }

            /// The rule of Kafka that decided it.
            #[must_use]
            pub fn rule(&self, before: &Before<'_>) -> Rule {
                match self {
                    $($(Fact::$fact $({ $($field),* })? $(($verdict))? => {
                        let $past = before;
                        $rule
                    })*)*
                }
            }

            /// What explains it.
            #[must_use]
            pub fn because(&self, before: &Before<'_>) -> Explanation {
                match self {
                    $($(Fact::$fact $({ $($field),* })? $(($verdict))? => {
                        let $past = before;
                        $because
                    })*)*
                }
            }
        }
    };
}

clients!(replication control brokers losses quorum group producer hosts applications limits capacity tiers mirror facts;);

impl Fact {
    /// Whether its ids are those of controllers, which the brokers' `node.id` don't apply to.
    #[must_use]
    pub fn is_about_controllers(&self) -> bool {
        matches!(
            self,
            Fact::ControllerStopped { .. }
                | Fact::ControllerStarted { .. }
                | Fact::ControllerElected { .. }
                | Fact::ControllerLost { .. }
                | Fact::ControllerEmptied { .. }
                | Fact::ControllerExited { .. }
                | Fact::StaleMajority { .. }
                | Fact::StaleControllerElected { .. }
                | Fact::VotersChanged { .. }
                | Fact::VotersRefused { .. }
        )
    }
}
