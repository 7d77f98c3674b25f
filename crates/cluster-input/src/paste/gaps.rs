//! Recognizes the lines that show that output is missing: a tool failed, or somebody left lines out.

use highwater_input::{is_log, is_prompt};

use super::status_lines::is_pod;

/// Whether a line reports that a tool failed or was killed.
pub(super) fn is_failure(line: &str) -> bool {
    const STARTS: [&str; 5] = ["^C", "Error", "error:", "Exception in", "% ERROR"];
    !line.starts_with("Error: JMX") && STARTS.iter().any(|start| line.starts_with(start))
        || line.contains("ERROR") && line.contains("Exception")
        || !is_log(line) && (is_exception(line) || is_abnormal_exit(line) && !is_pod(line))
}

/// `org.apache.kafka.common.errors.TimeoutException: …`, with or without its package.
pub(super) fn is_exception(line: &str) -> bool {
    let is_class = |(index, word): (usize, &str)| {
        let name = word.trim_end_matches([':', ';']);
        (name.ends_with("Exception") || name.ends_with("Error"))
            && (index == 0 || name.contains('.'))
            && name.chars().all(|c| c.is_ascii_alphanumeric() || ".$_".contains(c))
    };
    !is_prompt(line) && line.split_whitespace().enumerate().any(is_class)
}

/// Whether a line is the first of a stack trace, or of one of its causes.
pub(super) fn begins_with_exception(line: &str) -> bool {
    let class = line.trim_start_matches("Caused by: ").trim_start_matches("Suppressed: ");
    let class = class.split(' ').next().unwrap_or_default();
    class.contains(['.', ':']) && is_exception(class)
}

/// Log4j 2 and Logback add the jar in brackets.
pub(super) fn is_stack_frame(line: &str) -> bool {
    line.starts_with("at ") && line.contains('(') && line.ends_with([')', ']'])
}

/// `... 12 more`
pub(super) fn is_elided_frames(line: &str) -> bool {
    line.starts_with("... ") && (line.ends_with(" more") || line.ends_with(" frames omitted"))
}

/// What shells, `kubectl`, Docker, systemd, `ssh` and the JVM print when a command does not finish.
fn is_abnormal_exit(line: &str) -> bool {
    const SIGNALS: [&str; 5] = ["Killed", "Terminated", "Aborted", "Hangup", "OOMKilled"];
    const TRANSLATED: [&str; 7] =
        ["죽었음", "종료됨", "強制終了", "已杀死", "已终止", "Getötet", "Processus arrêté"];
    const PHRASES: [&str; 15] = [
        "code=killed",
        "code=dumped",
        "crashloopbackoff",
        ": killed",
        ": terminated",
        "command terminated",
        "segmentation fault",
        "broken pipe",
        "closed by remote host",
        "connection reset by",
        "timed out",
        "unable to connect",
        "non-zero return code",
        "insufficient memory for the java",
        "fatal error has been detected",
    ];
    const CODES: [&str; 4] = ["exit code", "exit status", "exited with code", "exited with status"];
    let lower = line.to_lowercase();
    let has_code = |phrase: &&str| {
        let code = lower.split_once(phrase).map(|(_, rest)| rest.trim_start_matches([':', ' ']));
        code.is_some_and(|code| code.starts_with(|c: char| matches!(c, '1'..='9')))
    };
    !is_prompt(line) && line.split_whitespace().any(|word| SIGNALS.contains(&word))
        || lower == "killed"
        || TRANSLATED.contains(&line)
        || PHRASES.iter().any(|phrase| lower.contains(phrase))
        || CODES.iter().any(has_code)
}

/// Whether a line with a command is the shell's report that it did not finish: `zsh: killed …`, `[1]+ Exit 1 …` or
/// `check.sh: line 3: …`.
pub(super) fn is_failed_job(line: &str) -> bool {
    let mut words = line.split_whitespace();
    let first = words.next().unwrap_or_default();
    let job =
        first.strip_prefix('[').and_then(|it| it.trim_end_matches(['+', '-']).strip_suffix(']'));
    let is_report = first.ends_with("sh:")
        || line.contains(": line ")
        || job.is_some_and(|number| number.parse::<u32>().is_ok());
    is_report && !is_prompt(line) && !words.take(3).any(|word| word.eq_ignore_ascii_case("done"))
}

/// Whether a line heads another tool's table of partitions, whose rows are not read.
pub(super) fn is_table_heading(line: &str) -> bool {
    let is_column = |word: &str, name: &&str| {
        word.eq_ignore_ascii_case(name)
            && (line.contains('|') || word.starts_with(char::is_uppercase))
    };
    let has = |names: &[&str]| {
        line.split([' ', '\t', '|']).any(|word| names.iter().any(|name| is_column(word, name)))
    };
    has(&["partition"])
        && has(&["leader", "replicas", "isr"])
        && !line.contains(|c: char| c.is_ascii_digit())
}

/// Whether a line stands for lines that were left out.
pub(super) fn is_omission(line: &str) -> bool {
    const STARTS: [&str; 7] = ["...", "…", "⋮", "⋯", "··", "。。", ". . ."];
    const WORDS: [&str; 8] =
        ["truncated", "omitted", "snip", "snipped", "elided", "abridged", "trimmed", "etc"];
    const PHRASES: [&str; 10] = [
        "show more",
        "--more",
        "and so on",
        "cut off",
        "not shown",
        "more lines",
        "more topics",
        "more partitions",
        "lines skipped",
        "lines hidden",
    ];
    let lower = line.to_lowercase();
    // Brokers log that they have truncated a partition.
    if is_log(line) && !lower.contains("output") {
        return false;
    }
    let bare = line.trim_start_matches(|c| "([{<（【#/*-~= ".contains(c));
    let mut words = lower.split_whitespace().map(|word| word.trim_matches(is_punctuation));
    STARTS.iter().any(|start| bare.starts_with(start))
        || words.any(|word| WORDS.contains(&word))
        || PHRASES.iter().any(|phrase| lower.contains(phrase))
        || has_cjk_omission(line)
}

/// `/` is none, so that `/etc` is not `etc`.
fn is_punctuation(c: char) -> bool {
    !c.is_alphanumeric() && c != '/'
}

fn has_cjk_omission(line: &str) -> bool {
    const WORDS: [&str; 17] = [
        "뺐습니다",
        "일부만",
        "생략",
        "중략",
        "후략",
        "하략",
        "잘림",
        "이하 동일",
        "省略",
        "中略",
        "後略",
        "后略",
        "下略",
        "(略)",
        "（略）",
        "截断",
        "截斷",
    ];
    !line.is_ascii() && WORDS.iter().any(|word| line.contains(word))
}

/// Whether such a mark follows the data on a line.
pub(super) fn ends_with_gap(line: &str) -> bool {
    let remark = || line.ends_with([')', ']', '>']).then(|| line.rfind(['(', '[', '<'])).flatten();
    ["...", "…", " Killed", " Terminated"].iter().any(|end| line.ends_with(end))
        || remark().is_some_and(|start| is_omission(&line[start..]))
        || line.ends_with(|c: char| c.is_ascii_digit()) && line.contains("exit code")
        || has_cjk_omission(line)
}
