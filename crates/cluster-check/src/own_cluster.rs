//! Makes a user's cluster into a scenario, and says where the playground differs from it.

use highwater_cluster_input::paste::blocks::is_name;
use highwater_messages::{Lang, files as text};
use highwater_protocol::control::UncleanElection;
use highwater_protocol::{BrokerId, KafkaVersion};
use highwater_scenario::failures::Failure;
use highwater_scenario::model::{ClusterSetup, Scenario};
use highwater_scenario::{Text, TopicSetup};

const MAX_BROKERS: usize = BrokerId::MAX.0 as usize + 1;
pub(crate) const MAX_VOTERS: usize = 5;
const MAX_RACK_NAME: usize = 40;

/// `brokers=N` is a count below this, and an id from here on.
const MIN_SINGLE_ID: u32 = 101;

pub(crate) struct OwnCluster<'a> {
    /// In order of their ids.
    pub(crate) brokers: Vec<OwnBroker<'a>>,
    /// The size of the controller quorum or the ZooKeeper ensemble.
    pub(crate) voters: usize,
    pub(crate) has_static_voters: bool,
    pub(crate) kafka: KafkaVersion,
}

pub(crate) struct OwnBroker<'a> {
    pub(crate) id: u32,
    pub(crate) rack: Option<&'a str>,
    pub(crate) is_controller: bool,
}

pub(crate) struct OwnTopic {
    pub(crate) name: String,
    pub(crate) rf: u32,
    pub(crate) min_isr: u32,
    /// Whether only the brokers set that minimum, so that enabling ELR lowers it.
    pub(crate) is_min_isr_at_risk: bool,
    pub(crate) unclean: bool,
}

impl OwnCluster<'_> {
    pub(crate) fn scenario(
        &self,
        topic: &OwnTopic,
        notes: &mut Vec<String>,
        lang: Lang,
    ) -> Option<String> {
        let brokers = &self.brokers;
        let ids = match &brokers[..] {
            [only] if only.id < MIN_SINGLE_ID => {
                notes.extend((only.id != 0).then(|| text::single_broker(lang, only.id)));
                vec![0]
            }
            _ => brokers.iter().map(|it| it.id).collect(),
        };
        if ids.len() > MAX_BROKERS {
            return None;
        }
        let voters = self.voters.min(MAX_VOTERS);
        let mut setup = ClusterSetup::new(ids, self.kafka);
        setup.voters = Some(voters);

        // In a scenario the combined nodes are the first brokers.
        let is_combined = brokers.iter().any(|it| it.is_controller);
        let is_exact = brokers.iter().enumerate().all(|(at, it)| it.is_controller == (at < voters));
        if is_combined {
            setup.config.is_combined = true;
            notes
                .extend((!is_exact).then(|| text::combined_first(lang, voters.min(brokers.len()))));
        }
        notes.extend((voters < self.voters).then(|| text::fewer_voters(lang, voters)));
        if topic.is_min_isr_at_risk && topic.min_isr > 1 {
            setup.config.min_insync_replicas = topic.min_isr.try_into().ok()?;
            setup.config.inheriting_topics.insert(topic.name.as_str().into());
        }
        if self.has_static_voters {
            setup.is_static = Some(true);
        }

        let racks: Vec<&str> = brokers.iter().filter_map(|it| it.rack).collect();
        let is_valid =
            |rack: &&str| rack.len() <= MAX_RACK_NAME && is_name(&rack.replace('/', "-"));
        if racks.len() == brokers.len() && racks.iter().all(is_valid) {
            setup.config.racks = racks.into_iter().map(Into::into).collect();
            notes.extend((!is_combined).then(|| text::controller_racks(lang)));
        } else if !racks.is_empty() {
            notes.push(text::racks_dropped(lang));
        }

        let title = Some(text::scenario_title(lang).into());
        let scenario = Scenario::new("my-cluster", setup)
            .with_texts(Text { ko: title.clone(), en: title }, Text::default())
            .into_own_cluster()
            .with_topic(TopicSetup {
                replication_factor: topic.rf.min(brokers.len() as u32).try_into().ok()?,
                min_insync_replicas: topic.min_isr.try_into().ok()?,
                unclean: Some(if topic.unclean {
                    UncleanElection::Enabled
                } else {
                    UncleanElection::Disabled
                }),
                ..TopicSetup::named(topic.name.as_str().into())
            });
        // The language has limits that a cluster has not.
        Some(Failure::NONE.on(&scenario).to_string()).filter(|text| Scenario::parse(text).is_ok())
    }
}
