//! All people in these tests are invented, and their labels are model-labelled.

mod compare;
mod curp;
mod query;

use crate::{Name, Patient, Sex, normalize_chart_number};
use identity::Day;

/// Parses a name, followed by any of `| 1990-03-07`, `| F`, `| M`, `| tel 1`, `| chart 1`,
/// `| nss 1` and `| curp 1`.
fn patient(text: &str) -> Patient {
    let mut parts = text.split(" | ");
    let mut patient = Patient { name: Name::new(parts.next().unwrap()), ..Patient::default() };
    for part in parts {
        match part.split_once(' ') {
            Some(("tel", phone)) => patient.phone = Some(phone.to_owned()),
            Some(("chart", number)) => patient.chart_numbers.push(normalize_chart_number(number)),
            Some(("nss", number)) => patient.nss = Some(number.to_owned()),
            Some(("curp", number)) => patient.curp = Some(number.parse().unwrap()),
            _ if part == "F" => patient.sex = Some(Sex::Female),
            _ if part == "M" => patient.sex = Some(Sex::Male),
            _ => patient.birth_date = Some(Day::parse(part).unwrap()),
        }
    }
    patient
}
