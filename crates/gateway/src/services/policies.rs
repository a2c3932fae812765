//! The policy service: the policy, judicial orders, and emergencies that still need a
//! justification.

use super::catalogue::next_page;
use crate::admission::Call;
use crate::errors::Complaint;
use crate::limits::{PAGE_LOOKED_AT_MAX, PAGE_SIZE_MAX};
use crate::pagination;
use crate::state::Edge;
use ledger::model::{
    Author, EvidenceRules, Feature, JustificationId, OrderId, PersonId, PolicyVersion, Role,
};
use ledger::operations::{CountersignOrder, EndOrder, EnterOrder, Justify, PutPolicy};
use ledger::{Act, Done, Refusal, View};
use std::sync::Arc;
use tonic::{Request, Response, Status};
use v1::policy_service_server::PolicyService;
use wire::convert::{person, policy};
use wire::{FieldError, Problem, free_text, v1};

/// The policy service.
pub(crate) struct Policies(pub Arc<Edge>);

impl PolicyService for Policies {
    async fn put_policy(
        &self,
        request: Request<v1::PutPolicyRequest>,
    ) -> Result<Response<v1::PutPolicyResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let put = async {
            let act = |view: &View, asked: &v1::PutPolicyRequest| {
                let mut policy = policy::read(asked.policy.as_ref())?;
                // The shipped policy spells out the default, and must load at every level.
                if !view.level().supports(Feature::ConsentEvidence) {
                    policy.evidence.0.take_if(|rules| *rules == EvidenceRules::DEFAULT);
                }
                let replaces = asked.policy_version.map(PolicyVersion);
                Ok(Act::PutPolicy(PutPolicy { replaces, policy }))
            };
            let changed = self.0.change(&call, &asked, act).await?;
            let version = match changed.done {
                Done::Policy(version) => version.0,
                _ => 0,
            };
            Ok(v1::PutPolicyResponse { version, revision: changed.revision.0 })
        };
        call.answer(put.await)
    }

    async fn get_policy(
        &self,
        request: Request<v1::GetPolicyRequest>,
    ) -> Result<Response<v1::GetPolicyResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let found = async {
            let view = self.0.read(&call, asked.consistency.as_ref()).await?;
            let found = match asked.version {
                0 => view.policy(),
                version => {
                    let found = view.policies().find(|(known, _)| known.0 == version);
                    let newest = view.policy().map_or(0, |(version, _)| version.0.into());
                    let problem = Problem::Range { given: version.into(), min: 0, max: newest };
                    Some(found.ok_or_else(|| FieldError::new("version", problem))?)
                }
            };
            Ok(v1::GetPolicyResponse {
                policy: found.map(|(_, found)| policy::message(found)),
                version: found.map_or(0, |(version, _)| version.0),
                revision: view.revision().0,
            })
        };
        call.answer(found.await)
    }

    async fn enter_order(
        &self,
        request: Request<v1::EnterOrderRequest>,
    ) -> Result<Response<v1::EnterOrderResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let entered = async {
            let whom = self.0.named("person", asked.person.as_ref())?;
            let act = |view: &View, asked: &v1::EnterOrderRequest| {
                Ok(Act::EnterOrder(EnterOrder {
                    person: whom.find("person", view)?,
                    scope: person::scope(asked.scope.as_ref())?,
                    issuer: free_text::read("issuer", &asked.issuer)?,
                    case: free_text::read("case_number", &asked.case_number)?,
                }))
            };
            let changed = self.0.change(&call, &asked, act).await?;
            let id = match changed.done {
                Done::Order(id) => id.0,
                _ => 0,
            };
            Ok(v1::EnterOrderResponse { id, revision: changed.revision.0 })
        };
        call.answer(entered.await)
    }

    async fn countersign_order(
        &self,
        request: Request<v1::CountersignOrderRequest>,
    ) -> Result<Response<v1::OrderChangeResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let act = |_: &View, asked: &v1::CountersignOrderRequest| {
            Ok(Act::CountersignOrder(CountersignOrder { order: OrderId(asked.id) }))
        };
        let changed = self.0.change(&call, &asked, act).await;
        call.answer(changed.map(|done| v1::OrderChangeResponse { revision: done.revision.0 }))
    }

    async fn end_order(
        &self,
        request: Request<v1::EndOrderRequest>,
    ) -> Result<Response<v1::OrderChangeResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let act = |_: &View, asked: &v1::EndOrderRequest| {
            Ok(Act::EndOrder(EndOrder { order: OrderId(asked.id) }))
        };
        let changed = self.0.change(&call, &asked, act).await;
        call.answer(changed.map(|done| v1::OrderChangeResponse { revision: done.revision.0 }))
    }

    async fn list_orders(
        &self,
        request: Request<v1::ListOrdersRequest>,
    ) -> Result<Response<v1::ListOrdersResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let found = async {
            let orders = |view: &View, from: u64, size: usize| {
                let mut found = view.orders_from(OrderId(from));
                let page = found.by_ref().take(size);
                let page =
                    page.map(|(id, order)| (Some(order.person), person::order_message(id, order)));
                (page.collect(), found.next().map(|(id, _)| id.0))
            };
            let author = call.who.author(asked.author.as_ref())?.ok_or(Refusal::RoleMissing)?;
            let (size, token) = (asked.page_size, &asked.page_token);
            let page = self.0.numbered(&call, author, size, token, "orders", orders).await?;
            let (orders, next_page_token, revision) = page;
            Ok(v1::ListOrdersResponse { orders, next_page_token, revision })
        };
        call.answer(found.await)
    }

    async fn justify(
        &self,
        request: Request<v1::JustifyRequest>,
    ) -> Result<Response<v1::JustifyResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let act = |_: &View, asked: &v1::JustifyRequest| {
            let reason = person::justification_reason("reason", asked.reason)?;
            Ok(Act::Justify(Justify { justification: JustificationId(asked.id), reason }))
        };
        let changed = self.0.change(&call, &asked, act).await;
        call.answer(changed.map(|done| v1::JustifyResponse { revision: done.revision.0 }))
    }

    async fn list_justifications(
        &self,
        request: Request<v1::ListJustificationsRequest>,
    ) -> Result<Response<v1::ListJustificationsResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let found = async {
            let author = call.who.author(asked.author.as_ref())?.ok_or(Refusal::RoleMissing)?;
            // An author who owes a justification already knows the patient, so that read is not
            // audited.
            let owed = |view: &View, from: u64, size: usize| {
                let all = matches!(author.role, Role::Auditor | Role::Operator);
                let mut page = Vec::new();
                let found = view.justifications_from(JustificationId(from));
                for (looked_at, (id, owed)) in found.enumerate() {
                    if page.len() >= size || looked_at >= PAGE_LOOKED_AT_MAX {
                        return (page, Some(id.0));
                    }
                    if all || owed.author == author {
                        let shown = (owed.author != author).then_some(owed.person);
                        page.push((shown, person::justification_message(id, owed)));
                    }
                }
                (page, None)
            };
            let (size, token) = (asked.page_size, &asked.page_token);
            let page = self.0.numbered(&call, author, size, token, "justifications", owed).await?;
            let (justifications, next_page_token, revision) = page;
            Ok(v1::ListJustificationsResponse { justifications, next_page_token, revision })
        };
        call.answer(found.await)
    }
}

/// A page of records, each with the person that it discloses, and the start of the next page.
type Page<T> = (Vec<(Option<PersonId>, T)>, Option<u64>);

impl Edge {
    /// Returns a page of sequentially numbered records, after journalling which people it
    /// discloses.
    pub(super) async fn numbered<T>(
        &self,
        call: &Call,
        author: Author,
        size: i32,
        token: &str,
        list: &str,
        read: impl Fn(&View, u64, usize) -> Page<T>,
    ) -> Result<(Vec<T>, String, u64), Complaint> {
        let size = pagination::size(size, PAGE_SIZE_MAX)?;
        let filter = pagination::filter(&list.to_owned());
        let (view, from) = self.page(call, token, filter, None).await?;
        let (page, next) = read(&view, from, size);
        let (shown, page): (Vec<_>, Vec<T>) = page.into_iter().unzip();
        self.look_through(call, shown.into_iter().flatten(), author).await?;
        Ok((page, next_page(&view, next, filter), view.revision().0))
    }
}
