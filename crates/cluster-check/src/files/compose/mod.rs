//! Explains the Kafka clusters in a Docker Compose file, Strimzi's resources or `server.properties`.

mod cluster;
pub(crate) mod definitions;
mod topic;
mod values;

use std::collections::BTreeSet;

use highwater_cluster_input::paste::blocks::compose::{BaseConfig, File, Format, RF, Service};
use highwater_cluster_input::paste::blocks::excerpt;
use highwater_cluster_input::paste::{MIN_ISR, UNCLEAN, VOTERS};
use highwater_messages::{Lang, checks, files as text};
use highwater_protocol::control::configs::DEFAULT_MIN_ISR;
use highwater_protocol::generation::Release;
use highwater_protocol::leader::effective_min_isr;
use highwater_protocol::sorting::InsertAll;

use crate::files::view::{Error, Kind, NodeCard, Parsed, Section, list};
use crate::own_cluster::OwnTopic as Topic;
use crate::ranking::Harm;
use cluster::{Cluster, DEFAULT_OFFSETS_RF, Node, OFFSETS_RF, ZOOKEEPER};
use definitions::Definition;
use values::number;

const RELATED: [&str; 3] = ["acks-min-isr", "quorum-sizing", "combined-nodes"];

/// The settings that are read.
const SETTINGS: [&str; 10] = [
    "node.id",
    "broker.id",
    "process.roles",
    "broker.rack",
    VOTERS,
    ZOOKEEPER,
    RF,
    MIN_ISR,
    UNCLEAN,
    OFFSETS_RF,
];

/// Other settings are listed if they contain one of these, since they could change a result.
const RELEVANT: [&str; 7] = ["replica", "sync", "isr", "leader", "flush", "retention", "session"];

/// Also adds what a check of the topics needs to `definitions`.
pub(crate) fn sections(
    input: &str,
    file: &File,
    definitions: &mut Vec<Vec<Definition>>,
    lang: Lang,
) -> Parsed<Vec<Section>> {
    let services = &file.services;
    let (kind, source, clusters) = match file.format {
        Format::Compose => (Kind::Compose, "docker-compose", cluster::split(services)),
        Format::Strimzi => (
            Kind::Strimzi,
            "Strimzi",
            Vec::from_iter((!services.is_empty()).then(|| services.iter().collect())),
        ),
        Format::Properties => {
            (Kind::ServerProperties, "server.properties", vec![services.iter().collect()])
        }
    };
    if clusters.is_empty() {
        return Err(Error::new(file.first_line, text::no_broker(lang)));
    }
    let others: Vec<_> = services.iter().filter(|service| !service.is_server()).collect();
    let sections = clusters.iter().map(|servers| {
        let mut section = Section::new(kind, source.into(), &RELATED, lang);
        section.assumptions.extend(file.was_flat.then(|| text::was_flat(lang)));
        let cluster = Cluster::read(servers, file, &mut section, lang)?;
        let created = topic::first_created(servers, &clusters, services);
        let is_created = created.is_some();
        let topic = Topic::read(&cluster, created, &mut section, lang)?;
        definitions.push(definitions::of_cluster(input, &cluster));
        describe(&cluster, &mut section, lang);
        check_topic(&cluster, &topic, is_created, &mut section, lang);
        check(&cluster, &mut section, lang)?;
        // What can't work matters more than what the cluster is.
        if section.harm >= Harm::Outage {
            std::mem::swap(&mut section.headline, &mut section.findings[0].text);
            let shape = section.findings.remove(0).text;
            section.note(shape);
        }
        section.scenario =
            cluster.for_playground().scenario(&topic, &mut section.assumptions, lang);
        check_start(&cluster, &mut section, lang);
        section.background = match file.format {
            Format::Compose => vec![text::compose_limits(lang), text::compose_one_host(lang)],
            Format::Strimzi | Format::Properties => vec![text::configuration_limits(lang)],
        };
        list_unread(servers, &others, file.has_include, &mut section, lang);
        Ok(section)
    });
    sections.collect()
}

/// Apache's image takes its whole configuration from the variables once one is set, and always formats for KRaft.
/// Source: `KafkaDockerWrapper`, `docker/jvm/launch`.
fn check_start(cluster: &Cluster<'_>, section: &mut Section, lang: Lang) {
    let fails = |service: &&Service| {
        service.image.base == BaseConfig::SingleBrokerUnlessConfigured
            && service.external.is_empty()
            && service.command.text.is_empty()
            && !service.settings.is_empty()
            && !service.settings.contains_key("process.roles")
    };
    let failing: BTreeSet<_> =
        cluster.nodes.iter().map(|node| node.service).filter(fails).map(|it| &it.name).insert_all();
    if !failing.is_empty() {
        section.headline = text::does_not_start(lang, list(failing, lang));
        section.findings.clear();
        section.add(
            Harm::Outage,
            if cluster.uses_zookeeper {
                text::image_needs_kraft(lang)
            } else {
                text::image_needs_all_settings(lang)
            },
        );
        section.scenario = None;
    }
}

fn describe(cluster: &Cluster<'_>, section: &mut Section, lang: Lang) {
    let kafka = cluster
        .release
        .map_or("Kafka".into(), |Release(major, minor)| format!("Kafka {major}.{minor}"));
    let headline = match cluster.brokers().any(|node| node.is_controller) {
        _ if cluster.uses_zookeeper => text::with_zookeeper,
        true => text::with_combined,
        false => text::with_separate,
    };
    section.headline = headline(lang, kafka, cluster.brokers().count(), cluster.voters);
    if cluster.nodes.iter().any(|node| node.is_assumed) {
        section.headline = text::assumed_cluster(lang, &section.headline);
    }
    let card = |node: &Node<'_>| {
        let details = [
            node.is_broker.then(|| text::broker(lang, node.id)),
            node.is_controller.then(|| text::controller(lang, node.id)),
            node.service.get("broker.rack").map(|rack| text::rack(lang, excerpt(&rack.text))),
        ];
        NodeCard {
            name: if node.is_assumed {
                text::assumed_node(lang)
            } else {
                node.service.name.clone()
            },
            details: details.into_iter().flatten().collect(),
            broker: node.is_broker,
        }
    };
    section.nodes = cluster.nodes.iter().map(card).collect();
}

/// Points out what the settings of the topic alone rule out. Unless the file creates the topic, they are only defaults.
fn check_topic(
    cluster: &Cluster<'_>,
    topic: &Topic,
    is_created: bool,
    section: &mut Section,
    lang: Lang,
) {
    let (brokers, rf) = (cluster.brokers().count(), topic.rf as usize);
    let settings = match is_created {
        true => text::topic(lang, &topic.name, rf, topic.min_isr, topic.unclean),
        false => text::new_topic(lang, rf, topic.min_isr, topic.unclean),
    };
    let finding = match effective_min_isr(topic.min_isr as usize, rf, cluster.kafka) {
        _ if rf > brokers => Some((Harm::Outage, text::rf_above_brokers(lang, rf, brokers))),
        min if min > rf => Some((Harm::Outage, text::min_above_rf(lang))),
        _ if rf == 1 => Some((Harm::LossAfterFault, text::one_replica(lang))),
        min if min == rf => Some((Harm::OutageAfterFault, text::min_equals_rf(lang))),
        1 => Some((Harm::LossAfterTwoFaults, text::min_one(lang))),
        _ => None,
    };
    match finding {
        Some((harm, text)) if is_created => section.add(harm, format!("{settings} {text}")),
        Some((harm, text)) => {
            section.add(harm.min(Harm::LossAfterTwoFaults), format!("{settings} {text}"))
        }
        None => section.note(settings),
    }
    if topic.unclean && !cluster.kafka.supports_unclean_setting() {
        section.warn(highwater_messages::releases::unclean_ignored(lang, cluster.kafka));
    }
}

/// Points out what the settings of the nodes alone rule out. What a failure does is left to the playground.
fn check(cluster: &Cluster<'_>, section: &mut Section, lang: Lang) -> Parsed<()> {
    let brokers = cluster.brokers().count() as u32;
    if cluster.voters < 3 && brokers > 1 {
        section.add(Harm::OutageAfterFault, text::small_quorum(lang, cluster.voters));
    }
    if cluster.voters >= 3 && cluster.for_playground().has_static_voters {
        section.note(text::static_quorum(lang));
        section.relate("emptied-nodes-together", lang);
    }
    let shows_voters =
        cluster.nodes.iter().any(|node| node.is_controller || node.service.get(VOTERS).is_some());
    if cluster.voters == 1 && shows_voters && !cluster.uses_zookeeper {
        section.add(Harm::LossAfterFault, highwater_messages::before::single_controller(lang));
    }
    let ephemeral = Vec::from_iter(cluster.nodes.iter().filter(|node| node.service.is_ephemeral));
    if !ephemeral.is_empty() {
        section.warn(checks::ephemeral(lang, list(ephemeral.iter().map(|node| node.id), lang)));
    }
    if ephemeral.iter().any(|node| node.is_controller) {
        section.warn(checks::ephemeral_metadata(lang));
    }
    let Some(Node { service, .. }) = cluster.brokers().next() else { return Ok(()) };
    let default = match service.image.base {
        _ if !service.external.is_empty() || service.settings.contains_key(OFFSETS_RF) => None,
        BaseConfig::SingleBrokerUnlessConfigured if service.settings.is_empty() => Some(1),
        BaseConfig::SingleBroker => Some(1),
        BaseConfig::Empty | BaseConfig::SingleBrokerUnlessConfigured => Some(DEFAULT_OFFSETS_RF),
        BaseConfig::Unknown => None,
    };
    // The offsets topic inherits the brokers' minimum, whatever the created topic has.
    let inherited = cluster
        .brokers()
        .filter_map(|it| it.service.get(MIN_ISR)?.text.parse().ok())
        .max()
        .unwrap_or(DEFAULT_MIN_ISR as usize);
    let given = service.get(OFFSETS_RF).map(|it| number(it, OFFSETS_RF, 1..=i16::MAX as u32, lang));
    let is_enforced = cluster.release.is_none_or(Release::enforces_offsets_replication_factor);
    match given.transpose()?.or(default) {
        Some(rf) if rf > brokers && is_enforced => {
            section.add(Harm::Outage, text::offsets_rf_above_brokers(lang, rf));
        }
        Some(rf) if effective_min_isr(inherited, rf as usize, cluster.kafka) > rf as usize => {
            section.add(Harm::Outage, text::offsets_min_above_rf(lang, rf, inherited));
        }
        Some(1) if brokers > 1 => section.add(Harm::OutageAfterFault, text::offsets_rf_one(lang)),
        _ => {}
    }
    Ok(())
}

/// Names only: a value can be a password.
fn list_unread(
    servers: &[&Service],
    others: &[&Service],
    has_include: bool,
    section: &mut Section,
    lang: Lang,
) {
    let [mut ignored, mut unresolved, mut defaults, mut unused, mut external] =
        [const { BTreeSet::<&str>::new() }; 5];
    external.extend(has_include.then_some("include"));
    for server in servers {
        external.extend(server.external.iter().map(String::as_str));
        defaults.extend(
            (server.reference.has_variable && server.reference.is_known()).then_some("image"),
        );
        for (variable, value) in &server.environment {
            let Some((setting, applies)) = server.image.setting(variable) else { continue };
            let names = match SETTINGS.contains(&&*setting) {
                true if !applies => &mut ignored,
                true if !value.is_known() => &mut unresolved,
                true if value.has_variable => &mut defaults,
                false if RELEVANT.iter().any(|word| setting.contains(word)) => &mut unused,
                _ => continue,
            };
            names.insert(variable);
        }
    }
    let sentence = |names: BTreeSet<&str>, text: fn(Lang, String) -> String| {
        (!names.is_empty()).then(|| text(lang, list(names.into_iter().map(excerpt), lang)))
    };
    let warnings = [
        sentence(ignored, text::ignored),
        sentence(unresolved, text::unresolved),
        sentence(external, text::external),
    ];
    warnings.into_iter().flatten().for_each(|warning| section.warn(warning));
    section.assumptions.extend(sentence(defaults, text::variable_defaults));
    section.assumptions.extend(sentence(unused, text::unused));
    section
        .assumptions
        .extend(sentence(others.iter().map(|it| &*it.name).collect(), text::other_services));
}
