//! Showing something about a person: agreed on and journalled first, so that they see who looked.

use crate::admission::Call;
use crate::errors::Complaint;
use crate::identify::Named;
use crate::ownership::relation::Touched;
use crate::state::Edge;
use ledger::model::{
    Author, FacilityId, Feature, InstitutionCode, Moment, PersonId, Purpose, RequestId, Revision,
    Role,
};
use ledger::operations::{Disclose, HandOut, ReadList, Tell};
use ledger::{Act, Command, Outcome, Refusal, View};
use replica::{Consistency, Instant};
use std::collections::BTreeSet;
use std::sync::Arc;
use wire::convert::person;
use wire::v1;
use wire::v1::ErrorReason;

/// Who looks, as a request says it.
#[derive(Clone, Copy)]
pub(crate) struct Looker<'a> {
    /// Who.
    pub author: Option<&'a v1::Author>,
    /// On behalf of which institution, whose right to it is judged; empty for those who look in
    /// their own.
    pub institution_code: &'a str,
}

impl Looker<'_> {
    fn author(&self, call: &Call) -> Result<Author, Complaint> {
        Ok(call.who.author(self.author)?.ok_or(Refusal::RoleMissing)?)
    }

    fn institution(&self, call: &Call, view: &View) -> Result<Option<InstitutionCode>, Complaint> {
        let code = Some(self.institution_code).filter(|code| !code.is_empty());
        let code = code.map(|code| person::institution("institution_code", code)).transpose()?;
        call.who.on_behalf_of(view, code)
    }
}

impl Edge {
    /// Has it journalled that somebody looks, and gives a picture that is at least as new.
    pub(crate) async fn disclose(
        &self,
        call: &Call,
        whom: &Named,
        looker: Looker<'_>,
        purpose: Purpose,
    ) -> Result<Arc<View>, Complaint> {
        let author = looker.author(call)?;
        let view = self.replica.read(Consistency::Linearizable, call.until).await?;
        let institution = looker.institution(call, &view)?;
        let person = whom.find("person", &view)?;
        let act = Act::Disclose(Disclose { person, institution, purpose });
        let revision = self.look(call, Some(author), vec![act]).await?;
        self.at_least(call, revision).await.ok_or_else(|| ErrorReason::OutcomeUnknown.into())
    }

    /// Has it journalled that somebody looks at what happened to a person of the register, which
    /// tells of their care. A number that is in none is nobody's.
    pub(crate) async fn look_back(
        &self,
        call: &Call,
        person: PersonId,
        looker: Looker<'_>,
    ) -> Result<(), Complaint> {
        let own = |view: &View| self.own(call, view, &Touched::Record(person));
        let nobody = |view: &View| view.person(person).is_err().then(|| own(view));
        if let Some(own) = self.replica.look_up(nobody) {
            return own;
        }
        let whom = Named::Number(person);
        self.disclose(call, &whom, looker, Purpose::ReferralDocuments).await.map(drop)
    }

    /// Has it journalled that somebody looks at a list that names people, in their own right.
    pub(crate) async fn look_through(
        &self,
        call: &Call,
        people: impl IntoIterator<Item = PersonId>,
        author: Author,
    ) -> Result<(), Complaint> {
        let view = self.replica.view();
        let known = people.into_iter().filter(|person| view.person(*person).is_ok());
        let known: BTreeSet<PersonId> = known.collect();
        if known.is_empty() {
            return Ok(());
        }
        let (institution, purpose) = (None, Purpose::Availability);
        let look = |person| Act::Disclose(Disclose { person, institution, purpose });
        self.look(call, Some(author), known.into_iter().map(look).collect()).await.map(drop)
    }

    /// Has it journalled that what names everybody is handed out, before a byte is.
    pub(crate) async fn hand_out(
        &self,
        call: &Call,
        author: Option<&v1::Author>,
        what: HandOut,
    ) -> Result<(), Complaint> {
        let everybody = |view: &View| (self.own(call, view, &Touched::Everybody), view.level());
        let (own, level) = self.replica.look_up(everybody);
        own?;
        if !level.supports(Feature::OwnershipChecks) {
            return Ok(());
        }
        let author = call.who.author(author)?;
        self.look(call, author, vec![Act::HandOut(what)]).await.map(drop)
    }

    /// Has it journalled what was told about people without a right of its own. Nobody waits for
    /// it.
    pub(crate) fn told(
        &self,
        call: &Call,
        people: impl IntoIterator<Item = PersonId>,
        institution: Option<InstitutionCode>,
        purpose: Purpose,
    ) {
        let view = self.replica.view();
        let presence = self.presence(call).unwrap_or_default();
        if !view.level().supports(Feature::OwnershipChecks) {
            return;
        }
        let (request, not_after, author) = (RequestId::Natural, call.not_after, call.who.author);
        let known: BTreeSet<PersonId> =
            people.into_iter().filter(|person| view.person(*person).is_ok()).collect();
        let commands = known.into_iter().map(|person| {
            let act = Act::Tell(Tell { person, institution, purpose });
            Command { request, not_after, author, presence, policy: None, act }
        });
        self.note(call, commands.collect());
    }

    /// The same of a list about which somebody says who they are. A facility's own read theirs all
    /// day long, and leave one event in a while.
    pub(crate) fn listed(&self, call: &Call, people: impl IntoIterator<Item = PersonId>) {
        let Some(author) = call.who.author else { return };
        let counts = |person: &PersonId| {
            author.role != Role::Facility || self.reads.is_new((author, person), Instant::now())
        };
        self.told(call, people.into_iter().filter(counts), None, Purpose::Booking);
    }

    /// The same of all that a facility has: its own leave one event for the whole list.
    pub(crate) fn listed_at(
        &self,
        call: &Call,
        facility: FacilityId,
        people: impl IntoIterator<Item = PersonId>,
    ) {
        match call.who.author {
            Some(Author { role: Role::Facility, .. }) => self.read_list(call, facility),
            _ => self.listed(call, people),
        }
    }

    /// Has it journalled, once in a while, that somebody reads a facility's bookings or events.
    pub(crate) fn read_list(&self, call: &Call, facility: FacilityId) {
        let author = call.who.author;
        if author.is_some()
            && self.replica.look_up(|view| view.level().supports(Feature::ListReadAudit))
            && self.reads.is_new((author, facility), Instant::now())
        {
            let act = Act::ReadList(ReadList { facility, at: self.clock.now() });
            let presence = self.presence(call).unwrap_or_default();
            self.note(call, vec![Command { author, presence, ..Command::natural(act) }]);
        }
    }

    /// Proposes looks that nobody waits for: now, or once there is a majority again.
    pub(crate) fn note(&self, call: &Call, mut looks: Vec<Command>) {
        if looks.is_empty() {
            return;
        }
        // They have happened, however soon their call or a representation was to end.
        for look in &mut looks {
            (look.not_after, look.presence.representative.0) = (Moment::ZERO, None);
        }
        if !self.takes_requests() {
            let key = |look: &Command| (look.author, ledger::stamp(0, &look.act));
            looks.retain(|look| self.reads.is_new(key(look), Instant::now()));
            return self.reads.keep(looks);
        }
        self.reads.record_in_background(&self.replica, looks, call.until);
    }

    /// Has looks agreed on, and says where in the log the last one is. A retry is another look:
    /// what permitted the first one may be gone by now, so that no request answers for a later one.
    pub(crate) async fn look(
        &self,
        call: &Call,
        author: Option<Author>,
        acts: Vec<Act>,
    ) -> Result<Revision, Complaint> {
        let (request, not_after) = (RequestId::Natural, call.not_after);
        let presence = self.presence(call)?;
        let command = |act| Command { request, not_after, author, presence, policy: None, act };
        let commands = acts.into_iter().map(command).collect();
        let mut last = None;
        for one in self.propose(&call.who, commands, call.until).await? {
            let one = one?;
            if let Outcome::Refused(refusal) = one.outcome {
                return Err(refusal.into());
            }
            last = Some(one.revision);
        }
        last.ok_or_else(|| ErrorReason::OutcomeUnknown.into())
    }
}
