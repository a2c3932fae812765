//! The state shared by all gRPC services, and the methods with which they propose commands and read
//! the ledger.

pub(crate) mod figure_feed;
pub(crate) mod integrity_scan;
pub(crate) mod read_audit;
pub(crate) mod signatures;

use crate::access::living_patient::LivingPatient;
use crate::access::{Authentication, CallerIdentity, Resource, decide, operations, permissions};
use crate::admission::policy_guard::check_policy_exists;
use crate::admission::{Admission, Admitted, CallContext, InvalidCredentials, Quotas};
use crate::bed_monitor::BedMonitor;
use crate::control::NodeControl;
use crate::errors::ApiError;
use crate::free_text;
use crate::identify::{PersonRef, parse_reference};
use crate::monitoring::Monitor;
use crate::settings::Settings;
use api::convert::request;
use api::free_text::Decryptor;
use api::v1::ErrorReason;
use api::{FieldError, InputError, MutatingRequest, Problem, names, time, v1};
use integrity_scan::IntegrityScan;
use ledger::model::{CallerContext, Clues, CommitmentId, Moment, PersonId, RequestId, Revision};
use ledger::{Applied, Command, Done, Operation, Outcome, Rejection, View};
use read_audit::ReadAudit;
use replica::{Clock, Consistency, Instant, Priority, Replica, Role};
use signatures::Signatures;
use std::collections::BTreeSet;
use std::sync::{Arc, OnceLock};
use tokio::sync::watch;
use tonic::metadata::MetadataMap;
use tonic::{Extensions, Request, Response, Status};
use workers::{Executor, ServiceIndexCache};

/// The gateway state of one node.
pub(crate) struct GatewayState {
    /// The node's replica.
    pub replica: Replica,
    /// The cluster clock.
    pub clock: Arc<dyn Clock>,
    /// The settings.
    pub settings: Settings,
    /// The handle through which the gateway asks the server process to reload or change its
    /// settings.
    pub control: OnceLock<Arc<dyn NodeControl>>,
    /// Rate limits and quotas.
    pub admission: Arc<Admission>,
    /// Lets one import of appointments run at a time, because it occupies a core.
    pub import_permit: Arc<tokio::sync::Semaphore>,
    /// The spatial index of services.
    pub service_index: Arc<ServiceIndexCache>,
    /// The bed totals and their history.
    pub bed_monitor: BedMonitor,
    /// The figures of directors' reports.
    pub figures: figure_feed::FigureFeed,
    /// The metrics and the state of the health checks.
    pub monitor: Monitor,
    /// The integrity check of this node's data.
    pub integrity_scan: IntegrityScan,
    /// The facilities' presence reports that await their commit.
    pub presence: crate::presence::PendingPresence,
    /// The asynchronous audit log of reads.
    pub read_audit: ReadAudit,
    /// The cache that speeds up searches for patients.
    pub signatures: Arc<Signatures>,
    /// Becomes true when the node starts shutting down, so that open streams can end before the
    /// server stops.
    pub closing: watch::Receiver<bool>,
}

/// A successfully applied change.
pub(crate) struct AppliedChange {
    /// The ledger's result.
    pub done: Done,
    /// The revision of the change.
    pub revision: Revision,
}

impl GatewayState {
    /// Splits a request into its call context and message.
    pub fn begin<T>(&self, request: Request<T>) -> Result<(CallContext, T), Status> {
        Ok((self.call_context(request.metadata(), request.extensions())?, request.into_inner()))
    }

    /// Like `begin`, for a call that signs a citizen in. It ignores the call's credentials, which
    /// an app may still send after they have expired or were revoked.
    pub fn begin_anonymously<T>(&self, request: Request<T>) -> Result<(CallContext, T), Status> {
        let delay = Admitted::from_extensions(request.extensions()).delay;
        let call =
            CallContext::begin(request.metadata(), delay, &self.settings, self.clock.as_ref())?;
        let caller =
            CallerIdentity { authentication: Authentication::Anonymous, ..Default::default() };
        Ok((call.with_caller(caller), request.into_inner()))
    }

    /// Runs `work` while the current identity key cannot change. Any code that may link a
    /// pseudonymous token to a person must derive and propose the token inside `work`.
    pub async fn while_key_is_stable<T>(
        &self,
        call: &CallContext,
        work: impl Future<Output = Result<T, ApiError>>,
    ) -> Result<T, ApiError> {
        let keys = &self.settings.identity_keys;
        keys.with_stable_key(&self.replica, call.deadline, call.not_after, work).await
    }

    fn call_context(
        &self,
        metadata: &MetadataMap,
        extensions: &Extensions,
    ) -> Result<CallContext, Status> {
        let admitted = Admitted::from_extensions(extensions);
        let call =
            CallContext::begin(metadata, admitted.delay, &self.settings, self.clock.as_ref())?;
        if let Some(InvalidCredentials(error)) = extensions.get() {
            return Err(error.status(call.language));
        }

        let caller = CallerIdentity::read(metadata, admitted.authentication, admitted.rule)
            .and_then(|caller| self.check_credentials(&caller).map(|()| caller));
        Ok(call.with_caller(caller.map_err(|error| error.status(call.language))?))
    }

    /// Checks that the caller's credentials are still valid.
    pub fn check_credentials(&self, caller: &CallerIdentity) -> Result<(), ApiError> {
        if caller.authenticated_author().is_none() {
            return Ok(());
        }
        self.replica.with_latest_view(|view| caller.check_credentials(view, self.clock.now()))
    }

    /// Returns the caller's facility and person for the ledger.
    pub fn caller_context(&self, call: &CallContext) -> Result<CallerContext, InputError> {
        let CallerIdentity { facility, person, .. } = call.caller;
        if facility.is_none() && person.is_none() {
            return Ok(CallerContext::default());
        }
        self.replica.with_latest_view(|view| {
            let unknown = |code: &Clues| {
                let rejection = Rejection::UnknownFacility;
                InputError::unknown("x-cupo-facility", &format!("facilities/{code}"), rejection)
            };
            let resolve = |code: &Clues| view.resolve_clues(code).ok_or_else(|| unknown(code));
            let facility = facility.as_ref().map(resolve).transpose()?;
            Ok(CallerContext {
                facility,
                person,
                representative: call.caller.representative,
                session: call.caller.citizen_session(view),
            })
        })
    }

    /// Proposes commands, except those that fail ownership checks or exceed the caller's quota. All
    /// client commands pass through here. Before a command is rejected, the checks are repeated
    /// against a linearizable view, because the local view may be stale.
    pub async fn propose(
        &self,
        caller: &CallerIdentity,
        commands: Vec<Command>,
        deadline: Instant,
    ) -> Result<Vec<Result<Applied, ApiError>>, ApiError> {
        self.propose_with_priority(caller, commands, None, deadline).await
    }

    /// Like `propose`. If `priority` is `None`, the replica derives it from the commands.
    pub async fn propose_with_priority(
        &self,
        caller: &CallerIdentity,
        mut commands: Vec<Command>,
        priority: Option<Priority>,
        deadline: Instant,
    ) -> Result<Vec<Result<Applied, ApiError>>, ApiError> {
        let keys = &self.settings.identity_keys;
        free_text::encrypt(&self.replica, keys, &mut commands, deadline).await?;

        let mut errors = Vec::new();
        if caller.own_resources_only {
            let quotas = &self.admission.quotas;
            let requests_places =
                commands.iter().any(|item| Quotas::places_requested(item).is_some());
            let quota_owner = if requests_places { caller.author } else { None };
            if quota_owner.is_some() {
                quotas.catch_up(&self.replica).await;
            }
            let validate = |view: &View| {
                let now = self.clock.now();
                let mut errors: Vec<_> = commands
                    .iter()
                    .map(|command| access_error(caller, view, now, command))
                    .collect();
                if let Some(author) = quota_owner {
                    quotas.enforce(view, author, &commands, &mut errors, deadline);
                }
                errors
            };
            errors = self.replica.with_latest_view(validate);
            if errors.iter().any(Option::is_some) {
                self.replica.read(Consistency::Linearizable, deadline).await?;
                errors = self.replica.with_latest_view(validate);
            }
            let mut verdicts = errors.iter();
            commands.retain(|_| verdicts.next().is_some_and(Option::is_none));
        }
        let applied = self.propose_authorized(caller, commands, priority, deadline).await?;

        if errors.is_empty() {
            return Ok(applied.into_iter().map(Ok).collect());
        }
        let mut applied = applied.into_iter();
        let unknown = || ApiError::from(ErrorReason::OutcomeUnknown);
        let item = |errors: Option<ApiError>| match errors {
            Some(error) => Err(error),
            None => applied.next().ok_or_else(unknown),
        };
        Ok(errors.into_iter().map(item).collect())
    }

    /// Proposes commands whose access has been checked, and journals what their rejections reveal.
    pub(crate) async fn propose_authorized(
        &self,
        caller: &CallerIdentity,
        commands: Vec<Command>,
        priority: Option<Priority>,
        deadline: Instant,
    ) -> Result<Vec<Applied>, ApiError> {
        if self.settings.requires_policy {
            check_policy_exists(&self.replica, &commands, deadline).await?;
        }

        let patients: Vec<_> =
            commands.iter().map(|it| LivingPatient::all_of(&it.operation)).collect();
        let applied = match priority {
            _ if commands.is_empty() => Vec::new(),
            Some(priority) => {
                self.replica.propose_with_priority(commands, priority, deadline).await?
            }
            None => self.replica.propose(commands, deadline).await?,
        };

        for (patients, result) in patients.into_iter().zip(&applied) {
            let Outcome::Rejected(rejection) = &result.outcome else { continue };
            for patient in patients {
                self.record_revealing_rejection(caller, patient, rejection, deadline);
            }
        }
        Ok(applied)
    }

    /// Returns what the background workers need from this node.
    pub fn worker_node(&self) -> workers::Node {
        workers::Node {
            replica: self.replica.clone(),
            clock: Arc::clone(&self.clock),
            search_index: Arc::clone(&self.service_index),
            executor: Executor::BlockingPool,
            closing: self.closing.clone(),
            observer: None,
        }
    }

    /// Proposes the operations of a background task. A failed proposal is harmless, because the
    /// task finds the same work again.
    pub async fn propose_for_worker(
        &self,
        task: &'static str,
        operations: impl IntoIterator<Item = Operation>,
    ) {
        let commands: Vec<_> = operations.into_iter().map(Command::without_request_id).collect();
        let deadline = Instant::now() + self.settings.deadline_default;
        if !commands.is_empty()
            && let Err(error) = self.replica.propose(commands, deadline).await
        {
            workers::report_proposal(&self.replica, task, &error);
        }
    }

    /// Parses a request's reference to a person.
    pub fn person_ref(
        &self,
        field: &str,
        value: Option<&v1::PersonReference>,
    ) -> Result<PersonRef, ApiError> {
        parse_reference(&self.settings.identity_keys, field, value)
    }

    /// Rejects an access that the access model denies.
    pub fn check_access(
        &self,
        call: &CallContext,
        view: &View,
        target: &Resource,
    ) -> Result<(), ApiError> {
        decide(&call.caller, view, view.moment(), target).map(drop)
    }

    /// Builds one operation from a request message and applies it. If the message names something
    /// that this node's view does not have, the operation is built again from a linearizable view,
    /// because the local view may be stale.
    pub async fn change<T: MutatingRequest + Sync>(
        &self,
        call: &CallContext,
        message: &T,
        operation: impl Fn(&View, &T) -> Result<Operation, InputError> + Sync,
    ) -> Result<AppliedChange, ApiError> {
        self.apply_change(call, message, &|view| operation(view, message)).await
    }

    /// The non-generic part of `change`, compiled once for all request types.
    async fn apply_change(
        &self,
        call: &CallContext,
        message: &(dyn MutatingRequest + Sync),
        build: &(dyn Fn(&View) -> Result<Operation, InputError> + Sync),
    ) -> Result<AppliedChange, ApiError> {
        let request = RequestId::Unique(request::parse_uuid("request_id", message.request_id())?);
        tracing::debug!(request_id = message.request_id(), "proposing a change");
        let author = call.caller.resolve_author(message.author())?;
        let caller = self.caller_context(call)?;
        let operation = match self.replica.with_latest_view(build) {
            Err(InputError::UnknownResource { .. }) => {
                let view = self.replica.read(Consistency::Linearizable, call.deadline).await?;
                build(&view)?
            }
            built => built?,
        };
        let policy = request::expected_policy_version(message.policy_version());
        let not_after = call.not_after;
        let command = Command { request, not_after, author, caller, policy, operation };
        let applied = self.propose(&call.caller, vec![command], call.deadline).await?;
        let result = applied.into_iter().next().ok_or(ErrorReason::OutcomeUnknown)??;
        match result.outcome {
            Outcome::Done(done) => Ok(AppliedChange { done, revision: result.revision }),
            Outcome::Rejected(rejection) => {
                let zone = |view: &View| operations::operation_time_zone(view, &build(view).ok()?);
                Err(ApiError::rejection_in_zone(rejection, || self.replica.with_latest_view(zone)))
            }
        }
    }

    /// Applies a change whose response is only its revision.
    pub async fn change_without_result<T: MutatingRequest + Sync>(
        &self,
        call: &CallContext,
        message: &T,
        operation: impl Fn(&View, &T) -> Result<Operation, InputError> + Sync,
    ) -> Result<v1::ChangeResponse, ApiError> {
        let changed = self.change(call, message, operation).await?;
        Ok(v1::ChangeResponse { revision: changed.revision.0, ..Default::default() })
    }

    /// Handles a whole call that applies one operation and responds with only its revision.
    pub async fn handle_change<T: MutatingRequest + Sync>(
        &self,
        request: Request<T>,
        operation: impl Fn(&View, &T) -> Result<Operation, InputError> + Sync,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        let (call, message) = self.begin(request)?;
        call.respond(self.change_without_result(&call, &message, operation).await)
    }

    /// Returns the names of the patient's other holds and bookings that conflict with the
    /// `commitments` granted or confirmed by this change.
    pub async fn find_conflicts(
        &self,
        call: &CallContext,
        changed: &AppliedChange,
        commitments: impl IntoIterator<Item = CommitmentId>,
    ) -> Vec<String> {
        let conflict_names = |view: &View, ids: Vec<CommitmentId>| -> Vec<String> {
            let others: BTreeSet<_> = ids.iter().flat_map(|id| view.conflicts_of(*id)).collect();
            let status =
                |id: &CommitmentId| view.commitment(*id).map(|commitment| commitment.status);
            let names_found = others.into_iter().filter_map(|id| Some((status(&id)?, id)));
            names_found.map(|(status, id)| names::commitment_name(status, id)).collect()
        };
        let ids: Vec<_> = commitments.into_iter().collect();
        let if_applied = |view: &View| {
            (view.revision() >= changed.revision).then(|| conflict_names(view, ids.clone()))
        };
        match self.replica.with_latest_view(if_applied) {
            Some(names_found) => names_found,
            // The change is committed but not yet applied on this node.
            None => self
                .view_at_least(call, changed.revision)
                .await
                .map_or_else(Vec::new, |view| conflict_names(&view, ids)),
        }
    }

    /// Returns a view with the requested consistency.
    pub async fn read(
        &self,
        call: &CallContext,
        requested: Option<&v1::Consistency>,
    ) -> Result<Arc<View>, ApiError> {
        use v1::consistency::Want;
        let want = match requested.and_then(|requested| requested.want.as_ref()) {
            None => Consistency::Stale { age_max: self.settings.staleness_default },
            Some(Want::Linearizable(true)) => Consistency::Linearizable,
            Some(Want::Linearizable(false)) => {
                let problem = Problem::OutOfRange { actual: 0, min: 1, max: 1 };
                return Err(FieldError::new("consistency.linearizable", problem).into());
            }
            Some(Want::MinRevision(revision)) => Consistency::AtLeast(Revision(*revision)),
            Some(Want::MaxStaleness(length)) => {
                let age_max = time::duration("consistency.max_staleness", length)?;
                Consistency::Stale { age_max }
            }
        };
        Ok(self.replica.read(want, call.deadline).await?)
    }

    /// Returns a view at or after this revision; `None` if the deadline passes first.
    pub async fn view_at_least(&self, call: &CallContext, revision: Revision) -> Option<Arc<View>> {
        let view = self.replica.view();
        if view.revision() >= revision {
            return Some(view);
        }
        self.replica.read(Consistency::AtLeast(revision), call.deadline).await.ok()
    }

    /// Returns the current time for reads: the timestamp of the view's last log entry or the
    /// cluster clock's time, whichever is later.
    pub fn now(&self, view: &View) -> Moment {
        view.moment().max(self.clock.now())
    }

    /// Returns whether clients should use this node: it accepts requests, no worker is stalled, and
    /// it is not drained.
    pub fn is_ready(&self) -> bool {
        self.accepts_requests()
            && !self.replica.failures().is_stalled()
            && !self.replica.is_drained()
    }

    /// Returns whether this node accepts requests: it has had recent contact with a leader, and
    /// serves the cluster's feature level.
    pub fn accepts_requests(&self) -> bool {
        let status = self.replica.status();
        let fresh = status.staleness.is_some_and(|age| age <= self.settings.staleness_default);
        let accepting = !status.disk_full && !status.diverged && status.role != Role::Stopped;
        let can_serve = self.replica.ledger_guard().is_valid() && self.replica.is_level_served();
        status.leader.is_some() && fresh && can_serve && accepting && !*self.closing.borrow()
    }
}

impl Decryptor for GatewayState {
    fn decrypt_text(&self, ciphertext: &str) -> Option<(Option<PersonId>, String)> {
        self.settings.identity_keys.get()?.decrypt_text(ciphertext)
    }
}

/// Returns an error if the caller may not access the resources that a command touches. A retry of
/// an already applied request passes even if its resource no longer exists, so that the caller gets
/// the cached response.
fn access_error(
    caller: &CallerIdentity,
    view: &View,
    now: Moment,
    command: &Command,
) -> Option<ApiError> {
    if let Err(error) = permissions::check_operation(view, caller.author, now, &command.operation) {
        return Some(error);
    }

    match operations::accessed_resources(view, &command.operation) {
        Ok(target) => target.iter().find_map(|target| decide(caller, view, now, target).err()),
        Err(_) if view.cached_outcome(&command.request).is_some() => None,
        Err(rejection) => Some(rejection.into()),
    }
}
