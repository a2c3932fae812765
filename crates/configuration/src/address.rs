//! The address at which a member is reached.

use i18n::{process, t};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::net::SocketAddr;
use std::str::FromStr;

/// The longest host name, in bytes. With its port, it fits in a member's stored address.
const HOST_BYTES_MAX: usize = 250;

/// A member's client address.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub enum Address {
    /// An IP address and a port.
    Ip(SocketAddr),
    /// A lower-case host name and a port. The name is resolved for each connection, so the member's
    /// IP address may change, as a Kubernetes pod's does.
    Name(String, u16),
}

impl Address {
    /// Returns the host name or IP address, without brackets.
    #[must_use]
    pub fn host(&self) -> String {
        match self {
            Self::Ip(address) => address.ip().to_string(),
            Self::Name(name, _) => name.clone(),
        }
    }

    /// Returns the client port.
    #[must_use]
    pub const fn port(&self) -> u16 {
        match self {
            Self::Ip(address) => address.port(),
            Self::Name(_, port) => *port,
        }
    }

    /// Returns whether this is a loopback address. A name never counts as one, because it may come
    /// to resolve to another machine.
    #[must_use]
    pub const fn is_loopback(&self) -> bool {
        matches!(self, Self::Ip(address) if address.ip().is_loopback())
    }

    /// Returns whether this is a wildcard address, at which no one can be reached.
    #[must_use]
    pub const fn is_unspecified(&self) -> bool {
        matches!(self, Self::Ip(address) if address.ip().is_unspecified())
    }

    /// Returns whether this may be the address of a node that listens on `listen`. Only the port is
    /// compared for a name, which need not resolve yet, and for a wildcard listener.
    #[must_use]
    pub fn may_reach(&self, listen: SocketAddr) -> bool {
        match self {
            Self::Ip(address) if !listen.ip().is_unspecified() => *address == listen,
            _ => self.port() == listen.port(),
        }
    }
}

/// Returns whether `text` is a host name. Its last label must not be a number, which indicates a
/// mistyped IP address.
#[must_use]
pub fn is_host_name(text: &str) -> bool {
    let is_label = |label: &str| {
        label.starts_with(|letter: char| letter.is_ascii_alphanumeric())
            && label.chars().all(|letter| letter.is_ascii_alphanumeric() || letter == '-')
    };
    let last_label = text.rsplit('.').next().unwrap_or_default();
    text.len() <= HOST_BYTES_MAX
        && text.split('.').all(is_label)
        && !last_label.chars().all(|letter| letter.is_ascii_digit())
}

impl FromStr for Address {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let named = || {
            let (host, port) = text.split_once(':').filter(|(host, _)| is_host_name(host))?;
            Some(Self::Name(host.to_ascii_lowercase(), port.parse().ok()?))
        };
        let address = text.parse().ok().map(Self::Ip).or_else(named);
        address.ok_or_else(|| t!(process::current(), "config-address-invalid").to_owned())
    }
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Ip(address) => address.fmt(f),
            Self::Name(name, port) => write!(f, "{name}:{port}"),
        }
    }
}

impl TryFrom<String> for Address {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        text.parse()
    }
}

impl From<Address> for String {
    fn from(address: Address) -> Self {
        address.to_string()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn address_is_an_ip_address_or_a_name_with_a_port() {
        for (text, shown, host) in [
            ("10.0.0.1:7401", "10.0.0.1:7401", "10.0.0.1"),
            ("[fd00:0::1]:7401", "[fd00::1]:7401", "fd00::1"),
            (
                "Pilot-0.pilot.cupo.svc:7401",
                "pilot-0.pilot.cupo.svc:7401",
                "pilot-0.pilot.cupo.svc",
            ),
        ] {
            let address: Address = text.parse().expect("a valid address");
            assert_eq!((address.to_string().as_str(), address.host().as_str()), (shown, host));
        }
        let long = format!("{}:1", "a".repeat(HOST_BYTES_MAX + 1));
        for text in ["", "a", "a:", ":1", "a:65536", "10.0.0:1", "a..b:1", "http://a:1", &long] {
            assert!(text.parse::<Address>().is_err(), "{text}");
        }
    }

    #[test]
    fn name_matches_any_listener_on_its_port_and_is_never_loopback() {
        let address: Address = "localhost:7401".parse().expect("a valid address");
        let reaches = |listen: &str| address.may_reach(listen.parse().expect("a socket address"));
        assert!(reaches("0.0.0.0:7401") && reaches("10.0.0.1:7401") && !reaches("0.0.0.0:7402"));
        assert!(!address.is_loopback());
    }
}
