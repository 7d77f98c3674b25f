//! What a link says about the playground besides its runs.

use std::rc::Rc;

use super::percent::encoded;
use crate::setup::WrittenSetup;

/// What the page shows at the position of the result.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum View {
    /// A moment that has the same position.
    Moment,
    /// The result.
    Result,
    /// The cause of the result, in place of the pictures.
    Cause,
    /// The result, and the change of settings that would have prevented it.
    Remedy,
}

impl View {
    const ALL: [View; 4] = [View::Moment, View::Result, View::Cause, View::Remedy];

    fn name(self) -> &'static str {
        ["moment", "result", "why", "remedy"][self as usize]
    }
}

/// The user's choices that change the sentences or the pictures of a link's runs.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Page {
    /// The setup that a sentence compares the run with. Its run is not drawn.
    pub previous: Option<WrittenSetup>,
    /// The user's own settings and cluster, each only if the run has others.
    pub own: Option<WrittenSetup>,
    /// Whether the controls change column A of the table, so that the pinned setup is column B.
    pub edits_first_column: bool,
    /// Whether the text is a finding of the explorer.
    pub is_finding: bool,
    /// Whether the cluster runs on, and has a result only on request.
    pub is_running: bool,
    /// Without one, a link opens on the result if it has the result's position.
    pub view: Option<View>,
    /// Whether the user has opened the one row of each partition into its replicas, or closed them into one.
    pub has_toggled_replicas: bool,
    /// Whether the first caption stands beside the later one on which a scenario has opened.
    pub recalls_start: bool,
    /// Whether the view with requests has a caption for each event.
    pub steps_by_event: bool,
    /// The offset that this view is scrolled to.
    pub offset: Option<u32>,
    /// The name of the table that is open.
    pub tab: Option<Rc<str>>,
    /// How the stress test differs from the default one.
    pub stress: Option<Rc<str>>,
}

impl Page {
    /// The choices that are either made or not, each with its key and its value.
    fn switches(&mut self) -> [(&'static str, &'static str, &mut bool); 6] {
        [
            ("edit", "a", &mut self.edits_first_column),
            ("finding", "1", &mut self.is_finding),
            ("running", "1", &mut self.is_running),
            ("replicas", "toggled", &mut self.has_toggled_replicas),
            ("recap", "1", &mut self.recalls_start),
            ("by", "event", &mut self.steps_by_event),
        ]
    }

    /// The same without what only says where the user looks.
    pub(super) fn of_runs(&self) -> Page {
        let Page { edits_first_column, is_finding, is_running, .. } = *self;
        let (previous, own) = (self.previous.clone(), self.own.clone());
        Page { previous, own, edits_first_column, is_finding, is_running, ..Page::default() }
    }

    /// Takes a part over; false if it can't be, or was there before.
    pub(super) fn take(&mut self, key: &str, value: &str) -> bool {
        fn fill<T>(place: &mut Option<T>, value: Option<T>) -> bool {
            place.is_none() && value.map(|value| place.insert(value)).is_some()
        }
        match key {
            "previous" => fill(&mut self.previous, WrittenSetup::read(value).ok()),
            "own" => fill(&mut self.own, WrittenSetup::read(value).ok()),
            "open" => fill(&mut self.view, View::ALL.into_iter().find(|it| it.name() == value)),
            "offset" => fill(&mut self.offset, value.parse().ok()),
            "tab" => fill(&mut self.tab, Some(value.into())),
            "stress" => fill(&mut self.stress, Some(value.into())),
            _ => self.switches().into_iter().any(|(own_key, own_value, is_on)| {
                (own_key, own_value) == (key, value) && !std::mem::replace(is_on, true)
            }),
        }
    }

    pub(super) fn pairs(&self) -> Vec<(&'static str, String)> {
        let mut pairs = Vec::new();
        for (key, setup) in [("previous", &self.previous), ("own", &self.own)] {
            pairs.extend(setup.as_ref().map(|setup| (key, setup.write_in_link())));
        }
        for (key, value, is_on) in self.clone().switches() {
            pairs.extend(is_on.then(|| (key, value.to_owned())));
        }
        pairs.extend(self.offset.map(|offset| ("offset", offset.to_string())));
        for (key, text) in [("tab", &self.tab), ("stress", &self.stress)] {
            pairs.extend(text.as_deref().map(|text| (key, encoded(text))));
        }
        pairs.extend(self.view.map(|view| ("open", view.name().to_owned())));
        pairs
    }
}

#[cfg(test)]
mod tests {
    use crate::link::{Link, Note};

    #[test]
    fn every_choice_is_read_as_it_was_written() {
        let text = "disk-dies?previous=rf=2,min=1&own=rf=4&edit=a&finding=1&running=1\
                    &replicas=toggled&recap=1&by=event&offset=7&tab=stress&stress=seed:2,lag:0&open=why";
        let link = Link::read(text);
        assert_eq!((&link.notes[..], &link.write()[5..]), (&[][..], text));
        let wrong = ["edit=c", "open=all", "offset=x", "own=rf=0", "running=1"];
        let link = Link::read(&format!("disk-dies?running=1&{}", wrong.join("&")));
        assert_eq!(link.notes, wrong.map(Note::left_out));
    }
}
