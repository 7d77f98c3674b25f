//! Bars for a copy, a log recovery and a disk that fills.

use highwater_messages::capacity as words;

use super::Diagram;
use super::canvas::{class, rect, when};
use super::text::Line;
use crate::draw::{Shape, Style};
use crate::layout::Box4;
use crate::model::LaneView;
use crate::sizes::BrokerSizes;

/// From here on, a disk is drawn as nearly full.
const NEARLY_FULL: u8 = 90;

/// What takes the place of a replica's records.
struct Bar {
    percent: u8,
    never_ends: bool,
    wordings: Vec<String>,
}

impl Diagram<'_> {
    pub(super) fn sizes(&self, broker: u8) -> Option<&BrokerSizes> {
        self.applications?.sizes.get(&broker)
    }

    /// The long and the short label of a broker that slows down the producers.
    pub(super) fn write_limit(&self, broker: u8) -> Option<[String; 2]> {
        let (rate, lang) = (words::speed(self.sizes(broker)?.write_limit?), self.locale.lang);
        Some([words::limits_writes(lang, &rate), words::max_rate(lang, &rate)])
    }

    /// Whether a bar takes the place of a replica's records.
    pub(super) fn has_bar(&self, lane: &LaneView) -> bool {
        self.bar(lane).is_some()
    }

    fn bar(&self, lane: &LaneView) -> Option<Bar> {
        let (sizes, lang) = (self.sizes(lane.broker)?, self.locale.lang);
        if let Some((ms, percent)) = sizes.log_recovery {
            let time = words::estimate(lang, ms);
            return Some(Bar {
                percent,
                never_ends: false,
                wordings: vec![words::recovering(lang, &time), words::recovery(lang), time],
            });
        }
        let copy = sizes.catch_ups.iter().find(|it| it.partition.0 == lane.partition)?;
        Some(Bar {
            percent: copy.percent(),
            never_ends: copy.time_left.is_none(),
            wordings: words::progress(lang, copy),
        })
    }
}

fn filled(area: Box4, percent: u8) -> Box4 {
    Box4 { w: area.w * i32::from(percent) / 100, ..area }
}

/// The progress of a replica that is being copied or recovered.
pub(super) fn of_replica(diagram: &Diagram<'_>, lane: &LaneView, area: Box4) -> Option<Shape> {
    let Bar { percent, never_ends, wordings } = diagram.bar(lane)?;
    let tone = when(never_ends, Style::Bad);
    let mut shapes =
        vec![rect([Style::BarTrack], area, 4), rect([Style::Bar, tone], filled(area, percent), 4)];
    shapes.extend(
        Line::first(&wordings, Style::Strong, area.w - 4).map(|it| it.centred(area.centre())),
    );
    Some(Shape::group(u32::MAX - 2, class([]), (0, 0), shapes))
}

pub(super) fn of_disk(diagram: &Diagram<'_>, broker: u8, card: Box4) -> Option<Shape> {
    Some(gauge(card, diagram.sizes(broker)?.percent_full?))
}

/// How full a disk or a buffer is, along the lower edge of its card.
pub(super) fn gauge(card: Box4, percent: u8) -> Shape {
    let area = Box4 { x: card.x + 6, y: card.bottom() - 2, w: card.w - 12, h: 2 };
    rect([Style::Gauge, when(percent >= NEARLY_FULL, Style::Bad)], filled(area, percent), 1)
}

pub(super) fn describe(diagram: &Diagram<'_>) -> impl Iterator<Item = String> {
    let lanes = diagram.scene.brokers.iter().flat_map(|it| &it.lanes);
    let limits = diagram.scene.brokers.iter().filter_map(|broker| {
        let [label, _] = diagram.write_limit(broker.id)?;
        Some(format!("{}, {label}", diagram.locale.broker(broker.id)))
    });
    limits.chain(lanes.filter_map(|lane| {
        Some(format!(
            "{}, {}, {}",
            diagram.locale.broker(lane.broker),
            lane.name,
            diagram.bar(lane)?.wordings.first()?
        ))
    }))
}
