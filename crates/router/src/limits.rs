//! The limits of a search.

/// Maximum candidates per ranking. It equals the number of candidate places that a hold command may
/// list for one item.
pub const CANDIDATES_MAX: usize = ledger::limits::CANDIDATES_MAX;

/// Maximum institutions that a query may name. There are about twenty.
pub const INSTITUTIONS_MAX: usize = 32;

/// The maximum number of additional appointments that a search may look for on the same day as the
/// main one.
pub const SAME_DAY_VISITS_MAX: usize = 3;

/// The minimum gap between two same-day visits, in seconds, so that the patient can get from one
/// room to the next.
pub const SAME_DAY_GAP_SECONDS: u64 = 15 * 60;

/// The maximum number of free places that a search counts at one service. Above this, the exact
/// number does not matter.
pub const FREE_PLACES_COUNTED_MAX: u32 = 1_000;

/// Maximum slots scanned per service when looking for a free one. A service with ten rooms has
/// fewer slots than this in a month. If all the scanned slots are full, the service is treated as
/// having no place to offer.
pub const SLOTS_SCANNED_MAX: u32 = 16_384;

/// The period in which a search with preferred hours looks for a slot first: a week and a day, so
/// that it includes each weekday in full.
pub(crate) const NEAR_WINDOW_SECONDS: u64 = 8 * 86_400;

/// Maximum services that a search visits only to count why they were excluded.
pub const EXCLUSION_SCAN_MAX: usize = 4_096;

/// How far a patient may be from a measured origin and still get its road times. It covers a
/// village, and the rounding of a position to a hundredth of a degree.
pub const ROAD_ORIGIN_METRES_MAX: u32 = 2_000;

/// How far a row's destination may be from a facility, in millionths of a degree: about a metre.
/// Programs round or truncate a catalogue's decimals differently.
pub const ROAD_DESTINATION_TOLERANCE_E6: i32 = 10;

/// A facility this near is never unreachable. A missing route is then an error of the map, such as
/// a one-way street without an exit, and a patient can be carried that far.
pub const ALWAYS_REACHABLE_METRES: u32 = 2_000;

/// How many of a facility's nearest hospitals get a road time by default. With the next two limits,
/// 31,000 facilities need at most 1.5 million rows.
pub const SURVEY_HOSPITALS_DEFAULT: u16 = 32;

/// How many of a facility's nearest third-level hospitals get a road time. They are few, so they
/// are often not among its nearest hospitals.
pub const SURVEY_THIRD_LEVEL: usize = 8;

/// How many of a facility's nearest facilities of any level get a road time, for appointments.
pub const SURVEY_NEIGHBOURS: usize = 8;

/// The number of candidate places that a search ranks for a referral: the one that is offered, plus
/// the runners-up. The search ranks more if the policy invites more facilities at once. The
/// recorded decision lists the cost of each candidate.
pub const REFERRAL_CANDIDATES_MAX: usize = 5;

/// How much time to treatment a new emergency may lose to queues that grew during its commit. Above
/// this, a second search is worth its delay.
pub(crate) const RERANK_TOLERANCE_SECONDS: u32 = 120;

/// Minimum seconds between two "no place found" journal records for the same referral. The journal
/// should explain why a patient waits, without repeating that every second.
pub const EMPTY_RESULT_INTERVAL_SECONDS: u64 = 15 * 60;

/// Maximum referrals scanned per planning pass. Each service class has its own queue and gets an
/// equal share of this limit; any share that a short queue leaves unused goes to the longer queues.
/// A referral beyond its queue's share can be skipped, because it is not next in line for any
/// place.
pub const REFERRALS_SCANNED_MAX: usize = 16_384;

/// Maximum referrals for which one planning pass searches for a place. At tens of microseconds per
/// search, a pass then takes no longer than committing the offers that the previous pass proposed.
pub const REFERRALS_PLANNED_MAX: usize = 256;

/// The maximum number of referrals whose last planning attempt is remembered. It is twice the
/// number that one planning pass scans, to leave room for referrals that have recently stopped
/// searching. Evicting an entry is harmless: that referral is just planned once more.
pub const SCANNED_REFERRALS_CACHED_MAX: usize = 2 * REFERRALS_SCANNED_MAX;

const _: () = assert!(REFERRALS_PLANNED_MAX <= REFERRALS_SCANNED_MAX);
const _: () = assert!(FREE_PLACES_COUNTED_MAX <= SLOTS_SCANNED_MAX);

/// The penalty for a ward whose facility is offline: its beds may be gone, and it cannot prepare
/// for the patient. It is about the time that being turned away at the door costs, and has no
/// source.
// An offline ward loses rank but is not excluded, so that clerks can still telephone it, and a
// region without internet keeps its own hospitals.
pub const OFFLINE_PENALTY_SECONDS: u32 = 20 * 60;

/// The distance from a facility within which a patient counts as being there, in metres: about the
/// size of a hospital's grounds.
pub const ON_SITE_METRES_MAX: u32 = 200;

/// The longest automatic transfer for catheterisation after thrombolysis, in seconds. Angiography
/// is due within 24 hours; allowing half of them for the trip is an assumption.
pub const ONWARD_SECONDS_MAX: u32 = 12 * 3_600;

/// Maximum travel time to a bed that is booked automatically for an incident's patient who is not
/// an emergency. The policy's search radius does not fit, because it widens to the whole country.
pub const INCIDENT_TRAVEL_SECONDS_MAX: u32 = 2 * 3_600;

/// How long that limit applies to an evacuated inpatient, who must get a bed somewhere.
pub const EVACUATION_WIDEN_AFTER_SECONDS: u64 = 15 * 60;

/// Maximum delay of a severely injured casualty's treatment for a more capable hospital: half of
/// the hour in which trauma care should start.
pub const SEVERE_CASUALTY_DELAY_SECONDS_MAX: u32 = 30 * 60;

/// Maximum extra travel time for any other casualty to spare the most capable hospital. It keeps
/// the ambulances near the site.
pub const SPARING_DETOUR_SECONDS_MAX: u32 = 45 * 60;

/// Maximum delay of a yellow casualty's treatment to spare that hospital, so that the queues of
/// the others do not grow while it is idle.
pub const URGENT_CASUALTY_DELAY_SECONDS_MAX: u32 = 3_600;

/// The same for a green or blue casualty, who can wait longer.
pub const MINOR_CASUALTY_DELAY_SECONDS_MAX: u32 = 3 * 3_600;

/// The extra travel that is worth making to avoid each drawback of a ward, in seconds. These are
/// assumptions without a source, which the manual lists for physicians to review.
pub(crate) mod detours {
    const MINUTE: u32 = 60;

    /// The ward gives the needed care, but is meant for other patients.
    pub const ALTERNATIVE: u32 = 45 * MINUTE;
    /// In addition, it is an intensive care bed that the patient does not need.
    pub const CRITICAL_BED: u32 = 75 * MINUTE;
    /// The patient waits in an emergency or labour ward for the hospital's own bed.
    pub const ENTRY: u32 = 60 * MINUTE;
    /// The hospital gives a pathway's treatment, but lacks the ward that is needed afterwards.
    pub const TREATS_WITHOUT_WARD: u32 = 90 * MINUTE;
    /// The hospital can only stabilise the patient.
    pub const STABILISING: u32 = 180 * MINUTE;
    /// The hospital lacks only isolation.
    pub const NO_ISOLATION: u32 = 120 * MINUTE;
    /// The emergency ward is for patients of another age.
    pub const OTHER_AGE: u32 = 90 * MINUTE;
    /// The hospital has no ventilators for a patient who needs one.
    pub const NO_VENTILATOR: u32 = 90 * MINUTE;
    /// The hospital lacks a capability that the patient should have for the preferred treatment.
    pub const INCOMPLETE: u32 = 60 * MINUTE;
    /// The hospital has only the fallback for a stroke or a trauma, which does not treat the cause.
    pub const FALLBACK: u32 = 60 * MINUTE;
    /// The same for an obstetric emergency or a haemorrhagic stroke, which only surgery stops.
    pub const HAEMORRHAGE_FALLBACK: u32 = 120 * MINUTE;
    /// The most that a full ward counts if it gives a pathway's preferred treatment in time.
    pub const FULL_WITH_TREATMENT: u32 = 15 * MINUTE;
    /// A less urgent patient takes one of the last places of a hospital with such a treatment.
    pub const SPARED: u32 = 45 * MINUTE;
    /// In addition, it is the last place that the policy allows over capacity.
    pub const LAST_PLACE: u32 = 180 * MINUTE;
    /// The facility is diverting patients because it is saturated.
    pub const SATURATED: u32 = 60 * MINUTE;
    /// The facility has not declared a capability. The limit keeps patients in their region while
    /// only other regions have data.
    pub const UNDECLARED: u32 = 120 * MINUTE;
    /// An emergency that no hospital has received yet travels for over [`LONG_TRIP_SECONDS`].
    pub const LONG_TRIP: u32 = 120 * MINUTE;
    /// The trip that such a patient should make only after being stabilised.
    pub const LONG_TRIP_SECONDS: u32 = 180 * MINUTE;
}
