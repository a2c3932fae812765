//! Imports the appointments that a clinic gave outside cupo.
//!
//! An import applies its commands to a private copy of the ledger, which gives each row's verdict.
//! A preview stops there, and a real import proposes the commands that succeeded. Nothing of the
//! sheet is stored: a repeated row is recognised by the booking that it made.

mod existing;
mod plan;
mod rows;
mod slots;
pub(super) mod undo;

use crate::access::{CallerIdentity, Resource, Viewer};
use crate::admission::CallContext;
use crate::blocking::run_blocking;
use crate::details::write::check_enabled;
use crate::errors::ApiError;
use crate::journal::index_wait::require_index;
use crate::limits::{IMPORT_ATTEMPTS_MAX, IMPORT_BATCH_ROWS};
use crate::state::GatewayState;
use api::convert::request;
use api::limits::IMPORTED_APPOINTMENTS_MAX;
use api::v1::ErrorReason;
use api::{FieldError, MutatingRequest, Problem, names, v1};
use calendar::Zone;
use ledger::model::{CommitmentId, FacilityId, Moment};
use ledger::operations::{GrantConsent, RevokeConsent};
use ledger::{Command, Done, Operation, Outcome, Rejection, View};
use plan::Plan;
use replica::{Consistency, Instant};
use std::sync::{Arc, Weak};
use tokio::sync::OwnedSemaphorePermit;

/// An authorised request. It has no `Debug`, so that it cannot be logged.
struct Import {
    gateway: Arc<GatewayState>,
    call: CallContext,
    input: v1::ImportAppointmentsRequest,
    request: u128,
    facility: FacilityId,
    zone: Zone,
    /// The fields that all commands share.
    template: Command,
    /// It dangles once the caller has disconnected.
    waiter: Weak<()>,
    _permit: OwnedSemaphorePermit,
}

pub(super) async fn run(
    gateway: &Arc<GatewayState>,
    call: &CallContext,
    input: v1::ImportAppointmentsRequest,
) -> Result<v1::ImportAppointmentsResponse, ApiError> {
    let waiter = Arc::new(());
    let import = Arc::new(Import::begin(gateway, call, input, Arc::downgrade(&waiter)).await?);

    for _ in 0..IMPORT_ATTEMPTS_MAX {
        let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
        require_index(gateway, view.revision(), None).await?;
        let first_new = CommitmentId(view.meta().next_commitment);
        let shared = Arc::clone(&import);
        let mut plan = run_blocking(move || Plan::new(&shared, &view)).await?;
        gateway.record_listed_people(&import.call, plan.people_read.iter().copied());

        if import.input.preview || import.commit(&mut plan, first_new).await? {
            import.record_attempts(&plan).await?;
            return Ok(v1::ImportAppointmentsResponse {
                results: plan.results,
                import_number: import.number(),
                revision: plan.revision.0,
            });
        }
    }
    Err(ErrorReason::Overloaded.into())
}

impl Import {
    async fn begin(
        gateway: &Arc<GatewayState>,
        call: &CallContext,
        input: v1::ImportAppointmentsRequest,
        waiter: Weak<()>,
    ) -> Result<Self, ApiError> {
        if input.rows.len() > IMPORTED_APPOINTMENTS_MAX {
            return Err(ApiError::batch_too_large(input.rows.len(), IMPORTED_APPOINTMENTS_MAX));
        }
        let request = request::parse_uuid("request_id", &input.request_id)?;
        let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
        let facility = names::facility(&view, "parent", &input.parent)?;
        let call = authorize(gateway, &call.with_author(input.author.as_ref())?, &view, facility)?;
        check_enabled(&view)?;

        let record = view.facility(facility).ok_or(Rejection::UnknownFacility)?;
        let zone = Zone::parse(&record.profile.zone)
            .map_err(|_| FieldError::new("facility.time_zone", Problem::InvalidTimeZone))?;
        let template = command_template(gateway, &call, &input)?;
        drop(view);

        let turn = Arc::clone(&gateway.import_permit).acquire_owned();
        let Ok(Ok(permit)) = tokio::time::timeout_at(call.deadline, turn).await else {
            return Err(ErrorReason::Overloaded.into());
        };
        let gateway = Arc::clone(gateway);
        Ok(Self {
            gateway,
            call,
            input,
            request,
            facility,
            zone,
            template,
            waiter,
            _permit: permit,
        })
    }

    /// Returns the number that marks this import's bookings. A retry has the same one.
    fn number(&self) -> u32 {
        (ledger::record_hash(0, &self.request.to_be_bytes().to_vec()) as u32).max(1)
    }

    fn viewer<'a>(&'a self, view: &'a View, now: Moment) -> Result<Viewer<'a>, ApiError> {
        Viewer::new(&self.call.caller, None, view, now)
    }

    /// Stops work on a blocking thread that the caller no longer waits for.
    fn check_deadline(&self) -> Result<(), Rejection> {
        let is_awaited = self.waiter.strong_count() > 0 && Instant::now() < self.call.deadline;
        if is_awaited { Ok(()) } else { Err(Rejection::TooLate) }
    }

    /// Whether to yield to another node that imports into this facility. Of two that start at
    /// once, the one whose row was booked first continues.
    async fn has_rival(&self, first_new: CommitmentId) -> Result<bool, ApiError> {
        let view = self.gateway.replica.read(Consistency::Linearizable, self.call.deadline).await?;
        let mut numbers = view.commitments_from(first_new).filter_map(|(_, booking)| {
            let number = booking.visit_flags().import?;
            let (_, service) = view.service_of(booking.place)?;
            (service.facility == self.facility).then_some(number)
        });

        let own = self.number();
        let is_second = numbers.next().is_some_and(|first| first != own);
        Ok(is_second || numbers.filter(|number| *number != own).count() > 1)
    }

    /// Proposes a plan, and adds the new bookings to its results. Returns `false` if the plan is
    /// outdated. `first_new` is the first booking that it does not know.
    async fn commit(&self, plan: &mut Plan, first_new: CommitmentId) -> Result<bool, ApiError> {
        let CallContext { caller, deadline, .. } = &self.call;
        // The first row goes alone, so that a rival is found before a second can be duplicated.
        let Some((first, rest)) = plan.bookings.split_at_checked(1) else { return Ok(true) };
        let mut batches = vec![first];
        batches.extend(rest.chunks(IMPORT_BATCH_ROWS));

        for batch in batches {
            if self.has_rival(first_new).await? {
                return Ok(false);
            }

            let commands = batch.iter().flat_map(|it| &it.commands).cloned().collect();
            let proposal = async {
                // The plan's identifier tokens must still be those of the current key.
                if self.key_version()? != plan.key_version {
                    return Err(ApiError::from(ErrorReason::KeySwitchPending));
                }
                self.gateway.propose(caller, commands, *deadline).await
            };
            let applied = self.gateway.while_key_is_stable(&self.call, proposal).await?;

            let mut rows = batch.iter();
            for result in applied {
                let result = result?;
                plan.revision = result.revision;
                match result.outcome {
                    Outcome::Done(Done::Granted(granted)) => {
                        let index = rows.next().ok_or(Rejection::Internal)?.index;
                        plan.results[index].booking = names::booking_name(granted.first);
                    }
                    Outcome::Done(_) => {}
                    Outcome::Rejected(_) => return Ok(false),
                }
            }
        }
        Ok(true)
    }

    /// Journals the statements of the rows that could not be booked, because their verdicts may
    /// reveal something about the patient, who can then dispute them. They are revoked at once.
    async fn record_attempts(&self, plan: &Plan) -> Result<(), ApiError> {
        let CallContext { caller, deadline, .. } = &self.call;
        for batch in Vec::from_iter(plan.attempts.values()).chunks(IMPORT_BATCH_ROWS) {
            let grants = batch.iter().map(|it| Command {
                operation: Operation::GrantConsent((*it).clone()),
                ..self.template.clone()
            });
            let applied = self.gateway.propose(caller, grants.collect(), *deadline).await?;

            let mut revocations = Vec::new();
            for (&&GrantConsent { person, channel, witness, .. }, result) in
                batch.iter().zip(applied)
            {
                let consent = match result?.outcome {
                    Outcome::Done(Done::Consent(consent)) => consent,
                    Outcome::Done(_) => return Err(Rejection::Internal.into()),
                    Outcome::Rejected(rejection) => return Err(rejection.into()),
                };
                let revoke = RevokeConsent { consent, bookings: None, channel, witness };
                let mut command = Command {
                    operation: Operation::RevokeConsent(revoke),
                    ..self.template.clone()
                };
                command.caller.person = Some(person);
                revocations.push(command);
            }
            self.gateway.replica.propose(revocations, *deadline).await?;
        }
        Ok(())
    }

    fn key_version(&self) -> Result<u8, ApiError> {
        Ok(self.gateway.settings.identity_keys.tokenization_keys()?.current_version())
    }
}

/// Checks that the caller is one of the facility's staff, and returns their call at its counter.
fn authorize(
    gateway: &GatewayState,
    call: &CallContext,
    view: &View,
    facility: FacilityId,
) -> Result<CallContext, ApiError> {
    gateway.check_access(call, view, &Resource::Facility(facility))?;

    let clues = view.facility(facility).ok_or(Rejection::UnknownFacility)?.clues;
    let caller = CallerIdentity { facility: Some(clues), person: None, ..call.caller };
    let viewer = Viewer::new(&caller, None, view, gateway.now(view))?;
    viewer.institution.ok_or(Rejection::RoleMissing)?;
    Ok(call.with_caller(caller))
}

/// Returns a command whose operation the caller replaces. It needs no request ID, because a retry
/// starts from the ledger's state again.
fn command_template(
    gateway: &GatewayState,
    call: &CallContext,
    input: &dyn MutatingRequest,
) -> Result<Command, ApiError> {
    Ok(Command {
        not_after: call.not_after,
        author: call.caller.author,
        caller: gateway.caller_context(call)?,
        policy: request::expected_policy_version(input.policy_version()),
        ..Command::without_request_id(Operation::Tick)
    })
}
