//! The audit service: signed journal heads, Merkle proofs and access logs.

mod accesses;

use crate::admission::CallContext;
use crate::blocking::spawn_blocking;
use crate::errors::ApiError;
use crate::journal::index_wait::{require_index, require_whole_journal};
use crate::journal::read_journal::Reader;
use crate::journal::tree_head::{TreeResult, head_at, revision_not_reached};
use crate::pagination;
use crate::state::GatewayState;
use crate::streams::audit::{Events, Export, export, open_event_stream};
use ::audit::SignedHead;
use api::convert::{event, request};
use api::v1::ErrorReason;
use api::{FieldError, Problem, names, time, v1};
use i18n::t;
use ledger::model::{ExportKind, Moment, Revision, Role, Text};
use ledger::operations::RecordExport;
use replica::history::{AuditTrailKey, HistoryError, PAGE_ENTRIES_MAX, Tree, TreeHead};
use std::sync::Arc;
use tonic::{Request, Response, Status};
use v1::audit_service_server::AuditService;
use v1::search_events_request::Of;

/// The audit service.
pub(crate) struct AuditHandler(pub Arc<GatewayState>);

impl AuditService for AuditHandler {
    type ExportStream = Export;
    type TailEventsStream = Events;

    unary! {
        who_saw(&WhoSawRequest) -> WhoSawResponse = who_saw;
        search_events(&SearchEventsRequest) -> SearchEventsResponse = search;
        get_access_summary(&GetAccessSummaryRequest) -> GetAccessSummaryResponse =
            accesses::summary::get;
        list_accesses(&ListAccessesRequest) -> ListAccessesResponse = accesses::list::list;
        get_findings(&GetFindingsRequest) -> GetFindingsResponse = accesses::findings::get;
        review_finding(&ReviewFindingRequest) -> ChangeResponse = accesses::findings::review;
    }

    async fn get_head(
        &self,
        request: Request<v1::GetHeadRequest>,
    ) -> Result<Response<v1::GetHeadResponse>, Status> {
        let (call, input) = self.0.begin(request)?;
        let result = self.0.read_tree(move |tree| head_at(tree, input.revision)).await;
        call.respond(result.and_then(|tree_head| {
            let head = self.0.sign(tree_head?)?;
            let revision = head.head.revision;
            Ok(v1::GetHeadResponse { head: Some(signed_head_message(&head)), revision })
        }))
    }

    async fn prove(
        &self,
        request: Request<v1::ProveRequest>,
    ) -> Result<Response<v1::ProveResponse>, Status> {
        let (call, input) = self.0.begin(request)?;
        let result = self.0.read_tree(move |tree| prove(tree, &input)).await;
        call.respond(result.and_then(|proof| proof?.into_signed_response(&self.0)))
    }

    async fn export(
        &self,
        request: Request<v1::ExportRequest>,
    ) -> Result<Response<Export>, Status> {
        let (call, input) = self.0.begin(request)?;
        call.respond(export(&self.0, &call, input).await)
    }

    async fn tail_events(
        &self,
        request: Request<v1::TailEventsRequest>,
    ) -> Result<Response<Events>, Status> {
        let (call, input) = self.0.begin(request)?;
        call.respond(open_event_stream(&self.0, &call, &input).await)
    }
}

async fn search(
    gateway: &Arc<GatewayState>,
    call: &CallContext,
    input: &v1::SearchEventsRequest,
) -> Result<v1::SearchEventsResponse, ApiError> {
    let view = gateway.replica.view();
    let trail = match &input.of {
        Some(Of::Facility(name)) => {
            AuditTrailKey::Facility(names::facility(&view, "facility", name)?)
        }
        Some(Of::Staff(author)) => {
            let staff = request::author(Some(author))?
                .filter(|staff_author| staff_author.role != Role::Citizen);
            let texts = t!("api-citizen-search-person").into();
            AuditTrailKey::Author(
                staff.ok_or(FieldError::new("staff", Problem::Inconsistent(texts)))?,
            )
        }
        Some(Of::Withdrawals(true)) => AuditTrailKey::Withdrawals,
        _ => return Err(FieldError::new("of", Problem::Missing).into()),
    };
    let limit = pagination::page_size(input.page_size, PAGE_ENTRIES_MAX)?;
    let after = pagination::parse_page_token(&input.page_token)?;
    let last = Revision(input.last.unwrap_or(!0));
    let kind = ExportKind::Events;
    let to = Text::default();
    let export = RecordExport { kind, first: Revision::ZERO, last: last.min(view.revision()), to };
    require_whole_journal(gateway)?;
    gateway.record_export(call, input.author.as_ref(), export).await?;
    require_index(gateway, last.min(view.revision()), after.as_ref()).await?;
    let replica = gateway.replica.clone();
    let read = move || replica.audit_trail_events(trail, last, after.as_ref(), limit);
    let page = spawn_blocking(read).await.map_err(|_| ErrorReason::Stopping)??;
    let view = gateway.replica.view();
    let next = page.next.map(|token| hex::encode(token.to_bytes()));
    Ok(v1::SearchEventsResponse {
        events: page
            .events
            .iter()
            .map(|record| event::message(&**gateway, &view, record))
            .collect(),
        next_page_token: next.unwrap_or_default(),
        revision: page.revision.0,
        first_revision: page.first_retained.0,
    })
}

async fn who_saw(
    gateway: &Arc<GatewayState>,
    call: &CallContext,
    input: &v1::WhoSawRequest,
) -> Result<v1::WhoSawResponse, ApiError> {
    let person = request::parse_person_id("person", &input.person)?
        .ok_or_else(|| FieldError::new("person", Problem::Missing))?;
    let limit = pagination::page_size(input.page_size, PAGE_ENTRIES_MAX)?;
    let after = pagination::parse_page_token(&input.page_token)?;
    let author = input.author.as_ref();
    let institution_code = &input.institution_code;
    let request_revision = gateway.replica.with_latest_view(|view| view.revision());
    require_whole_journal(gateway)?;
    gateway.record_history_read(call, person, Reader { author, institution_code }).await?;
    require_index(gateway, request_revision, after.as_ref()).await?;
    let replica = gateway.replica.clone();
    let person_ids = gateway.replica.view().ids_of(person);
    let read =
        move || replica.person_events(person_ids[0], &person_ids[1..], after.as_ref(), limit);
    let page = spawn_blocking(read).await.map_err(|_| ErrorReason::Stopping)??;
    let view = gateway.replica.view();
    let next = page.next.map(|token| hex::encode(token.to_bytes()));
    Ok(v1::WhoSawResponse {
        events: page
            .events
            .iter()
            .map(|record| event::message(&**gateway, &view, record))
            .collect(),
        next_page_token: next.unwrap_or_default(),
        revision: page.revision.0,
        first_revision: page.first_retained.0,
    })
}

/// A Merkle proof about the journal, before the node signs the tree heads in it.
struct UnsignedProof {
    leaf: replica::history::Leaf,
    inclusion: Vec<::audit::Hash>,
    head: TreeHead,
    consistency_proof: Option<(TreeHead, Vec<::audit::Hash>)>,
}

fn prove(
    tree: &Tree<'_>,
    input: &v1::ProveRequest,
) -> Result<TreeResult<UnsignedProof>, HistoryError> {
    let revision = Revision(input.revision.max(1));
    let (Some(leaf), Some(head)) = (tree.leaf_containing(revision)?, tree.head_at(tree.size())?)
    else {
        return revision_not_reached(tree).map(Err);
    };
    let inclusion = tree.inclusion_proof(leaf.number, head.batches)?.map(|proof| proof.path);
    let consistency_proof = match input.since_revision {
        None => None,
        Some(revision) => match head_at(tree, Some(revision))? {
            Err(error) => return Ok(Err(error)),
            Ok(since) => {
                let proof = tree.consistency_proof(since.batches, head.batches)?;
                Some((since, proof.map(|proof| proof.path).unwrap_or_default()))
            }
        },
    };
    Ok(Ok(UnsignedProof {
        leaf,
        inclusion: inclusion.unwrap_or_default(),
        head,
        consistency_proof,
    }))
}

impl UnsignedProof {
    fn into_signed_response(self, gateway: &GatewayState) -> Result<v1::ProveResponse, ApiError> {
        let bytes =
            |hashes: Vec<::audit::Hash>| hashes.iter().map(|hash| hash.to_vec().into()).collect();
        let (since, consistency) = match self.consistency_proof {
            None => (None, Vec::new()),
            Some((tree_head, path)) => {
                (Some(signed_head_message(&gateway.sign(tree_head)?)), bytes(path))
            }
        };
        Ok(v1::ProveResponse {
            first: self.leaf.first.0,
            last: self.leaf.last.0,
            chain: self.leaf.head.to_vec().into(),
            leaf: self.leaf.number,
            inclusion: bytes(self.inclusion),
            head: Some(signed_head_message(&gateway.sign(self.head)?)),
            since,
            consistency,
            revision: self.head.revision.0,
        })
    }
}

fn signed_head_message(signed: &SignedHead) -> v1::SignedHead {
    let head = &signed.head;
    v1::SignedHead {
        cluster: head.cluster.clone(),
        incarnation: head.incarnation,
        node_id: head.node,
        jurisdiction: head.jurisdiction.to_string(),
        revision: head.revision,
        batch_count: head.batches,
        event_count: head.events,
        chain: head.chain.to_vec().into(),
        root: head.root.to_vec().into(),
        time: time::timestamp(Moment::from_micros(head.moment)),
        public_key: signed.key.to_vec().into(),
        signature: signed.signature.to_vec().into(),
        text: signed.text(),
    }
}
