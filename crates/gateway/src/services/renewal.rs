//! Letting people go from one key of the edge to the next.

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
    /// Lets whoever is known by an older key's token be known by the current one's, and by it
    /// alone: once everybody was heard of the old key can be dropped, and it tells nothing to
    /// whoever got hold of it.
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
        // Nobody loses what leads to them before they can be found by the other.
        let found = outdated.into_iter().zip(&linked);
        let found = found.filter(|(_, applied)| matches!(applied.outcome, Outcome::Done(_)));
        let unlink =
            found.map(|((person, _, links), _)| Act::UnlinkPerson(UnlinkPerson { person, links }));
        let unlinked = self.relink(call, author, unlink).await?;
        let last = linked.iter().chain(&unlinked).map(|applied| applied.revision).max();
        self.at_least(call, last.unwrap_or_default()).await.ok_or(ErrorReason::OutcomeUnknown)?;
        Ok(())
    }

    /// Has links changed. To do it twice changes nothing, so that no request answers for it.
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
