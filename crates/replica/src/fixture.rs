//! A small synthetic ledger for tests and benchmarks: facilities with one ward and one agenda each,
//! and bookings.

use ledger::model::{
    AgendaId, AgendaShape, Author, BedArea, BedCount, BedType, CommitmentId, Institution,
    InstitutionCode, Moment, PersonId, Place, RequestId, Role, ServiceId, ServiceKind, SlotId,
    Specialty, Text,
};
use ledger::operations::{
    Cancel, Hold, HoldItem, HoldOrBook, PublishAgenda, PutFacility, PutInstitution, PutService,
    Report,
};
use ledger::{Applied, Command, Event, Ledger, Operation};
use std::num::NonZeroU128;

/// The number of commands per entry.
const COMMANDS_PER_ENTRY: usize = 512;
/// The author of all commands.
const DESK_AUTHOR: Author = Author { principal: 17, role: Role::Desk };
/// The number of slots in each agenda.
pub const SLOTS_PER_AGENDA: u16 = 360;

/// A ledger, and the events that it has emitted since they were last taken.
pub struct SyntheticCountry {
    pub ledger: Ledger,
    pub events: Vec<Event>,
    pub seconds: u64,
    facilities: u32,
    random: u64,
    request_count: u128,
}

impl SyntheticCountry {
    /// Creates a ledger with `facilities` facilities. Each has a ward of 100 free beds and an
    /// agenda of [`SLOTS_PER_AGENDA`] slots, with room for two patients per slot.
    pub fn new(facilities: u32) -> Self {
        let mut country = Self {
            ledger: Ledger::new(1),
            events: Vec::new(),
            seconds: 1_800_000_000,
            facilities,
            random: 0x9e37_79b9_7f4a_7c15,
            request_count: 0,
        };
        let code = InstitutionCode::parse("IMB").expect("valid institution code");
        let institution = Institution::with_name(text("IMSS-Bienestar"));
        country.apply_operations([Operation::PutInstitution(PutInstitution {
            code,
            institution,
            expected: None,
        })]);
        country.apply_operations((0..facilities).map(facility_operation));
        country.apply_operations((0..facilities).map(|number| ward_report_operation(2 * number)));
        let start = Moment::from_seconds(country.seconds + 86_400);
        country.apply_operations(
            (0..facilities).map(|number| publish_slots_operation(2 * number + 1, start)),
        );
        country
    }

    /// Applies operations without idempotency keys.
    pub fn apply_operations(
        &mut self,
        operations: impl IntoIterator<Item = Operation>,
    ) -> Vec<Applied> {
        let to_command = |operation| Command {
            author: Some(DESK_AUTHOR),
            ..Command::without_request_id(operation)
        };
        let commands: Vec<_> = operations.into_iter().map(to_command).collect();
        self.apply(&commands)
    }

    /// Applies commands in groups, then advances the simulated time by one second.
    pub fn apply(&mut self, commands: &[Command]) -> Vec<Applied> {
        let mut applied = Vec::new();
        for group in commands.chunks(COMMANDS_PER_ENTRY) {
            let moment = Moment::from_seconds(self.seconds);
            applied.extend(self.ledger.apply(moment, group, &mut self.events));
        }
        self.seconds += 1;
        applied
    }

    /// Makes `count` bookings, a third of them for beds, cycling through every kind of request ID.
    pub fn book(&mut self, count: usize) -> Vec<Applied> {
        let commands: Vec<_> = (0..count).map(|_| self.booking_command()).collect();
        self.apply(&commands)
    }

    /// Cancels these commitments.
    pub fn cancel(&mut self, commitments: impl IntoIterator<Item = u64>) -> Vec<Applied> {
        let cancel = |number| Operation::Cancel(Cancel { commitment: CommitmentId(number) });
        self.apply_operations(commitments.into_iter().map(cancel))
    }

    /// Returns a command that books one place for a person.
    pub fn booking_command(&mut self) -> Command {
        let facility = self.random(u64::from(self.facilities)) as u32;
        let place = if self.random(3) == 0 {
            Place::Bed(ServiceId(2 * facility))
        } else {
            let index = self.random(u64::from(SLOTS_PER_AGENDA)) as u16;
            Place::Slot(SlotId { agenda: AgendaId(facility), index })
        };
        let person = u128::from(self.random(1_000) + 1) << 64;
        Command {
            request: self.next_request_id(),
            author: Some(DESK_AUTHOR),
            ..Command::without_request_id(Operation::Hold(Hold {
                items: [HoldItem::new([place])].into(),
                terms: HoldOrBook::Book,
                arrival_seconds: 0,
                person: NonZeroU128::new(person).map(PersonId),
                triage: None,
                request_consent: false,
                allow_conflict: None,
                overcapacity: None,
                agreed: None,
                visit: None,
                summary: None,
            }))
        }
    }

    fn next_request_id(&mut self) -> RequestId {
        self.request_count += 1;
        match self.request_count % 4 {
            0 => RequestId::Natural,
            1 => RequestId::Stream {
                stream: uuid(1_800_000_000_000, self.request_count % 5),
                sequence: self.request_count as u64,
            },
            _ => RequestId::Unique(uuid(u128::from(self.seconds) * 1_000, self.request_count)),
        }
    }

    /// Returns a pseudo-random number less than `below`, using xorshift64*. The distribution does
    /// not matter, as long as every run is the same.
    const fn random(&mut self, below: u64) -> u64 {
        self.random ^= self.random >> 12;
        self.random ^= self.random << 25;
        self.random ^= self.random >> 27;
        self.random.wrapping_mul(0x2545_f491_4f6c_dd1d) % below
    }
}

/// Returns a UUIDv7 with this Unix time in milliseconds.
const fn uuid(millis: u128, random: u128) -> u128 {
    (millis << 80) | (0x7 << 76) | (0b10 << 62) | random
}

fn text<const MAX: usize>(text: &str) -> Text<MAX> {
    Text::new(text).expect("within the length limit")
}

fn facility_operation(number: u32) -> Operation {
    let beds = ServiceKind::Bed(BedType::standard(BedArea::General));
    let ward = PutService::new("bed-general", beds).with_beds(100);
    let agenda = PutService::new("family-medicine", ServiceKind::Outpatient(Specialty(1)));
    Operation::PutFacility(PutFacility::example(&format!("OCIMB{number:06}"), vec![ward, agenda]))
}

fn ward_report_operation(service: u32) -> Operation {
    Operation::Report(Report {
        service: ServiceId(service),
        sequence: 1,
        incarnation: 1,
        beds: BedCount { free: 100, open: 100, ..BedCount::default() },
        available: 100,
        accounted_through: 0,
        exceptions: Vec::new(),
        counted: None,
        board: None,
    })
}

fn publish_slots_operation(service: u32, start: Moment) -> Operation {
    let shape = AgendaShape {
        start,
        step_seconds: 1_200,
        length_seconds: 1_200,
        columns: 18,
        row_seconds: 86_400,
        rows: SLOTS_PER_AGENDA / 18,
        capacity: 2,
    };
    Operation::PublishAgenda(PublishAgenda { service: ServiceId(service), shape })
}
