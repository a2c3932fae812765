//! Holds and bookings: granting, confirming, releasing, extending and transferring.

pub(crate) mod commitments;
pub(crate) mod corrections;
pub(crate) mod elsewhere;
pub(crate) mod exchanges;
pub(crate) mod holding;
pub(crate) mod needs;
pub(crate) mod series;
pub(crate) mod sides;

use super::consent::law::Wish;
use super::{Commitment, Mistake, Model};
use ledger::limits::{
    ARRIVAL_SECONDS_MAX, CANDIDATES_MAX, COMMITMENTS_MAX, HOLD_SECONDS_MAX, HOLD_SECONDS_MIN,
    LEGS_MAX,
};
use ledger::model::{
    Author, Basis, BasisKind, Booker, CommitmentId, Deed, Ending, Joint, Moment, PersonId, Place,
    Rare, ReferralId, Role, Status, Triage,
};
use ledger::operations::{Confirm, Extend, Hold, Release, Terms, Transfer};
use ledger::{Bound, Done, Granted, Refusal};

impl Model {
    pub(super) fn hold(&mut self, act: &Hold) -> Result<Done, Refusal> {
        let granted = self.grant_places(act, None)?;
        for leg in (0..act.legs.len() as u64).filter(|_| act.terms == Terms::Book) {
            self.booked_directly(CommitmentId(granted.first.0 + leg));
        }
        Ok(Done::Granted(granted))
    }

    /// Grants the places of a hold, optionally on behalf of a referral.
    pub(super) fn grant_places(
        &mut self,
        act: &Hold,
        referral: Option<ReferralId>,
    ) -> Result<Granted, Refusal> {
        self.grant_as(referral.map_or_else(|| self.booker(), |_| Booker::default()), act, referral)
    }

    pub(super) fn grant_as(
        &mut self,
        booker: Booker,
        act: &Hold,
        referral: Option<ReferralId>,
    ) -> Result<Granted, Refusal> {
        if let Some(bound) = exceeded(act) {
            return Err(Refusal::OutOfBounds { bound });
        }
        let beyond = act.overcapacity.is_some();
        let reasoned = act.overcapacity.as_ref().is_none_or(|why| !why.is_empty());
        if beyond && (self.author.is_none() || !reasoned) {
            return Err(Refusal::ReasonMissing);
        }
        if (self.commitments.len() + act.legs.len()) as u64 > COMMITMENTS_MAX {
            return Err(Refusal::TooManyCommitments);
        }
        let patient = self.patient(act.person)?;
        self.is_alive(act.person)?;
        let wanted = act.another.0 == Some(true) || act.triage == Some(Triage::Red);
        let minded = act.person.filter(|_| referral.is_none() && !wanted);
        let held = act.terms != Terms::Book && referral.is_none();
        let (mut choices, mut places, mut bases) = ([0; LEGS_MAX], Vec::new(), Vec::new());
        for (leg, choice) in act.legs.iter().zip(&mut choices) {
            let lawful = |place| match patient {
                Some(person) => self.lawful_at(person, &self.wished(act, place), place, &places),
                None => Ok(None),
            };
            let (at, basis) = self.first_lawful(&leg.candidates, |place| {
                self.room_for(booker, place, &places, beyond)?;
                if !beyond {
                    let triage = act.triage.filter(|_| self.author.is_some());
                    let whose = (referral, act.person);
                    self.spares_invited(place, &places, whose, (triage, self.moment))?;
                }
                let basis = lawful(place)?;
                if let Some(person) = act.person.filter(|_| held) {
                    self.holds_no_other(person, place, &places)?;
                }
                self.comes_once(act.person, place, &places)?;
                if let Some(person) = minded {
                    self.clashes_with_nothing(person, place, &places)?;
                    self.comes_at_most_twice(person, place)?;
                }
                Ok(basis)
            })?;
            *choice = at;
            places.push(leg.candidates[usize::from(at)]);
            bases.push(basis);
        }
        // The author who declared the emergency must justify it.
        let declared = referral.map(|id| &self.referrals[&id]);
        let declarer = declared.and_then(|one| one.triaged_by.0).or(self.author);
        let answer_by = self.see_to(act, (patient, declarer), &places, &mut bases)?;

        let (first, fencing) = (CommitmentId(self.next_commitment), self.revision);
        let legs = places.len() as u8;
        for ((index, place), basis) in (0..).zip(places).zip(bases) {
            let mut commitment =
                self.granted(act, place, Joint { index, count: legs }, answer_by.is_some());
            commitment.person = patient.or(act.person);
            (commitment.rare.basis, commitment.rare.referral) = (basis, referral);
            commitment.deadline = commitment.deadline.min(answer_by.unwrap_or(Moment::MAX));
            self.take(commitment);
        }
        Ok(Granted { first, fencing, legs, choices })
    }

    /// Builds the access request of a hold for one place.
    fn wished(&self, act: &Hold, place: Place) -> Wish {
        let deed = if act.terms == Terms::Book { Deed::Book } else { Deed::Hold };
        // An anonymous caller cannot declare an emergency.
        let triage = act.triage.filter(|_| self.author.is_some());
        Wish { triage, asks: act.asks, ..self.wish(place, deed, act.arrival_seconds) }
    }

    /// Handles the consequences of the legal bases found: limits, consent requests and
    /// justifications. Returns the deadline of a new consent request, if any.
    fn see_to(
        &mut self,
        act: &Hold,
        (patient, declarer): (Option<PersonId>, Option<Author>),
        places: &[Place],
        bases: &mut [Option<Basis>],
    ) -> Result<Option<Moment>, Refusal> {
        let Some(person) = patient else { return Ok(None) };
        // An anonymous caller cannot book across institutions.
        if self.author.is_none() && bases.iter().any(Option::is_some) {
            return Err(Refusal::RoleMissing);
        }
        for basis in bases.iter().flatten() {
            self.room_on(basis, places.len())?;
        }
        let found = |basis: &Option<Basis>, kind| basis.is_some_and(|basis| basis.kind == kind);
        let wishes: Vec<_> = places
            .iter()
            .zip(&*bases)
            .filter(|(_, basis)| found(basis, BasisKind::ConsentRequest))
            .map(|(place, _)| self.wish(*place, Deed::Hold, act.arrival_seconds))
            .collect();
        let mut answer_by = None;
        if !wishes.is_empty() {
            let (request, deadline) = self.ask_person(person, &wishes)?;
            answer_by = Some(deadline);
            refer(bases, BasisKind::ConsentRequest, request.0);
        }
        let emergency = bases.iter().any(|basis| found(basis, BasisKind::Emergency));
        if let Some(declarer) = declarer.filter(|_| emergency) {
            let owed = self.owe(person, CommitmentId(self.next_commitment), declarer);
            refer(bases, BasisKind::Emergency, owed.0);
        }
        Ok(answer_by)
    }

    fn granted(&self, act: &Hold, place: Place, joint: Joint, asked: bool) -> Commitment {
        let (status, deadline) = match act.terms {
            // A hold that awaits consent and has no explicit duration gets the maximum.
            Terms::Hold { seconds: 0 } if asked => {
                (Status::Held, self.moment.plus_seconds(HOLD_SECONDS_MAX.into()))
            }
            Terms::Hold { seconds: 0 } => (Status::Held, self.moment.plus_seconds(300)),
            Terms::Hold { seconds } => (Status::Held, self.moment.plus_seconds(u64::from(seconds))),
            Terms::Book => (Status::Booked, self.booking_deadline(place, act.arrival_seconds)),
        };
        let overcapacity = act.overcapacity.clone().or_else(|| self.overbooked(place));
        Commitment {
            place,
            number: 0,
            status,
            joint,
            overdue: false,
            fencing: self.revision,
            deadline,
            granted: self.moment,
            arrival_seconds: act.arrival_seconds,
            person: act.person,
            author: self.author,
            rare: Rare { overcapacity, ..Rare::default() },
        }
    }

    pub(super) fn confirm(&mut self, act: &Confirm) -> Result<Done, Refusal> {
        let hold = self.held(act.commitment, act.fencing)?;
        let together = hold.together(act.commitment);
        let bases = self.all_go_on(&together, Deed::Book)?;
        for (one, basis) in together.iter().copied().zip(bases) {
            self.rest(one, basis);
            let held = &self.commitments[&one];
            let deadline = self.booking_deadline(held.place, held.arrival_seconds);
            self.change(one, |held| {
                held.status = Status::Booked;
                held.deadline = deadline;
            });
        }
        self.confirmed(act.commitment);
        let others = together.into_iter().filter(|one| *one != act.commitment);
        others.for_each(|one| self.booked_directly(one));
        Ok(Done::Plain)
    }

    fn all_go_on(&self, all: &[CommitmentId], deed: Deed) -> Result<Vec<Option<Basis>>, Refusal> {
        all.iter().map(|one| self.goes_on(*one, deed)).collect()
    }

    pub(super) fn release(&mut self, act: &Release) -> Result<Done, Refusal> {
        let hold = self.held(act.commitment, act.fencing)?;
        for one in hold.together(act.commitment) {
            self.end(one, Ending::Released);
        }
        self.offer_freed(hold.place);
        Ok(Done::Plain)
    }

    pub(super) fn extend(&mut self, act: &Extend) -> Result<Done, Refusal> {
        if !(HOLD_SECONDS_MIN..=HOLD_SECONDS_MAX).contains(&act.seconds) {
            return Err(Refusal::OutOfBounds { bound: Bound::HoldSeconds });
        }
        let hold = self.held(act.commitment, act.fencing)?;
        let deadline = self.moment.plus_seconds(u64::from(act.seconds));
        if deadline > hold.granted.plus_seconds(u64::from(HOLD_SECONDS_MAX)) {
            return Err(Refusal::OutOfBounds { bound: Bound::HoldSeconds });
        }
        let stays = self.errs(Mistake::FencingStays);
        let fencing = if stays { hold.fencing } else { self.revision };
        let together = hold.together(act.commitment);
        let bases = self.all_go_on(&together, Deed::Hold)?;
        for (one, basis) in together.iter().zip(bases) {
            self.rest(*one, basis);
            self.change(*one, |held| {
                held.deadline = deadline;
                held.fencing = fencing;
            });
        }
        let legs = hold.joint.count;
        Ok(Done::Granted(Granted { first: together[0], fencing, legs, choices: [0; LEGS_MAX] }))
    }

    /// Returns the author of a transferred booking. A desk does not become the owner of what it
    /// moves for a citizen.
    pub(super) fn heir(&self, booking: &Commitment) -> Option<Author> {
        match (booking.author, self.author) {
            (Some(theirs), _) if self.is_own(booking.person) => Some(theirs),
            (Some(theirs), Some(mine))
                if theirs.role == Role::Citizen && mine.role == Role::Desk =>
            {
                Some(theirs)
            }
            (theirs, mine) => mine.or(theirs),
        }
    }

    /// Returns the booking to transfer, if the transfer is allowed.
    fn moving(&self, act: &Transfer) -> Result<Commitment, Refusal> {
        let bound = if !(1..=CANDIDATES_MAX).contains(&act.candidates.len()) {
            Some(Bound::Candidates)
        } else {
            (act.arrival_seconds > ARRIVAL_SECONDS_MAX).then_some(Bound::ArrivalSeconds)
        };
        if let Some(bound) = bound {
            return Err(Refusal::OutOfBounds { bound });
        }
        let booking = self.booked(act.commitment)?;
        let mut together = booking.together(act.commitment);
        together.retain(|one| self.commitments.get(one).is_some_and(|c| c.status.is_live()));
        let arrived = |one: &CommitmentId| self.commitments[one].status == Status::Arrived;
        if together.len() > 1 && !together.iter().any(arrived) {
            return Err(Refusal::GrantedTogether);
        }
        Ok(booking)
    }

    pub(super) fn transfer(&mut self, act: &Transfer) -> Result<Done, Refusal> {
        let booking = match self.moving(act) {
            Err(Refusal::GrantedTogether) if self.level.0 >= 7 => return self.move_together(act),
            moving => moving?,
        };
        let granted = self.move_alone(act, &booking, self.booker())?;
        if booking.rare.series.0.is_none() {
            self.booked_directly(granted.first);
        }
        self.offer_freed(booking.place);
        Ok(Done::Granted(granted))
    }

    pub(super) fn move_alone(
        &mut self,
        act: &Transfer,
        booking: &Commitment,
        booker: Booker,
    ) -> Result<Granted, Refusal> {
        let patient = self.patient(booking.person)?;
        self.is_alive(booking.person)?;
        // An emergency basis carries over, and a staff statement still covers its booking.
        let carries =
            |basis: &Basis| [BasisKind::Emergency, BasisKind::Consent].contains(&basis.kind);
        let current = booking.rare.basis.filter(carries);
        let current = current.filter(|_| booking.rare.undecided.is_none());
        let lawful = |place| match patient {
            Some(person) => {
                let wish = Wish { current, ..self.wish(place, Deed::Book, act.arrival_seconds) };
                self.lawful_at(person, &wish, place, &[])
            }
            None => Ok(None),
        };
        let (choice, basis) = if self.errs(Mistake::TransferFreesFirst) {
            let mut without = self.clone();
            without.end(act.commitment, Ending::Transferred);
            without.first_lawful(&act.candidates, |place| {
                without.room_for(booker, place, &[], false)?;
                lawful(place)
            })?
        } else {
            self.first_lawful(&act.candidates, |place| {
                self.room_for_move(booker, place, act.commitment)?;
                let emergency = current.filter(|basis| basis.kind == BasisKind::Emergency);
                let triage = emergency.map(|_| Triage::Red);
                let whose = (None, booking.person);
                self.spares_invited(place, &[], whose, (triage, booking.granted))?;
                let basis = lawful(place)?;
                self.comes_once(booking.person, place, &[])?;
                Ok(basis)
            })?
        };
        if self.author.is_none() && basis.is_some() {
            return Err(Refusal::RoleMissing);
        }

        self.room_beside(booking.rare.basis, basis)?;

        let place = act.candidates[usize::from(choice)];
        let (overcapacity, transferred_from) = (self.overbooked(place), Some(act.commitment));
        let first = self.take(Commitment {
            place,
            number: 0,
            status: Status::Booked,
            joint: Joint { index: 0, count: 1 },
            overdue: false,
            fencing: self.revision,
            deadline: self.booking_deadline(place, act.arrival_seconds),
            granted: self.moment,
            arrival_seconds: act.arrival_seconds,
            person: patient.or(booking.person),
            author: self.heir(booking),
            rare: Rare { basis, overcapacity, transferred_from, ..Rare::default() },
        });
        self.moved(act.commitment, first);
        self.end(act.commitment, Ending::Transferred);
        self.link(act.commitment, first);
        if booking.status == Status::Arrived {
            self.has_a_bed(first);
        }
        let choices = std::array::from_fn(|leg| if leg == 0 { choice } else { 0 });
        Ok(Granted { first, fencing: self.revision, legs: 1, choices })
    }
}

/// Sets the reference of all bases of one kind.
fn refer(bases: &mut [Option<Basis>], kind: BasisKind, reference: u64) {
    bases.iter_mut().flatten().filter(|basis| basis.kind == kind).for_each(|basis| {
        basis.reference = reference;
    });
}

fn exceeded(act: &Hold) -> Option<Bound> {
    let kept = match act.terms {
        Terms::Hold { seconds: 0 } | Terms::Book => true,
        Terms::Hold { seconds } => (HOLD_SECONDS_MIN..=HOLD_SECONDS_MAX).contains(&seconds),
    };
    if act.legs.is_empty() || act.legs.len() > LEGS_MAX {
        Some(Bound::Legs)
    } else if act.legs.iter().any(|leg| !(1..=CANDIDATES_MAX).contains(&leg.candidates.len())) {
        Some(Bound::Candidates)
    } else if !kept {
        Some(Bound::HoldSeconds)
    } else if act.arrival_seconds > ARRIVAL_SECONDS_MAX {
        Some(Bound::ArrivalSeconds)
    } else {
        None
    }
}
