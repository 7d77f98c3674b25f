//! `kind quorum`: one voter of the controllers' quorum, and what others say to it.

use highwater_protocol::fetch::{FetchReply, FetchRequest};
use highwater_protocol::quorum::{Ballot, Letter, Letters, Says, Voter, VoterChange, VoterRole};
use highwater_protocol::{BrokerId, BrokerSet, Generation, LeaderEpoch, RecordId};

use super::notation;
use super::trace::{self, Bench};
use crate::harness::compare::Answer;
use crate::harness::fields::{Fields, broker, number, show};
use crate::harness::text::{Failure, Row};

const ACTIONS: &str = "vote, pre-vote, granted, refused, fetch, append, hears, time-out, restart, \
                       replace-disk, add, remove";
const ROLES: &str = "unattached, new-follower, follower, prospective, candidate, leader, resigned";

struct QuorumBench {
    voter: Voter,
    generation: Generation,
}

pub(crate) fn run(row: &Row) -> Result<(), Failure> {
    trace::run::<QuorumBench>(row)
}

impl Bench for QuorumBench {
    fn set_up(given: &mut Fields) -> Result<Self, String> {
        let generation = notation::generation(given)?;
        let voters = given.list("voters")?.unwrap_or_else(|| [1, 2, 3].map(BrokerId).into());
        let mut voter = Voter::new(BrokerId(1), voters.into_iter().collect());
        voter.log = notation::log_field(given, ("log", "hw"), generation)?;
        voter.epoch = notation::epoch_field(given, "epoch")?.unwrap_or(LeaderEpoch(1));
        let known = |text: Option<String>| text.map(|id| broker("leader", &id)).transpose();
        (voter.leader, voter.voted) = (known(given.take("leader"))?, known(given.take("voted"))?);
        voter.role = role(&given.take("role").unwrap_or_else(|| "unattached".into()), &voter)?;
        Ok(QuorumBench { voter, generation })
    }

    fn act(&mut self, action: &str, given: &mut Fields) -> Result<Answer, String> {
        let answer = Answer::default();
        let letters = match action {
            "vote" | "pre-vote" => {
                let ballot = if action == "vote" { Ballot::Binding } else { Ballot::Pre };
                let text = given.take("last").unwrap_or_else(|| "9@99".into());
                let last = notation::epoch_at("last", &text)?;
                self.hear(Says::Vote(ballot, last), given)?
            }
            "granted" | "refused" => {
                let ballot = match self.voter.role {
                    VoterRole::Campaigning { ballot, .. } => ballot,
                    _ => return Err("it asked for no vote".into()),
                };
                self.hear(Says::Voted(ballot, action == "granted"), given)?
            }
            "fetch" => {
                let text = given.need_word("the last epoch and the log end, as in 3@9,")?;
                let (epoch, offset) = notation::epoch_at("fetch", &text)?;
                let replica = BrokerId(given.number("by")?.unwrap_or(2));
                let request = FetchRequest {
                    replica,
                    offset,
                    leader_epoch: Some(self.voter.epoch),
                    last_fetched_epoch: Some(epoch),
                    log_start: Default::default(),
                    broker_epoch: None,
                };
                let epoch = self.voter.epoch;
                let disk = given.number("disk")?.unwrap_or_default();
                let letter = Letter { epoch, disk, leader: None, says: Says::Fetch(request) };
                self.voter.take(replica, letter)
            }
            "append" => {
                let count = number("append", &given.need_word("how many records")?)?;
                self.voter.append(RecordId(1), count)
            }
            "hears" => {
                let others = given.list("others")?.unwrap_or_default();
                let keeps = self.voter.keeps_leading(others.into_iter().collect());
                return Ok(answer.with("keeps-leading", if keeps { "yes" } else { "no" }));
            }
            "time-out" => self.voter.time_out(self.generation),
            "restart" => {
                self.voter.restart();
                Letters::new()
            }
            "replace-disk" => {
                self.voter.replace_disk();
                Letters::new()
            }
            "add" | "remove" => {
                let change = if action == "add" { VoterChange::Add } else { VoterChange::Remove };
                let id = broker("who", &given.need_word("which controller")?)?;
                match self.voter.change_voters(id, change, self.generation) {
                    Ok(letters) => letters,
                    Err(error) => return Ok(answer.with("error", error.to_string())),
                }
            }
            other => return Err(format!("`{other}` is no action; actions are {ACTIONS}")),
        };
        Ok(letters.first().map_or(answer, |(_, letter)| tell(letter)))
    }

    fn show(&self, answer: Answer) -> Answer {
        let voter = &self.voter;
        let id = |id: Option<BrokerId>| id.map_or_else(|| "none".into(), |id| id.0.to_string());
        answer
            .with_optional("role", name(&voter.role))
            .with_optional("epoch", voter.epoch.to_string())
            .with_optional("leader", id(voter.leader))
            .with_optional("voted", id(voter.voted))
            .with_optional("hw", voter.log.high_watermark().to_string())
            .with_optional("leo", voter.log.end().to_string())
            .with_optional("voters", show(&voter.voters.ids().iter().collect::<Vec<_>>()))
            .with_optional("active", if voter.is_active() { "yes" } else { "no" })
    }
}

impl QuorumBench {
    /// Another voter says something, in the same epoch unless another one is given.
    fn hear(&mut self, says: Says, given: &mut Fields) -> Result<Letters, String> {
        let from = broker("from", &given.need_word("who says it")?)?;
        let epoch = notation::epoch_field(given, "epoch")?.unwrap_or(self.voter.epoch);
        let disk = given.number("disk")?.unwrap_or_default();
        Ok(self.voter.take(from, Letter { epoch, disk, leader: None, says }))
    }
}

/// The first thing that it says to anybody.
fn tell(letter: &Letter) -> Answer {
    let answer = Answer::default();
    match &letter.says {
        Says::Voted(_, granted) => answer.with("granted", if *granted { "yes" } else { "no" }),
        Says::Vote(Ballot::Pre, _) => answer.with("asks", "pre-vote"),
        Says::Vote(Ballot::Binding, _) => answer.with("asks", "vote"),
        Says::Fetched(_, FetchReply::Diverging { at }) => {
            answer.with("diverging", notation::show_end(Some(*at)))
        }
        Says::Fetched(_, FetchReply::Records { entries, .. }) => {
            answer.with("records", entries.len().to_string())
        }
        Says::Fetched(_, FetchReply::Error(error)) => answer.with("error", error.to_string()),
        Says::Begin => answer.with("says", "begin"),
        Says::Fetch(_) => answer.with("says", "fetch"),
        Says::Refused => answer.with("says", "refused"),
    }
}

fn role(name: &str, voter: &Voter) -> Result<VoterRole, String> {
    let campaigning = |ballot| {
        let (granted, refused) = (BrokerSet::of(voter.id), BrokerSet::EMPTY);
        VoterRole::Campaigning { ballot, granted, refused }
    };
    Ok(match name {
        "unattached" => VoterRole::Unattached,
        "new-follower" => VoterRole::Follower { has_fetched: false },
        "follower" => VoterRole::Follower { has_fetched: true },
        "prospective" => campaigning(Ballot::Pre),
        "candidate" => campaigning(Ballot::Binding),
        "leader" => VoterRole::Leader { start: voter.log.end(), others: Vec::new() },
        "resigned" => VoterRole::Resigned,
        other => return Err(format!("role: `{other}` is not one of {ROLES}")),
    })
}

fn name(role: &VoterRole) -> &'static str {
    match role {
        VoterRole::Unattached => "unattached",
        VoterRole::Follower { has_fetched: false } => "new-follower",
        VoterRole::Follower { has_fetched: true } => "follower",
        VoterRole::Campaigning { ballot: Ballot::Pre, .. } => "prospective",
        VoterRole::Campaigning { ballot: Ballot::Binding, .. } => "candidate",
        VoterRole::Leader { .. } => "leader",
        VoterRole::Resigned => "resigned",
    }
}
