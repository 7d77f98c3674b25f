//! What can be pasted, shown in place of an answer.

use highwater_answers::{Answer, Block, html};
use highwater_phrase::{Lang, cluster as text};
use highwater_protocol::node_ids::NodeIds;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct GuideProps {
    pub(super) lang: Lang,
}

#[component]
pub(super) fn Guide(&GuideProps { lang }: &GuideProps) -> Html {
    let command = Block::Code {
        text: "kafka-topics.sh --bootstrap-server localhost:9092 --describe".to_owned(),
        copy: Some(text::copy(lang)),
    };
    let command = Answer { blocks: vec![command], ..Answer::default() };
    html! {
        <section class="guide">
            <h2>{ text::guide_topics(lang) }</h2>
            { Html::from_html_unchecked(html::render(&command, &NodeIds::default()).into()) }
            <p>{ text::guide_answers(lang) }</p>
            <p class="hint">{ text::guide_others(lang) }</p>
            <h2>{ text::guide_files(lang) }</h2>
            <ul>
                for name in ["leader-epoch-checkpoint", "replication-offset-checkpoint", "docker-compose.yml", "kafka-consumer-groups.sh --describe"] {
                    <li><code>{ name }</code></li>
                }
            </ul>
        </section>
    }
}
