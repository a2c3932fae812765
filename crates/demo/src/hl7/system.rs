//! A simulated hospital information system, which admits and discharges sample patients and says so
//! in HL7.

use crate::bootstrap::Ward;
use api::limits::BOARD_BEDS_MAX;
use api::names::last_segment;
use calendar::rfc3339;
use std::fmt::Write;
use synthetic::SeededRng;

/// The share of beds, in percent, that patients without a booking fill.
const OCCUPANCY_PERCENT: usize = 60;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Bed {
    Free,
    /// By the patient with this visit number.
    Occupied(u64),
    Dirty,
}

/// The system's own record of its beds.
#[derive(Debug)]
pub struct HospitalSystem {
    /// Each ward's code, which is its service's, and its beds, which are numbered from 1.
    wards: Vec<(String, Vec<Bed>)>,
    rng: SeededRng,
    /// Tells this system's message and visit numbers from those of another.
    id: u64,
    sent: u64,
}

impl HospitalSystem {
    /// Creates a system whose beds are all free.
    #[must_use]
    pub fn new(wards: &[Ward], id: u64) -> Self {
        let beds = |ward: &Ward| vec![Bed::Free; BOARD_BEDS_MAX.min(ward.beds as usize)];
        let wards = wards.iter().map(|ward| (last_segment(&ward.service).to_owned(), beds(ward)));
        Self { wards: wards.collect(), rng: SeededRng::new(id, 1 << 41), id, sent: 0 }
    }

    /// Returns the `[[ward]]` tables of its site file.
    #[must_use]
    pub fn site_tables(&self) -> String {
        let mut text = String::new();
        for (code, beds) in &self.wards {
            let beds: Vec<_> = (1..=beds.len()).map(|bed| bed.to_string()).collect();
            let _ =
                writeln!(text, "[[ward]]\ncode = {code:?}\nservice = {code:?}\nbeds = {beds:?}");
        }
        text
    }

    /// Fills some beds, and returns a message about each bed.
    pub fn open(&mut self) -> Vec<String> {
        let mut messages = Vec::new();
        for ward in 0..self.wards.len() {
            for bed in 0..self.wards[ward].1.len() {
                messages.push(if self.rng.percent_chance(OCCUPANCY_PERCENT as u32) {
                    self.admit(ward, bed, "")
                } else {
                    self.clean(ward, bed)
                });
            }
        }
        messages
    }

    /// Changes a random bed, and returns the message.
    pub fn step(&mut self) -> String {
        let ward = self.rng.below(self.wards.len() as u32) as usize;
        let beds = &self.wards[ward].1;
        let bed = self.rng.below(beds.len() as u32) as usize;
        let taken = beds.iter().filter(|bed| **bed != Bed::Free).count();
        match beds[bed] {
            Bed::Free if taken * 100 < beds.len() * OCCUPANCY_PERCENT => self.admit(ward, bed, ""),
            Bed::Free | Bed::Dirty => self.clean(ward, bed),
            Bed::Occupied(visit) => {
                self.wards[ward].1[bed] = Bed::Dirty;
                self.visit_message("A03", (ward, bed), visit, "")
            }
        }
    }

    /// Admits the patient of a pre-admission, if their ward has a free bed.
    pub fn admit_booked(&mut self, code: &str, booking: &str) -> Option<String> {
        let ward = self.wards.iter().position(|(known, _)| known == code)?;
        let bed = self.wards[ward].1.iter().position(|bed| *bed == Bed::Free)?;
        Some(self.admit(ward, bed, booking))
    }

    fn admit(&mut self, ward: usize, bed: usize, booking: &str) -> String {
        self.wards[ward].1[bed] = Bed::Occupied(self.sent);
        self.visit_message("A01", (ward, bed), self.sent, booking)
    }

    fn clean(&mut self, ward: usize, bed: usize) -> String {
        self.wards[ward].1[bed] = Bed::Free;
        format!("{}NPU|{}^^{}|U\r", self.header("A20"), self.wards[ward].0, bed + 1)
    }

    fn visit_message(
        &mut self,
        event: &str,
        at: (usize, usize),
        visit: u64,
        booking: &str,
    ) -> String {
        let header = self.header(event);
        let visit = format!("{}-{visit}", self.id);
        let location = format!("{}^^{}", self.wards[at.0].0, at.1 + 1);
        format!(
            "{header}PID|1||{visit}^^^HIS^MR||EJEMPLO^PACIENTE||19800101|F\r\
             PV1|1|I|{location}||{booking}||||||||||||||{visit}\r"
        )
    }

    fn header(&mut self, event: &str) -> String {
        self.sent += 1;
        let time = rfc3339::format(output::tables::now()).replace(['-', 'T', ':', 'Z'], "");
        let id = format!("{}-{}", self.id, self.sent);
        format!("MSH|^~\\&|HIS||CUPO||{time}+0000||ADT^{event}|{id}|P|2.5.1\rEVN|{event}\r")
    }
}
