//! Consents at the desk: recording a consent that gives access to the patient's records,
//! countersigning one that a colleague recorded, and withdrawing one.

use super::{codes, patient};
use crate::components::page::Page;
use crate::components::{consent, layout, places};
use crate::request::calls::reference_by_id;
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::{Fields, with};
use crate::ui::{self, Button, Card, Field, Notice};
use api::convert::consent_term::BOOKING_DAYS;
use api::v1::{self, Purpose};
use i18n::t;
use maud::{Html, html};

/// Renders the form that records a consent for the patient in `case`.
pub async fn record_consent_page(context: &RequestContext<'_>) -> PageResult {
    form(context, &super::case::require_case(context)?, None).await
}

/// Renders the consent form, with an optional message above it.
pub async fn form(context: &RequestContext<'_>, case: &Case, reason: Option<&str>) -> PageResult {
    let banner = patient::case_card(context, case).await;

    let institution = places::institution_label(&context.caller.institution_code);
    let title = t!(context, "web-desk-record-consent");
    let content = html! {
        (ui::optional(reason.map(Notice::warning)))
        p.b { (t!(context, "web-desk-ask-authorise-book", institution, days = BOOKING_DAYS)) }
        (Field::text("code", t!(context, "web-desk-credential-code"))
            .hint(t!(context, "web-desk-scan-even-scanned-open")))
        (ui::action_bar(Button::submit(t!(context, "web-desk-patient-consents")).main()))
    };
    let body = html! {
        (banner)
        (super::case::earlier_case_links(context, case))
        (Card::new(title).body(ui::form("consent", case.query(), content)))
        (codes::consent_card(context, case.query(), "consent", case.query()))
    };
    Page::new(title).own_heading().render(context, body)
}

/// Records a consent for this desk's institution.
pub async fn record(context: &RequestContext<'_>) -> PageResult {
    let case = super::case::require_case(context)?;
    let purposes = [
        Purpose::Availability,
        Purpose::Booking,
        Purpose::Teleconsultation,
        Purpose::ReferralDocuments,
    ];
    let term = v1::ConsentTerm { kind: v1::ConsentTermKind::Booking.into(), base_time: None };
    let scope = v1::Scope {
        purposes: purposes.map(Into::into).to_vec(),
        institution_codes: vec![context.caller.institution_code.clone()],
        ..Default::default()
    };
    let granted = rpc_write!(
        context,
        Consents.grant_consent(GrantConsentRequest {
            person: reference_by_id(&case.person()),
            scope: Some(scope),
            term: Some(term),
            given: consent::consent_statement(context),
            credential_code: context.fields.text("code").trim().to_owned(),
            one_time_code: consent::one_time_code(context),
        })
    );
    match granted {
        Ok(granted) => {
            case.with("permitted", "1").save(context);
            layout::redirect(&url(granted.id))
        }
        Err(failure) if failure.is_retryable() => Err(failure),
        Err(failure) => Box::pin(form(context, &case, Some(&failure.message(context)))).await,
    }
}

/// Returns the URL of a consent's page.
fn url(id: u64) -> String {
    with("id", id).to_url("permit")
}

/// A link to a consent's page.
pub fn link(context: &RequestContext<'_>, id: u64) -> Html {
    html! { a href=(url(id)) { (t!(context, "web-desk-consent-id", id)) } }
}

async fn fetch_consent(context: &RequestContext<'_>) -> Result<v1::Consent, PageError> {
    let id = context
        .fields
        .text("id")
        .trim()
        .parse()
        .map_err(|_| context.input_error(t!("web-desk-enter-only-number")))?;
    rpc!(context, Consents.get_consent(GetConsentRequest { id }))?.consent.required("consent")
}

/// Renders the consent in the `id` field, or an input for its number.
pub async fn show(context: &RequestContext<'_>) -> PageResult {
    if !context.fields.has("id") {
        return lookup_page(context, None);
    }
    let record = match fetch_consent(context).await {
        Ok(record) => record,
        Err(failure) => return lookup_page(context, Some(&failure.message(context))),
    };
    let directory = context.fetch_directory(vec![&record.recorded_at]).await?;
    let case = Case::find_by_person(context, &record.person);
    let title = t!(context, "web-desk-consent-id", id = record.id);
    let heading = match &case {
        Some(case) => html! { (patient::case_card(context, case).await) h2 { (title) } },
        None => html! { h1 { (title) } },
    };

    let is_covered = case.is_some_and(|case| case.0.has("covered"));
    let body = html! {
        (heading)
        (ui::panel(consent::summary(context, &record, &directory)))
        (render_actions(context, &record, is_covered))
    };
    Page::new(&title).own_heading().render(context, body)
}

fn render_actions(context: &RequestContext<'_>, record: &v1::Consent, is_covered: bool) -> Html {
    let principal = |author: Option<v1::Author>| author.map(|author| author.principal);
    let is_mine = principal(record.recorded_by) == principal(context.caller.author);
    let is_in_force = consent::is_in_force(context, record);
    let needs_witness = is_in_force && consent::has_single_witness(record);
    let post = |action, button: Button| button.post(action, with("id", record.id));

    ui::action_bar(html! {
        @if needs_witness && is_mine {
            (Notice::warning(t!(context, "web-desk-open-bookings-documents", id = record.id)))
        } @else if needs_witness {
            p { (t!(context, "web-desk-countersign-only-also-know")) }
            (post("countersign", Button::submit(t!(context, "web-desk-countersign")).main()))
        }
        @if is_in_force {
            (post("withdraw", Button::submit(t!(context, "web-desk-patient-withdraws"))))
        }
        @if record.dispute_time.is_none() && is_covered {
            (post("dispute", Button::submit(t!(context, "web-desk-patient-denies-giving")).quiet()))
        }
    })
}

fn lookup_page(context: &RequestContext<'_>, error: Option<&str>) -> PageResult {
    let field = Field::text("id", t!(context, "web-desk-consent-number"))
        .hint(t!(context, "web-desk-ask-colleague-recorded"))
        .button(Button::submit(t!(context, "web-desk-open")).main())
        .value(context.fields.text("id"))
        .error(error)
        .required()
        .autofocus(true);

    let form = ui::filter_form("permit", &Fields::default(), field);
    context.page(t!(context, "web-desk-countersign-withdraw"), ui::panel(form))
}

/// Marks the patient who gave the consent in the `id` field as present at the desk for the later
/// calls of this request. Returns the consent's ID.
async fn mark_patient_present(context: &RequestContext<'_>) -> Result<u64, PageError> {
    let record = fetch_consent(context).await?;
    context.mark_present(&record.person);
    Ok(record.id)
}

/// Countersigns the consent `id`.
pub async fn countersign(context: &RequestContext<'_>) -> PageResult {
    let id = mark_patient_present(context).await?;
    rpc_write!(context, Consents.countersign_consent(CountersignConsentRequest { id }))?;
    layout::redirect(&url(id))
}

/// Withdraws the consent `id` on its patient's behalf.
pub async fn withdraw(context: &RequestContext<'_>) -> PageResult {
    let id = mark_patient_present(context).await?;
    let given = consent::consent_statement(context);
    rpc_write!(context, Consents.revoke_consent(RevokeConsentRequest { id, given }))?;
    layout::redirect(&url(id))
}

/// Records the patient's report that they did not give the consent in the `id` field. The patient
/// must be covered by this desk's institution.
pub async fn dispute(context: &RequestContext<'_>) -> PageResult {
    let id = mark_patient_present(context).await?;
    rpc_write!(context, Consents.dispute_consent(DisputeConsentRequest { id }))?;
    layout::redirect(&url(id))
}
