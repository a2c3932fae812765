//! Migrates people from an older identity key to the current one.

use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::identify::IdentifierTokens;
use crate::state::GatewayState;
use ledger::model::{Author, Link, PersonId, RequestId};
use ledger::operations::{LinkPerson, UnlinkPerson};
use ledger::{Applied, Command, Operation, Outcome, Rejection};
use wire::v1;
use wire::v1::ErrorReason;

impl GatewayState {
    /// Replaces people's pseudonymous tokens that were derived from older identity keys with tokens
    /// derived from the current key. Once everyone is migrated, the old key can be removed, and a
    /// leaked copy of that key reveals nothing.
    pub(super) async fn migrate_tokens<'a>(
        &self,
        call: &CallContext,
        author: Option<&v1::Author>,
        identities: impl IntoIterator<Item = &'a IdentifierTokens>,
    ) -> Result<(), ApiError> {
        let view = self.replica.view();
        let outdated = identities.into_iter().filter_map(|identity| {
            let (person, older) = identity.outdated_links(&view)?;
            Some((person, identity.current_link, older))
        });
        let outdated: Vec<_> = outdated.collect();
        if outdated.is_empty() {
            return Ok(());
        }
        let author = call.caller.resolve_author(author)?.ok_or(Rejection::RoleMissing)?;
        let link = |(person, link, _): &(PersonId, Link, Vec<Link>)| {
            Operation::LinkPerson(LinkPerson { person: *person, link: *link })
        };
        let linked = self.relink(call, author, outdated.iter().map(link)).await?;
        // Remove an old token only after the new one is linked.
        let migrated = outdated.into_iter().zip(&linked);
        let migrated = migrated.filter(|(_, applied)| matches!(applied.outcome, Outcome::Done(_)));
        let unlink = migrated
            .map(|((person, _, links), _)| Operation::UnlinkPerson(UnlinkPerson { person, links }));
        let unlinked = self.relink(call, author, unlink).await?;
        let last = linked.iter().chain(&unlinked).map(|applied| applied.revision).max();
        self.view_at_least(call, last.unwrap_or_default())
            .await
            .ok_or(ErrorReason::OutcomeUnknown)?;
        Ok(())
    }

    /// Proposes operations that link tokens to people or unlink them. These operations are
    /// idempotent, so they need no request ID.
    async fn relink(
        &self,
        call: &CallContext,
        author: Author,
        operations: impl Iterator<Item = Operation>,
    ) -> Result<Vec<Applied>, ApiError> {
        let (request, not_after, author) = (RequestId::Natural, call.not_after, Some(author));
        let caller = self.caller_context(call)?;
        let command =
            |operation| Command { request, not_after, author, caller, policy: None, operation };
        let commands = operations.map(command);
        let commands: Vec<Command> = commands.collect();
        if commands.is_empty() {
            return Ok(Vec::new());
        }
        Ok(self.replica.propose(commands, call.deadline).await?)
    }
}
