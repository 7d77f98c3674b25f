//! `lab diff`: plays random scenarios in the engine and on real clusters, and shrinks those that differ.
#![expect(clippy::print_stdout, reason = "it reports progress on the command line")]

mod case;
mod facts;
mod generate;
mod predict;
mod shrink;
#[cfg(test)]
mod tests;
pub(crate) mod trial;

use std::path::Path;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc;
use std::time::{Duration, Instant};
use std::{fs, thread};

use highwater_scenario::model::Scenario;

use self::case::Case;
use self::predict::{FullCheck, Prediction};
use self::trial::Verdict;
use crate::args::DiffArgs;
use crate::crowd::UNPLAYABLE;
use crate::failure::{LabFailure, LabResult};
use crate::releases::Release;
use crate::{jars, plans, room, source};

/// Compares scenarios until the time is up, and returns the exit code.
pub(crate) fn run(args: &DiffArgs, cache: &Path, recordings: &Path) -> LabResult<u8> {
    let files = args.files.iter().map(|file| read(file)).collect::<LabResult<Vec<_>>>()?;
    room::check_machine()?;
    if files.is_empty() && !args.mirror {
        for kafka in generate::versions() {
            jars::prepare(&Release::of(kafka), cache)?;
        }
    }
    for case in
        files.iter().cloned().chain(args.mirror.then(|| generate::pair::generate(args.seed)))
    {
        let Prediction { scenario, .. } =
            Prediction::of_valid_steps(case).map_err(|it| LabFailure::new(it.reason))?;
        plans::jars_for(&scenario, &Release::of(scenario.kafka()), cache)?;
    }
    let end = Instant::now() + Duration::from_secs(60 * u64::from(args.minutes));
    let started = AtomicUsize::new(0);
    let generate = if args.mirror { generate::pair::generate } else { generate::generate };
    let next = || {
        let index = started.fetch_add(1, Ordering::Relaxed);
        if !files.is_empty() {
            return files.get(index).cloned();
        }
        (Instant::now() < end && args.count.is_none_or(|count| index < count))
            .then(|| generate(args.seed.wrapping_add(index as u64)))
    };
    let (sender, results) = mpsc::channel();
    thread::scope(|scope| {
        for _ in 0..args.jobs {
            scope.spawn(|| {
                while let Some(case) = next() {
                    let result = check(case, args, &cache.join("diff"), recordings);
                    let failed = result.is_err();
                    if sender.send(result).is_err() || failed {
                        break;
                    }
                }
            });
        }
    });
    let (mut agreed, mut differed, mut other) = (0, 0, 0);
    for verdict in results.try_iter() {
        match verdict? {
            Verdict::Agreed => agreed += 1,
            Verdict::Differed(_) => differed += 1,
            Verdict::NotComparable(_) => other += 1,
        }
    }
    println!("\n{agreed} agreed, {differed} differed, {other} not comparable");
    Ok(if agreed + differed == 0 { UNPLAYABLE } else { u8::from(differed > 0) })
}

/// Reads a saved case, all of whose steps must be valid.
fn read(file: &Path) -> LabResult<Case> {
    let name = file.display();
    let text = source::read(file)?;
    Scenario::parse(&text).map_err(|errors| LabFailure::new(format!("{name}:{}", errors[0])))?;
    let case = Case::read(&text);
    Prediction::of(&case).map(|_| case).map_err(|rejected| {
        LabFailure::new(format!("{name}: paragraph {}: {}", rejected.step + 1, rejected.reason))
    })
}

/// Compares one case, prints the result and saves its files.
fn check(case: Case, args: &DiffArgs, output: &Path, recordings: &Path) -> LabResult<Verdict> {
    let predict = |case| Prediction::of_valid_steps(case).map_err(|it| LabFailure::new(it.reason));
    let prediction = predict(case)?;
    let (name, kafka) = (prediction.scenario.slug(), prediction.scenario.kafka());
    let title = format!("{name} ({})", kafka.name());
    let folder = |run: u32| output.join(name).join(run.to_string());
    let mut runs = 0;
    let mut run = |prediction: &Prediction| {
        runs += 1;
        trial::run(prediction, &folder(runs))
    };
    let verdict = confirm(&prediction, &mut run);
    match &verdict {
        Verdict::Agreed => {
            println!("{title}: agreed in {} steps", prediction.case.steps.len() - 1);
            if args.record {
                let cases = recordings.join("cases").join(Release::of(kafka).version);
                let script = prediction.script(FullCheck::LastStep);
                let recording = folder(1).join(trial::RECORDING);
                fs::create_dir_all(&cases)
                    .and_then(|()| fs::write(cases.join(format!("{name}.hw")), script))
                    .and_then(|()| fs::copy(recording, cases.join(format!("{name}.txt"))))
                    .map_err(LabFailure::while_to("save the recording"))?;
            }
        }
        Verdict::NotComparable(reason) => println!("{title}: not comparable: {reason}"),
        Verdict::Differed(first) => {
            println!("{title}: DIFFERED after step {}: {}", first.step, first.description);
            let mut description = first.description.clone();
            let case = prediction.case.through(first.step);
            let small = shrink::shrink(case, args.shrink_runs, |candidate| match run(candidate) {
                Verdict::Differed(found) if found.kind == first.kind => {
                    description = found.description;
                    Some(found.step)
                }
                _ => None,
            });
            let file = output.join(format!("{name}.hw"));
            println!("{title}: {} steps saved in {}", small.steps.len() - 1, file.display());
            let script = predict(small)?.script(FullCheck::LastStep);
            fs::write(file, format!("{script}# Differs: {}\n", description.replace('\n', "\n# ")))
                .map_err(LabFailure::while_to("save the scenario"))?;
        }
    }
    Ok(verdict)
}

/// Runs a case, and again up to the step that differed. Two clusters that disagree with each other are not comparable.
fn confirm(prediction: &Prediction, mut run: impl FnMut(&Prediction) -> Verdict) -> Verdict {
    let first = run(prediction);
    let Verdict::Differed(difference) = &first else { return first };
    match Prediction::of(&prediction.case.through(difference.step)).map(|again| run(&again)) {
        Ok(Verdict::Agreed) => Verdict::NotComparable(format!(
            "only one of two runs differed after step {}: {}",
            difference.step, difference.description
        )),
        _ => first,
    }
}
