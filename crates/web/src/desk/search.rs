//! The search box: a credential, a CURP, a case's number, a wristband, or a patient's name.

use super::{case, patient, referral, worklists};
use crate::components::booking::{self, BookingView};
use crate::components::layout;
use crate::incidents;
use crate::referrals::assignment;
use crate::referrals::typed::CaseNumber;
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::Fields;
use crate::ui::{Button, Card, Item, Notice};
use api::names::{Name, NameField};
use api::v1;
use i18n::t;
use input::values::wristband::Wristband;
use maud::html;

/// Opens what the clerk typed, or shows the matches or the error on the home page.
pub async fn submit(context: &RequestContext<'_>) -> PageResult {
    let typed = context.fields.text("card").trim();
    let opened = match CaseNumber::read(typed) {
        _ if context.fields.has("unknown") => Box::pin(case::open(context)).await,
        None if is_name(typed) => Box::pin(find_by_name(context, typed)).await,
        None => Box::pin(case::open(context)).await,
        Some(number) => Box::pin(open_case(context, number)).await,
    };
    match opened {
        Err(failure) => Box::pin(worklists::home_with_error(context, &failure)).await,
        opened => opened,
    }
}

/// Whether a text can be a name. Every identifier has a digit.
fn is_name(typed: &str) -> bool {
    !typed.is_empty() && !typed.contains(|it: char| it.is_ascii_digit())
}

async fn open_case(context: &RequestContext<'_>, number: CaseNumber) -> PageResult {
    match number {
        CaseNumber::Wristband(wristband) => open_wristband(context, wristband).await,
        CaseNumber::Referral(id) => open_referral(context, id).await,
        CaseNumber::Booking(id) => open_booking(context, id).await,
        CaseNumber::Bare(id) => match open_referral(context, id).await {
            Err(failure) if !failure.is_retryable() => open_booking(context, id).await,
            opened => opened,
        },
    }
}

async fn open_referral(context: &RequestContext<'_>, id: u64) -> PageResult {
    if context.is_regulator() && is_on_console(context, id).await? {
        return layout::redirect(&assignment::case_url(id));
    }

    referral::fetch(context, id).await.map_err(|failure| not_found(context, failure, id))?;
    layout::redirect(&referral::url(id))
}

/// Whether a referral is one of the cases of the regulator's state.
async fn is_on_console(context: &RequestContext<'_>, id: u64) -> Result<bool, PageError> {
    let cases: Vec<v1::RegulatedCase> = rpc_list!(
        context,
        Regulation.list_cases(ListCasesRequest { consistency: linearizable() }).cases
    );
    Ok(cases.iter().any(|case| case.referral.as_ref().is_some_and(|it| it.id == id)))
}

async fn open_wristband(context: &RequestContext<'_>, wristband: Wristband) -> PageResult {
    let name = wristband.incident.clone();
    let consistency = linearizable();
    let board = rpc!(context, Incidents.get_incident(GetIncidentRequest { name, consistency }))?;
    let Some(patient) = board.patients.iter().find(|it| it.wristband == wristband.label) else {
        let message = t!(context, "incident-no-such-wristband", wristband = wristband.label);
        return Err(PageError::InvalidInput(message));
    };
    layout::redirect(&incidents::patient_url(&wristband.incident, &patient.referral))
}

/// Opens a booking, or its referral if the desk may read it.
async fn open_booking(context: &RequestContext<'_>, id: u64) -> PageResult {
    let id = context.current_booking_id(id).await?;
    let found = BookingView::fetch_with_group(context, id).await;
    let commitment = found.map_err(|failure| not_found(context, failure, id))?.commitment;
    if let Some(referral) = commitment.referral.number()
        && let Ok(opened) = open_referral(context, referral).await
    {
        return Ok(opened);
    }
    layout::redirect(&booking::url(id))
}

fn not_found(context: &RequestContext<'_>, failure: PageError, id: u64) -> PageError {
    match failure.status() {
        http::StatusCode::NOT_FOUND | http::StatusCode::FORBIDDEN => {
            PageError::InvalidInput(t!(context, "web-desk-no-such-number", id))
        }
        _ => failure,
    }
}

async fn find_by_name(context: &RequestContext<'_>, name: &str) -> PageResult {
    let query = name.to_owned();
    let found = rpc!(context, Details.search_patients(SearchPatientsRequest { query }))?;
    if found.matches.is_empty() && found.incomplete {
        return Err(context.input_error(t!("web-desk-search-incomplete")));
    }
    if found.matches.is_empty() {
        return Err(context.input_error(t!("web-desk-no-such-name")));
    }
    let mut rows = Vec::new();
    for entry in &found.matches {
        rows.push(match_row(context, entry, &direct_bookings(context, entry).await)?);
    }

    let card = Card::new(t!(context, "web-desk-matching-patients")).id("matches");
    let matches = html! {
        (card.counted_list(rows.iter()))
        @if found.incomplete { (Notice::warning(t!(context, "web-desk-search-incomplete"))) }
        @if found.truncated { (Notice::warning(t!(context, "web-desk-more-patients-match"))) }
    };
    worklists::render_home(context, matches).await
}

/// Returns a patient's bookings, except those that are listed under their referral's number.
async fn direct_bookings(context: &RequestContext<'_>, entry: &v1::PatientMatch) -> Vec<u64> {
    let (referrals, bookings): (Vec<_>, Vec<_>) =
        entry.names.iter().partition(|name| matches!(name.resource(), Some(Name::Referral(_))));
    let mut direct = Vec::new();
    for id in bookings.iter().filter_map(|name| name.number()) {
        let is_listed = !referrals.is_empty()
            && BookingView::fetch_with_group(context, id)
                .await
                .is_ok_and(|booking| referrals.contains(&&booking.commitment.referral));
        direct.extend((!is_listed).then_some(id));
    }
    direct
}

fn match_row(
    context: &RequestContext<'_>,
    entry: &v1::PatientMatch,
    bookings: &[u64],
) -> Result<Item, PageError> {
    let details = entry.details.as_ref().required("details")?;
    let age = context.age_and_sex(&patient::to_case_summary(context, details));

    Ok(Item::new(&details.full_name).meta(&[&age]).end(html! {
        @for name in &entry.names {
            @if let Some(Name::Referral(id)) = name.resource() {
                (Button::link(t!(context, "web-desk-referral-id", id), referral::url(id)))
            }
        }
        @for id in bookings {
            (Button::link(t!(context, "web-desk-booking-id", id), booking::url(id)))
        }
        (patient::open_case_button(&entry.person, Fields::default(),
            t!(context, "web-desk-open-patient")))
    }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_text_without_digits_is_a_name() {
        assert!(is_name("María Ejemplo"));
        for typed in ["XEXA400101HDFBBB01", "99999999999999999999999", ""] {
            assert!(!is_name(typed), "{typed}");
        }
    }
}
