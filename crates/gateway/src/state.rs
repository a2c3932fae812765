//! State shared by all services, and the path of a request through consensus.

use crate::admission::{Admission, Call, Shares, Waited, Who};
use crate::errors::Complaint;
use crate::ownership::relation::Touched;
use crate::ownership::touched;
use crate::reads::Reads;
use crate::scan::Scan;
use crate::settings::Settings;
use ledger::model::{Added, Clues, CommitmentId, Feature, Moment, Presence, RequestId, Revision};
use ledger::{Act, Applied, Command, Done, Outcome, Refusal, View};
use replica::{Clock, Consistency, Instant, Replica, Role};
use std::collections::BTreeSet;
use std::sync::Arc;
use tokio::sync::watch;
use tonic::metadata::MetadataMap;
use tonic::{Extensions, Request, Status};
use wire::Changing;
use wire::convert::request;
use wire::v1::ErrorReason;
use wire::{FieldError, InputError, Problem, names, time, v1};
use workers::Map;

/// The gateway state of one node.
pub(crate) struct Edge {
    /// The node's replica.
    pub replica: Replica,
    /// The cluster clock.
    pub clock: Arc<dyn Clock>,
    /// The settings.
    pub settings: Settings,
    /// Rate limits and quotas.
    pub admission: Arc<Admission>,
    /// The spatial index of services.
    pub map: Arc<Map>,
    /// The integrity check of this node's data.
    pub scan: Scan,
    /// The asynchronous audit log of reads.
    pub reads: Reads,
    /// Becomes true when the node stops, so that streams end first.
    pub closing: watch::Receiver<bool>,
}

/// A successfully applied change.
pub(crate) struct Changed {
    /// The ledger's result.
    pub done: Done,
    /// The revision of the change.
    pub revision: Revision,
}

impl Edge {
    /// Splits a request into its call context and message.
    pub fn begin<T>(&self, request: Request<T>) -> Result<(Call, T), Status> {
        Ok((self.call(request.metadata(), request.extensions())?, request.into_inner()))
    }

    fn call(&self, metadata: &MetadataMap, extensions: &Extensions) -> Result<Call, Status> {
        let waited = extensions.get::<Waited>().copied().unwrap_or_default();
        let call = Call::begin(metadata, waited, &self.settings, self.clock.as_ref())?;
        let who = Who::read(metadata, extensions).and_then(|who| self.holds(&who).map(|()| who));
        Ok(call.made_by(who.map_err(|complaint| complaint.status(call.language))?))
    }

    /// Checks that the caller's credentials are still valid.
    pub fn holds(&self, who: &Who) -> Result<(), Complaint> {
        if who.proven().is_none() {
            return Ok(());
        }
        self.replica.look_up(|view| who.holds(view, self.clock.now()))
    }

    /// Returns the caller's facility and person for the ledger, if the feature level supports them.
    pub fn presence(&self, call: &Call) -> Result<Presence, InputError> {
        let Who { facility, person, .. } = call.who;
        if facility.is_none() && person.is_none() {
            return Ok(Presence::default());
        }
        self.replica.look_up(|view| {
            if !view.level().supports(Feature::OwnershipChecks) {
                return Ok(Presence::default());
            }
            let unknown = |code: &Clues| {
                let refusal = Refusal::UnknownFacility;
                InputError::unknown("x-cupo-facility", &format!("facilities/{code}"), refusal)
            };
            let known = |code: &Clues| view.resolve(code).ok_or_else(|| unknown(code));
            let facility = facility.as_ref().map(known).transpose()?;
            let representative = Added(call.who.representative);
            Ok(Presence { facility: Added(facility), person: Added(person), representative })
        })
    }

    /// Proposes commands, except those that fail ownership checks or exceed the caller's quota. All
    /// client commands pass through here. A rejection is confirmed against a linearizable view.
    pub async fn propose(
        &self,
        who: &Who,
        mut commands: Vec<Command>,
        until: Instant,
    ) -> Result<Vec<Result<Applied, Complaint>>, Complaint> {
        let mut against = Vec::new();
        if who.own_only {
            let shares = &self.admission.shares;
            let taker =
                who.author.filter(|_| commands.iter().any(|one| Shares::wanted(one).is_some()));
            if taker.is_some() {
                shares.follow(&self.replica).await;
            }
            let judge = |view: &View| {
                let mut against: Vec<_> =
                    commands.iter().map(|command| objection(who, view, command)).collect();
                if let Some(author) = taker {
                    shares.judge(view, author, &commands, &mut against, until);
                }
                against
            };
            against = self.replica.look_up(judge);
            if against.iter().any(Option::is_some) {
                self.replica.read(Consistency::Linearizable, until).await?;
                against = self.replica.look_up(judge);
            }
            let mut judged = against.iter();
            commands.retain(|_| judged.next().is_some_and(Option::is_none));
        }
        let applied = match commands.len() {
            0 => Vec::new(),
            _ => self.replica.propose(commands, until).await?,
        };
        if against.is_empty() {
            return Ok(applied.into_iter().map(Ok).collect());
        }
        let mut applied = applied.into_iter();
        let unknown = || Complaint::from(ErrorReason::OutcomeUnknown);
        let one = |against: Option<Complaint>| match against {
            Some(complaint) => Err(complaint),
            None => applied.next().ok_or_else(unknown),
        };
        Ok(against.into_iter().map(one).collect())
    }

    /// Rejects access to a resource that does not belong to the caller.
    pub fn own(&self, call: &Call, view: &View, touched: &Touched) -> Result<(), Complaint> {
        if call.who.own_only { call.who.judge(view, touched) } else { Ok(()) }
    }

    /// Applies one operation. Its references are resolved in the local view and, if not found,
    /// again in a linearizable one.
    pub async fn change<T: Changing + Sync>(
        &self,
        call: &Call,
        asked: &T,
        act: impl Fn(&View, &T) -> Result<Act, InputError> + Sync,
    ) -> Result<Changed, Complaint> {
        self.carry_out(call, asked, &|view| act(view, asked)).await
    }

    /// The non-generic part of `change`, compiled once for all request types.
    async fn carry_out(
        &self,
        call: &Call,
        asked: &(dyn Changing + Sync),
        build: &(dyn Fn(&View) -> Result<Act, InputError> + Sync),
    ) -> Result<Changed, Complaint> {
        let request = RequestId::Unique(request::uuid("request_id", asked.request_id())?);
        let (author, presence) = (call.who.author(asked.author())?, self.presence(call)?);
        let act = match self.replica.look_up(build) {
            Err(InputError::Unknown { .. }) => {
                let view = self.replica.read(Consistency::Linearizable, call.until).await?;
                build(&view)?
            }
            built => built?,
        };
        let policy = request::policy(asked.policy_version());
        let not_after = call.not_after;
        let command = Command { request, not_after, author, presence, policy, act };
        let applied = self.propose(&call.who, vec![command], call.until).await?;
        let one = applied.into_iter().next().ok_or(ErrorReason::OutcomeUnknown)??;
        match one.outcome {
            Outcome::Done(done) => Ok(Changed { done, revision: one.revision }),
            Outcome::Refused(refusal) => {
                let zone = |view: &View| touched::zone(view, &build(view).ok()?);
                Err(Complaint::refused_at(refusal, || self.replica.look_up(zone)))
            }
        }
    }

    /// Applies a change whose response is only its revision.
    pub async fn plain<T: Changing + Sync>(
        &self,
        call: &Call,
        asked: &T,
        act: impl Fn(&View, &T) -> Result<Act, InputError> + Sync,
    ) -> Result<v1::ChangeResponse, Complaint> {
        let changed = self.change(call, asked, act).await?;
        Ok(v1::ChangeResponse { revision: changed.revision.0, ..Default::default() })
    }

    /// Returns the person's other commitments that conflict with those granted or confirmed by this
    /// change.
    pub async fn in_the_way(
        &self,
        call: &Call,
        changed: &Changed,
        of: impl IntoIterator<Item = CommitmentId>,
    ) -> Vec<String> {
        let told = |view: &View, all: Vec<CommitmentId>| -> Vec<String> {
            let others: BTreeSet<_> = all.iter().flat_map(|one| view.in_the_way(*one)).collect();
            let status = |id: &CommitmentId| view.commitment(*id).map(|known| known.status);
            let named = others.into_iter().filter_map(|id| Some((status(&id)?, id)));
            named.map(|(status, id)| names::commitment_name(status, id)).collect()
        };
        let all: Vec<_> = of.into_iter().collect();
        let here =
            |view: &View| (view.revision() >= changed.revision).then(|| told(view, all.clone()));
        match self.replica.look_up(here) {
            Some(named) => named,
            // The change is committed but not yet applied on this node.
            None => self
                .at_least(call, changed.revision)
                .await
                .map_or_else(Vec::new, |view| told(&view, all)),
        }
    }

    /// Returns a view with the requested consistency.
    pub async fn read(
        &self,
        call: &Call,
        wanted: Option<&v1::Consistency>,
    ) -> Result<Arc<View>, Complaint> {
        use v1::consistency::Want;
        let want = match wanted.and_then(|wanted| wanted.want.as_ref()) {
            None => Consistency::Stale { age_max: self.settings.staleness_default },
            Some(Want::Linearizable(true)) => Consistency::Linearizable,
            Some(Want::Linearizable(false)) => {
                let problem = Problem::Range { given: 0, min: 1, max: 1 };
                return Err(FieldError::new("consistency.linearizable", problem).into());
            }
            Some(Want::MinRevision(revision)) => Consistency::AtLeast(Revision(*revision)),
            Some(Want::MaxStaleness(length)) => {
                let age_max = time::length("consistency.max_staleness", length)?;
                Consistency::Stale { age_max }
            }
        };
        Ok(self.replica.read(want, call.until).await?)
    }

    /// Returns a view at or after this revision; `None` if the deadline passes first.
    pub async fn at_least(&self, call: &Call, revision: Revision) -> Option<Arc<View>> {
        let view = self.replica.view();
        if view.revision() >= revision {
            return Some(view);
        }
        self.replica.read(Consistency::AtLeast(revision), call.until).await.ok()
    }

    /// Returns the current time for reads: the later of log time and cluster time.
    pub fn now(&self, view: &View) -> Moment {
        view.moment().max(self.clock.now())
    }

    /// Returns whether this node is fully operational: it accepts requests and no worker is
    /// stalled.
    pub fn is_ready(&self) -> bool {
        self.takes_requests() && !self.replica.failures().is_stalled()
    }

    /// Returns whether this node accepts requests: it has had recent contact with a leader.
    pub fn takes_requests(&self) -> bool {
        let status = self.replica.status();
        let fresh = status.age.is_some_and(|age| age <= self.settings.staleness_default);
        let taking = !status.full && !status.diverged && status.role != Role::Stopped;
        status.leader.is_some() && fresh && taking && !*self.closing.borrow()
    }
}

/// Returns the ownership error of a command, if any. An already applied request gets its cached
/// response, even if its resource no longer exists.
fn objection(who: &Who, view: &View, command: &Command) -> Option<Complaint> {
    match touched::by(view, &command.act) {
        Ok(touched) => touched.iter().find_map(|touched| who.judge(view, touched).err()),
        Err(_) if view.receipt(&command.request).is_some() => None,
        Err(refusal) => Some(refusal.into()),
    }
}
