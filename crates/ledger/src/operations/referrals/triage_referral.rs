//! Set a referral's triage level.

use super::offering::Advice;
use crate::events::Happening;
use crate::events::referral::Referred;
use crate::model::{
    Added, Author, CommitmentId, OfferAnswer, OfferKind, Referral, ReferralId, Stage, Suggestion,
    Triage,
};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;
use alloc::vec::Vec;

/// Sets the level assigned by a person, the level suggested by a rule set, or both. Unset fields
/// keep their values. A person may raise or lower their level; the more urgent of the two applies.
///
/// If the urgency rises, open offers get the shorter answer time of the new level. If it becomes an
/// emergency, no answer is awaited: a held place is booked, unless a nearer one is found.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct TriageReferral {
    /// The referral.
    pub referral: ReferralId,
    /// The triage level assigned by a person.
    pub triage: Option<Triage>,
    /// The triage level suggested by a rule set.
    pub suggested: Option<Suggestion>,
    /// A search result computed in advance, used if the referral becomes an emergency.
    pub advice: Advice,
}

impl TriageReferral {
    /// Rejections, in order: [`Refusal::RoleMissing`] (also for a citizen),
    /// [`Refusal::UnknownReferral`], [`Refusal::Forgotten`], [`Refusal::ReferralClosed`],
    /// [`Refusal::WrongStage`] once the patient has arrived.
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let author = step.author.ok_or(Refusal::RoleMissing)?;
        let known = step.state.referrals.open(self.referral)?;
        let stage = known.stage;
        if stage >= Stage::Arrived {
            return Err(Refusal::WrongStage { stage });
        }

        let changed = self.upon(known, author, |triage| step.state.is_emergency(triage));
        let worse = changed.urgency().filter(|_| changed.is_worse_than(known));
        let (triage, suggested) = (changed.triage, changed.suggested);
        // Notify the facility that expects the patient, so that it can prepare.
        let expects = changed.commitment.filter(|_| stage.is_on_the_way());
        step.state.change_referral(self.referral, |referral| *referral = changed);
        let at = expects.and_then(|booking| step.facility_of(booking));
        step.referred(self.referral, at, Referred::Triaged { triage, suggested });
        match worse.filter(|_| stage == Stage::Offered) {
            Some(triage) if step.state.is_emergency(triage) => {
                step.take_in(self.referral, &self.advice);
            }
            Some(triage) => step.hurry(self.referral, triage),
            None => {}
        }
        step.stands(self.referral)
    }

    /// Returns the referral after this triage, without updating its offers or deadline.
    #[must_use]
    pub fn upon(
        &self,
        referral: &Referral,
        author: Author,
        is_emergency: impl Fn(Triage) -> bool,
    ) -> Referral {
        let mut changed = referral.clone();
        changed.triage = self.triage.or(referral.triage);
        changed.suggested = self.suggested.or(referral.suggested);
        if changed.urgency() == referral.urgency() {
            return changed;
        }
        // Invalidate proposals made for the previous urgency.
        changed.round += 1;
        changed.triaged_by = Added(Some(author));
        if referral.stage == Stage::Requested {
            changed.stage = Stage::Searching;
            changed.escalated = None;
        }
        if matches!(referral.stage, Stage::Searching | Stage::Offered)
            && changed.is_worse_than(referral)
        {
            // The time limit has changed, so the referral escalates again when that passes.
            changed.escalated = None;
            if changed.urgency().is_some_and(is_emergency) {
                changed.forgive_silence();
            }
        }
        changed
    }
}

impl Referral {
    fn is_worse_than(&self, before: &Self) -> bool {
        self.urgency().zip(before.urgency()).is_some_and(|(now, before)| now < before)
    }

    /// Makes services that did not answer eligible again. An emergency needs no answer, and one of
    /// them may be the nearest.
    fn forgive_silence(&mut self) {
        let offers = &self.offers;
        self.passed.retain(|service| {
            let asked = offers.iter().rev().find(|offer| offer.service == *service);
            asked.is_none_or(|offer| offer.answer != OfferAnswer::Unanswered)
        });
    }
}

impl Step<'_> {
    /// Shortens the deadlines of open offers to the answer time of the new level.
    fn hurry(&mut self, id: ReferralId, triage: Triage) {
        let seconds = self.state.referral_times().answer.of(triage);
        let deadline = self.moment.plus_seconds(seconds);
        let hurried = self.state.change_referral(id, |referral| {
            let open = referral.offers.iter_mut().filter(|one| one.answer == OfferAnswer::Open);
            let later = open.filter(|offer| offer.deadline > deadline);
            let hurried = later.map(|offer| {
                offer.deadline = deadline;
                (offer.number, offer.kind)
            });
            hurried.collect::<Vec<_>>()
        });
        for (number, kind) in hurried {
            if let OfferKind::Held(hold) = kind {
                self.state.set_deadline(hold, deadline);
                let at = self.facility_of(hold);
                self.happened(at, Happening::Extended { commitment: hold, deadline });
            }
            self.tell(id, number);
        }
    }

    /// Handles an offered referral that became an emergency. Open offers end, and the patient gets
    /// the nearer of the search result and the place already held.
    fn take_in(&mut self, id: ReferralId, advice: &Advice) {
        let Ok(referral) = self.state.referrals.open(id) else { return };
        let kept = referral.open_offers().find_map(|offer| match offer.kind {
            OfferKind::Held(hold) => Some((offer.number, hold)),
            OfferKind::Invited | OfferKind::Notified(_) => None,
        });
        self.end_others(id, kept.map(|(number, _)| number), OfferAnswer::Ended);
        self.advised(id, advice);
        let waits = self.state.referrals.open(id).is_ok_and(|now| now.stage == Stage::Offered);
        let Some((number, hold)) = kept.filter(|_| waits) else { return };
        match self.book_kept(id, number, hold) {
            // If the emergency is no sufficient basis, the patient may still consent.
            Ok(()) | Err(Refusal::AwaitingAnswer { .. }) => {}
            Err(_) => self.end_others(id, None, OfferAnswer::Ended),
        }
    }

    /// Books a held place for an emergency patient and notifies its facility.
    fn book_kept(
        &mut self,
        id: ReferralId,
        number: u32,
        hold: CommitmentId,
    ) -> Result<(), Refusal> {
        let referral = self.state.referrals.open(id)?;
        self.no_hoarding(id, referral)?;
        let triage = referral.urgency();
        if self.state.known(hold)?.deadline <= self.moment {
            return Err(Refusal::Expired);
        }
        let basis = self.permitted_in_danger(hold, triage)?;
        self.rebase(hold, basis);
        self.book(hold);
        let deadline = self.state.known(hold)?.deadline;
        self.state.change_referral(id, |referral| {
            let offer = referral.offers.iter_mut().find(|offer| offer.number == number);
            if let Some(offer) = offer {
                (offer.kind, offer.answer) = (OfferKind::Notified(hold), OfferAnswer::Accepted);
                (offer.deadline, offer.basis) = (deadline, Added(basis));
            }
        });
        self.tell(id, number);
        Ok(())
    }
}
