//! The files that programs on this machine are writing.

use std::collections::BTreeSet;
use std::fs::{self, DirEntry};
use std::path::{Path, PathBuf};

/// Returns the canonical paths of the files that are open for writing. Linux shows only the user's
/// own processes, except to root. Other systems show none.
pub(super) fn open_for_writing() -> BTreeSet<PathBuf> {
    let processes = readable_entries(Path::new("/proc"));
    let descriptors = processes.flat_map(|process| readable_entries(&process.path().join("fd")));

    // A descriptor is a link whose permissions are its access mode.
    descriptors
        .filter(|link| link.metadata().is_ok_and(|it| !it.permissions().readonly()))
        .filter_map(|link| fs::read_link(link.path()).ok())
        .collect()
}

fn readable_entries(folder: &Path) -> impl Iterator<Item = DirEntry> + use<> {
    fs::read_dir(folder).into_iter().flatten().flatten()
}
