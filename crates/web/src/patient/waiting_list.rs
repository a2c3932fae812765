//! The form with which staff put a patient on a waiting list, or change their entry.

use super::registration::consent_choices;
use super::require_case;
use crate::components::booking::waiting;
use crate::components::page::Page;
use crate::components::{consent, layout, patients, places};
use crate::request::calls::reference_by_id;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::ui::{self, Button, Field, Notice};
use api::convert::consent_term::CARE_DAYS;
use api::v1::{self, ErrorReason, Purpose};
use i18n::t;
use maud::html;
use prost::bytes::Bytes;

pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let case = require_case(context)?;
    let person = case.person();
    let back = case.query().to_url("patient");
    let service = context.fields.text("service");

    let mut values = context.fields.clone();
    let mut failure = None;
    if context.is_post() {
        record_consent(context, &person).await?;
        values = values.with("consent", "");
        match waiting::submit(context, person.clone()).await {
            Ok(()) => return layout::redirect(&back),
            Err(error) if error.is_retryable() => return Err(error),
            Err(error) if lacks_consent(&error) => {
                failure = Some(Notice::error(t!(context, "web-patient-wait-consent-needed")));
            }
            Err(error) => failure = Some(Notice::error(error.message(context))),
        }
    } else if !service.is_empty() {
        values =
            waiting::initial_values(waiting::fetch_entry(context, service, &person).await?, None);
    }

    let is_waiting = values.has("first_date");
    let facility =
        context.facility(if is_waiting { service } else { &context.caller.facility }).await?;
    let patient = context.fetch_patient(&person).await?;

    let services = places::clinics(&facility)
        .filter(|it| !is_waiting || it.name == service)
        .map(|it| (&it.name, context.service_label(&facility, &it.name)));
    let content = ui::panel(html! {
        (ui::optional(failure))
        (Field::select("service", t!(context, "web-patient-service"), services).value(service))
        (waiting::inputs(context, &values))
        @if !patient.as_ref().is_some_and(|it| it.covered) {
            @let institution = places::institution_label(&context.caller.institution_code);
            @let question = t!(context, "web-patient-wait-consent", institution, days = CARE_DAYS);
            (consent_choices(context, &question, &values))
        }
        (ui::action_bar(html! {
            (Button::submit(t!(context, "web-ward-save")).value("join", 1).main())
            @if is_waiting { (Button::submit(t!(context, "web-patient-wait-leave"))) }
        }))
    });
    Page::new(t!(context, "web-patient-wait-list"))
        .subtitle(patients::banner(context, &case, patient.as_ref()).name)
        .back(back)
        .render(context, ui::form("waiting-list", case.query(), content))
}

fn lacks_consent(error: &PageError) -> bool {
    matches!(
        error.reason(),
        Some(
            ErrorReason::NeedsPermission
                | ErrorReason::NotCountersigned
                | ErrorReason::PermissionTooShort
        )
    )
}

/// Records the consent that the form states, if any. The patient leaves the list when it ends.
async fn record_consent(context: &RequestContext<'_>, person: &Bytes) -> Result<(), PageError> {
    let channel = context.fields.parsed::<i32>("consent").filter(|_| context.fields.has("join"));
    let Some(channel @ 1..) = channel else { return Ok(()) };

    let term = v1::ConsentTerm { kind: v1::ConsentTermKind::Care.into(), base_time: None };
    let scope = v1::Scope {
        purposes: vec![Purpose::Booking.into(), Purpose::Teleconsultation.into()],
        institution_codes: vec![context.caller.institution_code.clone()],
        ..Default::default()
    };
    rpc!(
        context,
        Consents.grant_consent(GrantConsentRequest {
            person: reference_by_id(person),
            scope: Some(scope),
            term: Some(term),
            given: consent::consent_statement(context).map(|it| v1::Utterance { channel, ..it }),
            request_id: context.request_id(1)?,
        })
    )
    .map(drop)
}
