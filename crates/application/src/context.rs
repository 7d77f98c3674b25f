//! Makes an application of the files, the described cluster and the user's values.

use highwater_messages::{Lang, my_app as words};
use highwater_protocol::KafkaVersion;
use highwater_protocol::version::Release;

use crate::Options;
use crate::application::Application;
use crate::choices::*;
use crate::doubts::{Cause, Doubt};
use crate::files::Files;
use crate::settings::*;
use crate::topic::Described;

/// The last Java client whose producer has `acks=1` by default.
pub(crate) const OLD_CLIENT: &str = "2.8";

/// What every variant of an application is made from.
#[derive(Clone, Copy)]
pub(crate) struct Context<'a> {
    pub(crate) files: &'a Files,
    pub(crate) described: &'a Described,
    pub(crate) options: &'a Options,
    pub(crate) lang: Lang,
    kafka: KafkaVersion,
}

impl<'a> Context<'a> {
    pub(crate) fn new(
        files: &'a Files,
        described: &'a Described,
        options: &'a Options,
        lang: Lang,
    ) -> Result<Context<'a>, String> {
        let chosen = options.overrides.chosen_kafka().map_err(|error| error.to_string())?;
        let kafka = chosen.or(described.kafka).unwrap_or(KafkaVersion::latest());
        Ok(Context { files, described, options, lang, kafka })
    }

    /// The same with other files and options, on the same release.
    pub(crate) fn with(self, files: &'a Files, options: &'a Options) -> Context<'a> {
        Context { files, options, ..self }
    }

    /// The application with these values for what the files leave open.
    pub(crate) fn application(&self, values: &Values) -> Result<Application, Stop> {
        let needs_topics = !self.described.topics.is_empty();
        let mut given = Configuration::read(
            self.files,
            values,
            self.options.lacks_folders,
            needs_topics,
            self.lang,
        )?;
        let topic = self.add_topic(&mut given, values)?;
        let kafka = match values.get(CLIENT_VERSION) {
            Some(name) => {
                let release = Release::parse(name).filter(|it| *it >= Release::OLDEST_CLIENT);
                let release =
                    release.ok_or_else(|| Stop::Error(words::unknown_client(self.lang, name)))?;
                self.kafka.with_client(release.nearest())
            }
            None if given.has_legacy_form && given.has(Side::Producer) => {
                let releases = [OLD_CLIENT, Release::LATEST.name()];
                return Err(Question::stop(CLIENT_VERSION, Subject::ClientVersion, releases));
            }
            None => self.kafka,
        };
        for Switch { name, values: valid, .. } in SWITCHES {
            if values.get(name).is_some_and(|value| !valid.contains(&value)) {
                let expected = words::one_of(self.lang, valid.join(", "));
                return Err(Stop::Error(words::invalid_switch(self.lang, name, expected)));
            }
        }
        // A container commits the highest acknowledged offset, unless it has `async-acks` (`ListenerConsumer.addOffset`).
        let mut doubts = std::mem::take(&mut given.doubts);
        if let Some(Value { text, origin: Origin::File(entry), .. }) = given.values.get(ACK_MODE)
            && text.starts_with("manual")
            && !given.is_on(ASYNC_ACKS)
        {
            doubts.push(Doubt::in_entry(Cause::Workers, entry));
        }
        let (settled, open): (Vec<_>, _) =
            doubts.into_iter().partition(|it| it.is_settled(&given, values));
        given.settled.extend(settled);
        given.doubts = open;
        Application::new(given, topic, kafka, values.clone(), self.lang).map_err(Stop::Error)
    }

    /// An error for a typed value that nothing has asked for. A placeholder on which no answer depends can have a value too.
    pub(crate) fn check_typed(&self, values: &Values) -> Result<(), String> {
        let is_used = |name: &str, value: &str| {
            let mut texts = self.files.texts.values();
            values.was_asked(name)
                || texts.any(|(start, text)| {
                    placeholders(text).any(|it| it == name)
                        || value == IGNORED && *start.file == *name
                })
        };
        match self.options.typed.iter().find(|(name, value)| !is_used(name, value)) {
            Some((name, value)) if value == IGNORED => Err(words::unused_ignore(self.lang, name)),
            Some((name, _)) if name == PREFER => Err(words::unused_prefer(self.lang)),
            Some((name, _)) => Err(words::unused_value(self.lang, name)),
            None => Ok(()),
        }
    }
}
