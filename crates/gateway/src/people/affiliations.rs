//! Converts the lines of an institution's affiliation feed.

use crate::details::encryption::DetailValues;
use crate::errors::ApiError;
use crate::identify::PersonRef;
use crate::state::GatewayState;
use api::convert::{person, request};
use api::{FieldError, InputError, Problem, time, v1};
use ledger::limits::FEED_LINES_MAX;
use ledger::model::{CoveragePeriod, Day, Moment};
use ledger::operations::{AffiliationLine, FeedAffiliations};
use ledger::{Operation, View};
use std::collections::BTreeMap;

/// Builds a part of a feed as if it were the institution's next one, for a preview.
pub(crate) fn next_feed_operation(
    gateway: &GatewayState,
    view: &View,
    input: &v1::FeedAffiliationsRequest,
) -> Result<Operation, ApiError> {
    if input.lines.len() > FEED_LINES_MAX {
        return Err(ApiError::batch_too_large(input.lines.len(), FEED_LINES_MAX));
    }
    let institution = person::institution("institution_code", &input.institution_code)?;
    let newest = view.affiliation_feeds().find(|(code, _)| *code == institution);
    let sequence = newest.map_or(0, |(_, feed)| feed.sequence) + 1;

    let request = uuid::Uuid::now_v7().as_u128();
    let mut lines = Vec::new();
    for (line, row) in input.lines.iter().zip(0..) {
        let mut line = parse_feed_line(gateway, row as usize, line)?;
        // A preview migrates no token, so a person with an older one is named by number.
        if let Ok(person) = line.subject.find("person", view) {
            line.subject = PersonRef::Number(person);
        }
        lines.push(line.to_affiliation(view, request::row_uuid(request, row)));
    }

    let lines = combine_periods(view, lines, gateway.now(view));
    Ok(Operation::FeedAffiliations(FeedAffiliations { institution, sequence, lines }))
}

/// Gives all lines about one person the same period, because each line replaces the one before.
pub(crate) fn combine_periods(
    view: &View,
    mut lines: Vec<AffiliationLine>,
    now: Moment,
) -> Vec<AffiliationLine> {
    let mut by_person = BTreeMap::<_, Vec<_>>::new();
    // The ledger rejects a line that ends before it starts.
    for line in lines.iter_mut().filter(|line| line.from <= line.until) {
        // A person who is not registered yet is known only by their token.
        let person =
            line.link.map_or(Ok(line.person), |link| view.find_person(&link).ok_or(link.token));
        by_person.entry(person).or_default().push(line);
    }

    for own in by_person.into_values() {
        let periods = own.iter().map(|line| CoveragePeriod {
            coverage: line.coverage,
            from: line.from,
            until: line.until,
        });
        let Some(combined) = CoveragePeriod::combine(periods, Day::from_moment(now)) else {
            continue;
        };
        for line in own {
            line.coverage = combined.period.coverage;
            line.from = combined.period.from;
            line.until = combined.period.until;
        }
    }
    lines
}

/// One person's line in an affiliation feed (an institution's list of the people it covers), with
/// the person's identifier already replaced by pseudonymous tokens.
pub(crate) struct FeedLine {
    pub subject: PersonRef,
    coverage: ledger::model::Coverage,
    from: Day,
    until: Day,
    pub details: DetailValues,
}

pub(crate) fn parse_feed_line(
    gateway: &GatewayState,
    index: usize,
    value: &v1::AffiliationLine,
) -> Result<FeedLine, ApiError> {
    let item = |error: FieldError| ApiError::from(error.within_item("lines", index));
    let subject =
        gateway.person_ref("person", value.person.as_ref()).map_err(|error| match error {
            ApiError::InvalidInput(InputError::Field(error)) => item(error),
            other => other,
        })?;
    if value.from_date.is_empty() {
        return Err(item(FieldError::new("from_date", Problem::Missing)));
    }
    let coverage = person::coverage("coverage", value.coverage).map_err(item)?;
    let from = time::parse_day("from_date", &value.from_date).map_err(item)?;
    let until = time::parse_day("until_date", &value.until_date).map_err(item)?;
    let details = DetailValues::parse(value.details.as_ref(), gateway.clock.now()).map_err(item)?;
    Ok(FeedLine { subject, coverage, from, until, details })
}

impl FeedLine {
    pub fn to_affiliation(&self, view: &View, request: u128) -> AffiliationLine {
        let (person, link) = match &self.subject {
            PersonRef::Number(id) => (*id, None),
            // The person ID and token are the same whether or not the person is registered yet.
            // This matters because a part of a feed may be sent twice.
            PersonRef::IdentifierTokens(identity) => {
                (identity.person_id(view, request), Some(identity.token_to_link(view)))
            }
        };
        AffiliationLine {
            person,
            link,
            coverage: self.coverage,
            from: self.from,
            until: self.until,
        }
    }
}
