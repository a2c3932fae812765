//! Checks, at start and at restore, that the configured identity keys are the ones that the data
//! was written with. These keys derive pseudonymous tokens from CURPs (national person IDs), so
//! with other keys every registered person would be taken for a new one.
//!
//! Nodes also compare keys with each other, but that cannot detect keys that changed on all nodes
//! at once.

use crate::data::IDENTITY_DIR;
use crate::error::StartError;
use crate::key_mismatch::KeyMismatch;
use i18n::{Texts, t};
use identity::{Curp, Keys, Token};
use replica::Replica;
use replica::checkpoint::identity_keys::{
    Fingerprints, KeyCheckResult, compare_fingerprints, is_registered,
};
use replica::restore::Recovery;
use std::path::Path;
use std::sync::Arc;
use store::disk::Disk;
use store::{StoreError, key_fingerprints};

/// How a restore checks the identity keys.
#[derive(Default)]
pub struct KeyCheckOptions {
    /// The CURP of a registered person. Looking it up with the configured keys must find that
    /// person.
    pub known_curp: Option<Curp>,
    /// Whether to restore although the keys do not match.
    pub accept_other_keys: bool,
}

/// A warning about the identity keys, for the operator of a restore that goes ahead despite it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeyWarning {
    /// The keys could not be verified, because the restored data contain no key fingerprints.
    Unverified,
    /// The keys do not match.
    Mismatch(KeyMismatch),
}

/// Returns the identity key fingerprints recorded in a node's data directory. An unreadable file is
/// treated as empty, so that it never prevents a start or a restore.
pub(crate) fn read_fingerprints(disk: &dyn Disk) -> Fingerprints {
    key_fingerprints::read(disk, IDENTITY_DIR).unwrap_or_else(|error| {
        tracing::warn!(%error, "cannot read key fingerprints; identity keys are not verified");
        Fingerprints::new()
    })
}

/// Records the fingerprints of the identity keys in a node's data directory. If `keys` is empty,
/// the previous record is left unchanged.
pub(crate) fn save_fingerprints(disk: &dyn Disk, keys: &Fingerprints) -> Result<(), StoreError> {
    if keys.is_empty() { Ok(()) } else { key_fingerprints::write(disk, IDENTITY_DIR, keys) }
}

/// The identity key fingerprints of a starting node: those recorded with its data, and those of the
/// configured keys.
pub(crate) struct KeyFingerprints {
    disk: Arc<dyn Disk>,
    recorded: Fingerprints,
    configured: Fingerprints,
}

impl KeyFingerprints {
    pub fn open(disk: Arc<dyn Disk>, configured: Fingerprints) -> Self {
        Self { recorded: read_fingerprints(&*disk), disk, configured }
    }

    /// Rejects a changed key if registered people's tokens were derived from it. A removed key is
    /// only logged, because removing the old key is the last step of a key rotation.
    pub fn check(&self, replica: &Replica, data: &Path) -> Result<(), StartError> {
        let unchanged =
            self.recorded.iter().all(|(version, key)| self.configured.get(version) == Some(key));
        if unchanged || self.configured.is_empty() {
            return Ok(());
        }
        match find_mismatch(compare_fingerprints(&replica.view(), &self.recorded, &self.configured))
        {
            Some(mismatch @ KeyMismatch::DifferentSecret { .. }) => {
                let record =
                    data.join(IDENTITY_DIR).join(key_fingerprints::NAME).display().to_string();
                return Err(StartError::IdentityKeyMismatch { mismatch, record });
            }
            Some(mismatch) => tracing::warn!(%mismatch, "an identity key in use was removed"),
            None => {}
        }
        Ok(())
    }

    /// Saves the fingerprints of the identity keys in use if they have changed, for example after a
    /// reload.
    pub fn save(&self, in_use: &Fingerprints) -> Result<(), StoreError> {
        if self.recorded == *in_use { Ok(()) } else { save_fingerprints(&*self.disk, in_use) }
    }
}

fn find_mismatch(fit: KeyCheckResult) -> Option<KeyMismatch> {
    let missing = fit.missing.map(|(version, people)| KeyMismatch::MissingKey { version, people });
    fit.mismatched_version.map(|version| KeyMismatch::DifferentSecret { version }).or(missing)
}

/// Checks that the identity keys configured on this node match the recovered data. Returns a
/// warning if the restore may proceed despite a mismatch or without verification.
pub(crate) fn check_for_restore(
    recovery: &Recovery,
    recorded: &Fingerprints,
    keys: Option<&Keys>,
    options: &KeyCheckOptions,
) -> Result<Option<KeyWarning>, KeyMismatch> {
    let view = recovery.ledger_after_withdrawals();
    let configured = keys.map(Keys::fingerprints).unwrap_or_default();
    let fit = compare_fingerprints(view, recorded, &configured);
    let finds_curp = options.known_curp.clone().map(|curp| {
        let tokens = keys.map(|keys| keys.all_tokens(&curp.into())).unwrap_or_default();
        tokens.into_iter().any(|Token { version, bytes }| is_registered(view, version, bytes))
    });
    // Without recorded fingerprints, a missing key may simply have been retired long ago. In that
    // case the configured keys are certainly wrong only if no person has a token made with any of
    // their versions.
    let is_certain = !recorded.is_empty() || (keys.is_some() && !fit.any_key_in_use);
    match find_mismatch(fit) {
        Some(mismatch) if is_certain && !options.accept_other_keys => Err(mismatch),
        _ if finds_curp == Some(false) => Err(KeyMismatch::UnknownCurp),
        Some(mismatch) => Ok(Some(KeyWarning::Mismatch(mismatch))),
        None => Ok((fit.unverified && finds_curp.is_none()).then_some(KeyWarning::Unverified)),
    }
}

impl KeyWarning {
    /// The warning in Spanish and English.
    #[must_use]
    pub fn texts(self) -> Texts<String> {
        let texts = match self {
            Self::Mismatch(mismatch) => mismatch.texts(),
            Self::Unverified => t!("node-identity-keys-unverified").into(),
        };
        t!("node-warning-detail", detail = texts)
    }
}
