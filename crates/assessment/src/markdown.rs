//! An answer as Markdown, for a document. A block that Markdown has no form for becomes its plain text.

use crate::document::{Answer, Block, Line, Piece};
use crate::plain;

/// Writes an answer. Its texts stay text.
#[must_use]
pub fn write(answer: &Answer) -> String {
    let title =
        Some(&answer.title).filter(|it| !it.is_empty()).map(|it| format!("## {}", escaped(it)));
    Vec::from_iter(title.into_iter().chain(answer.blocks.iter().map(block))).join("\n\n") + "\n"
}

fn joined(blocks: &[Block], separator: &str) -> String {
    Vec::from_iter(blocks.iter().map(block)).join(separator)
}

fn block(block: &Block) -> String {
    let row = |cells: Vec<String>| format!("| {} |", cells.join(" | "));
    match block {
        Block::Text(text) | Block::Note(text) => line(text),
        Block::List { head, items } => {
            let items = Vec::from_iter(items.iter().map(|item| format!("- {}", line(item))));
            format!("{}\n\n{}", escaped(head), items.join("\n"))
        }
        Block::Table { head, rows, .. } => {
            let rule = vec!["---".to_owned(); head.len()];
            let head = [head.iter().map(|text| escaped(text)).collect(), rule];
            let body = rows.iter().map(|row| row.cells.iter().map(line).collect());
            Vec::from_iter(head.into_iter().chain(body).map(row)).join("\n")
        }
        Block::Heading(text) => format!("### {}", escaped(text)),
        // An indented block can't be ended by its content.
        Block::Code { text, .. } => {
            Vec::from_iter(text.lines().map(|line| format!("    {line}"))).join("\n")
        }
        Block::Section { title, blocks, .. } => {
            format!("**{}**: {}", escaped(title), joined(blocks, " "))
        }
        Block::Items(items) => {
            let items = items
                .iter()
                .map(|item| format!("{} {}", line(&item.line), joined(&item.blocks, " ")));
            Vec::from_iter(items).join("\n\n").trim_end().to_owned()
        }
        Block::Details { blocks, .. } => joined(blocks, "\n\n"),
        other => {
            escaped(&plain::write(&Answer { blocks: vec![other.clone()], ..Answer::default() }))
        }
    }
}

fn line(line: &Line) -> String {
    let piece = |piece: &Piece| match piece {
        Piece::Link { text, href } => format!("[{}](<{href}>)", escaped(text)),
        other => escaped(&Line(vec![other.clone()]).plain()),
    };
    line.0.iter().map(piece).collect()
}

fn escaped(text: &str) -> String {
    let mut out = String::new();
    for letter in text.chars() {
        if r"\`*_[]<>|~".contains(letter) {
            out.push('\\');
        }
        out.push(letter);
    }
    out
}
