//! The referral's page that the sending desk and the receiving ward share, with its forms.

pub mod assignment;
pub mod closing;
pub mod coordination;
mod counter_referral;
mod findings;
mod history;
pub mod next_step;
mod note_form;
mod notes;
pub mod page;
pub mod pathway_answers;
pub mod receiver_consent;
pub mod send;
pub mod status;
pub mod typed;
pub mod ward_fit;
pub mod worklist;

use crate::components::{layout, live, pathway};
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::{Fields, with};
use crate::request::portal::Portal;
use crate::ui::Notice;
use api::names::Name;
use api::v1;
use i18n::t;

routes! {
    GET "referrals" => worklist::page;
    GET "referral-note" => note_form::page;
    POST "referral-note" => note_form::submit;
    GET "referral-return" => counter_referral::page;
    POST "referral-return" => counter_referral::submit;
    GET "referral-print" => page::printout;
    POST "referral-triage" => raise_triage;
    POST "referral-pathway" => pathway_answers::set_pathway;
    GET "referral-onset" => pathway_answers::onset_page;
    POST "referral-onset" => pathway_answers::onset_page;
    POST "referral-admit" => admit;
    GET "referral-live" => stream;
}

/// Whether the request is for one of these pages. Each portal serves `referral` itself, to add its
/// own actions.
pub fn handles(context: &RequestContext<'_>) -> bool {
    matches!(context.portal, Some(Portal::Desk | Portal::Ward))
        && (context.page == "referrals" || context.page.starts_with("referral-"))
}

/// Returns the URL of a referral's page.
pub fn url(id: impl std::fmt::Display) -> String {
    with("id", id).to_url("referral")
}

/// Puts a patient's wristband, if they have one, before their case's number.
pub fn with_wristband(context: &RequestContext<'_>, number: String, wristband: &str) -> String {
    if wristband.is_empty() {
        return number;
    }
    format!("{} {wristband} · {number}", t!(context, "incident-wristband"))
}

/// Fetches the referral in the `id` field.
pub async fn fetch_referral(context: &RequestContext<'_>) -> Result<v1::Referral, PageError> {
    fetch(context, context.required_field("id")?).await
}

/// Fetches a referral by ID.
pub async fn fetch(context: &RequestContext<'_>, id: u64) -> Result<v1::Referral, PageError> {
    let name = Name::Referral(id).to_string();
    let consistency = linearizable();
    let response = rpc!(context, Referrals.get_referral(GetReferralRequest { name, consistency }))?;
    response.referral.required("referral")
}

/// Fetches the referrals that have an unanswered offer or a place at the caller's facility.
pub async fn fetch_incoming(
    context: &RequestContext<'_>,
    consistency: Option<v1::Consistency>,
) -> Result<Vec<v1::Referral>, PageError> {
    Ok(rpc_list!(
        context,
        Referrals
            .list_referrals(ListReferralsRequest {
                asked: context.caller.facility.clone(),
                without_people: true,
                consistency,
            })
            .referrals
    ))
}

/// Returns the fields of a form that calls [`redirect`], unless the referral changes first.
pub fn redirect_fields(referral: &v1::Referral, ward: &str) -> Fields {
    seen_fields(referral).with("ward", ward)
}

/// Returns the fields that name a referral in the state that the page shows.
pub fn seen_fields(referral: &v1::Referral) -> Fields {
    with("id", referral.id).with("etag", &referral.etag)
}

/// Returns the state of the referral that the submitted form showed.
pub fn seen_etag(context: &RequestContext<'_>) -> Result<String, PageError> {
    context.required_field("etag")
}

/// Says that a form was not applied, because the referral had changed.
pub fn changed_notice(context: &RequestContext<'_>) -> Notice {
    Notice::error(t!(context, "web-referral-changed-meanwhile"))
}

/// Books `ward` for a referral, in place of its current bed.
pub async fn redirect(
    context: &RequestContext<'_>,
    id: u64,
    ward: &str,
) -> Result<v1::ReferralChangeResponse, PageError> {
    let name = Name::Referral(id).to_string();
    let ward = ward.to_owned();
    let expected_tier = pathway::expected_tier(context)?;
    let overcapacity = context.fields.has("overcapacity");
    let etag = seen_etag(context)?;
    rpc_write!(
        context,
        Referrals.redirect_referral(RedirectReferralRequest {
            name,
            ward,
            expected_tier,
            overcapacity,
            etag
        })
    )
}

fn requested_name(context: &RequestContext<'_>) -> Result<String, PageError> {
    Ok(Name::Referral(context.required_field::<u64>("id")?).to_string())
}

/// Applies the findings of the newest transfer note, which never lower the level that staff chose.
async fn raise_triage(context: &RequestContext<'_>) -> PageResult {
    let name = requested_name(context)?;
    let notes = notes::fetch(context, &name).await?.notes;
    let note = notes::latest(&notes, v1::NoteKind::Transfer);
    let findings = note.and_then(|note| note.content.as_ref()?.findings.clone());
    let etag = seen_etag(context)?;
    let changed = rpc_write!(
        context,
        Referrals.triage_referral(TriageReferralRequest { name, findings, etag })
    )?;
    layout::redirect(&url(changed.id))
}

async fn admit(context: &RequestContext<'_>) -> PageResult {
    let name = requested_name(context)?;
    let stage = v1::ReferralStage::Admitted.into();
    let changed =
        rpc_write!(context, Referrals.advance_referral(AdvanceReferralRequest { name, stage }))?;
    layout::redirect(&url(changed.id))
}

async fn stream(context: &RequestContext<'_>) -> PageResult {
    live::resource_stream(context, fetch_referral(context).await?.name)
}
