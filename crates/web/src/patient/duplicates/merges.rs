//! The merges that can still be undone, and the form that undoes one.

use super::next_page_link;
use super::{field_value, person_field, tabs};
use crate::components::page::Page;
use crate::components::{layout, patients};
use crate::request::context::RequestContext;
use crate::request::error::Required;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::with;
use crate::ui::{self, Button, Card, Choices, Icon, Item, Notice};
use api::names::{Name, NameField};
use api::v1::{self, ErrorReason};
use i18n::t;
use maud::{Html, html};

pub const PAGE: &str = "merges";
pub const UNDO_PAGE: &str = "unmerge";

/// The answers for a later record.
const DUPLICATE: &str = "duplicate";
const SURVIVOR: &str = "survivor";

pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let page_token = context.fields.text("page").to_owned();
    let list = rpc!(context, Duplicates.list_merges(ListMergesRequest { page_token }))?;
    let zone = context.facility(&context.caller.facility).await?.time_zone;

    let mut rows = Vec::new();
    for merge in &list.merges {
        let time = context.date_time(merge.merge_time.required("merge_time")?, &zone);
        let day = context.format_date(merge.expire_time.required("expire_time")?, &zone);
        let other = describe(context, merge.duplicate_details.as_ref());
        let undo = Button::submit(t!(context, "web-duplicates-undo")).icon(Icon::Undo);
        let row = Item::new(describe(context, merge.survivor_details.as_ref()))
            .line(t!(context, "web-duplicates-merged-with", other))
            .meta(&[&time, &t!(context, "web-duplicates-undo-until", day)]);
        rows.push(
            row.status(undo.post(UNDO_PAGE, with("duplicate", field_value(&merge.duplicate)?))),
        );
    }

    let body = html! {
        @if context.fields.has("undone") {
            (Notice::success(t!(context, "web-duplicates-undone"))
                .advice(t!(context, "web-duplicates-undone-advice")))
        }
        @if rows.is_empty() {
            (ui::empty_state(Icon::People, t!(context, "web-duplicates-no-merges"), ""))
        }
        @else { (Card::default().list(rows)) }
        (next_page_link(context, PAGE, &list.next_page_token))
    };
    let page = Page::new(t!(context, "web-duplicates-merges")).actions(tabs(context, PAGE).await);
    page.render(context, body)
}

/// Names one of the two records by what tells it from the other.
fn describe(context: &RequestContext<'_>, details: Option<&v1::PersonDetails>) -> String {
    let Some(details) = details.filter(|it| !it.full_name.is_empty()) else {
        return t!(context, "web-duplicates-curp-record").to_owned();
    };

    let mut parts = vec![details.full_name.clone()];
    parts.extend(patients::birth_date(context, details));
    parts.extend(patients::chart(context, details));
    parts.join(", ")
}

/// Undoes a merge once the user has confirmed it and assigned each later record.
pub async fn undo(context: &RequestContext<'_>) -> PageResult {
    let duplicate = person_field(context, "duplicate")?;
    let merge =
        rpc!(context, Duplicates.get_merge(GetMergeRequest { duplicate: duplicate.clone() }))?;
    if !context.fields.has("confirm") {
        return form(context, &merge).await;
    }

    let assigned_to = |answer: &str| {
        let names = merge.later_records.iter().map(|record| &record.name);
        names.filter(|name| context.fields.text(&field_name(name)) == answer).cloned().collect()
    };
    let duplicate_records = assigned_to(DUPLICATE);
    let survivor_records = assigned_to(SURVIVOR);
    match rpc_write!(
        context,
        Duplicates.undo_merge(UndoMergeRequest { duplicate, duplicate_records, survivor_records })
    ) {
        Ok(_) => layout::redirect(&with("undone", 1).to_url(PAGE)),
        Err(error) if error.reason() == Some(ErrorReason::RecordsUnassigned) => {
            form(context, &merge).await
        }
        Err(error) => Err(error),
    }
}

fn field_name(record: &str) -> String {
    format!("owner-{}", record.replace('/', "-"))
}

async fn form(context: &RequestContext<'_>, merge: &v1::PatientMerge) -> PageResult {
    let label =
        |record, details| format!("{}: {}", context.translate(record), describe(context, details));
    let owners = [
        (SURVIVOR, label(t!("web-duplicates-record-a"), merge.survivor_details.as_ref())),
        (DUPLICATE, label(t!("web-duplicates-record-b"), merge.duplicate_details.as_ref())),
    ];
    let mut questions = Vec::new();
    for record in &merge.later_records {
        let name = field_name(&record.name);
        let choices = Choices::new(&name, record_label(context, record).await?, owners.clone());
        questions.push(choices.value(context.fields.text(&name)).rows().required());
    }

    let content = ui::panel(html! {
        ul { @for (_, owner) in &owners { li { (owner) } } }
        p { (t!(context, "web-duplicates-undo-effect")) }
        @if !questions.is_empty() { h2 { (t!(context, "web-duplicates-assign")) } }
        @for question in questions { (question) }
        (ui::action_bar(Button::submit(t!(context, "web-duplicates-undo")).main()))
    });
    let hidden = context.fields.only(&["duplicate"]).with("confirm", 1);
    let page = Page::new(t!(context, "web-duplicates-undo")).back(PAGE);
    page.render(context, ui::form(UNDO_PAGE, hidden, content))
}

async fn record_label(
    context: &RequestContext<'_>,
    record: &v1::LaterRecord,
) -> Result<Html, PageError> {
    let kind = match Name::parse(&record.name) {
        Some(Name::Booking(number)) => t!(context, "web-duplicates-later-booking", number),
        Some(Name::Referral(number)) => t!(context, "web-duplicates-later-referral", number),
        Some(Name::Study(number)) => t!(context, "web-duplicates-later-study", number),
        Some(Name::Line(_)) => t!(context, "web-duplicates-later-line", folio = &record.folio),
        Some(Name::Service { .. }) => t!(context, "web-duplicates-later-wait").to_owned(),
        Some(_) => t!(context, "web-duplicates-later-document").to_owned(),
        None => t!(context, "web-duplicates-later-curp").to_owned(),
    };

    let mut facility = context.facility(&context.caller.facility).await?;
    let mut service = None;
    if !record.service.is_empty() {
        facility = context.facility(record.service.facility_name()).await?;
        service = Some(context.service_label(&facility, &record.service));
    }
    let time = record.time.map(|time| context.date_time(time, &facility.time_zone));
    Ok(ui::meta(&[&kind, &ui::optional(service), &ui::optional(time)]))
}
