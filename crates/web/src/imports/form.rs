//! The page that offers a sheet's template and takes its file.

use super::{scope, undo};
use crate::components::page::Page;
use crate::components::{places, tabs};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::{Fields, Flag, with};
use crate::request::portal::Portal;
use crate::ui::{self, Button, Card, Field, Notice, TabLink};
use api::names::NameField;
use api::v1;
use i18n::{Message, t};
use input::normalize::normalize;
use maud::{Html, html};
use serde::Deserialize;

/// A kind of sheet.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Sheet {
    Services,
    Hours,
    Appointments,
    Stock,
}

/// Each sheet's value of the `sheet` field, title and instructions, in the order of [`Sheet`].
const SHEETS: [(&str, Message, Message); 4] = [
    ("services", t!("web-import-services"), t!("web-import-services-hint")),
    ("hours", t!("web-import-hours"), t!("web-import-hours-hint")),
    ("appointments", t!("web-import-appointments"), t!("web-import-appointments-hint")),
    ("stock", t!("web-import-stock"), t!("web-import-stock-hint")),
];

impl Sheet {
    /// Returns the user's sheets. Operators may not read patients or a pharmacy's stock.
    fn available(context: &RequestContext<'_>) -> impl Iterator<Item = Self> {
        let is_ward = context.portal == Some(Portal::Ward);
        let own = [Self::Appointments, Self::Stock].into_iter().filter(move |_| is_ward);
        [Self::Services, Self::Hours].into_iter().chain(own)
    }

    /// Returns the sheet in the `sheet` field, or the usual one for the user's job.
    pub fn requested(context: &RequestContext<'_>) -> Result<Self, PageError> {
        let code = match context.fields.text("sheet") {
            "" if tabs::current_job(context) == v1::Job::Receptionist => "appointments",
            code => code,
        };
        let is_named = |sheet: &Self| code.is_empty() || sheet.fields().text("sheet") == code;
        Self::available(context).find(is_named).ok_or(PageError::NotFound)
    }

    /// Returns the fields that select this sheet.
    pub fn fields(self) -> Fields {
        with("sheet", SHEETS[self as usize].0)
    }

    /// Returns the name of the template's file.
    pub fn file_name(self, context: &RequestContext<'_>) -> String {
        let title = normalize(SHEETS[self as usize].1.into_language(context.language));
        format!("{}.xlsx", title.to_lowercase().replace(' ', "-"))
    }
}

#[derive(Deserialize)]
pub(super) struct ImportForm {
    /// The age of a stock count, and whether it lists all that the pharmacy has.
    #[serde(default)]
    pub minutes: u32,
    pub complete: Flag,
    /// How many services an import changed, and the codes of those with stranded bookings.
    applied: Option<u32>,
    stranded: Option<String>,
    /// Whether an import of appointments was just undone.
    undone: Flag,
}

/// Renders the page, with the error of the form that was submitted.
pub(super) async fn show(context: &RequestContext<'_>, failure: Option<&PageError>) -> PageResult {
    let sheet = Sheet::requested(context)?;
    let form: ImportForm = context.form()?;
    let mut institutions = Vec::new();
    if matches!(sheet, Sheet::Services | Sheet::Hours) && scope::only_facility(context).is_none() {
        institutions = rpc_list!(
            context,
            Catalogue.list_institutions(ListInstitutionsRequest {}).institutions
        );
        institutions.retain(|it| scope::includes_institution(context, &it.name));
    }
    let stranded = match form.stranded.as_ref().filter(|_| context.portal == Some(Portal::Ward)) {
        Some(codes) => stranded_notices(context, &context.own_facility().await?, codes),
        None => html! {},
    };
    let earlier = match sheet {
        Sheet::Appointments => undo::card(context).await?,
        _ => html! {},
    };

    let title = t!(context, "web-import-title");
    let sheets = Sheet::available(context).zip(SHEETS).map(|(other, (_, label, _))| {
        TabLink::new(context.translate(label), other.fields().to_url("import"), other == sheet)
    });
    let applied = form.applied.map(|count| t!(context, "web-import-applied", count));
    let body = html! {
        @if let Some(message) = failure.map(|failure| failure.message(context)) {
            (Notice::error(html! { @for line in message.lines() { (line) br; } }))
        }
        (ui::optional(applied.map(Notice::success)))
        @if form.undone.is_set() { (Notice::success(t!(context, "web-import-undone"))) }
        (stranded)
        div.split.halves {
            (upload_card(context, sheet, &form)) (template_card(context, sheet, &institutions))
        }
        (earlier)
    };
    Page::new(title).wide().actions(ui::view_switch(title, sheets)).render(context, body)
}

/// Links to each service in which the import left appointments without a slot.
fn stranded_notices(context: &RequestContext<'_>, facility: &v1::Facility, codes: &str) -> Html {
    html! { @for v1::Service { name, .. } in &facility.services {
        @if codes.split(' ').any(|code| code == name.code()) {
            @let url = with("service", name).to_url("schedule");
            (Notice::warning(t!(context, "web-ward-appointments-reschedule"))
                .action(Button::link(context.service_label(facility, name), url)))
        }
    } }
}

fn upload_card(context: &RequestContext<'_>, sheet: Sheet, form: &ImportForm) -> Card {
    let content = html! {
        (Field::file("file", t!(context, "web-care-file"), ".xlsx,.xls,.ods,.csv,.tsv,.txt")
            .hint(t!(context, "web-import-upload-hint")).required())
        @if sheet == Sheet::Stock {
            (Field::input("number", "minutes", t!(context, "web-care-minutes-ago"))
                .min(0).value(form.minutes).required())
            (ui::checkbox("complete", t!(context, "care-help-complete"), form.complete.is_set()))
        }
        (ui::action_bar(Button::submit(t!(context, "web-import-preview")).main()))
    };
    let form = ui::upload_form("import", sheet.fields(), content);
    Card::new(t!(context, "web-import-step-upload")).body(form)
}

/// Offers the template. A user of many facilities selects them by state and one of `owners`.
fn template_card(context: &RequestContext<'_>, sheet: Sheet, owners: &[v1::Institution]) -> Card {
    let options = owners.iter().map(|it| (it.name.code(), places::institution_label(&it.name)));
    let content = html! {
        @if !owners.is_empty() {
            (places::state_select(context, context.fields.text("state")))
            (Field::select("institution", t!(context, "web-import-institution"), options)
                .value(context.fields.text("institution")))
        }
        (Button::submit(t!(context, "web-import-download")).icon(ui::Icon::Save))
    };
    Card::new(t!(context, "web-import-step-template")).body(html! {
        p { (context.translate(SHEETS[sheet as usize].2)) }
        (ui::filter_form("import-template", &sheet.fields(), content))
    })
}
