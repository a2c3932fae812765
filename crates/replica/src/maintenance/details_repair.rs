//! Fetches from peers the values of patients' details that are damaged on this node's disk.
//!
//! The ledger accepts only the values that it has the hash of, so a peer that is ahead, behind or
//! damaged itself does no harm.

use crate::core::Core;
use crate::raft::members;
use crate::runtime::dependencies::PeerCall;
use ledger::model::{PackedDetails, PersonId};
use prost::Message;
use std::num::NonZeroU128;
use std::time::Duration;

/// The most people in one call. Their values take under a megabyte.
const PEOPLE_PER_CALL_MAX: usize = 256;
const CALL_TIMEOUT: Duration = Duration::from_secs(5);

#[derive(Clone, PartialEq, Message)]
pub(crate) struct DetailsRequestMessage {
    /// The IDs of the people, 16 bytes each.
    #[prost(bytes = "vec", repeated, tag = "1")]
    people: Vec<Vec<u8>>,
}

#[derive(Clone, PartialEq, Message)]
pub(crate) struct DetailsResponseMessage {
    /// The encrypted values of each person, or no bytes if this node has none.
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
    if request.people.len() > PEOPLE_PER_CALL_MAX {
        return Err("the request names too many people");
    }
    let parse = |id: &Vec<u8>| NonZeroU128::new(u128::from_be_bytes(id[..].try_into().ok()?));
    let people: Option<Vec<_>> = request.people.iter().map(|id| parse(id).map(PersonId)).collect();
    let people = people.ok_or("the request has an invalid person ID")?;

    let values = core.published.view().read_detail_values(&people);
    let encode = |fields: Option<PackedDetails>| fields.map_or(Vec::new(), |it| it.bytes().into());
    Ok(DetailsResponseMessage { values: values.into_iter().map(encode).collect() })
}

/// Asks each peer for the values of these people. Returns those whose values are still lost.
pub(crate) async fn repair(core: &Core, mut lost: Vec<PersonId>) -> Vec<PersonId> {
    let members = members::members(&core.metrics.borrow());
    for peer in members.iter().filter(|member| member.id != core.node) {
        for people in lost.chunks(PEOPLE_PER_CALL_MAX) {
            let ids = people.iter().map(|person| person.key().to_be_bytes().into());
            let request = DetailsRequestMessage { people: ids.collect() };
            match core.peers.call(peer, PeerCall::Details, &request, CALL_TIMEOUT).await {
                Ok(response) => accept(core, people, response),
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

fn accept(core: &Core, people: &[PersonId], response: DetailsResponseMessage) {
    core.published.modify(|ledger| {
        for (person, bytes) in people.iter().zip(response.values) {
            if let Some(fields) = PackedDetails::from_bytes(&bytes) {
                ledger.repair_detail_values(*person, fields);
            }
        }
    });
}

/// Leaves out the people whose details have been repaired or destroyed.
async fn still_lost(core: &Core, people: &[PersonId]) -> Vec<PersonId> {
    let mut lost = Vec::new();
    for people in people.chunks(PEOPLE_PER_CALL_MAX) {
        let values = core.published.view().read_detail_values(people);
        let missing = people.iter().zip(values).filter(|(_, fields)| fields.is_none());
        lost.extend(missing.map(|(person, _)| *person));
        tokio::task::yield_now().await;
    }
    lost
}
