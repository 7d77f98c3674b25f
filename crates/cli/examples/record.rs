//! Prints the requests and responses of one snapshot, for `tests/snapshot/recordings`.
//!
//! Arguments: the loopback port before that of broker 1, and optionally a `client.properties` without TLS.
#![allow(clippy::print_stdout)]

#[path = "../tests/snapshot/exchange.rs"]
mod exchange;
#[allow(dead_code, reason = "the tests use the rest")]
#[path = "../tests/snapshot/server.rs"]
mod server;

use std::error::Error;
use std::io::Write;
use std::net::TcpStream;

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use highwater_messages::Lang;
use highwater_snapshot::{ClientConfig, take};

use exchange::{Exchange, body};
use server::{Cluster, Reply, Request, SASL_AUTHENTICATE, SASL_HANDSHAKE, Session, read_frame};

fn main() -> Result<(), Box<dyn Error>> {
    let base: u16 = std::env::args().nth(1).ok_or("expected a port")?.parse()?;
    let properties = std::env::args().nth(2).map(std::fs::read).transpose()?.unwrap_or_default();
    let config = ClientConfig::parse(&properties).map_err(|error| error.say(Lang::En))?;
    let proxy = Cluster::start(None, move || forward(base));
    take(&[proxy.address(1).parse()?], &config).map_err(|error| error.say(Lang::En))?;
    Ok(())
}

/// Passes each request to the real broker. Credentials are not printed.
fn forward(base: u16) -> Session {
    let mut upstream = None;
    Box::new(move |request| {
        let Request { node, key, version, .. } = *request;
        let connect =
            || TcpStream::connect(("127.0.0.1", base + node as u16)).expect("the broker runs");
        let broker = upstream.get_or_insert_with(connect);
        broker.write_all(&request.frame).expect("the broker reads");
        let response = read_frame(broker).expect("the broker answers").split_off(8);
        if ![SASL_HANDSHAKE, SASL_AUTHENTICATE].contains(&key) {
            let exchange = Exchange {
                node,
                key,
                version,
                request: body(request),
                response: BASE64.encode(&response),
            };
            println!("{}", serde_json::json!(exchange));
        }
        Reply::Response(response)
    })
}
