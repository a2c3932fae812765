//! The table of consents. The nation adds 44 million a year, so the usual ones are stored in a
//! compact form, which has the digest of the full record.

use crate::collections::persistent_array::PersistentArray;
use crate::digest::{Digest, Digester, Digestible};
use crate::model::{
    Attestation, Author, Channel, Consent, Evidence, FacilityId, InstitutionCode, Moment, PersonId,
    Purposes, Role, Scope,
};
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::num::NonZeroU64;

/// A leaf then fills an allocation of 896 bytes, which is one of the allocators' size classes.
const CONSENTS_PER_LEAF: usize = 11;

const _: () = assert!(size_of::<Option<StoredConsent>>() == 80);

/// Consents by ID, with the methods of a [`PersistentArray`]. Reads return copies.
#[derive(Clone, Debug, Default)]
pub(crate) struct ConsentTable(PersistentArray<StoredConsent, CONSENTS_PER_LEAF>);

impl ConsentTable {
    pub const fn len(&self) -> u64 {
        self.0.len()
    }

    pub fn get(&self, number: u64) -> Option<Consent> {
        self.0.get(number).map(StoredConsent::unpack)
    }

    pub fn iter_from(&self, number: u64) -> impl Iterator<Item = (u64, Consent)> {
        self.0.iter_from(number).map(|(number, stored)| (number, stored.unpack()))
    }

    pub fn insert(&mut self, number: u64, consent: Consent) {
        self.0.insert(number, StoredConsent::pack(consent));
    }

    pub fn update<R>(&mut self, number: u64, change: impl FnOnce(&mut Consent) -> R) -> Option<R> {
        self.0.update(number, |stored| {
            let mut consent = stored.unpack();
            let result = change(&mut consent);
            *stored = StoredConsent::pack(consent);
            result
        })
    }

    pub fn remove(&mut self, number: u64) -> Option<Consent> {
        self.0.remove(number).map(|stored| stored.unpack())
    }

    pub const fn digest(&self) -> Digest {
        self.0.digest()
    }

    pub fn recomputed_digest(&self) -> Digest {
        self.0.recomputed_digest()
    }
}

#[derive(Clone, Debug)]
enum StoredConsent {
    Compact(CompactConsent),
    Full(Arc<Consent>),
}

impl StoredConsent {
    /// Uses the compact form only if it loses nothing.
    fn pack(consent: Consent) -> Self {
        let compact = CompactConsent::truncate(&consent);
        if compact.expand() == consent {
            Self::Compact(compact)
        } else {
            Self::Full(Arc::new(consent))
        }
    }

    fn unpack(&self) -> Consent {
        match self {
            Self::Compact(compact) => compact.expand(),
            Self::Full(consent) => Consent::clone(consent),
        }
    }
}

impl Digestible for StoredConsent {
    fn feed(&self, digester: &mut Digester) {
        self.unpack().feed(digester);
    }
}

/// A consent that names at most three institutions, and has no revocation, dispute, representative
/// or countersignature. Its fields are flat, because nested structs would each be padded.
#[derive(Clone, Debug)]
struct CompactConsent {
    person: PersonId,
    purposes: Purposes,
    /// A shorter list repeats its last code.
    institutions: Option<[InstitutionCode; 3]>,
    from: Moment,
    until: Moment,
    channel: Channel,
    witness: Option<NonZeroU64>,
    granted: Moment,
    /// The evidence and the role of the caller who recorded it. Without them, the consent has no
    /// attestation, and the fields below are unused.
    evidence: Option<(Evidence, Role)>,
    principal: u64,
    facility: Option<FacilityId>,
    used: bool,
}

impl CompactConsent {
    /// Copies the parts of a consent that fit.
    fn truncate(consent: &Consent) -> Self {
        let codes = &consent.scope.institutions;
        let padded = |last| core::array::from_fn(|at| *codes.get(at).unwrap_or(last));
        let attestation = consent.attestation;

        Self {
            person: consent.person,
            purposes: consent.scope.purposes,
            institutions: codes.last().map(padded),
            from: consent.scope.from,
            until: consent.scope.until,
            channel: consent.channel,
            witness: consent.witness.and_then(NonZeroU64::new),
            granted: consent.granted,
            evidence: attestation.map(|it| (it.evidence, it.recorded_by.role)),
            principal: attestation.map_or(0, |it| it.recorded_by.principal),
            facility: attestation.and_then(|it| it.facility),
            used: attestation.is_some_and(|it| it.used),
        }
    }

    fn expand(&self) -> Consent {
        let mut institutions = self.institutions.map_or_else(Vec::new, Vec::from);
        institutions.dedup();

        let attestation = self.evidence.map(|(evidence, role)| Attestation {
            evidence,
            recorded_by: Author { principal: self.principal, role },
            facility: self.facility,
            countersigned_by: None,
            used: self.used,
        });

        Consent {
            person: self.person,
            scope: Scope {
                purposes: self.purposes,
                institutions,
                from: self.from,
                until: self.until,
            },
            channel: self.channel,
            witness: self.witness.map(NonZeroU64::get),
            granted: self.granted,
            revoked: Moment::ZERO,
            attestation,
            dispute: None,
            proxy: None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::digest::record_hash;
    use core::num::NonZeroU128;

    fn consent_for(codes: &str) -> Consent {
        let institutions = codes.split_whitespace().filter_map(InstitutionCode::parse).collect();
        let from = Moment::from_seconds(2);
        let attestation = Attestation {
            evidence: Evidence::StaffStatement,
            recorded_by: Author { principal: 7, role: Role::Desk },
            facility: Some(FacilityId(0)),
            countersigned_by: None,
            used: true,
        };

        Consent {
            person: PersonId(NonZeroU128::MAX),
            scope: Scope { purposes: Purposes::BASE, institutions, from, until: Moment::MAX },
            channel: Channel::Counter,
            witness: Some(8),
            granted: Moment::from_seconds(1),
            revoked: Moment::ZERO,
            attestation: Some(attestation),
            dispute: None,
            proxy: None,
        }
    }

    #[test]
    fn usual_consents_are_compact_and_none_changes() {
        let cases = [
            (consent_for(""), true),
            (consent_for("IMS"), true),
            (consent_for("IST IMS IMB"), true),
            (Consent { witness: None, attestation: None, ..consent_for("") }, true),
            (consent_for("IMS IMS"), false),
            (consent_for("IST IMS IMB SSA"), false),
            (Consent { witness: Some(0), ..consent_for("") }, false),
            (Consent { revoked: Moment::from_seconds(3), ..consent_for("") }, false),
        ];

        for (consent, is_compact) in cases {
            let stored = StoredConsent::pack(consent.clone());

            assert_eq!(matches!(stored, StoredConsent::Compact(_)), is_compact, "{consent:?}");
            assert_eq!(stored.unpack(), consent);
            assert_eq!(record_hash(0, &stored), record_hash(0, &consent));
        }
    }
}
