//! The phones that have opted out of messages.

use super::callbacks::commit;
use super::replies::reply_source;
use crate::state::GatewayState;
use identity::{Binding, Keys};
use ledger::model::{Encrypted, ReplySource};
use ledger::operations::PutOptOut;
use ledger::{Command, Operation, View};
use workers::limits::{MESSAGE_BATCH, MESSAGE_SWEEP_PAUSE};

/// Whether a phone has opted out.
pub(super) fn contains(gateway: &GatewayState, view: &View, phone: &str) -> bool {
    view.opt_outs().next().is_some()
        && gateway.settings.identity_keys.get().is_some_and(|keys| {
            let entries = keys.all_ciphertexts(Binding::OptOut, phone.as_bytes());
            entries.iter().any(|entry| view.has_opted_out(entry))
        })
}

/// Stops or resumes the messages to a phone, and returns whether that succeeded.
pub(super) async fn put(
    gateway: &GatewayState,
    phone: &str,
    opts_out: bool,
    reply: ReplySource,
) -> bool {
    let Some(keys) = gateway.settings.identity_keys.get() else { return false };
    let command =
        Command::without_request_id(operation(&keys, phone.as_bytes(), opts_out, Some(reply)));
    commit(gateway, command).await
}

/// Records an opt-out that a provider reported when it refused the message with this ID.
pub(super) async fn put_reported(gateway: &GatewayState, phone: &str, message_id: &str) {
    let Some(keys) = gateway.settings.identity_keys.get() else { return };
    let source = reply_source(keys.reply_phone_hash(phone), message_id, None);
    put(gateway, phone, true, source).await;
}

fn operation(keys: &Keys, phone: &[u8], opts_out: bool, reply: Option<ReplySource>) -> Operation {
    let add = if opts_out { keys.encrypt(Binding::OptOut, phone) } else { None };
    Operation::PutOptOut(PutOptOut {
        remove: keys.all_ciphertexts(Binding::OptOut, phone),
        add,
        reply,
    })
}

/// Moves the entries to the current identity key whenever this node is the leader, forever.
pub(super) async fn rewrap(gateway: &GatewayState) {
    loop {
        tokio::time::sleep(MESSAGE_SWEEP_PAUSE).await;
        if gateway.replica.runs_workers()
            && let Some(keys) = gateway.settings.identity_keys.get()
            && keys.versions().len() > 1
        {
            let operations = rewrap_operations(&keys, &gateway.replica.view());
            gateway.propose_for_worker(super::TASK_NAME, operations).await;
        }
    }
}

fn rewrap_operations(keys: &Keys, view: &View) -> Vec<Operation> {
    let is_outdated = |entry: &&Encrypted| entry.key_version() < keys.current_version();
    let outdated = view.opt_outs().take_while(is_outdated);
    let phones = outdated.filter_map(|entry| keys.decrypt(Binding::OptOut, entry));
    phones.take(MESSAGE_BATCH).map(|phone| operation(keys, &phone, true, None)).collect()
}
