//! A patient's consents, and the log of who accessed their data.

use crate::components::{consent, events, forms, layout};
use crate::limits::EVENTS_SHOWN;
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::fields::with;
use crate::request::portal::HOME;
use crate::translation::capitalize;
use i18n::t;
use maud::{Markup, html};
use std::cmp::Reverse;
use wire::v1;

/// Renders a link to the consents page while a staff-recorded consent is in force.
pub fn staff_consent_notice(context: &RequestContext<'_>, consents: &[v1::Consent]) -> Markup {
    let needs_check = |entry| {
        consent::is_staff_recorded(entry) && consent::is_in_force(context, entry) && !entry.used
    };
    let is_offered = super::family::is_page_available(context, "permissions");
    html! { @if is_offered && consents.iter().any(needs_check) {
        p { a href="permissions" { (t!(context, "web-citizen-staff-recorded-consents")) } }
    } }
}

/// Lists the user's consents and judicial orders. Consents in force come first, and among them
/// those that staff recorded; otherwise the newest is first.
pub async fn list(context: &RequestContext<'_>) -> PageResult {
    let mut permissions = super::own_permissions(context).await?;
    permissions.consents.sort_by_key(|entry| {
        Reverse((consent::is_in_force(context, entry), consent::is_staff_recorded(entry), entry.id))
    });
    let directory = context
        .fetch_directory(permissions.consents.iter().map(|entry| &entry.recorded_at).collect())
        .await?;
    let body = html! {
        @if context.fields.has("reported") {
            (forms::success(t!(context, "web-citizen-we-withdrew-consent")))
        }
        @if !permissions.undecided.is_empty() {
            p { a href="./" { (t!(context, "web-citizen-decide-whether-keep")) } }
        }
        p { (t!(context, "web-citizen-another-institution-serve")) }
        @if permissions.consents.is_empty() { p { (t!(context, "web-citizen-not-given-consent")) } }
        @for entry in &permissions.consents { div.card {
            (consent::summary(context, entry, &directory))
            @if consent::is_in_force(context, entry) && !entry.used {
                @if !entry.commitments.is_empty() {
                    p.hint {
                        (t!(context, "web-citizen-bookings-depend",
                            commitments_count = entry.commitments.len()))
                    }
                }
                (forms::button("withdraw", with("id", entry.id),
                    t!(context, "web-citizen-withdraw-consent")))
            }
            @if consent::is_staff_recorded(entry) && entry.dispute_time.is_none() { details {
                summary { (t!(context, "web-citizen-not-me")) }
                p { (t!(context, "web-citizen-not-give-consent-we")) }
                (forms::button("dispute", with("id", entry.id),
                    t!(context, "web-citizen-yes-report")))
            } }
        } }
        @for entry in &permissions.orders { div.card {
            (consent::render_scope(context, entry.scope.as_ref()))
            p {
                (t!(context, "web-citizen-court-order-issued", case_number = entry.case_number,
                    issuer = entry.issuer))
            }
            @if entry.end_time.is_some() { p { (t!(context, "web-consent-no-longer-valid")) } }
        } }
    };
    context.page(t!(context, "web-citizen-consents"), body)
}

/// Withdraws a consent, then shows any bookings that now need the patient's decision.
pub async fn withdraw(context: &RequestContext<'_>) -> PageResult {
    let (id, given) = (context.required_field("id")?, consent::consent_statement(context));
    let response =
        rpc_write!(context, Consents.revoke_consent(RevokeConsentRequest { id, given }))?;
    if response.undecided > 0 { layout::redirect(HOME) } else { layout::redirect("permissions") }
}

/// Reports that the patient did not give a consent.
pub async fn dispute(context: &RequestContext<'_>) -> PageResult {
    let id = context.required_field("id")?;
    rpc_write!(context, Consents.dispute_consent(DisputeConsentRequest { id }))?;
    layout::redirect("permissions?reported=1")
}

/// Lists the events in which other people read the patient's data or made decisions about the
/// patient.
pub async fn access_log(context: &RequestContext<'_>) -> PageResult {
    let (mut all, mut from) = (Vec::new(), context.fields.text("from").to_owned());
    // Fetch several pages, because most events are the patient's own and are filtered out. Every
    // time the patient views a page, that is logged as a read.
    for _ in 0..10 {
        let (person, page_size) = (context.caller.person.clone(), EVENTS_SHOWN as i32);
        let page =
            rpc!(context, Audit.who_saw(WhoSawRequest { person, page_size, page_token: from }))?;
        all.extend(page.events.into_iter().filter(|entry| entry.author != context.caller.author));
        from = page.next_page_token;
        if from.is_empty() || all.len() >= EVENTS_SHOWN / 5 {
            break;
        }
    }
    let directory = events::fetch_facilities(context, &all).await?;
    let row = |entry: &v1::Event| {
        let [author_facility, target_facility] =
            [&entry.author_facility, &entry.facility].map(|name| directory.get(name));
        let zone = if author_facility.name.is_empty() {
            &entry.time_zone
        } else {
            &author_facility.time_zone
        };
        html! { li { p {
            strong {
                (events::role_label(context, entry.author))
                @if !author_facility.name.is_empty() { ", " (author_facility.display_name) }
            }
            br; (events::describe(context, entry))
            @if !target_facility.name.is_empty() { ": " (target_facility.display_name) }
            @if let Some(basis) = events::legal_basis(context, entry) {
                br; (t!(context, "web-citizen-legal-basis", right = basis))
            }
            br; span.hint {
                (capitalize(&context.date_time(entry.time, zone))) ", " (context.zone_label(zone))
            }
        } } }
    };
    let mut rows: Vec<Markup> = all.iter().map(row).collect();
    rows.dedup_by(|entry, other| entry.0 == other.0);
    let body = html! {
        p {
            (context.translate(if all.is_empty() {
                t!("web-citizen-no-access-others-part")
            } else {
                t!("web-citizen-newest-first-excluding-own")
            }))
        }
        ul.rows { @for row in rows { (row) } }
        @if !from.is_empty() {
            p {
                a href=(with("from", &from).to_url("seen")) {
                    (t!(context, "web-citizen-see-older-entries"))
                }
            }
        }
    };
    context.page(t!(context, "web-citizen-accessed-data"), body)
}
