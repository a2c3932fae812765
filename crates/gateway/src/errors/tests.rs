//! Tests the conversion of API errors to gRPC statuses.

use super::ApiError;
use api::v1::ErrorReason;
use api::{FieldError, InputError, Problem, reason};
use errors::Reason;
use i18n::Language;
use ledger::Rejection;
use replica::{Member, MembershipError, NodeId};
use std::time::Duration;
use tonic::Code;
use tonic_types::StatusExt;

fn sample_errors() -> Vec<ApiError> {
    let existing = Member { id: NodeId(2), address: "127.0.0.1:7002".to_owned() };
    let gateway_errors =
        Reason::all().filter_map(|reason| ErrorReason::try_from(reason.number).ok());
    let others = [
        ApiError::Rejected(Rejection::HoldsAnother { hold: None }),
        FieldError::new("legs[0].candidates", Problem::Missing).into(),
        FieldError::new("person.iris", Problem::BiometricUnsupported).into(),
        InputError::unknown("name", "facilities/OCIMB000010", Rejection::UnknownFacility).into(),
        InputError::unknown("person", "XEXA400413MOCXXXA", Rejection::UnknownPerson).into(),
        MembershipError::DuplicateMember { existing }.into(),
        ApiError::with_retry_after(ErrorReason::RateLimited, Duration::from_secs(7)),
        ApiError::batch_too_large(501, 500),
    ];
    gateway_errors.map(ApiError::from).chain(others).collect()
}

#[test]
fn status_details_match_the_error() {
    for error in sample_errors() {
        let status = error.status(Language::Es);
        let details = status.get_error_details();
        let info = details.error_info().expect("every status has a reason");
        let name = reason::name(error.reason());
        assert_eq!((info.reason.as_str(), info.domain.as_str()), (name, "cupo.mx"));
        let localized = details.localized_message().expect("every status has a localized message");
        assert_eq!(
            (localized.locale.as_str(), &*localized.message),
            ("es-MX", &*error.text(Language::Es))
        );
        assert_eq!(status.message(), error.text(Language::En));
        let retry = details.retry_info().and_then(|info| info.retry_delay);
        assert_eq!(retry, error.retry_after());
        let transient = status.code() == Code::Unavailable && name != "DIVERGED";
        assert!(!transient || retry.is_some(), "{error:?} has no retry delay");
    }
}

#[test]
fn error_text_names_the_problem() {
    #[track_caller]
    fn assert_code_and_texts(error: impl Into<ApiError>, code: Code, es: &str, en: &str) {
        let error = error.into();
        let texts = [Language::Es, Language::En].map(|language| error.text(language));
        assert_eq!((error.code(), texts), (code, [es.to_owned(), en.to_owned()]));
    }
    assert_code_and_texts(
        FieldError::new("legs[0].candidates", Problem::Missing),
        Code::InvalidArgument,
        "El campo legs[0].candidates es obligatorio.",
        "The field legs[0].candidates is required.",
    );
    assert_code_and_texts(
        InputError::unknown("name", "facilities/OCIMB000010", Rejection::UnknownFacility),
        Code::NotFound,
        "No existe facilities/OCIMB000010 (campo name). Revisa la CLUES.",
        "There is no facilities/OCIMB000010 (field name). Check the CLUES.",
    );
    assert_code_and_texts(
        InputError::unknown("person", "XEXA400413MOCXXXA", Rejection::UnknownPerson),
        Code::NotFound,
        "No existe esa persona. Revisa su identificador o regístrala primero.",
        "There is no such person. Check their identifier, or register them first.",
    );
    assert_code_and_texts(
        MembershipError::NotAMember { id: NodeId(9) },
        Code::NotFound,
        "No se pueden cambiar los miembros del clúster: el nodo 9 no es miembro.",
        "The membership change was rejected: node 9 is not a member.",
    );
}
