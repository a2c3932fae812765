//! The SMS alphabet, the phrases that all messages share, and the texts of `cupo remind`. Anyone
//! may read a lock screen, so none names the service.

mod gsm7;
mod place;

pub use gsm7::{is_gsm7, segment_count, to_gsm7};
pub use place::Place;

use crate::timing::parse_zone_or_default;
use crate::visit::{AttendanceMode, VisitDetails, VisitStatus};
use calendar::rfc3339;
use i18n::{Arguments, Language, Localize, Message, t};
use ledger::model::{Moment, Topic};

/// The message templates. In their texts, `{when}` is the day, time and number of the visit,
/// `{was}` is the day, time and number that the patient knew before, and `{how}` says how and
/// where to attend.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "each variant names its Fluent message")]
pub enum Template {
    Reminder,
    Confirm,
    Offer,
    Booked,
    Closed,
    MovedAndClosed,
    Reconfirmed,
    Moved,
    OtherMode,
    Elsewhere,
    Lapsed,
    OfferWithdrawn,
    Gone,
    Cancelled,
    MovedAndCancelled,
}

impl From<Template> for Message {
    fn from(value: Template) -> Self {
        match value {
            Template::Reminder => t!("reminder-text-reminder"),
            Template::Confirm => t!("reminder-text-confirm"),
            Template::Offer => t!("reminder-text-offer"),
            Template::Booked => t!("reminder-text-booked"),
            Template::Closed => t!("reminder-text-closed"),
            Template::MovedAndClosed => t!("reminder-text-moved-and-closed"),
            Template::Reconfirmed => t!("reminder-text-stands"),
            Template::Moved => t!("reminder-text-moved"),
            Template::OtherMode => t!("reminder-text-other-mode"),
            Template::Elsewhere => t!("reminder-text-elsewhere"),
            Template::Lapsed => t!("reminder-text-lapsed"),
            Template::OfferWithdrawn => t!("reminder-text-offer-withdrawn"),
            Template::Gone => t!("reminder-text-gone"),
            Template::Cancelled => t!("reminder-text-cancelled"),
            Template::MovedAndCancelled => t!("reminder-text-moved-and-cancelled"),
        }
    }
}

impl Template {
    /// Selects the wording of a topic, for a patient who knows the `known` details of their visit.
    /// `is_elsewhere` is true if they must now go to another facility.
    pub fn select(
        topic: Topic,
        known: &VisitDetails,
        current: &VisitDetails,
        is_elsewhere: bool,
    ) -> Self {
        match topic {
            Topic::Booked => Self::Booked,
            Topic::Reminder => Self::Reminder,
            Topic::Offer => Self::Offer,
            Topic::Moved if known.mode_differs(current) && known.number == current.number => {
                Self::OtherMode
            }
            Topic::Moved if is_elsewhere => Self::Elsewhere,
            Topic::Moved => Self::Moved,
            Topic::Closed if current.state == VisitStatus::Lapsed => Self::Lapsed,
            Topic::Closed if known.start_differs(current) => Self::MovedAndClosed,
            Topic::Closed => Self::Closed,
            Topic::Reconfirmed => Self::Reconfirmed,
            Topic::Cancelled if current.state == VisitStatus::Gone => Self::Gone,
            Topic::Cancelled if known.start_differs(current) => Self::MovedAndCancelled,
            Topic::Cancelled => Self::Cancelled,
            Topic::OfferWithdrawn => Self::OfferWithdrawn,
        }
    }

    /// Returns the `kind` that `cupo remind` gives to messages with this template.
    pub const fn kind(self) -> &'static str {
        match self {
            Self::Reminder | Self::Confirm => "reminder",
            Self::Offer => "offer",
            Self::Booked => "booked",
            Self::Closed | Self::MovedAndClosed | Self::Lapsed | Self::OfferWithdrawn => "closed",
            Self::Reconfirmed => "stands",
            Self::Moved | Self::OtherMode | Self::Elsewhere => "moved",
            Self::Gone => "gone",
            Self::Cancelled | Self::MovedAndCancelled => "cancelled",
        }
    }
}

/// The values that fill a template.
pub struct TemplateValues<'a> {
    /// The visit's current details.
    pub facts: &'a VisitDetails,
    /// The details that the patient already knows.
    pub known: &'a VisitDetails,
    /// The patient's facility.
    pub place: Place<'a>,
    /// The time zone of the patient's facility.
    pub zone: &'a str,
    /// The telephone number of the patient's facility; may be empty.
    pub telephone: &'a str,
    /// For a waiting-list offer, the time at which the offered slot is released if not accepted.
    pub deadline: Option<Moment>,
    /// The cost of a missed appointment, in pesos.
    pub no_show_cost: Option<u32>,
}

impl TemplateValues<'_> {
    /// Fills a template; `None` if the visit has no valid time.
    pub fn render(&self, text: Template, language: Language) -> Option<String> {
        let facts = self.facts;
        let part = |part: Message| part.into_language(language);
        let how = match facts.mode {
            AttendanceMode::Video => t!(language, "reminder-video-call"),
            AttendanceMode::VideoAtUnit => t!(language, "reminder-video-call-own-clinic"),
            AttendanceMode::Telephone => t!(language, "reminder-telephone-call"),
            AttendanceMode::AtSpecialist => t!(language, "reminder-in-person"),
            // Say explicitly that the visit is in person, because the visit that this notice
            // replaces may have been remote.
            _ if matches!(text.kind(), "moved" | "booked" | "stands") => {
                t!(language, "reminder-person")
            }
            _ => "",
        };
        let how = if facts.mode.is_from_home() {
            how.to_owned()
        } else {
            let place = self.place.label(language);
            format!("{how} {}", t!(language, "message-text-place", place))
        };
        let (go, before) = if facts.mode.is_from_home() {
            (t!("reminder-attend"), t!("reminder-before"))
        } else {
            (t!("reminder-go"), t!("reminder-before-you-go"))
        };
        let call = call_prompt(self.telephone, language);
        let cost =
            self.no_show_cost.map(|pesos| t!(language, "reminder-cost-of-missed-visit", pesos));
        let zone = parse_zone_or_default(self.zone);
        let until = self.deadline.map(|until| rfc3339::format_local(until, zone));
        let when = self.format_time_and_number(facts, language)?;
        let was = self.format_time_and_number(self.known, language);
        let instead = match day_and_time(&self.known.start, language) {
            Some((day, time)) if self.known.start.get(..16) != facts.start.get(..16) => {
                t!(language, "reminder-instead", day, time)
            }
            _ => String::new(),
        };
        let arguments: &Arguments<'_> = &[
            ("when", &when.as_str()),
            ("was", &was.as_deref().unwrap_or(&when)),
            ("how", &how),
            ("instead", &instead),
            ("go", &part(go)),
            ("first", &part(before)),
            ("until", &until.as_deref().and_then(|until| until.get(11..16)).unwrap_or_default()),
            (
                "cost",
                &cost.as_deref().unwrap_or(t!(language, "reminder-missed-visit-harms-others")),
            ),
            ("call", &call),
        ];
        Some(language.localize_with(text.into(), arguments))
    }

    /// Formats the day, time and visit number in `facts`.
    fn format_time_and_number(&self, facts: &VisitDetails, language: Language) -> Option<String> {
        let (day, time) = day_and_time(&facts.start, language)?;
        // Name the time zone for remote visits, because a patient who connects from home may live
        // in another zone.
        let is_remote = !facts.mode.is_unfetched() && facts.mode != AttendanceMode::Clinic;
        let clocks = if is_remote && facts.facility == self.facts.facility {
            let label = api::time::zone_label(parse_zone_or_default(self.zone).name());
            format!(", {}", label.into_language(language))
        } else {
            String::new()
        };
        let number = if facts.number == 0 { self.facts.number } else { facts.number };
        Some(t!(language, "reminder-day-time-clocks", day, time, clocks, number))
    }
}

/// Formats the day and the time of day of an RFC 3339 timestamp, without converting its zone.
#[must_use]
pub fn day_and_time(timestamp: &str, language: Language) -> Option<(String, &str)> {
    let day = timestamp.get(..10)?;
    let time = timestamp.get(11..16)?;
    match language {
        Language::Es => Some((day.rsplit('-').collect::<Vec<_>>().join("/"), time)),
        Language::En => Some((day.to_owned(), time)),
    }
}

/// Returns the words that ask a patient to call a facility, whose number may be empty.
#[must_use]
pub fn call_prompt(telephone: &str, language: Language) -> String {
    match telephone {
        "" => t!(language, "reminder-call-clinic").to_owned(),
        _ => t!(language, "reminder-call-telephone", telephone),
    }
}
