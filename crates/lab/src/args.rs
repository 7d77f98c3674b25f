//! What the command line asks for.

use highwater_protocol::Generation;
use highwater_scenario::Overrides;

/// What `cargo xtask lab help` prints.
pub(crate) const USAGE: &str = "\
usage: cargo xtask lab play SCENARIO… [options]    plays scenarios on real Kafka clusters of this machine
       cargo xtask lab hunt [options]              looks for accidents of the newest Kafka, and plays each it finds

  SCENARIO              a name of the library or a file; --all is the whole library
  --generation G        hw, kip101, kip279, kip320, strict or elr; or `all`; else the scenario's own
  --kafka VERSION       another release than the one that stands for the generation
  --second              under the second of the two settings that a scenario compares
  --rf N  --min-isr N  --unclean true|false  --acks all|1|0  --brokers N
                        settings in place of the scenario's own
  --record              keeps what the cluster did in recordings/
  --stay                leaves the cluster up when the script is over, for clients of your own, until Ctrl-C
  --jobs N              so many clusters at a time (1)
  --minutes N           how long the hunt begins new searches (30)

It needs Linux, root, Java 17 with its compiler, Maven and iproute2, and nothing else of this project does. A cluster ends with
the command, however that ends.
Exit codes: 0 all is as the scenarios say, 1 something differs, 2 it can't be played.";

/// What is asked for.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum LabWish {
    /// The usage.
    Help,
    /// To play.
    Play(PlayWish),
    /// To look for accidents.
    Hunt(HuntWish),
}

/// How long and how much at a time.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct HuntWish {
    pub(crate) minutes: u64,
    pub(crate) jobs: usize,
}

/// What is to be played, and how.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct PlayWish {
    /// ClusterNames or files.
    pub(crate) sources: Vec<String>,
    /// The whole library.
    pub(crate) all: bool,
    pub(crate) generations: GenerationWish,
    /// Kafka's version.
    pub(crate) kafka: Option<String>,
    /// The second of the settings that a scenario compares.
    pub(crate) second: bool,
    pub(crate) settings: Overrides,
    pub(crate) record: bool,
    pub(crate) stay: bool,
    pub(crate) jobs: usize,
}

/// Under which rules a scenario is played.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) enum GenerationWish {
    /// Its own.
    #[default]
    Own,
    /// This one.
    One(Generation),
    /// Every one.
    All,
}

/// Reads the words behind `lab`.
pub(crate) fn parse(words: &[String]) -> Result<LabWish, String> {
    match words.first().map(String::as_str) {
        Some("play") => play(&words[1..]).map(LabWish::Play),
        Some("hunt") => hunt(&words[1..]).map(LabWish::Hunt),
        Some("help" | "--help" | "-h") => Ok(LabWish::Help),
        Some(other) => Err(format!("`{other}`: the lab can `play` and `hunt`")),
        None => Err("what shall the lab do?".to_owned()),
    }
}

fn play(words: &[String]) -> Result<PlayWish, String> {
    let mut wish = PlayWish { jobs: 1, ..PlayWish::default() };
    let mut words = words.iter();
    while let Some(word) = words.next() {
        let mut value = || words.next().ok_or_else(|| format!("`{word}` needs a value"));
        match word.as_str() {
            "--all" => wish.all = true,
            "--second" => wish.second = true,
            "--record" => wish.record = true,
            "--stay" => wish.stay = true,
            "--kafka" => wish.kafka = Some(version(value()?)?),
            "--generation" => wish.generations = generation(value()?)?,
            "--jobs" => wish.jobs = jobs(value()?)?,
            flag if Overrides::FLAGS.contains(&flag) => wish.settings.take_flag(flag, value()?)?,
            option if option.starts_with("--") => {
                return Err(format!("there is no option `{option}`"));
            }
            source => wish.sources.push(source.to_owned()),
        }
    }
    if wish.all != wish.sources.is_empty() {
        return Err("either name scenarios, or play `--all`".to_owned());
    }
    if wish.stay && (wish.all || 1 < wish.sources.len() || wish.generations == GenerationWish::All)
    {
        return Err("`--stay` is for one scenario under one generation".to_owned());
    }
    Ok(wish)
}

fn hunt(words: &[String]) -> Result<HuntWish, String> {
    let mut wish = HuntWish { minutes: 30, jobs: 1 };
    let mut words = words.iter();
    while let Some(word) = words.next() {
        let value = words.next().ok_or_else(|| format!("`{word}` needs a value"))?;
        match word.as_str() {
            "--jobs" => wish.jobs = jobs(value)?,
            "--minutes" => {
                wish.minutes =
                    value.parse().map_err(|_| format!("`{value}` is no number of minutes"))?;
            }
            other => return Err(format!("`{other}`: the hunt takes `--minutes` and `--jobs`")),
        }
    }
    Ok(wish)
}

fn generation(word: &str) -> Result<GenerationWish, String> {
    if word == "all" {
        return Ok(GenerationWish::All);
    }
    let names = || Generation::ALL.map(Generation::name).join(", ");
    let found = Generation::by_name(word).map(GenerationWish::One);
    found.ok_or_else(|| format!("`{word}` is no generation; there are {} and all", names()))
}

fn version(word: &str) -> Result<String, String> {
    let is_version = word.contains('.') && word.split('.').all(|part| part.parse::<u32>().is_ok());
    if is_version {
        Ok(word.to_owned())
    } else {
        Err(format!("`{word}` is no version such as 4.4.0"))
    }
}

fn jobs(word: &str) -> Result<usize, String> {
    let found = word.parse().ok().filter(|jobs| (1..=8).contains(jobs));
    found.ok_or_else(|| format!("`{word}`: 1 to 8 clusters at a time"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(line: &str) -> Result<LabWish, String> {
        parse(&line.split_whitespace().map(str::to_owned).collect::<Vec<_>>())
    }

    #[test]
    fn options_may_stand_anywhere() {
        let Ok(LabWish::Play(wish)) = read("play --generation elr m.hw --kafka 4.1.0 --record")
        else {
            panic!("it is a command line");
        };
        assert_eq!(wish.generations, GenerationWish::One(Generation::Elr));
        assert_eq!((wish.sources, wish.kafka), (vec!["m.hw".to_owned()], Some("4.1.0".to_owned())));
    }

    #[test]
    fn what_makes_no_sense_is_said() {
        for (line, said) in [
            ("", "what shall the lab do?"),
            ("pray", "`pray`: the lab can `play` and `hunt`"),
            ("play", "either name scenarios, or play `--all`"),
            ("play a --all", "either name scenarios, or play `--all`"),
            ("play a --kafka four", "`four` is no version such as 4.4.0"),
            ("play a --kafka", "`--kafka` needs a value"),
            ("hunt --minutes x", "`x` is no number of minutes"),
            ("play a --jobs 0", "`0`: 1 to 8 clusters at a time"),
            ("play a b --stay", "`--stay` is for one scenario under one generation"),
        ] {
            assert_eq!(read(line), Err(said.to_owned()), "{line}");
        }
    }
}
