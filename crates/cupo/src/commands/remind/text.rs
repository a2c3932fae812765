//! The text and fields of a message. Anyone may read a lock screen, so the text names neither the
//! service nor the facility, whose name may reveal an illness.

use super::appointment::{Facts, Mode, State};
use super::timing::zone;
use super::visit::Visit;
use calendar::rfc3339;
use client::records;
use serde::Serialize;
use terminal::catalogue;
use terminal::language::Language;
use uuid::Uuid;

catalogue! {
    /// The messages. `{when}` is the day, time and number of the visit, `{was}` those that the
    /// patient knew, and `{how}` a sentence about the modality.
    Text {
        Reminder: "Tienes cita el {when}.{how} Faltar {cost}. Si no puedes {go}, {call}."
            | "Your appointment is on {when}.{how} Missing it {cost}. If you cannot {go}, {call}.";
        Confirm: "Tienes cita el {when}.{how} Faltar {cost}. Para confirmar o cancelar, {call}."
            | "Your appointment is on {when}.{how} Missing it {cost}. To confirm or cancel, \
               {call}.";
        Offer: "Hay lugar el {when}.{how} Confírmalo antes de las {until}, o {call}."
            | "There is a place on {when}.{how} Confirm it before {until}, or {call}.";
        Booked: "Tienes una cita nueva el {when}.{how} Si no puedes {go}, {call}."
            | "You have a new appointment on {when}.{how} If you cannot {go}, {call}.";
        Closed: "Tu cita del {when} debe cambiarse. {first}, {call}."
            | "Your appointment on {when} has to be moved. {first}, {call}.";
        MovedAndClosed: "Tu cita del {was} pasó al {when}, pero debe cambiarse. {first}, {call}."
            | "Your appointment on {was} was moved to {when}, but has to be moved again. {first}, \
               {call}.";
        Stands: "Tu cita del {when} sí se mantiene.{how} Si no puedes {go}, {call}."
            | "Your appointment on {when} stands after all.{how} If you cannot {go}, {call}.";
        Moved: "Tu cita cambió: ahora es el {when}.{how} Si no puedes {go}, {call}."
            | "Your appointment has changed: it is now on {when}.{how} If you cannot {go}, {call}.";
        OtherMode: "Tu cita del {when} cambió de modalidad.{how} Si no puedes {go}, {call}."
            | "Your appointment on {when} will be held in another way.{how} If you cannot {go}, \
               {call}.";
        Elsewhere: "Tu cita pasó a otra unidad: ahora es el {when}.{how} {first}, {call}."
            | "Your appointment is now at another facility, on {when}.{how} {first}, {call}.";
        Lapsed: "El lugar que te apartamos para el {when} se cerró. Para pedir otro, {call}."
            | "The place that was kept for you on {when} is closed. To get another, {call}.";
        OfferWithdrawn: "El lugar que te apartamos para el {when} ya no está disponible. Si tienes \
                         dudas, {call}."
            | "The place that was kept for you on {when} is no longer available. If in doubt, \
               {call}.";
        Gone: "Tu cita del {was} se cambió. {first}, {call}."
            | "Your appointment on {was} was moved. {first}, {call}.";
        Cancelled: "Tu cita del {when} se canceló. Para pedir otra, {call}."
            | "Your appointment on {when} was cancelled. To get another, {call}.";
        MovedAndCancelled: "Tu cita del {was}, que había pasado al {when}, se canceló. Para pedir \
                            otra, {call}."
            | "Your appointment on {was}, which had been moved to {when}, was cancelled. To get \
               another, {call}.";
    }
}

catalogue! {
    /// Parts of messages.
    Part {
        Clinic: " Es presencial." | " It is in person.";
        Video: " Es por videollamada: no vayas a la unidad."
            | " It is a video call: do not go to the clinic.";
        VideoAtUnit: " Es por videollamada desde tu unidad: acude a ella."
            | " It is a video call from your own clinic: go there.";
        Telephone: " Es por teléfono: no vayas a la unidad."
            | " It is a telephone call: do not go to the clinic.";
        AtSpecialist: " Es presencial, en la unidad del especialista."
            | " It is in person, at the specialist's facility.";
        Go: "ir" | "go";
        Attend: "atenderla" | "attend";
        BeforeGoing: "Antes de ir" | "Before you go";
        BeforeThen: "Antes de esa hora" | "Before then";
        When: "{day} a las {time}{clocks} (folio {number})"
            | "{day} at {time}{clocks} (number {number})";
        Call: "llama al {}" | "call {}";
        CallClinic: "llama a tu unidad" | "call your clinic";
        Cost: "le cuesta {} pesos al sistema de salud" | "costs the health service {} pesos";
        CostOther: "deja a otra persona sin cita" | "leaves somebody else without one";
    }
}

impl Text {
    /// The message that takes a patient from what they know to what is true. `is_released` marks a
    /// hold that was given up, which the patient knows only as an offer.
    pub fn news(known: &Facts, current: &Facts, is_released: bool) -> Option<Self> {
        let other_start = !known.start.is_empty() && known.start != current.start;
        let other_number = known.number != current.number;
        let other_place = known.facility != current.facility && !current.mode.is_from_home();
        Some(match current.state {
            State::Held | State::Rebooked => return None,
            State::Offered => Self::Offer,
            State::Lapsed => Self::Lapsed,
            State::Gone => Self::Gone,
            State::Cancelled if is_released => Self::OfferWithdrawn,
            State::Cancelled if other_start => Self::MovedAndCancelled,
            State::Cancelled => Self::Cancelled,
            State::Closed if other_start => Self::MovedAndClosed,
            State::Closed => Self::Closed,
            State::Booked if known.state == State::Rebooked => Self::Booked,
            State::Booked if known.mode_differs(current) && !other_number => Self::OtherMode,
            State::Booked if other_place => Self::Elsewhere,
            State::Booked if other_start || other_number => Self::Moved,
            State::Booked => Self::Stands,
        })
    }

    /// The value of the field `kind`.
    pub const fn kind(self) -> &'static str {
        match self {
            Self::Reminder | Self::Confirm => "reminder",
            Self::Offer => "offer",
            Self::Booked => "booked",
            Self::Closed | Self::MovedAndClosed | Self::Lapsed | Self::OfferWithdrawn => "closed",
            Self::Stands => "stands",
            Self::Moved | Self::OtherMode | Self::Elsewhere => "moved",
            Self::Gone => "gone",
            Self::Cancelled | Self::MovedAndCancelled => "cancelled",
        }
    }
}

/// One message for one person, as the receiver gets it.
#[derive(Clone, Debug, Serialize)]
pub struct Reminder {
    /// The same when it is sent again, and different for any other message.
    pub id: String,
    /// The name of the visit's first booking.
    pub booking: String,
    /// The person's number.
    pub person: String,
    /// Where the patient goes.
    pub facility: String,
    /// RFC 3339, in the facility's local time.
    pub start_time: String,
    /// Whether its slot is closed.
    pub stranded: bool,
    /// What to show, in Spanish.
    pub text_es: String,
    /// The same in English.
    pub text_en: String,
    /// See [`Text::kind`].
    pub kind: &'static str,
    /// `in_person`, `video` or `telephone`; absent if the visit will not take place.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub modality: Option<&'static str>,
    /// Whether the patient takes part without going to a facility.
    pub from_home: bool,
}

/// What a message is written from.
pub struct Wording<'a> {
    /// The visit.
    pub visit: &'a Visit,
    /// What the patient knows of it.
    pub known: &'a Facts,
    /// The cost of a missed appointment, in pesos.
    pub cost: Option<u32>,
}

impl Wording<'_> {
    /// Writes a message; `None` if the booking has no valid person or time.
    pub fn reminder(&self, text: Text, id: String) -> Option<Reminder> {
        let (facts, booking) = (&self.visit.facts, &self.visit.first().booking);
        let modality = match facts.mode {
            Mode::Video | Mode::VideoAtUnit => "video",
            Mode::Telephone => "telephone",
            _ => "in_person",
        };
        Some(Reminder {
            id,
            booking: format!("{}/{}", booking.name.split('/').next()?, facts.number),
            person: Uuid::from_slice(&booking.person).ok()?.to_string(),
            facility: facts.facility.clone(),
            start_time: facts.start.clone(),
            stranded: matches!(facts.state, State::Closed | State::Lapsed),
            text_es: self.text(text, Language::Es)?,
            text_en: self.text(text, Language::En)?,
            kind: text.kind(),
            modality: (!facts.state.is_ended()).then_some(modality),
            from_home: facts.mode.is_from_home(),
        })
    }

    fn text(&self, text: Text, language: Language) -> Option<String> {
        let (facts, first) = (&self.visit.facts, self.visit.first());
        let part = |part: Part| part.texts().into_language(language);
        let how = match facts.mode {
            Mode::Video => part(Part::Video),
            Mode::VideoAtUnit => part(Part::VideoAtUnit),
            Mode::Telephone => part(Part::Telephone),
            Mode::AtSpecialist => part(Part::AtSpecialist),
            // The visit that the news replaces may have been remote.
            _ if matches!(text.kind(), "moved" | "booked" | "stands") => part(Part::Clinic),
            _ => "",
        };
        let (go, before) = match facts.mode.is_from_home() {
            true => (Part::Attend, Part::BeforeThen),
            false => (Part::Go, Part::BeforeGoing),
        };
        let call = match first.at.telephone.as_str() {
            "" => part(Part::CallClinic).to_owned(),
            number => part(Part::Call).replace("{}", number),
        };
        let cost = self.cost.map(|pesos| part(Part::Cost).replace("{}", &pesos.to_string()));
        let until = first.booking.deadline_time.and_then(|time| wire::time::moment("", &time).ok());
        let until = until.map(|until| rfc3339::format_local(until, zone(&first.at.time_zone)));
        let when = self.when(facts, language)?;
        let was = self.when(self.known, language);
        let parts = [
            ("{when}", when.as_str()),
            ("{was}", was.as_deref().unwrap_or(&when)),
            ("{how}", how),
            ("{go}", part(go)),
            ("{first}", part(before)),
            ("{until}", until.as_deref().and_then(|until| until.get(11..16)).unwrap_or_default()),
            ("{cost}", cost.as_deref().unwrap_or(part(Part::CostOther))),
            ("{call}", &call),
        ];
        Some(fill(text.texts().into_language(language), &parts))
    }

    /// The day, time and number in these facts.
    fn when(&self, facts: &Facts, language: Language) -> Option<String> {
        let (day, time) = (facts.start.get(..10)?, facts.start.get(11..16)?);
        let day = match language {
            Language::Es => day.rsplit('-').collect::<Vec<_>>().join("/"),
            Language::En => day.to_owned(),
        };
        // A patient who connects from home may live in another time zone.
        let at = &self.visit.first().at;
        let clocks = match facts.mode.is_unread() || facts.mode == Mode::Clinic {
            false if facts.facility == at.name => {
                format!(", {}", records::clocks(&at.time_zone).into_language(language))
            }
            _ => String::new(),
        };
        let number = if facts.number == 0 { self.visit.facts.number } else { facts.number };
        let number = number.to_string();
        let parts =
            [("{day}", &*day), ("{time}", time), ("{clocks}", &clocks), ("{number}", &number)];
        Some(fill(Part::When.texts().into_language(language), &parts))
    }
}

fn fill(template: &str, parts: &[(&str, &str)]) -> String {
    parts.iter().fold(template.to_owned(), |text, (name, part)| text.replace(name, part))
}
