//! Fits the verdict, the checks and the next action on one screen.

use anstyle::{AnsiColor, Style};
use highwater_cluster_check::cluster::{Check, CheckStatus, Report};
use highwater_messages::{Lang, checks as text};
use textwrap::{Options, WordSeparator, WordSplitter};
use unicode_width::UnicodeWidthStr;

use crate::outcome::CommandResult;
use crate::wrap::wrap;

/// A terminal of 24 rows also shows the command line and the next prompt.
const ROWS: usize = 22;

/// Sentences of which as many are shown as there is room for.
#[derive(Default)]
struct Paragraph {
    is_spaced: bool,
    /// What stands in front of the first line. The other lines are indented as far.
    label: String,
    sentences: Vec<String>,
    /// The style of the label, or without one of the sentences.
    style: Style,
    /// Whether the text and the command are shown whole, even if the screen has too few rows.
    is_whole: bool,
    /// The most rows in each round of sharing out the screen.
    rows_by_round: [usize; 3],
    command: Option<String>,
    /// The round from which the command is shown if it fits.
    command_round: usize,
}

impl Paragraph {
    fn wrapped(&self, count: usize, width: usize) -> Vec<String> {
        let options = Options::new(width - self.label.width())
            .word_separator(WordSeparator::AsciiSpace)
            .word_splitter(WordSplitter::NoHyphenation);
        textwrap::wrap(&self.sentences[..count].join(" "), options)
            .into_iter()
            .map(String::from)
            .collect()
    }

    /// The most sentences that fit, or else the beginning of the first.
    fn lines(&self, rows: usize, width: usize) -> Vec<String> {
        if self.sentences.is_empty() {
            return Vec::new();
        }
        let fitting = (1..=self.sentences.len())
            .map(|count| self.wrapped(count, width))
            .take_while(|lines| lines.len() <= rows);
        fitting.last().unwrap_or_else(|| {
            let mut lines = self.wrapped(1, width - 1);
            lines.truncate(rows);
            lines[rows - 1].push('…');
            lines
        })
    }

    fn command_lines(&self, width: usize) -> Vec<String> {
        let indent = " ".repeat(self.label.width());
        let wrapped = |command| {
            let text = wrap(&format!("{indent}  {command}"), width);
            let text = text.replacen(&format!("{indent}  "), &format!("{indent}$ "), 1);
            Vec::from_iter(text.lines().map(String::from))
        };
        self.command.iter().flat_map(|commands| commands.lines()).flat_map(wrapped).collect()
    }
}

fn style_of(status: CheckStatus) -> Style {
    match status {
        CheckStatus::Passed => AnsiColor::Green.on_default().bold(),
        CheckStatus::NotChecked => Style::new().bold(),
        CheckStatus::Warning | CheckStatus::NotKnown => AnsiColor::Yellow.on_default().bold(),
        CheckStatus::Failed => AnsiColor::Red.on_default().bold(),
    }
}

fn check_paragraph(check: &Check, report: &Report, label_width: usize, lang: Lang) -> Paragraph {
    let (status, whole) =
        (check.status.label(lang), format!("{}: {}", check.title, check.evidence.join(" ")));
    let sentences =
        whole.split_inclusive(". ").map(|sentence| sentence.trim_end().to_owned()).collect();
    Paragraph {
        label: format!("{}{status}  ", " ".repeat(label_width - status.width())),
        sentences,
        style: style_of(check.status),
        rows_by_round: match check.status {
            CheckStatus::Failed | CheckStatus::NotKnown => [4, 6, ROWS],
            CheckStatus::Warning => [2, 3, 4],
            CheckStatus::Passed | CheckStatus::NotChecked => [1, 2, 2],
        },
        // After a no, only what is not known needs more input.
        command: check.command.clone().filter(|command| {
            let is_next = report.next.iter().any(|next| next.command.as_ref() == Some(command));
            !is_next && (report.passes || check.status == CheckStatus::NotKnown)
        }),
        command_round: if report.passes { 2 } else { 1 },
        ..Paragraph::default()
    }
}

fn paragraphs(report: &Report, has_details: bool, lang: Lang) -> Vec<Paragraph> {
    let (verdict, reasons) = report.sentences.split_at(report.sentences.len().min(1));
    let worst = report.worst_status();
    let is_new =
        |sentence: &&String| !report.checks.iter().any(|it| it.evidence.contains(sentence));
    let mut all = vec![
        Paragraph {
            is_spaced: has_details,
            sentences: verdict.to_vec(),
            style: style_of(worst.unwrap_or(CheckStatus::Passed)),
            is_whole: true,
            ..Paragraph::default()
        },
        Paragraph {
            sentences: reasons.iter().filter(is_new).cloned().collect(),
            rows_by_round: [3, 5, ROWS],
            ..Paragraph::default()
        },
    ];
    let label_width =
        report.checks.iter().map(|check| check.status.label(lang).width()).max().unwrap_or(0);
    for (index, check) in report.checks.iter().enumerate() {
        all.push(Paragraph {
            is_spaced: index == 0,
            ..check_paragraph(check, report, label_width, lang)
        });
    }
    all.extend(report.next.iter().map(|next| Paragraph {
        is_spaced: true,
        label: format!("{}: ", text::next(lang)),
        sentences: vec![next.text.clone()],
        style: Style::new().bold(),
        is_whole: true,
        command: next.command.clone(),
        ..Paragraph::default()
    }));
    let faint = |sentences, is_spaced| Paragraph {
        is_spaced,
        sentences,
        style: Style::new().dimmed(),
        rows_by_round: [1, 2, 3],
        ..Paragraph::default()
    };
    if !has_details {
        all.extend([
            faint(report.input.lines.clone(), true),
            faint(vec![text::all_details(lang)], false),
        ]);
    }
    all
}

/// The lines of each paragraph and of its command. Every paragraph gets one row, and then more in rounds while rows are left.
fn share_out(paragraphs: &[Paragraph], width: usize) -> Vec<[Vec<String>; 2]> {
    let mut shown = Vec::from_iter(paragraphs.iter().map(|paragraph| match paragraph.is_whole {
        true => [paragraph.lines(usize::MAX, width), paragraph.command_lines(width)],
        false => [paragraph.lines(1, width), Vec::new()],
    }));
    let spaces = paragraphs.iter().filter(|paragraph| paragraph.is_spaced).count();
    let mut order =
        Vec::from_iter((0..paragraphs.len()).filter(|index| !paragraphs[*index].is_whole));
    order.sort_by_key(|index| std::cmp::Reverse(paragraphs[*index].rows_by_round));
    for round in 0..3 {
        for &index in &order {
            let free = |shown: &[[Vec<String>; 2]]| {
                ROWS.saturating_sub(spaces + shown.iter().flatten().map(Vec::len).sum::<usize>())
            };
            let paragraph = &paragraphs[index];
            let rows = paragraph.rows_by_round[round].min(shown[index][0].len() + free(&shown));
            shown[index][0] = paragraph.lines(rows, width);
            let command = paragraph.command_lines(width);
            if round == paragraph.command_round && command.len() <= free(&shown) {
                shown[index][1] = command;
            }
        }
    }
    shown
}

/// A check for `--quiet`. Its command has its own line, so that it can be copied.
pub(super) fn quiet_line(check: &Check, lang: Lang) -> String {
    let commands = check.command.iter().flat_map(|commands| commands.lines());
    let commands = String::from_iter(commands.map(|command| format!("  {command}\n")));
    let (status, evidence) = (check.status.label(lang), check.evidence.join(" "));
    format!("[{status}] {}: {evidence}\n{commands}", check.title)
}

/// The answer, below its details if those were asked for. It comes last, so that it stays on the screen.
pub(super) fn answer(details: String, report: &Report, width: usize, lang: Lang) -> CommandResult {
    let paragraphs = paragraphs(report, !details.is_empty(), lang);
    let mut outcome = CommandResult::fine(details);
    let CommandResult { text, styles, .. } = &mut outcome;
    for (paragraph, [lines, command]) in paragraphs.iter().zip(share_out(&paragraphs, width)) {
        if paragraph.is_spaced {
            text.push('\n');
        }
        for (row, line) in lines.iter().enumerate() {
            let start = text.len();
            if paragraph.label.is_empty() {
                styles.push((start..start + line.len(), paragraph.style));
            } else if row == 0 {
                styles.push((start..start + paragraph.label.trim_end().len(), paragraph.style));
            }
            let label = if row == 0 {
                paragraph.label.clone()
            } else {
                " ".repeat(paragraph.label.width())
            };
            *text += &format!("{label}{line}\n");
        }
        text.extend(command.iter().map(|line| format!("{line}\n")));
    }
    outcome
}
