//! "What do I set?": the explorer's card as a table, in which each number leads to a figure of its shortest accident.
//!
//! Every number is the explorer's. This module only lays out the rows.

use std::fmt::Write;

use highwater_explorer::map::{CardFigure, CardQuestion, Fewest, MapPlace, default_card};
use highwater_messages::Lang;
use highwater_messages::site::{self, SiteText};

/// The row that most clusters should have, as replicas and minimum.
const ADVISED: (u8, u8) = (3, 2);

/// The settings that are worth a row of their own, in the order in which the card has them behind the sizes.
fn variants(lang: Lang) -> [&'static str; 3] {
    [
        "<code>unclean.<wbr />leader.<wbr />election.<wbr />enable=true</code>",
        "<code>acks=1</code>",
        SiteText::ElrOff.text(lang),
    ]
}

/// Where the number of replicas is chosen, without a script: `card.css` shows the rows of the one that is checked.
pub(crate) fn html(lang: Lang, root: &str) -> String {
    let card = default_card();
    let places = CardFigure::places();
    let (sizes, others) = places.split_at(places.len().saturating_sub(variants(lang).len()));
    let most = sizes.iter().map(|place| place.replication_factor).max();
    let (mut choices, mut bodies) = (String::new(), String::new());
    for replicas in 1..=most.unwrap_or(0) {
        let checked = if replicas == ADVISED.0 { " checked" } else { "" };
        // Writing to a string can't fail.
        let _ = write!(
            choices,
            "<label><input type=\"radio\" name=\"replicas\" value=\"{replicas}\"{checked} /> {replicas}</label>"
        );
        let _ = write!(bodies, "<tbody class=\"rf-{replicas}\">");
        for place in sizes.iter().filter(|place| place.replication_factor == replicas) {
            let min = place.min_insync_replicas;
            let advised = if (replicas, min) == ADVISED {
                format!(" <small>{}</small>", SiteText::Recommended.text(lang))
            } else {
                String::new()
            };
            let name = format!("<code>min.<wbr />insync.<wbr />replicas={min}</code>{advised}");
            let _ = write!(bodies, "{}", line(lang, root, &name, &card, *place));
        }
        bodies.push_str("</tbody>");
    }
    let mut worth = String::new();
    for (place, name) in others.iter().zip(variants(lang)) {
        worth.push_str(&line(lang, root, name, &card, *place));
    }
    let mut kinds = String::new();
    let names = [SiteText::ByCrash, SiteText::ByPowerFailure, SiteText::ByEither];
    for ((value, _), words) in KINDS.iter().zip(names.map(|name| name.text(lang))) {
        let checked = if *value == "any" { " checked" } else { "" };
        let _ = write!(
            kinds,
            "<label><input type=\"radio\" name=\"death\" value=\"{value}\"{checked} /> {words}</label>"
        );
    }
    let is_open = card.iter().any(|figure| matches!(figure.fewest, Fewest::AtMost(_)));
    let open = SiteText::UpperBound.text(lang);
    let open = if is_open { open } else { "" };
    let [ask, death, caption, writes, up, down, lost, other, which] = [
        SiteText::TableReplicas,
        SiteText::TableFailure,
        SiteText::TableCaption,
        SiteText::TableWrites,
        SiteText::TableAllUp,
        SiteText::TableOneDown,
        SiteText::TableLost,
        SiteText::TableVariants,
        SiteText::TableNote,
    ]
    .map(|text| text.text(lang));
    format!(
        "<div class=\"card\">\
         <fieldset><legend>{ask}</legend>{choices}</fieldset>\
         <fieldset class=\"death\"><legend>{death}</legend>{kinds}</fieldset>\
         <table><caption>{caption}</caption><thead>\
         <tr><td rowspan=\"2\"></td><th colspan=\"2\" scope=\"colgroup\">{writes}</th>\
         <th rowspan=\"2\" scope=\"col\">{lost}</th></tr>\
         <tr><th scope=\"col\">{up}</th><th scope=\"col\">{down}</th></tr></thead>\
         {bodies}\
         <tbody><tr><th colspan=\"4\" scope=\"rowgroup\">{other}</th></tr>{worth}</tbody></table>\
         <p>{which} {open}</p></div>\n"
    )
}

/// The ways in which brokers die, as `card.css` knows them, with what is asked about each.
const KINDS: [(&str, CardQuestion); 3] = [
    ("crash", CardQuestion::LoseByCrash),
    ("power", CardQuestion::LoseByPowerCut),
    ("any", CardQuestion::Lose),
];

fn line(lang: Lang, root: &str, name: &str, card: &[CardFigure], place: MapPlace) -> String {
    let shown = |question| {
        let found = card.iter().find(|figure| (figure.place, figure.question) == (place, question));
        found.map_or_else(|| "?".to_owned(), |figure| number(lang, root, figure))
    };
    let mut cells = String::new();
    for question in CardQuestion::COLUMNS {
        let cell = if question == CardQuestion::Lose {
            let kind = |(value, question)| {
                format!("<span class=\"by-{value}\">{}</span>", shown(question))
            };
            KINDS.map(kind).concat()
        } else {
            shown(question)
        };
        // Writing to a string can't fail.
        let _ = write!(cells, "<td>{cell}</td>");
    }
    format!("<tr><th scope=\"row\">{name}</th>{cells}</tr>")
}

/// A number as a link to its accident. What is not certain is no accident.
fn number(lang: Lang, root: &str, figure: &CardFigure) -> String {
    let stops = matches!(figure.question, CardQuestion::Block | CardQuestion::BlockOneDown);
    let (shown, title) = match figure.fewest {
        Fewest::Unknown => return "?".to_owned(),
        Fewest::MoreThan(faults) if figure.place.replication_factor <= faults => {
            return site::no_loss_with(lang, faults);
        }
        Fewest::MoreThan(faults) => {
            return site::at_least(lang, faults + 1);
        }
        Fewest::Faults(0) if stops => (
            SiteText::AlreadyStopped.text(lang).to_owned(),
            SiteText::AlreadyStoppedTitle.text(lang).to_owned(),
        ),
        Fewest::Faults(0) => (
            SiteText::LostAnyway.text(lang).to_owned(),
            SiteText::LostAnywayTitle.text(lang).to_owned(),
        ),
        Fewest::Faults(faults) | Fewest::AtMost(faults) => {
            let bound = if matches!(figure.fewest, Fewest::AtMost(_)) { "≤ " } else { "" };
            let failures = if faults == 1 {
                SiteText::OneFails.text(lang).to_owned()
            } else {
                site::several_fail(lang, faults)
            };
            let title = if stops { site::writes_stop } else { site::record_lost };
            (format!("{bound}{}", site::broker_count(lang, faults)), title(lang, &failures))
        }
    };
    let Some(accident) = figure.scenario() else { return shown };
    let tag = lang.tag();
    let text = format!("scenario accident\ntitle {tag} \"{title}\"\n{accident}");
    format!(
        "<a href=\"{root}figure.html#lang={tag}&amp;text={}\" aria-label=\"{shown}: {title}\">{shown}</a>",
        in_address(&text)
    )
}

/// A text as `web/elements/figure/page.ts` reads it behind the `#`. Letters of any language may stand there as they are.
fn in_address(text: &str) -> String {
    let mut out = String::with_capacity(text.len() + text.len() / 8);
    for c in text.trim_end().chars() {
        match c {
            ' ' => out.push('+'),
            '\n' | '"' | '%' | '+' | '&' | '#' | '<' | '>' | '`' => {
                // Writing to a string can't fail.
                let _ = write!(out, "%{:02X}", u32::from(c));
            }
            c => out.push(c),
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use highwater_figure::Figure;
    use highwater_scenario::Held;
    use highwater_scenario::Settings;

    use super::*;

    /// The texts behind the links of a card.
    fn accidents(card: &str) -> Vec<String> {
        let links = card.split("&amp;text=").skip(1);
        let texts = links.filter_map(|link| link.split('"').next());
        texts.map(plain).collect()
    }

    fn plain(address: &str) -> String {
        let mut pieces = address.split('%');
        let mut text = pieces.next().unwrap_or_default().to_owned();
        for piece in pieces {
            let (code, rest) = piece.split_at(2);
            text.extend(u32::from_str_radix(code, 16).ok().and_then(char::from_u32));
            text.push_str(rest);
        }
        text.replace('+', " ")
    }

    #[test]
    fn every_accident_is_played_to_its_end() {
        for lang in Lang::ALL {
            let accidents = accidents(&html(lang, ""));
            let places = CardFigure::places();
            let known = |f: &&CardFigure| {
                places.contains(&f.place)
                    && matches!(f.fewest, Fewest::Faults(_) | Fewest::AtMost(_))
            };
            let known = default_card().iter().filter(known).count();
            assert_eq!(accidents.len(), known);
            for text in accidents {
                let figure = Figure::parse(&text, Settings::default());
                let figure = figure.unwrap_or_else(|mistakes| panic!("{text}: {mistakes:?}"));
                let take = figure.take().unwrap_or_else(|| panic!("{text}"));
                assert!(take.is_whole(), "{text}");
                let held = take
                    .timeline()
                    .expectations()
                    .iter()
                    .all(|expected| expected.held == Held::Yes);
                assert!(held, "{text}");
                assert!(text.contains("until lost r1") || text.contains("expect not acked r1"));
                assert_eq!(
                    take.scenes().iter().any(|scene| scene.is_loss),
                    text.contains("lost r1")
                );
            }
        }
    }

    #[test]
    fn one_size_is_chosen_and_each_has_its_rows() {
        let card = html(Lang::En, "../");
        let chosen = card.matches(" checked").count();
        let both = ["\"replicas\" value=\"3\" checked", "\"death\" value=\"any\" checked"];
        assert!(chosen == 2 && both.iter().all(|choice| card.contains(choice)), "{card}");
        for replicas in 1..=5 {
            let rows = card.split(&format!("<tbody class=\"rf-{replicas}\">")).nth(1);
            let rows = rows.and_then(|rest| rest.split("</tbody>").next()).unwrap_or_default();
            assert_eq!(rows.matches("<tr>").count(), replicas);
        }
        assert!(card.contains("href=\"../figure.html#lang=en&amp;text=scenario+accident%0A"));
        assert!(card.contains(">lost even if none fails</a>") && !card.contains(">none</a>"));
        // No number of processes that die loses a record.
        assert_eq!(card.matches("<span class=\"by-crash\">not with 3</span>").count(), 4);
        assert_eq!(card.matches("<span class=\"by-crash\">not with 5</span>").count(), 5);
        assert!(!card.contains(">?<") && !card.contains('≤'));
    }
}
