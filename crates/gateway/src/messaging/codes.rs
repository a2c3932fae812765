//! One-time codes, which prove that a person has their phone at hand. The ledger stores only a
//! keyed hash that covers the code, the person, the phone number, the code's purpose and the
//! requesting institution.

use super::recipient::preferred_language;
use super::transport::send_blocking;
use crate::access::Resource;
use crate::admission::CallContext;
use crate::details::encryption::stored_details;
use crate::details::write::mark_phone_verified;
use crate::errors::ApiError;
use crate::limits::CODE_COMMIT_GRACE;
use crate::state::GatewayState;
use api::convert::request;
use api::v1::ErrorReason;
use api::v1::send_code_request::Use;
use api::{FieldError, Problem, time, v1};
use i18n::t;
use identity::Keys;
use ledger::limits::CODE_VALID_SECONDS;
use ledger::model::{InstitutionCode, Medium, PersonId, Purpose};
use ledger::operations::{EnterCode, IssueCode};
use ledger::{Command, Operation, Outcome, View};
use notifications::wording::{Patient, Wording};
use notifications::{Messenger, OutgoingMessage};
use replica::{Consistency, Replica};
use std::sync::Arc;
use workers::messages::report_failure;

/// The data that a one-time code is hashed with, so that the code is valid only in this context.
pub(crate) struct CodeContext {
    keys: Arc<Keys>,
    person: PersonId,
    details: v1::PersonDetails,
    code_use: Use,
    institution: Option<InstitutionCode>,
}

impl CodeContext {
    /// Checks that the caller may use one-time codes of this person for `code_use`. Only the person
    /// and their own institution can verify a phone, so that other staff cannot pass off a phone as
    /// the person's.
    pub fn new(
        gateway: &GatewayState,
        call: &CallContext,
        view: &View,
        person: PersonId,
        code_use: Use,
    ) -> Result<Self, ApiError> {
        let keys = gateway.settings.identity_keys.get().ok_or(ErrorReason::IdentityKeysMissing)?;
        let resource = match code_use {
            Use::Unspecified => return Err(FieldError::new("code_use", Problem::Missing).into()),
            Use::ConfirmPhone => Resource::Record(person),
            Use::Consent => Resource::Patient(person),
        };
        gateway.check_access(call, view, &resource)?;
        let (person, record) = view.person(person)?;
        if record.has_died() {
            // Anyone can ask for a consent code, but only the person's institution may learn this.
            if gateway.check_access(call, view, &Resource::Record(person)).is_err() {
                return Err(ErrorReason::PhoneUnverified.into());
            }
            return Err(gateway.reject_for_death(call, &[person]));
        }
        let details = stored_details(gateway, view, person).unwrap_or_default();
        if code_use == Use::Consent && !details.phone_verified {
            return Err(ErrorReason::PhoneUnverified.into());
        }
        if details.phone.is_empty() {
            return Err(ErrorReason::PhoneMissing.into());
        }
        Ok(Self { keys, person, details, code_use, institution: call.caller.own_institution(view) })
    }

    fn hash(&self, code: &str) -> [u8; 16] {
        let institution = self.institution.map(|code| code.to_string()).unwrap_or_default();
        let person = self.person.key().to_be_bytes();
        let phone = self.details.phone.as_bytes();
        let bound_to: [&[u8]; 4] = [&person, phone, &[self.code_use as u8], institution.as_bytes()];
        self.keys.one_time_code_hash(code, &bound_to)
    }

    /// Checks an entered one-time code, and marks it as used by this request. A retry of the same
    /// request is also accepted.
    pub async fn redeem(
        &self,
        gateway: &GatewayState,
        call: &CallContext,
        entered: &str,
        request_id: &str,
    ) -> Result<(), ApiError> {
        let code: String = entered.split_whitespace().collect();
        if code.len() != 6 || !code.bytes().all(|byte| byte.is_ascii_digit()) {
            let texts = t!("message-code-six-digits");
            return Err(FieldError::inconsistent("one_time_code", texts).into());
        }
        let request = request::parse_uuid("request_id", request_id)?.to_be_bytes();
        let person = self.person;
        let hash = self.hash(&code);
        let command = Command {
            author: call.caller.author,
            not_after: call.not_after,
            ..Command::without_request_id(Operation::EnterCode(EnterCode { person, hash, request }))
        };
        let applied = gateway
            .propose(&call.caller, vec![command], call.deadline)
            .await?
            .into_iter()
            .next()
            .ok_or(ErrorReason::OutcomeUnknown)??;
        if let Outcome::Rejected(rejection) = applied.outcome {
            return Err(rejection.into());
        }
        let view = gateway
            .view_at_least(call, applied.revision)
            .await
            .ok_or(ErrorReason::OutcomeUnknown)?;
        let stored = view.one_time_code(person).filter(|code| gateway.now(&view) < code.expires());
        let is_right =
            stored.is_some_and(|code| code.used_by == Some(request) && code.hash == hash);
        if is_right { Ok(()) } else { Err(ErrorReason::CodeWrong.into()) }
    }

    /// Writes the code's message, which gets its ID once the code is committed.
    fn message(&self, messenger: &Messenger, view: &View, code: &str) -> OutgoingMessage {
        let id = String::new();
        let language = preferred_language(&self.details);
        let to = self.details.phone.clone();
        if self.code_use != Use::Consent {
            let minutes = CODE_VALID_SECONDS / 60;
            let sentence = t!(language, "message-text-code-phone", code, minutes);
            return messenger.code_message(id, to, language, code, &sentence);
        }
        let asker = view.institutions().find(|(code, _)| Some(*code) == self.institution);
        let writer = messenger.writer(language, Medium::Phone, Patient::Reader);
        let Wording { text, template } =
            writer.consent_code(code, asker.map(|(_, record)| &*record.name));
        OutgoingMessage { id, to, kind: "code", language, text, template }
    }
}

/// Commits a new code, then sends it. It is sent during the call and never queued, because the
/// person is waiting for it.
pub(crate) async fn send(
    gateway: &Arc<GatewayState>,
    call: &CallContext,
    input: &v1::SendCodeRequest,
) -> Result<v1::SendCodeResponse, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    let subject = gateway.person_ref("person", input.person.as_ref())?;
    let messenger = gateway
        .settings
        .messenger
        .borrow()
        .clone()
        .filter(|messenger| messenger.supports(Medium::Phone))
        .ok_or(ErrorReason::CodeNotSent)?;
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let person = subject.find("person", &view)?;
    let binding = CodeContext::new(gateway, call, &view, person, input.code_use())?;
    let person = binding.person;
    let code =
        binding.keys.one_time_code(person, request::parse_uuid("request_id", &input.request_id)?);
    let operation = Operation::IssueCode(IssueCode { person, hash: binding.hash(&code) });
    let mut message = binding.message(&messenger, &view, &code);
    let read_at = view.revision();
    // A retry does not count against the person's limit on codes, so it sends nothing. The first
    // attempt must therefore send its code even if the caller disconnects or times out.
    let mut detached = *call;
    detached.deadline += CODE_COMMIT_GRACE;
    let shared = Arc::clone(gateway);
    let input = input.clone();
    let committing = tokio::spawn(async move {
        let changed = shared.change(&detached, &input, |_, _| Ok(operation.clone())).await?;
        let revision = changed.revision;
        message.id = format!("code-{}", revision.0);
        let mut sending = None;
        if revision > read_at {
            shared.record_disclosure_async(&detached, [person], None, Purpose::Booking);
            sending = Some(tokio::spawn(deliver(shared.replica.clone(), messenger, message)));
        }
        Ok::<_, ApiError>((revision, sending))
    });
    let Ok(Ok(committed)) = tokio::time::timeout_at(call.deadline, committing).await else {
        return Err(ErrorReason::OutcomeUnknown.into());
    };
    let (revision, sending) = committed?;
    if let Some(sending) = sending
        && !matches!(tokio::time::timeout_at(call.deadline, sending).await, Ok(Ok(true)))
    {
        return Err(ErrorReason::CodeNotSent.into());
    }
    let view = gateway.view_at_least(call, revision).await.ok_or(ErrorReason::OutcomeUnknown)?;
    let phone = &binding.details.phone;
    Ok(v1::SendCodeResponse {
        last_digits: phone.get(phone.len().saturating_sub(2)..).unwrap_or_default().to_owned(),
        expire_time: view.one_time_code(person).and_then(|code| time::timestamp(code.expires())),
        revision: revision.0,
    })
}

/// Sends a code's message, and returns whether a provider accepted it.
async fn deliver(replica: Replica, messenger: Arc<Messenger>, message: OutgoingMessage) -> bool {
    let sent = send_blocking(&messenger, Medium::Phone, message).await;
    sent.inspect_err(|error| report_failure(&replica, Medium::Phone, error.detail())).is_ok()
}

pub(crate) async fn confirm_phone(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ConfirmPhoneRequest,
) -> Result<v1::PersonResponse, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    let subject = gateway.person_ref("person", input.person.as_ref())?;
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let person = subject.find("person", &view)?;
    let binding = CodeContext::new(gateway, call, &view, person, Use::ConfirmPhone)?;
    binding.redeem(gateway, call, &input.one_time_code, &input.request_id).await?;
    mark_phone_verified(gateway, call, input, binding.person, &binding.details.phone).await
}
