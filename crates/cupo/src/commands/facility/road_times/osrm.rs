//! A client of the table service of OSRM, the Open Source Routing Machine.

use crate::limits::{OSRM_RETRY_DELAYS, OSRM_SNAP_METRES_MAX, OSRM_TIMEOUT};
use api::convert::place::position_message;
use auth::http_client::{HttpClient, describe, is_loopback};
use errors::LocalError;
use i18n::{Texts, t};
use node::limits::TRAVEL_SECONDS_MAX;
use router::{RoadTime, RoadTrips};
use serde::Deserialize;
use std::panic::resume_unwind;
use ureq::Agent;
use ureq::http::Uri;

/// An OSRM server.
pub(super) struct Osrm {
    agent: Agent,
    base_url: String,
}

/// A response's HTTP status and body.
type Response = Result<(u16, String), ureq::Error>;

#[derive(Deserialize)]
struct Table {
    /// The seconds from the first waypoint to each one; `None` if there is no route.
    durations: [Vec<Option<f64>>; 1],
    destinations: Vec<Waypoint>,
}

#[derive(Deserialize)]
struct Waypoint {
    /// The metres by which OSRM moved the position to put it on a road.
    distance: f64,
}

#[derive(Deserialize)]
struct Rejection {
    code: String,
    #[serde(default)]
    message: String,
}

impl Osrm {
    /// Validates the URL, without connecting. Plain HTTP is allowed, because OSRM has no TLS and
    /// receives only the public positions of facilities.
    pub fn new(url: &str) -> Result<Self, LocalError> {
        let uri = url.parse::<Uri>().ok().filter(|uri| uri.query().is_none());
        let agent = match uri.as_ref().and_then(Uri::scheme_str) {
            Some("https") => HttpClient::new(None, url)
                .and_then(|client| client.agent(url).cloned())
                .map_err(LocalError::impossible)?,
            Some("http") => {
                let config = Agent::config_builder().max_redirects(0).http_status_as_error(false);
                let config = if is_loopback(url) { config.proxy(None) } else { config };
                config.build().new_agent()
            }
            _ => return Err(LocalError::impossible(t!("roads-invalid-url"))),
        };
        Ok(Self { agent, base_url: url.trim_end_matches('/').to_owned() })
    }

    /// Returns the road time of each trip. Retries if the server is down or overloaded.
    pub async fn road_times(&self, trips: &RoadTrips) -> Result<Vec<RoadTime>, LocalError> {
        let url = self.table_url(trips);
        let mut response = self.get(url.clone()).await;
        for delay in OSRM_RETRY_DELAYS {
            if !matches!(response, Err(_) | Ok((429 | 500.., _))) {
                break;
            }
            tokio::time::sleep(delay).await;
            response = self.get(url.clone()).await;
        }
        let (status, body) = response.map_err(|error| LocalError::OsrmFailed(describe(&error)))?;
        parse_table(&body, trips.to.len())
            .ok_or_else(|| LocalError::OsrmFailed(describe_failure(status, &body)))
    }

    fn table_url(&self, trips: &RoadTrips) -> String {
        let positions = [&trips.from].into_iter().chain(&trips.to).copied().map(position_message);
        let waypoints = positions
            .map(|at| format!("{:.6},{:.6}", at.longitude, at.latitude))
            .collect::<Vec<_>>()
            .join(";");
        format!("{}/table/v1/driving/{waypoints}?sources=0&generate_hints=false", self.base_url)
    }

    async fn get(&self, url: String) -> Response {
        let agent = self.agent.clone();
        let call = tokio::task::spawn_blocking(move || -> Response {
            let request = agent.get(url).config().timeout_global(Some(OSRM_TIMEOUT)).build();
            let mut response = request.call()?;
            Ok((response.status().as_u16(), response.body_mut().read_to_string()?))
        });
        call.await.unwrap_or_else(|error| resume_unwind(error.into_panic()))
    }
}

/// Parses the table of one origin and `count` destinations.
fn parse_table(body: &str, count: usize) -> Option<Vec<RoadTime>> {
    let Table { durations: [durations], destinations } = serde_json::from_str(body).ok()?;
    if durations.len() != count + 1 || destinations.len() != count + 1 {
        return None;
    }
    let origin = &destinations[0];
    let trips = durations.into_iter().zip(&destinations).skip(1);
    let times = trips.map(|(seconds, destination)| match seconds {
        _ if origin.distance.max(destination.distance) > OSRM_SNAP_METRES_MAX => RoadTime::Unknown,
        None => RoadTime::Unreachable,
        Some(seconds) if seconds < 0.0 => RoadTime::Unknown,
        Some(seconds) => RoadTime::Seconds((seconds.round() as u32).clamp(1, TRAVEL_SECONDS_MAX)),
    });
    Some(times.collect())
}

fn describe_failure(status: u16, body: &str) -> Texts<String> {
    match serde_json::from_str::<Rejection>(body) {
        Ok(Rejection { code, message }) if code != "Ok" => {
            Texts::untranslated(format!("{code}: {message}").replace(char::is_control, " "))
        }
        _ => t!("roads-not-a-table", status),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use RoadTime::{Seconds, Unknown, Unreachable};

    #[test]
    fn table_tells_unreachable_from_off_the_map() {
        let body = |origin_metres: u32| {
            let metres = [origin_metres, 0, 30, 0, 105_130];
            let destinations = metres.map(|distance| serde_json::json!({ "distance": distance }));
            let durations = serde_json::json!([[0, 589.8, 0, null, 199.2]]);
            serde_json::json!({ "durations": durations, "destinations": destinations }).to_string()
        };
        let expected = vec![Seconds(590), Seconds(1), Unreachable, Unknown];
        assert_eq!(parse_table(&body(0), 4), Some(expected));
        assert_eq!(parse_table(&body(5_000), 4), Some(vec![Unknown; 4]));
        assert_eq!(parse_table(&body(0), 3), None);
        assert_eq!(parse_table("<html>", 4), None);
    }

    #[test]
    fn url_needs_an_http_scheme_and_no_query() {
        for url in ["", "localhost:5000", "ftp://localhost", "http://localhost/?a=b"] {
            assert!(Osrm::new(url).is_err(), "{url}");
        }
    }
}
