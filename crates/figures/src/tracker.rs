//! Turns events into counts.

use crate::appointments::{Appointments, NewAppointment};
use crate::catalogue::Catalogue;
use crate::counts::{Counts, Key, Measure};
use crate::diversion::Diversion;
use crate::referrals::Progress;
use crate::statements::{LocalDay, Statements};
use crate::visits::Visits;
use ledger::model::{Day, FacilityId, Moment, OfferAnswer};
use ledger::{Event, EventKind, ReferralEvent};
use prost::Message;
use std::collections::BTreeMap;

/// Everything that has begun and not ended. The ledger's limits bound its size.
#[derive(Message)]
pub struct Tracker {
    #[prost(btree_map = "uint64, message", tag = "1")]
    referrals: BTreeMap<u64, Progress>,
    /// A request with a lower number repeats an earlier one.
    #[prost(uint64, tag = "2")]
    next_referral: u64,
    #[prost(message, required, tag = "3")]
    appointments: Appointments,
    #[prost(btree_map = "uint32, message", tag = "4")]
    diversions: BTreeMap<u32, Diversion>,
    #[prost(message, required, tag = "5")]
    visits: Visits,
    #[prost(message, required, tag = "6")]
    pub statements: Statements,
}

impl Tracker {
    /// Counts the events of whole commands, which happened on `day`.
    pub fn apply(
        &mut self,
        catalogue: &dyn Catalogue,
        day: Day,
        events: &[Event],
        counts: &mut Counts,
        local_day: LocalDay,
    ) {
        let mut booked = Vec::new();
        for command in events.chunk_by(|a, b| a.revision == b.revision) {
            for event in command {
                self.visits.apply(catalogue, event, counts);
                self.statements.apply(day, command, event, &mut self.visits, local_day);
                self.appointments.apply(catalogue, command, event, &mut booked, counts);
                self.follow_referral(catalogue, command, event, &mut booked, counts);
                self.follow_diversion(day, event, counts);
                if let Some((key, count)) = answer(catalogue, event) {
                    counts.add(key, count);
                }
            }
            self.keep_one_per_visit(&mut booked);
            for key in booked.drain(..).filter_map(|appointment| appointment.key(catalogue)) {
                counts.add(key, 1);
            }
        }
    }

    /// Keeps the appointment that stands for each visit, with the earliest request of its slots.
    fn keep_one_per_visit(&self, booked: &mut Vec<NewAppointment>) {
        let others: Vec<_> =
            booked.extract_if(.., |it| self.visits.visit_of(it.booking) != it.booking).collect();
        for other in others {
            let visit = self.visits.visit_of(other.booking);
            if let Some(kept) = booked.iter_mut().find(|it| it.booking == visit) {
                kept.requested = kept.requested.min(other.requested);
            }
        }
    }

    fn follow_referral(
        &mut self,
        catalogue: &dyn Catalogue,
        command: &[Event],
        event: &Event,
        booked: &mut [NewAppointment],
        counts: &mut Counts,
    ) {
        let EventKind::Referral { referral, event: change, .. } = &event.kind else { return };
        if matches!(change, ReferralEvent::Requested { .. }) && referral.0 >= self.next_referral {
            self.next_referral = referral.0 + 1;
            self.referrals.insert(referral.0, Progress::new(event));
        }
        let Some(progress) = self.referrals.get_mut(&referral.0) else { return };
        if let ReferralEvent::Accepted { commitment, .. } = change
            && let Some(since) = progress.unaccepted_since()
            && let Some(appointment) = booked.iter_mut().find(|it| it.booking == commitment.0)
        {
            appointment.requested = appointment.requested.min(since);
        }
        progress.apply(catalogue, command, event, change, counts);
    }

    fn follow_diversion(&mut self, day: Day, event: &Event, counts: &mut Counts) {
        let (facility, target, end) = match event.kind {
            EventKind::Suspended { facility, suspension } => {
                (facility, suspension.target, suspension.until)
            }
            EventKind::Resumed { facility, target } => (facility, target, event.moment),
            _ => return,
        };
        let now = event.moment.seconds();
        let diversion = self.diversions.entry(facility.0).or_default();
        let seconds = diversion.uncounted_seconds(day.start().seconds(), now);
        counts.add(Key::new(facility.0, Measure::DiversionSeconds, 0), seconds);
        diversion.set_end(target, end.seconds(), now);
    }

    /// Returns the counts that no event has added: the running diversions between two times, and
    /// the patients who wait at the second. No applied event may be later than `to`.
    pub fn ongoing(&self, catalogue: &dyn Catalogue, from: Moment, to: Moment) -> Counts {
        let mut counts = Counts::default();
        for (facility, diversion) in &self.diversions {
            let seconds = diversion.uncounted_seconds(from.seconds(), to.seconds());
            counts.add(Key::new(*facility, Measure::DiversionSeconds, 0), seconds);
        }
        for progress in self.referrals.values() {
            progress.count_waiting(to.seconds(), &mut counts);
        }
        self.appointments.count_waiting(catalogue, to.seconds(), &mut counts);
        counts
    }

    /// Like [`Self::ongoing`], for one facility, which sent these `referrals`.
    pub fn ongoing_at(
        &self,
        catalogue: &dyn Catalogue,
        facility: FacilityId,
        referrals: impl Iterator<Item = u64>,
        [from, to]: [Moment; 2],
    ) -> Counts {
        let mut counts = Counts::default();
        if let Some(diversion) = self.diversions.get(&facility.0) {
            let seconds = diversion.uncounted_seconds(from.seconds(), to.seconds());
            counts.add(Key::new(facility.0, Measure::DiversionSeconds, 0), seconds);
        }
        for progress in referrals.filter_map(|id| self.referrals.get(&id)) {
            progress.count_waiting(to.seconds(), &mut counts);
        }
        for service in catalogue.services_of(facility) {
            self.appointments.count_waiting_for(catalogue, service.0, to.seconds(), &mut counts);
        }
        counts
    }

    /// Returns the lowest number that a new referral can have.
    pub const fn next_referral(&self) -> u64 {
        self.next_referral
    }

    /// Iterates over the origin and number of each referral, starting at the number `from`.
    pub fn origins_from(&self, from: u64) -> impl Iterator<Item = (u32, u64)> {
        self.referrals.range(from..).map(|(id, progress)| (progress.origin(), *id))
    }

    /// Forgets what has ended, at the start of a day.
    pub fn evict(&mut self, now: Moment) {
        self.referrals.retain(|_, progress| !progress.is_final(now.seconds()));
        self.visits.evict(now.seconds());
        self.statements.evict(now.seconds());
        self.diversions.retain(|_, diversion| !diversion.is_over(now.seconds()));
    }
}

/// Counts a facility's answer to an offer.
fn answer(catalogue: &dyn Catalogue, event: &Event) -> Option<(Key, i64)> {
    let EventKind::Referral { event: change, .. } = &event.kind else { return None };
    let (service, measure, detail) = match *change {
        ReferralEvent::Accepted { service, .. } => (service, Measure::Accepted, 0),
        ReferralEvent::Refused { service, reason, .. } => {
            (service, Measure::Declined, reason as u16)
        }
        ReferralEvent::OfferEnded { service, answer: OfferAnswer::Unanswered, .. } => {
            (service, Measure::Unanswered, 0)
        }
        _ => return None,
    };
    let (facility, _) = catalogue.locate(service)?;
    Some((Key::new(facility.0, measure, detail), 1))
}
