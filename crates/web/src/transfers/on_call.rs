//! The page on which a facility lists its on-call phones and its ambulance entrance.

use crate::components::layout;
use crate::components::page::Page;
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::with;
use crate::ui::{self, Button, Card, Field, Notice};
use crate::ward::is_ward;
use api::Order as _;
use api::v1::{self, ErrorReason, OnCallPhone};
use i18n::t;
use ledger::limits::ON_CALL_PHONES_MAX;
use maud::{Html, html};
use output::tables::pathways;

const PAGE: &str = "on-call";

/// How many empty rows follow the listed phones.
const EMPTY_ROWS: usize = 2;

/// Renders the form.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let notice =
        context.fields.has("saved").then(|| Notice::success(t!(context, "web-hospital-saved")));
    render(context, None, notice).await
}

/// Replaces the phones and the entrance.
pub async fn submit(context: &RequestContext<'_>) -> PageResult {
    let typed = parse(context)?;
    let revision = context.required_field("revision")?;
    let result = rpc_write!(
        context,
        Transfers.put_on_call(PutOnCallRequest {
            name: context.caller.facility.clone(),
            on_call: Some(typed.clone()),
            expected_revision: Some(revision)
        })
    );

    match result {
        Ok(_) => layout::redirect(&with("saved", 1).to_url(PAGE)),
        Err(error) if error.is_retryable() => Err(error),
        Err(error) if error.reason() == Some(ErrorReason::EditConflict) => {
            render(context, None, Some(Notice::error(t!(context, "web-transfer-on-call-conflict"))))
                .await
        }
        Err(error) => render(context, Some(Rejected { typed, revision, error }), None).await,
    }
}

/// A form that the service rejected.
struct Rejected {
    typed: v1::OnCall,
    revision: u64,
    error: PageError,
}

/// Reads the rows that have a label or a number, in the order that the user gave them.
fn parse(context: &RequestContext<'_>) -> Result<v1::OnCall, PageError> {
    let mut rows = Vec::new();
    for index in 0..ON_CALL_PHONES_MAX {
        let text = |name| context.fields.text(&format!("{name}-{index}")).trim().to_owned();
        let (label, number) = (text("label"), text("number"));
        if label.is_empty() && number.is_empty() || context.fields.has(&format!("remove-{index}")) {
            continue;
        }

        let order: usize = context.required_field(&format!("order-{index}"))?;
        let pathway = context.required_field(&format!("pathway-{index}"))?;
        // A phone that the user moved to a taken place goes before or after the one that was there.
        let key = (order, order.cmp(&(index + 1)));
        rows.push((key, OnCallPhone { label, number, ward: text("ward"), pathway }));
    }

    rows.order_by_key(|(key, _)| *key);
    let entrance = context.fields.text("entrance").trim().to_owned();
    Ok(v1::OnCall { phones: rows.into_iter().map(|(_, phone)| phone).collect(), entrance })
}

async fn render(
    context: &RequestContext<'_>,
    rejected: Option<Rejected>,
    notice: Option<Notice>,
) -> PageResult {
    let facility = context.own_facility().await?;
    let stored = rpc!(
        context,
        Transfers.get_on_call(GetOnCallRequest {
            name: facility.name.clone(),
            consistency: linearizable()
        })
    )?;
    let (on_call, revision) = match &rejected {
        Some(rejected) => (&rejected.typed, rejected.revision),
        None => (stored.on_call.as_ref().required("on_call")?, stored.revision),
    };
    let form = Form { context, facility: &facility, error: rejected.as_ref().map(|it| &it.error) };

    let empty = OnCallPhone::default();
    let phones = on_call.phones.iter().chain([&empty; EMPTY_ROWS]).take(ON_CALL_PHONES_MAX);
    let purpose = if form.has_wards() {
        t!(context, "web-transfer-on-call-purpose")
    } else {
        t!(context, "web-transfer-on-call-purpose-centre")
    };
    let card = Card::default()
        .body(html! { p { (purpose) } })
        .list(phones.enumerate().map(|(index, phone)| form.row(index, phone)));
    let label = t!(context, "web-transfer-entrance-label");
    let entrance = Field::text("entrance", label)
        .hint(t!(context, "web-transfer-entrance-hint"))
        .value(&on_call.entrance)
        .error(form.error_of("on_call.entrance", label));

    let body = html! {
        (ui::optional(notice))
        @if let Some(error) = form.error {
            (Notice::error(t!(context, "web-transfer-on-call-unsaved")).advice(html! {
                @if error.rejected_field().is_none_or(|it| !is_shown_field(&it)) {
                    (error.message(context))
                }
            }))
        }
        @if !stored.texts_enabled {
            (Notice::warning(t!(context, "web-transfer-on-call-no-provider")))
        }
        (ui::form(PAGE, with("revision", revision), html! {
            (card)
            @if form.has_wards() { (ui::panel(entrance)) }
            (ui::action_bar(Button::submit(t!(context, "web-ward-save")).main()))
        }))
    };
    Page::new(t!(context, "web-transfer-on-call")).layout("on-call").render(context, body)
}

/// Whether the form shows an error about this field of the request beside its input.
fn is_shown_field(path: &str) -> bool {
    [".label", ".number", ".entrance"].iter().any(|name| path.ends_with(name))
}

struct Form<'a> {
    context: &'a RequestContext<'a>,
    facility: &'a v1::Facility,
    error: Option<&'a PageError>,
}

impl Form<'_> {
    fn has_wards(&self) -> bool {
        self.facility.services.iter().any(is_ward)
    }

    fn error_of(&self, path: &str, label: &str) -> Option<String> {
        let error = self.error.filter(|it| it.rejected_field().as_deref() == Some(path))?;
        Some(error.message_with_label(self.context, label))
    }

    fn row(&self, index: usize, phone: &OnCallPhone) -> Html {
        let context = self.context;
        let name = |field| format!("{field}-{index}");
        let input = |kind, field, label: &str, value: &str| {
            Field::input(kind, &name(field), label)
                .value(value)
                .error(self.error_of(&format!("on_call.phones[{index}].{field}"), label))
        };

        let any = t!(context, "web-transfer-on-call-any").to_owned();
        let wards = self.facility.services.iter().filter(|it| is_ward(it) || it.name == phone.ward);
        let wards =
            wards.map(|it| (it.name.as_str(), context.service_label(self.facility, &it.name)));
        let wards = [("", any.clone())].into_iter().chain(wards);
        let codes = (1..).take_while(|it| v1::Pathway::try_from(*it).is_ok());
        let codes = [(0, any)]
            .into_iter()
            .chain(codes.map(|it| (it, context.cell_text(pathways::pathway(it)))));

        html! { li { fieldset {
            legend.sr { (t!(context, "web-transfer-on-call-phone", number = index + 1)) }
            (ui::field_grid(html! {
                (Field::input("number", &name("order"), t!(context, "web-transfer-on-call-order"))
                    .min(1).value(index + 1).required())
                (input("text", "label", t!(context, "web-transfer-on-call-label"), &phone.label))
                (input("tel", "number", t!(context, "web-transfer-on-call-number"), &phone.number))
                @if self.has_wards() {
                    (Field::select(&name("ward"), t!(context, "web-transfer-ward"), wards)
                        .value(&phone.ward))
                }
                (Field::select(&name("pathway"), t!(context, "web-transfer-pathway"), codes)
                    .value(phone.pathway))
                div { @if !phone.number.is_empty() {
                    @let label = t!(context, "web-regulation-note-remove");
                    (ui::checkbox(&name("remove"), label, false))
                } }
            }))
        } } }
    }
}
