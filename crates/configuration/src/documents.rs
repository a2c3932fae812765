//! The settings of the document store.

use super::backup::{is_valid_destination, split_bucket};
use super::error::ConfigurationError;
use audit::Jurisdiction;
use i18n::t;
use serde::{Deserialize, Serialize};
use std::path::PathBuf;

/// The store of patients' PDFs and pictures. Nothing can be uploaded unless `to` is set. Not part
/// of the fingerprint, so a rolling restart changes it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Documents {
    /// Where files are stored: an existing folder that every node mounts, or `s3://BUCKET/PREFIX`.
    pub to: String,
    /// The country where the destination stores its data. It must be one of `jurisdictions`.
    pub jurisdiction: String,
    /// The sites in which the store keeps a full copy of the files. cupo cannot verify them. If the
    /// members have sites, the health check warns unless there are two.
    pub sites: Vec<String>,
    /// The URL of the S3-compatible store, such as `https://s3.example.mx`.
    pub endpoint: String,
    /// The region of the S3-compatible store.
    pub region: String,
    /// Where the store's access key comes from: `file`, `web-identity`, `container` or `instance`.
    pub credentials_source: String,
    /// The file with the store's `ACCESS_KEY_ID:SECRET_ACCESS_KEY`, readable only by its owner.
    /// For `web-identity` and `container`, the file with the platform's token.
    pub credentials: PathBuf,
    /// The URL of the service that issues temporary keys. Every source except `file` requires it.
    pub credentials_url: String,
    /// The ARN of the role that `web-identity` assumes.
    pub role: String,
    /// The CA certificates (PEM) that the store's certificate is checked against; empty for the
    /// system's.
    pub authorities: PathBuf,
}

impl Default for Documents {
    fn default() -> Self {
        Self {
            to: String::new(),
            jurisdiction: Jurisdiction::MEXICO.to_string(),
            sites: Vec::new(),
            endpoint: String::new(),
            region: String::new(),
            credentials_source: String::from("file"),
            credentials: PathBuf::new(),
            credentials_url: String::new(),
            role: String::new(),
            authorities: PathBuf::new(),
        }
    }
}

impl Documents {
    /// Returns the bucket and the prefix within it, or `None` if the store is a folder.
    #[must_use]
    pub fn bucket_and_prefix(&self) -> Option<(&str, &str)> {
        split_bucket(&self.to)
    }

    /// Validates the settings. The S3 client checks the others when the node starts.
    pub(super) fn check(&self, jurisdictions: &[String]) -> Result<(), ConfigurationError> {
        let (key, value, range) = if !is_valid_destination(&self.to) {
            ("documents.to", &self.to, t!("backup-setting-to").into())
        } else if !self.to.is_empty() && !jurisdictions.contains(&self.jurisdiction) {
            let range = t!("attachment-setting-jurisdiction", allowed = jurisdictions.join(", "));
            ("documents.jurisdiction", &self.jurisdiction, range)
        } else if self.bucket_and_prefix().is_some() && self.region.is_empty() {
            ("documents.region", &self.region, t!("backup-setting-region").into())
        } else {
            return Ok(());
        };
        Err(ConfigurationError::OutOfRange { key, value: format!("{value:?}"), range })
    }
}
