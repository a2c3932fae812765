//! The page that offers a sheet's template and takes its file.

use super::scope;
use crate::components::{forms, places};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::{Fields, with};
use crate::request::portal::Portal;
use i18n::{Message, t};
use input::normalize::normalize;
use maud::{Markup, html};
use wire::names::last_segment;

/// A kind of sheet.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Sheet {
    Services,
    Hours,
    Stock,
}

impl Sheet {
    /// Returns the user's sheets. Operators may not read a pharmacy's stock.
    fn available(context: &RequestContext<'_>) -> &'static [Self] {
        match context.portal {
            Some(Portal::Ward) => &[Self::Services, Self::Hours, Self::Stock],
            _ => &[Self::Services, Self::Hours],
        }
    }

    /// Returns the sheet in the `sheet` field, or the first one.
    pub fn requested(context: &RequestContext<'_>) -> Result<Self, PageError> {
        let code = context.fields.text("sheet");
        let mut all = Self::available(context).iter().copied();
        all.find(|sheet| code.is_empty() || sheet.code() == code).ok_or(PageError::NotFound)
    }

    const fn code(self) -> &'static str {
        match self {
            Self::Services => "services",
            Self::Hours => "hours",
            Self::Stock => "stock",
        }
    }

    /// Returns the fields that select this sheet.
    pub fn fields(self) -> Fields {
        with("sheet", self.code())
    }

    const fn title(self) -> Message {
        match self {
            Self::Services => t!("web-import-services"),
            Self::Hours => t!("web-import-hours"),
            Self::Stock => t!("web-import-stock"),
        }
    }

    const fn hint(self) -> Message {
        match self {
            Self::Services => t!("web-import-services-hint"),
            Self::Hours => t!("web-import-hours-hint"),
            Self::Stock => t!("web-import-stock-hint"),
        }
    }

    /// Returns the name of the template's file.
    pub fn file_name(self, context: &RequestContext<'_>) -> String {
        let title = normalize(self.title().into_language(context.language));
        format!("{}.xlsx", title.to_lowercase().replace(' ', "-"))
    }
}

/// Renders the page, with the error of the form that was submitted.
pub(super) async fn render(
    context: &RequestContext<'_>,
    failure: Option<&PageError>,
) -> PageResult {
    let sheet = Sheet::requested(context)?;
    let has_filters = sheet != Sheet::Stock && scope::only_facility(context).is_none();
    let filters = if has_filters { render_filters(context).await? } else { Markup::default() };
    let stranded = render_stranded(context).await?;
    let body = html! {
        nav.actions aria-label=(t!(context, "web-import-title")) {
            @for other in Sheet::available(context) {
                a.button.main[*other == sheet] href=(other.fields().to_url("import"))
                    aria-current=[(*other == sheet).then_some("page")]
                { (context.translate(other.title())) }
            }
        }
        @if let Some(failure) = failure {
            @let message = failure.message(context);
            p.alarm role="alert" { @for line in message.lines() { (line) br; } }
        }
        @if let Some(count) = context.fields.parsed::<u32>("applied") {
            (forms::success(&t!(context, "web-import-applied", count)))
        }
        (stranded)
        div.columns {
            form.card action="import-template" {
                h2 { (t!(context, "web-import-step-template")) }
                p { (context.translate(sheet.hint())) }
                (forms::hidden_inputs(&sheet.fields()))
                (filters)
                div.actions { button { (t!(context, "web-import-download")) } }
            }
            div.card { (forms::upload_form("import", sheet.fields(), file_inputs(context, sheet))) }
        }
    };
    context.page(t!(context, "web-import-title"), html! { div.care { (body) } })
}

/// Links to each service in which the import left appointments without a slot.
async fn render_stranded(context: &RequestContext<'_>) -> Result<Markup, PageError> {
    if !context.fields.has("stranded") || context.portal != Some(Portal::Ward) {
        return Ok(Markup::default());
    }
    let facility = context.own_facility().await?;
    let codes: Vec<&str> = context.fields.text("stranded").split(' ').collect();
    let services = facility.services.iter().filter(|it| codes.contains(&last_segment(&it.name)));
    Ok(html! { @for service in services { p {
        a.late href=(with("service", &service.name).to_url("schedule")) {
            (context.service_label(&facility, &service.name)) " · "
            (t!(context, "web-ward-appointments-reschedule"))
        }
    } } })
}

fn file_inputs(context: &RequestContext<'_>, sheet: Sheet) -> Markup {
    let minutes = context.fields.parsed::<u32>("minutes").unwrap_or(0);
    let is_complete = context.fields.has("complete");
    html! {
        h2 { (t!(context, "web-import-step-upload")) }
        p.hint { (t!(context, "web-import-upload-hint")) }
        label { (t!(context, "web-care-file")) input type="file" name="file" required; }
        @if sheet == Sheet::Stock {
            label {
                (t!(context, "web-care-minutes-ago"))
                input name="minutes" type="number" min="0" value=(minutes) required;
            }
            label {
                input type="checkbox" name="complete" value="1" checked[is_complete];
                " " (t!(context, "care-help-complete"))
            }
        }
        div.actions { button.main { (t!(context, "web-import-preview")) } }
    }
}

/// Renders the lists with which a user of many facilities selects those of the template.
async fn render_filters(context: &RequestContext<'_>) -> Result<Markup, PageError> {
    let mut institutions =
        rpc_list!(context, Catalogue.list_institutions(ListInstitutionsRequest {}).institutions);
    institutions.retain(|it| scope::includes_institution(context, &it.name));
    let fields = &context.fields;
    Ok(html! {
        (places::state_select(context, fields.text("state")))
        label {
            (t!(context, "web-import-institution"))
            select name="institution" { @for institution in &institutions {
                @let code = last_segment(&institution.name);
                option value=(code) selected[fields.text("institution") == code] {
                    (places::institution_label(&institution.name))
                }
            } }
        }
    })
}
