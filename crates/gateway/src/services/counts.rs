//! Bed counts reported by people, or by clients that do not use a stream.

use crate::admission::Call;
use crate::errors::Complaint;
use crate::limits::COUNTS_MAX;
use crate::state::Edge;
use ledger::model::RequestId;
use ledger::{Act, Command};
use replica::Consistency;
use wire::convert::{capacity, request};
use wire::outcome;
use wire::{names, v1};

/// Applies each count independently and returns the resulting capacities.
pub(super) async fn report(
    edge: &Edge,
    call: &Call,
    asked: &v1::ReportCapacityRequest,
) -> Result<v1::ReportCapacityResponse, Complaint> {
    let batch = match asked.request_id.as_str() {
        "" => None,
        id => Some(request::uuid("request_id", id)?),
    };
    let author = call.who.author(asked.author.as_ref())?;
    let presence = edge.presence(call)?;
    let policy = request::policy(asked.policy_version);
    if asked.counts.len() > COUNTS_MAX {
        return Err(Complaint::batch_too_large(asked.counts.len(), COUNTS_MAX));
    }
    let view = edge.replica.read(Consistency::Linearizable, call.until).await?;
    let counts: Vec<_> =
        asked.counts.iter().flat_map(|count| capacity::counts(&view, count)).collect();
    if counts.len() > COUNTS_MAX {
        return Err(Complaint::batch_too_large(counts.len(), COUNTS_MAX));
    }
    let (mut wards, mut commands, mut asked_of) = (Vec::new(), Vec::new(), Vec::new());
    for ((name, count), sequence) in counts.into_iter().zip(1_u32..) {
        let outcome = match count {
            Err(error) => outcome::unfit(sequence.into(), &error),
            Ok(count) => {
                asked_of.push(wards.len());
                let request = batch.map_or(RequestId::Natural, |batch| {
                    RequestId::Unique(request::row_uuid(batch, sequence))
                });
                let (act, not_after) = (Act::CountBeds(count), call.not_after);
                commands.push(Command { request, not_after, author, presence, policy, act });
                v1::Outcome::default()
            }
        };
        wards.push(v1::CountedWard { name, outcome: Some(outcome), capacity: None });
    }
    let mut revision = view.revision();
    if !commands.is_empty() {
        let applied = edge.propose(&call.who, commands, call.until).await?;
        for (at, applied) in asked_of.into_iter().zip(&applied) {
            let sequence = u64::try_from(at + 1).unwrap_or(u64::MAX);
            wards[at].outcome = Some(match applied {
                Ok(applied) => outcome::message(sequence, applied),
                Err(complaint) => complaint.outcome(sequence),
            });
            revision = revision.max(applied.as_ref().map_or(revision, |one| one.revision));
        }
    }
    let view = edge.at_least(call, revision).await.unwrap_or(view);
    let now = edge.now(&view);
    for ward in &mut wards {
        let id = names::service(&view, "name", &ward.name).ok();
        ward.capacity = id.and_then(|id| capacity::message(&view, id, view.service(id)?, now));
    }
    Ok(v1::ReportCapacityResponse { wards })
}
