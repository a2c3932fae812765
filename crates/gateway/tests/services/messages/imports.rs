//! Imports of a clinic's existing appointments. Each hourly slot takes two patients.

use super::clinic::{CLINIC, Clinic, NEW_PHONE, OPERATOR, PHONE};
use crate::people::consent::policy;
use crate::people::registry::curp;
use crate::world::{clock, leg, reason, request_id};
use api::convert::request::author_message;
use api::convert::request::person_bytes;
use api::v1::RowVerdict::{self, Booked, Conflict, Existing, Rejected, Skipped};
use api::v1::duplicate_service_client::DuplicateServiceClient;
use api::v1::{self, AppointmentRow, ImportAppointmentsRequest, ImportAppointmentsResponse};
use ledger::Operation;
use ledger::model::{Commitment, CommitmentId};
use ledger::operations::Cancel;

const CLERK: Option<v1::Author> =
    Some(v1::Author { principal: 7, role: v1::Role::Facility as i32 });

/// Starts a clinic of IMB. `unaffiliated` covers the people whom no feed lists.
async fn start(unaffiliated: &str) -> Clinic {
    let clinic = Clinic::start().await;
    clinic.world.put_institution("IMS").await;
    let unaffiliated_institution_code = unaffiliated.to_owned();
    let request = v1::PutPolicyRequest {
        policy: Some(v1::Policy { details_days: 90, unaffiliated_institution_code, ..policy() }),
        policy_version: Some(1),
        author: Some(author_message(OPERATOR)),
        request_id: request_id(),
    };
    clinic.world.policies().await.put_policy(request).await.expect("replace the policy");
    clinic
}

fn on(day: &str, time: &str, name: &str) -> AppointmentRow {
    let start = calendar::rfc3339::parse(&format!("2027-{day}T{time}:00-06:00")).expect("a time");
    AppointmentRow {
        start_time: api::time::timestamp(start),
        details: Some(v1::PersonDetails { full_name: name.to_owned(), ..Default::default() }),
        ..Default::default()
    }
}

fn row(time: &str, name: &str) -> AppointmentRow {
    on("02-12", time, name)
}

fn with_details(mut row: AppointmentRow, birth_date: &str, phone: &str) -> AppointmentRow {
    let details = row.details.get_or_insert_default();
    details.birth_date = birth_date.into();
    details.phone = phone.into();
    row
}

fn with_curp(row: AppointmentRow) -> AppointmentRow {
    AppointmentRow { curp: curp("XEXA400413MOCXXX0"), ..row }
}

fn request(rows: &[AppointmentRow]) -> ImportAppointmentsRequest {
    ImportAppointmentsRequest {
        parent: CLINIC.to_owned(),
        rows: rows.to_vec(),
        author: CLERK,
        request_id: request_id(),
        ..Default::default()
    }
}

async fn send(clinic: &Clinic, request: ImportAppointmentsRequest) -> ImportAppointmentsResponse {
    let response = clinic.world.booking().await.import_appointments(request).await;
    response.expect("the sheet is accepted").into_inner()
}

/// Imports rows, and checks their verdicts and that the preview gave the same and changed nothing.
async fn import(
    clinic: &Clinic,
    rows: &[AppointmentRow],
    expected: &[RowVerdict],
) -> ImportAppointmentsResponse {
    let before = counts(clinic);
    let preview = send(clinic, ImportAppointmentsRequest { preview: true, ..request(rows) }).await;
    assert_eq!(counts(clinic), before);

    let response = send(clinic, request(rows)).await;
    let verdicts: Vec<_> = response.results.iter().map(|it| it.verdict()).collect();
    assert_eq!(verdicts, expected, "{:#?}", response.results);
    for (previewed, real) in preview.results.iter().zip(&response.results) {
        assert_eq!((previewed.verdict, &previewed.remarks), (real.verdict, &real.remarks));
    }
    response
}

/// Returns the numbers of people and of live bookings.
fn counts(clinic: &Clinic) -> (u64, u64) {
    let view = clinic.world.nodes[0].replica.view();
    (view.people_count(), view.live_commitment_count())
}

fn id(result: &v1::AppointmentRowResult) -> CommitmentId {
    api::names::commitment("booking", &result.booking).expect("the row has a booking")
}

fn booking(clinic: &Clinic, result: &v1::AppointmentRowResult) -> Commitment {
    clinic.world.nodes[0].replica.view().commitment(id(result)).expect("it is retained").clone()
}

async fn move_to_last_slot(clinic: &Clinic, result: &v1::AppointmentRowResult) {
    let request = v1::TransferBookingRequest {
        name: result.booking.clone(),
        candidates: leg(&format!("{CLINIC}/slots/0-7")).candidates,
        author: Some(author_message(OPERATOR)),
        request_id: request_id(),
        ..Default::default()
    };
    clinic.world.booking().await.transfer_booking(request).await.expect("the slot is free");
}

async fn undo(clinic: &Clinic, import_number: u32) -> u32 {
    let request = v1::UndoAppointmentImportRequest {
        parent: CLINIC.to_owned(),
        import_number,
        author: CLERK,
        request_id: request_id(),
        policy_version: None,
    };
    let response = clinic.world.booking().await.undo_appointment_import(request).await;
    response.expect("undo the import").into_inner().cancelled
}

#[tokio::test]
async fn irregular_rows_are_booked_or_explained() {
    let clinic = start("IMB").await;
    let elsewhere = "facilities/OCIMB000020/services/room".to_owned();
    let rows = [
        row("08:10", "Ana Muestra"),
        row("08:00", "Eva Muestra"),
        row("08:00", "Luis Muestra"),
        row("16:20", "Inés Muestra"),
        row("08:00", "MUESTRA, EVA"),
        on("02-08", "08:00", "Raúl Muestra"),
        on("12-01", "08:00", "Olga Muestra"),
        row("20:00", "Hugo Muestra"),
        AppointmentRow { service: elsewhere, ..row("09:00", "Rosa Muestra") },
    ];
    let expected = [Booked, Booked, Booked, Booked, Skipped, Skipped, Rejected, Rejected, Rejected];

    let results = import(&clinic, &rows, &expected).await.results;

    let remarks: Vec<_> = results.iter().map(|it| it.remarks.len()).collect();
    assert_eq!(remarks, [2, 0, 0, 1, 1, 1, 1, 1, 1]);
    let extra = booking(&clinic, &results[0]);
    assert!(extra.is_overcapacity());
    assert_eq!(extra.visit_flags().promised.and_then(api::time::timestamp), rows[0].start_time);
    assert_eq!(counts(&clinic), (4, 4));
}

#[tokio::test]
async fn repeat_days_later_keeps_moves_and_cancellations() {
    let clinic = start("IMB").await;
    let mut rows = vec![
        row("08:10", "Ana Muestra"),
        with_curp(row("09:00", "Eva Muestra")),
        row("10:00", "Luis Muestra"),
        row("11:00", "Inés Muestra"),
    ];
    let first = import(&clinic, &rows, &[Booked; 4]).await.results;
    move_to_last_slot(&clinic, &first[0]).await;
    for result in &first[1..3] {
        clinic.apply(Operation::Cancel(Cancel { commitment: id(result) })).await;
    }
    clock::advance(2 * 86_400);
    clinic.apply(Operation::Tick).await;

    rows.push(row("10:00", "Olga Ejemplo"));
    rows.reverse();
    import(&clinic, &rows, &[Booked, Existing, Existing, Existing, Existing]).await;

    assert_eq!(counts(&clinic), (5, 3));
}

#[tokio::test]
async fn corrected_rows_make_no_second_booking() {
    let clinic = start("IMB").await;
    let typed = [
        row("08:00", "Ana Muestra"),
        row("09:00", "Ma. Hdez."),
        row("10:00", "Luis Muestra"),
        row("11:00", "Jaun Muestra"),
    ];
    import(&clinic, &typed, &[Booked; 4]).await;

    let corrected = [
        with_curp(row("08:00", "Ana Muestra")),
        row("09:00", "María Hernández"),
        row("13:00", "Luis Muestra"),
        row("11:00", "Juan Muestra"),
    ];
    let response = import(&clinic, &corrected, &[Existing, Existing, Conflict, Conflict]).await;

    assert_eq!(response.results[0].remarks.len(), 1, "the CURP is not stored");
    assert_eq!(counts(&clinic), (4, 4));
}

#[tokio::test]
async fn rows_without_curp_share_a_record_only_with_a_birth_date() {
    let clinic = start("IMB").await;
    let rows = [
        ("08:00", "1950-03-04", PHONE),
        ("09:00", "1950-03-04", ""),
        ("10:00", "1950-03-04", NEW_PHONE),
        ("11:00", "1980-03-04", PHONE),
        ("12:00", "", PHONE),
        ("13:00", "", PHONE),
    ]
    .map(|(time, born, phone)| with_details(row(time, "Luis Muestra"), born, phone));

    let results = import(&clinic, &rows, &[Booked; 6]).await.results;

    assert_eq!(booking(&clinic, &results[0]).person, booking(&clinic, &results[1]).person);
    assert_eq!(counts(&clinic), (5, 6));
    import(&clinic, &rows, &[Existing; 6]).await;
}

#[tokio::test]
async fn cancelled_or_respelled_row_names_its_booking() {
    let clinic = start("IMB").await;
    let typed = [row("08:00", "Luis Bega"), row("09:00", "Eva Muestra")];
    let first = import(&clinic, &typed, &[Booked; 2]).await.results;

    let corrected = [
        row("08:00", "Luis Vega"),
        AppointmentRow { cancelled: true, ..row("09:00", "Eva Muestra") },
        AppointmentRow { cancelled: true, ..row("10:00", "Ana Muestra") },
    ];
    let second = import(&clinic, &corrected, &[Existing, Conflict, Skipped]).await.results;

    assert!(second.iter().all(|it| it.remarks.len() == 1));
    assert_eq!(second[1].booking, first[1].booking);
}

#[tokio::test]
async fn cancelled_or_undone_row_is_recognised_under_another_doctor() {
    let clinic = start("IMB").await;
    let shift = |practitioner| v1::Shift {
        weekdays: vec![6],
        from_minute: 8 * 60,
        until_minute: 9 * 60,
        slot_minutes: 60,
        practitioner,
        ..Default::default()
    };
    let schedule = v1::PublishScheduleRequest {
        service: format!("{CLINIC}/services/room"),
        shifts: vec![shift(1), shift(2)],
        author: Some(author_message(OPERATOR)),
        request_id: request_id(),
        ..Default::default()
    };
    clinic.world.capacity().await.publish_schedule(schedule).await.expect("publish the hours");
    let with =
        |practitioner| AppointmentRow { practitioner, ..on("02-13", "08:00", "Eva Muestra") };
    let wrong = import(&clinic, &[with(1)], &[Booked]).await;

    let cancelled = AppointmentRow { cancelled: true, ..with(2) };
    let conflict = import(&clinic, &[cancelled], &[Conflict]).await;
    assert_eq!(conflict.results[0].booking, wrong.results[0].booking);

    undo(&clinic, wrong.import_number).await;
    import(&clinic, &[with(2)], &[Booked]).await;
    assert_eq!(counts(&clinic), (1, 1));
}

#[tokio::test]
async fn relatives_curp_is_rejected() {
    let clinic = start("IMB").await;
    let rows = [row("08:00", "María Muestra"), row("09:00", "Mario Muestra")].map(with_curp);
    let younger = with_details(rows[0].clone(), "2020-01-02", "");

    import(&clinic, &rows, &[Rejected, Rejected]).await;
    import(&clinic, &[younger], &[Rejected]).await;
    import(&clinic, &rows[..1], &[Booked]).await;
    import(&clinic, &rows, &[Existing, Rejected]).await;
}

#[tokio::test]
async fn other_institutions_patient_needs_a_consent_for_each_row() {
    let clinic = start("IMS").await;
    let rows = [
        with_curp(row("08:00", "Ana Muestra")),
        with_curp(row("10:00", "Ana Muestra")),
        row("09:00", "Eva Muestra"),
    ];
    import(&clinic, &rows, &[Rejected, Rejected, Booked]).await;
    assert_eq!(counts(&clinic), (1, 1), "a patient without a CURP is the clinic's own");

    let rows = rows.map(|row| AppointmentRow { consented: true, ..row });
    import(&clinic, &rows, &[Booked, Booked, Existing]).await;
    import(&clinic, &rows, &[Existing; 3]).await;
}

#[tokio::test]
async fn double_click_books_once_and_gets_one_answer() {
    let clinic = start("IMB").await;
    let request = request(&[row("08:10", "Ana Muestra"), row("09:00", "Ana Muestra")]);

    let responses = tokio::join!(send(&clinic, request.clone()), send(&clinic, request.clone()));

    assert_eq!(responses.0.results, responses.1.results);
    assert_eq!(counts(&clinic), (2, 2));
}

#[tokio::test]
async fn undo_keeps_moved_visits_and_lets_rows_be_imported_again() {
    let clinic = start("IMB").await;
    import(&clinic, &[row("11:00", "Luis Muestra")], &[Booked]).await;
    let rows = [row("08:00", "Ana Muestra"), row("09:00", "Eva Muestra")];
    let wrong = import(&clinic, &rows, &[Booked; 2]).await;
    move_to_last_slot(&clinic, &wrong.results[0]).await;

    assert_eq!(undo(&clinic, wrong.import_number).await, 1);
    assert_eq!(undo(&clinic, wrong.import_number).await, 0);

    import(&clinic, &rows, &[Existing, Booked]).await;
    assert_eq!(counts(&clinic), (3, 3));
}

#[tokio::test]
async fn merged_spelling_and_dropped_curp_are_recognised_again() {
    let clinic = start("IMB").await;
    let rosa = |row| AppointmentRow { curp: curp("MUER850307MNESJS0"), ..row };
    let luis = |time, name| with_details(row(time, name), "1950-03-04", PHONE);
    let mut rows = vec![
        luis("08:00", "Luis Javier Muestra"),
        luis("09:00", "Luis Jaiver Muestra"),
        rosa(row("10:00", "Rosa Muestra Ejemplo")),
        rosa(row("11:00", "Iker Prueba Muestra")),
    ];
    let first = import(&clinic, &rows, &[Booked; 4]).await.results;
    let [into, duplicate] = [0, 1].map(|at| person_bytes(booking(&clinic, &first[at]).person));
    let merge = v1::MergePatientsRequest {
        duplicate,
        into,
        author: CLERK,
        request_id: request_id(),
        ..Default::default()
    };
    let mut merge = tonic::Request::new(merge);
    merge.metadata_mut().insert("x-cupo-facility", "OCIMB000010".parse().expect("plain text"));
    let mut client = DuplicateServiceClient::new(clinic.world.channel(0).await);
    client.merge_patients(merge).await.expect("merge");

    import(&clinic, &rows, &[Existing; 4]).await;

    clinic.apply(Operation::Cancel(Cancel { commitment: id(&first[1]) })).await;
    rows.push(luis("12:00", "Luis Jaiver Muestra"));
    let second = import(&clinic, &rows, &[Existing, Existing, Existing, Existing, Booked]).await;

    assert_eq!(booking(&clinic, &second.results[4]).person, booking(&clinic, &first[0]).person);
}

#[tokio::test]
async fn undo_withdraws_the_statements_of_its_rows() {
    let clinic = start("IMS").await;
    let row = with_curp(row("08:00", "Ana Muestra"));
    let wrong =
        import(&clinic, &[AppointmentRow { consented: true, ..row.clone() }], &[Booked]).await;

    undo(&clinic, wrong.import_number).await;

    import(&clinic, &[row], &[Rejected]).await;
}

#[tokio::test]
async fn patients_get_messages_only_on_request() {
    let clinic = start("IMB").await;
    let rows = [with_details(row("08:00", "Ana Muestra"), "", PHONE)];
    let silent = import(&clinic, &rows, &[Booked]).await;
    clinic.wait_until_all_sent().await;
    undo(&clinic, silent.import_number).await;
    clinic.wait_until_all_sent().await;
    assert!(clinic.inbox().is_empty(), "{:?}", clinic.inbox());

    send(&clinic, ImportAppointmentsRequest { notify: true, ..request(&rows) }).await;
    clinic.take_sms(PHONE, "8:00").await;
}

#[tokio::test]
async fn oversized_sheet_is_rejected() {
    let clinic = start("IMB").await;
    let rows = vec![AppointmentRow::default(); api::limits::IMPORTED_APPOINTMENTS_MAX + 1];
    let response = clinic.world.booking().await.import_appointments(request(&rows)).await;
    assert_eq!(reason(&response.expect_err("too many rows")), "BATCH_TOO_LARGE");
}

#[tokio::test]
async fn long_visit_takes_its_slots_and_is_repeated_and_undone_as_one() {
    let clinic = start("IMB").await;
    let until = |row: AppointmentRow, time| AppointmentRow {
        last_slot_time: on("02-12", time, "").start_time,
        ..row
    };
    let rows = [
        until(row("08:00", "Ana Muestra"), "09:00"),
        until(row("10:30", "Eva Muestra"), "11:00"),
        until(row("12:00", "Luis Muestra"), "11:00"),
    ];

    let first = import(&clinic, &rows, &[Booked, Booked, Rejected]).await;

    let slots = [0, 1].map(|index| booking(&clinic, &first.results[index]).group.count);
    assert_eq!(slots, [2, 1]);
    assert_eq!([0, 1].map(|index| first.results[index].remarks.len()), [0, 2]);

    import(&clinic, &rows, &[Existing, Existing, Rejected]).await;
    assert_eq!(undo(&clinic, first.import_number).await, 2);
    assert_eq!(counts(&clinic).1, 0);
}
