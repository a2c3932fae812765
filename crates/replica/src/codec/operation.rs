//! The field numbers of operations.

use super::error::DecodeError;
use super::message::{choice_messages, choices, messages};
use super::value::Value;
use super::wire::{Input, write_varint};
use ledger::Operation;
use ledger::model::{MoveOptions, VisitFlags, VisitOptions};
use ledger::operations::{
    Acknowledge, AffiliationLine, AnswerConsentRequest, Arrive, AttachEnvelope, BlockSlots, Cancel,
    CancelImported, CancelVisit, ChangeCredential, CloseFacility, CloseService, Confirm,
    ConfirmCapacity, ConsentAnswer, Correct, CountBeds, CountersignOrder, CredentialChange,
    DecideBooking, Discharge, Disclose, Dispute, EndLogins, EndOrder, EnterOrder, ErasePerson,
    Exchange, Extend, FeedAffiliations, Fulfil, GrantConsent, Heartbeat, Hold, HoldItem,
    HoldOrBook, Justify, LinkPerson, MergeFacility, MergePersons, NoShow, PublishAgenda,
    PublishEnvelopeKey, PutFacility, PutInstitution, PutPolicy, PutService, RaiseLevel,
    RecordDeath, RecordExport, RecordRead, RegisterPerson, Release, ReleaseEnvelope,
    ReopenFacility, ReopenService, Report, ReviewBooking, RevokeConsent, Routes, ShredEnvelope,
    Transfer, UnlinkPerson, WithdrawAgenda,
};
use prost::encoding::WireType;

/// Defines the `Operation` oneof, taking the field numbers from the ledger's own table of
/// operations.
macro_rules! operation_codec {
    ($($(#[$_about:meta])* $number:literal $name:ident: $_roles:ident, $_level:ident;)*) => {
        choices! { Operation { 1 Tick {}, $($number $name(act)),* } }
    };
}
ledger::each_operation!(operation_codec);

messages! {
    PutInstitution { 1 one code, 2 one institution, 10 maybe expected }
    PutFacility { 1 one clues, 2 many aliases, 3 one profile, 4 many services }
    PutService { 1 one code, 2 one profile, 3 maybe beds, 4 one confirmed }
    CloseFacility { 1 one facility }
    MergeFacility { 1 one duplicate, 2 one into }
    CloseService { 1 one service }
    ReopenFacility { 1 one facility }
    ReopenService { 1 one service }
    ConfirmCapacity { 1 one service, 2 one beds }
    Report {
        1 one service, 2 one sequence, 3 one incarnation, 4 one beds, 5 one available,
        6 one accounted_through, 7 many exceptions, 8 maybe counted, 9 maybe board
    }
    Heartbeat { 1 one facility, 2 one incarnation }
    Acknowledge { 1 one service, 2 one incarnation, 3 one number }
    CountBeds { 1 one service, 2 maybe beds, 3 one available, 4 maybe counted }
    PublishAgenda { 1 one service, 2 one shape }
    BlockSlots { 1 one agenda, 2 one first, 3 one count, 4 one blocked }
    WithdrawAgenda { 1 one agenda }
    HoldItem { 1 many candidates }
    Confirm { 1 one commitment, 2 one fencing }
    Release { 1 one commitment, 2 one fencing }
    Extend { 1 one commitment, 2 one fencing, 3 one seconds }
    Cancel { 1 one commitment }
    CancelImported { 1 one commitment }
    CancelVisit { 1 one commitment }
    Arrive { 1 one commitment, 10 maybe time }
    Discharge { 1 one commitment, 10 maybe time }
    Fulfil { 1 one commitment }
    NoShow { 1 one commitment }
    Transfer {
        1 one commitment, 2 many candidates, 3 one arrival_seconds, 10 maybe routes,
        11 maybe options
    }
    MoveOptions { 1 one overbook, 2 one keep_arrival }
    VisitOptions { 1 one flags, 2 one overbook, 3 one reject_second_visit }
    VisitFlags { 1 one silent, 2 one walk_in, 3 maybe promised, 4 maybe import }
    Routes { 1 many rows }
    Dispute { 1 one commitment, 2 one reason }
    Correct { 1 one commitment, 2 maybe ended, 3 one reason }
    Exchange { 1 one one, 2 one other }
    RecordDeath { 1 one person, 2 maybe mistake }
    RegisterPerson { 1 one person, 2 one status, 3 maybe link }
    LinkPerson { 1 one person, 2 one link, 10 maybe grants_sign_in }
    UnlinkPerson { 1 one person, 2 many links }
    MergePersons { 1 one duplicate, 2 one into }
    ErasePerson { 1 one person }
    FeedAffiliations { 1 one institution, 2 one sequence, 3 many lines }
    ChangeCredential { 1 one person, 2 one change }
    GrantConsent { 1 one person, 2 one scope, 3 one channel, 4 maybe witness, 5 maybe evidence }
    RevokeConsent { 1 one consent, 2 maybe bookings, 3 one channel, 4 maybe witness }
    AnswerConsentRequest {
        1 one request, 2 one answer, 3 one channel, 4 maybe witness, 5 maybe evidence
    }
    DecideBooking { 1 one commitment, 2 one disposition, 3 one channel, 4 maybe witness }
    ReviewBooking { 1 one commitment }
    EnterOrder { 1 one person, 2 one scope, 3 one issuer, 4 one case }
    CountersignOrder { 1 one order }
    EndOrder { 1 one order }
    Justify { 1 one justification, 2 one reason }
    PutPolicy { 1 maybe replaces, 2 one policy }
    RaiseLevel { 1 one to }
    EndLogins { 1 one author }
    AttachEnvelope { 1 one commitment, 2 one hash, 3 one sealed, 4 maybe sealed_to }
    PublishEnvelopeKey { 1 one facility, 2 one clues, 3 one public, 4 one fingerprint }
    ReleaseEnvelope { 1 one commitment }
    ShredEnvelope { 1 one commitment }
    Disclose { 1 one person, 2 maybe institution, 3 one purpose }
    RecordRead { 1 one person, 2 maybe institution, 3 one purpose }
    RecordExport { 1 one kind, 2 one first, 3 one last, 4 one to }
    AffiliationLine { 1 one person, 2 maybe link, 3 one coverage, 4 one from, 5 one until }
    Hold {
        1 many items, 2 one terms, 3 one arrival_seconds, 4 maybe person, 6 maybe overcapacity,
        7 maybe triage, 8 one request_consent, 9 maybe allow_conflict, 10 maybe agreed,
        11 maybe summary, 12 maybe visit
    }
}

choices! {
    CredentialChange {
        1 Issue { 1 one born },
        2 Renew {},
        3 Replace {},
        4 Suspend {},
        5 Reinstate {},
        6 Revoke {},
    }
    ConsentAnswer { 1 Yes { 1 one until }, 2 No {} }
}

choice_messages!(CredentialChange, ConsentAnswer);

/// Encodes `HoldOrBook::Hold` as its duration in seconds. `HoldOrBook::Book`, an immediate
/// booking, is encoded by omitting the field.
impl Value for HoldOrBook {
    const WIRE: WireType = WireType::Varint;

    fn is_zero(&self) -> bool {
        matches!(self, Self::Book)
    }

    fn write(&self, out: &mut Vec<u8>) {
        if let Self::Hold { seconds } = self {
            write_varint(u64::from(*seconds), out);
        }
    }

    fn read(input: &mut Input<'_>) -> Result<Self, DecodeError> {
        u32::read(input).map(|seconds| Self::Hold { seconds })
    }

    fn absent() -> Result<Self, DecodeError> {
        Ok(Self::Book)
    }
}
