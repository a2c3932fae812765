//! Records who may act on behalf of a person.

use crate::admission::Call;
use crate::errors::Complaint;
use crate::state::{Changed, Edge};
use calendar::LocalDate;
use i18n::{Message, t};
use ledger::model::{Day, Representation, RepresentationKind as Kind};
use ledger::operations::EndRepresentation;
use ledger::{Act, View};
use wire::{FieldError, Problem, time, v1};

/// The age of majority: Código Civil Federal, art. 646.
const ADULT_YEARS: i32 = 18;

/// The default duration of a representation, in days.
const USUAL_DAYS: u16 = 365;

/// Adds a representative for a person.
pub(super) async fn add(
    edge: &Edge,
    call: &Call,
    asked: &v1::AddRepresentativeRequest,
) -> Result<Changed, Complaint> {
    let whom = edge.named("person", asked.person.as_ref())?;
    let who = edge.named("representative", asked.representative.as_ref())?;
    let kind = u8::try_from(asked.kind).ok().and_then(Kind::from_number);
    let kind =
        kind.ok_or_else(|| FieldError::new("kind", Problem::Choice { given: asked.kind }))?;
    let today = Day::of(edge.clock.now());
    if who.born().and_then(adult).is_some_and(|day| today < day) && kind != Kind::Parent {
        let texts = t!("api-names-minor");
        return Err(unfit("representative", texts).into());
    }
    let until = until(kind, whom.born().and_then(adult), &asked.until_date, today)?;
    let act = |view: &View, _: &_| {
        let (person, representative) =
            (whom.find("person", view)?, who.find("representative", view)?);
        let has_curp = view.person(person).is_ok_and(|(_, one)| !one.standing.is_temporary());
        if kind == Kind::Parent && has_curp && whom.born().is_none() {
            return Err(unfit("person", t!("api-must-child-curp-tells")).into());
        }
        Ok(Act::Represent(Representation { person, representative, kind, until }))
    };
    edge.change(call, asked, act).await
}

/// Ends a representation.
pub(super) async fn remove(
    edge: &Edge,
    call: &Call,
    asked: &v1::RemoveRepresentativeRequest,
) -> Result<Changed, Complaint> {
    let whom = edge.named("person", asked.person.as_ref())?;
    let who = edge.named("representative", asked.representative.as_ref())?;
    let act = |view: &View, _: &_| {
        let (person, representative) =
            (whom.find("person", view)?, who.find("representative", view)?);
        Ok(Act::EndRepresentation(EndRepresentation { person, representative }))
    };
    edge.change(call, asked, act).await
}

/// Returns the first day of the month in which a person comes of age. The exact day would reveal
/// their birthday in the log.
fn adult((year, month): (u16, u8)) -> Option<Day> {
    let year = (i32::from(year) + ADULT_YEARS).max(2_000);
    LocalDate::new(year, month.into(), 1).ok().map(LocalDate::day)
}

fn until(kind: Kind, adult: Option<Day>, given: &str, today: Day) -> Result<Day, FieldError> {
    let said = time::day("until_date", given)?;
    match adult.filter(|_| kind == Kind::Parent) {
        Some(adult) if adult <= today => Err(unfit("person", t!("api-names-somebody-18-month"))),
        Some(adult) => Ok(said.min(adult)),
        None if given.is_empty() => Ok(Day(today.0.saturating_add(USUAL_DAYS))),
        None => Ok(said),
    }
}

fn unfit(field: &str, texts: Message) -> FieldError {
    FieldError::new(field, Problem::Unfit(texts.into()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parental_representation_ends_when_the_child_is_18() {
        let today = time::day("", "2027-03-10").expect("a day");
        for (kind, born, given, expected) in [
            (Kind::Parent, Some((2020, 7)), "", Ok("2038-07-01")),
            (Kind::Parent, Some((2020, 7)), "2040-01-01", Ok("2038-07-01")),
            (Kind::Parent, Some((2020, 7)), "2030-01-01", Ok("2030-01-01")),
            (Kind::Parent, Some((2009, 3)), "", Err("person")),
            (Kind::Parent, Some((1940, 1)), "", Err("person")),
            (Kind::Parent, None, "", Ok("2028-03-09")),
            (Kind::Helper, Some((1940, 1)), "", Ok("2028-03-09")),
            (Kind::Guardian, None, "soon", Err("until_date")),
        ] {
            let found = until(kind, born.and_then(adult), given, today).map(time::day_text);
            assert_eq!(found.as_deref().map_err(|error| &*error.field), expected);
        }
    }
}
