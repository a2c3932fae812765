//! The transfer service: on-call phones, and the `links` behind their `alerts` and for `crews`.
//! `messaging::transfers` writes the texts.

mod alerts;
mod crews;

use crate::access::Resource;
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::convert::coordination;
use api::v1::transfer_service_server::TransferService;
use api::{names, v1};
use ledger::model::Facility;
use ledger::{Operation, View};
use std::sync::Arc;

/// The transfer service.
pub(crate) struct TransferHandler(pub Arc<GatewayState>);

impl TransferService for TransferHandler {
    unary! {
        get_on_call(&GetOnCallRequest) -> GetOnCallResponse = get_on_call;
        put_on_call(&PutOnCallRequest) -> ChangeResponse = put_on_call;
        get_alert(&GetAlertRequest) -> GetAlertResponse = alerts::get;
        acknowledge_alert(&AcknowledgeAlertRequest) -> ChangeResponse = alerts::acknowledge;
        put_crew(&PutCrewRequest) -> ChangeResponse = crews::put;
        get_crew_link(&GetCrewLinkRequest) -> GetCrewLinkResponse = crews::get_link;
        get_transfer(&GetTransferRequest) -> GetTransferResponse = crews::get_transfer;
        report_transfer(ReportTransferRequest) -> ChangeResponse = crews::report;
    }
}

/// Whether this node has a provider that can send an SMS.
fn sends_texts(gateway: &GatewayState) -> bool {
    gateway
        .settings
        .messenger
        .borrow()
        .as_ref()
        .is_some_and(|messenger| messenger.providers.sms_providers().next().is_some())
}

async fn get_on_call(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetOnCallRequest,
) -> Result<v1::GetOnCallResponse, ApiError> {
    let view = gateway.read(call, input.consistency.as_ref()).await?;
    let facility = names::facility(&view, "name", &input.name)?;
    gateway.check_access(call, &view, &Resource::Facility(facility))?;

    let stored = view.facility(facility).and_then(Facility::on_call);
    let on_call =
        stored.map_or_else(Default::default, |it| coordination::on_call_message(&view, it));
    Ok(v1::GetOnCallResponse {
        on_call: Some(on_call),
        texts_enabled: sends_texts(gateway),
        revision: view.revision().0,
    })
}

async fn put_on_call(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::PutOnCallRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let operation =
        |view: &View, input: &_| coordination::parse_on_call(view, input).map(Operation::PutOnCall);
    gateway.change_without_result(call, input, operation).await
}
