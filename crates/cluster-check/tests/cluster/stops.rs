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
        ("$ docker compose stop -t 60 kafka3\n$ docker compose up -d kafka3", true),
        ("$ docker compose down\n$ docker compose up -d", true),
        ("# stop broker 3\n$ docker restart kafka-3", false),
        ("$ rm plan.json\n$ rm -r build", true),
        ("$ ssh k3 systemctl stop kafka\n$ ssh k2 systemctl start kafka", false),
        ("$ ssh k3 systemctl stop kafka\n$ ssh k3 sudo systemctl start kafka.service", true),
        ("$ bin/kafka-server-stop.sh\n$ bin/kafka-server-start.sh a.properties &", true),
        ("$ kill -9 41 42\n$ bin/kafka-server-start.sh a.properties &", false),
        ("$ docker compose stop\n$ docker compose start kafka-1", false),
        ("$ docker kill kafka-3\n$ npm start", false),
        ("$ kill 41\n$ docker start postgres", false),
        ("$ make down\n$ make up", true),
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
        "(\"docker kill …\") has a command that may have stopped a broker",
    );
}

#[test]
fn the_order_of_files_does_not_date_a_command() {
    let healthy = file("healthy.txt");
    for (command, passes) in [
        ("$ docker kill kafka-3", false),
        ("$ docker restart kafka-3", false),
        ("$ cat plan.json", true),
    ] {
        for texts in [[command, &healthy], [&healthy, command]] {
            assert_eq!(answer(&texts, json!({"restart": 1})).1, Some(passes), "{texts:?}");
        }
    }
}

#[test]
fn a_command_of_another_form_outdates_the_description_above_it() {
    let healthy = file("healthy.txt");
    for (command, passes) in [
        (
            "ansible kafka-3 -b -m service -a 'name=confluent-server state=stopped' > /dev/null",
            false,
        ),
        ("ansible kafka-3 -m systemd -a 'name=kafka state=restarted'", false),
        ("ansible-playbook site.yml", false),
        ("aws ec2 stop-instances --instance-ids i-0a", false),
        ("aws kafka reboot-broker --broker-ids 3", false),
        ("docker compose up -d --force-recreate kafka-3", false),
        ("kubectl set image sts/kafka kafka=kafka:4.1 > /dev/null", false),
        ("./restart-broker.sh 3", false),
        ("bin/kafka-rolling.sh", false),
        ("salt kafka-3 service.stop kafka", false),
        ("terraform apply -auto-approve", false),
        ("terraform plan", false),
        ("cd ~/rolling-restart", true),
        ("vim restart-broker.sh", true),
        ("date > before-restart.txt", true),
        ("kafka-get-offsets.sh --topic bus-stop", true),
    ] {
        let line = format!("[ops@bastion rolling-upgrade]$ {command}\n");
        assert_eq!(
            answer(&[&format!("{healthy}{line}")], json!({"restart": 1})).1,
            Some(passes),
            "{command}"
        );
        // The next description may not show a stop yet.
        let is_stop = command.starts_with("aws") || command.starts_with("salt");
        assert_eq!(
            answer(&[&format!("{line}{healthy}")], json!({"restart": 1})).1,
            Some(!is_stop),
            "{command}"
        );
    }
}

#[test]
fn an_unknown_command_outdates_the_description_above_it() {
    let healthy = file("healthy.txt");
    let passes = |text: String| answer(&[&text], json!({"restart": 1})).1 == Some(true);
    for command in [
        "$ ./do.sh 3",
        "$ su kafka -c ./do.sh",
        "$ ./node.sh set offline 3",
        "$ ./do.sh status",
        "$ ./maint.sh --version 4.1 --bootstrap-server b:9092",
        "$ sudo ip link set eth0 nomaster",
        "$ ssh k3 ./do.sh status",
        "$ ssh k3 step2 /data/logs",
        "$ cat do.sh | sudo bash",
        "$ for id in 2 3; do step2 $id; done",
        "➜  ~ dcdn kafka-2",
        "➜  gitops git:(main) ✗ git push -q origin main",
        "# /usr/local/sbin/maint kafka2",
        "# iptables -A INPUT -j DROP",
        "# maint kafka2\n# kafka-topics.sh --describe --unavailable-partitions",
        "ops@mac ~ % step2 3",
        "➜  ops ./step2 3",
        "$ bash do.sh 3 > /dev/null 2>&1",
        "$ bin/kafka-ops.sh 3",
        "# /opt/ops/step2.py",
        "root@kafka-3:~# iptables -A INPUT -p tcp --dport 9092 -j DROP",
        "$ cd ops && make step2",
        "$ cd ops && step2 > out.txt",
        "$ ssh kafka-3 'sudo /opt/step2'",
        "$ cat hosts.txt | xargs -n1 ./do.sh",
        "$ curl -s -X POST http://manager/brokers/3\n$ date",
        "$ docker compose up -d kafka-3",
        "PS C:\\ops> .\\step2.ps1",
        "$ source ./env.sh",
        "$ docker start kafka-3\nkafka-3",
        "$ kt --describe --under-replicated-partitions",
        "$ ./version.sh\n3.9.0",
        "% maint 3",
        "kafka3% ansible-playbook roll.yml",
        "$ echo b > /proc/sysrq-trigger",
    ] {
        let (below, above) = (
            format!("{healthy}{command}\n"),
            format!("{command}\n$ kafka-topics.sh --describe\n{healthy}"),
        );
        assert_answer(&below, json!({"restart": 1}), Some(false), "may have changed the cluster");
        assert!(passes(format!("{below}$ kafka-topics.sh --describe\n{healthy}")), "{command}");
        assert!(passes(above), "{command}");
    }
    let (topics, quorum) = healthy.split_at(healthy.find("NodeId").unwrap());
    assert!(!passes(format!("{topics}$ ./patch-node.sh kafka2\n{quorum}")));
    for command in [
        "$",
        "ops@bastion:~$ ",
        "➜  ~ ",
        "➜  kafka git:(main) ✗ clear",
        "➜  kafka git:(main) ✗ git add restart-notes.md",
        "PS C:\\kafka> $env:KAFKA_HEAP_OPTS = \"-Xmx512m\"",
        "$ sudo kinit -kt ops.keytab ops\n[sudo] password for ops: ",
        "## Quorum before the restart",
        "# now the quorum",
        "# see kafka-topics.sh",
        "$ set -e; chmod +x do.sh",
        "$ kubectl -n kafka exec kafka-0 -- /bin/ls /tmp",
        "## Step 2: check/verify",
        "$ hostname\nbastion-1",
        "$ cat admin.properties\nsecurity.protocol=SASL_SSL\nsasl.jaas.config=a.B required \\\n  username=\"a\" \\\n  password=\"b\";",
        "$ # nothing else",
        "$ BOOTSTRAP=b:9092",
        "$ ssh -A ops@bastion\n$ sudo -i\n$ sudo su - kafka\n$ sudo -iu kafka",
        "$ ssh -i key.pem -p 2222 ops@bastion",
        "$ docker exec -it kafka-1 /bin/bash",
        "$ kubectl config use-context prod; sleep 60",
        "$ docker exec broker \\\n  kafka-topics --bootstrap-server b:9092 --describe --unavailable-partitions",
        "$ grep -E 'WARN|ERROR' server.log 2>&1 | awk '{print $1; n++}'",
    ] {
        assert!(passes(format!("{healthy}{command}\n")), "{command}");
    }
}

#[test]
fn only_pods_that_have_been_ready_for_some_time_pass() {
    let pods = "$ date\nMon Jan  4 17:40:12 UTC 2027\n$ kafka-consumer-groups.sh --bootstrap-server b:9092 --list\nbilling\n\
        $ kubectl -n kafka get pods\nNAME READY STATUS RESTARTS AGE\nkafka-1 1/1 Running 0 12d\n";
    for (row, passes) in [
        ("kafka-2 2/2 Running 3 (2d4h ago) 12d", true),
        ("kafka-2 1/1 Running 0 40s", false),
        ("kafka-2 1/1 Running 1 (2m5s ago) 12d", false),
        ("kafka-2 0/1 Running 0 12d", false),
        ("kafka-2 1/1 Terminating 0 12d", false),
        ("kafka-2 0/1 CrashLoopBackOff 9 (40s ago) 12d", false),
    ] {
        let expected =
            if passes { "can be restarted" } else { "may report a fault|!topics may be missing" };
        assert_answer(
            &format!("{}{pods}{row}\n", file("healthy.txt")),
            json!({"restart": 1}),
            Some(passes),
            expected,
        );
    }
}
