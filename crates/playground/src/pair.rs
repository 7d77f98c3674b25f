//! A mirrored pair in the playground: which cluster is shown, its status, and what can be done to it.

use highwater_assessment::assessment::target_position;
use highwater_engine::command::PairCommand;
use highwater_engine::mirror::Site;
use highwater_engine::pair::{Clusters, MirrorState};
use highwater_engine::{Command, Stop};
use highwater_messages::tell::Sentence;
use highwater_messages::{Lang, mirror as words};
use highwater_scenario::Timeline;
use highwater_scenario::sweep::Position;

use crate::status::{Status, StatusLine};

/// Where the sliders stand for the cluster that is shown.
#[must_use]
pub fn slider_position(run: &Timeline) -> Position {
    match run.pair().filter(|_| run.shown() == Site::Target) {
        Some(pair) => target_position(pair),
        None => highwater_trials::grid::slider_position(run.model(), run.settings()),
    }
}

/// What is said in place of a cluster's own status.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PairStatus {
    /// And the clients still use it.
    SourceDown,
    ClientsLeft,
    Mirror(MirrorState),
}

impl PairStatus {
    #[must_use]
    pub fn of(clusters: &Clusters, shown: Site) -> Option<PairStatus> {
        let pair = clusters.pair()?;
        match (pair.has_failed_over(), shown, pair.state()) {
            (true, Site::Source, _) => Some(PairStatus::ClientsLeft),
            (true, Site::Target, _) | (false, Site::Source, MirrorState::Copying) => None,
            _ if pair.is_down(Site::Source) => Some(PairStatus::SourceDown),
            // The group is not meant to run in the target yet.
            (false, _, state) => StatusLine::of_obstacle(pair.get(shown))
                .is_none_or(|it| shown == Site::Target && matches!(it.what, Status::Group(..)))
                .then_some(PairStatus::Mirror(state)),
        }
    }

    pub(crate) fn sentence(self, clusters: &Clusters, lang: Lang) -> Sentence {
        let what = match self {
            PairStatus::SourceDown => words::source_is_down(lang),
            PairStatus::ClientsLeft => words::clients_left(lang),
            PairStatus::Mirror(state) => words::status(lang, words::state(lang, state)),
        };
        let lacking =
            clusters.pair().map(|pair| pair.backlog().total).filter(|total| total.number() > 0);
        Sentence {
            what,
            why: lacking
                .map(|total| words::status_lacks(lang, words::amount(lang, total)))
                .unwrap_or_default(),
        }
    }
}

/// The next step of a lost site: lose the source, fail over, and start the source again.
#[must_use]
pub fn next_command(clusters: &Clusters) -> Option<PairCommand> {
    let pair = clusters.pair()?;
    Some(match (pair.is_down(Site::Source), pair.has_failed_over()) {
        (false, _) => PairCommand::StopCluster(Site::Source, Stop::Crash),
        (true, false) => PairCommand::FailOver,
        (true, true) => PairCommand::StartCluster(Site::Source),
    })
}

/// All that can be done now.
pub fn commands(clusters: &Clusters) -> impl Iterator<Item = PairCommand> {
    let of_mirror = [
        PairCommand::FailOver,
        PairCommand::StopMirror(Stop::Clean),
        PairCommand::StopMirror(Stop::Crash),
        PairCommand::StartMirror,
    ];
    let of_site = |site| {
        [
            PairCommand::CutMirror(site),
            PairCommand::HealMirror(site),
            PairCommand::StopCluster(site, Stop::Crash),
            PairCommand::StartCluster(site),
        ]
    };
    of_mirror
        .into_iter()
        .chain(Site::ALL.into_iter().flat_map(of_site))
        .filter(|it| clusters.check(&Command::Pair(*it)).is_ok())
}
