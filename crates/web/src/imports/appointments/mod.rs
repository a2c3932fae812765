//! A clinic's appointment book. The form of its review carries the file and the answers, so no node
//! stores them.

mod page;
mod questions;
mod rows;

use super::form::Sheet;
use super::write_file;
use crate::components::layout;
use crate::limits::APPOINTMENT_FILE_BYTES_MAX;
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::Flag;
use api::in_process::Bookings;
use api::limits::IMPORT_TIMEOUT;
use api::v1;
use base64::prelude::{BASE64_URL_SAFE_NO_PAD as BASE64, Engine};
use i18n::t;
use input::appointments::{AppointmentSheet, Clinic};
use input::table::{TableError, Warnings};
use output::tables::imports;
use page::{ReviewPage, Step};
use prost::Message;
use rows::Group;
use serde::Deserialize;

#[derive(Deserialize)]
struct ReviewForm {
    /// The file, after the upload.
    content: Option<String>,
    file_name: Option<String>,
    /// The digest of the appointments that the page showed.
    reviewed: Option<String>,
    /// The request ID with which they were imported.
    import: Option<String>,
    /// The group of rows to list, and the index of the first.
    show: Option<Group>,
    #[serde(default)]
    from: usize,
    notify: Flag,
    confirm: Flag,
    download: Flag,
}

async fn fetch_clinic(context: &RequestContext<'_>) -> Result<Clinic, PageError> {
    let consistency = linearizable();
    let facility = context.facility_at(&context.caller.facility, consistency).await?;

    let names = vec![facility.name.clone()];
    let staff = rpc!(context, Staff.get_display_names(GetDisplayNamesRequest { names }))?;
    let parent = facility.name.clone();
    let hours =
        rpc!(context, Capacities.get_schedules(GetSchedulesRequest { parent, consistency }))?;

    Clinic::new(&facility, staff.display_names, hours.schedules).required("time_zone")
}

pub(super) async fn template(context: &RequestContext<'_>) -> Result<Vec<u8>, PageError> {
    let clinic = fetch_clinic(context).await?;
    let language = context.language;
    write_file(move || clinic.template(language)).await
}

/// Reviews or imports a file, or downloads its verdicts.
pub(super) async fn submit(context: &RequestContext<'_>) -> PageResult {
    let form: ReviewForm = context.form()?;
    let file = match &form.content {
        Some(content) => BASE64.decode(content).map_err(|_| PageError::NotFound)?,
        None => context.file.to_vec(),
    };
    if file.len() > APPOINTMENT_FILE_BYTES_MAX {
        let message = t!(context, "web-care-file-too-large", max = APPOINTMENT_FILE_BYTES_MAX);
        return Err(PageError::InvalidInput(message));
    }

    let content = BASE64.encode(&file);
    let clinic = fetch_clinic(context).await?;
    let (sheet, warnings) = read(context, file, clinic.clone()).await?;
    let rows = sheet.appointments();

    // A changed answer changes the rows. Then they need a new review, and a new request ID.
    let digest = digest(&rows);
    let is_reviewed = form.reviewed.as_ref() == Some(&digest);
    let step = match (form.confirm.is_set(), is_reviewed) {
        (true, true) => Step::Imported,
        (true, false) => Step::Outdated,
        (false, _) => Step::Review,
    };
    let import = match form.import.clone().filter(|_| is_reviewed) {
        None if step == Step::Imported => Some(context.request_id(0)?),
        earlier => earlier,
    };

    let results = send(context, rows, import.as_ref(), step, &form).await?;
    let review = sheet.review(results, &clinic, context.language).required("results")?;
    if form.download.is_set() {
        let zone = clinic.time_zone();
        let rows = review.rows.iter().map(|row| imports::imported_row(&row.report, zone));
        let name = t!(context, "web-import-verdicts-file");
        return layout::download_csv(context, name, &imports::IMPORTED_ROW.with_rows(rows));
    }

    let fields = Sheet::Appointments
        .fields()
        .with("content", content)
        .with_some("file_name", form.file_name.as_ref())
        .with("reviewed", digest)
        .with_some("import", import);
    ReviewPage { context, review: &review, warnings, form: &form, step }.render(fields)
}

async fn read(
    context: &RequestContext<'_>,
    file: Vec<u8>,
    clinic: Clinic,
) -> Result<(AppointmentSheet, Warnings), PageError> {
    let answers = questions::answers(context);
    let now = context.now;
    let read = move |_: &[u8], warnings: &mut Warnings| {
        AppointmentSheet::read(&file, &clinic, &answers, now, warnings)
    };
    context.parse_upload(read, TableError::texts).await
}

fn digest(rows: &[v1::AppointmentRow]) -> String {
    let encoded = Vec::from_iter(rows.iter().flat_map(Message::encode_length_delimited_to_vec));
    format!("{:x}", ledger::record_hash(0, &encoded))
}

/// Imports or previews the rows. `import` is the request ID of their import, once there is one.
async fn send(
    context: &RequestContext<'_>,
    rows: Vec<v1::AppointmentRow>,
    import: Option<&String>,
    step: Step,
    form: &ReviewForm,
) -> Result<Vec<v1::AppointmentRowResult>, PageError> {
    let request_id = match import {
        Some(id) => id.clone(),
        None => context.request_id(0)?,
    };
    let (services, mut request) = context.prepare_call(v1::ImportAppointmentsRequest {
        parent: context.caller.facility.clone(),
        rows,
        preview: step != Step::Imported,
        notify: form.notify.is_set(),
        request_id,
        ..Default::default()
    });
    request.set_timeout(IMPORT_TIMEOUT);

    let mut client = Bookings::new(services);
    let response = Box::pin(client.import_appointments(request)).await.map_err(PageError::Rpc)?;
    Ok(response.into_inner().results)
}
