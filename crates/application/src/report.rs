//! The answer. Its serialized form is the output of `highwater app --json`.

use std::collections::BTreeMap;
use std::rc::Rc;

use highwater_messages::{Lang, my_app as words};
use highwater_scenario::failures::{Failure, FailureClass};
use highwater_scenario::link::{Link, OWN_TEXT};
use highwater_scenario::{Settings, WrittenSetup};
use highwater_trials::comparison::FailureScenario;
use serde::Serialize;

use crate::application::Context;
use crate::change::Improvement;
use crate::choices::{Choice, SEND_ERROR, Stop, Values};
use crate::diff::{self, Edit};
use crate::outcomes::{Outcome, Runs, Verdict, Verdicts};
use crate::settings::{MIN_ISR, REPLICATION_FACTOR, Side};
use crate::variants::{Player, Variant, Variants};
use crate::wording;

#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Report {
    /// The version of this format.
    version: u32,
    pub headline: String,
    /// Whether no everyday failure loses a record or leaves one unprocessed, and that is known.
    pub keeps_records: bool,
    pub outcomes: BTreeMap<Outcome, Row>,
    /// What happens when several brokers fail together.
    pub disasters: Vec<String>,
    /// The scenario of the first disaster that loses records.
    #[serde(skip)]
    pub(crate) disaster: Option<String>,
    /// The application on its cluster, as a scenario. `highwater failures` plays its whole table.
    pub setup: String,
    pub change: Option<Change>,
    /// What the files leave open.
    pub questions: Vec<Choice>,
    /// What the answer assumes and the user can choose.
    pub switches: Vec<Choice>,
    /// The settings that no client gets, and the profiles with a worse answer.
    pub warnings: Vec<String>,
    pub settings: Vec<ListedSetting>,
    pub assumptions: Vec<String>,
    /// The topic's replication factor and minimum, unless a description gives them.
    #[serde(skip)]
    pub sliders: Option<[u8; 2]>,
    #[serde(skip)]
    pub(crate) lang: Lang,
}

#[derive(Debug, Serialize)]
pub struct Row {
    /// `None` if that is not known, or the files don't have the client.
    pub possible: Option<bool>,
    pub verdict: Verdict,
    /// The everyday failures in which it happens. The other fields are about the first one.
    pub failures: Vec<&'static str>,
    pub summary: String,
    /// The lines and defaults that cause it, and what helps.
    pub details: Vec<String>,
    /// The text of a scenario that shows it.
    pub scenario: Option<String>,
}

#[derive(Debug, Serialize)]
pub struct Change {
    /// The change of the application's files.
    pub diff: String,
    /// The new settings of the topic.
    pub topic: Vec<String>,
    /// What is possible afterwards.
    pub outcomes: BTreeMap<Outcome, Option<bool>>,
    /// What it gains and costs.
    pub sentences: Vec<String>,
    /// The link that plays a failure before and after the change.
    #[serde(skip)]
    pub(crate) comparison: Option<String>,
}

#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ListedSetting {
    pub name: String,
    /// `producer`, `consumer` or `topic`, if it is simulated.
    pub side: Option<&'static str>,
    /// `None` if it is not simulated.
    pub value: Option<String>,
    /// `read`, `default`, `assumed`, `notSimulated` or `ignored`.
    pub status: &'static str,
    pub source: String,
}

fn possible(verdict: Verdict) -> Option<bool> {
    matches!(verdict, Verdict::Yes | Verdict::No).then_some(verdict == Verdict::Yes)
}

/// The link that plays a scenario, beside another one if there is one.
pub(crate) fn link(text: &str, before: Option<&FailureScenario>) -> String {
    let before = before.map(|it| WrittenSetup {
        settings: Settings::NONE,
        cluster: Some(Rc::clone(&it.scenario)),
    });
    Link { slug: OWN_TEXT.to_owned(), text: Some(text.into()), before, ..Link::default() }
        .write_whole()
}

impl Report {
    pub(crate) fn new(context: &Context<'_>) -> Result<Report, String> {
        let (lang, player) = (context.lang, Player::new(context));
        let variants = player.variants(&Values(context.options.values.clone())).map_err(
            |stop| match stop {
                Stop::Error(message) => message,
                _ => words::no_settings(lang),
            },
        )?;
        let Variants { all, verdicts, questions } = &variants;
        let (first, application) = (&all[0], &all[0].application);
        let improvement = Improvement::find(&player, first);
        let row = |outcome: Outcome| {
            let verdict = verdicts[outcome as usize];
            let mut failures =
                Vec::from_iter(first.runs.showing(outcome).filter(|_| verdict == Verdict::Yes));
            // A record that is written twice is also processed twice, but the consumer's own failures say more about it.
            failures.sort_by_key(|it| {
                outcome.side() == Side::Consumer
                    && !Failure::OF_GROUP.iter().any(|own| own.name == it.id.name)
            });
            let causes = failures.first().zip(improvement.as_ref());
            let causes = causes
                .map(|(failure, it)| it.causes(&player, first, outcome, failure.id.name))
                .unwrap_or_default();
            let (summary, details) = wording::row(&variants, outcome, &failures, &causes, lang);
            let scenario = failures.first().map(|failure| failure.text.to_string());
            let failures = failures.iter().map(|failure| failure.id.name).collect();
            (
                outcome,
                Row { possible: possible(verdict), verdict, failures, summary, details, scenario },
            )
        };
        let is =
            |outcome: Outcome, wanted: &[Verdict]| wanted.contains(&verdicts[outcome as usize]);
        let drops_writes =
            application.switch(SEND_ERROR) == "ignore" && is(Outcome::NotWritten, &[Verdict::Yes]);
        let is_kept = |outcome| is(outcome, &[Verdict::No, Verdict::NoClient]);
        let has_client = !application.settings.sides.is_empty();
        let disasters = (has_client && questions.is_empty())
            .then(|| Runs::play(&first.scenario, FailureClass::Disaster));
        let slider = |setting| application.settings.number(setting) as u8;
        Ok(Report {
            version: 1,
            headline: wording::headline(&variants, drops_writes, lang),
            keeps_records: has_client
                && !drops_writes
                && is_kept(Outcome::Lost)
                && is_kept(Outcome::NeverProcessed),
            outcomes: Outcome::ALL.map(row).into(),
            disaster: disasters
                .iter()
                .flat_map(|runs| runs.showing(Outcome::Lost))
                .next()
                .map(|it| it.text.to_string()),
            disasters: disasters
                .as_ref()
                .map(|runs| wording::disasters(runs, &variants, lang))
                .unwrap_or_default(),
            setup: first.scenario.to_string(),
            change: improvement
                .as_ref()
                .filter(|_| questions.is_empty())
                .and_then(|it| Change::new(context, &variants, it)),
            questions: questions.iter().map(|question| wording::question(question, lang)).collect(),
            switches: wording::switches(context, &variants),
            warnings: [
                wording::worse_profiles(&player, &variants),
                wording::warnings(&application.settings, lang),
            ]
            .concat(),
            settings: wording::settings(application, lang),
            assumptions: wording::assumptions(context, &variants),
            sliders: context.topics.is_empty().then(|| [REPLICATION_FACTOR, MIN_ISR].map(slider)),
            lang,
        })
    }

    #[must_use]
    pub fn verdict(&self, outcome: Outcome) -> Verdict {
        self.outcomes[&outcome].verdict
    }
}

impl Change {
    /// The variants have one scenario, but each can have its settings on other lines.
    fn new(
        context: &Context<'_>,
        variants: &Variants,
        improvement: &Improvement,
    ) -> Option<Change> {
        let (before, Improvement { changes, after }) = (&variants.all[0], improvement);
        let (of_topic, of_clients): (Vec<_>, Vec<_>) =
            changes.iter().partition(|(setting, _)| setting.side == Side::Topic);
        let edits = |variant: &Variant| {
            Vec::from_iter(of_clients.iter().map(|(setting, value)| {
                Edit::new(context.files, &variant.application.given, setting, value)
            }))
        };
        let verdicts: Verdicts = after.verdicts;
        let cured = Outcome::ALL.into_iter().find_map(|outcome| {
            let is_cured = |failure: &&FailureScenario| {
                after.runs.showing(outcome).all(|it| it.id != failure.id)
            };
            before
                .runs
                .showing(outcome)
                .find(is_cured)
                .filter(|_| before.verdicts[outcome as usize] == Verdict::Yes)
        });
        let comparison = cured.and_then(|failure| {
            let (same, _) = after.runs.0.iter().find(|(it, _)| it.id == failure.id)?;
            Some(link(&same.text, Some(failure)))
        });
        Some(Change {
            diff: diff::write(variants.all.iter().flat_map(edits).collect::<Option<_>>()?),
            topic: of_topic
                .iter()
                .map(|(setting, value)| format!("{}={value}", setting.name))
                .collect(),
            outcomes: Outcome::ALL.into_iter().zip(verdicts.map(possible)).collect(),
            sentences: wording::change(before, improvement, context.lang),
            comparison,
        })
    }
}
