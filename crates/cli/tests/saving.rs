//! No command loses a file: not its own input, and not an earlier output when the disk is full.
#![cfg(unix)]

use std::fs;
use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::Path;
use std::process::Command;

use highwater_cluster_check::files::examples::COMPOSE;
use tempfile::TempDir;

use crate::binary::{code, unwrapped};

const SCENARIO: &str =
    "scenario mine\ncluster brokers=1 generation=elr\ntopic t rf=1\nsay en \"Hi\"\n";
const DRAW: &str = "highwater svg mine.hw --moment 1";

/// Writing to a file then fails, as on a full disk.
const FULL_DISK: &str = "trap '' XFSZ; ulimit -f";

/// A folder with `mine.hw`, in which a test types commands.
struct Folder(TempDir);

impl Folder {
    fn new() -> Folder {
        let folder = Folder(TempDir::new_in(env!("CARGO_TARGET_TMPDIR")).unwrap());
        folder.write("mine.hw", SCENARIO);
        folder
    }

    fn path(&self) -> &Path {
        self.0.path()
    }

    fn write(&self, name: &str, text: &str) {
        fs::write(self.path().join(name), text).unwrap();
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.path().join(name)).unwrap()
    }

    fn names(&self) -> Vec<String> {
        let entries = fs::read_dir(self.path()).unwrap();
        let mut names =
            Vec::from_iter(entries.map(|it| it.unwrap().file_name().into_string().unwrap()));
        names.sort();
        names
    }

    /// The exit code and the errors of a line for the shell.
    fn run(&self, line: &str) -> (i32, String) {
        let script = format!("highwater() {{ \"$0\" \"$@\"; }}; {line}");
        let mut shell = Command::new("sh");
        shell.args(["-c", &script, env!("CARGO_BIN_EXE_highwater")]).env("LC_ALL", "C");
        let output = shell.current_dir(self.path()).output().unwrap();
        (code(&output), unwrapped(&output.stderr))
    }
}

#[test]
fn a_picture_never_replaces_its_scenario() {
    let folder = Folder::new();
    symlink("mine.hw", folder.path().join("soft.svg")).unwrap();
    fs::hard_link(folder.path().join("mine.hw"), folder.path().join("hard.svg")).unwrap();
    for line in [
        format!("{DRAW} -o mine.hw"),
        format!("{DRAW} -o \"$PWD/./mine.hw\""),
        format!("{DRAW} -o soft.svg"),
        format!("{DRAW} -o hard.svg"),
        format!("{DRAW} -o /dev/stdout >> mine.hw"),
        "highwater svg soft.svg --moment 1 -o mine.hw".to_owned(),
        "highwater svg - --moment 1 -o mine.hw < mine.hw".to_owned(),
    ] {
        let (code, errors) = folder.run(&line);
        assert!(code == 2 && errors.contains("would overwrite it"), "{line}: {errors}");
        assert_eq!(folder.read("mine.hw"), SCENARIO, "{line}");
    }
}

#[test]
fn a_file_with_the_name_of_a_library_scenario_is_no_input() {
    let folder = Folder::new();
    folder.write("two-crashes", "old");
    assert_eq!(folder.run("highwater svg two-crashes --moment 1 -o two-crashes").0, 0);
    assert!(folder.read("two-crashes").starts_with("<svg"));
}

#[test]
fn a_full_disk_keeps_the_earlier_picture_and_leaves_no_other_file() {
    let folder = Folder::new();
    folder.write("old.svg", "old");
    for name in ["old.svg", "new.svg"] {
        let (code, errors) = folder.run(&format!("{FULL_DISK} 1; {DRAW} -o {name}"));
        assert!(code == 3 && errors.starts_with(&format!("{name}: ")), "{errors}");
    }
    assert_eq!(folder.read("old.svg"), "old");
    assert_eq!(folder.names(), ["mine.hw", "old.svg"]);
}

#[test]
fn a_folder_that_can_not_be_filled_is_removed() {
    let folder = Folder::new();
    folder.write("compose.yaml", COMPOSE);
    folder.write("topics.txt", include_str!("../../../stored-data/calls/cluster.txt"));
    for input in ["compose.yaml", "topics.txt"] {
        let save = format!("highwater before {input} --all --out {input}.out");
        let (code, errors) = folder.run(&format!("{FULL_DISK} 0; {save}"));
        assert!(code == 3 && !folder.path().join(format!("{input}.out")).exists(), "{errors}");
        assert!(folder.run(&save).0 < 2);
        assert_ne!(fs::read_dir(folder.path().join(format!("{input}.out"))).unwrap().count(), 0);
    }
}

#[test]
fn an_existing_folder_is_left_alone() {
    let folder = Folder::new();
    folder.write("compose.yaml", COMPOSE);
    folder.write("cluster-1.hw", "mine");
    let (code, errors) = folder.run("highwater before compose.yaml --out \"$PWD\"");
    assert!(code == 3 && errors.contains("already exists. Name a new directory"), "{errors}");
    assert_eq!(folder.read("cluster-1.hw"), "mine");
}

#[test]
fn a_replaced_file_keeps_its_mode_and_its_links() {
    let folder = Folder::new();
    let line = format!(
        "mkdir d && echo old > d/old.svg && chmod 604 d/old.svg && ln -s old.svg d/a.svg && ln -s new.svg d/b.svg && \
         umask 027 && {DRAW} -o d/a.svg && {DRAW} -o d/b.svg"
    );
    assert_eq!(folder.run(&line).0, 0);
    for (link, target, mode) in [("d/a.svg", "d/old.svg", 0o604), ("d/b.svg", "d/new.svg", 0o640)] {
        assert!(folder.path().join(link).is_symlink() && folder.read(target).starts_with("<svg"));
        let permissions = fs::metadata(folder.path().join(target)).unwrap().permissions();
        assert_eq!(permissions.mode() & 0o777, mode, "{target}");
    }
}

#[test]
fn descriptors_and_pipes_are_written_and_not_replaced() {
    let folder = Folder::new();
    let line = format!(
        "{DRAW} > plain && {DRAW} -o /dev/stdout | cat > piped && echo first > appended && {DRAW} -o /dev/stdout >> appended && \
         mkfifo fifo && {{ {DRAW} -o fifo & cat fifo > named; wait; }} && test -p fifo"
    );
    assert_eq!(folder.run(&line).0, 0);
    let picture = folder.read("plain");
    assert!(picture.starts_with("<svg"));
    assert!([folder.read("piped"), folder.read("named")].iter().all(|it| *it == picture));
    assert!(folder.read("appended") == format!("first\n{picture}"));
}
