//! Replays the responses of real clusters, which `examples/record.rs` writes to `recordings/`.

use std::sync::Arc;

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;

use super::FOLDER;
use super::exchange::{Exchange, body};
use super::server::{Cluster, Reply, Request};

pub(crate) struct Recording(Vec<Exchange>);

impl Recording {
    pub(crate) fn load(name: &str) -> Recording {
        let text =
            std::fs::read_to_string(format!("{FOLDER}/recordings/{name}.jsonl")).expect(name);
        Recording(text.lines().map(|line| serde_json::from_str(line).unwrap()).collect())
    }

    /// The last response to exactly this request. Without one, the connection is closed.
    pub(crate) fn reply(&self, request: &Request) -> Reply {
        let wanted = (request.node, request.key, request.version, &body(request));
        match self.0.iter().rfind(|it| (it.node, it.key, it.version, &it.request) == wanted) {
            Some(exchange) => Reply::Response(BASE64.decode(&exchange.response).unwrap()),
            None => Reply::Raw(Vec::new()),
        }
    }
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
