//! The part of a person's details that a node keeps in memory.
//!
//! Facilities' copies of the details stay in memory too. Released digests hash them after the time
//! of last use, which every visit changes, so every visit would have to read them from disk.

use super::{DetailField, Encrypted, PackedDetails, PersonDetails, PhoneAttestation, Registration};
use crate::collections::thin_slice::ThinSlice;
use crate::digest::{Digester, Digestible};
use crate::model::ids::FacilityId;
use crate::model::moment::Moment;
use crate::model::people::person::PersonId;
use core::num::{NonZeroU8, NonZeroU32};
use triomphe::Arc;

/// What stands in memory for the values of a person's fields.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FieldsStub {
    /// The state of the record's hash after the person's ID and the values. With it, the ledger
    /// hashes the record without the values, and verifies the values when it reads them.
    pub hash: u64,
    /// A bit for each field that has a value.
    pub present: u8,
    /// The version of the key, if there are values and they all have the same one.
    pub key_version: Option<NonZeroU8>,
}

const _: () = assert!(DetailField::ALL.len() <= u8::BITS as usize);

const fn bit_of(field: DetailField) -> u8 {
    1 << (field as u8 - 1)
}

impl FieldsStub {
    /// Describes a person's values.
    #[must_use]
    pub fn new(person: PersonId, fields: &PackedDetails) -> Self {
        let mut versions = fields.entries().map(|(_, bytes)| NonZeroU8::new(bytes[0]));
        let first = versions.next().flatten();

        Self {
            hash: Digester::state_after(&(person.key(), fields)),
            present: fields.entries().fold(0, |bits, (field, _)| bits | bit_of(field)),
            key_version: first.filter(|_| versions.all(|version| version == first)),
        }
    }
}

/// A person's [`PersonDetails`] without the values of their fields. It has the same digest.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DetailsRecord {
    fields_hash: u64,
    present: u8,
    key_version: Option<NonZeroU8>,
    /// See [`PersonDetails::phone_verified`].
    pub phone_verified: bool,
    /// See [`PersonDetails::last_used`].
    pub last_used: Moment,
    /// The facility's ID plus one, if the person has a single registration, without a copy.
    only_facility: Option<NonZeroU32>,
    extras: Option<Arc<Extras>>,
}

const _: () = assert!(size_of::<DetailsRecord>() == 32);

#[derive(Debug, PartialEq, Eq)]
struct Extras {
    attestation: Option<PhoneAttestation>,
    registrations: Option<ThinSlice<Registration>>,
}

impl DetailsRecord {
    /// Builds a record from the stub of the values, and everything else in `details`.
    #[must_use]
    pub fn new(fields: FieldsStub, details: &PersonDetails) -> Self {
        let only_facility = match details.registrations() {
            [Registration { facility, copy: None }] => NonZeroU32::new(facility.0.wrapping_add(1)),
            _ => None,
        };
        let listed = details.registrations.as_ref().filter(|_| only_facility.is_none());
        let extras = Extras {
            attestation: details.phone_attestation.as_deref().copied(),
            registrations: listed.map(|registrations| registrations.all.clone()),
        };
        let has_extras = extras.attestation.is_some() || extras.registrations.is_some();

        Self {
            fields_hash: fields.hash,
            present: fields.present,
            key_version: fields.key_version,
            phone_verified: details.phone_verified,
            last_used: details.last_used,
            only_facility,
            extras: has_extras.then(|| Arc::new(extras)),
        }
    }

    /// Returns the details with these values.
    #[must_use]
    pub fn with_fields(&self, fields: PackedDetails) -> PersonDetails {
        let mut details = PersonDetails {
            fields,
            phone_verified: self.phone_verified,
            last_used: self.last_used,
            phone_attestation: self.phone_attestation().map(Into::into),
            registrations: None,
        };
        self.visit_registrations(|all| details.set_registrations(all));
        details
    }

    /// Returns the stub of the values. Its hash changes whenever a value does.
    #[must_use]
    pub const fn fields(&self) -> FieldsStub {
        FieldsStub { hash: self.fields_hash, present: self.present, key_version: self.key_version }
    }

    /// Whether a field has a value.
    #[must_use]
    pub const fn has(&self, field: DetailField) -> bool {
        self.present & bit_of(field) != 0
    }

    /// Whether any field has a value.
    #[must_use]
    pub const fn has_fields(&self) -> bool {
        self.present != 0
    }

    /// Whether the record has no value. Such a record is not stored.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        !self.has_fields() && self.copies().next().is_none()
    }

    /// See [`PersonDetails::phone_attestation`].
    #[must_use]
    pub fn phone_attestation(&self) -> Option<PhoneAttestation> {
        self.extras.as_ref()?.attestation
    }

    /// Iterates over the registrations, the least recently used first.
    pub fn registrations(&self) -> impl Iterator<Item = Registration> + use<'_> {
        self.only_registration().into_iter().chain(self.listed_registrations().iter().cloned())
    }

    /// Iterates over the facilities' own copies.
    pub fn copies(&self) -> impl Iterator<Item = &Encrypted> {
        self.listed_registrations().iter().filter_map(|registration| registration.copy.as_ref())
    }

    fn only_registration(&self) -> Option<Registration> {
        let facility = FacilityId(self.only_facility?.get() - 1);
        Some(Registration { facility, copy: None })
    }

    fn listed_registrations(&self) -> &[Registration] {
        let listed = self.extras.as_ref().and_then(|extras| extras.registrations.as_deref());
        listed.unwrap_or(&[])
    }

    fn visit_registrations(&self, visit: impl FnOnce(&[Registration])) {
        match self.only_registration() {
            Some(only) => visit(&[only]),
            None => visit(self.listed_registrations()),
        }
    }
}

/// It continues the hash that the stub began, so it is valid only under its own person's ID.
impl Digestible for DetailsRecord {
    fn feed(&self, digester: &mut Digester) {
        digester.resume(self.fields_hash);
        (self.phone_verified, self.last_used).feed(digester);
        digester.added(&self.phone_attestation());
        self.visit_registrations(|all| {
            if !all.is_empty() {
                all.feed(digester);
            }
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::digest::record_hash;
    use core::num::NonZeroU128;
    use proptest::collection::vec;
    use proptest::option;
    use proptest::prelude::*;

    fn value() -> impl Strategy<Value = Option<Encrypted>> {
        option::of(vec(0..3_u8, 1..20).prop_map(|bytes| Encrypted::new(&bytes).unwrap()))
    }

    proptest! {
        #[test]
        fn record_has_the_digest_and_the_contents_of_its_details(
            id in 1..u128::MAX,
            values in vec(value(), 8),
            registrations in vec((prop_oneof![0..3_u32, Just(u32::MAX)], value()), 0..3),
            proves_identity in option::of(any::<bool>()),
            phone_verified: bool,
        ) {
            let mut details = PersonDetails::default();
            for (field, value) in DetailField::ALL.into_iter().zip(values) {
                details.set(field, value);
            }
            for (facility, copy) in registrations {
                details.register(Registration { facility: FacilityId(facility), copy });
            }
            details.phone_verified = phone_verified;
            details.last_used = Moment::from_micros(id as u64);
            details.phone_attestation = proves_identity
                .map(|proves_identity| PhoneAttestation { proves_identity, ..Default::default() })
                .map(Into::into);

            let person = PersonId(NonZeroU128::new(id).unwrap());
            let record = DetailsRecord::new(FieldsStub::new(person, &details.fields), &details);

            prop_assert_eq!(record_hash(0, &(id, &record)), record_hash(0, &(id, &details)));
            prop_assert_eq!(&record.with_fields(details.fields.clone()), &details);
            prop_assert_eq!(record.is_empty(), details.is_empty());
            for field in DetailField::ALL {
                prop_assert_eq!(record.has(field), details.get(field).is_some());
            }
            if let Some(version) = record.fields().key_version {
                let mut values = details.fields.iter();
                prop_assert!(values.all(|it| it.value.key_version() == version.get()));
            }
        }
    }
}
