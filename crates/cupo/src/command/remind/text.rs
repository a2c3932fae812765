//! What a reminder says. Anybody may read a lock screen: the text names neither the service nor the
//! facility, whose name may tell an illness.

use super::timing::zone;
use calendar::rfc3339;
use serde::Serialize;
use uuid::Uuid;
use wire::v1::{Commitment, CommitmentStatus, Facility};

/// One message for one person.
#[derive(Debug, Serialize)]
pub struct Reminder {
    /// The same whenever it is sent again.
    pub id: String,
    booking: String,
    /// Their number.
    pub person: String,
    facility: String,
    start_time: String,
    stranded: bool,
    /// What to show, in Spanish.
    pub text_es: String,
    /// The same in English.
    pub text_en: String,
}

impl Reminder {
    /// The reminder so many hours before a booking; none of a bed, or for nobody.
    pub fn of(booking: &Commitment, at: &Facility, hours: u16, cost: Option<u32>) -> Option<Self> {
        let start = wire::time::moment("", booking.slot_start_time.as_ref()?).ok()?;
        let start_time = rfc3339::format_local(start, zone(&booking.time_zone));
        let [text_es, text_en] = texts(booking, &start_time, &at.telephone, cost)?;
        Some(Self {
            id: match booking.status() {
                _ if booking.stranded => format!("{}-{hours}-closed", booking.id),
                CommitmentStatus::Held => format!("{}-offer", booking.id),
                _ => format!("{}-{hours}", booking.id),
            },
            booking: booking.name.clone(),
            person: Uuid::from_slice(&booking.person).ok()?.to_string(),
            facility: at.name.clone(),
            start_time,
            stranded: booking.stranded,
            text_es,
            text_en,
        })
    }
}

/// In Spanish and in English, of a start in RFC 3339.
fn texts(
    booking: &Commitment,
    start: &str,
    telephone: &str,
    cost: Option<u32>,
) -> Option<[String; 2]> {
    let (day, time, id) = (start.get(..10)?, start.get(11..16)?, booking.id);
    let mexican = day.rsplit('-').collect::<Vec<_>>().join("/");
    let es = format!("{mexican} a las {time} (folio {id})");
    let en = format!("{day} at {time} (number {id})");
    let [call_es, call_en] = match telephone {
        "" => ["llama a tu unidad".to_owned(), "call your clinic".to_owned()],
        number => [format!("llama al {number}"), format!("call {number}")],
    };
    if booking.stranded {
        return Some([
            format!("Tu cita del {es} debe cambiarse. Antes de ir, {call_es}."),
            format!("Your appointment on {en} has to be moved. Before you go, {call_en}."),
        ]);
    }
    if booking.status() == CommitmentStatus::Held {
        let until = wire::time::moment("", booking.deadline_time.as_ref()?).ok()?;
        let until = rfc3339::format_local(until, zone(&booking.time_zone));
        let until = until.get(11..16)?;
        return Some([
            format!("Hay lugar el {es}. Confírmalo antes de las {until}, o {call_es}."),
            format!("There is a place on {en}. Confirm it before {until}, or {call_en}."),
        ]);
    }
    let [cost_es, cost_en] = match cost {
        Some(pesos) => [
            format!("le cuesta {pesos} pesos al sistema de salud"),
            format!("costs the health service {pesos} pesos"),
        ],
        None => ["deja a otra persona sin cita".into(), "leaves somebody else without one".into()],
    };
    Some([
        format!("Tienes cita el {es}. Faltar {cost_es}. Si no puedes ir, {call_es}."),
        format!("Your appointment is on {en}. Missing it {cost_en}. If you cannot go, {call_en}."),
    ])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_says_when_by_local_clocks_and_what_it_costs_and_not_what_for() {
        let at = Facility {
            display_name: "Hospital Psiquiátrico".into(),
            telephone: "6641234567".into(),
            ..Facility::default()
        };
        let mut booking = Commitment {
            id: 31,
            service: "facilities/BCSSA000010/services/psychiatry".into(),
            person: vec![7; 16].into(),
            slot_start_time: "2027-01-16T02:30:00Z".parse().ok(),
            time_zone: "America/Tijuana".into(),
            ..Commitment::default()
        };
        let reminder = Reminder::of(&booking, &at, 48, Some(850)).expect("it is somebody's visit");
        assert_eq!(
            reminder.text_es,
            "Tienes cita el 15/01/2027 a las 18:30 (folio 31). Faltar le cuesta 850 pesos al \
             sistema de salud. Si no puedes ir, llama al 6641234567."
        );
        let whole = format!("{reminder:?}");
        assert!(!whole.contains("Psiq") && !whole.contains("psych"), "{whole}");
        booking.stranded = true;
        let moved = Reminder::of(&booking, &at, 48, Some(850)).expect("it is somebody's visit");
        assert!(moved.text_es.contains("debe cambiarse") && !moved.text_es.contains("850"));
    }
}
