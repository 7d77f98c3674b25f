//! An answer as HTML, for the page that asked.
//!
//! Everything that is not written here is escaped. A place in the picture is `data-mark`, a question
//! `data-ask`, a position `data-seek`, a button that copies the text before it `data-copy`;
//! what pressing these does is the page's business.

use highwater_protocol::node_ids::NodeIds;

use crate::document::{Answer, Block, Card, ChainStep, ChartRow, Item, Line, Piece, Row, Severity};

/// Writes an answer about a cluster with these broker ids.
#[must_use]
pub fn render(answer: &Answer, ids: &NodeIds) -> String {
    let mut out = Html(String::new(), ids.clone());
    if !answer.title.is_empty() {
        out.element("h2", "", |out| out.text(&answer.title));
    }
    out.blocks(&answer.blocks);
    out.0
}

/// A text as it is written within an element.
#[must_use]
pub fn escaped(text: &str) -> String {
    let mut out = Html(String::new(), NodeIds::default());
    out.text(text);
    out.0
}

/// The text so far, and the ids that marks are written with.
struct Html(String, NodeIds);

impl Html {
    fn text(&mut self, text: &str) {
        highwater_diagram::svg::escape(&mut self.0, text);
    }

    fn open(&mut self, tag: &str, class: &str) {
        self.0.push('<');
        self.0.push_str(tag);
        if !class.is_empty() {
            self.attribute("class", class);
        }
    }

    fn attribute(&mut self, name: &str, value: &str) {
        self.0.push(' ');
        self.0.push_str(name);
        self.0.push_str("=\"");
        self.text(value);
        self.0.push('"');
    }

    fn close(&mut self, tag: &str) {
        self.0.push_str("</");
        self.0.push_str(tag);
        self.0.push('>');
    }

    fn element(&mut self, tag: &str, class: &str, content: impl FnOnce(&mut Html)) {
        self.open(tag, class);
        self.0.push('>');
        content(self);
        self.close(tag);
    }

    fn block(&mut self, block: &Block) {
        match block {
            Block::Heading(text) => self.element("h3", "", |out| out.text(text)),
            Block::Text(line) => self.element("p", "", |out| out.line(line)),
            Block::Steps(steps) => self.element("ol", "chain", |out| {
                for step in steps {
                    out.element("li", "", |out| out.step(step));
                }
            }),
            Block::Terms(terms) => self.element("dl", "fate", |out| {
                for (term, line) in terms {
                    out.element("div", "fate-row", |out| {
                        out.element("dt", "", |out| out.text(term));
                        out.element("dd", "", |out| out.line(line));
                    });
                }
            }),
            Block::List { head, items } => {
                self.element("p", "", |out| out.text(head));
                self.element("ul", "", |out| {
                    for item in items {
                        out.element("li", "", |out| out.line(item));
                    }
                });
            }
            Block::Table { name, head, rows } => self.table(name, head, rows),
            Block::Verbatim { name, text } => self.verbatim(name, text),
            Block::Figure { caption, svg, notes } => self.figure(caption, svg, notes),
            Block::Columns(blocks) => self.element("div", "side-by-side", |out| out.blocks(blocks)),
            Block::Choices(choices) => self.element("p", "choices", |out| {
                for (words, question) in choices {
                    out.piece(&Piece::Ask(words.clone(), question.clone()));
                    out.0.push(' ');
                }
            }),
            Block::Note(line) => self.element("p", "hint", |out| out.line(line)),
            Block::Article { source, title, blocks } => self.element("section", "", |out| {
                out.element("p", "hint", |out| out.text(source));
                out.element("h2", "", |out| out.text(title));
                out.blocks(blocks);
            }),
            Block::Section { name, title, blocks } => {
                self.open("section", "question");
                self.attribute("data-question", name);
                self.0.push('>');
                self.element("h3", "", |out| out.text(title));
                self.element("div", "", |out| out.blocks(blocks));
                self.close("section");
            }
            Block::Items(items) => {
                self.element("ul", "items", |out| items.iter().for_each(|item| out.item(item)));
            }
            Block::Details { summary, blocks } => self.element("details", "", |out| {
                out.element("summary", "", |out| out.text(summary));
                out.blocks(blocks);
            }),
            Block::Code { text, copy } => self.code(text, copy.as_deref()),
            Block::Chart { rows, more, legend } => self.chart(rows, more, legend),
            Block::Cards(cards) => {
                self.element("ul", "cards", |out| cards.iter().for_each(|card| out.card(card)));
            }
        }
    }

    fn blocks(&mut self, blocks: &[Block]) {
        blocks.iter().for_each(|block| self.block(block));
    }

    fn item(&mut self, item: &Item) {
        let class = match item.severity {
            Severity::None => "",
            Severity::Warning => "warning",
            Severity::Unknown => "unknown",
            Severity::StopsWrites => "stops-writes",
            Severity::LosesData => "loses-data",
        };
        self.element("li", class, |out| {
            out.line(&item.line);
            out.blocks(&item.blocks);
        });
    }

    fn code(&mut self, text: &str, copy: Option<&str>) {
        self.element("div", "commands", |out| {
            out.0.push_str("<pre tabindex=\"0\">");
            // A browser drops a carriage return that is not a reference, and a diff needs it.
            out.0.push_str(&escaped(text).replace('\r', "&#13;"));
            out.close("pre");
            if let Some(label) = copy {
                out.0.push_str("<button type=\"button\" aria-live=\"polite\" data-copy>");
                out.text(label);
                out.close("button");
            }
        });
    }

    fn chart(&mut self, rows: &[ChartRow], more: &Line, legend: &str) {
        self.element("figure", "chart", |out| {
            for row in rows {
                out.element("div", "chart-row", |out| {
                    out.element("p", "", |out| {
                        out.element("b", "", |out| out.text(&row.name));
                        out.0.push(' ');
                        out.element("span", "hint", |out| out.text(&row.description));
                    });
                    out.0.push_str(&row.svg);
                });
            }
            out.line(more);
            out.element("figcaption", "hint", |out| out.text(legend));
        });
    }

    fn card(&mut self, card: &Card) {
        self.element("li", if card.is_muted { "muted" } else { "" }, |out| {
            out.element("b", "", |out| out.text(&card.name));
            for line in &card.lines {
                out.element("span", "", |out| out.text(line));
            }
        });
    }

    fn line(&mut self, line: &Line) {
        for piece in &line.0 {
            self.piece(piece);
        }
    }

    fn piece(&mut self, piece: &Piece) {
        match piece {
            Piece::Text(text) => self.text(text),
            // It can have the focus, so that the keyboard finds its place, too.
            Piece::Marked(text, mark) => {
                self.pressable("mark", "data-mark", &mark.name(&self.1), text)
            }
            Piece::Ask(text, question) => self.pressable("link", "data-ask", question, text),
            Piece::Seek(text, position) => {
                self.pressable("link", "data-seek", &position.to_string(), text);
            }
            Piece::Search { text, name, class, search } => {
                self.open("button", class);
                self.attribute("type", "button");
                self.attribute("data-search", search);
                self.attribute("aria-label", name);
                self.0.push('>');
                self.text(text);
                self.close("button");
            }
            Piece::Link { text, href } => {
                self.open("a", "");
                self.attribute("href", href);
                self.0.push_str(" target=\"_blank\" rel=\"noopener\">");
                self.text(text);
                self.close("a");
            }
        }
    }

    fn pressable(&mut self, class: &str, name: &str, value: &str, text: &str) {
        self.open("button", class);
        self.attribute("type", "button");
        self.attribute(name, value);
        self.0.push('>');
        self.text(text);
        self.close("button");
    }

    fn step(&mut self, step: &ChainStep) {
        self.element("p", "what", |out| {
            out.line(&step.what);
            out.0.push(' ');
            out.piece(&Piece::Seek(step.when.clone(), step.position));
        });
        if !step.why.is_empty() {
            self.element("p", "why", |out| out.line(&step.why));
        }
        if !step.rule.is_empty() {
            self.element("p", "rule", |out| out.text(&step.rule));
        }
    }

    fn table(&mut self, name: &str, head: &[String], rows: &[Row]) {
        // A wide table is moved by itself instead of the page.
        self.open("div", "table-frame");
        self.attribute("role", "region");
        self.attribute("tabindex", "0");
        self.attribute("aria-label", name);
        self.0.push('>');
        self.element("table", "", |out| {
            out.element("caption", "", |out| out.text(name));
            out.element("thead", "", |out| {
                out.element("tr", "", |out| {
                    for word in head {
                        out.0.push_str("<th scope=\"col\">");
                        out.text(word);
                        out.close("th");
                    }
                });
            });
            out.element("tbody", "", |out| {
                for row in rows {
                    out.row(row);
                }
            });
        });
        self.close("div");
    }

    fn row(&mut self, row: &Row) {
        let class = if row.stands_out { "stands-out" } else { "" };
        self.element("tr", class, |out| {
            let (first, rest) = row.cells.split_at(row.cells.len().min(1));
            for cell in first {
                out.0.push_str("<th scope=\"row\">");
                out.line(cell);
                out.close("th");
            }
            for cell in rest {
                out.element("td", "", |out| out.line(cell));
            }
        });
    }

    fn verbatim(&mut self, name: &str, text: &str) {
        self.element("p", "file", |out| out.element("code", "", |out| out.text(name)));
        self.open("pre", "verbatim");
        self.attribute("tabindex", "0");
        self.attribute("aria-label", name);
        self.attribute("role", "region");
        self.0.push('>');
        self.text(text);
        self.close("pre");
    }

    fn figure(&mut self, caption: &Line, svg: &str, notes: &[Line]) {
        self.element("figure", "column", |out| {
            out.element("figcaption", "", |out| out.line(caption));
            out.0.push_str(svg);
            for note in notes {
                out.element("p", "note", |out| out.line(note));
            }
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_a_scenario_says_can_not_become_markup() {
        let answer = Answer {
            title: "<script>\"&".to_owned(),
            blocks: vec![Block::Text(Line(vec![Piece::Ask(
                "<b>".to_owned(),
                "record x\" onclick=\"x".to_owned(),
            )]))],
            endangered: Vec::new(),
        };
        assert_eq!(
            render(&answer, &NodeIds::default()),
            "<h2>&lt;script&gt;&quot;&amp;</h2><p><button class=\"link\" type=\"button\" \
             data-ask=\"record x&quot; onclick=&quot;x\">&lt;b&gt;</button></p>"
        );
    }
}
