//! Ask for a place for somebody, and follow them until they are back.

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

/// Asks for a place for somebody. A desk that has triaged already says so at once; without a
/// human's level the request waits for one.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct RequestReferral {
    /// The facility that refers; none when a citizen asks for themself.
    pub origin: Option<FacilityId>,
    /// For whom.
    pub person: Option<PersonId>,
    /// What is needed; it says from where the way is counted.
    pub need: Need,
    /// How urgent a human says it is.
    pub triage: Option<Triage>,
    /// How urgent a rule set says it is.
    pub suggested: Option<Suggestion>,
    /// Where the person is known already; at the origin where nobody says otherwise.
    pub known_at: Added<FacilityId>,
    /// What a search found beforehand.
    pub advice: Advice,
}

impl RequestReferral {
    /// Answers with the referral's number. Refusals, in order: [`Refusal::RoleMissing`] without an
    /// author who may ask, or for a level of urgency that is a citizen's own;
    /// [`Refusal::OutOfBounds`], [`Refusal::UnknownFacility`], [`Refusal::FacilityClosed`],
    /// [`Refusal::PersonMissing`], [`Refusal::UnknownPerson`], [`Refusal::PersonErased`],
    /// [`Refusal::PersonDied`], [`Refusal::OutOfBounds`] for too many of one person,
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
        // Their record is where it is, be the facility open or not.
        if self.known_at.0.is_some_and(|id| step.state.facilities.get(id.0.into()).is_none()) {
            return Err(Refusal::UnknownFacility);
        }
        // Whether there must be a person, and a registered one, is policy's; whoever is registered
        // goes by their number of now.
        step.state.patient(self.person, step.moment)?;
        step.state.living(self.person)?;
        let now = |id| step.state.people.person(id).map_or(id, |(now, _)| now);
        let person = self.person.map(now);
        let mut referral = self.referral(author, step.moment);
        // Nobody in danger is turned away for what somebody forgot to close.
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

    /// The referral that this becomes when it is agreed on at this moment, before its clock is set.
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
    /// Offers what was found beforehand, as the cluster's worker would. What cannot be had any more
    /// changes nothing: the worker searches anew.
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

    /// The answer of every act on a referral: how it stands now.
    pub(crate) fn stands(&self, id: ReferralId) -> Result<Done, Refusal> {
        let referral = self.state.referrals.known(id)?;
        let (stage, round, commitment) = (referral.stage, referral.round, referral.commitment);
        Ok(Done::Referral { referral: id, stage, round, commitment })
    }
}
