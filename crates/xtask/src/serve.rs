//! `cargo xtask serve`: shows progress, then the playground, then the whole site, all at one address.
//!
//! The playground needs neither trunk nor the site generator, which take longer to compile than it does. So it is built
//! first. `web/tooling/serve/main.ts` serves it, and forwards requests to trunk once that listens.

use std::io::Write;
use std::net::{Ipv4Addr, TcpListener};
use std::process::{Child, Stdio};

use anyhow::{Context, Result, anyhow};
use serde_json::{Value, json};

use crate::args::Args;
use crate::child::{self, Programs};
use crate::places::Places;
use crate::setup::{self, Need};
use crate::{page, progress};

/// Where the search for a free port begins and how far it goes.
const PORTS: std::ops::Range<u16> = 8080..8100;

/// Sets up, then serves the site until it is stopped.
pub(crate) fn run(places: &Places, args: &Args) -> Result<()> {
    let port = choose_port(args.port)?;
    let address = format!("http://127.0.0.1:{port}/");
    let programs = setup::ensure(places, &[Need::NodeTools])?.programs;
    let mut server = Server::start(places, &programs, port)?;
    progress::step(&format!("{address} shows the progress; Ctrl-C ends this"));

    setup::ensure(places, page::NEEDS)?;
    if !args.release {
        progress::step(
            "the playground (about 3 minutes on two cores when nothing is compiled yet)",
        );
        match page::build_preview(places, &programs) {
            Ok(()) => {
                server.update(&json!({ "hasPreview": true }))?;
                progress::step(&format!("the playground is ready at {address}"));
            }
            // Trunk builds again when the mistake is fixed.
            Err(failure) => progress::note(&format!("{failure:#}")),
        }
    }

    server.update(&json!({ "step": "trunk" }))?;
    setup::ensure(places, &[Need::Trunk])?;
    let trunk_port = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))
        .and_then(|listener| listener.local_addr())
        .context("find a free port for trunk")?
        .port();
    server.update(&json!({ "step": "site", "trunkPort": trunk_port }))?;
    progress::step("the other pages (about 2 minutes on two cores when nothing is compiled yet)");
    // The hook needs the user's own PATH, on which it looks for a native wasm-opt.
    let mut command = programs.command("trunk");
    command.envs(std::env::var_os("PATH").map(|path| ("PATH", path)));
    // A backtrace through trunk says nothing about an error in the page.
    command.env("TRUNK_SKIP_VERSION_CHECK", "true").env("RUST_BACKTRACE", "0");
    command.arg("serve").args(args.release.then_some("--release"));
    command.args(["--open=false", "--address=127.0.0.1", "--port", &trunk_port.to_string()]);
    command.arg("--disable-address-lookup=true");
    child::become_program(command.arg("--dist").arg(places.served()))
}

/// `web/tooling/serve/main.ts`, which ends when this process does.
struct Server(Child);

impl Server {
    fn start(places: &Places, programs: &Programs, port: u16) -> Result<Server> {
        let mut command = programs.command("tsx");
        command.args(["tooling/serve/main.ts", &port.to_string(), &std::process::id().to_string()]);
        command.arg(places.preview()).current_dir(places.node()).stdin(Stdio::piped());
        command.spawn().map(Server).context("start the server")
    }

    /// Sends some fields of its `State`.
    fn update(&mut self, state: &Value) -> Result<()> {
        let input = self.0.stdin.as_mut().expect("stdin is piped");
        writeln!(input, "{state}").context("reach the server")
    }
}

fn choose_port(asked: Option<u16>) -> Result<u16> {
    let is_free = |port: &u16| TcpListener::bind((Ipv4Addr::LOCALHOST, *port)).is_ok();
    match asked {
        Some(port) if is_free(&port) => Ok(port),
        Some(port) => Err(anyhow!("port {port} is taken: ask for another one")),
        None => PORTS.clone().find(is_free).ok_or_else(|| {
            let (first, end) = (PORTS.start, PORTS.end);
            anyhow!("no free port from {first} up to {end}: choose one by --port")
        }),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_taken_port_that_was_asked_for_is_refused() {
        let taken = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).expect("a free port");
        let port = taken.local_addr().expect("an address").port();
        assert!(choose_port(Some(port)).is_err());
    }
}
