//! Recognizes what `kubectl get pods` and `date` print, which operators often run between Kafka's tools.

/// Whether a line is the heading of `kubectl get pods`, a pod that has been ready for some time, or a date.
pub(super) fn is_healthy(line: &str) -> bool {
    let words = Vec::from_iter(line.split_ascii_whitespace().take(8));
    // `kubectl` leaves out the seconds of an older time.
    let is_long = |time: &str| {
        time.starts_with(|c: char| c.is_ascii_digit()) && time.ends_with(['m', 'h', 'd', 'y'])
    };
    match words[..] {
        ["NAME", "READY", "STATUS", "RESTARTS", "AGE", ..] => true,
        [_, ready, "Running", _, restart, "ago)", age, ..] => {
            is_ready(ready) && is_long(restart.trim_start_matches('(')) && is_long(age)
        }
        [_, ready, "Running", _, age, ..] => is_ready(ready) && is_long(age),
        ["Mon" | "Tue" | "Wed" | "Thu" | "Fri" | "Sat" | "Sun", .., year] => {
            matches!(words.len(), 6 | 7)
                && words[3].split(':').count() == 3
                && year.len() == 4
                && year.parse::<u16>().is_ok()
        }
        _ => false,
    }
}

/// Whether a line is a row of `kubectl get pods`, in any state.
pub(super) fn is_pod(line: &str) -> bool {
    line.split_ascii_whitespace().nth(1).and_then(containers).is_some()
}

fn is_ready(column: &str) -> bool {
    containers(column).is_some_and(|(ready, all)| ready == all)
}

/// The numbers of ready containers and of all containers.
fn containers(column: &str) -> Option<(u8, u8)> {
    let (ready, all) = column.split_once('/')?;
    ready.parse().ok().zip(all.parse().ok())
}
