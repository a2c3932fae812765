//! Looking up the commitment that a command refers to, and checking the caller's access to it.

use crate::limits::ARRIVAL_EARLY_SECONDS_MAX;
use crate::model::{
    Author, Commitment, CommitmentId, Ending, Feature, Moment, Place, Referral, Revision, Role,
    Status,
};
use crate::refusal::Refusal;
use crate::state::{State, Step};

impl State {
    /// Returns a live or recently ended commitment.
    pub fn known(&self, id: CommitmentId) -> Result<&Commitment, Refusal> {
        match self.commitments.get(id.0) {
            Some(commitment) => Ok(commitment),
            // The ID is in the range lost in a restoration.
            None if self.restorations.iter().any(|r| (r.commitment..r.first).contains(&id.0)) => {
                Err(Refusal::UnknownCommitment)
            }
            None if id.0 < self.next_commitment => Err(Refusal::Forgotten),
            None => Err(Refusal::UnknownCommitment),
        }
    }
}

impl Step<'_> {
    /// Returns the caller's active hold, after the checks shared by confirm, release and extend.
    /// Rejections, in order: [`Refusal::UnknownCommitment`], [`Refusal::Forgotten`],
    /// [`Refusal::NotYours`], [`Refusal::FencingMismatch`], [`Refusal::Expired`],
    /// [`Refusal::AlreadyReleased`], [`Refusal::AlreadyCancelled`], [`Refusal::AlreadyEnded`],
    /// [`Refusal::AlreadyArrived`], [`Refusal::AlreadyBooked`], [`Refusal::OfReferral`],
    /// [`Refusal::Internal`].
    pub fn hold(&self, id: CommitmentId, fencing: Revision) -> Result<Commitment, Refusal> {
        let commitment = self.owned(id)?;
        if commitment.fencing != fencing {
            return Err(Refusal::FencingMismatch { fencing: commitment.fencing });
        }
        match commitment.status {
            // The hold is expired even if its timer has not been processed yet.
            Status::Held if commitment.deadline <= self.moment => Err(Refusal::Expired),
            Status::Held if let Some(referral) = commitment.referral() => {
                Err(Refusal::OfReferral { referral })
            }
            Status::Held if !self.held_together(id, commitment) => Err(Refusal::Internal),
            Status::Held => Ok(commitment.clone()),
            Status::Booked => Err(Refusal::AlreadyBooked),
            Status::Arrived => Err(Refusal::AlreadyArrived),
            Status::Ended(ending) => Err(over(ending)),
        }
    }

    /// Whether all members of a hold's group are held with the same deadline. Checking before any
    /// write turns an inconsistency into a rejection instead of a panic.
    fn held_together(&self, id: CommitmentId, hold: &Commitment) -> bool {
        hold.joined(id).all(|one| {
            let other = self.state.commitments.get(one.0);
            other.is_some_and(|c| c.status == Status::Held && c.deadline == hold.deadline)
        })
    }

    /// Returns a live booking, after the checks shared by all operations on bookings. Rejections,
    /// in order: [`Refusal::UnknownCommitment`], [`Refusal::Forgotten`], [`Refusal::NotYours`],
    /// [`Refusal::Expired`], [`Refusal::AlreadyReleased`], [`Refusal::AlreadyCancelled`],
    /// [`Refusal::AlreadyEnded`], [`Refusal::NotBooked`].
    pub fn booking(&self, id: CommitmentId) -> Result<Commitment, Refusal> {
        let commitment = self.owned(id)?;
        match commitment.status {
            Status::Held if commitment.deadline <= self.moment => Err(Refusal::Expired),
            Status::Held => Err(Refusal::NotBooked),
            Status::Booked | Status::Arrived => Ok(commitment.clone()),
            Status::Ended(ending) => Err(over(ending)),
        }
    }

    /// Returns the place of a retained booking that already has this ending, so that a retry after
    /// a lost response succeeds.
    pub fn ended_so(&self, id: CommitmentId, ending: Ending) -> Option<Place> {
        let known = self.owned(id).ok()?;
        (known.status == Status::Ended(ending)).then_some(known.place)
    }

    /// Returns a commitment if the caller may act on it: its author, the patient, the facility or
    /// an operator.
    pub fn owned(&self, id: CommitmentId) -> Result<&Commitment, Refusal> {
        let commitment = self.state.known(id)?;
        self.judge_named(commitment.person)?;
        let Some(theirs) = commitment.author else { return Ok(commitment) };
        // Any desk may manage a citizen's self-referral.
        let cared_for = commitment.referral().is_some() && sees_to(theirs, self.author);
        let may = may_act(theirs, self.author) && !self.is_elsewhere(id, theirs);
        if may
            || cared_for
            || self.is_their_own(commitment.person)
            || self.is_at_own_desk(commitment.person)
        {
            return Ok(commitment);
        }
        Err(Refusal::NotYours)
    }

    /// Whether the caller is a facility user of a different facility than the commitment's.
    fn is_elsewhere(&self, id: CommitmentId, theirs: Author) -> bool {
        let other =
            |mine: Author| mine.role == Role::Facility && mine.principal != theirs.principal;
        let office = self.presence.facility.0.filter(|_| self.author.is_some_and(other));
        office.is_some_and(|office| self.facility_of(id) != Some(office))
    }

    /// Whether the caller may manage this referral.
    pub fn may_lead(&self, referral: &Referral, mine: Author) -> bool {
        let is_colleague = self.state.level.supports(Feature::SharedReferrals)
            && mine.role == Role::Desk
            && referral.origin.is_some_and(|origin| self.presence.facility.0 == Some(origin));
        may_act(referral.author, Some(mine))
            || is_colleague
            || sees_to(referral.author, Some(mine))
            || self.is_their_own(referral.person)
    }

    /// Returns the author of a replacement commitment, normally the caller. The original author is
    /// kept when a desk acts for a citizen, or a citizen moves their own booking.
    pub fn heir(&self, former: &Commitment) -> Option<Author> {
        let own = self.is_their_own(former.person);
        let cared_for = former.author.filter(|theirs| own || sees_to(*theirs, self.author));
        cared_for.or(self.author).or(former.author)
    }

    /// Returns a slot's start time, or `None` for a bed.
    pub fn slot_start(&self, place: Place) -> Option<Moment> {
        matches!(place, Place::Slot(_)).then(|| self.state.start_of(place))
    }

    /// Rejects an arrival or outcome for a slot that is too far ahead. Otherwise a mistyped ID
    /// could end an appointment months away and free its place.
    pub fn may_have_come(&self, place: Place) -> Result<(), Refusal> {
        let judged = self.state.level.supports(Feature::PlaceProtection);
        let latest = self.moment.plus_seconds(ARRIVAL_EARLY_SECONDS_MAX);
        match self.slot_start(place).filter(|starts| judged && *starts > latest) {
            Some(starts) => Err(Refusal::TooEarly { starts }),
            None => Ok(()),
        }
    }
}

/// Whether the caller may act on another author's commitment.
fn may_act(theirs: Author, mine: Option<Author>) -> bool {
    mine.is_some_and(|mine| {
        mine.principal == theirs.principal || matches!(mine.role, Role::Facility | Role::Operator)
    })
}

/// Whether the caller is a desk and the author is a citizen, whose self-referral has no facility to
/// manage it.
fn sees_to(theirs: Author, mine: Option<Author>) -> bool {
    theirs.role == Role::Citizen && mine.is_some_and(|mine| mine.role == Role::Desk)
}

/// Returns the rejection for acting on a commitment with this ending.
pub(crate) const fn over(ending: Ending) -> Refusal {
    match ending {
        Ending::Expired => Refusal::Expired,
        Ending::Released => Refusal::AlreadyReleased,
        Ending::Cancelled => Refusal::AlreadyCancelled,
        Ending::Fulfilled
        | Ending::NoShow
        | Ending::Transferred
        | Ending::Unreported
        | Ending::Withdrawn => Refusal::AlreadyEnded,
    }
}
