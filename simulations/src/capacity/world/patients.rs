//! The simulated patient's path, from request to discharge.

use super::queue::Due;
use super::worker::ASKED_SECONDS;
use super::{Life, World, by, habits};
use crate::capacity::patient::{Patient, Wants};
use ledger::model::{
    Added, Channel, CommitmentId, Coverage, Day, Level, Moment, Need, OfferKind, PersonId,
    Purposes, ReferralId, RefusalReason, ReturnReason, Role, Scope, ServiceId, Sex, Stage,
    Standing,
};
use ledger::operations::{
    AdvanceReferral, Advice, AffiliationLine, AnswerOffer, Arrive, CloseReferral, Discharge, Exit,
    FeedAffiliations, Fulfil, GrantConsent, NoShow, OfferReply, Progress, RegisterPerson,
    RequestReferral, Return, ReturnReferral,
};
use ledger::{Act, Command, Done, Outcome, Referred};
use std::num::NonZeroU128;

/// The witness of consents given at a counter.
const WITNESS: u64 = 1;

/// Duration of a visit, in seconds.
const VISIT_SECONDS: u64 = 1_800;

impl World<'_> {
    /// Registers the day's next patient, records their consent if they give it, and requests a
    /// referral.
    pub(super) fn somebody_asks(&mut self, now: Moment, number: u32) {
        let patient = self.today[number as usize];
        if let Some(next) = self.today.get(number as usize + 1) {
            self.queue.plan(next.asked.max(now), Due::Patient(number + 1));
        }
        let commands = self.introduce(&patient);
        let applied = self.apply(now, &commands);
        let Some(Outcome::Done(Done::Referral { referral, .. })) =
            applied.last().map(|one| &one.outcome)
        else {
            unreachable!("a valid referral request succeeds: {applied:?}")
        };
        let life = Life { patient, booking: None, way_seconds: 0 };
        self.patients.insert(*referral, life);
        let gives_up = now.plus_seconds(patient.patience_seconds.into());
        self.queue.plan(gives_up, Due::GiveUp(*referral));
        self.look_by(now, ASKED_SECONDS);
    }

    fn introduce(&mut self, patient: &Patient) -> Vec<Command> {
        self.people += 1;
        // Real person numbers are random, and the registry relies on their even distribution.
        let number = u128::from(patient.chance) << 64 | u128::from(self.people);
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
        let register = RegisterPerson { person, standing: Standing::Registered, link: None };
        let feed =
            FeedAffiliations { institution: patient.home, sequence: *sequence, lines: vec![line] };
        let consent = (patient.permits_from <= self.exchange.permille()).then(|| GrantConsent {
            person,
            scope: Scope {
                purposes: Purposes::ALL,
                institutions: Vec::new(),
                from: Moment::ZERO,
                until: Moment::MAX,
            },
            channel: Channel::Counter,
            witness: Some(WITNESS),
            evidence: Added(None),
        });
        let origin = patient.origin as usize;
        let open = !self.closed.contains(&origin);
        let request = RequestReferral {
            origin: open.then(|| self.facilities[origin]),
            person: Some(person),
            need: Need {
                kind: patient.need_kind(),
                near: Some(self.scenario.establishments[origin].record.profile.position),
                level: Level::NotApplicable,
                sex: Sex::Any,
            },
            triage: Some(patient.triage),
            suggested: None,
            known_at: Added(None),
            advice: Advice::default(),
        };
        let acts = [Act::RegisterPerson(register), Act::FeedAffiliations(feed)].into_iter();
        let acts = acts.chain(consent.map(Act::GrantConsent));
        acts.chain([Act::RequestReferral(request)]).map(|act| by(Role::Desk, act)).collect()
    }

    pub(super) fn hear_of_referral(&mut self, now: Moment, id: ReferralId, step: &Referred) {
        match step {
            // A notification needs no answer.
            Referred::Offered { kind: OfferKind::Notified(_), .. } => {}
            Referred::Offered { offer, service, .. } => self.offered(now, id, *offer, *service),
            Referred::Accepted { service, commitment, .. } => {
                self.accepted(now, id, *service, *commitment);
            }
            Referred::Refused { .. } | Referred::OfferEnded { .. } => {
                self.look_by(now, ASKED_SECONDS);
            }
            Referred::Reopened { .. } => {
                // The booking was lost, together with its facility.
                if let Some(life) = self.patients.get_mut(&id) {
                    life.booking = None;
                }
                self.look_by(now, ASKED_SECONDS);
            }
            Referred::Closed { .. } => drop(self.patients.remove(&id)),
            _ => {}
        }
    }

    /// Schedules a facility's answer to an offer, if it gives one.
    fn offered(&mut self, now: Moment, referral: ReferralId, offer: u32, service: ServiceId) {
        let Some(life) = self.patients.get(&referral) else { return };
        if let Some(answer) = habits::answer(&life.patient, service) {
            let due = Due::Answer { referral, offer, accepts: answer.accepts };
            self.queue.plan(now.plus_seconds(answer.seconds), due);
        }
    }

    pub(super) fn answer(&mut self, now: Moment, referral: ReferralId, offer: u32, accepts: bool) {
        // Another facility may have accepted first, or the patient may have given up.
        let known = self.ledger.referral(referral).and_then(|referral| referral.offer(offer));
        if !known.is_some_and(|offer| offer.answer.is_open()) {
            return;
        }
        let no = OfferReply::Refuse(RefusalReason::NoStaff);
        let answer = if accepts { OfferReply::Accept } else { no };
        // If the last bed was taken meanwhile, the acceptance is rejected and the offer stays open.
        self.act(now, Role::Facility, Act::AnswerOffer(AnswerOffer { referral, offer, answer }));
    }

    fn accepted(&mut self, now: Moment, id: ReferralId, at: ServiceId, booking: CommitmentId) {
        let known = self.ledger.referral(id).and_then(|referral| referral.decision.as_ref());
        let row = known.and_then(|decision| decision.rows.iter().find(|row| row.service == at));
        let way_seconds = row.map_or(0, |row| u64::from(row.way_seconds));
        let Some(life) = self.patients.get_mut(&id) else { return };
        (life.booking, life.way_seconds) = (Some(booking), way_seconds);
        let kept = self.ledger.commitment(booking).map(|booking| booking.place);
        match life.patient.wants {
            Wants::Bed { .. } => {
                // A patient who is already at the facility needs no transport.
                let prepares = if way_seconds > 0 { habits::DEPARTURE_SECONDS } else { 0 };
                self.queue.plan(now.plus_seconds(prepares), Due::Depart(id));
            }
            Wants::Visit(_) => {
                let begins = kept.map_or(now, |place| self.ledger.start_of(place));
                self.queue.plan(begins, Due::Arrive(id));
            }
        }
    }

    pub(super) fn depart(&mut self, now: Moment, id: ReferralId) {
        let Some(life) = self.living(id) else { return };
        let expected = now.plus_seconds(life.way_seconds);
        let progress = Progress::Departed { expected };
        self.act(now, Role::Desk, Act::AdvanceReferral(AdvanceReferral { referral: id, progress }));
        self.queue.plan(expected, Due::Arrive(id));
    }

    pub(super) fn arrive(&mut self, now: Moment, id: ReferralId) {
        let Some(Life { patient, booking: Some(commitment), .. }) = self.living(id) else { return };
        let visit = matches!(patient.wants, Wants::Visit(_));
        if visit && !habits::shows_up(&patient) {
            self.act(now, Role::Facility, Act::NoShow(NoShow { commitment }));
            return;
        }
        if !self.act(now, Role::Facility, Act::Arrive(Arrive { commitment })) {
            return;
        }
        let progress = Progress::Admitted;
        let admitted = AdvanceReferral { referral: id, progress };
        self.act(now, Role::Facility, Act::AdvanceReferral(admitted));
        let stays = if visit { VISIT_SECONDS } else { patient.stay_seconds.into() };
        self.queue.plan(now.plus_seconds(stays), Due::Leave(id));
    }

    pub(super) fn leave(&mut self, now: Moment, id: ReferralId) {
        let Some(Life { patient, booking: Some(commitment), .. }) = self.living(id) else { return };
        let over = match patient.wants {
            Wants::Bed { .. } => Act::Discharge(Discharge { commitment }),
            Wants::Visit(_) => Act::Fulfil(Fulfil { commitment }),
        };
        self.act(now, Role::Facility, over);
        if self.ledger.referral(id).is_some_and(|known| known.stage == Stage::ReturnOwed) {
            let how = Return::Stated(ReturnReason::NotNeeded);
            let returned = Act::ReturnReferral(ReturnReferral { referral: id, how });
            self.act(now, Role::Facility, returned);
        }
    }

    /// Closes the referral of a patient who still has no place. They are treated outside the
    /// system.
    pub(super) fn give_up(&mut self, now: Moment, id: ReferralId) {
        if self.living(id).is_some_and(|life| life.booking.is_none()) {
            self.close(now, id, Exit::TakenElsewhere);
        }
    }

    fn close(&mut self, now: Moment, referral: ReferralId, exit: Exit) {
        self.act(now, Role::Desk, Act::CloseReferral(CloseReferral { referral, exit }));
    }

    fn living(&self, id: ReferralId) -> Option<Life> {
        self.patients.get(&id).copied()
    }
}
