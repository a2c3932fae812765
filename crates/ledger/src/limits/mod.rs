//! All limits of the ledger, with their rationale. Reaching one causes a rejection, never a crash.

mod beds;
mod care;
mod changes;
mod clinic;
mod coordination;
mod diversion;
mod exchange;
mod incidents;
mod national;
mod notes;
mod offline;
mod presence;
mod recovery;
mod sign_in;
mod staff;

pub use beds::*;
pub use changes::*;
pub use clinic::*;
pub use coordination::*;
pub use notes::*;
pub use offline::*;
pub use presence::*;
pub use recovery::*;
pub use {care::*, diversion::*, exchange::*, incidents::*, national::*, sign_in::*, staff::*};

/// Maximum bytes of a name. The longest name in the published catalogue has 164.
pub const NAME_BYTES_MAX: usize = 200;

/// Maximum bytes of an IANA zone name. The longest today, `America/Argentina/ComodRivadavia`, has
/// 32.
pub const ZONE_BYTES_MAX: usize = 48;

/// Maximum bytes of a service's code within its facility.
pub const SERVICE_CODE_BYTES_MAX: usize = 48;

/// Maximum bytes of a service's preparation instructions: a paragraph that fits on a slip.
pub const PREPARATION_BYTES_MAX: usize = 600;

/// Maximum bytes of a free-text reason: enough for a sentence, but not for a clinical note.
pub const REASON_BYTES_MAX: usize = 200;

/// Maximum bytes of an encrypted text: the longest reason, padded, with its patient's ID, a nonce
/// and a tag, in base64.
pub const ENCRYPTED_TEXT_BYTES_MAX: usize = 340;

/// Maximum number of institutions. The CLUES catalogue has about twenty.
pub const INSTITUTIONS_MAX: usize = 256;

/// Maximum number of facilities. The catalogue has 64,450 rows (August 2026), about half of them
/// operating.
pub const FACILITIES_MAX: u64 = 131_072;

/// Maximum number of alias codes per facility.
pub const ALIASES_PER_FACILITY_MAX: usize = 16;

/// Maximum number of services per facility.
pub const SERVICES_PER_FACILITY_MAX: usize = 256;

/// Maximum number of beds that one service may register. Mexico's largest hospital has about 2,000.
pub const BEDS_PER_SERVICE_MAX: u32 = 10_000;

/// Maximum live commitments per bed service: twice the maximum number of beds.
pub const COMMITMENTS_PER_WARD_MAX: usize = 20_000;

/// Maximum exceptions in a ward's report. An exception is a commitment that the report does not
/// include although its number is at most `accounted_through`. A ward with more exceptions should
/// report a lower `accounted_through`.
pub const REPORT_EXCEPTIONS_MAX: usize = 256;

/// Maximum slots per agenda. For comparison, a month of 10-minute slots is 4,464 around the clock
/// and 400 for mornings only.
pub const SLOTS_PER_AGENDA_MAX: u32 = 4_096;

/// The number of seconds in a week, which is the interval between the rows of a weekly agenda.
pub const WEEK_SECONDS: u32 = 7 * 86_400;

/// Maximum current agendas per service.
pub const AGENDAS_PER_SERVICE_MAX: usize = 1_024;

/// Maximum patients per slot. One is usual; a group session has dozens.
pub const SLOT_CAPACITY_MAX: u8 = 200;

/// The number of agenda IDs skipped when a backup is restored, so that the IDs of agendas published
/// after the backup are not reused. It exceeds a year of publications nationwide and allows 255
/// restorations.
pub const AGENDA_ID_RESTORE_GAP: u32 = 1 << 24;

/// How far in the future an agenda's slots may be, in seconds: two years.
pub const AGENDA_AHEAD_SECONDS_MAX: u64 = 2 * 366 * 86_400;

/// Maximum shifts per service: enough for three on each day of the week, in three seasons.
pub const SHIFTS_MAX: usize = 64;

/// Maximum holidays per institution: enough for several years.
pub const HOLIDAYS_MAX: usize = 128;

/// Maximum number of exceptions (closures and extra sessions) in one service's schedule.
pub const EXCEPTIONS_PER_SCHEDULE_MAX: usize = 256;

/// Maximum number of slots that one schedule may have open for booking. A year of 10-minute slots
/// around the clock is 52,704.
pub const SLOTS_PER_SCHEDULE_MAX: u64 = 65_536;

/// Staff at a facility's own counter may book any slot of a session, including those reserved for
/// walk-in patients, from this many seconds before the session starts.
pub const COUNTER_LEAD_SECONDS: u64 = 3_600;

/// Two slots belong to separate sessions if the gap between them is at least this many seconds.
pub const SESSION_GAP_SECONDS: u32 = 3_600;

/// Maximum seconds after a slot's end during which the facility's counter can still book it. The
/// counter may normally book a past slot until its session ends; this limit covers services whose
/// sessions never end.
pub const COUNTER_LATE_SECONDS_MAX: u64 = 12 * 3_600;

/// For how many seconds after a session a walk-in can still be added to it. Doctors run late.
pub const WALK_IN_LATE_SECONDS: u64 = 2 * 3_600;

/// A promised time is less than this many seconds from its slot, so any slot of its day will do.
pub const PROMISE_OFFSET_SECONDS_MAX: u64 = 86_400;

/// Maximum overbooking percentage. It is low enough that `SLOT_CAPACITY_MAX` plus the overbooking
/// still fits in a byte.
pub const OVERBOOKING_PERCENT_MAX: u8 = 20;

/// The minimum denominator of a service's no-show rate. A service with fewer visits is treated as
/// having this many, because the first few visits are not representative.
pub const ATTENDANCE_VISITS_MIN: u32 = 50;

/// The number of visits at which attendance counts are halved, to give recent visits more weight.
pub const ATTENDANCE_VISITS_MAX: u32 = 1_000;

/// Maximum bytes of the link or the telephone number of a teleconsultation.
pub const CONTACT_BYTES_MAX: usize = 200;

/// Maximum UTC offset changes within a booking horizon. A year has two.
pub const UTC_OFFSETS_MAX: usize = 32;

/// How long a one-time code is valid, in seconds (NIST SP 800-63B, 5.1.3.2).
pub const CODE_VALID_SECONDS: u64 = 600;

/// The number of wrong guesses after which a one-time code becomes invalid.
pub const CODE_GUESSES_MAX: u8 = 5;

/// Maximum one-time codes per person in [`CODE_PERIOD_SECONDS`]. Together with
/// [`CODE_GUESSES_MAX`], it gives an attacker a 1 in 20,000 chance per day of guessing a six-digit
/// code.
pub const CODES_PER_PERIOD_MAX: u8 = 10;

/// The period in which a person's one-time codes are counted, in seconds.
pub const CODE_PERIOD_SECONDS: u64 = 86_400;

/// Maximum number of people who got a one-time code within [`CODE_PERIOD_SECONDS`]. Each takes
/// about 150 bytes of memory.
pub const CODES_MAX: usize = 2_097_152;

/// How long a patient's reply is remembered, in seconds. WhatsApp repeats a callback for a week.
pub const HANDLED_REPLY_SECONDS: u64 = 8 * 86_400;

/// Maximum remembered replies, at about 120 bytes each. Beyond it, the oldest are evicted early.
pub const HANDLED_REPLIES_MAX: usize = 4_194_304;

/// Maximum people on the waiting list of one service.
pub const WAITING_ENTRIES_MAX: usize = 1_000;

/// Maximum number of waiting patients considered for a freed slot in the same commit that frees it.
/// A background worker considers the rest later.
pub const WAITING_ENTRIES_TRIED_MAX: usize = 16;

/// Maximum time on a waiting list, in seconds: a year.
pub const WAITING_SECONDS_MAX: u64 = 366 * 86_400;

/// Maximum number of slots offered to one patient on a waiting list, so that a patient who never
/// accepts does not keep tying up slots.
pub const WAITING_OFFERS_MAX: usize = 5;

/// Duration of a hold for a waiting patient, in seconds.
pub const WAITING_HOLD_SECONDS: u32 = 3_600;

/// A slot is offered to a waiting patient only if it starts at least this many seconds ahead, which
/// leaves time to answer and to travel.
pub const WAITING_LEAD_TIME_SECONDS: u64 = 2 * WAITING_HOLD_SECONDS as u64;

/// Maximum separate visits that a patient can book at one service on one day, unless the request
/// sets `Hold::allow_conflict`.
pub const DAILY_VISITS_MAX: usize = 2;

/// Visits that start less than this many seconds apart count as being on one day.
pub const SAME_DAY_SECONDS: u64 = 12 * 3_600;

/// Maximum visits per series, because the command's outcome has one bit per visit. It is enough for
/// five months of dialysis.
pub const SERIES_VISITS_MAX: usize = u64::BITS as usize;

/// Maximum number of beds or slots that one command can hold or book atomically.
pub const HOLD_ITEMS_MAX: usize = 8;

/// Maximum candidate places per item of a booking.
pub const CANDIDATES_MAX: usize = 64;

/// Minimum hold duration in seconds. A person could not confirm a shorter one.
pub const HOLD_SECONDS_MIN: u32 = 5;

/// Maximum hold duration in seconds, including extensions. A longer one would keep a bed from a
/// patient who needs it now.
pub const HOLD_SECONDS_MAX: u32 = 2 * 3_600;

/// Default hold duration in seconds, when no consent request is involved.
pub const HOLD_SECONDS_DEFAULT: u32 = 300;

/// Maximum time, in seconds, that a bed booking may allow for the patient to arrive. After its
/// arrival deadline a booking is overdue, but keeps the bed until the ward resolves it or the
/// policy's limit passes.
pub const ARRIVAL_SECONDS_MAX: u32 = 7 * 86_400;

/// Default seconds until the patient of a booked bed must arrive.
pub const ARRIVAL_SECONDS_DEFAULT: u32 = 4 * 3_600;

/// For how many seconds after an agenda ends staff can still report whether its appointments took
/// place: three days, to cover a weekend.
pub const OUTCOME_WINDOW_SECONDS: u64 = 3 * 86_400;

/// Searches mark a ward's count as stale once it has sent no bed report for this many seconds.
pub const STALE_AFTER_SECONDS: u64 = 30 * 60;

/// A ward's beds cannot be held or booked once it has sent no bed report for this many seconds.
pub const SILENT_AFTER_SECONDS: u64 = 2 * 3_600;

/// Tolerated clock skew of a bed count's timestamp, in seconds. The ward's clock may have been set
/// by hand and be a few minutes off.
pub const BED_COUNT_SKEW_SECONDS: u64 = 300;

/// Half-life, in seconds, of a service's unreliability count (the offers that it declined or
/// ignored despite reporting free capacity): a week.
pub const UNRELIABILITY_HALF_LIFE_SECONDS: u64 = 7 * 86_400;

/// Number of Mexican states (INEGI).
pub const MEXICAN_STATE_COUNT: usize = 32;

/// Maximum multiplier in the routing weights, in thousandths: a factor of ten.
pub const WEIGHT_PERMILLE_MAX: u16 = 10_000;

/// Maximum assumed driving speed, in km/h.
pub const SPEED_KMH_MAX: u16 = 200;

/// Maximum value of one ranking penalty, in seconds: a day.
pub const RANKING_PENALTY_SECONDS_MAX: u32 = 86_400;

/// Maximum search radius in seconds of road travel: a day. A larger radius means the whole country,
/// which takes less than three days to cross.
pub const RADIUS_SECONDS_MAX: u32 = 86_400;

/// Maximum factor by which a search radius grows in one step.
pub const RADIUS_GROWTH_MAX: u8 = 10;

/// Maximum expired deadlines processed at the start of one log entry, so that many deadlines
/// falling at once (at 08:00, say) do not stall the cluster. The rest are processed with the next
/// entry. That delay is safe, because operations compare a deadline with the current time instead
/// of relying on its timer having fired.
pub const EXPIRIES_PER_ENTRY_MAX: usize = 1_024;

/// How long an ended commitment is kept, in seconds, so that a late confirmation is rejected as
/// *expired* rather than *unknown*. Its history stays in the journal.
pub const COMMITMENT_RETENTION_SECONDS: u64 = 600;

/// Retention of an ended commitment in seconds once [corrections](crate::operations::Correct) are
/// enabled. It is also the window for correcting a mistake.
pub const CORRECTION_WINDOW_SECONDS: u64 = 2 * 3_600;

/// Maximum live commitments in the ledger: 41 days of the country's bookings.
pub const COMMITMENTS_MAX: u64 = 50_000_000;

/// Maximum number of request IDs kept to detect retries. It covers a day and a half at 1.2 million
/// daily bookings with a hold and a confirmation each. At the limit, the oldest IDs are evicted,
/// and requests whose IDs are as old as the evicted ones are rejected, so a retry never books
/// twice.
pub const REQUESTS_MAX: usize = 4_194_304;

/// Retention of a request ID in seconds, unless it is evicted early.
pub const REQUEST_RETENTION_SECONDS: u64 = 86_400;

/// Maximum seconds by which a request ID's timestamp may be ahead of the log's time.
pub const REQUEST_SKEW_SECONDS_MAX: u64 = 300;

/// Maximum number of bulk streams (one sender's numbered commands) tracked to detect retries. A
/// stream idle for [`REQUEST_RETENTION_SECONDS`] is evicted. At the limit, the least recently used
/// stream is evicted if it has been idle for longer than [`REQUEST_SKEW_SECONDS_MAX`]. Unknown
/// streams created no later than the evicted one are then rejected, so its commands are never
/// applied twice.
pub const STREAMS_MAX: usize = 8_192;

/// Outcomes cached per bulk stream (one sender's numbered commands) to answer retries. A sender may
/// have this many commands in flight.
pub const STREAM_WINDOW: u64 = 32_768;

/// Maximum sequence number of a stream: enough for nine years at a million commands per second, and
/// low enough that calculations with sequence numbers cannot overflow.
pub const STREAM_SEQUENCE_MAX: u64 = (1 << 48) - 1;

/// Maximum sequence number of a ward's report. A ward that uses nanoseconds since 1970 as its
/// sequence number stays below it until 2116. Accidental values such as -1 or the maximum integer
/// are excluded, because no later report could have a higher number.
pub const REPORT_SEQUENCE_MAX: u64 = (1 << 62) - 1;

/// Maximum bytes of a facility's street address.
pub const ADDRESS_BYTES_MAX: usize = 300;
/// Maximum bytes of a facility's telephone number: twice the length of a number with country code,
/// area code and extension.
pub const TELEPHONE_BYTES_MAX: usize = 48;

/// Maximum number of command outcomes that are cached to answer retries, across all bulk streams.
pub const STREAM_OUTCOMES_MAX: u64 = 4_194_304;

/// Maximum commands per log entry. The commands of a batch share one disk sync.
pub const COMMANDS_PER_ENTRY_MAX: usize = 16_384;

/// Maximum number of people. Mexico has about 130 million, plus temporary records.
pub const PEOPLE_MAX: u64 = 200_000_000;

/// Days for which the default policy retains patient details. This covers a yearly check-up that is
/// a month late.
pub const DETAILS_RETENTION_DAYS_DEFAULT: u16 = 400;

/// Maximum facilities that list one person as their patient. Few people use more than three. Beyond
/// it, the least recently used is evicted.
pub const REGISTRATIONS_PER_PERSON_MAX: usize = 8;

/// Maximum retention of details after a person's last activity, in days: two years.
pub const DETAILS_RETENTION_DAYS_MAX: u16 = 730;

/// Maximum bytes of an encrypted patient detail or case summary. The longest value, an e-mail
/// address of 254 bytes, fits with its padding, nonce and tag.
pub const ENCRYPTED_BYTES_MAX: usize = 320;

/// Maximum number of people in one command that records a read of personal data. It is enough for
/// one screen of a facility's patient lists.
pub const DISCLOSURES_MAX: usize = 256;

/// Maximum affiliations per person, including past ones: one for each institution that reported
/// them.
pub const AFFILIATIONS_PER_PERSON_MAX: usize = 16;

/// Maximum identifier tokens per person. A person has one token of their national identifier for
/// each gateway key in use, plus the tokens of temporary records that were merged into theirs.
pub const LINKS_PER_PERSON_MAX: usize = 32;

/// Maximum duplicates merged into one person.
pub const DUPLICATES_PER_PERSON_MAX: usize = 32;

/// Maximum representatives per person: two parents and two others.
pub const REPRESENTATIVES_MAX: usize = 4;

/// Maximum people that one person may represent: enough for a large family, but too few to make a
/// business of reselling appointments.
pub const REPRESENTED_PEOPLE_MAX: usize = 16;

/// How many days a person's authority to act for another may last before documents must be
/// presented again: 18 years.
pub const REPRESENTATION_DAYS_MAX: u16 = 6_575;

/// How long a merge or a new CURP waits for a second staff member: a week covers every shift.
pub const IDENTITY_PROPOSAL_SECONDS: u64 = 7 * 86_400;

/// How long a merge can be undone. A wrong one usually shows at either patient's next visit.
pub const MERGE_UNDO_SECONDS: u64 = 30 * 86_400;

/// The most records that undoing a merge gives to one patient: far more than a month's care.
pub const RETURNED_RECORDS_MAX: usize = 1_024;

/// The most people whom one record lists as different. The oldest is dropped, and staff are asked
/// about that pair again.
pub const DIFFERENT_PEOPLE_MAX: usize = 64;

/// Maximum lines per command of an institution's affiliation feed.
pub const FEED_LINES_MAX: usize = 256;

/// Maximum consents retained per person, including ended ones, which are evicted first.
pub const CONSENTS_PER_PERSON_MAX: usize = 64;

/// The number of stored consents that each new one checks for eviction. At a steady rate, those
/// that await eviction then stay below an eighth of the table.
pub const CONSENTS_SWEPT_PER_GRANT: usize = 8;

/// Maximum institutions listed in the scope of a consent or judicial order. To cover more, leave
/// the list empty, which means all institutions.
pub const SCOPE_INSTITUTIONS_MAX: usize = 32;

/// Maximum staff logins that a policy may allow to send affiliation feeds: a few for each
/// institution and state.
pub const FEED_SENDERS_MAX: usize = 256;

/// Maximum live commitments that depend on one consent, judicial order or consent request. It
/// bounds the work done when that legal basis is revoked. Commitments granted as a group, and
/// patients who have already arrived, can take the count above this limit.
pub const COMMITMENTS_PER_BASIS_MAX: usize = 256;

/// Maximum bytes of a court's name or of a case number.
pub const COURT_REFERENCE_BYTES_MAX: usize = 120;

/// Maximum judicial orders retained, including ended ones, which auditors can always see.
pub const ORDERS_MAX: u64 = 1_000_000;

/// Maximum judicial orders per person that are in force or waiting for a countersignature.
pub const ORDERS_PER_PERSON_MAX: usize = 16;

/// Maximum orders retained per person, including ended ones. All are scanned on every decision
/// about that person.
pub const ORDERS_RETAINED_PER_PERSON_MAX: usize = 256;

/// Maximum consent requests that wait for an answer.
pub const CONSENT_REQUESTS_MAX: u64 = 1_000_000;

/// Maximum pending consent requests per person. At the limit, a request for which no place is held
/// any more is evicted to make room for the new one.
pub const CONSENT_REQUESTS_PER_PERSON_MAX: usize = 8;

/// Maximum emergency bookings that still await a justification for lacking consent. Beyond this
/// limit the oldest is dropped from the queue but stays in the journal, so that this limit never
/// blocks an emergency.
pub const JUSTIFICATIONS_MAX: u64 = 1_000_000;

/// Maximum bytes of an envelope (a patient's encrypted identity). The transfer note that NOM-004
/// requires takes a few kilobytes as structured fields.
pub const ENVELOPE_BYTES_MAX: usize = 20_480;

/// Maximum envelope keys per facility: a new one each year, plus older ones that envelopes in
/// transit still use.
pub const ENVELOPE_KEYS_PER_FACILITY_MAX: usize = 8;

/// Retention of a token revocation, in seconds. A token lives for at most a day, and the issuers'
/// clock skew is under an hour.
pub const REVOCATION_RETENTION_SECONDS: u64 = 25 * 3_600;

/// Maximum number of callers for whom a token revocation is stored at one time.
pub const REVOCATIONS_MAX: usize = 1 << 20;

/// Maximum number of policy versions.
pub const POLICIES_MAX: u64 = 65_536;

/// Maximum rules per policy.
pub const POLICY_RULES_MAX: usize = 64;

/// Maximum cohorts (ranges of birth years, each with its own enrolment date) per policy.
pub const COHORTS_MAX: usize = 128;

/// Minimum time that a policy may allow for answering, deciding or justifying, in seconds: a
/// minute.
pub const POLICY_TIMEOUT_SECONDS_MIN: u32 = 60;
/// Maximum time that a policy may allow for answering, deciding or justifying, in seconds: ninety
/// days. The minimum is [`POLICY_TIMEOUT_SECONDS_MIN`].
pub const POLICY_TIMEOUT_SECONDS_MAX: u32 = 90 * 86_400;

/// An emergency is a legal basis only for care that starts within this many seconds. An appointment
/// more than a day away is not needed to stabilise a patient, so it can wait for consent.
pub const EMERGENCY_LEAD_SECONDS_MAX: u64 = 86_400;

/// Minimum journal retention in days: five years including two leap days, as NOM-004-SSA3-2012
/// (5.4) requires for clinical records. No policy may set a shorter retention, so an operator
/// cannot erase their own audit trail by changing the policy.
pub const JOURNAL_DAYS_MIN: u16 = 5 * 365 + 2;

/// Maximum open referrals per person.
pub const REFERRALS_PER_PERSON_MAX: usize = 8;

/// Maximum open referrals per person when the new referral is an emergency. It is high enough that
/// referrals left open never block an emergency in practice.
pub const URGENT_REFERRALS_PER_PERSON_MAX: usize = 64;

/// Maximum offers retained per referral. Finished ones are evicted, oldest first.
pub const OFFERS_MAX: usize = 32;

/// Maximum working days to answer a routine referral. Its slot is held meanwhile.
pub const ROUTINE_WORKING_DAYS_MAX: u8 = 15;

/// Maximum duration of a routine referral's offer, in seconds: three weeks and their holidays.
pub const ROUTINE_OFFER_SECONDS_MAX: u64 = 30 * 86_400;

/// Minimum time for a patient to consent to a date that a specialist chose, in seconds. The patient
/// is at home by then, and a weekend may follow.
pub const ROUTINE_CONSENT_SECONDS_MIN: u64 = 3 * 86_400;

/// Maximum number of facilities that may be invited at once to accept a referred patient,
/// regardless of the policy.
pub const INVITATIONS_MAX: usize = 8;

/// Maximum candidate places in one search result for a referral. It equals the number of candidates
/// that the audit record of a routing decision can hold.
pub const OFFER_CANDIDATES_MAX: usize = DECISION_CANDIDATES_MAX;

/// Maximum number of ranked candidates in the audit record of a routing decision.
pub const DECISION_CANDIDATES_MAX: usize = 8;

/// Maximum excluded wards that a routing decision names. The others are only counted.
pub const DECISION_EXCLUDED_WARDS_MAX: usize = 12;

/// Maximum number of reasons for excluding services in the audit record of a routing decision.
pub const EXCLUSION_REASONS_MAX: usize = 32;

/// Maximum services that a referral's search skips because they declined or did not answer. At the
/// limit, the service that has been skipped longest becomes a candidate again.
pub const SKIPPED_SERVICES_MAX: usize = 256;

/// Maximum institutions with their own referral time limits in a policy.
pub const REFERRAL_INSTITUTIONS_MAX: usize = 64;

/// Minimum seconds before a referral's search is escalated to the staff worklist. Even patients who
/// need a place immediately get this long, so that the worklist shows only referrals that the
/// automatic search could not place.
pub const ESCALATION_DELAY_SECONDS_MIN: u64 = 10;

/// Maximum seconds from arrival to admission. NOM-027-SSA3-2013, 5.6 allows 12 hours in the
/// emergency department for causes attributable to the service.
pub const ADMISSION_TIMEOUT_SECONDS: u64 = 12 * 3_600;

/// Maximum seconds by which a patient may check in before their appointment. It allows arriving a
/// day early, but keeps a mistyped booking ID from ending a visit in another week.
pub const ARRIVAL_EARLY_SECONDS_MAX: u64 = 36 * 3_600;

/// The grace period after a travelling patient's announced arrival time, in seconds.
pub const ARRIVAL_MARGIN_SECONDS: u64 = 30 * 60;

/// A patient who is expected up to this long after a new one still counts as ahead in the emergency
/// queue. Arrival times are estimates, so a lead of seconds must not hide a whole queue.
pub const QUEUE_TIE_SECONDS: u64 = 5 * 60;

/// How long a late patient stays in the emergency queue. Without a limit, a hospital that records
/// no arrivals would look ever busier.
pub const QUEUE_LATE_SECONDS_MAX: u64 = 3_600;

/// How long an arrival can affect the emergency queue: the longest stay in an emergency department
/// (NOM-027-SSA3, 5.6).
pub const QUEUE_HISTORY_SECONDS: u64 = ADMISSION_TIMEOUT_SECONDS;

/// Retention of a closed referral in seconds: a day, so that a facility that answers an offer late
/// can still be told how the referral ended.
pub const CLOSED_REFERRAL_RETENTION_SECONDS: u64 = 86_400;

/// Maximum conflicting commitments listed in a rejection.
pub const LISTED_CONFLICTS_MAX: usize = 32;

const _: () = {
    assert!(HOLD_SECONDS_MIN < HOLD_SECONDS_MAX);
    assert!(ARRIVAL_SECONDS_DEFAULT <= ARRIVAL_SECONDS_MAX);
    assert!(STALE_AFTER_SECONDS < SILENT_AFTER_SECONDS);
    // A slot index is a u16, and a group's size is a u8.
    assert!(SLOTS_PER_AGENDA_MAX <= u16::MAX as u32);
    assert!(HOLD_ITEMS_MAX <= u8::MAX as usize);
    assert!(CANDIDATES_MAX <= u8::MAX as usize);
    // A slot's patient count must still fit in a u8 when the slot is booked over capacity.
    assert!(SLOT_CAPACITY_MAX < u8::MAX);
    assert!(ORDERS_PER_PERSON_MAX < ORDERS_RETAINED_PER_PERSON_MAX);
    assert!(COMMITMENTS_PER_WARD_MAX >= 2 * BEDS_PER_SERVICE_MAX as usize);
    // A `PersistentArray` grows by factors of sixteen until an index fits, which fails for the
    // largest indexes, so sequence numbers must stay below them.
    assert!(STREAM_SEQUENCE_MAX < u64::MAX >> 4);
    // A referral must be able to retain all of its open offers.
    assert!(INVITATIONS_MAX <= OFFER_CANDIDATES_MAX && OFFER_CANDIDATES_MAX < OFFERS_MAX);
    assert!(OFFER_CANDIDATES_MAX <= CANDIDATES_MAX);
    // A stream must cache enough outcomes to answer retries even if its commands fill a whole log
    // entry.
    assert!(STREAM_WINDOW >= 2 * COMMANDS_PER_ENTRY_MAX as u64);
};
