//! The way to the program that answers questions about the run.
//!
//! One message is under way at a time; when its reply is there, what has changed meanwhile is asked
//! anew, so that an answer follows the run without ever queueing up.

use highwater_messages::Lang;
use highwater_queries::answers::{FromAnswers, Request};
use yew::Callback;

use crate::store::{Slot, Store, Wanted};
use crate::worker::{Worker, analysis_module};

/// An open way to the answers.
pub(super) struct Asking {
    worker: Worker<Request>,
    /// The run that the program has been told, by its number and language.
    run: Option<(u64, Lang)>,
    /// What was asked last, in the order of [`Slot::ALL`].
    asked: [Option<Wanted>; Slot::ALL.len()],
    under_way: UnderWay,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum UnderWay {
    Nothing,
    Run,
    /// For a place, about a run.
    Question(Slot, u64),
}

impl Asking {
    /// Opens the way.
    pub(super) fn open(on: Callback<Result<FromAnswers, String>>) -> Asking {
        let worker = Worker::start("answers", analysis_module(), on);
        Asking { worker, run: None, asked: Default::default(), under_way: UnderWay::Nothing }
    }

    /// Asks what is to be asked next, if anything is.
    pub(super) fn go_on(&mut self, store: &Store) {
        if self.under_way != UnderWay::Nothing {
            return;
        }
        for (index, slot) in Slot::ALL.into_iter().enumerate() {
            let Some(wanted) = store.wanted(slot) else {
                // Whoever asks the same once more waits for an answer once more.
                self.asked[index] = None;
                continue;
            };
            let asked = self.asked[index].as_ref();
            if asked == Some(&wanted) || waits(store, &wanted, asked) {
                continue;
            }
            let run = (wanted.run, wanted.lang);
            if 0 < wanted.run && self.run != Some(run) {
                self.run = Some(run);
                self.under_way = UnderWay::Run;
                self.worker.send(&store.run_message());
            } else {
                self.under_way = UnderWay::Question(slot, wanted.run);
                self.worker.send(&wanted.message(slot));
                self.asked[index] = Some(wanted);
            }
            return;
        }
    }

    /// Takes a reply and says for which place, and about which run.
    pub(super) fn heard(&mut self) -> Option<(Slot, u64)> {
        match std::mem::replace(&mut self.under_way, UnderWay::Nothing) {
            UnderWay::Question(slot, run) => Some((slot, run)),
            // If it is an error, what is asked next is answered with that.
            UnderWay::Run | UnderWay::Nothing => None,
        }
    }
}

/// To play out every fault takes longer than a frame: while the film runs, an answer to that stays as
/// it is.
fn waits(store: &Store, wanted: &Wanted, asked: Option<&Wanted>) -> bool {
    let is_same = |asked: &Wanted| asked.text == wanted.text && asked.run == wanted.run;
    let is_answered = || asked.is_some_and(is_same);
    &*wanted.text == "danger" && store.is_playing() && is_answered()
}
