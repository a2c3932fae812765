//! Migrates people from an older identity key to the current one.

use super::encryption::rewrap_operations;
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::identify::IdentifierTokens;
use crate::state::GatewayState;
use api::v1;
use api::v1::ErrorReason;
use ledger::limits::COMMANDS_PER_ENTRY_MAX;
use ledger::model::{Author, Link, PersonId, RequestId};
use ledger::operations::{LinkPerson, UnlinkPerson};
use ledger::{Applied, Command, Operation, Outcome, Rejection, View};

impl GatewayState {
    /// Replaces people's pseudonymous tokens that were derived from older identity keys with tokens
    /// derived from the current key, and encrypts their details with that key. Once everyone is
    /// migrated, the old key can be removed, and a leaked copy of that key reveals nothing.
    pub(crate) async fn migrate_tokens<'a>(
        &self,
        call: &CallContext,
        author: Option<&v1::Author>,
        identities: impl IntoIterator<Item = &'a IdentifierTokens>,
    ) -> Result<(), ApiError> {
        let view = self.replica.view();
        let identities: Vec<_> = identities.into_iter().collect();
        self.rewrap_details(call, author, &view, &identities).await?;
        let outdated: Vec<_> = identities
            .into_iter()
            .filter_map(|identity| {
                let (person, older) = identity.outdated_links(&view)?;
                Some((person, identity.current_link, older))
            })
            .collect();
        if outdated.is_empty() {
            return Ok(());
        }
        let author = call.caller.resolve_author(author)?.ok_or(Rejection::RoleMissing)?;
        let link = |(person, link, _): &(PersonId, Link, Vec<Link>)| {
            Operation::LinkPerson(LinkPerson::new(*person, *link))
        };
        let linked = self.apply_idempotent(call, author, outdated.iter().map(link)).await?;
        // Remove an old token only after the new one is linked.
        let migrated = outdated
            .into_iter()
            .zip(&linked)
            .filter(|(_, applied)| matches!(applied.outcome, Outcome::Done(_)));
        let unlink = migrated
            .map(|((person, _, links), _)| Operation::UnlinkPerson(UnlinkPerson { person, links }));
        let unlinked = self.apply_idempotent(call, author, unlink).await?;
        let last = linked.iter().chain(&unlinked).map(|applied| applied.revision).max();
        self.view_at_least(call, last.unwrap_or_default())
            .await
            .ok_or(ErrorReason::OutcomeUnknown)?;
        Ok(())
    }

    async fn rewrap_details(
        &self,
        call: &CallContext,
        author: Option<&v1::Author>,
        view: &View,
        identities: &[&IdentifierTokens],
    ) -> Result<(), ApiError> {
        let Some(keys) = self.settings.identity_keys.get().filter(|keys| keys.versions().len() > 1)
        else {
            return Ok(());
        };
        let people = identities.iter().filter_map(|identity| identity.find(view));
        let operations: Vec<_> = people.flat_map(|id| rewrap_operations(&keys, view, id)).collect();
        for batch in operations.chunks(COMMANDS_PER_ENTRY_MAX) {
            let author = call.caller.resolve_author(author)?.ok_or(Rejection::RoleMissing)?;
            self.apply_idempotent(call, author, batch.to_vec()).await?;
        }
        Ok(())
    }

    /// Proposes operations that the gateway derived from an authorised request, without ownership
    /// checks. They must be idempotent, because they have no request ID.
    pub(crate) async fn apply_idempotent(
        &self,
        call: &CallContext,
        author: Author,
        operations: impl IntoIterator<Item = Operation>,
    ) -> Result<Vec<Applied>, ApiError> {
        let request = RequestId::Natural;
        let not_after = call.not_after;
        let author = Some(author);
        let caller = self.caller_context(call)?;
        let command =
            |operation| Command { request, not_after, author, caller, policy: None, operation };
        let commands: Vec<Command> = operations.into_iter().map(command).collect();
        self.propose_authorized(&call.caller, commands, None, call.deadline).await
    }
}
