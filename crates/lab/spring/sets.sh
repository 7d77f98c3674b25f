#!/usr/bin/env bash
# Generates sets of configuration files, and prints each with the settings that Spring Boot gives the clients.
#
# usage: crates/lab/spring/sets.sh FIRST_SEED COUNT

set -eu -o pipefail
cd "$(dirname "$0")/../../.."
work=$PWD/target/lab/spring
mkdir -p "$work"
mvn --batch-mode --quiet --file crates/lab/spring/pom.xml dependency:copy-dependencies -DincludeScope=runtime -DoutputDirectory="$work/jars" >&2
javac -cp "$work/jars/*" -d "$work/classes" crates/lab/spring/{Sets,Settings}.java

folder=$(mktemp -d)
trap 'rm -r "$folder"' EXIT
java -cp "$work/classes:$work/jars/*" lab.Sets "$folder" "${1:?usage: sets.sh FIRST_SEED COUNT}" "${2:?usage: sets.sh FIRST_SEED COUNT}"
