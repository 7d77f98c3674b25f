//! Kafka's own jars, fetched by Maven, and the lab's clients, compiled with them.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::failure::{LabFailure, LabResult};
use crate::releases::Release;

/// The clients' sources.
const CLIENTS: [(&str, &str); 8] = [
    ("Copies.java", include_str!("../java/Copies.java")),
    ("DelayedEnd.java", include_str!("../java/DelayedEnd.java")),
    ("Producers.java", include_str!("../java/Producers.java")),
    ("Clients.java", include_str!("../java/Clients.java")),
    ("Load.java", include_str!("../java/Load.java")),
    ("Times.java", include_str!("../java/Times.java")),
    ("Traffic.java", include_str!("../java/Traffic.java")),
    ("Member.java", include_str!("../java/Member.java")),
];

/// Written last: a folder without it is incomplete, and one for other artifacts is made anew.
const COMPLETE: &str = "complete";

/// What the processes of a cluster run on.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Jars {
    /// The folder with the brokers' jars.
    pub(crate) brokers: PathBuf,
    /// The folder with the clients' jars.
    pub(crate) clients: PathBuf,
    /// The folder with the lab's compiled clients.
    pub(crate) classes: PathBuf,
    /// What the brokers need for tiered storage.
    pub(crate) plugins: Option<PathBuf>,
    pub(crate) mirror: Option<PathBuf>,
}

/// Fetches and compiles what is missing. A cluster's namespace has no network, so this is also called before it starts.
pub(crate) fn prepare(release: &Release, cache: &Path) -> LabResult<Jars> {
    let brokers = fetched(release, cache)?;
    let compiled_with = fetched(&release.clients(), cache)?;
    let classes = clients(&compiled_with)?;
    let clients = if release.runs_own_clients() { brokers.clone() } else { compiled_with };
    Ok(Jars { brokers, clients, classes, plugins: None, mirror: None })
}

/// The folder with the release's jars; they are fetched if they aren't there.
fn fetched(release: &Release, cache: &Path) -> LabResult<PathBuf> {
    let folder = cache.join(format!("kafka-{}", release.version));
    let project = folder.join("pom.xml");
    let wanted = project_of(release);
    let is_same = fs::read_to_string(&project).is_ok_and(|known| known == wanted);
    if is_same && folder.join(COMPLETE).exists() {
        return Ok(folder);
    }
    eprintln!("fetching Kafka {} by Maven …", release.version);
    if folder.exists() {
        fs::remove_dir_all(&folder).map_err(LabFailure::while_to("remove outdated jars"))?;
    }
    fs::create_dir_all(&folder).map_err(LabFailure::while_to("make a folder for jars"))?;
    fs::write(&project, wanted).map_err(LabFailure::while_to("write a pom.xml"))?;
    let copied = Command::new("mvn")
        .args(["--batch-mode", "--quiet", "--file"])
        .arg(&project)
        .args(["dependency:copy-dependencies", "-DincludeScope=runtime", "-DoutputDirectory=."])
        .status()
        .map_err(LabFailure::while_to("start Maven"))?;
    if !copied.success() {
        return Err(LabFailure::new(format!("Maven couldn't fetch Kafka {}", release.version)));
    }
    fs::write(folder.join(COMPLETE), "")
        .map_err(LabFailure::while_to("finish a folder of jars"))?;
    Ok(folder)
}

/// A folder with these artifacts and their dependencies.
pub(crate) fn extra(
    name: String,
    artifacts: Vec<String>,
    release: &Release,
    cache: &Path,
) -> LabResult<PathBuf> {
    let mut extra = release.clone();
    (extra.version, extra.artifacts) = (name, artifacts);
    fetched(&extra, cache)
}

fn project_of(release: &Release) -> String {
    let dependency = |artifact: &String| {
        let mut parts = artifact.split(':');
        let mut part = || parts.next().unwrap_or_default();
        format!(
            "<dependency><groupId>{}</groupId><artifactId>{}</artifactId><version>{}</version><classifier>{}</classifier></dependency>",
            part(),
            part(),
            part(),
            part()
        )
    };
    let dependencies: String = release.artifacts.iter().map(dependency).collect();
    let dependencies = dependencies.replace("<classifier></classifier>", "");
    format!(
        "<project xmlns=\"http://maven.apache.org/POM/4.0.0\"><modelVersion>4.0.0</modelVersion>\
         <groupId>highwater</groupId><artifactId>lab</artifactId><version>1</version>\
         <dependencies>{dependencies}</dependencies></project>\n"
    )
}

/// The folder with the compiled clients.
fn clients(jars: &Path) -> LabResult<PathBuf> {
    let folder = jars.join("lab-clients");
    let is_known = |(name, text): &(&str, &str)| {
        fs::read_to_string(folder.join(name)).is_ok_and(|known| known == *text)
    };
    if CLIENTS.iter().all(is_known) {
        return Ok(folder);
    }
    let draft = folder.join("draft");
    fs::create_dir_all(&draft).map_err(LabFailure::while_to("make a folder for the clients"))?;
    let write = |folder: &Path| {
        CLIENTS.iter().try_for_each(|(name, text)| fs::write(folder.join(name), text))
    };
    write(&draft).map_err(LabFailure::while_to("write the clients' source"))?;
    let compiled = Command::new("javac")
        .arg("-cp")
        .arg(format!("{}/*", jars.display()))
        .arg("-d")
        .arg(&folder)
        .args(CLIENTS.iter().map(|(name, _)| draft.join(name)))
        .status()
        .map_err(LabFailure::while_to("start javac"))?;
    if !compiled.success() {
        return Err(LabFailure::new("the clients don't compile with these jars"));
    }
    write(&folder).map_err(LabFailure::while_to("keep the clients' source"))?;
    Ok(folder)
}
