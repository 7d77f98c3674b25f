//! A class data sharing archive for each release, which shortens the start of its JVMs.
//!
//! The JVMs of the first cluster list the classes that they load, and the archive is built from those lists.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::path::{Path, PathBuf};

use crate::failure::{LabFailure, LabResult};
use crate::files::FOLDER;
use crate::network::Machine;
use crate::releases::Release;
use crate::room::run;

/// The two metadata modes of a release load different classes.
fn archive(jars: &Path, release: &Release) -> PathBuf {
    jars.join(if release.uses_zookeeper() { "zookeeper.jsa" } else { "kraft.jsa" })
}

/// The JVM option that uses the archive, or prepares it. A JVM ignores an archive from another JDK.
pub(crate) fn option(jars: &Path, release: &Release, machine: Machine) -> String {
    let archive = archive(jars, release);
    if archive.exists() {
        format!("-XX:SharedArchiveFile={}", archive.display())
    } else {
        format!("-XX:DumpLoadedClassList={FOLDER}/{}.classes", machine.name())
    }
}

/// Builds the archive, unless it exists or another cluster is building it.
pub(crate) fn build(jars: &Path, release: &Release) -> LabResult<()> {
    let lock = File::open(jars).map_err(LabFailure::while_to("open the folder of jars"))?;
    if lock.try_lock().is_err() || archive(jars, release).exists() {
        return Ok(());
    }
    let files = fs::read_dir(FOLDER).into_iter().flatten().flatten().map(|entry| entry.path());
    let lists: Vec<String> = files
        .filter(|file| file.extension().is_some_and(|extension| extension == "classes"))
        .filter_map(|file| fs::read_to_string(file).ok())
        .collect();
    let list = format!("{FOLDER}/class-list");
    fs::write(&list, merge(&lists)).map_err(LabFailure::while_to("write the class list"))?;
    let draft = jars.join("classes.draft");
    run(
        "java",
        &[
            "-Xshare:dump",
            &format!("-XX:SharedClassListFile={list}"),
            &format!("-XX:SharedArchiveFile={}", draft.display()),
            "-cp",
            &format!("{}/*", jars.display()),
        ],
    )?;
    fs::rename(draft, archive(jars, release))
        .map_err(LabFailure::while_to("save the class archive"))
}

/// Each complete line once, without the ids that are valid in one list only.
fn merge(lists: &[String]) -> String {
    let mut seen = BTreeSet::new();
    let lines = lists.iter().flat_map(|list| list.split_inclusive('\n'));
    let entries = lines.filter_map(|line| line.strip_suffix('\n')?.split(" id: ").next());
    entries.filter(|entry| seen.insert(*entry)).flat_map(|entry| [entry, "\n"]).collect()
}
