//! Commands that stop and start brokers, beside a description.

use serde_json::json;

use super::understood::file;
use super::{answer, assert_answer, topic};

#[test]
fn a_stop_above_the_description_needs_its_own_start() {
    for (commands, passes) in [
        ("$ docker kill kafka-3", false),
        ("$ docker stop kafka-3\nkafka-3\n$ docker start kafka-3\nkafka-3", true),
        ("$ docker start kafka-3; docker stop kafka-3", false),
        ("$ docker stop kafka-2 kafka-3 && docker start kafka-3", false),
        ("$ docker stop kafka-3\n$ docker start grafana\n# start kafka-3", false),
        ("$ docker stop -t 60 lab-kafka3-1\n$ docker compose up -d kafka3", true),
        ("$ docker compose down\n$ docker compose up -d", true),
        ("# stop broker 3\n$ docker restart kafka-3", true),
        ("$ docker stop kafka-ui\n$ rm plan.json\n$ rm -r build", true),
        ("$ ssh k3 systemctl stop kafka\n$ ssh k2 systemctl start kafka", false),
        ("$ ssh k3 systemctl stop kafka\nops@k3:~$ sudo service kafka start", true),
        ("$ kill -9 41\n$ rm -r /data/kafka\n$ bin/kafka-server-start.sh a.properties &", true),
        ("$ kill -9 41 42\n$ bin/kafka-server-start.sh a.properties &", false),
        ("$ docker compose stop\n$ docker compose start kafka-1", false),
        ("$ docker kill kafka-3\n$ npm start", false),
        ("$ kill 41\n$ docker start postgres", false),
        ("$ make down\n$ make up\n$ kubectl delete kafkatopic old", true),
        ("$ kill -STOP 41\n$ kill -CONT 41", true),
        ("$ kubectl delete pod k-2 -n a\n$ kubectl wait --for=condition=Ready pod/k-2", true),
        ("$ kubectl rollout restart sts/kafka", false),
    ] {
        let (said, passed) =
            answer(&[&format!("{commands}\n{}", file("healthy.txt"))], json!({"restart": 1}));
        assert_eq!(
            (passed, said.contains("No start follows")),
            (Some(passes), !passes),
            "{commands}\n{said}"
        );
    }
}

#[test]
fn a_stop_that_the_description_shows_is_no_doubt() {
    let text = format!("$ docker kill kafka-3\n{}", topic("orders", 2, &["1,2,3/1,2"]));
    assert_answer(&text, json!({"restart": 1}), Some(false), "!may have stopped");
    assert_answer(
        &format!("$ docker kill kafka-2\n{text}"),
        json!({"restart": 1}),
        Some(false),
        "may have stopped a broker: \"$ docker kill",
    );
}

#[test]
fn the_order_of_files_does_not_date_a_command() {
    let healthy = file("healthy.txt");
    for (command, passes) in [
        ("$ docker kill kafka-3", false),
        ("$ docker restart kafka-3", false),
        ("$ rm plan.json", true),
    ] {
        for texts in [[command, &healthy], [&healthy, command]] {
            assert_eq!(answer(&texts, json!({"restart": 1})).1, Some(passes), "{texts:?}");
        }
    }
}
