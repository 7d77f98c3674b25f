//! How a member's process starts and ends.
//!
//! With auto-commit, `close` commits every position before the member leaves, whether or not the records were processed.
//! Source: `ConsumerCoordinator.close`.

use highwater_protocol::group::{CLOSE_TIMEOUT, MemberGone};

use super::{GroupConsumer, GroupRequest};
use crate::command::Stop;
use crate::event::Fact;
use crate::group::CommitTime;
use crate::image::MetadataImage;
use crate::turn::Turn;

/// The state of a process that was told to stop.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) enum Closing {
    /// It finishes the records of its last poll, and commits.
    Committing,
    /// It has ended, and the next process starts once the coordinator has been told.
    Restarting,
    /// The application has already sent a commit, which the coordinator handles before the member leaves.
    AwaitingCommit,
}

impl GroupConsumer {
    /// Whether it runs, or was stopped and is still closing.
    #[must_use]
    pub fn has_process(&self) -> bool {
        self.is_up || self.closing.is_some()
    }

    /// Starts a process, after the previous one has closed.
    pub(crate) fn start(&mut self, turn: &mut Turn<'_>) {
        self.is_up = true;
        if self.closing.is_none() {
            self.id.process += 1;
            self.must_join = true;
            turn.fact(Fact::MemberStarted { member: self.id.consumer });
            self.go_on(turn);
        }
    }

    pub(crate) fn commits_manually(&self) -> bool {
        self.config.commit() != CommitTime::Auto
    }

    /// A clean stop while a commit of the application is on its way to the coordinator.
    pub(crate) fn stop_after_commit(&mut self, turn: &mut Turn<'_>) {
        turn.fact(Fact::MemberStopped { member: self.id.consumer, how: Stop::Clean });
        self.is_up = false;
        self.work.clear();
        (self.closing, self.group_request) = (Some(Closing::AwaitingCommit), None);
        self.commit_deadline = Some(turn.now + CLOSE_TIMEOUT);
        self.go_on(turn);
    }

    /// Ends the process. No response to an earlier request arrives any more.
    pub(crate) fn stop(&mut self, how: Stop, turn: &mut Turn<'_>) {
        turn.fact(Fact::MemberStopped { member: self.id.consumer, how });
        self.is_up = false;
        self.metadata.forget_question();
        if how != Stop::Clean || self.config.commit() != CommitTime::Auto {
            return self.exit(how, turn);
        }
        if !self.is_processing() {
            self.work.clear();
        }
        self.commits.clear();
        (self.closing, self.commit_deadline, self.group_request) =
            (Some(Closing::Committing), None, None);
        self.go_on(turn);
    }

    /// An exception ends the poll loop, and the application closes its consumer.
    pub(super) fn abort(&mut self, turn: &mut Turn<'_>) {
        self.work.clear();
        if self.closing.is_none() {
            self.stop(Stop::Clean, turn);
        }
    }

    /// Continues to close, if it was told to.
    pub(super) fn close(&mut self, turn: &mut Turn<'_>) {
        match self.closing {
            Some(Closing::Committing) if self.work.is_empty() => {
                self.commit_within(CLOSE_TIMEOUT, turn);
                if self.commit_deadline.is_none_or(|deadline| deadline <= turn.now) {
                    self.exit(Stop::Clean, turn);
                }
            }
            Some(Closing::AwaitingCommit)
                if self.commits.is_empty()
                    || self.commit_deadline.is_none_or(|deadline| deadline <= turn.now) =>
            {
                self.exit(Stop::Clean, turn);
            }
            Some(Closing::Restarting) => {
                self.closing = None;
                self.start(turn);
            }
            _ => {}
        }
    }

    /// One that was closed leaves its group, unless it is a static member of the classic protocol.
    fn exit(&mut self, how: Stop, turn: &mut Turn<'_>) {
        let leaves = how == Stop::Clean
            && self.config.says_goodbye(turn.kafka())
            && (self.generation.is_some() || self.is_joining);
        if how == Stop::Clean {
            self.release(|_| false, turn);
        }
        self.metadata.forget_question();
        *self = GroupConsumer {
            id: self.id,
            slow: self.slow,
            group: self.group,
            poll_limit: self.poll_limit,
            isolation: self.isolation,
            application: self.application,
            metadata: std::mem::take(&mut self.metadata),
            group_request: leaves.then_some(GroupRequest::Leave(MemberGone::Left)),
            is_up: self.is_up,
            closing: self.is_up.then_some(Closing::Restarting),
            again: self.is_up.then_some(turn.now),
            ..GroupConsumer::new(self.id.consumer, self.config, &MetadataImage::default())
        };
    }
}
