//! The search box: a credential, a CURP, a case's number, a wristband, or a patient's name.

use super::{case, patient, referral, worklists};
use crate::components::booking::{self, BookingView};
use crate::components::layout;
use crate::incidents;
use crate::referrals::{self, assignment};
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

/// What the clerk typed.
#[derive(Debug, PartialEq, Eq)]
enum Query {
    Referral(u64),
    Booking(u64),
    /// A referral number. If the desk cannot read a referral with that number, it is tried as a
    /// booking number.
    Number(u64),
    Wristband(Wristband),
    Name,
    Identifier,
}

impl Query {
    fn read(typed: &str) -> Self {
        if let Some(id) = referrals::typed_number(typed) {
            return Self::Referral(id);
        }

        let typed = typed.to_lowercase();
        let Some(digit) = typed.find(|letter: char| letter.is_ascii_digit()) else {
            return if typed.is_empty() { Self::Identifier } else { Self::Name };
        };
        let (word, number) = typed.split_at(digit);
        match (word.trim_end_matches([' ', '.', ':', '#']), number.parse()) {
            ("", Ok(id)) => Self::Number(id),
            ("folio" | "booking", Ok(id)) => Self::Booking(id),
            ("" | "pulsera" | "wristband", Err(_)) => {
                Wristband::parse(number).map_or(Self::Identifier, Self::Wristband)
            }
            _ => Self::Identifier,
        }
    }
}

/// Opens what the clerk typed, or shows the matches or the error on the home page.
pub async fn submit(context: &RequestContext<'_>) -> PageResult {
    let typed = context.fields.text("card").trim();
    let opened = match Query::read(if context.fields.has("unknown") { "" } else { typed }) {
        Query::Identifier => Box::pin(case::open(context)).await,
        Query::Name => Box::pin(find_by_name(context, typed)).await,
        Query::Wristband(wristband) => Box::pin(open_wristband(context, wristband)).await,
        Query::Referral(id) => open_referral(context, id).await,
        Query::Booking(id) => open_booking(context, id).await,
        Query::Number(id) => match open_referral(context, id).await {
            Err(failure) if !failure.is_retryable() => open_booking(context, id).await,
            opened => opened,
        },
    };
    match opened {
        Err(failure) => Box::pin(worklists::home_with_error(context, &failure)).await,
        opened => opened,
    }
}

async fn open_referral(context: &RequestContext<'_>, id: u64) -> PageResult {
    match referral::fetch(context, id).await {
        Ok(_) => layout::redirect(&referral::url(id)),
        Err(_) if context.is_regulator() && is_on_console(context, id).await? => {
            layout::redirect(&assignment::case_url(id))
        }
        Err(failure) => Err(not_found(context, failure, id)),
    }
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
    fn query_is_classified_by_its_shape() {
        for (typed, expected) in [
            ("17", Query::Number(17)),
            ("Folio 17", Query::Booking(17)),
            ("folio17", Query::Booking(17)),
            ("Referencia 0", Query::Referral(0)),
            ("ref. 4", Query::Referral(4)),
            ("73-003", Query::Wristband(Wristband::parse("73-003").unwrap())),
            ("Pulsera 73-3", Query::Wristband(Wristband::parse("73-003").unwrap())),
            ("María Ejemplo", Query::Name),
            ("XEXA400101HDFBBB01", Query::Identifier),
            ("99999999999999999999999", Query::Identifier),
            ("", Query::Identifier),
        ] {
            assert_eq!(Query::read(typed), expected, "{typed}");
        }
    }
}
