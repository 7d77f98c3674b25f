//! Why a number is what it is, and what a reader who is asked first may answer.
//!
//! Reasons are those of `highwater-assessment`, made short enough for the place of one sentence.

use std::rc::Rc;

use highwater_assessment::narration;
use highwater_assessment::{Block, ChainStep, Moment, why};
use highwater_diagram::model::LaneView;
use highwater_diagram::{Mark, Scene as View};
use highwater_engine::Category;
use highwater_engine::event::{Event, Fact};
use highwater_engine::{Cluster, EventId, PartitionId};
use highwater_engine::{Command, Node};
use highwater_messages::Locale;
use highwater_messages::caption;
use highwater_messages::figure::Temptation;
use highwater_messages::status;
use highwater_messages::{Label, Lang};
use highwater_protocol::{BrokerId, Offset};
use highwater_scenario::condition::{Claim, Condition};
use highwater_scenario::recording::FrameCause;
use highwater_scenario::{PredictedValue, Prediction, Subject, judge};

use crate::take::Take;
use crate::words;

/// A reason has at most so many sentences.
const SENTENCES_MAX: usize = 3;
/// A question has at most so many answers.
const CHOICES_MAX: usize = 4;

/// Why something is as it is.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Reason {
    /// What is asked, as a statement.
    pub title: String,
    /// One to three short sentences.
    pub sentences: Vec<String>,
    /// The rule that decided, with its release.
    pub rule: String,
}

/// What a reader is asked before a scene.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Riddle {
    /// The question.
    pub text: String,
    /// Two to four answers.
    pub choices: Vec<String>,
}

/// What came of an answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Judgement {
    /// Whether it was right.
    pub is_right: bool,
    /// What is said of it.
    pub text: String,
}

impl Take {
    /// The high watermark that a scene's text is about: the one whose number it names, of the broker that it
    /// names; otherwise that of a follower that is behind its leader.
    #[must_use]
    pub fn asked(&self, scene: usize, lang: Lang) -> Option<Mark> {
        if self.subject.omitted.high_watermark {
            return None;
        }
        let view = self.view(scene, usize::MAX);
        let text = self.text(scene, lang);
        let mark = |lane: &LaneView| Mark::HighWatermark {
            broker: lane.broker,
            partition: lane.partition,
        };
        let brokers = numbers_behind(&text, &["브로커", "roker"]);
        let named = numbers_behind(&text, &["HW"]);
        let up: Vec<&Rc<LaneView>> = view
            .brokers
            .iter()
            .filter(|broker| !broker.process.is_down())
            .flat_map(|broker| &broker.lanes)
            .filter(|lane| self.has_replica_details || is_leader(&view, lane))
            .collect();
        let said = |lane: &&Rc<LaneView>| named.contains(&lane.hw);
        // The broker that is named first is the one that the text is about.
        let mentioned = brokers.iter().find_map(|id| {
            up.iter()
                .copied()
                .filter(said)
                .find(|lane| self.timeline().last().node_ids().get(BrokerId(lane.broker)) == *id)
        });
        let lagging = |lane: &&Rc<LaneView>| {
            let leads = |other: &&&Rc<LaneView>| {
                other.partition == lane.partition && is_leader(&view, other)
            };
            up.iter().find(leads).is_some_and(|leader| lane.hw < leader.hw)
        };
        let found = mentioned.or_else(|| up.iter().copied().find(said));
        found.or_else(|| up.iter().copied().find(lagging)).map(|lane| mark(lane))
    }

    /// Why what stands at a mark is as it is at the end of a scene.
    #[must_use]
    pub fn why(&self, scene: usize, mark: Mark, lang: Lang) -> Option<Reason> {
        let locale = &Locale::of(lang, self.timeline().last());
        let position = self.scenes().get(scene)?.position;
        let moment = Moment { timeline: self.timeline(), position, lang };
        let answer = match mark {
            Mark::Record { partition, offset, broker } => {
                let place = (BrokerId(broker), PartitionId(partition));
                match removed(&moment.cluster(), place, Offset(offset)) {
                    Some(event) => why::event(moment, event.0)?,
                    // What is there is drawn by whether it is committed.
                    None => why::mark(
                        moment,
                        &Mark::HighWatermark { broker, partition }.name(&locale.ids),
                    )?,
                }
            }
            _ => why::mark(moment, &mark.name(&locale.ids))?,
        };
        let chains = answer.blocks.iter().filter_map(|block| match block {
            Block::Steps(steps) => steps.first(),
            _ => None,
        });
        let steps: Vec<&ChainStep> = chains.collect();
        let mut sentences = Vec::new();
        for step in &steps {
            for line in [&step.what, &step.why].map(|line| line.plain()) {
                if !line.is_empty() && !sentences.contains(&line) {
                    sentences.push(line);
                }
            }
        }
        sentences.truncate(SENTENCES_MAX);
        let rule = steps.iter().map(|step| &step.rule).find(|rule| !rule.is_empty());
        Some(Reason { title: answer.title, sentences, rule: rule.cloned().unwrap_or_default() })
    }

    /// What is asked between a scene and the one before.
    pub(crate) fn prediction(&self, scene: usize) -> Option<&Prediction> {
        let before = self.scenes().get(scene.checked_sub(1)?)?.position;
        let end = self.scenes().get(scene)?.position;
        let mut asked = self.timeline().predictions();
        asked.find(|one| before <= one.position && one.position < end && one.revealed_at <= end)
    }

    /// The answers that are offered: the true one is among them.
    fn choices(prediction: &Prediction) -> Vec<PredictedValue> {
        let mut choices = prediction.choices.clone();
        while CHOICES_MAX < choices.len() {
            let spare = choices.iter().position(|choice| *choice != prediction.truth);
            choices.remove(spare.unwrap_or(0));
        }
        choices
    }

    /// What the reader is asked before a scene, if anything.
    #[must_use]
    pub fn question(&self, scene: usize, lang: Lang) -> Option<Riddle> {
        let locale = &Locale::of(lang, self.timeline().last());
        let prediction = self.prediction(scene)?;
        let choices = Take::choices(prediction);
        let said = choices.iter().map(|choice| words::prediction_answer(*choice, locale)).collect();
        let text = words::prediction_question(prediction, self.timeline().model(), lang);
        Some(Riddle { text, choices: said })
    }

    /// The faults and changes of settings that come before the answer to that question.
    #[doc(hidden)]
    #[must_use]
    pub fn premise(&self, scene: usize, lang: Lang) -> Option<String> {
        /// The most that it names.
        const STEPS_MAX: usize = 3;
        let (run, end) = (self.timeline(), self.prediction(scene)?.revealed_at);
        let sentence = |at: usize| {
            let FrameCause::Command(command) = &run.frame(at)?.cause else { return None };
            // A stopped broker does nothing when it gets a new disk, so there is no event.
            if let Command::ReplaceDisk(broker) = **command {
                let broker = Locale::of(lang, run.last()).heading(Node::Broker(broker));
                return Some(status::disk_replaced(lang, broker));
            }
            let event = run.events_at(at + 1).first()?;
            let is_told =
                matches!(event.fact.category(), Category::Fault | Category::Configuration);
            is_told.then(|| narration::sentence(run, event, lang).what)
        };
        let sentences: Vec<String> =
            (self.scenes()[scene - 1].position..end).filter_map(sentence).take(STEPS_MAX).collect();
        (!sentences.is_empty()).then(|| status::premise(lang, sentences.join(" ")))
    }

    /// What came of an answer: a wrong one hears why it was tempting, and what happens instead.
    #[must_use]
    pub fn judge(&self, scene: usize, choice: usize, lang: Lang) -> Option<Judgement> {
        let locale = &Locale::of(lang, self.timeline().last());
        let prediction = self.prediction(scene)?;
        let guess = *Take::choices(prediction).get(choice)?;
        let is_right = guess == prediction.truth;
        let mut said = Vec::new();
        if is_right {
            said.push(Label::PredictedRight.text(lang).to_owned());
        } else {
            said.push(caption::predicted_wrong(
                lang,
                &words::prediction_answer(prediction.truth, locale),
            ));
            said.extend(self.temptation(prediction, guess, lang));
        }
        // The engine's reasons use the terms that such a figure leaves out. Its next caption explains the answer.
        let concepts = self.timeline().model().hidden();
        if concepts.is_empty() {
            said.extend(self.reason(scene, prediction, lang));
        } else {
            said.truncate(1);
            said.push(self.text(scene, lang));
        }
        said.truncate(SENTENCES_MAX);
        Some(Judgement { is_right, text: said.join(" ") })
    }

    fn temptation(
        &self,
        prediction: &Prediction,
        guess: PredictedValue,
        lang: Lang,
    ) -> Option<String> {
        let locale = &Locale::of(lang, self.timeline().last());
        let state = self.timeline().state_at(prediction.position);
        let tempted = match (&*prediction.subject, guess) {
            (Subject::Lost(record), PredictedValue::Lost(lost)) => {
                let name = record.to_string();
                let holds = |cluster: &Cluster, claim| judge::holds(cluster, &Condition::is(claim));
                let after = self.timeline().state_at(prediction.revealed_at);
                let is_acked = |cluster: &Cluster| holds(cluster, Claim::Acked(record.clone()));
                let has = |cluster: &Cluster, id| holds(cluster, Claim::Has(id, record.clone()));
                let copies = |cluster: &Cluster| {
                    cluster.brokers().iter().filter(|broker| has(cluster, broker.id)).count() as u32
                };
                let batch = after.ledger().batch(after.ledger().by_name(&record.batch)?);
                let leader_lacks_it = after.acting_leader(batch.partition).is_some()
                    && !holds(&after, Claim::Kept(record.clone()));
                let tempted = match lost {
                    true if leader_lacks_it && !is_acked(&after) => Temptation::Unpromised(&name),
                    true if copies(&after) > 0 => Temptation::Lost(&name),
                    false if is_acked(&state) && copies(&state) > 1 => {
                        Temptation::Kept(&name, copies(&state))
                    }
                    _ => return None,
                };
                return Some(tempted.localize(locale));
            }
            (Subject::HighWatermark(id, partition), PredictedValue::Number(at)) => {
                let after = self.timeline().state_at(prediction.revealed_at);
                let leader = after.registration(*partition)?.leader?;
                let log = |id| after.replica(id, *partition).map(|replica| &replica.log);
                if log(*id)?.end().0 == at {
                    Temptation::LogEnd(at)
                } else if leader != *id && log(leader)?.high_watermark().0 == at {
                    Temptation::LeadersHighWatermark(at)
                } else {
                    return None;
                }
            }
            (_, PredictedValue::Leader(Some(id))) => Temptation::Replica(id.0),
            _ => return None,
        };
        Some(tempted.localize(locale))
    }

    /// What brought the true answer about.
    fn reason(&self, scene: usize, prediction: &Prediction, lang: Lang) -> Option<String> {
        if let Subject::HighWatermark(id, partition) = &*prediction.subject {
            let mark = Mark::HighWatermark { broker: id.0, partition: partition.0 };
            return self.why(scene, mark, lang)?.sentences.into_iter().next();
        }
        let on_the_way = prediction.position + 1..=prediction.revealed_at;
        let events = on_the_way.flat_map(|at| self.timeline().events_at(at));
        let is_meant = |event: &&Event| match (&*prediction.subject, &event.fact) {
            (Subject::Leader(id), Fact::LeaderElected { partition, .. })
            | (Subject::Leader(id), Fact::WentOffline { partition, .. }) => id == partition,
            (Subject::Lost(_), Fact::Broken(verdict)) => verdict.breaks_a_promise(),
            (
                Subject::Acked(record),
                Fact::Acked { batch } | Fact::Refused { batch, .. } | Fact::Unknown { batch, .. },
            ) => self.timeline().last().ledger().batch(*batch).name == record.batch,
            (Subject::Done(_), Fact::WorkDone { times, .. }) => 1 < *times,
            (Subject::Done(_), Fact::ReadsOn { skipped, .. }) => 0 < *skipped,
            _ => false,
        };
        let event = events.rev().find(is_meant)?;
        let told = self.tell(event.id, lang);
        Some(if told.why.is_empty() { told.what } else { told.why })
    }
}

/// What took the record that a copy misses at an offset, if one is missed there.
fn removed(cluster: &Cluster, copy: (BrokerId, PartitionId), offset: Offset) -> Option<EventId> {
    if let Some(entry) = cluster.replica(copy.0, copy.1)?.log.entry(offset) {
        // A lost record is drawn behind the one that took its offset.
        if let Some((record, removal)) = cluster.ledger().missed_at(copy, offset)
            && record != entry.record
            && let Some((batch, _)) = cluster.ledger().batch_of(record)
            && cluster.ledger().batch(batch).lost_in.is_some()
        {
            return Some(removal.event);
        }
        // A replica can still hold a record that the partition has lost.
        let (batch, _) = cluster.ledger().batch_of(entry.record)?;
        let leader = cluster.replica(cluster.registration(copy.1)?.leader?, copy.1)?;
        return cluster
            .ledger()
            .batch(batch)
            .lost_in
            .filter(|_| leader.log.entry(offset) != Some(entry));
    }
    cluster.ledger().missed_at(copy, offset).map(|(_, removal)| removal.event)
}

fn is_leader(view: &View, lane: &LaneView) -> bool {
    let partition = view.partitions.iter().find(|partition| partition.id == lane.partition);
    partition.is_some_and(|partition| partition.leader == Some(lane.broker))
}

/// The numbers that follow one of these words, within a few letters.
fn numbers_behind(text: &str, words: &[&str]) -> Vec<u32> {
    const LETTERS_BETWEEN: usize = 8;
    let mut numbers = Vec::new();
    for word in words {
        for (at, _) in text.match_indices(word) {
            let behind = &text[at + word.len()..];
            let digits = behind.char_indices().find(|(_, c)| c.is_ascii_digit());
            let Some((from, _)) =
                digits.filter(|(from, _)| behind[..*from].chars().count() <= LETTERS_BETWEEN)
            else {
                continue;
            };
            let number = behind[from..].split(|c: char| !c.is_ascii_digit()).next();
            numbers.extend(number.and_then(|number| number.parse::<u32>().ok()));
        }
    }
    numbers
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_belongs_to_the_word_before_it() {
        let text = "브로커 2의 HW는 1입니다. broker 0's HW is 12, broker 13";
        assert_eq!(numbers_behind(text, &["HW"]), [1, 12]);
        assert_eq!(numbers_behind(text, &["브로커", "roker"]), [2, 0, 13]);
        assert!(numbers_behind("HW, of which nobody knows anything before 3", &["HW"]).is_empty());
        assert!(numbers_behind("HW", &["HW"]).is_empty());
    }
}
