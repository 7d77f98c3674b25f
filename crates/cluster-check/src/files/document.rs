//! An explanation as a document, for a terminal or the page.

use std::fmt::Write;

use highwater_assessment::{
    Answer, Block, Card, ChartRow, Item, Line, Piece, Severity, html, plain,
};
use highwater_messages::{Lang, files as text, logs};

use super::view::list;
use super::{Bar, Explanation, Fill, Kind, Link, Section, Segment};
use crate::medium::{Button, Medium};
use crate::ranking::Harm;

/// The name of the list of sections.
const SECTIONS: &str = "sections";

const LOG_SECTIONS_SHOWN: usize = 4;
const EVENTS_SHOWN: usize = 8;

impl Explanation {
    /// Plain text. Without `all`, a section lists at most [`Section::BARS_SHOWN`] logs.
    #[must_use]
    pub fn to_text(&self, lang: Lang, all: bool) -> String {
        plain::write(&self.document(Medium::Terminal { all }, lang))
    }

    /// One article for each cluster, group or set of checkpoints.
    #[must_use]
    pub fn document(&self, medium: Medium<'_>, lang: Lang) -> Answer {
        let is_healthy =
            |section: &Section| section.kind == Kind::ConsumerGroup && section.harm == Harm::None;
        let healthy = Vec::from_iter(self.sections.iter().filter(|section| is_healthy(section)));
        let shares_line = healthy.len() > 1;
        // A broker's log can be about thousands of partitions.
        let mut logs = 0;
        let is_first = |section: &Section| {
            logs += usize::from(section.kind == Kind::Log);
            (section.kind != Kind::Log || logs <= LOG_SECTIONS_SHOWN)
                && !(shares_line && is_healthy(section))
        };
        let (count, are_first) =
            (self.sections.len(), Vec::from_iter(self.sections.iter().map(is_first)));
        let is_whole = medium.shown(SECTIONS, count, 0) == count;
        let limit = if is_whole || matches!(medium, Medium::Terminal { .. }) {
            count
        } else {
            Section::BARS_SHOWN
        };
        let sections =
            self.sections.iter().enumerate().filter(|(index, _)| is_whole || are_first[*index]);
        let mut blocks = Vec::from_iter(
            sections.take(limit).map(|(index, section)| section.article(index, medium, lang)),
        );
        let shown = blocks.len();
        if shares_line && !is_whole {
            let names =
                healthy.iter().map(|section| section.source.rsplit(' ').next().unwrap_or_default());
            blocks.push(Block::Text(
                text::healthy_groups(lang, healthy.len(), list(names, lang)).into(),
            ));
        }
        blocks.extend(
            (shown < count).then(|| Block::Text(more(SECTIONS, shown, count, medium, lang))),
        );
        blocks.extend(self.skipped.clone().map(|it| Block::Note(it.into())));
        Answer { blocks, ..Answer::default() }
    }
}

/// What stands for the entries of a list that are not shown.
fn more(list: &str, shown: usize, count: usize, medium: Medium<'_>, lang: Lang) -> Line {
    match medium {
        _ if shown == count => Line::default(),
        Medium::Terminal { .. } => {
            format!("{} (--all)", text::and_more(lang, "…", count - shown)).into()
        }
        Medium::Page(_) => Button::Expand(list.to_owned()).line(text::show_all(lang, count)),
    }
}

impl Section {
    fn article(&self, index: usize, medium: Medium<'_>, lang: Lang) -> Block {
        let mut blocks = Vec::new();
        if !self.bars.is_empty() {
            let (list, count) = (format!("bars-{index}"), self.bars.len());
            let shown = medium.shown(&list, count, Section::BARS_SHOWN);
            blocks.push(Block::Chart {
                rows: self.bars[..shown].iter().map(Bar::row).collect(),
                more: more(&list, shown, count, medium, lang),
                legend: self.legend.clone(),
            });
        }
        let cards = self.nodes.iter().map(|node| Card {
            name: node.name.clone(),
            lines: node.details.clone(),
            is_muted: !node.broker,
        });
        blocks.extend((!self.nodes.is_empty()).then(|| Block::Cards(cards.collect())));
        if let (Medium::Page(page), Some(scenario)) = (medium, &self.scenario) {
            let link = Piece::Link { text: text::open(lang), href: (page.href)(scenario, lang) };
            blocks.push(Block::Text(Line(vec![link])));
        }
        if !self.timeline.is_empty() {
            let (list, count) = (format!("timeline-{index}"), self.timeline.len());
            let shown = medium.shown(&list, count, EVENTS_SHOWN);
            let mut items: Vec<Line> = self.timeline[..shown].iter().map(Line::text).collect();
            items.extend((shown < count).then(|| more(&list, shown, count, medium, lang)));
            blocks.push(Block::List { head: logs::title_timeline(lang), items });
        }
        let findings = self.findings.iter().map(|finding| Item {
            line: finding.text.as_str().into(),
            severity: if finding.warning { Severity::Warning } else { Severity::None },
            blocks: Vec::new(),
        });
        blocks.extend((!self.findings.is_empty()).then(|| Block::Items(findings.collect())));
        let lines = |texts: &[String]| texts.iter().map(Line::text).collect::<Vec<_>>();
        let related = self.related.iter().map(|link| link.line(medium, lang)).collect();
        for (head, items) in [
            (text::title_assumptions(lang), lines(&self.assumptions)),
            (text::title_background(lang), lines(&self.background)),
            (text::title_related(lang), related),
        ] {
            blocks.extend((!items.is_empty()).then_some(Block::List { head, items }));
        }
        Block::Article { source: self.source.clone(), title: self.headline.clone(), blocks }
    }
}

impl Link {
    fn line(&self, medium: Medium<'_>, lang: Lang) -> Line {
        let Link { slug, title } = self;
        match medium {
            Medium::Terminal { .. } => format!("{title} (highwater run {slug})").into(),
            Medium::Page(_) => {
                let href = format!("./?lang={}#{slug}", lang.tag());
                Line(vec![Piece::Link { text: title.clone(), href }])
            }
        }
    }
}

impl Bar {
    /// Only horizontal positions scale, so the text keeps its size on a phone.
    fn row(&self) -> ChartRow {
        let has_offsets = self.segments.iter().any(|segment| segment.start.is_some());
        let height = if has_offsets { 48 } else { 32 };
        let mut svg = format!(r#"<svg aria-hidden="true" width="100%" height="{height}">"#);
        svg.extend(self.segments.iter().map(Segment::svg));
        if let Some(x) = self.mark {
            let class = if has_offsets { "explain-divergence" } else { "" };
            let _ = write!(svg, r#"<line class="{class}" x1="{x}%" x2="{x}%" y1="0" y2="32"/>"#);
        }
        svg.push_str("</svg>");
        ChartRow { name: self.name.clone(), description: self.description.clone(), svg }
    }
}

impl Segment {
    fn svg(&self) -> String {
        let (fill, epoch) = match self.fill {
            Fill::Epoch(epoch) => ("epoch", Some(epoch)),
            Fill::LatestEpoch(epoch) => ("latest", Some(epoch)),
            Fill::Below => ("below", None),
            Fill::Lag => ("lag", None),
            Fill::Unknown => ("unknown", None),
        };
        let (x, width) = (self.from, self.to - self.from);
        let colour = epoch.map(|it| format!(r#" data-colour="{}""#, it % 4)).unwrap_or_default();
        let mut svg = format!(
            r#"<g data-fill="{fill}"{colour}><rect x="{x}%" y="4" width="{width}%" height="24" rx="4"/>"#
        );
        if let Some(epoch) = epoch {
            let _ = write!(
                svg,
                r#"<text class="explain-epoch" x="{x}%" dx="7" y="20">e{epoch}</text>"#
            );
        }
        if let Some(start) = &self.start {
            let _ = write!(svg, r#"<text x="{x}%" y="45">{}</text>"#, html::escaped(start));
        }
        svg + "</g>"
    }
}
