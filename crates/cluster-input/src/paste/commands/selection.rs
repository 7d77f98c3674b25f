//! Recognizes the commands that print only some topics, or only some lines of a description.

use super::programs::is_tool;
use super::shell::{Program, has, program_name, programs, without_prompt};
use crate::paste::blocks::Quote;

/// The options of `kafka-topics.sh` that leave out topics or partitions.
const OPTIONS: &str = "--at-min-isr-partitions --exclude-internal --topic --topic-id --topics-with-overrides \
    --unavailable-partitions --under-min-isr-partitions --under-replicated-partitions";
/// Programs that select the lines of a file.
const FILTERS: &str = "Select-String ag awk egrep fgrep findstr grep head rg sed tail zgrep";
/// Programs that pass on every line. Any other program in a pipe may drop some.
const COPIES: &str = "Out-File Out-Host Tee-Object cat column expand less more sort tee tr";

fn describes_topics(word: &str) -> bool {
    has("kafka-topics kafkacat kcat", program_name(word.split(':').next().unwrap_or(word)))
}

fn keeps_every_line(words: &[String]) -> bool {
    let mut arguments = words[1..].iter().filter(|word| !word.starts_with('-'));
    match program_name(&words[0]) {
        "jq" => arguments.all(|filter| filter == "."),
        "sed" => !words.contains(&"-n".to_owned()) && arguments.all(|it| it.starts_with("s/")),
        name => has(COPIES, name),
    }
}

fn selects(programs: &[Program]) -> bool {
    let words = || programs.iter().flat_map(|program| &program.words).map(String::as_str);
    let is_other_source =
        |word: &str| is_tool(word) || has("journalctl logs stern", word) || word.ends_with(".log");
    if !words().any(describes_topics) && words().any(is_other_source)
        || words().any(|word| has("--alter --create --delete", word))
    {
        return false;
    }
    let mut of_kcat = words().skip_while(|word| !word.contains("cat") || !describes_topics(word));
    words().any(|word| has(OPTIONS, word.split('=').next().unwrap_or(word)))
        || of_kcat.any(|word| word.starts_with("-t") || word == "-Lt")
        || programs.iter().any(|Program { words, is_piped, .. }| {
            (*is_piped || has(FILTERS, program_name(&words[0]))) && !keeps_every_line(words)
        })
}

/// For each command, the one that has selected what it prints. A selection that went into a file counts until the topics are
/// described again.
pub(super) fn of_outputs(commands: &[(usize, String)]) -> Vec<Option<Quote>> {
    let mut in_file = None;
    let selection = |(line, text): &(usize, String)| {
        let command = without_prompt(text);
        let mut all = programs(command);
        // The command of `ssh` or `bash -c` is in quotes.
        let words = all.iter().flat_map(|program| &program.words);
        let inner =
            words.filter(|word| word.contains(' ') && word.split(' ').any(describes_topics));
        let inner = Vec::from_iter(inner.flat_map(|word| programs(word)));
        all.extend(inner);
        let own = selects(&all).then(|| Quote::new(*line, text));
        if all.iter().flat_map(|program| &program.words).any(|word| describes_topics(word)) {
            let is_saved = all.iter().any(|program| program.is_redirected);
            in_file = own.clone().filter(|_| is_saved);
        }
        own.or_else(|| in_file.clone())
    };
    commands.iter().map(selection).collect()
}
