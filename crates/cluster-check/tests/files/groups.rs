use highwater_cluster_check::files::examples::CONSUMER_GROUP;

use super::{assert_fails, assert_says, sections};

const HEADER: &str =
    "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID";

#[test]
fn the_table_of_every_release_gives_the_same_answer() {
    let expected = sections(&format!("{HEADER}\ng t 0 5 9 4 c /h i\ng t 1 - 3 - - - -"));
    assert_eq!(expected[0].bars[0].description, "lag 4, committed 5, end 9 (c)");
    for text in [
        "g t 0 5 9 4 c /h i\ng t 1 - 3 - - - -",
        "GROUP, TOPIC, PARTITION, CURRENT OFFSET, LOG END OFFSET, LAG, OWNER\ng, t, 0, 5, 9, 4, c\ng, t, 1, unknown, 3, unknown, none",
        "$ x --group g\nTOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\nt 0 5 9 4 c/h i\nt 1 - 3 - - - -",
        "GROUP TOPIC PARTITION LEADER-EPOCH CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID\ng t 0 2 5 9 4 c\ng t 1 - - 3 - -",
        "|GROUP|TOPIC|PARTITION|CURRENT-OFFSET|LOG-END-OFFSET|LAG|OWNER|\n|-|-|-|-|-|-|-|\n|g|t|0|5|9|4|c|\n|g|t|1|-|3|-|-|",
    ] {
        assert_eq!(sections(text), expected, "{text}");
    }
}

#[test]
fn unknown_and_negative_lag_is_never_zero_lag() {
    assert_says(CONSUMER_GROUP, &["known lag is 460", "1 of 4", "offset for orders-3"]);
    let table = |rows| format!("{HEADER}\n{rows}");
    assert_says(&table("g t 0 9 5 -4 c\ng t 1 1 5 4 c"), &["beyond the end of t-0"]);
    assert_says(&table("g t 0 9 - - -"), &["doesn't show", "no end offset for t-0", "No member"]);
    assert_says(
        &table("g t 0 9 9 0 c\ng - - - - - d"),
        &["doesn't prove", "without a partition: 1"],
    );
}

#[test]
fn groups_and_repeated_runs_are_not_added_up() {
    let text = format!(
        "{HEADER}\nmy app t 0 1 2 1 - - -\nWarning: Consumer group 'g' is rebalancing.\n{HEADER}\ng t 0 1 3 2\n\
         {HEADER}\ng t 0 1 4 3\nGROUP CONSUMER-ID HOST CLIENT-ID #PARTITIONS\ng c /h i 1"
    );
    let found = sections(&text)
        .into_iter()
        .map(|it| format!("{}: {} {}", it.source, it.headline, it.findings.len()));
    assert_eq!(
        found.collect::<Vec<_>>(),
        [
            "Consumer group g: The total lag is 2. 1",
            "Consumer group my app: The total lag is 1. 1",
            "Consumer group g: The total lag is 3. 0",
        ]
    );
}

#[test]
fn a_damaged_row_is_an_error() {
    for row in ["g t 1 5 9 3 c", "g t 1 5x 9 4 c", "g t 1 5", "g t", "t 1 5 9 4 c", "g t 1 5 9"] {
        assert_fails(&format!("{HEADER}\ng t 0 1 1 0 c\n{row}"), 3, "row");
    }
    assert_fails(&format!("{HEADER}\ng t 0 5 5 0 - - - g t 1 5 9 4 - - -"), 2, "one whole row");
    assert_fails(&format!("{HEADER} g t 0 5 9 4 - - -\ng t 1 5 5 0 - - -"), 1, "one whole row");
    assert_fails(HEADER, 1, "no rows");
    assert_fails("GROUP TOPIC PARTITION CURRENT-OFFSET LOG-", 1, "on one line");
}

#[test]
fn a_table_wrapped_at_any_width_gives_the_same_answer() {
    let table = CONSUMER_GROUP.split_once("\n\n").unwrap().1;
    for width in 30..110 {
        let cut = table.lines().flat_map(|line| line.as_bytes().chunks(width));
        let cut: Vec<_> = cut.map(|part| str::from_utf8(part).unwrap()).collect();
        let trimmed: Vec<_> = cut.iter().map(|part| part.trim_end()).collect();
        let at_spaces = table.lines().flat_map(|line| {
            let (start, rest) = line.split_at(line[..width.min(line.len())].rfind(' ').unwrap());
            [start.trim(), rest.trim()]
        });
        for lines in [cut, trimmed, at_spaces.collect()] {
            assert_eq!(sections(&lines.join("\n")), sections(table), "{lines:#?}");
        }
    }
}
