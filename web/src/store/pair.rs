//! Selecting a cluster of a mirrored pair, and acting on the pair.

use highwater_engine::Command;
use highwater_engine::command::PairCommand;
use highwater_engine::mirror::Site;
use highwater_playground::actions::Action;
use highwater_playground::pair::differing_site;

use super::Store;

impl Store {
    pub(super) fn select_cluster(&mut self, site: Site) {
        let was_held = self.is_held();
        (self.selected, self.menu) = (Some(site), None);
        // An open question names events and brokers of the other cluster.
        self.ask_no_more();
        self.new_run();
        if was_held {
            self.go_to_result();
        }
    }

    /// Until the user selects a cluster, it is the one in which two runs differ, in which the clients end up, or that the scenario names.
    pub(super) fn show_selected(&mut self) {
        let Some(pair) = self.timeline.pair() else { return self.selected = None };
        let differing = self
            .compared_with
            .as_ref()
            .filter(|_| self.shows_before)
            .map(|it| differing_site(it, &self.timeline));
        let is_own_failover = pair.has_failed_over() && self.scenario.is_own_cluster();
        let site = self.selected.or(differing).unwrap_or(if is_own_failover {
            Site::Target
        } else {
            pair.config().shown
        });
        self.compared_with.iter_mut().chain([&mut self.timeline]).for_each(|run| run.show(site));
    }

    pub(super) fn act_on_pair(&mut self, command: PairCommand) {
        let has_failed_over =
            self.timeline.clusters_at(self.position).active_site() == Site::Target;
        if command != PairCommand::FailOver && !has_failed_over {
            return self.act(Action::Do(Command::Pair(command)));
        }
        self.selected = Some(Site::Target);
        // As a statement it is played with its aftermath, which the result needs.
        self.act(Action::Statement(highwater_scenario::Action::Command(Command::Pair(command))));
    }
}
