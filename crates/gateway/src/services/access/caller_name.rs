//! The caller's own display name, which an identity provider's token can supply.

use crate::access::Authentication;
use crate::admission::CallContext;
use crate::state::GatewayState;
use api::convert::staff;
use api::v1;
use auth::UnverifiedClaims;
use ledger::model::StaffMember;
use ledger::operations::PutDisplayName;
use ledger::{Command, Operation};
use replica::Instant;

/// Returns the caller's display name. If a staff login has no stored name, uses the `name` claim of
/// the token in `authorization`. That name is stored in the background, so that signing in needs no
/// quorum.
pub(crate) fn caller_name(
    gateway: &GatewayState,
    call: &CallContext,
    authorization: Option<&str>,
) -> Option<String> {
    let member = StaffMember::Login { author: call.caller.author? };
    let stored = gateway.replica.with_latest_view(|view| view.display_name(member).cloned());
    if let Some(stored) = stored {
        return Some(stored.text.to_string());
    }
    // Admission control has already verified this token, so its claims need no second check.
    let Authentication::Token(caller) = call.caller.authentication else { return None };
    let claims = UnverifiedClaims::read(authorization?.split_once(' ')?.1.trim())?;
    let claimed = v1::DisplayName { text: claims.text("name")?.to_owned(), ..Default::default() };
    let name = staff::display_name(member, &claimed).ok()??;
    let text = name.text.to_string();
    // Try to store the name at most once per interval, so that a failing write is not repeated on
    // every page load.
    if gateway.read_audit.insert_if_new(("display name", caller.author), Instant::now()) {
        let put = PutDisplayName { member, name: Some(name), keep_existing: true };
        let operation = Operation::PutDisplayName(put);
        let command =
            Command { author: Some(caller.author), ..Command::without_request_id(operation) };
        let replica = gateway.replica.clone();
        let deadline = call.deadline;
        tokio::spawn(async move { replica.propose(vec![command], deadline).await.map(drop) });
    }
    Some(text)
}
