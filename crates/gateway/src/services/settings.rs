//! The settings service: reloads, changes of the shared settings, and identity keys.

use crate::admission::CallContext;
use crate::control::{ControlCall, ControlError, NodeControl};
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::v1::ErrorReason;
use api::v1::settings_service_server::SettingsService;
use api::{FieldError, Problem, v1};
use i18n::t;
use replica::checkpoint::identity_keys::count_dependents;
use std::collections::BTreeSet;
use std::sync::Arc;
use workers::Executor;

/// The settings service.
pub(crate) struct SettingsHandler(pub Arc<GatewayState>);

impl SettingsService for SettingsHandler {
    unary! {
        get_settings(GetSettingsRequest) -> GetSettingsResponse = get_settings;
        reload_settings(ReloadSettingsRequest) -> ReloadSettingsResponse = reload;
        change_shared_settings(ChangeSharedSettingsRequest) -> ChangeSharedSettingsResponse =
            change_shared_settings;
        get_identity_keys(GetIdentityKeysRequest) -> GetIdentityKeysResponse = get_identity_keys;
        put_identity_keys(PutIdentityKeysRequest) -> PutIdentityKeysResponse = put_identity_keys;
    }
}

impl From<ControlError> for ApiError {
    fn from(ControlError { reason, problem }: ControlError) -> Self {
        Self::lower_layer_failure(reason, problem)
    }
}

fn control<'a>(
    gateway: &'a GatewayState,
    call: &CallContext,
) -> Result<(&'a dyn NodeControl, ControlCall), ApiError> {
    let control = gateway.control.get().ok_or_else(|| {
        let problem = t!(call.language, "settings-no-files");
        ApiError::lower_layer_failure(ErrorReason::SettingsRejected, problem)
    })?;
    Ok((control.as_ref(), ControlCall { language: call.language, deadline: call.deadline }))
}

/// Logs who asked for a change. These changes are not in the journal, because they do not pass
/// through the ledger.
fn log_request(call: &CallContext, action: &str) {
    let caller = call.caller.author.map(tracing::field::display);
    tracing::info!(caller, "settings: {action}");
}

async fn get_settings(
    gateway: &GatewayState,
    call: &CallContext,
    _: v1::GetSettingsRequest,
) -> Result<v1::GetSettingsResponse, ApiError> {
    let (control, call) = control(gateway, call)?;
    let revision = gateway.replica.status().revision.0;
    Ok(v1::GetSettingsResponse { members: control.members(call).await, revision })
}

async fn reload(
    gateway: &GatewayState,
    call: &CallContext,
    input: v1::ReloadSettingsRequest,
) -> Result<v1::ReloadSettingsResponse, ApiError> {
    log_request(call, "reload requested");
    let (control, call) = control(gateway, call)?;
    Ok(v1::ReloadSettingsResponse { members: control.reload(call, input.node_id).await? })
}

async fn change_shared_settings(
    gateway: &GatewayState,
    call: &CallContext,
    input: v1::ChangeSharedSettingsRequest,
) -> Result<v1::ChangeSharedSettingsResponse, ApiError> {
    if input.settings.is_none() {
        return Err(FieldError::new("settings", Problem::Missing).into());
    }
    let (control, control_call) = control(gateway, call)?;
    let response = control.change_shared_settings(control_call, input).await?;
    if response.restarted_node_id != 0 {
        log_request(call, "restart of a member for a change of the shared settings requested");
    }
    Ok(response)
}

async fn get_identity_keys(
    gateway: &GatewayState,
    call: &CallContext,
    _: v1::GetIdentityKeysRequest,
) -> Result<v1::GetIdentityKeysResponse, ApiError> {
    let (control, control_call) = control(gateway, call)?;
    let members = control.members(control_call).await;
    let view = gateway.read(call, None).await?;
    let revision = view.revision().0;
    let dependents = Executor::BlockingPool.run(move || count_dependents(&view)).await;
    let held = members
        .iter()
        .flat_map(|member| &member.key_versions)
        .filter_map(|version| u8::try_from(*version).ok());
    let versions: BTreeSet<u8> = held.chain(dependents.keys().copied()).collect();
    let node_ids = |is_listed: &dyn Fn(&v1::MemberSettings) -> bool| {
        members.iter().filter(|member| is_listed(member)).map(|member| member.node_id).collect()
    };
    let usage = |version: u8| {
        let dependents = dependents.get(&version).copied().unwrap_or_default();
        let version = u32::from(version);
        v1::IdentityKeyUsage {
            version,
            holder_node_ids: node_ids(&|member| member.key_versions.contains(&version)),
            current_node_ids: node_ids(&|member| member.current_key_version == version),
            people: dependents.people,
            case_summaries: dependents.case_summaries,
        }
    };
    let keys = versions.into_iter().map(usage).collect();
    Ok(v1::GetIdentityKeysResponse { keys, members, revision })
}

async fn put_identity_keys(
    gateway: &GatewayState,
    call: &CallContext,
    input: v1::PutIdentityKeysRequest,
) -> Result<v1::PutIdentityKeysResponse, ApiError> {
    if !input.validate_only {
        log_request(call, "change of the identity keys requested");
    }
    let (control, call) = control(gateway, call)?;
    control.put_identity_keys(call, input).await?;
    Ok(v1::PutIdentityKeysResponse {})
}
