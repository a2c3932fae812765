//! Lists the changes that a restore drops, for their authors.
//!
//! The list names no patient, because the journal already has each dropped event.

use super::edits::edits_of;
use super::rules::RestoreRule;
use crate::limits::{DROPPED_FACILITIES_MAX, RECOVERY_ITEM_SECONDS};
use crate::model::{
    Author, ChangeTopic, Clues, Commitment, CommitmentId, Day, DroppedChanges, FacilityId,
    FacilityStatus, Moment, Person, PersonId, RecoveryItem, RecoveryReason, RecoverySubject,
    ReferralId, Role, Service, ServiceCode, ServiceId, ServiceStatus, Status, SuspensionTarget,
};
use crate::state::State;
use crate::{
    DetailsEvent, Event, EventKind, ReadEvent, ReferralEvent, Rejection, ScheduleEvent, StaffEvent,
};
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;

/// The changes of one author and topic, by facility and clinic.
type ByPlace = BTreeMap<Location, DroppedChanges>;

/// A facility and, for a change of a schedule, its clinic.
type Location = (Option<Clues>, Option<ServiceCode>);

impl State {
    /// Puts dropped events on the worklist, with one item for each author, topic and facility, and
    /// for each clinic whose schedule changed.
    ///
    /// Events without an author are left out, because cupo repeats them by itself. Returns the
    /// number of dropped commands of each topic.
    pub(super) fn list_dropped<'a>(
        &mut self,
        events: impl Iterator<Item = &'a Event>,
        latest: &Self,
    ) -> BTreeMap<ChangeTopic, u64> {
        let mut commands = BTreeSet::new();
        let mut groups = BTreeMap::<(ChangeTopic, Option<Author>), ByPlace>::new();
        for event in events {
            let (Some(topic), Some(author)) = (RestoreRule::of(&event.kind).topic(), event.author)
            else {
                continue;
            };
            // The worklist is for staff, who need not know which patient made a change.
            let author = Some(author).filter(|it| it.role != Role::Citizen);
            let facility = event.caller_facility.or(event.facility);
            let clues =
                facility.and_then(|id| latest.facilities.get(id.0.into())).map(|it| it.clues);

            let clinic = self.scheduled_clinic(&event.kind, latest);
            let clinic = clinic.and_then(|id| latest.services.get(id.0.into()));
            let code = clinic.filter(|it| Some(it.facility) == facility).map(|it| it.code.clone());

            let change = DroppedChanges {
                topic,
                author,
                count: 1,
                first: event.moment,
                last: event.moment,
                edits: Vec::new(),
                has_more_edits: false,
            };
            let group = groups.entry((topic, author)).or_default();
            let all =
                group.entry((clues, code)).and_modify(|it| it.absorb(&change)).or_insert(change);
            edits_of(event, self, latest).into_iter().for_each(|edit| all.add_edit(edit));
            commands.insert((topic, event.revision));
        }

        let first = self.restorations.last().map_or(0, |restoration| restoration.first);
        let until = self.moment.plus_seconds(RECOVERY_ITEM_SECONDS);
        let items = groups.into_values().flat_map(join_bulk_changes);
        for (number, ((facility, service), changes)) in (first..).zip(items) {
            let changes = Some(changes);
            self.worklist.put(RecoveryItem {
                reason: Some(RecoveryReason::Dropped),
                facility,
                service,
                changes,
                ..RecoveryItem::closed(RecoverySubject::AboutChanges { number }, until)
            });
        }

        let mut counts = BTreeMap::new();
        for (topic, _) in commands {
            *counts.entry(topic).or_default() += 1;
        }
        counts
    }

    /// Returns the clinic whose schedule an event changed, if either state knows it.
    fn scheduled_clinic(&self, event: &EventKind, latest: &Self) -> Option<ServiceId> {
        match *event {
            EventKind::Schedule(ScheduleEvent::Put { service, .. })
            | EventKind::AgendaPublished { service, .. } => Some(service),
            EventKind::AgendaWithdrawn { agenda }
            | EventKind::SlotsBlocked { agenda, .. }
            | EventKind::Schedule(
                ScheduleEvent::SlotsDropped { agenda, .. }
                | ScheduleEvent::KeptClosed { agenda, .. }
                | ScheduleEvent::QuotasSet { agenda, .. }
                | ScheduleEvent::PractitionersSet { agenda, .. },
            ) => latest.clinic_of(self, agenda),
            _ => None,
        }
    }
}

/// Gives a change to many facilities, such as an operator's import, a single item.
fn join_bulk_changes(group: ByPlace) -> Vec<(Location, DroppedChanges)> {
    let has_author = group.values().all(|changes| changes.author.is_some());
    let facilities: BTreeSet<_> = group.keys().map(|(clues, _)| *clues).collect();
    if facilities.len() <= DROPPED_FACILITIES_MAX || !has_author {
        return group.into_iter().collect();
    }

    // An edit makes no sense without its facility.
    let joined = group.into_values().reduce(|mut all, other| {
        all.absorb(&other);
        DroppedChanges { edits: Vec::new(), has_more_edits: false, ..all }
    });
    Vec::from_iter(joined.map(|all| ((None, None), all)))
}

/// The restored state, after everything that a restore repeats, and the newest state.
pub(super) struct Comparison<'a> {
    pub restored: &'a State,
    pub latest: &'a State,
}

impl Comparison<'_> {
    /// Whether the restore drops any of a later event. If the states cannot tell, the event's rule
    /// decides.
    pub fn is_dropped(&self, event: &Event) -> bool {
        let person = event.kind.person();
        if person.is_some_and(|id| self.latest.people.person(id) == Err(Rejection::PersonErased)) {
            return false;
        }

        self.differs_in_catalogue(event)
            .or_else(|| self.differs_in_booking(&event.kind))
            .or_else(|| self.differs_in_person(&event.kind))
            .unwrap_or(matches!(RestoreRule::of(&event.kind), RestoreRule::Listed(_)))
    }

    fn differs_in_catalogue(&self, event: &Event) -> Option<bool> {
        let Self { restored, latest } = self;
        Some(match event.kind {
            EventKind::Suspended { facility, suspension } => {
                self.suspension_differs(facility, suspension.target)
            }
            EventKind::Resumed { facility, target } => self.suspension_differs(facility, target),
            EventKind::FacilityClosed { .. } | EventKind::FacilityReopened { .. } => {
                let both = restored.facility_in_both(latest, event.facility?);
                let is_open = |status| status == FacilityStatus::Open;
                both.is_some_and(|(own, newest)| is_open(own.status) != is_open(newest.status))
            }
            EventKind::ServiceClosed { service } | EventKind::ServiceReopened { service } => {
                let both = restored.service_in_both(latest, service);
                let is_closed = |status| status == ServiceStatus::Closed;
                both.is_some_and(|(own, newest)| is_closed(own.status) != is_closed(newest.status))
            }
            EventKind::SlotsBlocked { agenda, first, count, .. } => {
                let both = [restored, latest].map(|it| it.agendas.get(agenda.0.into()));
                both.into_iter().flatten().any(|source| {
                    let is_blocked =
                        |state: &State, index| state.has_blocked_time(agenda, source, index);
                    (first..first.saturating_add(count))
                        .filter(|index| source.slot_range().contains(index))
                        .filter(|index| source.shape.slot_end(*index) > restored.moment)
                        .any(|index| is_blocked(restored, index) != is_blocked(latest, index))
                })
            }
            EventKind::Schedule(ScheduleEvent::Put { service, .. }) => {
                self.schedule_differs(service)
            }
            EventKind::Schedule(
                ScheduleEvent::SlotsDropped { agenda, .. }
                | ScheduleEvent::KeptClosed { agenda, .. },
            ) => self.schedule_differs(restored.clinic_of(latest, agenda)?),
            EventKind::AgendaWithdrawn { agenda } => {
                let own = restored.agendas.get(agenda.0.into())?;
                let mut future = own.slots_between(restored.moment.plus_seconds(1), Moment::MAX);
                future.any(|index| !own.is_dropped(index))
            }
            EventKind::InstitutionPut { code, .. } => {
                let [own, newest] = [restored, latest]
                    .map(|it| it.institutions.get(&code).map(|it| (&it.name, it.holidays())));
                own != newest
            }
            EventKind::PolicyPut { .. } => {
                let [own, newest] =
                    [restored, latest].map(|it| it.legal_bases.policy().map(|(_, policy)| policy));
                own != newest
            }
            EventKind::CapacityConfirmed { service, .. }
            | EventKind::Staff(StaffEvent::BedsStated { service, .. }) => {
                let beds =
                    |it: &Service| it.ward.as_ref().map(|it| (it.registered, it.requested_beds()));
                let both = restored.service_in_both(latest, service);
                both.is_none_or(|(own, newest)| beds(own) != beds(newest))
            }
            EventKind::IntakeSet { service, .. } => {
                let both = restored.service_in_both(latest, service);
                both.is_none_or(|(own, newest)| own.intake != newest.intake)
            }
            EventKind::EnvelopeKeyPublished { .. } => {
                restored.facility_in_both(latest, event.facility?).is_none()
            }
            EventKind::Staff(StaffEvent::FacilityEdited { facility, .. }) => {
                let both = restored.facility_in_both(latest, facility);
                both.is_none_or(|(own, newest)| own.profile != newest.profile)
            }
            EventKind::Staff(StaffEvent::OnCallPut { facility, .. }) => {
                restored.facility_in_both(latest, facility).is_none()
            }
            EventKind::Schedule(ScheduleEvent::Left { service, person }) => {
                is_waiting(restored, service, person) != is_waiting(latest, service, person)
            }
            EventKind::Schedule(ScheduleEvent::Waiting { service, ref entry, .. }) => {
                is_waiting(latest, service, entry.person)
            }
            _ => return None,
        })
    }

    fn schedule_differs(&self, service: ServiceId) -> bool {
        let [own, newest] = [self.restored, self.latest].map(|state| {
            let timetable = state.timetable_of(service);
            (timetable.map(|it| (&it.schedule, &it.zone)), state.holidays_of(service))
        });
        own != newest
    }

    fn suspension_differs(&self, facility: FacilityId, target: SuspensionTarget) -> bool {
        let terms = |state: &State| {
            let suspension = state.facilities.get(facility.0.into())?.suspension_of(target)?;
            (suspension.until > self.restored.moment)
                .then_some((suspension.reason, suspension.until))
        };
        terms(self.restored) != terms(self.latest)
    }

    fn differs_in_booking(&self, event: &EventKind) -> Option<bool> {
        if let EventKind::Referral { referral, event, .. } = event {
            return self.referral_differs(*referral, event);
        }

        let id = event.commitment()?;
        Some(match event {
            EventKind::Granted { .. } => {
                let newest = self.latest.commitments.get(id.0);
                newest.is_some_and(|it| it.status == Status::Held)
            }
            EventKind::Extended { .. } | EventKind::Undecided { .. } => {
                self.booking_differs(id, |it| it.deadline)
            }
            EventKind::Corrected { .. } => self.booking_differs(id, |it| it.status),
            EventKind::Disputed { .. } => {
                self.booking_differs(id, |it| it.extras().dispute.clone())
            }
            EventKind::BookingReassigned { .. } => self.booking_differs(id, |it| it.person),
            EventKind::BasisChanged { .. } => self.booking_differs(id, |it| it.basis().copied()),
            EventKind::EnvelopeAttached { .. } => self.latest.envelopes.get(id.0).is_some(),
            EventKind::Schedule(
                ScheduleEvent::ConsultationSet { .. }
                | ScheduleEvent::MessagesSet { enabled: true, .. },
            ) => self.latest.commitments.get(id.0).is_some_and(|it| it.status.is_live()),
            _ => return None,
        })
    }

    /// Whether a booking that is live in both states differs. Any other has its own item, if it
    /// needs one.
    fn booking_differs<T: PartialEq>(&self, id: CommitmentId, field: fn(&Commitment) -> T) -> bool {
        let value =
            |state: &State| state.commitments.get(id.0).filter(|it| it.status.is_live()).map(field);
        value(self.restored).zip(value(self.latest)).is_some_and(|(own, newest)| own != newest)
    }

    fn referral_differs(&self, id: ReferralId, event: &ReferralEvent) -> Option<bool> {
        // A counter-referral matters after its referral has closed.
        if matches!(event, ReferralEvent::Returned { .. }) {
            return None;
        }
        // A referral that is open only in the newest state has its own item.
        let own = self.restored.referrals.find_open(id).ok();
        Some(own.is_some() && own != self.latest.referrals.find_open(id).ok())
    }

    fn differs_in_person(&self, event: &EventKind) -> Option<bool> {
        let Self { restored, latest } = self;
        Some(match event {
            EventKind::PersonRegistered { person, .. } => restored.people.record(*person).is_none(),
            EventKind::PersonLinked { person, .. } => {
                self.person_differs(*person, |it| it.links().copied().collect::<Vec<_>>())
            }
            EventKind::AffiliationChanged { person, .. } => {
                self.person_differs(*person, |it| it.affiliations().copied().collect::<Vec<_>>())
            }
            EventKind::CredentialChanged { person, .. } => {
                self.person_differs(*person, |it| it.credential)
            }
            EventKind::PersonDied { person, .. } => self.person_differs(*person, Person::has_died),
            EventKind::ConsentGranted { consent, .. } => {
                restored.legal_bases.consents.get(consent.0).is_none()
            }
            EventKind::Represented(new) => {
                let today = Day::from_moment(restored.moment);
                let find = |state: &State| {
                    state.people.representation(new.person, new.representative, today)
                };
                find(restored) != find(latest)
            }
            EventKind::Read(ReadEvent::CalendarPut { owner, .. }) => {
                latest.calendars.contains(*owner) && !restored.calendars.contains(*owner)
            }
            EventKind::Details(
                DetailsEvent::DetailsChanged { person, .. }
                | DetailsEvent::RegistrationChanged { person, .. },
            ) => {
                let count =
                    |state: &State| state.details.get(*person).map(|it| it.registrations().count());
                count(restored) < count(latest)
            }
            EventKind::Details(DetailsEvent::SummaryChanged { case }) => {
                restored.details.summary(*case) != latest.details.summary(*case)
            }
            _ => return None,
        })
    }

    fn person_differs<T: PartialEq>(&self, id: PersonId, field: fn(&Person) -> T) -> bool {
        let value = |state: &State| state.people.person(id).ok().map(|(_, person)| field(person));
        value(self.restored) != value(self.latest)
    }
}

fn is_waiting(state: &State, service: ServiceId, person: PersonId) -> bool {
    let service = state.services.get(service.0.into());
    service.is_some_and(|it| it.waiting_entries().iter().any(|entry| entry.person == person))
}
