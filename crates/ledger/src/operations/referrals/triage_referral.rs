//! Set a referral's triage level.

use super::offering::InitialOffering;
use super::redirect_referral::RedirectReferral;
use crate::events::EventKind;
use crate::events::referral::ReferralEvent;
use crate::model::{
    Author, CommitmentId, Feature, OfferAnswer, OfferKind, Place, Referral, ReferralId, Role,
    Stage, Suggestion, Triage,
};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;
use alloc::vec::Vec;

/// Sets the triage level assigned by a staff member, the level suggested by a rule set, or both.
/// Unset fields keep their values. The assigned level may be raised or lowered; the more urgent of
/// the two levels applies.
///
/// If the urgency rises, open offers get the shorter answer time of the new level. If the referral
/// becomes an emergency, it stops waiting for facilities to answer: a held place is booked, unless
/// a nearer one is found. An incident's patient who has not departed also moves to a nearer bed.
/// A routine referral that becomes urgent searches again, because its slot is days away. If the
/// referral stops being an emergency before the patient leaves, its place needs another basis.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct TriageReferral {
    /// The referral.
    pub referral: ReferralId,
    /// The triage level assigned by a staff member.
    pub triage: Option<Triage>,
    /// The triage level suggested by a rule set.
    pub suggested: Option<Suggestion>,
    /// A search result computed in advance, used if the referral becomes an emergency.
    pub initial_offering: InitialOffering,
    /// The [`Referral::etag`](crate::model::Referral::etag) that the author saw.
    #[added(ReferralEtags)]
    pub etag: Option<u64>,
}

impl TriageReferral {
    /// Rejections, in order: [`Rejection::RoleMissing`] (also for a citizen),
    /// [`Rejection::UnknownReferral`], [`Rejection::Forgotten`], [`Rejection::ReferralClosed`],
    /// [`Rejection::WrongStage`] once the patient has arrived, [`Rejection::ReferralMoved`] for an
    /// outdated `etag`.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let author = context.author.ok_or(Rejection::RoleMissing)?;
        let current = context.state.referrals.find_open(self.referral)?;
        let stage = current.stage;
        let person = current.person;
        if stage >= Stage::Arrived {
            return Err(Rejection::WrongStage { stage });
        }
        current.check_etag(self.etag)?;

        let mut changed =
            self.triaged_referral(current, author, |triage| context.state.is_emergency(triage));
        context.attribute_emergency(current, &mut changed);
        let raised_to = if changed.is_more_urgent_than(current) { changed.urgency() } else { None };
        let may_move = context.state.yields_to_emergencies(current)
            && !context.state.yields_to_emergencies(&changed)
            && current.pending_booking().is_some()
            && stage < Stage::Departed;
        let crosses_threshold = context.state.is_emergency_referral(current)
            != context.state.is_emergency_referral(&changed);
        let was_routine = context.state.answer_working_days(current).is_some();
        let is_routine = context.state.answer_working_days(&changed).is_some();
        let triage = changed.triage;
        let suggested = changed.suggested;
        // Notify the facility that expects the patient, so that it can prepare.
        let booking_id = if stage.is_on_the_way() { changed.commitment } else { None };
        context.state.update_referral(self.referral, |referral| *referral = changed);
        let at = booking_id.and_then(|booking| context.facility_of(booking));
        context.emit_referral_event(
            self.referral,
            at,
            ReferralEvent::Triaged { triage, suggested },
        );
        if crosses_threshold {
            context.review_emergency_basis(self.referral);
        }
        let raised_to = if stage == Stage::Offered && !is_routine { raised_to } else { None };
        match raised_to {
            Some(_) if was_routine => {
                context.end_other_offers(self.referral, None, OfferAnswer::Ended);
            }
            Some(triage) if context.state.is_emergency(triage) => {
                context.place_emergency_patient(self.referral, &self.initial_offering);
            }
            Some(triage) => context.shorten_offer_deadlines(self.referral, triage),
            None => {}
        }
        let best = self.initial_offering.0.as_ref().and_then(|it| it.candidates.first());
        if may_move && let Some(&Place::Bed(ward)) = best {
            let initial_offering = self.initial_offering.clone();
            let redirect =
                RedirectReferral { referral: self.referral, ward, initial_offering, etag: None };
            // After a rejection, the patient keeps their bed and the new level.
            redirect.apply(context).ok();
        }
        if let Some(person) = person {
            context.resolve_duplicate_referrals(person);
        }
        context.referral_result(self.referral)
    }

    /// Returns a copy of the referral with the new triage levels applied. Its offers and deadline
    /// are not updated.
    #[must_use]
    pub fn triaged_referral(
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
        // Start a new round, so that search results computed for the previous urgency are rejected.
        changed.round += 1;
        changed.triaged_by = Some(author);
        if referral.stage == Stage::Requested {
            changed.stage = Stage::Searching;
            changed.escalated = None;
        }
        if matches!(referral.stage, Stage::Searching | Stage::Offered)
            && changed.is_more_urgent_than(referral)
        {
            // The time limit has changed, so clear the escalation. The referral is escalated again
            // when the new limit passes.
            changed.escalated = None;
            if changed.urgency().is_some_and(is_emergency) {
                changed.retry_unanswered_services();
            }
        }
        changed
    }
}

impl ApplyContext<'_> {
    /// Records on whose word a referral that the caller triages is an emergency. A receiver who
    /// only changes the level of an emergency has not declared it.
    fn attribute_emergency(&self, before: &Referral, after: &mut Referral) {
        let state = &*self.state;
        after.unconfirmed_emergency = None;
        if !state.level.supports(Feature::NoteAccess) || !state.is_emergency_referral(after) {
            return;
        }

        let facilities = before.managing_facility().zip(self.caller.facility);
        let is_sender =
            self.author.is_some_and(|it| it == before.author || it.role == Role::Operator)
                || facilities.is_some_and(|(sender, own)| {
                    state.surviving_facility(sender) == state.surviving_facility(own)
                });

        if is_sender {
            if before.unconfirmed_emergency.is_some() {
                after.triaged_by = self.author;
            }
        } else if state.is_emergency_referral(before) {
            after.triaged_by = before.triaged_by;
            after.unconfirmed_emergency = before.unconfirmed_emergency;
        } else {
            after.unconfirmed_emergency = Some(true);
        }
    }
}

impl Referral {
    fn is_more_urgent_than(&self, before: &Self) -> bool {
        self.urgency().zip(before.urgency()).is_some_and(|(now, before)| now < before)
    }

    /// Lets the search consider again the services that were skipped for not answering an offer. An
    /// emergency patient is placed without waiting for an answer, and one of those services may be
    /// the nearest.
    fn retry_unanswered_services(&mut self) {
        let offers = &self.offers;
        self.skipped_services.retain(|service| {
            let last_offer = offers.iter().rev().find(|offer| offer.service == *service);
            last_offer.is_none_or(|offer| offer.answer != OfferAnswer::Unanswered)
        });
    }
}

impl ApplyContext<'_> {
    /// Shortens the deadlines of open offers to the answer time of the new level.
    fn shorten_offer_deadlines(&mut self, id: ReferralId, triage: Triage) {
        let seconds = self.state.referral_times().answer.seconds_for(triage);
        let deadline = self.moment.plus_seconds(seconds);
        let shortened = self.state.update_referral(id, |referral| {
            let open = referral
                .offers
                .iter_mut()
                .filter(|candidate| candidate.answer == OfferAnswer::Open);
            let later = open.filter(|offer| offer.deadline > deadline);
            let shortened = later.map(|offer| {
                offer.deadline = deadline;
                (offer.number, offer.kind)
            });
            shortened.collect::<Vec<_>>()
        });
        for (number, kind) in shortened {
            if let OfferKind::Held(hold) = kind {
                self.state.set_deadline(hold, deadline);
                let at = self.facility_of(hold);
                let is_booking = None;
                self.emit(at, EventKind::Extended { commitment: hold, deadline, is_booking });
            }
            self.emit_offer(id, number);
        }
    }

    /// Places a patient whose referral became an emergency while it had open offers. The patient
    /// gets the place from `initial_offering` if that can be booked, and otherwise the place
    /// already held. The other offers end.
    fn place_emergency_patient(&mut self, id: ReferralId, initial_offering: &InitialOffering) {
        let Ok(referral) = self.state.referrals.find_open(id) else { return };
        let held = referral.open_offers().find_map(|offer| match offer.kind {
            OfferKind::Held(hold) => Some((offer.number, hold)),
            OfferKind::Invited | OfferKind::Notified(_) => None,
        });
        self.end_other_offers(id, held.map(|(number, _)| number), OfferAnswer::Ended);
        self.apply_initial_offering(id, initial_offering);
        let still_offered =
            self.state.referrals.find_open(id).is_ok_and(|now| now.stage == Stage::Offered);
        if !still_offered {
            return;
        }
        let Some((number, hold)) = held else { return };
        match self.book_held_place(id, number, hold) {
            // If the emergency is not a sufficient legal basis, keep the hold, because the patient
            // may still answer the consent request.
            Ok(()) | Err(Rejection::AwaitingAnswer { .. }) => {}
            Err(_) => self.end_other_offers(id, None, OfferAnswer::Ended),
        }
    }

    /// Books a held place for an emergency patient and notifies its facility.
    fn book_held_place(
        &mut self,
        id: ReferralId,
        number: u32,
        hold: CommitmentId,
    ) -> Result<(), Rejection> {
        let referral = self.state.referrals.find_open(id)?;
        self.check_not_placed_elsewhere(id, referral)?;
        let triage = referral.urgency();
        if self.state.find_commitment(hold)?.deadline <= self.moment {
            return Err(Rejection::Expired);
        }
        let basis = self.basis_in_emergency(hold, triage)?;
        self.set_basis(hold, basis);
        self.book(hold);
        let deadline = self.state.find_commitment(hold)?.deadline;
        self.state.update_referral(id, |referral| {
            let offer = referral.offers.iter_mut().find(|offer| offer.number == number);
            if let Some(offer) = offer {
                offer.kind = OfferKind::Notified(hold);
                offer.answer = OfferAnswer::Accepted;
                offer.deadline = deadline;
                offer.basis = basis;
            }
        });
        self.emit_offer(id, number);
        Ok(())
    }
}
