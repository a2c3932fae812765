//! Tests the conversion of API errors to gRPC statuses.

use super::Complaint;
use errors::Reason;
use i18n::Language;
use ledger::Refusal;
use replica::{Member, MembershipError, NodeId};
use std::time::Duration;
use tonic::Code;
use tonic_types::StatusExt;
use wire::v1::ErrorReason;
use wire::{FieldError, InputError, Problem, reason};

fn all() -> Vec<Complaint> {
    let existing = Member { id: NodeId(2), address: "127.0.0.1:7002".to_owned() };
    let edge = Reason::all().filter_map(|reason| ErrorReason::try_from(reason.number).ok());
    let others = [
        Complaint::Refused(Refusal::HoldsAnother { hold: None }),
        FieldError::new("legs[0].candidates", Problem::Missing).into(),
        FieldError::new("person.iris", Problem::Biometric).into(),
        InputError::unknown("name", "facilities/OCIMB000010", Refusal::UnknownFacility).into(),
        InputError::unknown("person", "XEXA400413MOCXXXA", Refusal::UnknownPerson).into(),
        MembershipError::Duplicate { existing }.into(),
        Complaint::until(ErrorReason::RateLimited, Duration::from_secs(7)),
        Complaint::batch_too_large(501, 500),
    ];
    edge.map(Complaint::from).chain(others).collect()
}

#[test]
fn status_details_match_the_error() {
    for complaint in all() {
        let status = complaint.status(Language::Es);
        let details = status.get_error_details();
        let info = details.error_info().expect("every status has a reason");
        let name = reason::name(complaint.reason());
        assert_eq!((info.reason.as_str(), info.domain.as_str()), (name, "cupo.mx"));
        let said = details.localized_message().expect("every status has a localized message");
        assert_eq!(
            (said.locale.as_str(), &*said.message),
            ("es-MX", &*complaint.text(Language::Es))
        );
        assert_eq!(status.message(), complaint.text(Language::En));
        let retry = details.retry_info().and_then(|info| info.retry_delay);
        assert_eq!(retry, complaint.retry_after());
        let transient = status.code() == Code::Unavailable && name != "DIVERGED";
        assert!(!transient || retry.is_some(), "{complaint:?} has no retry delay");
    }
}

#[test]
fn error_text_names_the_problem() {
    #[track_caller]
    fn check(complaint: impl Into<Complaint>, code: Code, es: &str, en: &str) {
        let complaint = complaint.into();
        let texts = [Language::Es, Language::En].map(|language| complaint.text(language));
        assert_eq!((complaint.code(), texts), (code, [es.to_owned(), en.to_owned()]));
    }
    check(
        FieldError::new("legs[0].candidates", Problem::Missing),
        Code::InvalidArgument,
        "El campo legs[0].candidates falta; indícalo.",
        "The field legs[0].candidates is missing; give it.",
    );
    check(
        InputError::unknown("name", "facilities/OCIMB000010", Refusal::UnknownFacility),
        Code::NotFound,
        "No existe facilities/OCIMB000010 (campo name). Revisa la CLUES.",
        "There is no facilities/OCIMB000010 (field name). Check the CLUES.",
    );
    check(
        InputError::unknown("person", "XEXA400413MOCXXXA", Refusal::UnknownPerson),
        Code::NotFound,
        "No existe esa persona. Revisa con qué se la nombra o regístrala primero.",
        "There is no such person. Check what they are named by, or register them first.",
    );
    check(
        MembershipError::Unknown { id: NodeId(9) },
        Code::NotFound,
        "Los miembros del clúster no cambian: el nodo 9 no es miembro.",
        "The membership stays as it is: node 9 is no member.",
    );
}
