//! The policy service: the policy, judicial orders, and emergencies that still need a
//! justification.

use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::convert::{person, policy};
use api::{FieldError, Problem, free_text, v1};
use ledger::model::{JustificationId, OrderId, PolicyVersion, Role};
use ledger::operations::{CountersignOrder, EndOrder, EnterOrder, Justify};
use ledger::{Done, Operation, Rejection, View};
use std::sync::Arc;
use tonic::{Request, Response, Status};
use v1::policy_service_server::PolicyService;

/// The policy service.
pub(crate) struct PolicyHandler(pub Arc<GatewayState>);

impl PolicyService for PolicyHandler {
    unary! {
        put_policy(&PutPolicyRequest) -> PutPolicyResponse = put_policy;
        get_policy(&GetPolicyRequest) -> GetPolicyResponse = get_policy;
        enter_order(&EnterOrderRequest) -> EnterOrderResponse = enter_order;
        list_orders(&ListOrdersRequest) -> ListOrdersResponse = list_orders;
        list_justifications(&ListJustificationsRequest) -> ListJustificationsResponse =
            list_justifications;
    }

    async fn countersign_order(
        &self,
        request: Request<v1::CountersignOrderRequest>,
    ) -> Result<Response<v1::OrderChangeResponse>, Status> {
        let (call, input) = self.0.begin(request)?;
        let operation = |_: &View, input: &v1::CountersignOrderRequest| {
            Ok(Operation::CountersignOrder(CountersignOrder { order: OrderId(input.id) }))
        };
        let changed = self.0.change(&call, &input, operation).await;
        call.respond(changed.map(|done| v1::OrderChangeResponse { revision: done.revision.0 }))
    }

    async fn end_order(
        &self,
        request: Request<v1::EndOrderRequest>,
    ) -> Result<Response<v1::OrderChangeResponse>, Status> {
        let (call, input) = self.0.begin(request)?;
        let operation = |_: &View, input: &v1::EndOrderRequest| {
            Ok(Operation::EndOrder(EndOrder { order: OrderId(input.id) }))
        };
        let changed = self.0.change(&call, &input, operation).await;
        call.respond(changed.map(|done| v1::OrderChangeResponse { revision: done.revision.0 }))
    }

    async fn justify(
        &self,
        request: Request<v1::JustifyRequest>,
    ) -> Result<Response<v1::JustifyResponse>, Status> {
        let (call, input) = self.0.begin(request)?;
        let operation = |_: &View, input: &v1::JustifyRequest| {
            let reason = person::justification_reason("reason", input.reason)?;
            Ok(Operation::Justify(Justify { justification: JustificationId(input.id), reason }))
        };
        let changed = self.0.change(&call, &input, operation).await;
        call.respond(changed.map(|done| v1::JustifyResponse { revision: done.revision.0 }))
    }
}

async fn put_policy(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::PutPolicyRequest,
) -> Result<v1::PutPolicyResponse, ApiError> {
    let changed = gateway.change(call, input, policy::parse_put).await?;
    let Done::Policy(PolicyVersion(version)) = changed.done else {
        return Err(Rejection::Internal.into());
    };
    Ok(v1::PutPolicyResponse { version, revision: changed.revision.0 })
}

async fn get_policy(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetPolicyRequest,
) -> Result<v1::GetPolicyResponse, ApiError> {
    let view = gateway.read(call, input.consistency.as_ref()).await?;
    let result = match input.version {
        0 => view.policy(),
        version => {
            let result = view.policies().find(|(candidate, _)| candidate.0 == version);
            let newest = view.policy().map_or(0, |(version, _)| version.0.into());
            let problem = Problem::OutOfRange { actual: version.into(), min: 0, max: newest };
            Some(result.ok_or_else(|| FieldError::new("version", problem))?)
        }
    };
    let is_active = result.map(|(version, _)| version) == view.policy().map(|(version, _)| version);
    let stored = || result.map(|(_, result)| policy::message(result));
    Ok(v1::GetPolicyResponse {
        policy: if is_active { policy::active_message(&view) } else { stored() },
        version: result.map_or(0, |(version, _)| version.0),
        revision: view.revision().0,
    })
}

async fn enter_order(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::EnterOrderRequest,
) -> Result<v1::EnterOrderResponse, ApiError> {
    let subject = gateway.person_ref("person", input.person.as_ref())?;
    let operation = |view: &View, input: &v1::EnterOrderRequest| {
        Ok(Operation::EnterOrder(EnterOrder {
            person: subject.find("person", view)?,
            scope: person::parse_required_scope(input.scope.as_ref())?,
            issuer: free_text::read("issuer", &input.issuer)?,
            case: free_text::read("case_number", &input.case_number)?,
        }))
    };
    let changed = gateway.change(call, input, operation).await?;
    let Done::Order(OrderId(id)) = changed.done else {
        return Err(Rejection::Internal.into());
    };
    Ok(v1::EnterOrderResponse { id, revision: changed.revision.0 })
}

async fn list_orders(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ListOrdersRequest,
) -> Result<v1::ListOrdersResponse, ApiError> {
    let orders = |view: &View, from: u64, size: usize| {
        let mut result = view.orders_from(OrderId(from));
        let page = result.by_ref().take(size).map(|(id, order)| {
            (Some(order.person), person::order_message(gateway, view, id, order))
        });
        (page.collect(), result.next().map(|(id, _)| id.0))
    };
    let author =
        call.caller.resolve_author(input.author.as_ref())?.ok_or(Rejection::RoleMissing)?;
    let size = input.page_size;
    let token = &input.page_token;
    let page = gateway.numbered_page(call, author, size, token, "orders", orders).await?;
    let (orders, next_page_token, revision) = page;
    Ok(v1::ListOrdersResponse { orders, next_page_token, revision })
}

async fn list_justifications(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ListJustificationsRequest,
) -> Result<v1::ListJustificationsResponse, ApiError> {
    let author =
        call.caller.resolve_author(input.author.as_ref())?.ok_or(Rejection::RoleMissing)?;
    // Audit the read only for justifications that someone else must give. A caller who must
    // justify an emergency already knows its patient.
    let owed = |view: &View, from: u64, size: usize| {
        let from = JustificationId(from);
        let mut pending: Box<dyn Iterator<Item = _>> = match author.role {
            Role::Auditor | Role::Operator => Box::new(view.justifications_from(from)),
            _ => Box::new(view.justifications_owed_by(author, from)),
        };
        let page = pending.by_ref().take(size).map(|(id, owed)| {
            let disclosed = (owed.author != author).then_some(owed.person);
            (disclosed, person::justification_message(id, owed))
        });
        (page.collect(), pending.next().map(|(id, _)| id.0))
    };
    let size = input.page_size;
    let token = &input.page_token;
    let page = gateway.numbered_page(call, author, size, token, "justifications", owed).await?;
    let (justifications, next_page_token, revision) = page;
    Ok(v1::ListJustificationsResponse { justifications, next_page_token, revision })
}
