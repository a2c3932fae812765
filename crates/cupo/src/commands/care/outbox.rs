//! The folder from which `cupo document sync` answers requests. The cluster cannot read a result,
//! so the folder keeps a receipt for each, by which a correction is told from an unchanged file.
//!
//! The ledger does not keep a hash of the plain result for this purpose, because a short result
//! could be guessed from its hash.

use super::{file_contents, open_files};
use crate::limits::{
    SYNC_LISTED_FILES_MAX, SYNC_RECEIPT_BYTES_MAX, SYNC_SETTLE_TIME, SYNC_SETTLED_AGE,
    SYNC_UNMARKED_AGE,
};
use api::names::NameField;
use api::v1::{DocumentRequest, DocumentRequestStatus as Status};
use errors::LocalError;
use i18n::{Texts, t};
use input::files;
use ledger::limits::FILE_BYTES_MAX;
use output::documents::sealed;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::time::SystemTime;
use std::{fs, io};
use tokio::time::Instant;

/// The endings of backups, of files that are still being written, and of Windows' own files.
const IGNORED_ENDINGS: [&str; 9] = [
    "~",
    ".bak",
    ".tmp",
    ".part",
    ".partial",
    ".filepart",
    ".crdownload",
    "thumbs.db",
    "desktop.ini",
];

/// A file's time of modification and its size.
type Version = (SystemTime, u64);

/// What to do with a request's file.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Step {
    Send,
    Nothing,
    /// The request lacks a document, but this file may be the one that was replaced or taken back.
    Outdated,
}

/// The version of a result that this folder last sent.
#[derive(Serialize, Deserialize)]
struct Receipt {
    sha256: String,
    /// The cluster's time of the answer.
    sent: Option<SystemTime>,
}

pub(super) struct Outbox {
    receipts: PathBuf,
    /// The files of each result, by their name without extension.
    results: BTreeMap<String, Vec<PathBuf>>,
    /// The files by hash. It is empty unless a document of the index is owed.
    documents: BTreeMap<String, PathBuf>,
    /// The version of each result's file when the folder was `listed`, unless a writer had it open.
    versions: BTreeMap<PathBuf, Version>,
    listed: Instant,
}

impl Outbox {
    /// Indexes a folder for its facility's requests, and warns of results that cannot be sent.
    pub fn open(
        folder: &Path,
        requests: &[&DocumentRequest],
        warnings: &mut Vec<Texts<String>>,
    ) -> Result<Self, LocalError> {
        let entries =
            fs::read_dir(folder).map_err(|error| files::unreadable_error(folder, error))?;
        let needs_hashes = requests.iter().any(|it| is_owed(it) && it.document.is_some());
        let receipts = folder.join(".sent");
        let mut outbox = Self {
            receipts,
            results: BTreeMap::new(),
            documents: BTreeMap::new(),
            versions: BTreeMap::new(),
            listed: Instant::now(),
        };

        let mut others = Vec::new();
        for entry in entries {
            let entry = entry.map_err(|error| files::unreadable_error(folder, error))?;
            let file = entry.path();
            if needs_hashes && file.is_file() {
                outbox.documents.extend(hash_file(&file).map(|hash| (hash, file.clone())));
            }
            let name = entry.file_name().to_string_lossy().into_owned();
            let stem = file.file_stem().unwrap_or_default().to_string_lossy().to_lowercase();
            match stem.strip_prefix("study-").map(str::parse::<u64>) {
                _ if is_ignored(&name.to_lowercase()) => {}
                Some(Ok(number)) if file.is_file() => {
                    outbox.versions.extend(version(&file).map(|it| (file.clone(), it)));
                    outbox.results.entry(format!("study-{number}")).or_default().push(file);
                }
                Some(_) => warnings.push(t!("care-sync-misnamed", file = files::redact_curp(name))),
                None => others.push((version(&file), name)),
            }
        }
        let open = open_files::open_for_writing();
        outbox.versions.retain(|file, _| file.canonicalize().is_ok_and(|it| !open.contains(&it)));
        outbox.listed = Instant::now();

        let requested: BTreeSet<_> = requests.iter().map(|it| result_stem(it)).collect();
        for (stem, files) in &outbox.results {
            if !requested.contains(stem) && outbox.receipt(stem).is_none() {
                warnings
                    .extend(files.iter().map(|it| t!("care-sync-not-owed", file = it.display())));
            }
        }
        outbox.check_ended(&requested, warnings);
        warnings.extend(other_files_warning(others));
        Ok(outbox)
    }

    /// Whether the writer of a result has finished. `document` is what was read from its `file`.
    /// It waits for a recent file to settle; all files of a round share that wait.
    pub async fn is_finished(&self, file: &Path, document: &[u8]) -> bool {
        let Some(&(modified, size)) = self.versions.get(file) else { return false };
        if file_contents::is_truncated(document) {
            return false;
        }

        if !modified.elapsed().is_ok_and(|age| age >= SYNC_SETTLED_AGE) {
            tokio::time::sleep_until(self.listed + SYNC_SETTLE_TIME).await;
        }
        version(file) == Some((modified, size)) && hash_file(file) == Some(hash(document))
    }

    /// Whether a result has no end marker, and changed so recently that its writer may have paused.
    pub fn may_grow(&self, file: &Path, document: &[u8]) -> bool {
        let age = self.versions.get(file).and_then(|(modified, _)| modified.elapsed().ok());
        age.is_some_and(|age| age < SYNC_UNMARKED_AGE) && !file_contents::has_end_marker(document)
    }

    /// For the results that are no longer requested, warns of changed files, and deletes the
    /// receipts of removed ones.
    fn check_ended(&self, requested: &BTreeSet<String>, warnings: &mut Vec<Texts<String>>) {
        let entries = fs::read_dir(&self.receipts).into_iter().flatten().flatten();
        let stems = entries.map(|entry| entry.file_name().to_string_lossy().into_owned());
        for stem in stems.filter(|stem| !requested.contains(stem)) {
            let Some(receipt) = self.receipt(&stem) else { continue };
            let Some(files) = self.results.get(&stem) else {
                // A receipt that remains does no harm.
                drop(fs::remove_file(self.receipts.join(stem)));
                continue;
            };
            let changed = files.iter().filter(|it| hash_file(it).as_ref() != Some(&receipt.sha256));
            warnings.extend(changed.map(|it| t!("care-sync-no-request", file = it.display())));
        }
    }

    /// Returns the file that answers a request, if there is one. Fails if a result has several.
    pub fn file_for(&self, request: &DocumentRequest) -> Result<Option<&PathBuf>, LocalError> {
        if let Some(pointer) = &request.document {
            return Ok(self.documents.get(&hex::encode(&pointer.sha256)));
        }
        match self.results.get(&result_stem(request)).map_or(&[][..], Vec::as_slice) {
            [one, other, ..] => {
                let problem = t!("care-sync-several-files", other = other.display());
                Err(files::invalid_file_error(one, problem))
            }
            files => Ok(files.first()),
        }
    }

    /// Decides whether `document`, the contents of `file`, is to be sent.
    pub fn next_step(&self, request: &DocumentRequest, file: &Path, document: &[u8]) -> Step {
        if request.document.is_some() {
            return if is_owed(request) { Step::Send } else { Step::Nothing };
        }
        let receipt = self.receipt(&result_stem(request));
        let is_changed = receipt.as_ref().is_none_or(|it| it.sha256 != hash(document));
        let answered = answer_time(request);
        let is_due = match (receipt, answered) {
            // The last answer came from here. If the receipt is newer, a restore has lost one.
            (Some(receipt), _) if receipt.sent >= answered => {
                is_owed(request) || is_changed || answered.is_some() && receipt.sent > answered
            }
            (_, None) => is_owed(request) || request.status() == Status::Closed,
            // Staff answered by hand, so only a file that was saved afterwards is newer.
            (_, Some(answered)) => {
                let saved = file.metadata().and_then(|it| it.modified());
                is_changed && saved.is_ok_and(|it| (answered..=SystemTime::now()).contains(&it))
            }
        };
        if is_due {
            Step::Send
        } else if is_owed(request) || request.status() == Status::Declined {
            Step::Outdated
        } else {
            Step::Nothing
        }
    }

    /// Records that a request was answered with `document`.
    pub fn record(&self, request: &DocumentRequest, document: &[u8]) -> io::Result<()> {
        if request.document.is_some() {
            return Ok(());
        }
        let receipt = Receipt { sha256: hash(document), sent: answer_time(request) };
        fs::create_dir_all(&self.receipts)?;
        files::replace(&self.receipts.join(result_stem(request)), &serde_json::to_vec(&receipt)?)
    }

    fn receipt(&self, stem: &str) -> Option<Receipt> {
        let bytes = files::read_bytes(&self.receipts.join(stem), SYNC_RECEIPT_BYTES_MAX).ok()?;
        serde_json::from_slice(&bytes).ok()
    }
}

fn is_ignored(name: &str) -> bool {
    name == "received"
        || name.starts_with(['.', '~'])
        || IGNORED_ENDINGS.iter().any(|ending| name.ends_with(ending))
}

fn version(file: &Path) -> Option<Version> {
    let metadata = file.metadata().ok()?;
    Some((metadata.modified().ok()?, metadata.len()))
}

/// Names the newest of the entries that are not results. A number in another kind of name is never
/// taken for a study's, because it may be the laboratory's own and match another patient.
fn other_files_warning(mut entries: Vec<(Option<Version>, String)>) -> Option<Texts<String>> {
    let count = entries.len();
    entries.sort();
    let newest = entries.into_iter().rev().take(SYNC_LISTED_FILES_MAX);
    let names: Vec<_> = newest.map(|(_, name)| files::redact_curp(name)).collect();
    (count > 0).then(|| t!("care-sync-other-files", count, names = names.join(", ")))
}

fn is_owed(request: &DocumentRequest) -> bool {
    matches!(request.status(), Status::Owed | Status::Overdue)
}

fn answer_time(request: &DocumentRequest) -> Option<SystemTime> {
    request.answer_time?.try_into().ok()
}

fn result_stem(request: &DocumentRequest) -> String {
    format!("study-{}", request.study.id())
}

fn hash(document: &[u8]) -> String {
    hex::encode(sealed::hash(document))
}

fn hash_file(file: &Path) -> Option<String> {
    files::read_bytes(file, FILE_BYTES_MAX).ok().map(|document| hash(&document))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_file_is_a_result_or_is_reported_unless_temporary() {
        let request = DocumentRequest { study: "studies/7".into(), ..Default::default() };
        for (name, is_result, is_reported) in [
            ("study-7.pdf", true, false),
            ("Study-007.PDF", true, false),
            ("study-8.pdf", false, true),
            ("study-7 (1).pdf", false, true),
            ("study_7.pdf", false, true),
            ("estudio-7.pdf", false, true),
            ("study-7.TMP", false, false),
            ("~$study-7.docx", false, false),
        ] {
            let folder = tempfile::tempdir().unwrap();
            fs::write(folder.path().join(name), "Sample").unwrap();
            let mut warnings = Vec::new();
            let outbox = Outbox::open(folder.path(), &[&request], &mut warnings).unwrap();

            assert_eq!(outbox.file_for(&request).unwrap().is_some(), is_result, "{name}");
            assert_eq!(format!("{warnings:?}").contains(name), is_reported, "{name}");
        }
    }

    #[tokio::test(start_paused = true)]
    async fn growing_or_truncated_file_is_not_finished() {
        for (contents, grows, expected) in
            [("Sample", false, true), ("Sample", true, false), ("%PDF-1.7", false, false)]
        {
            let folder = tempfile::tempdir().unwrap();
            let file = folder.path().join("study-7.pdf");
            fs::write(&file, contents).unwrap();
            let outbox = Outbox::open(folder.path(), &[], &mut Vec::new()).unwrap();

            let writer = async {
                tokio::time::sleep(SYNC_SETTLE_TIME / 2).await;
                if grows {
                    fs::write(&file, "Sample result").unwrap();
                }
            };
            let (is_finished, ()) =
                tokio::join!(outbox.is_finished(&file, contents.as_bytes()), writer);
            assert_eq!(is_finished, expected, "{contents}");
        }
    }

    #[cfg(target_os = "linux")]
    #[tokio::test(start_paused = true)]
    async fn file_that_its_writer_keeps_open_is_not_finished() {
        for (is_writer, expected) in [(true, false), (false, true)] {
            let folder = tempfile::tempdir().unwrap();
            let file = folder.path().join("study-7.txt");
            fs::write(&file, "Sample").unwrap();
            let _open = fs::File::options().read(true).append(is_writer).open(&file).unwrap();

            let outbox = Outbox::open(folder.path(), &[], &mut Vec::new()).unwrap();
            assert_eq!(outbox.is_finished(&file, b"Sample").await, expected);
        }
    }

    #[test]
    fn only_a_recent_file_without_an_end_marker_may_grow() {
        let now = SystemTime::now();
        for (contents, modified, expected) in [
            ("Sample", now, true),
            ("Sample", now - SYNC_UNMARKED_AGE, false),
            ("%PDF-1.7\n%%EOF", now, false),
        ] {
            let folder = tempfile::tempdir().unwrap();
            let file = folder.path().join("study-7");
            fs::write(&file, contents).unwrap();
            fs::File::open(&file).unwrap().set_modified(modified).unwrap();

            let outbox = Outbox::open(folder.path(), &[], &mut Vec::new()).unwrap();
            assert_eq!(outbox.may_grow(&file, contents.as_bytes()), expected, "{contents}");
        }
    }
}
