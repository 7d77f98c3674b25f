//! Finds a checkpoint's broker, partition and file name in the commands before it.

use highwater_input::is_prompt;

use crate::paste::blocks::lines::{excerpt, is_name};

pub const EPOCHS: &str = "leader-epoch-checkpoint";
pub const HIGH_WATERMARKS: &str = "replication-offset-checkpoint";
pub const RECOVERY_POINTS: &str = "recovery-point-offset-checkpoint";
pub const LOG_STARTS: &str = "log-start-offset-checkpoint";
pub const CLEANER: &str = "cleaner-offset-checkpoint";

/// Each part is empty where it is unknown.
#[derive(Clone, Default)]
pub struct Source {
    /// The target of `docker exec`, `kubectl exec` or `ssh`, or a heading such as `# broker 1`.
    pub(super) broker: String,
    pub(super) path: String,
    /// The host and the directory in the prompt.
    host: String,
    directory: String,
    input: String,
}

impl Source {
    pub(super) fn of_input(name: &str) -> Source {
        Source { path: name.into(), input: name.into(), ..Source::default() }
    }

    /// Reads `user@host:/directory$`, `[user@host directory]#` and the like.
    pub(super) fn read_prompt(&mut self, line: &str) {
        let prompt = line.split_once(['$', '#', '%', '>']).filter(|_| is_prompt(line));
        let prompt = prompt.and_then(|(prompt, _)| prompt.rsplit('@').next()).unwrap_or("");
        let (host, directory) =
            prompt.trim_matches(['[', ']', ' ']).split_once([':', ' ']).unwrap_or_default();
        self.host = if ["PS", "C"].contains(&host) { String::new() } else { excerpt(host) };
        self.directory = excerpt(directory.rsplit(['/', '\\']).next().unwrap_or(""));
    }

    #[must_use]
    pub fn partition(&self) -> Option<&str> {
        let parent = self.path.rsplit(['/', '\\']).nth(1).filter(|parent| *parent != ".");
        let directory = parent.unwrap_or(&self.directory);
        let (topic, number) = directory.rsplit_once('-')?;
        let is_partition = is_name(topic) && number.parse::<u32>().is_ok() && !is_broker(directory);
        (is_partition && self.path.contains(EPOCHS)).then_some(directory)
    }

    #[must_use]
    pub fn offset_file(&self) -> Option<&str> {
        let names = [HIGH_WATERMARKS, RECOVERY_POINTS, LOG_STARTS, CLEANER];
        names.into_iter().find(|name| self.path.contains(name.trim_end_matches("-checkpoint")))
    }

    /// The names that could tell it from other files, best first.
    #[must_use]
    pub fn labels(&self) -> [&str; 4] {
        let suffixes = [Some(EPOCHS), self.offset_file(), self.partition()].into_iter().flatten();
        let path = suffixes.fold(&*self.path, |path, suffix| {
            path.trim_end_matches(suffix).trim_end_matches(['/', '\\', '-', '.'])
        });
        [&self.broker, &self.host, path, &self.input]
    }
}

/// The broker that a heading or a command names.
pub(super) fn broker(line: &str) -> Option<&str> {
    const WITH_VALUE: [&str; 9] =
        ["-n", "-c", "-u", "-w", "-e", "-p", "-l", "--user", "--namespace"];
    let heading = line.trim_matches(|c: char| !c.is_alphanumeric());
    if is_broker(heading) {
        return Some(heading);
    }
    let mut words =
        line.split_whitespace().skip_while(|word| !["exec", "ssh"].contains(word)).skip(1);
    loop {
        let word = words.next()?;
        if WITH_VALUE.contains(&word) {
            words.next();
        } else if !word.starts_with('-') {
            return word.rsplit('@').next().filter(|name| is_name(name));
        }
    }
}

/// `kafka-1` and `broker 2`, but not `orders-0`.
fn is_broker(name: &str) -> bool {
    let stem = name.trim_end_matches(|c: char| c.is_ascii_digit());
    let is_stem = |word: &&str| stem.trim_end_matches(['-', '_', ' ']).eq_ignore_ascii_case(word);
    (1..=10).contains(&(name.len() - stem.len()))
        && ["kafka", "broker", "kafka-broker", "node", "server", "브로커"].iter().any(is_stem)
}

/// The files that a command or the `==> name <==` of `head` names.
pub(super) fn paths(line: &str) -> Vec<&str> {
    const PATH_MAX: usize = 1_024;
    let is_checkpoint = |word: &&str| word.contains(EPOCHS) || word.contains("-offset-checkpoint");
    let mut paths = match line.strip_prefix("==> ").and_then(|rest| rest.strip_suffix(" <==")) {
        Some(path) => vec![path],
        None => line.split([' ', '\t', '"', '\'', ';', '`']).filter(is_checkpoint).collect(),
    };
    paths.retain(|path| path.len() <= PATH_MAX);
    paths
}
