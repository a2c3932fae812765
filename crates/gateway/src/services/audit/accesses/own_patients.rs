//! Recognises a facility's own patients, whom its staff see on every ward board and day list.
//!
//! A booking that the reader made counts only once the patient has arrived, so that booking
//! strangers does not hide reading about them. An imported visit of a patient whom the institution
//! covers counts until its importer cancels it, and also explains the previews of the week before.

use crate::limits::{OWN_PATIENT_BOOKINGS_MAX, OWN_PATIENT_LOOKUPS_MAX, OWN_PATIENT_SECONDS};
use ledger::model::{Day, Ending, FacilityId, FindingId, Moment, PersonId, Status};
use ledger::{Event, EventKind, View};
use replica::Replica;
use replica::history::{HistoryQuery, HistorySubject};

/// Looks for bookings in the ledger, and then in the history index. Use it on a blocking thread.
pub(super) struct OwnPatients<'a> {
    view: &'a View,
    replica: &'a Replica,
    lookups_left: usize,
}

impl<'a> OwnPatients<'a> {
    pub const fn new(view: &'a View, replica: &'a Replica) -> Self {
        Self { view, replica, lookups_left: OWN_PATIENT_LOOKUPS_MAX }
    }

    /// Whether a person was the facility's patient on the finding's day. In doubt they were not, so
    /// that the read still counts.
    pub fn contains(&mut self, finding: FindingId, facility: FacilityId, person: PersonId) -> bool {
        let view = self.view;
        let mut live = view.live_commitments_of_person(person).filter_map(|id| view.commitment(id));
        let is_booked = live.any(|booking| {
            let is_imported = booking.visit_flags().import.is_some() && booking.basis().is_none();
            let is_credible = booking.author != Some(finding.login)
                || booking.status == Status::Arrived
                || is_imported;
            view.service_of(booking.place).is_some_and(|(_, it)| it.facility == facility)
                && first_explained_day(booking.granted, is_imported) <= finding.day
                && is_credible
        });
        if is_booked || self.lookups_left == 0 {
            return is_booked;
        }
        self.lookups_left -= 1;
        let mut merged_person_ids = view.ids_of(person);
        let subject = HistorySubject::Person(merged_person_ids.remove(0));
        let query = HistoryQuery {
            subject,
            merged_person_ids,
            after: None,
            limit: OWN_PATIENT_BOOKINGS_MAX,
        };
        self.replica.history(&query).is_ok_and(|page| {
            page.entries.iter().any(|entry| explains_read(&entry.events, finding, facility))
        })
    }
}

fn first_explained_day(granted: Moment, is_imported: bool) -> Day {
    let lead = if is_imported { OWN_PATIENT_SECONDS } else { 0 };
    Day::from_moment(Moment::from_seconds(granted.seconds().saturating_sub(lead)))
}

/// Whether the booking with these events made its person the facility's patient on that day.
fn explains_read(events: &[Event], finding: FindingId, facility: FacilityId) -> bool {
    let mut was_booked = false;
    let mut is_credible = false;
    let mut is_imported = false;
    let mut is_over = false;
    for event in events {
        match &event.kind {
            EventKind::Granted { visit, basis, .. } => {
                is_imported =
                    visit.as_ref().is_some_and(|it| it.import.is_some()) && basis.is_none();
                was_booked = event.facility == Some(facility)
                    && first_explained_day(event.moment, is_imported) <= finding.day;
                is_credible = event.author != Some(finding.login);
            }
            EventKind::Arrived { .. } => is_credible = true,
            EventKind::Ended { ending, .. } => {
                is_imported &= *ending != Ending::Cancelled || event.author != Some(finding.login);
                is_over = event.moment.plus_seconds(OWN_PATIENT_SECONDS) < finding.day.start();
            }
            EventKind::Corrected { ended: Some(_), .. } => is_over = false,
            _ => {}
        }
    }
    was_booked && (is_credible || is_imported) && !is_over
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::model::{
        Author, CommitmentId, FindingRule, GroupPosition, Place, Revision, Role, ServiceId,
        VisitFlags,
    };

    const NURSE: Author = Author { principal: 1, role: Role::Facility };
    const CLERK: Author = Author { principal: 2, role: Role::Desk };

    fn event(day: u16, author: Author, kind: EventKind) -> Event {
        Event {
            revision: Revision(1),
            moment: Day(day).start(),
            facility: Some(FacilityId(0)),
            author: Some(author),
            caller_facility: None,
            policy: None,
            kind,
        }
    }

    #[test]
    fn booking_explains_reads_only_at_its_facility_and_in_its_time() {
        let commitment = CommitmentId(0);
        let place = Place::Bed(ServiceId(0));
        let start = Moment::ZERO;
        let granted = EventKind::Granted {
            commitment,
            place,
            service: ServiceId(0),
            number: 1,
            start,
            group: GroupPosition { index: 0, count: 1 },
            booked: true,
            deadline: Moment::MAX,
            person: None,
            basis: None,
            transferred_from: None,
            overcapacity: false,
            reason: None,
            sender: None,
            agreed: None,
            visit: None,
            length_seconds: None,
        };
        let ended = EventKind::Ended {
            commitment,
            place,
            number: 1,
            ending: Ending::Fulfilled,
            person: None,
            start,
            provided: None,
            time: None,
        };
        let explains = |events: &[Event], day, facility| {
            let finding = FindingId { day: Day(day), login: NURSE, rule: FindingRule::ManyPeople };
            explains_read(events, finding, FacilityId(facility))
        };
        let stay = [event(9_000, CLERK, granted.clone()), event(9_002, NURSE, ended.clone())];
        let by_day = [8_999, 9_000, 9_009, 9_010].map(|day| explains(&stay, day, 0));
        assert_eq!(by_day, [false, true, true, false]);
        assert!(!explains(&stay, 9_000, 1), "another facility");

        let lacks_capability = None;
        let time = None;
        let arrived = EventKind::Arrived { commitment, crossing: None, lacks_capability, time };
        let own = [event(9_000, NURSE, granted.clone()), event(9_000, NURSE, arrived)];
        assert!(!explains(&own[..1], 9_000, 0), "the reader made the booking");
        assert!(explains(&own, 9_000, 0));

        let (mut imported, mut cancelled) = (granted, ended);
        if let (EventKind::Granted { visit, .. }, EventKind::Ended { ending, .. }) =
            (&mut imported, &mut cancelled)
        {
            *visit = VisitFlags { import: Some(1), ..VisitFlags::default() }.to_field();
            *ending = Ending::Cancelled;
        }
        let undone = [event(9_000, NURSE, imported), event(9_000, NURSE, cancelled)];
        let by_day = [8_992, 8_993, 9_000].map(|day| explains(&undone[..1], day, 0));
        assert_eq!(by_day, [false, true, true], "an import explains its previews");
        assert!(!explains(&undone, 9_000, 0), "the reader undid the import");
    }
}
