//! Audit logging of reads of personal data. A disclosure is committed and journalled first, so that
//! the person can see who accessed their data.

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

/// The reader of personal data, as specified in a request.
#[derive(Clone, Copy)]
pub(crate) struct Looker<'a> {
    /// The reader's identity.
    pub author: Option<&'a v1::Author>,
    /// The institution on whose behalf, and with whose legal basis, the data is read; empty if
    /// readers act in their own right.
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
    /// Journals a read of a person's data, and returns a view that is at least as new as that
    /// record.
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

    /// Journals a read of a registered person's history, which reveals their care. An unregistered
    /// id needs no record.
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

    /// Journals a read of a list of people, made in the reader's own right.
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

    /// Journals an export of everyone's data before any of it is sent.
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

    /// Journals, asynchronously, that data about people was returned without a legal basis of its
    /// own.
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

    /// Journals a list read by an identified caller. Facility staff read their lists all day, so
    /// they produce only one event per interval.
    pub(crate) fn listed(&self, call: &Call, people: impl IntoIterator<Item = PersonId>) {
        let Some(author) = call.who.author else { return };
        let counts = |person: &PersonId| {
            author.role != Role::Facility || self.reads.is_new((author, person), Instant::now())
        };
        self.told(call, people.into_iter().filter(counts), None, Purpose::Booking);
    }

    /// Journals a read of a facility's whole list. Its own staff produce one event for the list,
    /// not one per person.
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

    /// Journals, at most once per interval, a read of a facility's bookings or events.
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

    /// Proposes read records asynchronously: now, or once there is a quorum again.
    pub(crate) fn note(&self, call: &Call, mut looks: Vec<Command>) {
        if looks.is_empty() {
            return;
        }
        // The reads have already happened, so the call's deadline and the end of a representation
        // must not reject them.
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

    /// Commits read records and returns the revision of the last one. They have no request id: each
    /// retry is a new read, because the legal basis of the first may have ended.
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
