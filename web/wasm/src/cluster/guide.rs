//! What can be pasted, shown in place of an answer.

use highwater_assessment::{Answer, Block, html};
use highwater_messages::{Lang, cluster as text, my_app};
use highwater_protocol::node_ids::NodeIds;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct GuideProps {
    pub(super) lang: Lang,
    /// Whether the user came with the question about an application, which the form already asks.
    pub(super) is_for_application: bool,
}

#[component]
pub(super) fn Guide(&GuideProps { lang, is_for_application }: &GuideProps) -> Html {
    let command = |text: &str| command(text, lang);
    let describe = command("kafka-topics.sh --bootstrap-server localhost:9092 --describe");
    if is_for_application {
        return html! {
            <section class="guide">
                <p>{ my_app::guide(lang) }</p>
                <p>{ my_app::guide_topic(lang) }</p>
                { describe }
            </section>
        };
    }
    html! {
        <section class="guide">
            <h2>{ text::guide_topics(lang) }</h2>
            { describe }
            { command("kafka-metadata-quorum.sh --bootstrap-server localhost:9092 describe --replication") }
            <p>{ text::guide_answers(lang) }</p>
            <p class="hint">{ text::guide_others(lang) }</p>
            <p>{ text::guide_snapshot(lang) }</p>
            { command("highwater snapshot --bootstrap-server localhost:9092 -o cluster.json") }
            <h2>{ my_app::question(lang) }</h2>
            <p>{ my_app::guide(lang) }</p>
            <h2>{ text::guide_files(lang) }</h2>
            <ul>
                <li>{ text::guide_logs(lang) }</li>
                for name in ["leader-epoch-checkpoint", "replication-offset-checkpoint", "docker-compose.yml", "server.properties", "Strimzi Kafka, KafkaNodePool", "kafka-consumer-groups.sh --describe"] {
                    <li><code>{ name }</code></li>
                }
            </ul>
        </section>
    }
}

/// A command with a button that copies it.
pub(super) fn command(text: &str, lang: Lang) -> Html {
    let code = Block::Code { text: text.to_owned(), copy: Some(text::copy(lang)) };
    let answer = Answer { blocks: vec![code], ..Answer::default() };
    Html::from_html_unchecked(html::render(&answer, &NodeIds::default()).into())
}
