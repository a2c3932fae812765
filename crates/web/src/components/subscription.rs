//! Calendar subscriptions: a secret URL with the appointments of a citizen or of a `service`.

use crate::components::{forms, frame, icalendar};
use crate::request::failure::Answer;
use crate::request::visit::Visit;
use i18n::t;
use maud::html;

/// Renders the buttons that create or revoke the URL.
pub async fn page(visit: &Visit<'_>) -> Answer {
    let named = visit.fields.only(&["service"]);
    let body = html! {
        @if visit.fields.has("ended") { (forms::done(t!(visit, "web-address-no-longer-works"))) }
        p {
            (t!(visit, "web-telephone-calendar-show")) " "
            (t!(visit, "web-new-address-former-stops"))
        }
        div.actions {
            (forms::main_button("subscription", named.clone(), t!(visit, "web-make-address")))
            (forms::button("subscription", named.with("end", 1), t!(visit, "web-end-address")))
        }
    };
    visit.page(t!(visit, "web-appointments-calendar"), body)
}

/// Creates or revokes the URL.
pub async fn change(visit: &Visit<'_>) -> Answer {
    let service = visit.fields.text("service").to_owned();
    if visit.fields.has("end") {
        change!(visit, Access.end_calendar(EndCalendarRequest { service }))?;
        return frame::see(&visit.fields.only(&["service"]).with("ended", 1).to("subscription"));
    }
    let path = change!(visit, Access.share_calendar(ShareCalendarRequest { service }))?.path;
    let address = format!("://{}{path}&lang={}", visit.host(), visit.language.code());
    let body = html! {
        p { a.button.main href={ "webcal" (address) } { (t!(visit, "web-add-my-calendar")) } }
        p { (t!(visit, "web-paste-address-into")) }
        pre { (visit.scheme()) (address) }
        p { (t!(visit, "web-anyone-address-sees-times")) }
    };
    visit.page(t!(visit, "web-appointments-calendar"), body)
}

/// Serves the calendar of a `secret`. It also omits facility names, because third-party servers
/// fetch it.
pub async fn feed(visit: &Visit<'_>) -> Answer {
    let found =
        ask!(visit, Access.get_calendar(GetCalendarRequest { secret: visit.needs("secret")? }))?;
    let events = found.entries.iter().map(|one| icalendar::event(visit, one, &[], found.personal));
    let properties = [
        ("X-WR-CALNAME", t!(visit, "web-appointments")),
        ("REFRESH-INTERVAL;VALUE=DURATION", "PT1H"),
    ];
    Ok(frame::content(icalendar::KIND, icalendar::whole(&properties, &events.collect::<String>())))
}
