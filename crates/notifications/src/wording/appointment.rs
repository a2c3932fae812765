//! The messages about appointments.

use super::{Priority, Sentence, Wording, Writer, join};
use crate::text::{Place, call_prompt, day_and_time};
use crate::visit::AttendanceMode;
use calendar::{Zone, rfc3339};
use i18n::t;
use ledger::model::{Medium, Moment, Topic};

/// What a message states about an appointment.
#[derive(Clone, Copy, Debug)]
pub struct Announcement<'a> {
    /// The subject of the message, such as a reminder or a cancellation.
    pub topic: Topic,
    /// The booking ID.
    pub number: u64,
    /// The appointment's start time.
    pub start: Moment,
    /// How the patient attends.
    pub mode: AttendanceMode,
    /// The time zone in which the patient attends.
    pub zone: Zone,
    /// The facility.
    pub place: Place<'a>,
    /// The facility's telephone number; may be empty.
    pub telephone: &'a str,
    /// For a waiting-list offer, the time at which the offered slot is released if not accepted.
    pub deadline: Moment,
    /// The start of the appointment that this one replaced, if the patient may still rely on it.
    pub previous: Option<(Moment, Zone)>,
    /// Whether the appointment was moved from another facility.
    pub is_elsewhere: bool,
    /// Whether the link has preparation instructions. They could reveal the service, so the
    /// message only refers to them.
    pub needs_preparation: bool,
    /// If this is the last of several visits that were cancelled together: the first one's start,
    /// and their number.
    pub cancelled_series: Option<(Moment, usize)>,
    /// The link to the appointment's page.
    pub link: &'a str,
}

impl Announcement<'_> {
    const fn is_over(&self) -> bool {
        matches!(self.topic, Topic::Cancelled | Topic::OfferWithdrawn)
    }

    const fn expects_patient(&self) -> bool {
        !self.is_over() && !matches!(self.topic, Topic::Closed)
    }

    const fn template_name(&self) -> &'static str {
        match self.topic {
            Topic::Booked => "cupo_booked",
            Topic::Reminder => "cupo_reminder",
            Topic::Offer => "cupo_offer",
            Topic::Moved if self.is_elsewhere => "cupo_elsewhere",
            Topic::Moved => "cupo_moved",
            Topic::Closed => "cupo_closed",
            Topic::Reconfirmed => "cupo_reconfirmed",
            Topic::Cancelled if self.cancelled_series.is_some() => "cupo_series_cancelled",
            Topic::Cancelled => "cupo_cancelled",
            Topic::OfferWithdrawn => "cupo_offer_withdrawn",
        }
    }
}

impl Writer<'_> {
    /// Writes an announcement, which ends with its link unless the appointment is over.
    #[must_use]
    pub fn appointment(&self, visit: &Announcement<'_>) -> Wording {
        let language = self.language;
        let when = self.when(visit);
        let mut sentences = self.instructions(visit);
        let mut parameters = vec![when.clone(), join(&sentences)];
        sentences.insert(0, (Priority::Required, self.headline(visit, &when)));
        if !visit.is_over() {
            let label = match visit.topic {
                Topic::Closed => t!(language, "message-text-link-reschedule"),
                Topic::Offer => t!(language, "message-text-link-offer"),
                _ if visit.mode == AttendanceMode::Video => t!(language, "message-text-link-video"),
                _ => t!(language, "message-text-link-confirm"),
            };
            sentences.push((Priority::LinkLabel, label.to_owned()));
            sentences.push((Priority::Required, visit.link.to_owned()));
            parameters.push(visit.link.to_owned());
        }
        Wording {
            text: self.text(sentences),
            template: self.template(visit.template_name(), parameters),
        }
    }

    /// Formats the local day and time of day.
    pub(super) fn day_and_time(&self, moment: Moment, zone: Zone) -> (String, String) {
        let timestamp = rfc3339::format_local(moment, zone);
        let (day, time) = day_and_time(&timestamp, self.language).unwrap_or_default();
        (day, time.to_owned())
    }

    fn when(&self, visit: &Announcement<'_>) -> String {
        let language = self.language;
        let (day, time) = self.day_and_time(visit.start, visit.zone);
        if let Some((first, count)) = visit.cancelled_series {
            let (first, time) = self.day_and_time(first, visit.zone);
            return t!(language, "message-text-series-dates", count, first, time, last = day);
        }
        // The participants of a teleconsultation may be in different zones.
        let clocks = match visit.mode {
            AttendanceMode::Clinic => String::new(),
            _ => format!(", {}", api::time::zone_label(visit.zone.name()).into_language(language)),
        };
        t!(language, "reminder-day-time-clocks", day, time, clocks, number = visit.number)
    }

    fn headline(&self, visit: &Announcement<'_>, when: &str) -> String {
        let language = self.language;
        let relative = self.relative();
        let appointment = match &relative {
            Some(name) => t!(language, "message-text-appointment-of", name),
            None => t!(language, "message-text-appointment").to_owned(),
        };
        let name = relative.as_deref().unwrap_or(t!(language, "message-text-reader"));
        match visit.topic {
            Topic::Booked if relative.is_some() => {
                t!(language, "message-text-booked-for", name, when)
            }
            Topic::Booked => t!(language, "message-text-booked", when),
            Topic::Reminder if relative.is_some() => {
                t!(language, "message-text-reminder-for", name, when)
            }
            Topic::Reminder => t!(language, "message-text-reminder", when),
            Topic::Offer => t!(language, "message-text-offer", name, when),
            Topic::Moved if visit.is_elsewhere => {
                t!(language, "message-text-elsewhere", appointment, when)
            }
            Topic::Moved => t!(language, "message-text-moved", appointment, when),
            Topic::Closed => t!(language, "message-text-closed", appointment, when),
            Topic::Reconfirmed => t!(language, "message-text-reconfirmed", appointment, when),
            Topic::Cancelled if visit.cancelled_series.is_some() => {
                t!(language, "message-text-series-cancelled", name, when)
            }
            Topic::Cancelled => t!(language, "message-text-cancelled", appointment, when),
            Topic::OfferWithdrawn => t!(language, "message-text-offer-withdrawn", name, when),
        }
    }

    /// Returns the sentences between the headline and the link; at least one.
    fn instructions(&self, visit: &Announcement<'_>) -> Vec<Sentence> {
        let language = self.language;
        let mut sentences = Vec::new();
        if visit.topic == Topic::Offer {
            let (_, until) = self.day_and_time(visit.deadline, visit.zone);
            sentences.push((Priority::Required, t!(language, "message-text-deadline", until)));
        }
        sentences.extend(self.directions(visit).into_iter().map(|text| (Priority::Required, text)));
        if visit.needs_preparation && visit.expects_patient() {
            let text = t!(language, "message-text-preparation");
            sentences.push((Priority::Preparation, text.to_owned()));
        }
        sentences.extend(self.previous_time(visit).map(|text| (Priority::FormerTime, text)));
        if visit.topic == Topic::Reminder {
            sentences.push((Priority::Courtesy, t!(language, "message-text-no-show").to_owned()));
        }
        if visit.expects_patient() && self.accepts_replies && self.medium == Medium::Phone {
            let replies = t!(language, "message-text-replies", number = visit.number);
            sentences.push((Priority::Replies, replies));
        }
        let call = call_prompt(visit.telephone, language);
        let call = match visit.topic {
            Topic::Cancelled => t!(language, "message-text-book-again", call),
            _ => t!(language, "message-text-questions", call),
        };
        sentences.push((Priority::Telephone, call));
        sentences
    }

    /// Says how and where to attend.
    fn directions(&self, visit: &Announcement<'_>) -> Vec<String> {
        let language = self.language;
        let how = match visit.mode {
            _ if visit.is_over() => None,
            _ if visit.topic == Topic::Closed => Some(t!("message-text-do-not-go")),
            AttendanceMode::Video => Some(t!("reminder-video-call")),
            AttendanceMode::VideoAtUnit => Some(t!("reminder-video-call-own-clinic")),
            AttendanceMode::Telephone => Some(t!("reminder-telephone-call")),
            AttendanceMode::AtSpecialist => Some(t!("reminder-in-person")),
            // The visit that this one replaces may have been remote.
            _ => (visit.topic == Topic::Moved).then_some(t!("reminder-person")),
        };
        let mut sentences = Vec::new();
        sentences.extend(how.map(|how| how.into_language(language).trim().to_owned()));
        if visit.expects_patient() && !visit.mode.is_from_home() {
            let place = self.place(visit.place);
            sentences.push(if visit.place.is_identified() {
                t!(language, "message-text-place", place)
            } else {
                t!(language, "message-text-place-in-link", place)
            });
        }
        sentences
    }

    fn previous_time(&self, visit: &Announcement<'_>) -> Option<String> {
        let (start, zone) = visit.previous?;
        let previous = self.day_and_time(start, zone);
        if visit.cancelled_series.is_some()
            || previous == self.day_and_time(visit.start, visit.zone)
        {
            return None;
        }
        let (day, time) = previous;
        Some(if visit.expects_patient() {
            t!(self.language, "reminder-instead", day, time).trim().to_owned()
        } else {
            t!(self.language, "message-text-moved-from", day, time)
        })
    }
}
