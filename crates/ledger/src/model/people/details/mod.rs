//! Patient details and case summaries. The gateway encrypts them, and the ledger cannot read them.

mod long_reason;
mod packed;
mod record;

pub use long_reason::ReasonStub;
pub use packed::PackedDetails;
pub use record::{DetailsRecord, FieldsStub};

use super::envelope::Sealed;
use super::person::PersonId;
use crate::collections::thin_slice::ThinSlice;
use crate::digest::{Digester, Digestible};
use crate::limits::{ENCRYPTED_BYTES_MAX, REGISTRATIONS_PER_PERSON_MAX};
use crate::model::catalogue::institution::InstitutionCode;
use crate::model::cluster::author::Author;
use crate::model::ids::{CommitmentId, FacilityId, ReferralId};
use crate::model::moment::Moment;
use crate::model::numbered::numbered;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// A value that the gateway encrypted with one of its keys. The bytes are the key's version,
/// followed by the ciphertext.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
pub struct Encrypted(Arc<[u8]>);

impl Encrypted {
    /// Wraps the bytes. Returns `None` if they are empty or longer than [`ENCRYPTED_BYTES_MAX`].
    #[must_use]
    pub fn new(bytes: &[u8]) -> Option<Self> {
        (1..=ENCRYPTED_BYTES_MAX).contains(&bytes.len()).then(|| Self(bytes.into()))
    }

    /// Returns the key's version and the ciphertext, as stored.
    #[must_use]
    pub fn bytes(&self) -> &[u8] {
        &self.0
    }

    /// Returns the version of the key that decrypts the value.
    #[must_use]
    pub fn key_version(&self) -> u8 {
        self.0[0]
    }
}

/// A field of a person's details. Each is encrypted separately, so that concurrent updates of
/// different fields do not overwrite each other.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum DetailField {
    /// The full name.
    FullName = 1,
    /// The date of birth.
    BirthDate = 2,
    /// The sex.
    Sex = 3,
    /// The mobile number.
    Phone = 4,
    /// The e-mail address.
    Email = 5,
    /// The preferred language.
    Language = 6,
    /// The clinic that the person usually attends.
    HomeFacility = 7,
    /// The postcode.
    Postcode = 8,
}

numbered!(DetailField: FullName, BirthDate, Sex, Phone, Email, Language, HomeFacility, Postcode);

impl DetailField {
    /// The fields to which messages are sent.
    pub const CONTACTS: [Self; 2] = [Self::Phone, Self::Email];
}

/// The value of one field.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Detail {
    /// The field.
    pub field: DetailField,
    /// The encrypted value. It is cryptographically bound to `field` and to the ID that the person
    /// had when the value was written.
    pub value: Encrypted,
}

/// The details of a person. The ledger keeps them as a [`DetailsRecord`], and the values apart.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible)]
pub struct PersonDetails {
    /// The known fields, in field order.
    pub fields: PackedDetails,
    /// Whether the person has proved that the stored phone number is theirs.
    pub phone_verified: bool,
    /// The time of the last write to these details, or of the person's last activity. The retention
    /// period starts at this time.
    pub last_used: Moment,
    /// Who verified the phone; unset if that happened below feature level 10.
    #[added]
    pub phone_attestation: Option<Arc<PhoneAttestation>>,
    /// The facilities that list the person as their patient.
    #[added]
    pub registrations: Option<Registrations>,
}

/// A person's registrations.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Registrations {
    /// At most one for each facility, the least recently used first. It is never empty.
    pub all: ThinSlice<Registration>,
}

/// The record that a facility has registered or booked a person.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Registration {
    /// The facility.
    pub facility: FacilityId,
    /// The details that it entered while another institution covered the person. They are separate,
    /// so that it can read and correct them without access to the person's own. Its chart numbers
    /// and the patient's NSS are here too, whatever the coverage.
    pub copy: Option<Encrypted>,
}

/// On whose word a verified phone is a person's.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct PhoneAttestation {
    /// The institution that vouches for it, if any. The verification counts only while that
    /// institution covers the person.
    pub institution: Option<InstitutionCode>,
    /// The staff member who verified it, until `proves_identity` is set.
    pub sole_witness: Option<Author>,
    /// Whether signing in with the phone gives a verified account.
    pub proves_identity: bool,
}

impl PersonDetails {
    /// Returns the value of a field.
    #[must_use]
    pub fn get(&self, field: DetailField) -> Option<Encrypted> {
        Some(Encrypted(self.ciphertext(field)?.into()))
    }

    /// Returns the bytes of a field's value, without copying them.
    #[must_use]
    pub fn ciphertext(&self, field: DetailField) -> Option<&[u8]> {
        self.fields.entries().find(|(other, _)| *other == field).map(|(_, bytes)| bytes)
    }

    /// Returns the registrations, the least recently used first.
    #[must_use]
    pub fn registrations(&self) -> &[Registration] {
        self.registrations.as_ref().map_or(&[], |registrations| &registrations.all)
    }

    /// Iterates over the facilities' own copies.
    pub fn copies(&self) -> impl Iterator<Item = &Encrypted> {
        self.registrations().iter().filter_map(|registration| registration.copy.as_ref())
    }

    /// Iterates over all encrypted values: the fields and the facilities' copies.
    pub fn values(&self) -> impl Iterator<Item = Encrypted> {
        self.fields.iter().map(|detail| detail.value).chain(self.copies().cloned())
    }

    /// Whether the record has no value. Such a record is not stored.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.fields.is_empty() && self.copies().next().is_none()
    }

    pub(crate) fn registration(&self, facility: FacilityId) -> Option<&Registration> {
        self.registrations().iter().find(|registration| registration.facility == facility)
    }

    /// Adds or replaces a registration, as the most recently used.
    pub(crate) fn register(&mut self, registration: Registration) {
        let mut all = self.registrations().to_vec();
        all.retain(|other| other.facility != registration.facility);
        if all.len() >= REGISTRATIONS_PER_PERSON_MAX {
            all.remove(0);
        }

        all.push(registration);
        self.set_registrations(&all);
    }

    pub(crate) fn unregister(&mut self, facility: FacilityId) {
        let mut all = self.registrations().to_vec();
        all.retain(|registration| registration.facility != facility);
        self.set_registrations(&all);
    }

    /// Replaces the registrations.
    pub fn set_registrations(&mut self, all: &[Registration]) {
        self.registrations =
            if all.is_empty() { None } else { Some(Registrations { all: ThinSlice::new(all) }) };
    }

    /// Sets or clears a field. Changing the phone number resets `phone_verified`.
    pub(crate) fn set(&mut self, field: DetailField, value: Option<Encrypted>) {
        self.phone_verified &= field != DetailField::Phone || self.get(field) == value;
        if !self.phone_verified {
            self.phone_attestation = None;
        }

        let mut fields: Vec<_> = self.fields.iter().filter(|it| it.field != field).collect();
        fields.extend(value.map(|value| Detail { field, value }));
        fields.sort_by_key(|detail| detail.field);
        self.fields = PackedDetails::new(&fields);
    }

    /// Replaces a value, in its field and in the facilities' copies, with another encryption of it.
    pub(crate) fn rewrap(&mut self, old: &Detail, new: &Encrypted) {
        let mut fields: Vec<_> = self.fields.iter().collect();
        if let Some(detail) = fields.iter_mut().find(|detail| *detail == old) {
            detail.value = new.clone();
        }
        self.fields = PackedDetails::new(&fields);

        let mut registrations = self.registrations().to_vec();
        for registration in &mut registrations {
            if registration.copy.as_ref() == Some(&old.value) {
                registration.copy = Some(new.clone());
            }
        }
        self.set_registrations(&registrations);
    }
}

/// A referral, hold or booking that a [`CaseSummary`] can describe.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible, RequiredLevel)]
#[allow(missing_docs, reason = "the only field of each variant names the subject")]
pub enum Case {
    /// A hold or booking.
    OfCommitment { commitment: CommitmentId },
    /// A referral.
    OfReferral { referral: ReferralId },
}

/// A short description of a patient for the receiving ward: age, sex and the reason for the
/// referral or booking.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct CaseSummary {
    /// The patient, if known.
    pub person: Option<PersonId>,
    /// The referral, hold or booking that `value` was encrypted for. It can differ from the one
    /// that the summary is stored under, because a moved booking inherits the old booking's
    /// summary.
    pub written_for: Case,
    /// The encrypted summary, with only the start of a long reason.
    pub value: Encrypted,
    /// The request that created the case, if `value` was encrypted for that instead.
    #[added]
    pub request: Option<u128>,
    /// The summary with the whole of a long reason, which stays on disk.
    #[added]
    pub whole: Option<ReasonStub>,
}

/// The summary in the command that creates its case.
#[derive(Clone, Debug, PartialEq, Eq, RequiredLevel)]
pub struct InitialSummary {
    /// The request ID that `value` was encrypted for, because the case has no ID yet.
    pub request: u128,
    /// The encrypted summary, with only the start of a long reason.
    pub value: Encrypted,
    /// The encrypted summary with the whole of a long reason.
    #[added(LongReasons)]
    pub whole: Option<Sealed>,
}

/// It is excluded from the request's hash, because a retry may encrypt it with a newer key.
impl Digestible for InitialSummary {
    fn feed(&self, _: &mut Digester) {}
}
