//! Enters, reserves, hands over and reads prescription lines.

use super::resolve_clave;
use crate::access::Resource;
use crate::access::care::{line_parties, line_readers};
use crate::admission::CallContext;
use crate::care::listing::{ListRequest, is_wanted};
use crate::care::{facility_or_own, is_citizen, person_or_self, view_after};
use crate::errors::ApiError;
use crate::journal::read_journal::Reader;
use crate::limits::LINE_DAYS_DEFAULT;
use crate::state::{AppliedChange, GatewayState};
use api::convert::care::medicine;
use api::convert::request;
use api::v1::ErrorReason;
use api::validate::check_count;
use api::{FieldError, Problem, names, v1};
use calendar::{LocalDate, Zone};
use i18n::t;
use ledger::limits::{CANDIDATES_MAX, LINE_DAYS_MAX};
use ledger::model::{FacilityId, LineId, Moment, PrescriptionLine, Purpose};
use ledger::operations::{CancelLine, Dispense, EnterLine, ReleaseLine, ReserveLine, UndoDispense};
use ledger::{Operation, Rejection, View};
use replica::Consistency;

pub(super) async fn enter(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::EnterLineRequest,
) -> Result<v1::LineResponse, ApiError> {
    let patient = gateway.person_ref("person", input.person.as_ref())?;
    let sent = request::creation_time(request::parse_uuid("request_id", &input.request_id)?);
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let medicine = resolve_clave(&view, &input.clave)?;
    let operation = |view: &View, input: &v1::EnterLineRequest| {
        let issuer = facility_or_own(view, call, &input.facility)?;
        Ok(Operation::EnterLine(EnterLine {
            issuer,
            folio: medicine::parse_folio(&input.folio)?,
            packs: medicine::parse_packs(input.packs)?,
            expires: parse_expiry(view, issuer, &input.last_date, sent)?,
            medicine,
            person: patient.find("person", view)?,
        }))
    };
    let changed = gateway.change(call, input, operation).await?;
    respond(gateway, call, None, &changed).await
}

/// Returns the end of a prescription's last day, in its issuer's time zone.
fn parse_expiry(
    view: &View,
    issuer: FacilityId,
    last: &str,
    sent: Moment,
) -> Result<Moment, FieldError> {
    let invalid = |problem| FieldError::new("last_date", problem);
    let zone = view
        .facility(issuer)
        .and_then(|it| Zone::parse(&it.profile.zone).ok())
        .ok_or_else(|| FieldError::new("facility", Problem::InvalidTimeZone))?;
    let today = zone.to_local(sent).date;
    let last = match last {
        "" => today.plus_days(LINE_DAYS_DEFAULT),
        text => Some(LocalDate::parse(text).map_err(|_| invalid(Problem::InvalidDate))?),
    };
    let last = last.filter(|last| today <= *last && Some(*last) <= today.plus_days(LINE_DAYS_MAX));
    let problem = || Problem::Inconsistent(t!("care-field-last-date", days = LINE_DAYS_MAX));
    last.and_then(|last| zone.midnight(last.plus_days(1)?)).ok_or_else(|| invalid(problem()))
}

pub(super) async fn reserve(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ReserveLineRequest,
) -> Result<v1::LineResponse, ApiError> {
    let line = names::numbered("name", &input.name)?;
    check_count("pharmacies", input.pharmacies.len(), CANDIDATES_MAX)?;
    let operation = |view: &View, input: &v1::ReserveLineRequest| {
        let all = input.pharmacies.iter().map(|name| names::facility(view, "pharmacies", name));
        Ok(Operation::ReserveLine(ReserveLine { line, pharmacies: all.collect::<Result<_, _>>()? }))
    };
    respond(gateway, call, Some(line), &gateway.change(call, input, operation).await?).await
}

pub(super) async fn release(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ReleaseLineRequest,
) -> Result<v1::LineResponse, ApiError> {
    let line = names::numbered("name", &input.name)?;
    let operation = |view: &View, input: &v1::ReleaseLineRequest| {
        let name = Some(&input.out_of_stock).filter(|name| !name.is_empty());
        let out_of_stock =
            name.map(|name| names::facility(view, "out_of_stock", name)).transpose()?;
        Ok(Operation::ReleaseLine(ReleaseLine { line, out_of_stock }))
    };
    respond(gateway, call, Some(line), &gateway.change(call, input, operation).await?).await
}

pub(super) async fn dispense(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::DispenseLineRequest,
) -> Result<v1::LineResponse, ApiError> {
    let line = names::numbered("name", &input.name)?;
    let packs = medicine::parse_packs(input.packs)?;
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let pharmacy = facility_or_own(&view, call, &input.facility)?;
    gateway.check_access(call, &view, &Resource::Facility(pharmacy))?;
    let collector = match (&input.pickup_code[..], &input.collector) {
        ("", None) => return Err(FieldError::new("pickup_code", Problem::Missing).into()),
        ("", named) => {
            Some(gateway.person_ref("collector", named.as_ref())?.find("collector", &view)?)
        }
        (code, None) => {
            // Only a party to the line learns whether a code is right.
            let record = authorized(gateway, call, &view, line)?;
            if !has_code(gateway, &view, line, record, &parse_code(code)?) {
                return Err(ErrorReason::PickupCodeWrong.into());
            }
            None
        }
        _ => {
            let problem = Problem::MutuallyExclusive { other: "pickup_code" };
            return Err(FieldError::new("collector", problem).into());
        }
    };
    let operation =
        |_: &View, _: &_| Ok(Operation::Dispense(Dispense { line, pharmacy, packs, collector }));
    respond(gateway, call, Some(line), &gateway.change(call, input, operation).await?).await
}

fn parse_code(input: &str) -> Result<String, FieldError> {
    let code: String = input.split_whitespace().collect();
    if code.len() == 6 && code.bytes().all(|byte| byte.is_ascii_digit()) {
        return Ok(code);
    }
    Err(FieldError::inconsistent("pickup_code", t!("message-code-six-digits")))
}

fn has_code(
    gateway: &GatewayState,
    view: &View,
    id: LineId,
    line: &PrescriptionLine,
    code: &str,
) -> bool {
    let keys = gateway.settings.identity_keys.get();
    let revoked = view.pickup_code_revoked(line, gateway.now(view));
    keys.is_some_and(|keys| keys.verify_pickup_code(id, line.person, revoked, code))
}

pub(super) async fn undo_dispense(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::UndoDispenseRequest,
) -> Result<v1::LineResponse, ApiError> {
    let line = names::numbered("name", &input.name)?;
    let operation = |view: &View, input: &v1::UndoDispenseRequest| {
        let pharmacy = facility_or_own(view, call, &input.facility)?;
        Ok(Operation::UndoDispense(UndoDispense { line, pharmacy, number: input.number }))
    };
    respond(gateway, call, Some(line), &gateway.change(call, input, operation).await?).await
}

pub(super) async fn cancel(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::CancelLineRequest,
) -> Result<v1::LineResponse, ApiError> {
    let line = names::numbered("name", &input.name)?;
    let operation = |_: &View, _: &_| Ok(Operation::CancelLine(CancelLine { line }));
    respond(gateway, call, Some(line), &gateway.change(call, input, operation).await?).await
}

/// Responds with the line that a change concerned or, without `id`, created.
async fn respond(
    gateway: &GatewayState,
    call: &CallContext,
    id: Option<LineId>,
    changed: &AppliedChange,
) -> Result<v1::LineResponse, ApiError> {
    let (view, id) = view_after(gateway, call, id, changed).await?;
    let line = view.lines().get(id).ok_or(Rejection::UnknownLine)?;
    let line = Some(message(gateway, call, &view, id, line));
    Ok(v1::LineResponse { line, revision: changed.revision.0 })
}

/// Converts a line to a message. The pharmacy that must ask for the code does not get it.
fn message(
    gateway: &GatewayState,
    call: &CallContext,
    view: &View,
    id: LineId,
    line: &PrescriptionLine,
) -> v1::Line {
    let now = gateway.now(view);
    let is_unidentified = call.caller.facility.is_none() && !call.caller.own_resources_only;
    let sees_code = is_citizen(call) || is_unidentified || call.caller.works_at(view, line.issuer);
    let keys =
        if sees_code && line.is_open(now) { gateway.settings.identity_keys.get() } else { None };
    let revoked = view.pickup_code_revoked(line, now);
    let pickup_code =
        keys.map(|keys| keys.pickup_code(id, line.person, revoked)).unwrap_or_default();
    v1::Line { pickup_code, ..medicine::line_message(view, id, line, now) }
}

/// Returns a line that the caller may see.
pub(super) fn authorized<'a>(
    gateway: &GatewayState,
    call: &CallContext,
    view: &'a View,
    id: LineId,
) -> Result<&'a PrescriptionLine, ApiError> {
    let line = view.lines().get(id).ok_or(Rejection::UnknownLine)?;
    gateway.check_access(call, view, &line_parties(line))?;
    Ok(line)
}

pub(super) async fn get(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetLineRequest,
) -> Result<v1::LineResponse, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    let id = names::numbered("name", &input.name)?;
    let view = gateway.read(call, input.consistency.as_ref()).await?;
    let line = view.lines().get(id).ok_or(Rejection::UnknownLine)?;
    gateway.check_read(call, &view, &line_readers(line, gateway.now(&view)))?;
    let line = Some(message(gateway, call, &view, id, line));
    Ok(v1::LineResponse { line, revision: view.revision().0 })
}

pub(super) async fn list(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ListLinesRequest,
) -> Result<v1::ListLinesResponse, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    let code =
        Some(&input.pickup_code[..]).filter(|code| !code.is_empty()).map(parse_code).transpose()?;
    let person = person_or_self(gateway, call, input.person.as_ref())?;
    // Staff who name the patient see all their lines, once the legal basis is checked and recorded.
    let is_disclosed = person.is_some() && call.caller.own_resources_only;
    if let Some(person) = person.as_ref()
        && is_disclosed
    {
        let reader = Reader { author: input.author.as_ref(), institution_code: "" };
        gateway.view_after_audited_read(call, person, reader, Purpose::Prescription).await?;
    }
    let request = ListRequest {
        person,
        facility: &input.facility,
        page_size: input.page_size,
        page_token: &input.page_token,
        consistency: input.consistency,
    };
    let listing = request.open(gateway, call, &input.statuses).await?;
    let view = &listing.view;
    let now = gateway.now(&listing.view);
    let (lines, next_page_token) = listing.page(gateway, call, view.lines(), |id, line| {
        let is_selected = is_wanted(&input.statuses, medicine::line_status(line, now).into())
            || (input.include_unreached && medicine::is_unreached(view, line));
        let is_shown = is_selected
            && code.as_ref().is_none_or(|code| has_code(gateway, view, id, line, code))
            && (is_disclosed || gateway.check_access(call, view, &line_readers(line, now)).is_ok());
        is_shown.then(|| message(gateway, call, view, id, line))
    });
    Ok(v1::ListLinesResponse { lines, next_page_token, revision: view.revision().0 })
}
