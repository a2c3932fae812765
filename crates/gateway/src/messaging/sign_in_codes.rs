//! The codes with which citizens sign in.
//!
//! Anyone can make these calls, so they must not reveal who is registered. Each commits exactly one
//! command, whether or not the person can sign in, and none waits for the SMS provider.

use super::recipient::preferred_language;
use super::transport::send_blocking;
use crate::access::phone_fingerprint;
use crate::admission::CallContext;
use crate::details::encryption::{phone_owner, stored_details};
use crate::errors::ApiError;
use crate::identify::PersonRef;
use crate::state::GatewayState;
use api::convert::request;
use api::v1::ErrorReason;
use api::{FieldError, Problem, v1};
use auth::{CitizenSignIn, SessionOrigin};
use i18n::{Language, t};
use identity::Keys;
use ledger::limits::{CODE_VALID_SECONDS, SIGN_IN_CODE_INTERVAL_SECONDS};
use ledger::model::{Medium, PersonId, PhoneAttestation};
use ledger::operations::{EnterSignInCode, IssueSignInCode};
use ledger::{Applied, Command, Done, Operation, Outcome, Rejection, View};
use notifications::{Messenger, OutgoingMessage};
use replica::{Consistency, Instant, ProposeError, Replica};
use std::num::NonZeroU128;
use std::sync::Arc;
use std::time::Duration;
use workers::messages::report_failure;

/// The name under which a spent budget appears in logs and status.
const TASK_NAME: &str = "sign-in-codes";

/// The pause before a command whose leader failed is proposed again.
const RETRY_DELAY: Duration = Duration::from_millis(200);

/// The person in the commands of a caller who cannot sign in. The ledger rejects it as unknown.
const NO_PERSON: PersonId = PersonId(NonZeroU128::MAX);

/// What a node needs to offer sign-in by code.
struct Setup {
    keys: Arc<Keys>,
    messenger: Arc<Messenger>,
    budget: u32,
}

impl Setup {
    fn new(gateway: &GatewayState, view: &View) -> Option<Self> {
        let settings = &gateway.settings;
        let budget = settings.authenticator.as_ref()?.citizen_sign_in()?.codes_per_day();
        let messenger = settings.messenger.borrow().clone()?;
        let keys = settings.identity_keys.get()?;
        let is_offered = budget > 0 && messenger.supports(Medium::Phone) && view.stores_details();
        is_offered.then_some(Self { keys, messenger, budget })
    }
}

/// A living person's verified phone. A representative's phone does not count.
#[derive(PartialEq, Eq)]
struct VerifiedPhone {
    person: PersonId,
    number: String,
    language: Language,
    attestation: PhoneAttestation,
}

impl VerifiedPhone {
    fn find(gateway: &GatewayState, view: &View, subject: &PersonRef) -> Option<Self> {
        let (person, record) = view.person(subject.find("person", view).ok()?).ok()?;
        let details = stored_details(gateway, view, person)?;
        if record.has_died() || !details.phone_verified {
            return None;
        }
        let language = preferred_language(&details);
        let attestation = view.phone_attestation(person, gateway.now(view))?;
        Some(Self { person, number: details.phone, language, attestation })
    }

    fn code_hash(&self, keys: &Keys, code: &str) -> [u8; 16] {
        let person = self.person.key().to_be_bytes();
        let bound_to: [&[u8]; 3] = [b"sign-in", &person, self.number.as_bytes()];
        keys.one_time_code_hash(code, &bound_to)
    }

    fn message(self, setup: &Setup, code: &str) -> OutgoingMessage {
        let id = format!("code-{:032x}", u128::from_be_bytes(self.code_hash(&setup.keys, code)));
        let language = self.language;
        let minutes = CODE_VALID_SECONDS / 60;
        let text = t!(language, "message-text-code-sign-in", code, minutes);
        setup.messenger.code_message(id, self.number, language, code, &text)
    }
}

/// Returns whether this node offers sign-in by code.
pub(crate) fn is_offered(gateway: &GatewayState) -> bool {
    gateway.replica.with_latest_view(|view| Setup::new(gateway, view).is_some())
}

/// Commits a new code, and sends it in the background.
pub(crate) async fn send(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::SendSignInCodeRequest,
) -> Result<v1::SendSignInCodeResponse, ApiError> {
    let subject = gateway.person_ref("person", input.person.as_ref())?;
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let setup = Setup::new(gateway, &view).ok_or(ErrorReason::SignInNotOffered)?;
    let code = CitizenSignIn::generate_code()?;
    let phone = VerifiedPhone::find(gateway, &view, &subject);
    let budget = setup.budget;
    let issue = match &phone {
        Some(phone) => IssueSignInCode {
            person: phone.person,
            phone: setup.keys.sign_in_phone_hash(&phone.number),
            hash: phone.code_hash(&setup.keys, &code),
            budget,
        },
        None => IssueSignInCode { person: NO_PERSON, phone: [0; 16], hash: [0; 16], budget },
    };
    // A committed code blocks the next one for a while, so it must be sent even if the caller
    // disconnects, or times out during an election.
    let interval = Duration::from_secs(SIGN_IN_CODE_INTERVAL_SECONDS);
    let detached = call.renewed(interval, gateway.clock.now());
    let replica = gateway.replica.clone();
    let task = tokio::spawn(async move {
        let applied = commit(&replica, &detached, Operation::IssueSignInCode(issue)).await?;
        match (applied.outcome, phone) {
            (Outcome::Done(_), Some(phone)) => {
                drop(tokio::spawn(deliver(replica, setup, phone, code)))
            }
            (Outcome::Rejected(Rejection::CatalogueFull { .. }), _) => {
                let problem = "the daily budget of sign-in codes is spent";
                replica.failures().record(TASK_NAME, "citizens.codes_per_day", &problem);
                return Err(ApiError::from(ErrorReason::SignInCodesSpent));
            }
            _ => {}
        }
        Ok(v1::SendSignInCodeResponse {})
    });
    match tokio::time::timeout_at(call.deadline, task).await {
        Ok(Ok(result)) => result,
        _ => Err(ErrorReason::OutcomeUnknown.into()),
    }
}

async fn deliver(replica: Replica, setup: Setup, phone: VerifiedPhone, code: String) {
    let message = phone.message(&setup, &code);
    if let Err(error) = send_blocking(&setup.messenger, Medium::Phone, message).await {
        report_failure(&replica, Medium::Phone, error.detail());
    }
}

/// What a right code proves.
pub(crate) struct Redeemed {
    pub person: PersonId,
    /// Who verified the phone.
    pub attestation: PhoneAttestation,
    /// The keyed hash of its number.
    pub phone_hash: [u8; 16],
    pub origin: SessionOrigin,
}

/// Uses up a code.
pub(crate) async fn redeem(
    gateway: &GatewayState,
    call: &CallContext,
    entered: &v1::EnteredCode,
    request_id: &str,
) -> Result<Redeemed, ApiError> {
    let subject = gateway.person_ref("one_time_code.person", entered.person.as_ref())?;
    let code: String = entered.code.split_whitespace().collect();
    if code.len() != CitizenSignIn::CODE_DIGITS || !code.bytes().all(|byte| byte.is_ascii_digit()) {
        let problem = Problem::MalformedValue(t!("message-code-eight-digits").into());
        return Err(FieldError::new("one_time_code.code", problem).into());
    }
    let request = request::parse_uuid("request_id", request_id)?.to_be_bytes();
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let setup = Setup::new(gateway, &view).ok_or(ErrorReason::SignInNotOffered)?;
    let phone = VerifiedPhone::find(gateway, &view, &subject);
    let enter = EnterSignInCode {
        person: phone.as_ref().map_or(NO_PERSON, |phone| phone.person),
        hash: phone.as_ref().map_or([0; 16], |phone| phone.code_hash(&setup.keys, &code)),
        request,
    };
    let applied = commit(&gateway.replica, call, Operation::EnterSignInCode(enter)).await?;
    let (Outcome::Done(Done::Person(_)), Some(phone)) = (applied.outcome, phone) else {
        return Err(ErrorReason::CodeWrong.into());
    };
    // The phone may have changed between the read and the commit.
    let view =
        gateway.view_at_least(call, applied.revision).await.ok_or(ErrorReason::OutcomeUnknown)?;
    if VerifiedPhone::find(gateway, &view, &subject).as_ref() != Some(&phone) {
        return Err(ErrorReason::CodeWrong.into());
    }

    let VerifiedPhone { person, attestation, number, .. } = phone;
    let used = view.sign_in_codes_of(person).filter(|(_, it)| it.used_by == Some(request));
    let (code, _) = used.last().ok_or(ErrorReason::CodeWrong)?;
    let fingerprint = phone_fingerprint(&view, person).ok_or(ErrorReason::CodeWrong)?;
    let phone_hash = setup.keys.sign_in_phone_hash(&number);
    let owner = phone_owner(&setup.keys, &view, person);
    Ok(Redeemed {
        person,
        attestation,
        phone_hash,
        origin: SessionOrigin::Phone { code, fingerprint, owner },
    })
}

/// Commits an operation without a request ID, so that anonymous callers can neither fill the cache
/// of responses nor look up the outcome. The replica does not repeat such a command after a
/// failover, but these are safe to repeat: at worst, a wrong guess counts twice.
pub(crate) async fn commit(
    replica: &Replica,
    call: &CallContext,
    operation: Operation,
) -> Result<Applied, ApiError> {
    let command = Command { not_after: call.not_after, ..Command::without_request_id(operation) };
    let applied = loop {
        let result = replica.propose(vec![command.clone()], call.deadline).await;
        let has_lost_leader =
            matches!(result, Err(ProposeError::OutcomeUnknown | ProposeError::NoQuorum { .. }));
        if !has_lost_leader || Instant::now() + RETRY_DELAY >= call.deadline {
            break result?;
        }
        tokio::time::sleep(RETRY_DELAY).await;
    };
    let applied = applied.into_iter().next().ok_or(ErrorReason::OutcomeUnknown)?;
    if matches!(applied.outcome, Outcome::Rejected(Rejection::TooLate)) {
        return Err(Rejection::TooLate.into());
    }
    Ok(applied)
}
