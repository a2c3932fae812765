//! The numbers that have bounds, by name, so that a refusal can say which was out of them.

use crate::model::numbered::numbered;

/// Which number was out of its bounds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
#[repr(u8)]
pub enum Bound {
    /// How many institutions there are.
    Institutions = 1,
    /// How many facilities there are.
    Facilities = 2,
    /// How many services a facility has.
    Services = 3,
    /// How many other codes a facility has.
    Aliases = 4,
    /// A position that is not on the globe.
    Position = 5,
    /// A municipality's code.
    Municipality = 6,
    /// How many beds a service has.
    Beds = 7,
    /// How many exceptions a report names, or one above its watermark.
    Exceptions = 8,
    /// The physical and the usable count of a report differ.
    BedTotals = 9,
    /// More places available than free or open beds.
    Available = 10,
    /// How many slots an agenda has.
    Slots = 11,
    /// How long a slot is: at least a second and at most a step.
    SlotLength = 12,
    /// How long a row is: rows must not overlap.
    RowLength = 13,
    /// When an agenda begins or ends.
    AgendaTime = 14,
    /// How many people a slot has room for.
    SlotCapacity = 15,
    /// How many agendas a service has.
    Agendas = 16,
    /// How many legs a hold has, at least one.
    Legs = 17,
    /// How many candidates a leg has, at least one.
    Candidates = 18,
    /// How long a hold is kept.
    HoldSeconds = 19,
    /// How long a bed waits for its patient.
    ArrivalSeconds = 20,
    /// How many commitments a ward has.
    WardCommitments = 21,
    /// How many people there are.
    People = 22,
    /// How many affiliations a person has.
    Affiliations = 23,
    /// How many links a person has.
    Links = 24,
    /// How many were merged into one person.
    Merges = 25,
    /// How many act for a person, or for how many one does.
    Representatives = 70,
    /// Until when one acts for another.
    RepresentationDays = 71,
    /// How many lines a command of a feed has, at least one.
    FeedLines = 26,
    /// A first day after the last.
    Days = 27,
    /// How many consents a person has that stand.
    Consents = 28,
    /// What a permission is for: at least one thing, and nothing that does not exist.
    Purposes = 29,
    /// How many institutions a scope names.
    ScopeInstitutions = 30,
    /// A beginning after the end, or an end that has passed.
    ScopeTime = 31,
    /// How many judicial orders there are, or are about one person.
    Orders = 32,
    /// How many consent requests wait, in all or for one person.
    ConsentRequests = 33,
    /// How many live commitments rest on one right.
    PerBasis = 34,
    /// How many versions the policy has.
    Policies = 35,
    /// How many rules a policy has, or one that names no deed, no purpose or a kind of right that
    /// cannot be granted.
    Rules = 36,
    /// How many cohorts a policy has, or one whose years are the wrong way round.
    Cohorts = 37,
    /// How many seconds a policy gives.
    PolicySeconds = 38,
    /// How many days a credential is good.
    CredentialDays = 39,
    /// How many credentials a person has had.
    Generations = 40,
    /// How many envelopes there are, or the bytes of all of them.
    Envelopes = 41,
    /// A weight of the ranking.
    Weights = 42,
    /// A time of the policy's for referrals, or how many may be invited.
    ReferralTimes = 43,
    /// A need from nowhere, or whose time is over before it begins.
    Need = 44,
    /// How many open referrals a person has.
    Referrals = 45,
    /// How many candidates or reasons a decision has, or in which order.
    Decision = 46,
    /// How many facilities are invited at once.
    Invitations = 47,
    /// How many days the journal is kept.
    JournalDays = 48,
    /// The number of a ward's report.
    ReportSequence = 49,
    /// How many authors' tokens were ended within a day.
    LoginsEnded = 50,
    /// How many shifts, exceptions or slots the hours of a service have, or their order.
    Schedule = 51,
    /// How many people wait for one service.
    Waiters = 52,
    /// The time within which somebody waits for a slot.
    WaitingTime = 53,
    /// How many visits a series has.
    Visits = 54,
}

numbered!(Bound:
    Institutions, Facilities, Services, Aliases, Position, Municipality, Beds, Exceptions,
    BedTotals, Available, Slots, SlotLength, RowLength, AgendaTime, SlotCapacity, Agendas, Legs,
    Candidates, HoldSeconds, ArrivalSeconds, WardCommitments, People, Affiliations, Links, Merges,
    Representatives, RepresentationDays,
    FeedLines, Days, Consents, Purposes, ScopeInstitutions, ScopeTime, Orders, ConsentRequests,
    PerBasis, Policies, Rules, Cohorts, PolicySeconds, CredentialDays, Generations, Envelopes,
    Weights, ReferralTimes, Need, Referrals, Decision, Invitations, JournalDays, ReportSequence,
    LoginsEnded, Schedule, Waiters, WaitingTime, Visits);
