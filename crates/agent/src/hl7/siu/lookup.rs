//! Finds the appointments that a message names.

use super::{Action, Notification};
use crate::event::{AppointmentDetails, Micros, Resource};
use crate::hl7::fault::{Code, Fault};
use crate::identity::AppointmentIds;
use crate::state::{Appointment, State};
use api::Order as _;
use i18n::t;
use std::collections::BTreeMap;

/// A known appointment, or one occurrence of a series.
pub struct Target<'a> {
    pub key: &'a str,
    pub appointment: &'a Appointment,
    pub details: AppointmentDetails,
}

impl Target<'_> {
    pub fn occurrence(&self) -> u32 {
        self.details.occurrence.unwrap_or(1)
    }

    pub fn is_scheduled(&self) -> bool {
        self.appointment.period().is_some()
    }

    pub fn is_newer_than(&self, time: Micros) -> bool {
        self.appointment.status.stamp().time > time
    }
}

impl Notification {
    /// Returns the start of the first occurrence, if the message states it.
    pub(super) fn start(&self) -> Option<Micros> {
        self.spans.first()?.start
    }

    /// Returns the appointments to change, in order, and whether they are a part of a series.
    pub(super) fn targets<'a>(&self, state: &'a State) -> Result<(Vec<Target<'a>>, bool), Fault> {
        let mut targets = self.family(&self.ids, state)?;
        // The first message with an occurrence's own ID finds it through its series.
        let is_new_child = targets.is_empty() && !self.parent.0.is_empty();
        if is_new_child {
            targets = self.family(&self.parent, state)?;
            targets.retain(|target| self.parent.matches(&target.details.ids));
        }
        if let Some(occurrence) = self.occurrence {
            let is_child = |target: &Target<'_>| {
                !target.details.parent.0.is_empty() && target.details.occurrence.is_none()
            };
            targets.retain(|target| {
                target.occurrence() == occurrence
                    || (is_child(target) && self.ids.matches(&target.details.ids))
            });
            return Ok((targets, true));
        }
        let is_series = targets.len() > 1;
        if !is_new_child && (!is_series || (self.spans.len() > 1 && self.action != Action::NoShow))
        {
            return Ok((targets, !self.parent.0.is_empty()));
        }
        let index = targets.iter().position(|target| Some(target.details.start) == self.start());
        match (self.action, index) {
            (_, Some(index)) if is_new_child => Ok((vec![targets.swap_remove(index)], true)),
            (action, None) if is_new_child && (action == Action::Book || !is_series) => {
                Ok((Vec::new(), true))
            }
            _ if is_new_child => Err(which_occurrence()),
            (Action::Discontinue, _) => {
                targets.retain(|target| Some(target.details.start) >= self.start());
                Ok((targets, false))
            }
            (Action::Cancel | Action::Unblock, Some(0)) => Ok((targets, false)),
            (Action::Book | Action::NoShow, Some(index)) if self.spans.len() == 1 => {
                Ok((vec![targets.swap_remove(index)], true))
            }
            (action, _) if action != Action::NoShow && self.start().is_none() => {
                Ok((targets, false))
            }
            _ => Err(which_occurrence()),
        }
    }

    /// Returns the patient's appointments that have these IDs, or whose series has them.
    fn family<'a>(&self, ids: &AppointmentIds, state: &'a State) -> Result<Vec<Target<'a>>, Fault> {
        let candidates: BTreeMap<_, _> =
            ids.numbers().flat_map(|number| state.appointments_numbered(number)).collect();
        let mut family = Vec::new();
        let mut has_other_patient = false;
        for (key, appointment) in candidates {
            let details = match &appointment.details {
                Some(details) => (**details).clone(),
                None if ids.numbers().next() == Some(key) => self.infer_details(ids, appointment),
                None => continue,
            };
            if !ids.matches(&details.ids) && !ids.matches(&details.parent) {
                continue;
            }
            let is_same_booking = self.booking.is_some() && self.booking == appointment.origin;
            if is_same_booking || details.patient.matches(&self.patient) {
                family.push(Target { key, appointment, details });
            } else {
                has_other_patient |= appointment.period().is_some();
            }
        }
        // Of an appointment from a journal of format 1, only the number is known. It yields to a
        // better match, and a new appointment with other resources does not replace it.
        let has_match = family.iter().any(|target| target.appointment.details.is_some());
        family.retain(|target| {
            let is_other = self.action == Action::Book
                && target.is_scheduled()
                && target.details.resources.iter().all(|used| self.resources.omits(&used.code));
            target.appointment.details.is_some() || !(has_match || is_other)
        });
        let is_mixed = |family: &[Target<'_>]| {
            let mut own =
                family.iter().map(|target| &target.details).filter(|one| ids.matches(&one.ids));
            own.next().is_some_and(|first| {
                own.any(|other| {
                    !first.ids.matches(&other.ids) || !first.patient.matches(&other.patient)
                })
            })
        };
        if is_mixed(&family) {
            family.retain(Target::is_scheduled);
        }
        if is_mixed(&family)
            || (family.is_empty() && has_other_patient && self.action != Action::Book)
        {
            return Err(Fault::at("SCH", 2, Code::DuplicateKey, t!("agent-hl7-ambiguous-number")));
        }
        family.order_by_key(|target| (target.occurrence(), target.details.start));
        Ok(family)
    }

    /// Returns the details of an appointment from a journal of format 1, which has only its period.
    fn infer_details(&self, ids: &AppointmentIds, appointment: &Appointment) -> AppointmentDetails {
        let mut details = AppointmentDetails {
            ids: ids.clone(),
            occurrence: self.occurrence,
            ..Default::default()
        };
        if let Some(period) = appointment.period() {
            let resource = |code: &String| Resource { code: code.clone(), ..Resource::default() };
            details.start = period.start;
            details.length = period.end - period.start;
            details.is_block = period.is_block;
            details.resources = period.resources.iter().map(resource).collect();
        }
        details
    }
}

fn which_occurrence() -> Fault {
    Fault::at("SCH", 3, Code::Missing, t!("agent-hl7-which-occurrence"))
}
