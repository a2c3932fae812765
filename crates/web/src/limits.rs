//! Limits of the web UI.

use std::time::Duration;

/// Maximum size of a submitted form, in bytes. The largest holds a reason for care and its earlier
/// version, whose characters take up to 12 bytes each in a form.
pub const FORM_BYTES_MAX: usize = 64 << 10;

/// The timeout for receiving a form, long enough for a slow phone.
pub const FORM_TIMEOUT: Duration = Duration::from_secs(30);

/// The timeout for receiving a form with a file: the largest calendar at 300 kbit/s.
pub const UPLOAD_TIMEOUT: Duration = Duration::from_secs(120);

/// How long the browser may send nothing while it uploads a document.
pub const FILE_STALL_TIMEOUT: Duration = Duration::from_secs(60);

/// How much of a rejected document is read and discarded. A browser shows the error page only once
/// it has sent the whole form.
pub const DISCARDED_BYTES_MAX: u64 = 256 << 20;

/// How many documents a node seals to a facility's key at once. Each is held in memory.
pub const SEALINGS_MAX: usize = 2;

/// The studies, medicines or documents on a patient's page, so that it fits on a laptop's screen.
pub const OVERVIEW_ROWS: usize = 3;

/// How much of a form may arrive before its document is found. The parser reads a few chunks ahead
/// for each field.
pub const READ_AHEAD_BYTES_MAX: u64 = 2 << 20;

/// The largest chunk that the parser gets, which keeps its reading ahead small.
pub const FILE_CHUNK_BYTES_MAX: usize = 32 << 10;

/// Maximum size of a cookie's value, in bytes. Browsers silently drop cookies over 4,096.
pub const COOKIE_BYTES_MAX: usize = 4_000;

/// Maximum size of a logo, in bytes, so that a citizen's page stays within 40 KB.
pub const LOGO_BYTES_MAX: u64 = 8 << 10;

/// Maximum number of cases (recent patients) that one desk's browser remembers.
pub const CASES_MAX: usize = 8;

/// Beyond this size of all cases, in bytes, the oldest are forgotten. With a login, it fits in the
/// 8 KB that common proxies allow for a header.
pub const CASES_BYTES_MAX: usize = 6_000;

/// Maximum number of list rows shown. The heading shows the total.
pub const ROWS_MAX: usize = 200;

/// Maximum number of facilities in an imported sheet or its template. Each needs its own reads.
pub const IMPORT_FACILITIES_MAX: usize = 2_000;

/// Maximum number of services that one import changes, and of rows in its preview. Each service is
/// a write, for which the browser waits.
pub const IMPORT_CHANGES_MAX: usize = 500;

/// Maximum size of a sheet of appointments, in bytes. Its base64 form must fit in an upload.
pub const APPOINTMENT_FILE_BYTES_MAX: usize = input::icalendar::CALENDAR_BYTES_MAX / 4 * 3;

/// The number of patients on one page of an incident's board.
pub const INCIDENT_ROWS_MAX: usize = 50;

/// The longest travel time that an incident's forms accept: a day.
pub const TRAVEL_MINUTES_MAX: u16 = 1_440;

/// Maximum number of result pages fetched for one list: 100,000 entries.
pub const PAGES_MAX: usize = 200;

/// The number of places that a search shows: as many as fit on a desk's screen.
pub const PLACES_SHOWN: i32 = 6;

/// The number of days that a patient chooses among on one page: two rows on a phone.
pub const DAYS_SHOWN: i32 = 8;

/// Maximum number of a day's times on a patient's page, so that it stays within 40 KB.
pub const TIMES_SHOWN: usize = 64;

/// The number of slots fetched to list a day's times, which is the largest page of `ListSlots`. It
/// exceeds [`TIMES_SHOWN`] because several practitioners' slots can start at the same time.
pub const SLOTS_FETCHED: i32 = client::limits::PAGE_SIZE_MAX;

/// Maximum number of one patient's visits that the home page lists as pending. Their list of
/// appointments marks the rest.
pub const PENDING_VISITS_SHOWN: usize = 4;

/// The number of appointments on a page of a patient's list, so that it stays within 40 KB.
pub const VISITS_SHOWN: usize = 20;

/// The number of consents on a page of a patient's list, so that it stays within 40 KB.
pub const CONSENTS_SHOWN: usize = 6;

/// Maximum number of specialties listed with their descriptions. A search finds the others.
pub const SPECIALTIES_SHOWN: usize = 16;

/// The number of nearer places that a patient's search names although it cannot book them.
pub const NEARER_PLACES_SHOWN: usize = 2;

/// The number of viewers on a page of a patient's access log, so that it stays within 40 KB.
pub const ACCESS_VIEWERS_SHOWN: usize = 8;

/// The number of lines on a page of a patient's access log, so that it stays within 40 KB.
pub const ACCESS_LINES_SHOWN: usize = 30;

/// Maximum number of result pages fetched for one page of a patient's access log. Most events are
/// the patient's own page views, which are not shown.
pub const ACCESS_PAGES_MAX: usize = 4;

/// The most characters of a reason for care that a list shows.
pub const LISTED_REASON_CHARACTERS_MAX: usize = 160;

/// Maximum number of practitioners and services on one page of a day's agenda. Each live update
/// reads all their patients.
pub const AGENDA_COLUMNS_MAX: usize = 24;

/// Maximum number of consecutive slots that the agenda offers for one visit.
pub const VISIT_SLOTS_MAX: usize = 4;

/// The number of free slots offered in place of a full one: as many as fit in the agenda's panel.
pub const OTHER_SLOTS_SHOWN: usize = 3;

/// How far ahead appointments are searched, in days.
pub const SEARCH_AHEAD_DAYS: u64 = 180;

/// The number of staff logins, and of unusual-access findings, on the auditor's home page, so that
/// it fits one screen.
pub const AUDIT_OVERVIEW_ROWS: usize = 5;

/// The number of unusual-access findings per page. More appear as these are reviewed.
pub const FINDINGS_SHOWN: usize = 50;

/// Maximum number of accesses exported to a CSV file: the largest page of `ListAccesses`.
pub const ACCESSES_EXPORTED_MAX: i32 = api::limits::ACCESS_ROWS_MAX as i32;

/// The number of events per page.
pub const EVENTS_SHOWN: usize = 50;

/// How long a referral's page waits for its history. An emergency must not wait for the index.
pub const REFERRAL_HISTORY_TIMEOUT: Duration = Duration::from_millis(750);

/// The minimum interval between updates of a live screen.
pub const LIVE_UPDATE_INTERVAL: Duration = Duration::from_millis(500);

/// What the regulator's console adds to that interval, because each update reads all of its cases.
pub const LIVE_CONSOLE_PAUSE: Duration = Duration::from_millis(1_500);

/// The keep-alive interval of an idle event stream. The page's script, `live.js`, reports an outage
/// after two and a half intervals without an event.
pub const LIVE_KEEP_ALIVE: Duration = Duration::from_secs(4);

/// How old a node's data may be before its live pages report an outage. An election takes less.
pub const LIVE_STALENESS_MAX: Duration = Duration::from_secs(5);

/// The maximum lifetime of a page's event stream. When the browser reconnects, its session is
/// checked again and time-dependent content is refreshed.
pub const LIVE_STREAM_LIFETIME: Duration = Duration::from_secs(300);

/// Maximum number of concurrent calls to identity providers. Each occupies a thread.
pub const PROVIDER_CALLS_MAX: usize = 16;

/// The most incoming patients whose note and files a ward's board shows. Each needs two reads.
pub const CLINICAL_PREVIEWS_MAX: usize = 12;

/// How long a ward's board waits for those reads, which need a quorum.
pub const CLINICAL_PREVIEW_TIMEOUT: Duration = Duration::from_secs(2);

/// The most disputed bookings on a page. Each needs its own search for another slot.
pub const DISPUTES_MAX: usize = 20;

/// The hospitals on one page of a comparison. The country has over a thousand.
pub const REPORT_HOSPITALS_MAX: usize = 50;

/// The months that a report's list offers.
pub const REPORT_MONTHS: usize = 24;

/// The lines in one download of a statement, which is built in memory: about 15 MB.
pub const STATEMENT_EXPORT_LINES_MAX: u64 = 250_000;

/// The lines that a download formats between two calls, so that other tasks get their turn.
pub const STATEMENT_EXPORT_PAGE_SIZE: i32 = 2_500;

/// The days of a report's trend, unless the user chooses its first day.
pub const REPORT_TREND_DAYS: u16 = 56;

/// How long after its upload a citizen's home announces a result. Only the journal knows whether
/// they have opened it.
pub const RESULT_NOTICE_SECONDS: u64 = 30 * 86_400;

/// The accounts that a facility's page shows, so that it fits one screen. A link leads to the rest.
pub const STAFF_PREVIEW_ROWS: usize = 5;

/// How long a browser keeps its device number after its last contact: the most that browsers allow.
pub const DEVICE_COOKIE_SECONDS: u32 = 400 * 86_400;
