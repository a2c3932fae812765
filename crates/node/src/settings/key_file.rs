//! A member's part in a key rotation: it checks, stores and loads a key file.

use super::Controller;
use super::step::Rejection;
use crate::{key_check, keys};
use api::v1::{ErrorReason, PutIdentityKeysRequest};
use i18n::t;
use identity::{Bilingual, KeyFile, Keys};
use replica::checkpoint::identity_keys::{KeyDependents, count_dependents};
use replica::{Consistency, Instant};
use std::path::Path;
use zeroize::Zeroizing;

/// Parses the text of a key file from a request.
pub(super) fn parse_key_file(text: String) -> Result<KeyFile, Rejection> {
    KeyFile::parse(&Zeroizing::new(text)).map_err(|error| Rejection::invalid(error.texts()))
}

impl Controller {
    /// Replaces this node's identity keys with those in the request, both on disk and in memory.
    pub(super) async fn install_keys(
        &self,
        request: PutIdentityKeysRequest,
        validate_only: bool,
    ) -> Result<(), Rejection> {
        let path = &self.parts.config.node.identity_keys;
        let stored = keys::read(path)
            .map_err(Rejection::from_error)?
            .ok_or_else(|| Rejection::invalid(t!("settings-no-keys")))?;
        let file = parse_key_file(request.key_file)?;
        let wanted = Keys::from(&file);
        self.check_keys(&wanted, request.force.then_some(request.retire_version)).await?;
        let held = self.parts.replica.agreement().identity_keys();
        let wanted_keys = wanted.fingerprints();
        let is_known = |(version, key): &(u32, u64)| {
            held.get(version) == Some(key) || wanted_keys.get(version) == Some(key)
        };
        if let Some((version, _)) = stored.fingerprints().into_iter().find(|key| !is_known(key)) {
            return Err(Rejection::invalid(t!("settings-key-only-on-disk", version)));
        }
        if request.validate_only {
            return Ok(());
        }
        // The file may already contain these keys: if it is read-only, an operator has to replace
        // it by hand.
        let is_stored = stored.fingerprints() == wanted_keys
            && stored.current_version() >= wanted.current_version();
        let written = tokio::task::block_in_place(|| match (is_stored, validate_only) {
            (true, _) => keys::sync_key_file(path),
            (false, true) => keys::check_writable(path),
            (false, false) => keys::write_key_file(path, &file),
        });
        written.map_err(|error| read_only_rejection(path, &error))?;
        if !validate_only {
            self.load_keys(if is_stored { &stored } else { &wanted });
        }
        Ok(())
    }

    /// Checks that every registered person would still be found with these keys, except for people
    /// registered under the key version `forced`, which the operator chose to remove anyway.
    pub(super) async fn check_keys(
        &self,
        keys: &Keys,
        forced: Option<u32>,
    ) -> Result<(), Rejection> {
        let replica = &self.parts.replica;
        let wanted = keys.fingerprints();
        let agreement = replica.agreement();
        let members = replica.status().members;
        let reports = members
            .iter()
            .filter_map(|status| agreement.key_report(status.member.id))
            .map(|report| (report.keys, report.current));
        for (held, current) in reports.chain([(agreement.identity_keys(), agreement.current_key())])
        {
            let differs = |(version, key): &(&u32, &u64)| {
                wanted.get(*version).is_some_and(|wanted| wanted != *key)
            };
            if let Some((version, _)) = held.iter().find(differs) {
                return Err(Rejection::invalid(t!("settings-key-differs", version)));
            }
            if let Some(version) = current.filter(|used| *used > 0 && !wanted.contains_key(used)) {
                return Err(Rejection::invalid(t!("settings-key-is-current", version)));
            }
        }
        let mut removed = agreement.identity_keys();
        removed.retain(|version, _| !wanted.contains_key(version) && Some(*version) != forced);
        if removed.is_empty() {
            return Ok(());
        }
        let deadline = Instant::now() + crate::limits::SETTINGS_STATUS_TIMEOUT;
        let view = replica.read(Consistency::Linearizable, deadline).await.map_err(|_| {
            Rejection::member_needed(t!("settings-member-not-ready", node = self.node_id()))
        })?;
        let dependents = tokio::task::block_in_place(|| count_dependents(&view));
        match dependents.into_iter().find(|(version, _)| removed.contains_key(&u32::from(*version)))
        {
            Some((version, KeyDependents { people, case_summaries })) => Err(Rejection {
                reason: ErrorReason::KeyInUse,
                problem: t!("settings-key-dependents", version, people, case_summaries),
            }),
            None => Ok(()),
        }
    }

    /// Loads validated identity keys into the running node. Returns whether they differ from those
    /// loaded before.
    pub(super) fn load_keys(&self, keys: &Keys) -> bool {
        let replica = &self.parts.replica;
        if !self.parts.identity_keys.replace(keys, replica) {
            return false;
        }
        if let Err(error) = key_check::save_fingerprints(&*self.parts.disk, &keys.fingerprints()) {
            replica.failures().record("identity-key-record", "", &error);
        }
        let versions = keys.versions();
        let current = keys.current_version();
        tracing::info!(?versions, current, "identity keys: key file loaded");
        true
    }
}

fn read_only_rejection(path: &Path, error: &std::io::Error) -> Rejection {
    let file = path.display();
    let cause = i18n::io_error(error);
    let problem = t!("settings-cannot-write", file, cause);
    Rejection { reason: ErrorReason::KeyFileReadOnly, problem }
}
