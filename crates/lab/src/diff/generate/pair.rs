//! Random cases with a mirror. Topics have two replicas, and each cluster's third broker stays up for MirrorMaker's own topics.

use fastrand::Rng;

use super::{Case, STEPS};

pub(in crate::diff) fn generate(seed: u64) -> Case {
    let mut random = Rng::with_seed(seed);
    let mut pick = |choices: &[&'static str]| choices[random.usize(..choices.len())];
    let setup = format!(
        "scenario random-mirror-{seed}\ncluster kafka=4.4 brokers=3\ntopic t rf=2\ngroup consumers=1 auto.offset.reset={}\n\
         mirror offset.flush.interval.ms={} offset.lag.max={} sync.group.offsets.enabled={} replication.policy.class={}ReplicationPolicy \
         emit.checkpoints.interval.seconds=1 sync.group.offsets.interval.seconds=1",
        pick(&["earliest", "latest"]),
        pick(&["1000", "3600000"]),
        pick(&["0", "2", "100"]),
        pick(&["true", "true", "false"]),
        pick(&["Default", "Identity"]),
    );
    let mut batches = ('a'..).zip(std::iter::repeat_with({
        let mut random = random.fork();
        move || random.u8(2..=6)
    }));
    let mut write = || {
        batches
            .next()
            .map(|(name, count)| format!("produce {name} x{count} retries=9"))
            .unwrap_or_default()
    };
    let mut steps = vec![setup, write()];
    while steps.len() < STEPS - 2 {
        let (how, site) =
            (["clean", "crash"][random.usize(..2)], ["", "target "][random.usize(..2)]);
        let broker = random.u8(..2);
        steps.extend(match random.u8(..5) {
            0 | 1 => vec![format!("stop mirror {how}"), write(), "start mirror".to_owned()],
            2 => {
                vec![format!("{site}stop {broker} {how}"), write(), format!("{site}start {broker}")]
            }
            3 => vec!["stop g1 clean".to_owned(), write()],
            _ => vec![
                format!("{site}stop {broker} clean"),
                write(),
                format!("{site}stop {} clean", 1 - broker),
                format!("{site}start {broker}"),
                format!("{site}elect unclean"),
                format!("{site}start {}", 1 - broker),
            ],
        });
    }
    steps.extend(random.bool().then(|| "cut mirror source".to_owned()));
    steps.extend([write(), "failover".to_owned(), write()]);
    Case { steps }
}
