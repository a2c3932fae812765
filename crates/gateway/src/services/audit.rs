//! The audit service: signed journal heads, Merkle proofs and access logs.

use super::booking::history;
use crate::admission::Call;
use crate::disclosure::Looker;
use crate::errors::Complaint;
use crate::pagination;
use crate::standing::{OfTree, ahead, end_of};
use crate::state::Edge;
use crate::streams::audit::{self as streams, Events, Export};
use ::audit::SignedHead;
use i18n::t;
use ledger::model::{Extract, Moment, Revision, Role, Text};
use ledger::operations::HandOut;
use replica::history::{HistoryError, PAGE_ENTRIES_MAX, Standing, Trail, Tree};
use std::sync::Arc;
use tonic::{Request, Response, Status};
use v1::audit_service_server::AuditService;
use v1::search_events_request::Of;
use wire::convert::{event, request};
use wire::v1::ErrorReason;
use wire::{FieldError, Problem, names, time, v1};

/// The audit service.
pub(crate) struct Audit(pub Arc<Edge>);

impl AuditService for Audit {
    type ExportStream = Export;
    type TailEventsStream = Events;

    unary! {
        who_saw(&WhoSawRequest) -> WhoSawResponse = who_saw;
        search_events(&SearchEventsRequest) -> SearchEventsResponse = search;
    }

    async fn get_head(
        &self,
        request: Request<v1::GetHeadRequest>,
    ) -> Result<Response<v1::GetHeadResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let found = self.0.of_tree(move |tree| end_of(tree, asked.revision)).await;
        call.answer(found.and_then(|at| {
            let head = self.0.sign(at?)?;
            let revision = head.head.revision;
            Ok(v1::GetHeadResponse { head: Some(message(&head)), revision })
        }))
    }

    async fn prove(
        &self,
        request: Request<v1::ProveRequest>,
    ) -> Result<Response<v1::ProveResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let found = self.0.of_tree(move |tree| prove(tree, &asked)).await;
        call.answer(found.and_then(|proof| proof?.message(&self.0)))
    }

    async fn export(
        &self,
        request: Request<v1::ExportRequest>,
    ) -> Result<Response<Export>, Status> {
        let (call, asked) = self.0.begin(request)?;
        call.answer(streams::export(&self.0, &call, asked).await)
    }

    async fn tail_events(
        &self,
        request: Request<v1::TailEventsRequest>,
    ) -> Result<Response<Events>, Status> {
        let (call, asked) = self.0.begin(request)?;
        call.answer(streams::events(&self.0, &call, &asked).await)
    }
}

async fn search(
    edge: &Arc<Edge>,
    call: &Call,
    asked: &v1::SearchEventsRequest,
) -> Result<v1::SearchEventsResponse, Complaint> {
    let view = edge.replica.view();
    let trail = match &asked.of {
        Some(Of::Facility(name)) => Trail::Facility(names::facility(&view, "facility", name)?),
        Some(Of::Staff(author)) => {
            let staff = request::author(Some(author))?.filter(|one| one.role != Role::Citizen);
            let texts = t!("api-names-citizen").into();
            Trail::Author(staff.ok_or(FieldError::new("staff", Problem::Unfit(texts)))?)
        }
        Some(Of::Withdrawals(true)) => Trail::Withdrawals,
        _ => return Err(FieldError::new("of", Problem::Missing).into()),
    };
    let limit = pagination::size(asked.page_size, PAGE_ENTRIES_MAX)?;
    let (after, last) = (history::after(&asked.page_token)?, Revision(asked.last.unwrap_or(!0)));
    let (extract, first, to) = (Extract::Events, Revision::ZERO, Text::default());
    let what = HandOut { extract, first, last: last.min(view.revision()), to };
    edge.hand_out(call, asked.author.as_ref(), what).await?;
    history::followed(edge, view.revision()).await;
    let replica = edge.replica.clone();
    let read = move || replica.trail(trail, last, after.as_ref(), limit);
    let page = tokio::task::spawn_blocking(read).await.map_err(|_| ErrorReason::Stopping)??;
    let view = edge.replica.view();
    let next = page.next.map(|token| audit::hexadecimal(&token.to_bytes()));
    Ok(v1::SearchEventsResponse {
        events: page.events.iter().map(|happened| event::message(&view, happened)).collect(),
        next_page_token: next.unwrap_or_default(),
        revision: page.revision.0,
        first_revision: page.first.0,
    })
}

async fn who_saw(
    edge: &Arc<Edge>,
    call: &Call,
    asked: &v1::WhoSawRequest,
) -> Result<v1::WhoSawResponse, Complaint> {
    let person = request::person("person", &asked.person)?
        .ok_or_else(|| FieldError::new("person", Problem::Missing))?;
    let limit = pagination::size(asked.page_size, PAGE_ENTRIES_MAX)?;
    let after = history::after(&asked.page_token)?;
    let (author, institution_code) = (asked.author.as_ref(), &asked.institution_code);
    let asked_at = edge.replica.look_up(|view| view.revision());
    edge.look_back(call, person, Looker { author, institution_code }).await?;
    history::followed(edge, asked_at).await;
    let (replica, numbers) = (edge.replica.clone(), edge.replica.view().numbers_of(person));
    let read = move || replica.seen(numbers[0], &numbers[1..], after.as_ref(), limit);
    let page = tokio::task::spawn_blocking(read).await.map_err(|_| ErrorReason::Stopping)??;
    let view = edge.replica.view();
    let next = page.next.map(|token| audit::hexadecimal(&token.to_bytes()));
    Ok(v1::WhoSawResponse {
        events: page.events.iter().map(|happened| event::message(&view, happened)).collect(),
        next_page_token: next.unwrap_or_default(),
        revision: page.revision.0,
        first_revision: page.first.0,
    })
}

/// A Merkle proof whose heads are not yet signed.
struct Proof {
    leaf: replica::history::Leaf,
    inclusion: Vec<::audit::Hash>,
    head: Standing,
    since: Option<(Standing, Vec<::audit::Hash>)>,
}

fn prove(tree: &Tree<'_>, asked: &v1::ProveRequest) -> Result<OfTree<Proof>, HistoryError> {
    let revision = Revision(asked.revision.max(1));
    let (Some(leaf), Some(head)) = (tree.leaf_of(revision)?, tree.standing(tree.size())?) else {
        return ahead(tree).map(Err);
    };
    let inclusion = tree.inclusion(leaf.number, head.batches)?.map(|proof| proof.path);
    let since = match asked.since_revision {
        None => None,
        Some(revision) => match end_of(tree, Some(revision))? {
            Err(complaint) => return Ok(Err(complaint)),
            Ok(since) => {
                let proof = tree.consistency(since.batches, head.batches)?;
                Some((since, proof.map(|proof| proof.path).unwrap_or_default()))
            }
        },
    };
    Ok(Ok(Proof { leaf, inclusion: inclusion.unwrap_or_default(), head, since }))
}

impl Proof {
    fn message(self, edge: &Edge) -> Result<v1::ProveResponse, Complaint> {
        let bytes =
            |hashes: Vec<::audit::Hash>| hashes.iter().map(|hash| hash.to_vec().into()).collect();
        let (since, consistency) = match self.since {
            None => (None, Vec::new()),
            Some((at, path)) => (Some(message(&edge.sign(at)?)), bytes(path)),
        };
        Ok(v1::ProveResponse {
            first: self.leaf.first.0,
            last: self.leaf.last.0,
            chain: self.leaf.head.to_vec().into(),
            leaf: self.leaf.number,
            inclusion: bytes(self.inclusion),
            head: Some(message(&edge.sign(self.head)?)),
            since,
            consistency,
            revision: self.head.revision.0,
        })
    }
}

fn message(signed: &SignedHead) -> v1::SignedHead {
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
