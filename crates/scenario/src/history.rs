//! A run with its user's actions as a scenario text that can be replayed under other settings.
//!
//! The script is kept up to where the user took over. Each action follows after its simulated delay and names
//! brokers by role, so a crash of the leader is one at any replication factor. On a user's own cluster with several
//! partitions, they use ids.

use highwater_engine::mirror::Site;
use highwater_engine::pair::Clusters;
use highwater_engine::table::SmallMap;

use highwater_engine::broker::Process;
use highwater_engine::{Cluster, Command};
use highwater_protocol::BrokerId;
use highwater_protocol::lag::Millis;

use crate::branches::{UserActionKind, first_command};
use crate::format::{duration, template_source};
use crate::model::{Scenario, Statement};
use crate::outcome::user_partitions;
use crate::parse::{MOMENT, USER_ACTIONS};
use crate::recording::FrameCause;
use crate::retold::between;
use crate::roles::{BrokerRef, Names, Role, Selector, TemplateKind};
use crate::script::Action;
use crate::timeline::Timeline;

/// How long a history with traffic goes on after its last action: long enough for the default session timeout and lag time.
const AFTERMATH_MS: Millis = 60_000;

/// The history of the selected branch, given the text that the timeline was played from.
///
/// `None` if an action names something that the text cannot.
#[must_use]
#[doc(hidden)]
pub fn write(source: &str, timeline: &Timeline) -> Option<String> {
    let timeline = &*timeline.showing(Site::Source);
    let actions = timeline.user_actions();
    let Some(first) = first_command(actions) else { return Some(source.to_owned()) };
    let (mut writer, from) = Writer::up_to(source, timeline, actions[first].position, usize::MAX);
    if timeline.is_live() {
        writer.lines.push(format!("wait {}", duration(AFTERMATH_MS)));
    } else if actions.last().is_some_and(|action| matches!(action.kind, UserActionKind::Advance(_)))
    {
        writer.wait(from, timeline.len());
    }
    writer.finish()
}

/// The history up to a position, followed by actions that are more than one command or need another set-up.
#[must_use]
#[doc(hidden)]
pub fn with_actions(
    source: &str,
    timeline: &Timeline,
    position: usize,
    mut actions: Vec<Action>,
) -> Option<Scenario> {
    let (site, timeline) = (timeline.shown(), &*timeline.showing(Site::Source));
    let done = timeline.user_actions();
    let first = first_command(done).map_or(position, |first| done[first].position.min(position));
    let (mut writer, from) = Writer::up_to(source, timeline, first, position);
    writer.wait(from, position);
    let mut scenario = Scenario::parse(&writer.finish()?).ok()?;
    for action in &mut actions {
        if let Action::Template(template) = action {
            template.source = template_source(&scenario, template);
        }
    }
    let is_live = timeline.clusters_at(position).active().has_traffic();
    let actions = actions
        .into_iter()
        .map(|action| action.on(site))
        .chain(is_live.then_some(Action::Wait(AFTERMATH_MS)));
    scenario
        .script
        .extend(actions.map(|it| Statement { is_user_action: true, ..Statement::of(it) }));
    Some(scenario)
}

/// A text whose `cluster` line has the brokers of this cluster.
fn with_brokers(text: &str, cluster: &Cluster) -> String {
    let ids = cluster.node_ids().join(cluster.config().brokers.iter().copied());
    let line = |line: &str| match line.split_once("brokers") {
        Some((head, rest)) if head.trim_start().starts_with("cluster") => {
            let rest = rest.trim_start_matches(|c: char| c.is_ascii_digit() || " \t=,".contains(c));
            format!("{head}brokers={ids} {rest}").trim_end().to_owned() + "\n"
        }
        _ => format!("{line}\n"),
    };
    text.lines().map(line).collect()
}

impl Timeline {
    /// The lines after `user-actions` whose command had no effect in this run.
    #[doc(hidden)]
    pub fn skipped_user_actions(&self) -> impl Iterator<Item = u32> {
        self.skipped_commands(|statement| statement.is_user_action)
    }

    /// Whether an action at a position would drop commands of the script.
    #[doc(hidden)]
    #[must_use]
    pub fn has_script_after(&self, position: usize) -> bool {
        let is_command = |line| {
            self.model()
                .script
                .iter()
                .any(|it| it.line == line && !it.is_user_action && is_step(&it.action))
        };
        let actions = self.user_actions();
        first_command(actions).is_none_or(|first| position <= actions[first].position)
            && self.executed().iter().any(|done| done.position > position && is_command(done.line))
    }

    /// The lines of the commands of some kind that were not issued, up to where the reader took over.
    pub(crate) fn skipped_commands(
        &self,
        is_meant: impl Fn(&Statement) -> bool,
    ) -> impl Iterator<Item = u32> {
        let actions = self.user_actions();
        let cut = first_command(actions)
            .map_or(u32::MAX, |first| first_unfinished_line(self, actions[first].position));
        let commands = self.model().script.iter().filter(|it| it.action.command().is_some());
        commands
            .filter(move |it| is_meant(it) && it.line < cut)
            .map(|it| it.line)
            .filter(|line| self.executed().iter().all(|done| done.line != *line))
    }
}

/// The first line that was not finished at a position. A loop counts as one line.
fn first_unfinished_line(timeline: &Timeline, position: usize) -> u32 {
    let Some(next) = timeline.executed().iter().find(|done| done.position > position) else {
        return match timeline.script_end() {
            crate::ScriptEnd::Stuck { line, .. } | crate::ScriptEnd::Refused { line, .. } => *line,
            _ => u32::MAX,
        };
    };
    let earlier = timeline.model().script.iter().rev().filter(|it| it.line < next.line);
    let is_loop =
        |action: &Action| matches!(action, Action::Template(it) if it.kind == TemplateKind::For);
    let mut unclosed = earlier.take_while(|it| it.action != Action::End);
    unclosed.find(|it| is_loop(&it.action)).map_or(next.line, |head| head.line)
}

/// Whether an action does something to the cluster.
fn is_step(action: &Action) -> bool {
    matches!(action, Action::OnTarget(it) if it.kind != TemplateKind::Let)
        || action.command().is_some()
        || matches!(action, Action::Template(it) if matches!(it.kind, TemplateKind::Isolate | TemplateKind::Reconnect))
}

fn is_stop_if(action: &Action) -> bool {
    match action {
        Action::Template(template) if let TemplateKind::Action(action) = &template.kind => {
            is_stop_if(action)
        }
        _ => matches!(action, Action::StopIf(_)),
    }
}

struct Writer<'a> {
    timeline: &'a Timeline,
    lines: Vec<String>,
    /// The latest name of each broker.
    names: SmallMap<(Site, BrokerId), String>,
}

impl<'a> Writer<'a> {
    /// Writes the script until the user took over, and the user's commands before `end`. Returns the position after the last.
    fn up_to(source: &str, timeline: &'a Timeline, taken_over: usize, end: usize) -> (Self, usize) {
        let cut = first_unfinished_line(timeline, taken_over);
        let mut writer = Writer::after_script(source, timeline, cut);
        let last_kept = timeline.executed().iter().rfind(|done| done.line < cut);
        let mut from = last_kept.map_or(0, |done| done.position);
        for (position, frame) in timeline.frames().enumerate().take(end).skip(from) {
            if let FrameCause::Command(command) = &frame.cause {
                writer.wait(from, position);
                writer.command(&timeline.clusters_at(position), command);
                from = position + 1;
            }
        }
        (writer, from)
    }

    /// The text, if it is valid.
    fn finish(self) -> Option<String> {
        let text = self.lines.join("\n") + "\n";
        if Scenario::parse(&text).is_ok() {
            return Some(text);
        }
        // A broker that the user has added and that has no replica has no role either, so the text needs its id.
        let text = with_brokers(&text, &self.timeline.state_at(0));
        let is_same =
            |parsed: Scenario| parsed.controllers() == self.timeline.model().controllers();
        Scenario::parse(&text).is_ok_and(is_same).then_some(text)
    }

    fn after_script(source: &str, timeline: &'a Timeline, cut: u32) -> Self {
        let played = source.lines().take(cut.saturating_sub(1) as usize);
        // A `moment` statement describes the run without the user's actions.
        let played = played.filter(|line| line.split_whitespace().next() != Some(MOMENT));
        let mut lines = Vec::from_iter(played.map(str::to_owned));
        let kept = || timeline.model().script.iter().filter(|it| it.line < cut);
        if !kept().any(|it| it.is_user_action) {
            if kept().any(|it| is_stop_if(&it.action)) {
                lines.push("finally".to_owned());
            }
            lines.push(USER_ACTIONS.to_owned());
        }
        let mut names = SmallMap::<(Site, BrokerId), String>::new();
        for (_, name, brokers) in timeline.played.bindings.iter().filter(|(line, ..)| *line < cut) {
            names.retain(|_, known| **known != **name);
            if let [broker] = brokers[..] {
                names.insert((Site::Source, broker), name.to_string());
            }
        }
        Writer { timeline, lines, names }
    }

    fn push(&mut self, site: Site, line: &str) {
        self.lines.push(if site == Site::Target {
            format!("target {line}")
        } else {
            line.to_owned()
        });
    }

    fn wait(&mut self, from: usize, to: usize) {
        self.lines.extend(between(self.timeline, from, to).iter().filter_map(
            |action| match action {
                Action::Wait(ms) => Some(format!("wait {ms}ms")),
                Action::Steps(count) => Some(format!("steps {count}")),
                _ => None,
            },
        ));
    }

    fn command(&mut self, clusters: &Clusters, command: &Command) {
        let (site, command) = match command {
            Command::OnTarget(command) => (Site::Target, &**command),
            _ => (Site::Source, command),
        };
        let state = clusters.get(site);
        let broker_arguments = match command {
            Command::CutLink(..) | Command::HealLink(..) => 2,
            Command::Stop(..)
            | Command::Start(_)
            | Command::Restart(..)
            | Command::Slow(..)
            | Command::Host(..)
            | Command::ReplaceDisk(_)
            | Command::RetireBroker(_)
            | Command::Flush(_) => 1,
            _ => 0,
        };
        let line = self.timeline.model().format_command(command);
        let mut words: Vec<String> = line.split(' ').map(str::to_owned).collect();
        for word in words.iter_mut().skip(1).take(broker_arguments) {
            if let Some(name) = word
                .parse()
                .ok()
                .and_then(|id| self.name((site, state), command, state.config().node_ids.find(id)?))
            {
                *word = name;
            }
        }
        // The sliders set a topic's initial values, which must not replace this change.
        if matches!(command, Command::SetMinInsyncReplicas(..) | Command::SetUncleanElection(..)) {
            words.push("always".to_owned());
        }
        self.push(site, &words.join(" "));
    }

    /// A fault hits whoever has the broker's role. A repair goes to whoever the fault hit.
    fn name(
        &mut self,
        (site, state): (Site, &Cluster),
        command: &Command,
        broker: BrokerId,
    ) -> Option<String> {
        let is_start = matches!(command, Command::Start(_));
        let is_repair = is_start
            || matches!(
                command,
                Command::HealLink(..) | Command::Slow(_, 0) | Command::ReplaceDisk(_)
            )
            || matches!(command, Command::Host(_, action) if action.is_repair());
        if is_repair && let Some(name) = self.names.get(&(site, broker)) {
            return Some(name.clone());
        }
        // With several partitions a broker has several roles, which fall to different brokers at another replication factor.
        if self.timeline.model().is_own_cluster() && user_partitions(state).nth(1).is_some() {
            return None;
        }
        let (word, selector) = self.role(state, broker, is_start)?;
        if is_start {
            return Some(selector);
        }
        let name = (1..)
            .map(|number| format!("{word}-{number}"))
            .find(|name| !self.lines.iter().any(|line| line.contains(name)))?;
        self.push(site, &format!("let {name} = {selector}"));
        self.names.insert((site, broker), name.clone());
        Some(name)
    }

    /// The simplest selector for a broker, with the word for its role.
    fn role(
        &self,
        state: &Cluster,
        broker: BrokerId,
        prefers_down: bool,
    ) -> Option<(&'static str, String)> {
        let scenario = self.timeline.model();
        let applies = |id| {
            state.broker(id).is_some_and(|it| {
                if prefers_down { !it.has_process() } else { it.process == Process::Running }
            })
        };
        for partition in user_partitions(state) {
            let suffix = if scenario.must_name(partition) {
                format!(":{}", scenario.partition_name(partition))
            } else {
                String::new()
            };
            for skip in 0..state.brokers().len() {
                for (word, role) in
                    Role::WORDS.into_iter().filter(|(_, role)| *role != Role::Followers)
                {
                    let item = BrokerRef::Role(role, partition);
                    let selector =
                        Selector { include: vec![item.clone()], except: vec![item; skip] };
                    if selector.resolve(state, &Names::new(), &applies) == [broker] {
                        let item = format!("{word}{suffix}");
                        let except = vec![&*item; skip].join(",");
                        return Some((
                            word,
                            if skip == 0 { item } else { format!("{item} except {except}") },
                        ));
                    }
                }
            }
        }
        None
    }
}
