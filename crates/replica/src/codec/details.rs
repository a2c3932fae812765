//! The field numbers of patient details, case summaries, sign-in codes and sessions.

use super::message::{choice_messages, choices, messages};
use super::value::enum_values;
use ledger::DetailsEvent;
use ledger::model::{
    Case, CaseSummary, CitizenSession, Detail, DetailField, DeviceSession, FieldsStub,
    InitialSummary, PersonDetails, PhoneAttestation, ReasonStub, Registration, Registrations,
    SessionGrant, SessionPhone, SignInCode,
};
use ledger::operations::{
    Disclosure, EnterSignInCode, IssueSignInCode, PutDetails, PutRegistration, PutSummary,
    RecordDisclosures, RenewSession, RevokeSessions, RewrapDetail, StartSession, VerifyPhone,
};

messages! {
    Detail { 1 one field, 2 one value }
    PersonDetails {
        1 list fields, 2 one phone_verified, 3 one last_used, 20 maybe phone_attestation,
        21 maybe registrations
    }
    FieldsStub { 1 fixed hash, 2 one present, 3 maybe key_version }
    Registrations { 1 list all }
    Registration { 1 one facility, 2 maybe copy }
    PutRegistration { 1 one person, 2 one facility, 3 maybe copy, 4 one remove, 5 one revoke_links }
    PhoneAttestation { 1 maybe institution, 2 maybe sole_witness, 3 one proves_identity }
    CaseSummary { 1 maybe person, 2 one written_for, 3 one value, 10 maybe request, 11 maybe whole }
    ReasonStub { 1 one written, 2 fixed hash }
    InitialSummary { 1 one request, 2 one value, 10 maybe whole }
    PutDetails { 1 one person, 2 many set, 3 many clear, 4 many add_only, 10 maybe age }
    VerifyPhone { 1 one person, 2 one phone, 10 maybe attestation }
    RewrapDetail { 1 one person, 2 one old, 3 one new }
    PutSummary { 1 one case, 2 maybe value, 10 maybe age, 11 maybe whole }
    RecordDisclosures { 1 maybe institution, 2 many disclosures, 10 maybe purpose }
    Disclosure { 1 one person, 2 maybe basis }
    SignInCode {
        1 one person, 2 one phone, 3 one hash, 4 one issued, 5 one guesses, 6 maybe used_by,
        10 maybe changed_phone
    }
    IssueSignInCode { 1 one person, 2 one phone, 3 one hash, 4 one budget }
    EnterSignInCode { 1 one person, 2 one hash, 3 one request }
    SessionGrant {
        1 one person, 2 one login, 3 one verified, 4 maybe vouched_by, 5 maybe phone, 6 one key,
        7 one device, 8 one request
    }
    SessionPhone { 1 one code, 2 one fingerprint, 3 maybe owner }
    DeviceSession {
        1 one id, 2 one grant, 3 one started, 4 one renewed, 5 one lifetime_end,
        6 one changed_phone
    }
    StartSession { 1 one grant, 2 one lifetime_days }
    RenewSession { 1 one session, 2 one lifetime_days }
    RevokeSessions { 1 one person, 2 one verified, 3 maybe session }
}

choices! {
    Case {
        1 OfCommitment { 1 one commitment },
        2 OfReferral { 1 one referral },
    }
    CitizenSession {
        1 AtCounter { 1 one clerk, 2 maybe facility },
        2 ByPhone { 1 one code },
    }
    DetailsEvent {
        1 DetailsChanged { 1 one person, 2 many fields },
        2 PhoneVerified { 1 one person },
        3 DetailsDestroyed { 1 one person },
        4 SummaryChanged { 1 one case },
        20 OptOutChanged { 1 one opted_out },
        21 RegistrationChanged { 1 one person, 2 one facility, 3 one removed },
    }
}

choice_messages!(Case, CitizenSession, DetailsEvent);

enum_values!(DetailField);
