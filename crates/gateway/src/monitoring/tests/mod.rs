//! Tests of the health checks and of the counting of calls.

mod deployment;
mod generated;

use super::catalogue as metric;
use super::check::Report;
use super::requests::{MetricsLayer, RequestMetrics};
use super::samples::Samples;
use super::timeline::Timeline;
use crate::errors::ApiError;
use crate::limits::HEALTH_WINDOW;
use api::v1::ErrorReason;
use futures::future;
use i18n::Language;
use ledger::model::Moment;
use replica::{DurationHistogram, NodeId};
use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;
use tonic::Status;
use tonic::codegen::http::{Request, Response};
use tower::{Layer, Service, service_fn};

const NOW: u64 = 1_800_000_000;

fn problem_causes(samples: &Samples, earlier: &Samples) -> Vec<String> {
    let report = Report::evaluate(samples, earlier, Moment::from_seconds(NOW));
    let problems = report.problems(NodeId(1), Language::En).into_iter();
    problems.map(|problem| format!("{}: {}", problem.condition, problem.cause)).collect()
}

#[test]
fn gauges_are_problems_only_beyond_their_thresholds() {
    #[track_caller]
    fn check(gauge: &metric::Metric, labels: &[&str], [good, bad]: [f64; 2], expected: &str) {
        let causes_at = |value: f64| {
            let mut samples = Samples::default();
            samples.add(gauge, labels, value);
            samples.set(metric::MAX_FDS, 100_u32);
            samples.set(metric::MEMORY_LIMIT, 100_u32);
            problem_causes(&samples, &Samples::default())
        };
        assert_eq!(causes_at(good), [""; 0]);
        let found = causes_at(bad);
        assert!(found.len() == 1 && found[0].starts_with(expected), "{found:?}");
    }
    let gibibyte = f64::from(1 << 30);
    let in_days = |days: u64| (NOW + days * 86_400) as f64;
    check(metric::DISK_FREE, &[], [2.0 * gibibyte, gibibyte], "CupoDiskLow: Only 1024 MiB");
    check(metric::CLOCK_SKEW, &[], [0.5, 0.75], "CupoClockSkew: The clock is off by 750 ms");
    check(metric::APPLY_LAG, &[], [10.0, 180.0], "CupoNodeLagging: The node is 3 min behind");
    check(metric::INDEX_LAG, &[], [300.0, 360.0], "CupoIndexLagging: The history index is 6 min");
    check(metric::PROCESS_MEMORY, &[], [70.0, 71.0], "CupoMemoryLow: The node uses 71 %");
    check(metric::DIVERGED, &[], [0.0, 1.0], "CupoStateDiverged");
    check(metric::OPEN_FDS, &[], [80.0, 81.0], "CupoFileDescriptorsLow: The node uses 81 %");
    check(metric::MESSAGES_OVERDUE, &[], [0.0, 1.0], "CupoMessagesUndelivered");
    check(metric::MESSAGE_FAILURES, &["kannel"], [4.0, 5.0], "CupoMessageProviderFailing");
    check(metric::REFERRALS_OVERDUE, &["red"], [0.0, 1.0], "CupoReferralsOverdue");
    let expiring = "CupoCertificateExpiring: The public certificate expires in 13 d";
    check(metric::CERTIFICATE_EXPIRY, &["public"], [in_days(14), in_days(13)], expiring);

    let mut samples = Samples::default();
    samples.add(metric::REFERRALS_OVERDUE, &["green"], 5_u32);
    assert_eq!(
        problem_causes(&samples, &Samples::default()),
        [""; 0],
        "only urgent referrals count"
    );
}

#[test]
fn causes_name_triage_levels_and_states_in_words() {
    for (gauge, label, expected) in [
        (metric::REFERRALS_OVERDUE, "red", "triage rojo: 2"),
        (metric::WARDS_STALE, "OC", "Salas de Oaxaca"),
    ] {
        let mut samples = Samples::default();
        samples.add(gauge, &[label], 2_u32);
        let report = Report::evaluate(&samples, &Samples::default(), Moment::from_seconds(NOW));
        let problems = report.problems(NodeId(1), Language::Es);
        assert!(problems[0].cause.contains(expected), "{problems:?}");
    }
}

#[tokio::test(start_paused = true)]
async fn counted_events_are_problems_until_they_leave_the_window() {
    let mut timeline = Timeline::default();
    let mut samples = Samples::default();
    let syncs = DurationHistogram::default();
    syncs.record(Duration::from_millis(100));
    syncs.record(Duration::from_millis(500));
    samples.set(metric::FSYNC_DURATION, syncs.counts());
    samples.add(metric::REQUESTS_SHED, &["OVERLOADED"], 3_u32);
    let expected = [
        "CupoDiskSlow: A sync of the log takes 300 ms on average",
        "CupoLoadShed: Calls rejected with OVERLOADED in 5 minutes: 3",
    ];
    for _ in 0..2 {
        timeline.record_counters(&samples);
        assert_eq!(problem_causes(&samples, &timeline.window_start_counters()), expected);
        tokio::time::advance(HEALTH_WINDOW / 2).await;
    }
    assert_eq!(problem_causes(&samples, &timeline.window_start_counters()), [""; 0]);
}

#[tokio::test(start_paused = true)]
async fn index_lag_is_the_wait_of_the_oldest_missing_revision() {
    let mut timeline = Timeline::default();
    // One row a minute: the applied revision, the indexed revision, and the lag in minutes.
    let rows =
        [(5, 5, 0), (10, 9, 0), (20, 19, 0), (30, 19, 1), (30, 19, 2), (30, 25, 2), (30, 30, 0)];
    for (applied, indexed, minutes) in rows {
        let lag = timeline.observe_index(applied, indexed);
        assert_eq!(lag.as_secs(), minutes * 60, "{indexed} of {applied}");
        tokio::time::advance(Duration::from_secs(60)).await;
    }
}

#[test]
fn leader_is_counted_once_in_each_term() {
    let mut timeline = Timeline::default();
    for term in [None, Some(1), Some(1), None, Some(1), None, Some(7)] {
        assert_eq!(timeline.observe_leader(term).is_some(), term.is_some());
    }
    assert_eq!(timeline.leader_changes, 2);
}

#[tokio::test]
async fn calls_are_counted_by_method_and_outcome() {
    let metrics = Arc::new(RequestMetrics::default());
    let respond = service_fn(|request: Request<Option<Status>>| {
        future::ok::<_, Infallible>(
            request.into_body().map_or(Response::new(()), Status::into_http),
        )
    });
    let mut service = MetricsLayer(Arc::clone(&metrics)).layer(respond);
    let mut call = |method: &str, status| {
        let request = Request::post(format!("/cupo.v1.BookingService/{method}")).body(status);
        service.call(request.expect("the path is valid"))
    };
    let failure = |reason| Some(ApiError::from(reason).status(Language::En));
    let reasons = [ErrorReason::Overloaded, ErrorReason::RateLimited, ErrorReason::Internal];
    let malformed = Some(Status::internal("failed to decode the message"));
    for status in reasons.map(failure).into_iter().chain([None, None, malformed]) {
        drop(call("Book", status).await);
    }
    drop(call("Book", None));
    drop(call("InventedByTheCaller", None).await);

    let mut samples = Samples::default();
    metrics.collect_methods(&mut samples);
    metrics.collect_failures(&mut samples);
    let text = samples.into_text();
    let book = r#"service="BookingService",method="Book""#;
    for line in [
        format!("cupo_requests_total{{{book},code=\"OK\"}} 2.0"),
        format!("cupo_requests_total{{{book},code=\"Canceled\"}} 1.0"),
        format!("cupo_requests_total{{{book},code=\"Internal\"}} 2.0"),
        format!("cupo_request_duration_seconds_count{{{book}}} 7"),
        "cupo_requests_shed_total{reason=\"OVERLOADED\"} 1.0".to_owned(),
        "cupo_requests_shed_total{reason=\"TOO_MANY_CONNECTIONS\"} 0.0".to_owned(),
        "cupo_requests_rate_limited_total 1.0".to_owned(),
        "cupo_internal_errors_total 1.0".to_owned(),
    ] {
        assert!(text.lines().any(|found| found == line), "no {line} in\n{text}");
    }
    assert!(!text.contains("Invented") && !text.contains("CreateHold"), "{text}");
}
