//! Finds a facility's own patients.

use super::entry::EnteredCurp;
use super::profile::read_history;
use super::query::{Query, parse_folio};
use super::roster::{Found, Roster};
use super::scan;
use super::scan::Extent;
use crate::access::{CareParties, Viewer};
use crate::admission::CallContext;
use crate::bookings::recent;
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::Order as _;
use api::limits::PATIENT_MATCHES_MAX;
use api::{FULL_NAME_BYTES_MAX, FieldError, Problem, v1};
use identity::Curp;
use ledger::Rejection;
use ledger::model::{Case, CommitmentId, PersonId, ReferralId};
use matching::Depth;
use replica::history::HistorySubject;

pub(crate) async fn search(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::SearchPatientsRequest,
) -> Result<v1::SearchPatientsResponse, ApiError> {
    let text = input.query.trim();
    if !(2..=FULL_NAME_BYTES_MAX).contains(&text.len()) {
        let actual = text.len() as i64;
        let max = FULL_NAME_BYTES_MAX as i64;
        return Err(FieldError::new("query", Problem::OutOfRange { actual, min: 2, max }).into());
    }
    if call.caller.facility.is_none() {
        return Err(FieldError::new("x-cupo-facility", Problem::Missing).into());
    }

    let mut view = gateway.view_for_access_check(call, None).await?;
    let viewer = Viewer::new(&call.caller, input.author.as_ref(), &view, gateway.now(&view))?;
    let mut roster = Roster::of(&viewer)?;
    let mut incomplete = false;
    if !input.facility_only {
        // While the history is unavailable, the facility's own patients must still be found.
        match recent::made_by(gateway, view.revision(), viewer.author).await {
            Ok(bookings) => roster.elsewhere = bookings,
            Err(_) => incomplete = true,
        }
    }

    let mut query = Query::parse(text);
    let mut identified = Vec::new();
    if Curp::parse(text).is_ok() {
        identified.extend(EnteredCurp::parse(gateway, text)?.and_then(|it| it.tokens.find(&view)));
        query = Query::default();
    } else if let Some(folio) = parse_folio(text) {
        identified = patients_with_folio(gateway, &viewer, folio).await;
    }
    let scan::Scanned { found: mut scanned, mut deferred } =
        roster.scan(gateway, &view, query.probes(), Depth::Exact).await;
    let mut depth = Depth::Exact;
    scanned.retain(|person| !identified.contains(person));

    loop {
        let viewer = Viewer::new(&call.caller, input.author.as_ref(), &view, gateway.now(&view))?;
        let mut found: Vec<_> =
            identified.iter().filter_map(|id| roster.get(gateway, &viewer, *id)).collect();
        found.extend(closest(
            &query,
            scanned.iter().filter_map(|id| roster.get(gateway, &viewer, *id)),
        ));
        if let Some(deeper) = next_depth(depth, found.len()).filter(|_| !deferred.is_empty()) {
            depth = deeper;
            let due = deferred.extract_if(.., |(needed, _)| *needed <= depth);
            let people = due.map(|(_, person)| person).collect();
            let (facility, probes) = (roster.facility, query.probes());
            let again =
                scan::run(gateway, &view, facility, Extent::Part, probes, depth, |_| people).await;
            scanned.extend(again.found.into_iter().filter(|it| !identified.contains(it)));
            deferred.extend(again.deferred);
            continue;
        }

        let truncated = found.len() > PATIENT_MATCHES_MAX;
        found.truncate(PATIENT_MATCHES_MAX);

        let reads: Vec<_> = found.iter().map(|found| found.access).collect();
        if let Some(newer) = gateway.record_details_reads(call, &viewer, reads).await? {
            view = newer;
            continue;
        }
        let matches = found.into_iter().map(|found| found.patient).collect();
        let revision = view.revision().0;
        return Ok(v1::SearchPatientsResponse { matches, truncated, revision, incomplete });
    }
}

/// Returns how deep to search next, if so few patients were found.
const fn next_depth(depth: Depth, found: usize) -> Option<Depth> {
    match depth {
        Depth::Exact if found <= PATIENT_MATCHES_MAX => Some(Depth::OneTypo),
        Depth::OneTypo if found == 0 => Some(Depth::SeveralTypos),
        _ => None,
    }
}

/// Returns one more patient than a response holds. It matches again on what the caller sees, so
/// that a search cannot test a guess of a hidden value.
fn closest(query: &Query, patients: impl Iterator<Item = Found>) -> Vec<Found> {
    let mut ranked: Vec<_> = patients
        .filter_map(|found| Some((query.rank(found.patient.details.as_ref()?)?, found)))
        .take(PATIENT_MATCHES_MAX + 1)
        .collect();
    ranked.order_by(|(one, _), (other, _)| one.cmp(other));

    let best = ranked.first().map(|(((closeness, _), _), _)| *closeness);
    ranked.retain(|(((closeness, _), _), _)| Some(*closeness) == best);
    ranked.into_iter().map(|(_, found)| found).collect()
}

/// Returns the patients of the caller's own booking and referral with this number.
async fn patients_with_folio(
    gateway: &GatewayState,
    viewer: &Viewer<'_>,
    folio: u64,
) -> Vec<PersonId> {
    let view = viewer.view;
    let referral = ReferralId(folio);
    let mut people = Vec::from_iter(patient_of_booking(gateway, viewer, CommitmentId(folio)).await);
    if viewer.treats_patient_of(Case::OfReferral { referral }) {
        people.extend(view.referral(referral).and_then(|it| it.person));
    }

    let mut people: Vec<_> =
        people.iter().filter_map(|id| Some(view.person(*id).ok()?.0)).collect();
    people.dedup();
    people
}

/// Returns the patient of the caller's own booking, even if it has been evicted.
pub(crate) async fn patient_of_booking(
    gateway: &GatewayState,
    viewer: &Viewer<'_>,
    commitment: CommitmentId,
) -> Option<PersonId> {
    let view = viewer.view;
    if let Some(booking) = view.commitment(commitment) {
        let is_own = viewer.treats_patient_of(Case::OfCommitment { commitment });
        return booking.person.filter(|_| is_own);
    }
    if view.missing_commitment_error(commitment) != Rejection::Forgotten {
        return None;
    }

    let page = read_history(gateway, view, HistorySubject::Commitment(commitment)).await.ok()?;
    page.entries.iter().find_map(|entry| {
        let care = CareParties::from_events(&entry.events);
        care.person.filter(|_| care.facilities.iter().any(|at| viewer.works_at(*at)))
    })
}
