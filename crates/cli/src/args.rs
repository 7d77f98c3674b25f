//! The command line: what is asked for. It opens no file.

mod options;

use std::fmt;

use highwater_answers::Question;
use highwater_answers::question::QuestionError;
use highwater_figure::Palette;
use highwater_phrase::Lang;
use highwater_protocol::Generation;
use highwater_protocol::lag::Millis;
use highwater_scenario::Overrides;

use crate::before::{self, BeforeWish};
use crate::explore::{self, ExploreWish};
use options::Options;

/// What `highwater --help` prints.
pub(crate) const USAGE: &str = "\
highwater: Kafka replication scenarios on the command line

  highwater list [--json]
      the scenarios of the library

  highwater run SLUG|FILE [--generation G] [--lang ko|en] [--json] [--trace]
      plays a scenario; --trace tells every event, --json prints the end state and all events

  highwater sweep SLUG|FILE [--generation G] [--acks A] [--lang ko|en] [--json]
      the outcome at every replication factor up to 5, min.insync.replicas and unclean setting

  highwater check SLUG|FILE… [--generation G|all]
      plays scenarios and says which expectations fail

  highwater describe SLUG|FILE [--at TIME|END] [--generation G] [--show WHAT]
      prints what Kafka's tools and checkpoint files would show at a time such as 500ms or 30s;
      WHAT is one tool's text by itself: topics, topics-with-overrides,
      under-replicated-partitions, under-min-isr-partitions, at-min-isr-partitions,
      unavailable-partitions, elections, reassignments, quorum-status, quorum-replication,
      consumer-groups;
      or files: every file of every broker's log directory that the model knows

  highwater why SLUG|FILE --event N|--mark MARK [--at TIME|END] [--generation G] [--lang ko|en]
      why an event happened (numbers as in `run --trace`), or why what stands at a place is as it
      is: hw-BROKER-PARTITION for a high watermark, leo-… for a log end, epoch-… for a role, isr-…
      for a membership; partitions are counted from 0

  highwater record SLUG|FILE [NAME] [--at TIME|END] [--generation G] [--lang ko|en]
      what became of a batch, or of one record by its place in the picture,
      rec-PARTITION-OFFSET-BROKER; without a name, a table of all batches

  highwater inspect SLUG|FILE [MARK] [--at TIME|END] [--generation G] [--lang ko|en]
      what a broker is and knows beside what is true: broker-BROKER, or cache-BROKER-PARTITION for
      an epoch cache; without a mark, the whole cluster

  highwater danger SLUG|FILE [--at TIME|END] [--generation G] [--lang ko|en]
      what each single fault at that time would lose

  highwater windows SLUG|FILE [--generation G] [--lang ko|en]
      when in the run a single fault would have lost something

  highwater compare SLUG|FILE [COLUMNS] [--at TIME|END] [--generation G] [--lang ko|en]
      the same script under two to four generations, `hw,elr`, or settings with `|` between them,
      `gen=hw|gen=elr&min=2`: what differs at that time, or at their ends

  highwater svg SLUG|FILE --scene N|--animated [--theme auto|light|dark] [--generation G] [--lang ko|en]
      [-o FILE]
      a picture file of a scene, or one that plays all of them by itself: for a README, a slide, a card

  highwater before --describe FILE [--without KIND]… [--generation G] [--json] [--lang ko|en]
      [--fail-on-violation]
      what a topic of a real cluster endures as it stands, which settings are unwise, and what to
      type: --describe takes what `kafka-topics.sh --describe` printed, `kafka-configs.sh --describe`
      or both (- for standard input); --without leaves a kind of event out: clean-restart, crash,
      power-cut, isolation, empty-disk; --fail-on-violation: exit code 1 if a single event does harm

  highwater before --describe FILE --reassign FILE|--set min.insync.replicas=N [--generation G]
      [--json] [--lang ko|en] [--fail-on-violation]
      which single event would lose what while you change it: --reassign takes the file for
      `kafka-reassign-partitions.sh --execute`; --set is played on every topic that is described;
      --fail-on-violation: exit code 1 if the change adds harm or can't be played

  highwater explore [SLUG|FILE] [OPTIONS]
      looks for the least that must go wrong, or says that nothing does within the bounds
      settings (a scenario's, where one is named): --generation G --rf N --min-isr N
        --acks all|1|0 --unclean true|false --records N --preloaded N --fetch-records N
      mutation lab: --without GUARD switches a guard off, in settings where it matters unless
        others are given; --exhibit GUARD takes the same settings with the guard in force
        guards: broker-epoch, min-isr-gate, high-watermark-reached, epoch-start, fetch-fencing,
        divergence-check, unclean-shutdown
      question: --question acked-record-lost|consumed-record-lost|diverged|
        high-watermark-went-back|write-blocked|unrecoverable
      bounds: --faults N --deeds N --limit KIND=N --states N --depth N --memory MIB
        kinds: clean-stop, crash, power-cut, lag, isolation, blackout, reconfiguration,
        reassignment; deeds are an operator's: clean-stop, reassignment, reconfiguration;
        --limit KIND=free: it happens as often as it likes and counts as nothing
        without any of these: 3 deeds and no fault, then 2 faults, then one of each
      the abstract model instead: --reference hw|kip101|kip279|kip320 --claim strong|weak
        --replicas N --log N --records N --epochs N
      output: --json, --scenario (what was found, to be played by `run`), --lang ko|en, --quiet,
        --fail-on-violation (exit code 1 if something was found)

  highwater explore --map [--generation G] [--rf N] [--faults N] [--records N] [--states N] [--json]
      the safety map: for every combination of settings up to N replicas the fewest faults that
      lose an acknowledged record or block writes

  highwater explore --card [--states N] > crates/explorer/src/map/card.txt
      how many brokers may die until writes stop, and until an acknowledged record is lost

  highwater explore --controllers N [--lang ko|en]
      how many of N controllers (up to 5) may fail until nobody can be elected among them

Commands that play a scenario take --rf N --min-isr N --unclean true|false --acks all|1|0 --brokers N.
Generations: hw, kip101, kip279, kip320, strict, elr; without one, the scenario's own.
Exit codes: 0 fine, 1 an expectation failed or a script got stuck, 2 bad input, 3 the output could
not be written.
";

/// How something is printed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Form {
    Text,
    Json,
}

/// How much a run tells.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Verbosity {
    Narration,
    Trace,
}

/// Under which generations scenarios are checked.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Which {
    Own,
    One(Generation),
    All,
}

/// The time at which a cluster is described.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum At {
    End,
    Time(Millis),
}

/// What is shown of a cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Show {
    Everything,
    Topics,
    Overrides,
    UnderReplicated,
    UnderMinIsr,
    AtMinIsr,
    Unavailable,
    Elections,
    Reassignments,
    QuorumStatus,
    ConsumerGroups,
    QuorumReplication,
    Files,
}

impl Show {
    /// Each by the name of the tool's option, where that has one.
    const NAMES: [(&str, Show); 12] = [
        ("topics", Show::Topics),
        ("topics-with-overrides", Show::Overrides),
        ("under-replicated-partitions", Show::UnderReplicated),
        ("under-min-isr-partitions", Show::UnderMinIsr),
        ("at-min-isr-partitions", Show::AtMinIsr),
        ("unavailable-partitions", Show::Unavailable),
        ("elections", Show::Elections),
        ("reassignments", Show::Reassignments),
        ("quorum-status", Show::QuorumStatus),
        ("consumer-groups", Show::ConsumerGroups),
        ("quorum-replication", Show::QuorumReplication),
        ("files", Show::Files),
    ];

    fn by_name(name: &str) -> Option<Show> {
        let found = Show::NAMES.iter().find(|(known, _)| *known == name);
        found.map(|(_, show)| *show)
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct RunWish {
    pub(crate) source: String,
    pub(crate) settings: Overrides,
    pub(crate) lang: Lang,
    pub(crate) form: Form,
    pub(crate) detail: Verbosity,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct CheckWish {
    pub(crate) sources: Vec<String>,
    pub(crate) which: Which,
    pub(crate) settings: Overrides,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct DescribeWish {
    pub(crate) source: String,
    pub(crate) settings: Overrides,
    pub(crate) at: At,
    pub(crate) show: Show,
}

/// A question about a moment of a run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct AskWish {
    pub(crate) source: String,
    pub(crate) settings: Overrides,
    pub(crate) at: At,
    pub(crate) lang: Lang,
    pub(crate) question: Question,
}

/// A picture file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct SvgWish {
    pub(crate) source: String,
    pub(crate) which: Which,
    pub(crate) settings: Overrides,
    pub(crate) lang: Lang,
    pub(crate) theme: Palette,
    /// Counted from 1; `None` for all scenes, playing.
    pub(crate) scene: Option<u32>,
    pub(crate) output: Option<String>,
}

/// What is asked for.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Request {
    Help,
    List(Form),
    Run(RunWish),
    Sweep(RunWish),
    Check(CheckWish),
    Describe(DescribeWish),
    Ask(AskWish),
    Svg(SvgWish),
    Explore(ExploreWish),
    Before(BeforeWish),
}

/// What is wrong with a command line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum UsageError {
    NoCommand,
    UnknownCommand(String),
    UnknownOption(String),
    NoValue(&'static str),
    BadValue(&'static str, String),
    BadSetting(String),
    NoScenario,
    NoQuestion,
    NoScene,
    BadQuestion(QuestionError),
    TooMany(String),
    NoDescription,
    TwoChanges,
}

impl fmt::Display for UsageError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            UsageError::NoCommand => f.write_str("no command is given"),
            UsageError::UnknownCommand(found) => write!(f, "there is no command `{found}`"),
            UsageError::UnknownOption(found) => write!(f, "there is no option `{found}` here"),
            UsageError::NoValue(option) => write!(f, "`{option}` needs a value"),
            UsageError::BadValue(option, found) => write!(f, "`{option}` can't be `{found}`"),
            UsageError::BadSetting(why) => f.write_str(why),
            UsageError::NoScenario => f.write_str("no scenario is given"),
            UsageError::NoQuestion => f.write_str("give either `--event` or `--mark`"),
            UsageError::NoScene => f.write_str("give either `--scene N` or `--animated`"),
            UsageError::BadQuestion(error) => error.fmt(f),
            UsageError::TooMany(found) => {
                write!(f, "one scenario is enough: `{found}` is one too many")
            }
            UsageError::NoDescription => {
                f.write_str("give what `kafka-topics.sh --describe` printed by `--describe FILE`")
            }
            UsageError::TwoChanges => {
                f.write_str("give one of `--reassign`, `--set` and `--without`, or none")
            }
        }
    }
}

/// The language of the environment, English where it says nothing.
pub(crate) fn language_of_environment() -> Lang {
    let set = ["LC_ALL", "LC_MESSAGES", "LANG"]
        .iter()
        .find_map(|name| std::env::var(name).ok().filter(|value| !value.is_empty()));
    if set.is_some_and(|value| value.starts_with("ko")) { Lang::Ko } else { Lang::En }
}

/// Reads a command line without the program's name.
pub(crate) fn parse(arguments: &[String], lang: Lang) -> Result<Request, UsageError> {
    let (command, rest) = arguments.split_first().ok_or(UsageError::NoCommand)?;
    if rest.iter().any(|argument| argument == "--help" || argument == "-h") {
        return Ok(Request::Help);
    }
    match command.as_str() {
        "help" | "--help" | "-h" => Ok(Request::Help),
        "list" => {
            let options = Options::read(rest, &["--json"], lang)?;
            match options.sources.first() {
                Some(extra) => Err(UsageError::UnknownOption(extra.clone())),
                None => Ok(Request::List(options.form)),
            }
        }
        "run" | "sweep" => {
            let request = if command == "run" { Request::Run } else { Request::Sweep };
            let known = ["--generation", "--lang", "--json", "--trace"];
            let options = Options::read(rest, &known, lang)?;
            Ok(request(RunWish {
                source: options.one_source()?,
                settings: options.one_run()?,
                lang: options.lang,
                form: options.form,
                detail: options.detail,
            }))
        }
        "check" => {
            let options = Options::read(rest, &["--generation"], lang)?;
            if options.sources.is_empty() {
                return Err(UsageError::NoScenario);
            }
            Ok(Request::Check(CheckWish {
                sources: options.sources,
                which: options.which,
                settings: options.settings,
            }))
        }
        "describe" => {
            let options = Options::read(rest, &["--generation", "--at", "--show"], lang)?;
            Ok(Request::Describe(DescribeWish {
                source: options.one_source()?,
                settings: options.one_run()?,
                at: options.at,
                show: options.show,
            }))
        }
        "why" => why(rest, lang),
        "record" => record(rest, lang),
        "inspect" => about(rest, lang, "inspect", "cluster"),
        "compare" => about(rest, lang, "compare", ""),
        "danger" => {
            let options = Options::read(rest, &["--generation", "--at", "--lang"], lang)?;
            options.one_source().and_then(|source| options.ask(source, Question::Danger))
        }
        "windows" => {
            let options = Options::read(rest, &["--generation", "--lang"], lang)?;
            options.one_source().and_then(|source| options.ask(source, Question::Windows))
        }
        "svg" => svg(rest, lang),
        "explore" => explore::parse(rest, lang).map(Request::Explore),
        "before" => before::parse(rest, lang).map(Request::Before),
        other => Err(UsageError::UnknownCommand(other.to_owned())),
    }
}

fn svg(rest: &[String], lang: Lang) -> Result<Request, UsageError> {
    let known = ["--scene", "--animated", "--theme", "--generation", "--lang", "-o"];
    let options = Options::read(rest, &known, lang)?;
    if options.scene.is_some() == options.is_animated {
        return Err(UsageError::NoScene);
    }
    Ok(Request::Svg(SvgWish {
        source: options.one_source()?,
        which: options.which,
        settings: options.settings,
        lang: options.lang,
        theme: options.theme,
        scene: options.scene,
        output: options.output,
    }))
}

fn why(rest: &[String], lang: Lang) -> Result<Request, UsageError> {
    let known = ["--generation", "--at", "--lang", "--event", "--mark"];
    let options = Options::read(rest, &known, lang)?;
    let question = match (options.event, options.mark.clone()) {
        (Some(event), None) => Question::WhyEvent(event),
        (None, Some(mark)) => Question::Why(mark),
        _ => return Err(UsageError::NoQuestion),
    };
    options.one_source().and_then(|source| options.ask(source, question))
}

fn record(rest: &[String], lang: Lang) -> Result<Request, UsageError> {
    let options = Options::read(rest, &["--generation", "--at", "--lang"], lang)?;
    let (source, question) = match options.sources.as_slice() {
        [] => return Err(UsageError::NoScenario),
        [source] => (source, Question::Records),
        [source, name] => (source, Question::Record(name.clone())),
        [_, _, extra, ..] => return Err(UsageError::UnknownOption(extra.clone())),
    };
    options.ask(source.clone(), question)
}

/// A question that may say what it is about, behind the scenario.
fn about(rest: &[String], lang: Lang, verb: &str, otherwise: &str) -> Result<Request, UsageError> {
    let options = Options::read(rest, &["--generation", "--at", "--lang"], lang)?;
    let (source, what) = match options.sources.as_slice() {
        [] => return Err(UsageError::NoScenario),
        [source] => (source, otherwise),
        [source, what] => (source, what.as_str()),
        [_, _, extra, ..] => return Err(UsageError::UnknownOption(extra.clone())),
    };
    let question = Question::read(&format!("{verb} {what}")).map_err(UsageError::BadQuestion)?;
    options.ask(source.clone(), question)
}
