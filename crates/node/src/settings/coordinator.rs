//! Sends the steps of a reload, settings change or key rotation to the cluster's members.

use super::Controller;
use super::step::{Rejection, Step, StepRequest, StepResponse};
use crate::limits::SETTINGS_STATUS_TIMEOUT;
use crate::transport::PeerClient;
use api::Order as _;
use api::v1::{self, ErrorReason};
use futures::future::{BoxFuture, join_all};
use gateway::{ControlCall, ControlError, ControlResult, NodeControl};
use i18n::{Language, t};
use prost::Message;
use replica::{Instant, Member, NodeId};

/// Sends the steps of a reload, settings change or key rotation to the cluster's members, for one
/// call to the settings service.
pub(super) struct Coordinator<'a> {
    pub controller: &'a Controller,
    pub network: &'a PeerClient,
    pub call: ControlCall,
    /// The members, by node ID. A node that has joined no cluster lists only itself.
    pub members: Vec<Member>,
}

impl<'a> Coordinator<'a> {
    pub fn new(controller: &'a Controller, call: ControlCall) -> Self {
        let mut members: Vec<Member> = controller
            .parts
            .replica
            .status()
            .members
            .into_iter()
            .map(|status| status.member)
            .collect();
        if members.is_empty() {
            let address = controller.parts.config.node.listen.to_string();
            members.push(Member { id: NodeId(controller.node_id()), address });
        }
        members.order_by_key(|member| member.id);
        Self { controller, network: &controller.parts.network, call, members }
    }

    /// Creates a coordinator that a member uses only to ask its peers for their current settings.
    pub fn for_reports(controller: &'a Controller) -> Self {
        let deadline = Instant::now() + SETTINGS_STATUS_TIMEOUT;
        Self::new(controller, ControlCall { language: Language::En, deadline })
    }

    pub fn reject(&self, rejection: Rejection) -> ControlError {
        rejection.in_language(self.call.language)
    }

    /// Sends a step to one member.
    pub async fn send(
        &self,
        member: &Member,
        step: Step,
        validate_only: bool,
    ) -> Result<v1::MemberSettings, ControlError> {
        let deadline = match step {
            Step::Report(()) => self.call.deadline.min(Instant::now() + SETTINGS_STATUS_TIMEOUT),
            _ => self.call.deadline,
        };
        let language = self.call.language.tag().to_owned();
        let request = StepRequest { language, validate_only, step: Some(step) };
        if member.id.0 == self.controller.node_id() {
            return self.run_locally(request).await.into_result();
        }
        let body = request.encode_to_vec().into();
        let response = self
            .network
            .call_settings(member, body, deadline)
            .await
            .map_err(|error| error.to_string())
            .and_then(|body| StepResponse::decode(body).map_err(|error| error.to_string()));
        let silent = |cause: String| t!("settings-no-response", node = member.id, cause);
        response
            .map_err(|cause| self.reject(Rejection::member_needed(silent(cause))))?
            .into_result()
    }

    /// Runs a step on this node. The future is boxed because it is recursive: a step may send
    /// further steps.
    fn run_locally(&self, request: StepRequest) -> BoxFuture<'a, StepResponse> {
        Box::pin(self.controller.run_step(request))
    }

    /// Sends a step to all members at once.
    pub async fn broadcast(
        &self,
        step: Step,
        validate_only: bool,
    ) -> Vec<Result<v1::MemberSettings, ControlError>> {
        let steps = self.members.iter().map(|to| self.send(to, step.clone(), validate_only));
        join_all(steps).await
    }

    /// Sends a step to all members at once, and fails if any of them does.
    pub async fn try_broadcast(
        &self,
        step: Step,
        validate_only: bool,
    ) -> Result<Vec<v1::MemberSettings>, ControlError> {
        self.broadcast(step, validate_only).await.into_iter().collect()
    }

    /// Sends a step to one member after another, up to the first failure. All coordinators use the
    /// same order, so if two send conflicting steps, the first member accepts only one of them.
    pub async fn send_in_order(&self, step: Step) -> Result<(), ControlError> {
        for member in &self.members {
            self.send(member, step.clone(), false).await?;
        }
        Ok(())
    }

    /// Returns every member's settings, or the reason why it did not report them.
    pub async fn reports(&self) -> Vec<v1::MemberSettings> {
        let results = self.members.iter().zip(self.broadcast(Step::Report(()), false).await);
        results.map(|(member, result)| report_or_problem(member, result)).collect()
    }

    async fn reload(mut self, node_id: u64) -> Result<Vec<v1::MemberSettings>, ControlError> {
        self.members.retain(|member| node_id == 0 || member.id.0 == node_id);
        if self.members.is_empty() {
            return Err(self.reject(Rejection::invalid(t!("api-node-not-member", id = node_id))));
        }
        let mut reloaded = self.reports().await;
        reloaded.retain(|report| !report.problem.is_empty());
        self.members.retain(|member| reloaded.iter().all(|silent| silent.node_id != member.id.0));
        let mut errors =
            self.broadcast(Step::Reload(()), true).await.into_iter().filter_map(Result::err);
        if let Some(error) = errors.find(|error| error.reason != ErrorReason::MemberNeeded) {
            return Err(error);
        }
        let results = self.members.iter().zip(self.broadcast(Step::Reload(()), false).await);
        reloaded.extend(results.map(|(member, result)| report_or_problem(member, result)));
        reloaded.order_by_key(|report| report.node_id);
        Ok(reloaded)
    }
}

fn report_or_problem(
    member: &Member,
    result: Result<v1::MemberSettings, ControlError>,
) -> v1::MemberSettings {
    result.unwrap_or_else(|ControlError { problem, .. }| v1::MemberSettings {
        node_id: member.id.0,
        problem,
        ..Default::default()
    })
}

impl NodeControl for Controller {
    fn members(&self, call: ControlCall) -> BoxFuture<'_, Vec<v1::MemberSettings>> {
        Box::pin(async move { Coordinator::new(self, call).reports().await })
    }

    fn reload(
        &self,
        call: ControlCall,
        node_id: u64,
    ) -> ControlResult<'_, Vec<v1::MemberSettings>> {
        Box::pin(Coordinator::new(self, call).reload(node_id))
    }

    fn change_shared_settings(
        &self,
        call: ControlCall,
        request: v1::ChangeSharedSettingsRequest,
    ) -> ControlResult<'_, v1::ChangeSharedSettingsResponse> {
        Box::pin(async move { Coordinator::new(self, call).advance_change(request).await })
    }

    fn put_identity_keys(
        &self,
        call: ControlCall,
        request: v1::PutIdentityKeysRequest,
    ) -> ControlResult<'_, ()> {
        Box::pin(async move { Coordinator::new(self, call).distribute_keys(request).await })
    }
}
