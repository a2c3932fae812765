//! The fields of a message, as its receiver gets them.

use crate::visit::Visit;
use i18n::Language;
use notifications::text::{Place, Template, TemplateValues};
use notifications::visit::{AttendanceMode, VisitDetails, VisitStatus};
use serde::Serialize;
use uuid::Uuid;

/// One message for one person, as the receiver gets it.
#[derive(Clone, Debug, Serialize)]
pub struct Reminder {
    /// The idempotency key: the same on a resend, and different for any other message.
    pub id: String,
    /// The resource name of the visit's first booking.
    pub booking: String,
    /// The patient's person ID.
    pub person: String,
    /// The facility that the patient must go to.
    pub facility: String,
    /// The start of the visit, in RFC 3339 and in the facility's local time.
    pub start_time: String,
    /// Whether the visit's slot has been closed.
    pub stranded: bool,
    /// The text in Spanish.
    pub text_es: String,
    /// The text in English.
    pub text_en: String,
    /// The kind of message, such as `reminder`, `offer` or `cancelled`.
    pub kind: &'static str,
    /// `in_person`, `video` or `telephone`; absent if the visit will not take place.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub modality: Option<&'static str>,
    /// Whether the patient takes part without going to a facility.
    pub from_home: bool,
}

/// The inputs for composing a message.
pub struct MessageInputs<'a> {
    /// The visit.
    pub visit: &'a Visit,
    /// The facts that the patient already knows.
    pub known: &'a VisitDetails,
    /// The cost of a missed appointment, in pesos.
    pub no_show_cost: Option<u32>,
}

impl MessageInputs<'_> {
    /// Writes a message; `None` if the booking has no valid person or time.
    pub(crate) fn compose_reminder(&self, text: Template, id: String) -> Option<Reminder> {
        let facts = &self.visit.facts;
        let booking = &self.visit.first_booking().booking;
        let modality = match facts.mode {
            AttendanceMode::Video | AttendanceMode::VideoAtUnit => "video",
            AttendanceMode::Telephone => "telephone",
            _ => "in_person",
        };
        let facility = &self.visit.first_booking().facility;
        let wording = TemplateValues {
            facts,
            known: self.known,
            place: Place {
                name: &facility.display_name,
                address: &facility.address,
                municipality: facility.municipality,
                position: facility
                    .position
                    .and_then(|it| api::convert::place::position("position", &it).ok()),
            },
            zone: &facility.time_zone,
            telephone: &facility.telephone,
            deadline: booking.deadline_time.and_then(|time| api::time::moment("", &time).ok()),
            no_show_cost: self.no_show_cost,
        };
        Some(Reminder {
            id,
            booking: format!("{}/{}", booking.name.split('/').next()?, facts.number),
            person: Uuid::from_slice(&booking.person).ok()?.to_string(),
            facility: facts.facility.clone(),
            start_time: facts.start.clone(),
            stranded: matches!(facts.state, VisitStatus::Closed | VisitStatus::Lapsed),
            text_es: wording.render(text, Language::Es)?,
            text_en: wording.render(text, Language::En)?,
            kind: text.kind(),
            modality: (!facts.state.is_ended()).then_some(modality),
            from_home: facts.mode.is_from_home(),
        })
    }
}
