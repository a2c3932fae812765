//! The one function that decides an access.

use super::caller::CallerIdentity;
use super::denial;
use super::resource::Resource;
use super::rules::{Journal, Rule};
use super::viewer::Viewer;
use crate::errors::ApiError;
use api::v1::ErrorReason;
use ledger::View;
use ledger::model::{Basis, Moment, PersonId, Role};

/// A permitted access.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Grant {
    /// The person whom the data is about.
    pub person: Option<PersonId>,
    /// The consent, order or emergency that permits it; `None` if the caller needs none.
    pub basis: Option<Basis>,
    /// How much of a case the caller may see.
    pub scope: Scope,
    /// How a read is journalled.
    pub journal: Journal,
}

/// How much of a case a caller may see. Each scope includes the earlier ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Scope {
    /// Only the stored case summary, with nothing added from the patient's details.
    StoredSummary,
    /// The summary, completed with the age and sex from the patient's details.
    Summary,
    /// The patient's details.
    Details,
}

/// Decides whether a caller may access a resource.
///
/// # Errors
/// The denial to return to the caller. It reveals nothing about the person.
pub(crate) fn decide(
    caller: &CallerIdentity,
    view: &View,
    now: Moment,
    resource: &Resource,
) -> Result<Grant, ApiError> {
    let rule = Rule::of(resource);
    let grant = Grant {
        person: resource.person(view),
        basis: None,
        scope: Scope::Details,
        journal: rule.journal,
    };

    // The method's row may open all records to the caller's role, but never the encrypted ones.
    if !caller.own_resources_only && !rule.is_encrypted {
        return Ok(grant);
    }

    let Some(author) = caller.author else {
        let is_public = matches!(resource, Resource::Place(_));
        return if is_public { Ok(grant) } else { Err(ErrorReason::LoginMissing.into()) };
    };
    let viewer = Viewer::for_author(caller, author, view, now);

    if author.role == Role::Citizen {
        let needed = rule.citizens.ok_or_else(|| denial::for_citizen(author, resource))?;
        viewer.assurance_for(resource)?.require(needed)?;
        return Ok(grant);
    }

    if rule.nationwide.contains(&author.role) {
        return Ok(grant);
    }

    for ground in rule.staff {
        if let Some(basis) = ground.basis(&viewer, resource) {
            return Ok(Grant { basis, scope: ground.scope(), ..grant });
        }
    }
    Err(denial::for_staff(&viewer, resource))
}
