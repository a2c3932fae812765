//! Stress sequences for cases that random commands never reach: limits in the hundreds, a thousand
//! simultaneous deadlines, and a hold extended to its maximum. Each seed runs one kind of sequence,
//! at a facility registered for that purpose.

use super::Entry;
use super::catalogue::{clues, facility_profile, put_institution};
use super::draft::CommandDraft;
use super::people::person_number;
use ledger::limits::{
    AGENDAS_PER_SERVICE_MAX, COMMITMENT_RETENTION_SECONDS, EXPIRIES_PER_ENTRY_MAX, HOLD_ITEMS_MAX,
    HOLD_SECONDS_MAX, INSTITUTIONS_MAX, SERVICES_PER_FACILITY_MAX, STREAMS_MAX,
};
use ledger::model::{
    AgendaId, AgendaShape, Author, BedArea, BedCount, BedType, CommitmentId, Coverage, Day,
    InstitutionCode, Moment, PersonStatus, Place, RequestId, Revision, Role, Sealed, ServiceId,
    ServiceKind, SlotId, Specialty, Text,
};
use ledger::operations::{
    AffiliationLine, AttachEnvelope, Cancel, Confirm, Extend, FeedAffiliations, Hold, HoldItem,
    HoldOrBook, PublishAgenda, PutFacility, PutService, RegisterPerson, Report, WithdrawAgenda,
};
use ledger::{Command, Operation};

/// The number of different stress sequences (scripted commands that reach the ledger's limits).
/// Consecutive seeds cycle through them.
pub const STRESS_KIND_COUNT: u64 = 10;
/// The kind of stress sequence (`seed % STRESS_KIND_COUNT`) that must run before any policy is
/// installed.
const PRE_POLICY_STRESS_KIND: u64 = 9;

pub(super) const TELECONSULTATION: ServiceKind = ServiceKind::Teleconsultation(Specialty(3));
const BED_SERVICE_KIND: ServiceKind = ServiceKind::Bed(BedType::standard(BedArea::General));
/// The serial number in the CLUES (facility code) of the facility that a stress sequence registers.
const FIRST_CLUES_NUMBER: u32 = 900_000;
/// The code of an institution that covers only one test patient: the person numbered
/// `person_number(PATIENT_INDEX)`.
pub(super) const SINGLE_PATIENT_INSTITUTION: &str = "ZZA";
pub(super) const PATIENT_INDEX: u64 = 2_000_000;

/// Returns the entry number at which a seed's stress sequence starts.
pub(super) const fn stress_start_entry(seed: u64) -> u64 {
    if seed % STRESS_KIND_COUNT == PRE_POLICY_STRESS_KIND { 3 } else { 40 }
}

impl CommandDraft<'_> {
    /// Returns the entries of a seed's stress sequence.
    pub fn stress_sequence(&mut self, seed: u64) -> Vec<Entry> {
        match seed % STRESS_KIND_COUNT {
            1 => vec![self.single_entry(self.too_many_institutions())],
            2 => vec![self.single_entry(self.too_many_services())],
            3 => vec![self.single_entry(self.too_many_agendas())],
            4 => vec![self.single_entry(self.too_many_streams())],
            5 => self.mass_expiry(),
            6 => vec![self.single_entry(self.overbook_slot())],
            7 => self.extend_to_limit(),
            8 => self.stress_people(),
            PRE_POLICY_STRESS_KIND => self.stress_referrals(),
            _ if (seed / STRESS_KIND_COUNT).is_multiple_of(2) => self.orphaned_envelope(),
            _ => self.coverage_lapse((seed / STRESS_KIND_COUNT / 2).is_multiple_of(2)),
        }
    }

    pub(super) fn single_entry(&self, commands: Vec<Command>) -> Entry {
        Entry { moment: self.now, commands }
    }

    /// Returns commands that register more institutions than the ledger allows.
    fn too_many_institutions(&self) -> Vec<Command> {
        let letter = |number: usize| char::from(b'A' + (number % 26) as u8);
        let codes = (0..INSTITUTIONS_MAX + 1).map(|n| format!("X{}{}", letter(n / 26), letter(n)));
        codes.map(|code| Command::without_request_id(put_institution(&code))).collect()
    }

    /// Returns commands that give one facility more services than the ledger allows.
    fn too_many_services(&self) -> Vec<Command> {
        let codes = 0..SERVICES_PER_FACILITY_MAX;
        let services = codes
            .map(|number| PutService::new(&format!("tele-{number}"), TELECONSULTATION))
            .collect();
        let one_more = vec![PutService::new("one-more", TELECONSULTATION)];
        [services, one_more]
            .map(|services| Command::without_request_id(self.put_facility_with(services)))
            .into()
    }

    /// Returns commands that give one service more agendas than the ledger allows.
    fn too_many_agendas(&self) -> Vec<Command> {
        let tele = self.next_service_id();
        let mut commands = vec![Command::without_request_id(
            self.put_facility_with(vec![PutService::new("tele", TELECONSULTATION)]),
        )];
        let slots = 0..=AGENDAS_PER_SERVICE_MAX as u64;
        commands.extend(slots.map(|number| {
            let shape = one_slot(self.now.plus_seconds(60 + 60 * number));
            Command::without_request_id(Operation::PublishAgenda(PublishAgenda {
                service: tele,
                shape,
            }))
        }));
        commands
    }

    /// Returns commands that open one more bulk stream than the ledger can remember for
    /// deduplication.
    fn too_many_streams(&self) -> Vec<Command> {
        let millis = u128::from(self.now.micros() / 1_000);
        let streams = 0..=STREAMS_MAX as u128;
        let ids = streams.map(|number| millis << 80 | 7 << 76 | 0b10 << 62 | number);
        let requests = ids.map(|stream| RequestId::Stream { stream, sequence: 1 });
        requests
            .map(|request| Command { request, ..Command::without_request_id(Operation::Tick) })
            .collect()
    }

    /// Returns entries in which more holds expire at once than the ledger processes in one entry.
    /// Confirming a hold that the ledger has not processed yet must still fail as expired. Each
    /// hold is for two beds, which expire together.
    fn mass_expiry(&self) -> Vec<Entry> {
        let icu = self.next_service_id();
        let holds = EXPIRIES_PER_ENTRY_MAX + 40;
        let available = 2 * holds as u32;
        let beds = BedCount { free: available, open: available, ..BedCount::default() };
        let report = Report {
            service: icu,
            sequence: 1,
            incarnation: self.model.incarnation,
            beds,
            available,
            accounted_through: 0,
            exceptions: Vec::new(),
            counted: None,
            board: None,
        };
        let mut commands = vec![
            Command::without_request_id(Operation::PutFacility(self.big_ward(available))),
            Command::without_request_id(Operation::Report(report)),
        ];
        let hold = build_hold(&[Place::Bed(icu); 2], HoldOrBook::Hold { seconds: 60 });
        commands
            .extend((0..holds).map(|_| Command::without_request_id(Operation::Hold(hold.clone()))));
        let first = self.model.next_commitment;
        let revision = self.model.revision.0 + 3;
        let confirms = (0..holds as u64).step_by(7).map(|number| {
            let commitment = CommitmentId(first + 2 * number);
            Command::without_request_id(Operation::Confirm(Confirm {
                commitment,
                fencing: Revision(revision + number),
            }))
        });
        let due = self.now.plus_seconds(60);
        vec![self.single_entry(commands), Entry { moment: due, commands: confirms.collect() }]
    }

    /// Overbooks a slot, giving an overcapacity reason, until the slot's 8-bit booking counter
    /// would overflow.
    fn overbook_slot(&self) -> Vec<Command> {
        let tele = self.next_service_id();
        let mut commands = vec![Command::without_request_id(
            self.put_facility_with(vec![PutService::new("tele", TELECONSULTATION)]),
        )];
        let shape = one_slot(self.now.plus_seconds(7_000));
        commands.push(Command::without_request_id(Operation::PublishAgenda(PublishAgenda {
            service: tele,
            shape,
        })));
        let slot = SlotId { agenda: AgendaId(self.model.next_agenda), index: 0 };
        let mut hold = build_hold(&[Place::Slot(slot); HOLD_ITEMS_MAX], HoldOrBook::Book);
        hold.overcapacity = Text::new("epidemia").ok();
        let author = Some(Author { principal: 1, role: Role::Desk });
        let booking = Command { author, ..Command::without_request_id(Operation::Hold(hold)) };
        commands.extend(vec![booking; usize::from(u8::MAX) / HOLD_ITEMS_MAX + 1]);
        commands
    }

    /// Holds two slots together, extends the hold to its maximum, and lets both expire.
    fn extend_to_limit(&self) -> Vec<Entry> {
        let tele = self.next_service_id();
        let mut commands = vec![Command::without_request_id(
            self.put_facility_with(vec![PutService::new("tele", TELECONSULTATION)]),
        )];
        commands.extend([1, 6].map(|days| {
            let shape = one_slot(self.now.plus_seconds(days * 86_400));
            Command::without_request_id(Operation::PublishAgenda(PublishAgenda {
                service: tele,
                shape,
            }))
        }));
        let agendas = [0, 1].map(|more| AgendaId(self.model.next_agenda + more));
        let places = agendas.map(|agenda| Place::Slot(SlotId { agenda, index: 0 }));
        let terms = HoldOrBook::Hold { seconds: HOLD_SECONDS_MAX / 2 };
        commands.push(Command::without_request_id(Operation::Hold(build_hold(&places, terms))));
        let commitment = CommitmentId(self.model.next_commitment);
        let mut entries = vec![self.single_entry(commands)];
        for (number, more) in [(0, 0), (1, 1), (2, 0)] {
            let elapsed = HOLD_SECONDS_MAX / 4 * (number + 1);
            let fencing = Revision(self.model.revision.0 + 4 + u64::from(number.min(1)));
            let seconds = HOLD_SECONDS_MAX - elapsed + more;
            let extend = Operation::Extend(Extend { commitment, fencing, seconds });
            let moment = self.now.plus_seconds(u64::from(elapsed));
            entries.push(Entry { moment, commands: vec![Command::without_request_id(extend)] });
        }
        let last = self.now.plus_seconds(u64::from(HOLD_SECONDS_MAX));
        entries.push(Entry {
            moment: last,
            commands: vec![Command::without_request_id(Operation::Tick)],
        });
        entries
    }

    /// Returns entries that attach an envelope to a booking, cancel the booking and withdraw its
    /// agenda. The agenda is thus already gone when the ledger later evicts the envelope.
    fn orphaned_envelope(&self) -> Vec<Entry> {
        let person = person_number(PATIENT_INDEX);
        let institution = InstitutionCode::parse(SINGLE_PATIENT_INSTITUTION);
        let line = AffiliationLine {
            person,
            link: None,
            coverage: Coverage::Active,
            from: Day(0),
            until: Day::MAX,
        };
        let institution = institution.expect("the code has three letters");
        let feed = FeedAffiliations { institution, sequence: 1, lines: vec![line] };
        let put = facility(vec![PutService::new("tele", TELECONSULTATION)]);
        let put = PutFacility { profile: facility_profile(SINGLE_PATIENT_INSTITUTION), ..put };
        let shape = one_slot(self.now.plus_seconds(7_000));
        let agenda = AgendaId(self.model.next_agenda);
        let book = build_hold(&[Place::Slot(SlotId { agenda, index: 0 })], HoldOrBook::Book);
        let commitment = CommitmentId(self.model.next_commitment);
        let sealed = Sealed::new(&[1]).expect("the envelope's size is within limits");
        let operations = [
            put_institution(SINGLE_PATIENT_INSTITUTION),
            Operation::PutFacility(put),
            Operation::RegisterPerson(RegisterPerson {
                person,
                status: PersonStatus::Registered,
                link: None,
            }),
            Operation::FeedAffiliations(feed),
            Operation::PublishAgenda(PublishAgenda { service: self.next_service_id(), shape }),
            Operation::Hold(Hold { person: Some(person), ..book }),
            Operation::AttachEnvelope(AttachEnvelope {
                commitment,
                hash: [1; 32],
                sealed,
                sealed_to: None,
            }),
            Operation::Cancel(Cancel { commitment }),
            Operation::WithdrawAgenda(WithdrawAgenda { agenda }),
        ];
        let author = Some(Author { principal: 1, role: Role::Desk });
        let commands = operations
            .map(|operation| Command { author, ..Command::without_request_id(operation) })
            .into();
        let later = self.now.plus_seconds(COMMITMENT_RETENTION_SECONDS + 1);
        vec![
            self.single_entry(commands),
            Entry { moment: later, commands: vec![Command::without_request_id(Operation::Tick)] },
        ]
    }

    /// Builds a facility with one service of `beds` beds.
    pub fn big_ward(&self, beds: u32) -> PutFacility {
        facility(vec![PutService::new("icu", BED_SERVICE_KIND).with_beds(beds)])
    }

    fn put_facility_with(&self, services: Vec<PutService>) -> Operation {
        Operation::PutFacility(facility(services))
    }

    pub(super) fn next_service_id(&self) -> ServiceId {
        ServiceId(self.model.services.len() as u32)
    }
}

pub(super) fn facility(services: Vec<PutService>) -> PutFacility {
    PutFacility::example(clues(FIRST_CLUES_NUMBER).as_str(), services)
}

pub(super) fn build_hold(places: &[Place], terms: HoldOrBook) -> Hold {
    Hold {
        items: places.iter().map(|place| HoldItem::new([*place])).collect(),
        terms,
        arrival_seconds: 0,
        person: None,
        triage: None,
        request_consent: false,
        allow_conflict: None,
        overcapacity: None,
        agreed: None,
        visit: None,
        summary: None,
    }
}

pub(super) fn one_slot(start: Moment) -> AgendaShape {
    AgendaShape {
        start,
        step_seconds: 60,
        length_seconds: 60,
        columns: 1,
        row_seconds: 60,
        rows: 1,
        capacity: 1,
    }
}
