//! The sheet of a pharmacy's stock.

use super::form::{ImportForm, Sheet};
use super::preview::{Change, Preview, decode, encode};
use super::write_file;
use crate::care::count_time;
use crate::components::layout;
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::with;
use api::v1;
use i18n::t;
use input::medicines::read_stock;
use input::table::TableError;
use input::templates;
use maud::html;
use std::collections::BTreeMap;

pub(super) async fn template(context: &RequestContext<'_>) -> Result<Vec<u8>, PageError> {
    let consistency = linearizable();
    let pharmacy = context.caller.facility.clone();
    let catalogue = rpc_list!(
        context,
        Medicines.list_medicines(ListMedicinesRequest { consistency }).medicines
    );
    let stock = rpc_list!(
        context,
        Medicines.list_stock(ListStockRequest { facility: pharmacy.clone(), consistency }).stock
    );

    let mut packs = BTreeMap::new();
    for entry in stock {
        packs.insert(entry.medicine.required("medicine")?.clave, entry.packs);
    }
    let language = context.language;
    write_file(move || templates::stock(language, &pharmacy, &catalogue, &packs)).await
}

pub(super) async fn preview(context: &RequestContext<'_>) -> PageResult {
    let pharmacy = context.own_facility().await?;
    let now = context.now;
    let read = move |file: &[u8], warnings: &mut _| read_stock(file, &pharmacy, now, warnings);
    let (counts, warnings) = context.parse_upload(read, TableError::texts).await?;
    let form: ImportForm = context.form()?;
    let report = v1::ReportStockRequest {
        facility: context.caller.facility.clone(),
        counts,
        complete: form.complete.is_set(),
        // Fix the time of the count now, so that handovers during the preview are subtracted.
        count_time: count_time(context, form.minutes)?,
        ..Default::default()
    };
    let effect = rpc!(
        context,
        Medicines.preview_stock(PreviewStockRequest { report: Some(report.clone()) })
    )?;

    let unchanged = effect.unchanged_count as usize;
    let mut preview = Preview { warnings, unchanged, ..Preview::default() };
    if let Some(claves) = effect.unknown_claves.first() {
        preview.warnings.add(t!("care-stock-unknown", count = effect.unknown_claves.len(), claves));
    }
    for change in effect.changes {
        let stock = change.stock.required("stock")?;
        let medicine = stock.medicine.required("medicine")?;
        let reserved = stock.reserved_packs;
        if change.packs < reserved {
            let name = medicine.description.as_str();
            preview.notices.push(t!(context, "web-import-below-reserved", name, reserved));
        }
        preview.changes.push(Change {
            name: medicine.description,
            detail: medicine.clave,
            before: html! { (t!(context, "web-import-packs", packs = stock.packs)) },
            after: html! { (t!(context, "web-import-packs", packs = change.packs)) },
        });
    }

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
