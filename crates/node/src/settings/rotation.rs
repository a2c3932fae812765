//! Coordinates a rotation of the identity keys. Every member first stores the new key beside the
//! current one. Only then is the new key marked as current in the key files, and all members switch
//! to it together.

use super::coordinator::Coordinator;
use super::key_file::parse_key_file;
use super::step::{Rejection, Step};
use crate::limits::KEY_SWITCH_POLL_INTERVAL;
use api::v1::{MemberSettings, PutIdentityKeysRequest};
use gateway::ControlError;
use i18n::t;
use identity::{KeyFile, Keys};
use replica::{Instant, Member};
use std::net::SocketAddr;

impl Coordinator<'_> {
    /// Gives every member the request's key file, and waits until all use its current key.
    pub(super) async fn distribute_keys(
        &self,
        mut request: PutIdentityKeysRequest,
    ) -> Result<(), ControlError> {
        let file = parse_key_file(std::mem::take(&mut request.key_file))
            .map_err(|rejection| self.reject(rejection))?;
        let reports = self.try_broadcast(Step::Report(()), false).await?;
        let checked = self.check_key_file(&file, &reports, request.retire_version);
        checked.map_err(|rejection| self.reject(rejection))?;
        let install = |file: &KeyFile| {
            let key_file = file.to_text().to_string();
            Step::InstallKeys(PutIdentityKeysRequest { key_file, ..request.clone() })
        };
        let in_force = self.controller.parts.identity_keys.get().map(|keys| keys.current_version());
        let in_use = reports
            .iter()
            .filter_map(|report| u8::try_from(report.current_key_version).ok())
            .chain(in_force)
            .max()
            .unwrap_or(0);
        let wanted = Keys::from(&file).current_version().max(in_use);
        let with_current = |version: u8| {
            let missing = Rejection::invalid(t!("settings-key-is-current", version));
            file.clone().with_current(version).map_err(|_| self.reject(missing))
        };
        let finished = with_current(wanted)?;
        self.try_broadcast(install(&finished), true).await?;
        if request.validate_only {
            return Ok(());
        }
        if wanted > in_use {
            self.send_in_order(install(&with_current(in_use)?)).await?;
        }
        self.send_in_order(install(&finished)).await?;
        self.wait_for_switch(wanted).await
    }

    /// Checks that the key file can be sent to the members securely, and that it does not remove a
    /// key by accident.
    fn check_key_file(
        &self,
        file: &KeyFile,
        reports: &[MemberSettings],
        retired: u32,
    ) -> Result<(), Rejection> {
        let is_remote = |member: &&Member| {
            let is_loopback = |address: SocketAddr| address.ip().is_loopback();
            !member.address.starts_with("localhost:")
                && !member.address.parse().is_ok_and(is_loopback)
        };
        let exposed = self.members.iter().find(is_remote);
        if let Some(Member { address, .. }) = exposed
            && self.controller.parts.tls.is_none()
        {
            return Err(Rejection::invalid(t!("settings-keys-need-tls", address)));
        }
        let is_dropped = |version: &&u32| {
            **version != retired
                && !u8::try_from(**version).is_ok_and(|version| file.contains(version))
                && reports.iter().all(|report| report.key_versions.contains(version))
        };
        match reports.iter().flat_map(|report| &report.key_versions).find(is_dropped) {
            Some(version) => Err(Rejection::invalid(t!("settings-key-not-in-file", version))),
            None => Ok(()),
        }
    }

    async fn wait_for_switch(&self, version: u8) -> Result<(), ControlError> {
        loop {
            let reports = self.reports().await;
            let behind =
                reports.iter().find(|report| report.current_key_version < u32::from(version));
            let Some(MemberSettings { node_id: node, .. }) = behind else { return Ok(()) };
            if Instant::now() + 2 * KEY_SWITCH_POLL_INTERVAL >= self.call.deadline {
                let problem = t!("settings-key-not-switched", node, version);
                return Err(self.reject(Rejection::member_needed(problem)));
            }
            tokio::time::sleep(KEY_SWITCH_POLL_INTERVAL).await;
        }
    }
}
