//! The results of runs that nobody watches, and which of them the worker has yet to play.

use std::collections::BTreeMap;
use std::rc::Rc;

use highwater_assessment::assessment::Assessment;
use highwater_engine::table::SmallMap;
use highwater_scenario::Settings;
use highwater_trials::grid::Request;

use super::Store;
use crate::intent::Panel;

/// How many runs the worker gets at once. Newer settings wait for at most that many.
const BATCH: usize = 8;

/// The results that the worker has sent, by scenario text and settings.
#[derive(Default)]
pub struct Cells {
    cells: SmallMap<Rc<str>, BTreeMap<String, Assessment>>,
    /// Whether the worker failed.
    pub has_failed: bool,
}

impl Cells {
    /// The result of a text under these settings, once it is known.
    #[must_use]
    pub fn cell(&self, text: &str, settings: &Settings) -> Option<Assessment> {
        self.cells.get(text)?.get(&settings.write()).copied()
    }

    /// Keeps results for these texts only.
    pub(super) fn keep_only(&mut self, texts: impl Iterator<Item = Rc<str>>) {
        let mut before = std::mem::take(&mut self.cells);
        for text in texts {
            let cells = before.remove(&text).unwrap_or_default();
            self.cells.get_or_insert_with(text, || cells);
        }
    }

    /// Takes a response, except for texts that are no longer needed.
    pub fn receive(
        &mut self,
        requests: Vec<Request>,
        response: Result<Vec<Vec<Assessment>>, String>,
    ) {
        self.has_failed = response.is_err();
        for (request, results) in requests.into_iter().zip(response.unwrap_or_default()) {
            if let Some(cells) = self.cells.get_mut(&request.text.into()) {
                cells.extend(request.settings.into_iter().zip(results));
            }
        }
    }
}

impl Store {
    /// The next runs that the page needs, those of the open tab first.
    #[must_use]
    pub fn next_runs(&self) -> Vec<Request> {
        if self.cells.has_failed || self.options.embed {
            return Vec::new();
        }
        let (now, before) = (self.dial_settings(), self.dial_settings_before());
        let needs_now =
            self.panel.is_none() || before.is_some() || self.wants_advice || self.is_calm();
        let own = self.own_column();
        let columns = [
            needs_now.then_some(own),
            self.panel.is_none().then(|| self.reference()),
            before.map(|settings| own.with(settings)),
        ];
        // The rows of the table fill from the top.
        let count = columns.iter().flatten().map(|column| column.failures.len()).max();
        let rows = (0..count.unwrap_or(0))
            .flat_map(|row| columns.iter().flatten().filter_map(move |column| column.run(row)));
        let grid = if self.panel == Some(Panel::Grid) { self.grid_runs() } else { Vec::new() };
        let of_steps = self
            .steps_outside_table()
            .filter(|_| self.wants_advice)
            .map(|(_, failure)| (&*failure.text, failure.settings(&now)));
        let mut needed = Vec::new();
        for run @ (text, settings) in
            self.prevention_runs().into_iter().chain(grid).chain(rows).chain(of_steps)
        {
            if self.cells.cell(text, &settings).is_none() && !needed.contains(&run) {
                needed.push(run);
            }
            if needed.len() == BATCH {
                break;
            }
        }
        let request = |runs: &[(&str, Settings)]| Request {
            text: runs[0].0.to_owned(),
            settings: runs.iter().map(|(_, settings)| settings.write()).collect(),
        };
        needed.chunk_by(|a, b| a.0 == b.0).map(request).collect()
    }
}
