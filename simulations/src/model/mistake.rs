//! Model mutants, which test the model test: each makes the model wrong in one respect and must be
//! detected.

/// A deliberate error in the model.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mistake {
    /// A hold is still live at its deadline.
    HoldOutlivesDeadline,
    /// A report's watermark accounts for one commitment too few.
    WatermarkOffByOne,
    /// A report also accounts for its exceptions.
    ExceptionsOverlooked,
    /// An accounted commitment's bed becomes free when it ends, before the ward confirms that.
    AccountedComesBack,
    /// A returned bed still counts after a newer report.
    ReturnOutlivesReport,
    /// A report with the last one's sequence number is applied again.
    ReportRepeated,
    /// A report with unchanged counts refreshes the ward's report time.
    RepetitionIsNews,
    /// An old census counts as being as fresh as the report that carries it.
    OldCountIsNews,
    /// A ward's report becomes stale a second too early.
    SilentTooEarly,
    /// An extension keeps the fencing token.
    FencingStays,
    /// A command exactly at its deadline is rejected as too late.
    TooLateTooEarly,
    /// A request ID reused with a different body gets the first response.
    ReuseAnswered,
    /// A rejection is not cached under its request ID.
    RefusalForgotten,
    /// A request exactly as old as the window is too old.
    WindowTooShort,
    /// Two items of one command can both take the last free place.
    LegsOverlooked,
    /// A blocked slot is granted.
    BlockOverlooked,
    /// A slot can be taken at the instant it starts.
    BegunTooLate,
    /// A bed becomes free when its patient is overdue.
    OverdueFreesBed,
    /// A booking that was overdue before the policy set a limit never ends.
    OverdueForEver,
    /// A cancellation does not cancel the rest of its group.
    CancelledAlone,
    /// The codes of a merged facility are not redirected.
    MergedCodesStay,
    /// An ended commitment is evicted a second too late.
    ForgottenTooLate,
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
    StaleProposalHeard,
    /// The advice sent with a referral is ignored.
    AdviceForgotten,
    /// The first acceptance leaves the other offers open.
    LostOffersStayOpen,
    /// A service that declined or did not answer gets another offer.
    RefusalAskedAgain,
    /// A suggested triage level overrides a more urgent manual one.
    SuggestionLowers,
    /// A referral that becomes more urgent keeps waiting for its open offers.
    UrgentWaits,
    /// A patient's referrals get two places of the same kind.
    HoardingAllowed,
    /// A patient is granted a second hold of the same kind.
    SecondHoldAllowed,
    /// A discharge does not require a counter-referral.
    NothingOwed,
    /// A referral that loses its booking is closed instead of searching again.
    LostPlaceCloses,
    /// A service that ignores an offer despite free capacity keeps its reliability.
    SilenceForgiven,
    /// A closed referral keeps its booking.
    ClosedKeepsPlace,
    /// A ward's reserved beds are given to other institutions' patients.
    ReserveOverlooked,
    /// A person's referrals are lost in a merge.
    MergeLosesReferrals,
    /// A search is escalated a second too late.
    EscalatedTooLate,
    /// A bed's deadline is not extended when the patient departs.
    DepartedOverdue,
    /// A service with automatic acceptance must still answer offers.
    RuleOverlooked,
    /// An arrival is accepted days before the appointment.
    ArrivedBeforeTheDay,
    /// A lower-priority request takes a place with a pending invitation.
    InvitedOvertaken,
    /// A facility whose acceptance failed counts as not having answered.
    YesUnheard,
    /// The search continues for a patient who has been admitted or has died.
    SoughtForEver,
    /// A patient gets two places in one slot.
    SlotTwiceAllowed,
    /// A correction is acknowledged but not applied.
    CorrectionForgotten,
    /// A place is granted for a patient who has died.
    DeadBooked,
    /// A patient is given a second bed, or two overlapping visits, without asking for it.
    ClashAllowed,
    /// The next week of a shift gets a separate agenda.
    WeekNotContinued,
    /// A weekly agenda keeps unneeded rows at its end.
    WeeksNotCut,
    /// A weekly agenda is evicted entirely with its first week.
    WeeksForgotten,
    /// A practitioner can have patients in two services at once.
    PractitionerOverlooked,
    /// A booking does not narrow its patient's waiting-list entry.
    EntryNotNarrowed,
}

impl Mistake {
    /// All model mutants.
    pub const ALL: [Self; 60] = [
        Self::HoldOutlivesDeadline,
        Self::WatermarkOffByOne,
        Self::ExceptionsOverlooked,
        Self::AccountedComesBack,
        Self::ReturnOutlivesReport,
        Self::ReportRepeated,
        Self::RepetitionIsNews,
        Self::OldCountIsNews,
        Self::SilentTooEarly,
        Self::FencingStays,
        Self::TooLateTooEarly,
        Self::ReuseAnswered,
        Self::RefusalForgotten,
        Self::WindowTooShort,
        Self::LegsOverlooked,
        Self::BlockOverlooked,
        Self::BegunTooLate,
        Self::OverdueFreesBed,
        Self::OverdueForEver,
        Self::CancelledAlone,
        Self::MergedCodesStay,
        Self::ForgottenTooLate,
        Self::TransferFreesFirst,
        Self::RevokedConsentCounts,
        Self::ExpiredCountsAtArrival,
        Self::UncountersignedCounts,
        Self::PolicyDateIgnored,
        Self::UndecidedNeverDue,
        Self::MergeLosesConsents,
        Self::UnansweredConfirmed,
        Self::StaleProposalHeard,
        Self::AdviceForgotten,
        Self::LostOffersStayOpen,
        Self::RefusalAskedAgain,
        Self::SuggestionLowers,
        Self::UrgentWaits,
        Self::HoardingAllowed,
        Self::SecondHoldAllowed,
        Self::NothingOwed,
        Self::LostPlaceCloses,
        Self::SilenceForgiven,
        Self::ClosedKeepsPlace,
        Self::ReserveOverlooked,
        Self::MergeLosesReferrals,
        Self::EscalatedTooLate,
        Self::DepartedOverdue,
        Self::RuleOverlooked,
        Self::ArrivedBeforeTheDay,
        Self::InvitedOvertaken,
        Self::YesUnheard,
        Self::SoughtForEver,
        Self::SlotTwiceAllowed,
        Self::CorrectionForgotten,
        Self::DeadBooked,
        Self::ClashAllowed,
        Self::WeekNotContinued,
        Self::WeeksNotCut,
        Self::WeeksForgotten,
        Self::PractitionerOverlooked,
        Self::EntryNotNarrowed,
    ];
}
