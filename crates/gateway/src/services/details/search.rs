//! Finds a facility's own patients by name. There is no index of names: the search decrypts the
//! names of the facility's current patients.

use super::encryption::{decrypt_field, details_for_viewer};
use crate::access::{Grant, Resource, Scope, Viewer};
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::limits::PATIENT_MATCHES_MAX;
use crate::live::live_commitments;
use crate::services::booking::recent;
use crate::state::GatewayState;
use identity::Keys;
use ledger::model::{Case, CommitmentId, DetailField, FacilityId, PersonId, ReferralId, Status};
use ledger::{Rejection, View};
use notifications::text::normalized_words;
use std::collections::{BTreeMap, BTreeSet};
use wire::convert::request;
use wire::{FULL_NAME_BYTES_MAX, FieldError, Problem, names, v1};

/// A patient whose name matches.
struct Match {
    person: PersonId,
    words: Vec<String>,
    access: Grant,
    case_names: Vec<String>,
}

pub(super) async fn search(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::SearchPatientsRequest,
) -> Result<v1::SearchPatientsResponse, ApiError> {
    let length = input.query.trim().len();
    if !(2..=FULL_NAME_BYTES_MAX).contains(&length) {
        let actual = length as i64;
        let max = FULL_NAME_BYTES_MAX as i64;
        return Err(FieldError::new("query", Problem::OutOfRange { actual, min: 2, max }).into());
    }
    let query = normalized_words(&input.query);
    let clues = call.caller.facility;
    let clues = clues.ok_or_else(|| FieldError::new("x-cupo-facility", Problem::Missing))?;
    let mut view = gateway.view_for_access_check(call, None).await?;
    let author =
        call.caller.resolve_author(input.author.as_ref())?.ok_or(Rejection::RoleMissing)?;
    let own_bookings = if input.facility_only {
        Some(BTreeSet::new())
    } else {
        // While the history is unavailable, the facility's own patients must still be found.
        recent::made_by(gateway, view.revision(), author).await.ok()
    };
    let incomplete = own_bookings.is_none();
    let own_bookings = own_bookings.unwrap_or_default();
    loop {
        let viewer = Viewer::new(&call.caller, input.author.as_ref(), &view, gateway.now(&view))?;
        let facility = view.resolve_clues(&clues).ok_or(Rejection::UnknownFacility)?;
        let mut found = match gateway.details_keys() {
            Ok(keys) if view.stores_details() && !query.is_empty() => {
                find(&keys, &viewer, active_cases(&view, facility, &own_bookings), &query)
            }
            _ => Vec::new(),
        };
        let truncated = found.len() > PATIENT_MATCHES_MAX;
        found.truncate(PATIENT_MATCHES_MAX);
        let reads: Vec<_> = found.iter().map(|found| found.access).collect();
        if let Some(newer) = gateway.record_details_reads(call, &viewer, reads).await? {
            view = newer;
            continue;
        }
        let message = |found: Match| v1::PatientMatch {
            person: request::person_bytes(Some(found.person)),
            details: details_for_viewer(gateway, &viewer, found.person),
            names: found.case_names,
        };
        let matches = found.into_iter().map(message).collect();
        return Ok(v1::SearchPatientsResponse {
            matches,
            truncated,
            incomplete,
            revision: view.revision().0,
        });
    }
}

/// Returns the patients of `cases` who match `query` and whom the viewer may see, sorted by name.
fn find(
    keys: &Keys,
    viewer: &Viewer<'_>,
    cases: impl Iterator<Item = (Case, String)>,
    query: &[String],
) -> Vec<Match> {
    let mut by_person = BTreeMap::<PersonId, Option<Match>>::new();
    for (case, name) in cases {
        let access = viewer
            .decide(&Resource::Case(case))
            .ok()
            .filter(|access| access.scope == Scope::Details);
        let Some((access, person)) = access.and_then(|access| Some((access, access.person?)))
        else {
            continue;
        };
        let found = by_person.entry(person).or_insert_with(|| {
            let words =
                normalized_words(&decrypt_field(keys, viewer.view, person, DetailField::FullName)?);
            matches(&words, query).then_some(Match {
                person,
                words,
                access,
                case_names: Vec::new(),
            })
        });
        if let Some(found) = found {
            found.case_names.push(name);
        }
    }
    let mut found: Vec<Match> = by_person.into_values().flatten().collect();
    found.sort_by(|one, other| one.words.cmp(&other.words));
    found
}

/// Returns a facility's outgoing open referrals, its live holds and bookings, and the live ones
/// among `own_bookings`, each with its resource name.
fn active_cases(
    view: &View,
    facility: FacilityId,
    own_bookings: &BTreeSet<CommitmentId>,
) -> impl Iterator<Item = (Case, String)> {
    let referrals = view.referrals_from(ReferralId(0)).filter(move |(_, referral)| {
        referral.stage.is_open()
            && referral.origin.is_some_and(|origin| view.surviving_facility(origin) == facility)
    });
    let referrals = referrals
        .map(|(referral, _)| (Case::OfReferral { referral }, names::referral_name(referral)));
    let is_live = |id: &CommitmentId| {
        view.commitment(*id).is_some_and(|booking| !matches!(booking.status, Status::Ended(_)))
    };
    let mut ids: BTreeSet<_> = own_bookings.iter().copied().filter(is_live).collect();
    ids.extend(live_commitments(view, facility));
    let commitments = ids.into_iter().filter_map(|commitment| {
        let name = names::commitment_name(view.commitment(commitment)?.status, commitment);
        Some((Case::OfCommitment { commitment }, name))
    });
    referrals.chain(commitments)
}

/// Returns whether each word of the query is a prefix of some word of the name.
pub(in crate::services) fn matches(name: &[String], query: &[String]) -> bool {
    query.iter().all(|start| name.iter().any(|word| word.starts_with(start)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn query_matches_word_starts_in_any_order() {
        let name = normalized_words("María-José Núñez Ejemplo");
        let queries = ["nunez MARIA", "jos ejem", "NÚÑ", "ez", "maria prueba"];
        assert_eq!(
            queries.map(|query| matches(&name, &normalized_words(query))),
            [true, true, true, false, false]
        );
    }
}
