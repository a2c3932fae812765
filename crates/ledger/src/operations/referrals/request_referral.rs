//! Request a referral.

use super::offering::Advice;
use crate::bound::Bound;
use crate::events::referral::Referred;
use crate::limits::{REFERRALS_MAX, REFERRALS_PER_PERSON_MAX, URGENT_REFERRALS_PER_PERSON_MAX};
use crate::model::{
    Added, Author, FacilityId, Moment, Need, PersonId, Referral, ReferralId, Role, Stage,
    Suggestion, Triage,
};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;
use alloc::vec::Vec;

/// Creates a referral. It starts searching if a triage level is given, and otherwise waits for a
/// person to assign one.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct RequestReferral {
    /// The referring facility; `None` for a citizen's self-referral.
    pub origin: Option<FacilityId>,
    /// The patient, if known.
    pub person: Option<PersonId>,
    /// The care that the patient needs. It must include the origin for travel times.
    pub need: Need,
    /// The triage level assigned by a person.
    pub triage: Option<Triage>,
    /// The triage level suggested by a rule set.
    pub suggested: Option<Suggestion>,
    /// The facility where the patient is already known; the origin by default.
    pub known_at: Added<FacilityId>,
    /// A search result computed in advance.
    pub advice: Advice,
}

impl RequestReferral {
    /// Returns the new referral. Rejections, in order: [`Refusal::RoleMissing`] for an anonymous or
    /// unauthorised caller, or a citizen who sets a triage level or origin;
    /// [`Refusal::OutOfBounds`], [`Refusal::UnknownFacility`], [`Refusal::FacilityClosed`],
    /// [`Refusal::PersonMissing`], [`Refusal::UnknownPerson`], [`Refusal::PersonErased`],
    /// [`Refusal::PersonDied`], [`Refusal::OutOfBounds`] for too many referrals of one person,
    /// [`Refusal::TooManyReferrals`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let author = step.author.ok_or(Refusal::RoleMissing)?;
        if author.role == Role::Citizen && (self.triage.is_some() || self.origin.is_some()) {
            return Err(Refusal::RoleMissing);
        }
        if !self.need.is_sound() {
            return Err(Refusal::OutOfBounds { bound: Bound::Need });
        }
        if let Some(origin) = self.origin {
            step.state.open_facility(origin)?;
        }
        // The facility with the patient's records must exist, but may be closed.
        if self.known_at.0.is_some_and(|id| step.state.facilities.get(id.0.into()).is_none()) {
            return Err(Refusal::UnknownFacility);
        }
        // The policy decides whether a registered person is required. A merged ID is resolved to
        // the current one.
        step.state.patient(self.person, step.moment)?;
        step.state.living(self.person)?;
        let now = |id| step.state.people.person(id).map_or(id, |(now, _)| now);
        let person = self.person.map(now);
        let mut referral = self.referral(author, step.moment);
        // Emergencies have a higher limit, so that unclosed referrals do not block them.
        let urgent = referral.urgency().is_some_and(|triage| step.state.is_emergency(triage));
        let most = if urgent { URGENT_REFERRALS_PER_PERSON_MAX } else { REFERRALS_PER_PERSON_MAX };
        if person.is_some_and(|person| step.state.referrals.of(person).count() >= most) {
            return Err(Refusal::OutOfBounds { bound: Bound::Referrals });
        }
        if step.state.referrals.records.len() >= REFERRALS_MAX {
            return Err(Refusal::TooManyReferrals);
        }

        let id = ReferralId(step.state.referrals.next);
        step.state.referrals.next += 1;
        referral.person = person;
        referral.deadline = referral.clock(&step.state.clocks(self.origin));
        step.state.enter_referral(id, referral);
        let (origin, need) = (self.origin, self.need);
        step.referred(id, None, Referred::Requested { origin, need });
        if self.triage.is_some() || self.suggested.is_some() {
            let (triage, suggested) = (self.triage, self.suggested);
            step.referred(id, None, Referred::Triaged { triage, suggested });
        }
        step.advised(id, &self.advice);
        step.stands(id)
    }

    /// Builds the referral that this request creates at `moment`, without its deadline.
    #[must_use]
    pub const fn referral(&self, author: Author, moment: Moment) -> Referral {
        Referral {
            origin: self.origin,
            person: self.person,
            need: self.need,
            triage: self.triage,
            suggested: self.suggested,
            author,
            requested: moment,
            round: 0,
            stage: if self.triage.is_some() { Stage::Searching } else { Stage::Requested },
            since: moment,
            deadline: Moment::MAX,
            expected: Moment::ZERO,
            announced: Moment::ZERO,
            escalated: None,
            commitment: None,
            offers: Vec::new(),
            last_offer: 0,
            passed: Vec::new(),
            decision: None,
            known_at: self.known_at,
            triaged_by: Added(None),
        }
    }
}

impl Step<'_> {
    /// Makes offers from a precomputed search result, as the cluster's worker would. If the places
    /// are gone, nothing changes and the worker searches again.
    pub(crate) fn advised(&mut self, id: ReferralId, advice: &Advice) {
        let (Some(offering), Ok(referral)) = (&advice.0, self.state.referrals.open(id)) else {
            return;
        };
        let round = referral.round;
        if offering.judge_bounds(self).is_ok() {
            let author = self.author.take();
            let presence = core::mem::take(&mut self.presence);
            offering.make(self, id, round).ok();
            (self.author, self.presence) = (author, presence);
        }
    }

    /// Returns the referral's current state, which is the result of every referral operation.
    pub(crate) fn stands(&self, id: ReferralId) -> Result<Done, Refusal> {
        let referral = self.state.referrals.known(id)?;
        let (stage, round, commitment) = (referral.stage, referral.round, referral.commitment);
        Ok(Done::Referral { referral: id, stage, round, commitment })
    }
}
