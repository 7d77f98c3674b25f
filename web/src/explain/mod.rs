//! Shows the explanation of checkpoint files, Docker Compose files and consumer groups.

use std::rc::Rc;

use highwater_before::files::{Bar, Explanation, Fill, Section, Segment};
use highwater_phrase::{Lang, files as text};
use yew::prelude::*;

/// The properties of [`ExplanationView`].
#[derive(PartialEq, Properties)]
pub struct ExplanationProps {
    /// What to show.
    pub explanation: Rc<Explanation>,
    /// Its language.
    pub lang: Lang,
    /// Opens a scenario text in the playground.
    pub open: Callback<String>,
}

/// One section for each cluster, group or set of checkpoints.
#[component]
pub fn ExplanationView(props: &ExplanationProps) -> Html {
    let Explanation { sections, skipped, .. } = &*props.explanation;
    let (shown, show_all) = use_first(sections.len(), props.lang);
    html! {
        <div class="explain" data-testid="explanation">
            if let Some(skipped) = skipped { <p class="explain-aside">{ skipped }</p> }
            for section in &sections[..shown] {
                <SectionView section={section.clone()} lang={props.lang} open={&props.open} />
            }
            { show_all }
        </div>
    }
}

/// How many items of a list to show, and the button for the others.
#[hook]
fn use_first(count: usize, lang: Lang) -> (usize, Html) {
    let expanded = use_state(|| 0);
    if count <= Section::BARS_SHOWN || count == *expanded {
        return (count, Html::default());
    }
    let onclick = move |_| expanded.set(count);
    (
        Section::BARS_SHOWN,
        html! { <button type="button" {onclick}>{ text::show_all(lang, count) }</button> },
    )
}

#[derive(PartialEq, Properties)]
struct SectionProps {
    section: Section,
    lang: Lang,
    open: Callback<String>,
}

#[component]
fn SectionView(&SectionProps { ref section, lang, ref open }: &SectionProps) -> Html {
    let (shown, show_all) = use_first(section.bars.len(), lang);
    html! {
        <section>
            <p class="explain-aside">{ &section.source }</p>
            <h2>{ &section.headline }</h2>
            if !section.bars.is_empty() {
                <figure>
                    { for section.bars[..shown].iter().map(bar) }
                    { show_all }
                    <figcaption class="explain-aside">{ &section.legend }</figcaption>
                </figure>
            }
            if let Some(scenario) = section.scenario.clone() {
                <ul class="explain-nodes">
                    for node in &section.nodes {
                        <li data-broker={node.broker.to_string()}>
                            <b>{ &node.name }</b>
                            for detail in &node.details { <span>{ detail }</span> }
                        </li>
                    }
                </ul>
                <button type="button" class="primary" onclick={open.reform(move |_| scenario.clone())}>{ text::open(lang) }</button>
            }
            for finding in &section.findings {
                <p class={classes!(finding.warning.then_some("explain-warning"))}>{ &finding.text }</p>
            }
            { list(text::title_assumptions(lang), section.assumptions.iter().map(Html::from)) }
            { list(text::title_background(lang), section.background.iter().map(Html::from)) }
            { list(text::title_related(lang), section.related.iter().map(|link| html! {
                <a href={format!("./?lang={}#{}", lang.tag(), link.slug)} target="_blank">{ &link.title }</a>
            })) }
        </section>
    }
}

fn list(title: String, items: impl ExactSizeIterator<Item = Html>) -> Html {
    html! {
        if items.len() > 0 {
            <h3>{ title }</h3>
            <ul>for item in items { <li>{ item }</li> }</ul>
        }
    }
}

/// Only horizontal positions scale, so the text keeps its size on a phone.
fn bar(bar: &Bar) -> Html {
    let has_offsets = bar.segments.iter().any(|segment| segment.start.is_some());
    html! {
        <div class="explain-bar">
            <p><b>{ &bar.name }</b>{ " " }<span class="explain-aside">{ &bar.description }</span></p>
            <svg aria-hidden="true" width="100%" height={if has_offsets { "48" } else { "32" }}>
                { for bar.segments.iter().map(segment) }
                if let Some(x) = bar.mark {
                    <line class={classes!(has_offsets.then_some("explain-divergence"))} x1={percent(x)} x2={percent(x)} y1="0" y2="32" />
                }
            </svg>
        </div>
    }
}

fn segment(segment: &Segment) -> Html {
    let (fill, epoch) = match segment.fill {
        Fill::Epoch(epoch) => ("epoch", Some(epoch)),
        Fill::LatestEpoch(epoch) => ("latest", Some(epoch)),
        Fill::Below => ("below", None),
        Fill::Lag => ("lag", None),
        Fill::Unknown => ("unknown", None),
    };
    let x = || percent(segment.from);
    html! {
        <g data-fill={fill} data-colour={epoch.map(|epoch| (epoch % 4).to_string())}>
            <rect x={x()} y="4" width={percent(segment.to - segment.from)} height="24" rx="4" />
            if let Some(epoch) = epoch { <text class="explain-epoch" x={x()} dx="7" y="20">{ format!("e{epoch}") }</text> }
            if let Some(start) = &segment.start { <text x={x()} y="45">{ start }</text> }
        </g>
    }
}

fn percent(value: u8) -> String {
    format!("{value}%")
}
