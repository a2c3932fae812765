//! Records who may act on behalf of a person.

use super::person_response;
use crate::admission::CallContext;
use crate::details::write::tag_contacts_of_representatives;
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::limits::ADULT_YEARS;
use api::v1::ErrorReason;
use api::validate::parse_enum;
use api::{FieldError, time, v1};
use calendar::LocalDate;
use i18n::t;
use ledger::model::{Day, Representation, RepresentationKind as Kind};
use ledger::operations::EndRepresentation;
use ledger::{Operation, Rejection, View};

/// The default duration of a representation, in days.
const REPRESENTATION_DAYS_DEFAULT: u16 = 365;

/// Adds a representative for a person, or confirms one that a colleague added.
pub(super) async fn add(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::AddRepresentativeRequest,
) -> Result<v1::PersonResponse, ApiError> {
    let subject = gateway.person_ref("person", input.person.as_ref())?;
    let agent = gateway.person_ref("representative", input.representative.as_ref())?;
    let kind = parse_enum("kind", input.kind, Kind::from_number)?;
    let today = Day::from_moment(gateway.clock.now());
    if agent.birth_month().and_then(adulthood_start).is_some_and(|day| today < day)
        && kind != Kind::Parent
    {
        let texts = t!("api-representative-is-minor");
        return Err(FieldError::inconsistent("representative", texts).into());
    }
    let until = representation_end(
        kind,
        subject.birth_month().and_then(adulthood_start),
        &input.until_date,
        today,
    )?;
    let operation = |view: &View, _: &_| {
        let person = subject.find("person", view)?;
        let representative = agent.find("representative", view)?;
        let has_curp = view.person(person).is_ok_and(|(_, record)| !record.status.is_temporary());
        if kind == Kind::Parent && has_curp && subject.birth_month().is_none() {
            return Err(FieldError::inconsistent("person", t!("api-child-needs-curp")).into());
        }
        let witnesses = None;
        let entry = Representation { person, representative, kind, until, witnesses };
        Ok(Operation::Represent(entry))
    };
    let changed = gateway.change(call, input, operation).await?;

    let view =
        gateway.view_at_least(call, changed.revision).await.ok_or(ErrorReason::OutcomeUnknown)?;
    let (person, _) = view.person(subject.find("person", &view)?)?;
    let author =
        call.caller.resolve_author(input.author.as_ref())?.ok_or(Rejection::RoleMissing)?;
    tag_contacts_of_representatives(gateway, call, author, &view, person).await?;

    let entry = view.representation(person, agent.find("representative", &view)?, view.moment());
    let unconfirmed = entry.is_some_and(|entry| !entry.is_confirmed());
    Ok(v1::PersonResponse { unconfirmed, ..person_response(&changed)? })
}

/// Ends a representation.
pub(super) async fn remove(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::RemoveRepresentativeRequest,
) -> Result<v1::PersonResponse, ApiError> {
    let subject = gateway.person_ref("person", input.person.as_ref())?;
    let agent = gateway.person_ref("representative", input.representative.as_ref())?;
    let operation = |view: &View, _: &_| {
        let person = subject.find("person", view)?;
        let representative = agent.find("representative", view)?;
        Ok(Operation::EndRepresentation(EndRepresentation { person, representative }))
    };
    let before = gateway.replica.view();
    let changed = gateway.change(call, input, operation).await?;

    // The representative's number may have been stored before it was theirs in cupo.
    if let Ok(person) = subject.find("person", &before) {
        let author =
            call.caller.resolve_author(input.author.as_ref())?.ok_or(Rejection::RoleMissing)?;
        tag_contacts_of_representatives(gateway, call, author, &before, person).await?;
    }
    person_response(&changed)
}

/// Returns the first day of the month in which a person comes of age. The exact day is not used,
/// because it would reveal their birthday in the log.
fn adulthood_start((year, month): (u16, u8)) -> Option<Day> {
    let year = (i32::from(year) + ADULT_YEARS as i32).max(2_000);
    LocalDate::new(year, month.into(), 1).ok().map(LocalDate::day_number)
}

fn representation_end(
    kind: Kind,
    adulthood_start: Option<Day>,
    requested: &str,
    today: Day,
) -> Result<Day, FieldError> {
    let requested_day = time::parse_day("until_date", requested)?;
    let adulthood_start = if kind == Kind::Parent { adulthood_start } else { None };
    match adulthood_start {
        Some(adulthood_start) if adulthood_start <= today => {
            Err(FieldError::inconsistent("person", t!("api-child-is-adult")))
        }
        Some(adulthood_start) => Ok(requested_day.min(adulthood_start)),
        None if requested.is_empty() => {
            Ok(Day(today.0.saturating_add(REPRESENTATION_DAYS_DEFAULT)))
        }
        None => Ok(requested_day),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parental_representation_ends_when_the_child_is_18() {
        let today = time::parse_day("", "2027-03-10").expect("a day");
        for (kind, born, requested, expected) in [
            (Kind::Parent, Some((2020, 7)), "", Ok("2038-07-01")),
            (Kind::Parent, Some((2020, 7)), "2040-01-01", Ok("2038-07-01")),
            (Kind::Parent, Some((2020, 7)), "2030-01-01", Ok("2030-01-01")),
            (Kind::Parent, Some((2009, 3)), "", Err("person")),
            (Kind::Parent, Some((1940, 1)), "", Err("person")),
            (Kind::Parent, None, "", Ok("2028-03-09")),
            (Kind::Helper, Some((1940, 1)), "", Ok("2028-03-09")),
            (Kind::Guardian, None, "soon", Err("until_date")),
        ] {
            let result = representation_end(kind, born.and_then(adulthood_start), requested, today)
                .map(time::day_text);
            assert_eq!(result.as_deref().map_err(|error| &*error.field), expected);
        }
    }
}
