//! An application with its topic and with what is assumed of its code, and the scenario that plays it.

use std::fmt::Write;
use std::rc::Rc;

use highwater_messages::{Lang, my_app as words};
use highwater_protocol::version::Release;
use highwater_protocol::{KafkaVersion, internal_topics, sender};
use highwater_scenario::model::Scenario;

use crate::choices::*;
use crate::settings::*;
use crate::topic::Topic;

/// Spring's `DefaultErrorHandler` tries a record so many times, and then logs and skips it. Source: `SeekUtils.DEFAULT_MAX_FAILURES`.
pub(crate) const SPRING_ATTEMPTS: u32 = 10;

/// The bounds within which a setting is simulated. The failures aim at single records, and beyond these values only their times would change.
const BOUNDS: [(&Setting, u64, u64); 10] = [
    // Even without lingering, a record is in the buffer until the sender thread takes it.
    (LINGER, 1, 50),
    (MAX_IN_FLIGHT, 1, sender::MAX_IN_FLIGHT as u64),
    (REQUEST_TIMEOUT, 500, 3_600_000),
    (DELIVERY_TIMEOUT, 1_000, 86_400_000),
    (RETRY_BACKOFF, 10, 3_600_000),
    (MAX_BLOCK, 0, 86_400_000),
    (BUFFER_MEMORY, 1 << 16, 1 << 40),
    (SESSION_TIMEOUT, internal_topics::MIN_SESSION_TIMEOUT, 120_000),
    (MAX_POLL_INTERVAL, 1_000, 900_000),
    (MAX_POLL_RECORDS, 1, 1_000_000),
];

/// The failure in which a group meets a partition that has records and no commit.
pub(crate) const PARTITION_IS_ADDED: &str = "partition-is-added";
/// The failure in which the only copy of a group's commits is lost.
pub(crate) const OFFSETS_DISK_DIES: &str = "offsets-disk-dies";

pub(crate) struct Application {
    /// What the files set.
    pub(crate) given: Configuration,
    /// The same with the defaults.
    pub(crate) settings: Configuration,
    pub(crate) topic: Topic,
    pub(crate) kafka: KafkaVersion,
    pub(crate) values: Values,
}

impl Application {
    pub(crate) fn new(
        given: Configuration,
        topic: Topic,
        kafka: KafkaVersion,
        values: Values,
        lang: Lang,
    ) -> Result<Application, String> {
        let mut settings = given.clone();
        settings.complete(kafka, lang)?;
        Ok(Application { given, settings, topic, kafka, values })
    }

    /// The same application with other values; `None` if a client would not start.
    pub(crate) fn changed(&self, changes: &[(&'static Setting, String)]) -> Option<Application> {
        let mut given = self.given.clone();
        given.values.extend(
            changes
                .iter()
                .map(|(setting, text)| (*setting, Value::new(text.clone(), Origin::Given))),
        );
        let has_other_replicas = changes.iter().any(|(setting, _)| *setting == REPLICATION_FACTOR);
        let topic = Topic {
            in_sync: self.topic.in_sync.filter(|_| !has_other_replicas),
            ..self.topic.clone()
        };
        Application::new(given, topic, self.kafka, self.values.clone(), Lang::En).ok()
    }

    /// The value of a switch: the user's, or its default.
    pub(crate) fn switch(&self, switch: Switch) -> &'static str {
        let chosen = switch.values.iter().find(|it| self.values.get(switch.name) == Some(it));
        chosen.copied().unwrap_or(match switch {
            // Spring's retry topics don't support a batch listener.
            FAILED_RECORD if self.settings.is_on(RETRY_TOPICS) && !self.has_batch_listener() => {
                "dead-letter"
            }
            FAILED_RECORD if !self.settings.has_container => "stop",
            _ => switch.values[0],
        })
    }

    /// How the processing is simulated. The commit of one worker passes the records of slower ones, unless the container waits for them.
    pub(crate) fn processing(&self) -> &'static str {
        let waits =
            self.settings.is_on(ASYNC_ACKS) && self.settings.text(ACK_MODE).starts_with("manual");
        match self.switch(PROCESSING) {
            "workers" if waits => "inline",
            "workers" => "other-thread",
            other => other,
        }
    }

    pub(crate) fn has_batch_listener(&self) -> bool {
        self.settings.text(LISTENER_TYPE) == "batch"
    }

    /// The number that is simulated for a setting, if that is not its own.
    pub(crate) fn bounded(&self, setting: &Setting) -> Option<u64> {
        let (_, least, most) = BOUNDS.iter().find(|(bounded, ..)| *bounded == setting)?;
        let number = self.settings.number(setting);
        Some(number.clamp(*least, *most)).filter(|bounded| *bounded != number)
    }

    fn number(&self, setting: &Setting) -> u64 {
        self.bounded(setting).unwrap_or(self.settings.number(setting))
    }

    /// Whether the producer numbers its batches. A client of 3.0.0 or 3.1.0 logs `true` even where its `acks` rule that out.
    pub(crate) fn is_idempotent(&self) -> bool {
        let retries = self.settings.number(RETRIES).min(1) as u32;
        self.settings.is_on(IDEMPOTENCE)
            && sender::allows_idempotence(self.settings.acks(), Some(retries))
    }

    /// The size of a short ISR that still takes writes. Only its replicas are simulated, since the others protect no record.
    pub(crate) fn short_isr(&self) -> Option<u8> {
        self.topic.in_sync.filter(|count| u64::from(*count) >= self.settings.number(MIN_ISR))
    }

    fn cluster(&self, name: &str, title: &str) -> String {
        let settings = &self.settings;
        let rf = self.short_isr().map_or(settings.number(REPLICATION_FACTOR), u64::from);
        format!(
            "scenario {name}\ntitle \"{title}\"\ncluster kafka={} brokers={}\nown-cluster\n\
             topic {} rf={rf} min.insync.replicas={} unclean.leader.election.enable={}\n",
            Release::LATEST,
            rf.max(3),
            self.topic.name,
            settings.text(MIN_ISR),
            settings.text(UNCLEAN),
        )
    }

    /// The failures that only some settings can have, each with its name. They don't depend on the producer.
    pub(crate) fn own_failures(
        &self,
        lang: Lang,
    ) -> Result<Vec<(&'static str, Rc<Scenario>)>, String> {
        let (topic, mut all) = (&self.topic.name, Vec::new());
        if !self.settings.has(Side::Consumer) {
            return Ok(all);
        }
        let group = self.group() + self.inbox();
        if self.topic.has_single_offsets_copy {
            let offsets = internal_topics::InternalTopic::Offsets.name();
            let script = format!(
                "topic {offsets} rf=1 min.insync.replicas=1\n{group}traffic 1/s to {topic}-0\nwait 15s\nstop leader:{offsets}-0 crash as old\n\
                 replace-disk old\nstop g1 clean\nwait 40s\nstart old\nwait 15s\nstart g1\nwait 60s\n"
            );
            let setup = self.cluster(OFFSETS_DISK_DIES, &words::offsets_disk_dies(lang));
            all.push((OFFSETS_DISK_DIES, self.parse(&(setup + &script), lang)?));
        }
        // Source: `ConsumerConfig.AUTO_OFFSET_RESET_DOC`.
        if self.settings.text(OFFSET_RESET) == "latest" {
            let script = format!(
                "{group}wait 5s\ngrow {topic} to=2\nwait 1s\nproduce m x3 to {topic}-1\nwait 6min\n"
            );
            let setup = self.cluster(PARTITION_IS_ADDED, &words::partition_is_added(lang));
            all.push((PARTITION_IS_ADDED, self.parse(&(setup + &script), lang)?));
        }
        Ok(all)
    }

    fn inbox(&self) -> &'static str {
        if self.switch(REDELIVERY) == "ignore" { "app inbox=true\n" } else { "" }
    }

    /// The cluster with the application's clients, before any failure.
    pub(crate) fn scenario(&self, lang: Lang) -> Result<Rc<Scenario>, String> {
        let settings = &self.settings;
        let mut text = self.cluster("my-application", &words::title(lang));
        let (mut script, mut traffic) = (String::new(), "traffic 1/s".to_owned());
        if settings.has(Side::Producer) {
            text += &self.producer_setup();
            let _ =
                writeln!(script, "idempotence {}", if self.is_idempotent() { "on" } else { "off" });
            let _ =
                writeln!(script, "producer {}={}", MAX_IN_FLIGHT.name, self.number(MAX_IN_FLIGHT));
            let _ = write!(traffic, " acks={}", settings.text(ACKS));
            // More retries than that outlast the delivery timeout.
            traffic.extend(
                Some(settings.number(RETRIES))
                    .filter(|it| *it <= 1_000)
                    .map(|it| format!(" retries={it}")),
            );
        }
        if settings.has(Side::Consumer) {
            text += &self.group();
            script += self.inbox();
        } else {
            script += "consume from 0\n";
        }
        self.parse(&format!("{text}{script}{traffic}\nwait 3500ms\n"), lang)
    }

    /// A text that is written for the newest release, on the application's release.
    fn parse(&self, text: &str, lang: Lang) -> Result<Rc<Scenario>, String> {
        let parse = |text: &str| {
            Scenario::parse(text)
                .map_err(|errors| words::not_supported(lang, self.kafka, &errors[0]))
        };
        let client = self.values.get(CLIENT_VERSION).and(self.kafka.client_release());
        let newest = self.kafka.with_client(Release::LATEST);
        let scenario = parse(text)?.with_kafka(newest).with_client_release(client);
        // Only the parser knows what a release lacks.
        parse(&scenario.to_string()).map(Rc::new)
    }

    fn producer_setup(&self) -> String {
        let least =
            sender::least_delivery_timeout(self.number(LINGER), self.number(REQUEST_TIMEOUT));
        let line = |setting: &Setting| {
            let least = if setting == DELIVERY_TIMEOUT { least } else { 0 };
            format!("set {}={}\n", setting.name, self.number(setting).max(least))
        };
        let all =
            [LINGER, REQUEST_TIMEOUT, DELIVERY_TIMEOUT, RETRY_BACKOFF, MAX_BLOCK, BUFFER_MEMORY];
        let differs = |it: &&Setting| {
            self.settings.values[it].origin != Origin::Default || self.bounded(it).is_some()
        };
        let resend = (self.switch(SEND_ERROR) == "resend").then(|| "set send=resend\n".to_owned());
        all.into_iter().filter(differs).map(line).chain(resend).collect()
    }

    fn group(&self) -> String {
        let settings = &self.settings;
        let mut line = format!("group {} consumers=1 each=100ms", self.topic.name);
        let mut set =
            |name: &str, value: &dyn std::fmt::Display| _ = write!(line, " {name}={value}");
        let processing = self.processing();
        let commit = match processing {
            "after-commit" => "before",
            _ if settings.is_on(AUTO_COMMIT) => "auto",
            // The commit follows the return of the listener, and does not wait for the other thread.
            "other-thread" => "before",
            _ => "after",
        };
        set("commit", &commit);
        if processing == "other-thread" {
            set("queue", &500);
        }
        let commits_each =
            commit == "after" && matches!(settings.text(ACK_MODE), "record" | "manual_immediate");
        set(MAX_POLL_RECORDS.name, &if commits_each { 1 } else { self.number(MAX_POLL_RECORDS) });
        set(MAX_POLL_INTERVAL.name, &self.number(MAX_POLL_INTERVAL));
        set(OFFSET_RESET.name, &settings.text(OFFSET_RESET).replace("by_duration", "earliest"));
        if settings.text(ISOLATION_LEVEL) == "read_committed" {
            set(ISOLATION_LEVEL.name, &"read_committed");
        }
        set("static", &settings.values.contains_key(INSTANCE_ID));
        if settings.text(GROUP_PROTOCOL) == "consumer" {
            set(GROUP_PROTOCOL.name, &"consumer");
        } else {
            set(SESSION_TIMEOUT.name, &self.number(SESSION_TIMEOUT));
            // With one partition, the assignors differ only in how they rebalance.
            set(
                ASSIGNOR.name,
                &Some(settings.text(ASSIGNOR))
                    .filter(|it| it.ends_with("sticky"))
                    .unwrap_or("range"),
            );
        }
        match self.switch(FAILED_RECORD) {
            "skip" => set("skip-failed", &true),
            "dead-letter" => set("dead-letter", &true),
            _ => {}
        }
        if settings.has_container && self.switch(FAILED_RECORD) != "stop" {
            set("retries", &(SPRING_ATTEMPTS - 1));
        }
        line + "\n"
    }
}
