//! Answers an operator's questions about a whole cluster, from whatever they paste.
//!
//! ```
//! use highwater_cluster_check::cluster::{Options, Risk, analyze};
//! use highwater_messages::Lang;
//!
//! let text = "Topic: orders PartitionCount: 1 ReplicationFactor: 2 Configs: min.insync.replicas=2
//!             Topic: orders Partition: 0 Leader: 7 Replicas: 7,8 Isr: 7,8";
//! let report = analyze(text, &Options::default(), &mut |_| {}).unwrap().report(Lang::En);
//! assert_eq!(report.brokers[0].restart, Risk::StopsWrites);
//! ```

mod advice;
mod change;
mod checks;
mod cluster_minimum;
mod copies;
mod effects;
mod elr_minimum;
mod error;
mod groups;
mod inherited;
mod load;
mod model;
mod options;
mod partitions;
mod placement;
mod playground;
mod possibilities;
mod proposals;
mod quorum;
mod report;
mod script;
mod simulator;
mod space;
mod verdicts;
mod versions;
mod wording;

use std::collections::BTreeMap;

use highwater_cluster_input::paste;
use highwater_cluster_input::paste::Paste;
use highwater_protocol::sorting::SharedSort;

pub use error::Error;
pub use options::{ANY_TIME, Options, Progress};
pub use playground::TopicDurability;
pub use report::*;
pub use wording::absence_text;

use crate::event_kind::EventKind;
use crate::files::Alerts;
use crate::plan::{PlannedDirectories, read_with_directories};
use crate::{Objection, PlannedChange};
use advice::{Adviser, TopicAdvice};
use change::Change;
use checks::{Asked, CheckedCopies};
use copies::{Copies, Task};
use groups::{Collector, Group};
use model::Model;
use proposals::Proposal;
use quorum::Quorum;
use simulator::{Instance, Query, Simulator, Targets};
use space::{Space, Volumes};

/// The results of all simulations, in no language yet.
pub struct Analysis {
    model: Model,
    simulator: Simulator,
    quorum: Quorum,
    instances: Vec<Instance>,
    change: Option<Change>,
    asked: Asked,
    /// The copies of the plan or the replacement, together with the running ones.
    copied: CheckedCopies,
    volumes: Volumes,
    /// The disk space without the plan or the replacement.
    current_spaces: Vec<Space>,
    /// What a throttled broker has to fetch after a restart.
    restarts: BTreeMap<u32, Copies>,
    groups: Vec<Group>,
    advice: Vec<TopicAdvice>,
    proposals: Vec<Proposal>,
    /// The file that has only the plan's JSON, if the user has such a file.
    plan_file: Option<String>,
    alerts: Alerts,
}

/// Reads a paste and simulates every single event on it.
///
/// # Errors
/// The text, the plan or an option is invalid, or the input is too large.
pub fn analyze(
    text: &str,
    options: &Options,
    progress: &mut dyn FnMut(Progress),
) -> Result<Analysis, Error> {
    let paste = paste::read(text).map_err(Objection::Description)?;
    Analysis::of_paste(paste, options, progress)
}

fn is_json(text: &str) -> bool {
    serde_json::from_str::<serde::de::IgnoredAny>(text).is_ok()
}

impl Analysis {
    pub(crate) fn of_paste(
        mut paste: Paste,
        options: &Options,
        progress: &mut dyn FnMut(Progress),
    ) -> Result<Analysis, Error> {
        if [options.min_isr, options.set_min_isr].contains(&Some(0)) {
            return Err(Error::Option("min.insync.replicas=0".to_owned()));
        }
        let mut directories = PlannedDirectories::new();
        let change = match (&options.plan, options.set_min_isr, options.restart) {
            (None, None, _) => None,
            (Some(plan), None, None) => {
                let moves;
                (moves, directories) = read_with_directories(plan).map_err(Objection::Plan)?;
                Some(PlannedChange::Reassign(moves))
            }
            (None, Some(value), None) => Some(PlannedChange::MinInsyncReplicas(value)),
            _ => return Err(Error::Option("plan / setMinIsr / restart".to_owned())),
        };
        if options.replace.is_some() && (change.is_some() || options.restart.is_some()) {
            return Err(Error::Option("plan / setMinIsr / restart / replace".to_owned()));
        }
        let mut faults = EventKind::FAULTS.to_vec();
        for name in &options.without {
            let excluded = EventKind::by_name(name).ok_or_else(|| Error::Option(name.clone()))?;
            faults.retain(|kind| *kind != excluded);
        }
        let versions = versions::allowed(&paste, options, change.is_some())?;
        Model::add_options(&mut paste.inventory, options)?;
        let mut model = Model::new(paste, options, &versions)?;
        model.take_down(&options.down);
        model.load = load::Load::new(&model, options, directories)?;
        let voters = model.voters();
        let stopped = options.down.iter().chain(&options.restart).filter(|id| !voters.contains(id));
        if let Some(id) = stopped.chain(&options.replace).find(|id| !model.brokers.contains_key(id))
        {
            return Err(if voters.contains(id) {
                Error::ReplacedController(*id)
            } else if model.quorum.voters.is_empty() {
                Error::UnknownBroker(*id)
            } else {
                Error::UnknownNode(*id)
            });
        }
        Ok(Analysis::run(
            model,
            Simulator::new(versions, faults),
            change.as_ref(),
            options,
            progress,
        )?)
    }

    pub(crate) fn with_alerts(self, alerts: Alerts) -> Analysis {
        Analysis { alerts, ..self }
    }

    /// The facts that the answer rests on.
    #[must_use]
    pub fn inventory(&self) -> &paste::inventory::Inventory {
        &self.model.inventory
    }

    fn run(
        model: Model,
        mut simulator: Simulator,
        change: Option<&PlannedChange>,
        options: &Options,
        progress: &mut dyn FnMut(Progress),
    ) -> Result<Analysis, Objection> {
        let mut reported = None;
        // Each phase has a range of percentages.
        let mut advance = |(from, to): (usize, usize), index: usize, count: usize| {
            let done = from + (to - from) * (index + 1) / count;
            if reported.replace(done) != Some(done) {
                progress(Progress { done, total: 100 });
            }
        };
        let mut instances = Vec::new();
        for topic in 0..model.topics.len() {
            instances.extend(simulator.instances(&model, topic, &Targets::new(), None)?);
        }
        let current_cases = simulator.cases.len();
        let mut change =
            change.map(|change| Change::new(&model, &mut simulator, change)).transpose()?;
        let cases = simulator.cases.len();
        if let Some(change) = &change {
            change.add_rack_cases(&model, &mut simulator)?;
        }
        for case in 0..cases {
            simulator
                .impacts(case, if case < current_cases { Query::State } else { Query::Change });
            advance((0, 55), case, cases);
        }

        let mut collector = Collector::default();
        for (index, instance) in instances.iter().enumerate() {
            let racks = model.racks_among(if model.topics[instance.topic].has_state() {
                &instance.ids
            } else {
                &[]
            });
            let racks = racks.into_iter().map(|(rack, members)| (Some(rack), Query::Rack(members)));
            for (rack, query) in racks.chain([(None, Query::State)]) {
                for impact in simulator.impacts(instance.case, query).iter() {
                    collector.add(&model, instance, impact, impact.stage, rack);
                }
            }
            advance((55, 70), index, instances.len());
        }
        if let Some(change) = &mut change {
            change.collect(&model, &mut simulator, &mut collector)?;
        }
        let quorum = Quorum::new(&model, &options.down, &simulator.versions);
        let mut groups = collector.finish();
        groups.extend(quorum.findings(&model));
        groups.sort_shared_by(|a, b| {
            (a.claim.question, a.priority()).cmp(&(b.claim.question, b.priority()))
        });

        let volumes = Volumes::new(&model);
        let no_plan = BTreeMap::new();
        let running = Copies::new(&model, Task::Running, &no_plan);
        let current_spaces = volumes.spaces(&model, &running, &[]);
        let arrivals = running.arrivals.clone();
        let (asked, copies) = match (&change, options.replace) {
            (Some(change), _) if change.targets.is_empty() => (Asked::Change, running),
            (Some(change), _) => (Asked::Change, Copies::new(&model, Task::Plan, &change.targets)),
            (None, Some(id)) => {
                (Asked::Replace(id), Copies::new(&model, Task::Replace(id), &no_plan))
            }
            // A pod with ephemeral storage comes back empty.
            (None, None)
                if let Some(id) = options
                    .restart
                    .filter(|id| model.brokers.contains_key(id) && model.is_ephemeral(*id)) =>
            {
                (Asked::Restart(id), Copies::new(&model, Task::Replace(id), &no_plan))
            }
            (None, None) => (options.restart.map_or(Asked::State, Asked::Restart), running),
        };
        let copied = CheckedCopies { spaces: volumes.spaces(&model, &copies, &[]), copies };
        let restarts = Copies::of_restarts(&model);
        let mut analysis = Analysis {
            model,
            simulator,
            quorum,
            instances,
            change,
            asked,
            copied,
            volumes,
            current_spaces,
            restarts,
            groups,
            advice: Vec::new(),
            proposals: Vec::new(),
            plan_file: options
                .plan_file
                .clone()
                .filter(|_| options.plan.as_deref().is_some_and(is_json)),
            alerts: Alerts::default(),
        };
        if !options.is_brief || analysis.may_answer_with_advice() {
            let Analysis { model, simulator, groups, volumes, advice, .. } = &mut analysis;
            let mut adviser = Adviser::new(model, simulator, groups, volumes);
            for topic in 0..model.topics.len() {
                advice.extend(adviser.advise(topic));
                advance((70, 100), topic, model.topics.len());
            }
            analysis.proposals = proposals::combine(model, volumes, advice, arrivals);
        }
        Ok(analysis)
    }

    /// Whether the headline or the next action can depend on the advice. Advice answers no question while the replicas
    /// pass, and an unhealthy broker comes before any advice.
    fn may_answer_with_advice(&self) -> bool {
        if self.failing_groups(CheckName::Replicas).next().is_none() {
            self.asked == Asked::State
        } else {
            self.model.brokers.values().all(|node| node.state == BrokerState::Up)
        }
    }
}
