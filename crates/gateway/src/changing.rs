//! What every changing request carries, whatever else it asks.

use wire::v1;

/// A request that changes something.
pub(crate) trait Changing {
    /// Its UUIDv7.
    fn request_id(&self) -> &str;
    /// Who asks.
    fn author(&self) -> Option<&v1::Author>;
    /// The version of the policy its sender had in mind.
    fn policy_version(&self) -> Option<u32>;
}

macro_rules! changing {
    ($($request:ident),* $(,)?) => {
        $(impl Changing for v1::$request {
            fn request_id(&self) -> &str {
                &self.request_id
            }

            fn author(&self) -> Option<&v1::Author> {
                self.author.as_ref()
            }

            fn policy_version(&self) -> Option<u32> {
                self.policy_version
            }
        })*
    };
}

changing! {
    ImportFacilitiesRequest,
    CloseFacilityRequest,
    MergeFacilityRequest,
    CloseFacilityServiceRequest,
    ReopenFacilityRequest,
    ReopenFacilityServiceRequest,
    ConfirmCapacityRequest,
    PublishEnvelopeKeyRequest,
    PutInstitutionRequest,
    SignInRequest,
    PublishAgendaRequest,
    PublishScheduleRequest,
    ExceptScheduleRequest,
    RecomputeScheduleRequest,
    BlockSlotsRequest,
    WithdrawAgendaRequest,
    CreateHoldRequest,
    BookRequest,
    BookSeriesRequest,
    ConfirmAttendanceRequest,
    SetModalityRequest,
    JoinWaitingListRequest,
    LeaveWaitingListRequest,
    ConfirmHoldRequest,
    ReleaseHoldRequest,
    ExtendHoldRequest,
    CancelBookingRequest,
    TransferBookingRequest,
    ExchangeBookingsRequest,
    RecordArrivalRequest,
    RecordDischargeRequest,
    RecordFulfilmentRequest,
    RecordNoShowRequest,
    CorrectBookingRequest,
    DisputeBookingRequest,
    AttachEnvelopeRequest,
    ReleaseEnvelopeRequest,
    ShredEnvelopeRequest,
    RegisterPersonRequest,
    LinkPersonRequest,
    UnlinkPersonRequest,
    MergePersonsRequest,
    ErasePersonRequest,
    RecordDeathRequest,
    AddRepresentativeRequest,
    RemoveRepresentativeRequest,
    FeedAffiliationsRequest,
    ChangeCredentialRequest,
    GrantConsentRequest,
    RevokeConsentRequest,
    AnswerConsentRequestRequest,
    DecideBookingRequest,
    EnterOrderRequest,
    CountersignOrderRequest,
    EndOrderRequest,
    JustifyRequest,
    PutPolicyRequest,
    CreateReferralRequest,
    TriageReferralRequest,
    AnswerOfferRequest,
    AdvanceReferralRequest,
    CloseReferralRequest,
    ReturnReferralRequest,
    SetIntakeRequest,
    EndLoginsRequest,
    ShareCalendarRequest,
    EndCalendarRequest,
}
