//! What may be asked of a view about referrals.

use crate::ledger::Ledger;
use crate::model::{
    FacilityId, Moment, PersonId, Place, Referral, ReferralId, ServiceClass, ServiceId, Stage,
    Triage, Turn,
};
use crate::state::Comer;

impl Ledger {
    /// A referral that is open, or was closed not long ago.
    #[must_use]
    pub fn referral(&self, id: ReferralId) -> Option<&Referral> {
        self.state().referrals.records.get(id.0)
    }

    /// Referrals from this number on, in order, closed ones that are remembered included.
    pub fn referrals_from(&self, id: ReferralId) -> impl Iterator<Item = (ReferralId, &Referral)> {
        let referrals = self.state().referrals.records.iter_from(id.0);
        referrals.map(|(number, referral)| (ReferralId(number), referral))
    }

    /// How many referrals are remembered.
    #[must_use]
    pub const fn referral_count(&self) -> u64 {
        self.state().referrals.records.len()
    }

    /// The open referrals of a person, oldest first.
    pub fn referrals_of(&self, person: PersonId) -> impl Iterator<Item = (ReferralId, &Referral)> {
        self.state().referrals.of(person)
    }

    /// Whether facilities are told rather than asked at this level: only the way counts.
    #[must_use]
    pub fn is_emergency(&self, triage: Triage) -> bool {
        self.state().is_emergency(triage)
    }

    /// Another referral of the same person that has a place of the same kind, or is offered one
    /// that is kept: as long as it has, nothing is offered for this one. Whoever has one hoards no
    /// other; but an emergency waits only for a place that was taken as one.
    #[must_use]
    pub fn held_elsewhere(&self, id: ReferralId) -> Option<ReferralId> {
        self.state().held_elsewhere(id, self.referral(id)?)
    }

    /// Whether what is left of a place is for others who were invited there, and go before somebody
    /// with this turn: a hold of it would be refused.
    #[must_use]
    pub fn is_promised(
        &self,
        place: Place,
        person: Option<PersonId>,
        turn: Turn,
        now: Moment,
    ) -> bool {
        let comer = Comer { person, turn, referral: None };
        self.state().beyond_invited(place, now, 0, &comer).is_err()
    }

    /// The other referrals of its person that have a place of the same kind, or are offered one
    /// that is kept, and whose patient is not there yet.
    pub fn placed_elsewhere<'a>(
        &'a self,
        id: ReferralId,
        referral: &Referral,
    ) -> impl Iterator<Item = (ReferralId, &'a Referral)> + use<'a> {
        self.state().placed_elsewhere(id, referral)
    }

    /// The facility that one was found to be: itself, unless it was merged into another.
    #[must_use]
    pub fn survivor(&self, id: FacilityId) -> FacilityId {
        self.state().survivor(id)
    }

    /// Whether one more may be sent to a service beyond the room there is, as policy says.
    #[must_use]
    pub fn may_crowd(&self, id: ServiceId) -> bool {
        self.state().may_crowd(id)
    }

    /// The open referrals at a stage, those longest there first: open loops by age, and what a
    /// worker has to search for.
    pub fn referrals_at(&self, stage: Stage) -> impl Iterator<Item = (ReferralId, &Referral)> {
        let number = stage.number();
        let from = self.state().referrals.stages.range((number, Moment::ZERO, ReferralId(0))..);
        let same = from.take_while(move |(other, _, _)| *other == number);
        same.filter_map(|(_, _, id)| Some((*id, self.referral(*id)?)))
    }

    /// The worklist: open referrals whose clock ran out, those that press most first, and of these
    /// the oldest.
    pub fn escalated(&self) -> impl Iterator<Item = (ReferralId, &Referral)> {
        let worklist = self.state().referrals.worklist.iter();
        worklist.filter_map(|(.., id)| Some((*id, self.referral(*id)?)))
    }

    /// The referrals with open offers to a service, oldest first.
    pub fn offered_to(&self, service: ServiceId) -> impl Iterator<Item = (ReferralId, &Referral)> {
        let from = self.state().referrals.asked.range((service, ReferralId(0))..);
        let same = from.take_while(move |(other, _)| *other == service);
        same.filter_map(|(_, id)| Some((*id, self.referral(*id)?)))
    }

    /// The classes of services of which somebody searches for something.
    pub fn queued_classes(&self) -> impl Iterator<Item = ServiceClass> + '_ {
        let queue = &self.state().referrals.queue;
        let first = queue.get_min().map(|(class, ..)| *class);
        core::iter::successors(first, move |class| {
            let last = (*class, Turn::LAST, ReferralId(u64::MAX));
            queue.range(last..).next().map(|(next, ..)| *next)
        })
    }

    /// The referrals that search for something of a class, in the order of their turns.
    pub fn queue(&self, class: ServiceClass) -> impl Iterator<Item = (ReferralId, &Referral)> {
        let from = self.state().referrals.queue.range((class, Turn::FIRST, ReferralId(0))..);
        let same = from.take_while(move |(other, _, _)| *other == class);
        same.filter_map(|(_, _, id)| Some((*id, self.referral(*id)?)))
    }

    /// Who is next for a place at a service: the referrals that search for what it has, in the
    /// order of their turns, without those it was passed over for; of so many in its class at most.
    pub fn queue_for(
        &self,
        service: ServiceId,
        most: usize,
    ) -> impl Iterator<Item = (ReferralId, &Referral)> {
        let known = self.service(service).map(|known| (known.profile.kind, known.intake));
        let queue = known.into_iter().flat_map(move |(kind, intake)| {
            self.queue(kind.class()).take(most).filter(move |(_, referral)| {
                referral.need.suits_kind(kind) && referral.need.suits_intake(intake)
            })
        });
        queue.filter(move |(_, referral)| !referral.passed.contains(&service))
    }

    /// How many searching referrals of the same class go before this one; none when it does not
    /// search. Counted, so it takes as long as the queue before it.
    #[must_use]
    pub fn queue_position(&self, id: ReferralId) -> Option<usize> {
        let referral = self.referral(id)?;
        let own = (referral.need.kind.class(), referral.turn(), id);
        let queue = &self.state().referrals.queue;
        let first = (own.0, Turn::FIRST, ReferralId(0));
        queue.contains(&own).then(|| queue.range(first..own).count())
    }
}
