//! The sheet of a clinic's existing appointments. The form of its verdicts carries the file, so no
//! node stores it.

use super::form::Sheet;
use super::write_file;
use crate::components::layout;
use crate::components::page::Page;
use crate::limits::{APPOINTMENT_FILE_BYTES_MAX, ROWS_MAX};
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::{Fields, Flag};
use crate::translation::capitalize;
use crate::ui::{self, Button, Card, Icon, Item, Notice, Tag};
use api::Order as _;
use api::in_process::Bookings;
use api::limits::IMPORT_TIMEOUT;
use api::names::NameField;
use api::v1::{self, RowVerdict};
use base64::prelude::{BASE64_URL_SAFE_NO_PAD as BASE64, Engine};
use i18n::t;
use input::appointments::{AppointmentSheet, Clinic};
use input::table::{TableError, Warnings};
use maud::{Markup, html};
use output::tables::imports::{self, RowReport, count};
use serde::Deserialize;
use std::cmp::Reverse;

#[derive(Deserialize)]
struct VerdictsForm {
    /// The file and the import's request ID, after the upload.
    content: Option<String>,
    import: Option<String>,
    notify: Flag,
    confirm: Flag,
    download: Flag,
}

/// What an import did, or would do.
struct Verdicts {
    report: Vec<RowReport>,
    warnings: Warnings,
    zone: &'static str,
    is_preview: bool,
}

async fn fetch_clinic(context: &RequestContext<'_>) -> Result<Clinic, PageError> {
    let consistency = linearizable();
    let facility = context.facility_at(&context.caller.facility, consistency).await?;
    let names = vec![facility.name.clone()];
    let staff = rpc!(context, Staff.get_display_names(GetDisplayNamesRequest { names }))?;
    Clinic::new(&facility, staff.display_names).required("time_zone")
}

pub(super) async fn template(context: &RequestContext<'_>) -> Result<Vec<u8>, PageError> {
    let clinic = fetch_clinic(context).await?;
    let language = context.language;
    write_file(move || clinic.template(language)).await
}

/// Previews or applies a sheet, or downloads its verdicts.
pub(super) async fn submit(context: &RequestContext<'_>) -> PageResult {
    let form: VerdictsForm = context.form()?;
    let file = match &form.content {
        Some(content) => BASE64.decode(content).map_err(|_| PageError::NotFound)?,
        None => context.file.to_vec(),
    };
    if file.len() > APPOINTMENT_FILE_BYTES_MAX {
        let message = t!(context, "web-care-file-too-large", max = APPOINTMENT_FILE_BYTES_MAX);
        return Err(PageError::InvalidInput(message));
    }

    let own_id = context.request_id(0)?;
    let request_id = form.import.clone().unwrap_or(own_id);
    let fields = Sheet::Appointments.fields().with("content", BASE64.encode(&file));
    // Going back in the browser can upload another file under the preview's request ID.
    let fields = fields.with_some("import", form.confirm.is_set().then_some(&request_id));
    let verdicts = run(context, file, request_id, &form).await?;

    if form.download.is_set() {
        let rows = verdicts.report.iter().map(|row| imports::imported_row(row, verdicts.zone));
        let name = t!(context, "web-import-verdicts-file");
        return layout::download_csv(context, name, &imports::IMPORTED_ROW.with_rows(rows));
    }
    verdicts.render(context, fields)
}

async fn run(
    context: &RequestContext<'_>,
    file: Vec<u8>,
    request_id: String,
    form: &VerdictsForm,
) -> Result<Verdicts, PageError> {
    let clinic = fetch_clinic(context).await?;
    let zone = clinic.time_zone();
    let now = context.now;
    let read = move |_: &[u8], warnings: &mut Warnings| {
        AppointmentSheet::read(&file, &clinic, now, warnings)
    };
    let (sheet, warnings) = context.parse_upload(read, TableError::texts).await?;

    let is_preview = !form.confirm.is_set();
    let (services, mut request) = context.prepare_call(v1::ImportAppointmentsRequest {
        parent: context.caller.facility.clone(),
        rows: sheet.appointments(),
        preview: is_preview,
        notify: form.notify.is_set(),
        request_id,
        ..Default::default()
    });
    request.set_timeout(IMPORT_TIMEOUT);
    let mut client = Bookings::new(services);
    let response = Box::pin(client.import_appointments(request)).await.map_err(PageError::Rpc)?;

    let report = sheet.into_report(response.into_inner().results, context.language);
    Ok(Verdicts { report: report.required("results")?, warnings, zone, is_preview })
}

impl Verdicts {
    fn render(&self, context: &RequestContext<'_>, fields: Fields) -> PageResult {
        let booked = count(&self.report, RowVerdict::Booked);
        let unresolved = self.report.iter().filter(|row| row.is_unresolved()).count();
        let can_confirm = self.is_preview && booked > 0;
        let back = Sheet::Appointments.fields().to_url("import");

        let content = html! {
            @if !self.is_preview {
                (Notice::success(t!(context, "web-import-booked", count = booked)))
            }
            @if unresolved > 0 {
                (Notice::warning(t!(context, "web-import-unresolved", count = unresolved)))
            }
            @for warning in self.warnings.texts() {
                (Notice::warning(capitalize(&warning.into_language(context.language))))
            }
            @if can_confirm { (ui::checkbox("notify", t!(context, "web-import-notify"), false)) }
            (self.rows_card(context))
            (ui::action_bar(html! {
                @if can_confirm {
                    (Button::submit(t!(context, "web-import-apply")).main().value("confirm", 1))
                    (Button::link(t!(context, "web-ward-change-nothing"), back))
                } @else {
                    (Button::link(t!(context, "web-import-finish"), back).main())
                }
            }))
        };

        let totals = t!(
            context,
            "web-import-row-totals",
            rows = self.report.len(),
            booked,
            existing = count(&self.report, RowVerdict::Existing),
            skipped = count(&self.report, RowVerdict::Skipped),
            unresolved,
        );
        let title = if self.is_preview {
            t!(context, "web-import-preview-title")
        } else {
            t!(context, "web-import-result-title")
        };
        let page = Page::new(title).wide().subtitle(totals);
        page.render(context, ui::upload_form("import", fields, content))
    }

    /// Lists the rows, starting with those that need attention.
    fn rows_card(&self, context: &RequestContext<'_>) -> Markup {
        let mut rows: Vec<_> = self.report.iter().collect();
        rows.order_by_key(|row| {
            let is_new = row.result.verdict() == RowVerdict::Booked;
            let has_remarks = !row.result.remarks.is_empty();
            Reverse((row.is_unresolved(), is_new && has_remarks, has_remarks, is_new))
        });

        let download = Button::submit(t!(context, "web-import-verdicts-download"));
        html! {
            (Card::new(t!(context, "web-import-rows"))
                .aside(download.icon(Icon::Save).value("download", 1))
                .list(rows.iter().take(ROWS_MAX).map(|row| self.item(context, row))))
            @if rows.len() > ROWS_MAX {
                p.soft { (t!(context, "web-import-first-rows", max = ROWS_MAX)) }
            }
        }
    }

    fn item(&self, context: &RequestContext<'_>, row: &RowReport) -> Item {
        let label = context.cell_title(imports::verdict(row.result.verdict));
        let tag = match row.result.verdict() {
            RowVerdict::Booked => Tag::good(label),
            _ if row.is_unresolved() => Tag::warning(label),
            _ => Tag::plain(label),
        };

        let line = t!(context, "web-import-row", line = row.line);
        let start = row.appointment.as_ref().and_then(|it| it.start_time);
        let start = ui::optional(start.map(|time| context.date_time(time, self.zone)));
        let folio = Some(row.result.booking.id()).filter(|it| !it.is_empty());
        let folio = ui::optional(folio.map(|folio| t!(context, "web-import-folio", folio)));
        let item = if row.name.is_empty() {
            Item::new(line)
        } else {
            Item::new(&row.name).meta(&[&line, &start, &folio])
        };
        row.result.remarks.iter().fold(item.status(tag), |item, it| item.line(capitalize(it)))
    }
}
