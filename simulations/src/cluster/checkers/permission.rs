//! Checks that no care crosses institutions without a legal basis that is valid at that revision.
//! Affiliations, consents, judicial orders and the policy version are rebuilt independently from
//! the journal. When a basis ends, each commitment that depends on it must be released, get another
//! basis, be kept by the patient's decision, or await that decision. Patients who have arrived
//! stay.

use crate::cluster::clients::people::{institution, policy};
use crate::cluster::nation::institution_of;
use crate::cluster::run::History;
use ledger::model::{
    Affiliation, Basis, BasisKind, CommitmentId, Coverage, Day, Deed, InstitutionCode,
    JustificationReason, Moment, OfferKind, PersonId, PolicyVersion, Purpose, Purposes, Status,
};
use ledger::{Event, Happening, Referred};
use std::collections::{BTreeMap, BTreeSet};

pub fn judge(agreed: &History) -> Vec<String> {
    let mut law = Law::default();
    let mut found = Vec::new();
    for events in agreed.events.chunk_by(|one, other| one.revision == other.revision) {
        for event in events {
            let said = law.note(event);
            found.extend(said.map(|what| format!("revision {}: {what}", event.revision.0)));
        }
        if let Some(event) = events.last() {
            let left = law.left_behind(event.moment);
            found.extend(left.map(|what| format!("revision {}: {what}", event.revision.0)));
        }
    }
    found.extend(law.left_behind(agreed.moment));
    found
}

/// The legal state of all people, rebuilt from the journal.
#[derive(Default)]
struct Law {
    affiliations: BTreeMap<PersonId, BTreeMap<InstitutionCode, Affiliation>>,
    consents: BTreeMap<u64, Consent>,
    orders: BTreeMap<u64, Order>,
    /// Open consent requests: the person asked, and the deadline.
    requests: BTreeMap<u64, (PersonId, Moment)>,
    /// The institutions of the places that each consent request is about.
    about: BTreeMap<u64, BTreeSet<InstitutionCode>>,
    /// Emergencies that require a justification.
    owed: BTreeMap<u64, PersonId>,
    /// Live commitments that have a patient.
    live: BTreeMap<CommitmentId, Live>,
    /// Ended legal bases, on which commitments may still depend.
    gone: BTreeSet<(BasisKind, u64)>,
}

struct Consent {
    person: PersonId,
    purposes: Purposes,
    /// The institutions covered, or empty for all. The journal has only their count, so they are
    /// inferred: a direct grant names the first institution, and an answer names those of the
    /// request.
    institutions: BTreeSet<InstitutionCode>,
    until: Moment,
    over: bool,
}

struct Order {
    person: PersonId,
    signed: bool,
    over: bool,
}

#[derive(Clone, Copy)]
struct Live {
    person: PersonId,
    institution: InstitutionCode,
    start: Moment,
    status: Status,
    basis: Option<Basis>,
    undecided: Option<Moment>,
}

impl Law {
    /// Applies an event, and returns a violation if it is unlawful.
    fn note(&mut self, event: &Event) -> Option<String> {
        self.papers(&event.happening);
        match event.happening {
            Happening::Granted { commitment, place, start, booked, person, basis, .. } => {
                let (status, deed) =
                    if booked { (Status::Booked, Deed::Book) } else { (Status::Held, Deed::Hold) };
                let institution = institution_of(place);
                let asks = basis.filter(|basis| basis.kind == BasisKind::ConsentRequest);
                if let Some(asks) = asks {
                    self.about.entry(asks.reference).or_default().insert(institution);
                }
                let person = person?;
                let live = Live { person, institution, start, status, basis, undecided: None };
                self.live.insert(commitment, live);
                self.judge(event, commitment, deed, basis)
            }
            Happening::Booked { commitment, crossing, .. } => {
                self.live.get_mut(&commitment)?.status = Status::Booked;
                let basis = crossing.map(|crossing| crossing.basis);
                self.judge(event, commitment, Deed::Book, basis)
            }
            Happening::Arrived { commitment, crossing } => {
                let basis = crossing.map(|crossing| crossing.basis);
                let found = self.judge(event, commitment, Deed::Receive, basis);
                self.live.get_mut(&commitment)?.status = Status::Arrived;
                found
            }
            Happening::Referral {
                person,
                step: Referred::Offered { kind: OfferKind::Invited, place, basis, .. },
                ..
            } => self.invited(event, person?, institution_of(place), basis),
            Happening::BasisChanged { commitment, basis, .. } => {
                let live = self.live.get_mut(&commitment)?;
                (live.basis, live.undecided) = (basis, None);
                let live = *live;
                let there = basis.is_none_or(|basis| self.is_there(&live, basis, event.moment));
                (!there)
                    .then(|| format!("{commitment:?} depends on {basis:?}, which does not exist"))
            }
            Happening::Undecided { commitment, deadline, .. } => {
                self.live.get_mut(&commitment)?.undecided = Some(deadline);
                None
            }
            Happening::Ended { commitment, .. } => {
                self.live.remove(&commitment);
                None
            }
            _ => None,
        }
    }

    /// Updates the records of affiliations and legal bases.
    fn papers(&mut self, happening: &Happening) {
        match *happening {
            Happening::AffiliationChanged { person, affiliation } => {
                let said = self.affiliations.entry(person).or_default();
                said.insert(affiliation.institution, affiliation);
            }
            Happening::ConsentGranted {
                consent, person, purposes, institutions, until, ..
            } => {
                let institutions = (institutions > 0).then(|| institution(0));
                let institutions = institutions.into_iter().collect();
                let granted = Consent { person, purposes, institutions, until, over: false };
                self.consents.insert(consent.0, granted);
            }
            Happening::ConsentRevoked { consent, .. } => {
                self.gone.insert((BasisKind::Consent, consent.0));
                if let Some(consent) = self.consents.get_mut(&consent.0) {
                    consent.over = true;
                }
            }
            Happening::OrderEntered { order, person } => {
                self.orders.insert(order.0, Order { person, signed: false, over: false });
            }
            Happening::OrderCountersigned { order, .. } => {
                if let Some(order) = self.orders.get_mut(&order.0) {
                    order.signed = true;
                }
            }
            Happening::OrderEnded { order, .. } => {
                self.gone.insert((BasisKind::JudicialOrder, order.0));
                if let Some(order) = self.orders.get_mut(&order.0) {
                    order.over = true;
                }
            }
            Happening::ConsentRequested { request, person, deadline } => {
                self.requests.insert(request.0, (person, deadline));
            }
            Happening::ConsentAnswered { request, consent, .. } => {
                self.requests.remove(&request.0);
                let given = consent.and_then(|consent| self.consents.get_mut(&consent.0));
                if let (Some(given), Some(about)) = (given, self.about.remove(&request.0)) {
                    given.institutions = about;
                }
            }
            Happening::ConsentRequestExpired { request, .. } => {
                self.requests.remove(&request.0);
            }
            Happening::JustificationOwed { justification, person, .. } => {
                self.owed.insert(justification.0, person);
            }
            Happening::Justified {
                justification,
                reason: JustificationReason::DeclaredInError,
                ..
            } => {
                self.gone.insert((BasisKind::Emergency, justification.0));
            }
            _ => {}
        }
    }

    /// Checks that an action was lawful under the basis that it names.
    fn judge(
        &self,
        event: &Event,
        id: CommitmentId,
        deed: Deed,
        basis: Option<Basis>,
    ) -> Option<String> {
        let live = self.live.get(&id)?;
        let now = event.moment;
        if self.answers(live.person, live.institution, now) {
            return None;
        }
        let Some(basis) = basis else {
            let (person, institution) = (live.person, live.institution);
            return Some(format!(
                "{deed:?} of {id:?}: no legal basis for {person:?} at {institution}"
            ));
        };
        let suffices = basis.kind == BasisKind::Kept && deed == Deed::Receive
            || event.policy.is_some_and(|version| suffices(version, basis.kind, deed, now));
        let lawful =
            suffices && self.lasts(live, basis, deed, now) && self.is_there(live, basis, now);
        (!lawful)
            .then(|| format!("{deed:?} of {id:?} at {now} under {:?}: {basis:?}", event.policy))
    }

    /// Returns whether a basis is still valid and stays valid until the visit starts.
    fn lasts(&self, live: &Live, basis: Basis, deed: Deed, now: Moment) -> bool {
        match basis.kind {
            BasisKind::Consent => self.consents.get(&basis.reference).is_some_and(|consent| {
                !consent.over && consent.until > now && consent.until > live.start
            }),
            BasisKind::JudicialOrder => {
                self.orders.get(&basis.reference).is_some_and(|order| order.signed && !order.over)
            }
            BasisKind::ConsentRequest => {
                let asked = self.requests.get(&basis.reference);
                deed == Deed::Hold && asked.is_some_and(|(_, deadline)| *deadline > now)
            }
            BasisKind::Emergency => !self.gone.contains(&(basis.kind, basis.reference)),
            BasisKind::Kept => true,
        }
    }

    /// Checks that an invitation to a facility has a legal basis. An invitation holds nothing, so
    /// the consent request or justification is created only on acceptance.
    fn invited(
        &self,
        event: &Event,
        person: PersonId,
        institution: InstitutionCode,
        basis: Option<Basis>,
    ) -> Option<String> {
        let (now, status) = (event.moment, Status::Held);
        if self.answers(person, institution, now) {
            return None;
        }
        let Some(basis) = basis else {
            return Some(format!(
                "{institution} is invited to take {person:?} without a legal basis"
            ));
        };
        let deeds = [Deed::Book, Deed::Hold];
        let suffices = deeds.into_iter().any(|deed| {
            event.policy.is_some_and(|version| suffices(version, basis.kind, deed, now))
        });
        let live = Live { person, institution, start: now, status, basis: None, undecided: None };
        let there = match basis.kind {
            BasisKind::ConsentRequest | BasisKind::Emergency => basis.reference == 0,
            _ => self.lasts(&live, basis, Deed::Book, now) && self.is_there(&live, basis, now),
        };
        let lawful = suffices && there;
        (!lawful).then(|| {
            let policy = event.policy;
            format!(
                "{institution} is invited to take {person:?} at {now} under {policy:?}: {basis:?}"
            )
        })
    }

    /// Returns whether an institution covers a person.
    fn answers(&self, person: PersonId, institution: InstitutionCode, now: Moment) -> bool {
        let said = self.affiliations.get(&person).and_then(|said| said.get(&institution));
        let today = Day::of(now);
        said.is_some_and(|said| {
            let open = said.until == Day::MAX || today < said.until;
            said.coverage == Coverage::Active && said.from <= today && open
        })
    }

    /// Returns whether a basis exists, belongs to the patient, and applies to the commitment.
    fn is_there(&self, live: &Live, basis: Basis, now: Moment) -> bool {
        let number = basis.reference;
        match basis.kind {
            BasisKind::Consent => self.consents.get(&number).is_some_and(|consent| {
                let named = &consent.institutions;
                let here = named.is_empty() || named.contains(&live.institution);
                let booking = consent.purposes.has(Purpose::Booking);
                consent.person == live.person && here && booking && now < consent.until
            }),
            BasisKind::JudicialOrder => {
                self.orders.get(&number).is_some_and(|order| order.person == live.person)
            }
            BasisKind::ConsentRequest => {
                self.requests.get(&number).is_some_and(|(person, _)| *person == live.person)
            }
            BasisKind::Emergency => self.owed.get(&number) == Some(&live.person),
            // This basis refers to the number of the one that ended.
            BasisKind::Kept => {
                let kinds = [BasisKind::Consent, BasisKind::JudicialOrder, BasisKind::Emergency];
                let withdrawn = kinds.iter().any(|kind| self.gone.contains(&(*kind, number)));
                // Or it refers to none, if the patient's own institution no longer covers them by
                // then.
                withdrawn || !self.answers(live.person, live.institution, live.start)
            }
        }
    }

    /// Returns a violation for a live commitment that depends on an ended basis or has awaited a
    /// decision for too long.
    fn left_behind(&self, now: Moment) -> Option<String> {
        let left = self.live.iter().find(|(_, live)| {
            let rests = live.basis.is_some_and(|b| self.gone.contains(&(b.kind, b.reference)));
            let late = live.undecided.is_some_and(|deadline| deadline <= now);
            late || rests && live.undecided.is_none() && live.status != Status::Arrived
        });
        left.map(|(id, live)| {
            let (basis, undecided) = (live.basis, live.undecided);
            format!("{id:?} is still live at {now} with {basis:?}, undecided until {undecided:?}")
        })
    }
}

/// Returns whether a policy version accepts this kind of basis for an action.
fn suffices(version: PolicyVersion, kind: BasisKind, deed: Deed, now: Moment) -> bool {
    policy(version).rules.iter().any(|rule| {
        rule.basis == kind && rule.deeds.has(deed) && rule.from <= now && now < rule.until
    })
}
