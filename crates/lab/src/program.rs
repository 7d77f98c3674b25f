//! The command line's program: makes a room for each cluster, and says what came of it.
#![expect(clippy::print_stdout, reason = "its output is for the person who started it")]

use std::collections::{BTreeSet, VecDeque};
use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Child, ExitCode};
use std::rc::Rc;
use std::thread;
use std::time::{Duration, Instant};

use clap::CommandFactory;
use highwater_args::completion;
use highwater_protocol::KafkaVersion;
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_scenario::settings::Setting;
use highwater_scenario::{conformance, failures, library};

use crate::args::{self, HuntArgs, LabCommand, PlayArgs};
use crate::crowd::{Crowd, UNPLAYABLE};
use crate::diff::{self, trial};
use crate::engine;
use crate::failure::{LabFailure, LabResult};
use crate::files;
use crate::hunt;
use crate::network::{self, Machine};
use crate::plans;
use crate::play::{self, LineEnd, PlayPlan};
use crate::recorder;
use crate::releases::Release;
use crate::resolve::without_roles;
use crate::room;
use crate::source;
use crate::witness::{file_name, with_settings};

/// Does what the command line says.
pub fn run(words: &[String]) -> ExitCode {
    if words.first().is_some_and(|word| word == room::INSIDE) {
        return ExitCode::from(inside(&words[1..]).unwrap_or_else(complain));
    }
    completion::answer_shell(LabCommand::command);
    let outcome = match args::parse(words) {
        Ok(LabCommand::Play(args)) => outside(&args),
        Ok(LabCommand::Hunt(args)) => hunt(args),
        Ok(LabCommand::Diff(args)) => diff::run(&args, &cache(), &recordings()),
        Ok(LabCommand::Completions { shell }) => {
            print!("{}", completion::script("highwater-lab", shell));
            Ok(0)
        }
        Err(message) => {
            let code = if message.use_stderr() { UNPLAYABLE } else { 0 };
            message.print().map(|()| code).map_err(LabFailure::while_to("print the usage"))
        }
    };
    ExitCode::from(outcome.unwrap_or_else(complain))
}

fn complain(failure: LabFailure) -> u8 {
    eprintln!("error: {failure}");
    UNPLAYABLE
}

/// One cluster's work.
#[derive(Clone)]
struct PlayTurn {
    source: String,
    kafka: KafkaVersion,
    release: Release,
    is_second: bool,
    settings: Settings,
}

impl PlayTurn {
    fn name(&self) -> String {
        let source = Path::new(&self.source).file_stem().unwrap_or_default();
        let second = if self.is_second { ".second" } else { "" };
        let source = file_name(&with_settings(&source.to_string_lossy(), &self.settings));
        format!("{source}.{}{second}.{}", self.kafka.name(), self.release.version)
    }
}

/// Outside of the rooms: fetches what is needed, and lets one cluster after the other play.
fn outside(args: &PlayArgs) -> LabResult<u8> {
    room::check_machine()?;
    let turns = turns(args)?;
    fetch(&turns)?;
    let mut turns = VecDeque::from(turns);
    let mut worst = 0;
    let mut crowd = Crowd::new(args.jobs.into());
    while !turns.is_empty() || !crowd.is_empty() {
        while !crowd.is_full()
            && let Some(turn) = turns.pop_front()
        {
            let room = enter(&turn, args)?;
            crowd.join((), room);
        }
        worst = crowd.leave()?.into_iter().map(|(_, code)| code).fold(worst, u8::max);
    }
    Ok(worst)
}

/// Fetches what the clusters will need; in their rooms there is no way out.
fn fetch(turns: &[PlayTurn]) -> LabResult<()> {
    let cache = cache();
    turns.iter().try_for_each(|turn| {
        plans::jars_for(&*load(&turn.source)?, &turn.release, &cache).map(drop)
    })
}

/// Looks for accidents, and has real clusters play them.
fn hunt(args: HuntArgs) -> LabResult<u8> {
    room::check_machine()?;
    let folder = cache().join("hunt");
    let end = Instant::now() + Duration::from_secs(60 * u64::from(args.minutes));
    let mut requests = hunt::requests();
    let mut known = BTreeSet::new();
    let mut crowd = Crowd::new(args.jobs.into());
    let mut table = Vec::new();
    loop {
        let request = if crowd.is_full() || end <= Instant::now() { None } else { requests.next() };
        match request {
            Some(request) => {
                if let Some(find) = hunt::search(&request, &mut known, &folder)? {
                    println!("found    {}", find.told);
                    // With several at a time each tells its end only.
                    let sources = vec![find.file.display().to_string()];
                    let play = PlayArgs { sources, jobs: 2, ..PlayArgs::default() };
                    let turns = turns(&play)?;
                    fetch(&turns)?;
                    for turn in &turns {
                        crowd.join(find.told.clone(), enter(turn, &play)?);
                    }
                }
            }
            None if crowd.is_empty() => break,
            None => {}
        }
        for (told, code) in crowd.leave()? {
            let verdict = match code {
                0 => "confirmed",
                1 => "refuted",
                _ => "can't be played",
            };
            println!("{verdict}: {told}");
            table.push((verdict, told));
        }
    }
    table.sort_unstable();
    println!("\n{} finds, in {}", table.len(), folder.display());
    table.iter().for_each(|(verdict, told)| println!("{verdict:16} {told}"));
    Ok(0)
}

fn enter(turn: &PlayTurn, args: &PlayArgs) -> LabResult<Child> {
    let words = [
        turn.source.clone(),
        turn.kafka.name(),
        turn.release.version.clone(),
        if turn.is_second { "second" } else { "first" }.to_owned(),
        turn.settings.write(),
        // With several at a time only the last line of each is shown.
        if args.all || 1 < args.jobs { "brief" } else { "full" }.to_owned(),
        if args.record { "record" } else { "forget" }.to_owned(),
        if args.stay { "stay" } else { "end" }.to_owned(),
    ];
    let child = room::enter(&words)?;
    if args.stay {
        network::connect_outside(child.id())?;
    }
    Ok(child)
}

fn turns(args: &PlayArgs) -> LabResult<Vec<PlayTurn>> {
    let sources = if args.all {
        library::ENTRIES.iter().map(|entry| entry.slug.to_owned()).collect()
    } else {
        args.sources.clone()
    };
    let settings = args.settings.checked().map_err(LabFailure::new)?;
    let mut turns = Vec::new();
    for source in sources {
        let scenario = load(&source)?;
        turns.extend(versions(args, &scenario)?.into_iter().map(|kafka| {
            let release = args
                .kafka
                .as_deref()
                .filter(|version| kafka.release().is_none() || version.matches('.').count() > 1);
            let release = release.map_or_else(
                || Release::of(kafka),
                |version| Release::numbered_for(version, kafka),
            );
            PlayTurn { source: source.clone(), kafka, release, is_second: args.second, settings }
        }));
    }
    Ok(turns)
}

/// The rules that a scenario is compared with. For a text with a generation, `--kafka` alone chooses only the jars.
fn versions(args: &PlayArgs, scenario: &Scenario) -> LabResult<Vec<KafkaVersion>> {
    if let Some(generations) = args.generation {
        return Ok(generations.to_vec().into_iter().map(KafkaVersion::from).collect());
    }
    if scenario.kafka().release().is_none() && args.metadata.is_none() {
        return Ok(vec![scenario.kafka()]);
    }
    let mut settings = Settings::NONE;
    for (setting, text) in [(Setting::Kafka, &args.kafka), (Setting::Metadata, &args.metadata)] {
        let Some(text) = text else { continue };
        let value = setting
            .row()
            .read_in_link(text)
            .ok_or_else(|| LabFailure::new(format!("Kafka {text} is not modelled")))?;
        settings = settings.with(setting, Some(value));
    }
    settings
        .checked_kafka(scenario)
        .map(|kafka| vec![kafka])
        .map_err(|error| LabFailure::new(error.to_string()))
}

/// Inside of a room: plays one scenario.
fn inside(words: &[String]) -> LabResult<u8> {
    if crate::network::is_target() {
        return crate::play::target::serve(&cache()).map(|()| 0);
    }
    if let [mode, folder] = words
        && mode == trial::TRIAL
    {
        return trial::run_inside(Path::new(folder), &cache()).map(|()| 0);
    }
    let [source, rules, version, side, settings, detail, record, stay] = words else {
        return Err(LabFailure::new("only the lab itself may ask for that"));
    };
    room::furnish()?;
    let kafka = KafkaVersion::by_name(rules)
        .ok_or_else(|| LabFailure::new(format!("`{rules}` is no version")))?;
    let release = Release::numbered_for(version, kafka);
    let is_second = side == "second";
    let settings = Settings::read(settings)
        .map_err(|_| LabFailure::new(format!("`{settings}` are no settings")))?;
    let turn =
        PlayTurn { settings, source: source.clone(), kafka, release: release.clone(), is_second };
    let run = engine::run(&load(source)?, kafka, settings, is_second).map_err(LabFailure::new)?;
    let has_no_totals = run.model().has_sizes() || run.last().metadata_loss().is_some();
    if record == "record" && run.last().traffic().records > 0 && has_no_totals {
        return Err(LabFailure::new("traffic can't be recorded with sizes or lost metadata"));
    }
    let plan = PlayPlan {
        scenario: Rc::new(without_roles(&run)),
        is_second,
        settles: false,
        settings,
        kafka,
        release,
    };
    let mut told = String::new();
    let mut say = |line: &str| {
        told.push_str(line);
        told.push('\n');
        if detail == "full" {
            println!("{line}");
        }
    };
    let cache = cache();
    let played = play::play(&plan, &cache, &mut say);
    let summary = match &played {
        Ok(played) => summary(&played.lines),
        Err(failure) => {
            format!("can't be played: {failure}\n{}", files::last_words(Machine::Clients))
        }
    };
    println!("{}: {summary}", turn.name());
    files::save_output(&cache.join("played").join(turn.name()), &format!("{told}{summary}\n"))
        .map_err(LabFailure::while_to("keep what was said"))?;
    let mut played = played?;
    if record == "record" && played.is_whole() {
        let witness = recorder::witness(&plan, &mut played)?;
        let cases = recordings().join("cases").join(version);
        match Path::new(source).canonicalize() {
            Ok(file) if file.starts_with(cases) => {
                fs::write(file.with_extension("txt"), witness.to_string())
                    .map_err(LabFailure::while_to("save the recording"))?
            }
            _ => recorder::keep(&witness, &recordings())?,
        }
    }
    played.cluster.archive_classes();
    if stay == "stay" {
        network::open_outside()?;
        println!("bootstrap servers: {}\nCtrl-C ends the cluster", played.cluster.addresses());
        loop {
            thread::park();
        }
    }
    let code = |end: &LineEnd| match end {
        LineEnd::Impossible(_) => UNPLAYABLE,
        LineEnd::Differs(_) | LineEnd::Stuck(_) => 1,
        LineEnd::Holds | LineEnd::Fleeting | LineEnd::Hidden => 0,
    };
    Ok(played.lines.iter().map(|(_, end)| code(end)).max().unwrap_or(0))
}

fn summary(lines: &[(u32, LineEnd)]) -> String {
    let count = |wanted: fn(&LineEnd) -> bool| lines.iter().filter(|(_, end)| wanted(end)).count();
    let mut text = format!(
        "{} hold, {} differ, {} too fast to be seen, {} hidden",
        count(|end| *end == LineEnd::Holds),
        count(|end| matches!(end, LineEnd::Differs(_))),
        count(|end| *end == LineEnd::Fleeting),
        count(|end| *end == LineEnd::Hidden),
    );
    let why = match lines.last() {
        Some((line, LineEnd::Stuck(why))) => format!("; stuck at line {line}: {why}"),
        Some((line, LineEnd::Impossible(why))) => format!("; impossible at line {line}: {why}"),
        _ => String::new(),
    };
    text.push_str(&why);
    text
}

fn load(source: &str) -> LabResult<Rc<Scenario>> {
    let known = library::text(source).or_else(|| {
        conformance::text(source).or_else(|| failures::text(source)).map(str::to_owned)
    });
    let text = match known {
        Some(text) => text,
        None => source::read(Path::new(source))?,
    };
    Scenario::parse(&text).map(Rc::new).map_err(|errors| {
        let lines: Vec<String> = errors.iter().map(|error| format!("{source}:{error}")).collect();
        LabFailure::new(lines.join("\n"))
    })
}

/// Where jars are kept: beside everything else that can be made again.
fn cache() -> PathBuf {
    repository().join("target/lab")
}

fn recordings() -> PathBuf {
    repository().join("recordings")
}

fn repository() -> PathBuf {
    let root = here().join("../..");
    root.canonicalize().unwrap_or(root)
}

/// The lab's folder, as cargo names it.
fn here() -> PathBuf {
    env::var_os("CARGO_MANIFEST_DIR").map_or_else(|| PathBuf::from("."), PathBuf::from)
}
