//! Calendar subscriptions: a secret URL with the appointments of a citizen or of a `service`.

use crate::components::{icalendar, layout};
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::fields::Flag;
use crate::ui::{self, Button, Notice};
use i18n::t;
use maud::html;
use serde::Deserialize;

/// Renders the buttons that create or revoke the calendar subscription URL.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let fields = context.fields.only(&["service"]);
    let body = html! {
        @if context.fields.has("ended") { (Notice::success(t!(context, "web-link-disabled"))) }
        p { (t!(context, "web-phone-calendar-show")) }
        small { (t!(context, "web-creating-new-link-disables")) }
        (ui::form("subscription", fields, html! {
            (Button::submit(t!(context, "web-create-link")).main())
            (Button::submit(t!(context, "web-disable-link")).value("end", 1))
        }))
    };
    context.page(t!(context, "web-appointments-calendar"), ui::panel(body))
}

#[derive(Deserialize)]
struct Change {
    #[serde(default)]
    service: String,
    end: Flag,
}

/// Creates or revokes the calendar subscription URL.
pub async fn create_or_revoke(context: &RequestContext<'_>) -> PageResult {
    let Change { service, end } = context.form()?;
    if end.is_set() {
        rpc_write!(context, Access.end_calendar(EndCalendarRequest { service }))?;
        return layout::redirect(
            &context.fields.only(&["service"]).with("ended", 1).to_url("subscription"),
        );
    }
    let path = rpc_write!(context, Access.share_calendar(ShareCalendarRequest { service }))?.path;
    let url = format!("://{}{path}&lang={}", context.host(), context.language.code());
    let body = html! {
        (Button::link(t!(context, "web-add-my-calendar"), format!("webcal{url}")).main())
        p { (t!(context, "web-paste-link-into-calendar")) }
        pre { (context.scheme()) (url) }
        (Notice::warning(t!(context, "web-anyone-link-see-times")))
    };
    context.page(t!(context, "web-appointments-calendar"), ui::panel(body))
}

/// Serves the calendar identified by the `secret` field. Its entries omit facility names and
/// specialties, because third-party calendar servers fetch it.
pub async fn feed(context: &RequestContext<'_>) -> PageResult {
    let response = rpc!(
        context,
        Access.get_calendar(GetCalendarRequest { secret: context.required_field("secret")? })
    )?;
    let events = response
        .entries
        .iter()
        .map(|entry| icalendar::format_event(context, entry, &[], response.personal));
    let properties = [
        ("X-WR-CALNAME", t!(context, "web-appointments")),
        ("REFRESH-INTERVAL;VALUE=DURATION", "PT1H"),
    ];
    Ok(layout::content_response(
        icalendar::MEDIA_TYPE,
        icalendar::format_calendar(&properties, &events.collect::<String>()),
    ))
}
