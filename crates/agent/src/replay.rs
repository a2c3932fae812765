//! Applies a file of messages to an empty board in memory, and proposes a mapping of its wards.

use crate::event::{AppointmentStatus, BedStatus, Event, Location, Micros, Movement, Observation};
use crate::hl7::Received;
use crate::hl7::mllp::Frame;
use crate::site::{Site, guess_service};
use crate::state::{Appointment, Record, State};
use i18n::{Texts, t};
use ledger::model::Moment;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

/// What one message does.
#[derive(Clone, Debug)]
pub struct MessageEffect {
    /// The sender's ID of the message.
    pub control_id: String,
    /// The message's type, as in `ADT^A01`.
    pub kind: String,
    /// Its effect, or the reason for rejecting it.
    pub effect: Result<Texts<String>, Texts<String>>,
}

/// One of the hospital's wards after the last message.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct WardSummary {
    /// The hospital's code for the ward.
    pub code: String,
    /// The services that the site file maps it to.
    pub services: Vec<String>,
    /// The beds that the site file lists or a message names.
    pub beds: Vec<String>,
    /// The beds among them that the site file does not list.
    pub unlisted: Vec<String>,
    /// The number of beds that are free, occupied, dirty or in cleaning, out of use, and unknown.
    pub counts: [u32; 5],
}

/// The state that a sequence of messages leads to.
#[derive(Debug)]
pub struct Replay<'a> {
    site: &'a Site,
    state: State,
    now: Micros,
}

impl<'a> Replay<'a> {
    /// Starts with an empty board.
    #[must_use]
    pub fn new(site: &'a Site, now: Moment) -> Self {
        Self { site, state: State::default(), now: now.micros() }
    }

    /// Applies one message.
    pub fn apply(&mut self, frame: &Frame) -> MessageEffect {
        let mut received = Received::read(frame, self.site, self.now);
        received.resolve(&self.state, self.site);
        let control_id = received.control_id();
        let kind = received.kind();
        let effect = received.result.map_err(|fault| fault.texts()).map(|observation| {
            let effect = self.describe(&observation);
            self.state.apply(&Record::Observed(observation));
            effect
        });
        MessageEffect { control_id, kind, effect }
    }

    /// Returns the wards that the site file lists or a message names.
    #[must_use]
    pub fn wards(&self) -> Vec<WardSummary> {
        let site = self.site;
        let board = &self.state.board;
        let patients = board.patients();
        let occupied: BTreeSet<_> = patients.values().flatten().map(|at| at.location).collect();
        let listed = site.wards.iter().flat_map(|ward| ward.beds.iter().map(|(at, _)| at.clone()));
        let mut wards: BTreeMap<String, WardSummary> = BTreeMap::new();
        for location in board.locations().chain(listed).collect::<BTreeSet<Location>>() {
            let ward = wards.entry(location.ward.clone()).or_default();
            if location.bed.is_empty() {
                continue;
            }
            let state = if occupied.contains(&location) {
                Some(BedStatus::Occupied)
            } else {
                board.empty_bed(&location, site.cleaning_time, board.feed_time)
            };
            ward.counts[match state {
                Some(BedStatus::Free) => 0,
                Some(BedStatus::Occupied) => 1,
                Some(BedStatus::Dirty | BedStatus::Cleaning) => 2,
                Some(BedStatus::Blocked | BedStatus::Closed) => 3,
                None => 4,
            }] += 1;
            ward.unlisted.extend((!site.wards.is_listed(&location)).then(|| location.bed.clone()));
            ward.beds.push(location.bed);
        }
        wards.remove(&Location::ELSEWHERE.ward);
        let named = |(code, ward): (String, WardSummary)| {
            let services = site
                .wards
                .iter()
                .filter(|mapped| mapped.codes.contains(&code))
                .map(|mapped| mapped.service.clone())
                .collect();
            WardSummary { code, services, ..ward }
        };
        wards.into_iter().map(named).collect()
    }

    /// Returns the `[[ward]]` and `[[clinic]]` tables that the site file lacks. Each gets the one
    /// of the facility's `services` whose code means the same, or else its own code as its service.
    #[must_use]
    pub fn proposal(&self, services: &[&str]) -> String {
        // Codes consist of letters, digits and hyphens, so Rust quotes them as TOML does.
        let mut text = String::new();
        for ward in self.wards().iter().filter(|ward| !ward.unlisted.is_empty()) {
            let service = ward
                .services
                .first()
                .cloned()
                .unwrap_or_else(|| guess_service(&ward.code, true, services));
            let code = &ward.code;
            let beds = &ward.unlisted;
            let _ = write!(
                text,
                "\n[[ward]]\ncode = {code:?}\nservice = {service:?}\nbeds = {beds:?}\n"
            );
        }
        let unmapped = self
            .state
            .appointments
            .values()
            .filter_map(Appointment::period)
            .filter(|period| self.site.clinic_for(&period.resources).is_none())
            .filter_map(|period| period.resources.first());
        for code in unmapped.collect::<BTreeSet<_>>() {
            let service = guess_service(code, false, services);
            let _ = write!(text, "\n[[clinic]]\ncode = {code:?}\nservice = {service:?}\n");
        }
        if !text.is_empty() && !services.is_empty() {
            text.insert_str(
                0,
                &format!("\n# Each service must be one of: {}\n", services.join(", ")),
            );
        }
        text
    }

    fn describe(&self, observation: &Observation) -> Texts<String> {
        if self.state.is_duplicate(observation) {
            return t!("agent-effect-duplicate").into();
        }
        let mut effects: Vec<_> =
            observation.events.iter().filter_map(|event| self.effect(event)).collect();
        effects.dedup();
        if effects.is_empty() {
            return t!("agent-effect-none").into();
        }
        Texts::from_fn(|language| {
            effects.iter().map(|text| text.get(language).as_str()).collect::<Vec<_>>().join("; ")
        })
    }

    fn effect(&self, event: &Event) -> Option<Texts<String>> {
        let name = |at: &Location| format!("{} {}", at.ward, at.bed).trim_end().to_owned();
        Some(match event {
            Event::FeedAlive | Event::Counted(_) => return None,
            Event::Bed { location, status, .. } => {
                t!("agent-effect-bed", bed = name(location), state = state_text(*status))
            }
            Event::VisitRenumbered { .. } => t!("agent-effect-visit-renumbered").into(),
            Event::PatientRenumbered { .. } => t!("agent-effect-patient-renumbered").into(),
            Event::Visit(event) => {
                let known = self
                    .state
                    .board
                    .find(&self.state.board.visit_id(event))
                    .and_then(|(_, visit)| visit.location.get());
                let bed = name(event.location.as_ref().or(known)?);
                let left = event.prior.as_ref().or(known).filter(|left| name(left) != bed);
                match (event.movement, left) {
                    (Movement::Update, None) => return None,
                    (Movement::Discharge, _) => t!("agent-effect-vacated", bed),
                    (Movement::CancelAdmit, _) => {
                        t!("agent-effect-restored", bed)
                    }
                    _ if bed.is_empty() => t!("agent-effect-vacated", bed = name(left?)),
                    (_, Some(left)) => t!("agent-effect-moved", bed, left = name(left)),
                    (_, None) => {
                        t!("agent-effect-bed", bed, state = state_text(BedStatus::Occupied))
                    }
                }
            }
            Event::Appointment(event) => match &event.status {
                AppointmentStatus::Scheduled(period) => {
                    let start = self.site.zone.display(Moment::from_micros(period.start));
                    let minutes = (period.end - period.start) / 60_000_000;
                    match self.site.clinic_for(&period.resources) {
                        Some(clinic) => {
                            t!("agent-effect-scheduled", service = clinic.service, start, minutes)
                        }
                        None => t!("agent-effect-no-clinic", codes = period.resources.join(", ")),
                    }
                }
                _ => {
                    let id = event.details.as_ref()?.ids.numbers().next()?;
                    t!("agent-effect-freed", id = id.escape_debug())
                }
            },
        })
    }
}

fn state_text(status: BedStatus) -> Texts<String> {
    match status {
        BedStatus::Free => t!("agent-state-free"),
        BedStatus::Occupied => t!("agent-state-occupied"),
        BedStatus::Dirty => t!("agent-state-dirty"),
        BedStatus::Cleaning => t!("agent-state-cleaning"),
        BedStatus::Blocked => t!("agent-state-blocked"),
        BedStatus::Closed => t!("agent-state-closed"),
    }
    .into()
}
