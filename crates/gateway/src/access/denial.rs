//! The errors for a denied access. None says who covers a person, or whether they are alive.

use super::resource::Resource;
use super::viewer::Viewer;
use crate::errors::ApiError;
use api::v1::ErrorReason;
use api::{FieldError, Problem, names};
use ledger::Rejection;
use ledger::model::{Author, PersonId, Purpose, Role};
use std::fmt::Display;

pub(super) fn for_citizen(login: Author, resource: &Resource) -> ApiError {
    match resource {
        Resource::Overcapacity | Resource::Triage => wrong_role(login, "desk, facility, operator"),
        Resource::Login(_) => wrong_role(login, "operator"),
        _ => not_yourself(login),
    }
}

pub(super) fn for_staff(viewer: &Viewer<'_>, resource: &Resource) -> ApiError {
    let Viewer { view, author, caller, .. } = *viewer;
    let not_covered = |record| {
        if let Some(Err(erased)) = resource.person(view).map(|id| view.person(id)) {
            return erased.into();
        }
        let login = viewer.institution.map_or_else(|| author.to_string(), |it| it.to_string());
        ApiError::with_metadata(ErrorReason::NotYourInstitution, &[("login", &login)])
            .about_record(record)
    };

    match *resource {
        Resource::Facility(facility) | Resource::Place(facility) => {
            let own = caller
                .facility
                .map(|own| own.to_string())
                .or_else(|| caller.institution.map(|own| own.to_string()));
            let login = own.unwrap_or_else(|| author.to_string());
            let name = names::facility_name(view, facility);
            let asked = name.trim_start_matches("facilities/");
            let facts: [(&str, &dyn Display); 2] = [("login", &login), ("asked", &asked)];
            ApiError::with_metadata(ErrorReason::NotYourFacility, &facts)
        }
        Resource::Record(_)
        | Resource::Identity(_)
        | Resource::FirstCurp(..)
        | Resource::WrongCurp(_)
        | Resource::Representation(..) => not_covered("person"),
        Resource::Death(_) | Resource::DeathInCare(..) => not_covered("death"),
        Resource::Identification(..) => not_covered("identification"),
        Resource::Feed(code) => match caller.acting_institution(view, Some(code)) {
            Ok(_) => ApiError::with_metadata(ErrorReason::FeedNotPermitted, &[("login", &author)]),
            Err(other_institution) => other_institution,
        },
        Resource::Line(person, _) | Resource::LineRead(person, ..) => {
            let is_party =
                viewer.names(person) || resource.facilities().iter().any(|at| viewer.works_at(*at));
            match viewer.disclosure_basis(person, Purpose::Prescription) {
                Err(no_basis) if is_party && viewer.institution.is_some() => no_basis.into(),
                _ => Rejection::NotYours.into(),
            }
        }
        Resource::Details(person) | Resource::MissingDetail(person) => details(viewer, person),
        Resource::StoredDetail(_) | Resource::Contact(_) => Rejection::DetailProtected.into(),
        Resource::CareParties(_)
        | Resource::Diversion(_)
        | Resource::Document(..)
        | Resource::Registration(_)
        | Resource::Merge(_)
        | Resource::IdentityRequests(_)
        | Resource::Copies(_)
        | Resource::Case(_)
        | Resource::StudyOrder(..)
        | Resource::Note(..) => Rejection::NotYours.into(),
        Resource::Regulation(_) => Rejection::NotRegulator.into(),
        Resource::Login(_) => wrong_role(author, "operator"),
        Resource::Patient(_) | Resource::Overcapacity | Resource::Triage | Resource::AllPeople => {
            Rejection::RoleMissing.into()
        }
    }
}

fn details(viewer: &Viewer<'_>, person: PersonId) -> ApiError {
    if viewer.institution.is_none() && matches!(viewer.author.role, Role::Desk | Role::Facility) {
        return FieldError::new("x-cupo-facility", Problem::Missing).into();
    }
    viewer.independent_basis(person).err().unwrap_or(Rejection::NotYours).into()
}

pub(super) fn not_yourself(login: Author) -> ApiError {
    ApiError::with_metadata(ErrorReason::NotYourself, &[("login", &login)])
}

/// Returns the error for an action reserved for other roles.
fn wrong_role(caller: Author, roles: &str) -> ApiError {
    let facts: [(&str, &dyn Display); 2] = [("login", &caller), ("roles", &roles)];
    ApiError::with_metadata(ErrorReason::OtherRole, &facts)
}

/// Returns the authentication error with the given code.
pub(crate) fn unauthenticated(reason: &str) -> ApiError {
    ApiError::with_metadata(ErrorReason::LoginUnproven, &[("why", &reason)])
}
