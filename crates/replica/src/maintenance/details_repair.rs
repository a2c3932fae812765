//! Fetches from peers the values of patients' details, and the long reasons for care, that are
//! damaged on this node's disk.
//!
//! The ledger accepts only the values that it has the hash of, so a peer that is ahead, behind or
//! damaged itself does no harm.

use crate::checkpoint::values::{ValueId, read_values};
use crate::core::Core;
use crate::raft::members;
use crate::runtime::dependencies::PeerCall;
use ledger::model::{PackedDetails, PersonId, ReasonStub, Sealed};
use prost::Message;
use std::num::NonZeroU128;
use std::time::Duration;

/// The most people in one call. Their values take under a megabyte.
const PEOPLE_PER_CALL_MAX: usize = 256;
/// The same for long reasons.
const REASONS_PER_CALL_MAX: usize = 48;
const CALL_TIMEOUT: Duration = Duration::from_secs(5);

#[derive(Clone, PartialEq, Message)]
pub(crate) struct DetailsRequestMessage {
    /// The IDs of the people, 16 bytes each.
    #[prost(bytes = "vec", repeated, tag = "1")]
    people: Vec<Vec<u8>>,
    /// The keys of the long reasons, 16 bytes each.
    #[prost(bytes = "vec", repeated, tag = "2")]
    reasons: Vec<Vec<u8>>,
}

#[derive(Clone, PartialEq, Message)]
pub(crate) struct DetailsResponseMessage {
    /// The encrypted values of each person and then each reason, or no bytes if this node has none.
    #[prost(bytes = "vec", repeated, tag = "1")]
    values: Vec<Vec<u8>>,
}

/// Responds to a peer.
///
/// # Errors
/// Describes why the request is malformed.
pub(crate) fn respond(
    core: &Core,
    request: &DetailsRequestMessage,
) -> Result<DetailsResponseMessage, &'static str> {
    if request.people.len() > PEOPLE_PER_CALL_MAX || request.reasons.len() > REASONS_PER_CALL_MAX {
        return Err("the request names too many values");
    }
    let key = |id: &Vec<u8>| Some(u128::from_be_bytes(id[..].try_into().ok()?));
    let person = |id| Some(ValueId::Details(PersonId(NonZeroU128::new(key(id)?)?)));
    let reason = |id| Some(ValueId::Reason(ReasonStub::from_key(key(id)?)));
    let ids = request.people.iter().map(person).chain(request.reasons.iter().map(reason));
    let ids = ids.collect::<Option<Vec<_>>>().ok_or("the request has an invalid ID")?;

    let values = read_values(&core.published.view(), &ids);
    Ok(DetailsResponseMessage {
        values: values.into_iter().map(Option::unwrap_or_default).collect(),
    })
}

/// Asks each peer for these values, of which details come first. Returns those that are still lost.
pub(crate) async fn repair(core: &Core, mut lost: Vec<ValueId>) -> Vec<ValueId> {
    let members = members::members(&core.metrics.borrow());
    for peer in members.iter().filter(|member| member.id != core.node) {
        let (people, reasons) = lost.split_at(lost.partition_point(is_person));
        for ids in people.chunks(PEOPLE_PER_CALL_MAX).chain(reasons.chunks(REASONS_PER_CALL_MAX)) {
            let mut request = DetailsRequestMessage::default();
            for id in ids {
                let list = if is_person(id) { &mut request.people } else { &mut request.reasons };
                list.push(id.key().to_be_bytes().into());
            }
            match core.peers.call(peer, PeerCall::Details, &request, CALL_TIMEOUT).await {
                Ok(response) => accept(core, ids, response),
                Err(error) => {
                    tracing::warn!(peer = %peer.id, %error, "checkpoint: failed to fetch details");
                    break;
                }
            }
        }
        lost = still_lost(core, &lost).await;
    }
    still_lost(core, &lost).await
}

const fn is_person(id: &ValueId) -> bool {
    matches!(id, ValueId::Details(_))
}

fn accept(core: &Core, ids: &[ValueId], response: DetailsResponseMessage) {
    core.published.modify(|ledger| {
        for (id, bytes) in ids.iter().zip(response.values) {
            match *id {
                ValueId::Details(person) if let Some(it) = PackedDetails::from_bytes(&bytes) => {
                    ledger.repair_detail_values(person, it);
                }
                ValueId::Reason(stub) if let Some(it) = Sealed::new(&bytes) => {
                    ledger.repair_long_reason(stub, it);
                }
                _ => {}
            }
        }
    });
}

/// Leaves out the values that have been repaired or destroyed.
async fn still_lost(core: &Core, ids: &[ValueId]) -> Vec<ValueId> {
    let mut lost = Vec::new();
    for ids in ids.chunks(PEOPLE_PER_CALL_MAX) {
        let values = read_values(&core.published.view(), ids);
        lost.extend(ids.iter().zip(values).filter(|(_, value)| value.is_none()).map(|(id, _)| *id));
        tokio::task::yield_now().await;
    }
    lost
}
