//! Faults of a broker's machine: a frozen process, full and failed disks, and replication quotas.
//!
//! A broker reaches each log directory through a symbolic link. A failure redirects the link and keeps the data.

use std::fs::File;
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::thread;
use std::time::Duration;

use highwater_engine::capacity::Limit;
use highwater_engine::host::HostAction;
use highwater_protocol::BrokerId;
use highwater_protocol::log_dirs::Dir;

use crate::capacity;
use crate::clients::{Clients, Reply};
use crate::cluster::RealCluster;
use crate::failure::{LabFailure, LabResult};
use crate::files::{link_log_dir, log_dir};
use crate::network::{Link, Machine, set_link};
use crate::room::wait_for;

/// Slightly less than a batch with one short record, so that the last record of a quota exceeds it.
const QUOTA_BYTES_PER_RECORD: u64 = 64;

/// Applies an action to a broker. Only a quota can be rejected.
pub(crate) fn apply(
    broker: BrokerId,
    action: HostAction,
    cluster: &mut RealCluster,
    clients: &mut Clients,
) -> LabResult<Reply> {
    match action {
        HostAction::Freeze => cluster.signal(Machine::Broker(broker), "-STOP")?,
        HostAction::Resume => cluster.signal(Machine::Broker(broker), "-CONT")?,
        HostAction::FillDisk(dir) => {
            fill(broker, dir).map_err(LabFailure::while_to("fill a disk"))?
        }
        HostAction::FailDisk(dir) => link_log_dir(broker, dir, Path::new("/dev/null"))?,
        HostAction::RepairDisk => {
            for dir in 1..=cluster.config().log_dirs {
                File::create(filler(broker, dir)).map_err(LabFailure::while_to("free a disk"))?;
                link_log_dir(broker, dir, &log_dir(broker, dir))?;
            }
        }
        HostAction::Limit(limit, value) => {
            return capacity::set_limit(broker, limit, value.map(|it| it.bytes), cluster, clients);
        }
        HostAction::Throttle(per_minute) => {
            if per_minute.is_none() {
                capacity::set_limit(broker, Limit::LeaderThrottle, None, cluster, clients)?;
            }
            let bytes = |records| (u64::from(records) * QUOTA_BYTES_PER_RECORD / 60).max(1);
            let rate = per_minute.map_or(i64::MAX.unsigned_abs(), bytes);
            return clients.ask(&[
                "throttle",
                &cluster.node_ids().get(broker).to_string(),
                &rate.to_string(),
            ]);
        }
    }
    Ok(Reply::Done(String::new()))
}

/// Starts a broker that may have a quota. Its fetchers start a moment before it applies its dynamic configurations,
/// which is enough to copy a scenario's few records, so it is disconnected from other brokers until it is unfenced.
pub(crate) fn start_throttled(
    broker: BrokerId,
    cluster: &mut RealCluster,
    clients: &mut Clients,
) -> LabResult<()> {
    let mut others = cluster.brokers();
    others.retain(|other| *other != broker);
    let set_links = |link| {
        others
            .iter()
            .try_for_each(|id| set_link(Machine::Broker(broker), Machine::Broker(*id), link))
    };
    set_links(Link::Cut)?;
    cluster.start_broker(broker)?;
    wait_for(Duration::from_secs(60), || {
        cluster.registrations(clients).is_ok_and(|known| known.active.contains(&broker))
    });
    set_links(Link::Whole)
}

fn filler(broker: BrokerId, dir: Dir) -> PathBuf {
    log_dir(broker, dir).join("filler")
}

fn fill(broker: BrokerId, dir: Dir) -> io::Result<()> {
    let mut file = File::create(filler(broker, dir))?;
    // A checkpoint in progress frees a page when it replaces its file.
    for _ in 0..3 {
        match io::copy(&mut io::repeat(0), &mut file) {
            Err(error) if error.kind() != ErrorKind::StorageFull => return Err(error),
            _ => thread::sleep(Duration::from_millis(30)),
        }
    }
    Ok(())
}
