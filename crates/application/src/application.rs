//! An application with its topic and with what is assumed of its code, and the scenario that plays it.

use std::fmt::Write;
use std::rc::Rc;

use highwater_cluster_check::cluster::{self, TopicDurability};
use highwater_cluster_check::files::Input;
use highwater_cluster_check::inputs::{self, Checked};
use highwater_messages::{Lang, my_app as words};
use highwater_protocol::control::UncleanElection;
use highwater_protocol::version::Release;
use highwater_protocol::{KafkaVersion, internal_topics, sender};
use highwater_scenario::model::Scenario;

use crate::Options;
use crate::choices::*;
use crate::files::Files;
use crate::settings::*;

/// Spring's `DefaultErrorHandler` tries a record so many times, and then logs and skips it. Source: `SeekUtils.DEFAULT_MAX_FAILURES`.
pub(crate) const SPRING_ATTEMPTS: u32 = 10;

/// The last Java client whose producer has `acks=1` by default.
pub(crate) const OLD_CLIENT: &str = "2.8";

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

/// What every variant of an application is made from.
pub(crate) struct Context<'a> {
    pub(crate) files: &'a Files,
    pub(crate) options: &'a Options,
    pub(crate) lang: Lang,
    /// The described topics that the application may use.
    pub(crate) topics: Vec<TopicDurability>,
    kafka: KafkaVersion,
}

impl<'a> Context<'a> {
    pub(crate) fn new(
        files: &'a Files,
        options: &'a Options,
        lang: Lang,
    ) -> Result<Context<'a>, String> {
        let (mut topics, mut kafka) = (Vec::new(), KafkaVersion::latest());
        if !files.others.is_empty() && !files.documents.is_empty() {
            let inputs =
                Vec::from_iter(files.others.iter().map(|(name, text)| Input::new(name, text)));
            let mut brief = cluster::Options::default();
            brief.is_brief = true;
            // A snapshot's age does not matter here.
            brief.now = Some("2000-01-01T00:00:00Z".to_owned());
            if let Checked::Topics { analysis, .. } =
                inputs::check(&inputs, &brief, lang, &mut |_| {}).map_err(|it| it.to_string())?
            {
                let analysis = analysis.map_err(|it| {
                    let name = it
                        .input
                        .and_then(|index| files.others.get(index))
                        .map(|(name, _)| name)
                        .filter(|it| !it.is_empty());
                    name.map_or_else(String::new, |name| format!("{name}: ")) + &it.error.say(lang)
                })?;
                (topics, kafka) = (analysis.durabilities(), analysis.playground_version());
            }
        }
        let chosen = Values(options.values.clone());
        let is_named = |topic: &TopicDurability| match chosen.get(TOPIC) {
            Some(name) => topic.name == name,
            None => files
                .documents
                .iter()
                .flat_map(|it| &it.entries)
                .any(|entry| entry.value == topic.name),
        };
        if let Some(name) =
            chosen.get(TOPIC).filter(|_| !topics.is_empty() && !topics.iter().any(is_named))
        {
            return Err(words::unknown_topic(lang, name));
        }
        for is_meant in
            [&is_named as &dyn Fn(&TopicDurability) -> bool, &|topic| !topic.name.starts_with('_')]
        {
            if topics.iter().any(is_meant) {
                topics.retain(is_meant);
            }
        }
        let kafka =
            options.overrides.chosen_kafka().map_err(|error| error.to_string())?.unwrap_or(kafka);
        Ok(Context { files, options, lang, topics, kafka })
    }

    /// The application with these values for what the files leave open.
    pub(crate) fn application(&self, values: &Values) -> Result<Application, Stop> {
        let mut given = Configuration::read(self.files, values, self.lang)?;
        let topic = self.add_topic(&mut given, values)?;
        let kafka = match values.get(CLIENT_VERSION) {
            Some(name) => {
                let release = Release::parse(name).filter(|it| *it >= Release::OLDEST_CLIENT);
                self.kafka.with_client(
                    release
                        .ok_or_else(|| Stop::Error(words::unknown_client(self.lang, name)))?
                        .nearest(),
                )
            }
            None if given.has_legacy_form && given.has(Side::Producer) => {
                return Err(Question::stop(
                    CLIENT_VERSION,
                    Subject::ClientVersion,
                    [OLD_CLIENT, Release::LATEST.name()],
                ));
            }
            None => self.kafka,
        };
        for Switch { name, values: valid, .. } in SWITCHES {
            if values.get(name).is_some_and(|value| !valid.contains(&value)) {
                return Err(Stop::Error(words::invalid_switch(self.lang, name, valid.join(", "))));
            }
        }
        Application::new(given, topic, kafka, values.clone(), self.lang).map_err(Stop::Error)
    }

    /// Adds the settings of the topic, and returns its name.
    fn add_topic(&self, given: &mut Configuration, values: &Values) -> Result<String, Stop> {
        let mut kinds = Vec::<&TopicDurability>::new();
        for topic in
            self.topics.iter().filter(|it| values.get(TOPIC).is_none_or(|name| it.name == name))
        {
            let is_alike = |it: &&TopicDurability| {
                (it.rf, it.min_isr, it.unclean) == (topic.rf, topic.min_isr, topic.unclean)
            };
            kinds.extend((!kinds.iter().any(is_alike)).then_some(topic));
        }
        if kinds.len() > 1 {
            return Err(Question::stop(TOPIC, Subject::Topic, kinds.iter().map(|it| &*it.name)));
        }
        let described = kinds.first();
        let chosen = if described.is_some() {
            self.options.overrides
        } else {
            self.options.overrides.over(&self.options.fallback)
        };
        let rf = chosen.replication_factor().or(described.map(|it| it.rf));
        let min_isr = chosen
            .min_insync_replicas()
            .or(described.filter(|it| it.is_min_isr_known).map(|it| it.min_isr));
        let unclean = chosen
            .unclean()
            .map(|it| it == UncleanElection::Enabled)
            .or(described.map(|it| it.unclean));
        let usual_min_isr =
            described.map_or(if rf.is_some_and(|rf| rf < 3) { 1 } else { 2 }, |it| it.min_isr);
        for (setting, text, assumed) in [
            (REPLICATION_FACTOR, rf.map(|it| it.to_string()), "3".to_owned()),
            (MIN_ISR, min_isr.map(|it| it.to_string()), usual_min_isr.to_string()),
            (UNCLEAN, unclean.map(|it| it.to_string()), "false".to_owned()),
        ] {
            let origin = if text.is_some() { Origin::Given } else { Origin::Assumed };
            given.values.insert(setting, Value { text: text.unwrap_or(assumed), origin });
        }
        Ok(described.map_or("orders", |it| &it.name).to_owned())
    }
}

pub(crate) struct Application {
    /// What the files set.
    pub(crate) given: Configuration,
    /// The same with the defaults.
    pub(crate) settings: Configuration,
    pub(crate) topic: String,
    pub(crate) kafka: KafkaVersion,
    pub(crate) values: Values,
}

impl Application {
    fn new(
        given: Configuration,
        topic: String,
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
        given.values.extend(changes.iter().map(|(setting, text)| {
            (*setting, Value { text: text.clone(), origin: Origin::Given })
        }));
        Application::new(given, self.topic.clone(), self.kafka, self.values.clone(), Lang::En).ok()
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

    /// The cluster with the application's clients, before any failure.
    pub(crate) fn scenario(&self, lang: Lang) -> Result<Rc<Scenario>, String> {
        let settings = &self.settings;
        let rf = settings.number(REPLICATION_FACTOR);
        let mut text = format!(
            "scenario my-application\ntitle \"{}\"\ncluster kafka={} brokers={}\nown-cluster\n\
             topic {} rf={rf} min.insync.replicas={} unclean.leader.election.enable={}\n",
            words::title(lang),
            Release::LATEST,
            rf.max(3),
            self.topic,
            settings.text(MIN_ISR),
            settings.text(UNCLEAN),
        );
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
            script.extend((self.switch(REDELIVERY) == "ignore").then_some("app inbox=true\n"));
        } else {
            script += "consume from 0\n";
        }
        let parse = |text: &str| {
            Scenario::parse(text)
                .map_err(|errors| words::not_supported(lang, self.kafka, &errors[0]))
        };
        let client = self.values.get(CLIENT_VERSION).and(self.kafka.client_release());
        let newest = self.kafka.with_client(Release::LATEST);
        let scenario = parse(&format!("{text}{script}{traffic}\nwait 3500ms\n"))?
            .with_kafka(newest)
            .with_client_release(client);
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
        let mut line = format!("group {} consumers=1 each=100ms", self.topic);
        let mut set =
            |name: &str, value: &dyn std::fmt::Display| _ = write!(line, " {name}={value}");
        let commit = match self.switch(PROCESSING) {
            "after-commit" => "before",
            _ if settings.is_on(AUTO_COMMIT) => "auto",
            // The commit follows the return of the listener, and does not wait for the other thread.
            "other-thread" => "before",
            _ => "after",
        };
        set("commit", &commit);
        if self.switch(PROCESSING) == "other-thread" {
            set("queue", &500);
        }
        let commits_each =
            commit == "after" && matches!(settings.text(ACK_MODE), "record" | "manual_immediate");
        set(MAX_POLL_RECORDS.name, &if commits_each { 1 } else { self.number(MAX_POLL_RECORDS) });
        set(MAX_POLL_INTERVAL.name, &self.number(MAX_POLL_INTERVAL));
        set(OFFSET_RESET.name, &settings.text(OFFSET_RESET).replace("by_duration", "latest"));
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
