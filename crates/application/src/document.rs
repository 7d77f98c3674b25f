//! The answer as a document, for the terminal and the page.

use highwater_assessment::{Answer, Block, Item, Line, Piece, Row, Severity, markdown};
use highwater_messages::{cluster, my_app as words};

use crate::choices::{
    CLIENT_VERSION, Choice, IGNORED, PREFER, PROFILE, SWITCHES, TOPIC, WITH_CONSUMER, WITH_PRODUCER,
};
use crate::outcomes::{Outcome, Verdict};
use crate::report::{Report, link};

/// Makes the address of a link to the playground.
type Href<'a> = Option<&'a dyn Fn(&str) -> String>;

fn with_link(sentence: String, text: String, href: Option<String>) -> Line {
    match href {
        Some(href) => Line::text(sentence + " ").then(Piece::Link { text, href }),
        None => sentence.into(),
    }
}

impl Choice {
    /// The option of `highwater app` that chooses a value.
    fn option(&self, value: &str) -> String {
        match &*self.name {
            PROFILE => format!("--profile {value}"),
            name @ (WITH_PRODUCER | WITH_CONSUMER) => format!("--{name}"),
            name if [CLIENT_VERSION, TOPIC, PREFER].contains(&name)
                || SWITCHES.iter().any(|it| it.name == name) =>
            {
                format!("--{name} {value}")
            }
            name if value == IGNORED => format!("--ignore {name}"),
            name => format!("--set {name}={value}"),
        }
    }

    /// Its label, its value, and for a terminal the options for the other values.
    fn line(&self, has_options: bool) -> Line {
        let (chosen, others): (Vec<_>, Vec<_>) =
            self.values.iter().partition(|(value, _)| Some(value) == self.value.as_ref());
        let others = Vec::from_iter(
            others
                .iter()
                .map(|(value, _)| &**value)
                .filter(|value| !value.is_empty())
                .filter(|value| *value != "false" || !self.name.starts_with("with-")),
        );
        let option = if others.is_empty() || !has_options {
            String::new()
        } else {
            format!(" ({})", self.option(&others.join("|")))
        };
        let value = chosen.first().map(|(_, label)| format!(": {label}")).unwrap_or_default();
        format!("{}{value}{option}", self.label).into()
    }
}

impl Report {
    /// The answer below its headline. With `href` it is for the page, which has its own controls for questions and switches.
    #[must_use]
    pub fn document(&self, href: Href<'_>) -> Answer {
        self.document_with(href, href.is_none())
    }

    fn document_with(&self, href: Href<'_>, lists_choices: bool) -> Answer {
        let lang = self.lang;
        let choices = |head: String, choices: &[Choice]| {
            let items = choices.iter().map(|it| it.line(href.is_none())).collect();
            (lists_choices && !choices.is_empty()).then_some(Block::List { head, items })
        };
        let warning = |text: &String| Item {
            line: Line::text(text),
            severity: Severity::Warning,
            blocks: Vec::new(),
        };
        let mut blocks = Vec::from_iter(choices(words::questions(lang), &self.questions));
        blocks.extend(
            (!self.warnings.is_empty())
                .then(|| Block::Items(self.warnings.iter().map(warning).collect())),
        );
        blocks.extend(Outcome::ALL.into_iter().filter_map(|outcome| self.row(outcome, href)));
        blocks.extend((!self.disasters.is_empty()).then(|| {
            let (label, scenario) = match &self.disaster {
                Some(scenario) => (words::watch_disaster(lang), scenario),
                None => (words::all_failures(lang), &self.setup),
            };
            let address = href.map(|href| href(&link(scenario, None)));
            Block::Text(with_link(self.disasters.join(" "), label, address))
        }));
        blocks.extend(self.change_blocks(href));
        blocks.extend(choices(words::switches(lang), &self.switches));
        blocks.push(Block::Note(self.assumptions.join(" ").into()));
        blocks.push(self.settings_table());
        Answer { blocks, ..Answer::default() }
    }

    /// The whole answer, for a ticket or a chat.
    #[must_use]
    pub fn markdown(&self, href: &dyn Fn(&str) -> String) -> String {
        markdown::write(&Answer {
            title: self.headline.clone(),
            ..self.document_with(Some(href), true)
        })
    }

    /// The rows of a client that the files lack are joined.
    fn row(&self, outcome: Outcome, href: Href<'_>) -> Option<Block> {
        let (lang, row) = (self.lang, &self.outcomes[&outcome]);
        let (title, severity) = match (row.verdict, outcome) {
            (Verdict::NoClient, Outcome::Lost) => (words::writing(lang), Severity::None),
            (Verdict::NoClient, Outcome::NeverProcessed) => (words::reading(lang), Severity::None),
            (Verdict::NoClient, _) => return None,
            (Verdict::No, _) => (outcome.title(lang), Severity::None),
            (Verdict::NotKnown, _) => (outcome.title(lang), Severity::Unknown),
            (Verdict::Yes, Outcome::Lost | Outcome::NeverProcessed) => {
                (outcome.title(lang), Severity::LosesData)
            }
            (Verdict::Yes, _) => (outcome.title(lang), Severity::StopsWrites),
        };
        let address =
            href.zip(row.scenario.as_ref()).map(|(href, scenario)| href(&link(scenario, None)));
        let line = with_link(row.summary.clone(), words::watch(lang), address);
        let details = (!row.details.is_empty()).then(|| Block::Note(row.details.join(" ").into()));
        let item = Item { line, severity, blocks: Vec::from_iter(details) };
        Some(Block::Section {
            name: outcome.key().to_owned(),
            title,
            blocks: vec![Block::Items(vec![item])],
        })
    }

    fn change_blocks(&self, href: Href<'_>) -> Vec<Block> {
        let lang = self.lang;
        let Some(change) = &self.change else {
            let is_harmed = self.outcomes.values().any(|row| row.verdict == Verdict::Yes);
            let is_known = self.outcomes.values().all(|row| row.verdict != Verdict::NotKnown);
            let text = if self.questions.is_empty() {
                is_known.then(|| words::no_change(lang))
            } else {
                Some(words::change_needs_answer(lang))
            };
            return Vec::from_iter(text.filter(|_| is_harmed).map(|text| Block::Text(text.into())));
        };
        let mut blocks = vec![Block::Heading(words::change(lang))];
        blocks.extend(
            (!change.diff.is_empty()).then(|| Block::Code {
                text: change.diff.clone(),
                copy: Some(cluster::copy(lang)),
            }),
        );
        blocks.extend(
            (!change.topic.is_empty())
                .then(|| Block::Text(words::change_topic(lang, change.topic.join(", ")).into())),
        );
        let address =
            href.zip(change.comparison.as_ref()).map(|(href, comparison)| href(comparison));
        blocks.push(Block::Text(with_link(
            change.sentences.join(" "),
            words::compare(lang),
            address,
        )));
        blocks
    }

    fn settings_table(&self) -> Block {
        let lang = self.lang;
        let count =
            |wanted: &[&str]| self.settings.iter().filter(|it| wanted.contains(&it.status)).count();
        let summary = words::settings(
            lang,
            count(&["read"]),
            count(&["default", "assumed"]),
            count(&["notSimulated", "ignored", "overridden"]),
        );
        let rows = self.settings.iter().map(|setting| {
            let cells = [&*setting.name, setting.value.as_deref().unwrap_or("–"), &setting.source];
            Row { cells: cells.map(Line::from).into(), stands_out: false }
        });
        let head = [words::column_setting, words::column_value, words::column_source]
            .map(|title| title(lang))
            .into();
        Block::Details {
            blocks: vec![Block::Table { name: summary.clone(), head, rows: rows.collect() }],
            summary,
        }
    }
}
