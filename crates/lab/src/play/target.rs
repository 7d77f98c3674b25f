//! The lab process that plays the target of a pair; see [`crate::target`].

#![expect(clippy::print_stdout, reason = "its responses go to the source's process")]

use std::path::Path;
use std::rc::Rc;

use highwater_engine::Command;
use highwater_engine::mirror::Site;
use highwater_protocol::KafkaVersion;
use highwater_scenario::condition::Claim;
use highwater_scenario::model::{Scenario, Statement};
use highwater_scenario::timeline::UserActionKind;
use highwater_scenario::{Action, Settings};
use serde_json::{Value, json};

use super::{PlayPlan, RealPlayer, engine};
use crate::failure::{LabFailure, LabResult};
use crate::members::{Work, set_work};
use crate::operator::Deal;
use crate::target::Request;
use crate::{network, recorder, room};

pub(crate) fn serve(cache: &Path) -> LabResult<()> {
    let mut requests =
        std::io::stdin().lines().map_while(|line| serde_json::from_str(&line.ok()?).ok());
    let Some(Request::Start { scenario, kafka, release }) = requests.next() else { return Ok(()) };
    room::furnish()?;
    network::connect_source()?;
    let pair = Rc::new(parse(&scenario)?);
    let (own, kafka) = crate::target::of(&pair)
        .zip(KafkaVersion::by_name(&kafka))
        .ok_or_else(|| LabFailure::new("the scenario has no target"))?;
    // The script only tells the plan what the cluster will need, and which records there are.
    let commands = pair.script().iter().filter_map(|it| match it.action.command()? {
        Command::OnTarget(command) => Some(&**command),
        other => Some(other).filter(|it| it.is_for_clients()),
    });
    let scenario = Rc::new(
        own.with_script(commands.map(|it| Statement::of(Action::Command(it.clone()))).collect()),
    );
    let play = PlayPlan {
        scenario,
        is_second: false,
        settles: false,
        settings: Settings::NONE,
        kafka,
        release,
    };
    let say = &mut |_: &str| {};
    let mut player =
        RealPlayer::start(&play, &engine(&pair, kafka)?.showing(Site::Target), cache, say)?;
    set_work(Work::GoesOn)?;
    for response in
        [Ok(Value::Null)].into_iter().chain(requests.map(|it| player.respond(&pair, it)))
    {
        println!("{}", json!(response.map_err(|it| it.to_string())));
    }
    Ok(())
}

fn parse(text: &str) -> LabResult<Scenario> {
    Scenario::parse(text).map_err(|errors| LabFailure::new(errors[0].to_string()))
}

impl RealPlayer<'_> {
    fn respond(&mut self, pair: &Scenario, request: Request) -> LabResult<Value> {
        Ok(match request {
            Request::Command(text)
                if let Some(UserActionKind::Command(command)) = pair
                    .parse_user_actions(&format!("0:{}", text.replace(' ', "~")))
                    .0
                    .pop()
                    .map(|(_, kind)| kind) =>
            {
                match self.operate(&command)? {
                    Deal::Done => Value::Null,
                    Deal::Refused(why) => json!(why),
                    Deal::Impossible(why) => json!(why),
                }
            }
            Request::Look(text)
                if let Some(Action::Expect(condition)) =
                    parse(&format!("{pair}expect {text}"))?
                        .script()
                        .last()
                        .map(|it| &it.action) =>
            {
                json!(if condition.claim == Claim::Quiet {
                    self.observer().groups_are_quiet()?
                } else {
                    self.look(condition)?
                })
            }
            Request::Record => json!(recorder::witness(self.play, &mut self.played)?.to_string()),
            _ => return Err(LabFailure::new("the request is not valid")),
        })
    }
}
