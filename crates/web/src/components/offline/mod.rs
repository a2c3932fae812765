//! What every page of a device that works without internet has: its cookie and its banner.

mod cookie;

pub use cookie::{device, keep_device};

use crate::request::context::RequestContext;
use crate::request::portal::Portal;
use crate::ui::{Button, Icon};
use i18n::t;
use maud::{Html, html};

/// The page that works without internet, in the ward's portal.
pub const PAGE: &str = "offline";

/// Stands in a message for a value that only the browser knows.
pub const VALUE: &str = "%value%";

/// Renders a text whose each [`VALUE`] the script fills in with the next of these values.
pub fn with_values(text: &str, names: &[&str]) -> Html {
    html! { @for (index, part) in text.split(VALUE).enumerate() {
        @if let Some(name) = index.checked_sub(1).and_then(|index| names.get(index)) {
            span data-value=(name) {}
        }
        (part)
    } }
}

/// Returns whether a page needs `offline.js`. Every page of a device deletes old lists.
pub fn is_active(context: &RequestContext<'_>) -> bool {
    device(context).is_some() || (context.portal.is_some() && context.page == PAGE)
}

/// Renders the banner, of which `offline.js` shows the part for the connection's state.
pub fn banner(context: &RequestContext<'_>) -> Html {
    if !is_active(context) {
        return html! {};
    }
    let home = Portal::Ward.path();
    let waiting = html! { p.b data-if="waiting" {
        (with_values(&t!(context, "web-offline-waiting", number = VALUE), &["waiting"]))
    } };
    let retry = Button::submit(t!(context, "web-offline-retry")).icon(Icon::Swap).value("retry", 1);
    let open = Button::link(t!(context, "web-offline-open"), format!("{home}{PAGE}"));
    let sign_in = Button::link(t!(context, "web-offline-sign-in"), format!("{home}sign-in"));

    html! { aside.screen id="link" aria-label=(t!(context, "web-offline-open")) hidden {
        div.connection role="status" data-if="lost" {
            (Icon::Offline)
            b { (with_values(&t!(context, "web-offline-lost", time = VALUE), &["since"])) } " "
            @if context.page == PAGE {
                p.grow { (t!(context, "web-offline-lost-advice")) } (waiting) (retry)
            } @else {
                p.grow { (t!(context, "web-offline-lost-elsewhere")) } (waiting) (open)
            }
        }
        div.connection role="status" data-if="sending" {
            (Icon::Time) b { (t!(context, "web-offline-sending")) } " "
            p.grow data-value="error" {} (waiting) (retry)
        }
        div.connection role="status" data-if="session" {
            (Icon::Warning) b { (t!(context, "web-offline-session")) } " "
            p.grow { (t!(context, "web-offline-session-advice")) } (waiting)
            @if context.page != "sign-in" { (sign_in) }
        }
    } }
}
