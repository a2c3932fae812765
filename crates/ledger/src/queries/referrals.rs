//! Queries about referrals.

use crate::ledger::Ledger;
use crate::model::{
    AccountId, AgeGroup, Author, BedAlert, Commitment, CommitmentId, FacilityId, Moment, Need,
    PathwayRule, PersonId, Place, QueuePriority, Referral, ReferralId, ServiceClass, ServiceId,
    ServiceKind, Stage, Triage,
};
use crate::state::QueuedRequester;
use crate::state::bookings::sender_index::Sender;
use alloc::collections::BTreeSet;
use alloc::vec::Vec;

impl Ledger {
    /// Returns an open or recently closed referral.
    #[must_use]
    pub fn referral(&self, id: ReferralId) -> Option<&Referral> {
        self.state().referrals.records.get(id.0)
    }

    /// Iterates over referrals in ID order starting at `id`, including recently closed ones.
    pub fn referrals_from(&self, id: ReferralId) -> impl Iterator<Item = (ReferralId, &Referral)> {
        let referrals = self.state().referrals.records.iter_from(id.0);
        referrals.map(|(number, referral)| (ReferralId(number), referral))
    }

    /// Iterates over the open and recently closed referrals that a facility or its merged
    /// duplicates sent. They are not in ID order.
    pub fn referrals_sent_by(
        &self,
        facility: FacilityId,
    ) -> impl Iterator<Item = (ReferralId, &Referral)> {
        let origins = self.facility_and_duplicates(facility).into_iter();
        origins.flat_map(|origin| self.referrals_with_origin(Some(origin)))
    }

    /// Iterates in ID order over the open and recently closed referrals with exactly this origin.
    pub fn referrals_with_origin(
        &self,
        origin: Option<FacilityId>,
    ) -> impl Iterator<Item = (ReferralId, &Referral)> {
        let range = (origin, ReferralId(0))..=(origin, ReferralId(u64::MAX));
        let ids = self.state().referrals.by_origin.range(range);
        ids.filter_map(|(_, id)| Some((*id, self.referral(*id)?)))
    }

    /// Iterates in ID order over the referrals for which [`Referral::awaits_bed`] holds.
    pub fn referrals_awaiting_bed(&self) -> impl Iterator<Item = (ReferralId, &Referral)> {
        let ids = self.state().referrals.awaiting_bed.iter();
        ids.filter_map(|id| Some((*id, self.referral(*id)?)))
    }

    /// Returns the number of retained referrals.
    #[must_use]
    pub const fn referral_count(&self) -> u64 {
        self.state().referrals.records.len()
    }

    /// The open referrals of a person, oldest first.
    pub fn referrals_of(&self, person: PersonId) -> impl Iterator<Item = (ReferralId, &Referral)> {
        self.state().referrals.open_referrals_of(person)
    }

    /// Whether this triage level counts as an emergency. In an emergency, facilities are notified
    /// of the patient instead of being asked, and are ranked without penalties.
    #[must_use]
    pub fn is_emergency(&self, triage: Triage) -> bool {
        self.state().is_emergency(triage)
    }

    /// Returns another referral of the same patient that has booked or holds a place of the same
    /// kind. While such a referral exists, the referral `id` gets no offers, so that one patient
    /// cannot tie up several places. An emergency referral is blocked only by another emergency
    /// referral.
    #[must_use]
    pub fn blocking_referral(&self, id: ReferralId) -> Option<ReferralId> {
        self.state().blocking_referral(id, self.referral(id)?)
    }

    /// Whether a hold with this queue priority would be rejected, because the place's remaining
    /// capacity is reserved for referrals of higher priority whose invitations are still open.
    #[must_use]
    pub fn is_reserved_for_invitations(
        &self,
        place: Place,
        person: Option<PersonId>,
        priority: QueuePriority,
        now: Moment,
    ) -> bool {
        let requester = QueuedRequester { person, priority, referral: None };
        self.state().check_invitation_reserve(place, now, 0, &requester).is_err()
    }

    /// Returns the patient's other referrals that have booked or hold a place of the same kind, and
    /// where the patient has not arrived yet. An emergency for a bed ignores other senders'.
    pub fn other_placed_referrals<'a>(
        &'a self,
        id: ReferralId,
        referral: &'a Referral,
    ) -> impl Iterator<Item = (ReferralId, &'a Referral)> + use<'a> {
        self.state().other_placed_referrals(id, referral)
    }

    /// Returns the alert for the bed of a patient who has not been admitted yet.
    #[must_use]
    pub fn bed_alert(&self, id: CommitmentId) -> Option<BedAlert> {
        self.state().bed_alert(id)
    }

    /// Returns the beds that have an alert and no referral. It scans all services, and the
    /// patients of the wards that can cause an alert.
    #[must_use]
    pub fn direct_beds_with_alerts(&self) -> Vec<CommitmentId> {
        let wards = self.state().services.iter_from(0).filter_map(|(_, service)| {
            let ward = service.ward.as_ref().filter(|ward| !ward.live.is_empty())?;
            let is_diverting = !self.facility(service.facility)?.suspensions().is_empty();
            let is_impaired =
                is_diverting || ward.is_out_of_service() || ward.overcommitted_beds() > 0;
            let restricts_age =
                matches!(service.profile.kind, ServiceKind::Bed(bed) if bed.age != AgeGroup::Any);
            (is_impaired || restricts_age).then_some((ward, is_impaired))
        });

        let suspects = wards.flat_map(|(ward, is_impaired)| {
            ward.live.values().copied().filter(move |id| {
                self.commitment(*id).is_some_and(|bed| {
                    bed.referral().is_none() && (is_impaired || bed.corrected_age().is_some())
                })
            })
        });
        suspects.filter(|id| self.bed_alert(*id).is_some()).collect()
    }

    /// Returns those of the [`Self::direct_beds_with_alerts`] that `author` reserved, or whose
    /// [`Self::author_facility`] is `facility`.
    #[must_use]
    pub fn alerted_beds_sent_by(
        &self,
        author: Option<Author>,
        facility: FacilityId,
    ) -> BTreeSet<CommitmentId> {
        let senders = self.facility_and_duplicates(facility).into_iter().flat_map(|at| {
            let accounts = self
                .accounts_from((at, AccountId(0)))
                .take_while(move |(_, account)| account.profile.facility == at)
                .map(|(id, account)| Sender::login(Some(account.profile.login(id))));
            accounts.chain([Sender::Facility(at)])
        });
        let is_listed = |id: &CommitmentId| {
            self.commitment(*id).is_some_and(|bed| {
                bed.referral().is_none()
                    && (bed.author == author || self.author_facility(*id) == Some(facility))
                    && self.bed_alert(*id).is_some()
            })
        };

        senders
            .chain([Sender::login(author)])
            .flat_map(|sender| self.state().beds_by_sender.of(sender))
            .filter(is_listed)
            .collect()
    }

    /// Returns the referral of a called-off bed, also if closing that referral detached the bed.
    #[must_use]
    pub fn referral_of_called_off_bed(&self, bed: CommitmentId) -> Option<ReferralId> {
        self.commitment(bed)?.referral().or_else(|| self.state().referral_that_ended(bed))
    }

    /// Returns a facility's recently ended bed bookings whose patients are no longer coming to any
    /// of its wards.
    #[must_use]
    pub fn called_off_beds(&self, facility: FacilityId) -> Vec<CommitmentId> {
        let is_here = |bed: &Commitment| {
            matches!(bed.place, Place::Bed(_))
                && self.service_of(bed.place).is_some_and(|(_, ward)| ward.facility == facility)
        };
        let is_called_off = |bed: &Commitment| {
            let successor = bed.extras().successor;
            let referred = bed.referral().and_then(|id| self.referral(id)?.commitment);
            let own = bed.person.into_iter().flat_map(|id| self.live_commitments_of_person(id));
            let others = own.chain(successor).chain(referred);
            bed.called_off_ward().is_some()
                && !others.filter_map(|id| self.commitment(id)).any(is_here)
        };

        let services = self.facility(facility).into_iter().flat_map(|it| &it.services);
        let indexed = services.flat_map(|(_, ward)| {
            let range = (*ward, CommitmentId(0))..=(*ward, CommitmentId(u64::MAX));
            self.state().called_off_beds.range(range).map(|(_, id)| *id)
        });
        indexed.filter(|id| self.commitment(*id).is_some_and(is_called_off)).collect()
    }

    /// Returns the facility at which a booking's author works, if it is known.
    #[must_use]
    pub fn author_facility(&self, id: CommitmentId) -> Option<FacilityId> {
        let booking = self.commitment(id)?;
        let of_account = || Some(self.account_by_login(booking.author?)?.profile.facility);
        Some(self.surviving_facility(booking.sender().or_else(of_account)?))
    }

    /// Returns the most serious alert for a referral's sender.
    #[must_use]
    pub fn referral_alert(&self, id: ReferralId) -> Option<BedAlert> {
        self.state().referral_alert(id, self.referral(id)?)
    }

    /// Returns the ward in which a referral's patient is expected.
    #[must_use]
    pub fn destination(&self, referral: &Referral) -> Option<ServiceId> {
        self.state().destination(referral)
    }

    /// Whether a ward provides the needed care and admits the patient.
    #[must_use]
    pub fn ward_suits(&self, ward: ServiceId, need: &Need) -> bool {
        self.state().ward_suits(ward, need)
    }

    /// Whether a ward can receive a referral's patient, whatever its hospital's capabilities.
    #[must_use]
    pub fn can_receive(&self, ward: ServiceId, referral: &Referral) -> bool {
        self.state().can_receive(ward, referral)
    }

    /// Returns the current policy's rule for a need's pathway, with the limit for that need.
    #[inline]
    #[must_use]
    pub fn pathway_rule(&self, need: &Need) -> Option<PathwayRule> {
        self.state().pathway_rule(need)
    }

    /// Returns the rule of each pathway that staff can choose.
    pub fn pathway_rules(&self) -> impl Iterator<Item = PathwayRule> {
        self.state().pathway_rules()
    }

    /// Returns the facility that `id` was merged into, or `id` itself.
    #[must_use]
    pub fn surviving_facility(&self, id: FacilityId) -> FacilityId {
        self.state().surviving_facility(id)
    }

    /// Returns a facility's ID, and those of the duplicates that were merged into it.
    #[must_use]
    pub fn facility_and_duplicates(&self, id: FacilityId) -> Vec<FacilityId> {
        self.state().facility_and_duplicates(id)
    }

    /// Whether the policy allows one more patient over capacity at this service.
    #[must_use]
    pub fn allows_overcapacity(&self, id: ServiceId) -> bool {
        self.state().allows_overcapacity(id)
    }

    /// Returns how many more patients a ward may take over capacity; `None` if the policy sets no
    /// limit.
    #[must_use]
    pub fn overcapacity_left(&self, id: ServiceId) -> Option<usize> {
        self.state().overcapacity_left(id)
    }

    /// Returns the open referrals at a stage, starting with the one that has been at that stage
    /// longest.
    pub fn referrals_at_stage(
        &self,
        stage: Stage,
    ) -> impl Iterator<Item = (ReferralId, &Referral)> {
        let number = stage.number();
        let from = self.state().referrals.by_stage.range((number, Moment::ZERO, ReferralId(0))..);
        let matching = from.take_while(move |(other, _, _)| *other == number);
        matching.filter_map(|(_, _, id)| Some((*id, self.referral(*id)?)))
    }

    /// Returns the worklist of escalated referrals, by urgency and then age.
    pub fn escalated_referrals(&self) -> impl Iterator<Item = (ReferralId, &Referral)> {
        let worklist = self.state().referrals.worklist.iter();
        worklist.filter_map(|(.., id)| Some((*id, self.referral(*id)?)))
    }

    /// The referrals with open offers to a service, oldest first.
    pub fn referrals_offered_to(
        &self,
        service: ServiceId,
    ) -> impl Iterator<Item = (ReferralId, &Referral)> {
        let from = self.state().referrals.by_offered_service.range((service, ReferralId(0))..);
        let matching = from.take_while(move |(other, _)| *other == service);
        matching.filter_map(|(_, id)| Some((*id, self.referral(*id)?)))
    }

    /// Returns the referrals that have one of their [`Referral::routine_answers`] from a service.
    pub fn referrals_answered_by(
        &self,
        service: ServiceId,
    ) -> impl Iterator<Item = (ReferralId, &Referral)> {
        let from = self.state().referrals.by_answering_service.range((service, ReferralId(0))..);
        let matching = from.take_while(move |(other, _)| *other == service);
        matching.filter_map(|(_, id)| Some((*id, self.referral(*id)?)))
    }

    /// Returns the working days for answering a referral; `None` if its triage level's answer time
    /// applies.
    #[must_use]
    pub fn answer_working_days(&self, referral: &Referral) -> Option<u8> {
        self.state().answer_working_days(referral)
    }

    /// Returns the service classes in which at least one referral is searching for a place.
    pub fn queued_classes(&self) -> impl Iterator<Item = ServiceClass> + '_ {
        let queue = &self.state().referrals.queue;
        let first = queue.get_min().map(|(class, ..)| *class);
        core::iter::successors(first, move |class| {
            let last = (*class, QueuePriority::LAST, ReferralId(u64::MAX));
            queue.range(last..).next().map(|(next, ..)| *next)
        })
    }

    /// Returns the referrals that are searching in a class, in priority order.
    pub fn queue(&self, class: ServiceClass) -> impl Iterator<Item = (ReferralId, &Referral)> {
        let from =
            self.state().referrals.queue.range((class, QueuePriority::FIRST, ReferralId(0))..);
        let matching = from.take_while(move |(other, _, _)| *other == class);
        matching.filter_map(|(_, _, id)| Some((*id, self.referral(*id)?)))
    }

    /// Returns the queued referrals that this service could take, in priority order. Referrals that
    /// have the service in `skipped_services` are left out. Examines at most `limit` referrals of
    /// the service's class.
    pub fn referral_queue_for(
        &self,
        service: ServiceId,
        limit: usize,
    ) -> impl Iterator<Item = (ReferralId, &Referral)> {
        let record = self.service(service).map(|record| (record.profile.kind, record.intake));
        let queue = record.into_iter().flat_map(move |(kind, intake)| {
            self.queue(kind.class()).take(limit).filter(move |(_, referral)| {
                referral.need.suits_kind(kind) && referral.need.suits_intake(intake)
            })
        });
        queue.filter(move |(_, referral)| !referral.skipped_services.contains(&service))
    }

    /// Returns the number of referrals ahead of this one in its class's queue, or `None` if it is
    /// not searching. Takes time linear in the result.
    #[must_use]
    pub fn queue_position(&self, id: ReferralId) -> Option<usize> {
        let referral = self.referral(id)?;
        let own = (referral.need.kind.class(), referral.queue_priority(), id);
        let queue = &self.state().referrals.queue;
        let first = (own.0, QueuePriority::FIRST, ReferralId(0));
        queue.contains(&own).then(|| queue.range(first..own).count())
    }
}
