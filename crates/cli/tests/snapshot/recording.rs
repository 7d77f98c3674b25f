//! The responses of real clusters, in `recordings/`. `docs/snapshot.md` says how to record them.

use std::io::Write;
use std::net::TcpStream;
use std::sync::{Arc, Mutex};

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use serde::{Deserialize, Serialize};

use crate::server::{
    API_VERSIONS, Cluster, Reply, Request, SASL_AUTHENTICATE, SASL_HANDSHAKE, Session, read_frame,
};
use crate::{FOLDER, highwater};

#[derive(Serialize, Deserialize)]
struct Exchange {
    node: i32,
    key: i16,
    version: i16,
    request: String,
    response: String,
}

pub(crate) struct Recording(Vec<Exchange>);

/// The body of ApiVersions has the version of Highwater.
fn body(request: &Request) -> String {
    BASE64.encode(if request.key == API_VERSIONS { &[][..] } else { &request.body })
}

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

/// `RECORD` has a name, the loopback port before that of broker 1, and further arguments of `highwater snapshot`.
#[test]
#[ignore = "needs a cluster"]
fn record() {
    let given = std::env::var("RECORD").expect("RECORD");
    let words: Vec<&str> = given.split(' ').collect();
    let (name, base) = (words[0], words[1].parse::<u16>().unwrap());
    let lines = Arc::new(Mutex::new(String::new()));
    let recorded = lines.clone();
    let cluster = Cluster::start(None, move || -> Session {
        let (lines, mut upstream) = (lines.clone(), None);
        Box::new(move |request| {
            let Request { node, key, version, .. } = *request;
            let broker = upstream.get_or_insert_with(|| {
                TcpStream::connect(("127.0.0.1", base + node as u16)).unwrap()
            });
            broker.write_all(&request.frame).unwrap();
            let response = read_frame(broker).unwrap().split_off(8);
            if ![SASL_HANDSHAKE, SASL_AUTHENTICATE].contains(&key) {
                let exchange = Exchange {
                    node,
                    key,
                    version,
                    request: body(request),
                    response: BASE64.encode(&response),
                };
                *lines.lock().unwrap() += &(serde_json::to_string(&exchange).unwrap() + "\n");
            }
            Reply::Response(response)
        })
    });
    let (code, _, errors) = highwater(
        &[&["snapshot", "--bootstrap-server", &cluster.address(1)], &words[2..]].concat(),
    );
    assert_eq!(code, 0, "{errors}");
    std::fs::write(format!("{FOLDER}/recordings/{name}.jsonl"), &*recorded.lock().unwrap())
        .unwrap();
}
