//! What a session proves, and how long it lasts: no longer than what opened it.

use super::caller::{Authentication, CallerIdentity};
use super::denial::{self, not_yourself, unauthenticated};
use super::permissions;
use super::resource::Resource;
use super::viewer::Viewer;
use crate::errors::ApiError;
use api::v1::ErrorReason;
use auth::{AuthError, Caller, SessionOrigin};
use ledger::model::{
    Author, CitizenSession, DetailField, DeviceSession, Moment, PersonId, RepresentationKind, Role,
};
use ledger::{Rejection, View};
use std::fmt::Display;

/// How sure cupo is that a citizen's session speaks for the person. Each level includes the
/// earlier ones. `THREATS.md` prints their doc comments.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Assurance {
    /// A message's link. It shows, confirms, moves and cancels one visit, and names neither the
    /// patient nor the service. It shows the service's preparation instructions, which can suggest
    /// the kind of visit.
    #[default]
    Link,
    /// An account or phone that may be a stranger's. It sees only what it booked.
    Unverified,
    /// One staff member's word: a session at their counter, or a representation that nobody else
    /// has confirmed.
    Counter,
    /// A confirmed helper.
    Helper,
    /// The person or their confirmed parent or guardian, with a verified account or a proven phone.
    Own,
}

impl Assurance {
    /// Rejects a session that proves less than `needed`.
    pub fn require(self, needed: Self) -> Result<(), ApiError> {
        match self {
            _ if self >= needed => Ok(()),
            Self::Link | Self::Unverified => Err(ErrorReason::AccountUnverified.into()),
            Self::Counter => {
                Err(ApiError::with_metadata(ErrorReason::OnlyThePerson, &[])
                    .about_record("counter"))
            }
            Self::Helper | Self::Own => Err(Rejection::OnlyThePerson.into()),
        }
    }

    /// Returns what a citizen's token proves about its holder.
    pub(super) const fn of(caller: &Caller) -> Self {
        match caller.origin {
            _ if !caller.verified => Self::Unverified,
            SessionOrigin::Counter { .. } => Self::Counter,
            SessionOrigin::Provider | SessionOrigin::Phone { .. } => Self::Own,
        }
    }
}

impl CallerIdentity {
    /// Checks that the credentials are still valid for the called method: a token may be revoked,
    /// and a stream may outlive it.
    ///
    /// # Errors
    /// [`ErrorReason::LoginUnproven`]; [`ErrorReason::NotYourself`] or [`Rejection::OnlyThePerson`]
    /// if the caller may not act for the specified person; [`ErrorReason::NotYourFacility`] if the
    /// credentials name a facility of another institution.
    pub fn check_credentials(&self, view: &View, now: Moment) -> Result<(), ApiError> {
        let Some(caller) = self.authentication.caller() else { return Ok(()) };
        if Moment::from_seconds(caller.expires_at) <= now {
            return Err(AuthError::Expired.into());
        }

        // Reject a token that names a facility of another institution than its own, because one
        // institution's identity provider cannot vouch for another's hospitals.
        if let Some((clues, own)) = caller.facility.zip(caller.institution)
            && let Some(record) = view.resolve_clues(&clues).and_then(|id| view.facility(id))
            && record.profile.institution != own
        {
            let facts: [(&str, &dyn Display); 2] = [("login", &own), ("asked", &clues)];
            return Err(ApiError::with_metadata(ErrorReason::NotYourFacility, &facts));
        }

        if matches!(self.authentication, Authentication::Token(_)) && has_ended(caller, view, now) {
            return Err(unauthenticated("ended"));
        }

        if let Some(person) = self.person.filter(|_| self.representative.is_some()) {
            let assurance = self.assurance_about(view, person, now);
            assurance.ok_or_else(|| not_yourself(caller.author))?.require(self.needed_assurance)?;
        }
        permissions::check(view, self.author, now, self.needs)
    }

    /// Returns what a citizen's session proves about its holder.
    fn assurance(&self) -> Assurance {
        match self.authentication.caller() {
            Some(caller) => Assurance::of(caller),
            None if self.is_link => Assurance::Link,
            None => Assurance::Own,
        }
    }

    /// Returns how far a citizen speaks for `person`; `None` if they are strangers.
    fn assurance_about(&self, view: &View, person: PersonId, now: Moment) -> Option<Assurance> {
        let own = self.representative.or(self.person)?;
        let current = |id| view.person(id).map_or(id, |(current, _)| current);
        if own == person || current(own) == current(person) {
            return Some(self.assurance());
        }

        // A clerk's word for one person must not open a relative whom another institution covers.
        if let Some(caller) = self.authentication.caller()
            && let SessionOrigin::Counter { scanned: false, .. } = caller.origin
            && caller.vouched_by.is_some_and(|code| !view.may_vouch_for(code, person, now))
        {
            return None;
        }

        let representation = view.representation(person, own, now)?;
        let granted = match representation.kind {
            _ if !representation.is_confirmed() => Assurance::Counter,
            RepresentationKind::Helper => Assurance::Helper,
            _ => Assurance::Own,
        };
        Some(granted.min(self.assurance()))
    }

    /// Returns how an authenticated caller's session began.
    pub fn origin(&self) -> Option<SessionOrigin> {
        self.authentication.caller().map(|caller| caller.origin)
    }

    /// Returns the staff member who opened this session at a counter.
    pub fn clerk(&self) -> Option<Author> {
        let SessionOrigin::Counter { clerk, .. } = self.origin()? else { return None };
        Some(clerk)
    }

    /// Returns the session as the ledger records it.
    pub fn citizen_session(&self, view: &View) -> Option<CitizenSession> {
        let session = match self.origin()? {
            SessionOrigin::Provider => return None,
            SessionOrigin::Phone { code, .. } => CitizenSession::ByPhone { code },
            SessionOrigin::Counter { clerk, facility, .. } => {
                let facility = facility.and_then(|clues| view.resolve_clues(&clues));
                CitizenSession::AtCounter { clerk, facility }
            }
        };
        Some(session)
    }

    /// Whether the caller is the patient, and not a representative or a clerk in their name.
    pub fn is_patient(&self) -> bool {
        self.author.is_some_and(|author| author.role == Role::Citizen)
            && self.representative.is_none()
            && self.assurance() == Assurance::Own
    }

    /// Returns whether the caller is a citizen with an unverified account.
    pub fn is_unverified(&self) -> bool {
        let caller = self.authentication.caller();
        caller.is_some_and(|caller| caller.author.role == Role::Citizen && !caller.verified)
    }

    /// Returns whether the caller may see a record about themselves that `author` created. A
    /// citizen with an unverified account sees only the records that they created themselves.
    pub fn may_see(&self, author: Option<Author>) -> bool {
        !self.is_unverified() || author == self.author
    }
}

impl Viewer<'_> {
    /// Returns how far a citizen speaks for the owner of a resource.
    pub(super) fn assurance_for(&self, resource: &Resource) -> Result<Assurance, ApiError> {
        let Self { caller, view, now, author, .. } = *self;
        let about = |person| caller.assurance_about(view, person, now);
        // The ledger checks a representative only if the call names the represented person.
        let named = |person| if self.names(person) { about(person) } else { None };

        let assurance = match (resource, resource.person(view)) {
            (Resource::Place(_), _) => Some(caller.assurance()),
            (Resource::CareParties(care), _) if !caller.may_see(care.author) => {
                return Err(ErrorReason::AccountUnverified.into());
            }
            (&Resource::Representation(one, other), _) => named(one).or_else(|| named(other)),
            (
                Resource::Details(_)
                | Resource::MissingDetail(_)
                | Resource::StoredDetail(_)
                | Resource::Contact(_),
                Some(person),
            ) => about(person),
            (_, Some(person)) => named(person),
            (_, None) => (resource.author() == Some(author)).then(|| caller.assurance()),
        };
        assurance.ok_or_else(|| denial::for_citizen(author, resource))
    }
}

/// Whether a token was revoked, or its source has ended.
fn has_ended(caller: &Caller, view: &View, now: Moment) -> bool {
    if let Some(id) = caller.session {
        return match view.device_session(id, now) {
            Some(session) => {
                session.grant.login != caller.author || has_lost_source(session, view, now)
            }
            // Another node may have issued the token before this one applied the session's start.
            None => view.revision().0 >= id.0,
        };
    }

    let issued = Moment::from_seconds(caller.issued_at);
    let is_revoked = |login| view.tokens_revoked_at(login).is_some_and(|at| issued <= at);
    // A restore loses the accounts that were created after its point in time.
    let is_lost = caller.is_staff_account && view.account_by_login(caller.author).is_none();
    if is_lost || is_revoked(caller.author) {
        return true;
    }

    let Some(person) = caller.person else { return false };
    if view.is_session_superseded(person, issued) {
        return true;
    }

    let is_merged = || view.person(person).is_ok_and(|(current, _)| current != person);
    match caller.origin {
        SessionOrigin::Provider => false,
        SessionOrigin::Counter { clerk, .. } => is_revoked(clerk) || is_merged(),
        SessionOrigin::Phone { code, fingerprint, owner } => {
            let changed_it = view
                .sign_in_codes_of(person)
                .any(|(number, it)| number == code && it.changed_phone.is_some());
            let has_phone = has_phone(view, person, fingerprint, caller.verified, now);
            is_merged() || is_former_owner(view, person, owner, now) || !(has_phone || changed_it)
        }
    }
}

/// Whether the phone that opened a renewable session could no longer open it. The ledger removes
/// a session when a command ends its source. This covers the rest, such as expired coverage.
pub(crate) fn has_lost_source(session: &DeviceSession, view: &View, now: Moment) -> bool {
    let grant = &session.grant;
    grant.phone.is_some_and(|phone| {
        let has_phone = has_phone(view, grant.person, phone.fingerprint, grant.verified, now);
        is_former_owner(view, grant.person, phone.owner, now)
            || !(has_phone || session.changed_phone)
    })
}

/// Whether a person still has this phone, and its verification suffices for the account.
fn has_phone(view: &View, person: PersonId, fingerprint: u64, verified: bool, now: Moment) -> bool {
    phone_fingerprint(view, person) == Some(fingerprint)
        && view.phone_attestation(person, now).is_some_and(|it| it.proves_identity || !verified)
}

/// Whether a phone belongs to a representative who no longer represents the person.
fn is_former_owner(view: &View, person: PersonId, owner: Option<PersonId>, now: Moment) -> bool {
    owner.is_some_and(|owner| view.representation(person, owner, now).is_none())
}

/// Returns a hash of a person's encrypted phone, which reveals nothing about the number.
pub(crate) fn phone_fingerprint(view: &View, person: PersonId) -> Option<u64> {
    Some(ledger::record_hash(0, &view.details(person)?.get(DetailField::Phone)?))
}
