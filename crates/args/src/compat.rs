//! The released completion script and groups of flags. The groups' fields are public, so they can't grow.
#![expect(deprecated, reason = "kept for released callers")]

use clap::{Args, Parser};
use clap_complete::Shell;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::produce::Acks;
use highwater_scenario::Overrides;

use crate::values::NameParser;

const HEADING: &str = "Settings";

/// All settings flags.
#[deprecated(note = "its flags don't come from the table of settings")]
#[derive(Args, Debug, Default)]
pub struct SettingsArgs {
    #[command(flatten)]
    topic: TopicArgs,
    #[command(flatten)]
    producer: AcksArgs,
    #[command(flatten)]
    cluster: BrokersArgs,
}

/// The settings of a topic.
#[deprecated(note = "its flags don't come from the table of settings")]
#[derive(Args, Debug, Default)]
pub struct TopicArgs {
    /// Replication factor
    #[arg(long, value_name = "N", value_parser = count, help_heading = HEADING)]
    pub rf: Option<u8>,
    /// min.insync.replicas
    #[arg(long, value_name = "N", value_parser = count, help_heading = HEADING)]
    pub min_isr: Option<u8>,
    /// unclean.leader.election.enable
    #[arg(long, value_name = "BOOL", value_parser = unclean(), help_heading = HEADING)]
    pub unclean: Option<UncleanElection>,
}

/// The setting of the producer.
#[deprecated(note = "its flags don't come from the table of settings")]
#[derive(Args, Debug, Default)]
pub struct AcksArgs {
    /// The producer's acks; -1 means all
    #[arg(long, value_parser = acks(), allow_negative_numbers = true, help_heading = HEADING)]
    pub acks: Option<Acks>,
}

/// The size of the cluster.
#[deprecated(note = "its flags don't come from the table of settings")]
#[derive(Args, Debug, Default)]
pub struct BrokersArgs {
    /// Number of brokers
    #[arg(long, value_name = "N", value_parser = count, help_heading = HEADING)]
    pub brokers: Option<u8>,
}

impl SettingsArgs {
    /// The settings that were given.
    ///
    /// # Errors
    /// If there are more replicas than brokers.
    pub fn overrides(&self) -> Result<Overrides, String> {
        if let (Some(rf), Some(brokers)) = (self.topic.rf, self.cluster.brokers)
            && rf > brokers
        {
            return Err(format!(
                "`--rf {rf}` needs {rf} brokers, and `--brokers` allows {brokers}"
            ));
        }
        Ok(Overrides {
            brokers: self.cluster.brokers,
            replication_factor: self.topic.rf,
            min_insync_replicas: self.topic.min_isr,
            unclean: self.topic.unclean,
            acks: self.producer.acks,
            ..Overrides::NONE
        })
    }
}

fn count(text: &str) -> Result<u8, String> {
    let max = Overrides::BROKERS_MAX;
    let count = text.parse().ok().filter(|count| (1..=max).contains(count));
    count.ok_or_else(|| format!("expected a number from 1 to {max}"))
}

fn unclean() -> NameParser<UncleanElection> {
    NameParser::new(["true", "false"], |name| match name {
        "true" | "on" => Some(UncleanElection::Enabled),
        "false" | "off" => Some(UncleanElection::Disabled),
        _ => None,
    })
}

fn acks() -> NameParser<Acks> {
    const ALL: [Acks; 3] = [Acks::All, Acks::Leader, Acks::None];
    NameParser::new(ALL.map(Acks::name), |name| match name {
        "-1" => Some(Acks::All),
        _ => ALL.into_iter().find(|acks| acks.name() == name),
    })
}

/// The program's completion script for a shell.
#[deprecated(note = "its script knows no scenarios or releases")]
#[must_use]
pub fn completions<P: Parser>(shell: Shell) -> String {
    let mut command = P::command();
    let name = command.get_name().to_owned();
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut command, name, &mut script);
    String::from_utf8_lossy(&script).into_owned()
}
