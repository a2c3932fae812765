//! The header of every peer call: format, cluster ID, configuration fingerprint, sender and target
//! store ID. With it, a node can reject a message that comes from another cluster, or that was
//! meant for the data store the node had before it lost its disk.

use crate::error::PeerError;
use crate::member::{ClusterIdentity, NodeId};
use bytes::{Buf, BufMut, Bytes, BytesMut};
use prost::Message;

/// The header format version; a node rejects a version that it does not know. The meaning of
/// commands is versioned separately, by the feature level, so that nodes of two releases can
/// communicate.
const FORMAT: u8 = 6;
const HEADER_BYTES: usize = 1 + 16 + 32 + 8 + 16;

/// The sender and target of a peer call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct PeerHeader {
    /// The sending node.
    pub from: NodeId,
    /// The id of the target's data store; 0 matches any.
    pub target_store_id: u128,
}

/// Encodes a message with its header, addressed to the given store id (0 for any).
pub(crate) fn encode_with_header(
    identity: &ClusterIdentity,
    from: NodeId,
    store: u128,
    message: &impl Message,
) -> Bytes {
    let mut bytes = BytesMut::with_capacity(HEADER_BYTES + message.encoded_len());
    bytes.put_u8(FORMAT);
    bytes.put_u128(identity.cluster);
    bytes.put_slice(&identity.fingerprint);
    bytes.put_u64(from.0);
    bytes.put_u128(store);
    message.encode_raw(&mut bytes);
    bytes.freeze()
}

/// Returns the header and the message bytes. If the sender's configuration fingerprint differs from
/// this node's, `is_accepted` decides whether to accept it.
///
/// # Errors
/// If the header is malformed or belongs to another cluster or configuration.
pub(crate) fn split_header(
    identity: &ClusterIdentity,
    is_accepted: impl FnOnce(&[u8]) -> bool,
    mut body: Bytes,
) -> Result<(PeerHeader, Bytes), PeerError> {
    let malformed = |reason: &str| PeerError::Malformed { reason: reason.to_owned() };
    if body.len() < HEADER_BYTES {
        return Err(malformed("it is shorter than the header"));
    }
    if body.get_u8() != FORMAT {
        return Err(malformed("unknown header format: upgrade this node"));
    }
    if body.get_u128() != identity.cluster {
        return Err(PeerError::OtherCluster);
    }
    let fingerprint = body.split_to(32);
    if fingerprint[..] != identity.fingerprint && !is_accepted(&fingerprint) {
        return Err(PeerError::ConfigMismatch);
    }
    let from = NodeId(body.get_u64());
    let target_store_id = body.get_u128();
    Ok((PeerHeader { from, target_store_id }, body))
}

/// Decodes a message.
///
/// # Errors
/// [`PeerError::Malformed`] if decoding fails.
pub(crate) fn decode_message<M: Message + Default>(body: Bytes) -> Result<M, PeerError> {
    M::decode(body).map_err(|error| PeerError::Malformed { reason: error.to_string() })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn header_of_another_cluster_or_format_is_rejected() {
        let identity = ClusterIdentity { cluster: 7, fingerprint: [1; 32] };
        let encoded = encode_with_header(&identity, NodeId(3), 5, &String::from("hello"));
        let (header, body) = split_header(&identity, |_| false, encoded.clone()).unwrap();
        assert_eq!(header, PeerHeader { from: NodeId(3), target_store_id: 5 });
        assert_eq!(decode_message::<String>(body).unwrap(), "hello");
        let changed = ClusterIdentity { fingerprint: [2; 32], ..identity };
        assert!(split_header(&changed, |other| other == [1; 32], encoded.clone()).is_ok());
        let rows = [
            (ClusterIdentity { cluster: 8, ..identity }, encoded.clone(), "another cluster"),
            (
                ClusterIdentity { fingerprint: [2; 32], ..identity },
                encoded.clone(),
                "cluster configuration",
            ),
            (identity, encoded.slice(..20), "shorter"),
            (identity, Bytes::from(vec![9; 80]), "format"),
        ];
        for (identity, bytes, expected) in rows {
            let error = split_header(&identity, |_| false, bytes).unwrap_err().to_string();
            assert!(error.contains(expected), "{error} does not contain {expected}");
        }
    }
}
