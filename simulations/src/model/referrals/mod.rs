//! Requesting, triaging and closing referrals, and helpers shared by all referral operations.

pub(crate) mod clocks;
pub(crate) mod invitations;
pub(crate) mod offers;
pub(crate) mod searches;
pub(crate) mod urgency;
pub(crate) mod ways;

use super::{Mistake, Model};
use ledger::limits::{REFERRALS_MAX, REFERRALS_PER_PERSON_MAX, URGENT_REFERRALS_PER_PERSON_MAX};
use ledger::model::{
    Added, Author, CloseReason, CommitmentId, Feature, Moment, OfferAnswer, PersonId, Referral,
    ReferralId, Role, Stage, Triage,
};
use ledger::operations::{CloseReferral, Exit, RequestReferral, TriageReferral};
use ledger::{Bound, Done, Refusal};

/// The roles that may act on a referral: all but auditors.
pub(super) const ANYBODY: [Role; 4] = [Role::Desk, Role::Facility, Role::Citizen, Role::Operator];
/// The staff roles among them.
pub(super) const STAFF: [Role; 3] = [Role::Desk, Role::Facility, Role::Operator];

impl Model {
    /// Returns the author if they have one of these roles.
    pub(super) fn acting(&self, roles: &[Role]) -> Result<Author, Refusal> {
        let author = self.author.ok_or(Refusal::RoleMissing)?;
        if roles.contains(&author.role) { Ok(author) } else { Err(Refusal::RoleMissing) }
    }

    /// Returns a referral that is not closed.
    pub(super) fn open_referral(&self, id: ReferralId) -> Result<Referral, Refusal> {
        let asked = id.0 < self.next_referral;
        let unknown = if asked { Refusal::Forgotten } else { Refusal::UnknownReferral };
        let referral = self.referrals.get(&id).ok_or(unknown)?;
        match referral.stage {
            Stage::Closed(reason) => Err(Refusal::ReferralClosed { reason }),
            _ => Ok(referral.clone()),
        }
    }

    /// Returns a person's open referrals, oldest first.
    #[must_use]
    pub fn referrals_of(&self, person: PersonId) -> Vec<ReferralId> {
        let theirs = self.referrals.iter().filter(|(_, r)| r.person == Some(person));
        theirs.filter(|(_, r)| r.stage.is_open()).map(|(id, _)| *id).collect()
    }

    /// Changes a referral and recomputes its deadline from the current time limits.
    pub(super) fn change_referral(&mut self, id: ReferralId, change: impl FnOnce(&mut Referral)) {
        let Some(mut referral) = self.referrals.get(&id).cloned() else { return };
        change(&mut referral);
        referral.deadline = self.clock(&referral);
        self.referrals.insert(id, referral);
    }

    /// Sets the referral that a commitment belongs to.
    pub(super) fn name_referral(&mut self, commitment: CommitmentId, id: Option<ReferralId>) {
        self.change(commitment, |commitment| commitment.rare.referral = id);
    }

    /// Builds the result of a referral operation.
    pub(super) fn stands(&self, id: ReferralId) -> Done {
        let Referral { stage, round, commitment, .. } = self.referrals[&id];
        Done::Referral { referral: id, stage, round, commitment }
    }

    /// Returns a referral's urgency: the manual triage level, or the suggested one if that is more
    /// urgent.
    pub(super) fn urgency(&self, referral: &Referral) -> Option<Triage> {
        let human = referral.triage?;
        match referral.suggested {
            Some(said) if said.triage < human || self.errs(Mistake::SuggestionLowers) => {
                Some(said.triage)
            }
            _ => Some(human),
        }
    }

    pub(super) fn request_referral(&mut self, act: &RequestReferral) -> Result<Done, Refusal> {
        let author = self.acting(&ANYBODY)?;
        let above_them = act.triage.is_some() || act.origin.is_some();
        if author.role == Role::Citizen && above_them {
            return Err(Refusal::RoleMissing);
        }
        if !act.need.is_sound() {
            return Err(Refusal::OutOfBounds { bound: Bound::Need });
        }
        if let Some(origin) = act.origin {
            self.open_facility(origin)?;
        }
        if act.known_at.0.is_some_and(|known| !self.facilities.contains_key(&known)) {
            return Err(Refusal::UnknownFacility);
        }
        self.patient(act.person)?;
        self.is_alive(act.person)?;
        let person = act.person.map(|person| self.who(person).unwrap_or(person));
        let level = act.triage.map(|human| act.suggested.map_or(human, |s| s.triage.min(human)));
        let danger = level.is_some_and(|level| level <= self.least_emergency());
        let most = if danger { URGENT_REFERRALS_PER_PERSON_MAX } else { REFERRALS_PER_PERSON_MAX };
        if person.is_some_and(|one| self.referrals_of(one).len() >= most) {
            return Err(Refusal::OutOfBounds { bound: Bound::Referrals });
        }
        if self.referrals.len() as u64 >= REFERRALS_MAX {
            return Err(Refusal::TooManyReferrals);
        }

        let id = ReferralId(self.next_referral);
        self.next_referral += 1;
        let referral = Referral {
            origin: act.origin,
            person,
            need: act.need,
            triage: act.triage,
            suggested: act.suggested,
            author,
            requested: self.moment,
            round: 0,
            stage: if act.triage.is_none() { Stage::Requested } else { Stage::Searching },
            since: self.moment,
            deadline: Moment::MAX,
            expected: Moment::ZERO,
            announced: Moment::ZERO,
            escalated: None,
            commitment: None,
            offers: Vec::new(),
            last_offer: 0,
            passed: Vec::new(),
            decision: None,
            known_at: act.known_at,
            triaged_by: Added(None),
        };
        self.referrals.insert(id, referral);
        self.change_referral(id, |_| ());
        self.heed(id, &act.advice);
        Ok(self.stands(id))
    }

    pub(super) fn triage_referral(&mut self, act: &TriageReferral) -> Result<Done, Refusal> {
        let author = self.acting(&STAFF)?;
        let mut referral = self.open_referral(act.referral)?;
        let stage = referral.stage;
        if matches!(stage, Stage::Arrived | Stage::Admitted | Stage::ReturnOwed | Stage::Returned) {
            return Err(Refusal::WrongStage { stage });
        }

        let before = self.urgency(&referral);
        referral.triage = act.triage.or(referral.triage);
        referral.suggested = act.suggested.or(referral.suggested);
        let now = self.urgency(&referral);
        if now != before {
            referral.round += 1;
            referral.triaged_by = Added(Some(author));
        }
        if stage == Stage::Requested && referral.triage.is_some() {
            (referral.stage, referral.escalated) = (Stage::Searching, None);
        }
        let waits = stage == Stage::Searching || stage == Stage::Offered;
        let worse = now.filter(|level| waits && before.is_some_and(|before| *level < before));
        let danger = worse.is_some_and(|level| level <= self.least_emergency());
        if worse.is_some() {
            referral.escalated = None;
        }
        if danger {
            // An emergency needs no answer, so services that did not answer become eligible again.
            let Referral { offers, passed, .. } = &mut referral;
            passed.retain(|service| {
                let last = offers.iter().rfind(|offer| offer.service == *service);
                last.map(|offer| offer.answer) != Some(OfferAnswer::Unanswered)
            });
        }
        self.change_referral(act.referral, |known| *known = referral);
        match worse.filter(|_| stage == Stage::Offered && !self.errs(Mistake::UrgentWaits)) {
            Some(_) if danger => self.rescue(act.referral, &act.advice),
            Some(level) => self.hurry(act.referral, level),
            None => {}
        }
        Ok(self.stands(act.referral))
    }

    /// Returns the least urgent level that counts as an emergency.
    pub(super) fn least_emergency(&self) -> Triage {
        self.policies.last().map_or(Triage::Orange, |policy| policy.emergency)
    }

    /// Checks that the caller may act on a referral that another author may have requested.
    pub(super) fn leads(&self, referral: &Referral) -> Result<(), Refusal> {
        let asker = self.author.ok_or(Refusal::RoleMissing)?;
        let own = asker.principal == referral.author.principal;
        let may = own || asker.role == Role::Facility || asker.role == Role::Operator;
        let may = may || self.is_own(referral.person);
        // Desks handle the referrals that citizens requested themselves.
        let may = may || referral.author.role == Role::Citizen && asker.role == Role::Desk;
        let at_origin = referral.origin.is_some() && referral.origin == self.presence.facility.0;
        let may = may
            || at_origin
                && asker.role == Role::Desk
                && self.level.supports(Feature::SharedReferrals);
        if may { Ok(()) } else { Err(Refusal::NotYours) }
    }

    pub(super) fn leave(&mut self, act: &CloseReferral) -> Result<Done, Refusal> {
        let author = self.acting(&ANYBODY)?;
        let reason = match act.exit {
            Exit::Withdrawn => CloseReason::Withdrawn,
            Exit::TakenElsewhere => CloseReason::TakenElsewhere,
            // Citizens may not report a death or an improvement.
            _ if author.role == Role::Citizen => return Err(Refusal::RoleMissing),
            Exit::Died => CloseReason::Died,
            Exit::Improved => CloseReason::Improved,
        };
        let referral = self.open_referral(act.referral)?;
        self.leads(&referral)?;
        // Once the patient has arrived, only a death closes the referral before the
        // counter-referral.
        let stage = referral.stage;
        let there =
            matches!(stage, Stage::Arrived | Stage::Admitted | Stage::ReturnOwed | Stage::Returned);
        if there && reason != CloseReason::Died {
            return Err(Refusal::WrongStage { stage });
        }

        self.close_referral(act.referral, reason);
        if let (CloseReason::Died, Some(person)) = (reason, referral.person) {
            self.is_dead(person);
        }
        Ok(self.stands(act.referral))
    }
}
