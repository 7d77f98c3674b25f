//! A broker's log directories: where a replica is created, and what an I/O error does.

use crate::version::KafkaVersion;

/// A position in `log.dirs`, from 1.
pub type Dir = u8;

/// `metadata.log.dir` defaults to the first of `log.dirs`.
const METADATA_DIR: Dir = 1;

/// The online directory with the fewest replicas gets a new one. Source: `LogManager.nextLogDirs`.
pub fn place(online: impl Iterator<Item = Dir>, replicas: impl Fn(Dir) -> usize) -> Option<Dir> {
    online.min_by_key(|dir| replicas(*dir))
}

/// Whether a broker halts when `dir` goes offline and `online` others are left.
///
/// Source: `LogManager.handleLogDirFailure`, `ReplicaManager.handleLogDirFailure`.
#[must_use]
pub fn halts(dir: Dir, online: usize, kafka: impl Into<KafkaVersion>) -> bool {
    let kafka: KafkaVersion = kafka.into();
    let has_metadata_log = !kafka.uses_zookeeper() && dir == METADATA_DIR;
    online == 0 || has_metadata_log || !kafka.survives_log_dir_failure()
}
