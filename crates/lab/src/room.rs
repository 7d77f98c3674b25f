//! A room of its own for a cluster: new namespaces for processes, mounts and the network.
//!
//! Everything that a run starts lives in them and ends with them, however the run ends: nothing has to be cleaned up, and two
//! runs never meet. No signal is handled anywhere.

use std::env;
use std::fs;
use std::process::{Child, Command};
use std::thread;
use std::time::{Duration, Instant};

use crate::failure::{LabFailure, LabResult};

/// The word by which the program knows that it is inside.
pub(crate) const INSIDE: &str = "--inside-a-room";

/// What must be there, with the Debian package that has it.
const PROGRAMS: [(&str, &str); 7] = [
    ("ip", "iproute2"),
    ("unshare", "util-linux"),
    ("setpriv", "util-linux"),
    ("mount", "mount"),
    ("java", "openjdk-25-jdk-headless"),
    ("javac", "openjdk-25-jdk-headless"),
    ("mvn", "maven"),
];

/// Says what this machine lacks for a real cluster, if it lacks anything.
pub(crate) fn check_machine() -> LabResult<()> {
    if env::consts::OS != "linux" {
        return Err(LabFailure::new("a real cluster is played on Linux only"));
    }
    let folders: Vec<_> = env::var_os("PATH").iter().flat_map(env::split_paths).collect();
    let lacks = |program: &str| !folders.iter().any(|folder| folder.join(program).is_file());
    let missing: Vec<String> = PROGRAMS
        .iter()
        .filter(|(program, _)| lacks(program))
        .map(|(program, package)| format!("{program} (Debian: {package})"))
        .collect();
    if !missing.is_empty() {
        return Err(LabFailure::new(format!("this machine lacks {}", missing.join(", "))));
    }
    let status = fs::read_to_string("/proc/self/status").unwrap_or_default();
    let user = status.lines().find_map(|line| line.strip_prefix("Uid:"));
    if user.and_then(|ids| ids.split_whitespace().nth(1)) != Some("0") {
        return Err(LabFailure::new("only root may make networks: start it with sudo"));
    }
    Ok(())
}

/// Starts this program again with other arguments, in a room of its own. The room ends when this process does.
pub(crate) fn enter(arguments: &[String]) -> LabResult<Child> {
    command(arguments)?.spawn().map_err(LabFailure::while_to("make a room"))
}

/// The command that does so.
pub(crate) fn command(arguments: &[String]) -> LabResult<Command> {
    let program = env::current_exe().map_err(LabFailure::while_to("find this program"))?;
    let mut command = Command::new("setpriv");
    command
        .args(["--pdeathsig", "KILL", "unshare", "--net", "--mount", "--pid", "--fork"])
        .args(["--kill-child=KILL", "--mount-proc"])
        .arg(program)
        .arg(INSIDE)
        .args(arguments);
    Ok(command)
}

/// Puts a file system of its own where the cluster's files will be, inside the room.
pub(crate) fn furnish() -> LabResult<()> {
    run("mount", &["-t", "tmpfs", "tmpfs", "/run"])
}

/// Runs a program that has to succeed.
pub(crate) fn run(program: &str, arguments: &[&str]) -> LabResult<()> {
    let what = || format!("run `{program} {}`", arguments.join(" "));
    let output =
        Command::new(program).args(arguments).output().map_err(LabFailure::while_to(what()))?;
    if output.status.success() {
        return Ok(());
    }
    let said = String::from_utf8_lossy(&output.stderr);
    Err(LabFailure::new(format!("can't {}: {}", what(), said.trim())))
}

/// Waits until something is so; says whether it came to be in time.
pub(crate) fn wait_for(limit: Duration, mut is_so: impl FnMut() -> bool) -> bool {
    // A leader is to be stopped before its followers fetch again, which is half a second.
    const PAUSE: Duration = Duration::from_millis(20);
    let mut left = limit;
    loop {
        let began = Instant::now();
        if is_so() {
            return true;
        }
        // Where looking takes long, the machine is busy, and the cluster needs longer as well.
        let Some(less) = left.checked_sub(PAUSE + began.elapsed().min(4 * PAUSE)) else {
            return false;
        };
        left = less;
        thread::sleep(PAUSE);
    }
}
