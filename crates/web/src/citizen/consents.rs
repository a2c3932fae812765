//! A patient's consents and the judicial orders about them.

use super::Paging;
use crate::components::{consent, layout};
use crate::limits::CONSENTS_SHOWN;
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::fields::with;
use crate::request::portal::HOME;
use crate::ui::{self, Button, Icon, Notice};
use api::Order as _;
use api::v1;
use i18n::t;
use maud::{Html, html};
use std::cmp::Reverse;

/// Lists the user's consents and judicial orders. Consents in force come first, and among them
/// those that staff recorded; otherwise the newest is first.
pub async fn list(context: &RequestContext<'_>) -> PageResult {
    let mut permissions = super::fetch_own_permissions(context).await?;
    permissions.consents.order_by_key(|entry| {
        Reverse((consent::is_in_force(context, entry), consent::is_staff_recorded(entry), entry.id))
    });
    let (shown, more) =
        context.form::<Paging>()?.split(context, &permissions.consents, CONSENTS_SHOWN);
    let directory =
        context.fetch_directory(shown.iter().map(|it| &it.recorded_at).collect()).await?;

    let body = html! {
        @if context.fields.has("reported") {
            (Notice::success(t!(context, "web-citizen-we-withdrew-consent")))
        }
        @if !permissions.undecided.is_empty() {
            (Button::link(t!(context, "web-citizen-decide-whether-keep"), HOME).main())
        }
        p.soft { (t!(context, "web-citizen-another-institution-serve")) }
        @if permissions.consents.is_empty() {
            (ui::empty_state(Icon::Shield, t!(context, "web-citizen-not-given-consent"), ""))
        }
        @for entry in shown { (ui::panel(html! {
            (consent::summary(context, entry, &directory)) (actions(context, entry))
        })) }
        (more)
        @for order in &permissions.orders { (ui::panel(html! {
            (consent::render_scope(context, order.scope.as_ref()))
            p { (t!(context, "web-citizen-court-order-issued", case_number = order.case_number,
                issuer = order.issuer)) }
            @if order.end_time.is_some() { b { (t!(context, "web-consent-no-longer-valid")) } }
        })) }
    };
    context.page(t!(context, "web-citizen-consents"), body)
}

fn actions(context: &RequestContext<'_>, entry: &v1::Consent) -> Html {
    let id = with("id", entry.id);
    let commitments_count = entry.commitments.len();
    let report = html! {
        p { (t!(context, "web-citizen-not-give-consent-we")) }
        (Button::submit(t!(context, "web-citizen-yes-report")).post("dispute", id.clone()))
    };

    html! {
        @if consent::is_usable(context, entry) {
            @if commitments_count > 0 {
                small { (t!(context, "web-citizen-bookings-depend", commitments_count)) }
            }
            (Button::submit(t!(context, "web-citizen-withdraw-consent")).post("withdraw", id))
        }
        @if consent::is_staff_recorded(entry) && entry.dispute_time.is_none() {
            @let label = t!(context, "web-citizen-not-me");
            (ui::disclosure(&format!("dispute-{}", entry.id), label, false, report))
        }
    }
}

/// Withdraws a consent, then shows any bookings that now need the patient's decision.
pub async fn withdraw(context: &RequestContext<'_>) -> PageResult {
    let id = context.required_field("id")?;
    let given = consent::consent_statement(context);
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
