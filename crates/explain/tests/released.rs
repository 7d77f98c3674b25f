//! Every public item of `588ab220` is at its path, with its shape. This file must compile and pass unchanged.
#![allow(deprecated)]

use std::fmt::Debug;

use highwater_explain::examples::{COMPOSE, CONSUMER_GROUP, EPOCHS, HIGH_WATERMARKS};
use highwater_explain::{
    Bar, Error, Explanation, Fill, Finding, Input, Kind, Link, MAX_BYTES, NodeCard, Section,
    Segment, explain,
};
use highwater_phrase::Lang;
use serde::Serialize;
use serde::de::DeserializeOwned;

const _: [usize; 2] = [MAX_BYTES, Section::BARS_SHOWN];
const _: fn(&Explanation, Lang, bool) -> String = Explanation::to_text;

fn is_data<T: Clone + Eq + Debug + Serialize + DeserializeOwned + Send + Sync>() {}
fn is_copy<T: Copy + Debug + Send + Sync>() {}
fn is_error<T: std::error::Error>() {}

const _: &[fn()] = &[
    is_data::<Bar>,
    is_data::<Error>,
    is_data::<Explanation>,
    is_data::<Fill>,
    is_data::<Finding>,
    is_data::<Kind>,
    is_data::<Link>,
    is_data::<NodeCard>,
    is_data::<Section>,
    is_data::<Segment>,
    is_copy::<Fill>,
    is_copy::<Input<'static>>,
    is_copy::<Kind>,
    is_error::<Error>,
];

/// Compiles if a type has these public fields.
macro_rules! fields {
    ($name:ident { $($field:ident: $type:ty),* }) => {
        const _: fn($name) = |value| { $(let _: $type = value.$field;)* };
    };
}

fields!(Explanation { sections: Vec<Section>, skipped: Option<String>, rest: Vec<String> });
fields!(Section {
    kind: Kind,
    source: String,
    headline: String,
    bars: Vec<Bar>,
    legend: String,
    nodes: Vec<NodeCard>,
    findings: Vec<Finding>,
    assumptions: Vec<String>,
    background: Vec<String>,
    scenario: Option<String>,
    related: Vec<Link>
});
fields!(Bar { name: String, description: String, segments: Vec<Segment>, mark: Option<u8> });
fields!(Segment { from: u8, to: u8, fill: Fill, start: Option<String> });
fields!(NodeCard { name: String, details: Vec<String>, broker: bool });
fields!(Finding { text: String, warning: bool });
fields!(Link { slug: String, title: String });
fields!(Error { file: String, line: usize, message: String });

const _: fn(Fill) -> Option<u32> = |fill| match fill {
    Fill::Epoch(epoch) | Fill::LatestEpoch(epoch) => Some(epoch),
    Fill::Below | Fill::Lag | Fill::Unknown => None,
};

fn read(name: &str, text: &str) -> Option<Result<Explanation, Error>> {
    explain(&[Input::new(name, text)], Lang::En)
}

#[test]
fn each_example_is_explained() {
    let kinds = [COMPOSE, EPOCHS, HIGH_WATERMARKS, CONSUMER_GROUP]
        .map(|text| read("", text).unwrap().unwrap().sections[0].kind);
    assert_eq!(kinds, [Kind::Compose, Kind::Epochs, Kind::Offsets, Kind::ConsumerGroup]);
}

#[test]
fn topics_are_left_for_the_caller_and_an_error_has_its_place() {
    let topic = "Topic: t Partition: 0 Leader: 1 Replicas: 1 Isr: 1";
    assert_eq!(read("", topic), None);
    let rest = read("", &format!("0\n1\n0 0\n{topic}")).unwrap().unwrap().rest;
    assert_eq!(rest, [format!("\n\n\n{topic}")]);
    let error = read("epochs", "0\n2\n0 0\n4 l7").unwrap().unwrap_err();
    assert_eq!((&*error.file, error.line), ("epochs", 4));
}
