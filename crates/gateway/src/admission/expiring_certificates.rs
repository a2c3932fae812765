//! The callers that have recently presented a certificate that is due for renewal. The CA is
//! offline, so a node learns of a certificate only when a caller uses it.

use crate::limits::{
    EXPIRING_CERTIFICATE_MEMORY_SECONDS, EXPIRING_CERTIFICATES_MAX, EXPIRING_CERTIFICATES_NAMED_MAX,
};
use auth::{Certificate, Subject};
use ledger::model::Moment;
use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

/// The certificates by thumbprint, each with its last use. A hospital can have several, so the use
/// of a renewed one does not show that the old one has been replaced everywhere.
#[derive(Default)]
pub(crate) struct ExpiringCertificates(Mutex<BTreeMap<[u8; 32], (Certificate, Moment)>>);

impl ExpiringCertificates {
    /// Records that a caller presented a verified certificate.
    pub fn record_use(&self, certificate: &Certificate, now: Moment) {
        let is_node = matches!(certificate.subject, Subject::Node { .. });
        if is_node || !certificate.is_due_for_renewal(now.seconds()) {
            return;
        }

        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((_, last_use)) = all.get_mut(&certificate.thumbprint) {
            *last_use = now;
        } else if all.len() < EXPIRING_CERTIFICATES_MAX {
            all.insert(certificate.thumbprint, (certificate.clone(), now));
        }
    }

    /// Returns how many are still in use, and the callers and dates of the first to expire.
    pub fn summary(&self, now: Moment) -> (usize, String) {
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        all.retain(|_, (_, used)| now.seconds_since(*used) < EXPIRING_CERTIFICATE_MEMORY_SECONDS);

        let mut certificates: Vec<_> = all.values().map(|(certificate, _)| certificate).collect();
        certificates.sort_by_key(|certificate| certificate.expires_at);
        let first = certificates.iter().copied().take(EXPIRING_CERTIFICATES_NAMED_MAX);
        let mut names: Vec<String> = first.map(describe).collect();
        if certificates.len() > names.len() {
            names.push("…".to_owned());
        }
        (certificates.len(), names.join(", "))
    }
}

/// Returns text such as `facility:OCIMB000011 2027-01-20`, with the date in UTC.
fn describe(certificate: &Certificate) -> String {
    let subject = certificate.subject.to_string();
    let caller: Vec<&str> = subject.split('/').skip(3).collect();
    let time = api::time::text(Moment::from_seconds(certificate.expires_at));
    let date = time.split('T').next().unwrap_or(&time);
    format!("{} {date}", caller.join(":"))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// 15 January 2027.
    const NOW: u64 = 1_800_000_000;

    #[test]
    fn certificate_is_listed_while_it_is_due_and_in_use() {
        let all = ExpiringCertificates::default();
        let now = Moment::from_seconds(NOW);
        for (caller, days) in [
            ("facility/OCIMB000011", 29),
            ("facility/OCIMB000011", 30),
            ("operator/1", 2),
            ("node/1", 1),
        ] {
            let subject = format!("cupo://three/{caller}").parse().expect("a valid subject");
            let expires_at = NOW + u64::from(days) * 86_400;
            all.record_use(&Certificate { subject, thumbprint: [days; 32], expires_at }, now);
        }

        let names = "operator:1 2027-01-17, facility:OCIMB000011 2027-02-13";
        assert_eq!(all.summary(now), (2, names.to_owned()));
        let later = now.plus_seconds(EXPIRING_CERTIFICATE_MEMORY_SECONDS);
        assert_eq!(all.summary(later), (0, String::new()));
    }
}
