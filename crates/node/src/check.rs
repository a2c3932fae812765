//! Validates the files and providers that a configuration names, without starting a node.

use super::error::StartError;
use super::{key, keys, node, site, ways};
use auth::{PublicCertificate, Tls};
use configuration::Configuration;

/// Loads every file that a starting node loads, except its data, and checks what would otherwise
/// fail at the first connection or sign-in. Changes nothing.
///
/// # Errors
/// The first problem found.
pub fn check(read: &Configuration) -> Result<(), StartError> {
    keys::read(&read.node.identity_keys)?;
    ways::read(&read.node.measured_ways)?;
    if !read.node.signing_key.as_os_str().is_empty() {
        key::open(&read.node.data, &read.node.signing_key)?;
    }
    if let Some(logins) = keys::logins(read)? {
        logins.check_issuers().map_err(|problem| keys::callers_error(read, problem))?;
    }
    if let Some((files, node)) = node::tls(read) {
        let member = read.cluster.members.iter().find(|member| member.node == read.node.node);
        let address = member.map_or(read.node.listen, |member| member.address).ip();
        Tls::check(&files, &node, Some(address).filter(|address| !address.is_unspecified()))?;
    }
    if let Some((certificate, key)) = site::public_files(read) {
        PublicCertificate::check(certificate, key)?;
    }
    site::settings(read).map(drop)
}

/// Contacts the token issuers and the sign-in providers of the web UI.
///
/// # Errors
/// The first one that cannot be reached or used.
pub fn check_providers(read: &Configuration) -> Result<(), StartError> {
    if let Some(logins) = keys::logins(read)? {
        logins.check_remote_keys().map_err(|problem| keys::callers_error(read, problem))?;
    }
    Ok(site::settings(read)?.check_providers(&read.node.pages)?)
}
