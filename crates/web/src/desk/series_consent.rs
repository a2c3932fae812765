//! The consent for a series of visits at another institution.

use super::{case, codes};
use crate::components::datetime::{self, DAY_SECONDS};
use crate::components::{consent, places};
use crate::request::calls::reference_by_id;
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::request::fields::Fields;
use crate::ui::{self, Button, Field};
use api::convert::consent_term;
use api::convert::schedule::YEAR_WEEKS;
use api::names::NameField;
use api::time::timestamp;
use api::v1::{self, Purpose};
use i18n::t;
use input::shifts;
use ledger::model::Moment;
use maud::{Html, html};

/// Returns the fields that reopen the series form with the consent card.
pub fn query(context: &RequestContext<'_>) -> Fields {
    let names = ["case", "need", "service", "start", "by", "count", "days", "weeks"];
    context.fields.only(&names).with("ask", 1)
}

/// Returns the end of a consent that covers the series in the form.
fn expiry(context: &RequestContext<'_>) -> Result<Moment, PageError> {
    let number = |name| u64::from(context.fields.parsed::<u16>(name).unwrap_or(1).max(1));
    let days = shifts::parse_days(context.fields.text("days")).map_or(1, |days| days.len());
    let weeks = number("count").div_ceil(days.max(1) as u64) * number("weeks");
    let series_days = 7 * weeks.min(YEAR_WEEKS.into());
    let start = Moment::from_micros(context.required_field("start")?);
    Ok(consent_term::after_visit(start.plus_seconds(series_days * DAY_SECONDS)))
}

/// Renders the forms that record the consent for `facility`'s institution.
pub fn card(context: &RequestContext<'_>, facility: &v1::Facility) -> Result<Html, PageError> {
    let institution = places::institution_label(&facility.institution);
    let day =
        context.format_day(datetime::zone(&facility.time_zone).to_local(expiry(context)?).date);
    let fields = html! {
        h2 { (t!(context, "web-desk-record-consent")) }
        p { (t!(context, "web-desk-series-consent", institution)) }
        p { (t!(context, "web-desk-series-consent-until", day)) }
        (Field::text("code", t!(context, "web-desk-credential-code")))
        (ui::action_bar(Button::submit(t!(context, "web-consent-patient-consents")).main()))
    };

    Ok(html! {
        (ui::panel(ui::form("series-consent", query(context), fields)))
        (codes::consent_card(context, query(context), "series-consent", query(context)))
    })
}

/// Records the consent, and returns its ID.
pub async fn grant(context: &RequestContext<'_>) -> Result<u64, PageError> {
    let case = case::require_case(context)?;
    let facility = context.facility(context.fields.text("service")).await?;
    let service = facility.services.iter().find(|it| it.name == context.fields.text("service"));
    let is_remote = places::is_remote(service.ok_or(PageError::NotFound)?.kind);
    let purpose = if is_remote { Purpose::Teleconsultation } else { Purpose::Booking };
    let scope = v1::Scope {
        purposes: vec![purpose.into()],
        institution_codes: vec![facility.institution.code().to_owned()],
        from_time: None,
        until_time: timestamp(expiry(context)?),
    };
    let granted = rpc_write!(
        context,
        Consents.grant_consent(GrantConsentRequest {
            person: reference_by_id(&case.person()),
            scope: Some(scope),
            given: consent::consent_statement(context),
            credential_code: context.fields.text("code").trim().to_owned(),
            one_time_code: consent::one_time_code(context),
        })
    )?;
    Ok(granted.id)
}
