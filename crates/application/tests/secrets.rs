//! No output repeats anything but the values of simulated settings.

use highwater_assessment::html;
use highwater_protocol::node_ids::NodeIds;

use crate::try_files;

#[test]
fn no_secret_is_printed_or_linked() {
    let yaml = |producer: &str| {
        format!(
            "spring:\n  datasource:\n    password: SECRET\n  kafka:\n    bootstrap-servers: SECRET:9092\n    ssl.key-password: SECRET\n    \
             properties:\n      sasl.jaas.config: a password=\"SECRET\";\n    consumer:\n      group-id: SECRET\n      properties.group.instance.id: SECRET\n    producer:{producer}\n"
        )
    };
    let mut answered = 0;
    for text in [
        yaml("\n      acks: 1 # SECRET\n      client-id: SECRET"),
        yaml(" {acks: 1, client-id: SECRET}"),
        yaml("\n      acks: SECRET"),
        yaml("\n      acks: ${spring.datasource.password}"),
        yaml("\n      acks: \"SECRET"),
        yaml("\n      transaction-id-prefix: SECRET"),
        yaml("\n      acks: ${A:SECRET}"),
        "acks=1\nsasl.jaas.config=a required\n  password=\"SECRET\";\nSECRET/x+y==\nSECRET\npartition.assignment.strategy=SECRET".to_owned(),
        "JAVA_TOOL_OPTIONS=-Dspring.kafka.producer.acks=1 -Ddb.user=SECRET".to_owned(),
        "JAVA_TOOL_OPTIONS=-Dspring.kafka.producer.acks=1 -javaagent:SECRET".to_owned(),
        r#"SPRING_APPLICATION_JSON={"spring.kafka.producer.acks":1,"a":"SECRET"}"#.to_owned(),
        "spring.kafka.producer.acks=all\nspring.config.import=configserver:https://a:SECRET@b".to_owned(),
        "spring.kafka.producer.acks=all\napp.kafka.options=acks=1;user=SECRET".to_owned(),
        "acks=${file:/SECRET:SECRET}".to_owned(),
        "SECRET ProducerConfig values:\n\tacks = 1\n\tclient.id = SECRET\n\tssl.key.password = SECRET\n".to_owned(),
    ] {
        let output = match try_files(&[("", &text)], "") {
            Ok(report) => {
                answered += 1;
                let page = html::render(&report.document(Some(&str::to_owned)), &NodeIds::default());
                // A link has the scenarios of the JSON, compressed.
                page + &report.markdown(&str::to_owned) + &serde_json::to_string(&report).unwrap()
            }
            Err(error) => error,
        };
        assert!(!output.to_uppercase().contains("SECRET"), "{text}\n{output}");
    }
    assert_eq!(answered, 11);
}
