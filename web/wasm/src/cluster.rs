//! before.html: a form for what an operator has, a picture of the cluster, and the report.
//!
//! A worker computes every verdict and sentence about the cluster. The input is sent nowhere and kept nowhere, since it can have passwords.

mod application;
mod attachments;
mod buttons;
mod fields;
mod form;
mod guide;
mod mark;
pub mod messages;
mod page;
mod picture;
mod verdict;

use highwater_messages::Lang;

/// A cluster with three racks, a lagging broker and a topic with one replica.
pub const EXAMPLE: &str = include_str!("cluster/examples/cluster.txt");

/// Mounts the page on `#app`. The language's catalog must be installed.
pub fn mount(lang: Lang, text: String, wants_example: bool) {
    if let Some(root) = crate::page::element("app") {
        let props = page::PageProps { lang, text, wants_example };
        yew::Renderer::<page::Page>::with_root_and_props(root, props).render();
    }
}

/// The address that opens a link of the playground.
#[must_use]
pub fn link_href(link: &str, lang: Lang) -> String {
    format!("./?lang={}#{link}", lang.tag())
}

/// The address that opens a scenario in the playground. Browsers don't send its fragment to the server.
#[must_use]
pub fn playground_href(scenario: &str, lang: Lang) -> String {
    let (slug, text) = (highwater_scenario::link::OWN_TEXT, js_sys::encode_uri_component(scenario));
    link_href(&format!("{slug}?text={text}"), lang)
}
