//! What somebody permits, what a court orders, and what is asked of them.

use super::basis::{Purpose, Purposes};
use super::evidence::{Attestation, ConsentDispute};
use crate::limits::REFERENCE_BYTES_MAX;
use crate::model::added::Added;
use crate::model::catalogue::institution::InstitutionCode;
use crate::model::cluster::author::Author;
use crate::model::moment::Moment;
use crate::model::numbered::numbered;
use crate::model::people::person::PersonId;
use crate::model::text::Text;
use alloc::vec::Vec;

/// What a permission or an order covers.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Scope {
    /// What for.
    pub purposes: Purposes,
    /// Where; empty for every institution.
    pub institutions: Vec<InstitutionCode>,
    /// Since when.
    pub from: Moment,
    /// The moment at which it no longer holds.
    pub until: Moment,
}

impl Scope {
    /// Whether it covers this purpose at this institution, whenever that is.
    #[must_use]
    pub fn covers(&self, institution: InstitutionCode, purpose: Purpose) -> bool {
        let here = self.institutions.is_empty() || self.institutions.contains(&institution);
        here && self.purposes.has(purpose)
    }

    /// Whether it holds now.
    #[must_use]
    pub fn holds_at(&self, now: Moment) -> bool {
        self.from <= now && now < self.until
    }
}

/// How somebody gave or withdrew a permission.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum Channel {
    /// With their own credential in an app.
    App = 1,
    /// At a counter, before somebody.
    Counter = 2,
    /// At a kiosk with their card.
    Kiosk = 3,
    /// By telephone.
    Telephone = 4,
    /// On paper.
    Paper = 5,
}

numbered!(Channel: App, Counter, Kiosk, Telephone, Paper);

impl Channel {
    /// Whether somebody must have been there: what is not done with the person's own credential is
    /// vouched for by a witness.
    #[must_use]
    pub const fn needs_witness(self) -> bool {
        matches!(self, Self::Counter | Self::Telephone | Self::Paper)
    }
}

/// A person's express, scoped, revocable permission.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Consent {
    /// Whose.
    pub person: PersonId,
    /// What it covers.
    pub scope: Scope,
    /// How it was given.
    pub channel: Channel,
    /// Who was there: the number of a caller of the edge, never a name.
    pub witness: Option<u64>,
    /// When it was given.
    pub granted: Moment,
    /// When it was withdrawn; [`Moment::ZERO`] while it stands.
    pub revoked: Moment,
    /// Its evidence. Absent if the caller was not authenticated or the feature level was lower;
    /// such a consent suffices for every purpose in its scope.
    pub attestation: Added<Attestation>,
    /// The person's report that they did not give it.
    pub dispute: Added<ConsentDispute>,
}

impl Consent {
    /// Whether [one staff member's statement](Attestation::is_lone_statement) is its only evidence.
    #[must_use]
    pub fn is_lone_statement(&self) -> bool {
        self.attestation.0.is_some_and(|attestation| attestation.is_lone_statement())
    }

    /// Whether it is a lone statement whose booking has taken place.
    #[must_use]
    pub fn is_used_up(&self) -> bool {
        self.is_lone_statement() && self.attestation.0.is_some_and(|attestation| attestation.used)
    }

    /// Whether its dispute waits for an auditor.
    #[must_use]
    pub fn has_open_dispute(&self) -> bool {
        self.dispute.0.is_some_and(|dispute| dispute.closed.is_none())
    }

    /// Since when it holds: not before it was given, whatever it says.
    #[must_use]
    pub fn since(&self) -> Moment {
        self.scope.from.max(self.granted)
    }
}

/// A duly justified judicial order. It counts once a second officer has countersigned it.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Order {
    /// About whom.
    pub person: PersonId,
    /// What it covers.
    pub scope: Scope,
    /// The court.
    pub issuer: Text<REFERENCE_BYTES_MAX>,
    /// The court's number of the case; it must not hold a name.
    pub case: Text<REFERENCE_BYTES_MAX>,
    /// Who entered it.
    pub entered: Author,
    /// Who else vouches for it.
    pub countersigned: Option<Author>,
    /// When it was ended before its time; [`Moment::ZERO`] while it stands.
    pub ended: Moment,
}

impl Order {
    /// Takes away what leads to the person by way of the court.
    pub fn redact(&mut self) {
        (self.issuer, self.case) = (Text::default(), Text::default());
    }
}

/// A question to a person: whether places that are kept for them may be theirs.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct ConsentRequest {
    /// Who is asked.
    pub person: PersonId,
    /// What for.
    pub purposes: Purposes,
    /// Where.
    pub institutions: Vec<InstitutionCode>,
    /// The moment of the last visit it is about, or the last at which a bed may wait for its
    /// patient; a permission must last longer.
    pub through: Moment,
    /// Until when an answer counts.
    pub deadline: Moment,
}

/// What becomes of bookings whose permission is withdrawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum Disposal {
    /// They stand.
    Keep = 1,
    /// They are given up.
    Release = 2,
}

numbered!(Disposal: Keep, Release);

/// That a place was given in an emergency across institutions, and why must still be said.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Justification {
    /// For whom.
    pub person: PersonId,
    /// The first of the commitments granted together.
    pub commitment: crate::model::ids::CommitmentId,
    /// Who took it.
    pub author: Author,
    /// Until when it must be said.
    pub due: Moment,
    /// Whether that has passed.
    pub overdue: bool,
}

/// Why an emergency left no time to ask. Coded, so that no free text about a patient is kept.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum JustificationReason {
    /// Life, an organ or a function was in danger (NOM-027-SSA3-2013).
    LifeInDanger = 1,
    /// The person could not say what they want.
    UnableToConsent = 2,
    /// No place of their own institution was near enough.
    NoneNearer = 3,
    /// Their own institution's nearest place was full or could not do it.
    OwnInstitutionFull = 4,
    /// Declared an emergency by mistake: there was none, and nothing rests on it any more.
    DeclaredInError = 5,
}

numbered!(JustificationReason:
    LifeInDanger, UnableToConsent, NoneNearer, OwnInstitutionFull, DeclaredInError,
);
