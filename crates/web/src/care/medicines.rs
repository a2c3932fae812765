//! The pharmacy counter, and a patient's unfilled prescription lines.

use super::frame::{self, Frame};
use super::{consent, line, parts};
use crate::components::layout;
use crate::request::calls::{linearizable, reference_by_id};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::Fields;
use crate::request::portal::Portal;
use crate::ui::{self, Button, Card, Field, Icon, NextStep, Notice};
use api::Order as _;
use api::v1::{self, LineStatus};
use i18n::t;
use ledger::limits::LINE_PACKS_MAX;
use maud::{Html, ToHtml, html};
use prost::bytes::Bytes;
use serde::Deserialize;

/// The number of medicines that are offered when the typed words match several.
const MATCHES_SHOWN: i32 = 20;

/// A form that names a medicine and its packs, as it was typed.
#[derive(Default, Deserialize)]
#[serde(default)]
pub struct MedicineForm {
    medicine: String,
    pub packs: String,
    folio: String,
    last: String,
    /// The medicines to choose from, if the typed words match several.
    #[serde(skip)]
    matches: Vec<v1::Medicine>,
    #[serde(skip)]
    pub error: Option<PageError>,
}

impl MedicineForm {
    /// Returns the medicine's key and its packs.
    pub async fn resolve(
        &mut self,
        context: &RequestContext<'_>,
    ) -> Result<v1::StockCount, PageError> {
        let packs = self
            .packs
            .trim()
            .parse()
            .map_err(|_| context.input_error(t!("web-care-packs-invalid")))?;
        let query = self.medicine.trim().to_owned();
        let page_size = MATCHES_SHOWN;

        let found =
            rpc!(context, Medicines.list_medicines(ListMedicinesRequest { query, page_size }))?;
        let problem = match &found.medicines[..] {
            [only] => return Ok(v1::StockCount { clave: only.clave.clone(), packs }),
            [] => t!("web-care-no-such-medicine"),
            _ => t!("web-care-several-medicines"),
        };
        self.matches = found.medicines;
        Err(context.input_error(problem))
    }

    /// Returns the error if it belongs beside the field with this name.
    fn error_at(&self, context: &RequestContext<'_>, name: &str) -> Option<String> {
        let error = self.error.as_ref()?;
        let is_count = self.packs.trim().parse::<u32>().is_ok();
        let (field, label) = match (error.rejected_field().as_deref(), is_count) {
            (Some("packs"), _) | (_, false) => ("packs", t!(context, "care-column-packs")),
            (Some("last_date"), _) => ("last", t!(context, "web-care-last-date")),
            (Some("folio"), _) => ("folio", t!(context, "care-column-folio")),
            _ => ("medicine", t!(context, "care-column-medicine")),
        };
        (field == name).then(|| error.message_with_label(context, label))
    }

    /// Renders a choice among the matches or, without any, a text field.
    pub fn medicine_field(&self, context: &RequestContext<'_>) -> Html {
        let label = t!("web-care-medicine-input");
        let error = self.error_at(context, "medicine");
        if self.matches.is_empty() {
            let field = Field::text("medicine", context.translate(label));
            return field.value(&self.medicine).required().error(error).to_html();
        }

        let describe = |it: &v1::Medicine| format!("{} ({})", it.description, it.clave);
        let options = self.matches.iter().map(|it| (it.clave.clone(), describe(it)));
        let retype = frame::query(context).to_url(&context.page);
        html! {
            (parts::select(context, "medicine", label, options).autofocus(true).error(error))
            (Button::link(t!(context, "web-care-type-another"), retype).quiet())
        }
    }

    pub fn packs_field(&self, context: &RequestContext<'_>, label: &str) -> Field {
        let field = Field::input("number", "packs", label).value(&self.packs);
        field.required().error(self.error_at(context, "packs"))
    }

    fn line_fields(&self, context: &RequestContext<'_>, packs_label: &str) -> Html {
        html! {
            (Field::text("folio", t!(context, "web-care-folio")).value(&self.folio).required()
                .error(self.error_at(context, "folio")))
            (self.medicine_field(context))
            (self.packs_field(context, packs_label).min(1).max(LINE_PACKS_MAX))
            (Field::input("date", "last", t!(context, "web-care-last-date")).value(&self.last)
                .error(self.error_at(context, "last")))
        }
    }

    fn entry_card(&self, context: &RequestContext<'_>) -> Card {
        let fields = html! {
            (self.line_fields(context, t!(context, "web-care-packs-owed")))
            small { (t!(context, "web-care-enter-hint")) }
            (ui::action_bar(Button::submit(t!(context, "web-care-enter-button")).main()))
        };
        let form = ui::form("medicines", frame::query(context), fields);
        Card::new(t!(context, "web-care-enter")).body(form)
    }

    /// Enters the line, and returns it.
    async fn enter(
        &mut self,
        context: &RequestContext<'_>,
        person: &Bytes,
    ) -> Result<v1::Line, PageError> {
        let v1::StockCount { clave, packs } = self.resolve(context).await?;
        let person = reference_by_id(person);
        let folio = self.folio.clone();
        let last_date = self.last.clone();

        let entered = rpc_write!(
            context,
            Medicines.enter_line(EnterLineRequest { person, folio, clave, packs, last_date })
        )?;
        entered.line.required("line")
    }
}

/// Renders a doctor's form, which posts `fields` to the current page. A POST enters one medicine,
/// and keeps the folio for the prescription's next one.
pub async fn prescribe(
    context: &RequestContext<'_>,
    person: &Bytes,
    fields: Fields,
) -> Result<Html, PageError> {
    let mut form: MedicineForm = context.form()?;
    let mut entered = None;
    if context.is_post() {
        match form.enter(context, person).await {
            Err(error) if !error.is_retryable() => form.error = Some(error),
            line => {
                entered = Some(line?);
                form = MedicineForm { folio: form.folio, last: form.last, ..Default::default() };
            }
        }
    }

    let content = html! {
        @if let Some(line) = entered {
            @let url = frame::query_for(context, &line.name).to_url("line");
            @let medicine = line.medicine.required("medicine")?.description;
            (Notice::success(t!(context, "web-consulting-prescribed", medicine))
                .action(Button::link(t!(context, "web-consulting-choose-pharmacy"), url)))
        }
        @if form.error.as_ref().is_some_and(parts::is_denial) {
            @let url = frame::query(context).to_url("medicines");
            (Button::link(t!(context, "web-care-consent"), url))
        }
        (form.line_fields(context, t!(context, "care-column-packs")))
        (ui::action_bar(Button::submit(t!(context, "web-consulting-add-medicine")).main()))
    };
    Ok(ui::form(&context.page, fields, content))
}

/// Shows the counter, or the chosen patient's lines. A POST enters one more line.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let Some(person) = frame::patient(context)? else { return counter(context).await };
    let mut form: MedicineForm = context.form()?;
    if context.is_post() {
        match form.enter(context, &person).await {
            Err(error) if !error.is_retryable() => form.error = Some(error),
            line => {
                return layout::redirect(&frame::query_for(context, &line?.name).to_url("line"));
            }
        }
    }

    let person = reference_by_id(&person);
    let consistency = linearizable();
    let listed = rpc!(context, Medicines.list_lines(ListLinesRequest { person, consistency }));
    let consent = consent::form(context, "medicines", listed.is_err()).await?;
    let frame = Frame::load(context, "medicines").await?;
    let title = t!("web-care-medicines");
    let mut lines = match listed {
        Err(error) if parts::is_denial(&error) => {
            return frame.render(title, Notice::error(error.message(context)), consent);
        }
        listed => listed?.lines,
    };

    lines.order_by_key(line::is_open);
    let rows = lines.iter().rev().map(|it| line::row(context, it, None));
    let list = parts::list(context, t!("web-care-prescriptions"), t!("web-care-no-lines"), rows)?;
    let entry = (!frame::is_citizen(context)).then(|| form.entry_card(context));
    frame.render(title, html! { (list) (consent) }, ui::optional(entry))
}

/// Finds the lines of a pickup code, and renders each with its patient and its handover form.
async fn find_by_code(context: &RequestContext<'_>) -> Result<Html, PageError> {
    let code: String = context.required_field("code")?;
    let lines = rpc_list!(
        context,
        Medicines
            .list_lines(ListLinesRequest { pickup_code: code.clone(), consistency: linearizable() })
            .lines
    );
    if lines.is_empty() {
        return Err(context.input_error(t!("web-care-no-such-code")));
    }

    Ok(html! { @for it in &lines {
        @let name = frame::full_name(context, &it.person).await;
        @let card = Card::default().list([line::row(context, it, name.as_deref())?.selected(true)]);
        (line::with_handover(context, card, it, &code))
    } })
}

fn code_form(context: &RequestContext<'_>, error: Option<PageError>) -> Html {
    let label = t!(context, "care-column-code");
    let is_next = !context.is_post() || error.is_some();
    let find = Button::submit(t!(context, "web-care-find")).icon(Icon::Find).main_if(is_next);
    let code = Field::text("code", label).input_mode("numeric").required().button(find);
    let code = match error.map(|it| it.message_with_label(context, label)) {
        None => code.autofocus(is_next),
        error => code.autofocus(true).value(context.fields.text("code")).error(error),
    };

    let title = t!(context, "web-care-handover-title");
    let detail = html! { small { (t!(context, "web-care-handover-hint")) } };
    let action = ui::form("medicines", frame::query(context), code);
    html! { div.screen { (NextStep { turn: "", title, detail, action }) } }
}

/// Shows the facility's open lines. A POST also finds those of a pickup code.
async fn counter(context: &RequestContext<'_>) -> PageResult {
    let found = if context.is_post() { Some(find_by_code(context).await) } else { None };
    let lookup = match found.transpose() {
        Err(error) if !error.is_retryable() => code_form(context, Some(error)),
        found => html! { (ui::optional(found?)) (code_form(context, None)) },
    };
    let lines = rpc_list!(
        context,
        Medicines
            .list_lines(ListLinesRequest {
                statuses: vec![LineStatus::Waiting.into(), LineStatus::Reserved.into()],
                include_unreached: true,
                consistency: linearizable()
            })
            .lines
    );

    let is_pharmacy = context.portal == Some(Portal::Ward);
    let (here, mut issued): (Vec<_>, Vec<_>) =
        lines.iter().partition(|it| line::is_reserved_here(context, it));
    issued.retain(|it| parts::is_own(context, &it.issuer));
    issued.order_by_key(|it| !it.message_failed);
    let shown = issued.iter().chain(here.iter().filter(|_| is_pharmacy));
    let patients = context.fetch_patients(shown.map(|it| &it.name).collect()).await;
    let frame = Frame::load(context, "medicines").await?;

    let list = |title, lines: &[&v1::Line]| {
        let rows = lines.iter().map(|it| line::row(context, it, patients.name(&it.name)));
        parts::list(context, title, t!("web-care-no-lines"), rows)
    };
    let issued = list(t!("web-care-entered-here"), &issued)?;
    if !is_pharmacy {
        return frame.render(t!("web-care-pending-medicines"), issued, "");
    }
    let here = list(t!("web-care-set-aside-here"), &here)?
        .aside(Button::print(t!(context, "web-booking-print")).quiet())
        .foot(Button::link(t!(context, "web-care-stock"), "stock").quiet());
    frame.render(
        t!("web-care-counter"),
        html! { (lookup) (here) },
        html! { div.screen { (issued) } },
    )
}
