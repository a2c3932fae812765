//! Looking up the commitment that a command refers to, and checking the caller's access to it.

use crate::limits::ARRIVAL_EARLY_SECONDS_MAX;
use crate::model::{
    Author, Commitment, CommitmentId, Ending, FacilityId, Feature, Moment, Place, Referral,
    Revision, Role, Status,
};
use crate::rejection::Rejection;
use crate::state::{ApplyContext, State};

impl State {
    /// Returns a live or recently ended commitment.
    pub fn find_commitment(&self, id: CommitmentId) -> Result<&Commitment, Rejection> {
        match self.commitments.get(id.0) {
            Some(commitment) => Ok(commitment),
            // The commitment was lost when the cluster was restored from a backup.
            None if self.restorations.iter().any(|r| (r.commitment..r.first).contains(&id.0)) => {
                Err(Rejection::UnknownCommitment)
            }
            None if id.0 < self.next_commitment => Err(Rejection::Forgotten),
            None => Err(Rejection::UnknownCommitment),
        }
    }
}

impl ApplyContext<'_> {
    /// Returns the caller's active hold, after the checks shared by confirm, release and extend.
    /// Rejections, in order: [`Rejection::UnknownCommitment`], [`Rejection::Forgotten`],
    /// [`Rejection::NotYours`], [`Rejection::FencingMismatch`], [`Rejection::Expired`],
    /// [`Rejection::AlreadyReleased`], [`Rejection::AlreadyCancelled`],
    /// [`Rejection::AlreadyEnded`], [`Rejection::AlreadyArrived`], [`Rejection::AlreadyBooked`],
    /// [`Rejection::OfReferral`], [`Rejection::Internal`].
    pub fn active_hold(
        &self,
        id: CommitmentId,
        fencing: Revision,
    ) -> Result<Commitment, Rejection> {
        let commitment = self.accessible_commitment(id)?;
        if commitment.fencing != fencing {
            return Err(Rejection::FencingMismatch { fencing: commitment.fencing });
        }
        match commitment.status {
            // The hold is expired even if its timer has not been processed yet.
            Status::Held if commitment.deadline <= self.moment => Err(Rejection::Expired),
            Status::Held if let Some(referral) = commitment.referral() => {
                Err(Rejection::OfReferral { referral })
            }
            Status::Held if !self.is_group_held(id, commitment) => Err(Rejection::Internal),
            Status::Held => Ok(commitment.clone()),
            Status::Booked => Err(Rejection::AlreadyBooked),
            Status::Arrived => Err(Rejection::AlreadyArrived),
            Status::Ended(ending) => Err(rejection_for_ending(ending)),
        }
    }

    /// Whether all members of a hold's group are held with the same deadline. Checking before any
    /// write turns an inconsistency into a rejection instead of a panic.
    fn is_group_held(&self, id: CommitmentId, hold: &Commitment) -> bool {
        hold.group_ids(id).all(|member| {
            let other = self.state.commitments.get(member.0);
            other.is_some_and(|c| c.status == Status::Held && c.deadline == hold.deadline)
        })
    }

    /// Returns a live booking, after the checks shared by all operations on bookings. Rejections,
    /// in order: [`Rejection::UnknownCommitment`], [`Rejection::Forgotten`],
    /// [`Rejection::NotYours`], [`Rejection::Expired`], [`Rejection::AlreadyReleased`],
    /// [`Rejection::AlreadyCancelled`], [`Rejection::AlreadyEnded`], [`Rejection::NotBooked`].
    pub fn active_booking(&self, id: CommitmentId) -> Result<Commitment, Rejection> {
        let commitment = self.accessible_commitment(id)?;
        match commitment.status {
            Status::Held if commitment.deadline <= self.moment => Err(Rejection::Expired),
            Status::Held => Err(Rejection::NotBooked),
            Status::Booked | Status::Arrived => Ok(commitment.clone()),
            Status::Ended(ending) => Err(rejection_for_ending(ending)),
        }
    }

    /// If the booking has already ended with `ending` and is still retained, returns its place.
    /// This lets a retry after a lost response succeed.
    pub fn already_ended_as(&self, id: CommitmentId, ending: Ending) -> Option<Place> {
        let commitment = self.accessible_commitment(id).ok()?;
        (commitment.status == Status::Ended(ending)).then_some(commitment.place)
    }

    /// Returns a commitment if the caller may act on it: its author, the patient, the facility, a
    /// desk of its sender, or an operator.
    pub fn accessible_commitment(&self, id: CommitmentId) -> Result<&Commitment, Rejection> {
        let commitment = self.state.find_commitment(id)?;
        self.check_on_behalf_matches(commitment.person)?;
        let Some(owner) = commitment.author else { return Ok(commitment) };
        // A referral that a citizen requested has no referring facility, so any desk may manage its
        // commitment.
        let desk_manages =
            commitment.referral().is_some() && is_desk_for_citizen(owner, self.author);
        let allowed =
            may_act_on_commitment(owner, self.author) && !self.is_unrelated_facility(id, owner);
        if allowed
            || desk_manages
            || self.is_sending_desk(commitment)
            || self.is_own_record(commitment.person)
            || self.is_covering_desk_for(commitment.person)
        {
            return Ok(commitment);
        }
        Err(Rejection::NotYours)
    }

    /// Returns the facility to record as the sender of a bed that the caller takes directly.
    pub fn sending_facility(&self) -> Option<FacilityId> {
        let is_desk = self.author.is_some_and(|author| author.role == Role::Desk);
        if is_desk && self.state.level.supports(Feature::DirectTransfers) {
            self.caller.facility
        } else {
            None
        }
    }

    /// Whether the caller is `author`, or works at `origin`.
    pub fn is_sender(&self, author: Option<Author>, origin: Option<FacilityId>) -> bool {
        let origin = origin.map(|id| self.state.surviving_facility(id));
        author.is_some() && author == self.author
            || origin.is_some() && origin == self.caller.facility
    }

    fn is_sending_desk(&self, commitment: &Commitment) -> bool {
        let sender = commitment.sender().map(|id| self.state.surviving_facility(id));
        sender.is_some() && sender == self.sending_facility()
    }

    /// Whether the caller has the facility role, is not the commitment's `owner`, and works at a
    /// facility other than the commitment's.
    fn is_unrelated_facility(&self, id: CommitmentId, owner: Author) -> bool {
        let other =
            |caller: Author| caller.role == Role::Facility && caller.principal != owner.principal;
        if !self.author.is_some_and(other) {
            return false;
        }
        let caller_facility = self.caller.facility;
        caller_facility.is_some_and(|caller_facility| self.facility_of(id) != Some(caller_facility))
    }

    /// Whether the caller may manage this referral.
    pub fn may_manage_referral(&self, referral: &Referral, caller: Author) -> bool {
        let is_colleague = self.state.level.supports(Feature::SharedReferrals)
            && caller.role == Role::Desk
            && referral.managing_facility().is_some_and(|origin| {
                self.caller.facility == Some(self.state.responsible_facility(origin))
            });
        may_act_on_commitment(referral.author, Some(caller))
            || is_colleague
            || self.state.case_regulator(referral) == Some(caller)
            || referral.incident().is_some_and(|incident| self.caller_regulates(incident))
            || is_desk_for_citizen(referral.author, Some(caller))
            || self.is_own_record(referral.person)
    }

    /// Returns the author to record on a commitment that replaces `former`, normally the caller.
    /// The author of `former` is kept when a desk acts for a citizen, or a citizen moves their own
    /// booking.
    pub fn replacement_author(&self, former: &Commitment) -> Option<Author> {
        let own = self.is_own_record(former.person);
        let original =
            former.author.filter(|owner| own || is_desk_for_citizen(*owner, self.author));
        original.or(self.author).or(former.author)
    }

    /// Returns a slot's start time, or `None` for a bed.
    pub fn slot_start(&self, place: Place) -> Option<Moment> {
        matches!(place, Place::Slot(_)).then(|| self.state.slot_start_of(place))
    }

    /// Rejects an arrival or outcome for a slot that is too far ahead. Otherwise a mistyped ID
    /// could end an appointment months away and free its place.
    pub fn check_not_too_early(&self, place: Place) -> Result<(), Rejection> {
        let enforced = self.state.level.supports(Feature::PlaceProtection);
        let latest = self.moment.plus_seconds(ARRIVAL_EARLY_SECONDS_MAX);
        match self.slot_start(place).filter(|starts| enforced && *starts > latest) {
            Some(starts) => Err(Rejection::TooEarly { starts }),
            None => Ok(()),
        }
    }
}

/// Whether the caller may act on a commitment made by `owner`: the caller must be that owner, a
/// facility or an operator.
fn may_act_on_commitment(owner: Author, caller: Option<Author>) -> bool {
    caller.is_some_and(|caller| {
        caller.principal == owner.principal
            || matches!(caller.role, Role::Facility | Role::Operator)
    })
}

/// Whether the caller is a desk and `owner` is a citizen. A citizen's self-referral has no
/// referring facility, so any desk may manage it.
fn is_desk_for_citizen(owner: Author, caller: Option<Author>) -> bool {
    owner.role == Role::Citizen && caller.is_some_and(|caller| caller.role == Role::Desk)
}

/// Returns the rejection for acting on a commitment with this ending.
pub(crate) const fn rejection_for_ending(ending: Ending) -> Rejection {
    match ending {
        Ending::Expired => Rejection::Expired,
        Ending::Released => Rejection::AlreadyReleased,
        Ending::Cancelled => Rejection::AlreadyCancelled,
        Ending::Fulfilled
        | Ending::NoShow
        | Ending::Transferred
        | Ending::Unreported
        | Ending::Withdrawn => Rejection::AlreadyEnded,
    }
}
