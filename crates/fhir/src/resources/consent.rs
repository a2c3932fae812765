//! Consent: a person's permission for care at other institutions.

use super::patient::{self, Patient};
use crate::context::Context;
use crate::error::Result;
use crate::parameters::Parameter;
use crate::reply::{Page, select_page};
use crate::terminology::{LOINC, PURPOSE, hl7_concept, patient_reference, reference};
use crate::{ids, time};
use api::names::NameField;
use api::v1;
use serde_json::{Value, json};

/// The search parameters.
pub const SEARCH: &[Parameter] =
    &[patient::BY_ID, patient::BY_CURP, Parameter::new("status", "token")];

/// The LOINC code of a consent document.
const CONSENT_DOCUMENT: &str = "59284-0";

/// Reads a consent.
pub async fn read(context: &Context) -> Result<Value> {
    let id = context.parse_id(ids::number)?;
    let response = rpc!(context, Consents.get_consent(GetConsentRequest { id }))?;
    Ok(resource(context, &response.consent.unwrap_or_default()))
}

/// Searches a patient's consents, including past ones.
pub async fn search(context: &Context) -> Result<Page> {
    let by = context.parameters.exactly_one(&["patient", "patient.identifier"])?;
    let statuses = context.parameters.statuses(&["active", "inactive"])?;
    let id = patient::searched(context, by).await?;
    let person = Patient::Id(id).message();
    let mut all = rpc!(context, Consents.get_permissions(GetPermissionsRequest { person }))?;
    all.consents.retain(|consent| statuses.contains(&status(context, consent)));
    let (consents, next) = select_page(context, all.consents, |consent| consent.id)?;
    Ok(Page::new(consents.iter().map(|consent| resource(context, consent)), next).about(id))
}

fn status(context: &Context, consent: &v1::Consent) -> &'static str {
    let until = consent.scope.as_ref().and_then(|scope| time::moment(scope.until_time));
    let has_expired = until.is_some_and(|until| until <= context.now);
    if consent.revoke_time.is_some() || consent.used || has_expired { "inactive" } else { "active" }
}

fn resource(context: &Context, consent: &v1::Consent) -> Value {
    let scope = consent.scope.clone().unwrap_or_default();
    let instant = |time| time::instant(time, "");
    let actors = scope.institution_codes.iter().map(|code| {
        let role = hl7_concept("v3-ParticipationType", "IRCP");
        json!({ "role": role, "reference": reference("Organization", code) })
    });
    let purposes =
        scope.purposes.iter().map(|purpose| PURPOSE.coding(*purpose, context.language()));
    json!({
        "resourceType": "Consent",
        "id": consent.id.to_string(),
        "status": status(context, consent),
        "scope": hl7_concept("consentscope", "patient-privacy"),
        "category": [{ "coding": [{ "system": LOINC, "code": CONSENT_DOCUMENT }] }],
        "patient": patient_reference(&consent.person),
        "dateTime": instant(consent.grant_time),
        "organization": [reference("Organization", consent.recorded_at.clues())],
        "policyRule": hl7_concept("v3-ActCode", "OPTIN"),
        "provision": {
            "period": { "start": instant(scope.from_time), "end": instant(scope.until_time) },
            "actor": actors.collect::<Vec<_>>(),
            "purpose": purposes.collect::<Vec<_>>(),
        },
    })
}
