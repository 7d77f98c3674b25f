//! Selecting a cluster of a mirrored pair, and acting on the pair.

use highwater_engine::Command;
use highwater_engine::command::PairCommand;
use highwater_engine::mirror::Site;

use super::Store;
use crate::actions::Action;

impl Store {
    pub(super) fn select_cluster(&mut self, site: Site) {
        self.forget_before_without_mirror();
        let was_held = self.is_held();
        (self.choices.site, self.menu) = (Some(site), None);
        // An open question names events and brokers of the other cluster.
        self.ask_no_more();
        self.derive();
        if was_held {
            self.go_to_result();
        }
    }

    /// A run without a mirror has no target to show, and can't fail over.
    fn forget_before_without_mirror(&mut self) {
        if self.before_run().is_some_and(|run| run.pair().is_none()) {
            self.close_before();
        }
    }

    pub(super) fn act_on_pair(&mut self, command: PairCommand) {
        let depth = self.undo_stack.depth();
        self.forget_before_without_mirror();
        self.play_pair_command(command);
        self.undo_stack.merge_since(depth);
    }

    fn play_pair_command(&mut self, command: PairCommand) {
        let has_failed_over =
            self.runs.now.clusters_at(self.position).active_site() == Site::Target;
        if command != PairCommand::FailOver && !has_failed_over {
            return self.act(Action::Do(Command::Pair(command)));
        }
        // As a statement it is played with its aftermath, which the result needs.
        self.act(Action::Statement(highwater_scenario::Action::Command(Command::Pair(command))));
        if self.choices.site.replace(Site::Target) != Some(Site::Target) {
            let clock = self.clock;
            self.derive();
            self.clock = clock;
        }
    }
}
