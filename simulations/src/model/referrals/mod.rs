//! Requesting, triaging and closing referrals, and helpers shared by all referral operations.

mod acknowledgements;
mod ages;
pub(crate) mod destinations;
pub(crate) mod duplicates;
pub(crate) mod emergency_queues;
mod incidents;
pub(crate) mod invitations;
mod notes;
pub(crate) mod offers;
pub(crate) mod referral_deadlines;
pub(crate) mod referral_progress;
pub(crate) mod routine;
pub(crate) mod searches;
pub(crate) mod urgency;
mod watch;

use super::{Model, ModelMutant};
use ledger::limits::{
    CORRECTION_WINDOW_SECONDS, REFERRALS_MAX, REFERRALS_PER_PERSON_MAX,
    URGENT_REFERRALS_PER_PERSON_MAX,
};
use ledger::model::{
    Author, Case, CloseReason, CommitmentId, Ending, Feature, Moment, OfferAnswer, PersonId,
    Referral, ReferralId, Role, Stage, Text, Triage,
};
use ledger::operations::{
    CloseReferral, Correct, EarlyCloseReason, Offering, ReopenReferral, RequestReferral,
    TriageReferral,
};
use ledger::{Done, Limit, Operation, Rejection};

/// The roles that may act on a referral: all but auditors.
pub(super) const ACTING_ROLES: [Role; 4] =
    [Role::Desk, Role::Facility, Role::Citizen, Role::Operator];
/// The staff roles: `ACTING_ROLES` without citizens.
pub(super) const STAFF_ROLES: [Role; 3] = [Role::Desk, Role::Facility, Role::Operator];

/// Returns the offers that an operation makes, if any.
pub(super) fn offering_of(operation: &Operation) -> Option<&Offering> {
    match operation {
        Operation::MakeOffers(it) => Some(&it.offering),
        Operation::RequestReferral(it) => it.initial_offering.0.as_ref(),
        Operation::TriageReferral(it) => it.initial_offering.0.as_ref(),
        _ => None,
    }
}

impl Model {
    /// Decides who has declared the emergency of a referral that `author` has just triaged.
    fn attribute_emergency(&self, referral: &mut Referral, before: &Referral, author: Author) {
        let [own, sending] = [self.caller.facility, referral.managing_facility()]
            .map(|id| Some(self.surviving_facility(id?)));
        let is_sender = author == referral.author
            || author.role == Role::Operator
            || own.is_some() && own == sending;

        if self.level.0 < 11 || !self.is_emergency_referral(referral) {
            referral.unconfirmed_emergency = None;
        } else if !is_sender && self.is_emergency_referral(before) {
            referral.triaged_by = before.triaged_by;
        } else if !is_sender {
            referral.unconfirmed_emergency = Some(true);
        } else if referral.unconfirmed_emergency.take().is_some() {
            referral.triaged_by = Some(author);
        }
    }

    /// Returns the author if they have one of these roles.
    pub(super) fn require_role(&self, roles: &[Role]) -> Result<Author, Rejection> {
        let author = self.author.ok_or(Rejection::RoleMissing)?;
        if roles.contains(&author.role) { Ok(author) } else { Err(Rejection::RoleMissing) }
    }

    /// Returns a referral that is not closed.
    pub(super) fn require_open_referral(&self, id: ReferralId) -> Result<Referral, Rejection> {
        let existed = id.0 < self.next_referral;
        let unknown = if existed { Rejection::Forgotten } else { Rejection::UnknownReferral };
        let referral = self.referrals.get(&id).ok_or(unknown)?;
        match referral.stage {
            Stage::Closed(reason) => Err(Rejection::ReferralClosed { reason }),
            _ => Ok(referral.clone()),
        }
    }

    /// Returns a person's open referrals, oldest first.
    #[must_use]
    pub fn referrals_of(&self, person: PersonId) -> Vec<ReferralId> {
        let own = self.referrals.iter().filter(|(_, r)| r.person == Some(person));
        own.filter(|(_, r)| r.stage.is_open()).map(|(id, _)| *id).collect()
    }

    /// Changes a referral and recomputes its deadline from the current time limits.
    pub(super) fn change_referral(&mut self, id: ReferralId, change: impl FnOnce(&mut Referral)) {
        let Some(mut referral) = self.referrals.get(&id).cloned() else { return };
        change(&mut referral);
        if self.level.0 >= 10 && !self.referrals[&id].stage.is_open() && referral.stage.is_open() {
            referral.person = referral.person.map(|id| self.resolve_person(id).unwrap_or(id));
        }
        referral.acknowledgement = self.next_acknowledgement(&self.referrals[&id], &referral);
        // Below level 11, a new origin's time limit applies only from the next change.
        let origin = if self.level.0 >= 11 { referral.origin } else { self.referrals[&id].origin };
        referral.deadline = self.next_referral_deadline(&Referral { origin, ..referral.clone() });
        self.referrals.insert(id, referral);
    }

    /// Sets the referral that a commitment belongs to.
    pub(super) fn set_referral(&mut self, commitment: CommitmentId, id: Option<ReferralId>) {
        self.change_commitment(commitment, |commitment| commitment.extras.referral = id);
    }

    /// Builds the successful outcome that an operation on referral `id` returns.
    pub(super) fn referral_result(&self, id: ReferralId) -> Done {
        let Referral { stage, round, commitment, .. } = self.referrals[&id];
        Done::Referral { referral: id, stage, round, commitment }
    }

    /// Returns a referral's urgency: the manual triage level, or the suggested one if that is more
    /// urgent.
    pub(super) fn urgency(&self, referral: &Referral) -> Option<Triage> {
        let human = referral.triage?;
        match referral.suggested {
            Some(suggested)
                if suggested.triage < human || self.has_mutant(ModelMutant::SuggestionLowers) =>
            {
                Some(suggested.triage)
            }
            _ => Some(human),
        }
    }

    pub(super) fn request_referral(
        &mut self,
        operation: &RequestReferral,
    ) -> Result<Done, Rejection> {
        let author = self.require_role(&ACTING_ROLES)?;
        let needs_staff = operation.triage.is_some() || operation.origin.is_some();
        if author.role == Role::Citizen && needs_staff {
            return Err(Rejection::RoleMissing);
        }
        if !operation.need.is_valid() {
            return Err(Rejection::OutOfBounds { bound: Limit::Need });
        }
        if let Some(origin) = operation.origin {
            self.require_open_facility(origin)?;
        }
        if operation.known_at.is_some_and(|stored| !self.facilities.contains_key(&stored)) {
            return Err(Rejection::UnknownFacility);
        }
        self.patient_to_check(operation.person)?;
        self.check_alive(operation.person)?;
        let person = operation.person.map(|person| self.resolve_person(person).unwrap_or(person));
        let referral = self.new_referral(operation, author, person);
        let summary = operation.summary.as_deref();
        if let Some(repeated) = self.repeat_referral(&referral, &operation.initial_offering) {
            if let Done::ReferralRepeated { referral, .. } = repeated {
                self.put_initial_summary(Case::OfReferral { referral }, person, summary);
            }
            return Ok(repeated);
        }
        if operation.allow_conflict != Some(true) {
            self.check_direct_beds(&referral)?;
        }
        let is_emergency = self.is_emergency_referral(&referral);
        let limit =
            if is_emergency { URGENT_REFERRALS_PER_PERSON_MAX } else { REFERRALS_PER_PERSON_MAX };
        if person.is_some_and(|patient| self.referrals_of(patient).len() >= limit) {
            return Err(Rejection::OutOfBounds { bound: Limit::Referrals });
        }
        if self.referrals.len() as u64 >= REFERRALS_MAX.at(self.level) {
            return Err(Rejection::TooManyReferrals);
        }

        let id = ReferralId(self.next_referral);
        self.next_referral += 1;
        self.referrals.insert(id, referral);
        self.change_referral(id, |_| ());
        self.apply_initial_offering(id, &operation.initial_offering);
        self.put_initial_summary(Case::OfReferral { referral: id }, person, summary);
        self.replace_searches(id);
        Ok(self.referral_result(id))
    }

    const fn new_referral(
        &self,
        operation: &RequestReferral,
        author: Author,
        person: Option<PersonId>,
    ) -> Referral {
        Referral {
            origin: operation.origin,
            person,
            need: operation.need,
            triage: operation.triage,
            suggested: operation.suggested,
            author,
            requested: self.moment,
            round: 0,
            stage: if operation.triage.is_none() { Stage::Requested } else { Stage::Searching },
            since: self.moment,
            deadline: Moment::MAX,
            expected_arrival: Moment::ZERO,
            announced_arrival: Moment::ZERO,
            escalated: None,
            commitment: None,
            offers: Vec::new(),
            last_offer: 0,
            skipped_services: Vec::new(),
            decision: None,
            known_at: operation.known_at,
            triaged_by: None,
            unconfirmed_emergency: None,
            coordination: None,
            lost_ward: None,
            watch: None,
            before_close: None,
            acknowledgement: None,
            member: None,
            notes: None,
            additional: match operation.allow_conflict {
                Some(true) if self.level.0 >= 13 => Some(true),
                _ => None,
            },
        }
    }

    pub(super) fn triage_referral(
        &mut self,
        operation: &TriageReferral,
    ) -> Result<Done, Rejection> {
        let author = self.require_role(&STAFF_ROLES)?;
        let mut referral = self.require_open_referral(operation.referral)?;
        let stage = referral.stage;
        if matches!(stage, Stage::Arrived | Stage::Admitted | Stage::ReturnOwed | Stage::Returned) {
            return Err(Rejection::WrongStage { stage });
        }

        let may_move = self.yields_to_emergencies(&referral)
            && referral.pending_booking().is_some()
            && stage != Stage::Departed;
        let before = self.urgency(&referral);
        referral.triage = operation.triage.or(referral.triage);
        referral.suggested = operation.suggested.or(referral.suggested);
        let now = self.urgency(&referral);
        if now != before {
            referral.round += 1;
            referral.triaged_by = Some(author);
        }
        self.attribute_emergency(&mut referral, &self.referrals[&operation.referral], author);
        if stage == Stage::Requested && referral.triage.is_some() {
            referral.stage = Stage::Searching;
            referral.escalated = None;
        }
        let waits = stage == Stage::Searching || stage == Stage::Offered;
        let worse = now.filter(|level| waits && before.is_some_and(|before| *level < before));
        let is_emergency = worse.is_some_and(|level| level <= self.emergency_threshold());
        if worse.is_some() {
            referral.escalated = None;
        }
        if is_emergency {
            // The referral is now an emergency, and a facility does not have to answer an
            // emergency: it is only notified. So services that were excluded for not answering an
            // offer become eligible again.
            let Referral { offers, skipped_services, .. } = &mut referral;
            skipped_services.retain(|service| {
                let last = offers.iter().rfind(|offer| offer.service == *service);
                last.map(|offer| offer.answer) != Some(OfferAnswer::Unanswered)
            });
        }
        let was_routine = self.has_working_days(&self.referrals[&operation.referral]);
        let is_routine = self.has_working_days(&referral);
        let was_emergency = self.is_emergency_referral(&self.referrals[&operation.referral]);
        self.change_referral(operation.referral, |stored| *stored = referral);
        self.follow_emergency(operation.referral, was_emergency);
        let acts_now =
            stage == Stage::Offered && !is_routine && !self.has_mutant(ModelMutant::UrgentWaits);
        let worse = if acts_now { worse } else { None };
        match worse {
            Some(_) if was_routine => self.end_offers(operation.referral, None, OfferAnswer::Ended),
            Some(_) if is_emergency => {
                self.place_emergency(operation.referral, &operation.initial_offering)
            }
            Some(level) => self.shorten_offers(operation.referral, level),
            None => {}
        }
        if may_move {
            self.move_new_emergency(operation);
        }
        if let Some(person) = self.referrals[&operation.referral].person {
            self.withdraw_duplicates(person);
        }
        Ok(self.referral_result(operation.referral))
    }

    /// Returns the least urgent level that counts as an emergency.
    pub(super) fn emergency_threshold(&self) -> Triage {
        self.policies.last().map_or(Triage::Orange, |policy| policy.emergency)
    }

    /// Checks that the caller may act on a referral that another author may have requested.
    pub(super) fn check_referral_access(&self, referral: &Referral) -> Result<(), Rejection> {
        let caller = self.author.ok_or(Rejection::RoleMissing)?;
        let own = caller.principal == referral.author.principal;
        let is_allowed = own || caller.role == Role::Facility || caller.role == Role::Operator;
        let is_allowed = is_allowed || self.is_self_request(referral.person);
        // Any desk may act on a referral that a citizen requested directly.
        let is_allowed =
            is_allowed || referral.author.role == Role::Citizen && caller.role == Role::Desk;
        let origin = referral.managing_facility().map(|id| self.responsible_facility(id));
        let at_origin = origin.is_some() && origin == self.caller.facility;
        let is_allowed = is_allowed
            || at_origin
                && caller.role == Role::Desk
                && self.level.supports(Feature::SharedReferrals);
        if is_allowed { Ok(()) } else { Err(Rejection::NotYours) }
    }

    pub(super) fn reopen_referral(
        &mut self,
        operation: &ReopenReferral,
    ) -> Result<Done, Rejection> {
        use CloseReason::{Improved, TakenElsewhere, Withdrawn};

        let id = operation.referral;
        let mut referral = self.referral_for_staff(id)?.clone();
        self.check_referral_access(&referral)?;
        let window_end = referral.since.plus_seconds(CORRECTION_WINDOW_SECONDS);
        if !matches!(referral.stage, Stage::Closed(Withdrawn | Improved | TakenElsewhere))
            || self.moment >= window_end
        {
            return Err(Rejection::NothingToCorrect);
        }
        let person = referral.person.map(|person| self.resolve_person(person)).transpose();
        referral.person = person.map_err(|_| Rejection::NothingToCorrect)?;
        self.check_alive(referral.person)?;
        let repeats = |other: &ReferralId| {
            self.may_be_duplicate(&referral, *other)
                && self.same_sender(&referral, &self.referrals[other])
        };
        if let Some(referral) = self.same_kind(&referral).into_iter().find(repeats) {
            return Err(Rejection::ReferralPending { referral });
        }

        let booking = referral.before_close.and_then(|ended| ended.commitment);
        let ended = Some(Ending::Cancelled);
        let correction = booking
            .filter(|booking| self.commitments.contains_key(booking))
            .map(|commitment| Correct { commitment, ended, reason: Text::default() });
        if correction.is_none_or(|correction| self.reinstate(&correction).is_err()) {
            self.reopen_without_bed(id);
        }
        self.update_escalations(id);
        Ok(self.referral_result(id))
    }

    pub(super) fn close_referral_operation(
        &mut self,
        operation: &CloseReferral,
    ) -> Result<Done, Rejection> {
        let author = self.require_role(&ACTING_ROLES)?;
        let reason = match operation.exit {
            EarlyCloseReason::Withdrawn => CloseReason::Withdrawn,
            EarlyCloseReason::TakenElsewhere => CloseReason::TakenElsewhere,
            // Citizens may not report a death or an improvement.
            _ if author.role == Role::Citizen => return Err(Rejection::RoleMissing),
            EarlyCloseReason::Died => CloseReason::Died,
            EarlyCloseReason::Improved => CloseReason::Improved,
        };
        let referral = self.require_open_referral(operation.referral)?;
        self.check_referral_access(&referral)?;
        // Once the patient has arrived, the referral can be closed early only because of a death.
        let stage = referral.stage;
        let has_arrived =
            matches!(stage, Stage::Arrived | Stage::Admitted | Stage::ReturnOwed | Stage::Returned);
        if has_arrived && reason != CloseReason::Died {
            return Err(Rejection::WrongStage { stage });
        }

        if let (CloseReason::Died, Some(person)) = (reason, referral.person) {
            self.mark_dead(self.identified_casualty(operation.referral));
            self.note_death_effects(person);
        }
        self.close_referral(operation.referral, reason);
        if let (CloseReason::Died, Some(person)) = (reason, referral.person) {
            self.on_death(person);
        }
        self.close_waiting_duplicates(operation.referral, reason);
        self.update_escalations(operation.referral);
        Ok(self.referral_result(operation.referral))
    }
}
