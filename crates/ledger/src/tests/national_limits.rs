//! Compares the limits of the tables with the traffic that `cluster/docs/limits.md` assumes.

use crate::limits::*;
use crate::model::FeatureLevel;

const DAY_SECONDS: u64 = 86_400;
const DAILY_VISITS: u64 = 1_200_000;
/// The daily number of consents, of studies and of documents.
const TENTH_OF_VISITS: u64 = DAILY_VISITS / 10;
const DAILY_TRANSFERS: u64 = 28_000;
const POPULATION: u64 = 130_000_000;
const WAIT_DAYS: u64 = 21;
const ENVELOPE_BYTES: u64 = 4_096;

#[test]
fn tables_hold_half_as_much_again_as_the_country_needs() {
    let level = FeatureLevel::NEWEST;
    let booking_days = WAIT_DAYS + OUTCOME_WINDOW_SECONDS / DAY_SECONDS;
    let details_days = WAIT_DAYS + u64::from(DETAILS_RETENTION_DAYS_DEFAULT);
    let patients = POPULATION.min(DAILY_VISITS * details_days * 10 / 22);
    let line_days = u64::from(LINE_DAYS_MAX) + LINE_RETENTION_SECONDS / DAY_SECONDS;
    let document_days = DOCUMENT_RETENTION_SECONDS / DAY_SECONDS;
    let request_days = DOCUMENT_REQUEST_SECONDS / DAY_SECONDS;
    let result_days = request_days + RESULT_CORRECTION_SECONDS / DAY_SECONDS;
    let envelope_bytes = TOTAL_ENVELOPE_BYTES_MAX.at(level);
    let cases = [
        ("bookings", DAILY_VISITS * booking_days, COMMITMENTS_MAX),
        ("ended", 300_000 * CORRECTION_WINDOW_SECONDS / 3_600, ENDED_COMMITMENTS_MAX.at(level)),
        ("details", patients, PEOPLE_WITH_DETAILS_MAX.at(level)),
        ("ten years of consents", TENTH_OF_VISITS * 3_653, CONSENTS_MAX.at(level)),
        ("referrals", (DAILY_TRANSFERS + 40_000) * 30, REFERRALS_MAX.at(level)),
        ("envelopes", DAILY_TRANSFERS * WAIT_DAYS, ENVELOPES_MAX.at(level)),
        ("envelope bytes", DAILY_TRANSFERS * WAIT_DAYS * ENVELOPE_BYTES, envelope_bytes),
        ("result bytes", TENTH_OF_VISITS * request_days * ENVELOPE_BYTES, envelope_bytes),
        ("studies", TENTH_OF_VISITS * (WAIT_DAYS + result_days), STUDIES_MAX.at(level)),
        ("results", TENTH_OF_VISITS * result_days, DOCUMENT_REQUESTS_MAX.at(level)),
        ("lines", 75_000 * line_days, LINES_MAX.at(level)),
        ("documents", TENTH_OF_VISITS * document_days, DOCUMENTS_MAX.at(level)),
        ("codes", DAILY_VISITS * CODE_PERIOD_SECONDS / DAY_SECONDS, CODES_MAX as u64),
        ("cancellations", DAILY_VISITS / 50 * WAIT_DAYS, UNTOLD_CANCELLATIONS_MAX as u64),
    ];
    for (table, needed, limit) in cases {
        assert!(needed * 3 / 2 <= limit, "{table}: {needed} needed, {limit} allowed");
    }
}

/// A log that a release wrote must replay with the same rejections and evictions.
#[test]
fn released_levels_keep_their_limits() {
    let cases = [
        (ENDED_COMMITMENTS_MAX, 262_144),
        (PEOPLE_WITH_DETAILS_MAX, 30_000_000),
        (CONSENTS_MAX, 200_000_000),
        (ENVELOPES_MAX, 262_144),
        (TOTAL_ENVELOPE_BYTES_MAX, 1 << 30),
        (REFERRALS_MAX, 2_000_000),
        (STUDIES_MAX, 4_000_000),
        (LINES_MAX, 4_000_000),
        (DOCUMENTS_MAX, 10_000_000),
        (DOCUMENT_REQUESTS_MAX, 4_000_000),
    ];
    for (limit, released) in cases {
        assert_eq!(limit.at(FeatureLevel(9)), released, "{limit:?}");
    }
}
