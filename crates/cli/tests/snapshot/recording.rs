//! Replays the responses of real clusters, which `examples/record.rs` writes to `recordings/`.

use std::sync::Arc;

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use bytes::{Bytes, BytesMut};
use kacrab_protocol::generated::{DescribeConfigsRequestData, DescribeLogDirsResponseData};

use super::FOLDER;
use super::exchange::{Exchange, body};
use super::server::{Cluster, DESCRIBE_CONFIGS, Reply, Request};

const DESCRIBE_LOG_DIRS: i16 = 35;

pub(crate) struct Recording(Vec<Exchange>);

impl Recording {
    pub(crate) fn load(name: &str) -> Recording {
        let text =
            std::fs::read_to_string(format!("{FOLDER}/recordings/{name}.jsonl")).expect(name);
        Recording(text.lines().map(|line| serde_json::from_str(line).unwrap()).collect())
    }

    /// The last response to this request. Without one, the connection is closed.
    pub(crate) fn reply(&self, request: &Request) -> Reply {
        let wanted = subject(request.key, request.version, &body(request));
        let matches = |exchange: &&Exchange| {
            (exchange.node, exchange.key) == (request.node, request.key)
                && (exchange.version == request.version
                    || (exchange.key, exchange.version) == (DESCRIBE_LOG_DIRS, 4))
                && subject(exchange.key, exchange.version, &exchange.request) == wanted
        };
        let Some(exchange) = self.0.iter().rfind(matches) else { return Reply::Raw(Vec::new()) };
        let mut response = Bytes::from(BASE64.decode(&exchange.response).unwrap());
        if exchange.version == request.version {
            return Reply::Response(response.to_vec());
        }
        // Version 5 of DescribeLogDirs only adds `IsCordoned`. The first byte belongs to the header.
        let mut newer = BytesMut::from(response.split_to(1));
        DescribeLogDirsResponseData::read(&mut response, exchange.version)
            .unwrap()
            .write(&mut newer, request.version)
            .unwrap();
        Reply::Response(newer.to_vec())
    }
}

/// What a request is about. The names of settings are left out, since some recordings lack the throttles.
fn subject(key: i16, version: i16, body: &str) -> String {
    if key != DESCRIBE_CONFIGS {
        return body.to_owned();
    }
    let mut request =
        DescribeConfigsRequestData::read(&mut BASE64.decode(body).unwrap().into(), version)
            .unwrap();
    request.resources.iter_mut().for_each(|resource| resource.configuration_keys = None);
    format!("{request:?}")
}

/// Replays a recording. `change` gets each request and its recorded reply.
pub(crate) fn replay(
    name: &str,
    change: impl Fn(&Request, Reply) -> Reply + Send + Sync + 'static,
) -> Cluster {
    let shared = Arc::new((Recording::load(name), change));
    Cluster::start(None, move || {
        let shared = shared.clone();
        Box::new(move |request| shared.1(request, shared.0.reply(request)))
    })
}
