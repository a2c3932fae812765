//! The steps that a coordinator sends to a member, and their encoding on the peer transport.

use super::Controller;
use crate::transport::SettingsHandler;
use api::v1::{self, ErrorReason};
use bytes::Bytes;
use errors::Explain;
use futures::future::BoxFuture;
use gateway::ControlError;
use i18n::{Language, Texts, t};
use prost::{Message, Oneof};

/// An action on one member, which responds with the member's settings after the step.
#[derive(Clone, PartialEq, Oneof)]
// `Debug` is not derived, because it would print the secret keys in `InstallKeys`.
#[prost(skip_debug)]
pub(super) enum Step {
    /// Only reports the member's settings, without changing anything.
    #[prost(message, tag = "3")]
    Report(()),
    /// Reloads the member's configuration files.
    #[prost(message, tag = "4")]
    Reload(()),
    /// Starts to accept peers that run with either the old or the new settings of this change.
    #[prost(message, tag = "5")]
    Prepare(v1::SharedSettingsChange),
    /// Checks that every member can be reached with this peer port offset.
    #[prost(uint32, tag = "6")]
    Probe(u32),
    /// Restarts with these settings.
    #[prost(message, tag = "7")]
    Restart(v1::SharedSettings),
    /// Ends the change: the member stops accepting peers whose settings differ from its own.
    #[prost(message, tag = "8")]
    Finish(()),
    /// Stores and loads a key file.
    #[prost(message, tag = "9")]
    InstallKeys(v1::PutIdentityKeysRequest),
}

#[derive(Clone, Message)]
#[prost(skip_debug)]
pub(super) struct StepRequest {
    /// The tag of the language in which to describe problems.
    #[prost(string, tag = "1")]
    pub language: String,
    /// Whether to only check that the step is possible.
    #[prost(bool, tag = "2")]
    pub validate_only: bool,
    #[prost(oneof = "Step", tags = "3, 4, 5, 6, 7, 8, 9")]
    pub step: Option<Step>,
}

#[derive(Clone, Message)]
pub(super) struct StepResponse {
    /// The member's settings; absent if it rejected the step.
    #[prost(message, optional, tag = "1")]
    settings: Option<v1::MemberSettings>,
    #[prost(enumeration = "ErrorReason", tag = "2")]
    reason: i32,
    #[prost(string, tag = "3")]
    problem: String,
}

impl StepResponse {
    pub fn into_result(self) -> Result<v1::MemberSettings, ControlError> {
        let reason = self.reason();
        self.settings.ok_or(ControlError { reason, problem: self.problem })
    }
}

/// The reason why a member refused a step. A refused step changes nothing.
#[derive(Clone, Debug)]
pub(super) struct Rejection {
    pub reason: ErrorReason,
    pub problem: Texts<String>,
}

impl Rejection {
    /// Rejects invalid settings.
    pub fn invalid(problem: impl Into<Texts<String>>) -> Self {
        Self { reason: ErrorReason::SettingsRejected, problem: problem.into() }
    }

    /// Rejects a step because it needs another member that is unavailable.
    pub fn member_needed(problem: Texts<String>) -> Self {
        Self { reason: ErrorReason::MemberNeeded, problem }
    }

    /// Rejects a step because of an error that would also keep the node from starting.
    pub fn from_error(error: impl Explain) -> Self {
        let explanation = error.explain();
        Self::invalid(Texts::from_fn(|language| {
            let summary = explanation.description.get(language).trim_end_matches('.');
            match explanation.cause.get(language).as_str() {
                "" => summary.to_owned(),
                cause => format!("{summary} ({cause})"),
            }
        }))
    }

    pub fn in_language(self, language: Language) -> ControlError {
        ControlError { reason: self.reason, problem: self.problem.into_language(language) }
    }
}

impl Controller {
    /// Carries out a step on this node. It runs to its end even if the coordinator goes away.
    pub(super) async fn run_step(&self, request: StepRequest) -> StepResponse {
        let language = Language::from_tag(&request.language).unwrap_or(Language::En);
        let this = self.this.upgrade().expect("the controller is alive while it is called");
        let result = tokio::spawn(async move { this.dispatch(request).await }).await;
        match result.unwrap_or_else(|error| Err(Rejection::invalid(Texts::untranslated(error)))) {
            Ok(()) => {
                let settings = Some(self.local_settings(language));
                StepResponse { settings, ..StepResponse::default() }
            }
            Err(Rejection { reason, problem }) => {
                let problem =
                    t!("settings-on-node", node = self.node_id(), problem).into_language(language);
                StepResponse { settings: None, reason: reason.into(), problem }
            }
        }
    }

    async fn dispatch(&self, request: StepRequest) -> Result<(), Rejection> {
        let StepRequest { validate_only, step, .. } = request;
        let step = step.ok_or_else(|| Rejection::invalid(t!("settings-unknown-step")))?;
        // `Report` skips the step lock to avoid a deadlock: a member requests its peers' reports
        // while it holds its own lock.
        let _exclusive = match step {
            Step::Report(()) | Step::Probe(_) => None,
            _ => Some(self.step_lock.lock().await),
        };
        match step {
            Step::Report(()) => Ok(()),
            Step::Reload(()) => self.reload_files(validate_only).await,
            Step::Prepare(change) => self.prepare(change, validate_only).await,
            Step::Probe(offset) => self.probe_peer_ports(offset).await,
            Step::Restart(settings) => self.restart_with(settings).await,
            Step::Finish(()) => self.finish_transition().await,
            Step::InstallKeys(request) => self.install_keys(request, validate_only).await,
        }
    }
}

impl SettingsHandler for Controller {
    fn handle(&self, body: Bytes) -> BoxFuture<'_, Result<Bytes, String>> {
        Box::pin(async {
            let request = StepRequest::decode(body).map_err(|error| error.to_string())?;
            Ok(self.run_step(request).await.encode_to_vec().into())
        })
    }
}
