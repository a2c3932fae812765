//! Undo the early close of a referral.

use crate::events::referral::ReferralEvent;
use crate::model::{CommitmentId, Ending, Referral, ReferralId, Text};
use crate::operations::Correct;
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::{ApplyContext, State};

/// Reopens a referral that was withdrawn, or whose patient improved or went elsewhere. It gets its
/// booking back if the place is still free. Otherwise it searches again, with its original
/// priority, and alerts its sender if it has lost a place.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct ReopenReferral {
    /// The referral.
    pub referral: ReferralId,
}

impl ReopenReferral {
    /// Rejections, in order: [`Rejection::RoleMissing`], [`Rejection::UnknownReferral`],
    /// [`Rejection::Forgotten`], [`Rejection::NotYours`], [`Rejection::NothingToCorrect`] (also
    /// after [`Referral::reopen_deadline`], or an erasure), [`Rejection::PersonDied`],
    /// [`Rejection::ReferralPending`] if its sender has referred the patient again.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let id = self.referral;
        let author = context.author.ok_or(Rejection::RoleMissing)?;
        let referral = context.state.referrals.find(id)?;
        if !context.may_manage_referral(referral, author) {
            return Err(Rejection::NotYours);
        }
        if referral.reopen_deadline().is_none_or(|deadline| deadline <= context.moment) {
            return Err(Rejection::NothingToCorrect);
        }
        check_patient(context.state, id, referral)?;
        let booking = referral.before_close.and_then(|ended| ended.commitment);

        context.emit_referral_event(id, None, ReferralEvent::CloseUndone);
        match booking {
            Some(booking) => restore_or_search(context, id, booking),
            None => drop(context.search_again(id)),
        }
        context.review_related_alerts(id);
        context.referral_result(id)
    }
}

/// Rejects a patient who is erased or dead, or who would have two referrals for one need.
fn check_patient(state: &State, id: ReferralId, referral: &Referral) -> Result<(), Rejection> {
    let Some(person) = referral.person else { return Ok(()) };
    let (person, _) = state.people.person(person).map_err(|_| Rejection::NothingToCorrect)?;
    state.check_alive(Some(person))?;

    // A closed referral does not follow a merge.
    let current = Referral { person: Some(person), ..referral.clone() };
    let mut others = state.referrals_of_same_kind(id, &current);
    match others.find(|(_, other)| state.has_same_sender(referral, other)) {
        Some((other, _)) => Err(Rejection::ReferralPending { referral: other }),
        None => Ok(()),
    }
}

fn restore_or_search(context: &mut ApplyContext<'_>, id: ReferralId, commitment: CommitmentId) {
    let ending = Ending::Cancelled;
    let correction = Correct { commitment, ended: Some(ending), reason: Text::default() };
    if correction.reinstate(context).is_ok() {
        return;
    }

    context.state.update_referral(id, |referral| {
        referral.before_close = None;
        referral.lost_ward = referral.accepted_offer().map(|offer| offer.service);
    });
    context.search_again(id);
    context.emit_referral_event(id, None, ReferralEvent::Reopened { commitment, ending });
    context.escalate(id);
}
