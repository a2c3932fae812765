//! Finding the commitment a command speaks of, and whether it may.

use crate::limits::ARRIVAL_EARLY_SECONDS_MAX;
use crate::model::{
    Author, Commitment, CommitmentId, Ending, Feature, Moment, Place, Referral, Revision, Role,
    Status,
};
use crate::refusal::Refusal;
use crate::state::{State, Step};

impl State {
    /// A commitment that is remembered.
    pub fn known(&self, id: CommitmentId) -> Result<&Commitment, Refusal> {
        match self.commitments.get(id.0) {
            Some(commitment) => Ok(commitment),
            // It was granted by an incarnation that lost it, or by none.
            None if self.restorations.iter().any(|r| (r.commitment..r.first).contains(&id.0)) => {
                Err(Refusal::UnknownCommitment)
            }
            None if id.0 < self.next_commitment => Err(Refusal::Forgotten),
            None => Err(Refusal::UnknownCommitment),
        }
    }
}

impl Step<'_> {
    /// A hold that its holder still has: the checks that confirming, releasing and extending share.
    /// Refusals, in order: [`Refusal::UnknownCommitment`], [`Refusal::Forgotten`],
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
            // Time decides even before the expiry itself had its turn.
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

    /// Whether all that was granted with a hold is held as long as it is: checked before the first
    /// of them is written, so that a fault in one refuses the command instead of stopping the node.
    fn held_together(&self, id: CommitmentId, hold: &Commitment) -> bool {
        hold.joined(id).all(|one| {
            let other = self.state.commitments.get(one.0);
            other.is_some_and(|c| c.status == Status::Held && c.deadline == hold.deadline)
        })
    }

    /// A booking, whose patient may have arrived: the checks that all later steps share.
    /// Refusals, in order: [`Refusal::UnknownCommitment`], [`Refusal::Forgotten`],
    /// [`Refusal::NotYours`], [`Refusal::Expired`], [`Refusal::AlreadyReleased`],
    /// [`Refusal::AlreadyCancelled`], [`Refusal::AlreadyEnded`], [`Refusal::NotBooked`].
    pub fn booking(&self, id: CommitmentId) -> Result<Commitment, Refusal> {
        let commitment = self.owned(id)?;
        match commitment.status {
            Status::Held if commitment.deadline <= self.moment => Err(Refusal::Expired),
            Status::Held => Err(Refusal::NotBooked),
            Status::Booked | Status::Arrived => Ok(commitment.clone()),
            Status::Ended(ending) => Err(over(ending)),
        }
    }

    /// Where a booking took room that ended like this, as long as it is remembered: whoever was cut
    /// off before the answer came says it again, and that is no mistake.
    pub fn ended_so(&self, id: CommitmentId, ending: Ending) -> Option<Place> {
        let known = self.owned(id).ok()?;
        (known.status == Status::Ended(ending)).then_some(known.place)
    }

    /// What was granted to somebody is theirs, the facility's and the operators'.
    pub fn owned(&self, id: CommitmentId) -> Result<&Commitment, Refusal> {
        let commitment = self.state.known(id)?;
        self.judge_named(commitment.person)?;
        let Some(theirs) = commitment.author else { return Ok(commitment) };
        // What a citizen asked to be referred for is seen to by desks.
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

    /// Whether a facility that says which one it is asks about another one's patient.
    fn is_elsewhere(&self, id: CommitmentId, theirs: Author) -> bool {
        let other =
            |mine: Author| mine.role == Role::Facility && mine.principal != theirs.principal;
        let office = self.presence.facility.0.filter(|_| self.author.is_some_and(other));
        office.is_some_and(|office| self.facility_of(id) != Some(office))
    }

    /// Whether somebody may lead a referral on.
    pub fn may_lead(&self, referral: &Referral, mine: Author) -> bool {
        let is_colleague = self.state.level.supports(Feature::SharedReferrals)
            && mine.role == Role::Desk
            && referral.origin.is_some_and(|origin| self.presence.facility.0 == Some(origin));
        may_act(referral.author, Some(mine))
            || is_colleague
            || sees_to(referral.author, Some(mine))
            || self.is_their_own(referral.person)
    }

    /// Whose a place is that replaces another: whoever moves it answers for it, but what a desk
    /// sees to for a citizen stays the citizen's, and what a citizen moves stays with who arranged
    /// it.
    pub fn heir(&self, former: &Commitment) -> Option<Author> {
        let own = self.is_their_own(former.person);
        let cared_for = former.author.filter(|theirs| own || sees_to(*theirs, self.author));
        cared_for.or(self.author).or(former.author)
    }

    /// When a slot begins; a bed has no beginning.
    pub fn slot_start(&self, place: Place) -> Option<Moment> {
        matches!(place, Place::Slot(_)).then(|| self.state.start_of(place))
    }

    /// Refuses what cannot have happened yet: one mistyped number would end an appointment that is
    /// months ahead and give its place to somebody else.
    pub fn may_have_come(&self, place: Place) -> Result<(), Refusal> {
        let judged = self.state.level.supports(Feature::PlaceProtection);
        let latest = self.moment.plus_seconds(ARRIVAL_EARLY_SECONDS_MAX);
        match self.slot_start(place).filter(|starts| judged && *starts > latest) {
            Some(starts) => Err(Refusal::TooEarly { starts }),
            None => Ok(()),
        }
    }
}

/// Whether somebody may act on what another author was granted.
fn may_act(theirs: Author, mine: Option<Author>) -> bool {
    mine.is_some_and(|mine| {
        mine.principal == theirs.principal || matches!(mine.role, Role::Facility | Role::Operator)
    })
}

/// Whether a desk sees to what somebody asked for themself: no facility refers them.
fn sees_to(theirs: Author, mine: Option<Author>) -> bool {
    theirs.role == Role::Citizen && mine.is_some_and(|mine| mine.role == Role::Desk)
}

/// Why nothing more can be done with what has ended.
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
