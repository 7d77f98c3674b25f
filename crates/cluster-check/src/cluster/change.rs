//! Checks the user's plan or setting.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use highwater_cluster_input::{DescriptionError, Wanted};
use highwater_protocol::sorting::InsertAll;

use super::Risk;
use super::effects::Stage;
use super::groups::Collector;
use super::model::{Coverage, Model, Topic};
use super::simulator::{Case, Instance, Query, Simulator, Targets};
use crate::shape::{Layout, Setting};
use crate::{Forecast, Objection, PlannedChange, PlannedMove, Precaution, Prospect};

pub(super) struct Change {
    pub(super) instances: Vec<Instance>,
    /// By the index of the topic; empty for a setting.
    pub(super) targets: BTreeMap<usize, Targets>,
    /// The precautions that some partition of a topic rules out.
    pub(super) ruled_out: HashMap<usize, Vec<Precaution>>,
    /// The partitions that a precaution protects, by the minimum that it has to restore.
    pub(super) precautions: BTreeMap<(Precaution, u8), Vec<(usize, u32)>>,
    /// Brokers of the plan that are down.
    pub(super) down: Vec<u32>,
    /// Brokers of the plan that the input doesn't mention.
    pub(super) absent: Vec<u32>,
    /// Whether a topic's `min.insync.replicas` may go down to 1. That adds risk only with two faults.
    pub(super) allows_single_copy: bool,
}

impl Change {
    pub(super) fn new(
        model: &Model,
        simulator: &mut Simulator,
        planned: &PlannedChange,
    ) -> Result<Change, Objection> {
        if model
            .topics
            .iter()
            .all(|topic| !topic.has_state() && topic.coverage != Coverage::Manifest)
        {
            return Err(Objection::Description(DescriptionError {
                line: 1,
                found: String::new(),
                wanted: Wanted::Partitions,
            }));
        }
        let (targets, setting) = match planned {
            PlannedChange::Reassign(moves) => (targets(model, moves)?, None),
            PlannedChange::MinInsyncReplicas(value) => {
                (BTreeMap::new(), Some(Setting::min_isr(*value)))
            }
        };
        let (mut instances, mut ruled_out, no_targets) =
            (Vec::new(), HashMap::new(), Targets::new());
        for (index, topic) in model.topics.iter().enumerate() {
            let Some(targets) = targets.get(&index).or(setting.map(|_| &no_targets)) else {
                continue;
            };
            instances.extend(simulator.instances(model, index, targets, setting)?);
            let moments =
                [(Precaution::EmptyElr, &no_targets), (Precaution::EmptyElrAfter, targets)];
            let harmful =
                moments.into_iter().filter(|(_, targets)| !can_empty_elr(model, topic, targets));
            ruled_out.insert(index, harmful.map(|(precaution, _)| precaution).collect());
        }
        let named: BTreeSet<u32> =
            targets.values().flat_map(Targets::values).flatten().copied().insert_all();
        let (down, mut absent): (Vec<u32>, Vec<u32>) =
            named.into_iter().partition(|id| !model.may_run(*id));
        absent.retain(|id| {
            !model.quorum.observers.contains(id)
                && model.brokers.get(id).is_none_or(|node| !node.is_seen && node.replicas == 0)
        });
        let allows_single_copy = matches!(planned, PlannedChange::MinInsyncReplicas(1))
            && model.topics.iter().any(|topic| topic.settings.min_isr != [1]);
        Ok(Change {
            instances,
            targets,
            ruled_out,
            precautions: BTreeMap::new(),
            down,
            absent,
            allows_single_copy,
        })
    }

    /// Adds the cases for the racks, so that too much work is refused before any of it is done.
    pub(super) fn add_rack_cases(
        &self,
        model: &Model,
        simulator: &mut Simulator,
    ) -> Result<(), Objection> {
        self.instances
            .iter()
            .try_for_each(|instance| before_and_after(model, simulator, instance).map(drop))
    }

    pub(super) fn collect(
        &mut self,
        model: &Model,
        simulator: &mut Simulator,
        collector: &mut Collector,
    ) -> Result<(), Objection> {
        let mut helpful = HashMap::new();
        for instance in &self.instances {
            let impacts = simulator.impacts(instance.case, Query::Change);
            impacts
                .iter()
                .for_each(|impact| collector.add(model, instance, impact, impact.stage, None));
            if impacts.iter().any(|impact| impact.effect.risk() == Risk::LosesData) {
                let case = &simulator.cases[instance.case];
                let all = helpful.entry(instance.case).or_insert_with(|| precautions(case));
                for precaution in
                    all.iter().filter(|one| !self.ruled_out[&instance.topic].contains(one))
                {
                    let min_isr = match (precaution, case.layout.setting) {
                        (Precaution::EmptyElrAfter, Some(Setting { min_isr: Some(new), .. })) => {
                            new
                        }
                        (Precaution::EmptyElr | Precaution::EmptyElrAfter, _) => {
                            case.possibilities[0].min_isr
                        }
                        _ => 0,
                    };
                    self.precautions
                        .entry((*precaution, min_isr))
                        .or_default()
                        .push((instance.topic, instance.number));
                }
            }
            collect_rack_risks(model, simulator, instance, collector)?;
        }
        Ok(())
    }
}

fn targets(model: &Model, moves: &[PlannedMove]) -> Result<BTreeMap<usize, Targets>, Objection> {
    let indices: HashMap<&str, usize> =
        model.topics.iter().map(|topic| topic.name.as_str()).zip(0..).collect();
    let mut targets: BTreeMap<usize, Targets> = BTreeMap::new();
    for PlannedMove { topic, partition, replicas } in moves {
        let is_described = |index: &usize| {
            model.topics[*index].has_state() && model.topics[*index].partition(*partition).is_some()
        };
        let index = indices.get(topic.as_str()).copied().filter(is_described);
        let index = index.ok_or_else(|| {
            Objection::NotDescribed(format!("{}-{partition}", topic.escape_debug()))
        })?;
        targets.entry(index).or_default().insert(*partition, replicas.clone());
    }
    Ok(targets)
}

/// A changed minimum empties the ELR of the whole topic, also where it protects records.
fn can_empty_elr(model: &Model, topic: &Topic, targets: &Targets) -> bool {
    topic.coverage == Coverage::Whole
        && topic.settings.min_isr.len() == 1
        && topic.partitions.iter().all(|partition| {
            let replicas = targets.get(&partition.number).unwrap_or(&partition.replicas);
            partition.leader.is_some()
                && replicas
                    .iter()
                    .all(|id| partition.isr.contains(id) && model.brokers[id].is_running())
        })
}

/// The precautions that remove the added harm in every possibility that has some. If unknown, unclean election is off.
fn precautions(case: &Case) -> Vec<Precaution> {
    let shapes = case.shapes().filter(|shape| shape.rules.unclean == case.possibilities[0].unclean);
    let each = shapes.filter_map(|shape| match Forecast::of(&shape) {
        Forecast::Played(prospects, helpful) if prospects.iter().any(Prospect::is_added) => {
            let sufficient =
                helpful.iter().filter(|help| !help.left.iter().any(Prospect::is_added));
            Some(sufficient.map(|help| help.precaution).insert_all::<BTreeSet<_>>())
        }
        _ => None,
    });
    each.reduce(|a, b| &a & &b).into_iter().flatten().collect()
}

/// A partition with a full ISR, before and after the change. `None` if its racks are unknown.
fn before_and_after(
    model: &Model,
    simulator: &mut Simulator,
    instance: &Instance,
) -> Result<Option<[Instance; 2]>, Objection> {
    let topic = &model.topics[instance.topic];
    if !topic.has_state() || model.racks_among(&instance.ids).is_empty() {
        return Ok(None);
    }
    let layout = &simulator.cases[instance.case].layout;
    let before = instance.ids[..layout.replicas.len()].to_vec();
    let after = match &layout.target {
        Some(target) => target.iter().map(|slot| instance.ids[usize::from(slot.0)]).collect(),
        None => before.clone(),
    };
    let mut settings = topic.settings.clone();
    if let Some(Setting { min_isr: Some(value), .. }) = layout.setting {
        std::rc::Rc::make_mut(&mut settings).min_isr = vec![value];
    }
    let mut healthy = |ids: Vec<u32>, settings| {
        let case = simulator.case(Layout::healthy(ids.len() as u8), settings);
        case.map(|case| Instance { case, ids, ..*instance })
    };
    Ok(Some([healthy(before, &topic.settings)?, healthy(after, &settings)?]))
}

/// Adds what a rack's loss does after the change, if that is worse than any rack's loss before it.
fn collect_rack_risks(
    model: &Model,
    simulator: &mut Simulator,
    instance: &Instance,
    collector: &mut Collector,
) -> Result<(), Objection> {
    let Some([before, moved]) = before_and_after(model, simulator, instance)? else {
        return Ok(());
    };
    let known: Vec<_> = model
        .racks_among(&before.ids)
        .into_iter()
        .map(|(_, members)| simulator.impacts(before.case, Query::Rack(members)))
        .collect();
    // The loss of a single broker is reported as such.
    for (rack, members) in
        model.racks_among(&moved.ids).into_iter().filter(|(_, members)| members.len() > 1)
    {
        for impact in simulator.impacts(moved.case, Query::Rack(members)).iter() {
            let mut known = known.iter().flat_map(|impacts| impacts.iter());
            if !known.any(|old| {
                old.effect >= impact.effect && (old.is_certain || old.condition == impact.condition)
            }) {
                collector.add(model, &moved, impact, Stage::Changed, Some(rack));
            }
        }
    }
    Ok(())
}
