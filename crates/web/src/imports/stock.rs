//! The sheet of a pharmacy's stock.

use super::form::{ImportForm, Sheet};
use super::preview::{Change, Preview, decode, encode};
use super::write_file;
use crate::components::layout;
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::with;
use api::convert::request::creation_time;
use api::v1;
use i18n::t;
use input::medicines::read_stock;
use input::table::TableError;
use input::templates;
use ledger::model::Moment;
use maud::html;
use std::collections::BTreeMap;
use uuid::Uuid;

/// Numbers of packs, by the medicine's key.
type Packs = BTreeMap<String, u32>;

pub(super) async fn template(context: &RequestContext<'_>) -> Result<Vec<u8>, PageError> {
    let (catalogue, stock) = fetch_stock(context).await?;
    let packs: Packs = stock.into_iter().map(|(clave, it)| (clave, it.packs)).collect();
    let language = context.language;
    let pharmacy = context.caller.facility.clone();
    write_file(move || templates::stock(language, &pharmacy, &catalogue, &packs)).await
}

/// Fetches the catalogue, and the pharmacy's stock by key.
async fn fetch_stock(
    context: &RequestContext<'_>,
) -> Result<(Vec<v1::Medicine>, BTreeMap<String, v1::Stock>), PageError> {
    let consistency = linearizable();
    let pharmacy = &context.caller.facility;
    let catalogue = rpc_list!(
        context,
        Medicines.list_medicines(ListMedicinesRequest { consistency }).medicines
    );
    let stock: Vec<v1::Stock> = rpc_list!(
        context,
        Medicines.list_stock(ListStockRequest { facility: pharmacy.clone(), consistency }).stock
    );
    let keyed = stock.into_iter().map(|it| Some((it.medicine.as_ref()?.clave.clone(), it)));
    Ok((catalogue, keyed.collect::<Option<_>>().required("medicine")?))
}

pub(super) async fn preview(context: &RequestContext<'_>) -> PageResult {
    let pharmacy = context.own_facility().await?;
    let now = context.now;
    let read = move |file: &[u8], warnings: &mut _| read_stock(file, &pharmacy, now, warnings);
    let (counts, warnings) = context.parse_upload(read, TableError::texts).await?;
    let (catalogue, stock) = fetch_stock(context).await?;
    let form: ImportForm = context.form()?;
    let complete = form.complete.is_set();

    let mut preview = Preview { warnings, ..Preview::default() };
    let mut unmatched: Packs = counts.iter().map(|it| (it.clave.clone(), it.packs)).collect();
    for medicine in catalogue {
        let current = stock.get(&medicine.clave);
        let before = current.map_or(0, |it| it.packs);
        let after = match unmatched.remove(&medicine.clave) {
            Some(after) => after,
            None if complete && before > 0 => 0,
            None => continue,
        };
        if before == after {
            preview.unchanged += 1;
            continue;
        }
        let reserved = current.map_or(0, |it| it.reserved_packs);
        if after < reserved {
            let name = medicine.description.as_str();
            preview.notices.push(t!(context, "web-import-below-reserved", name, reserved));
        }
        preview.changes.push(Change {
            name: medicine.description,
            detail: medicine.clave,
            before: html! { (t!(context, "web-import-packs", packs = before)) },
            after: html! { (t!(context, "web-import-packs", packs = after)) },
        });
    }
    if let Some(claves) = unmatched.keys().next() {
        let unknown = t!("care-stock-unknown", count = unmatched.len(), claves);
        if unmatched.len() == counts.len() {
            return Err(PageError::InvalidInput(unknown.into_language(context.language)));
        }
        preview.warnings.add(unknown);
    }
    // Fix the time of the count now, so that handovers during the preview are subtracted from it.
    let shown = creation_time(context.required_field::<Uuid>("request")?.as_u128());
    let ago = u64::from(form.minutes) * 60_000_000;
    let count_time = api::time::timestamp(Moment::from_micros(shown.micros().saturating_sub(ago)));
    let report = v1::ReportStockRequest { counts, complete, count_time, ..Default::default() };
    // A report without changes still keeps the stock on offer.
    preview.render(context, Some(Sheet::Stock.fields().with("report", encode(&[report]))))
}

pub(super) async fn apply(context: &RequestContext<'_>) -> PageResult {
    let report = decode(context, "report")?.pop().ok_or(PageError::NotFound)?;
    let v1::ReportStockRequest { counts, complete, count_time, .. } = report;
    let facility = context.caller.facility.clone();
    rpc_write!(
        context,
        Medicines.report_stock(ReportStockRequest { facility, counts, complete, count_time })
    )?;
    layout::redirect(&with("reported", 1).to_url("stock"))
}
