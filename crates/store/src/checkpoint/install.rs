//! Installs a checkpoint from a peer chunk by chunk, resuming after a crash.

use super::manifest::{Checkpoint, Chunk, Hash, Manifest};
use super::pack::PackWriter;
use super::{Checkpoints, StoreError};
use crate::error::InstallError;
use crate::sha256::Sha256;
use std::collections::BTreeMap;
use std::sync::Arc;

/// A checkpoint being received.
pub(super) struct PendingInstall {
    pub(super) manifest: Manifest,
    /// The hash and length of each chunk not yet received.
    missing: BTreeMap<Hash, u32>,
    pack: Option<PackWriter>,
}

impl Checkpoints {
    /// Starts installing the checkpoint with this encoded manifest, or resumes after a crash.
    /// Returns the hashes of the missing chunks. An install in progress is abandoned, but the
    /// chunks it received are reused.
    ///
    /// # Errors
    /// [`InstallError::ContentMismatch`] if the bytes are not a valid manifest.
    pub fn begin_install(&mut self, manifest: &[u8]) -> Result<Vec<Hash>, InstallError> {
        self.check_usable()?;
        let decoded = Manifest::decode(manifest).map_err(|reason| {
            InstallError::ContentMismatch { what: format!("a manifest ({reason})") }
        })?;
        if let Some(mut previous) = self.install.take()
            && let Some(pack) = &mut previous.pack
        {
            self.seal(pack)?;
        }
        let missing = {
            let state = self.shared.read();
            let absent = decoded.chunks.iter().filter(|chunk| !state.contains(chunk));
            absent.map(|chunk| (chunk.hash, chunk.length)).collect()
        };
        self.install = Some(PendingInstall { manifest: decoded, missing, pack: None });
        Ok(self.missing_chunks())
    }

    /// Returns the hashes of the chunks that the current install still needs. Empty if there is no
    /// install.
    pub fn missing_chunks(&self) -> Vec<Hash> {
        let install = self.install.iter();
        install.flat_map(|install| install.missing.keys().copied()).collect()
    }

    /// Returns the metadata and the chunk list of the checkpoint being received from a peer, if
    /// any.
    pub fn pending_install(&self) -> Option<(&[u8], &[Chunk])> {
        let install = self.install.as_ref()?;
        Some((&install.manifest.meta, &install.manifest.chunks))
    }

    /// Stores one missing chunk.
    ///
    /// # Errors
    /// [`InstallError::ContentMismatch`] if the bytes do not have this hash,
    /// [`InstallError::UnexpectedData`] if the chunk is not missing.
    pub fn accept_chunk(&mut self, hash: &Hash, bytes: &[u8]) -> Result<(), InstallError> {
        self.check_usable()?;
        let what = || "a chunk".to_owned();
        let mut install =
            self.install.as_mut().ok_or_else(|| InstallError::UnexpectedData { what: what() })?;
        let Some(length) = install.missing.get(hash).copied() else {
            return Err(InstallError::UnexpectedData { what: what() });
        };
        if bytes.len() != length as usize || Sha256::digest(bytes)[..] != hash[..] {
            return Err(InstallError::ContentMismatch { what: what() });
        }
        if install.pack.is_none() {
            let pack = self.new_pack()?;
            install = self.install.as_mut().expect("an install is in progress");
            install.pack = Some(pack);
        }
        let pack = install.pack.as_mut().expect("the pack was just created");
        let added = pack.add(*hash, bytes);
        if added.is_ok() {
            install.missing.remove(hash);
        }
        Ok(self.record_sync_failure(added)?)
    }

    /// Makes the checkpoint received from a peer durable. It becomes the newest checkpoint.
    ///
    /// # Errors
    /// [`InstallError::Incomplete`] if chunks are missing.
    pub fn finish_install(&mut self) -> Result<Arc<Checkpoint>, InstallError> {
        self.check_usable()?;
        let what = || "the end of an install".to_owned();
        let missing = match &self.install {
            None => return Err(InstallError::UnexpectedData { what: what() }),
            Some(install) => install.missing.len() as u64,
        };
        if missing > 0 {
            return Err(InstallError::Incomplete { missing });
        }
        let mut install = self.install.take().expect("an install is in progress");
        if let Some(pack) = &mut install.pack
            && let Err(error) = self.seal(pack)
        {
            // Keep the state of the pending install, so that the call can be retried once there is
            // free space.
            self.install = Some(install);
            return Err(error.into());
        }
        install.pack = None;
        self.commit_install(install).map_err(InstallError::from)
    }

    fn commit_install(&mut self, install: PendingInstall) -> Result<Arc<Checkpoint>, StoreError> {
        let committed = self.commit(install.manifest.clone());
        if committed.is_err() {
            self.install = Some(install);
        }
        committed
    }
}
