//! What a client knows of the partitions' leaders, and how it learns more: it asks a live broker, which answers with the
//! metadata that it has applied itself.
//!
//! A client knows nothing but what it was told: after an election it goes on with the old leader until an error, a broken
//! connection or a refused one makes it ask. Source: `Metadata`, `NetworkClient.DefaultMetadataUpdater`.

use highwater_protocol::lag::Millis;
use highwater_protocol::produce::client_backoff;
use highwater_protocol::{BrokerId, BrokerSet, KafkaVersion, PartitionId, client};

use crate::command::Node;
use crate::effects::ClientTimer;
use crate::image::{KnownLeader, MetadataImage, leaders};
use crate::network::Message;
use crate::table::SmallMap;
use crate::turn::Turn;

/// What a client knows.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct ClientMetadata {
    leaders: SmallMap<PartitionId, KnownLeader>,
    /// The brokers that it has a connection to.
    connected: BrokerSet,
    refresh: Refresh,
    /// When the last refresh ended, well or not.
    ended: Option<Millis>,
    /// Whose connection broke last, and when.
    lost: Option<(BrokerId, Millis)>,
    /// How many refreshes in a row brought nothing new.
    fruitless: u32,
    /// Since when it has found no broker to connect to.
    failing_since: Option<Millis>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
enum Refresh {
    /// None is wanted.
    #[default]
    Idle,
    /// It waits for its time.
    Due,
    /// This broker was asked.
    Asked(BrokerId),
}

/// What a client waits for, by broker; `None` for what has nobody to go to.
pub(super) type Waits<'a> = &'a dyn Fn(Option<BrokerId>) -> usize;

impl ClientMetadata {
    /// What a client knows that has just read this metadata.
    pub(crate) fn of(image: &MetadataImage) -> ClientMetadata {
        ClientMetadata { leaders: leaders(image).collect(), ..ClientMetadata::default() }
    }

    /// The leader of a partition; `None` if the client has never heard of the partition.
    #[must_use]
    pub fn leader(&self, partition: PartitionId) -> Option<KnownLeader> {
        self.leaders.get(&partition).copied()
    }

    /// Takes news of a partition, unless they are older than what is known. Says whether the leader changed.
    pub(super) fn take(&mut self, id: PartitionId, news: KnownLeader, kafka: KafkaVersion) -> bool {
        let known = self.leader(id);
        if !client::takes_leader_news(known.map(|known| known.epoch), news.epoch, kafka) {
            return false;
        }
        self.leaders.insert(id, news);
        known.map(|known| known.leader) != Some(news.leader)
    }

    /// Notes that there is a connection to a broker.
    pub(super) fn connect(&mut self, broker: BrokerId) {
        self.connected = self.connected.with(broker);
        self.failing_since = None;
    }

    pub(crate) fn unreachable_since(&self) -> Option<Millis> {
        self.failing_since
    }

    pub(crate) fn is_connected(&self, broker: BrokerId) -> bool {
        self.connected.contains(broker)
    }

    /// The link to a broker has gone silent. What it was asked for is asked for again when the request has timed out.
    pub(crate) fn on_silence(&mut self, broker: BrokerId, turn: &mut Turn<'_>) {
        if self.refresh == Refresh::Asked(broker) {
            self.refresh = Refresh::Due;
            let when = turn.now + turn.config.timings.request_timeout;
            turn.remind(when, ClientTimer::RefreshMetadata);
        }
    }

    /// From when on a new connection to a broker may be made.
    pub(super) fn reconnects_at(&self, broker: BrokerId) -> Millis {
        let lost = self.lost.filter(|(other, _)| *other == broker);
        lost.map_or(0, |(_, at)| client::reconnects_at(at))
    }

    /// Whether there is a connection to a broker or can be one now.
    pub(super) fn can_reach(&self, broker: BrokerId, turn: &Turn<'_>) -> bool {
        self.reconnects_at(broker) <= turn.now && turn.reaches(broker)
    }

    /// Its process has ended, and no answer will come.
    pub(super) fn forget_question(&mut self) {
        self.refresh = Refresh::Idle;
    }

    /// Asks for metadata, at once or when `retry.backoff.ms` have passed since it was last done, unless that is about to
    /// be done anyway.
    pub(super) fn refresh(&mut self, waits: Waits<'_>, turn: &mut Turn<'_>) {
        if self.refresh != Refresh::Idle {
            return;
        }
        self.refresh = Refresh::Due;
        let retry_backoff = turn.config.timings.retry_backoff;
        let pause = client_backoff(retry_backoff, self.fruitless, turn.kafka());
        let when = self.ended.map_or(turn.now, |ended| ended + pause).max(turn.now);
        if when == turn.now {
            self.ask(waits, turn);
        } else {
            turn.remind(when, ClientTimer::RefreshMetadata);
        }
    }

    /// Asks the broker that is waited for least, of equals the lowest.
    pub(super) fn ask(&mut self, waits: Waits<'_>, turn: &mut Turn<'_>) {
        if self.refresh != Refresh::Due {
            return;
        }
        let reachable = turn.network.informed.iter().filter(|id| self.can_reach(*id, turn));
        let asked = reachable.map(|id| (waits(Some(id)), id)).min().map(|(_, id)| id);
        let Some(id) = asked else { return self.refresh_failed(waits, turn) };
        self.refresh = Refresh::Asked(id);
        self.connect(id);
        turn.send(Node::Broker(id), Message::AskMetadata);
    }

    /// No answer will come; it is asked again by and by, if something waits for it. (Kafka's client asks on and on,
    /// which changes nothing.)
    fn refresh_failed(&mut self, waits: Waits<'_>, turn: &mut Turn<'_>) {
        self.refresh = Refresh::Idle;
        self.ended = Some(turn.now);
        self.fruitless += 1;
        self.failing_since.get_or_insert(turn.now);
        if 0 < waits(None) {
            self.refresh(waits, turn);
        }
    }

    /// A connection to a broker broke, or was refused. That is a reason to ask whom to talk to, if there was one.
    pub(super) fn disconnected(&mut self, broker: BrokerId, waits: Waits<'_>, turn: &mut Turn<'_>) {
        let was_connected = self.connected.contains(broker);
        self.connected = self.connected.without(broker);
        self.lost = Some((broker, turn.now));
        if self.refresh == Refresh::Asked(broker) {
            self.refresh_failed(waits, turn);
        } else if was_connected {
            self.refresh(waits, turn);
        }
    }

    /// A broker is gone: a client with a connection to it will notice.
    pub(super) fn lose(&self, broker: BrokerId, turn: &mut Turn<'_>) {
        if self.connected.contains(broker) {
            let soon = turn.now + turn.config.timings.network_delay;
            turn.remind(soon, ClientTimer::BrokerGone(broker));
        }
    }

    /// New metadata came, as of what the asked broker knew. Returns the partitions whose leader is news.
    pub(super) fn on_answer(
        &mut self,
        image: &MetadataImage,
        turn: &Turn<'_>,
    ) -> Vec<(PartitionId, KnownLeader)> {
        self.refresh = Refresh::Idle;
        self.ended = Some(turn.now);
        let kafka = turn.kafka();
        let news: Vec<_> =
            leaders(image).filter(|(id, leader)| self.take(*id, *leader, kafka)).collect();
        self.fruitless = if news.is_empty() { self.fruitless + 1 } else { 0 };
        news
    }
}
