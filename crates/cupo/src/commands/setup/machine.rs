//! The `--machine` argument.

use errors::LocalError;
use i18n::t;
use input::values::ValueError;
use std::net::{IpAddr, SocketAddr, ToSocketAddrs};
use std::ops::RangeInclusive;

/// The client port of a machine that names none.
const DEFAULT_PORT: u16 = 7_401;

/// The allowed client ports: those that a node can bind without privileges, and that its
/// configuration accepts.
const PORTS: RangeInclusive<u16> = 1_024..=55_535;

/// The longest host name, in bytes (RFC 1035).
const HOST_BYTES_MAX: usize = 253;

/// A machine's host name or IP address, and its node's client port.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Machine {
    pub host: String,
    pub port: u16,
}

impl Machine {
    /// Parses `HOST` or `HOST:PORT`. An IPv6 address with a port is written in brackets.
    pub fn parse(text: &str) -> Result<Self, ValueError> {
        let parsed = || {
            let (host, port) = match (text.parse::<IpAddr>(), text.parse::<SocketAddr>()) {
                (Ok(address), _) => (address.to_string(), DEFAULT_PORT),
                (_, Ok(address)) => (address.ip().to_string(), address.port()),
                _ => match text.split_once(':') {
                    Some((host, port)) => (parse_host_name(host)?, port.parse().ok()?),
                    None => (parse_host_name(text)?, DEFAULT_PORT),
                },
            };
            PORTS.contains(&port).then_some(Self { host, port })
        };
        let (least, most) = PORTS.into_inner();
        parsed()
            .ok_or_else(|| ValueError::FormattedMessage(t!("setup-machine-invalid", least, most)))
    }

    /// Returns the machine's address, preferring IPv4.
    pub fn resolve(&self) -> Result<SocketAddr, LocalError> {
        let addresses = (self.host.as_str(), self.port).to_socket_addrs().into_iter().flatten();
        let unknown = || LocalError::impossible(t!("setup-machine-unknown", host = self.host));
        addresses.min().ok_or_else(unknown)
    }
}

/// Returns a host name in lower case. Its last label must not be a number, which indicates a
/// mistyped IP address.
fn parse_host_name(text: &str) -> Option<String> {
    let is_label = |label: &str| {
        label.starts_with(|letter: char| letter.is_ascii_alphanumeric())
            && label.chars().all(|letter| letter.is_ascii_alphanumeric() || letter == '-')
    };
    let ends_in_number = text.rsplit('.').next()?.chars().all(|letter| letter.is_ascii_digit());
    let is_valid = text.len() <= HOST_BYTES_MAX && text.split('.').all(is_label) && !ends_in_number;
    is_valid.then(|| text.to_ascii_lowercase())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn machine_is_a_name_or_address_with_an_optional_port() {
        for (text, host, port) in [
            ("10.0.0.1", "10.0.0.1", 7_401),
            ("127.0.0.1:7402", "127.0.0.1", 7_402),
            ("Node-1.Example.mx", "node-1.example.mx", 7_401),
            ("localhost:8000", "localhost", 8_000),
            ("fd00:0::1", "fd00::1", 7_401),
            ("[fd00::1]:7402", "fd00::1", 7_402),
        ] {
            assert_eq!(Machine::parse(text), Ok(Machine { host: host.to_owned(), port }));
        }
        for text in ["", "10.0.0", "10.0.0.256", "a:80", "a:x", "a:60000", "-a", "a b", "a..b"] {
            assert!(Machine::parse(text).is_err(), "{text}");
        }
    }
}
