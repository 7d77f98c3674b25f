//! The arguments of a text. Those that name brokers compile only with a [`Locale`], which has the brokers' ids.

use highwater_engine::Node;
use highwater_protocol::{BrokerId, BrokerSet};

use crate::compose::{TextValue, text};
use crate::step::list;
use crate::{Lang, Locale};

/// What a text is composed with: a [`Lang`] or a [`Locale`].
pub(crate) trait Context: Copy {
    fn lang(self) -> Lang;
}

impl Context for Lang {
    fn lang(self) -> Lang {
        self
    }
}

impl Context for &Locale {
    fn lang(self) -> Lang {
        self.lang
    }
}

/// A value that can be written in a context.
pub(crate) trait Argument<'a, C> {
    fn resolve(self, context: C) -> TextValue<'a>;
}

impl<'a, C, T> Argument<'a, C> for T
where
    TextValue<'a>: From<T>,
{
    fn resolve(self, _: C) -> TextValue<'a> {
        self.into()
    }
}

/// Brokers with commas: `1, 2`.
pub(crate) struct List<'a>(pub(crate) &'a [u8]);

/// Brokers in words: `brokers 1 and 2`.
pub(crate) struct Set<'a>(pub(crate) &'a [u8]);

macro_rules! broker_arguments {
    ($locale:ident; $($type:ty: $value:ident => $text:expr;)*) => {
        $(impl<'a> Argument<'a, &Locale> for $type {
            fn resolve(self, $locale: &Locale) -> TextValue<'a> {
                let $value = self;
                $text.into()
            }
        })*
    };
}

broker_arguments! { locale;
    BrokerId: broker => locale.id(broker);
    &BrokerId: broker => locale.id(*broker);
    List<'_>: list => locale.id_list(list.0);
    Set<'_>: set => locale.brokers(set.0);
    &[BrokerId]: brokers => locale.brokers(&numbers(brokers));
    &Vec<BrokerId>: brokers => locale.brokers(&numbers(brokers));
    Node: node => locale.node(node);
    &Node: node => locale.node(*node);
}

fn numbers(brokers: &[BrokerId]) -> Vec<u8> {
    brokers.iter().map(|id| id.0).collect()
}

impl Locale {
    /// A broker's name, or else its `node.id` without a thousands separator.
    #[must_use]
    pub fn id(&self, broker: BrokerId) -> String {
        self.ids.label(broker)
    }

    /// The shortest label of a node: `A`, `101`, `c1`.
    #[must_use]
    pub fn short_name(&self, node: Node) -> String {
        if let Node::Broker(broker) = node { self.id(broker) } else { node.name(&self.ids) }
    }

    /// Brokers with commas: `1, 2`.
    #[must_use]
    pub fn id_list(&self, brokers: &[u8]) -> String {
        brokers.iter().map(|id| self.id(BrokerId(*id))).collect::<Vec<_>>().join(", ")
    }

    /// Brokers within a sentence, in their order: `no broker`, `broker 1`, `brokers 2 and 1`.
    fn brokers(&self, brokers: &[u8]) -> String {
        match brokers {
            [] => text!(self, NoBroker),
            [only] => self.node(Node::Broker(BrokerId(*only))),
            _ => {
                let ids: Vec<String> = brokers.iter().map(|id| self.id(BrokerId(*id))).collect();
                text!(self, SeveralBrokers { ids: &list(self.lang, &ids) })
            }
        }
    }

    /// A set of brokers within a sentence: `brokers 1 and 2`.
    #[must_use]
    pub fn broker_names(&self, brokers: BrokerSet) -> String {
        self.brokers(&Vec::from_iter(brokers.iter().map(|broker| broker.0)))
    }

    /// The numbers of controllers, which are not those of brokers: `1 and 2`.
    pub(crate) fn controller_ids(&self, voters: &[BrokerId]) -> String {
        crate::step::list(self.lang, &Vec::from_iter(voters.iter().map(|id| id.0.to_string())))
    }

    /// Brokers in braces, for tables and the labels of requests: `{1, 2}`.
    #[must_use]
    pub fn broker_set(&self, brokers: &[u8]) -> String {
        format!("{{{}}}", self.id_list(brokers))
    }

    /// The name of a broker, controller or client within a sentence.
    #[must_use]
    pub fn node(&self, node: Node) -> String {
        match node {
            Node::Broker(broker) => text!(self, NodeBroker { broker }),
            Node::Voter(controller) => text!(self, NodeVoter { controller: &controller }),
            Node::Member(member) => text!(self, NodeMember { member }),
            Node::Controller => text!(self, NodeController),
            Node::Producer => text!(self, NodeProducer),
            Node::Consumer => text!(self, NodeConsumer),
        }
    }
}

/// An argument called `broker`, `leader` or `follower`. Many callers have it as a plain number.
pub(crate) trait IntoBroker {
    type Broker;

    fn into_broker(self) -> Self::Broker;
}

macro_rules! into_broker {
    ($($from:ty => $to:ty: $value:ident => $made:expr;)*) => {
        $(impl<'a> IntoBroker for $from {
            type Broker = $to;

            fn into_broker(self) -> $to {
                let $value = self;
                $made
            }
        })*
    };
}

into_broker! {
    u8 => BrokerId: id => BrokerId(id);
    &'a u8 => BrokerId: id => BrokerId(*id);
    BrokerId => BrokerId: id => id;
    &'a BrokerId => BrokerId: id => *id;
    Node => Node: node => node;
    &'a String => &'a String: written => written;
}

/// An argument called `controller`. Controllers share the type of brokers, and have numbers of their own.
pub(crate) trait IntoController {
    fn into_controller(self) -> String;
}

impl IntoController for &BrokerId {
    fn into_controller(self) -> String {
        self.0.to_string()
    }
}

impl IntoController for &String {
    fn into_controller(self) -> String {
        self.clone()
    }
}
