//! Names of the validated values, so that a rejection can identify the one that was out of range.

use crate::model::numbered::numbered;

/// The value that was out of range.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
#[repr(u8)]
pub enum Limit {
    /// The number of institutions.
    Institutions = 1,
    /// The number of facilities.
    Facilities = 2,
    /// The number of services of a facility.
    Services = 3,
    /// The number of a facility's former or alternative CLUES codes.
    Aliases = 4,
    /// A position's latitude or longitude.
    Position = 5,
    /// A municipality's code.
    Municipality = 6,
    /// The number of beds of a service.
    Beds = 7,
    /// A ward's report lists too many exceptions (commitments that it does not include), or an
    /// exception whose number is above the report's `accounted_through`.
    Exceptions = 8,
    /// The bed counts in a ward's report disagree: the total by physical state (free, occupied and
    /// so on) differs from the total by usability (open, blocked and so on).
    BedTotals = 9,
    /// A ward's report lists more available beds than it has free beds or usable (`open`) beds.
    Available = 10,
    /// The number of slots of an agenda.
    Slots = 11,
    /// A slot's duration, which must be at least a second and at most the interval between the
    /// starts of consecutive slots.
    SlotLength = 12,
    /// The interval between an agenda's rows of slots, which must be long enough that the rows do
    /// not overlap.
    RowLength = 13,
    /// An agenda's start or end time.
    AgendaTime = 14,
    /// The number of patients per slot.
    SlotCapacity = 15,
    /// The number of agendas of a service.
    Agendas = 16,
    /// The number of items (places to take together) in a hold command, which must be at least one.
    Legs = 17,
    /// The number of candidate places for one item of a hold command, which must be at least one.
    Candidates = 18,
    /// The duration of a hold.
    HoldSeconds = 19,
    /// The time allowed for a patient to arrive at a booked bed.
    ArrivalSeconds = 20,
    /// The number of live commitments of a ward.
    WardCommitments = 21,
    /// The number of people.
    People = 22,
    /// The number of affiliations of a person.
    Affiliations = 23,
    /// The number of identifier tokens of a person.
    Links = 24,
    /// The number of duplicate records merged into one person record.
    Merges = 25,
    /// The number of representatives that a person has, or the number of people that one person
    /// represents.
    Representatives = 70,
    /// The end date of a representation.
    RepresentationDays = 71,
    /// The number of lines in one batch of an affiliation feed, which must be at least one.
    FeedLines = 26,
    /// A date range starts after it ends.
    Days = 27,
    /// The number of a person's active consents.
    Consents = 28,
    /// The purposes of a consent or judicial order: there must be at least one, and all must be
    /// known.
    Purposes = 29,
    /// The number of institutions that a consent or judicial order lists.
    ScopeInstitutions = 30,
    /// The validity period of a consent or judicial order starts after it ends, or has already
    /// ended.
    ScopeTime = 31,
    /// The number of judicial orders, in total or for one person.
    Orders = 32,
    /// The number of pending consent requests, in total or for one person.
    ConsentRequests = 33,
    /// The number of live commitments that depend on one legal basis.
    PerBasis = 34,
    /// The number of policy versions.
    Policies = 35,
    /// The number of rules in a policy, or a rule that has no action, has no purpose, or names a
    /// kind of legal basis that rules may not use.
    Rules = 36,
    /// The number of cohorts (ranges of birth years) in a policy, or a cohort whose first year is
    /// after its last.
    Cohorts = 37,
    /// A time limit in a policy.
    PolicySeconds = 38,
    /// A credential's validity period in days.
    CredentialDays = 39,
    /// The number of credentials issued to a person.
    Generations = 40,
    /// The number of envelopes, or their total size.
    Envelopes = 41,
    /// A weight that the policy uses to rank candidate places.
    Weights = 42,
    /// One of the policy's time limits for referrals, or its maximum number of facilities invited
    /// at once.
    ReferralTimes = 43,
    /// A patient's need has no valid position to search from, or has an empty time window.
    Need = 44,
    /// The number of a person's open referrals.
    Referrals = 45,
    /// The number or order of the candidates or exclusion reasons in a routing decision.
    Decision = 46,
    /// The number of facilities that are invited at once to accept a referred patient.
    Invitations = 47,
    /// The journal's retention period in days.
    JournalDays = 48,
    /// The sequence number of a ward's report.
    ReportSequence = 49,
    /// The number of one-time codes issued within a day.
    Codes = 150,
    /// The number of callers whose tokens were revoked within a day.
    LoginsEnded = 50,
    /// The number of citizens' renewable sessions.
    Sessions = 189,
    /// The number of display names, in total or at one facility.
    DisplayNames = 160,
    /// The number of staff accounts, in total or at one facility.
    Accounts = 161,
    /// The number or order of a schedule's shifts, exceptions or slots.
    Schedule = 51,
    /// The number of entries on a service's waiting list.
    Waiters = 52,
    /// The time window of a waiting-list entry.
    WaitingTime = 53,
    /// The number of visits in a series.
    Visits = 54,
    /// The number of people with stored details, or the number of items in one command that changes
    /// or reads details.
    Details = 140,
    /// The number of days for which patient details are retained.
    DetailsDays = 141,
    /// The number of a referral's notes of one kind, or the size of all notes.
    Notes = 185,
    /// The number of studies, in total or of one person, or the time that a result takes.
    Studies = 170,
    /// The number of medicines in the catalogue or in one command, or a medicine's group.
    Medicines = 171,
    /// The number of prescription lines, in total or of one person.
    Lines = 172,
    /// The packs or the validity of a prescription line.
    LineTerms = 173,
    /// The number of pointers in the document index.
    Documents = 174,
    /// The number of document requests, in total or about one person, or their envelopes' size.
    DocumentRequests = 175,
    /// The number of attachments, in total or of one referral.
    Attachments = 176,
    /// The number of a facility's on-call phones.
    OnCallPhones = 210,
    /// The number of a regulation centre's shift notes.
    ShiftNotes = 211,
}

numbered!(Limit:
    Institutions, Facilities, Services, Aliases, Position, Municipality, Beds, Exceptions,
    BedTotals, Available, Slots, SlotLength, RowLength, AgendaTime, SlotCapacity, Agendas, Legs,
    Candidates, HoldSeconds, ArrivalSeconds, WardCommitments, People, Affiliations, Links, Merges,
    Representatives, RepresentationDays, DisplayNames, Accounts, Codes,
    FeedLines, Days, Consents, Purposes, ScopeInstitutions, ScopeTime, Orders, ConsentRequests,
    PerBasis, Policies, Rules, Cohorts, PolicySeconds, CredentialDays, Generations, Envelopes,
    Weights, ReferralTimes, Need, Referrals, Decision, Invitations, JournalDays, ReportSequence,
    LoginsEnded, Schedule, Waiters, WaitingTime, Visits, Details, DetailsDays, Notes,
    Studies, Medicines, Lines, LineTerms, Documents, DocumentRequests, Attachments, OnCallPhones,
    ShiftNotes, Sessions);
