//! The answer. Its serialized form is the output of `highwater app --json`.

use std::collections::BTreeMap;
use std::rc::Rc;

use highwater_cluster_check::Harm;
use highwater_messages::{Lang, my_app as words};
use highwater_protocol::control::UncleanElection;
use highwater_scenario::failures::{Failure, FailureClass};
use highwater_scenario::link::{Link, OWN_TEXT};
use highwater_scenario::{Settings, WrittenSetup};
use highwater_trials::comparison::FailureScenario;
use serde::Serialize;

use crate::Options;
use crate::change::{Improvement, harm};
use crate::choices::{Choice, SEND_ERROR, Stop, Values};
use crate::context::Context;
use crate::diff::Edits;
use crate::outcomes::{Outcome, Runs, Verdict};
use crate::settings::{MIN_ISR, REPLICATION_FACTOR, Setting, Side, UNCLEAN, Use};
use crate::variants::{Player, Variant, Variants};
use crate::wording;

#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Report {
    /// The version of this format.
    version: u32,
    /// The answer, and what it depends on.
    pub headline: String,
    /// The sentences of the headline.
    #[serde(skip)]
    pub sentences: Vec<String>,
    /// The worst thing that can happen, on the scale of a cluster's findings.
    #[serde(skip)]
    pub harm: Harm,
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
    /// What the readers have made of each input, by its index.
    #[serde(skip)]
    pub(crate) uses: BTreeMap<usize, Use>,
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
    /// The change of the application's files. The sentences name the settings that it lacks.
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
    /// `read`, `default`, `assumed`, `notSimulated`, `ignored` or `overridden`.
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
        let (lang, player, values) =
            (context.lang, Player::new(*context), Values::new(context.options));
        let variants = player.variants(&values).map_err(|stop| match stop {
            Stop::Error(message) => message,
            _ => words::no_settings(lang),
        })?;
        context.check_typed(&values)?;
        let Variants { all, verdicts, questions } = &variants;
        let losses = [Outcome::Lost, Outcome::NeverProcessed];
        let worst = losses.into_iter().find_map(|it| variants.with_verdict(it, Verdict::Yes));
        let first = worst.unwrap_or(&all[0]);
        let application = &first.application;
        let improvement = Improvement::find(&player, first);
        let row = |outcome: Outcome| {
            let verdict = verdicts[outcome as usize];
            let has_verdict = first.verdicts[outcome as usize] == verdict;
            let shown =
                variants.with_verdict(outcome, verdict).filter(|_| !has_verdict).unwrap_or(first);
            let mut failures =
                Vec::from_iter(shown.runs.showing(outcome).filter(|_| verdict == Verdict::Yes));
            // A record that is written twice is also processed twice, but the consumer's own failures say more about it.
            failures.sort_by_key(|it| {
                outcome.side() == Side::Consumer
                    && !Failure::OF_GROUP.iter().any(|own| own.name == it.id.name)
            });
            let causes = failures.first().zip(improvement.as_ref()).filter(|_| has_verdict);
            let causes =
                causes.map(|(failure, it)| it.causes(&player, first, outcome, failure.id.name));
            let (summary, details) = wording::row(
                &variants,
                shown,
                outcome,
                &failures,
                &causes.unwrap_or_default(),
                lang,
            );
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
        let has_client = *verdicts != [Verdict::NoClient; 5];
        let keeps_records = has_client
            && !drops_writes
            && losses.iter().all(|it| is(*it, &[Verdict::No, Verdict::NoClient]));
        let is_played =
            questions.is_empty() && losses.iter().any(|it| is(*it, &[Verdict::Yes, Verdict::No]));
        let disasters = is_played.then(|| Runs::play(&first.scenario, FailureClass::Disaster));
        let slider = |setting| application.settings.number(setting) as u8;
        let sentences = wording::headline(context, &variants, first, drops_writes);
        let mut uses = BTreeMap::new();
        for (input, usage) in all.iter().flat_map(|it| &it.application.settings.uses) {
            uses.entry(*input).and_modify(|it| *it = Use::max(*it, *usage)).or_insert(*usage);
        }
        let questions = wording::questions(&variants, lang);
        Ok(Report {
            version: 1,
            headline: sentences.join(" "),
            sentences,
            harm: match () {
                () if drops_writes || losses.iter().any(|it| variants.may_have(*it)) => {
                    Harm::LossAfterFault
                }
                () if keeps_records => Harm::None,
                () => Harm::NotKnown,
            },
            keeps_records,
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
                .filter(|_| variants.questions.is_empty())
                .and_then(|it| Change::new(&player, &variants, it)),
            switches: wording::switches(context, &variants, &questions),
            questions,
            warnings: [
                wording::worse_profiles(&player, &variants),
                wording::warnings(context, application),
            ]
            .concat(),
            settings: wording::settings(application, lang),
            assumptions: wording::assumptions(context, first),
            sliders: (!application.topic.is_described)
                .then(|| [REPLICATION_FACTOR, MIN_ISR].map(slider)),
            uses,
            lang,
        })
    }

    /// Whether the headline is neither a yes nor a no.
    #[must_use]
    pub fn is_open(&self) -> bool {
        let losses = [Outcome::Lost, Outcome::NeverProcessed].map(|outcome| self.verdict(outcome));
        !losses.contains(&Verdict::Yes)
            && (losses.contains(&Verdict::NotKnown) || losses == [Verdict::NoClient; 2])
    }

    #[must_use]
    pub fn verdict(&self, outcome: Outcome) -> Verdict {
        self.outcomes[&outcome].verdict
    }
}

/// The options with a new value for a setting that no diff changes.
fn choose(options: &mut Options, setting: &Setting, value: &str) {
    let (overrides, count) = (options.overrides, value.parse().ok());
    options.overrides = match setting {
        _ if setting == REPLICATION_FACTOR => overrides.with_replication_factor(count),
        _ if setting == MIN_ISR => overrides.with_min_insync_replicas(count),
        _ if setting == UNCLEAN => overrides.with_unclean(Some(UncleanElection::Disabled)),
        _ => return options.values.push((setting.name.to_owned(), value.to_owned())),
    };
}

impl Change {
    /// Edits the files and reads them again. If that does not give the promised answer, the user is asked to set the values.
    fn new(player: &Player<'_>, variants: &Variants, improvement: &Improvement) -> Option<Change> {
        [true, false]
            .into_iter()
            .find_map(|edits_files| Change::prove(player, variants, improvement, edits_files))
    }

    /// The variants have one scenario, but each can have its settings on other lines.
    fn prove(
        player: &Player<'_>,
        variants: &Variants,
        improvement: &Improvement,
        edits_files: bool,
    ) -> Option<Change> {
        let (context, before) = (player.context, &variants.all[0]);
        let Improvement { changes, after } = improvement;
        let (mut edits, mut options, mut by_hand) =
            (Edits::default(), context.options.clone(), Vec::new());
        for (setting, value) in changes {
            let mut given = variants.all.iter().map(|it| &it.application.given);
            let is_of_client = setting.side != Side::Topic;
            if !(edits_files
                && is_of_client
                && given.all(|it| edits.set(context.files, it, setting, value).is_some()))
            {
                choose(&mut options, setting, value);
                by_hand.extend(is_of_client.then_some(*setting));
            }
        }
        let files = context.files.with_texts(&edits.apply(context.files))?;
        let proof =
            player.with(context.with(&files, &options)).variants(&Values::new(&options)).ok()?;
        let is_as_promised = |it: &Variant| {
            harm(it, before) == harm(after, before) && it.simulated == after.simulated
        };
        proof.all.iter().all(is_as_promised).then_some(())?;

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
        let of_topic = changes.iter().filter(|(setting, _)| setting.side == Side::Topic);
        Some(Change {
            diff: edits.write(context.files),
            topic: of_topic.map(|(setting, value)| format!("{}={value}", setting.name)).collect(),
            outcomes: Outcome::ALL.into_iter().zip(proof.verdicts.map(possible)).collect(),
            sentences: wording::change(
                before,
                improvement,
                &proof.verdicts,
                &by_hand,
                context.lang,
            ),
            comparison,
        })
    }
}
