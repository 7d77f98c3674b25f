//! A report as a document, for a terminal or the page.

use highwater_assessment::{Answer, Block, Item, Line, Piece, Severity, plain};
use highwater_messages::{Lang, before as text, checks, cluster as page_text};

use crate::cluster::playground::Topic;
use crate::cluster::{
    Analysis, Check, NextAction, Question, Recommendation, Report, Risk, Section,
};
use crate::medium::{Button, Medium, Page};

/// How many findings or recommendations of a section are shown at first.
const SHOWN: usize = 3;

/// How many topics are offered for the playground at first.
const SHOWN_TOPICS: usize = 5;

/// How many lines of commands and plans a terminal shows at first.
const COMMAND_LINES: usize = 8;

struct Writer<'a> {
    report: &'a Report,
    /// Writes the findings' scenarios, for a page.
    analysis: Option<&'a Analysis>,
    medium: Medium<'a>,
    lang: Lang,
}

impl Analysis {
    /// What a page shows of this analysis's report, below the picture and the headline.
    #[must_use]
    pub fn document(&self, report: &Report, page: &Page<'_>, lang: Lang) -> Answer {
        let writer = Writer { report, analysis: Some(self), medium: Medium::Page(page), lang };
        Answer { blocks: writer.blocks(), ..Answer::default() }
    }
}

impl Writer<'_> {
    fn blocks(&self) -> Vec<Block> {
        let (report, lang) = (self.report, self.lang);
        // The checks have everything that the section about the copy says.
        let sections = report.sections.iter().filter(|section| section.question != Question::Copy);
        let (asked, others): (Vec<_>, Vec<_>) =
            sections.partition(|section| section.question == Question::Change);
        let mut blocks =
            Vec::from_iter(matches!(self.medium, Medium::Terminal { .. }).then(|| self.checks()));
        // A screen has no room for many commands.
        if let (Medium::Terminal { .. }, Some(NextAction { command: Some(commands), .. })) =
            (self.medium, &report.next)
            && commands.contains('\n')
        {
            blocks.push(Block::Verbatim { name: checks::next(lang), text: commands.clone() });
        }
        blocks.extend(asked.into_iter().chain(others).map(|section| self.section(section)));
        if !report.unknowns.is_empty() {
            let (name, title) = ("Unknowns".to_owned(), text::title_unknowns(lang));
            blocks.push(Block::Section { name, title, blocks: self.unknowns() });
        }
        if let (Medium::Page(page), Some(analysis)) = (self.medium, self.analysis) {
            blocks.push(self.playground(analysis, page));
        }
        let assumptions = format!("{} {}", text::assumptions(lang), report.assumptions.join(" "));
        blocks.push(Block::Note(assumptions.into()));
        blocks
    }

    fn checks(&self) -> Block {
        let item = |check: &Check| Item { line: check.line(self.lang).into(), ..Item::default() };
        Block::Items(self.report.checks.iter().map(item).collect())
    }

    fn section(&self, section: &Section) -> Block {
        let (name, findings) = (format!("{:?}", section.question), &self.report.findings);
        let indices: Vec<usize> = match section.question {
            Question::Advice => (0..self.report.recommendations.len()).collect(),
            question => {
                (0..findings.len()).filter(|it| findings[*it].question == question).collect()
            }
        };
        let (shown, hidden) = indices.split_at(self.medium.shown(&name, indices.len(), SHOWN));
        let mut room = self.medium.shown(&name, usize::MAX, COMMAND_LINES);
        let items: Vec<Item> = (shown.iter())
            .map(|&index| match section.question {
                Question::Advice => self.recommendation(index, &mut room),
                _ => self.finding(index),
            })
            .collect();

        let paragraph = |line: &String| Block::Text(line.as_str().into());
        let mut blocks: Vec<Block> = section.notes.iter().map(paragraph).collect();
        blocks.extend((!items.is_empty()).then_some(Block::Items(items)));
        blocks.extend((!hidden.is_empty()).then(|| self.more(&name, hidden.len())));
        blocks.extend(section.actions.iter().map(|action| self.action(action)));
        Block::Section { name, title: section.title.clone(), blocks }
    }

    /// A link for each topic that opens it in the playground.
    fn playground(&self, analysis: &Analysis, page: &Page<'_>) -> Block {
        let (name, lang) = ("Playground".to_owned(), self.lang);
        let topics = analysis.topics_by_name();
        let (shown, hidden) = topics.split_at(self.medium.shown(&name, topics.len(), SHOWN_TOPICS));
        let mut notes = analysis.playground_notes(lang);
        let items = shown.iter().map(|index| {
            let mut own_notes = Vec::new();
            let Topic { name, settings, scenario } =
                analysis.in_playground(*index, &mut own_notes, lang);
            own_notes.retain(|note| !notes.contains(note));
            notes.extend(own_notes);
            let name = match scenario {
                Some(scenario) => Piece::Link { text: name, href: (page.href)(&scenario, lang) },
                None => Piece::Text(format!("{name} ({})", text::playground_impossible(lang))),
            };
            Item { line: Line(vec![name, Piece::Text(format!(": {settings}"))]), ..Item::default() }
        });
        let mut blocks =
            vec![Block::Text(text::playground_intro(lang).into()), Block::Items(items.collect())];
        blocks.extend((!hidden.is_empty()).then(|| self.more(&name, hidden.len())));
        blocks.push(Block::Note(notes.join(" ").into()));
        Block::Section { name, title: text::title_playground(lang), blocks }
    }

    /// On a page, the mention of the hazards is a link to the site's manual.
    fn action(&self, action: &str) -> Block {
        let (file, page) = self.lang.pick(
            ("docs/ko/hazards.md", "docs/ko/hazards.html"),
            ("docs/hazards.md", "docs/hazards.html"),
        );
        let (Medium::Page(_), Some((before, after))) = (&self.medium, action.split_once(file))
        else {
            return Block::Text(action.into());
        };
        let link = Piece::Link {
            text: text::hazards_page(self.lang),
            href: format!("{page}#changing-mininsyncreplicas-during-an-outage"),
        };
        Block::Text(Line(vec![Piece::Text(before.to_owned()), link, Piece::Text(after.to_owned())]))
    }

    /// What stands for the entries of a list that are not shown.
    fn more(&self, list: &str, count: usize) -> Block {
        Block::Text(match self.medium {
            Medium::Terminal { .. } => format!("- {}", text::more_hidden(self.lang, count)).into(),
            Medium::Page(_) => {
                Button::Expand(list.to_owned()).line(page_text::show_more(self.lang, count))
            }
        })
    }

    fn finding(&self, index: usize) -> Item {
        let (finding, lang) = (&self.report.findings[index], self.lang);
        // An under-replicated partition stops nothing, but it must not look like good news.
        let severity = match finding.effect.risk() {
            Risk::Safe => Severity::None,
            Risk::Unknown => Severity::Unknown,
            Risk::StopsWrites => Severity::StopsWrites,
            Risk::LosesData => Severity::LosesData,
        };
        let mut item = Item { line: finding.text.as_str().into(), severity, blocks: Vec::new() };
        if let (Medium::Page(page), Some(analysis)) = (self.medium, self.analysis) {
            let link = match analysis.scenario(index, lang) {
                Some(scenario) => Piece::Link {
                    text: page_text::open_finding(lang),
                    href: (page.href)(&scenario, lang),
                },
                None => Piece::Text(page_text::no_scenario(lang)),
            };
            item.line.0.extend([Piece::Text(" ".to_owned()), link]);
            item.blocks.extend(analysis.unnamed_partitions(index).map(|text| Block::Details {
                summary: page_text::partitions(lang),
                blocks: vec![Block::Code { text, copy: None }],
            }));
        }
        item
    }

    /// `room` is the number of lines that a terminal has left for commands.
    fn recommendation(&self, index: usize, room: &mut usize) -> Item {
        let (recommendation, lang) = (&self.report.recommendations[index], self.lang);
        let mut item = Item { line: recommendation.text.as_str().into(), ..Item::default() };
        match self.medium {
            _ if recommendation.commands.is_empty() => {}
            Medium::Page(Page { is_hypothetical: true, .. }) => {}
            Medium::Page(_) => {
                let plan = recommendation.plan.iter().map(|plan| {
                    let download = page_text::download(lang, &plan.name);
                    Block::Choices(vec![
                        (download, Button::DownloadPlan(index).to_string()),
                        (page_text::check_plan(lang), Button::CheckPlan(index).to_string()),
                    ])
                });
                let commands = self.commands(recommendation.commands.join("\n"));
                let blocks = plan.chain([commands]).collect();
                item.blocks.push(Block::Details { summary: page_text::commands(lang), blocks });
            }
            Medium::Terminal { .. } => {
                let lines = recommendation.shell_lines();
                // Some of the commands alone were not simulated, so it is all or none.
                if lines.len() > *room {
                    item.line.0.push(Piece::Text(format!(" {}", text::commands_hidden(lang))));
                } else {
                    *room -= lines.len();
                    item.blocks.push(self.commands(lines.join("\n")));
                }
            }
        }
        item
    }

    fn commands(&self, text: String) -> Block {
        Block::Code { text, copy: Some(page_text::copy(self.lang)) }
    }

    fn unknowns(&self) -> Vec<Block> {
        let mut blocks = Vec::new();
        for (names, command) in self.report.open_questions() {
            blocks.extend(match self.medium {
                Medium::Terminal { .. } => vec![Block::Text(format!("{names}: {command}").into())],
                Medium::Page(_) => {
                    vec![Block::Text(names.into()), self.commands(command.to_owned())]
                }
            });
        }
        if let Medium::Page(_) = self.medium {
            blocks.push(Block::Note(Line::text(page_text::add_output(self.lang))));
        }
        blocks
    }
}

impl Check {
    /// The status, the evidence and the command in one line.
    #[must_use]
    fn line(&self, lang: Lang) -> String {
        let command = self.command.iter().map(|command| checks::add_output(lang, command));
        let sentences = Vec::from_iter(self.evidence.iter().cloned().chain(command));
        format!("[{}] {}: {}", self.status.label(lang), self.title, sentences.join(" "))
    }
}

impl Report {
    /// The report for a terminal. Without `all`, long lists are cut so that it fits a screen.
    #[must_use]
    pub fn to_text(&self, lang: Lang, all: bool) -> String {
        let writer =
            Writer { report: self, analysis: None, medium: Medium::Terminal { all }, lang };
        let article = Block::Article {
            source: self.input.lines.iter().map(|line| format!("{line}\n")).collect(),
            title: self.headline.clone(),
            blocks: writer.blocks(),
        };
        plain::write(&Answer { blocks: vec![article], ..Answer::default() })
    }

    /// What is unknown, and the command that settles it.
    pub(crate) fn open_questions(&self) -> impl Iterator<Item = (String, &str)> {
        self.unknowns.chunk_by(|a, b| a.command == b.command).map(|same| {
            let names: Vec<&str> = same.iter().map(|unknown| unknown.text.as_str()).collect();
            (names.join(", "), same[0].command.as_str())
        })
    }
}

impl Recommendation {
    /// The commands, after one that writes the plan.
    pub(crate) fn shell_lines(&self) -> Vec<String> {
        let write = self.plan.as_ref().map(|plan| {
            format!(
                "printf '%s\\n' {} > {}",
                highwater_kafka_output::commands::shell_quote(plan.json.trim_end()),
                plan.name
            )
        });
        write
            .iter()
            .flat_map(|command| command.lines())
            .map(str::to_owned)
            .chain(self.commands.iter().cloned())
            .collect()
    }
}
