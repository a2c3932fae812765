//! A call's client address: the connection's peer, or the address that a trusted proxy reports.

use crate::connections::ConnectionInfo;
use std::net::{IpAddr, Ipv6Addr, SocketAddr};
use tonic::codegen::http::HeaderMap;

/// The network origin of a call.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Origin {
    /// The client address, if known.
    address: Option<IpAddr>,
    /// Whether the call came through a proxy or has a forwarding header.
    forwarded_by_proxy: bool,
    /// Whether the call came over a connection, as opposed to from within this process.
    has_connection: bool,
}

/// The maximum forwarding hops examined; no real proxy chain is longer.
const FORWARDING_HOPS_MAX: usize = 16;

impl Origin {
    /// Determines a call's origin. Forwarding headers count only from trusted proxies, because any
    /// client can forge them.
    pub fn from_connection(
        connection: Option<&ConnectionInfo>,
        headers: &HeaderMap,
        proxies: &[IpAddr],
    ) -> Self {
        let peer = connection
            .and_then(|connection| connection.address)
            .map(|address| address.ip())
            .map(|peer| peer.to_canonical());
        let trusted = |address: &IpAddr| proxies.contains(address);
        let forwarded_by_proxy =
            ["x-forwarded-for", "forwarded"].iter().any(|key| headers.contains_key(*key));
        if !peer.is_some_and(|peer| trusted(&peer)) {
            return Self {
                address: peer,
                forwarded_by_proxy,
                has_connection: connection.is_some(),
            };
        }
        // The trusted proxy appended the last hop, and each earlier hop was appended by the next
        // machine in the chain. So the client is the last hop that is not a trusted proxy.
        let hops = forwarding_hops(headers);
        let caller = hops.iter().rev().find(|hop| !hop.is_some_and(|hop| trusted(&hop)));
        Self { address: caller.copied().flatten(), forwarded_by_proxy: true, has_connection: true }
    }

    /// Returns whether the call is from localhost. If authentication is not configured, forwarding
    /// headers are ignored and in-process calls count as local.
    pub fn is_local(&self, auth_disabled: bool) -> bool {
        match self.address {
            Some(address) => address.is_loopback() && (auth_disabled || !self.forwarded_by_proxy),
            None => auth_disabled && !self.has_connection,
        }
    }

    /// Returns the address used for rate limiting; for IPv6, its /64 prefix.
    pub fn rate_limit_address(&self) -> IpAddr {
        match self.address {
            None => IpAddr::V6(Ipv6Addr::UNSPECIFIED),
            Some(IpAddr::V6(address)) if !address.is_loopback() => {
                IpAddr::V6(Ipv6Addr::from_bits(address.to_bits() >> 64 << 64))
            }
            Some(address) => address,
        }
    }
}

/// Returns the forwarding hops, client first. A hop with a hidden address is `None`.
fn forwarding_hops(headers: &HeaderMap) -> Vec<Option<IpAddr>> {
    let lines = |key: &str| {
        let lines = headers.get_all(key).iter().filter_map(|line| line.to_str().ok());
        lines.flat_map(|line| line.split(',')).map(str::trim).collect::<Vec<_>>()
    };
    let mut entries = lines("x-forwarded-for");
    if entries.is_empty() {
        let forwarded = lines("forwarded");
        entries = forwarded.into_iter().map(forwarded_for).collect();
    }
    let from = entries.len().saturating_sub(FORWARDING_HOPS_MAX);
    entries[from..].iter().map(|hop| parse_hop_address(hop)).collect()
}

/// Returns the `for=` value of one element of the `forwarded` header (RFC 7239).
fn forwarded_for(element: &str) -> &str {
    let pairs = element.split(';').filter_map(|pair| pair.trim().split_once('='));
    let mut matches = pairs.filter(|(key, _)| key.eq_ignore_ascii_case("for"));
    matches.next().map_or("", |(_, value)| value.trim_matches('"'))
}

/// Parses `192.0.2.7`, `192.0.2.7:4711`, `2001:db8::1`, `[2001:db8::1]` or `[2001:db8::1]:4711`.
fn parse_hop_address(text: &str) -> Option<IpAddr> {
    let bare = text.trim_start_matches('[').trim_end_matches(']');
    let with_port = || text.parse::<SocketAddr>().ok().map(|address| address.ip());
    bare.parse().ok().or_else(with_port).map(|address: IpAddr| address.to_canonical())
}

#[cfg(test)]
mod tests {
    use super::*;
    use tonic::codegen::http::{HeaderName, HeaderValue};

    fn origin(peer: &str, header_values: &[(&'static str, &'static str)]) -> Origin {
        let address = Some(SocketAddr::new(peer.parse().expect("an address"), 4_711));
        let connection =
            ConnectionInfo { address, within_limit: true, is_encrypted: false, certificate: None };
        let headers = header_values
            .iter()
            .map(|(key, value)| (HeaderName::from_static(key), HeaderValue::from_static(value)));
        let proxies = ["10.0.0.5", "::1"].map(|proxy| proxy.parse().expect("an address"));
        Origin::from_connection(Some(&connection), &headers.collect(), &proxies)
    }

    #[test]
    fn forwarding_headers_count_only_from_trusted_proxies() {
        let check = |peer, header_values: &[(&'static str, &'static str)], expected: &str| {
            let expected = expected.parse().ok();
            assert_eq!(origin(peer, header_values).address, expected, "{peer} {header_values:?}");
        };
        let xff = "x-forwarded-for";
        check("192.0.2.1", &[], "192.0.2.1");
        check("192.0.2.1", &[(xff, "127.0.0.1")], "192.0.2.1");
        check("10.0.0.5", &[(xff, "127.0.0.1, 192.0.2.7")], "192.0.2.7");
        check("10.0.0.5", &[(xff, "192.0.2.7, 10.0.0.5")], "192.0.2.7");
        check("::ffff:10.0.0.5", &[(xff, "192.0.2.7:80")], "192.0.2.7");
        check("10.0.0.5", &[("forwarded", "for=\"[2001:db8::1]:9\";proto=https")], "2001:db8::1");
        check("10.0.0.5", &[("forwarded", "for=192.0.2.7, for=_hidden")], "nobody");
        check("10.0.0.5", &[], "nobody");
    }

    #[test]
    fn proxied_call_is_not_local_when_authenticating() {
        let locality = |peer, header_values: &[_]| {
            [true, false].map(|auth_disabled| origin(peer, header_values).is_local(auth_disabled))
        };
        assert_eq!(locality("127.0.0.1", &[]), [true, true]);
        assert_eq!(locality("127.0.0.1", &[("x-forwarded-for", "127.0.0.1")]), [true, false]);
        assert_eq!(locality("192.0.2.1", &[]), [false, false]);
        assert_eq!(locality("::1", &[("x-forwarded-for", "127.0.0.1")]), [true, false]);
        assert!(!locality("::1", &[])[1], "a proxy that sends no forwarding header");
        let network = |peer| origin(peer, &[]).rate_limit_address().to_string();
        assert_eq!(network("2001:db8:1:2:3:4:5:6"), "2001:db8:1:2::");
    }
}
