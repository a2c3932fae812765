//! Checks that no care crosses institutions without a legal basis that is valid at that revision.
//! Affiliations, consents, judicial orders and the policy version are rebuilt independently from
//! the journal. When a basis ends, each commitment that depends on it must be released, get another
//! basis, be kept by the patient's decision, or await that decision. Patients who have arrived
//! stay.

use crate::cluster::clients::people::{institution, policy};
use crate::cluster::country::institution_of;
use crate::cluster::run::NodeHistory;
use ledger::model::{
    Action, Affiliation, Basis, BasisKind, CommitmentId, Coverage, Day, InstitutionCode,
    JustificationReason, Moment, OfferKind, PersonId, PolicyVersion, Purpose, Purposes, Status,
};
use ledger::{CareChange, CareEvent, Event, EventKind, ReferralEvent};
use std::collections::{BTreeMap, BTreeSet};

pub fn check(history: &NodeHistory) -> Vec<String> {
    let mut state = LegalState::default();
    let mut violations = Vec::new();
    for events in history.events.chunk_by(|one, other| one.revision == other.revision) {
        for event in events {
            let violation = state.apply(event);
            violations.extend(
                violation.map(|message| format!("revision {}: {message}", event.revision.0)),
            );
        }
        if let Some(event) = events.last() {
            let leftover = state.check_lapsed_legal_bases(event.moment);
            violations.extend(
                leftover.map(|message| format!("revision {}: {message}", event.revision.0)),
            );
        }
    }
    violations.extend(state.check_lapsed_legal_bases(history.moment));
    violations
}

/// Every person's affiliations, legal bases and commitments, rebuilt from the journal.
#[derive(Default)]
struct LegalState {
    affiliations: BTreeMap<PersonId, BTreeMap<InstitutionCode, Affiliation>>,
    consents: BTreeMap<u64, Consent>,
    orders: BTreeMap<u64, JudicialOrder>,
    /// Open consent requests: the person asked, and the deadline.
    requests: BTreeMap<u64, (PersonId, Moment)>,
    /// The institutions of the places that each consent request is about.
    request_institutions: BTreeMap<u64, BTreeSet<InstitutionCode>>,
    /// The patient of each emergency that staff must justify afterwards, by justification number.
    emergencies: BTreeMap<u64, PersonId>,
    /// Live commitments that have a patient.
    live: BTreeMap<CommitmentId, LiveCommitment>,
    /// Legal bases that have ended, by kind and number. A live commitment may still refer to one of
    /// them.
    ended_bases: BTreeSet<(BasisKind, u64)>,
}

struct Consent {
    person: PersonId,
    purposes: Purposes,
    /// The institutions that the consent covers, or empty for all. The journal records only their
    /// count, so they are inferred: a consent granted directly can name only `institution(0)`, and
    /// a consent that answers a consent request names the institutions of that request.
    institutions: BTreeSet<InstitutionCode>,
    until: Moment,
    ended: bool,
}

struct JudicialOrder {
    person: PersonId,
    signed: bool,
    ended: bool,
}

#[derive(Clone, Copy)]
struct LiveCommitment {
    person: PersonId,
    institution: InstitutionCode,
    start: Moment,
    status: Status,
    basis: Option<Basis>,
    undecided: Option<Moment>,
}

impl LegalState {
    /// Applies an event, and returns a violation if it is unlawful.
    fn apply(&mut self, event: &Event) -> Option<String> {
        self.update_records(&event.kind);
        match event.kind {
            EventKind::Granted { commitment, place, start, booked, person, basis, .. } => {
                let (status, action) = if booked {
                    (Status::Booked, Action::Book)
                } else {
                    (Status::Held, Action::Hold)
                };
                let institution = institution_of(place);
                let request_basis = basis.filter(|basis| basis.kind == BasisKind::ConsentRequest);
                if let Some(request_basis) = request_basis {
                    self.request_institutions
                        .entry(request_basis.reference)
                        .or_default()
                        .insert(institution);
                }
                let person = person?;
                let live =
                    LiveCommitment { person, institution, start, status, basis, undecided: None };
                self.live.insert(commitment, live);
                self.check_action(event, commitment, action, basis)
            }
            EventKind::Booked { commitment, crossing, .. } => {
                self.live.get_mut(&commitment)?.status = Status::Booked;
                let basis = crossing.map(|crossing| crossing.basis);
                self.check_action(event, commitment, Action::Book, basis)
            }
            EventKind::Arrived { commitment, crossing, .. } => {
                let basis = crossing.map(|crossing| crossing.basis);
                let violation = self.check_action(event, commitment, Action::Receive, basis);
                self.live.get_mut(&commitment)?.status = Status::Arrived;
                violation
            }
            EventKind::Referral {
                person,
                event: ReferralEvent::Offered { kind: OfferKind::Invited, place, basis, .. },
                ..
            } => self.check_invitation(event, person?, institution_of(place), basis),
            EventKind::Care(care) => self.check_pharmacy(event, &care),
            EventKind::BasisChanged { commitment, basis, .. } => {
                let live = self.live.get_mut(&commitment)?;
                live.basis = basis;
                live.undecided = None;
                let live = *live;
                let exists =
                    basis.is_none_or(|basis| self.basis_applies(&live, basis, event.moment));
                (!exists)
                    .then(|| format!("{commitment:?} depends on {basis:?}, which does not exist"))
            }
            EventKind::Undecided { commitment, deadline, .. } => {
                self.live.get_mut(&commitment)?.undecided = Some(deadline);
                None
            }
            EventKind::Ended { commitment, .. } => {
                self.live.remove(&commitment);
                None
            }
            _ => None,
        }
    }

    /// Updates the records of affiliations and legal bases.
    fn update_records(&mut self, kind: &EventKind) {
        match *kind {
            EventKind::AffiliationChanged { person, affiliation } => {
                let stored = self.affiliations.entry(person).or_default();
                stored.insert(affiliation.institution, affiliation);
            }
            EventKind::ConsentGranted {
                consent, person, purposes, institutions, until, ..
            } => {
                let institutions = (institutions > 0).then(|| institution(0)).into_iter().collect();
                let granted = Consent { person, purposes, institutions, until, ended: false };
                self.consents.insert(consent.0, granted);
            }
            EventKind::ConsentRevoked { consent, .. } => {
                self.ended_bases.insert((BasisKind::Consent, consent.0));
                if let Some(consent) = self.consents.get_mut(&consent.0) {
                    consent.ended = true;
                }
            }
            EventKind::OrderEntered { order, person } => {
                self.orders.insert(order.0, JudicialOrder { person, signed: false, ended: false });
            }
            EventKind::OrderCountersigned { order, .. } => {
                if let Some(order) = self.orders.get_mut(&order.0) {
                    order.signed = true;
                }
            }
            EventKind::OrderEnded { order, .. } => {
                self.ended_bases.insert((BasisKind::JudicialOrder, order.0));
                if let Some(order) = self.orders.get_mut(&order.0) {
                    order.ended = true;
                }
            }
            EventKind::ConsentRequested { request, person, deadline } => {
                self.requests.insert(request.0, (person, deadline));
            }
            EventKind::ConsentAnswered { request, consent, .. } => {
                self.requests.remove(&request.0);
                let granted_consent = consent.and_then(|consent| self.consents.get_mut(&consent.0));
                if let (Some(granted_consent), Some(request_institutions)) =
                    (granted_consent, self.request_institutions.remove(&request.0))
                {
                    granted_consent.institutions = request_institutions;
                }
            }
            EventKind::ConsentRequestExpired { request, .. } => {
                self.requests.remove(&request.0);
            }
            EventKind::JustificationOwed { justification, person, .. } => {
                self.emergencies.insert(justification.0, person);
            }
            EventKind::Justified {
                justification,
                reason: JustificationReason::DeclaredInError,
                ..
            } => {
                self.ended_bases.insert((BasisKind::Emergency, justification.0));
            }
            _ => {}
        }
    }

    /// Returns a violation if `action` on commitment `id` is at an institution that does not cover
    /// the patient and `basis` is not a valid legal basis for it.
    fn check_action(
        &self,
        event: &Event,
        id: CommitmentId,
        action: Action,
        basis: Option<Basis>,
    ) -> Option<String> {
        let live = self.live.get(&id)?;
        let now = event.moment;
        if self.covers(live.person, live.institution, now) {
            return None;
        }
        let Some(basis) = basis else {
            let person = live.person;
            let institution = live.institution;
            return Some(format!(
                "{action:?} of {id:?}: no legal basis for {person:?} at {institution}"
            ));
        };
        let suffices = basis.kind == BasisKind::Kept && action == Action::Receive
            || event
                .policy
                .is_some_and(|version| policy_accepts_basis(version, basis.kind, action, now));
        let lawful = suffices
            && self.is_valid(live, basis, action, now)
            && self.basis_applies(live, basis, now);
        (!lawful)
            .then(|| format!("{action:?} of {id:?} at {now} under {:?}: {basis:?}", event.policy))
    }

    /// Returns whether a legal basis is still valid at `now`. A consent must also stay valid until
    /// the visit starts.
    fn is_valid(&self, live: &LiveCommitment, basis: Basis, action: Action, now: Moment) -> bool {
        match basis.kind {
            BasisKind::Consent => self.consents.get(&basis.reference).is_some_and(|consent| {
                !consent.ended && consent.until > now && consent.until > live.start
            }),
            BasisKind::JudicialOrder => {
                self.orders.get(&basis.reference).is_some_and(|order| order.signed && !order.ended)
            }
            BasisKind::ConsentRequest => {
                let request = self.requests.get(&basis.reference);
                action == Action::Hold && request.is_some_and(|(_, deadline)| *deadline > now)
            }
            BasisKind::Emergency => !self.ended_bases.contains(&(basis.kind, basis.reference)),
            BasisKind::Kept => true,
        }
    }

    /// Checks that inviting a facility to take a patient has a legal basis. An invitation holds no
    /// place, so any consent request or emergency justification is created only on acceptance, and
    /// the basis has reference 0 until then.
    fn check_invitation(
        &self,
        event: &Event,
        person: PersonId,
        institution: InstitutionCode,
        basis: Option<Basis>,
    ) -> Option<String> {
        let now = event.moment;
        let status = Status::Held;
        if self.covers(person, institution, now) {
            return None;
        }
        let Some(basis) = basis else {
            return Some(format!(
                "{institution} is invited to take {person:?} without a legal basis"
            ));
        };
        let actions = [Action::Book, Action::Hold];
        let suffices = actions.into_iter().any(|action| {
            event
                .policy
                .is_some_and(|version| policy_accepts_basis(version, basis.kind, action, now))
        });
        let live = LiveCommitment {
            person,
            institution,
            start: now,
            status,
            basis: None,
            undecided: None,
        };
        let exists = match basis.kind {
            BasisKind::ConsentRequest | BasisKind::Emergency => basis.reference == 0,
            _ => {
                self.is_valid(&live, basis, Action::Book, now)
                    && self.basis_applies(&live, basis, now)
            }
        };
        let lawful = suffices && exists;
        (!lawful).then(|| {
            let policy = event.policy;
            format!(
                "{institution} is invited to take {person:?} at {now} under {policy:?}: {basis:?}"
            )
        })
    }

    /// Checks that a pharmacy of another institution has a legal basis for entering, reserving or
    /// handing over a line.
    fn check_pharmacy(&self, event: &Event, care: &CareEvent) -> Option<String> {
        let action = match care.change {
            CareChange::LineEntered | CareChange::LineReserved => Action::Book,
            CareChange::LineDispensed => Action::Receive,
            _ => return None,
        };
        let person = care.person?;
        let institution = institution(event.facility?.0);
        let now = event.moment;
        let start = now;
        let status = Status::Booked;
        let live =
            LiveCommitment { person, institution, start, status, basis: None, undecided: None };
        let is_for_prescriptions = |basis: Basis| match basis.kind {
            BasisKind::Consent => {
                self.consents[&basis.reference].purposes.has(Purpose::Prescription)
            }
            kind => kind == BasisKind::JudicialOrder,
        };
        let lawful = care.basis.is_some_and(|basis| {
            basis
                .policy
                .is_some_and(|version| policy_accepts_basis(version, basis.kind, action, now))
                && self.is_valid(&live, basis, action, now)
                && self.basis_applies(&live, basis, now)
                && is_for_prescriptions(basis)
        });
        (!lawful && !self.covers(person, institution, now))
            .then(|| format!("{care:?} at {institution} has no legal basis"))
    }

    /// Returns whether an institution covers a person.
    fn covers(&self, person: PersonId, institution: InstitutionCode, now: Moment) -> bool {
        let stored = self.affiliations.get(&person).and_then(|stored| stored.get(&institution));
        let today = Day::from_moment(now);
        stored.is_some_and(|stored| {
            let open = stored.until == Day::MAX || today < stored.until;
            stored.coverage == Coverage::Active && stored.from <= today && open
        })
    }

    /// Returns whether a basis exists, belongs to the patient, and applies to the commitment.
    fn basis_applies(&self, live: &LiveCommitment, basis: Basis, now: Moment) -> bool {
        let number = basis.reference;
        match basis.kind {
            BasisKind::Consent => self.consents.get(&number).is_some_and(|consent| {
                let named = &consent.institutions;
                let covers_institution = named.is_empty() || named.contains(&live.institution);
                let booking = consent.purposes.has(Purpose::Booking);
                consent.person == live.person
                    && covers_institution
                    && booking
                    && now < consent.until
            }),
            BasisKind::JudicialOrder => {
                self.orders.get(&number).is_some_and(|order| order.person == live.person)
            }
            BasisKind::ConsentRequest => {
                self.requests.get(&number).is_some_and(|(person, _)| *person == live.person)
            }
            BasisKind::Emergency => self.emergencies.get(&number) == Some(&live.person),
            // A `Kept` basis means that the booking was kept after its earlier legal basis ended.
            // Its `reference` is the number of that earlier basis.
            BasisKind::Kept => {
                let kinds = [BasisKind::Consent, BasisKind::JudicialOrder, BasisKind::Emergency];
                let withdrawn =
                    kinds.iter().any(|kind| self.ended_bases.contains(&(*kind, number)));
                // A kept booking may have had no earlier basis, if it is at the patient's own
                // institution and their coverage ends before the visit starts.
                withdrawn || !self.covers(live.person, live.institution, live.start)
            }
        }
    }

    /// Returns a violation for a live commitment that depends on an ended basis or has awaited a
    /// decision for too long.
    fn check_lapsed_legal_bases(&self, now: Moment) -> Option<String> {
        let leftover = self.live.iter().find(|(_, live)| {
            let basis_ended =
                live.basis.is_some_and(|b| self.ended_bases.contains(&(b.kind, b.reference)));
            let late = live.undecided.is_some_and(|deadline| deadline <= now);
            late || basis_ended && live.undecided.is_none() && live.status != Status::Arrived
        });
        leftover.map(|(id, live)| {
            let basis = live.basis;
            let undecided = live.undecided;
            format!("{id:?} is still live at {now} with {basis:?}, undecided until {undecided:?}")
        })
    }
}

/// Returns whether a policy version accepts this kind of basis for an action.
fn policy_accepts_basis(
    version: PolicyVersion,
    kind: BasisKind,
    action: Action,
    now: Moment,
) -> bool {
    policy(version).rules.iter().any(|rule| {
        rule.basis == kind && rule.actions.has(action) && rule.from <= now && now < rule.until
    })
}
