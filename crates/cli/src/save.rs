//! Writes the files of every command, so that a failure loses no earlier file and leaves no half of a new one.

use std::fs::{self, File};
use std::io::{self, ErrorKind, Write};
use std::path::{Path, PathBuf};

use highwater_messages::{Lang, cli};
use same_file::Handle;

use crate::outcome::CommandResult;
use crate::output::put;

/// A file that the user has named as the output.
pub(crate) struct OutputFile<'a>(&'a Path);

impl<'a> OutputFile<'a> {
    /// Checks the name before the command does its work. `inputs` are the files that the command reads, with `-` for stdin.
    pub(crate) fn new(
        path: &'a Path,
        inputs: &[&Path],
        lang: Lang,
    ) -> Result<OutputFile<'a>, CommandResult> {
        // Opening a named pipe would block, so only regular files are compared.
        let open = |path: &Path| path.is_file().then(|| Handle::from_path(path).ok()).flatten();
        let open_input =
            |input: &&Path| if *input == "-" { Handle::stdin().ok() } else { open(input) };
        if open(path).is_some_and(|file| inputs.iter().filter_map(open_input).any(|it| it == file))
        {
            return Err(CommandResult::bad_input(cli::output_is_input(lang, path.display())));
        }
        fs::metadata(folder_of(path)).map_err(|error| not_written(path, &error))?;
        Ok(OutputFile(path))
    }

    pub(crate) fn write(self, content: &[u8]) -> Result<(), CommandResult> {
        write(self.0, content).map_err(|error| not_written(self.0, &error))
    }
}

/// Creates a folder with these names and texts, or leaves none.
///
/// The user has not chosen the names, so the folder must be new. No file is then replaced, and no plan of an earlier run is
/// mistaken for a current one.
pub(crate) fn new_folder(
    folder: &Path,
    files: impl IntoIterator<Item = (String, String)>,
    lang: Lang,
) -> Result<(), CommandResult> {
    fs::create_dir(folder).map_err(|error| match error.kind() {
        ErrorKind::AlreadyExists => {
            CommandResult::not_written(cli::folder_exists(lang, folder.display()))
        }
        _ => not_written(folder, &error),
    })?;
    let written = files
        .into_iter()
        .try_for_each(|(name, text)| OutputFile(&folder.join(name)).write(text.as_bytes()));
    written.inspect_err(|_| drop(fs::remove_dir_all(folder)))
}

/// Replaces a regular file atomically. A device, a pipe or an open descriptor can't be replaced, and is appended to.
fn write(path: &Path, content: &[u8]) -> io::Result<()> {
    // A rename alone would also replace a read-only file.
    let Some(mut existing) = open_existing(path)? else {
        return replace(&links(path).last().unwrap_or_default(), None, content);
    };
    let metadata = existing.metadata()?;
    let is_descriptor = |link: PathBuf| link.starts_with("/dev/fd") || link.starts_with("/proc");
    if !metadata.is_file() || links(path).any(is_descriptor) {
        return put(&mut existing, content);
    }
    drop(existing);
    replace(&links(path).last().unwrap_or_default(), Some(&metadata), content)
}

fn open_existing(path: &Path) -> io::Result<Option<File>> {
    match File::options().append(true).open(path) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        opened => opened.map(Some),
    }
}

fn replace(path: &Path, earlier: Option<&fs::Metadata>, content: &[u8]) -> io::Result<()> {
    // Unlike `tempfile_in`, this call gives a new file the mode that the user's umask asks for.
    let mut draft = tempfile::Builder::new()
        .prefix(".highwater-")
        .make_in(folder_of(path), |path| File::create_new(path))?;
    let file = draft.as_file_mut();
    if let Some(earlier) = earlier {
        #[cfg(unix)]
        {
            use std::os::unix::fs::{MetadataExt, fchown};
            // Only root can keep another user's ownership, but any member can keep the group.
            let _ = fchown(&*file, Some(earlier.uid()), Some(earlier.gid()))
                .or_else(|_| fchown(&*file, None, Some(earlier.gid())));
        }
        file.set_permissions(earlier.permissions())?;
    }
    file.write_all(content)?;
    file.sync_all()?;
    draft.persist(path)?;
    Ok(())
}

/// A path and the targets of its symbolic links. Unlike `canonicalize`, this function follows a link to a missing file.
fn links(path: &Path) -> impl Iterator<Item = PathBuf> {
    std::iter::successors(Some(path.to_owned()), |link| {
        Some(folder_of(link).join(fs::read_link(link).ok()?))
    })
}

fn folder_of(path: &Path) -> &Path {
    path.parent().filter(|parent| !parent.is_empty()).unwrap_or(Path::new("."))
}

fn not_written(path: &Path, error: &io::Error) -> CommandResult {
    CommandResult::not_written(format!("{}: {error}", path.display()))
}
