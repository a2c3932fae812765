//! The case summary for the receiving facility: the patient's age, sex and reason for care.

use super::case;
use super::{details, pathways, patient, referral};
use crate::components::patients::PatientsByCase;
use crate::components::{layout, places};
use crate::request::calls::{FacilityDirectory, linearizable};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::with;
use crate::ui::{self, Button, Field, Notice};
use api::convert::need::need_excludes_age;
use api::convert::ward_table::ward_excludes_age;
use api::names::{Name, NameField};
use api::v1::{self, CommitmentStatus as Status};
use i18n::t;
use input::values::need::ParsedNeed;
use maud::{Html, html};
use output::tables;
use prost::bytes::Bytes;
use serde::Deserialize;

/// Stores the case summary of a hold, booking or referral. It uses the
/// form's second request ID (step 1), because the first one may have been used to create `item`.
pub async fn put(
    context: &RequestContext<'_>,
    item: &str,
    summary: v1::CaseSummary,
) -> Result<v1::ChangeResponse, PageError> {
    let name = item.to_owned();
    let summary = Some(summary);
    let request_id = context.request_id(1)?;
    rpc!(context, Details.put_case_summary(PutCaseSummaryRequest { name, summary, request_id }))
}

/// Renders a warning if the case summary could not be sent to the receiving facility.
pub fn send_failure_alert(context: &RequestContext<'_>) -> Html {
    html! { @if context.fields.has("unsent") {
        (Notice::error(t!(context, "web-desk-summary-not-sent")))
    } }
}

/// Returns whether the bed that a referral has, or is searching for, does not fit the patient's
/// age. A listed referral omits its ward, so its need is compared. Once the patient arrives, only
/// the ward can act.
pub fn has_age_mismatch(
    item: &v1::Referral,
    patients: &PatientsByCase,
    directory: &FacilityDirectory,
) -> bool {
    if item.stage() >= v1::ReferralStage::Arrived {
        return false;
    }
    let age_years = patients.age_years(&item.name);
    let Some(offer) = referral::accepted_offer(item) else {
        return item.need.as_ref().is_some_and(|need| need_excludes_age(need, age_years));
    };
    let ward = places::service_kind(directory.get(&offer.service), &offer.service);
    ward_excludes_age(ward, age_years)
}

/// Renders the form that corrects the summary of `item`.
pub fn form(context: &RequestContext<'_>, patients: &PatientsByCase, item: &str) -> Html {
    // The form would replace a summary that could not be read.
    if patients.is_incomplete() {
        return html! {};
    }
    // Hide the form under a `for-KEY/` path, because `enter_case` does not allow its action there.
    if !context.caller.details_enabled || !context.subject_key.is_empty() {
        return html! {};
    }

    let mut fields = with("item", item);
    let mut age = Field::input("number", "age", t!(context, "web-desk-age-years")).min(0);
    let mut sex = details::sex_select(context);
    let mut reason = Field::text_area("reason", t!(context, "web-desk-reason"));
    if let Some(summary) = patients.summary(item) {
        fields = fields.with("visit_type", summary.visit_type);
        sex = sex.value(summary.sex);
        reason = reason.value(&summary.reason);
    }
    if let Some(years) = patients.age_years(item) {
        age = age.value(years);
    }

    let content = html! {
        (ui::field_grid(html! { (age) (sex) }))
        (reason.hint(t!(context, "web-desk-reason-hint")))
        (Button::submit(t!(context, "web-desk-send-summary")))
    };
    let form = ui::form("summary", fields, content);
    ui::disclosure("summary", t!(context, "web-desk-correct-summary"), false, form)
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Correction {
    item: String,
    age: Option<String>,
    sex: i32,
    reason: String,
    visit_type: i32,
}

/// Replaces the summary of the hold, booking or referral in the `item` field.
pub async fn save(context: &RequestContext<'_>) -> PageResult {
    let Correction { ref item, age, sex, reason, visit_type } = context.form()?;
    let age_years = age
        .map(|age| age.trim().parse())
        .transpose()
        .map_err(|_| context.input_error(t!("web-desk-age-not-number")))?;
    let summary = v1::CaseSummary { age_years, sex, reason: reason.trim().into(), visit_type };
    let saved = put(context, item, summary.clone()).await?;

    let url = with("id", item.id()).with("at", saved.revision).to_url(case::page_of(item));
    let suggested: Vec<_> = saved.suggested_pathways().collect();
    match Box::pin(pathway_question(context, item, summary, &suggested, &url)).await? {
        Some(question) => context.page(t!(context, "pathway-choose"), question),
        None => layout::redirect(&url),
    }
}

/// Asks about each pathway that a corrected reason newly suggests.
async fn pathway_question(
    context: &RequestContext<'_>,
    item: &str,
    summary: v1::CaseSummary,
    suggested: &[v1::Pathway],
    back: &str,
) -> Result<Option<Html>, PageError> {
    if suggested.is_empty() {
        return Ok(None);
    }

    let Some(mut bed) = AwaitedBed::fetch(context, item).await? else { return Ok(None) };
    if bed.referral.is_none() {
        // Only a referral passes its summary on to the search.
        bed.need.summary = summary;
    }

    let question = html! {
        @for pathway in suggested {
            @let name = context.cell_text(tables::pathways::pathway((*pathway).into()));
            (Notice::warning(t!(context, "pathway-suggested-by-correction", name)))
            (bed.accept_button(context, *pathway, &t!(context, "pathway-accept", name)))
        }
        (Button::link(t!(context, "pathway-keep-request"), back))
    };
    Ok(Some(question))
}

/// A bed that is requested, held or booked for a patient who has not arrived.
struct AwaitedBed {
    person: Bytes,
    need: ParsedNeed,
    referral: Option<u64>,
}

impl AwaitedBed {
    async fn fetch(context: &RequestContext<'_>, item: &str) -> Result<Option<Self>, PageError> {
        let mut name = item.to_owned();
        if !matches!(item.resource(), Some(Name::Referral(_))) {
            let response = context.fetch_booking(item, linearizable()).await?;
            let booking = response.commitment.required("commitment")?;
            if booking.referral.is_empty() {
                let is_awaited = booking.slot_start_time.is_none()
                    && matches!(booking.status(), Status::Held | Status::Booked);
                let person = booking.person;
                let need = ParsedNeed::default();
                return Ok(is_awaited.then_some(Self { person, need, referral: None }));
            }
            name = booking.referral;
        }

        let id = name.number().ok_or(PageError::NotFound)?;
        let item = referral::fetch(context, id).await?;
        let stored = item.need.as_ref().required("need")?;
        let need = ParsedNeed::from_need(stored, item.urgency);
        let is_awaited = need.bed.area != 0 && item.stage() < v1::ReferralStage::Arrived;
        Ok(is_awaited.then_some(Self { person: item.person, need, referral: Some(id) }))
    }

    /// Renders the yes. A bed without a referral has no pathway, so it opens the patient's search.
    fn accept_button(
        &self,
        context: &RequestContext<'_>,
        pathway: v1::Pathway,
        label: &str,
    ) -> Html {
        if let Some(id) = self.referral {
            return Button::submit(label)
                .value("pathway", pathway as i32)
                .post("referral-pathway", with("id", id));
        }

        let mut need = self.need.clone();
        pathways::toggle(&mut need, pathway);
        patient::open_case_button(&self.person, with("need", need.to_text(context.language)), label)
    }
}
