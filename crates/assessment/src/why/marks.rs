//! Why what stands at a mark of the picture is as it is: by the last event that made it so, or by how
//! things stand.

use std::rc::Rc;

use highwater_diagram::mark::Mark;
use highwater_engine::broker::Broker;
use highwater_engine::event::HeldBack;
use highwater_engine::fact::Rule;
use highwater_engine::{Cluster, Event, EventId, Fact, PartitionId};
use highwater_messages::cause::{self, StandingWord, Title};
use highwater_messages::{Lang, Locale, Sentence, caption, picture, tell};
use highwater_protocol::leader::HighWatermarkRule;
use highwater_protocol::replica::{Replica, Role};
use highwater_protocol::{BrokerId, BrokerList, Offset};

use super::past::Past;
use super::steps;
use crate::document::{Answer, Block, ChainStep, Line};
use crate::moment::Moment;

/// What an answer says about the present state of a replica.
#[derive(Clone, Copy, Debug)]
pub enum Present<'a> {
    Title(Title),
    State(StandingWord<'a>),
    /// A leader's high watermark can't advance.
    Held(BrokerId, Offset, HeldBack),
}

impl Present<'_> {
    pub(super) fn localize(self, locale: &Locale) -> Sentence {
        let what = match self {
            Present::Title(title) => title.localize(locale),
            Present::State(state) => state.localize(locale),
            Present::Held(broker, hw, why) => return locale.held_high_watermark(broker, hw, why),
        };
        Sentence { what, why: String::new() }
    }
}

/// The answer for a mark, if there is such a thing.
pub(super) fn answer(
    moment: Moment<'_>,
    mark: Mark,
    say: &dyn Fn(Present<'_>) -> Sentence,
) -> Option<Answer> {
    let (broker, partition) = match mark {
        Mark::HighWatermark { broker, partition }
        | Mark::Leo { broker, partition }
        | Mark::Epoch { broker, partition }
        | Mark::Membership { broker, partition } => (broker, partition),
        Mark::Record { .. } | Mark::Broker(_) | Mark::EpochCache { .. } => return None,
    };
    let (home, partition) = (BrokerId(broker), PartitionId(partition));
    let state = moment.cluster();

    let place = CopyPlace { moment, past: Past::of(moment), state, home, partition, say };
    if place.replica().is_none() {
        return place.missing_log();
    }
    let is_eligible = place.state.registration(partition).is_some_and(|it| it.elr.contains(&home));
    let (answer, definition): (_, fn(Lang) -> String) = match mark {
        Mark::HighWatermark { .. } => (place.high_watermark(), picture::hw_definition),
        Mark::Leo { .. } => (place.log_end(), picture::leo_definition),
        Mark::Epoch { .. } => (place.role(), picture::epoch_definition),
        _ if is_eligible => (place.isr(), picture::elr_definition),
        _ => (place.isr(), picture::isr_definition),
    };
    let mut answer = answer?;
    answer.blocks.insert(0, Block::Text(definition(moment.lang).into()));
    Some(answer)
}

/// One copy of a partition at a moment.
struct CopyPlace<'a> {
    moment: Moment<'a>,
    past: Past<'a>,
    state: Rc<Cluster>,
    home: BrokerId,
    partition: PartitionId,
    say: &'a dyn Fn(Present<'_>) -> Sentence,
}

impl CopyPlace<'_> {
    fn lang(&self) -> Lang {
        self.moment.lang
    }

    fn replica(&self) -> Option<&Replica> {
        self.state.replica(self.home, self.partition)
    }

    fn last(&self, is_meant: impl Fn(&Fact) -> bool) -> Option<EventId> {
        self.past.last(self.past.until, is_meant)
    }

    fn answer(&self, title: Title, blocks: Vec<Block>) -> Option<Answer> {
        let mut title = (self.say)(Present::Title(title)).what;
        if self.state.config().must_name(self.partition) {
            title = format!("[{}] {title}", self.state.config().partition_name(self.partition));
        }
        Some(Answer { title, blocks, ..Answer::default() })
    }

    fn steps(&self, id: EventId) -> Block {
        Block::Steps(steps::of(self.past, id, self.lang()))
    }

    /// How things stand now, as a step.
    fn stands(&self, what: String, why: String, rule: Option<Rule>) -> ChainStep {
        let time = caption::time(self.lang(), self.state.now());
        ChainStep {
            when: time,
            position: self.moment.position,
            what: Line::text(what),
            why: Line::text(why),
            rule: rule.map_or("", Rule::source).to_owned(),
        }
    }

    fn chain_or(&self, last: Option<EventId>, state: StandingWord<'_>) -> Vec<Block> {
        match last.or_else(|| self.assignment()) {
            Some(id) => vec![self.steps(id)],
            None => {
                let step = self.stands((self.say)(Present::State(state)).what, String::new(), None);
                vec![Block::Steps(vec![step])]
            }
        }
    }

    /// The event that gave the broker this replica, unless it had it from the start.
    fn assignment(&self) -> Option<EventId> {
        if self.moment.timeline.state_at(0).replica(self.home, self.partition).is_some() {
            return None;
        }
        self.last(|fact| match fact {
            Fact::PartitionCreated { partition, replicas }
            | Fact::ReplicasChanged { partition, replicas, .. } => {
                *partition == self.partition && replicas.contains(&self.home)
            }
            _ => false,
        })
    }

    /// Why a broker has no log of its replica: it was deleted, or has not been created yet.
    fn missing_log(&self) -> Option<Answer> {
        let (partition, broker) = (self.partition, self.home);
        self.state
            .registration(partition)
            .filter(|it| it.replicas.contains(&broker) || it.isr.contains(&broker))?;
        let deletion = self.last(|it| *it == Fact::CopyDeleted { partition, broker });
        self.answer(Title::Event, vec![self.steps(deletion.or_else(|| self.assignment())?)])
    }

    fn log_end(&self) -> Option<Answer> {
        let at = self.replica()?.log.end().0;
        let (id, home) = (self.partition, self.home);
        let last = self.last(|fact| match fact {
            Fact::Appended { partition, broker, .. } => (*partition, *broker) == (id, home),
            Fact::Replicated { partition, broker, from, to }
            | Fact::RemoteSegmentsSkipped { partition, broker, from, to }
            | Fact::Removed { partition, broker, from, to, .. } => {
                (*partition, *broker) == (id, home) && from != to
            }
            Fact::CopyDeleted { partition, broker } => (*partition, *broker) == (id, home),
            _ => false,
        });
        let title = Title::LogEnd { broker: home.0, at };
        self.answer(title, self.chain_or(last, StandingWord::LogAsBegun { at }))
    }

    fn role(&self) -> Option<Answer> {
        let replica = self.replica()?;
        let (id, home) = (self.partition, self.home);
        let last = self.last(|fact| match fact {
            Fact::BecameLeader { partition, broker, .. }
            | Fact::BecameFollower { partition, broker, .. } => (*partition, *broker) == (id, home),
            Fact::Stopped { broker, .. } => *broker == home,
            Fact::ShutdownStarted { broker } | Fact::LogDirOffline { broker, .. } => {
                *broker == home && replica.role == Role::Idle
            }
            _ => false,
        });
        let epoch = replica.leader_epoch.map_or(0, |epoch| epoch.0);
        let title = match &replica.role {
            Role::Leader(_) if self.is_up() => Title::Leads { broker: home.0, epoch },
            Role::Follower(_) if self.is_up() => Title::Follows { broker: home.0, epoch },
            _ => Title::Idle { broker: home.0 },
        };
        let begun = self.moment.timeline.state_at(0);
        let known = begun.registration(id);
        let replicas: Vec<u8> = known.iter().flat_map(|k| &k.replicas).map(|id| id.0).collect();
        let leader = known.and_then(|known| known.leader).map(|id| id.0);
        let state = StandingWord::RoleAsBegun { replicas: &replicas, leader };
        self.answer(title, self.chain_or(last, state))
    }

    fn isr(&self) -> Option<Answer> {
        let known = self.state.registration(self.partition)?;
        let (id, home) = (self.partition, self.home);
        let moved = |a: &BrokerList, b: &BrokerList| a.contains(&home) != b.contains(&home);
        let changes = |event: &Event| match &event.fact {
            Fact::IsrChanged { partition, from, to, elr, .. } if *partition == id => {
                let before = self.past.before(event.id);
                let elr_before = before.registration(id).map(|known| known.elr.clone());
                moved(from, to) || moved(&elr_before.unwrap_or_default(), elr)
            }
            Fact::ElrChanged { partition, from, to } => *partition == id && moved(from, to),
            _ => false,
        };
        let mut past = self.moment.past().map(|(_, event)| event);
        let last = past.find(|event| changes(event)).map(|event| event.id);
        let isr: Vec<u8> = known.isr.iter().map(|id| id.0).collect();
        let broker = home.0;
        let (title, state) = if known.isr.contains(&home) {
            (Title::InIsr { broker }, StandingWord::IsrAsBegun { isr: &isr })
        } else if known.elr.contains(&home) {
            (Title::InElr { broker }, StandingWord::OutsideAsBegun { isr: &isr })
        } else {
            (Title::Outside { broker }, StandingWord::OutsideAsBegun { isr: &isr })
        };
        let mut blocks = self.chain_or(last, state);
        // Who has left the ELR may have left the ISR long before.
        let left = self.last(|fact| {
            matches!(fact, Fact::IsrChanged { partition, from, to, .. }
                if *partition == id && moved(from, to))
        });
        if let Some(left) = left.filter(|left| Some(*left) != last) {
            blocks.push(Block::Heading(cause::last_change(self.lang()).to_owned()));
            blocks.push(self.steps(left));
        }
        self.answer(title, blocks)
    }

    fn high_watermark(&self) -> Option<Answer> {
        let locale = &self.moment.locale();
        let replica = self.replica()?;
        let at = replica.log.high_watermark().0;
        let (id, home) = (self.partition, self.home);
        let mut past = self.moment.past().map(|(_, event)| event);
        let moved = past.find(|event| self.moved_high_watermark(event)).map(|event| event.id);
        let lang = self.lang();
        let now = match self.state.high_watermark_rule(home, id) {
            Some(rule) => self.leaders(replica, rule)?,
            None => vec![self.followers(replica)],
        };
        let mut blocks = vec![Block::Steps(now)];
        if replica.leadership().is_some() && at < replica.log.end().0 {
            blocks.insert(0, Block::Heading(cause::not_moving(lang).to_owned()));
        }
        if let Some((broker, at)) = self.leaders_high_watermark() {
            let title = Title::HighWatermark { broker, at }.localize(locale);
            blocks.push(Block::Choices(vec![(
                title,
                format!(
                    "why {}",
                    Mark::HighWatermark { broker, partition: id.0 }.name(&locale.ids)
                ),
            )]));
        }
        if let Some(moved) = moved {
            blocks.push(Block::Heading(cause::last_change(lang).to_owned()));
            blocks.push(self.steps(moved));
        }
        self.answer(Title::HighWatermark { broker: home.0, at }, blocks)
    }

    /// Whether an event put the high watermark where it is: it moved, or a log lost its end, or a
    /// process ended with what it had in memory.
    fn moved_high_watermark(&self, event: &Event) -> bool {
        let (id, home) = (self.partition, self.home);
        let hw = |state: &Cluster| state.replica(home, id).map(|r| r.log.high_watermark());
        let concerns = match &event.fact {
            Fact::HighWatermarkMoved { partition, broker, .. } => {
                return (*partition, *broker) == (id, home);
            }
            Fact::Removed { partition, broker, .. } => (*partition, *broker) == (id, home),
            Fact::Stopped { broker, .. } => *broker == home,
            _ => false,
        };
        concerns && hw(&self.past.before(event.id)) != hw(&self.past.after(event.id))
    }

    /// What the rule says of a leader's high watermark now, and what stands behind it.
    fn leaders(&self, replica: &Replica, rule: HighWatermarkRule) -> Option<Vec<ChainStep>> {
        let locale = &self.moment.locale();
        let lang = self.lang();
        let (at, log_end) = (replica.log.high_watermark().0, replica.log.end().0);
        let held = |why| (self.say)(Present::Held(self.home, replica.log.high_watermark(), why));
        let (step, behind) = match rule {
            HighWatermarkRule::BelowMinIsr { isr, min_isr } => {
                let (isr, min_isr) = (isr as u8, min_isr as u8);
                let said = held(HeldBack::BelowMinIsr { isr, min_isr });
                let behind = self.last(|fact| {
                    matches!(fact, Fact::IsrChanged { partition, .. } if *partition == self.partition)
                });
                (self.stands(said.what, said.why, Some(Rule::MinIsrGate)), behind)
            }
            HighWatermarkRule::Unknown { replica } => {
                let said = held(HeldBack::Unknown { replica });
                (
                    self.stands(said.what, said.why, Some(Rule::LeaderMinimum)),
                    self.past.hindrance(self.partition, replica),
                )
            }
            HighWatermarkRule::At { held_by, .. } => {
                let ends = tell::log_ends(&self.state, self.partition, self.home, held_by);
                let holders: Vec<u8> =
                    ends.iter().filter(|(_, end)| *end == at).map(|(id, _)| *id).collect();
                let state = if ends.iter().map(|(_, end)| *end).min() != Some(at) {
                    StandingWord::NotRecomputed { at }
                } else if at < log_end {
                    StandingWord::HeldBy { ends: &ends, at, log_end, holders: &holders }
                } else {
                    StandingWord::AllCommitted { ends: &ends, at }
                };
                let hindered = held_by
                    .iter()
                    .filter(|_| at < log_end)
                    .filter_map(|id| self.past.hindrance(self.partition, id));
                let mut step = self.stands(String::new(), String::new(), Some(Rule::LeaderMinimum));
                let words = steps::ends_in_words(&ends, self.partition, locale);
                step.what = Line::marking(&(self.say)(Present::State(state)).what, &words);
                (step, hindered.max())
            }
        };
        let mut steps = vec![step];
        steps.extend(behind.map(|id| steps::of(self.past, id, lang)).unwrap_or_default());
        steps.truncate(super::chain::STEPS_MAX);
        Some(steps)
    }

    /// Whom this copy follows.
    fn leader(&self) -> Option<BrokerId> {
        self.replica()?.following().filter(|_| self.is_up())?.leader
    }

    /// The broker that this copy follows, and where its high watermark is, if it has a copy at all.
    fn leaders_high_watermark(&self) -> Option<(u8, u32)> {
        let leader = self.leader()?;
        Some((leader.0, self.state.replica(leader, self.partition)?.log.high_watermark().0))
    }

    fn is_up(&self) -> bool {
        self.state.broker(self.home).is_some_and(Broker::is_up)
    }

    fn followers(&self, replica: &Replica) -> ChainStep {
        let at = replica.log.high_watermark().0;
        let state = match self.leaders_high_watermark() {
            Some((leader, leaders)) if at != leaders => {
                StandingWord::BehindLeader { at, leader, leaders }
            }
            Some((leader, _)) => StandingWord::LikeLeader { at, leader },
            None if self.is_up() => StandingWord::Still { at },
            None => StandingWord::Down { at },
        };
        let rule = if self.is_up() { Rule::FollowerHw } else { Rule::Load };
        self.stands((self.say)(Present::State(state)).what, String::new(), Some(rule))
    }
}
