//! One prescription line: where its packs wait, where else there are some, and its handovers.

use super::confirm;
use super::frame::{self, Frame};
use super::parts::{self, is_own, time_at};
use crate::components::{card, datetime, layout};
use crate::request::calls::{linearizable, person_reference};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::Fields;
use crate::request::portal::Portal;
use crate::ui::{self, Button, Card, Facts, Field, Icon, Item, NextStep, Notice, Tag};
use api::names::NameField;
use api::v1::{ErrorReason, Line, LineStatus, PharmacyCandidate};
use i18n::t;
use ledger::limits::CORRECTION_WINDOW_SECONDS;
use maud::{Html, html};
use output::Cell;
use output::tables::labels;
use prost_types::Timestamp;
use serde::Deserialize;

pub fn is_open(line: &Line) -> bool {
    matches!(line.status(), LineStatus::Waiting | LineStatus::Reserved)
}

pub fn is_reserved_here(context: &RequestContext<'_>, line: &Line) -> bool {
    line.reservation.as_ref().is_some_and(|it| is_own(context, &it.pharmacy))
}

fn fields(context: &RequestContext<'_>, line: &Line, action: &str) -> Fields {
    frame::query_for(context, &line.name).with("do", action)
}

pub fn status(context: &RequestContext<'_>, line: &Line) -> Tag {
    let label = context.cell_title(labels::line_status(line.status));
    match &line.reservation {
        Some(it) => Tag::good(t!(context, "web-care-packs-to-collect", count = it.packs)),
        None if is_open(line) => Tag::pending(label),
        None => Tag::plain(label),
    }
}

/// Tells staff to inform the patient, if the latest message did not arrive.
fn unreached(context: &RequestContext<'_>, line: &Line) -> Html {
    let text = match line.reservation {
        Some(_) => t!(context, "web-care-message-failed"),
        None => t!(context, "web-care-release-message-failed"),
    };
    html! { @if line.message_failed && !frame::is_citizen(context) { (Notice::warning(text)) } }
}

/// Creates a line's row. For staff, it has all that a handover from a printed list needs.
pub fn row(
    context: &RequestContext<'_>,
    line: &Line,
    patient: Option<&str>,
) -> Result<Item, PageError> {
    let medicine = line.medicine.as_ref().required("medicine")?;
    let folio = t!(context, "web-care-prescription-folio", folio = line.folio);
    let details = html! {
        @if patient.is_some() { " " p { (medicine.description) } }
        @if !frame::is_citizen(context) {
            (ui::meta(&[&folio, &medicine.clave, &ui::optional(owed(context, line))]))
        }
        @if let Some(it) = &line.reservation {
            @let until = time_at(context, it.expire_time, &it.pharmacy)?;
            @if !is_reserved_here(context, line) {
                small { (it.pharmacy.as_ref().required("pharmacy")?.display_name) " " }
            }
            small { (t!(context, "web-care-collect-by", until)) }
        }
        (unreached(context, line))
    };

    let url = frame::query_for(context, &line.name).to_url("line");
    let item = Item::link(patient.unwrap_or(&medicine.description), url);
    Ok(item.lead(ui::disc(Icon::Pill)).detail(details).status(status(context, line)))
}

fn owed(context: &RequestContext<'_>, line: &Line) -> Option<String> {
    is_open(line).then(|| t!(context, "web-care-owed", owed = line.owed_packs, packs = line.packs))
}

/// Adds the form that hands over packs, if they are reserved at the user's pharmacy. `code` is the
/// pickup code, if it was already typed.
pub fn with_handover(context: &RequestContext<'_>, card: Card, line: &Line, code: &str) -> Card {
    let is_here = context.portal == Some(Portal::Ward) && is_reserved_here(context, line);
    let Some(reserved) = line.reservation.as_ref().filter(|_| is_here) else { return card };

    let inputs = html! {
        @if code.is_empty() { (Field::text("proof", t!(context, "web-care-proof")).required()) }
        (Field::input("number", "packs", t!(context, "web-care-packs-handed")).id(&line.name)
            .min(1).max(reserved.packs).value(reserved.packs).required())
        (ui::action_bar(Button::submit(t!(context, "web-care-hand-over")).icon(Icon::Ok).main()))
    };
    card.body(ui::form("line", fields(context, line, "dispense").with("proof", code), inputs))
}

pub async fn page(context: &RequestContext<'_>) -> PageResult {
    frame::patient(context)?;
    let name = frame::requested_name(context, "lines")?;
    let consistency = linearizable();
    let found = rpc!(context, Medicines.get_line(GetLineRequest { name, consistency }))?;
    let line = found.line.required("line")?;
    let nearby = if is_open(&line) { Some(find_pharmacies(context, &line).await) } else { None };
    let mut frame = Frame::load(context, "medicines").await?;
    frame.name_patient(&line.person, vec![&line.name]).await;

    let main = html! {
        (summary(context, &line)?)
        @match nearby {
            Some(Err(error)) if !error.is_retryable() => (Notice::error(error.message(context))),
            Some(found) => (pharmacies(context, &line, &found?)?),
            None => {}
        }
    };
    frame.render(t!("care-column-medicine"), main, prescription(context, &line)?)
}

/// Renders the medicine with its actions, where to collect it, and its handovers.
fn summary(context: &RequestContext<'_>, line: &Line) -> Result<Html, PageError> {
    let name = &line.medicine.as_ref().required("medicine")?.description;
    let button = |action, label| Button::submit(label).post("line", fields(context, line, action));
    let actions = html! { @if is_open(line) {
        @if line.reservation.is_some() { (button("release", t!(context, "web-care-release"))) }
        @if is_reserved_here(context, line) {
            (button("lack", t!(context, "web-care-out-of-stock")))
        }
        @if is_own(context, &line.issuer) {
            @let label = t!(context, "web-care-cancel-line");
            (confirm::button(label, "line", fields(context, line, "cancel"), name))
        }
    } };
    let menu = ui::action_menu(context, "actions", actions);
    let card = Card::new(name).aside(html! { (status(context, line)) (menu) });

    Ok(html! {
        (with_handover(context, card, line, ""))
        (unreached(context, line))
        @if let Some(it) = &line.reservation {
            @let until = time_at(context, it.expire_time, &it.pharmacy)?;
            (NextStep {
                turn: t!(context, "web-care-ready"),
                title: &t!(context, "web-care-collect-by", until),
                detail: parts::facility(&it.pharmacy)?,
                action: pickup_code(context, line),
            })
        }
        @if !line.supplies.is_empty() { (supplies(context, line)?) }
    })
}

fn pickup_code(context: &RequestContext<'_>, line: &Line) -> Html {
    html! { @if !line.pickup_code.is_empty() { p.grow {
        small { (t!(context, "care-column-code")) }
        b.display id="pickup-code" { (line.pickup_code) }
        small { (t!(context, "web-care-code-hint")) }
    } } }
}

fn prescription(context: &RequestContext<'_>, line: &Line) -> Result<Card, PageError> {
    // A prescription expires at midnight, which would be displayed with the next day's date.
    let last_minute = line.expire_time.map(|it| Timestamp { seconds: it.seconds - 60, ..it });
    let at_issuer = |time| time_at(context, time, &line.issuer);
    let facts = Facts::default()
        .with_some(t!(context, "web-care-to-supply"), owed(context, line))
        .with(t!(context, "care-column-clave"), &line.medicine.as_ref().required("medicine")?.clave)
        .with(t!(context, "web-care-message-number"), line.name.id());

    Ok(Card::new(t!(context, "web-care-prescription-folio", folio = line.folio)).body(html! {
        (facts)
        @if is_open(line) {
            p { (t!(context, "web-care-valid-until", until = at_issuer(last_minute)?)) }
        }
        @if line.resume_time.is_some() {
            p { (t!(context, "web-care-paused", until = at_issuer(line.resume_time)?)) }
        } @else if line.status() == LineStatus::Waiting { p { (t!(context, "web-care-waiting")) } }
        @if line.reservation.is_none() { (pickup_code(context, line)) }
    }))
}

fn supplies(context: &RequestContext<'_>, line: &Line) -> Result<Card, PageError> {
    let mut rows = Vec::new();
    for it in line.supplies.iter().rev() {
        let age = context.now.seconds_since(datetime::moment(it.time.required("time")?));
        let is_here = context.portal == Some(Portal::Ward) && is_own(context, &it.pharmacy);
        let undo = (rows.is_empty() && is_here && age < CORRECTION_WINDOW_SECONDS).then(|| {
            let button = Button::submit(t!(context, "web-care-undo")).icon(Icon::Undo);
            button.post("line", fields(context, line, "undo").with("number", it.number))
        });

        let time = time_at(context, it.time, &it.pharmacy)?;
        let item = Item::new(t!(context, "web-care-supply", packs = it.packs, time));
        rows.push(item.line(parts::facility(&it.pharmacy)?).status(ui::optional(undo)));
    }
    Ok(Card::new(t!(context, "web-care-supplies")).counted_list(rows.iter()))
}

/// Finds the pharmacies that have the medicine, starting with those that may supply it.
async fn find_pharmacies(
    context: &RequestContext<'_>,
    line: &Line,
) -> Result<Vec<PharmacyCandidate>, PageError> {
    let complete = line.reservation.as_ref().filter(|it| it.packs == line.owed_packs);
    let line = line.name.clone();
    let consistency = linearizable();
    let mut found =
        rpc!(context, Medicines.search_pharmacies(SearchPharmaciesRequest { line, consistency }))?;
    found.pharmacies.retain(|it| complete.is_none_or(|at| at.pharmacy != it.pharmacy));

    let limit = parts::options_max(context);
    let (permitted, denied): (Vec<_>, Vec<_>) =
        found.pharmacies.into_iter().partition(|it| it.denial() == ErrorReason::Unspecified);
    Ok(permitted.into_iter().take(limit).chain(denied.into_iter().take(limit)).collect())
}

fn pharmacies(
    context: &RequestContext<'_>,
    line: &Line,
    found: &[PharmacyCandidate],
) -> Result<Card, PageError> {
    let is_next = line.reservation.is_none() && line.supplies.is_empty();
    let rows = found.iter().enumerate().map(|(index, it)| {
        let counted = |age: &str| t!(context, "web-care-counted-ago", age);
        let item = Item::new(parts::facility(&it.pharmacy)?).meta(&[
            &context.cell_text(Cell::Distance { metres: it.distance_metres.into() }),
            &t!(context, "web-care-pack-count", count = it.available_packs),
            &ui::optional(it.report_time.map(|time| context.render_elapsed(counted, time))),
        ]);

        let at = &it.pharmacy.as_ref().required("pharmacy")?.name;
        let fields = fields(context, line, "reserve").with("at", at);
        let button = Button::submit(t!(context, "web-care-reserve")).main_if(is_next && index == 0);
        Ok(match it.denial() {
            ErrorReason::Unspecified => item.status(button.post("line", fields)),
            ErrorReason::NotYetLawful => item.status(Tag::plain(t!(context, "web-care-not-yet"))),
            _ => item.status(Tag::pending(t!(context, "web-care-needs-consent"))),
        })
    });
    parts::list(context, t!("web-care-pharmacies"), t!("web-care-no-pharmacies"), rows)
}

#[derive(Deserialize)]
struct Handover {
    /// The pickup code, or the collector's credential or CURP.
    proof: String,
    packs: u32,
}

/// Makes the change that the `do` field names.
pub async fn change(context: &RequestContext<'_>) -> PageResult {
    frame::patient(context)?;
    let name = frame::requested_name(context, "lines")?;
    let next = frame::query_for(context, &name).to_url("line");

    match context.fields.text("do") {
        "reserve" => {
            let pharmacies = vec![context.required_field("at")?];
            rpc_write!(context, Medicines.reserve_line(ReserveLineRequest { name, pharmacies }))?;
        }
        action @ ("release" | "lack") => {
            let out_of_stock = if action == "lack" { &context.caller.facility } else { "" }.into();
            let released = rpc_write!(
                context,
                Medicines.release_line(ReleaseLineRequest { name, out_of_stock })
            )?;
            // A pharmacy that gives up a reservation may no longer see the line.
            let is_issuer = released.line.is_some_and(|line| is_own(context, &line.issuer));
            if !is_issuer && frame::is_worklist(context) {
                return layout::redirect("medicines");
            }
        }
        "dispense" => {
            let Handover { proof, packs } = context.form()?;
            let is_code = proof.trim().chars().all(|it| it.is_ascii_digit() || it == ' ');
            let (pickup_code, collector) = if is_code {
                (proof.trim().to_owned(), None)
            } else {
                (String::new(), person_reference(card::identify(context, proof.trim())?.0))
            };
            rpc_write!(
                context,
                Medicines.dispense_line(DispenseLineRequest {
                    name,
                    packs,
                    pickup_code,
                    collector
                })
            )?;
        }
        "undo" => {
            let number = context.required_field("number")?;
            let undone =
                rpc_write!(context, Medicines.undo_dispense(UndoDispenseRequest { name, number }))?;
            // Unless the packs are reserved here again, the pharmacy may no longer see the line.
            if !undone.line.is_some_and(|line| is_reserved_here(context, &line)) {
                return layout::redirect("medicines");
            }
        }
        "cancel" => drop(rpc_write!(context, Medicines.cancel_line(CancelLineRequest { name }))?),
        _ => return Err(PageError::NotFound),
    }
    layout::redirect(&next)
}
