//! Every bound of the ledger, with its reason. A bound met is a clear refusal, never a crash.

/// Bytes of a name. The longest in the published catalogue has 164.
pub const NAME_BYTES_MAX: usize = 200;

/// Bytes of an IANA zone name. The longest today, `America/Argentina/ComodRivadavia`, has 32.
pub const ZONE_BYTES_MAX: usize = 48;

/// Bytes of a service's code within its facility.
pub const SERVICE_CODE_BYTES_MAX: usize = 48;

/// Bytes of a reason somebody gives. Room for a sentence, not for a clinical note.
pub const REASON_BYTES_MAX: usize = 200;

/// Institutions. The CLUES catalogue knows about twenty.
pub const INSTITUTIONS_MAX: usize = 256;

/// Facilities. The catalogue has 64,450 rows (August 2026), about half of them operating.
pub const FACILITIES_MAX: u64 = 131_072;

/// Other codes of one facility.
pub const ALIASES_PER_FACILITY_MAX: usize = 16;

/// Services of one facility.
pub const SERVICES_PER_FACILITY_MAX: usize = 256;

/// Beds of one service that may be registered. Mexico's largest hospital has about 2,000.
pub const BEDS_PER_SERVICE_MAX: u32 = 10_000;

/// Live commitments of one service of beds: every bed, and as many again promised.
pub const LIVE_PER_WARD_MAX: usize = 20_000;

/// Exceptions a report may name: commitments it does not account for although it accounts for
/// later ones. A ward that has more is better served by an older watermark.
pub const EXCEPTIONS_MAX: usize = 256;

/// Slots of one agenda: a month of a room with 10-minute slots around the clock is 4,464, and of
/// one with a morning is 400.
pub const SLOTS_PER_AGENDA_MAX: u32 = 4_096;

/// Seconds from one row of a weekly agenda to the next.
pub const WEEK_SECONDS: u32 = 7 * 86_400;

/// Agendas of one service that are not over.
pub const AGENDAS_PER_SERVICE_MAX: usize = 1_024;

/// People a slot has room for. One is usual; a group session has dozens.
pub const SLOT_CAPACITY_MAX: u8 = 200;

/// Numbers of agendas left out when a cluster is restored, for those published since the copy: more
/// than a nation publishes in a year. There is room for 255 restorations.
pub const RESTORED_AGENDAS_SKIPPED: u32 = 1 << 24;

/// How far ahead an agenda may reach, in seconds: two years.
pub const AGENDA_AHEAD_SECONDS_MAX: u64 = 2 * 366 * 86_400;

/// Shifts of one service: three for each day of the week, in three seasons.
pub const SHIFTS_MAX: usize = 64;

/// An institution's own days of rest: those of some years.
pub const HOLIDAYS_MAX: usize = 128;

/// Closures and extra sessions of one service that are not over.
pub const EXCEPTIONS_PER_SCHEDULE_MAX: usize = 256;

/// Slots that the hours of one service keep open: a year of 10-minute slots around the clock is
/// 52,704.
pub const SLOTS_PER_SCHEDULE_MAX: u64 = 65_536;

/// How long before a session's first slot its counter opens, in seconds.
pub const COUNTER_OPENS_SECONDS: u64 = 3_600;

/// A pause between two slots that ends a session, in seconds.
pub const SESSION_PAUSE_SECONDS: u32 = 3_600;

/// How long after its end a slot can be booked at the counter at most, in seconds: some services
/// never close.
pub const COUNTER_LATE_SECONDS_MAX: u64 = 12 * 3_600;

/// Extra places for every hundred. With them the largest slot is still counted in a byte.
pub const OVERBOOKING_PERCENT_MAX: u8 = 20;

/// No-shows are counted against at least so many visits: the first few say little.
pub const ATTENDANCE_VISITS_MIN: u32 = 50;

/// At so many visits the counts are halved, so that they follow the recent ones.
pub const ATTENDANCE_VISITS_MAX: u32 = 1_000;

/// Bytes of the link or the telephone number of a teleconsultation.
pub const CONTACT_BYTES_MAX: usize = 200;

/// Changes of the clock within a horizon. A year has two.
pub const OFFSETS_MAX: usize = 32;

/// People on the waiting list of one service.
pub const WAITERS_MAX: usize = 1_000;

/// Those of them to whom the commit that frees a slot tries to give it; a worker tries the rest.
pub const WAITERS_TRIED_MAX: usize = 16;

/// How long somebody stays on a waiting list, in seconds: a year.
pub const WAITING_SECONDS_MAX: u64 = 366 * 86_400;

/// Places offered to somebody who waits. Who takes none of them keeps no more from others.
pub const WAITER_OFFERS_MAX: usize = 5;

/// How long a place is held for somebody who waits, in seconds.
pub const WAITER_HOLD_SECONDS: u32 = 3_600;

/// How far ahead an offered slot begins at least, in seconds: time to answer, and to get there.
pub const WAITER_NOTICE_SECONDS: u64 = 2 * WAITER_HOLD_SECONDS as u64;

/// Separate visits that a patient can book at one service on one day without asking for `another`.
pub const DAILY_VISITS_MAX: usize = 2;

/// Visits that start less than this many seconds apart count as being on one day.
pub const SAME_DAY_SECONDS: u64 = 12 * 3_600;

/// Visits of one series, a bit for each in its outcome: five months of dialysis.
pub const SERIES_VISITS_MAX: usize = u64::BITS as usize;

/// Places one command may take together.
pub const LEGS_MAX: usize = 8;

/// Candidates of one leg, in order of preference.
pub const CANDIDATES_MAX: usize = 64;

/// The shortest hold, in seconds: less cannot be confirmed by a person.
pub const HOLD_SECONDS_MIN: u32 = 5;

/// The longest hold, in seconds, extensions included: more would keep a bed from somebody who needs
/// it now.
pub const HOLD_SECONDS_MAX: u32 = 2 * 3_600;

/// How long a hold is kept when the command does not say, and nobody is asked, in seconds.
pub const HOLD_SECONDS_DEFAULT: u32 = 300;

/// The longest a booked bed waits for its patient, in seconds. After that it is overdue, and still
/// counted until the ward answers, or for as long as policy says.
pub const ARRIVAL_SECONDS_MAX: u32 = 7 * 86_400;

/// How long a booked bed waits when the command does not say, in seconds.
pub const ARRIVAL_SECONDS_DEFAULT: u32 = 4 * 3_600;

/// How long after an agenda's end its bookings wait for somebody to say what became of them, in
/// seconds: three days, so that a weekend does not decide.
pub const UNREPORTED_AFTER_SECONDS: u64 = 3 * 86_400;

/// A ward not heard of for this long ranks lower, in seconds.
pub const AGED_AFTER_SECONDS: u64 = 30 * 60;

/// A ward not heard of for this long drops out: nothing is granted there, in seconds.
pub const SILENT_AFTER_SECONDS: u64 = 2 * 3_600;

/// By how much the clock of whoever counts beds may differ from the cluster's, in seconds. One that
/// is set by hand is a few minutes off.
pub const COUNTED_SKEW_SECONDS: u64 = 300;

/// How long a broken word counts in full, in seconds: a week. Every other week halves it.
pub const TRUST_HALVES_SECONDS: u64 = 7 * 86_400;

/// States of the republic (INEGI).
pub const STATES: usize = 32;

/// How many times longer a way may be reckoned, in thousandths: ten times.
pub const PERMILLE_MAX: u16 = 10_000;

/// The fastest anybody may be reckoned to drive, in km/h.
pub const SPEED_KMH_MAX: u16 = 200;

/// What one reason may be worth in a ranking, in seconds: a day.
pub const WEIGHT_SECONDS_MAX: u32 = 86_400;

/// The longest way that a search may be kept within, in seconds of road: a day. Beyond it is the
/// whole nation, which is crossed in less than three.
pub const REACH_SECONDS_MAX: u32 = 86_400;

/// How many times as long a way may become at once when a search goes farther.
pub const REACH_GROWTH_MAX: u8 = 10;

/// Deadlines handled at the beginning of one entry. A thousand that fall due at 08:00 must not
/// stall the nation; what is left is handled with the next entry, and every check compares
/// deadlines itself.
pub const EXPIRIES_PER_ENTRY_MAX: usize = 1_024;

/// How long an ended commitment is remembered, in seconds, so that a late confirmation is told
/// *expired* rather than *unknown*. Its history stays in the journal.
pub const ENDED_SECONDS: u64 = 600;

/// The same, in seconds, from when on a mistaken end can be [corrected](crate::acts::Correct): so
/// long it can be.
pub const CORRECTION_SECONDS: u64 = 2 * 3_600;

/// Ended commitments remembered at most; beyond it the oldest are forgotten sooner.
pub const ENDED_MAX: u64 = 262_144;

/// Live commitments of the whole ledger: a nation's open bookings, several times over.
pub const COMMITMENTS_MAX: u64 = 50_000_000;

/// Requests remembered. At the nation's 1.2 million bookings a day, with a hold and a confirmation
/// each, this is a day and a half. When it is full the oldest are forgotten and the floor rises:
/// a request older than the floor is refused, so it can never book twice.
pub const REQUESTS_MAX: usize = 4_194_304;

/// How long a request is remembered, in seconds, as long as there is room.
pub const REQUEST_SECONDS: u64 = 86_400;

/// How far ahead of the log's moment a request's own clock may be, in seconds.
pub const REQUEST_AHEAD_SECONDS: u64 = 300;

/// Bulk streams remembered. A stream unused for [`REQUEST_SECONDS`] is forgotten; when there are as
/// many as this, the one unused for longest makes room for another, if that is longer than
/// [`REQUEST_AHEAD_SECONDS`]. What it did is never done again: the floor rises to it.
pub const STREAMS_MAX: usize = 8_192;

/// Outcomes remembered of one stream, the newest. A sender may have this many in flight.
pub const STREAM_WINDOW: u64 = 32_768;

/// The greatest sequence of a stream: at a million commands a second, nine years. It keeps the
/// arithmetic of windows and of the tables behind them far from where numbers end.
pub const STREAM_SEQUENCE_MAX: u64 = (1 << 48) - 1;

/// The greatest sequence of a ward's report. Nanoseconds since 1970 fit until 2116; what is said by
/// mistake does not, a -1 or the greatest number a program knows: no report could ever follow it.
pub const REPORT_SEQUENCE_MAX: u64 = (1 << 62) - 1;

/// Bytes of a facility's street address.
pub const ADDRESS_BYTES_MAX: usize = 300;
/// Bytes of a facility's telephone number: with country, area and extension it has half of them.
pub const TELEPHONE_BYTES_MAX: usize = 48;

/// Outcomes remembered of all streams together.
pub const STREAM_RECEIPTS_MAX: u64 = 4_194_304;

/// Commands of one entry. A group of them shares one sync.
pub const COMMANDS_PER_ENTRY_MAX: usize = 16_384;

/// People: Mexico has about 130 million, and temporary ones come on top.
pub const PEOPLE_MAX: u64 = 200_000_000;

/// Affiliations of one person, past ones included: one for each institution that spoke of them.
pub const AFFILIATIONS_PER_PERSON_MAX: usize = 16;

/// Links of one person: the national identifier under each key while keys rotate, and the temporary
/// identifiers of those they were found to be.
pub const LINKS_PER_PERSON_MAX: usize = 32;

/// People merged into one.
pub const MERGED_PER_PERSON_MAX: usize = 32;

/// Those who act for one person: two parents, and two more.
pub const REPRESENTATIVES_MAX: usize = 4;

/// Those for whom one person acts: a large family, and no business in appointments.
pub const REPRESENTED_MAX: usize = 16;

/// For how many days one may act for another without new proof: a childhood.
pub const REPRESENTATION_DAYS_MAX: u16 = 6_575;

/// Lines of one command of an institution's feed.
pub const FEED_LINES_MAX: usize = 256;

/// Consents of one person that are kept, ended ones included; ended ones make room.
pub const CONSENTS_PER_PERSON_MAX: usize = 64;

/// Institutions a scope names; one that is meant for more names none.
pub const SCOPE_INSTITUTIONS_MAX: usize = 32;

/// Consents of the whole ledger.
pub const CONSENTS_MAX: u64 = 200_000_000;

/// Affiliation feeders in a policy: a few for each institution and state.
pub const FEEDERS_MAX: usize = 256;

/// Live commitments that rest on one consent, order or request, give or take those granted together
/// and those whose patient has come: what is done at once when it is withdrawn.
pub const COMMITMENTS_PER_BASIS_MAX: usize = 256;

/// Bytes of a court's name or of a case's number.
pub const REFERENCE_BYTES_MAX: usize = 120;

/// Judicial orders kept: ended ones too, since the auditor always sees them.
pub const ORDERS_MAX: u64 = 1_000_000;

/// Orders about one person that are in force or waiting for a countersignature.
pub const ORDERS_PER_PERSON_MAX: usize = 16;

/// Orders about one person that are kept, ended ones included: all of them are looked through
/// whenever something is decided for that person.
pub const ORDERS_KEPT_PER_PERSON_MAX: usize = 256;

/// Consent requests that wait for an answer.
pub const CONSENT_REQUESTS_MAX: u64 = 1_000_000;

/// Consent requests of one person that wait for an answer. One for which no place is kept any more
/// makes room for the next.
pub const CONSENT_REQUESTS_PER_PERSON_MAX: usize = 8;

/// Justifications that are owed. Beyond it the oldest leaves the queue, and the journal keeps it:
/// an emergency is never refused for want of paperwork.
pub const JUSTIFICATIONS_MAX: u64 = 1_000_000;

/// Bytes of a sealed envelope: NOM-004's transfer note in structured fields takes a few kilobytes.
pub const ENVELOPE_BYTES_MAX: usize = 20_480;

/// Keys for envelopes that a facility has at once: a new one each year, and those before it until
/// nothing is under way that was sealed to them.
pub const ENVELOPE_KEYS_PER_FACILITY_MAX: usize = 8;

/// Envelopes kept, and the bytes of all of them: those of live bookings between institutions.
pub const ENVELOPES_MAX: u64 = 262_144;
/// See [`ENVELOPES_MAX`]: a gibibyte.
pub const ENVELOPES_BYTES_MAX: u64 = 1 << 30;

/// How long it is kept that somebody's tokens were ended, in seconds: a token lives for a day at
/// most, and the clocks of those who issue them differ by less than an hour.
pub const LOGIN_SECONDS: u64 = 25 * 3_600;

/// Authors whose tokens were ended in that time.
pub const LOGINS_ENDED_MAX: usize = 1 << 20;

/// Versions of the policy.
pub const POLICIES_MAX: u64 = 65_536;

/// Rules of a policy.
pub const RULES_MAX: usize = 64;

/// Cohorts of a policy.
pub const COHORTS_MAX: usize = 128;

/// The shortest and the longest time a policy may give somebody to answer, decide or justify, in
/// seconds: a minute and ninety days.
pub const POLICY_SECONDS_MIN: u32 = 60;
/// See [`POLICY_SECONDS_MIN`].
pub const POLICY_SECONDS_MAX: u32 = 90 * 86_400;

/// How soon, in seconds, what an emergency permits must begin: an appointment more than a day away
/// can wait for its person's answer, and nobody is stabilised by it.
pub const EMERGENCY_SECONDS_MAX: u64 = 86_400;

/// The fewest days for which a policy may have the journal kept: five years with both their leap
/// days, as long as NOM-004-SSA3-2012 (5.4) has clinical records kept after their last act. No
/// policy goes below it, so that nobody can make one that rubs out their own traces.
pub const JOURNAL_DAYS_MIN: u16 = 5 * 365 + 2;
/// Referrals, open ones and those closed a day ago: at the rate of Minas Gerais (4,575 transfer
/// requests a day for 21 million people) the nation has 28,000 a day, open for months at most.
pub const REFERRALS_MAX: u64 = 2_000_000;

/// Open referrals of one person beside which another is requested.
pub const REFERRALS_PER_PERSON_MAX: usize = 8;

/// The same in an emergency: more than anybody has, however much of it nobody closed.
pub const URGENT_REFERRALS_PER_PERSON_MAX: usize = 64;

/// Offers of one referral that are kept; those that are over make room, oldest first.
pub const OFFERS_MAX: usize = 32;

/// Facilities that may be invited at once, whatever the policy says.
pub const INVITATIONS_MAX: usize = 8;

/// Candidates of one step of a search: as many as a decision explains.
pub const OFFER_CANDIDATES_MAX: usize = DECISION_ROWS_MAX;

/// Candidates a decision explains.
pub const DECISION_ROWS_MAX: usize = 8;

/// Reasons for which a decision counts what was left out.
pub const DECISION_EXCLUDED_MAX: usize = 32;

/// Services that are not offered again in a search; beyond it the oldest may be asked again.
pub const PASSED_MAX: usize = 256;

/// Institutions with times of their own in a policy.
pub const REFERRAL_INSTITUTIONS_MAX: usize = 64;

/// How soon at the earliest a search is called late, in seconds: those who are to have a place at
/// once have it within this, and a worklist is for what a search did not solve.
pub const SEARCH_SECONDS_MIN: u64 = 10;

/// How long somebody who has arrived may wait to be taken in, in seconds: NOM-027-SSA3-2013, 5.6
/// allows 12 hours in emergency for causes of the service.
pub const ARRIVED_SECONDS: u64 = 12 * 3_600;

/// How long before their appointment a patient may be there, in seconds: who comes a day early may
/// be seen all the same, and a mistyped number ends no visit of another week.
pub const ARRIVAL_EARLY_SECONDS_MAX: u64 = 36 * 3_600;

/// How much later than announced a patient on the way may arrive, in seconds.
pub const ARRIVAL_MARGIN_SECONDS: u64 = 30 * 60;

/// How long a closed referral is remembered, in seconds: a day, so that whoever answers late is
/// told what became of it.
pub const CLOSED_SECONDS: u64 = 86_400;

/// Commitments named when something is refused because of them.
pub const NAMED_COMMITMENTS_MAX: usize = 32;

const _: () = {
    assert!(HOLD_SECONDS_MIN < HOLD_SECONDS_MAX);
    assert!(ARRIVAL_SECONDS_DEFAULT <= ARRIVAL_SECONDS_MAX);
    assert!(AGED_AFTER_SECONDS < SILENT_AFTER_SECONDS);
    // An index of a slot is a u16, and joint commitments are counted in a u8.
    assert!(SLOTS_PER_AGENDA_MAX <= u16::MAX as u32);
    assert!(LEGS_MAX <= u8::MAX as usize);
    assert!(CANDIDATES_MAX <= u8::MAX as usize);
    // A slot filled beyond its capacity, with reason, is still counted in a u8.
    assert!(SLOT_CAPACITY_MAX < u8::MAX);
    assert!(ORDERS_PER_PERSON_MAX < ORDERS_KEPT_PER_PERSON_MAX);
    assert!(LIVE_PER_WARD_MAX >= 2 * BEDS_PER_SERVICE_MAX as usize);
    // A table of records grows by a factor of sixteen until a number fits: the last 16 never do.
    assert!(STREAM_SEQUENCE_MAX < u64::MAX >> 4);
    // Every open offer is kept.
    assert!(INVITATIONS_MAX <= OFFER_CANDIDATES_MAX && OFFER_CANDIDATES_MAX < OFFERS_MAX);
    assert!(OFFER_CANDIDATES_MAX <= CANDIDATES_MAX);
    // A whole entry of one stream is replayed from its window.
    assert!(STREAM_WINDOW >= 2 * COMMANDS_PER_ENTRY_MAX as u64);
};
