//! The pharmacy counter, and a patient's unfilled prescription lines.

use super::{consent, frame, line};
use crate::components::{forms, layout};
use crate::request::calls::{linearizable, reference_by_id};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::portal::Portal;
use i18n::t;
use ledger::limits::LINE_PACKS_MAX;
use maud::{Markup, html};
use prost::bytes::Bytes;
use wire::v1::{self, LineStatus};

/// The number of medicines that are offered when the typed words match several.
const MATCHES_SHOWN: i32 = 20;

pub(super) async fn page(context: &RequestContext<'_>) -> PageResult {
    match frame::patient(context)? {
        Some(person) => patient_page(context, &person, None, &[]).await,
        None => counter_page(context, html! {}).await,
    }
}

/// Enters a line for the chosen patient or, without one, finds the line of a pickup code.
pub(super) async fn submit(context: &RequestContext<'_>) -> PageResult {
    let Some(person) = frame::patient(context)? else {
        let found = match find_by_code(context).await {
            Err(error) if !error.is_retryable() => {
                forms::alert(&error.message_with_label(context, t!(context, "care-column-code")))
            }
            found => found?,
        };
        return counter_page(context, found).await;
    };
    let clave = match find_medicine(context).await {
        Ok(Ok(clave)) => clave,
        Ok(Err(matches)) => {
            return patient_page(
                context,
                &person,
                Some(t!(context, "web-care-several-medicines")),
                &matches,
            )
            .await;
        }
        Err(error) => {
            return patient_page(context, &person, Some(&error.message(context)), &[]).await;
        }
    };
    let entered = rpc_write!(
        context,
        Medicines.enter_line(EnterLineRequest {
            person: reference_by_id(&person),
            folio: context.fields.text("folio").to_owned(),
            clave,
            packs: context.fields.parsed("packs").unwrap_or_default(),
            last_date: context.fields.text("last").to_owned(),
        })
    );
    match entered {
        Ok(entered) => layout::redirect(
            &frame::query_for(context, &entered.line.unwrap_or_default().name).to_url("line"),
        ),
        Err(error) if error.is_retryable() => Err(error),
        Err(error) => {
            let label = match error.rejected_field().as_deref() {
                Some("packs") => t!("care-column-packs"),
                Some("last_date") => t!("web-care-last-date"),
                _ => t!("care-column-folio"),
            };
            let message = error.message_with_label(context, context.translate(label));
            patient_page(context, &person, Some(&message), &[]).await
        }
    }
}

/// Returns the key of the medicine that the `medicine` field names, or else its several matches.
pub(super) async fn find_medicine(
    context: &RequestContext<'_>,
) -> Result<Result<String, Vec<v1::Medicine>>, PageError> {
    let query = context.fields.text("medicine").trim().to_owned();
    let page_size = MATCHES_SHOWN;
    let found = rpc!(context, Medicines.list_medicines(ListMedicinesRequest { query, page_size }))?;
    match &found.medicines[..] {
        [] => Err(context.input_error(t!("web-care-no-such-medicine"))),
        [only] => Ok(Ok(only.clave.clone())),
        _ => Ok(Err(found.medicines)),
    }
}

/// Renders the `medicine` field: a choice among `matches` or, without any, a text input.
pub(super) fn medicine_input(context: &RequestContext<'_>, matches: &[v1::Medicine]) -> Markup {
    let retype = frame::query(context).to_url(&context.page);
    html! { label {
        (t!(context, "web-care-medicine-input"))
        @if matches.is_empty() {
            input name="medicine" value=(context.fields.text("medicine")) required
                autocomplete="off";
        } @else {
            select name="medicine" required autofocus {
                option value="" { (t!(context, "web-care-choose")) }
                @for it in matches { option value=(it.clave) { (it.description) " · " (it.clave) } }
            }
        }
    }
    @if !matches.is_empty() { p { a href=(retype) { (t!(context, "web-care-type-another")) } } } }
}

async fn find_by_code(context: &RequestContext<'_>) -> Result<Markup, PageError> {
    let code: String = context.required_field("code")?;
    let lines = rpc_list!(
        context,
        Medicines
            .list_lines(ListLinesRequest { pickup_code: code.clone(), consistency: linearizable() })
            .lines
    );
    Ok(html! {
        @if lines.is_empty() { (forms::alert(t!(context, "web-care-no-such-code"))) }
        @for it in &lines { div.card {
            @if let Some(name) = frame::full_name(context, &it.person).await { h2 { (name) } }
            (line::summary(context, it))
            (line::handover_form(context, it, &code))
            @if !line::is_reserved_here(context, it) { (line_link(context, it)) }
        } }
    })
}

fn line_link(context: &RequestContext<'_>, line: &v1::Line) -> Markup {
    let url = frame::query_for(context, &line.name).to_url("line");
    html! { a.button href=(url) { (line::title(context, line)) } }
}

async fn counter_page(context: &RequestContext<'_>, found: Markup) -> PageResult {
    let statuses = vec![LineStatus::Waiting.into(), LineStatus::Reserved.into()];
    let lines = rpc_list!(
        context,
        Medicines
            .list_lines(ListLinesRequest {
                statuses: statuses.clone(),
                include_unreached: true,
                consistency: linearizable()
            })
            .lines
    );
    let (here, others): (Vec<_>, Vec<_>) =
        lines.iter().partition(|it| line::is_reserved_here(context, it));
    let mut issued: Vec<_> =
        others.into_iter().filter(|it| frame::is_own(context, it.issuer.as_ref())).collect();
    issued.sort_by_key(|it| !it.message_failed);
    let is_pharmacy = context.portal == Some(Portal::Ward);
    let shown = issued.iter().chain(if is_pharmacy { &here[..] } else { &[] });
    let names = shown.map(|it| &it.name).collect();
    let patients = frame::fetch_patients(context, names).await;
    let row = |it: &v1::Line| {
        html! {
            div { (frame::patient_name(&patients, &it.name)) (line::summary(context, it)) }
            (line_link(context, it))
        }
    };
    let code = html! {
        label for="code" { (t!(context, "care-column-code")) }
        div.line {
            input id="code" name="code" inputmode="numeric" required autofocus autocomplete="off";
            button.main { (t!(context, "web-care-find")) }
        }
    };
    let body = html! {
        (found)
        div.columns.screen {
            @if is_pharmacy { div.card { (forms::form("medicines", frame::query(context), code)) } }
            (frame::patient_box(context, "medicines"))
        }
        @if is_pharmacy {
            div.actions {
                a href="stock" { (t!(context, "web-care-stock")) }
                button type="button" data-print { (t!(context, "web-booking-print")) }
            }
            (forms::list_with_count(t!(context, "web-care-set-aside-here"),
                here.into_iter().map(row)))
        }
        div.screen[is_pharmacy] {
            (forms::list_with_count(t!(context, "web-care-entered-here"),
                issued.into_iter().map(row)))
        }
    };
    frame::page(context, "medicines", t!(context, "web-care-counter"), body).await
}

async fn patient_page(
    context: &RequestContext<'_>,
    person: &Bytes,
    error: Option<&str>,
    matches: &[v1::Medicine],
) -> PageResult {
    let person = reference_by_id(person);
    let consistency = linearizable();
    let listed = rpc!(context, Medicines.list_lines(ListLinesRequest { person, consistency }));
    let listed = frame::or_denial(context, listed)?.map(|mut listed| {
        listed.lines.sort_by_key(line::is_open);
        listed
    });
    let typed = |name| context.fields.text(name);
    let entry = html! {
        h2 { (t!(context, "web-care-enter")) }
        @if let Some(error) = error { (forms::alert(error)) }
        label {
            (t!(context, "web-care-folio"))
            input name="folio" value=(typed("folio")) required autocomplete="off";
        }
        (medicine_input(context, matches))
        label {
            (t!(context, "web-care-packs-owed"))
            input name="packs" type="number" min="1" max=(LINE_PACKS_MAX)
                    value=(typed("packs")) required;
        }
        label {
            (t!(context, "web-care-last-date")) input name="last" type="date" value=(typed("last"));
        }
        p.hint { (t!(context, "web-care-enter-hint")) }
        div.actions { button.main { (t!(context, "web-care-enter-button")) } }
    };
    let body = html! {
        @match &listed {
            Err(denial) => (forms::alert(denial)),
            Ok(listed) => {
                @if listed.lines.is_empty() { p.empty { (t!(context, "web-care-no-lines")) } }
                @for it in listed.lines.iter().rev() { div.card {
                    h2 {
                        a href=(frame::query_for(context, &it.name).to_url("line")) {
                            (line::title(context, it))
                        }
                    }
                    (line::summary(context, it))
                } }
                @if !frame::is_citizen(context) {
                    div.card { (forms::form("medicines", frame::query(context), entry)) }
                }
            }
        }
        (consent::form(context, "medicines", listed.is_err()).await?)
    };
    frame::page(context, "medicines", t!(context, "web-care-pending-medicines"), body).await
}
