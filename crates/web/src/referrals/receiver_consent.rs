//! The patient's consent to the institution that is to receive them, once no emergency allows it.

use crate::components::{consent, datetime, places};
use crate::request::calls::reference_by_id;
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::ui::Field;
use api::names::NameField;
use api::time::timestamp;
use api::v1;
use i18n::t;
use ledger::model::Moment;
use maud::{Html, html};

/// Renders the question for the patient, and the field `code` for their credential.
pub fn question(context: &RequestContext<'_>, receiver: &v1::Facility, until: Moment) -> Html {
    let day = context.format_day(datetime::zone(&receiver.time_zone).to_local(until).date);
    let institutions = places::institution_label(&receiver.institution);

    html! {
        p.b { (t!(context, "web-consent-place-belongs", institutions, day)) }
        (Field::text("code", t!(context, "web-desk-credential-code"))
            .hint(t!(context, "web-referral-return-consent-evidence")))
    }
}

/// Records that a referral's patient consents to the institution of the facility `receiver`.
pub async fn grant(
    context: &RequestContext<'_>,
    item: &v1::Referral,
    receiver: &str,
    until: Moment,
) -> Result<(), PageError> {
    let receiver = context.facility(receiver).await?;
    let scope = v1::Scope {
        purposes: vec![v1::Purpose::Booking.into()],
        institution_codes: vec![receiver.institution.code().to_owned()],
        from_time: None,
        until_time: timestamp(until),
    };

    context.mark_present(&item.person);
    rpc!(
        context,
        Consents.grant_consent(GrantConsentRequest {
            person: reference_by_id(&item.person),
            scope: Some(scope),
            given: consent::consent_statement(context),
            credential_code: context.fields.text("code").trim().to_owned(),
            request_id: context.request_id(1)?,
        })
    )?;
    Ok(())
}
