//! The comparison of two setups as a document that stands alone.

use highwater_assessment::assessment::{Assessment, Measure, short_duration};
use highwater_assessment::{Answer, Block, Line, Piece, Row, assumptions, clients};
use highwater_messages::capacity::{size, speed};
use highwater_messages::{Lang, grouped, menus, step, tradeoffs as words};
use highwater_scenario::failures::HEALTHY;
use highwater_scenario::link::{Link, OWN_TEXT};
use highwater_scenario::own_cluster::{ClusterShape, Load};
use highwater_scenario::{Setup, Timeline};
use highwater_storyboard::label::blames_last_leader;

use super::{Cell, Table, alike_summary};

impl Table<'_> {
    /// The link that opens the table, with the first column pinned.
    #[must_use]
    pub fn link(&self) -> Link {
        let (first, last) = (self.columns[0].1, self.columns[self.columns.len() - 1].1);
        let healthy = last.healthy();
        let text = healthy.scenario.is_own_cluster().then(|| healthy.text.clone());
        Link {
            slug: if text.is_some() { OWN_TEXT } else { HEALTHY }.to_owned(),
            text,
            settings: healthy.settings(&last.settings),
            pinned: Some(first.written()),
            ..Link::default()
        }
    }

    /// The main differences, the rows that differ, the others in a line, the assumptions and a link.
    #[must_use]
    pub fn document(&self, href: Option<String>, lang: Lang) -> Answer {
        let text = |text: String| Block::Text(Line::text(text));
        let mut blocks = Vec::from_iter(self.main_differences(lang).into_iter().map(text));
        let (differing, alike) = self.differing_and_alike();
        let headings = Vec::from_iter((0..self.columns.len()).map(|it| self.heading(it, lang)));
        let names = self.columns.iter().zip(&headings).map(|((name, _), heading)| {
            if heading.differences.is_empty() {
                name.clone()
            } else {
                format!("{name}: {}", heading.differences)
            }
        });
        let row = |title: String, cells: Vec<String>| Row {
            cells: [title].into_iter().chain(cells).map(Line::text).collect(),
            stands_out: false,
        };
        let mut rows = vec![row(
            words::row_settings(lang),
            headings.iter().map(|it| it.settings.clone()).collect(),
        )];
        let has_zones = headings.iter().any(|heading| !heading.zones.is_empty());
        if has_zones {
            let zones = headings.iter().map(|heading| heading.zones.join(" · ")).collect();
            rows.push(row(words::row_zones(lang), zones));
        }
        rows.extend(differing.iter().map(|it| {
            let labels = it.cells.iter().filter_map(|cell| Some(cell.label(lang)?.text()));
            row(it.failure.title(lang), labels.collect())
        }));
        rows.extend(self.standing_costs(lang).into_iter().map(|(title, it)| row(title, it.into())));
        let head = [String::new()].into_iter().chain(names).collect();
        blocks.push(Block::Table { name: words::tab_failures(lang), head, rows });
        blocks.extend(has_zones.then(|| text(words::placement_legend(lang))));
        blocks.extend(alike_summary(&alike, lang).map(|head| {
            let lines = alike
                .iter()
                .map(|it| format!("{}: {}", it.failure.title(lang), self.line(it, lang)));
            Block::List { head, items: lines.map(Line::text).collect() }
        }));
        let items = self.assumptions(has_zones, lang).into_iter().map(Line::text).collect();
        blocks.push(Block::List { head: words::assumptions(lang), items });
        let link = href.map(|href| Piece::Link { text: words::open_comparison(lang), href });
        blocks.extend(link.map(|link| Block::Text(Line(vec![link]))));
        Answer { blocks, ..Answer::default() }
    }

    /// What holds for every column comes once, and anything else after its column's name.
    fn assumptions(&self, has_zones: bool, lang: Lang) -> Vec<String> {
        let mut all = vec![words::assume_simulated(lang), words::assume_repairs(lang)];
        all.push(if has_zones { words::assume_zones(lang) } else { words::assume_two_zones(lang) });
        let has_run = |is_meant: fn(&Assessment) -> bool| {
            self.rows.iter().flat_map(|row| &row.cells).filter_map(Cell::result).any(is_meant)
        };
        if has_run(blames_last_leader) {
            all.push(words::assume_disk_report(lang));
        }
        if has_run(|run| Measure::Keys.of(run).is_some_and(|keys| keys.number == 0)) {
            all.push(words::assume_no_keys(lang));
        }
        if !has_run(|run| run.outcome.bytes.is_some()) {
            all.push(words::latency_note(lang));
        }
        let own = Vec::from_iter(self.columns.iter().map(|(_, it)| of_setup(it.setup(), lang)));
        let is_shared = |sentence: &&String| own.iter().all(|others| others.contains(sentence));
        for ((name, _), sentences) in self.columns.iter().zip(&own) {
            all.extend(
                sentences.iter().filter(|it| !is_shared(it)).map(|it| format!("{name}: {it}")),
            );
        }
        all.extend(own[0].iter().filter(is_shared).cloned());
        all
    }
}

fn of_setup(Setup { scenario, settings }: Setup, lang: Lang) -> Vec<String> {
    let (shape, load) = (ClusterShape::of(&scenario), Load::of(&scenario));
    let partitions = scenario.topics().first().map_or(0, |topic| topic.partitions);
    let topic = scenario.topics().first().map(|topic| &*topic.name);
    let traffic = topic.zip(shape.rate).filter(|(_, rate)| *rate > 1);
    let traffic =
        traffic.map(|(topic, rate)| words::assume_traffic(lang, topic, grouped(rate.into())));
    let Ok(run) = Timeline::run(scenario, settings) else { return Vec::new() };
    let state = run.last_clusters().source();
    let cluster = [
        match state.brokers().len() {
            1 => menus::one_broker(lang),
            count => menus::brokers(lang, count),
        },
        match partitions {
            1 => menus::one_partition(lang),
            count => menus::partitions(lang, count),
        },
        match (shape.controllers, shape.is_combined) {
            (0, _) => menus::shape_always_up(lang),
            (1, _) => menus::shape_one_controller(lang),
            (count, false) => menus::shape_controllers(lang, count),
            (count, true) => menus::shape_combined(lang, count),
        },
    ];
    let load = load.map(|load| {
        words::assume_load(lang, size(load.size), speed(load.write_rate), speed(load.copy_speed))
    });
    let release = format!("Kafka {}", state.kafka().label());
    let timeout = short_duration(lang, state.config().timings.session_timeout);
    let cluster = words::assume_cluster(lang, release, step::list(lang, &cluster), timeout);
    let of_run = [clients::paragraph(&run, lang), assumptions::paragraph(&run, lang)];
    [Some(cluster), load, traffic].into_iter().chain(of_run).flatten().collect()
}
