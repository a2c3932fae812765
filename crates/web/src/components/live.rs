//! The stream that tells a screen when to ask for its page again. It carries no data.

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

/// For a screen of what has this name, which the visitor may see.
pub fn of(visit: &Visit<'_>, name: String) -> Answer {
    events(visit, name, LIVE_PULSE, ALIVE)
}

/// For a screen of the whole country, where something changes all the time.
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
    // Something may have changed between the page and its stream. Screens that were opened
    // together, as after a restart, do not end together.
    let length = LIVE_LENGTH.mul_f64(rand::random_range(0.5..1.0));
    let all = stream::iter([CHANGED]).chain(later).take_until(sleep(length));
    let body = axum::body::Body::from_stream(all.map(Ok::<_, Infallible>));
    Ok(frame::content("text/event-stream", body))
}
