//! The recommendations about the voters of the controller quorum.

use highwater_messages::{Lang, before as text};

use super::SERVER;
use crate::cluster::{Analysis, Recommendation};

impl Analysis {
    pub(super) fn replaced_voters(&self, lang: Lang) -> Option<String> {
        let sentences =
            self.model.quorum.replaced_voters.keys().map(|id| text::replaced_voters(lang, id));
        sentences.reduce(|all, next| format!("{all} {next}"))
    }

    /// The repair of each voter that has a new directory id.
    pub(super) fn voter_repairs(&self, lang: Lang) -> impl Iterator<Item = Recommendation> {
        let has_majority = self.model.quorum.error.is_none()
            && self.quorum.survives(&Vec::from_iter(self.quorum.down.iter().copied()));
        let replaced = &self.model.quorum.replaced_voters;
        let is_lost = !replaced.is_empty()
            && !self.quorum.survives(&Vec::from_iter(replaced.keys().copied()));
        let repairs = replaced.iter().filter(move |_| !is_lost).map(move |(id, directory)| {
            let (mut sentences, mut commands) = (vec![text::replace_voter(lang, id)], Vec::new());
            if !has_majority {
                sentences.push(text::wait_majority(lang));
                return Recommendation::for_cluster(&sentences, commands);
            }
            if directory.is_none() {
                sentences.push(text::find_old_directory(lang));
                commands.push(self.tools().describe_quorum());
            }
            let tool = format!("kafka-metadata-quorum.sh {SERVER}");
            let directory = directory.as_deref().unwrap_or("OLD_DIRECTORY_ID");
            let file = if self.model.brokers.contains_key(id) { "server" } else { "controller" };
            commands.push(format!("{tool} remove-controller --controller-id {id} --controller-directory-id {directory}"));
            commands.push(format!("{tool} --command-config {file}.properties add-controller"));
            Recommendation::for_cluster(&sentences, commands)
        });
        repairs.chain(
            is_lost
                .then(|| Recommendation::for_cluster(&[text::no_voter_repair(lang)], Vec::new())),
        )
    }

    pub(super) fn more_controllers(&self, lang: Lang) -> Option<Recommendation> {
        let mut sentences = vec![text::add_controllers(lang, self.quorum.only_voter?)];
        let is_static = self.model.release.features.kraft == Some(0);
        sentences.extend(is_static.then(|| text::needs_dynamic_quorum(lang)));
        Some(Recommendation::for_cluster(&sentences, Vec::new()))
    }
}
