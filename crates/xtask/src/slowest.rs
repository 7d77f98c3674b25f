//! Collects the time of each test from the runners' output.

use std::cmp::Reverse;
use std::time::Duration;

#[derive(Default)]
pub(crate) struct Timings {
    /// The test binary that cargo has started last.
    binary: String,
    tests: Vec<(Duration, String)>,
}

impl Timings {
    /// Reads a line of `cargo test -- --report-time`, or of Node's `spec` reporter.
    pub(crate) fn read(&mut self, line: &str) {
        let line = line.trim();
        if let Some(running) = line.strip_prefix("Running ") {
            let file = running.rsplit('/').next().unwrap_or_default();
            self.binary = file.split('-').next().unwrap_or_default().to_owned();
        }
        // Node repeats its failures at the end.
        let test = self.rust_test(line).or_else(|| node_test(line));
        self.tests.extend(test.filter(|test| !self.tests.contains(test)));
    }

    fn rust_test(&self, line: &str) -> Option<(Duration, String)> {
        let (name, result) = line.strip_prefix("test ")?.split_once(" ... ")?;
        let seconds = result.split_once('<')?.1.strip_suffix("s>")?;
        Some((duration(seconds)?, format!("{}: {name}", self.binary)))
    }

    pub(crate) fn slowest(mut self, count: usize) -> Vec<(Duration, String)> {
        self.tests.sort_by_key(|(time, _)| Reverse(*time));
        self.tests.truncate(count);
        self.tests
    }
}

fn node_test(line: &str) -> Option<(Duration, String)> {
    let (name, millis) = line.strip_prefix(['✔', '✖'])?.strip_suffix("ms)")?.rsplit_once(" (")?;
    Some((duration(millis)? / 1_000, format!("e2e:{name}")))
}

fn duration(seconds: &str) -> Option<Duration> {
    Duration::try_from_secs_f64(seconds.parse().ok()?).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_tests_of_both_runners_are_ranked_together() {
        let output = "     Running tests/main.rs (target/debug/deps/scenario-0a1b)\n\
            test grid::slow ... FAILED <2.500s>\ntest grid::quick ... ok <0.001s>\n\
            test result: ok. 2 passed; finished in 9.00s\n\
            ✖ a page (ko) (3000.5ms)\n✔ another page (20ms)\n✖ a page (ko) (3000.5ms)";
        let mut timings = Timings::default();
        output.lines().for_each(|line| timings.read(line));
        let slowest = timings.slowest(3);
        let found = Vec::from_iter(slowest.iter().map(|(time, name)| (time.as_millis(), &**name)));
        assert_eq!(
            found,
            [
                (3_000, "e2e: a page (ko)"),
                (2_500, "scenario: grid::slow"),
                (20, "e2e: another page")
            ]
        );
    }
}
