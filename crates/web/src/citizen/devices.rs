//! The devices on which the citizen's apps stay signed in, and signing out of them.

use crate::components::layout;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::{Fields, with};
use crate::ui::{self, Button, Card, Icon, Item, Notice, Tag};
use api::v1::{self, ErrorReason};
use calendar::Zone;
use i18n::t;
use maud::html;

pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let sessions = rpc_list!(context, Access.list_sessions(ListSessionsRequest {}).sessions);
    let rows = sessions.iter().rev().map(|it| row(context, it)).collect::<Result<Vec<_>, _>>()?;

    let everywhere = html! {
        p { (t!(context, "web-citizen-devices-all-effect")) }
        (Button::submit(t!(context, "web-citizen-devices-all-confirm")).danger()
            .post("sign-out-all", Fields::default()))
    };
    let body = html! {
        @if context.fields.has("signed_out") {
            (Notice::success(t!(context, "web-citizen-devices-signed-out")))
        }
        @if rows.is_empty() {
            (ui::empty_state(Icon::Phone, t!(context, "web-citizen-devices-none"), ""))
        } @else {
            (Card::default().id("devices").list(rows))
        }
        p.soft { (t!(context, "web-citizen-devices-lost")) }
        (ui::disclosure("everywhere", t!(context, "web-citizen-devices-all"), false, everywhere))
    };
    context.page(t!(context, "web-citizen-devices"), body)
}

fn row(context: &RequestContext<'_>, session: &v1::Session) -> Result<Item, PageError> {
    let zone = Zone::MEXICO_CITY.name();
    let started = context.date_time(session.create_time.required("create_time")?, zone);
    let used = context.date_time(session.renew_time.required("renew_time")?, zone);
    let began = match session.sign_in_method() {
        v1::SignInMethod::LlaveMx => t!(context, "web-citizen-devices-by-llave-mx", time = started),
        _ => t!(context, "web-citizen-devices-by-code", time = started),
    };

    let name = &session.device_display_name;
    let label = html! { (t!(context, "web-citizen-devices-sign-out")) span.sr { ": " (name) } };
    let detail = html! {
        small { (began) }
        small { (t!(context, "web-citizen-devices-last-used", time = used)) }
        @if !session.verified { (Tag::pending(t!(context, "web-citizen-devices-unverified"))) }
    };
    Ok(Item::new(name)
        .lead(ui::disc(Icon::Phone))
        .detail(detail)
        .below(Button::submit(label).post("sign-out-device", with("name", &session.name))))
}

pub async fn sign_out(context: &RequestContext<'_>) -> PageResult {
    let name = context.required_field("name")?;
    match rpc_write!(context, Access.revoke_session(RevokeSessionRequest { name })) {
        Err(error) if error.reason() != Some(ErrorReason::UnknownSession) => Err(error),
        _ => layout::redirect("devices?signed_out=1"),
    }
}

/// Signs out of every device, and of this browser.
pub async fn sign_out_everywhere(context: &RequestContext<'_>) -> PageResult {
    rpc_write!(context, Access.revoke_all_sessions(RevokeAllSessionsRequest {}))?;
    context.set_cookie(&context.home_path(), "login", "");
    layout::redirect("sign-in?everywhere=1")
}
