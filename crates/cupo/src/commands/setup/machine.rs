//! The `--machine` argument.

use configuration::Address;
use i18n::t;
use input::values::ValueError;
use std::ops::RangeInclusive;

/// The client port to use when an address has no port.
const DEFAULT_CLIENT_PORT: u16 = 7_401;

/// The allowed client ports: those that a node can bind without privileges, and that its
/// configuration accepts.
const ALLOWED_CLIENT_PORTS: RangeInclusive<u16> = 1_024..=55_535;

/// Parses `HOST` or `HOST:PORT`. An IPv6 address with a port is written in brackets.
pub(super) fn parse(text: &str) -> Result<Address, ValueError> {
    let readings = [
        text.to_owned(),
        format!("{text}:{DEFAULT_CLIENT_PORT}"),
        format!("[{text}]:{DEFAULT_CLIENT_PORT}"),
    ];
    let address = readings.iter().find_map(|reading| reading.parse::<Address>().ok());
    let (least, most) = ALLOWED_CLIENT_PORTS.into_inner();
    let invalid = || ValueError::FormattedMessage(t!("setup-machine-invalid", least, most));
    address.filter(|address| ALLOWED_CLIENT_PORTS.contains(&address.port())).ok_or_else(invalid)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn port_is_optional_and_limited() {
        for (text, expected) in [
            ("10.0.0.1", Some("10.0.0.1:7401")),
            ("node-1.example.mx", Some("node-1.example.mx:7401")),
            ("localhost:8000", Some("localhost:8000")),
            ("fd00:0::1", Some("[fd00::1]:7401")),
            ("[fd00::1]:7402", Some("[fd00::1]:7402")),
            ("10.0.0.256", None),
            ("a:80", None),
            ("a:60000", None),
            ("", None),
        ] {
            assert_eq!(parse(text).ok().map(String::from).as_deref(), expected, "{text}");
        }
    }
}
