#!/usr/bin/env bash
# Runs a Spring Boot application on a cluster of the lab, and causes one failure.
#
# usage: crates/lab/spring/run.sh FOLDER
#
# The folder is named after the failure, and has the application's configuration. The script writes observed.txt there:
# what happened to the records, and the values that the clients logged.

set -eu -o pipefail
folder=$(realpath "${1:?usage: run.sh FOLDER}")
failure=$(basename "$folder")
cd "$(dirname "$0")/../../.."
work=$PWD/target/lab/spring
broker_pattern='kafka[.]Kafka /run/lab/broker'
if pgrep -f "$broker_pattern" >/dev/null; then
  echo 'error: another cluster of the lab is running' >&2
  exit 2
fi

mkdir -p "$work"
mvn --batch-mode --quiet --file crates/lab/spring/pom.xml dependency:copy-dependencies -DincludeScope=runtime -DoutputDirectory="$work/jars"
javac -cp "$work/jars/*" -d "$work/classes" crates/lab/spring/Orders.java
# With a group, the lab replicates __consumer_offsets.
printf 'scenario spring\ncluster kafka=4.4 brokers=3\ntopic orders rf=3 min.insync.replicas=2\ngroup orders consumers=0\n' >"$work/cluster.hw"
cargo test --quiet --no-run --test recordings

trap 'exec 2>/dev/null; pkill -KILL -P $$ java || true; kill $(jobs -p); wait' EXIT
target/debug/highwater-lab play "$work/cluster.hw" --stay >"$work/cluster.log" 2>&1 &

# await PATTERN FILE: waits for a line, for at most five minutes.
await() {
  for _ in {1..15000}; do
    grep -qs "$1" "$2" && return
    sleep 0.02
  done
  echo "error: $2 has no line with $1" >&2
  exit 2
}

await '^bootstrap servers' "$work/cluster.log"
servers=$(sed -n 's/^bootstrap servers: //p' "$work/cluster.log")
leader=$(pgrep -f "${broker_pattern}0")
mapfile -t followers < <(pgrep -f "${broker_pattern}[12]")

# start LOG OPTION…: starts the application in the background.
start() {
  java -XX:TieredStopAtLevel=1 -cp "$work/classes:$work/jars/*" lab.Orders --spring.config.location="$folder/" \
    --spring.kafka.bootstrap-servers="$servers" "${@:2}" >"$work/$1.log" 2>&1 &
}

rm -f "$work"/{producer,consumer,successor}.log
touch "$work/successor.log"
start consumer --lab.listens=true --lab.fails="$([ "$failure" = record-keeps-failing ] && echo 50 || echo none)"
consumer=$!
await 'partitions assigned' "$work/consumer.log"
start producer
producer=$!
await '^@acked 60$' "$work/producer.log"

case $failure in
  crash-before-copy)
    kill -STOP "${followers[@]}"
    sleep 0.6
    kill -KILL "$leader"
    kill -CONT "${followers[@]}"
    ;;
  ack-is-lost)
    # The leader still receives requests, but its responses are dropped, and then it shuts down.
    client=$(ip -o route get "${servers%%:*}" | sed 's/.* src \([^ ]*\).*/\1/')
    nsenter --net --target "$leader" ip route add blackhole "$client"
    sleep 0.5
    kill -TERM "$leader"
    ;;
  consumer-crashes)
    await '^@processed 120$' "$work/consumer.log"
    kill -KILL "$consumer"
    start successor --lab.listens=true
    ;;
esac

wait "$producer"
await '^@processed 199$' "$work/$([ "$failure" = consumer-crashes ] && echo successor || echo consumer).log"
sleep 2

cat "$work"/{producer,consumer,successor}.log | awk '
  /^@/ { count[$1, $2]++; if ($1 == "@attempt") attempts++ }
  END {
    for (order = 0; order < 200; order++) {
      stored = count["@stored", order]; processed = count["@processed", order]
      lost += count["@acked", order] && !stored; failed += count["@failed", order]; twice += stored > 1
      skipped += stored && !processed; repeated += processed > 1
    }
    printf "lost=%d notWritten=%d writtenTwice=%d neverProcessed=%d processedTwice=%d attempts=%d\n", lost, failed, twice, skipped, repeated, attempts
  }' >"$folder/observed.txt"
sed -n '/ProducerConfig values:/,/value.serializer/{s/.* : Prod/Prod/;p}' "$work/producer.log" >>"$folder/observed.txt"
sed -n '/ConsumerConfig values:/,/value.deserializer/{s/.* : Cons/Cons/;p}' "$work/consumer.log" >>"$folder/observed.txt"
head -1 "$folder/observed.txt"
