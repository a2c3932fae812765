//! Lists the sizes of the files in the data directory, without reading any of them.

use crate::limits::{BUNDLE_FILES_LISTED_MAX, BUNDLE_FOLDER_FILES_LISTED_MAX};
use api::Order as _;
use std::fs;
use std::path::Path;

/// Returns a listing of the free disk space and each folder's size in bytes. For each folder, it
/// also lists the sizes of the last files in name order.
pub(super) fn describe(data: &Path) -> String {
    let mut lines = vec![match rustix::fs::statvfs(data) {
        Ok(disk) => format!("{:>15}  free on the disk\n", disk.f_bavail * disk.f_frsize),
        Err(error) => format!("the free space is unknown: {error}\n"),
    }];
    list_folder(data, Path::new("."), &mut lines);
    lines.concat()
}

/// Appends a folder's file sizes to the listing, and returns the folder's total size. Links are not
/// followed.
fn list_folder(folder: &Path, shown: &Path, lines: &mut Vec<String>) -> u64 {
    let entries = match fs::read_dir(folder) {
        Ok(entries) => entries,
        Err(error) => {
            lines.push(format!("{}/ cannot be read: {error}\n", shown.display()));
            return 0;
        }
    };
    // The node may delete a file at any time, so an entry without metadata is skipped.
    let mut entries: Vec<_> = entries
        .flatten()
        .filter_map(|entry| Some((entry.file_name(), entry.metadata().ok()?)))
        .collect();
    entries.order_by(|(one, _), (other, _)| one.cmp(other));
    let first_listed = entries.len().saturating_sub(BUNDLE_FOLDER_FILES_LISTED_MAX);
    let mut total = 0;
    for (index, (name, metadata)) in entries.iter().enumerate() {
        if metadata.is_dir() {
            total += list_folder(&folder.join(name), &shown.join(name), lines);
            continue;
        }
        total += metadata.len();
        if index >= first_listed && lines.len() < BUNDLE_FILES_LISTED_MAX {
            lines.push(format!("{:>15}  {}\n", metadata.len(), shown.join(name).display()));
        }
    }
    lines.push(format!("{total:>15}  {}/ ({} entries)\n", shown.display(), entries.len()));
    total
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn large_folder_is_totalled_but_not_listed_in_full() {
        let data = tempfile::tempdir().unwrap();
        fs::write(data.path().join("identity"), [0; 3]).unwrap();
        fs::create_dir(data.path().join("journal")).unwrap();
        for number in 0..150 {
            fs::write(data.path().join(format!("journal/{number:03}")), [0; 10]).unwrap();
        }
        let text = describe(data.path());
        for line in [" 3  ./identity", " 10  ./journal/149", " 1500  ./journal/ (150", " 1503  ./"]
        {
            assert!(text.contains(line), "{line} is not in {text}");
        }
        assert!(!text.contains("journal/000"), "{text}");
    }
}
