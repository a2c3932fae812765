//! Parsing of the server list.

use super::error::ClientError;
use std::path::Path;
use tonic::codegen::http::Uri;

/// The servers of `cluster/three`, the local demo cluster.
pub const DEFAULT_ENDPOINTS: &str = "127.0.0.1:7401,127.0.0.1:7402,127.0.0.1:7403";

/// Returns whether every server in the setting `asked` is also in the setting `known`.
#[must_use]
pub fn are_among(asked: &str, known: &str) -> bool {
    let (asked, known) = (endpoints(asked), endpoints(known));
    asked.is_ok_and(|asked| known.is_ok_and(|known| asked.iter().all(|one| known.contains(one))))
}

/// The prefix of an address that requires TLS.
const SECURED: &str = "https://";

/// Returns whether a setting requires TLS.
pub fn is_secured(setting: &str) -> bool {
    setting.split(',').any(|part| part.trim().starts_with(SECURED))
}

/// Parses a setting into server addresses. It is either a comma-separated list of `host:port`, each
/// with an optional `https://` prefix, or the path of a `cluster.toml`.
///
/// # Errors
/// Fails if the file cannot be read, the list is empty, or an address is invalid.
pub fn endpoints(setting: &str) -> Result<Vec<String>, ClientError> {
    let named: Vec<String> = if setting.ends_with(".toml") {
        let cluster = configuration::read_cluster(Path::new(setting))?;
        cluster.members.iter().map(|member| member.address.to_string()).collect()
    } else {
        let parts = setting.split(',').map(str::trim).filter(|part| !part.is_empty());
        parts.map(|part| part.strip_prefix(SECURED).unwrap_or(part).into()).collect()
    };
    if named.is_empty() {
        return Err(ClientError::NoEndpoints { setting: setting.to_owned() });
    }
    for address in &named {
        let whole = format!("http://{address}");
        let uri: Option<Uri> = whole.parse().ok();
        if uri.is_none_or(|uri| uri.port().is_none() || uri.path() != "/") {
            return Err(ClientError::BadEndpoint { address: address.clone() });
        }
    }
    Ok(named)
}
