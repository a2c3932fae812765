//! Records the consent that a study, a medicine or a document of another institution needs.

use super::{frame, parts};
use crate::components::{consent, layout, places};
use crate::request::calls::{allow_stale, reference_by_id};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::ui::{self, Button, Field, Notice};
use api::convert::consent_term::CARE_DAYS;
use api::names::NameField;
use api::v1::{self, Purpose};
use i18n::{Message, t};
use maud::{Html, html};

/// The fields of the page to which the form returns: its patient, and a study's search.
const KEPT: &[&str] = &["case", "id", "kind", "visit"];

/// Returns the purposes of a list's consent, and their description.
fn terms(page: &str) -> Option<(&'static [Purpose], Message)> {
    match page {
        "medicines" => Some((&[Purpose::Prescription], t!("web-care-consent-medicines"))),
        "documents" => Some((&[Purpose::Records], t!("web-care-consent-documents"))),
        "studies" | "study-search" => {
            Some((&[Purpose::Booking, Purpose::ReferralDocuments], t!("web-care-consent-studies")))
        }
        _ => None,
    }
}

/// Renders the form for the consent that the list `page` needs. It starts open if `is_needed`.
pub async fn form(
    context: &RequestContext<'_>,
    page: &str,
    is_needed: bool,
) -> Result<Html, PageError> {
    let (_, purpose) = terms(page).ok_or(PageError::NotFound)?;
    let consistency = allow_stale();
    let all = rpc!(context, Catalogue.list_institutions(ListInstitutionsRequest { consistency }))?;
    let codes = all.institutions.iter().map(|it| it.name.code());
    let options = codes.map(|code| (code.into(), places::institution_label(code).into()));
    let purpose = context.translate(purpose);
    let evidence = match page {
        "studies" | "study-search" => t!(context, "web-care-consent-study-evidence"),
        _ => t!(context, "web-care-consent-evidence"),
    };

    let fields = html! {
        p { (t!(context, "web-care-consent-terms", purpose, days = CARE_DAYS)) }
        (parts::select(context, "institution", t!("care-column-institution"), options)
            .value(&context.caller.institution_code))
        @if frame::is_citizen(context) {
            (ui::action_bar(Button::submit(t!(context, "web-consent-yes-i-consent"))))
        } @else {
            (Field::text("code", t!(context, "web-desk-credential-code")).hint(evidence))
            (ui::action_bar(Button::submit(t!(context, "web-consent-patient-consents"))))
        }
    };
    let form = ui::form("care-consent", context.fields.only(KEPT).with("to", page), fields);
    Ok(html! {
        @if let Some(id) = context.fields.parsed::<u64>("consent") {
            (Notice::success(t!(context, "web-care-consent-recorded", id)))
        }
        (ui::disclosure("consent", t!(context, "web-care-consent"), is_needed, form))
    })
}

#[derive(serde::Deserialize)]
struct ConsentForm {
    to: String,
    institution: String,
    #[serde(default)]
    code: String,
}

/// Records the consent of the submitted form.
pub async fn grant(context: &RequestContext<'_>) -> PageResult {
    let person = frame::patient(context)?.ok_or(PageError::NotFound)?;
    let form: ConsentForm = context.form()?;
    let (purposes, _) = terms(&form.to).ok_or(PageError::NotFound)?;
    let term = v1::ConsentTerm { kind: v1::ConsentTermKind::Care.into(), base_time: None };
    let scope = v1::Scope {
        purposes: purposes.iter().map(|purpose| i32::from(*purpose)).collect(),
        institution_codes: vec![form.institution],
        ..Default::default()
    };

    let granted = rpc_write!(
        context,
        Consents.grant_consent(GrantConsentRequest {
            person: reference_by_id(&person),
            scope: Some(scope),
            term: Some(term),
            given: consent::consent_statement(context),
            credential_code: form.code.trim().to_owned(),
        })
    )?;
    layout::redirect(&context.fields.only(KEPT).with("consent", granted.id).to_url(&form.to))
}
