//! Model mutants, which test the model test: each makes the model wrong in one respect and must be
//! detected.

/// A deliberate error in the model.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ModelMutant {
    /// A hold is still live at its deadline.
    HoldOutlivesDeadline,
    /// A report's watermark accounts for one commitment too few.
    WatermarkOffByOne,
    /// A report also accounts for its exceptions.
    ExceptionsIgnored,
    /// An accounted commitment's bed becomes free when it ends, before the ward confirms that.
    AccountedBedFreedEarly,
    /// A returned bed still counts after a newer report.
    ReturnOutlivesReport,
    /// A report with the last one's sequence number is applied again.
    ReportRepeated,
    /// A report with unchanged counts refreshes the ward's report time.
    UnchangedReportRefreshes,
    /// An old census counts as being as fresh as the report that carries it.
    OldCensusRefreshes,
    /// A ward's report becomes stale a second too early.
    StaleTooEarly,
    /// An extension keeps the fencing token.
    FencingStays,
    /// A command exactly at its deadline is rejected as too late.
    RejectedAtDeadline,
    /// A request ID reused with a different body gets the first response.
    ReusedIdAccepted,
    /// A rejection is not cached under its request ID.
    RejectionNotCached,
    /// A request exactly as old as the window is too old.
    WindowTooShort,
    /// Two items of one command can both take the last free place.
    EarlierItemsIgnored,
    /// A blocked slot is granted.
    BlockIgnored,
    /// A slot can be taken at the instant it starts.
    BookableAtStart,
    /// A bed becomes free when its patient is overdue.
    OverdueFreesBed,
    /// A booking that was overdue before the policy set a limit never ends.
    OverdueForEver,
    /// A cancellation does not cancel the rest of its group.
    CancelledAlone,
    /// The codes of a merged facility are not redirected.
    MergedCodesStay,
    /// An ended commitment is evicted a second too late.
    EvictedTooLate,
    /// A transfer releases the old place before it looks for the new one.
    TransferFreesFirst,
    /// A revoked consent still authorises requests.
    RevokedConsentCounts,
    /// An expired consent still authorises an arrival.
    ExpiredCountsAtArrival,
    /// An order takes effect without a countersignature.
    UncountersignedCounts,
    /// A policy rule applies before its start date.
    PolicyDateIgnored,
    /// A booking that awaits the patient's decision never times out.
    UndecidedNeverDue,
    /// A person's consents are lost in a merge.
    MergeLosesConsents,
    /// A hold is confirmed while its consent request is unanswered.
    UnansweredConfirmed,
    /// A proposal for an earlier round of a referral is applied.
    StaleProposalApplied,
    /// The advice sent with a referral is ignored.
    AdviceIgnored,
    /// The first acceptance leaves the other offers open.
    LostOffersStayOpen,
    /// A service that declined or did not answer gets another offer.
    DeclinedOfferedAgain,
    /// A suggested triage level overrides a more urgent manual one.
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
    /// A service that ignores an offer despite free capacity keeps its reliability.
    UnansweredNotPenalised,
    /// A closed referral keeps its booking.
    ClosedKeepsPlace,
    /// A ward's reserved beds are given to other institutions' patients.
    ReserveIgnored,
    /// A person's referrals are lost in a merge.
    MergeLosesReferrals,
    /// A search is escalated a second too late.
    EscalatedTooLate,
    /// A bed's deadline is not extended when the patient departs.
    DepartedOverdue,
    /// A service with automatic acceptance must still answer offers.
    AutomaticAcceptanceIgnored,
    /// An arrival is accepted days before the appointment.
    ArrivedBeforeTheDay,
    /// A lower-priority request takes a place with a pending invitation.
    InvitedOvertaken,
    /// A facility whose acceptance failed counts as not having answered.
    FailedAcceptanceIgnored,
    /// The search continues for a patient who has been admitted or has died.
    SearchNeverEnds,
    /// A patient gets two places in one slot.
    SlotTwiceAllowed,
    /// A correction is acknowledged but not applied.
    CorrectionIgnored,
    /// A place is granted for a patient who has died.
    DeadBooked,
    /// A patient is given a second bed, or two overlapping visits, without asking for it.
    ConflictAllowed,
    /// The next week of a shift gets a separate agenda.
    WeekNotContinued,
    /// A weekly agenda keeps unneeded rows at its end.
    WeeksNotCut,
    /// A weekly agenda is evicted entirely with its first week.
    AllWeeksEvicted,
    /// A practitioner can have patients in two services at once.
    PractitionerIgnored,
    /// A booking does not narrow its patient's waiting-list entry.
    EntryNotNarrowed,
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
}
