//! Monthly statements of the care that institutions provide for each other.

use super::period::{Period, month_text};
use super::{parse_institution, read_figures};
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::pagination::{PageKey, PageToken, filter_fingerprint, page_size};
use crate::state::GatewayState;
use api::limits::STATEMENT_PAGE_SIZE_MAX;
use api::{FieldError, Problem, names, time, v1};
use figures::{CareKind, CareTotal, Line, LineKey, Parties, Recorder, STATEMENT_DELAY_SECONDS};
use ledger::View;
use ledger::model::{CommitmentId, Day, InstitutionCode, Moment, Revision};
use std::collections::BTreeMap;
use std::ops::RangeInclusive;

/// Two institutions must get the same statement, whichever nodes they ask.
const LINEARIZABLE: v1::Consistency =
    v1::Consistency { want: Some(v1::consistency::Want::Linearizable(true)) };

/// A validated and authorised choice of institution and month.
#[derive(Clone, Copy)]
struct Statement {
    institution: InstitutionCode,
    month: Period,
    now: Moment,
    first_retained: Revision,
}

impl Statement {
    fn parse(
        gateway: &GatewayState,
        call: &CallContext,
        view: &View,
        institution: &str,
        month: &str,
    ) -> Result<Self, ApiError> {
        let institution = if institution.is_empty() {
            let own = call.caller.own_institution(view);
            own.ok_or_else(|| FieldError::new("institution", Problem::Missing))?
        } else {
            parse_institution(view, "institution", institution)?
        };
        call.caller.acting_institution(view, Some(institution))?;

        let now = gateway.now(view);
        let month = Period::parse_month(month, Day::from_moment(now))?;
        Ok(Self { institution, month, now, first_retained: gateway.replica.first_retained() })
    }

    /// Returns one day of the month, or all of them for 0.
    fn days(self, number: u32) -> Result<RangeInclusive<Day>, FieldError> {
        let max = self.month.days();
        if number > u32::from(max) {
            let problem = Problem::OutOfRange { actual: number.into(), min: 0, max: max.into() };
            return Err(FieldError::new("day", problem));
        }
        if number == 0 {
            return Ok(self.month.first..=self.month.last);
        }

        let day = Day(self.month.first.0 + number as u16 - 1);
        Ok(day..=day)
    }

    fn describe_month(self, recorder: &Recorder) -> v1::StatementMonth {
        let Period { first, last } = self.month;
        let incomplete = (first.0..=last.min(Day::from_moment(self.now)).0)
            .map(Day)
            .filter(|day| recorder.may_lack_care(*day, self.first_retained));

        v1::StatementMonth {
            month: month_text(first),
            provisional: self.now < Day(last.0 + 1).start().plus_seconds(STATEMENT_DELAY_SECONDS),
            incomplete_dates: incomplete.map(time::day_text).collect(),
        }
    }
}

pub(super) async fn get(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetStatementRequest,
) -> Result<v1::GetStatementResponse, ApiError> {
    let view = gateway.read(call, Some(&LINEARIZABLE)).await?;
    let statement = Statement::parse(gateway, call, &view, &input.institution, &input.month)?;

    read_figures(gateway, view, move |recorder, _| {
        let totals = recorder.care_totals(&(statement.month.first..=statement.month.last))?;
        Ok(v1::GetStatementResponse {
            revision: recorder.revision().0,
            institution: names::institution_name(statement.institution),
            month: Some(statement.describe_month(recorder)),
            totals: totals_of(statement.institution, totals),
        })
    })
    .await
}

pub(super) async fn list_lines(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ListStatementLinesRequest,
) -> Result<v1::ListStatementLinesResponse, ApiError> {
    let view = gateway.read(call, Some(&LINEARIZABLE)).await?;
    let statement = Statement::parse(gateway, call, &view, &input.institution, &input.month)?;
    let days = statement.days(input.day)?;
    let counterpart = match input.counterpart.as_str() {
        "" => None,
        name => Some(parse_institution(&view, "counterpart", name)?),
    };
    let is_wanted = move |parties: Parties| {
        let is_party = |code| parties.provider == code || parties.insurer == Some(code);
        is_party(statement.institution) && counterpart.is_none_or(is_party)
    };

    let size = page_size(input.page_size, STATEMENT_PAGE_SIZE_MAX)?;
    let filter = filter_fingerprint(&v1::ListStatementLinesRequest {
        month: month_text(statement.month.first),
        page_size: 0,
        page_token: String::new(),
        ..input.clone()
    });
    let token = PageToken::<LineKey>::read(&input.page_token, filter)?;
    let from = token.map_or(LineKey::FIRST, |token| token.key);

    read_figures(gateway, view, move |recorder, _| {
        let lines = recorder.care_lines(&days, is_wanted, from, size + 1)?;
        let revision = recorder.revision();
        let next = lines.get(size).map(|line| PageToken::new(revision, line.key(), filter));
        Ok(v1::ListStatementLinesResponse {
            lines: lines.iter().take(size).map(line_message).collect(),
            next_page_token: next.map_or_else(String::new, PageToken::text),
            revision: revision.0,
            month: Some(statement.describe_month(recorder)),
        })
    })
    .await
}

/// Returns the totals that concern one institution.
fn totals_of(own: InstitutionCode, all: BTreeMap<Parties, CareTotal>) -> Vec<v1::StatementTotal> {
    let mut rows = BTreeMap::<Option<InstitutionCode>, [v1::CareTotal; 2]>::new();
    for (parties, CareTotal { visits, stays, nights, lines }) in all {
        let total = v1::CareTotal { visits, stays, nights, lines };
        if parties.provider == own {
            rows.entry(parties.insurer).or_default()[0] = total;
        } else if parties.insurer == Some(own) {
            rows.entry(Some(parties.provider)).or_default()[1] = total;
        }
    }

    rows.into_iter()
        .map(|(counterpart, [provided, received])| v1::StatementTotal {
            counterpart: counterpart.map_or_else(String::new, names::institution_name),
            provided: Some(provided),
            received: Some(received),
        })
        .collect()
}

fn line_message(line: &Line) -> v1::StatementLine {
    let Parties { provider, insurer } = line.parties();
    let kind = match line.kind() {
        CareKind::Visit => v1::StatementLineKind::Visit,
        CareKind::Stay => v1::StatementLineKind::Stay,
        CareKind::ContinuedStay => v1::StatementLineKind::ContinuedStay,
    };
    v1::StatementLine {
        booking: names::booking_name(CommitmentId(line.booking)),
        kind: kind.into(),
        provider: names::institution_name(provider),
        insurer: insurer.map_or_else(String::new, names::institution_name),
        first_date: time::day_text(line.first_day()),
        last_date: time::day_text(line.last_day()),
        nights: line.nights().into(),
    }
}
