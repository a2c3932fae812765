//! Deliberate errors that can be switched on in the reference model. Each makes the model wrong in
//! one respect, and comparing the model with the ledger must detect it. This shows that the
//! comparison can fail.

/// A deliberate error in the model.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ModelMutant {
    /// A hold is still live at its deadline.
    HoldOutlivesDeadline,
    /// The model treats a ward report as including one commitment fewer than its
    /// `accounted_through` field says.
    WatermarkOffByOne,
    /// The model treats a ward report as including even the commitments that it lists as
    /// exceptions.
    ExceptionsIgnored,
    /// The bed of an ended commitment becomes free at once, although the ward's last report counted
    /// it as taken and the ward has not acknowledged it as free.
    AccountedBedFreedEarly,
    /// A bed that the ward acknowledged as free is still added to the free beds after a newer
    /// report.
    ReturnOutlivesReport,
    /// A report with the same sequence number as the previous report is applied again.
    ReportRepeated,
    /// A report with unchanged counts refreshes the ward's report time.
    UnchangedReportRefreshes,
    /// The model measures a ward report's age from when it arrived, instead of from when the beds
    /// were counted.
    OldCensusRefreshes,
    /// A ward's report becomes stale a second too early.
    StaleTooEarly,
    /// Extending a hold keeps its old fencing token instead of issuing a new one.
    FencingStays,
    /// A command that is applied exactly at its deadline is rejected as too late.
    RejectedAtDeadline,
    /// A different request that reuses a request ID gets the original request's response instead of
    /// a rejection.
    ReusedIdAccepted,
    /// A rejection is not cached under its request ID.
    RejectionNotCached,
    /// A request ID exactly as old as the deduplication window is rejected as too old.
    WindowTooShort,
    /// Two items of one command can both take the last free place.
    EarlierItemsIgnored,
    /// A blocked slot can still be held or booked.
    BlockIgnored,
    /// A slot can be taken at the instant it starts.
    BookableAtStart,
    /// A booked bed becomes free when its patient misses the arrival deadline.
    OverdueFreesBed,
    /// A booking never ends if it was already overdue when the policy introduced a time limit for
    /// overdue bookings.
    OverdueForEver,
    /// Cancelling a booking does not cancel the bookings that were made together with it.
    CancelledAlone,
    /// The CLUES codes of a merged facility still resolve to it instead of to the facility that it
    /// was merged into.
    MergedCodesStay,
    /// An ended commitment is evicted a second too late.
    EvictedTooLate,
    /// A transfer releases the old place before it looks for the new one.
    TransferFreesFirst,
    /// A revoked consent still authorises requests.
    RevokedConsentCounts,
    /// An expired consent still authorises an arrival.
    ExpiredCountsAtArrival,
    /// A judicial order takes effect without a countersignature.
    UncountersignedCounts,
    /// A policy rule applies before its start date.
    PolicyDateIgnored,
    /// A booking that awaits the patient's decision never times out.
    UndecidedNeverDue,
    /// A person's consents are lost when their record is merged into another.
    MergeLosesConsents,
    /// A hold is confirmed while its consent request is unanswered.
    UnansweredConfirmed,
    /// Offers that were planned in an earlier search round of a referral are still applied.
    StaleProposalApplied,
    /// The candidate places sent along with a referral request (its initial offering) are ignored.
    AdviceIgnored,
    /// When a facility accepts a referral's offer, the referral's other offers stay open.
    LostOffersStayOpen,
    /// A service that declined or did not answer gets another offer.
    DeclinedOfferedAgain,
    /// The triage level suggested from clinical findings overrides a more urgent level that staff
    /// entered.
    SuggestionLowers,
    /// A referral that becomes more urgent keeps waiting for its open offers.
    UrgentWaits,
    /// A patient's referrals get two places of the same kind.
    CompetingPlaceAllowed,
    /// A patient is granted a second hold of the same kind.
    SecondHoldAllowed,
    /// A discharge does not require a counter-referral.
    NoReturnOwed,
    /// A referral that loses its booking is closed instead of searching again.
    LostPlaceCloses,
    /// A service that ignores an offer despite having free capacity is not marked as less reliable.
    UnansweredNotPenalised,
    /// A closed referral keeps its booking.
    ClosedKeepsPlace,
    /// A ward's reserved beds are given to other institutions' patients.
    ReserveIgnored,
    /// A person's referrals are lost when their record is merged into another.
    MergeLosesReferrals,
    /// A referral that has found no place in time is escalated to the operators one second too
    /// late.
    EscalatedTooLate,
    /// A booked bed's arrival deadline is not extended when the referred patient sets off for the
    /// facility.
    DepartedOverdue,
    /// A service with automatic acceptance must still answer offers.
    AutomaticAcceptanceIgnored,
    /// An arrival is accepted days before the appointment.
    ArrivedBeforeTheDay,
    /// A lower-priority request can take the last free place although a higher-priority referral
    /// has an open invitation for it.
    InvitedOvertaken,
    /// A facility that tried to accept an offer, but whose acceptance was rejected, counts as not
    /// having answered.
    FailedAcceptanceIgnored,
    /// The search continues for a patient who has been admitted or has died.
    SearchNeverEnds,
    /// A patient gets two places in one slot.
    SlotTwiceAllowed,
    /// A correction is acknowledged but not applied.
    CorrectionIgnored,
    /// A place is granted for a patient who has died.
    DeadBooked,
    /// A patient is given a second bed, or two overlapping visits, although the request does not
    /// set `allow_conflict`.
    ConflictAllowed,
    /// The next week of a shift gets a separate agenda instead of extending the shift's weekly
    /// agenda.
    WeekNotContinued,
    /// A weekly agenda keeps its last weeks of slots even when the schedule no longer includes
    /// them.
    WeeksNotCut,
    /// A whole weekly agenda is evicted when only its first week is over.
    AllWeeksEvicted,
    /// A practitioner can have patients in two services at once.
    PractitionerIgnored,
    /// A patient's waiting-list entry keeps its full time range after the patient books a visit,
    /// instead of being narrowed.
    EntryNotNarrowed,
    /// A pharmacy may hand over more packs than a line has reserved.
    SuppliedBeyondReservation,
    /// Reserved packs count as available.
    ReservedPacksAvailable,
    /// A reservation outlives its deadline.
    ReservationNeverLapses,
    /// Another institution's pharmacy reserves packs without a legal basis.
    PharmacyNeedsNoBasis,
}

impl ModelMutant {
    /// All model mutants.
    pub const ALL: [Self; 60] = [
        Self::HoldOutlivesDeadline,
        Self::WatermarkOffByOne,
        Self::ExceptionsIgnored,
        Self::AccountedBedFreedEarly,
        Self::ReturnOutlivesReport,
        Self::ReportRepeated,
        Self::UnchangedReportRefreshes,
        Self::OldCensusRefreshes,
        Self::StaleTooEarly,
        Self::FencingStays,
        Self::RejectedAtDeadline,
        Self::ReusedIdAccepted,
        Self::RejectionNotCached,
        Self::WindowTooShort,
        Self::EarlierItemsIgnored,
        Self::BlockIgnored,
        Self::BookableAtStart,
        Self::OverdueFreesBed,
        Self::OverdueForEver,
        Self::CancelledAlone,
        Self::MergedCodesStay,
        Self::EvictedTooLate,
        Self::TransferFreesFirst,
        Self::RevokedConsentCounts,
        Self::ExpiredCountsAtArrival,
        Self::UncountersignedCounts,
        Self::PolicyDateIgnored,
        Self::UndecidedNeverDue,
        Self::MergeLosesConsents,
        Self::UnansweredConfirmed,
        Self::StaleProposalApplied,
        Self::AdviceIgnored,
        Self::LostOffersStayOpen,
        Self::DeclinedOfferedAgain,
        Self::SuggestionLowers,
        Self::UrgentWaits,
        Self::CompetingPlaceAllowed,
        Self::SecondHoldAllowed,
        Self::NoReturnOwed,
        Self::LostPlaceCloses,
        Self::UnansweredNotPenalised,
        Self::ClosedKeepsPlace,
        Self::ReserveIgnored,
        Self::MergeLosesReferrals,
        Self::EscalatedTooLate,
        Self::DepartedOverdue,
        Self::AutomaticAcceptanceIgnored,
        Self::ArrivedBeforeTheDay,
        Self::InvitedOvertaken,
        Self::FailedAcceptanceIgnored,
        Self::SearchNeverEnds,
        Self::SlotTwiceAllowed,
        Self::CorrectionIgnored,
        Self::DeadBooked,
        Self::ConflictAllowed,
        Self::WeekNotContinued,
        Self::WeeksNotCut,
        Self::AllWeeksEvicted,
        Self::PractitionerIgnored,
        Self::EntryNotNarrowed,
    ];

    /// The mutants that only the scenarios from [`crate::generate::FIRST_CARE_SEED`] can detect.
    pub const CARE: [Self; 4] = [
        Self::SuppliedBeyondReservation,
        Self::ReservedPacksAvailable,
        Self::ReservationNeverLapses,
        Self::PharmacyNeedsNoBasis,
    ];
}
