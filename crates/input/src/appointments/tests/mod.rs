//! Appointment books as clerks keep them. Today is Monday 4 January 2027.

mod dates;
mod layouts;
mod patients;
mod times;

use super::*;
use crate::table::sheet::tests::{Value, xlsx_tabs};
use api::v1::{self, RowVerdict};
use calendar::{LocalDate, Zone, rfc3339};

const FACILITY: &str = "facilities/OCIMB000123";

/// Returns a clinic that opens 90 days ahead. From Monday to Saturday, Dra. Inés Muestra (7) works
/// in the morning, Dr. Raúl Muestra (8) in the evening, and the dentist Julio Prueba (9) all day.
fn clinic() -> Clinic {
    let services = [("c1", v1::Specialty::Cardiology), ("dental", v1::Specialty::Dentistry)];
    let services = services.map(|(code, specialty)| v1::Service {
        name: format!("{FACILITY}/services/{code}"),
        kind: Some(v1::ServiceKind {
            kind: Some(v1::service_kind::Kind::Outpatient(specialty.into())),
        }),
        status: v1::ServiceStatus::Open.into(),
        ..Default::default()
    });
    let schedule = |service: &v1::Service, shifts: &[[u32; 3]]| v1::Schedule {
        service: service.name.clone(),
        shifts: Vec::from_iter(shifts.iter().map(|&[practitioner, from, until]| v1::Shift {
            weekdays: (1..=6).collect(),
            from_minute: from * 60,
            until_minute: until * 60,
            practitioner,
            ..Default::default()
        })),
        open_date: "2027-04-04".to_owned(),
        ..Default::default()
    };
    let schedules = vec![
        schedule(&services[0], &[[7, 8, 14], [8, 14, 20]]),
        schedule(&services[1], &[[9, 7, 20]]),
    ];

    let facility = v1::Facility {
        name: FACILITY.to_owned(),
        time_zone: "America/Mexico_City".to_owned(),
        services: services.into(),
        ..Default::default()
    };
    let names = [(7, "Dra. Inés Muestra"), (8, "Dr. Raúl Muestra"), (9, "Dr. Julio Prueba")];
    let names = names.map(|(number, text)| {
        let shown = v1::DisplayName { text: text.to_owned(), ..Default::default() };
        (format!("{FACILITY}/practitioners/{number}"), shown)
    });
    Clinic::new(&facility, names, schedules).expect("the time zone is known")
}

/// Reads a file with answers such as `dates=day-first tab:2=7`.
fn try_read(bytes: &[u8], answers: &str) -> Result<(AppointmentSheet, Warnings), TableError> {
    let now = rfc3339::parse("2027-01-04T13:00:00Z").expect("a time");
    let answers = Answers::from_iter(answers.split_whitespace().map(|answer| {
        let (key, value) = answer.split_once('=').expect("a key and a value");
        (key.to_owned(), value.to_owned())
    }));

    let mut warnings = Warnings::default();
    let sheet = AppointmentSheet::read(bytes, &clinic(), &answers, now, &mut warnings)?;
    for (key, value) in &answers {
        assert!(sheet.questions.iter().any(|it| it.key == *key && it.offers(value)), "{key}");
    }
    Ok((sheet, warnings))
}

fn read(bytes: impl AsRef<[u8]>, answers: &str) -> AppointmentSheet {
    try_read(bytes.as_ref(), answers).expect("an appointment book").0
}

/// Checks each line that is not a heading. An appointment is written as its start, staff number and
/// name, an open question as its key after `?`, and anything else as its outcome.
#[track_caller]
fn check(bytes: impl AsRef<[u8]>, answers: &str, expected: &[&str]) {
    let sheet = read(&bytes, answers);
    let describe = |line: &Line| match (line.outcome, &line.appointment) {
        (Outcome::New, Some(row)) => {
            let last = row.last_slot_time.map(|it| format!("-{}", &local(Some(it))[6..]));
            let name = &row.details.as_ref().expect("details").full_name;
            format!(
                "{}{} {} {name}",
                local(row.start_time),
                String::from_iter(last),
                row.practitioner
            )
        }
        (Outcome::NeedsAnswer(index), _) => format!("?{}", sheet.questions[index].key),
        (outcome, _) => format!("{outcome:?}"),
    };

    let rows = sheet.lines.iter().filter(|line| line.outcome != Outcome::Heading);
    let text = str::from_utf8(bytes.as_ref()).unwrap_or("a workbook");
    assert_eq!(Vec::from_iter(rows.map(describe)), expected, "{answers}\n{text}");
}

/// Formats a time as `01-15 09:00`.
fn local(time: Option<prost_types::Timestamp>) -> String {
    let time = api::time::moment("", &time.expect("a time")).expect("a valid time");
    rfc3339::format_local(time, Zone::MEXICO_CITY)[5..16].replace('T', " ")
}

/// Returns the cells of a tab whose columns are separated by `;`. An ISO date becomes a date cell,
/// `~` strikes a cell through, and `@5` is 5:00 in a cell that shows AM or PM.
fn cells(text: &str) -> Vec<Vec<Value<'_>>> {
    let value = |text| match (LocalDate::parse(text), str::split_at_checked(text, 1)) {
        (Ok(_), _) => {
            let midnight = rfc3339::parse(&format!("{text}T00:00:00Z")).expect("a time");
            Value::Date((midnight.seconds() / 86_400) as u32 + 25_569)
        }
        (_, Some(("~", text))) => Value::Struck(text),
        (_, Some(("@", hour))) => Value::TwelveHour(hour.parse::<f64>().expect("an hour") / 24.0),
        _ => Value::Text(text),
    };
    text.lines().map(|line| line.split(';').map(value).collect()).collect()
}

/// Returns a workbook with these tabs' names and cells.
fn book(tabs: &[(&str, &str)]) -> Vec<u8> {
    xlsx_tabs(&Vec::from_iter(tabs.iter().map(|(name, text)| (*name, cells(text), &[][..]))))
}

#[test]
fn every_line_gets_a_verdict() {
    let sheet = read(
        "Agenda de enero\n\
         Fecha,Hora,Médico,Nombre,Apellidos,Teléfono\n\
         15/01/2027,9:00,Inés,LIBRE,,\n\
         15/01/2027,9:20,Inés,Muestra,Luis,,,,9\n\
         15/01/2027,9:40,Inés,Ana,Muestra,555\n\
         15/01/2027,10:00,Inés,,,9515550101\n\
         15/12/2026,10:00,Nadie,Eva,Muestra,\n\
         15/01/2027,10:20,Nadie,Eva,Muestra,\n\
         Total,,,3,,\n",
        "",
    );
    let booked = AppointmentRowResult { verdict: RowVerdict::Booked.into(), ..Default::default() };

    let review = sheet.review(vec![booked], &clinic(), Language::En).expect("one row was sent");

    let verdicts = review.rows.iter().map(|it| (it.report.line, it.report.result.verdict()));
    let (skipped, rejected) = (RowVerdict::Skipped, RowVerdict::Rejected);
    let expected = [
        skipped,
        skipped,
        skipped,
        rejected,
        RowVerdict::Booked,
        rejected,
        skipped,
        rejected,
        skipped,
    ];
    assert_eq!(Vec::from_iter(verdicts), Vec::from_iter((1..).zip(expected)));
    assert!(review.rows.iter().all(|row| row.report.result.remarks.len() == 1));

    let booked = &review.rows[4].report;
    assert_eq!([&booked.name, &booked.practitioner_name], ["Ana Muestra", "Dra. Inés Muestra"]);
    assert_eq!(review.rows[7].report.result.remarks, ["This needs an answer: Who is \"Nadie\"?"]);
}

#[test]
fn file_past_a_limit_is_rejected_whole() {
    let rows = |row: &str, count| format!("Fecha,Hora,Médico,Nombre\n{}", row.repeat(count));
    let error = |text: &str| try_read(text.as_bytes(), "").err().expect("an error").to_string();
    let unknown = String::from_iter((0..600).map(|it| format!("2027-01-15,9:00,Dr. X{it},A B\n")));

    let too_many = rows("2027-01-15,9:00,7,A B\n", IMPORTED_APPOINTMENTS_MAX + 1);
    assert!(error(&too_many).contains("at most 5000 appointments"));
    assert!(error(&rows("x\n", 50_000)).contains("more than 50000 rows"));
    assert!(error(&rows(&unknown, 1)).contains("more than 500 questions"));
    assert!(error("Nombre,Teléfono\nAna Muestra,9515550101").contains("no column"));
    assert!(error(&rows("", 0)).contains("empty"));
}

#[test]
#[ignore = "suite: stress"]
fn past_months_do_not_count_towards_the_limit() {
    let past = "2026-11-16,9:00,A B\n".repeat(IMPORTED_APPOINTMENTS_MAX + 1);

    assert!(read(format!("Fecha,Hora,Nombre\n{past}"), "").appointments().is_empty());
}

#[test]
fn every_column_of_the_template_is_read() {
    for language in [Language::Es, Language::En] {
        let template = clinic().template(language).expect("a workbook");
        let warnings = table::read::<Column>(&template, |_, _| ()).expect("it has the columns");
        assert_eq!(warnings.to_english_text(), "");
    }
}
