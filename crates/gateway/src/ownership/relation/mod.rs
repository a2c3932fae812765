//! Ownership checks: whether the resources that a call accesses belong to its caller.
//!
//! | resource | a citizen | a facility | a desk |
//! |---|---|---|---|
//! | a facility's beds, schedules and lists | never | own facility | own facility |
//! | a place to hold or book | any | own facility | any |
//! | overcapacity | never | with a reason | the same; slots only at own facility |
//! | a triage level | never | any | any |
//! | the patient | self | any | any |
//! | record, credential | own record | covered people | the same |
//! | identifiers | never | covered people, or an admitted unidentified patient or newborn | the same |
//! | a death | never | covered people, or a patient who has arrived | the same |
//! | a representation | as either party | covered people | the same |
//! | an institution's feed | never | own institution, if the policy lists the login | the same |
//! | a booking, referral or consent | own | at own facility, or created by the caller | the same |
//!
//! Staff *cover* the people of their institution, and people that no institution covers. Anyone who
//! knows a CURP can claim that its owner is at the counter, so the claim gives access only to a
//! covered person, or together with the person's signed credential.
//!
//! A login with an institution and no facility acts for all facilities of that institution.
//! Operators and auditors act for the whole country: an institution in their login only determines
//! which feed they supply and on whose behalf they read. A citizen with an unverified account can
//! access only what they booked with it, because the CURP may belong to another person.

use crate::admission::{Proof, Who};
use crate::errors::Complaint;
use ledger::model::{
    Author, Commitment, Consent, FacilityId, Feature, InstitutionCode, PersonId, Referral, Role,
    Standing, Status,
};
use ledger::{Event, Refusal, View};
use std::fmt::Display;
use wire::convert::referral_message;
use wire::names;
use wire::v1::ErrorReason;

/// A resource that a call accesses.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Touched {
    /// A facility's own data.
    Facility(FacilityId),
    /// A place at this facility that the caller holds or books.
    Place(FacilityId),
    /// Booking beyond capacity.
    Overcapacity,
    /// A triage level, which can make a booking an emergency.
    Triage,
    /// The patient of a request.
    Patient(PersonId),
    /// A person's record.
    Record(PersonId),
    /// A person's identifiers.
    Identity(PersonId),
    /// A person's death record.
    Death(PersonId),
    /// The second person's representation of the first.
    Representation(PersonId, PersonId),
    /// An institution's affiliation feed.
    Feed(InstitutionCode),
    /// A booking, a referral or a consent.
    Care(Care),
    /// A user's credentials.
    Login(Author),
    /// Data about all people, such as an export.
    Everybody,
}

/// The parties to a booking, referral or consent.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Care {
    /// The patient.
    pub person: Option<PersonId>,
    /// The author who created it.
    pub author: Option<Author>,
    /// The facilities involved.
    pub at: Vec<FacilityId>,
    /// Whether a citizen requested the referral. The desks that cover the citizen handle it.
    pub asked_by_patient: bool,
}

impl Care {
    /// Returns the parties that may change a booking.
    pub fn booking(view: &View, known: &Commitment) -> Self {
        let referral = known.referral().and_then(|id| view.referral(id));
        let at = view.service_of(known.place).map(|(_, service)| service.facility);
        Self {
            person: known.person,
            author: known.author,
            at: at.into_iter().collect(),
            asked_by_patient: referral.is_some_and(is_asked_by_patient),
        }
    }

    /// Returns the parties that may change a referral.
    pub fn referral(view: &View, known: &Referral) -> Self {
        let at = known.origin.into_iter().chain(referral_message::receiver(view, known));
        Self {
            person: known.person,
            author: Some(known.author),
            at: at.collect(),
            asked_by_patient: is_asked_by_patient(known),
        }
    }

    /// Returns the parties to a consent, including the caller who recorded it and their facility.
    pub fn consent(consent: &Consent) -> Self {
        let attestation = consent.attestation.0;
        let witness = consent.witness.map(|principal| Author { principal, role: Role::Desk });
        Self {
            person: Some(consent.person),
            author: attestation.map(|attestation| attestation.recorded_by).or(witness),
            at: attestation.and_then(|attestation| attestation.facility).into_iter().collect(),
            asked_by_patient: false,
        }
    }

    /// Returns the parties to an ended record from its events. The first author counts as its
    /// creator.
    pub fn told(events: &[Event]) -> Self {
        Self {
            person: events.iter().find_map(|event| event.happening.person()),
            author: events.iter().find_map(|event| event.author),
            at: events.iter().filter_map(|event| event.facility).collect(),
            asked_by_patient: false,
        }
    }

    /// Adds the parties that may only read: the referral's origin and the facilities with an open
    /// offer.
    pub fn shown(mut self, view: &View, known: Option<&Referral>) -> Self {
        let Some(known) = known else { return self };
        let asked = known.open_offers().filter_map(|offer| view.service(offer.service));
        self.at.extend(asked.map(|service| service.facility).chain(known.origin));
        self
    }
}

fn is_asked_by_patient(known: &Referral) -> bool {
    known.author.role == Role::Citizen
}

/// Whether the person's identity has yet to be established.
fn is_provisional(view: &View, person: PersonId) -> bool {
    let standing = view.person(person).map(|(_, person)| person.standing);
    matches!(standing, Ok(Standing::Unidentified | Standing::Newborn))
}

/// A feed makes an institution cover a person, so a staff login needs the policy's permission.
fn may_feed(view: &View, author: Author) -> Result<(), Complaint> {
    let is_listed = view.policy().is_some_and(|(_, policy)| policy.feeders().contains(&author));
    // Below this level no policy can list a feeder, and existing feeds must keep running.
    if is_listed || !view.level().supports(Feature::AffiliationFeeders) {
        return Ok(());
    }
    Err(Complaint::with(ErrorReason::FeedNotPermitted, &[("login", &author)]))
}

/// Returns the error for an action reserved for other roles.
fn for_others(mine: Author, roles: &str) -> Complaint {
    let facts: [(&str, &dyn Display); 2] = [("login", &mine), ("roles", &roles)];
    Complaint::with(ErrorReason::OtherRole, &facts)
}

impl Who {
    /// Rejects access to a resource that the caller does not own, according to their authenticated
    /// role.
    pub fn judge(&self, view: &View, touched: &Touched) -> Result<(), Complaint> {
        let Some(author) = self.author else { return Self::stranger(touched) };
        if let Touched::Login(whose) = touched {
            return if *whose == author { Ok(()) } else { Err(for_others(author, "operator")) };
        }
        match author.role {
            Role::Citizen => self.judge_citizen(view, author, touched),
            Role::Operator | Role::Auditor => match touched {
                Touched::Feed(code) => self.on_behalf_of(view, Some(*code)).map(drop),
                _ => Ok(()),
            },
            Role::Desk | Role::Facility => self.judge_staff(view, author, touched),
        }
    }

    /// An anonymous caller may only search for places, without naming a patient.
    fn stranger(touched: &Touched) -> Result<(), Complaint> {
        match touched {
            Touched::Place(_) => Ok(()),
            _ => Err(ErrorReason::LoginMissing.into()),
        }
    }

    fn judge_citizen(
        &self,
        view: &View,
        author: Author,
        touched: &Touched,
    ) -> Result<(), Complaint> {
        let is_theirs = match touched {
            Touched::Place(_) => true,
            Touched::Care(care) if !self.has(care.author) => {
                return Err(ErrorReason::AccountUnverified.into());
            }
            Touched::Overcapacity | Touched::Triage => {
                return Err(for_others(author, "desk, facility, operator"));
            }
            Touched::Patient(person) | Touched::Record(person) => self.is_for(view, *person),
            Touched::Representation(one, other) => {
                self.is_for(view, *one) || self.is_for(view, *other)
            }
            // A booking without a patient belongs to its author.
            Touched::Care(Care { person: None, author: taken, .. }) => {
                taken.is_some_and(|theirs| theirs == author)
            }
            Touched::Care(Care { person: Some(person), .. }) => self.is_for(view, *person),
            _ => false,
        };
        if is_theirs {
            return Ok(());
        }
        Err(Complaint::with(ErrorReason::NotYourself, &[("login", &author)]))
    }

    fn judge_staff(&self, view: &View, author: Author, touched: &Touched) -> Result<(), Complaint> {
        match touched {
            Touched::Patient(_) | Touched::Overcapacity | Touched::Triage => Ok(()),
            Touched::Place(_) if author.role == Role::Desk => Ok(()),
            Touched::Place(facility) | Touched::Facility(facility) => {
                if self.works_at(view, *facility) {
                    return Ok(());
                }
                let asked = names::facility_name(view, *facility);
                Err(self.elsewhere(author, asked.trim_start_matches("facilities/")))
            }
            Touched::Identity(person)
                if is_provisional(view, *person) && self.has_admitted(view, *person) =>
            {
                Ok(())
            }
            Touched::Death(person) if self.has_admitted(view, *person) => Ok(()),
            Touched::Record(person)
            | Touched::Representation(person, _)
            | Touched::Identity(person)
            | Touched::Death(person) => self.covers(view, author, *person),
            Touched::Feed(code) => {
                self.on_behalf_of(view, Some(*code))?;
                may_feed(view, author)
            }
            Touched::Care(care) => {
                let took = care.author == Some(author);
                let covers = |person| self.covers(view, author, person).is_ok();
                let with_them = care.person.is_some_and(|person| {
                    self.is_for(view, person) && (self.credential_presented || covers(person))
                });
                let asked = care.asked_by_patient
                    && author.role == Role::Desk
                    && care.person.is_none_or(covers);
                let here = || care.at.iter().any(|facility| self.works_at(view, *facility));
                if took || with_them || asked || here() {
                    return Ok(());
                }
                Err(Refusal::NotYours.into())
            }
            Touched::Login(_) | Touched::Everybody => Err(Refusal::RoleMissing.into()),
        }
    }

    /// Whether the person has arrived at the caller's facility and has not left.
    fn has_admitted(&self, view: &View, person: PersonId) -> bool {
        let all = view.owned_by(person).filter_map(|id| view.commitment(id));
        let mut at = all
            .filter(|one| one.status == Status::Arrived)
            .filter_map(|one| view.service_of(one.place));
        at.any(|(_, service)| self.works_at(view, service.facility))
    }

    /// Returns whether the caller is a citizen with an unverified account.
    pub fn is_unverified(&self) -> bool {
        let caller = self.proof.caller();
        caller.is_some_and(|caller| caller.author.role == Role::Citizen && !caller.verified)
    }

    /// Returns whether the caller may see their person's records created by this author.
    pub fn has(&self, author: Option<Author>) -> bool {
        !self.is_unverified() || author == self.author
    }

    /// Rejects staff if only other institutions cover the person.
    pub fn covers(&self, view: &View, author: Author, person: PersonId) -> Result<(), Complaint> {
        let answering = view.answering(person, view.moment()).unwrap_or_default();
        let own = self.own_institution(view);
        let is_own = answering.iter().any(|(code, _)| Some(*code) == own);
        if answering.is_empty() || is_own {
            return Ok(());
        }
        let asked: Vec<String> = answering.iter().map(|(code, _)| code.to_string()).collect();
        let login = own.map_or_else(|| author.to_string(), |code| code.to_string());
        let facts: [(&str, &dyn Display); 2] = [("login", &login), ("asked", &asked.join(", "))];
        Err(Complaint::with(ErrorReason::NotYourInstitution, &facts))
    }

    /// Returns whether this person is the caller, or the patient being attended.
    fn is_for(&self, view: &View, person: PersonId) -> bool {
        let now = |id| view.person(id).map_or(id, |(now, _)| now);
        self.person.is_some_and(|own| now(own) == now(person))
    }

    /// Returns whether the caller acts for a facility: their own, or any of their institution's if
    /// they have none.
    fn works_at(&self, view: &View, facility: FacilityId) -> bool {
        match self.facility {
            Some(own) => {
                let own = view.resolve(&own).map(|own| view.survivor(own));
                own == Some(view.survivor(facility))
            }
            None => {
                let theirs = view.facility(facility).map(|found| found.profile.institution);
                theirs.is_some() && theirs == self.institution
            }
        }
    }

    /// Returns the caller's institution: from their credentials, or else from their facility.
    pub fn own_institution(&self, view: &View) -> Option<InstitutionCode> {
        let facility = || view.facility(view.resolve(&self.facility?)?);
        self.institution.or_else(|| facility().map(|found| found.profile.institution))
    }

    fn elsewhere(&self, author: Author, asked: &str) -> Complaint {
        let own = self.facility.map(|own| own.to_string());
        let own = own.or_else(|| self.institution.map(|own| own.to_string()));
        let login = own.unwrap_or_else(|| author.to_string());
        let facts: [(&str, &dyn Display); 2] = [("login", &login), ("asked", &asked)];
        Complaint::with(ErrorReason::NotYourFacility, &facts)
    }

    /// Returns the institution on whose behalf the caller reads personal data; by default their
    /// own. Operators and auditors read in their own right, as do citizens for their own data.
    ///
    /// # Errors
    /// [`ErrorReason::NotYourInstitution`].
    pub fn on_behalf_of(
        &self,
        view: &View,
        asked: Option<InstitutionCode>,
    ) -> Result<Option<InstitutionCode>, Complaint> {
        let Some(author) = self.proven() else {
            let believed = self.proof == Proof::Word;
            return if believed { Ok(asked) } else { Err(ErrorReason::LoginMissing.into()) };
        };
        let own = self.own_institution(view);
        let register = matches!(author.role, Role::Operator | Role::Auditor);
        match asked {
            None if author.role.looks_in_own_right() => Ok(None),
            None => Ok(own),
            Some(_) if asked == own || (register && own.is_none()) => Ok(asked),
            Some(code) => {
                let login = own.map_or_else(|| author.to_string(), |own| own.to_string());
                let facts: [(&str, &dyn Display); 2] = [("login", &login), ("asked", &code)];
                Err(Complaint::with(ErrorReason::NotYourInstitution, &facts))
            }
        }
    }
}

#[cfg(test)]
mod tests;
