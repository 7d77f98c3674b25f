//! Finalizing an upgrade, and the precaution that keeps the inherited minimum.

use highwater_engine::Command;
use highwater_messages::releases as words;

use super::{Operation, Operations};

impl Operations<'_> {
    /// Finalizing, where a running cluster supports it. If it would lower the minimum, the precaution comes first.
    #[must_use]
    pub fn finalization(self) -> Vec<Operation> {
        let (cluster, lang) = (self.cluster, self.lang);
        let Ok(finalized) = cluster.kafka().finalize(None) else { return Vec::new() };
        let changes_quorum =
            cluster.config().has_static_quorum && finalized.upgrades_static_quorum();
        let is_done = finalized == cluster.kafka() && !changes_quorum;
        let mut operations = Vec::new();
        let hint = match cluster.minimum_lowered_by(finalized) {
            Some((from, to)) => {
                let (label, hint) =
                    (words::set_cluster_minimum(lang, from), words::set_cluster_minimum_hint(lang));
                operations.push(self.operation(
                    "set-cluster-min-isr",
                    label,
                    hint,
                    Command::SetClusterMinIsr(from),
                ));
                words::finalize_lowers(lang, from, to)
            }
            None if is_done => words::already_finalized(lang),
            None if finalized.has_elr() && !cluster.kafka().has_elr() => {
                words::finalize_enables_elr(lang)
            }
            None => words::finalize_hint(lang),
        };
        let mut finalize =
            self.operation("finalize", words::finalize(lang), hint, Command::Finalize(None));
        finalize.action.take_if(|_| is_done);
        operations.push(finalize);
        operations
    }
}
