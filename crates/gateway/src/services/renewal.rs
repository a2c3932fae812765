//! Migrates people from an older identity key to the current one.

use crate::admission::Call;
use crate::errors::Complaint;
use crate::identify::Identified;
use crate::state::Edge;
use ledger::model::{Author, Link, PersonId, RequestId};
use ledger::operations::{LinkPerson, UnlinkPerson};
use ledger::{Act, Applied, Command, Outcome, Refusal};
use wire::v1;
use wire::v1::ErrorReason;

impl Edge {
    /// Replaces people's tokens under older keys with tokens under the current key. Once everyone
    /// is migrated, the old key can be removed, and a leaked copy reveals nothing.
    pub(super) async fn renew<'a>(
        &self,
        call: &Call,
        author: Option<&v1::Author>,
        named: impl IntoIterator<Item = &'a Identified>,
    ) -> Result<(), Complaint> {
        let view = self.replica.view();
        let outdated = named.into_iter().filter_map(|known| {
            let (person, older) = known.outdated(&view)?;
            Some((person, known.current, older))
        });
        let outdated: Vec<_> = outdated.collect();
        if outdated.is_empty() {
            return Ok(());
        }
        let author = call.who.author(author)?.ok_or(Refusal::RoleMissing)?;
        let link = |(person, link, _): &(PersonId, Link, Vec<Link>)| {
            Act::LinkPerson(LinkPerson { person: *person, link: *link })
        };
        let linked = self.relink(call, author, outdated.iter().map(link)).await?;
        // Remove an old token only after the new one is linked.
        let found = outdated.into_iter().zip(&linked);
        let found = found.filter(|(_, applied)| matches!(applied.outcome, Outcome::Done(_)));
        let unlink =
            found.map(|((person, _, links), _)| Act::UnlinkPerson(UnlinkPerson { person, links }));
        let unlinked = self.relink(call, author, unlink).await?;
        let last = linked.iter().chain(&unlinked).map(|applied| applied.revision).max();
        self.at_least(call, last.unwrap_or_default()).await.ok_or(ErrorReason::OutcomeUnknown)?;
        Ok(())
    }

    /// Proposes link changes. They are idempotent, so they need no request id.
    async fn relink(
        &self,
        call: &Call,
        author: Author,
        acts: impl Iterator<Item = Act>,
    ) -> Result<Vec<Applied>, Complaint> {
        let (request, not_after, author) = (RequestId::Natural, call.not_after, Some(author));
        let presence = self.presence(call)?;
        let command = |act| Command { request, not_after, author, presence, policy: None, act };
        let commands = acts.map(command);
        let commands: Vec<Command> = commands.collect();
        if commands.is_empty() {
            return Ok(Vec::new());
        }
        Ok(self.replica.propose(commands, call.until).await?)
    }
}
