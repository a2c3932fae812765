//! The model's records, as plain structs without precomputed counts.

use ledger::model::{
    AgendaShape, Alias, Attendance, Author, BedCount, Clues, CommitmentExtras, CommitmentId,
    EditedFields, EnvelopeKey, ExcessClaim, FacilityId, FacilityProfile, FacilityStatus,
    GroupPosition, Intake, Moment, PersonId, Place, Registered, Revision, ServiceCode, ServiceId,
    ServiceProfile, Sessions, StatedBeds, Status, Suspension, Timetable, Unreliability,
    WaitingEntry,
};
use std::collections::{BTreeMap, BTreeSet};

/// A facility.
#[derive(Clone, Debug)]
pub struct Facility {
    /// The current CLUES.
    pub clues: Clues,
    /// The catalogue profile.
    pub profile: FacilityProfile,
    /// Whether it is open, closed or merged.
    pub status: FacilityStatus,
    /// The facility's other CLUES codes, oldest first.
    pub aliases: Vec<Alias>,
    /// Its services by code.
    pub services: BTreeMap<ServiceCode, ServiceId>,
    /// The keys with which senders may encrypt patient data (envelopes) for this facility, newest
    /// last.
    pub envelope_keys: Vec<EnvelopeKey>,
    /// Its suspensions, oldest first.
    pub suspensions: Vec<Suspension>,
    /// The emergencies that it can start per hour, if stated.
    pub emergency_rate: Option<u8>,
    /// The fields that imports keep.
    pub edited: EditedFields,
}

/// A service.
#[derive(Clone, Debug)]
pub struct Service {
    /// The facility that offers it.
    pub facility: FacilityId,
    /// Its code within the facility.
    pub code: ServiceCode,
    /// The catalogue profile.
    pub profile: ServiceProfile,
    /// Whether it is open.
    pub open: bool,
    /// Its intake rules.
    pub intake: Intake,
    /// The service's record of unreliable behaviour, such as ignoring referral offers.
    pub unreliability: Unreliability,
    /// The revision at which its admission rules last changed.
    pub intake_changed: Option<Revision>,
    /// Its ward, if it is a bed service.
    pub ward: Option<Ward>,
    /// The service's schedule, if it has published one.
    pub timetable: Option<Timetable>,
    /// The patients who are waiting for a slot at this service.
    pub waiting_list: Vec<WaitingEntry>,
    /// Its counts of fulfilled visits and no-shows.
    pub attendance: Attendance,
}

/// The beds of a service.
#[derive(Clone, Debug, Default)]
pub struct Ward {
    /// The ward's registered number of beds, and whether an operator has confirmed it.
    pub registered: Registered,
    /// The number of beds that staff have set since the last confirmation.
    pub stated: Option<StatedBeds>,
    /// The last report.
    pub last_report: Option<WardReport>,
    /// The beds one by one, if the ward reports them.
    pub board: Option<Vec<ledger::model::Bed>>,
    /// Set if the ward has reported more beds than its confirmed number.
    pub excess_claim: Option<ExcessClaim>,
    /// When the ward last sent a fresh report or a heartbeat. Closing the service resets it to zero
    /// until the ward reports again.
    pub reported_at: Moment,
    /// When the beds were last counted. `None` at feature levels that do not record this.
    pub counted_at: Option<Moment>,
    /// The latest time that a count has stated, if that is later than `counted_at`.
    pub dated_ahead: Option<Moment>,
    /// The number of the ward's newest hold or booking. Each ward numbers its own sequentially.
    pub last_number: u64,
    /// The value that `last_number` had when the ward last had free beds.
    pub eased_through: u64,
    /// Number of patients whose recorded status (arrived or not) contradicts the last report.
    pub contradiction_count: u32,
    /// The numbers of the commitments that the last report accounts for and that have ended since
    /// that report.
    pub ended_since: BTreeSet<u64>,
    /// The commitments in `ended_since` whose bed the ward has acknowledged as free.
    pub acknowledged_free: BTreeSet<u64>,
}

/// A ward's report.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WardReport {
    /// The report's sequence number.
    pub sequence: u64,
    /// The bed counts.
    pub beds: BedCount,
    /// Number of free and usable beds.
    pub available: u32,
    /// The report's bed counts include the ward's commitments up to this number, apart from
    /// `exceptions`.
    pub accounted_through: u64,
    /// The numbers of the commitments, up to `accounted_through`, that the report does not account
    /// for.
    pub exceptions: BTreeSet<u64>,
    /// Set only if this report is a manual bed count: the `accounted_through` of the ward's last
    /// regular report.
    pub reported_through: Option<u64>,
}

/// A published block of slots.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Agenda {
    /// The service that it belongs to.
    pub service: ServiceId,
    /// The layout of its slots.
    pub shape: AgendaShape,
    /// The blocked slots.
    pub blocked: BTreeSet<u16>,
    /// The slots that are no longer in the schedule (`dropped`) and that staff had also closed
    /// manually. They stay blocked if the schedule includes them again.
    pub closed: BTreeSet<u16>,
    /// The sessions that its slots belong to, with their quotas and the overbooking setting.
    pub sessions: Option<Sessions>,
    /// The slot index of each fulfilled visit, with one entry per visit.
    pub fulfilled_slots: Vec<u16>,
    /// The slots that are blocked because the current schedule no longer includes them.
    pub dropped: BTreeSet<u16>,
    /// For a weekly agenda, the number of past weeks of slots that have been evicted. `None` for
    /// other agendas.
    pub evicted_weeks: Option<u16>,
    /// The practitioner of each slot that has one.
    pub practitioners: BTreeMap<u16, u32>,
}

/// A live or recently ended hold or booking.
#[derive(Clone, Debug)]
pub struct Commitment {
    /// The held or booked place.
    pub place: Place,
    /// Its sequential number among its ward's commitments, or 0 for a slot.
    pub number: u64,
    /// Its status.
    pub status: Status,
    /// Its position among the commitments that one request granted together.
    pub group_position: GroupPosition,
    /// Whether the patient has missed the arrival deadline.
    pub overdue: bool,
    /// Its fencing token: the revision at which it was granted or last extended.
    pub fencing: Revision,
    /// The commitment's deadline or, once the commitment has ended, its end time.
    pub deadline: Moment,
    /// When it was granted.
    pub granted_at: Moment,
    /// How long a booked bed is kept for the patient to arrive, in seconds.
    pub arrival_seconds: u32,
    /// The patient.
    pub person: Option<PersonId>,
    /// The author of the request.
    pub author: Option<Author>,
    /// Optional data: legal basis, reasons and origin.
    pub extras: CommitmentExtras,
}

impl Ward {
    /// Returns whether the ward's last report accounts for the commitment with this number.
    #[must_use]
    pub fn accounts_for(&self, number: u64) -> bool {
        self.last_report.as_ref().is_some_and(|report| {
            number <= report.accounted_through && !report.exceptions.contains(&number)
        })
    }

    /// Returns the numbers of the commitments whose beds the ward has yet to acknowledge as free.
    /// These are the commitments that the last report counted and that have ended since.
    #[must_use]
    pub fn awaiting_return(&self) -> BTreeSet<u64> {
        self.ended_since.difference(&self.acknowledged_free).copied().collect()
    }

    /// Forgets the last report, together with the commitments that have ended and the beds that
    /// were acknowledged as free since it was sent.
    pub fn clear_report(&mut self) {
        self.last_report = None;
        self.ended_since.clear();
        self.acknowledged_free.clear();
    }
}

impl Commitment {
    /// Returns the IDs of all commitments that were granted together with this one, including its
    /// own `id`.
    #[must_use]
    pub fn group(&self, id: CommitmentId) -> Vec<CommitmentId> {
        let first = id.0 - u64::from(self.group_position.index);
        (0..u64::from(self.group_position.count)).map(|index| CommitmentId(first + index)).collect()
    }
}
