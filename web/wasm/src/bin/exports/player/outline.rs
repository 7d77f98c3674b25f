//! The texts and controls of a figure.

use highwater_assessment::assessment::ResultLine;
use highwater_assessment::comparison::Comparison;
use highwater_figure::{Figure, in_sentences, offered_values};
use highwater_messages::playground::Text;
use highwater_messages::{Label, Lang, assessment, decisions, figure, moments};
use highwater_scenario::settings::{Kind, Setting};
use highwater_storyboard::label::Severity;
use serde::Serialize;

use super::Player;

/// The selected side of a figure, without its pictures.
#[derive(Serialize)]
pub(super) struct Outline<'a> {
    title: &'a str,
    sides: Vec<String>,
    side: usize,
    scenes: Vec<Scene>,
    /// The scene on which the figure opens.
    opening: usize,
    /// What the first scene says, for a reader who has not seen it.
    start: String,
    /// The attribute that names one of these scenes.
    counter: &'static str,
    /// The settings that differ from the scenario's, as in a link.
    settings: String,
    /// Those of the run that is shown beside it.
    before: Option<String>,
    controls: Vec<ControlValue>,
    result: Option<ResultScene>,
}

/// A slider or a row of buttons, with its name and value as in a link.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct ControlValue {
    name: &'static str,
    /// The values that are played. A script can have several.
    values: Vec<String>,
    label: &'static str,
    /// Its values from left to right.
    positions: Vec<String>,
    /// The text of a button for each value. A number has none, and gets a slider.
    buttons: Option<Vec<String>>,
    /// Whether it changes the setting of the switch, which is then left out.
    replaces_switch: bool,
}

#[derive(Serialize)]
struct Scene {
    /// "Scene 2 of 7".
    label: String,
    /// The caption's first sentence.
    lead: String,
    /// The rest of the caption.
    rest: String,
    /// The position in the run.
    position: usize,
    /// The number of animation steps that lead to the scene.
    steps: usize,
    /// Whether an acknowledged record is lost in those steps.
    lost: bool,
    /// An error in the script, or what went differently from it.
    warning: Option<String>,
}

/// The result of one run or two, and the scene whose caption it is.
#[derive(Serialize)]
struct ResultScene {
    scene: usize,
    lines: [TonedLine; 2],
    cause: Option<Cause>,
    example: Option<ExampleLink>,
}

#[derive(Serialize)]
struct Cause {
    sentence: String,
    /// The labels of the buttons that show the cause and close it.
    open: &'static str,
    close: String,
}

/// A failure in the playground that shows the risk of a weaker setting.
#[derive(Serialize)]
struct ExampleLink {
    label: String,
    fragment: String,
}

#[derive(Serialize)]
struct TonedLine {
    tone: &'static str,
    lead: String,
    text: String,
}

impl Outline<'_> {
    pub(super) fn of(player: &Player) -> Outline<'_> {
        let Player { figure, controls, lang } = player;
        let values = figure.control_values();
        Outline {
            title: figure.title(*lang),
            sides: if figure.contrast_is_among(controls) { Vec::new() } else { figure.sides() },
            side: figure.side(),
            scenes: (0..player.run().scenes().len())
                .map(|index| Scene::of(player, index))
                .collect(),
            opening: player.run().opening_scene(),
            start: moments::at_start(*lang, in_sentences(&player.run().text(0, *lang)).0),
            counter: if figure.has_moments() { "moment" } else { "scene" },
            settings: figure.current_settings().write(),
            before: figure.comparison().map(|it| it.written_before().write()),
            controls: values
                .iter()
                .filter(|(it, _)| controls.contains(it))
                .map(|value| ControlValue::of(figure, value, *lang))
                .collect(),
            result: figure.result().map(|(scene, result)| ResultScene {
                scene,
                lines: result.lines(*lang).map(TonedLine::of),
                cause: (result.before().is_some() || result.needs_cause()).then(|| Cause {
                    sentence: result.cause_sentence(&player.locale()),
                    open: Label::AskWhy.text(*lang),
                    close: decisions::back(*lang),
                }),
                example: result.comparison().and_then(Comparison::example).map(|example| {
                    ExampleLink {
                        label: assessment::see_example(*lang),
                        fragment: example.link().write(),
                    }
                }),
            }),
        }
    }
}

impl ControlValue {
    fn of(figure: &Figure, (setting, value): (Setting, u32), lang: Lang) -> ControlValue {
        let row = setting.row();
        let write = |values: Vec<u32>| {
            Vec::from_iter(values.into_iter().map(|value| row.write_in_link(value)))
        };
        let positions = write(offered_values(figure.model(), setting, value));
        let buttons = match row.kind {
            Kind::Boolean => {
                Some([Text::Off, Text::On].map(|text| text.text(lang).to_owned()).into())
            }
            Kind::Words(_) => Some(positions.clone()),
            _ => None,
        };
        ControlValue {
            name: setting.key(),
            label: match (setting, lang) {
                (Setting::UncleanElection, Lang::Ko) => Text::Unclean.text(lang),
                _ => row.control.unwrap_or(row.name),
            },
            values: write(figure.played_values(setting)),
            positions,
            buttons,
            replaces_switch: figure.contrast_is_among(&[setting]),
        }
    }
}

impl Scene {
    fn of(player: &Player, index: usize) -> Scene {
        let (run, lang) = (player.run(), player.lang);
        // There is room for the caption of one run.
        let of_now = player
            .figure
            .comparison()
            .filter(|it| it.result_scene != index)
            .and_then(|it| it.paragraphs(index, lang).pop());
        let caption = of_now.unwrap_or_else(|| run.text(index, lang));
        let (lead, rest) = in_sentences(&caption);
        Scene {
            label: figure::scene(lang, index as u32 + 1, run.scenes().len() as u32),
            lead: lead.to_owned(),
            rest: rest.to_owned(),
            position: run.scenes()[index].position,
            steps: player.figure.beat_count(index),
            lost: run.scenes()[index].is_loss,
            warning: player.figure.warning(index, lang),
        }
    }
}

impl TonedLine {
    fn of(ResultLine { severity, lead, text }: ResultLine) -> TonedLine {
        let tone = match severity {
            Severity::Good => "right",
            Severity::Outage | Severity::LongOutage => "outage",
            Severity::Loss => "wrong",
            Severity::Unknown => "",
        };
        TonedLine { tone, lead, text }
    }
}
