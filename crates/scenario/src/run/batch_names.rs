//! A `produce m` in a loop writes `m`, `m-2`, `m-3` and so on, and `m` then means the latest of them.

use std::collections::BTreeMap;
use std::rc::Rc;

use highwater_engine::Command;
use highwater_engine::application::ApplicationCommand;

use crate::condition::Condition;
use crate::prediction::Subject;
use crate::script::Action;

/// How often each name was written in a loop.
#[derive(Default)]
pub(super) struct BatchNames(BTreeMap<Rc<str>, u32>);

impl BatchNames {
    /// Gives a write its name, and makes any other action speak of the latest writes.
    pub(super) fn apply(&mut self, action: &mut Action) {
        match action {
            Action::Command(Command::Produce(produce)) => {
                *self.0.entry(Rc::clone(&produce.name)).or_default() += 1;
                self.rename(&mut produce.name);
            }
            Action::Command(Command::Application(ApplicationCommand::Publish(name, ..))) => {
                *self.0.entry(Rc::clone(name)).or_default() += 1;
                self.rename(name);
            }
            Action::Until(condition) | Action::StopIf(condition) | Action::Expect(condition) => {
                self.apply_to(condition);
            }
            Action::Predict(
                Subject::Lost(record)
                | Subject::Done(record)
                | Subject::Acked(record)
                | Subject::Offset(record),
            ) => self.rename(&mut record.batch),
            _ => {}
        }
    }

    pub(super) fn apply_to(&self, condition: &mut Condition) {
        for record in condition.claim.records_mut() {
            self.rename(&mut record.batch);
        }
    }

    fn rename(&self, name: &mut Rc<str>) {
        if let Some(count @ 2..) = self.0.get(name) {
            *name = format!("{name}-{count}").into();
        }
    }
}
