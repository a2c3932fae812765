//! What may be asked of a view about people and what permits what.

use crate::ledger::Ledger;
use crate::model::{
    Affiliation, Author, Basis, BasisKind, Calendar, CalendarOwner, CommitmentId, Consent,
    ConsentId, ConsentRequest, ConsentRequestId, Day, Deed, Envelope, InstitutionCode,
    Justification, JustificationId, Link, Moment, Order, OrderId, Person, PersonId, Policy,
    PolicyVersion, Purpose, Representation, ServiceId, Triage,
};
use crate::refusal::Refusal;
use crate::state::{Feed, Wish};
use alloc::vec::Vec;

/// An institution that answers for somebody: by its own word, or by policy for those for whom none
/// does.
pub type Answering<'a> = (InstitutionCode, Option<&'a Affiliation>);

/// For whom a place is looked for, as far as the law asks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Seeker {
    /// Who.
    pub person: Option<PersonId>,
    /// How urgent it is, said by somebody who says who they are.
    pub triage: Option<Triage>,
    /// Whether the person is asked where nothing permits it.
    pub asks: bool,
}

/// Where a place would be kept, and for how long.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Crossroad {
    /// At which institution.
    pub institution: InstitutionCode,
    /// What for.
    pub purpose: Purpose,
    /// When the visit begins; for a bed now.
    pub begins: Moment,
    /// A permission must last beyond this moment: the visit's, or the last at which a bed waits for
    /// its patient.
    pub through: Moment,
    /// The present.
    pub now: Moment,
}

impl Ledger {
    /// Somebody, and the number under which everything about them is filed now.
    ///
    /// # Errors
    /// [`Refusal::UnknownPerson`], [`Refusal::PersonErased`].
    pub fn person(&self, id: PersonId) -> Result<(PersonId, &Person), Refusal> {
        self.state().people.person(id)
    }

    /// Every number under which something may be filed about somebody: the one that counts now,
    /// and those of whoever was found to be them. Only the given one where nobody is behind it.
    #[must_use]
    pub fn numbers_of(&self, id: PersonId) -> Vec<PersonId> {
        let now = self.person(id).map_or(id, |(now, _)| now);
        self.state().people.numbers_of(now).collect()
    }

    /// The services on whose waiting list somebody is.
    pub fn waited_for(&self, person: PersonId) -> impl Iterator<Item = ServiceId> {
        let of = |id| self.state().waiting.range((id, ServiceId(0))..=(id, ServiceId(u32::MAX)));
        self.numbers_of(person).into_iter().flat_map(of).map(|(_, service)| *service)
    }

    /// Who acts for somebody at this moment.
    #[must_use]
    pub fn representatives(&self, person: PersonId, now: Moment) -> Vec<Representation> {
        self.state().people.representatives(person, Day::of(now)).collect()
    }

    /// For whom somebody acts at this moment.
    #[must_use]
    pub fn represented(&self, representative: PersonId, now: Moment) -> Vec<Representation> {
        self.state().people.represented(representative, Day::of(now)).collect()
    }

    /// By what one acts for the other at this moment.
    #[must_use]
    pub fn representation(
        &self,
        person: PersonId,
        representative: PersonId,
        now: Moment,
    ) -> Option<Representation> {
        self.state().people.representation(person, representative, Day::of(now))
    }

    /// To whom a link leads.
    #[must_use]
    pub fn find_person(&self, link: &Link) -> Option<PersonId> {
        let id = self.state().people.find(link)?;
        self.person(id).ok().map(|(id, _)| id)
    }

    /// People from this number on, in order, for a checkpoint.
    pub fn people_from(&self, key: u128) -> impl Iterator<Item = (PersonId, &Person)> {
        self.state().people.iter_from(key)
    }

    /// How many people are registered.
    #[must_use]
    pub const fn people_count(&self) -> u64 {
        self.state().people.len()
    }

    /// The institutions that answer for somebody at this moment.
    ///
    /// # Errors
    /// [`Refusal::UnknownPerson`], [`Refusal::PersonErased`].
    pub fn answering(&self, id: PersonId, now: Moment) -> Result<Vec<Answering<'_>>, Refusal> {
        let (id, person) = self.person(id)?;
        let patient = self.state().patient(Some(id), now)?;
        let today = Day::of(now);
        Ok(patient.map_or_else(
            || {
                let own = person.affiliations().filter(|a| a.holds_on(today));
                own.map(|affiliation| (affiliation.institution, Some(affiliation))).collect()
            },
            |patient| patient.institutions().collect(),
        ))
    }

    /// By what right an institution may do something for somebody at this moment; none when it
    /// needs none, being theirs.
    ///
    /// # Errors
    /// [`Refusal::UnknownPerson`], [`Refusal::PersonErased`], and what the law has against it.
    pub fn permitted(
        &self,
        id: PersonId,
        institution: InstitutionCode,
        deed: Deed,
        purpose: Purpose,
        now: Moment,
    ) -> Result<Option<Basis>, Refusal> {
        self.state().permitted(id, institution, deed, purpose, now)
    }

    /// By what right a place of an institution may be kept for somebody, as a hold would find it at
    /// this moment; none when it needs none.
    ///
    /// # Errors
    /// [`Refusal::PersonMissing`], [`Refusal::UnknownPerson`], [`Refusal::PersonErased`], and what
    /// the law has against it.
    pub fn may_hold(&self, seeker: &Seeker, at: &Crossroad) -> Result<Option<Basis>, Refusal> {
        let Some(patient) = self.state().patient(seeker.person, at.now)? else {
            return Ok(None);
        };
        patient.permit(&Wish {
            institution: at.institution,
            purpose: at.purpose,
            deed: Deed::Hold,
            begins: at.begins,
            through: at.through,
            current: None,
            triage: seeker.triage,
            asks: seeker.asks,
        })
    }

    /// Whether an appointment after `now` and not after `until` names no right, and will need one
    /// on its day: its person's institution answers for them no longer by then.
    #[must_use]
    pub fn lapses(&self, id: CommitmentId, now: Moment, until: Moment) -> bool {
        self.state().lapses(id, now, until)
    }

    /// Until when tokens were issued to an author that are worth nothing any more: all from before
    /// this moment. It is forgotten when no such token can still be about.
    #[must_use]
    pub fn logins_ended(&self, author: Author) -> Option<Moment> {
        self.state().logins.ended(author)
    }

    /// The calendar whose secret has this hash. That of a record which was merged into another is
    /// gone: its reader may be somebody else.
    #[must_use]
    pub fn calendar(&self, hash: [u8; 32]) -> Option<(CalendarOwner, Calendar)> {
        self.state().calendars.find(hash).filter(|(owner, _)| match *owner {
            CalendarOwner::AtService { .. } => true,
            CalendarOwner::OfPerson { person } => {
                self.person(person).is_ok_and(|(now, _)| now == person)
            }
        })
    }

    /// All calendars that have an address.
    pub fn calendars(&self) -> impl Iterator<Item = (CalendarOwner, Calendar)> {
        self.state().calendars.iter()
    }

    /// Whose tokens were ended, and when.
    pub fn all_logins_ended(&self) -> impl Iterator<Item = (Author, Moment)> {
        self.state().logins.iter()
    }

    /// The policy in force.
    #[must_use]
    pub fn policy(&self) -> Option<(PolicyVersion, &Policy)> {
        self.state().permissions.policy()
    }

    /// Every version of the policy, in order.
    pub fn policies(&self) -> impl Iterator<Item = (PolicyVersion, &Policy)> {
        let policies = self.state().permissions.policies.iter_from(0);
        policies.map(|(number, policy)| {
            (PolicyVersion(u32::try_from(number).unwrap_or(u32::MAX)), policy)
        })
    }

    /// A consent.
    #[must_use]
    pub fn consent(&self, id: ConsentId) -> Option<&Consent> {
        self.state().permissions.consents.get(id.0)
    }

    /// The consents of a person, oldest first.
    pub fn consents_of(&self, person: PersonId) -> impl Iterator<Item = (ConsentId, &Consent)> {
        self.state().permissions.consents_of(person)
    }

    /// Consents from this number on, for a checkpoint.
    pub fn consents_from(&self, id: ConsentId) -> impl Iterator<Item = (ConsentId, &Consent)> {
        let consents = self.state().permissions.consents.iter_from(id.0);
        consents.map(|(number, consent)| (ConsentId(number), consent))
    }

    /// Consents whose dispute waits for an auditor, from this number on.
    pub fn disputed_consents(&self, from: ConsentId) -> impl Iterator<Item = ConsentId> {
        self.state().permissions.disputed.range(from..).copied()
    }

    /// A judicial order.
    #[must_use]
    pub fn order(&self, id: OrderId) -> Option<&Order> {
        self.state().permissions.orders.get(id.0)
    }

    /// The judicial orders about a person, oldest first.
    pub fn orders_of(&self, person: PersonId) -> impl Iterator<Item = (OrderId, &Order)> {
        self.state().permissions.orders_of(person)
    }

    /// Judicial orders from this number on: all of them, ended ones too.
    pub fn orders_from(&self, id: OrderId) -> impl Iterator<Item = (OrderId, &Order)> {
        let orders = self.state().permissions.orders.iter_from(id.0);
        orders.map(|(number, order)| (OrderId(number), order))
    }

    /// What a person is asked, oldest first.
    pub fn consent_requests_of(
        &self,
        person: PersonId,
    ) -> impl Iterator<Item = (ConsentRequestId, &ConsentRequest)> {
        self.state().permissions.requests_of(person)
    }

    /// A consent request that waits for its answer.
    #[must_use]
    pub fn consent_request(&self, id: ConsentRequestId) -> Option<&ConsentRequest> {
        self.state().permissions.requests.get(id.0)
    }

    /// Consent requests from this number on.
    pub fn consent_requests_from(
        &self,
        id: ConsentRequestId,
    ) -> impl Iterator<Item = (ConsentRequestId, &ConsentRequest)> {
        let requests = self.state().permissions.requests.iter_from(id.0);
        requests.map(|(number, request)| (ConsentRequestId(number), request))
    }

    /// Justifications that are owed, from this number on, the oldest first.
    pub fn justifications_from(
        &self,
        id: JustificationId,
    ) -> impl Iterator<Item = (JustificationId, &Justification)> {
        let owed = self.state().permissions.justifications.iter_from(id.0);
        owed.map(|(number, owed)| (JustificationId(number), owed))
    }

    /// The live commitments that rest on a right, oldest first.
    pub fn resting_on(
        &self,
        kind: BasisKind,
        reference: u64,
    ) -> impl Iterator<Item = CommitmentId> + '_ {
        self.state().permissions.resting.on(kind, reference)
    }

    /// The bookings of a person that wait for their word.
    pub fn undecided_of(&self, person: PersonId) -> impl Iterator<Item = CommitmentId> + '_ {
        self.state().undecided_of(person)
    }

    /// The envelope of a commitment.
    #[must_use]
    pub fn envelope(&self, id: CommitmentId) -> Option<&Envelope> {
        self.state().envelopes.get(id.0)
    }

    /// Envelopes from this commitment on, for a checkpoint.
    pub fn envelopes_from(
        &self,
        id: CommitmentId,
    ) -> impl Iterator<Item = (CommitmentId, &Envelope)> {
        let envelopes = self.state().envelopes.iter_from(id.0);
        envelopes.map(|(number, envelope)| (CommitmentId(number), envelope))
    }

    /// Where the institutions' feeds stand.
    pub fn feeds(&self) -> impl Iterator<Item = (InstitutionCode, Feed)> + '_ {
        self.state().people.feeds.iter().map(|(code, feed)| (*code, *feed))
    }

    /// Credentials that are void before the day on which they would run out.
    pub fn voided_credentials(&self) -> impl Iterator<Item = (Day, PersonId, u16)> + '_ {
        self.state().people.voided()
    }
}
