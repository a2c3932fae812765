//! What became of bookings, referrals and people after a restore point, according to the newest
//! state and the journal.

use crate::limits::RECOVERY_ITEM_SECONDS;
use crate::model::{
    BasisKind, CloseReason, Clues, Commitment, CommitmentExtras, CommitmentId, ConsentId,
    CredentialStatus, Ending, FacilityId, Moment, PackedExtras, Person, PersonId, PersonStatus,
    Place, RecoveryItem, RecoverySubject, ReferralId, Stage, Status,
};
use crate::rejection::Rejection;
use crate::state::reentry::portable;
use crate::state::{BasisRecord, State};
use crate::{Event, EventKind, ReferralEvent};
use alloc::boxed::Box;
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// What became of a commitment.
pub(super) enum Fate<'a> {
    /// It is in force. The item describes it, and has no reason yet.
    Booked(Box<RecoveryItem>),
    Ended(Ending),
    /// An earlier restore lost it, and it was not entered again.
    Listed(&'a RecoveryItem),
    /// It is only a hold, or nothing is known.
    Unknown,
}

/// A commitment's later events.
#[derive(Default)]
struct Trace<'a> {
    granted: Option<&'a Event>,
    is_booked: bool,
    /// The ending, and the start of its slot.
    ended: Option<(Ending, Moment)>,
}

pub(super) struct Later<'a> {
    /// The newest state.
    pub state: &'a State,
    traces: BTreeMap<CommitmentId, Trace<'a>>,
    /// The later referrals, with the events that requested them.
    requested: BTreeMap<ReferralId, &'a Event>,
    closed: BTreeMap<ReferralId, CloseReason>,
    /// The referrals that got a place, and did not lose it again.
    placed: BTreeSet<ReferralId>,
    /// The time after which timers fired only because of a wrong clock.
    true_time: Moment,
    /// The time of the restored state.
    moment: Moment,
}

/// Whether a timer can cause an ending.
const fn is_timed(ending: Ending) -> bool {
    matches!(ending, Ending::Expired | Ending::NoShow | Ending::Unreported)
}

impl<'a> Later<'a> {
    pub fn new(state: &'a State, events: &'a [Event], true_time: Moment, moment: Moment) -> Self {
        let mut traces = BTreeMap::<CommitmentId, Trace<'a>>::new();
        let mut requested = BTreeMap::new();
        let mut closed = BTreeMap::new();
        let mut placed = BTreeSet::new();

        for event in events {
            let is_premature = event.moment > true_time && event.author.is_none();
            match &event.kind {
                EventKind::Granted { commitment, booked, .. } => {
                    let trace = Trace { granted: Some(event), is_booked: *booked, ended: None };
                    traces.insert(*commitment, trace);
                }
                EventKind::Booked { commitment, .. } => {
                    traces.entry(*commitment).or_default().is_booked = true;
                }
                EventKind::Corrected { commitment, .. } => {
                    traces.entry(*commitment).or_default().ended = None;
                }
                EventKind::Ended { commitment, ending, start, .. } if !is_premature => {
                    traces.entry(*commitment).or_default().ended = Some((*ending, *start));
                }
                EventKind::Referral {
                    referral, event: ReferralEvent::Requested { .. }, ..
                } => {
                    requested.insert(*referral, event);
                }
                EventKind::Referral {
                    referral, event: ReferralEvent::Closed { reason }, ..
                } if !is_premature => {
                    closed.insert(*referral, *reason);
                }
                EventKind::Referral { referral, event: ReferralEvent::CloseUndone, .. } => {
                    closed.remove(referral);
                }
                EventKind::Referral { referral, event: ReferralEvent::Accepted { .. }, .. } => {
                    placed.insert(*referral);
                }
                EventKind::Referral {
                    referral,
                    event:
                        ReferralEvent::Reopened { .. }
                        | ReferralEvent::Advanced { stage: Stage::Searching, .. },
                    ..
                } => {
                    placed.remove(referral);
                }
                _ => {}
            }
        }
        Self { state, traces, requested, closed, placed, true_time, moment }
    }

    /// Whether the newest state may have evicted records only because its clock was ahead.
    pub fn has_wrong_clock(&self) -> bool {
        self.true_time < Moment::MAX
    }

    /// Returns the commitments that have later events, or are on an earlier restore's worklist.
    pub fn booking_ids(&self) -> BTreeSet<CommitmentId> {
        let listed = self.state.worklist.iter().filter_map(|item| match item.subject {
            RecoverySubject::AboutBooking { commitment } => Some(commitment),
            _ => None,
        });
        self.traces.keys().copied().chain(listed).collect()
    }

    pub fn fate(&self, id: CommitmentId) -> Fate<'a> {
        if let Some(booking) = self.state.commitments.get(id.0) {
            match booking.status {
                Status::Held => return Fate::Unknown,
                Status::Booked | Status::Arrived => {
                    let item = self.state.item_for(id, booking, self.moment);
                    let booking = Some(Arc::new(portable(booking)));
                    return Fate::Booked(Box::new(RecoveryItem { booking, ..item }));
                }
                Status::Ended(ending) if is_timed(ending) && booking.deadline > self.true_time => {}
                Status::Ended(ending) => return Fate::Ended(ending),
            }
        }

        let trace = self.traces.get(&id);
        if let Some((ending, _)) = trace.and_then(|trace| trace.ended) {
            return Fate::Ended(ending);
        }
        if let Some(item) = self.state.worklist.booking(id) {
            return Fate::Listed(item);
        }
        let granted = trace.filter(|trace| trace.is_booked).and_then(|trace| trace.granted);
        let item = granted.and_then(|event| self.item_from_grant(event));
        item.map_or(Fate::Unknown, |item| Fate::Booked(Box::new(item)))
    }

    /// Returns the record that a lost booking has ended; `None` if it was only ever a hold.
    pub fn ended_item(&self, commitment: CommitmentId) -> Option<RecoveryItem> {
        let subject = RecoverySubject::AboutBooking { commitment };
        let until = match self.traces.get(&commitment).and_then(|trace| trace.ended) {
            Some((Ending::Released | Ending::Expired, _)) => return None,
            Some((_, Moment::ZERO)) => self.moment.plus_seconds(RECOVERY_ITEM_SECONDS),
            Some((_, start)) => start,
            None => self.state.worklist.get(subject)?.until,
        };
        Some(RecoveryItem::closed(subject, until))
    }

    fn item_from_grant(&self, event: &Event) -> Option<RecoveryItem> {
        let EventKind::Granted {
            commitment,
            place,
            service,
            start,
            group,
            person,
            basis,
            transferred_from,
            reason,
            visit,
            ..
        } = &event.kind
        else {
            return None;
        };

        let extras = CommitmentExtras {
            basis: *basis,
            overcapacity: reason.clone(),
            transferred_from: *transferred_from,
            visit: visit.clone(),
            ..CommitmentExtras::default()
        };
        let booking = Commitment {
            place: *place,
            number: 0,
            status: Status::Booked,
            group: *group,
            overdue: false,
            fencing: event.revision,
            deadline: Moment::MAX,
            granted: event.moment.min(self.moment),
            arrival_seconds: 0,
            person: *person,
            author: event.author,
            extras: Some(PackedExtras::new(extras)),
        };

        let start = matches!(place, Place::Slot(_)).then_some(*start);
        let item = self.state.booking_item(*commitment, *service, start, self.moment);
        Some(RecoveryItem {
            facility: item.facility.or(self.clues_of(event.facility)),
            person: *person,
            booking: Some(Arc::new(booking)),
            ..item
        })
    }

    fn clues_of(&self, facility: Option<FacilityId>) -> Option<Clues> {
        Some(self.state.facilities.get(facility?.0.into())?.clues)
    }

    /// Returns why a referral that the newest state does not have open was closed, if it was.
    pub fn closing_reason(&self, id: ReferralId) -> Option<CloseReason> {
        self.closed.get(&id).copied()
    }

    /// Whether the journal says that a referral's search ended with a place.
    pub fn was_placed(&self, id: ReferralId) -> bool {
        self.placed.contains(&id)
    }

    /// Returns an item for each referral that was open at the end.
    pub fn referral_items(&self) -> Vec<RecoveryItem> {
        let until = self.moment.plus_seconds(RECOVERY_ITEM_SECONDS);
        let item = |referral, facility, person| RecoveryItem {
            facility: self.clues_of(facility),
            person,
            ..RecoveryItem::closed(RecoverySubject::AboutReferral { referral }, until)
        };

        let mut items = Vec::new();
        for (id, event) in &self.requested {
            if let EventKind::Referral {
                person,
                event: ReferralEvent::Requested { origin, .. },
                ..
            } = &event.kind
                && !self.closed.contains_key(id)
            {
                items.push(item(*id, *origin, *person));
            }
        }
        for (number, referral) in self.state.referrals.records.iter_from(0) {
            if !matches!(referral.stage, Stage::Closed(_)) {
                items.push(item(ReferralId(number), referral.managing_facility(), referral.person));
            }
        }
        // An earlier restore's items come last, so that a dismissal stands.
        let earlier = self.state.worklist.listed().cloned();
        items.extend(
            earlier.filter(|item| matches!(item.subject, RecoverySubject::AboutReferral { .. })),
        );
        items
    }

    /// Copies a patient's registration and details into the restored state, if it lacks them.
    /// Returns their ID there; `None` if neither state knows them.
    pub fn recover_person(&self, state: &mut State, id: Option<PersonId>) -> Option<PersonId> {
        let id = id?;
        let newest = self.state.people.person(id);
        let is_known = state.people.record(id).is_some();

        let id = match newest {
            _ if is_known => id,
            Ok((current, person)) => {
                if state.people.record(current).is_none() {
                    insert_copy(state, current, person);
                }
                current
            }
            Err(Rejection::PersonErased) => {
                state.people.insert(id, Person::new(PersonStatus::Erased));
                id
            }
            // Without a policy, a booking may name a person who is not registered.
            Err(_) => return state.legal_bases.policy().is_none().then_some(id),
        };
        self.recover_details(state, id);
        Some(id)
    }

    fn recover_details(&self, state: &mut State, id: PersonId) {
        let is_current = state.people.person(id).is_ok_and(|(current, _)| current == id);
        if !is_current || state.details.get(id).is_some() || state.details_retention().is_err() {
            return;
        }
        let Some(mut details) = self.state.details.read(id) else { return };

        let facilities: Vec<_> = details.registrations().iter().map(|it| it.facility).collect();
        for facility in facilities {
            let restored = state.facilities.get(facility.0.into()).map(|it| it.clues);
            if restored != self.clues_of(Some(facility)) {
                details.unregister(facility);
            }
        }
        details.last_used = details.last_used.min(self.moment);
        state.details.put(id, details);
    }

    /// Copies the consent that a lost booking depends on, if the patient gave it after the restore
    /// point and has not withdrawn it. A representative's consent needs its representation, which
    /// may be lost too, so it is not copied.
    pub fn recover_consent(&self, state: &mut State, booking: &Commitment) {
        let Some(basis) = booking.basis().filter(|it| it.kind == BasisKind::Consent) else {
            return;
        };
        let number = basis.reference;
        let Some(consent) = self.state.legal_bases.consents.get(number) else { return };
        let is_valid = consent.revoked == Moment::ZERO
            && consent.proxy.is_none()
            && !consent.has_open_dispute()
            && state.people.person(consent.person).is_ok_and(|(id, _)| id == consent.person);

        let bases = &mut state.legal_bases;
        if is_valid && bases.consents.get(number).is_none() {
            bases.consents.insert(number, consent.clone());
            bases.by_person.insert(consent.person, BasisRecord::Consent(ConsentId(number)));
        }
    }
}

/// Registers a person without their relations to other records, which may be lost.
fn insert_copy(state: &mut State, id: PersonId, newest: &Person) {
    let mut person = Person { credential: newest.credential, ..Person::new(newest.status) };
    for link in newest.links().filter(|link| state.people.find(link).is_none()) {
        person.add_link(*link);
    }
    newest.affiliations().for_each(|affiliation| person.put_affiliation(*affiliation));
    if let Some(extras) = newest.extras.as_deref() {
        person.extras_mut().died = extras.died;
        person.extras_mut().links_revoked = extras.links_revoked;
    }
    state.people.insert(id, person);

    // Every earlier card was replaced, and none of them outlasts the current one.
    let Some(card) = newest.credential else { return };
    let valid = u16::from(card.status == CredentialStatus::Active);
    for generation in 1..=card.generation.saturating_sub(valid) {
        state.people.add_revocation(id, generation, card.until);
    }
}
