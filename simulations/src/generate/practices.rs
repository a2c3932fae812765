//! Generates commands that exercise the rules on practitioners, series, groups and waiting lists,
//! which independent random commands rarely reach.

use super::Entry;
use super::draft::CommandDraft;
use ledger::model::{
    AgendaShape, Author, CommitmentId, Ending, Feature, Horizon, Moment, MoveOptions, Offset,
    PersonId, Place, Practitioners, Revision, Role, ServiceId, Session, Sessions, SlotId, Status,
    Timetable, VisitFlags, VisitOptions,
};
use ledger::operations::{
    BookSeries, Cancel, CancelImported, CancelSeries, Confirm, Correct, Hold, HoldItem, HoldOrBook,
    JoinWaiting, PutSchedule, Transfer, TransferSeries,
};
use ledger::{Command, Operation};
use std::collections::BTreeSet;
use std::sync::Arc;

impl CommandDraft<'_> {
    /// Generates a log entry with one random scheduling command, sent by an operator, usually for a
    /// service whose slots have practitioners.
    pub fn practitioner_entry(&mut self) -> Entry {
        let staffed = self.staffed_services();
        let service = match self.rng.pick(&staffed) {
            Some(service) if !self.rng.once_in(4) => service,
            _ => self.pick_clinic_service(),
        };
        if !staffed.is_empty()
            && self.model.level.supports(Feature::Reception)
            && self.rng.once_in(4)
        {
            return Entry { moment: self.now, commands: vec![self.reception_command(service)] };
        }

        let operation = match self.rng.below(24) {
            _ if staffed.len() < 2 && self.rng.once_in(3) => self.staffed_schedule(),
            0 | 1 => self.staffed_schedule(),
            2..6 => self.book_visit(service, 1),
            19..23 => self.same_day_visit(),
            6 => self.book_visit(service, 2),
            7 => self.two_day_series(service),
            8 => self.cancel_series(),
            9 => self.transfer_series(),
            10 => self.transfer_group(),
            11 => {
                let commitment = self.pick_appointment(Status::Booked);
                let candidates = self.upcoming_slots(service, 1);
                Operation::Transfer(Transfer {
                    commitment,
                    candidates,
                    arrival_seconds: 0,
                    routes: None,
                    options: None,
                })
            }
            12 => Operation::Cancel(Cancel { commitment: self.pick_appointment(Status::Booked) }),
            13 => {
                let commitment = self.pick_appointment(Status::Ended(Ending::Cancelled));
                let ended = Some(Ending::Cancelled);
                let reason = self.reason();
                Operation::Correct(Correct { commitment, ended, reason })
            }
            14 | 15 => {
                let person = self.pick_returning_patient(service);
                let earliest = self.now;
                let latest = Moment::MAX;
                Operation::JoinWaiting(JoinWaiting {
                    service,
                    person,
                    earliest,
                    latest,
                    hours: Default::default(),
                })
            }
            16..19 => self.offer_place(),
            _ => {
                let commitment = self.pick_appointment(Status::Held);
                let existing = self.model.commitments.get(&commitment);
                let fencing = existing.map_or(Revision::ZERO, |hold| hold.fencing);
                Operation::Confirm(Confirm { commitment, fencing })
            }
        };
        let author = Some(Author { principal: 0, role: Role::Operator });
        Entry {
            moment: self.now,
            commands: vec![Command { author, ..Command::without_request_id(operation) }],
        }
    }

    /// Generates a command with reception's options, at the counter of the service's facility.
    fn reception_command(&mut self, service: ServiceId) -> Command {
        let slots = self.model.slots_of(service);
        let recent = slots.iter().filter(|(_, slot)| slot.end.plus_seconds(10_000) > self.now);
        let candidates = recent.take(2).map(|(slot, _)| Place::Slot(*slot)).collect();
        let commitment =
            self.pick_commitment(|it| it.status.is_live() && it.extras.visit.is_some());
        let overbook = !self.rng.once_in(3);

        let operation = match self.rng.below(6) {
            0 => Operation::CancelImported(CancelImported { commitment }),
            1 | 2 => Operation::Transfer(Transfer {
                commitment,
                candidates,
                arrival_seconds: 0,
                routes: None,
                options: Some(MoveOptions { overbook, keep_arrival: true }),
            }),
            _ => {
                let flags = VisitFlags {
                    silent: self.rng.once_in(2),
                    walk_in: self.rng.once_in(2),
                    promised: self.rng.once_in(4).then_some(self.now.plus_seconds(3_600)),
                    import: self.rng.once_in(2).then_some(1),
                };
                let options =
                    VisitOptions { flags, overbook, reject_second_visit: self.rng.once_in(2) };
                let person = Some(self.pick_returning_patient(service));
                Operation::Hold(Hold {
                    visit: Some(Arc::new(options)),
                    ..Hold::with_defaults(candidates, HoldOrBook::Book, person)
                })
            }
        };

        let mut command = Command::without_request_id(operation);
        command.author = Some(Author { principal: 0, role: Role::Facility });
        command.caller.facility = self.model.services.get(&service).map(|it| it.facility);
        command
    }

    pub fn cancel_series(&mut self) -> Operation {
        Operation::CancelSeries(CancelSeries { commitment: self.pick_series_visit() })
    }

    pub fn transfer_series(&mut self) -> Operation {
        let commitment = self.pick_series_visit();
        let own = self.model.commitments.get(&commitment).map(|visit| visit.place);
        let service = own
            .and_then(|place| self.model.service_of(place))
            .unwrap_or_else(|| self.pick_clinic_service());
        let place = self.upcoming_slots(service, 1)[0];
        Operation::TransferSeries(TransferSeries { commitment, place })
    }

    /// Usually assigns the agenda shapes and their sessions to practitioners. Sometimes duplicates
    /// the shapes and sessions, so that two practitioners work in parallel.
    pub(super) fn assign_practitioners(
        &mut self,
        shapes: &mut Vec<AgendaShape>,
        sessions: &mut Option<Sessions>,
    ) -> Option<Practitioners> {
        let is_enabled = self.model.level.supports(Feature::PractitionerResources);
        if self.rng.once_in(4) || !(is_enabled || self.rng.once_in(30)) {
            return None;
        }
        let assignments = self.rng.one_of([&[1_u32][..], &[1], &[2], &[0, 2], &[1, 2]]);
        let numbers =
            assignments.iter().flat_map(|number| shapes.iter().map(|_| *number)).collect();
        *shapes = shapes.repeat(assignments.len());
        if let Some(Sessions { list, .. }) = sessions {
            let of = |number: &u32| {
                let practitioner = Some(*number).filter(|number| *number > 0);
                list.iter().map(move |session| Session { practitioner, ..*session })
            };
            *list = assignments.iter().flat_map(of).collect();
        }
        Some(Practitioners { numbers })
    }

    /// Generates a schedule with three slots on each of the next three days, at the same times in
    /// every service. Sometimes the UTC offset changes on the third day.
    fn staffed_schedule(&mut self) -> Operation {
        // Often pick a service at a facility that already has practitioners, so that the same
        // practitioners work in two of its services.
        let staffed = self.staffed_services();
        let facility = self
            .rng
            .pick(&staffed)
            .map(|id| self.model.services[&id].facility)
            .filter(|_| !self.rng.once_in(3));
        let service = self.pick_service(|item| {
            item.ward.is_none() && facility.is_none_or(|id| id == item.facility)
        });
        let existing = self.model.services.get(&service).and_then(|item| item.timetable.as_ref());
        let version = existing.map_or(Revision::ZERO, |existing| existing.version);
        let day = |ahead: u64| Moment::from_seconds((self.now.seconds() / 86_400 + ahead) * 86_400);
        let length_seconds = self.rng.one_of([3_600, 3_600, 1_800]);
        let row = |ahead| AgendaShape {
            start: day(ahead).plus_seconds(9 * 3_600),
            step_seconds: 3_600,
            length_seconds,
            columns: 3,
            row_seconds: 0,
            rows: 1,
            capacity: 1,
        };
        let mut shapes: Vec<_> = (1..4).map(row).collect();
        let offsets = [(day(0), 0), (day(3), self.rng.one_of([0, 0, 3_600]))]
            .map(|(from, seconds)| Offset { from, seconds })
            .into();
        let horizon = Horizon { until: Moment::MAX, next: self.now, offsets };
        let timetable = Arc::new(Timetable { horizon, version, ..Timetable::default() });
        let mut sessions = None;
        let practitioners = self.assign_practitioners(&mut shapes, &mut sessions);
        let allow_stranding = !self.rng.once_in(3);
        Operation::PutSchedule(PutSchedule {
            service,
            timetable,
            shapes,
            sessions,
            practitioners,
            allow_stranding,
        })
    }

    /// Picks `count` adjacent open slots of a service, or random places if it has none.
    fn upcoming_slots(&mut self, service: ServiceId, count: usize) -> Vec<Place> {
        let mut slots = self.model.slots_of(service);
        slots.retain(|(slot, time)| {
            time.start > self.now && !self.model.agendas[&slot.agenda].blocked.contains(&slot.index)
        });
        let places: Vec<_> = slots.iter().map(|(slot, _)| Place::Slot(*slot)).collect();
        let mut runs: Vec<_> = places.windows(count).collect();
        let is_busy = |run: &&[Place]| self.model.is_practitioner_busy(run[0], &[]);
        if self.rng.once_in(3) && runs.iter().any(is_busy) {
            runs.retain(is_busy);
        }
        self.rng
            .pick(&runs)
            .map_or_else(|| (0..count).map(|_| self.pick_place()).collect(), Vec::from)
    }

    /// Picks a patient, usually one who is already booked or waiting at the service.
    fn pick_returning_patient(&mut self, service: ServiceId) -> PersonId {
        let booked = self.model.commitments.values().filter(|item| {
            item.status == Status::Booked && self.model.service_of(item.place) == Some(service)
        });
        let waiting =
            self.model.services.get(&service).into_iter().flat_map(|item| &item.waiting_list);
        let existing: Vec<_> =
            booked.filter_map(|item| item.person).chain(waiting.map(|item| item.person)).collect();
        match self.rng.pick(&existing) {
            Some(person) if !self.rng.once_in(4) => person,
            _ => self.random_person(),
        }
    }

    fn book_visit(&mut self, service: ServiceId, slots: usize) -> Operation {
        let legs =
            self.upcoming_slots(service, slots).into_iter().map(|place| HoldItem::new([place]));
        let person = (!self.rng.once_in(4)).then(|| self.pick_returning_patient(service));
        Operation::Hold(Hold {
            items: legs.collect(),
            ..Hold::with_defaults(Vec::new(), HoldOrBook::Book, person)
        })
    }

    /// Generates another visit for a booked patient, in a slot near their existing one.
    fn same_day_visit(&mut self) -> Operation {
        let booked: Vec<_> = self
            .model
            .commitments
            .values()
            .filter_map(|item| match item.place {
                Place::Slot(slot) if item.status == Status::Booked => Some((slot, item.person?)),
                _ => None,
            })
            .collect();
        let newest = &booked[booked.len().saturating_sub(2)..];
        let Some((slot, person)) = self.rng.pick(newest) else { return self.book_in_session() };
        let near = slot.index.saturating_sub(2)..slot.index + 3;
        let candidates = near.map(|index| Place::Slot(SlotId { index, ..slot })).collect();
        Operation::Hold(Hold::with_defaults(candidates, HoldOrBook::Book, Some(person)))
    }

    /// Returns the services that have upcoming slots with a practitioner.
    fn staffed_services(&self) -> Vec<ServiceId> {
        let agendas = self.model.agendas.values();
        let staffed =
            agendas.filter(|item| !item.practitioners.is_empty() && item.last_start() > self.now);
        staffed.map(|agenda| agenda.service).collect::<BTreeSet<_>>().into_iter().collect()
    }

    /// Generates an operation that books a series of two visits, at the same time on consecutive
    /// days.
    fn two_day_series(&mut self, service: ServiceId) -> Operation {
        let first =
            self.rng.pick(&self.model.slots_of(service)).map_or(self.now, |(_, time)| time.start);
        Operation::BookSeries(BookSeries {
            service,
            person: self.rng.once_in(2).then(|| self.pick_returning_patient(service)),
            starts: vec![first, first.plus_seconds(86_400)],
            best_effort: true,
            options: Default::default(),
            practitioner: None,
        })
    }

    fn pick_appointment(&mut self, status: Status) -> CommitmentId {
        self.pick_commitment(|item| item.status == status && matches!(item.place, Place::Slot(_)))
    }

    fn pick_series_visit(&mut self) -> CommitmentId {
        self.pick_commitment(|item| item.status == Status::Booked && item.extras.series.is_some())
    }
}
