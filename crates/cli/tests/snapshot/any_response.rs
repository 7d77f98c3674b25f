//! What holds however the responses of a cluster are damaged. The fuzz target runs this, too.

use std::sync::{Arc, Mutex};

use highwater_messages::Lang;
use highwater_snapshot::{ClientConfig, take};

use super::recording::replay;
use super::server::{Cluster, Reply};

const RECORDINGS: [&str; 4] =
    ["4.4-broker-down", "4.4-hidden-topic", "3.9-broker-down", "2.8-broker-down"];
const KEYS: [i16; 8] = [3, 18, 32, 35, 46, 55, 60, 75];

/// Recorded clusters that apply edits to their responses.
pub(crate) struct Damaged {
    clusters: [Cluster; 4],
    input: Arc<Mutex<Vec<u8>>>,
}

impl Damaged {
    pub(crate) fn start() -> Damaged {
        let input: Arc<Mutex<Vec<u8>>> = Arc::default();
        let start = |name| {
            let input = input.clone();
            replay(name, move |request, reply| match (reply, &input.lock().unwrap()[..]) {
                (Reply::Response(bytes), [choice, edits @ ..])
                    if request.key == KEYS[usize::from(*choice) % 8] =>
                {
                    Reply::Response(edit(bytes, edits))
                }
                (other, _) => other,
            })
        };
        Damaged { clusters: RECORDINGS.map(start), input }
    }

    /// The first byte chooses the cluster and the request, and the rest are edits. Returns whether there is a snapshot.
    pub(crate) fn any(&self, input: &[u8]) -> bool {
        *self.input.lock().unwrap() = input.to_vec();
        let cluster = &self.clusters[usize::from(*input.first().unwrap_or(&0)) / 8 % 4];
        let result = take(&[cluster.address(1).parse().unwrap()], &ClientConfig::default());
        cluster.requests.lock().unwrap().clear();
        match &result {
            // What is written is valid JSON, whatever the names in it, and can be passed to the reader.
            Ok(snapshot) => {
                let json = snapshot.to_json();
                serde_json::from_str::<serde_json::Value>(&json).unwrap();
                drop(highwater_cluster_input::paste::read(&json));
            }
            Err(error) => assert!(error.say(Lang::En).starts_with("127.0.0.1:")),
        }
        result.is_ok()
    }
}

/// An edit has four bytes: two for the position, its kind, and a value.
fn edit(mut bytes: Vec<u8>, edits: &[u8]) -> Vec<u8> {
    for &[high, low, kind, value] in edits.as_chunks().0 {
        let Some(at) = usize::from(u16::from_be_bytes([high, low])).checked_rem(bytes.len()) else {
            break;
        };
        match kind % 8 {
            0 => bytes.insert(at, value),
            1 => drop(bytes.remove(at)),
            _ => bytes[at] = value,
        }
    }
    bytes
}
