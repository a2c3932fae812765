//! Sends an operator's test message, and returns each provider's own response.

use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::messaging::transport::on_own_thread;
use crate::state::GatewayState;
use api::convert::details::normalize_phone;
use api::{FieldError, v1};
use i18n::t;
use ledger::model::Medium;
use notifications::Messenger;
use notifications::channels::{ProviderResponse, SmtpClient};
use replica::Instant;
use std::sync::Arc;

/// WhatsApp sends only approved templates, so a test is a one-time code that is valid for nothing.
const TEST_CODE: &str = "000000";

pub(super) async fn send(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::SendTestMessageRequest,
) -> Result<v1::SendTestMessageResponse, ApiError> {
    let (medium, to) = match normalize_phone(&input.to) {
        Some(phone) => (Medium::Phone, phone),
        None if SmtpClient::is_mailbox(&input.to) => (Medium::Mail, input.to.clone()),
        None => return Err(FieldError::inconsistent("to", t!("message-test-bad-address")).into()),
    };
    let unknown = || FieldError::inconsistent("provider", t!("message-test-no-provider"));
    let messenger = gateway.settings.messenger.borrow().clone().ok_or_else(unknown)?;
    let id = format!("test-{}", gateway.clock.now().micros());
    let mut attempts = Vec::new();
    for (index, route) in messenger.providers.routes.iter().enumerate() {
        let is_chosen = input.provider.is_empty() || input.provider == route.name();
        if is_chosen && route.provider().medium() == medium {
            attempts.push(attempt(call, Arc::clone(&messenger), index, id.clone(), to.clone()));
        }
    }
    if attempts.is_empty() {
        return Err(unknown().into());
    }
    Ok(v1::SendTestMessageResponse { results: futures::future::join_all(attempts).await })
}

async fn attempt(
    call: &CallContext,
    messenger: Arc<Messenger>,
    route: usize,
    id: String,
    to: String,
) -> v1::TestMessageResult {
    let language = call.language;
    let provider = messenger.providers.routes[route].name().to_owned();
    let sentence = t!(language, "message-test-text", code = TEST_CODE);
    let message = messenger.code_message(id, to, language, TEST_CODE, &sentence);
    let sending = on_own_thread(move || messenger.providers.routes[route].submit(&message));
    // Leave time to report the other providers' responses.
    let timeout = call.deadline.saturating_duration_since(Instant::now()).mul_f64(0.8);
    let Ok(sent) = tokio::time::timeout(timeout, sending).await else {
        let response = t!(language, "message-test-timed-out").to_owned();
        return v1::TestMessageResult { provider, accepted: false, response };
    };
    let ProviderResponse { result, text } = sent.unwrap_or_else(ProviderResponse::from);
    v1::TestMessageResult { provider, accepted: result.is_ok(), response: text }
}
