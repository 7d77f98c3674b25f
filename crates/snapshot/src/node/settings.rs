//! The settings of topics and brokers. Only named ones are requested, so no secret is ever received.

use highwater_cluster_input::paste::throttles::{RATES, REPLICAS};
use highwater_cluster_input::paste::{MIN_ISR, UNCLEAN};
use highwater_cluster_input::snapshot::{Absence, Fact, Setting, Settings, Source};
use kacrab_protocol::KafkaString;
use kacrab_protocol::generated::ErrorCode;
use kacrab_protocol::generated::describe_configs_request::DescribeConfigsResource;
use kacrab_protocol::generated::describe_configs_response::DescribeConfigsResult;

use super::{Answer, Failure, Node, check, optional};
use crate::error::Error;
use crate::requests::{DescribeConfigs, Request};

const TOPIC: i8 = 2;
const BROKER: i8 = 4;
const AUTHORIZER: &str = "authorizer.class.name";
const BROKER_KEYS: [&str; 6] = [MIN_ISR, UNCLEAN, AUTHORIZER, RATES[0].0, RATES[1].0, RATES[2].0];
const TOPIC_KEYS: [&str; 4] = [MIN_ISR, UNCLEAN, REPLICAS[0].0, REPLICAS[1].0];
const TOPICS_PER_REQUEST: usize = 1_000;

pub(crate) struct BrokerConfig {
    pub(crate) settings: Settings,
    /// Whether it is known to have no authorizer, and so hides no topic.
    pub(crate) allows_everyone: bool,
}

impl Node<'_> {
    /// Its own settings, if it is this broker. Another one rejects the request.
    pub(crate) fn config_of(&mut self, id: u32) -> Answer<BrokerConfig> {
        let results = self.describe(BROKER, [id.to_string()], &BROKER_KEYS)?;
        let result = results.first().ok_or_else(|| self.damaged::<DescribeConfigs>("no result"))?;
        if result.error_code == ErrorCode::InvalidRequest.code() {
            return Err(Failure::Absent(Absence::Unreachable));
        }
        let mut settings = settings(result)?;
        let allows_everyone = settings.remove(AUTHORIZER).is_some_and(|it| it.value.is_empty());
        Ok(BrokerConfig { settings, allows_everyone })
    }

    /// One fact for each name.
    pub(crate) fn topic_settings(
        &mut self,
        names: &[&String],
    ) -> Result<Vec<Fact<Settings>>, Error> {
        let (mut all, mut failure) = (Vec::new(), None);
        for names in names.chunks(TOPICS_PER_REQUEST) {
            // Each further request would take as long to fail.
            let results = match failure {
                Some(why) => Err(why),
                None => optional(self.describe(
                    TOPIC,
                    names.iter().map(|it| (*it).clone()),
                    &TOPIC_KEYS,
                ))?,
            };
            failure = results.as_ref().err().copied();
            for name in names {
                let results = results.as_ref().map_err(|why| Failure::Absent(*why));
                let result = results.and_then(|all| {
                    let result = all.iter().find(|result| result.resource_name.as_str() == *name);
                    settings(result.ok_or(Failure::Absent(Absence::Failed))?)
                });
                all.push(Fact::new(DescribeConfigs::NAME, self.id, optional(result)?));
            }
        }
        Ok(all)
    }

    fn describe(
        &mut self,
        resource_type: i8,
        names: impl IntoIterator<Item = String>,
        keys: &[&'static str],
    ) -> Answer<Vec<DescribeConfigsResult>> {
        let resource = |name: String| DescribeConfigsResource {
            resource_type,
            resource_name: name.into(),
            configuration_keys: Some(
                keys.iter().map(|key| KafkaString::from_static(key)).collect(),
            ),
            ..Default::default()
        };
        let resources = names.into_iter().map(resource).collect();
        Ok(self.ask(&DescribeConfigs { resources, ..Default::default() })?.results)
    }
}

/// A proxy may return more than was requested.
fn settings(result: &DescribeConfigsResult) -> Answer<Settings> {
    check(result.error_code)?;
    let wanted = result.configs.iter().filter(|config| {
        BROKER_KEYS.iter().chain(&TOPIC_KEYS).any(|key| *key == config.name.as_str())
    });
    let settings = wanted.filter_map(|config| {
        let source = match config.config_source {
            1 => Source::DynamicTopicConfig,
            2 => Source::DynamicBrokerConfig,
            3 => Source::DynamicDefaultBrokerConfig,
            4 => Source::StaticBrokerConfig,
            5 => Source::DefaultConfig,
            _ => Source::Unknown,
        };
        // A broker that takes a throttle's rate for a secret lists the setting without its value (`ConfigHelper`).
        let is_withheld = source != Source::DefaultConfig
            && RATES.iter().any(|(name, _)| *name == config.name.as_str());
        let value =
            config.value.as_ref().map(KafkaString::as_str).or(is_withheld.then_some("null"))?;
        Some((config.name.to_string(), Setting { value: value.to_owned(), source }))
    });
    Ok(settings.collect())
}
