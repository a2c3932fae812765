//! The sheet of wards and services. An operator's numbers of beds are confirmed, and staff's only
//! if they are plausible.

use super::form::Sheet;
use super::preview::{Change, Preview, check_count, decode, encode, interrupted};
use super::{scope, write_file};
use crate::components::layout;
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::portal::Portal;
use crate::ward::is_ward;
use api::names::{Name, NameField};
use api::v1;
use i18n::t;
use input::import::{ConfirmedBeds, Verdict, compare, service_rows};
use input::table::{LineErrors, TableError};
use input::templates;
use maud::{Html, html};

pub(super) async fn template(context: &RequestContext<'_>) -> Result<Vec<u8>, PageError> {
    let mut all = Vec::new();
    for facility in scope::fetch_all(context).await? {
        let wards = fetch_wards(context, &facility).await?;
        all.push((facility, wards));
    }
    let language = context.language;
    write_file(move || templates::services(language, &all)).await
}

async fn fetch_wards(
    context: &RequestContext<'_>,
    facility: &v1::Facility,
) -> Result<Vec<v1::Capacity>, PageError> {
    if !facility.services.iter().any(is_ward) {
        return Ok(Vec::new());
    }
    Ok(rpc_list!(
        context,
        Capacities
            .list_capacities(ListCapacitiesRequest {
                parent: facility.name.clone(),
                consistency: linearizable(),
            })
            .capacities
    ))
}

pub(super) async fn preview(context: &RequestContext<'_>) -> PageResult {
    let own = scope::only_facility(context);
    let read = move |file: &[u8], warnings: &mut _| service_rows::read(file, own, warnings);
    let (sheet, warnings) = context.parse_upload(read, TableError::texts).await?;
    scope::check_count(context, sheet.len())?;
    let is_operator = context.portal == Some(Portal::Operations);
    let mut preview = Preview { warnings, ..Preview::default() };
    let mut errors = LineErrors::default();
    let mut additions = Vec::new();
    let mut confirmations = Vec::new();
    let mut unconfirmed = 0_usize;
    for (clues, rows) in sheet {
        let name = Name::Facility(clues.as_str()).to_string();
        let facility = scope::fetch(context, &name).await?;
        let confirmed = ConfirmedBeds::of(&fetch_wards(context, &facility).await?);
        let (lines, records): (Vec<_>, Vec<_>) = rows.into_iter().unzip();
        let verdicts = compare(&records, &facility, &confirmed);

        for ((line, record), verdict) in lines.into_iter().zip(records).zip(verdicts) {
            let code = &record.code;
            let service = Name::Service { clues: clues.as_str(), code }.to_string();
            let before = match verdict {
                Verdict::Unchanged => {
                    preview.unchanged += 1;
                    continue;
                }
                Verdict::Closed => {
                    preview.warnings.add_at(line, t!("web-import-service-closed", code));
                    continue;
                }
                Verdict::Conflict(reason) => {
                    errors.add(line, reason);
                    continue;
                }
                Verdict::New { similar } => {
                    if let Some(existing) = similar {
                        let notice = t!(context, "setup-sheet-service-similar", code, existing);
                        preview.notices.push(format!("{clues}: {notice}"));
                    }
                    additions.push(v1::AddFacilityServiceRequest {
                        parent: name.clone(),
                        service: Some(record.clone()),
                        ..Default::default()
                    });
                    html! { (t!(context, "web-import-absent")) }
                }
                Verdict::Beds { confirmed } => {
                    confirmations.push(v1::ConfirmCapacityRequest {
                        name: service,
                        beds: record.beds.required("beds")?,
                        ..Default::default()
                    });
                    html! { @match confirmed {
                        Some(beds) => (t!(context, "web-import-beds", beds)),
                        None => (t!(context, "web-import-unconfirmed")),
                    } }
                }
            };
            unconfirmed += usize::from(!is_operator && record.beds.is_some());
            preview.changes.push(describe(context, &facility, &record, before));
        }
    }

    let checked = errors.into_result(()).map_err(|it| it.texts().into_language(context.language));
    checked.map_err(PageError::InvalidInput)?;
    check_count(context, preview.changes.len())?;
    if unconfirmed > 0 {
        preview.notices.push(t!(context, "web-import-may-need-operator", count = unconfirmed));
    }
    let fields = Sheet::Services
        .fields()
        .with("additions", encode(&additions))
        .with("confirmations", encode(&confirmations));
    preview.render(context, (!preview.changes.is_empty()).then_some(fields))
}

fn describe(
    context: &RequestContext<'_>,
    facility: &v1::Facility,
    record: &v1::ServiceRecord,
    before: Html,
) -> Change {
    let after = html! {
        (context.kind_label(record.kind))
        @if let Some(beds) = record.beds { ", " (t!(context, "web-import-beds", beds)) }
    };
    Change { name: record.code.clone(), detail: facility.display_name.clone(), before, after }
}

pub(super) async fn apply(context: &RequestContext<'_>) -> PageResult {
    let additions: Vec<v1::AddFacilityServiceRequest> = decode(context, "additions")?;
    let confirmations: Vec<v1::ConfirmCapacityRequest> = decode(context, "confirmations")?;
    let mut count = 0;
    for v1::AddFacilityServiceRequest { parent, service, .. } in additions {
        let code = &service.as_ref().ok_or(PageError::NotFound)?.code;
        let name = Name::Service { clues: parent.clues(), code }.to_string();
        let result = rpc!(
            context,
            Catalogue.add_facility_service(AddFacilityServiceRequest {
                parent,
                service,
                request_id: context.request_id(count)?
            })
        );
        result.map_err(|failure| interrupted(context, count, &name, failure))?;
        count += 1;
    }
    for v1::ConfirmCapacityRequest { name: ward, beds, .. } in confirmations {
        let name = ward.clone();
        let request_id = context.request_id(count)?;
        let result = if context.portal == Some(Portal::Operations) {
            rpc!(
                context,
                Catalogue.confirm_capacity(ConfirmCapacityRequest { name, beds, request_id })
            )
        } else {
            rpc!(context, Catalogue.set_beds(SetBedsRequest { name, beds, request_id }))
        };
        result.map_err(|failure| interrupted(context, count, &ward, failure))?;
        count += 1;
    }
    layout::redirect(&Sheet::Services.fields().with("applied", count).to_url("import"))
}
