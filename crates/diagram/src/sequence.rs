//! A sequence diagram as data, and its text for Mermaid. `diagram::sequence` draws the same data.

use highwater_engine::Node;
use highwater_messages::Locale;

/// Messages and notes in the order of time.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Sequence {
    pub(crate) nodes: Vec<Node>,
    pub(crate) entries: Vec<Entry>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Entry {
    /// A message that carries records.
    Records {
        from: Node,
        to: Node,
        text: String,
    },
    Response {
        from: Node,
        to: Node,
        text: String,
        tone: Tone,
    },
    /// A note at a node, or across all of them.
    Note {
        node: Option<Node>,
        text: String,
        tone: Tone,
    },
    /// A note at which a node's line ends.
    Stop {
        node: Node,
        text: String,
    },
    /// A note at which a node's line resumes.
    Start {
        node: Node,
        text: String,
    },
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tone {
    Plain,
    Success,
    Failure,
    Loss,
}

impl Entry {
    /// A plain note across all nodes.
    #[must_use]
    pub fn remark(text: String) -> Entry {
        Entry::Note { node: None, text, tone: Tone::Plain }
    }

    pub(crate) fn nodes(&self) -> Vec<Node> {
        match *self {
            Entry::Records { from, to, .. } | Entry::Response { from, to, .. } => vec![from, to],
            Entry::Note { node, .. } => Vec::from_iter(node),
            Entry::Stop { node, .. } | Entry::Start { node, .. } => vec![node],
        }
    }

    pub(crate) fn text(&self) -> &str {
        let (Entry::Records { text, .. }
        | Entry::Response { text, .. }
        | Entry::Note { text, .. }
        | Entry::Stop { text, .. }
        | Entry::Start { text, .. }) = self;
        text
    }
}

impl Sequence {
    /// An empty diagram of the producer and these nodes.
    #[must_use]
    pub fn new(nodes: impl IntoIterator<Item = Node>) -> Sequence {
        Sequence::of_nodes([Node::Producer].into_iter().chain(nodes).collect())
    }

    /// An empty diagram of these nodes alone.
    #[must_use]
    pub fn of_nodes(nodes: Vec<Node>) -> Sequence {
        Sequence { nodes, entries: Vec::new() }
    }

    /// Appends an entry, and adds its nodes if they are new.
    pub fn push(&mut self, entry: Entry) {
        for node in entry.nodes() {
            if !self.nodes.contains(&node) {
                self.nodes.push(node);
            }
        }
        self.entries.push(entry);
    }

    #[must_use]
    pub fn entries(&self) -> &[Entry] {
        &self.entries
    }

    /// The text alternative, with a line for each entry.
    #[must_use]
    pub fn describe(&self, locale: &Locale) -> Vec<String> {
        let line = |entry: &Entry| {
            let nodes = Vec::from_iter(entry.nodes().into_iter().map(|node| locale.heading(node)));
            if nodes.is_empty() {
                entry.text().to_owned()
            } else {
                format!("{}: {}", nodes.join(" → "), entry.text())
            }
        };
        self.entries.iter().map(line).collect()
    }

    #[must_use]
    pub fn mermaid(&self, locale: &Locale) -> String {
        let id = |node: &Node| match node {
            Node::Broker(id) => format!("B{}", locale.ids.get(*id)),
            Node::Producer => "P".to_owned(),
            Node::Consumer => "C".to_owned(),
            Node::Controller => "K".to_owned(),
            Node::Voter(id) => format!("K{}", id.0),
            Node::Member(id) => format!("G{id}"),
        };
        let participants = self
            .nodes
            .iter()
            .map(|node| format!("participant {} as {}", id(node), locale.heading(*node)));
        let entries = self.entries.iter().map(|entry| {
            let start = match entry {
                Entry::Records { from, to, .. } => format!("{}->>{}", id(from), id(to)),
                Entry::Response { from, to, tone: Tone::Failure, .. } => {
                    format!("{}--x{}", id(from), id(to))
                }
                Entry::Response { from, to, .. } => format!("{}-->>{}", id(from), id(to)),
                Entry::Note { node: None, .. } => {
                    format!("Note over P,{}:wrap", id(self.nodes.last().unwrap_or(&Node::Producer)))
                }
                Entry::Note { node: Some(node), .. }
                | Entry::Stop { node, .. }
                | Entry::Start { node, .. } => format!("Note over {}", id(node)),
            };
            format!("{start}: {}", escaped(entry.text()))
        });
        participants
            .chain(entries)
            .fold("sequenceDiagram\n".to_owned(), |text, line| text + "  " + &line + "\n")
    }
}

impl Extend<Entry> for Sequence {
    fn extend<T: IntoIterator<Item = Entry>>(&mut self, entries: T) {
        entries.into_iter().for_each(|entry| self.push(entry));
    }
}

/// Mermaid ends a text at `;` and `#`, and reads tags, directives and formulas in it.
fn escaped(text: &str) -> String {
    let escape = |c: char| match c {
        ';' | '#' | '<' | '>' | '&' | '%' | '$' => format!("#{};", u32::from(c)),
        '\n' => " ".to_owned(),
        c => c.to_string(),
    };
    text.chars().map(escape).collect()
}
