//! Keeps a topic's settings at their latest state, where one transcript lists them more than once.

use super::inventory::{Entry, TopicFact};
use super::reader::Reader;
use super::{MIN_ISR, UNCLEAN};

impl Reader {
    /// Whether all that is known about a topic's settings precedes a line.
    fn has_older_settings(&self, topic: usize, line: usize) -> bool {
        let (topic, inventory) = (&self.paste.topics[topic], &self.paste.inventory);
        let Some(record) = inventory.topics.get(&topic.described.name) else { return false };
        !topic.is_manifest
            && inventory.snapshot_time().is_none()
            && record.facts.iter().all(|entry| inventory.precedes(entry.line, line))
    }

    fn note_listing(&mut self, topic: usize, line: usize) {
        let (topic, inventory) = (&mut self.paste.topics[topic], &mut self.paste.inventory);
        topic.lists_configs = true;
        inventory
            .forget_topic(&topic.described.name, line, |fact| *fact == TopicFact::SettingsListed);
        inventory
            .topic(&topic.described.name)
            .facts
            .push(Entry { line, fact: TopicFact::SettingsListed });
    }

    /// Adds the settings in a header of `kafka-topics.sh`, which has all of the topic's own.
    pub(super) fn header_settings(
        &mut self,
        index: usize,
        line: usize,
        settings: Vec<(String, String)>,
    ) {
        if self.has_older_settings(index, line) {
            let topic = &mut self.paste.topics[index];
            topic.described.configs = None;
            topic.described.settings.retain(|setting| {
                !topic.overrides.contains(&setting.0) || settings.contains(setting)
            });
            topic
                .overrides
                .retain(|name| topic.described.settings.iter().any(|(kept, _)| kept == name));
            self.paste.inventory.forget_throttled(&topic.described.name, line, None);
        }
        self.note_listing(index, line);
        let topic = &mut self.paste.topics[index].described;
        for (name, value) in &settings {
            self.paste.inventory.add_throttled(&topic.name, line, name, value);
        }
        topic.configs.get_or_insert_default().extend(settings);
    }

    /// Begins a list of `kafka-configs.sh`, which has all of the topic's own settings unless a pipe has filtered it.
    pub(super) fn begin_topic_settings(&mut self, index: usize, lists_all: bool) {
        if self.has_older_settings(index, self.line) && !self.is_filtered() {
            let topic = &mut self.paste.topics[index];
            topic
                .described
                .settings
                .retain(|(name, _)| !lists_all && !topic.overrides.contains(name));
            topic.overrides.clear();
            self.paste.inventory.forget_throttled(&topic.described.name, self.line, None);
        }
        self.note_listing(index, self.line);
    }

    /// A topic's own value replaces every earlier one. An inherited value may just be that of another broker.
    pub(super) fn forget_topic_setting(&mut self, index: usize, name: &str) {
        if matches!(name, MIN_ISR | UNCLEAN) && self.has_older_settings(index, self.line) {
            let topic = &mut self.paste.topics[index].described;
            for settings in topic.configs.iter_mut().chain([&mut topic.settings]) {
                settings.retain(|(earlier, _)| earlier != name);
            }
        }
    }
}
