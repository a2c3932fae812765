//! What a reminder says. Anybody may read a lock screen: the text names neither the service nor the
//! facility, whose name may tell an illness.

use super::outbox::{Appointment, NEWS};
use super::timing::zone;
use calendar::rfc3339;
use client::records;
use prost_types::Timestamp;
use serde::Serialize;
use terminal::catalogue;
use terminal::language::{Language, Texts};
use uuid::Uuid;
use wire::v1::{Commitment, CommitmentStatus as Status, Facility, Modality};

catalogue! {
    /// What is said. `{when}` is the day, the hour and the folio; `{was}` what the patient knew.
    Text {
        Reminder: "Tienes cita el {when}. Faltar {cost}. Si no puedes ir, {call}."
            | "Your appointment is on {when}. Missing it {cost}. If you cannot go, {call}.";
        Confirm: "Tienes cita el {when}. Faltar {cost}. Para confirmar o cancelar, {call}."
            | "Your appointment is on {when}. Missing it {cost}. To confirm or cancel, {call}.";
        Offer: "Hay lugar el {when}. Confírmalo antes de las {until}, o {call}."
            | "There is a place on {when}. Confirm it before {until}, or {call}.";
        Closed: "Tu cita del {was} debe cambiarse. Antes de ir, {call}."
            | "Your appointment on {was} has to be moved. Before you go, {call}.";
        Stands: "Tu cita del {when} sí se mantiene. Si no puedes ir, {call}."
            | "Your appointment on {when} stands after all. If you cannot go, {call}.";
        Moved: "Tu cita cambió: ahora es el {when}. Si no puedes ir, {call}."
            | "Your appointment has changed: it is now on {when}. If you cannot go, {call}.";
        Elsewhere: "Tu cita pasó a otra unidad: ahora es el {when}. Antes de ir, {call}."
            | "Your appointment is now at another facility, on {when}. Before you go, {call}.";
        Lapsed: "El lugar que te apartamos para el {when} se cerró. Para pedir otro, {call}."
            | "The place that was kept for you on {when} is closed. To get another, {call}.";
        Gone: "Tu cita del {was} se cambió. Antes de ir, {call}."
            | "Your appointment on {was} was moved. Before you go, {call}.";
        Cancelled: "Tu cita del {was} se canceló. Para pedir otra, {call}."
            | "Your appointment on {was} was cancelled. To get another, {call}.";
    }
}

/// One message for one person.
#[derive(Debug, Serialize)]
pub struct Reminder {
    /// The same whenever it is sent again, and from the outbox of each side.
    pub id: String,
    booking: String,
    /// Their number.
    pub person: String,
    facility: String,
    start_time: String,
    /// Whether its hour is closed.
    pub stranded: bool,
    /// What to show, in Spanish.
    pub text_es: String,
    /// The same in English.
    pub text_en: String,
    kind: &'static str,
}

/// An appointment as it stands, and as its patient knows it.
pub struct Visit<'a> {
    /// Any of its sides.
    pub booking: &'a Commitment,
    /// The first of their numbers.
    pub number: u64,
    /// Where the patient goes.
    pub at: &'a Facility,
    /// What they know.
    pub known: &'a Appointment,
}

impl Visit<'_> {
    /// The reminder so many hours before it, or its news; none where there is nothing to say.
    pub fn reminder(&self, hours: u16, cost: Option<u32>) -> Option<Reminder> {
        let Self { booking, number, at, known } = *self;
        let start_time = self.local(booking.slot_start_time)?;
        let is_other = !known.known.is_empty() && known.known != start_time;
        let (text, kind) = match booking.status() {
            Status::Booked if booking.stranded && known.closed && hours == NEWS => return None,
            Status::Booked if booking.stranded => (Text::Closed, "closed"),
            Status::Booked if known.left.is_some() => (Text::Elsewhere, "moved"),
            Status::Booked if known.moved_from.is_some() || is_other => (Text::Moved, "moved"),
            Status::Booked if known.closed => (Text::Stands, "stands"),
            Status::Booked if hours == NEWS => return None,
            Status::Booked if booking.attending_time.is_some() => (Text::Reminder, "reminder"),
            Status::Booked => (Text::Confirm, "reminder"),
            _ if hours != NEWS => return None,
            Status::Held if !booking.stranded => (Text::Offer, "offer"),
            Status::Held if !known.closed => (Text::Lapsed, "closed"),
            Status::Transferred => (Text::Gone, "gone"),
            Status::Cancelled | Status::Withdrawn => (Text::Cancelled, "cancelled"),
            _ => return None,
        };
        let id = match text {
            Text::Reminder | Text::Confirm => format!("{number}-{hours}"),
            Text::Closed => format!("{number}-{hours}-closed"),
            Text::Moved if is_other => format!("{number}-moved-{}", start_time.get(11..13)?),
            _ => format!("{number}-{kind}"),
        };
        let [text_es, text_en] =
            [Language::Es, Language::En].map(|language| self.text(text, language, cost));
        Some(Reminder {
            id,
            booking: format!("{}/{number}", booking.name.split('/').next()?),
            person: Uuid::from_slice(&booking.person).ok()?.to_string(),
            facility: at.name.clone(),
            start_time,
            stranded: booking.stranded,
            text_es: text_es?,
            text_en: text_en?,
            kind,
        })
    }

    fn local(&self, time: Option<Timestamp>) -> Option<String> {
        let moment = wire::time::moment("", &time?).ok()?;
        Some(rfc3339::format_local(moment, zone(&self.at.time_zone)))
    }

    fn text(&self, text: Text, language: Language, cost: Option<u32>) -> Option<String> {
        let of = |es: String, en: String| Texts { es, en }.into_language(language);
        // Who connects from home may live by other clocks.
        let clocks = match self.booking.modality() {
            Modality::Unspecified => String::new(),
            _ => format!(", {}", records::clocks(&self.at.time_zone).into_language(language)),
        };
        let named = |start: &str| {
            let (day, time, number) = (start.get(..10)?, start.get(11..16)?, self.number);
            let mexican = day.rsplit('-').collect::<Vec<_>>().join("/");
            Some(of(
                format!("{mexican} a las {time}{clocks} (folio {number})"),
                format!("{day} at {time}{clocks} (number {number})"),
            ))
        };
        let when = named(&self.local(self.booking.slot_start_time)?)?;
        let call = match self.at.telephone.as_str() {
            "" => of("llama a tu unidad".into(), "call your clinic".into()),
            number => of(format!("llama al {number}"), format!("call {number}")),
        };
        let cost = match cost {
            Some(pesos) => of(
                format!("le cuesta {pesos} pesos al sistema de salud"),
                format!("costs the health service {pesos} pesos"),
            ),
            None => {
                of("deja a otra persona sin cita".into(), "leaves somebody else without one".into())
            }
        };
        let until = self.local(self.booking.deadline_time).unwrap_or_default();
        let was = self.known.moved_from.as_deref().and_then(named).or(named(&self.known.known));
        let parts = [
            ("{when}", when.as_str()),
            ("{was}", was.as_deref().unwrap_or(&when)),
            ("{until}", until.get(11..16).unwrap_or_default()),
            ("{cost}", &cost),
            ("{call}", &call),
        ];
        let text = text.texts().into_language(language).to_owned();
        Some(parts.iter().fold(text, |text, (name, part)| text.replace(name, part)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_says_when_by_the_patients_clocks_and_what_changed_and_not_what_for() {
        let at = Facility {
            display_name: "Hospital Psiquiátrico".into(),
            telephone: "6641234567".into(),
            time_zone: "America/Tijuana".into(),
            ..Facility::default()
        };
        let told = |hours, change: fn(&mut Commitment, &mut Appointment)| {
            let mut booking = Commitment {
                service: "facilities/QRSSA000010/services/psychiatry".into(),
                status: Status::Booked.into(),
                person: vec![7; 16].into(),
                slot_start_time: "2027-01-16T02:30:00Z".parse().ok(),
                time_zone: "America/Cancun".into(),
                ..Commitment::default()
            };
            let mut known = Appointment::default();
            change(&mut booking, &mut known);
            let visit = Visit { booking: &booking, number: 31, at: &at, known: &known };
            let reminder = visit.reminder(hours, Some(850))?;
            let whole = format!("{reminder:?}");
            assert!(!whole.contains("Psiq") && !whole.contains("psych"), "{whole}");
            Some(format!("{}: {}", reminder.id, reminder.text_es))
        };
        assert_eq!(
            told(48, |_, _| {}).expect("it is somebody's visit"),
            "31-48: Tienes cita el 15/01/2027 a las 18:30 (folio 31). Faltar le cuesta 850 pesos \
             al sistema de salud. Para confirmar o cancelar, llama al 6641234567."
        );
        let check = |change, expected: &str| {
            let told = told(NEWS, change).expect("there is news");
            assert!(told.starts_with(expected), "{told}");
        };
        check(|it, _| it.stranded = true, "31-0-closed: Tu cita del 15/01/2027 a las 18:30 (");
        check(|_, known| known.closed = true, "31-stands: Tu cita del 15/01/2027 a las 18:30 (");
        check(|it, _| it.set_status(Status::Cancelled), "31-cancelled: Tu cita del 15/01/2027");
        check(
            |it, known| (it.modality, known.moved_from) = (1, Some(String::new())),
            "31-moved: Tu cita cambió: ahora es el 15/01/2027 a las 18:30, hora de Tijuana (",
        );
        check(
            |it, known| (it.stranded, known.known) = (true, "2027-01-15T19:30:00-07:00".into()),
            "31-0-closed: Tu cita del 15/01/2027 a las 19:30 (",
        );
        check(|_, known| known.left = Some(String::new()), "31-moved: Tu cita pasó a otra unidad");
        check(
            |it, _| (it.status, it.stranded) = (Status::Held.into(), true),
            "31-closed: El lugar que te apartamos",
        );
        assert_eq!(told(NEWS, |_, _| {}), None);
    }
}
