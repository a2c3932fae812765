//! The server-sent event stream that tells an open page to refresh itself. The events carry no data
//! about what changed.

use crate::components::layout;
use crate::limits::{
    LIVE_CONSOLE_PAUSE, LIVE_KEEP_ALIVE, LIVE_STALENESS_MAX, LIVE_STREAM_LIFETIME,
    LIVE_UPDATE_INTERVAL,
};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use api::v1::PresenceSignal;
use futures::{StreamExt, stream};
use i18n::t;
use maud::{Html, html};
use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{sleep, timeout};

const CHANGED_EVENT: &str = "retry: 1000\ndata: changed\n\n";
const KEEP_ALIVE_EVENT: &str = "data: alive\n\n";
/// Replaces the other events while the node is cut off from the quorum.
const STALE_EVENT: &str = "data: stale\n\n";

/// Returns a stream of changes to this resource, which the user must be allowed to see.
pub fn resource_stream(context: &RequestContext<'_>, name: String) -> PageResult {
    merged_stream(context, vec![name])
}

/// Like [`resource_stream`], for changes to any of several resources.
pub fn merged_stream(context: &RequestContext<'_>, names: Vec<String>) -> PageResult {
    event_stream(context, names, LIVE_KEEP_ALIVE, KEEP_ALIVE_EVENT)
}

/// Returns a stream that signals a change at every update interval, whether or not anything
/// changed. It is for pages that show the whole country.
pub fn periodic_stream(context: &RequestContext<'_>) -> PageResult {
    event_stream(context, vec![String::new()], Duration::ZERO, CHANGED_EVENT)
}

/// Like [`periodic_stream`], at the slower pace of a page that reads a whole state's cases.
pub fn console_stream(context: &RequestContext<'_>) -> PageResult {
    event_stream(context, vec![String::new()], LIVE_CONSOLE_PAUSE, CHANGED_EVENT)
}

/// Renders the button that switches the sound on and off. `sound.js` sets its label.
pub fn sound_button(context: &RequestContext<'_>) -> Html {
    let enable = t!(context, "web-ward-sound-enable");
    html! {
        button.btn.scripted id="sound" type="button" data-enable=(enable)
            data-mute=(t!(context, "web-ward-sound-mute")) { (enable) }
    }
}

/// Passes on a ward page's report that it is open, or was closed.
pub async fn report_presence(context: &RequestContext<'_>) -> PageResult {
    let name = context.caller.facility.clone();
    let is_open: bool = context.required_field("open")?;
    let screen = context.required_field("screen")?;
    let signal = if is_open { PresenceSignal::Screen } else { PresenceSignal::ScreenClosed };

    rpc!(
        context,
        Capacities.report_presence(ReportPresenceRequest { name, signal: signal.into(), screen })
    )?;
    Ok(layout::content_response("text/plain", String::new()))
}

fn event_stream(
    context: &RequestContext<'_>,
    names: Vec<String>,
    wait: Duration,
    on_idle: &'static str,
) -> PageResult {
    let full = || PageError::Rpc(tonic::Status::unavailable("too many open streams"));
    let subscribe = |name| context.site.changes.subscribe(name).ok_or_else(full);
    let changes =
        stream::select_all(names.into_iter().map(subscribe).collect::<Result<Vec<_>, _>>()?);
    let later = stream::unfold(changes, move |mut changes| async move {
        sleep(LIVE_UPDATE_INTERVAL).await;
        let changed = timeout(wait, changes.next()).await;
        Some((changed.map_or(Some(on_idle), |changed| changed.map(|()| CHANGED_EVENT))?, changes))
    });

    // Send a change event first, in case something changed between loading the page and opening the
    // stream. Randomise the stream's lifetime, so that pages opened at the same time, such as after
    // a restart, do not all reconnect at once.
    let lifetime = LIVE_STREAM_LIFETIME.mul_f64(rand::random_range(0.5..1.0));
    let all = stream::iter([CHANGED_EVENT]).chain(later).take_until(sleep(lifetime));

    let node = Arc::clone(&context.site.changes);
    let is_current = move || node.staleness().is_some_and(|age| age <= LIVE_STALENESS_MAX);
    let events = all.map(move |event| if is_current() { event } else { STALE_EVENT });
    let body = axum::body::Body::from_stream(events.map(Ok::<_, Infallible>));
    Ok(layout::content_response("text/event-stream", body))
}
