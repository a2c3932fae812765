//! Limits on external input, in addition to the ledger's own.

use std::time::Duration;

pub use ledger::limits::{BED_LABEL_BYTES_MAX, BOARD_BEDS_MAX};

/// The longest deadline that a server accepts by default.
pub const DEADLINE_MAX: Duration = Duration::from_secs(120);

/// Maximum number of rows in one import of appointments. Ordinary rows then fill half a request.
pub const IMPORTED_APPOINTMENTS_MAX: usize = 5_000;

/// How far outside the hours an imported time may be. A time farther away is probably mistyped.
pub const IMPORT_OFF_HOURS_MINUTES_MAX: u32 = 60;

/// The timeout that clients give an import of appointments.
pub const IMPORT_TIMEOUT: Duration = DEADLINE_MAX;

/// The largest accepted timestamp, in seconds since the Unix epoch (year 9999). It keeps
/// microsecond arithmetic from overflowing.
pub const TIMESTAMP_SECONDS_MAX: i64 = 253_402_300_799;

/// The longest duration in seconds, as limited by `google.protobuf.Duration`: 10,000 years.
pub const DURATION_SECONDS_MAX: i64 = 315_576_000_000;

/// Maximum bytes of input echoed in an error. Longer text is truncated, so that a large input does
/// not produce a large error.
pub const ECHOED_INPUT_BYTES_MAX: usize = 80;

/// Bytes of a person ID.
pub const PERSON_ID_BYTES: usize = 16;

/// Maximum bytes of a person's full name: several given names and two long surnames.
pub const FULL_NAME_BYTES_MAX: usize = 120;

/// Maximum bytes of a chart number, such as an NSS followed by its *agregado médico*.
pub const CHART_NUMBER_BYTES_MAX: usize = 20;

/// The most chart numbers of one patient at one facility, which merges add up. More would not fit
/// in one encrypted value with the longest name.
pub const CHART_NUMBERS_MAX: usize = 3;

/// Maximum bytes of an e-mail address (RFC 5321, 4.5.3.1.3).
pub const EMAIL_BYTES_MAX: usize = 254;

/// Maximum length of a reason for care, in characters: a doctor's note of about 400 words.
pub const CASE_REASON_CHARACTERS_MAX: usize = 2_500;

/// The highest age in years, which is above that of any person on record.
pub const AGE_YEARS_MAX: u32 = 130;

/// The maximum logins in an access summary, and the maximum events in a page of accesses. It is
/// high so that an export needs only one call.
pub const ACCESS_ROWS_MAX: usize = 5_000;

/// The maximum logins, practitioners and facilities in one request for display names; enough for
/// one web page.
pub const DISPLAY_NAMES_PER_CALL_MAX: usize = 256;

/// The maximum number of days with free slots that a search returns per service.
pub const FREE_DAYS_MAX: u32 = 14;

/// The maximum number of rows in one facility import request. That many rows take a few hundred
/// kilobytes, and each is applied in well under a millisecond.
pub const IMPORT_ROWS_MAX: usize = 500;

/// The maximum entries per page.
pub const PAGE_SIZE_MAX: usize = 1_000;

/// The maximum entries per page of a history or an audit trail, which is read from disk.
pub const HISTORY_PAGE_MAX: usize = 500;

/// The maximum number of wards in one request that reports bed counts: enough for four hospitals of
/// maximum size.
pub const WARD_COUNTS_MAX: usize = 1_000;

/// How long the credential's on-screen QR code is valid, in days. It is short because screenshots
/// are easily shared.
pub const QR_CODE_VALID_DAYS: u32 = 7;

/// The age of majority (Código Civil Federal, art. 646), from which a patient gets an adult bed.
pub const ADULT_YEARS: u32 = 18;

/// The age from which a minor may be sent to an adult bed.
pub const ADOLESCENT_YEARS: u32 = 12;

/// The lowest age at which a patient is believed to be pregnant.
pub const PREGNANCY_YEARS_MIN: u32 = 9;

/// The age up to which words about a pregnancy imply that the patient is pregnant, in years.
pub const PREGNANCY_YEARS_MAX: u32 = 55;

/// The days after birth for which a patient is a newborn.
pub const NEWBORN_DAYS: u32 = 28;

const _: () = assert!(TIMESTAMP_SECONDS_MAX as u64 <= u64::MAX / 1_000_000);

/// The range of a pathway's time limit, in seconds. A value outside it has a mistyped unit.
pub const PATHWAY_SECONDS: std::ops::RangeInclusive<u32> = 60..=86_400;

/// Maximum age of a pathway's onset, in days. An older one is probably a mistyped date.
pub const ONSET_DAYS_MAX: u64 = 7;

/// The size of each part of a file, except the last. Fifty uploads with four copies of a part each
/// take under 100 MB. It is a multiple of 3, so that parts can be encoded as Base64 one by one.
/// Stored files depend on it, so it cannot change.
pub const FILE_PART_BYTES: usize = 480 << 10;

/// Maximum characters of one text in a referral's note, so that all of them fit in 16 KiB.
pub const NOTE_TEXT_CHARACTERS_MAX: usize = 1_500;

/// Maximum digits of a doctor's professional licence, as on the printed transfer form.
pub const LICENCE_DIGITS_MAX: usize = 10;

/// The smallest count that a report discloses, other than zero. Fewer patients could be recognised.
pub const REPORT_COUNT_MIN: u32 = 5;

/// The most days in a comparison of hospitals: a quarter. It reads each hospital's daily counts.
pub const COMPARISON_DAYS_MAX: u16 = 92;

/// The most lines in a page of a statement: about 1 MB. A month can have millions.
pub const STATEMENT_PAGE_SIZE_MAX: usize = 10_000;

/// The maximum number of patients that a search by name returns. A longer list would let staff
/// browse patient records; they can instead type more of the name to narrow the search.
pub const PATIENT_MATCHES_MAX: usize = 20;
