//! Maps each operation to the resources that it accesses. The match is exhaustive, so a new
//! operation must be added here.

use crate::ownership::relation::{Care, Touched};
use calendar::Zone;
use ledger::model::{
    AgendaId, BasisKind, CalendarOwner, CommitmentId, ConsentId, ConsentRequestId, Disposal,
    FacilityId, JustificationId, PersonId, Place, ReferralId, ServiceId,
};
use ledger::operations::{
    ChangeCredential, CloseReferral, DecideBooking, Disclose, ErasePerson, Exit, Hold, LinkPerson,
    UnlinkPerson,
};
use ledger::{Act, Refusal, View};

/// Builds the match: first operations that access one resource, grouped by lookup method, then the
/// others.
macro_rules! touched {
    ($read:ident, $act:ident, { $($how:ident $field:ident: $($name:ident)+;)* } $($others:tt)*) => {
        match $act {
            $($(Act::$name(act) => vec![$read.$how(act.$field)?],)+)*
            $($others)*
        }
    };
}

/// Returns the resources that an operation accesses in a view.
///
/// # Errors
/// If a referenced record does not exist.
pub(crate) fn by(view: &View, act: &Act) -> Result<Vec<Touched>, Refusal> {
    let read = Reading(view);
    Ok(touched!(read, act, {
        service service: SetIntake ConfirmCapacity Report CountBeds Acknowledge PublishAgenda;
        service service: PutSchedule RollSchedule;
        agenda agenda: BlockSlots WithdrawAgenda;
        booking commitment: Confirm Release Extend Cancel Transfer Correct;
        booking commitment: AttachEnvelope ShredEnvelope Attend SetModality;
        // Only the facility reports on a visit, regardless of who booked it.
        visit commitment: Arrive Discharge Fulfil NoShow Dispute ReleaseEnvelope;
        referral referral: TriageReferral AdvanceReferral ReturnReferral;
        consent consent: RevokeConsent CountersignConsent;
        owed justification: Justify;
        facility facility: Heartbeat PublishEnvelopeKey ReadList;
        calendar owner: PutCalendar;
    }
        Act::AnswerOffer(act) => vec![read.offer(act.referral, act.offer)?],
        Act::Exchange(act) => vec![read.booking(act.one)?, read.booking(act.other)?],
        Act::CancelSeries(act) => read.series(act.commitment)?,
        Act::TransferSeries(act) => read.series(act.commitment)?,
        Act::Hold(act) => read.hold(act)?,
        Act::BookSeries(act) => read.wanted(act.service, act.person)?,
        Act::JoinWaiting(act) => read.wanted(act.service, Some(act.person))?,
        Act::DecideBooking(act) => read.decision(act)?,
        Act::CloseReferral(act) => read.closing(act)?,
        Act::LeaveWaiting(act) => vec![waiting(view, act.service, act.person)?],
        Act::RequestReferral(act) => {
            let origin = act.origin.map(Touched::Facility);
            origin.into_iter().chain(act.person.map(Touched::Patient)).collect()
        }

        // A person who consents or registers is present with the staff who record it.
        Act::GrantConsent(act) => vec![Touched::Patient(act.person)],
        Act::RegisterPerson(act) => vec![Touched::Patient(act.person)],
        Act::DisputeConsent(act) => {
            let consent = view.consent(act.consent).ok_or(Refusal::UnknownConsent)?;
            vec![Touched::Record(consent.person)]
        }
        Act::AnswerConsentRequest(act) => vec![read.question(act.request)?],
        // The ledger checks an institution's legal basis, so no ownership of the record is needed.
        Act::Disclose(act) if act.institution.is_some() => vec![Touched::Patient(act.person)],
        Act::Disclose(Disclose { person, .. })
        | Act::ErasePerson(ErasePerson { person })
        | Act::ChangeCredential(ChangeCredential { person, .. }) => vec![Touched::Record(*person)],
        Act::LinkPerson(LinkPerson { person, .. })
        | Act::UnlinkPerson(UnlinkPerson { person, .. }) => vec![Touched::Identity(*person)],
        Act::RecordDeath(act) => vec![Touched::Death(act.person)],
        Act::Represent(act) => vec![Touched::Representation(act.person, act.representative)],
        Act::EndRepresentation(it) => vec![Touched::Representation(it.person, it.representative)],
        Act::MergePersons(act) => vec![Touched::Identity(act.duplicate), Touched::Record(act.into)],
        Act::FeedAffiliations(act) => vec![Touched::Feed(act.institution)],
        Act::EndLogins(act) => vec![Touched::Login(act.author)],

        // The policy names the officers.
        Act::EnterOrder(_) | Act::CountersignOrder(_) | Act::EndOrder(_) => Vec::new(),
        Act::PutInstitution(_) | Act::PutFacility(_) | Act::CloseFacility(_)
        | Act::MergeFacility(_) | Act::CloseService(_) | Act::ReopenFacility(_)
        | Act::ReopenService(_) | Act::ReviewBooking(_) | Act::MakeOffers(_) | Act::PutPolicy(_)
        | Act::RaiseLevel(_) | Act::HandOut(_) | Act::Tell(_) | Act::OfferPlace(_)
        | Act::CloseConsentDispute(_) | Act::Tick => vec![Touched::Everybody],
    ))
}

/// Returns the time zone of the first facility that an operation accesses.
pub(crate) fn zone(view: &View, act: &Act) -> Option<Zone> {
    let facility = by(view, act).ok()?.into_iter().find_map(|touched| match touched {
        Touched::Facility(facility) | Touched::Place(facility) => Some(facility),
        Touched::Care(care) => care.at.first().copied(),
        _ => None,
    })?;
    Zone::parse(&view.facility(facility)?.profile.zone).ok()
}

/// Returns the resource for a waiting-list entry, without revealing whether the entry exists.
///
/// # Errors
/// If the service does not exist.
pub(crate) fn waiting(view: &View, id: ServiceId, person: PersonId) -> Result<Touched, Refusal> {
    let service = view.service(id).ok_or(Refusal::UnknownService)?;
    let author = view.waiter(service, person).map(|waiter| waiter.author);
    Ok(Touched::Care(Care {
        person: Some(person),
        author,
        at: vec![service.facility],
        ..Care::default()
    }))
}

/// Resolves an operation's references to resources.
struct Reading<'a>(&'a View);

impl Reading<'_> {
    const fn facility(&self, id: FacilityId) -> Result<Touched, Refusal> {
        Ok(Touched::Facility(id))
    }

    fn calendar(&self, owner: CalendarOwner) -> Result<Touched, Refusal> {
        match owner {
            CalendarOwner::AtService { service } => self.service(service),
            CalendarOwner::OfPerson { person } => Ok(Touched::Record(person)),
        }
    }

    fn service(&self, id: ServiceId) -> Result<Touched, Refusal> {
        let service = self.0.service(id).ok_or(Refusal::UnknownService)?;
        Ok(Touched::Facility(service.facility))
    }

    /// A visit and the following visits of its series.
    fn series(&self, id: CommitmentId) -> Result<Vec<Touched>, Refusal> {
        let following = self.0.this_and_following(id).into_iter().skip(1);
        std::iter::once(id).chain(following).map(|visit| self.booking(visit)).collect()
    }

    fn agenda(&self, id: AgendaId) -> Result<Touched, Refusal> {
        self.service(self.0.agenda(id).ok_or(Refusal::UnknownAgenda)?.service)
    }

    fn place(&self, place: Place) -> Result<FacilityId, Refusal> {
        let unknown = match place {
            Place::Bed(_) => Refusal::UnknownService,
            Place::Slot(_) => Refusal::UnknownAgenda,
        };
        self.0.service_of(place).map(|(_, service)| service.facility).ok_or(unknown)
    }

    fn hold(&self, act: &Hold) -> Result<Vec<Touched>, Refusal> {
        let candidates = act.legs.iter().flat_map(|leg| &leg.candidates);
        let places = candidates.map(|place| self.place(*place).map(Touched::Place));
        let mut touched = places.collect::<Result<Vec<_>, _>>()?;
        touched.extend(act.person.map(Touched::Patient));
        touched.extend(act.overcapacity.as_ref().map(|_| Touched::Overcapacity));
        touched.extend(act.triage.map(|_| Touched::Triage));
        // A full ward must take an emergency, but only the clinic itself may overbook its
        // appointments.
        for place in act.legs.iter().flat_map(|leg| &leg.candidates) {
            if act.overcapacity.is_some() && matches!(place, Place::Slot(_)) {
                touched.push(Touched::Facility(self.place(*place)?));
            }
        }
        Ok(touched)
    }

    /// Returns the resources for requesting any place of a service for a patient.
    fn wanted(&self, id: ServiceId, person: Option<PersonId>) -> Result<Vec<Touched>, Refusal> {
        let service = self.0.service(id).ok_or(Refusal::UnknownService)?;
        Ok([Touched::Place(service.facility)]
            .into_iter()
            .chain(person.map(Touched::Patient))
            .collect())
    }

    fn booking(&self, id: CommitmentId) -> Result<Touched, Refusal> {
        let known = self.0.commitment(id).ok_or_else(|| self.0.missing_commitment(id))?;
        Ok(Touched::Care(Care::booking(self.0, known)))
    }

    fn visit(&self, id: CommitmentId) -> Result<Touched, Refusal> {
        let known = self.0.commitment(id).ok_or_else(|| self.0.missing_commitment(id))?;
        self.place(known.place).map(Touched::Facility)
    }

    fn referral(&self, id: ReferralId) -> Result<Touched, Refusal> {
        let known = self.0.referral(id).ok_or_else(|| self.0.missing_referral(id))?;
        Ok(Touched::Care(Care::referral(self.0, known)))
    }

    /// Keeping a booking whose consent was withdrawn overrides the withdrawal, so staff need to
    /// cover the person. Other staff record a new consent, which the person can see and dispute.
    fn decision(&self, act: &DecideBooking) -> Result<Vec<Touched>, Refusal> {
        let booking = self.0.commitment(act.commitment);
        let withdrawn =
            booking.filter(|one| one.basis().is_some() && act.disposal == Disposal::Keep);
        let record = withdrawn.and_then(|booking| booking.person).map(Touched::Record);
        Ok([self.booking(act.commitment)?].into_iter().chain(record).collect())
    }

    /// Closing a referral because its patient died records the death.
    fn closing(&self, act: &CloseReferral) -> Result<Vec<Touched>, Refusal> {
        let patient = self.0.referral(act.referral).and_then(|referral| referral.person);
        let death = patient.filter(|_| act.exit == Exit::Died).map(Touched::Death);
        Ok([self.referral(act.referral)?].into_iter().chain(death).collect())
    }

    fn consent(&self, id: ConsentId) -> Result<Touched, Refusal> {
        Ok(Touched::Care(Care::consent(self.0.consent(id).ok_or(Refusal::UnknownConsent)?)))
    }

    /// A consent request concerns the staff who handle the holds that wait for its answer.
    fn question(&self, id: ConsentRequestId) -> Result<Touched, Refusal> {
        let view = self.0;
        let person = view.consent_request(id).ok_or(Refusal::UnknownConsentRequest)?.person;
        let holds = view.resting_on(BasisKind::ConsentRequest, id.0);
        let cares = holds.filter_map(|id| view.commitment(id)).map(|hold| {
            let referral = hold.referral().and_then(|id| view.referral(id));
            Care::booking(view, hold).shown(view, referral)
        });
        let care = cares.reduce(|all, one| Care { at: [all.at, one.at].concat(), ..all });
        Ok(care.map_or(Touched::Patient(person), Touched::Care))
    }

    /// An emergency is justified by the author who declared it.
    fn owed(&self, id: JustificationId) -> Result<Touched, Refusal> {
        let owed = self.0.justifications_from(id).next().filter(|(found, _)| *found == id);
        let (_, owed) = owed.ok_or(Refusal::UnknownJustification)?;
        let (person, author) = (Some(owed.person), Some(owed.author));
        Ok(Touched::Care(Care { person, author, ..Care::default() }))
    }

    /// Only the facility that received an offer may answer it.
    fn offer(&self, id: ReferralId, number: u32) -> Result<Touched, Refusal> {
        let known = self.0.referral(id).ok_or_else(|| self.0.missing_referral(id))?;
        self.service(known.offer(number).ok_or(Refusal::UnknownOffer)?.service)
    }
}
