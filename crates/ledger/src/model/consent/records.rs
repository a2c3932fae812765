//! Consents, judicial orders, consent requests and emergency justifications.

use super::basis::{Purpose, Purposes};
use super::evidence::{Attestation, ConsentDispute};
use crate::limits::COURT_REFERENCE_BYTES_MAX;
use crate::model::catalogue::institution::InstitutionCode;
use crate::model::cluster::author::Author;
use crate::model::moment::Moment;
use crate::model::numbered::numbered;
use crate::model::people::person::PersonId;
use crate::model::people::representation::ConsentProxy;
use crate::model::text::Text;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The scope of a consent or judicial order.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Scope {
    /// The permitted purposes.
    pub purposes: Purposes,
    /// The permitted institutions; empty means all.
    pub institutions: Vec<InstitutionCode>,
    /// Start of validity (inclusive).
    pub from: Moment,
    /// End of validity (exclusive).
    pub until: Moment,
}

impl Scope {
    /// Whether the scope covers this purpose at this institution, ignoring the validity period.
    #[must_use]
    pub fn covers(&self, institution: InstitutionCode, purpose: Purpose) -> bool {
        let covers_institution =
            self.institutions.is_empty() || self.institutions.contains(&institution);
        covers_institution && self.purposes.has(purpose)
    }

    /// Whether `now` is within the validity period.
    #[must_use]
    pub fn is_valid_at(&self, now: Moment) -> bool {
        self.from <= now && now < self.until
    }
}

/// The channel through which a consent was given or revoked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum Channel {
    /// In an app, where the person signs in themselves.
    App = 1,
    /// At a counter, in front of a staff member.
    Counter = 2,
    /// At a kiosk, with the person's card.
    Kiosk = 3,
    /// By telephone.
    Telephone = 4,
    /// On paper.
    Paper = 5,
}

numbered!(Channel: App, Counter, Kiosk, Telephone, Paper);

impl Channel {
    /// Whether a witness is required, because on this channel the person does not sign in
    /// themselves.
    #[must_use]
    pub const fn needs_witness(self) -> bool {
        matches!(self, Self::Counter | Self::Telephone | Self::Paper)
    }
}

/// A person's express, scoped, revocable consent.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Consent {
    /// The person who gave the consent.
    pub person: PersonId,
    /// The purposes, institutions and period that it covers.
    pub scope: Scope,
    /// The channel through which it was given.
    pub channel: Channel,
    /// The caller ID of the staff member who witnessed the consent. Their name is never stored.
    pub witness: Option<u64>,
    /// The time at which it was given.
    pub granted: Moment,
    /// The time at which it was revoked; [`Moment::ZERO`] if it was not.
    pub revoked: Moment,
    /// The evidence that the person gave the consent. It is absent if the caller was not
    /// authenticated or the cluster had not enabled `Feature::ConsentEvidence`; such a consent
    /// suffices for every purpose in its scope.
    #[added]
    pub attestation: Option<Attestation>,
    /// The person's report that they did not give this consent, if they made one.
    #[added]
    pub dispute: Option<ConsentDispute>,
    /// The representative who gave it, if any; unset below feature level 11.
    #[added]
    pub proxy: Option<Arc<ConsentProxy>>,
}

impl Consent {
    /// Whether [one staff member's statement](Attestation::is_lone_staff_statement) is its only
    /// evidence.
    #[must_use]
    pub fn is_lone_staff_statement(&self) -> bool {
        self.attestation.is_some_and(|attestation| attestation.is_lone_staff_statement())
    }

    /// Returns the staff member on whose word alone the consent rests: they stated that the person
    /// gave it, or recorded the unconfirmed representative who did.
    #[must_use]
    pub fn sole_witness(&self) -> Option<Author> {
        let statement = self.attestation.filter(Attestation::is_lone_staff_statement);
        statement.map(|it| it.recorded_by).or_else(|| self.proxy.as_ref()?.sole_witness)
    }

    /// Whether the consent rests only on one staff member's statement, and the single booking that
    /// this permits has taken place.
    #[must_use]
    pub fn is_used_up(&self) -> bool {
        self.is_lone_staff_statement()
            && self.attestation.is_some_and(|attestation| attestation.used)
    }

    /// Whether the person has disputed this consent and no auditor has closed the dispute yet.
    #[must_use]
    pub fn has_open_dispute(&self) -> bool {
        self.dispute.is_some_and(|dispute| dispute.closed.is_none())
    }

    /// Returns the time at which it takes effect: the start of its scope, but not before it was
    /// given.
    #[must_use]
    pub fn effective_from(&self) -> Moment {
        self.scope.from.max(self.granted)
    }
}

/// A duly justified judicial order. It is a legal basis only after a second officer has
/// countersigned it.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct JudicialOrder {
    /// The person that the order concerns.
    pub person: PersonId,
    /// The purposes, institutions and period that it covers.
    pub scope: Scope,
    /// The issuing court.
    pub issuer: Text<COURT_REFERENCE_BYTES_MAX>,
    /// The court's case number. It must not contain a name.
    pub case: Text<COURT_REFERENCE_BYTES_MAX>,
    /// The officer who entered the order.
    pub entered_by: Author,
    /// The second officer, who countersigned it.
    pub countersigned_by: Option<Author>,
    /// The time at which it was ended early; [`Moment::ZERO`] if it was not.
    pub ended: Moment,
}

impl JudicialOrder {
    /// Clears the court and case number, which could identify the person.
    pub fn redact(&mut self) {
        self.issuer = Text::default();
        self.case = Text::default();
    }
}

/// A request for a person's consent to book the places that are held for them.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct ConsentRequest {
    /// The person whose consent is requested.
    pub person: PersonId,
    /// The requested purposes.
    pub purposes: Purposes,
    /// The institutions that the consent would cover.
    pub institutions: Vec<InstitutionCode>,
    /// The consent must remain valid beyond this time: the start of the last visit that the request
    /// covers or, for a bed, the latest arrival time.
    pub through: Moment,
    /// The deadline for an answer.
    pub deadline: Moment,
}

/// How to handle the bookings that depend on a revoked consent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum Disposition {
    /// Keep the bookings.
    Keep = 1,
    /// Release the bookings.
    Release = 2,
}

numbered!(Disposition: Keep, Release);

/// A pending obligation to justify an emergency cross-institution booking.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Justification {
    /// The patient.
    pub person: PersonId,
    /// The first of the commitments granted together.
    pub commitment: crate::model::ids::CommitmentId,
    /// The caller who declared the emergency.
    pub author: Author,
    /// The deadline for the justification.
    pub due: Moment,
    /// Whether the deadline has passed.
    pub overdue: bool,
}

/// The reason why an emergency left no time to obtain consent. It is a code, so that no free text
/// about a patient is stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum JustificationReason {
    /// Life, an organ or a function was in danger (NOM-027-SSA3-2013).
    LifeInDanger = 1,
    /// The patient was unable to give consent.
    UnableToConsent = 2,
    /// No place at the patient's own institution was near enough.
    NoneNearer = 3,
    /// The nearest facility of the patient's own institution was full or could not provide the
    /// care.
    OwnInstitutionFull = 4,
    /// The emergency was declared by mistake, and no hold or booking relies on that emergency any
    /// more.
    DeclaredInError = 5,
}

numbered!(JustificationReason:
    LifeInDanger, UnableToConsent, NoneNearer, OwnInstitutionFull, DeclaredInError,
);
