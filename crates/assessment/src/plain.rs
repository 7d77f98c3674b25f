//! An answer as text, for a terminal or a note. Pictures are left to those who can show them: what is
//! remarkable in one is said.

use std::fmt::Write;

use crate::document::{Answer, Block, ChainStep, Line, Piece, Row, Severity};
use crate::event_asked;

/// Writes an answer.
#[must_use]
pub fn write(answer: &Answer) -> String {
    let mut out =
        if answer.title.is_empty() { String::new() } else { format!("{}\n", answer.title) };
    paragraphs(&mut out, &answer.blocks);
    out
}

/// Blocks with an empty line before each. Sections follow each other without one.
fn paragraphs(out: &mut String, blocks: &[Block]) {
    let mut follows_section = false;
    // A terminal has no buttons; the command's help says what else can be asked.
    for (index, block) in blocks.iter().enumerate() {
        if let [Block::Choices(_), ..] | [Block::Heading(_), Block::Choices(_), ..] =
            blocks[index..]
        {
            continue;
        }
        let is_section = matches!(block, Block::Section { .. });
        if !(out.is_empty() || (follows_section && is_section)) {
            out.push('\n');
        }
        follows_section = is_section;
        block_text(out, block);
    }
}

fn indented(out: &mut String, indent: &str, blocks: &[Block]) {
    let mut text = String::new();
    blocks.iter().for_each(|block| block_text(&mut text, block));
    for line in text.lines() {
        let _ = writeln!(out, "{indent}{line}");
    }
}

/// Names in one column, and what is said of each in another.
fn aligned<'a>(out: &mut String, rows: impl Iterator<Item = (&'a String, String)> + Clone) {
    let width = rows.clone().map(|(name, _)| name.chars().count()).max().unwrap_or(0).min(40);
    for (name, text) in rows {
        let _ = writeln!(out, "  {name:width$}  {text}");
    }
}

fn block_text(out: &mut String, block: &Block) {
    match block {
        Block::Heading(text) => {
            let _ = writeln!(out, "## {text}");
        }
        Block::Text(line) | Block::Note(line) => {
            let _ = writeln!(out, "{}", line_text(line));
        }
        Block::Steps(steps) => {
            for (step, number) in steps.iter().zip(1..) {
                step_text(out, step, number);
            }
        }
        Block::Terms(terms) => {
            for (term, line) in terms {
                let _ = writeln!(out, "{term}: {}", line_text(line));
            }
        }
        Block::List { head, items } => {
            let _ = writeln!(out, "{head}");
            for item in items {
                let _ = writeln!(out, "- {}", line_text(item));
            }
        }
        Block::Table { name, head, rows } => table(out, name, head, rows),
        Block::Verbatim { name, text } => {
            let _ = writeln!(out, "{name}\n{}", text.trim_end_matches('\n'));
        }
        Block::Figure { caption, notes, .. } => {
            let _ = writeln!(out, "{}", line_text(caption));
            for note in notes {
                let _ = writeln!(out, "  {}", line_text(note));
            }
        }
        Block::Columns(blocks) | Block::Details { blocks, .. } => {
            for block in blocks {
                block_text(out, block);
            }
        }
        Block::Choices(_) => {}
        Block::Article { source, title, blocks } => {
            let _ = writeln!(out, "{source}\n{title}");
            paragraphs(out, blocks);
        }
        Block::Section { title, blocks, .. } => {
            let _ = writeln!(out, "{title}");
            indented(out, "  ", blocks);
        }
        Block::Items(items) => {
            for item in items {
                let sign = if item.severity == Severity::Warning { '!' } else { '-' };
                let _ = writeln!(out, "{sign} {}", line_text(&item.line));
                indented(out, "    ", &item.blocks);
            }
        }
        Block::Code { text, .. } => {
            let _ = writeln!(out, "{}", text.trim_end_matches('\n'));
        }
        Block::Chart { rows, more, .. } => {
            aligned(out, rows.iter().map(|row| (&row.name, row.description.clone())));
            if !more.is_empty() {
                let _ = writeln!(out, "  {}", line_text(more));
            }
        }
        Block::Cards(cards) => {
            aligned(out, cards.iter().map(|card| (&card.name, card.lines.join(", "))));
        }
    }
}

/// A line as text. Where a reader would press to ask why, there is the number of the event.
fn line_text(line: &Line) -> String {
    let mut out = String::new();
    for piece in &line.0 {
        match piece {
            Piece::Ask(text, question) => match event_asked(question) {
                Some(number) => {
                    let _ = write!(out, "#{number}");
                }
                None => out.push_str(text),
            },
            Piece::Text(text)
            | Piece::Marked(text, _)
            | Piece::Seek(text, _)
            | Piece::Search { text, .. }
            | Piece::Link { text, .. } => out.push_str(text),
        }
    }
    out
}

fn step_text(out: &mut String, step: &ChainStep, number: u32) {
    let _ = writeln!(out, "{number}. {} ({})", line_text(&step.what), step.when);
    for more in [line_text(&step.why), step.rule.clone()] {
        if !more.is_empty() {
            let _ = writeln!(out, "   {more}");
        }
    }
}

fn table(out: &mut String, name: &str, head: &[String], rows: &[Row]) {
    let line = |cells: &[Line]| {
        let cells: Vec<String> = cells.iter().map(line_text).collect();
        cells.join(" | ")
    };
    let _ = writeln!(out, "{name}\n{}", head.join(" | "));
    for row in rows {
        let mark = if row.stands_out { " *" } else { "" };
        let _ = writeln!(out, "{}{mark}", line(&row.cells));
    }
}
