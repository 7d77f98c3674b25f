//! The way from one release to another, one rule at a time.

use highwater_protocol::KafkaVersion;
use highwater_protocol::version::{MetadataMode, Release, Rule};

/// One rule that changes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Step {
    pub(super) rule: Rule,
    /// The release that changes it.
    pub(super) release: KafkaVersion,
}

/// The changes in the order of the releases between two. A rule that changes and changes back is left out.
pub(super) fn steps(from: KafkaVersion, to: KafkaVersion) -> Vec<Step> {
    let mut releases =
        if from.release() <= to.release() { between(from, to) } else { between(to, from) };
    if releases[0] != from {
        releases.reverse();
    }
    let (mut steps, mut rules) = (Vec::new(), from);
    for release in releases {
        let changed = rules.differences(release).filter(|rule| release.has(*rule) == to.has(*rule));
        for rule in changed.collect::<Vec<_>>() {
            rules = rules.with_rule(rule, to.has(rule));
            steps.push(Step { rule, release });
        }
    }
    steps
}

/// Both ends and every release between. The mode changes as late as it can, as Kafka's documentation recommends.
fn between(old: KafkaVersion, new: KafkaVersion) -> Vec<KafkaVersion> {
    let migration = new.release().min(Some(Release::LAST_WITH_ZOOKEEPER));
    let releases = Release::ALL
        .iter()
        .copied()
        .filter(|it| (old.release()..=new.release()).contains(&Some(*it)));
    let inner = releases.flat_map(|release| {
        let before = (Some(release) <= migration).then_some(old.mode());
        let after = (Some(release) >= migration).then_some(new.mode());
        let modes: [Option<MetadataMode>; 2] = [before, after];
        modes
            .into_iter()
            .flatten()
            .filter_map(move |mode| KafkaVersion::new(release, Some(mode), None).ok())
    });
    [old].into_iter().chain(inner).chain([new]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_rule_that_differs_changes_once_on_the_way_between_any_two_versions() {
        for from in KafkaVersion::all_releases() {
            for to in KafkaVersion::all_releases() {
                let mut rules: Vec<Rule> = steps(from, to).iter().map(|step| step.rule).collect();
                rules.sort();
                assert_eq!(rules, from.differences(to).collect::<Vec<_>>(), "{from} to {to}");
            }
        }
    }

    #[test]
    fn a_rule_changes_in_the_release_that_brought_it() {
        let [from, to] = ["3.6-zookeeper", "4.4"].map(|name| KafkaVersion::by_name(name).unwrap());
        let release =
            |rule| steps(from, to).iter().find(|it| it.rule == rule).unwrap().release.name();
        let rules = [Rule::StrictMinIsr, Rule::ZooKeeper, Rule::EligibleLeaderReplicas];
        assert_eq!(rules.map(release), ["3.7-zookeeper", "3.9", "4.1"]);
    }
}
