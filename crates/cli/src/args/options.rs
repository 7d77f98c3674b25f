//! What can stand behind a command, whichever it is.

use highwater_answers::Question;
use highwater_figure::Palette;
use highwater_phrase::Lang;
use highwater_protocol::Generation;
use highwater_protocol::lag::Millis;
use highwater_scenario::Overrides;

use super::{AskWish, At, Form, Request, Show, UsageError, Verbosity, Which};

/// Everything that can stand behind a command.
pub(super) struct Options {
    pub(super) sources: Vec<String>,
    pub(super) which: Which,
    pub(super) settings: Overrides,
    pub(super) lang: Lang,
    pub(super) form: Form,
    pub(super) detail: Verbosity,
    pub(super) at: At,
    pub(super) show: Show,
    pub(super) event: Option<u32>,
    pub(super) mark: Option<String>,
    pub(super) scene: Option<u32>,
    pub(super) is_animated: bool,
    pub(super) theme: Palette,
    pub(super) output: Option<String>,
}

impl Options {
    pub(super) fn read(
        arguments: &[String],
        known: &[&str],
        lang: Lang,
    ) -> Result<Options, UsageError> {
        let mut options = Options {
            sources: Vec::new(),
            which: Which::Own,
            settings: Overrides::NONE,
            lang,
            form: Form::Text,
            detail: Verbosity::Narration,
            at: At::End,
            show: Show::Everything,
            event: None,
            mark: None,
            scene: None,
            is_animated: false,
            theme: Palette::Auto,
            output: None,
        };
        let mut arguments = arguments.iter();
        while let Some(argument) = arguments.next() {
            let (name, inline) = match argument.split_once('=') {
                Some((name, value)) if name.starts_with("--") => (name, Some(value.to_owned())),
                _ => (argument.as_str(), None),
            };
            if !name.starts_with('-') {
                options.sources.push(argument.clone());
                continue;
            }
            let setting = Overrides::FLAGS
                .into_iter()
                .find(|flag| *flag == name && known.contains(&"--generation"));
            if !known.contains(&name) && setting.is_none() {
                return Err(UsageError::UnknownOption(name.to_owned()));
            }
            let mut value = |name| {
                inline
                    .clone()
                    .or_else(|| arguments.next().cloned())
                    .ok_or(UsageError::NoValue(name))
            };
            match name {
                _ if let Some(flag) = setting => options
                    .settings
                    .take_flag(flag, &value(flag)?)
                    .map_err(UsageError::BadSetting)?,
                "--json" => options.form = Form::Json,
                "--trace" => options.detail = Verbosity::Trace,
                "--generation" => {
                    options.which = read(value("--generation")?, "--generation", which)?
                }
                "--lang" => options.lang = read(value("--lang")?, "--lang", Lang::by_tag)?,
                "--show" => options.show = read(value("--show")?, "--show", Show::by_name)?,
                "--event" => options.event = Some(read(value("--event")?, "--event", number)?),
                "--scene" => options.scene = Some(read(value("--scene")?, "--scene", number)?),
                "--animated" => options.is_animated = true,
                "--theme" => options.theme = read(value("--theme")?, "--theme", theme)?,
                "-o" => options.output = Some(value("-o")?),
                "--mark" => options.mark = Some(value("--mark")?),
                _ => options.at = read(value("--at")?, "--at", time)?,
            }
        }
        Ok(options)
    }

    pub(super) fn one_source(&self) -> Result<String, UsageError> {
        match self.sources.as_slice() {
            [] => Err(UsageError::NoScenario),
            [source] => Ok(source.clone()),
            [_, extra, ..] => Err(UsageError::TooMany(extra.clone())),
        }
    }

    pub(super) fn ask(&self, source: String, question: Question) -> Result<Request, UsageError> {
        let settings = self.one_run()?;
        Ok(Request::Ask(AskWish { source, settings, at: self.at, lang: self.lang, question }))
    }

    pub(super) fn one_run(&self) -> Result<Overrides, UsageError> {
        match self.which {
            Which::Own => Ok(self.settings),
            Which::One(generation) => {
                Ok(Overrides { generation: Some(generation), ..self.settings })
            }
            Which::All => Err(UsageError::BadValue("--generation", "all".to_owned())),
        }
    }
}

/// Reads an option's value.
fn read<T>(
    value: String,
    option: &'static str,
    reader: impl Fn(&str) -> Option<T>,
) -> Result<T, UsageError> {
    reader(&value).ok_or(UsageError::BadValue(option, value))
}

/// The number of an event, as `run --trace` prints it.
fn theme(text: &str) -> Option<Palette> {
    match text {
        "auto" => Some(Palette::Auto),
        "light" => Some(Palette::Light),
        "dark" => Some(Palette::Dark),
        _ => None,
    }
}

fn number(text: &str) -> Option<u32> {
    text.strip_prefix('#').unwrap_or(text).parse().ok()
}

fn which(name: &str) -> Option<Which> {
    if name == "all" { Some(Which::All) } else { Generation::by_name(name).map(Which::One) }
}

/// `END`, `500ms`, `30s`, `2min`, or a number of ms.
fn time(text: &str) -> Option<At> {
    if text.eq_ignore_ascii_case("end") {
        return Some(At::End);
    }
    let digits = text.trim_end_matches(|c: char| c.is_ascii_alphabetic());
    let unit = match &text[digits.len()..] {
        "" | "ms" => 1,
        "s" => 1_000,
        "min" => 60_000,
        _ => return None,
    };
    digits.parse::<Millis>().ok()?.checked_mul(unit).map(At::Time)
}
