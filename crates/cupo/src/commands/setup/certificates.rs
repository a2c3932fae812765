//! The certificates that `cupo setup` issues. The CA's key is read only to issue or revoke a
//! certificate, so it can be kept offline at other times.

use super::folder::{Folder, unwritable_error};
use super::members::Member;
use crate::commands::CommandError;
use crate::commands::certificate::parse_subject;
use auth::Authority;
use client::ClientError;
use std::fs;

/// Creates the CA, unless it exists. It is built under another name first, so that an interrupted
/// run leaves no incomplete CA.
pub(super) fn create_authority(folder: &Folder, cluster: &str) -> Result<(), CommandError> {
    let directory = folder.certificates_dir();
    if directory.exists() {
        return Ok(());
    }
    let unfinished = directory.with_extension("unfinished");
    if unfinished.exists() {
        fs::remove_dir_all(&unfinished).map_err(unwritable_error(&unfinished))?;
    }
    Authority::create(&unfinished, cluster).map_err(ClientError::from)?;
    Ok(fs::rename(&unfinished, &directory).map_err(unwritable_error(&directory))?)
}

/// Issues the missing certificates of the members and the operator, or with `renew` all of them.
pub(super) fn issue(folder: &Folder, members: &[Member], renew: bool) -> Result<(), CommandError> {
    let mut subjects = vec![("operator:1".to_owned(), Vec::new())];
    for member in members {
        subjects.push((format!("node:{}", member.node), vec![member.address.host().to_owned()]));
    }
    let directory = folder.certificates_dir();
    for (name, addresses) in subjects {
        if renew || !directory.join(format!("{}.pem", name.replace(':', "-"))).exists() {
            let authority = Authority::open(&directory).map_err(ClientError::from)?;
            let subject = parse_subject(&authority, &name, &directory)?;
            let days = *Authority::VALIDITY_DAYS.end();
            authority.issue(subject, &addresses, days).map_err(ClientError::from)?;
        }
    }
    Ok(())
}

/// Revokes a node's certificates, unless they are already revoked or expired.
pub(super) fn revoke_node(folder: &Folder, node: u64) -> Result<(), ClientError> {
    let directory = folder.certificates_dir();
    let authority = Authority::open(&directory)?;
    let subject = parse_subject(&authority, &format!("node:{node}"), &directory)?;
    let issued = authority.list_issued()?;
    if issued.iter().any(|entry| entry.certificate.subject == subject && !entry.is_revoked) {
        authority.revoke(&subject)?;
    }
    Ok(())
}
