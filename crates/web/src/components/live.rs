//! The server-sent event stream that signals a screen to reload its page. It carries no data.

use crate::components::frame;
use crate::limits::{LIVE_LENGTH, LIVE_PAUSE, LIVE_PULSE};
use crate::request::failure::{Answer, Failure};
use crate::request::visit::Visit;
use futures::StreamExt;
use futures::stream;
use std::convert::Infallible;
use std::time::Duration;
use tokio::time::{sleep, timeout};

const CHANGED: &str = "retry: 1000\ndata: changed\n\n";
const ALIVE: &str = "data: alive\n\n";

/// Returns a stream of changes to this resource, which the user must be allowed to see.
pub fn of(visit: &Visit<'_>, name: String) -> Answer {
    events(visit, name, LIVE_PULSE, ALIVE)
}

/// Returns a stream that always signals changes, for nationwide screens.
pub fn always(visit: &Visit<'_>) -> Answer {
    events(visit, String::new(), Duration::ZERO, CHANGED)
}

fn events(visit: &Visit<'_>, name: String, wait: Duration, otherwise: &'static str) -> Answer {
    let full = || Failure::Refused(tonic::Status::unavailable("too many open streams"));
    let changes = (visit.site.changes)(name).ok_or_else(full)?;
    let later = stream::unfold(changes, move |mut changes| async move {
        sleep(LIVE_PAUSE).await;
        let changed = timeout(wait, changes.next()).await;
        Some((changed.map_or(Some(otherwise), |changed| changed.map(|()| CHANGED))?, changes))
    });
    // Start with a change, in case one happened between loading the page and opening the stream.
    // Jitter the lifetime, so that screens opened together, as after a restart, do not reconnect
    // together.
    let length = LIVE_LENGTH.mul_f64(rand::random_range(0.5..1.0));
    let all = stream::iter([CHANGED]).chain(later).take_until(sleep(length));
    let body = axum::body::Body::from_stream(all.map(Ok::<_, Infallible>));
    Ok(frame::content("text/event-stream", body))
}
