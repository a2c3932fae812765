//! Referrals, which track a patient's need from the request until their return (*referencia y
//! contrarreferencia* in NOM-046-SSA2).
//!
//! Every stage has an owner, a timer and a timeout action. A referral without a place stays in the
//! search and appears on a worklist.
//!
//! | stage | owner | timer | on timeout |
//! |---|---|---|---|
//! | requested | sending desk | triage limit, or the suggested level's | escalated; expired |
//! | searching | worker; once escalated, | triage level's limit | escalated, search continues; |
//! | | sending desk | | expired |
//! | offered | offered facilities | the offer's deadline | unanswered; searching if the last |
//! | | | and, unless routine, the triage level's limit | escalated |
//! | accepted, transport arranged, | sending desk | arrival deadline | escalated; no-show |
//! | departed | | | |
//! | | | and an acknowledgement's limit | the sender must telephone |
//! | | | and the destination's next review | escalated if it has an alert |
//! | arrived | receiving facility | 12 hours (NOM-027-SSA3, 5.6) | escalated repeatedly |
//! | admitted | receiving facility | expiry limit | escalated repeatedly |
//! | return owed | receiving facility | return limit | escalated; closed as unreturned |
//! | returned | origin | time of the visit | escalated; no-show, unreturned |
//! | closed | none | one day, or 30 for a reply | evicted; remains in the journal |
//!
//! A no-show closes the referral. However, if a caller takes back a bed that is still waiting for
//! the patient, the search resumes. If a visit's outcome is never reported, the return is owed and
//! escalated at once.
//!
//! The action after a semicolon happens the policy's expiry time after the escalation, or when the
//! requested slot window has passed. A referral whose patient occupies a bed never expires: its
//! owner is reminded until they act. [`Referral::next_deadline`] implements the third column and
//! `ApplyContext::on_referral_timer` the last.

use super::acknowledgement::Acknowledgement;
use super::alert::DestinationWatch;
use super::coordination::{BookedBed, CallParty, CallResult, Coordination, Crew};
use super::decision::Decision;
use super::incident::{Incident, IncidentMember};
use super::note::{ReferralNote, ReferralNotes};
use super::offer::{Offer, OfferAnswer, OfferKind};
use super::pathway::{Pathway, Treatment};
use super::queue_priority::QueuePriority;
use super::stage::{CloseReason, Stage};
use super::times::ByTriage;
use super::transfer_text::TransferText;
use crate::limits::{
    ADMISSION_TIMEOUT_SECONDS, CLOSED_REFERRAL_RETENTION_SECONDS, ESCALATION_DELAY_SECONDS_MIN,
    REPLY_RETENTION_SECONDS,
};
use crate::model::beds::need::{Need, NeedKind};
use crate::model::catalogue::capability::CapabilitySet;
use crate::model::cluster::author::Author;
use crate::model::commitment::Place;
use crate::model::consent::basis::Triage;
use crate::model::ids::{CommitmentId, FacilityId, ServiceId};
use crate::model::moment::Moment;
use crate::model::people::death::EndedReferral;
use crate::model::people::person::PersonId;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// A referral of a patient to another facility.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Referral {
    /// The referring facility. `None` for a citizen's self-referral, which has no return stage.
    pub origin: Option<FacilityId>,
    /// The patient, if known.
    pub person: Option<PersonId>,
    /// The care that the patient needs.
    pub need: Need,
    /// The triage level assigned by a staff member, as opposed to the level suggested by a rule
    /// set.
    pub triage: Option<Triage>,
    /// The triage level suggested by a rule set.
    pub suggested: Option<Suggestion>,
    /// The caller who requested the referral.
    pub author: Author,
    /// The time of the request.
    pub requested: Moment,
    /// A counter that is incremented whenever the offers or the urgency change. A proposal of
    /// offers that cites an earlier round is rejected, so the referral worker can safely resend its
    /// proposals after a crash.
    pub round: u32,
    /// The current stage.
    pub stage: Stage,
    /// The time at which the current stage began. `Requested`, `Searching` and `Offered` count as
    /// one stage here: the search for a place.
    pub since: Moment,
    /// The time of the next automatic transition.
    pub deadline: Moment,
    /// The time by which the patient should arrive: the bed's arrival deadline or the slot's start.
    /// [`Moment::ZERO`] without a booking.
    pub expected_arrival: Moment,
    /// The estimated arrival time announced by the transport; [`Moment::ZERO`] if none.
    pub announced_arrival: Moment,
    /// The time at which the referral was last escalated to the staff worklist; `None` if its
    /// current stage has not timed out and its bed has no alert.
    pub escalated: Option<Moment>,
    /// The hold or booking that currently reserves a place for this referral.
    pub commitment: Option<CommitmentId>,
    /// All open offers and the most recent finished ones.
    pub offers: Vec<Offer>,
    /// The number of the newest offer.
    pub last_offer: u32,
    /// Services that declined or did not answer. They get no new offer until the search is widened.
    pub skipped_services: Vec<ServiceId>,
    /// The record of the ranking that produced the latest offers, or of the latest ranking that
    /// found no place to offer.
    pub decision: Option<Arc<Decision>>,
    /// The facility where the patient is already known, if specified.
    #[added]
    pub known_at: Option<FacilityId>,
    /// The caller who assigned the triage level, if that happened after the request.
    #[added]
    pub triaged_by: Option<Author>,
    /// Set if staff other than the sender's made it an emergency, until the sender confirms that.
    #[added]
    pub unconfirmed_emergency: Option<bool>,
    /// The ward whose bed the referral lost, until staff record transport to another ward or
    /// choose one.
    #[added]
    pub lost_ward: Option<ServiceId>,
    /// The stage and booking that an early close ended, so that a correction can restore them.
    /// During the patient's stay, it holds the transport that their arrival ended.
    #[added]
    pub before_close: Option<EndedReferral>,
    /// The ward's acknowledgement, while an emergency patient is on the way to a bed.
    #[added]
    pub acknowledgement: Option<Acknowledgement>,
    /// The incident that the patient belongs to.
    #[added]
    pub member: Option<Arc<IncidentMember>>,
    /// The clinical notes; unset if none was ever written.
    #[added]
    pub notes: Option<Arc<ReferralNotes>>,
    /// What the booked bed is checked against.
    #[added]
    pub watch: Option<DestinationWatch>,
    /// The regulator, calls, texts and crew; unset until there is one.
    #[added]
    pub coordination: Option<Arc<Coordination>>,
    /// Set if the sender asked for this bed as well as the patient's others.
    #[added]
    pub additional: Option<bool>,
}

/// The triage level that a rule set derives from a questionnaire. It can raise the urgency that a
/// staff member assigned, but never lower it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Suggestion {
    /// The suggested level.
    pub triage: Triage,
    /// The rule set's version.
    pub rules: u32,
    /// The rules that matched, as a bit mask indexed by rule number.
    pub reasons: u64,
}

/// The stage timeouts that apply to one referral.
#[derive(Clone, Copy, Debug)]
pub(crate) struct StageTimeouts {
    /// Seconds within which a place must be found, per triage level.
    pub within: ByTriage,
    pub triage_seconds: u64,
    pub return_seconds: u64,
    pub expire_seconds: u64,
    /// Whether routine referrals are answered in working days.
    pub has_working_days: bool,
}

impl Referral {
    /// Returns the more urgent of the assigned and the suggested triage level, or `None` until a
    /// staff member has assigned one.
    #[must_use]
    pub fn urgency(&self) -> Option<Triage> {
        let suggested = self.suggested.map(|suggestion| suggestion.triage);
        self.triage.map(|triage| suggested.map_or(triage, |suggested| triage.min(suggested)))
    }

    /// Returns the facility where the patient is already known. Defaults to the referring facility.
    #[must_use]
    pub fn known_at_facility(&self) -> Option<FacilityId> {
        self.known_at.or(self.origin)
    }

    /// Returns the caller who assigned the triage level. Defaults to the caller who requested the
    /// referral.
    #[must_use]
    pub fn triaged_by(&self) -> Author {
        self.triaged_by.unwrap_or(self.author)
    }

    /// Returns the incident that the patient belongs to.
    #[must_use]
    pub fn incident(&self) -> Option<&Incident> {
        self.member.as_ref().map(|member| &member.incident)
    }

    /// Whether the patient may have been injured in an incident. An evacuee's need is known, and so
    /// is that of a patient on another pathway.
    #[must_use]
    pub fn is_casualty(&self) -> bool {
        self.incident().is_some_and(|incident| incident.profile.evacuated.is_none())
            && matches!(self.need.pathway, None | Some(Pathway::Trauma))
    }

    /// Returns the facility whose staff act as the sender: the origin, or else the incident's.
    #[must_use]
    pub fn managing_facility(&self) -> Option<FacilityId> {
        self.origin.or_else(|| self.incident()?.facility)
    }

    /// Returns the clinical notes, oldest first.
    #[must_use]
    pub fn notes(&self) -> &[ReferralNote] {
        self.notes.as_deref().map(|notes| notes.entries.as_slice()).unwrap_or_default()
    }

    /// Whether the receiver has written advice or a counter-referral.
    #[must_use]
    pub fn has_reply(&self) -> bool {
        self.notes().iter().any(|note| note.kind.is_reply())
    }

    /// Returns the offer that was accepted, also after the patient's discharge.
    #[must_use]
    pub fn acceptance(&self) -> Option<&Offer> {
        self.offers.iter().find(|offer| offer.answer == OfferAnswer::Accepted)
    }

    /// Whether the patient needs a bed and has not arrived at one yet.
    #[must_use]
    pub fn awaits_bed(&self) -> bool {
        matches!(self.need.kind, NeedKind::Bed { .. }) && self.stage < Stage::Arrived
    }

    /// Whether the patient needs an appointment, with green or blue urgency.
    #[must_use]
    pub fn is_routine(&self) -> bool {
        matches!(self.need.kind, NeedKind::Slot { .. }) && self.urgency() >= Some(Triage::Green)
    }

    /// Whether the facility that declined `offer` can take that back at `now`.
    #[must_use]
    pub fn can_reopen(&self, offer: &Offer, now: Moment) -> bool {
        self.is_routine()
            && matches!(offer.answer, OfferAnswer::Refused(_))
            && now < offer.deadline
            && matches!(self.stage, Stage::Searching | Stage::Offered)
            && self.open_offers().all(|other| other.answer == OfferAnswer::Open)
    }

    /// Returns a routine referral's accepted and declined offers, until the patient arrives.
    pub fn routine_answers(&self) -> impl Iterator<Item = &Offer> {
        let is_listed = self.is_routine() && self.stage < Stage::Arrived;
        self.offers.iter().filter(move |offer| {
            is_listed
                && matches!(
                    offer.answer,
                    OfferAnswer::Agreed | OfferAnswer::Accepted | OfferAnswer::Refused(_)
                )
        })
    }

    /// Returns the booking at which the patient is expected.
    #[must_use]
    pub const fn pending_booking(&self) -> Option<CommitmentId> {
        if self.stage.is_on_the_way() { self.commitment } else { None }
    }

    /// Returns the bed at which the patient is expected.
    #[must_use]
    pub fn expected_bed(&self) -> Option<BookedBed> {
        let bed = BookedBed { booking: self.pending_booking()?, ward: self.acceptance()?.service };
        self.awaits_bed().then_some(bed)
    }

    /// Whether it is a regulator's case: a bed that is urgent or untriaged, until the arrival.
    #[must_use]
    pub fn is_regulated(&self) -> bool {
        self.awaits_bed() && self.urgency().is_none_or(|triage| triage <= Triage::Yellow)
    }

    /// Returns the crew that has a link.
    #[must_use]
    pub fn crew(&self) -> Option<&Crew> {
        self.coordination.as_ref()?.crew.as_ref()
    }

    /// Returns a hash of what staff must have seen to change the destination or the triage level.
    #[must_use]
    pub fn etag(&self) -> u64 {
        let is_at_door = self.journey().at_door_since().is_some();
        crate::record_hash(0, &(self.pending_booking(), self.urgency(), is_at_door))
    }

    /// Whether the crew, with or without a link, may not know where the patient is to go now.
    #[must_use]
    pub fn awaits_crew_confirmation(&self) -> bool {
        self.coordination.as_ref().zip(self.expected_bed()).is_some_and(|(it, bed)| {
            it.rerouted || it.crew.as_ref().is_some_and(|crew| crew.known != bed || crew.resumed)
        })
    }

    /// Returns when the current ward or the crew said that they are unable, unless they have
    /// confirmed the bed since.
    #[must_use]
    pub fn refusal_time(&self, party: CallParty) -> Option<Moment> {
        let last_decision = self.coordination.as_ref()?.calls.iter().rfind(|call| {
            call.party == party
                && call.bed == self.expected_bed()
                && matches!(call.result, CallResult::Confirmed | CallResult::Unable)
        })?;
        let confirmed =
            self.crew().filter(|_| party == CallParty::Crew).and_then(|it| it.confirmed);

        let stands =
            last_decision.result == CallResult::Unable && confirmed < Some(last_decision.recorded);
        stands.then_some(last_decision.recorded)
    }

    /// Whether a ward has said on the telephone that it cannot receive the patient.
    #[must_use]
    pub fn was_unable(&self, ward: ServiceId) -> bool {
        self.coordination.iter().flat_map(|it| &it.calls).any(|call| {
            (call.party, call.result) == (CallParty::Destination, CallResult::Unable)
                && call.bed.is_some_and(|bed| bed.ward == ward)
        })
    }

    /// Returns the texts about the transfer, oldest first.
    #[must_use]
    pub fn texts(&self) -> &[TransferText] {
        self.coordination.as_ref().map_or(&[], |coordination| &coordination.texts)
    }

    /// Returns the text with this number, unless it is too old to be kept.
    #[must_use]
    pub fn text(&self, number: u32) -> Option<&TransferText> {
        self.texts().iter().find(|text| text.number == number)
    }

    /// Returns the number of the next text about the transfer.
    #[must_use]
    pub fn next_text_number(&self) -> u32 {
        self.texts().last().map_or(1, |text| text.number + 1)
    }

    pub(crate) fn coordination_mut(&mut self) -> &mut Coordination {
        Arc::make_mut(self.coordination.get_or_insert_default())
    }

    /// Returns the pathway's treatment for which a bed was offered or booked.
    #[must_use]
    pub fn treatment(&self) -> Option<Treatment> {
        if self.stage == Stage::Searching { None } else { self.decision.as_ref()?.treatment }
    }

    /// Returns the capabilities that the patient relies on at the offered or booked ward.
    pub(crate) fn expected_capabilities(&self) -> CapabilitySet {
        self.need.for_treatment(self.treatment()).required()
    }

    /// Returns the time at which a travelling patient's destination must be checked again.
    pub(crate) fn next_review(&self) -> Option<Moment> {
        self.pending_booking().and(self.watch?.next_review)
    }

    /// Returns the travel time to a ward that the last ranking found, or zero if it is not listed.
    pub(crate) fn travel_seconds(&self, ward: Place) -> u64 {
        let mut rows = self.decision.iter().flat_map(|decision| &decision.rows);
        rows.find(|row| Place::Bed(row.service) == ward).map_or(0, |row| row.travel_seconds.into())
    }

    /// Returns the travel time from the start to the expected bed, if the last ranking has it.
    #[must_use]
    pub fn recorded_travel_seconds(&self) -> Option<u32> {
        let ward = self.expected_bed()?.ward;
        let row = self.decision.as_ref()?.rows.iter().find(|row| row.service == ward)?;
        self.need.near.and(Some(row.travel_seconds))
    }

    /// Whether the ward has yet to acknowledge the patient.
    #[must_use]
    pub fn awaits_acknowledgement(&self) -> bool {
        self.acknowledgement.is_some_and(|it| it.receipt.is_none())
    }

    /// Whether the patient should have arrived by `now`, but has not.
    pub(crate) fn is_overdue(&self, now: Moment) -> bool {
        self.stage.is_on_the_way() && self.expected_arrival <= now
    }

    /// Returns its priority in the queue.
    #[must_use]
    pub fn queue_priority(&self) -> QueuePriority {
        QueuePriority::new(self.urgency().unwrap_or(Triage::Blue), self.requested)
    }

    /// Returns this referral's priority on the worklist of escalated referrals: the patient's
    /// triage level until admission, and the lowest priority afterwards. A patient who has not been
    /// triaged may be in danger, and so counts as at least yellow.
    #[must_use]
    pub fn escalation_priority(&self) -> Triage {
        if self.stage >= Stage::Admitted {
            return Triage::Blue;
        }
        let suggested = self
            .suggested
            .map_or(Triage::Yellow, |suggestion| suggestion.triage.min(Triage::Yellow));
        self.urgency().unwrap_or(suggested)
    }

    /// Returns the offer with this number.
    #[must_use]
    pub fn offer(&self, number: u32) -> Option<&Offer> {
        self.offers.iter().find(|offer| offer.number == number)
    }

    /// The offers that are open.
    pub fn open_offers(&self) -> impl Iterator<Item = &Offer> {
        self.offers.iter().filter(|offer| offer.answer.is_open())
    }

    /// Returns the open offer that is backed by this hold.
    #[must_use]
    pub fn offer_for_hold(&self, hold: CommitmentId) -> Option<&Offer> {
        self.open_offers().find(|offer| offer.kind == OfferKind::Held(hold))
    }

    /// Whether the referral's place was booked as an emergency, in which the facility is notified
    /// instead of being asked to accept.
    #[must_use]
    pub fn was_booked_in_emergency(&self) -> bool {
        let is_notified = |offer: &Offer| matches!(offer.kind, OfferKind::Notified(_));
        self.offers.iter().any(|offer| offer.answer == OfferAnswer::Accepted && is_notified(offer))
    }

    /// Returns the time of the next automatic transition: an offer's or acknowledgement's deadline,
    /// a review, the stage's timeout or, after an escalation, the expiry or next reminder.
    pub(crate) fn next_deadline(&self, timeouts: &StageTimeouts) -> Moment {
        let offer_deadline = self.open_offers().map(|offer| offer.deadline).min();
        let stage_timer = match (self.stage, self.escalated) {
            (Stage::Offered, _) if timeouts.has_working_days && self.is_routine() => Moment::MAX,
            (Stage::Closed(_), _) | (_, None) => self.stage_deadline(timeouts),
            // An escalated referral does not expire while offers are open: only their deadlines
            // apply.
            (Stage::Offered, Some(_)) => Moment::MAX,
            (Stage::Requested | Stage::Searching, Some(last)) => {
                // Expire no later than the end of the requested slot window, because the search
                // cannot succeed after that.
                last.plus_seconds(timeouts.expire_seconds).min(self.need.kind.deadline())
            }
            (_, Some(last)) => last.plus_seconds(timeouts.expire_seconds),
        };
        let acknowledgement = self.acknowledgement.and_then(Acknowledgement::timer);
        offer_deadline
            .into_iter()
            .chain(acknowledgement)
            .chain(self.next_review())
            .fold(stage_timer, Moment::min)
    }

    /// Returns the time at which the stage times out.
    fn stage_deadline(&self, timeouts: &StageTimeouts) -> Moment {
        match self.stage {
            Stage::Requested => {
                let suggested =
                    self.suggested.map(|suggestion| timeouts.within.seconds_for(suggestion.triage));
                let seconds = timeouts.triage_seconds.min(suggested.unwrap_or(u64::MAX));
                self.since.plus_seconds(seconds)
            }
            Stage::Searching | Stage::Offered => {
                let within = self.urgency().map_or(0, |triage| timeouts.within.seconds_for(triage));
                self.since.plus_seconds(within.max(ESCALATION_DELAY_SECONDS_MIN))
            }
            Stage::Accepted | Stage::TransportArranged | Stage::Departed | Stage::Returned => {
                self.expected_arrival
            }
            Stage::Arrived => self.since.plus_seconds(ADMISSION_TIMEOUT_SECONDS),
            Stage::Admitted => self.since.plus_seconds(timeouts.expire_seconds),
            Stage::ReturnOwed => self.since.plus_seconds(timeouts.return_seconds),
            Stage::Closed(
                CloseReason::Advised | CloseReason::Returned | CloseReason::Unreturned,
            ) if self.notes.is_some() => self.since.plus_seconds(REPLY_RETENTION_SECONDS),
            Stage::Closed(_) => self.since.plus_seconds(CLOSED_REFERRAL_RETENTION_SECONDS),
        }
    }
}
