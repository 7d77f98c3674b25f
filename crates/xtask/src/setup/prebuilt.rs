//! Downloads the official binary of trunk with `curl` and `tar`.
//!
//! Nothing is unpacked before its SHA-256 matches the one pinned here.

use std::path::Path;
use std::{env, fs};

use anyhow::{Context, Result, anyhow, bail};
use sha2::{Digest, Sha256};

use super::rust::TRUNK_VERSION;
use crate::child::{self, Programs};
use crate::places::Places;
use crate::progress;

/// The platform, the release's target, and the archive's SHA-256.
const TRUNK_0_22_1: [(&str, &str, &str); 4] = [
    (
        "linux-x86_64",
        "x86_64-unknown-linux-musl",
        "a1fe5cd6b053f5a76f66b598d296022a7f06f56def6013cc16cd6897d53f5363",
    ),
    (
        "linux-aarch64",
        "aarch64-unknown-linux-musl",
        "8c84a939aaf48bbdac2d78195c932adb319e610fb2cbf791bae07b2660cf3e46",
    ),
    (
        "macos-x86_64",
        "x86_64-apple-darwin",
        "55b5cf2d6a23201f555cc561cc07157989581cc720a260505f8e98aae67abcf7",
    ),
    (
        "macos-aarch64",
        "aarch64-apple-darwin",
        "18e381936c848700fefb9ee3f64f362419fab700200eefee323ebc0d00a8e9db",
    ),
];

/// A release archive.
struct Archive<'a> {
    /// Its path on GitHub or a mirror.
    path: String,
    sha256: &'a str,
}

fn pinned(version: &str, platform: &str) -> Option<Archive<'static>> {
    let checksums = (version == "0.22.1").then_some(TRUNK_0_22_1)?;
    let (_, target, sha256) = checksums.into_iter().find(|row| row.0 == platform)?;
    let path = format!("trunk-rs/trunk/releases/download/v{version}/trunk-{target}.tar.gz");
    Some(Archive { path, sha256 })
}

/// Installs trunk into the tool folder.
pub(super) fn install(places: &Places, programs: &Programs) -> Result<()> {
    let host = env::var("HIGHWATER_DOWNLOADS").ok().filter(|host| !host.is_empty());
    let host = host.as_deref().unwrap_or("https://github.com");
    if host == "off" {
        bail!("downloads are off");
    }
    let platform = format!("{}-{}", env::consts::OS, env::consts::ARCH);
    let archive = pinned(TRUNK_VERSION, &platform)
        .ok_or_else(|| anyhow!("no checksum is pinned for {platform}"))?;
    progress::step(&format!("trunk {TRUNK_VERSION}: downloading the official binary"));
    archive.install(host, places, programs)
}

impl Archive<'_> {
    fn install(&self, host: &str, places: &Places, programs: &Programs) -> Result<()> {
        let (scratch, bin) = (places.tools.join("download"), places.tools_bin());
        for folder in [&scratch, &bin] {
            fs::create_dir_all(folder).context(folder.display().to_string())?;
        }
        let outcome = self.unpack(host, &scratch, programs).and_then(|()| {
            fs::rename(scratch.join("trunk"), bin.join("trunk")).context("install trunk")
        });
        // Leftovers only cost disk space.
        fs::remove_dir_all(&scratch).ok();
        outcome
    }

    fn unpack(&self, host: &str, scratch: &Path, programs: &Programs) -> Result<()> {
        let url = format!("{}/{}", host.trim_end_matches('/'), self.path);
        let file = scratch.join("archive.tar.gz");
        let mut curl = programs.command("curl");
        curl.args(["--fail", "--location", "--silent", "--show-error"]);
        curl.args(["--connect-timeout", "10", "--max-time", "300", "--url", &url]);
        child::run_quietly(curl.arg("--output").arg(&file))?;
        let found = sha256(&fs::read(&file).context(file.display().to_string())?);
        if found != self.sha256 {
            bail!("{url} has SHA-256 {found}, expected {}", self.sha256);
        }
        child::run_quietly(programs.command("tar").arg("-xzf").arg(&file).arg("-C").arg(scratch))
    }
}

fn sha256(bytes: &[u8]) -> String {
    hex::encode(Sha256::digest(bytes))
}

#[cfg(test)]
mod tests {
    use std::io::{BufRead, BufReader, Write};
    use std::net::TcpListener;
    use std::thread;

    use super::*;

    /// Answers one request on a local port, and returns the URL.
    fn serve(status: u16, body: Vec<u8>) -> String {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        thread::spawn(move || {
            let (mut stream, _) = listener.accept().unwrap();
            BufReader::new(&stream).lines().map(Result::unwrap).find(String::is_empty);
            write!(stream, "HTTP/1.0 {status} \r\n\r\n").unwrap();
            stream.write_all(&body).ok();
        });
        url
    }

    #[test]
    fn only_an_archive_with_the_pinned_checksum_is_installed() {
        let temporary = tempfile::tempdir().unwrap();
        let root = temporary.path();
        let places = Places { root: root.into(), tools: root.join("tools"), target: root.into() };
        let programs = Programs::new(&places).unwrap();
        fs::write(root.join("trunk"), "binary").unwrap();
        let body = programs.command("tar").args(["-czf", "-", "trunk"]).output().unwrap().stdout;
        let install = |status, sha256: &str| {
            let archive = Archive { path: "a.tar.gz".into(), sha256 };
            archive.install(&serve(status, body.clone()), &places, &programs)
        };
        let installed = places.tools_bin().join("trunk");

        assert!(install(404, &sha256(&body)).unwrap_err().to_string().contains("404"));
        assert!(install(200, &sha256(b"other")).unwrap_err().to_string().contains("SHA-256"));
        assert!(!installed.exists());
        install(200, &sha256(&body)).unwrap();
        assert_eq!(fs::read_to_string(installed).unwrap(), "binary");
    }

    #[test]
    fn the_version_in_use_is_pinned() {
        assert!(pinned(TRUNK_VERSION, "linux-x86_64").is_some());
        assert!(pinned("0.0.0", "linux-x86_64").is_none());
    }
}
