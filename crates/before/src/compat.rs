//! Released items that were replaced. Nothing in Highwater uses them.

use std::borrow::Cow;

use highwater_answers::{Answer, Block, Line};
use highwater_kafka_text::paste::blocks::{self, Input};
use highwater_phrase::{Lang, before as text};

use crate::cluster::{Report, Section};
use crate::files::{Error, Explanation, explain_blocks};

/// Explains the inputs; `None` if they have no checkpoint, Docker Compose file or consumer group.
#[deprecated(
    note = "use `highwater_before::inputs::check`, which also checks the topics in the inputs"
)]
#[must_use]
pub fn explain(inputs: &[Input<'_>], lang: Lang) -> Option<Result<Explanation, Error>> {
    let mut blocks = blocks::read(inputs);
    let result = explain_blocks(&blocks, lang).map(|explained| explained.explanation);
    let mut result = result.transpose()?;
    if let (Ok(explanation), Some(blocks::Block::Topics { texts, .. })) =
        (&mut result, blocks.pop())
    {
        explanation.rest = texts.into_iter().map(Cow::into_owned).collect();
    }
    Some(result)
}

impl Report {
    /// The report as the released `told` functions return it, in the released kinds of block.
    pub(crate) fn to_answer(&self, lang: Lang) -> Answer {
        let list = |head, items: Vec<String>| Block::List {
            head,
            items: items.into_iter().map(Line::from).collect(),
        };
        let mut blocks = vec![Block::Text(self.input.lines.join(" ").into())];
        for section in &self.sections {
            let items =
                section.notes.iter().chain(self.findings_of(section)).chain(&section.actions);
            blocks.push(list(section.title.clone(), items.cloned().collect()));
        }
        for recommendation in &self.recommendations {
            blocks.push(Block::Text(recommendation.text.clone().into()));
            if !recommendation.commands.is_empty() {
                blocks.push(Block::Verbatim {
                    name: text::command(lang),
                    text: recommendation.shell_lines().join("\n"),
                });
            }
        }
        if !self.unknowns.is_empty() {
            blocks.push(list(
                text::title_unknowns(lang),
                self.open_questions()
                    .map(|(names, command)| format!("{names}: {command}"))
                    .collect(),
            ));
        }
        blocks.push(list(text::assumptions(lang), self.assumptions.clone()));
        Answer { title: self.headline.clone(), blocks, endangered: Vec::new() }
    }

    fn findings_of(&self, section: &Section) -> impl Iterator<Item = &String> {
        self.findings
            .iter()
            .filter(|finding| finding.question == section.question)
            .map(|finding| &finding.text)
    }
}
