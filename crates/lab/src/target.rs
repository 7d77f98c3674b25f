//! The target of a mirrored pair: a cluster in a room within the source's, played by a second lab process.
//!
//! The two exchange one line of JSON for each request and response.

use std::io::{BufRead, BufReader, Write};
use std::process::{Child, ChildStdout, Stdio};
use std::rc::Rc;

use highwater_engine::Command;
use highwater_scenario::Settings;
use highwater_scenario::condition::Claim;
use highwater_scenario::model::Scenario;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::failure::{LabFailure, LabResult};
use crate::network::{self, IS_TARGET};
use crate::releases::Release;
use crate::room;
use crate::sight::Sight;
use crate::witness::Witness;

#[derive(Serialize, Deserialize)]
pub(crate) enum Request {
    Start {
        scenario: String,
        kafka: String,
        release: Release,
    },
    /// As in a script. The response is why it was not carried out.
    Command(String),
    Look(String),
    Record,
}

pub(crate) struct Target {
    process: Child,
    responses: BufReader<ChildStdout>,
    /// Of the pair.
    pub(crate) scenario: Rc<Scenario>,
    /// Of the target alone.
    pub(crate) own: Scenario,
    pub(crate) has_clients: bool,
}

/// The target of a scenario that has one.
pub(crate) fn of(scenario: &Scenario) -> Option<Scenario> {
    Some(Settings::NONE.target(scenario, &scenario.config().mirror?))
}

impl Target {
    pub(crate) fn start(
        scenario: &Rc<Scenario>,
        own: Scenario,
        kafka: String,
        release: Release,
    ) -> LabResult<Target> {
        let mut process = room::command(&[])?
            .env(IS_TARGET, "1")
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .map_err(LabFailure::while_to("start the target"))?;
        network::connect_target(process.id())?;
        let responses = BufReader::new(
            process.stdout.take().ok_or_else(|| LabFailure::new("the target has no output"))?,
        );
        let mut target =
            Target { process, responses, scenario: Rc::clone(scenario), own, has_clients: false };
        target.request::<()>(&Request::Start { scenario: scenario.to_string(), kafka, release })?;
        Ok(target)
    }

    pub(crate) fn carry_out(&mut self, command: &Command) -> LabResult<Option<String>> {
        self.request(&Request::Command(self.scenario.format_command(command)))
    }

    pub(crate) fn look(&mut self, claim: &Claim) -> LabResult<Sight> {
        self.request(&Request::Look(self.scenario.format_claim(claim)))
    }

    pub(crate) fn record(&mut self) -> LabResult<Witness> {
        Witness::read(&self.request::<String>(&Request::Record)?).map_err(LabFailure::new)
    }

    pub(crate) fn servers(&self) -> String {
        Vec::from_iter(
            self.own
                .brokers()
                .iter()
                .map(|id| format!("{}:9092", network::Machine::Broker(*id).address_in_target())),
        )
        .join(",")
    }

    fn request<T: DeserializeOwned>(&mut self, request: &Request) -> LabResult<T> {
        let mut exchange = || -> std::io::Result<Result<T, String>> {
            let mut line = String::new();
            writeln!(
                self.process.stdin.as_mut().ok_or(std::io::ErrorKind::BrokenPipe)?,
                "{}",
                serde_json::to_string(request)?
            )?;
            self.responses.read_line(&mut line)?;
            Ok(serde_json::from_str(&line)?)
        };
        exchange()
            .map_err(LabFailure::while_to("reach the target"))?
            .map_err(|it| LabFailure::new(format!("target: {it}")))
    }
}
