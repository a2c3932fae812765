//! What a year of traffic leaves in the ledger: consents, patient details and messages. The shares
//! follow the traffic in `cluster/docs/limits.md`.
//!
//! People form groups of twenty consecutive numbers. The position in the group decides which
//! records a person has, so the load generator knows who has consented without asking.

use super::{GeneratedCountry, institution, person_id};
use api::convert::{consent_term, policy};
use api::v1;
use identity::{Binding, Keys};
use ledger::Operation;
use ledger::model::{
    Channel, CommitmentId, Detail, DetailField, Evidence, FacilityId, Medium, Moment,
    PatientMessage, PersonId, Purposes, Scope, SlotId, Topic,
};
use ledger::operations::{
    GrantConsent, PutDetails, PutPolicy, PutRegistration, QueueMessage, RecordDelivery,
};
use std::io;
use std::ops::Range;
use synthetic::{SeededRng, sample_person};
use workers::messages::visit::Visit;

const GROUP_SIZE: u32 = 20;
/// The positions of the recent patients, who have details.
const RECENT_PATIENTS: Range<u32> = 0..10;
/// The positions of the people whose consent is valid.
const VALID_CONSENTS: Range<u32> = 0..1;
/// The positions of the people whose consent has expired.
const EXPIRED_CONSENTS: Range<u32> = 7..13;

/// The share of recent patients with a mobile number.
const PHONE_PERCENT: u32 = 85;
/// The share of recent patients with an e-mail address.
const EMAIL_PERCENT: u32 = 30;

const DAY_SECONDS: u64 = 86_400;
/// The first days of the past year, in which the expired consents were given.
const EARLIER_DAYS: u32 = 275;
/// The remaining days. They are fewer than the policy retains details for.
const RECENT_DAYS: u32 = 85;
/// The term of a valid consent, which outlasts the farthest slot.
const VALID_CONSENT_DAYS: u64 = 730;

/// Returns the time at which the past year began.
pub(super) fn history_start(now: Moment) -> Moment {
    let seconds = u64::from(EARLIER_DAYS + RECENT_DAYS) * DAY_SECONDS;
    Moment::from_seconds(now.seconds().saturating_sub(seconds))
}

/// Returns a random person whom any institution may book, in a country with this many people.
pub fn consenting_person(rng: &mut SeededRng, people: u32) -> PersonId {
    random_person(rng, people, VALID_CONSENTS)
}

/// Returns a random person at one of these positions, which must start at 0.
fn random_person(rng: &mut SeededRng, people: u32, positions: Range<u32>) -> PersonId {
    let first = rng.below(people.div_ceil(GROUP_SIZE)) * GROUP_SIZE;
    person_id(first + rng.below(positions.end.min(people - first)), people)
}

/// Spreads the people at these positions over `days`, and returns those of one day.
fn people_of_day(
    people: u32,
    positions: Range<u32>,
    day: u32,
    days: u32,
) -> impl Iterator<Item = PersonId> {
    (day * GROUP_SIZE..people)
        .step_by((days * GROUP_SIZE) as usize)
        .flat_map(move |first| first + positions.start..people.min(first + positions.end))
        .map(move |number| person_id(number, people))
}

impl GeneratedCountry {
    /// Installs the policy, and records the consents and details of the past year, day by day.
    pub(super) fn add_past_year(&mut self, keys: &Keys) -> io::Result<()> {
        let policy =
            policy::read(Some(&demo::people::immediate_policy())).map_err(io::Error::other)?;
        self.apply(Operation::PutPolicy(PutPolicy { replaces: None, policy }))?;
        let people = self.size.people;
        for day in 0..EARLIER_DAYS {
            for person in people_of_day(people, EXPIRED_CONSENTS, day, EARLIER_DAYS) {
                self.add_consent(person, consent_term::BOOKING_DAYS)?;
            }
            self.clock = self.clock.plus_seconds(DAY_SECONDS);
        }
        for day in 0..RECENT_DAYS {
            for person in people_of_day(people, self.patient_positions(), day, RECENT_DAYS) {
                self.add_details(person, keys)?;
                if self.size.all_traffic {
                    self.add_registration(person)?;
                }
            }
            for person in people_of_day(people, VALID_CONSENTS, day, RECENT_DAYS) {
                self.add_consent(person, VALID_CONSENT_DAYS)?;
            }
            self.scratch.limit_memory(&mut self.ledger)?;
            self.clock = self.clock.plus_seconds(DAY_SECONDS);
        }
        self.clock = self.now;
        self.scratch.flush(&mut self.ledger)
    }

    /// Whether a facility belongs to the institution that covers the people.
    pub(super) fn is_covered(&self, facility: FacilityId) -> bool {
        self.ledger.facility(facility).is_some_and(|it| it.profile.institution == institution())
    }

    /// Returns the positions of the people who have details.
    const fn patient_positions(&self) -> Range<u32> {
        if self.size.all_traffic { 0..GROUP_SIZE } else { RECENT_PATIENTS }
    }

    fn add_registration(&mut self, person: PersonId) -> io::Result<()> {
        let facility = FacilityId(self.rng.below(self.size.facilities));
        let registration =
            PutRegistration { person, facility, copy: None, remove: false, revoke_links: false };
        self.apply(Operation::PutRegistration(registration)).map(drop)
    }

    /// Returns a random person who may be booked into a slot.
    pub(super) fn choose_patient(&mut self, slot: SlotId) -> PersonId {
        let people = self.size.people;
        if !self.size.realistic {
            return person_id(self.rng.below(people), people);
        }
        let agenda = self.ledger.agenda(slot.agenda);
        let is_covered = agenda.is_some_and(|agenda| self.is_covered(agenda.facility));
        let positions = if is_covered { self.patient_positions() } else { VALID_CONSENTS };
        random_person(&mut self.rng, people, positions)
    }

    /// Records each booking's confirmation, as delivered to every address of its patient.
    pub(super) fn add_messages(&mut self) -> io::Result<()> {
        let bookings: Vec<_> =
            self.ledger.commitments_from(CommitmentId(0)).map(|(id, _)| id).collect();
        for commitment in bookings {
            let message = self.confirmation(commitment);
            let message = message.ok_or_else(|| io::Error::other("a patient has no details"))?;
            self.apply(Operation::QueueMessage(QueueMessage { commitment, message }))?;
            for medium in [Medium::Mail, Medium::Phone] {
                if message.media & medium as u8 != 0 {
                    let sequence = message.sequence;
                    let delivery = RecordDelivery { commitment, sequence, medium, accepted: true };
                    self.apply(Operation::RecordDelivery(delivery))?;
                }
            }
        }
        Ok(())
    }

    fn confirmation(&self, booking: CommitmentId) -> Option<PatientMessage> {
        let visit = Visit::for_commitment(&self.ledger, booking)?;
        let details = self.ledger.details_record(visit.person)?;
        let bit = |field, medium: Medium| if details.has(field) { medium as u8 } else { 0 };
        Some(PatientMessage {
            sequence: 1,
            topic: Topic::Booked,
            facts_hash: visit.facts_hash(),
            lead_hours: 0,
            media: bit(DetailField::Email, Medium::Mail) | bit(DetailField::Phone, Medium::Phone),
            links_revoked: None,
        })
    }

    fn add_consent(&mut self, person: PersonId, days: u64) -> io::Result<()> {
        let scope = Scope {
            purposes: Purposes::BASE,
            institutions: Vec::new(),
            from: self.clock,
            until: self.clock.plus_seconds(days * DAY_SECONDS),
        };
        let evidence = Some(Evidence::Credential);
        let grant =
            GrantConsent { person, scope, channel: Channel::Counter, witness: Some(1), evidence };
        self.apply(Operation::GrantConsent(grant)).map(drop)
    }

    fn add_details(&mut self, person: PersonId, keys: &Keys) -> io::Result<()> {
        let encrypt = |(field, text): (DetailField, String)| {
            let value = keys.encrypt(Binding::Detail(person, field), text.as_bytes())?;
            Some(Detail { field, value })
        };
        let set: Option<Vec<_>> = self.sample_details().into_iter().map(encrypt).collect();
        let set = set.ok_or_else(|| io::Error::other("a detail cannot be encrypted"))?;
        let details =
            PutDetails { person, set, clear: Vec::new(), add_only: Vec::new(), age: None };
        self.apply(Operation::PutDetails(details)).map(drop)
    }

    fn sample_details(&mut self) -> Vec<(DetailField, String)> {
        let rng = &mut self.rng;
        let sample = sample_person(rng);
        let sex = if sample.is_female { v1::Sex::Female } else { v1::Sex::Male };
        let mut fields = vec![
            (DetailField::FullName, sample.name),
            (DetailField::BirthDate, format!("{}-06-15", rng.between(1940, 2005))),
            (DetailField::Sex, sex.as_str_name().to_owned()),
            (DetailField::Postcode, format!("{:05}", rng.between(1_000, 99_999))),
        ];
        if let Some(home) = self.ledger.facility(FacilityId(rng.below(self.size.facilities))) {
            fields.push((DetailField::HomeFacility, format!("facilities/{}", home.clues)));
        }
        if rng.percent_chance(PHONE_PERCENT) {
            fields.push((DetailField::Phone, format!("+52550000{:04}", rng.below(10_000))));
        }
        if rng.percent_chance(EMAIL_PERCENT) {
            fields.push((DetailField::Email, format!("paciente{}@example.org", rng.below(10_000))));
        }
        fields
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::arguments::CountryArgs;
    use ledger::Ledger;
    use ledger::model::{ConsentId, ReferralId};

    const NOW: Moment = Moment::from_seconds(1_800_000_000);

    fn keys() -> Keys {
        let secret: String = (0..32_u8).map(|at| format!("{:02x}", at * 7 + 1)).collect();
        Keys::parse(&format!("current = 1\n[[key]]\nversion = 1\nsecret = \"{secret}\"\n")).unwrap()
    }

    fn country(people: u32, bookings: u32) -> Ledger {
        let size = CountryArgs {
            facilities: 32,
            days: 7,
            people,
            bookings,
            realistic: true,
            all_traffic: false,
        };
        GeneratedCountry::new(size, Some(&keys()), NOW).unwrap().ledger
    }

    #[test]
    fn country_has_its_shares_of_consents_details_and_messages() {
        let ledger = country(2_000, 200);
        assert_eq!(ledger.find_violation(), None);
        assert_eq!(ledger.details_count(), 1_000);
        let consents = || ledger.consents_from(ConsentId(0));
        assert_eq!(consents().count(), 700);
        assert_eq!(consents().filter(|(_, it)| it.scope.is_valid_at(NOW)).count(), 100);

        let bookings = || ledger.commitments_from(CommitmentId(0)).map(|(_, booking)| booking);
        assert!(bookings().any(|booking| booking.basis().is_some()));
        let messages: Vec<_> = bookings().filter_map(|booking| booking.delivery()).collect();
        assert_eq!(messages.len(), 200);
        assert!(messages.iter().all(|message| message.pending == 0));
        assert!((150..200).contains(&messages.iter().filter(|it| it.accepted).count()));
    }

    #[test]
    #[ignore = "suite: benchmarks"]
    fn country_with_all_traffic_has_its_shares_of_care() {
        let size = CountryArgs {
            facilities: 64,
            days: 14,
            people: 1_200,
            bookings: 290,
            realistic: true,
            all_traffic: true,
        };

        let ledger = GeneratedCountry::new(size, Some(&keys()), NOW).unwrap().ledger;

        assert_eq!(ledger.find_violation(), None);
        assert_eq!(ledger.details_count(), 1_200);
        assert!(ledger.all_details().all(|(_, details)| details.registrations().len() == 1));
        assert_eq!(ledger.live_commitment_count(), 290);
        assert_eq!(ledger.studies().count(), 70);
        assert_eq!(ledger.lines().count(), 70);
        assert_eq!(ledger.documents().count(), 440);

        let referrals = ledger.referrals_from(ReferralId(0));
        assert_eq!(referrals.filter(|(_, it)| it.commitment.is_some()).count(), 20);
    }

    #[test]
    fn load_picks_patients_with_consent_and_readable_details() {
        // The last group is incomplete.
        let ledger = country(43, 0);
        let mut rng = SeededRng::new(1, 1);
        for _ in 0..20 {
            let person = consenting_person(&mut rng, 43);
            assert!(ledger.consents_of(person).any(|(_, it)| it.scope.is_valid_at(NOW)));
            let name = ledger.details(person).unwrap().get(DetailField::FullName).unwrap();
            assert!(
                keys().decrypt(Binding::Detail(person, DetailField::FullName), &name).is_some()
            );
        }
    }
}
