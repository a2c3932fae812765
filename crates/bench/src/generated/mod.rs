//! A synthetic country that is generated straight into a ledger, without servers. This is several
//! times faster than loading it through the API, and gives the same ledger on every run.

mod care;
pub mod instructions;
pub mod patients;
mod scratch;
pub mod workplaces;

use super::test_bed::SEED;
use crate::arguments::CountryArgs;
use identity::Keys;
use ledger::model::{
    AgendaId, Author, Coverage, Day, FeatureLevel, Institution, InstitutionCode, Level, Link,
    Moment, Need, NeedKind, PersonId, Place, Position, RequestId, Role, Sex, SlotId, Specialty,
    Text,
};
use ledger::operations::{
    AffiliationLine, FeedAffiliations, Hold, HoldOrBook, PublishAgenda, PutInstitution, RaiseLevel,
};
use ledger::{Command, Done, Ledger, Operation, Outcome};
use scratch::Scratch;
use std::collections::BTreeSet;
use std::io;
use std::num::{NonZeroU8, NonZeroU128};
use synthetic::{Establishment, SeededRng, SyntheticCountry};

/// The number of bookings per log entry.
const BOOKINGS_PER_ENTRY: usize = 64;

/// The institution that covers the generated people. It differs from that of the people whom
/// benchmarks register through the API, because each institution's feed has its own sequence.
const INSTITUTION: &str = "IMB";

/// A ledger with facilities, agendas and people.
pub struct GeneratedCountry {
    pub ledger: Ledger,
    now: Moment,
    /// The time of the next command. It is before `now` while the past year is generated.
    clock: Moment,
    size: CountryArgs,
    rng: SeededRng,
    /// The places that are not booked yet, the earliest slots of each agenda last.
    free: Vec<SlotId>,
    requests: u64,
    scratch: Scratch,
}

impl GeneratedCountry {
    /// Generates a country of this size, with slots from the day after `now`. Its incarnation is 0,
    /// so that a cluster can be restored from it. If it is realistic, `keys` encrypt its details.
    ///
    /// # Errors
    /// Fails if the country has fewer places than bookings, it needs keys and has none, or the
    /// ledger rejects a command.
    pub fn new(size: CountryArgs, keys: Option<&Keys>, now: Moment) -> io::Result<Self> {
        let ledger = Ledger::new(0);
        let rng = SeededRng::new(SEED, 3);
        let clock = if size.realistic { patients::history_start(now) } else { now };
        let mut country = Self {
            ledger,
            now,
            clock,
            size,
            rng,
            free: Vec::new(),
            requests: 0,
            scratch: Scratch::default(),
        };
        country.apply(Operation::RaiseLevel(RaiseLevel { to: FeatureLevel::NEWEST }))?;
        let facilities = SyntheticCountry { seed: SEED, facilities: size.facilities };
        let facilities: Vec<_> = facilities.establishments().collect();
        let codes = facilities.iter().map(|facility| facility.record.profile.institution);
        for code in codes.chain([institution()]).collect::<BTreeSet<_>>() {
            let institution = Institution::with_name(Text::new(code.as_str()).unwrap_or_default());
            country.apply(Operation::PutInstitution(PutInstitution {
                code,
                institution,
                expected: None,
            }))?;
        }
        for mut facility in facilities {
            if size.all_traffic {
                care::add_laboratory(&mut facility);
            }
            country.add_facility(facility, size.days)?;
        }
        country.list_free_places();
        let places = country.free.len();
        if places < size.bookings as usize {
            let bookings = size.bookings;
            return Err(io::Error::other(format!(
                "--bookings {bookings} exceeds the {places} places; raise --facilities or --days"
            )));
        }
        country.register_people()?;
        if size.realistic {
            let keys = keys.ok_or_else(|| io::Error::other("no identity keys"))?;
            country.add_past_year(keys)?;
            if size.all_traffic {
                country.add_care(keys)?;
            }
            country.book(size.bookings);
            country.add_messages()?;
        } else {
            country.book(size.bookings);
        }
        Ok(country)
    }

    /// Returns the number of places that are not booked.
    pub const fn free_places(&self) -> usize {
        self.free.len()
    }

    /// Returns the commands of one log entry. Each books the next free place for a random person.
    pub fn next_bookings(&mut self, count: usize) -> Vec<Command> {
        let slots = self.free.split_off(self.free.len().saturating_sub(count));
        let book = |slot| {
            let person = self.choose_patient(slot);
            let hold = Hold::with_defaults(vec![Place::Slot(slot)], HoldOrBook::Book, Some(person));
            self.requests += 1;
            // A version 7 UUID: the time, the version and variant bits, and a counter. The times
            // ascend from an hour ago, because a full cache rejects the times that it has evicted.
            let millis = self.now.micros() / 1_000 - 3_600_000 + self.requests / 64;
            let time = u128::from(millis) << 80;
            let request = RequestId::Unique(time | 0x7000_8000 << 48 | u128::from(self.requests));
            Command { request, ..command(Role::Desk, Operation::Hold(hold)) }
        };
        slots.into_iter().rev().map(book).collect()
    }

    /// Books places until `count` bookings are live or no place is left. The ledger rejects the few
    /// bookings that overlap another one of the same person.
    fn book(&mut self, count: u32) {
        while let Ok(missing @ 1..) =
            usize::try_from(u64::from(count).saturating_sub(self.ledger.live_commitment_count()))
            && !self.free.is_empty()
        {
            let commands = self.next_bookings(missing.min(BOOKINGS_PER_ENTRY));
            self.ledger.apply(self.now, &commands, &mut Vec::new());
        }
    }

    fn add_facility(&mut self, facility: Establishment, days: u16) -> io::Result<()> {
        let Establishment { record, patterns, zone } = facility;
        let clues = record.clues;
        self.apply(Operation::PutFacility(record))?;
        let tomorrow = zone.to_local(self.now).date.plus_days(1);
        let tomorrow = tomorrow.ok_or_else(|| io::Error::other("the date is out of range"))?;
        for pattern in patterns {
            let facility =
                self.ledger.resolve_clues(&clues).and_then(|id| self.ledger.facility(id));
            let Some(service) = facility.and_then(|at| at.service(&pattern.service)) else {
                continue;
            };
            for shape in pattern.weekly.agendas(zone, tomorrow, days).map_err(io::Error::other)? {
                self.apply(Operation::PublishAgenda(PublishAgenda { service, shape }))?;
            }
        }
        Ok(())
    }

    fn list_free_places(&mut self) {
        self.free.clear();
        for (agenda, record) in self.ledger.agendas_from(AgendaId(0)) {
            for index in record.slot_range() {
                let free = record.free_places(index).into();
                self.free.extend(std::iter::repeat_n(SlotId { agenda, index }, free));
            }
        }
        self.free.sort_unstable_by_key(|slot| std::cmp::Reverse((slot.index, slot.agenda)));
    }

    fn register_people(&mut self) -> io::Result<()> {
        let people = self.size.people;
        let lines_max = ledger::limits::FEED_LINES_MAX;
        for (first, sequence) in (0..people).step_by(lines_max).zip(1..) {
            let line = |number| AffiliationLine {
                person: person_id(number, people),
                link: Some(Link { version: NonZeroU8::MIN, token: token(number, people) }),
                coverage: Coverage::Active,
                from: Day(0),
                until: Day::MAX,
            };
            let lines = (first..people).take(lines_max).map(line).collect();
            let feed = FeedAffiliations { institution: institution(), sequence, lines };
            self.apply(Operation::FeedAffiliations(feed))?;
        }
        Ok(())
    }

    fn apply(&mut self, operation: Operation) -> io::Result<Done> {
        let commands = [command(Role::Operator, operation)];
        match self.ledger.apply(self.clock, &commands, &mut Vec::new()).remove(0).outcome {
            Outcome::Done(done) => Ok(done),
            Outcome::Rejected(rejection) => {
                Err(io::Error::other(format!("the ledger rejected generated data: {rejection:?}")))
            }
        }
    }
}

fn command(role: Role, operation: Operation) -> Command {
    let author = Some(Author { principal: 1, role });
    Command { author, ..Command::without_request_id(operation) }
}

const fn appointment_need(specialty: Specialty, near: Option<Position>, earliest: Moment) -> Need {
    Need {
        kind: NeedKind::Slot { specialty, remote: false, earliest, latest: Moment::MAX },
        near,
        level: Level::First,
        sex: Sex::Any,
        capabilities: None,
        pathway: None,
        onset: None,
        traits: None,
    }
}

fn institution() -> InstitutionCode {
    InstitutionCode::parse(INSTITUTION).expect("the code is valid")
}

/// Returns the ID of one of `count` people. IDs are spread as evenly as random ones, but ascend,
/// which halves the time to generate a country.
fn person_id(number: u32, count: u32) -> PersonId {
    PersonId(NonZeroU128::MIN.saturating_add(u128::MAX / u128::from(count) * u128::from(number)))
}

/// Returns the identifier token of one of `count` people. Tokens ascend within each of 4,096 ranges,
/// so that the index grows within the CPU's cache, but a restart still has to sort them.
fn token(number: u32, count: u32) -> [u8; 16] {
    (u128::from(number % 4_096) << 116 | person_id(number, count).0.get() >> 12).to_be_bytes()
}

#[cfg(test)]
mod tests {
    use super::*;

    const SIZE: CountryArgs = CountryArgs {
        facilities: 32,
        days: 7,
        people: 700,
        bookings: 200,
        realistic: false,
        all_traffic: false,
    };
    const NOW: Moment = Moment::from_seconds(1_800_000_000);

    #[test]
    fn country_has_the_requested_size_and_is_the_same_on_every_run() {
        let one = GeneratedCountry::new(SIZE, None, NOW).unwrap().ledger;
        let other = GeneratedCountry::new(SIZE, None, NOW).unwrap().ledger;
        let counts = (one.facility_count(), one.people_count(), one.live_commitment_count());
        assert_eq!(counts, (32, 700, 200));
        assert_eq!(one.find_violation(), None);
        assert_eq!(one.digest(), other.digest());
    }

    #[test]
    fn more_bookings_than_places_are_rejected() {
        let error =
            GeneratedCountry::new(CountryArgs { bookings: 9_000_000, ..SIZE }, None, NOW).err();
        assert!(error.unwrap().to_string().contains("raise --facilities or --days"));
    }
}
