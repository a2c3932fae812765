//! What a call can access, and who its parties are.

use api::convert::referral_message;
use ledger::model::{
    Author, Case, Commitment, Consent, FacilityId, Incident, IncidentId, InstitutionCode, NoteKind,
    PersonId, Referral, ReferralId, Role, StudyId,
};
use ledger::{Event, View};

/// A resource that a call accesses.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Resource {
    /// A facility's own data.
    Facility(FacilityId),
    /// A place at this facility that the caller holds or books.
    Place(FacilityId),
    /// The permission to book a place beyond a service's capacity.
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
    /// The death of a referral's patient, with the parties that were in charge of the patient.
    DeathInCare(PersonId, CareParties),
    /// A casualty's identification as this person, with the facility that treats the casualty.
    Identification(PersonId, Option<FacilityId>),
    /// The relationship in which the second person acts as the representative of the first.
    Representation(PersonId, PersonId),
    /// An institution's affiliation feed.
    Feed(InstitutionCode),
    /// A booking, a referral or a consent.
    CareParties(CareParties),
    /// A referral as one of the cases of a state's regulators.
    Regulation(ReferralId),
    /// A booking that moves to another institution with its referral's notes or files.
    Diversion(CareParties),
    /// A person's prescription line, with the facilities that entered or supply it.
    Line(PersonId, Vec<FacilityId>),
    /// A pointer to a person's document or a request for it, with the facilities involved.
    Document(PersonId, Vec<FacilityId>),
    /// A user's logins, as accessed by a call that revokes their tokens.
    Login(Author),
    /// Data about all people, such as an export.
    AllPeople,
    /// A line that is read, with the pharmacy that can still undo its last handover.
    LineRead(PersonId, Vec<FacilityId>, Option<FacilityId>),
    /// A read of a person's details.
    Details(PersonId),
    /// A detail that a person's record lacks.
    MissingDetail(PersonId),
    /// A change to a stored detail, other than a contact.
    StoredDetail(PersonId),
    /// A change to a stored phone or e-mail address, or its verification.
    Contact(PersonId),
    /// What the caller's facility itself has recorded about a person.
    Registration(PersonId),
    /// The first CURP of a person, with the record that already has that CURP.
    FirstCurp(PersonId, Option<PersonId>),
    /// A person's CURP that staff say is someone else's.
    WrongCurp(PersonId),
    /// A merge, with the facility that made it.
    Merge(Option<FacilityId>),
    /// The changes of identity that a facility has requested.
    IdentityRequests(FacilityId),
    /// The list of the facilities that keep a copy of a person's details.
    Copies(PersonId),
    /// A read of the patient of a referral, hold or booking.
    Case(Case),
    /// A read of a referral's note, which this facility wrote.
    Note(ReferralId, NoteKind, FacilityId),
    /// A read of a study's order, with the facility that wrote it.
    StudyOrder(StudyId, Option<FacilityId>),
}

impl Resource {
    /// Returns the person whom the resource is about.
    pub fn person(&self, view: &View) -> Option<PersonId> {
        let current = |id| view.person(id).ok().map(|(current, _)| current);
        match *self {
            Self::Patient(person)
            | Self::Record(person)
            | Self::Identity(person)
            | Self::Death(person)
            | Self::DeathInCare(person, _)
            | Self::Identification(person, _)
            | Self::Representation(person, _)
            | Self::Line(person, _)
            | Self::LineRead(person, ..)
            | Self::Document(person, _)
            | Self::Details(person)
            | Self::MissingDetail(person)
            | Self::StoredDetail(person)
            | Self::Registration(person)
            | Self::FirstCurp(person, _)
            | Self::WrongCurp(person)
            | Self::Copies(person)
            | Self::Contact(person) => Some(person),
            Self::CareParties(ref care) | Self::Diversion(ref care) => care.person,
            Self::StudyOrder(id, _) => current(view.studies().get(id)?.person),
            Self::Case(Case::OfCommitment { commitment }) => {
                current(view.commitment(commitment)?.person?)
            }
            Self::Case(Case::OfReferral { referral })
            | Self::Note(referral, ..)
            | Self::Regulation(referral) => current(view.referral(referral)?.person?),
            Self::Facility(_)
            | Self::Place(_)
            | Self::Overcapacity
            | Self::Triage
            | Self::Feed(_)
            | Self::Login(_)
            | Self::Merge(_)
            | Self::IdentityRequests(_)
            | Self::AllPeople => None,
        }
    }

    /// Returns the facilities that the resource belongs to.
    pub fn facilities(&self) -> &[FacilityId] {
        match self {
            Self::Facility(id)
            | Self::Place(id)
            | Self::IdentityRequests(id)
            | Self::Note(_, _, id) => std::slice::from_ref(id),
            Self::Identification(_, treating) => treating.as_slice(),
            Self::Merge(facility) => facility.as_slice(),
            Self::StudyOrder(_, writer) => writer.as_slice(),
            Self::CareParties(care) | Self::Diversion(care) | Self::DeathInCare(_, care) => {
                &care.facilities
            }
            Self::Line(_, all) | Self::LineRead(_, all, _) | Self::Document(_, all) => all,
            _ => &[],
        }
    }

    /// Returns the login that created or owns the resource.
    pub const fn author(&self) -> Option<Author> {
        match self {
            Self::CareParties(care) | Self::Diversion(care) | Self::DeathInCare(_, care) => {
                care.author
            }
            Self::Login(owner) => Some(*owner),
            _ => None,
        }
    }
}

/// The parties to a booking, referral or consent.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct CareParties {
    /// The patient.
    pub person: Option<PersonId>,
    /// The author who created it.
    pub author: Option<Author>,
    /// The facilities involved.
    pub facilities: Vec<FacilityId>,
    /// Whether a citizen requested the referral. Such a referral is handled by the desks of the
    /// institution that covers the citizen.
    pub requested_by_patient: bool,
    /// The regulator who has taken the case, for the calls that are open to them.
    pub regulator: Option<Author>,
    /// The incident, which its state's regulators coordinate too.
    pub incident: Option<IncidentId>,
}

impl CareParties {
    /// Returns the parties that may change a booking.
    pub fn for_booking(view: &View, record: &Commitment) -> Self {
        let referral = record.referral().and_then(|id| view.referral(id));
        let facility = view.service_of_commitment(record).map(|(_, service)| service.facility);
        Self {
            person: record.person,
            author: record.author,
            facilities: facility.into_iter().chain(record.sender()).collect(),
            requested_by_patient: referral.is_some_and(is_requested_by_patient),
            ..Self::default()
        }
    }

    /// Returns the parties that coordinate an incident.
    pub fn for_incident(incident: &Incident) -> Self {
        Self {
            author: Some(incident.coordinator),
            facilities: incident.facility.into_iter().collect(),
            incident: Some(incident.id),
            ..Self::default()
        }
    }

    /// Returns the parties that may change a referral.
    pub fn for_referral(view: &View, record: &Referral) -> Self {
        let facilities = record
            .managing_facility()
            .into_iter()
            .chain(referral_message::receiving_facility(view, record));
        Self {
            person: record.person,
            author: Some(record.author),
            facilities: facilities.collect(),
            requested_by_patient: is_requested_by_patient(record),
            regulator: None,
            incident: record.incident().map(|incident| incident.id),
        }
    }

    /// Returns the parties that send a referral's patient.
    pub fn for_sender(record: &Referral) -> Self {
        Self {
            author: Some(record.author),
            facilities: record.managing_facility().into_iter().collect(),
            incident: record.incident().map(|incident| incident.id),
            ..Self::default()
        }
    }

    /// Returns the parties to a consent, including the caller who recorded it and their facility.
    pub fn for_consent(consent: &Consent) -> Self {
        let attestation = consent.attestation;
        let witness = consent.witness.map(|principal| Author { principal, role: Role::Desk });
        Self {
            person: Some(consent.person),
            author: attestation.map(|attestation| attestation.recorded_by).or(witness),
            facilities: attestation
                .and_then(|attestation| attestation.facility)
                .into_iter()
                .collect(),
            ..Self::default()
        }
    }

    /// Returns the parties to a booking or referral that has ended, reconstructed from its events.
    /// The first author found in the events counts as its creator.
    pub fn from_events(events: &[Event]) -> Self {
        Self {
            person: Event::patient_of(events),
            author: events.iter().find_map(|event| event.author),
            facilities: events.iter().filter_map(|event| event.facility).collect(),
            ..Self::default()
        }
    }

    /// Adds the regulator who has taken the case.
    pub fn with_regulator(self, view: &View, record: Option<&Referral>) -> Self {
        Self { regulator: record.and_then(|record| view.case_regulator(record)), ..self }
    }

    /// Adds the parties that may only read: the referral's origin, the facilities with an open
    /// offer, and the one that discharged the patient or gave advice.
    pub fn with_readers(mut self, view: &View, record: Option<&Referral>) -> Self {
        let Some(record) = record else { return self };
        let offered_services = record.open_offers().filter_map(|offer| view.service(offer.service));
        self.facilities
            .extend(offered_services.map(|service| service.facility).chain(record.origin));
        self.facilities.extend(view.replying_facility(record));
        self
    }
}

fn is_requested_by_patient(record: &Referral) -> bool {
    record.author.role == Role::Citizen
}
