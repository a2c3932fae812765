//! Hold or book one or more places atomically, each chosen from a list of candidates.

use super::place_search::PlaceSearch;
use crate::limit_kind::Limit;
use crate::limits::{
    ARRIVAL_SECONDS_MAX, CANDIDATES_MAX, COMMITMENTS_MAX, HOLD_ITEMS_MAX, HOLD_SECONDS_DEFAULT,
    HOLD_SECONDS_MAX, HOLD_SECONDS_MIN, REASON_BYTES_MAX, ROUTINE_OFFER_SECONDS_MAX,
};
use crate::model::{
    Action, Author, Basis, BasisKind, Booker, Case, Commitment, CommitmentExtras, CommitmentId,
    Feature, GroupPosition, InitialSummary, Moment, PackedExtras, PersonId, Place, QueuePriority,
    Referral, ReferralId, Role, Status, Text, Triage, VisitOptions,
};
use crate::outcome::{Done, Granted};
use crate::rejection::Rejection;
use crate::state::{AccessRequest, ApplyContext, Patient};
use alloc::sync::Arc;
use alloc::vec::Vec;
use smallvec::SmallVec;

/// Atomically takes one place per item: the first candidate that has free capacity now. An outdated
/// ranking can therefore cause a worse choice, but never overbooking. If a higher-priority referral
/// has an open invitation to a ward, capacity stays reserved for it until the ward answers.
///
/// A person can have one hold per service class at a time, and that hold can contain only one bed
/// of the class, so that undecided patients do not block others. Several slots may be held together
/// (for example, at both ends of a teleconsultation, or for a course of visits). A hold never
/// blocks a direct booking.
///
/// A person cannot have two places in one slot. A second bed, an overlapping
/// visit, or a visit beyond the [daily limit](crate::limits::DAILY_VISITS_MAX) must be requested
/// explicitly.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Hold {
    /// The places to take together, such as a teleconsultation's local room and remote specialist.
    pub items: SmallVec<HoldItem, 1>,
    /// Whether to hold the places, and for how long, or book them directly.
    pub terms: HoldOrBook,
    /// How many seconds the patient has to arrive once the bed is booked; 0 for the default.
    pub arrival_seconds: u32,
    /// The patient, if known.
    pub person: Option<PersonId>,
    /// The patient's triage level. If it is urgent enough, the request counts as an emergency.
    pub triage: Option<Triage>,
    /// Whether to request the patient's consent, and hold the place meanwhile, if there is no other
    /// legal basis.
    pub request_consent: bool,
    /// Whether to allow a conflict with the patient's existing bookings.
    #[added(PatientConflicts)]
    pub allow_conflict: Option<bool>,
    /// The reason for granting the places even without free capacity; `None` requires capacity.
    pub overcapacity: Option<Text<REASON_BYTES_MAX>>,
    /// When staff agreed this transfer, if they enter it afterwards.
    #[added(DirectTransfers)]
    pub agreed: Option<Moment>,
    /// The summary for the receiving facility.
    #[added(InitialSummaries)]
    pub summary: Option<Arc<InitialSummary>>,
    /// The options of a facility that takes its own slots.
    #[added(Reception)]
    pub visit: Option<Arc<VisitOptions>>,
}

/// One requested place, given as a list of alternatives.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct HoldItem {
    /// The candidate places, best first.
    pub candidates: SmallVec<Place, 1>,
}

impl HoldItem {
    /// Creates an item from its candidates, best first.
    pub fn new(candidates: impl IntoIterator<Item = Place>) -> Self {
        Self { candidates: candidates.into_iter().collect() }
    }
}

/// Whether places are held or booked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub enum HoldOrBook {
    /// A hold, for this many seconds.
    Hold {
        /// The hold's duration in seconds from the log entry's timestamp. With 0, the hold lasts
        /// until its consent request expires or, if it has none, for the default duration.
        seconds: u32,
    },
    /// A direct booking.
    Book,
}

/// What the ledger itself decides about a grant.
#[derive(Clone, Copy, Default)]
pub(crate) struct GrantOptions<'a> {
    /// Determines which slot quotas may be used.
    pub booker: Booker,
    /// For each candidate of a referral's offer, when its hold and consent request end.
    pub deadlines: &'a [Moment],
    /// The consent of the hold that this one replaces, which may permit only one place.
    pub consent: Option<Basis>,
}

/// Returns the deadline of a hold granted now. It is never after `consent_deadline`, the deadline
/// of a pending consent request.
fn hold_deadline(now: Moment, seconds: u32, consent_deadline: Option<Moment>) -> Moment {
    let seconds = match (seconds, consent_deadline) {
        (0, Some(_)) => HOLD_SECONDS_MAX,
        (0, None) => HOLD_SECONDS_DEFAULT,
        (seconds, _) => seconds,
    };
    now.plus_seconds(u64::from(seconds)).min(consent_deadline.unwrap_or(Moment::MAX))
}

impl Hold {
    /// Creates a request for the first available candidate, with all options at their defaults.
    #[must_use]
    pub fn with_defaults(
        candidates: Vec<Place>,
        terms: HoldOrBook,
        person: Option<PersonId>,
    ) -> Self {
        Self {
            items: [HoldItem::new(candidates)].into(),
            terms,
            arrival_seconds: 0,
            person,
            triage: None,
            request_consent: false,
            allow_conflict: None,
            overcapacity: None,
            agreed: None,
            visit: None,
            summary: None,
        }
    }

    /// Rejections, in order: [`Rejection::OrderRequired`], [`Rejection::OutOfBounds`],
    /// [`Rejection::ReasonMissing`], [`Rejection::TooManyCommitments`],
    /// [`Rejection::PersonMissing`], [`Rejection::UnknownPerson`], [`Rejection::PersonErased`],
    /// [`Rejection::PersonDied`]. From level 12, that last one follows the candidates' rejections.
    ///
    /// If every candidate of an item fails, the most actionable of their rejections is returned: a
    /// rejection for lack of a legal basis at a place with capacity; else
    /// [`Rejection::HoldsAnother`], [`Rejection::SlotTwice`], [`Rejection::HasAnother`] or
    /// [`Rejection::TooManyVisits`]; else [`Rejection::Taken`], [`Rejection::Reserved`] or
    /// [`Rejection::PractitionerBusy`]; else [`Rejection::StaleFacility`], [`Rejection::Blocked`],
    /// or the first candidate's rejection.
    ///
    /// [`Rejection::ReferralPending`] comes before the candidates' for an agreed transfer, and
    /// otherwise after them, as does [`Rejection::SecondVisit`].
    ///
    /// Last come [`Rejection::RoleMissing`] for an anonymous cross-institution request, and
    /// [`Rejection::OutOfBounds`] if too many commitments depend on one legal basis.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        for item in &self.items {
            context.check_doctors_order(&item.candidates, None)?;
        }
        let granted = match self.visit.as_deref() {
            Some(options) => self.grant_visit(context, options)?,
            None => self.grant(context, None)?,
        };
        if self.terms == HoldOrBook::Book {
            let items = granted.first.0..granted.first.0 + u64::from(granted.items);
            items.for_each(|id| context.on_direct_booking(CommitmentId(id)));
        }
        context
            .put_initial_summary(Case::OfCommitment { commitment: granted.first }, &self.summary);
        Ok(Done::Granted(granted))
    }

    /// Grants the places and links them to `referral`, if any.
    pub(crate) fn grant(
        &self,
        context: &mut ApplyContext<'_>,
        referral: Option<ReferralId>,
    ) -> Result<Granted, Rejection> {
        let booker = if referral.is_some() { Booker::default() } else { context.booker() };
        self.grant_with_booker(booker, context, referral)
    }

    /// Like `grant`, but takes the `booker` that determines which slot quotas may be used.
    pub(crate) fn grant_with_booker(
        &self,
        booker: Booker,
        context: &mut ApplyContext<'_>,
        referral: Option<ReferralId>,
    ) -> Result<Granted, Rejection> {
        self.grant_with(&GrantOptions { booker, ..GrantOptions::default() }, context, referral)
    }

    pub(crate) fn grant_with(
        &self,
        options: &GrantOptions<'_>,
        context: &mut ApplyContext<'_>,
        referral: Option<ReferralId>,
    ) -> Result<Granted, Rejection> {
        self.check_limits()?;
        if self
            .overcapacity
            .as_ref()
            .is_some_and(|reason| reason.is_empty() || context.author.is_none())
        {
            return Err(Rejection::ReasonMissing);
        }
        let items = self.items.len() as u64;
        if context.state.commitments.len().saturating_add(items) > COMMITMENTS_MAX {
            return Err(Rejection::TooManyCommitments);
        }
        self.check_agreed_transfer(context)?;
        let PlaceSelection { person, choices, mut bases } =
            self.choose_places(options, context, referral)?;
        if referral.is_none() {
            for (item, choice) in self.items.iter().zip(choices) {
                let place = item.candidates[usize::from(choice)];
                self.check_no_second_bed(context, place)?;
                if let Some(person) = person
                    && self.visit.as_ref().is_some_and(|options| options.reject_second_visit)
                {
                    let service = context.state.service_id_of(place)?;
                    let start = context.state.slot_start_of(place);
                    context.state.check_no_second_visit(service, start, person, context.moment)?;
                }
            }
        }

        let booked_as = context.state.booking_person(referral, person);
        let first = CommitmentId(context.state.next_commitment);
        let offer_deadline = self.offer_deadline(options, context, choices[0].into());
        let consent_deadline = match person {
            Some(person) => {
                let declared = referral.and_then(|id| context.state.referrals.find_open(id).ok());
                let declarer = declared.map(Referral::triaged_by).or(context.author);
                self.authorize_cross_institution(
                    context,
                    offer_deadline,
                    person,
                    declarer,
                    &choices,
                    &mut bases,
                )?
            }
            None => None,
        };
        for (index, choice) in choices.iter().take(self.items.len()).enumerate() {
            let place = self.items[index].candidates[usize::from(*choice)];
            let mut commitment =
                self.build_commitment(context, booked_as, place, index, bases[index], referral);
            if let HoldOrBook::Hold { seconds } = self.terms {
                commitment.deadline = offer_deadline
                    .unwrap_or_else(|| hold_deadline(context.moment, seconds, consent_deadline));
            }
            context.grant(commitment, self.overcapacity.is_some());
        }
        if referral.is_none() {
            for (item, choice) in self.items.iter().zip(choices) {
                let place = item.candidates[usize::from(choice)];
                self.close_overtaken_referrals(context, place);
                self.replace_other_areas(context, place, first);
            }
        }

        let items = self.items.len() as u8;
        Ok(Granted { first, fencing: context.revision, items, choices })
    }

    /// Returns the deadline that `options` give the chosen slot, which is at most its start.
    fn offer_deadline(
        &self,
        options: &GrantOptions<'_>,
        context: &ApplyContext<'_>,
        choice: usize,
    ) -> Option<Moment> {
        let requested = *options.deadlines.get(choice)?;
        let start = context.state.slot_start_of(self.items[0].candidates[choice]);
        let latest = start.min(context.moment.plus_seconds(ROUTINE_OFFER_SECONDS_MAX));
        let deadline = requested.min(latest);
        (deadline > context.moment).then_some(deadline)
    }

    fn check_limits(&self) -> Result<(), Rejection> {
        let seconds = match self.terms {
            HoldOrBook::Hold { seconds: 0 } | HoldOrBook::Book => HOLD_SECONDS_MIN,
            HoldOrBook::Hold { seconds } => seconds,
        };
        let candidates = |item: &HoldItem| (1..=CANDIDATES_MAX).contains(&item.candidates.len());
        let bound = if !(1..=HOLD_ITEMS_MAX).contains(&self.items.len()) {
            Limit::Legs
        } else if !self.items.iter().all(candidates) {
            Limit::Candidates
        } else if !(HOLD_SECONDS_MIN..=HOLD_SECONDS_MAX).contains(&seconds) {
            Limit::HoldSeconds
        } else if self.arrival_seconds > ARRIVAL_SECONDS_MAX {
            Limit::ArrivalSeconds
        } else {
            return Ok(());
        };
        Err(Rejection::OutOfBounds { bound })
    }

    /// For each item, chooses the first candidate that has a legal basis and still has capacity
    /// once the places chosen for earlier items are counted.
    fn choose_places(
        &self,
        options: &GrantOptions<'_>,
        context: &ApplyContext<'_>,
        referral: Option<ReferralId>,
    ) -> Result<PlaceSelection, Rejection> {
        let booker = options.booker;
        let mut choices = [0; HOLD_ITEMS_MAX];
        let mut bases = [None; HOLD_ITEMS_MAX];
        let patient = self.patient(booker, context)?;
        context.state.check_alive_before_basis(self.person)?;
        let action = self.requested_action();
        // Only an identified caller can declare an emergency.
        let triage = if context.author.is_some() { self.triage } else { None };
        let priority = QueuePriority::new(triage.unwrap_or(Triage::Blue), context.moment);
        let requester = context.queued_requester(referral, self.person, priority);
        // The rule of one hold per service class does not apply to referrals: they have their own
        // rule against duplicate places, and a desk's hold must not block them.
        let is_plain_hold = referral.is_none() && matches!(self.terms, HoldOrBook::Hold { .. });
        let holder = if is_plain_hold { self.person } else { None };
        let mut held = holder
            .map_or_else(Vec::new, |id| context.state.held_service_classes(id, context.moment));
        // Skip the check for conflicting bookings for a referral, since an admitted patient may be
        // referred elsewhere. Also skip it for red triage, or if the caller allows conflicts.
        let conflict_allowed =
            self.allow_conflict == Some(true) || self.triage == Some(Triage::Red);
        let checked_person =
            if referral.is_none() && !conflict_allowed { self.person } else { None };
        let mut booked =
            checked_person.map_or_else(Vec::new, |id| context.state.booked_places_of(id));
        let checks_conflicts =
            checked_person.is_some() && context.state.level.supports(Feature::PatientConflicts);
        for (index, item) in self.items.iter().enumerate() {
            let search = PlaceSearch {
                state: context.state,
                now: context.moment,
                booker,
                overcapacity: self.overcapacity.is_some(),
                person: self.person,
                patient,
                requester,
                held: &held,
                booked: &booked,
                referral,
                moving_booking: None,
                access: |place| {
                    let access = context.state.access_request(
                        place,
                        action,
                        context.moment,
                        self.arrival_seconds,
                    )?;
                    Ok(AccessRequest {
                        current: options.consent,
                        triage,
                        request_consent: self.request_consent,
                        ..access
                    })
                },
                taken: |place: &Place| {
                    let before = self.items.iter().zip(choices).take(index);
                    before.filter(|(item, at)| item.candidates[usize::from(*at)] == *place).count()
                },
            };
            let (choice, basis) = search.first_acceptable_place(&item.candidates)?;
            choices[index] = choice;
            bases[index] = basis;
            if holder.is_some() && index + 1 < self.items.len() {
                held.extend(context.state.held_bed_class(item.candidates[usize::from(choice)]));
            }
            // Check later items for conflicts with this place only if it is a bed. Simultaneous
            // slots may belong together, as in a teleconsultation.
            let taken = item.candidates[usize::from(choice)];
            if checks_conflicts && matches!(taken, Place::Bed(_)) {
                booked.push((taken, None));
            }
        }
        context.state.check_alive(self.person)?;

        let person = patient.map_or(self.person, |patient| Some(patient.id));
        Ok(PlaceSelection { person, choices, bases })
    }

    /// Returns the patient whose legal basis must be checked, if any.
    #[inline]
    fn patient<'a>(
        &self,
        booker: Booker,
        context: &'a ApplyContext<'_>,
    ) -> Result<Option<Patient<'a>>, Rejection> {
        match context.state.patient(self.person, context.moment) {
            Err(Rejection::PersonMissing) if self.is_external_appointment(booker, context) => {
                Ok(None)
            }
            patient => patient,
        }
    }

    /// Returns whether a facility books its own slots for an appointment that exists already. It
    /// needs no person for that, just as it needs none to block the slots.
    fn is_external_appointment(&self, booker: Booker, context: &ApplyContext<'_>) -> bool {
        let is_own_slot = |place: &Place| {
            let Place::Slot(slot) = place else { return false };
            context
                .state
                .agenda_of(*slot)
                .is_ok_and(|agenda| booker.counter == Some(agenda.facility))
        };
        context.state.level.supports(Feature::ExternalAppointments)
            && self.terms == HoldOrBook::Book
            && self.allow_conflict == Some(true)
            && context.author.is_some_and(|author| author.role == Role::Facility)
            && self.items.iter().all(|item| item.candidates.iter().all(is_own_slot))
    }

    /// Returns the action (holding or booking) that this request needs a legal basis for.
    fn requested_action(&self) -> Action {
        match self.terms {
            HoldOrBook::Hold { .. } => Action::Hold,
            HoldOrBook::Book => Action::Book,
        }
    }

    /// Handles the side effects of cross-institution care: one consent request for all items, and
    /// one justification for an emergency. Returns the consent request's deadline, if one was
    /// created.
    fn authorize_cross_institution(
        &self,
        context: &mut ApplyContext<'_>,
        offer_deadline: Option<Moment>,
        person: PersonId,
        declarer: Option<Author>,
        choices: &[u8; HOLD_ITEMS_MAX],
        bases: &mut [Option<Basis>; HOLD_ITEMS_MAX],
    ) -> Result<Option<Moment>, Rejection> {
        // Cross-institution care needs an identified caller, so that the patient can see who
        // requested it.
        if bases.iter().any(Option::is_some) && context.author.is_none() {
            return Err(Rejection::RoleMissing);
        }
        for basis in bases.iter().flatten() {
            context.state.check_dependent_limit(basis, self.items.len())?;
        }
        let has_kind = |bases: &[Option<Basis>; HOLD_ITEMS_MAX], kind: BasisKind| {
            bases.iter().flatten().any(|basis| basis.kind == kind)
        };
        let pending = if has_kind(bases, BasisKind::ConsentRequest) {
            let access_requests = self.actions_needing_consent(context, choices, bases);
            Some(context.request_consent(person, &access_requests, offer_deadline)?)
        } else {
            None
        };
        if let Some((request, _)) = pending {
            set_basis_reference(bases, BasisKind::ConsentRequest, request.0);
        }
        if has_kind(bases, BasisKind::Emergency) {
            let justification = context.require_justification(
                person,
                CommitmentId(context.state.next_commitment),
                declarer.ok_or(Rejection::RoleMissing)?,
            );
            set_basis_reference(bases, BasisKind::Emergency, justification.0);
        }
        Ok(pending.map(|(_, deadline)| deadline))
    }

    /// Returns the actions for which the patient's consent must be requested.
    fn actions_needing_consent(
        &self,
        context: &ApplyContext<'_>,
        choices: &[u8; HOLD_ITEMS_MAX],
        bases: &[Option<Basis>; HOLD_ITEMS_MAX],
    ) -> Vec<AccessRequest> {
        let items = self.items.iter().zip(choices).zip(bases);
        let needing_consent = items.filter(|(_, basis)| {
            basis.is_some_and(|basis| basis.kind == BasisKind::ConsentRequest)
        });
        let places =
            needing_consent.map(|((item, choice), _)| item.candidates[usize::from(*choice)]);
        let arrival_seconds = self.arrival_seconds;
        let access = |place| {
            context.state.access_request(place, Action::Hold, context.moment, arrival_seconds).ok()
        };
        places.filter_map(access).collect()
    }

    fn build_commitment(
        &self,
        context: &ApplyContext<'_>,
        person: Option<PersonId>,
        place: Place,
        index: usize,
        basis: Option<Basis>,
        referral: Option<ReferralId>,
    ) -> Commitment {
        let (status, deadline) = match self.terms {
            HoldOrBook::Hold { seconds } => {
                (Status::Held, hold_deadline(context.moment, seconds, None))
            }
            HoldOrBook::Book => {
                let deadline =
                    context.state.booking_deadline(place, context.moment, self.arrival_seconds);
                (Status::Booked, deadline)
            }
        };
        let overcapacity =
            self.overcapacity.clone().or_else(|| context.state.overbooking_reason(place));
        let mut extras =
            CommitmentExtras { basis, overcapacity, referral, ..CommitmentExtras::default() };
        if referral.is_none() && matches!(place, Place::Bed(_)) {
            extras.sender = context.sending_facility();
            extras.agreed = self.agreed;
        }
        if let Some(options) = &self.visit {
            let mut flags = options.flags;
            flags.promised.take_if(|time| *time == context.state.slot_start_of(place));
            extras.visit = flags.to_field();
        }
        Commitment {
            place,
            number: 0,
            status,
            group: GroupPosition { index: index as u8, count: self.items.len() as u8 },
            overdue: false,
            fencing: context.revision,
            deadline,
            granted: context.moment,
            arrival_seconds: self.arrival_seconds,
            person,
            author: context.author,
            extras: (extras != CommitmentExtras::default()).then(|| PackedExtras::new(extras)),
        }
    }
}

/// The selection for a hold: the patient's current ID, and each item's chosen candidate and legal
/// basis.
struct PlaceSelection {
    person: Option<PersonId>,
    choices: [u8; HOLD_ITEMS_MAX],
    bases: [Option<Basis>; HOLD_ITEMS_MAX],
}

/// Fills in `reference` for all legal bases of this kind, once the consent request or justification
/// that they refer to has an ID.
fn set_basis_reference(
    bases: &mut [Option<Basis>; HOLD_ITEMS_MAX],
    kind: BasisKind,
    reference: u64,
) {
    for basis in bases.iter_mut().flatten().filter(|basis| basis.kind == kind) {
        basis.reference = reference;
    }
}
