//! The simulated patient's path, from request to discharge.

use super::dispatcher::PLAN_AFTER_REQUEST_SECONDS;
use super::queue::SimEvent;
use super::{ActivePatient, World, behaviour, command_as};
use crate::capacity::patient::{Patient, PatientNeed};
use ledger::model::{
    Channel, CommitmentId, Coverage, Day, DeclineReason, FacilityId, Level, Moment, Need,
    OfferKind, PersonId, PersonStatus, Purposes, ReferralId, ReturnReason, Role, Scope, ServiceId,
    Sex, Stage,
};
use ledger::operations::{
    AdvanceReferral, AffiliationLine, AnswerOffer, Arrive, CloseReferral, Discharge,
    EarlyCloseReason, FeedAffiliations, Fulfil, GrantConsent, InitialOffering, NoShow, OfferReply,
    Progress, RegisterPerson, RequestReferral, Return, ReturnReferral,
};
use ledger::{Command, Done, Operation, Outcome, ReferralEvent};
use std::num::NonZeroU128;

/// The principal (user number) of the staff member who witnesses the consents given at a counter.
const WITNESS_PRINCIPAL: u64 = 1;

/// Duration of a visit, in seconds.
const VISIT_SECONDS: u64 = 1_800;

impl World<'_> {
    /// Registers the day's next patient, records their consent if they give it, and requests a
    /// referral.
    pub(super) fn on_patient_request(&mut self, now: Moment, number: u32) {
        let patient = self.todays_patients[number as usize];
        if let Some(next) = self.todays_patients.get(number as usize + 1) {
            self.queue.schedule(next.requested_at.max(now), SimEvent::Patient(number + 1));
        }
        let commands = self.registration_commands(&patient);
        let applied = self.apply(now, &commands);
        let Some(Outcome::Done(Done::Referral { referral, .. })) =
            applied.last().map(|result| &result.outcome)
        else {
            unreachable!("a valid referral request succeeds: {applied:?}")
        };
        let state = ActivePatient { patient, booking: None, travel_seconds: 0 };
        self.patients.insert(*referral, state);
        let gives_up = now.plus_seconds(patient.max_wait_seconds.into());
        self.queue.schedule(gives_up, SimEvent::GiveUp(*referral));
        self.schedule_planning(now, PLAN_AFTER_REQUEST_SECONDS);
    }

    fn registration_commands(&mut self, patient: &Patient) -> Vec<Command> {
        self.people += 1;
        // Put the patient's random seed in the high bits of the person number, because real person
        // numbers are random and the registry relies on their even distribution.
        let number = u128::from(patient.seed) << 64 | u128::from(self.people);
        let person = PersonId(NonZeroU128::MIN.saturating_add(number));
        let sequence = self.feeds.entry(patient.home).or_default();
        *sequence += 1;
        let line = AffiliationLine {
            person,
            link: None,
            coverage: Coverage::Active,
            from: Day(0),
            until: Day::MAX,
        };
        let register = RegisterPerson { person, status: PersonStatus::Registered, link: None };
        let feed =
            FeedAffiliations { institution: patient.home, sequence: *sequence, lines: vec![line] };
        let consent =
            (patient.consent_threshold <= self.exchange.permille()).then(|| GrantConsent {
                person,
                scope: Scope {
                    purposes: Purposes::BASE,
                    institutions: Vec::new(),
                    from: Moment::ZERO,
                    until: Moment::MAX,
                },
                channel: Channel::Counter,
                witness: Some(WITNESS_PRINCIPAL),
                evidence: None,
            });
        let origin = patient.origin as usize;
        let open = !self.closed_facilities.contains(&origin);
        let facility = open.then(|| self.facilities[origin]);
        let mut request = RequestReferral {
            origin: None,
            person: Some(person),
            need: Need {
                kind: patient.need_kind(),
                near: Some(self.scenario.establishments[origin].record.profile.position),
                level: Level::NotApplicable,
                sex: Sex::Any,
                capabilities: None,
                pathway: None,
                onset: None,
                traits: None,
            },
            triage: Some(patient.triage),
            suggested: None,
            known_at: facility,
            initial_offering: InitialOffering::default(),
            summary: None,
            allow_conflict: None,
        };
        // The demand includes the patients whom a facility treats itself, and a search never
        // returns to its origin. So only an emergency for which the facility has no bed names one.
        if self.ledger.is_emergency(patient.triage) {
            request.origin = facility.filter(|id| !self.has_free_place(*id, &request.need));
        }
        let operations = [Operation::RegisterPerson(register), Operation::FeedAffiliations(feed)]
            .into_iter()
            .chain(consent.map(Operation::GrantConsent));
        operations
            .chain([Operation::RequestReferral(request)])
            .map(|operation| command_as(Role::Desk, operation))
            .collect()
    }

    fn has_free_place(&self, facility: FacilityId, need: &Need) -> bool {
        self.ledger.facility(facility).is_some_and(|facility| {
            facility.services.iter().any(|(_, id)| {
                self.ledger.ward_suits(*id, need) && self.ledger.availability(*id).is_available()
            })
        })
    }

    pub(super) fn on_referral_event(&mut self, now: Moment, id: ReferralId, event: &ReferralEvent) {
        match event {
            // A `Notified` offer only informs the facility of a patient who is coming, so it needs
            // no answer.
            ReferralEvent::Offered { kind: OfferKind::Notified(_), .. } => {}
            ReferralEvent::Offered { offer, service, .. } => {
                self.on_offer(now, id, *offer, *service)
            }
            ReferralEvent::Accepted { service, commitment, .. } => {
                self.on_accepted(now, id, *service, *commitment);
            }
            ReferralEvent::Refused { .. } | ReferralEvent::OfferEnded { .. } => {
                self.schedule_planning(now, PLAN_AFTER_REQUEST_SECONDS);
            }
            ReferralEvent::Reopened { .. } => {
                // The patient lost the booking because its facility closed.
                if let Some(state) = self.patients.get_mut(&id) {
                    state.booking = None;
                }
                self.schedule_planning(now, PLAN_AFTER_REQUEST_SECONDS);
            }
            ReferralEvent::Closed { .. } => drop(self.patients.remove(&id)),
            _ => {}
        }
    }

    /// Schedules a facility's answer to an offer, if it gives one.
    fn on_offer(&mut self, now: Moment, referral: ReferralId, offer: u32, service: ServiceId) {
        let Some(state) = self.patients.get(&referral) else { return };
        if let Some(answer) = behaviour::answer(&state.patient, service) {
            let due = SimEvent::Answer { referral, offer, accepts: answer.accepts };
            self.queue.schedule(now.plus_seconds(answer.delay_seconds), due);
        }
    }

    pub(super) fn answer(&mut self, now: Moment, referral: ReferralId, offer: u32, accepts: bool) {
        // Ignore the answer if the offer is no longer open: another facility may have accepted
        // first, or the patient may have given up.
        let record = self.ledger.referral(referral).and_then(|referral| referral.offer(offer));
        if !record.is_some_and(|offer| offer.answer.is_open()) {
            return;
        }
        let decline = OfferReply::Decline(DeclineReason::NoStaff);
        let answer = if accepts { OfferReply::Accept } else { decline };
        // If the last bed was taken meanwhile, the acceptance is rejected and the offer stays open.
        self.execute(
            now,
            Role::Facility,
            Operation::AnswerOffer(AnswerOffer { referral, offer, answer }),
        );
    }

    fn on_accepted(
        &mut self,
        now: Moment,
        id: ReferralId,
        service: ServiceId,
        booking: CommitmentId,
    ) {
        let record = self.ledger.referral(id).and_then(|referral| referral.decision.as_ref());
        let row =
            record.and_then(|decision| decision.rows.iter().find(|row| row.service == service));
        let travel_seconds = row.map_or(0, |row| u64::from(row.travel_seconds));
        let Some(state) = self.patients.get_mut(&id) else { return };
        state.booking = Some(booking);
        state.travel_seconds = travel_seconds;
        let booked_place = self.ledger.commitment(booking).map(|booking| booking.place);
        match state.patient.need {
            PatientNeed::Bed { .. } => {
                // A patient who is already at the facility needs no transport.
                let preparation_seconds =
                    if travel_seconds > 0 { behaviour::DEPARTURE_DELAY_SECONDS } else { 0 };
                self.queue.schedule(now.plus_seconds(preparation_seconds), SimEvent::Depart(id));
            }
            PatientNeed::Visit(_) => {
                let begins = booked_place.map_or(now, |place| self.ledger.slot_start_of(place));
                self.queue.schedule(begins, SimEvent::Arrive(id));
            }
        }
    }

    pub(super) fn depart(&mut self, now: Moment, id: ReferralId) {
        let Some(state) = self.active_patient(id) else { return };
        let expected = now.plus_seconds(state.travel_seconds);
        let progress = Progress::Departed { expected };
        self.execute(
            now,
            Role::Desk,
            Operation::AdvanceReferral(AdvanceReferral { referral: id, progress }),
        );
        self.queue.schedule(expected, SimEvent::Arrive(id));
    }

    pub(super) fn arrive(&mut self, now: Moment, id: ReferralId) {
        let Some(ActivePatient { patient, booking: Some(commitment), .. }) =
            self.active_patient(id)
        else {
            return;
        };
        let visit = matches!(patient.need, PatientNeed::Visit(_));
        if visit && !behaviour::shows_up(&patient) {
            self.execute(now, Role::Facility, Operation::NoShow(NoShow { commitment }));
            return;
        }
        if !self.execute(now, Role::Facility, Operation::Arrive(Arrive::now(commitment))) {
            return;
        }
        let progress = Progress::Admitted;
        let admitted = AdvanceReferral { referral: id, progress };
        self.execute(now, Role::Facility, Operation::AdvanceReferral(admitted));
        let stays = if visit { VISIT_SECONDS } else { patient.stay_seconds.into() };
        self.queue.schedule(now.plus_seconds(stays), SimEvent::Leave(id));
    }

    pub(super) fn leave(&mut self, now: Moment, id: ReferralId) {
        let Some(ActivePatient { patient, booking: Some(commitment), .. }) =
            self.active_patient(id)
        else {
            return;
        };
        let ending = match patient.need {
            PatientNeed::Bed { .. } => Operation::Discharge(Discharge::now(commitment)),
            PatientNeed::Visit(_) => Operation::Fulfil(Fulfil { commitment }),
        };
        self.execute(now, Role::Facility, ending);
        if self.ledger.referral(id).is_some_and(|record| record.stage == Stage::ReturnOwed) {
            let method = Return::Waived(ReturnReason::NotNeeded);
            let returned = Operation::ReturnReferral(ReturnReferral { referral: id, method });
            self.execute(now, Role::Facility, returned);
        }
    }

    /// Closes the referral of a patient who still has no place. They are treated outside the
    /// system.
    pub(super) fn give_up(&mut self, now: Moment, id: ReferralId) {
        if self.active_patient(id).is_some_and(|state| state.booking.is_none()) {
            self.close_referral(now, id, EarlyCloseReason::TakenElsewhere);
        }
    }

    fn close_referral(&mut self, now: Moment, referral: ReferralId, exit: EarlyCloseReason) {
        self.execute(now, Role::Desk, Operation::CloseReferral(CloseReferral { referral, exit }));
    }

    fn active_patient(&self, id: ReferralId) -> Option<ActivePatient> {
        self.patients.get(&id).copied()
    }
}
