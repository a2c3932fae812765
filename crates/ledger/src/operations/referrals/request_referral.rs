//! Request a referral.

use super::offering::InitialOffering;
use crate::events::referral::ReferralEvent;
use crate::limit_kind::Limit;
use crate::limits::{REFERRALS_MAX, REFERRALS_PER_PERSON_MAX, URGENT_REFERRALS_PER_PERSON_MAX};
use crate::model::{
    Author, Case, FacilityId, Feature, InitialSummary, Moment, Need, PersonId, Referral,
    ReferralId, Role, Stage, Suggestion, Triage,
};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// Creates a referral. It starts searching for a place if a triage level is given, and otherwise
/// waits for a staff member to assign one. If it repeats an emergency that its sender has already
/// referred, it updates and returns that referral instead.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct RequestReferral {
    /// The referring facility; `None` for a citizen's self-referral.
    pub origin: Option<FacilityId>,
    /// The patient, if known.
    pub person: Option<PersonId>,
    /// The care that the patient needs. It must include the position from which travel times are
    /// measured.
    pub need: Need,
    /// The triage level assigned by a staff member.
    pub triage: Option<Triage>,
    /// The triage level suggested by a rule set.
    pub suggested: Option<Suggestion>,
    /// The facility where the patient is already known; the origin by default.
    #[added(Base)]
    pub known_at: Option<FacilityId>,
    /// The result of a search for places made before this command, so that offers can be made in
    /// the same commit.
    pub initial_offering: InitialOffering,
    /// The summary for the receiving facility.
    #[added(InitialSummaries)]
    pub summary: Option<Arc<InitialSummary>>,
    /// Whether the patient needs this bed as well as one that the sender booked directly, or in
    /// another area.
    #[added(DirectTransfers)]
    pub allow_conflict: Option<bool>,
}

impl RequestReferral {
    /// Returns the new referral. Rejections, in order: [`Rejection::RoleMissing`] for an anonymous
    /// or unauthorised caller, or a citizen who sets a triage level or origin;
    /// [`Rejection::OutOfBounds`], [`Rejection::UnknownFacility`], [`Rejection::FacilityClosed`],
    /// [`Rejection::PersonMissing`], [`Rejection::UnknownPerson`], [`Rejection::PersonErased`],
    /// [`Rejection::PersonDied`], [`Rejection::HasAnother`], [`Rejection::OutOfBounds`] for too
    /// many referrals of one person, [`Rejection::TooManyReferrals`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let author = context.author.ok_or(Rejection::RoleMissing)?;
        if author.role == Role::Citizen && (self.triage.is_some() || self.origin.is_some()) {
            return Err(Rejection::RoleMissing);
        }
        if !self.need.is_valid() {
            return Err(Rejection::OutOfBounds { bound: Limit::Need });
        }
        if let Some(origin) = self.origin {
            context.state.require_open_facility(origin)?;
        }
        // The facility where the patient is already known (`known_at`) must exist, but may be
        // closed.
        if self.known_at.is_some_and(|id| context.state.facilities.get(id.0.into()).is_none()) {
            return Err(Rejection::UnknownFacility);
        }
        // With a policy in force, this rejects an unregistered person, or a missing one if the
        // policy requires a person. The ID of a merged duplicate is then resolved to the current
        // ID.
        context.state.patient(self.person, context.moment)?;
        context.state.check_alive(self.person)?;
        let now = |id| context.state.people.person(id).map_or(id, |(now, _)| now);
        let person = self.person.map(now);
        let mut referral = self.build_referral(author, context.moment);
        referral.person = person;
        if context.state.level.supports(Feature::OneBed) {
            referral.additional = self.allow_conflict.filter(|is_allowed| *is_allowed);
        }
        let offering = self.initial_offering.0.as_ref();
        let has_bed = offering.is_some_and(|offering| !offering.candidates.is_empty());
        if let Some(id) = context.state.repeated_referral(&referral, has_bed, context.moment) {
            return self.repeat(context, id, &referral);
        }
        if self.allow_conflict != Some(true) {
            context.check_no_direct_bed(&referral)?;
        }
        // A person may have more open referrals when the new one is an emergency, so that old
        // referrals that were never closed do not block it.
        let urgent = referral.urgency().is_some_and(|triage| context.state.is_emergency(triage));
        let limit = if urgent { URGENT_REFERRALS_PER_PERSON_MAX } else { REFERRALS_PER_PERSON_MAX };
        if person.is_some_and(|person| {
            context.state.referrals.open_referrals_of(person).count() >= limit
        }) {
            return Err(Rejection::OutOfBounds { bound: Limit::Referrals });
        }
        if context.state.referrals.records.len() >= REFERRALS_MAX.at(context.state.level) {
            return Err(Rejection::TooManyReferrals);
        }

        let id = context.create_referral(referral);
        context.apply_initial_offering(id, &self.initial_offering);
        context.put_initial_summary(Case::OfReferral { referral: id }, &self.summary);
        context.close_replaced_searches(id);
        context.referral_result(id)
    }

    /// Applies `request` to the open referral `id`, which keeps its bed or its turn in the queue.
    /// Its urgency can only rise. Requirements can be dropped only to find a bed at all.
    fn repeat(
        &self,
        context: &mut ApplyContext<'_>,
        id: ReferralId,
        request: &Referral,
    ) -> Result<Done, Rejection> {
        let primary = context.state.primary_treatment(&request.need);
        let events = context.state.update_referral(id, |referral| {
            // A bed is kept for a new pathway only if it provides the preferred treatment.
            let added = request.need.traits().preferred.without(referral.need.traits().preferred);
            if primary.is_some()
                && (request.need.pathway != referral.need.pathway || !added.is_empty())
                && referral.stage.is_on_the_way()
                && let Some(decision) = &mut referral.decision
            {
                Arc::make_mut(decision).treatment = primary;
            }
            if request.need.onset.is_some() {
                referral.use_limit_of(primary);
            }
            referral.round += 1;
            referral.origin = request.origin.or(referral.origin);
            referral.need = match referral.stage {
                Stage::Searching => request.need.with_onset_of(&referral.need),
                _ => request.need.with_requirements_of(&referral.need),
            };
            if request.urgency() < referral.urgency() {
                referral.triage = request.triage;
                referral.suggested = request.suggested.or(referral.suggested);
                referral.triaged_by = Some(request.author);
            }
            [
                ReferralEvent::Requested { origin: referral.origin, need: referral.need },
                ReferralEvent::Triaged { triage: referral.triage, suggested: referral.suggested },
            ]
        });
        if context.state.level.supports(Feature::OriginTimeLimits) {
            // An update takes its time limits from the origin that the referral had before it.
            context.state.update_referral(id, |_| ());
        }
        for event in events {
            context.emit_referral_event(id, None, event);
        }
        context.on_need_changed(id);
        context.apply_initial_offering(id, &self.initial_offering);
        context.put_initial_summary(Case::OfReferral { referral: id }, &self.summary);
        let &Referral { stage, round, commitment, .. } = context.state.referrals.find(id)?;
        Ok(Done::ReferralRepeated { referral: id, stage, round, commitment })
    }

    /// Builds the referral that this request creates at `moment`, without its deadline.
    #[must_use]
    pub const fn build_referral(&self, author: Author, moment: Moment) -> Referral {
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
            expected_arrival: Moment::ZERO,
            announced_arrival: Moment::ZERO,
            escalated: None,
            commitment: None,
            offers: Vec::new(),
            last_offer: 0,
            skipped_services: Vec::new(),
            decision: None,
            known_at: self.known_at,
            triaged_by: None,
            unconfirmed_emergency: None,
            coordination: None,
            lost_ward: None,
            watch: None,
            before_close: None,
            acknowledgement: None,
            member: None,
            notes: None,
            additional: None,
        }
    }
}

impl ApplyContext<'_> {
    /// Stores and announces a new referral.
    pub(super) fn create_referral(&mut self, mut referral: Referral) -> ReferralId {
        let Referral { origin, need, triage, suggested, .. } = referral;
        let id = ReferralId(self.state.referrals.next);
        self.state.referrals.next += 1;
        referral.deadline = referral.next_deadline(&self.state.stage_timeouts(origin));
        self.state.insert_referral(id, referral);
        self.emit_referral_event(id, None, ReferralEvent::Requested { origin, need });
        if triage.is_some() || suggested.is_some() {
            self.emit_referral_event(id, None, ReferralEvent::Triaged { triage, suggested });
        }
        id
    }

    /// Makes offers from a precomputed search result, as the background referral worker would. If
    /// the places are no longer free, nothing changes and that worker searches again.
    pub(crate) fn apply_initial_offering(
        &mut self,
        id: ReferralId,
        initial_offering: &InitialOffering,
    ) {
        let (Some(offering), Ok(referral)) =
            (&initial_offering.0, self.state.referrals.find_open(id))
        else {
            return;
        };
        let round = referral.round;
        if offering.check_limits(self).is_ok() {
            let author = self.author.take();
            let caller = core::mem::take(&mut self.caller);
            offering.make_offers(self, id, round).ok();
            self.author = author;
            self.caller = caller;
        }
    }

    /// Returns the referral's current state, which is the result of every referral operation.
    pub(crate) fn referral_result(&self, id: ReferralId) -> Result<Done, Rejection> {
        let referral = self.state.referrals.find(id)?;
        let stage = referral.stage;
        let round = referral.round;
        let commitment = referral.commitment;
        Ok(Done::Referral { referral: id, stage, round, commitment })
    }
}
