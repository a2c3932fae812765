//! A regulation centre: its designation, its shift notes and its regulators.

use crate::access::Viewer;
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::convert::staff::parse_visible_text;
use api::convert::{coordination, request};
use api::free_text::reveal;
use api::v1::change_shift_notes_request::Change;
use api::{FieldError, Problem, names, time, v1};
use i18n::t;
use ledger::model::{AccountId, AccountStatus, Author, FacilityId, Moment, Revision, ShiftNote};
use ledger::operations::{AddShiftNote, AssignCase, RemoveShiftNote, SetRegulationCentre};
use ledger::{Operation, Rejection, View};
use replica::Consistency;
use std::collections::BTreeSet;

pub(super) async fn set(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::SetRegulationCentreRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let operation = |view: &View, input: &v1::SetRegulationCentreRequest| {
        let facility = names::facility(view, "name", &input.name)?;
        Ok(Operation::SetRegulationCentre(SetRegulationCentre { facility, enabled: input.enabled }))
    };
    gateway.change_without_result(call, input, operation).await
}

pub(super) async fn get(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetRegulationCentreRequest,
) -> Result<v1::GetRegulationCentreResponse, ApiError> {
    let view = gateway.read(call, input.consistency.as_ref()).await?;
    let viewer = Viewer::new(&call.caller, None, &view, gateway.now(&view))?;
    let (centre, _) = viewer.regulation_centre().ok_or(Rejection::NotRegulator)?;

    let notes = notes(&view, centre, viewer.now).rev().map(|note| v1::ShiftNote {
        id: note.id.0,
        text: reveal(gateway, &view, None, &note.text),
        writer: Some(coordination::staff_contact(&view, note.author)),
        create_time: time::timestamp(note.written),
    });
    let colleagues = regulators(&view, centre, viewer.now)
        .into_iter()
        .filter(|login| *login != viewer.author)
        .map(|login| coordination::staff_contact(&view, login));
    Ok(v1::GetRegulationCentreResponse {
        centre: coordination::facility_contact(&view, centre),
        notes: notes.collect(),
        colleagues: colleagues.collect(),
        revision: view.revision().0,
    })
}

fn notes(
    view: &View,
    centre: FacilityId,
    now: Moment,
) -> impl DoubleEndedIterator<Item = &ShiftNote> {
    let stored = view.facility(centre).and_then(|facility| facility.regulation.as_deref());
    stored.into_iter().flat_map(move |it| it.notes_at(now))
}

/// Returns a centre's regulators. One who signs in through an identity provider has no account, so
/// they are known only by their cases and notes.
fn regulators(view: &View, centre: FacilityId, now: Moment) -> BTreeSet<Author> {
    let accounts = view
        .accounts_from((centre, AccountId(0)))
        .take_while(|(_, account)| account.profile.facility == centre)
        .filter(|(_, account)| account.status(now) == AccountStatus::Active)
        .map(|(id, account)| account.profile.login(id));
    let with_cases = view
        .regulated_referrals()
        .filter_map(|(_, referral)| view.case_assignment(referral))
        .filter(|assignment| assignment.centre == centre)
        .map(|assignment| assignment.regulator);

    accounts
        .chain(with_cases)
        .chain(notes(view, centre, now).map(|note| note.author))
        .filter(|login| view.regulator_centre(*login, centre).is_some())
        .collect()
}

pub(super) async fn change_notes(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ChangeShiftNotesRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let operation = match &input.change {
        Some(Change::Remove(id)) => {
            Operation::RemoveShiftNote(RemoveShiftNote { id: Revision(*id) })
        }
        Some(Change::Add(text)) if !text.trim().is_empty() => {
            Operation::AddShiftNote(AddShiftNote { text: parse_visible_text("add", text)? })
        }
        _ => return Err(FieldError::new("add", Problem::Missing).into()),
    };
    gateway.change_without_result(call, input, |_, _| Ok(operation.clone())).await
}

pub(super) async fn assign(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::AssignCaseRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let operation = AssignCase {
        referral: names::referral("name", &input.name)?,
        regulator: request::author(input.regulator.as_ref())?,
        expected: request::author(input.expected_regulator.as_ref())?,
    };

    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let viewer = Viewer::new(&call.caller, input.author.as_ref(), &view, gateway.now(&view))?;
    let (centre, _) = viewer.regulation_centre().ok_or(Rejection::NotRegulator)?;
    let colleague = operation.regulator.filter(|login| *login != viewer.author);
    if colleague.is_some_and(|login| !regulators(&view, centre, viewer.now).contains(&login)) {
        return Err(
            FieldError::inconsistent("regulator", t!("regulation-problem-colleague")).into()
        );
    }

    let build = |_: &View, _: &_| Ok(Operation::AssignCase(operation.clone()));
    gateway.change_without_result(call, input, build).await
}
