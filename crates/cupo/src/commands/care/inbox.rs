//! The folder in which `cupo document sync` saves documents. Each correction gets a new file, so
//! that a system that imports new files sees it. That system may remove the files, so a receipt
//! records each delivery.

use super::file_contents;
use crate::limits::SYNC_RECEIPT_BYTES_MAX;
use api::v1::{DocumentRequest, DocumentRequestStatus as Status};
use errors::LocalError;
use input::files;
use ledger::model::Clues;
use output::documents::sealed;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

/// The version of a document that was last saved.
#[derive(Serialize, Deserialize)]
struct Receipt {
    file_name: String,
    correction: u32,
    sealed_sha256: String,
}

impl Receipt {
    fn is_current(&self, request: &DocumentRequest) -> bool {
        let is_replaced = matches!(request.status(), Status::Sent | Status::Fetched)
            && self.sealed_sha256 != hex::encode(&request.sealed_sha256);
        // A document of the index has the same contents whenever it is sent.
        self.correction >= superseded_count(request) && (!is_replaced || request.document.is_some())
    }
}

pub(super) struct Inbox {
    documents: PathBuf,
    receipts: PathBuf,
}

impl Inbox {
    /// Opens a facility's inbox, and deletes the receipts of the requests that no longer exist.
    pub fn open(folder: &Path, facility: Clues, requests: &[&DocumentRequest]) -> Self {
        let receipts = folder.join(".received").join(facility.to_string());
        let inbox = Self { documents: folder.join("received"), receipts };

        let needed: BTreeSet<_> = requests.iter().map(|it| inbox.receipt_path(it)).collect();
        let entries = fs::read_dir(&inbox.receipts).into_iter().flatten().flatten();
        for receipt in entries.map(|entry| entry.path()).filter(|it| !needed.contains(it)) {
            // A receipt that remains does no harm.
            drop(fs::remove_file(receipt));
        }
        inbox
    }

    /// Whether the request has a version that was not delivered yet.
    pub fn lacks(&self, request: &DocumentRequest) -> bool {
        matches!(request.status(), Status::Sent | Status::Fetched)
            && !self.receipt(request).is_some_and(|it| it.is_current(request))
    }

    /// Saves the current version, and returns its file.
    pub fn save(&self, request: &DocumentRequest, document: &[u8]) -> Result<PathBuf, LocalError> {
        let stem = sealed::file_stem(request, request.correction);
        let file_name = format!("{stem}.{}", file_contents::extension(document));
        let file = self.documents.join(&file_name);

        // The file stays hidden from the importing system until it is complete.
        let hidden = self.documents.join(format!(".{stem}"));
        fs::create_dir_all(&self.documents)
            .and_then(|()| files::replace(&hidden, document))
            .and_then(|()| fs::rename(&hidden, &file))
            .map_err(|error| unwritable(&file, error))?;

        self.record(request, request.correction, file_name)?;
        Ok(file)
    }

    /// Writes the receipt for a file that an earlier release saved, without one or an extension.
    pub fn adopt_unrecorded(&self, request: &DocumentRequest) -> Result<(), LocalError> {
        // The current version cannot be here unless it was fetched.
        let count = request.correction + u32::from(request.status() != Status::Sent);
        for correction in 0..count {
            let file_name = sealed::file_stem(request, correction);
            if self.documents.join(&file_name).exists() && self.receipt(request).is_none() {
                self.record(request, correction, file_name)?;
            }
        }
        Ok(())
    }

    /// Renames the version that was corrected or taken back, and returns its new name. It is kept,
    /// because a decision may have been based on it. If it was removed, an empty file of that name
    /// tells the importing system.
    pub fn set_aside_superseded(
        &self,
        request: &DocumentRequest,
    ) -> Result<Option<PathBuf>, LocalError> {
        let Some(receipt) = self.receipt(request).filter(|it| !it.is_current(request)) else {
            return Ok(None);
        };

        let file = self.documents.join(&receipt.file_name);
        let renamed = self.documents.join(format!("{}.superseded", receipt.file_name));
        if file.exists() {
            fs::rename(&file, &renamed).map_err(|error| unwritable(&renamed, error))?;
        } else if !renamed.exists() {
            fs::create_dir_all(&self.documents).map_err(|error| unwritable(&renamed, error))?;
            files::write_private(&renamed, &[])?;
        }

        let path = self.receipt_path(request);
        fs::remove_file(&path).map_err(|error| unwritable(&path, error))?;
        Ok(Some(renamed))
    }

    fn receipt_path(&self, request: &DocumentRequest) -> PathBuf {
        self.receipts.join(sealed::file_stem(request, 0))
    }

    fn receipt(&self, request: &DocumentRequest) -> Option<Receipt> {
        let bytes = files::read_bytes(&self.receipt_path(request), SYNC_RECEIPT_BYTES_MAX).ok()?;
        serde_json::from_slice(&bytes).ok()
    }

    fn record(
        &self,
        request: &DocumentRequest,
        correction: u32,
        file_name: String,
    ) -> Result<(), LocalError> {
        let sealed_sha256 = hex::encode(&request.sealed_sha256);
        let receipt = Receipt { file_name, correction, sealed_sha256 };
        let path = self.receipt_path(request);
        fs::create_dir_all(&self.receipts)
            .and_then(|()| files::replace(&path, &serde_json::to_vec(&receipt)?))
            .map_err(|error| unwritable(&path, error))
    }
}

/// Returns the number of versions that were corrected or taken back.
fn superseded_count(request: &DocumentRequest) -> u32 {
    request.correction + u32::from(request.status() == Status::Declined)
}

fn unwritable(file: &Path, error: std::io::Error) -> LocalError {
    LocalError::Unwritable { file: file.display().to_string(), error }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn request(status: Status, correction: u8) -> DocumentRequest {
        DocumentRequest {
            name: "documentRequests/7".into(),
            status: status.into(),
            correction: correction.into(),
            sealed_sha256: vec![correction; 32].into(),
            ..Default::default()
        }
    }

    fn open(folder: &Path) -> Inbox {
        Inbox::open(folder, Clues::parse("OCIMB000011").unwrap(), &[&request(Status::Sent, 0)])
    }

    #[test]
    fn removed_file_is_not_delivered_again_but_is_superseded() {
        for changed in [request(Status::Sent, 1), request(Status::Declined, 1)] {
            let folder = tempfile::tempdir().unwrap();
            let fetched = request(Status::Fetched, 0);
            assert!(open(folder.path()).lacks(&fetched));
            fs::remove_file(open(folder.path()).save(&fetched, b"%PDF-1.7").unwrap()).unwrap();

            let inbox = open(folder.path());
            assert!(!inbox.lacks(&fetched) && !inbox.lacks(&request(Status::Sent, 0)));
            assert_eq!(inbox.set_aside_superseded(&fetched).unwrap(), None);

            let marker = inbox.set_aside_superseded(&changed).unwrap().unwrap();
            assert!(marker.exists() && marker.ends_with("received/request-7.pdf.superseded"));
            assert_eq!(inbox.set_aside_superseded(&changed).unwrap(), None);
            assert_eq!(inbox.lacks(&changed), changed.status() == Status::Sent);
        }
    }

    #[test]
    fn file_of_an_earlier_release_counts_as_delivered() {
        let folder = tempfile::tempdir().unwrap();
        let inbox = open(folder.path());
        fs::create_dir(&inbox.documents).unwrap();
        fs::write(inbox.documents.join("request-7"), "Sample").unwrap();

        inbox.adopt_unrecorded(&request(Status::Fetched, 0)).unwrap();
        assert!(!inbox.lacks(&request(Status::Fetched, 0)));
        let renamed = inbox.set_aside_superseded(&request(Status::Sent, 1)).unwrap().unwrap();
        assert_eq!(fs::read_to_string(renamed).unwrap(), "Sample");
    }
}
