//! A pharmacy's stock, and its reports by file or for one medicine.

use super::frame::Frame;
use super::medicines::MedicineForm;
use crate::components::layout;
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::{Fields, Flag, with};
use crate::ui::{self, Button, Card, Field, Notice, Table};
use api::convert::request::creation_time;
use api::v1;
use i18n::{Texts, t};
use input::medicines::read_stock;
use input::table::Warnings;
use ledger::model::Moment;
use maud::{Html, html};
use serde::Deserialize;
use uuid::Uuid;

#[derive(Default, Deserialize)]
#[serde(default)]
struct StockForm {
    #[serde(rename = "do")]
    has_file: Flag,
    minutes: u32,
    complete: Flag,
    from: String,
    reported: Flag,
}

/// Shows the stock. A POST first reports the uploaded table, or the count of one medicine.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let form: StockForm = context.form()?;
    let mut count: MedicineForm = context.form()?;
    let mut warnings = Vec::new();
    let mut file_error = None;
    if context.is_post() {
        match report(context, &form, &mut count).await {
            Ok(texts) if texts.is_empty() => return layout::redirect("stock?reported=1"),
            Ok(texts) => warnings = texts,
            Err(error) if error.is_retryable() => return Err(error),
            Err(error) if form.has_file.is_set() => file_error = Some(error.message(context)),
            Err(error) => count.error = Some(error),
        }
    }

    let page_token = form.from.clone();
    let consistency = linearizable();
    let facility = context.caller.facility.clone();
    let stock = rpc!(
        context,
        Medicines.list_stock(ListStockRequest { facility, page_token, consistency })
    )?;
    let frame = Frame::load(context, "medicines").await?;

    let by_hand = html! {
        (count.medicine_field(context))
        (count.packs_field(context, t!(context, "web-care-packs-on-shelf")).min(0)
            .button(Button::submit(t!(context, "web-care-save-count"))))
    };
    let side = html! {
        @if form.reported.is_set() || !warnings.is_empty() {
            (Notice::success(t!(context, "web-care-reported")))
        }
        @for text in warnings { (Notice::warning(text.into_language(context.language))) }
        @if stock.stale { (Notice::warning(t!(context, "care-stock-stale"))) }
        (ui::disclosure("count", t!(context, "web-care-report-one"), count.error.is_some(),
            ui::form("stock", Fields::default(), by_hand)))
        (Card::new(t!(context, "web-care-report-file")).body(file_form(context, &form, file_error)))
    };
    frame.render(t!("web-care-stock"), shelf(context, &stock)?, side)
}

fn shelf(context: &RequestContext<'_>, stock: &v1::ListStockResponse) -> Result<Card, PageError> {
    let title = t!(context, "web-care-on-shelf");
    let headings =
        [t!("care-column-medicine"), t!("care-column-packs"), t!("care-column-reserved")];
    let rows = html! { @for it in &stock.stock { tr {
        @let medicine = it.medicine.as_ref().required("medicine")?;
        th scope="row" { (medicine.description) small { (medicine.clave) } }
        td.b { (it.packs) } td { (it.reserved_packs) }
    } } };
    let age = html! { @if let Some(time) = stock.report_time {
        small { (t!(context, "care-column-reported")) " " (context.render_age(time)) }
    } };

    let table = Table::new(title, &headings.map(|it| context.translate(it)), rows);
    let more =
        ui::next_page(t!(context, "web-care-more"), Fields::default(), &stock.next_page_token);
    Ok(Card::new(title).aside(age).part(table).foot(more))
}

fn file_form(context: &RequestContext<'_>, form: &StockForm, error: Option<String>) -> Html {
    let fields = html! {
        (Button::link(t!(context, "web-care-stock-template"), "import?sheet=stock").quiet())
        (Field::file("file", t!(context, "web-care-file"), "")
            .hint(t!(context, "care-help-stock-file")).required().error(error))
        (Field::input("number", "minutes", t!(context, "web-care-minutes-ago")).min(0)
            .value(form.minutes).required())
        (ui::checkbox("complete", t!(context, "care-help-complete"), form.complete.is_set()))
        (ui::action_bar(Button::submit(t!(context, "web-care-report")).main()))
    };
    ui::upload_form("stock", with("do", "file"), fields)
}

/// Returns the time of a count that was made this many minutes before its form was shown. A
/// resubmitted form therefore makes the same request.
pub fn count_time(
    context: &RequestContext<'_>,
    minutes: u32,
) -> Result<Option<prost_types::Timestamp>, PageError> {
    let shown = creation_time(context.required_field::<Uuid>("request")?.as_u128());
    let ago = u64::from(minutes) * 60_000_000;
    Ok(api::time::timestamp(Moment::from_micros(shown.micros().saturating_sub(ago))))
}

/// Reports the submitted counts, and returns the warnings about them.
async fn report(
    context: &RequestContext<'_>,
    form: &StockForm,
    count: &mut MedicineForm,
) -> Result<Vec<Texts<String>>, PageError> {
    let mut warnings = Warnings::default();
    let (counts, mut warnings) = if form.has_file.is_set() {
        let file = context.file.clone();
        let pharmacy = context.own_facility().await?;
        let now = context.now;
        let read =
            move || read_stock(&file, &pharmacy, now, &mut warnings).map(|it| (it, warnings));
        let read = tokio::task::spawn_blocking(read).await.map_err(|_| PageError::NotFound)?;
        read.map_err(|it| PageError::InvalidInput(it.texts().into_language(context.language)))?
    } else {
        (vec![count.resolve(context).await?], warnings)
    };

    let count_time = count_time(context, form.minutes)?;
    let complete = form.complete.is_set();
    let facility = context.caller.facility.clone();
    let reported = rpc_write!(
        context,
        Medicines.report_stock(ReportStockRequest { facility, counts, complete, count_time })
    )?;

    if let Some(claves) = reported.unknown_claves.first() {
        warnings.add(t!("care-stock-unknown", count = reported.unknown_claves.len(), claves));
    }
    Ok(warnings.texts())
}
