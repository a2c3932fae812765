//! What a restore to an earlier time does with each kind of later event.
//!
//! A change that made cupo safer stays, and every other change that is dropped is listed for
//! its author. The matches below name every kind, so a new one does not compile without a
//! rule. Do not shorten them with `_` or `any_event!`.

#![deny(clippy::wildcard_enum_match_arm)]

use crate::model::{AccountChange, ChangeTopic as Topic, ConsentReview};
use crate::{
    CareChange, DetailsEvent, EventKind, ReadEvent, ReferralEvent, ScheduleEvent, StaffEvent,
};
use RestoreRule::{Kept, Listed, PartlyKept, Reconciled, Unaffected};

/// What a restore to an earlier time does with a later event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RestoreRule {
    /// It may have made cupo safer, and that part of it is applied again. Any rest is listed.
    Kept(Withdrawal),
    /// Like `Kept`, for an event that usually has another purpose, and so has its own topic.
    PartlyKept(Withdrawal, Topic),
    /// Its booking, referral or ward is brought up to date, or gets its own item on the worklist.
    Reconciled,
    /// It is dropped, and listed for its author.
    Listed(Topic),
    /// Nothing is lost: it exists only in the journal, or cupo repeats it by itself.
    Unaffected,
}

/// A kind of change that a restore applies again, because undoing it would grant access, bring back
/// personal data, or send patients to a place that cannot take them.
///
/// To add one, return it from [`RestoreRule::of`], give it an arm in `reapply` or
/// `reapply_restriction`, and list it in `cluster/docs/backup.md`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Withdrawal {
    /// A person was erased.
    Erasure,
    /// A consent was revoked or disputed, a request for one was refused, or messages were stopped.
    Consent,
    /// A judicial order was ended.
    Order,
    /// A caller's tokens were revoked, or a staff account's invitation link, password or
    /// authenticator app became invalid, or its job or permissions changed. It also covers the end
    /// of a regulation centre, and a change of on-call phones.
    Login,
    /// A person's authority to act for another was ended, shortened or changed to another kind.
    Representation,
    /// A calendar feed was removed or replaced.
    Calendar,
    /// A person's credential (health card) changed. Every such change is applied again, so that a
    /// lost card's number is never reissued.
    Credential,
    /// An identifier was unlinked from a person, an identification or merge was undone, or two
    /// patients were marked as different people.
    Identifier,
    /// Personal data was corrected or removed: details, a summary, an envelope, a document or a
    /// display name.
    PersonalData,
    /// A retention got longer. Destruction under the shorter one could not be undone.
    Retention,
    /// A death was recorded, or its record was undone.
    Death,
    /// Packs were handed over or a line was cancelled, so the line must not be supplied again.
    Prescription,
    /// A facility replaced its key for envelopes, perhaps because the old one was stolen.
    EnvelopeKey,
    /// A facility suspended its intake, a ward or a capability.
    Suspension,
    /// A facility, a service or some slots were closed, also by an absence or a holiday.
    Closure,
    /// A facility lost beds, a capability or some of its hours, or restricted a service to one sex
    /// or to patients with a doctor's order.
    Admission,
}

impl Withdrawal {
    /// If this event may record a change that must survive a restore, returns the kind of change.
    #[must_use]
    pub const fn from_event(event: &EventKind) -> Option<Self> {
        if let Kept(kind) | PartlyKept(kind, _) = RestoreRule::of(event) {
            Some(kind)
        } else {
            None
        }
    }

    /// Whether it keeps patients away from a place. Such a change is applied after the later
    /// bookings, because those that preceded it must stay.
    #[must_use]
    pub const fn is_restriction(self) -> bool {
        matches!(self, Self::Suspension | Self::Closure | Self::Admission)
    }

    const fn topic(self) -> Topic {
        match self {
            Self::Erasure
            | Self::Credential
            | Self::Identifier
            | Self::PersonalData
            | Self::Death => Topic::Patients,
            Self::Consent | Self::Order => Topic::Consents,
            Self::Representation => Topic::Representatives,
            Self::Login | Self::Calendar => Topic::Staff,
            Self::Prescription => Topic::Medicines,
            Self::Retention => Topic::Policy,
            Self::EnvelopeKey | Self::Admission => Topic::Facilities,
            Self::Suspension | Self::Closure => Topic::Closures,
        }
    }
}

impl RestoreRule {
    /// Returns the topic under which the event is listed, if any of it is dropped.
    #[must_use]
    pub const fn topic(self) -> Option<Topic> {
        match self {
            Kept(kind) => Some(kind.topic()),
            PartlyKept(_, topic) | Listed(topic) => Some(topic),
            Reconciled | Unaffected => None,
        }
    }

    /// Returns the rule for an event.
    #[must_use]
    pub const fn of(event: &EventKind) -> Self {
        use EventKind as E;
        match event {
            E::Suspended { .. } => Kept(Withdrawal::Suspension),
            E::FacilityClosed { .. }
            | E::ServiceClosed { .. }
            | E::SlotsBlocked { blocked: true, .. } => Kept(Withdrawal::Closure),
            E::InstitutionPut { .. } => PartlyKept(Withdrawal::Closure, Topic::Institutions),
            E::IntakeSet { .. } | E::CapacityConfirmed { .. } => Kept(Withdrawal::Admission),
            E::PolicyPut { .. } => PartlyKept(Withdrawal::Retention, Topic::Policy),
            E::EnvelopeKeyPublished { .. } => Kept(Withdrawal::EnvelopeKey),
            E::PersonErased { .. } => Kept(Withdrawal::Erasure),
            E::ConsentRevoked { .. }
            | E::ConsentAnswered { consent: None, .. }
            | E::ConsentReviewed {
                review: ConsentReview::Disputed | ConsentReview::DisputeClosed,
                ..
            } => Kept(Withdrawal::Consent),
            E::OrderEnded { .. } => Kept(Withdrawal::Order),
            E::TokensRevoked { .. } => Kept(Withdrawal::Login),
            E::RepresentationEnded(_) | E::Represented(_) => Kept(Withdrawal::Representation),
            E::Read(ReadEvent::CalendarPut { .. }) => Kept(Withdrawal::Calendar),
            E::CredentialChanged { .. } => Kept(Withdrawal::Credential),
            E::PersonUnlinked { .. }
            | E::IdentificationUndone { .. }
            | E::MarkedDifferent { different: true, .. } => Kept(Withdrawal::Identifier),
            E::EnvelopeShredded { .. } => Kept(Withdrawal::PersonalData),
            E::PersonDied { .. } => Kept(Withdrawal::Death),

            E::Granted { booked: true, .. }
            | E::Booked { .. }
            | E::Arrived { .. }
            | E::Ended { .. }
            | E::Corrected { ended: Some(_), .. }
            | E::Exchanged { .. }
            | E::CapacityProposed { .. }
            | E::ClaimHeld { .. }
            | E::BedsChanged { .. }
            | E::Returned { .. } => Reconciled,

            E::FacilityPut { .. }
            | E::FacilityMerged { .. }
            | E::PreparationSet { .. }
            | E::EmergencyRateSet { .. } => Listed(Topic::Facilities),
            E::Resumed { .. }
            | E::FacilityReopened { .. }
            | E::ServiceReopened { .. }
            | E::SlotsBlocked { blocked: false, .. } => Listed(Topic::Closures),
            E::AgendaPublished { .. } | E::AgendaWithdrawn { .. } => Listed(Topic::Schedules),
            E::Granted { booked: false, .. }
            | E::Extended { .. }
            | E::Disputed { .. }
            | E::BookingReassigned { .. }
            | E::Corrected { ended: None, .. } => Listed(Topic::Bookings),
            E::PersonRegistered { .. }
            | E::PersonLinked { .. }
            | E::PersonsMerged { .. }
            | E::IdentityChangeProposed { .. }
            | E::IdentityChangeDeclined { .. }
            | E::MarkedDifferent { different: false, .. } => Listed(Topic::Patients),
            E::AffiliationChanged { .. } | E::FeedApplied { .. } => Listed(Topic::Coverage),
            E::ConsentGranted { .. }
            | E::ConsentReviewed { review: ConsentReview::Countersigned, .. }
            | E::ConsentRequested { .. }
            | E::ConsentAnswered { consent: Some(_), .. }
            | E::OrderEntered { .. }
            | E::OrderCountersigned { .. }
            | E::BasisChanged { .. }
            | E::Undecided { .. }
            | E::JustificationOwed { .. }
            | E::Justified { .. } => Listed(Topic::Consents),
            E::EnvelopeAttached { .. } => Listed(Topic::Documents),

            E::Overdue { .. }
            | E::ConsentRequestExpired { .. }
            | E::JustificationOverdue { .. }
            | E::LevelRaised { .. }
            | E::Denied { .. }
            | E::EnvelopeReleased { .. }
            | E::Disclosed { .. }
            | E::Exported { .. }
            | E::Read(ReadEvent::ListRead { .. }) => Unaffected,

            E::Details(event) => Self::of_details(event),
            E::Staff(event) => Self::of_staff(event),
            E::Schedule(event) => Self::of_schedule(event),
            E::Care(event) => Self::of_care(event.change),
            E::Referral { event, .. } => Self::of_referral(event),
        }
    }

    const fn of_details(event: &DetailsEvent) -> Self {
        match event {
            DetailsEvent::OptOutChanged { .. } => Kept(Withdrawal::Consent),
            DetailsEvent::DetailsChanged { .. }
            | DetailsEvent::RegistrationChanged { .. }
            | DetailsEvent::SummaryChanged { .. } => Kept(Withdrawal::PersonalData),
            DetailsEvent::PhoneVerified { .. } => Listed(Topic::Patients),
            DetailsEvent::DetailsDestroyed { .. } => Unaffected,
        }
    }

    const fn of_staff(event: &StaffEvent) -> Self {
        use {AccountChange as A, StaffEvent as S};
        match event {
            S::AccountChanged { change, .. } => match change {
                A::Registered | A::Reinvited | A::Revoked | A::JobSet | A::Locked => {
                    Kept(Withdrawal::Login)
                }
                A::Invited => Listed(Topic::Staff),
                A::SignedIn => Unaffected,
            },
            S::PermissionsSet { .. }
            | S::PermissionEnded { .. }
            | S::OfflineDevicePut { name: None, .. }
            | S::RegulationCentreSet { enabled: false, .. }
            | S::OnCallPut { .. } => Kept(Withdrawal::Login),
            S::NamePut { name: None, .. } => Kept(Withdrawal::PersonalData),
            S::FacilityEdited { .. } | S::BedsStated { .. } => Kept(Withdrawal::Admission),

            S::NamePut { name: Some(_), .. }
            | S::PermissionTaken { .. }
            | S::OfflineDevicePut { name: Some(_), .. } => Listed(Topic::Staff),
            S::ServiceAdded { .. } | S::RegulationCentreSet { enabled: true, .. } => {
                Listed(Topic::Facilities)
            }
            S::OfflineEntryPut { .. } => Listed(Topic::Bookings),
            S::ShiftNotesChanged { .. } => Listed(Topic::Referrals),

            S::FindingReviewed { .. } => Unaffected,
        }
    }

    const fn of_schedule(event: &ScheduleEvent) -> Self {
        use ScheduleEvent as S;
        match event {
            S::MessagesSet { enabled: false, .. } => Kept(Withdrawal::Consent),
            S::Put { .. } => PartlyKept(Withdrawal::Closure, Topic::Schedules),

            S::Attending { .. }
            | S::ModalitySet { .. }
            | S::SeriesBooked { .. }
            | S::SeriesContinued { .. }
            | S::Replaced { .. }
            | S::Called { .. }
            | S::LinkAnswered { .. } => Reconciled,

            // What these closed is kept with the `Put` or `SlotsBlocked` that caused them.
            S::SlotsDropped { .. }
            | S::QuotasSet { .. }
            | S::KeptClosed { .. }
            | S::PractitionersSet { .. } => Listed(Topic::Schedules),
            S::Waiting { .. } | S::Left { .. } => Listed(Topic::WaitingLists),
            S::SeriesPending { .. }
            | S::ConsultationSet { .. }
            | S::MessagesSet { enabled: true, .. } => Listed(Topic::Bookings),

            S::Rolled { .. } | S::PlaceOffered { .. } | S::SlotsSuspended { .. } => Unaffected,
        }
    }

    const fn of_care(change: CareChange) -> Self {
        use CareChange as C;
        match change {
            C::DocumentRemoved
            | C::AttachmentRemoved
            | C::DocumentDeclined
            | C::ResultCorrected
            | C::DocumentRequestClosed => Kept(Withdrawal::PersonalData),
            C::LineDispensed | C::DispensingUndone | C::LineCancelled => {
                Kept(Withdrawal::Prescription)
            }

            C::MedicinesImported
            | C::StockReported
            | C::LineEntered
            | C::LineReserved
            | C::LineReleased => Listed(Topic::Medicines),
            C::StudyBooked
            | C::StudyCancelled
            | C::DocumentPublished
            | C::DocumentRequested
            | C::DocumentSent
            | C::AttachmentAdded
            | C::AttachmentReleased => Listed(Topic::Documents),

            C::LineLapsed
            | C::LineExpired
            | C::DocumentsListed
            | C::DocumentFetched
            | C::AttachmentOpened => Unaffected,
        }
    }

    const fn of_referral(event: &ReferralEvent) -> Self {
        use ReferralEvent as R;
        match event {
            R::Requested { .. } | R::Accepted { .. } => Reconciled,

            R::Triaged { .. }
            | R::Decided { .. }
            | R::Agreed { .. }
            | R::Refused { .. }
            | R::Advanced { .. }
            | R::Reopened { .. }
            | R::Returned { .. }
            | R::Closed { .. }
            | R::CloseUndone
            | R::WardAcknowledged { .. }
            | R::JoinedIncident { .. }
            | R::NoteWritten { .. }
            | R::CaseAssigned { .. }
            | R::CallRecorded { .. }
            | R::CrewChanged { .. } => Listed(Topic::Referrals),

            R::Offered { .. }
            | R::OfferEnded { .. }
            | R::Escalated { .. }
            | R::ReturnOwed { .. }
            | R::AcknowledgementOverdue { .. }
            | R::TextChanged { .. } => Unaffected,
        }
    }
}
