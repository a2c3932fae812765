//! Hold or book places atomically: the first available candidate of each item.

use crate::bound::Bound;
use crate::limits::REASON_BYTES_MAX;
use crate::limits::{
    ARRIVAL_SECONDS_MAX, CANDIDATES_MAX, COMMITMENTS_MAX, HOLD_SECONDS_DEFAULT, HOLD_SECONDS_MAX,
    HOLD_SECONDS_MIN, LEGS_MAX,
};
use crate::model::{
    Added, Author, Basis, BasisKind, Booker, Commitment, CommitmentId, Deed, Feature, Joint,
    Moment, PersonId, Place, Rare, Referral, ReferralId, Status, Text, Triage, Turn,
};
use crate::outcome::{Done, Granted};
use crate::refusal::Refusal;
use crate::state::{Booked, Comer, Kept, Patient, State, Step, Wish};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// Atomically takes one place per item, choosing the first candidate that has free capacity now. A
/// stale view can therefore cause a worse choice, but never overbooking. Capacity stays reserved
/// for higher-priority invitations until their ward answers.
///
/// A person can have one hold per service class at a time, and it can contain only one bed of that
/// class, so that undecided patients do not block others. Several slots may be held together (a
/// teleconsultation's two units, a course of visits). A hold never blocks a direct booking.
///
/// A person cannot have two places in one slot. A second bed of the same kind, an overlapping
/// visit, or a visit beyond the [daily limit](crate::limits::DAILY_VISITS_MAX) must be requested
/// explicitly.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Hold {
    /// The places to take together. A teleconsultation has two: the consulting and the consulted
    /// unit.
    pub legs: Vec<Leg>,
    /// Whether to hold the places, and for how long, or book them directly.
    pub terms: Terms,
    /// How long a booked bed waits for its patient, in seconds; 0 for the default.
    pub arrival_seconds: u32,
    /// The patient, if known.
    pub person: Option<PersonId>,
    /// The triage level, which may make it an emergency.
    pub triage: Option<Triage>,
    /// Whether to request the patient's consent, and hold the place meanwhile, if there is no other
    /// legal basis.
    pub asks: bool,
    /// Whether to allow a conflict with the patient's existing bookings.
    pub another: Added<bool>,
    /// The reason for allowing the grant over capacity.
    pub overcapacity: Option<Text<REASON_BYTES_MAX>>,
}

/// One requested place, given as a list of alternatives.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Leg {
    /// The candidate places, best first.
    pub candidates: Vec<Place>,
}

/// Whether places are held or booked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub enum Terms {
    /// A hold, for this many seconds.
    Hold {
        /// Seconds from the log's current time. 0 means until the consent request expires or,
        /// without one, the default duration.
        seconds: u32,
    },
    /// A direct booking.
    Book,
}

/// Returns the deadline of a hold granted now. It is never after `asked`, the deadline of a pending
/// consent request.
fn held_until(now: Moment, seconds: u32, asked: Option<Moment>) -> Moment {
    let seconds = match (seconds, asked) {
        (0, Some(_)) => HOLD_SECONDS_MAX,
        (0, None) => HOLD_SECONDS_DEFAULT,
        (seconds, _) => seconds,
    };
    now.plus_seconds(u64::from(seconds)).min(asked.unwrap_or(Moment::MAX))
}

impl Hold {
    /// Creates a request for the first available candidate, with all options at their defaults.
    #[must_use]
    pub fn plain(candidates: Vec<Place>, terms: Terms, person: Option<PersonId>) -> Self {
        Self {
            legs: alloc::vec![Leg { candidates }],
            terms,
            arrival_seconds: 0,
            person,
            triage: None,
            asks: false,
            another: Added(None),
            overcapacity: None,
        }
    }

    /// Rejections, in order: [`Refusal::OutOfBounds`], [`Refusal::ReasonMissing`],
    /// [`Refusal::TooManyCommitments`], [`Refusal::PersonMissing`], [`Refusal::UnknownPerson`],
    /// [`Refusal::PersonErased`], [`Refusal::PersonDied`].
    ///
    /// If every candidate of an item fails, the most actionable of their rejections is returned: a
    /// legal denial at a place with capacity; else [`Refusal::HoldsAnother`],
    /// [`Refusal::SlotTwice`], [`Refusal::HasAnother`] or [`Refusal::TooManyVisits`]; else
    /// [`Refusal::Taken`], [`Refusal::Reserved`] or [`Refusal::PractitionerBusy`]; else
    /// [`Refusal::StaleFacility`], [`Refusal::Blocked`], or the first candidate's rejection.
    ///
    /// Last come [`Refusal::RoleMissing`] for an anonymous cross-institution request, and
    /// [`Refusal::OutOfBounds`] for too many dependents of one basis.
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let granted = self.grant(step, None)?;
        if self.terms == Terms::Book {
            let legs = granted.first.0..granted.first.0 + u64::from(granted.legs);
            legs.for_each(|id| step.booked_directly(CommitmentId(id)));
        }
        Ok(Done::Granted(granted))
    }

    /// Grants the places and links them to `referral`, if any.
    pub(crate) fn grant(
        &self,
        step: &mut Step<'_>,
        referral: Option<ReferralId>,
    ) -> Result<Granted, Refusal> {
        let booker = if referral.is_some() { Booker::default() } else { step.booker() };
        self.grant_as(booker, step, referral)
    }

    /// Like `grant`, but uses the quotas of this booker.
    pub(crate) fn grant_as(
        &self,
        booker: Booker,
        step: &mut Step<'_>,
        referral: Option<ReferralId>,
    ) -> Result<Granted, Refusal> {
        self.judge_bounds()?;
        if self.overcapacity.as_ref().is_some_and(|why| why.is_empty() || step.author.is_none()) {
            return Err(Refusal::ReasonMissing);
        }
        let legs = self.legs.len() as u64;
        if step.state.commitments.len().saturating_add(legs) > COMMITMENTS_MAX {
            return Err(Refusal::TooManyCommitments);
        }
        let Chosen { person, choices, mut bases } = self.choose(booker, step, referral)?;

        let first = CommitmentId(step.state.next_commitment);
        let asked = match person {
            Some(person) => {
                let declared = referral.and_then(|id| step.state.referrals.open(id).ok());
                let declarer = declared.map(Referral::triaged_by).or(step.author);
                self.cross(step, first, person, declarer, &choices, &mut bases)?
            }
            None => None,
        };
        for (index, choice) in choices.iter().take(self.legs.len()).enumerate() {
            let place = self.legs[index].candidates[usize::from(*choice)];
            let mut commitment =
                self.commitment(step, person, place, index, bases[index], referral);
            if let Terms::Hold { seconds } = self.terms {
                commitment.deadline = held_until(step.moment, seconds, asked);
            }
            step.take(commitment, self.overcapacity.is_some());
        }
        let legs = self.legs.len() as u8;
        Ok(Granted { first, fencing: step.revision, legs, choices })
    }

    fn judge_bounds(&self) -> Result<(), Refusal> {
        let seconds = match self.terms {
            Terms::Hold { seconds: 0 } | Terms::Book => HOLD_SECONDS_MIN,
            Terms::Hold { seconds } => seconds,
        };
        let candidates = |leg: &Leg| (1..=CANDIDATES_MAX).contains(&leg.candidates.len());
        let bound = if !(1..=LEGS_MAX).contains(&self.legs.len()) {
            Bound::Legs
        } else if !self.legs.iter().all(candidates) {
            Bound::Candidates
        } else if !(HOLD_SECONDS_MIN..=HOLD_SECONDS_MAX).contains(&seconds) {
            Bound::HoldSeconds
        } else if self.arrival_seconds > ARRIVAL_SECONDS_MAX {
            Bound::ArrivalSeconds
        } else {
            return Ok(());
        };
        Err(Refusal::OutOfBounds { bound })
    }

    /// Chooses each item's first candidate that has a legal basis and has capacity after the
    /// earlier items.
    fn choose(
        &self,
        booker: Booker,
        step: &Step<'_>,
        referral: Option<ReferralId>,
    ) -> Result<Chosen, Refusal> {
        let (mut choices, mut bases) = ([0; LEGS_MAX], [None; LEGS_MAX]);
        let patient = step.state.patient(self.person, step.moment)?;
        step.state.living(self.person)?;
        let deed = match self.terms {
            Terms::Hold { .. } => Deed::Hold,
            Terms::Book => Deed::Book,
        };
        // Only an identified caller can declare an emergency.
        let triage = self.triage.filter(|_| step.author.is_some());
        let turn = Turn::of(triage.unwrap_or(Triage::Blue), step.moment);
        let comer = step.comer(referral, self.person, turn);
        // Referrals have their own rule against duplicate places, and must not be blocked by a
        // desk's hold.
        let only = referral.is_none() && matches!(self.terms, Terms::Hold { .. });
        let holder = self.person.filter(|_| only);
        let mut kept = holder.map_or_else(Vec::new, |one| step.state.kept_for(one, step.moment));
        // Referrals also skip the conflict check, since an admitted patient may be referred
        // elsewhere. So does red triage.
        let wanted = self.another.0 == Some(true) || self.triage == Some(Triage::Red);
        let minded = self.person.filter(|_| referral.is_none() && !wanted);
        let mut booked = minded.map_or_else(Vec::new, |one| step.state.booked_for(one));
        let minds = minded.is_some() && step.state.level.supports(Feature::PatientConflicts);
        for (index, leg) in self.legs.iter().enumerate() {
            let search = Search {
                state: step.state,
                now: step.moment,
                booker,
                beyond: self.overcapacity.is_some(),
                person: self.person,
                patient,
                comer,
                kept: &kept,
                booked: &booked,
                leaving: None,
                wish: |place| {
                    let wish = step.state.wish(place, deed, step.moment, self.arrival_seconds)?;
                    Ok(Wish { triage, asks: self.asks, ..wish })
                },
                taken: |place: &Place| {
                    let before = self.legs.iter().zip(choices).take(index);
                    before.filter(|(leg, at)| leg.candidates[usize::from(*at)] == *place).count()
                },
            };
            let (choice, basis) = search.first(&leg.candidates)?;
            (choices[index], bases[index]) = (choice, basis);
            if holder.is_some() && index + 1 < self.legs.len() {
                kept.extend(step.state.kept_bed(leg.candidates[usize::from(choice)]));
            }
            // Only beds conflict within a command. Simultaneous visits may belong together, as in a
            // teleconsultation.
            let taken = leg.candidates[usize::from(choice)];
            if minds && matches!(taken, Place::Bed(_)) {
                booked.push((taken, None));
            }
        }
        let person = patient.map_or(self.person, |patient| Some(patient.id));
        Ok(Chosen { person, choices, bases })
    }

    /// Handles the side effects of cross-institution care: one consent request for all items, and
    /// one justification for an emergency. Returns the consent request's deadline, if one was
    /// created.
    fn cross(
        &self,
        step: &mut Step<'_>,
        first: CommitmentId,
        person: PersonId,
        declarer: Option<Author>,
        choices: &[u8; LEGS_MAX],
        bases: &mut [Option<Basis>; LEGS_MAX],
    ) -> Result<Option<Moment>, Refusal> {
        // Cross-institution care needs an identified caller, so that the patient can see who
        // requested it.
        if bases.iter().any(Option::is_some) && step.author.is_none() {
            return Err(Refusal::RoleMissing);
        }
        for basis in bases.iter().flatten() {
            step.state.room_on(basis, self.legs.len())?;
        }
        let of = |bases: &[Option<Basis>; LEGS_MAX], kind: BasisKind| {
            bases.iter().flatten().any(|basis| basis.kind == kind)
        };
        let asked = if of(bases, BasisKind::ConsentRequest) {
            let wishes = self.asked_of(step, choices, bases);
            Some(step.ask_person(person, &wishes)?)
        } else {
            None
        };
        if let Some((request, _)) = asked {
            number(bases, BasisKind::ConsentRequest, request.0);
        }
        if of(bases, BasisKind::Emergency) {
            let owed = step.owe_justification(person, first, declarer.ok_or(Refusal::RoleMissing)?);
            number(bases, BasisKind::Emergency, owed.0);
        }
        Ok(asked.map(|(_, deadline)| deadline))
    }

    /// Returns the actions for which the patient's consent must be requested.
    fn asked_of(
        &self,
        step: &Step<'_>,
        choices: &[u8; LEGS_MAX],
        bases: &[Option<Basis>; LEGS_MAX],
    ) -> Vec<Wish> {
        let legs = self.legs.iter().zip(choices).zip(bases);
        let asked = legs.filter(|(_, basis)| {
            basis.is_some_and(|basis| basis.kind == BasisKind::ConsentRequest)
        });
        let places = asked.map(|((leg, choice), _)| leg.candidates[usize::from(*choice)]);
        let waits = self.arrival_seconds;
        let wish = |place| step.state.wish(place, Deed::Hold, step.moment, waits).ok();
        places.filter_map(wish).collect()
    }

    fn commitment(
        &self,
        step: &Step<'_>,
        person: Option<PersonId>,
        place: Place,
        index: usize,
        basis: Option<Basis>,
        referral: Option<ReferralId>,
    ) -> Commitment {
        let (status, deadline) = match self.terms {
            Terms::Hold { seconds } => (Status::Held, held_until(step.moment, seconds, None)),
            Terms::Book => {
                let deadline =
                    step.state.booking_deadline(place, step.moment, self.arrival_seconds);
                (Status::Booked, deadline)
            }
        };
        let overcapacity = self.overcapacity.clone().or_else(|| step.state.overbooked(place));
        let rare = Rare { basis, overcapacity, referral, ..Rare::default() };
        Commitment {
            place,
            number: 0,
            status,
            joint: Joint { index: index as u8, count: self.legs.len() as u8 },
            overdue: false,
            fencing: step.revision,
            deadline,
            granted: step.moment,
            arrival_seconds: self.arrival_seconds,
            person,
            author: step.author,
            rare: (rare != Rare::default()).then(|| Arc::new(rare)),
        }
    }
}

/// The selection for a hold: the patient's current ID, and each item's chosen candidate and legal
/// basis.
struct Chosen {
    person: Option<PersonId>,
    choices: [u8; LEGS_MAX],
    bases: [Option<Basis>; LEGS_MAX],
}

/// Sets the reference of all bases of this kind, once their record has an ID.
fn number(bases: &mut [Option<Basis>; LEGS_MAX], kind: BasisKind, reference: u64) {
    for basis in bases.iter_mut().flatten().filter(|basis| basis.kind == kind) {
        basis.reference = reference;
    }
}

/// A search for a place that has capacity and a legal basis.
pub(crate) struct Search<'a, W, T> {
    pub state: &'a State,
    pub now: Moment,
    pub booker: Booker,
    /// Whether to skip the capacity check.
    pub beyond: bool,
    pub person: Option<PersonId>,
    pub patient: Option<Patient<'a>>,
    /// The requester's queue priority, compared with pending invitations. `None` skips that check.
    pub comer: Option<Comer>,
    /// The service classes that the patient already holds.
    pub kept: &'a [Kept],
    /// The patient's bookings, which a new place must not conflict with.
    pub booked: &'a [Booked],
    /// The booking that moves: it does not make its own practitioner busy.
    pub leaving: Option<CommitmentId>,
    /// Builds the access request for a place.
    pub wish: W,
    /// Returns how much of a place the same command already takes.
    pub taken: T,
}

impl<W: Fn(Place) -> Result<Wish, Refusal>, T: Fn(&Place) -> usize> Search<'_, W, T> {
    /// Returns the index and legal basis of the first acceptable candidate.
    pub fn first(&self, candidates: &[Place]) -> Result<(u8, Option<Basis>), Refusal> {
        let mut why: Option<Refusal> = None;
        for (at, place) in candidates.iter().enumerate() {
            match self.judge(*place) {
                Ok(basis) => return Ok((at as u8, basis)),
                Err(refusal) => {
                    let graver = why.as_ref().is_none_or(|known| weight(&refusal) > weight(known));
                    if graver {
                        why = Some(refusal);
                    }
                }
            }
        }
        Err(why.unwrap_or(Refusal::Taken))
    }

    fn judge(&self, place: Place) -> Result<Option<Basis>, Refusal> {
        let basis = self.permit(place)?;
        // Check conflicts last, so that an unauthorised caller learns nothing about the patient's
        // holds.
        self.state.no_second(place, self.kept)?;
        self.state.no_second_visit(place, self.person, (self.taken)(&place) > 0, self.now)?;
        self.state.no_clash(place, self.booked)?;
        self.state.within_daily_limit(place, self.booked)?;
        Ok(basis)
    }

    fn permit(&self, place: Place) -> Result<Option<Basis>, Refusal> {
        let taken = (self.taken)(&place);
        match (self.state.room_for(self.booker, place, self.now, taken, self.beyond), place) {
            (Err(Refusal::PractitionerBusy), Place::Slot(slot))
                if self.leaving.is_some_and(|id| !self.state.is_busy_without(slot, &[id])) => {}
            (room, _) => room?,
        }
        if let Some(comer) = self.comer.as_ref().filter(|_| !self.beyond) {
            self.state.beyond_invited(place, self.now, taken, comer)?;
        }
        let Some(patient) = &self.patient else { return Ok(None) };
        let wish = (self.wish)(place)?;
        let basis = patient.permit(&wish)?;
        if basis.is_some_and(|basis| basis.kind != BasisKind::JudicialOrder)
            && !patient.in_danger(&wish)
        {
            self.state.beyond_reserve(place, taken)?;
        }
        Ok(basis)
    }
}

/// Ranks rejections by how actionable they are: consent can be requested, a hold can be released,
/// and a full place may be free soon.
const fn weight(refusal: &Refusal) -> u8 {
    match refusal {
        _ if refusal.denial().is_some() => 5,
        Refusal::HoldsAnother { .. }
        | Refusal::SlotTwice { .. }
        | Refusal::HasAnother { .. }
        | Refusal::TooManyVisits { .. } => 4,
        Refusal::Taken | Refusal::Reserved | Refusal::PractitionerBusy => 3,
        Refusal::StaleFacility => 2,
        Refusal::Blocked => 1,
        _ => 0,
    }
}
