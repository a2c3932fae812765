//! The header of every peer call: format, cluster id, configuration fingerprint, sender and target
//! store id. It keeps a node from acting on a message from another cluster, or on one addressed to
//! data that it has lost.

use crate::error::PeerError;
use crate::member::{NodeId, Pact};
use bytes::{Buf, BufMut, Bytes, BytesMut};
use prost::Message;

/// The header format version; a node rejects a version that it does not know. The meaning of
/// commands is versioned separately, by the feature level, so that nodes of two releases can
/// communicate.
const FORMAT: u8 = 6;
const BYTES: usize = 1 + 16 + 32 + 8 + 16;

/// The sender and target of a peer call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Heading {
    /// The sending node.
    pub from: NodeId,
    /// The id of the target's data store; 0 matches any.
    pub store: u128,
}

/// Encodes a message with its header, addressed to the given store id (0 for any).
pub(crate) fn wrap(pact: &Pact, from: NodeId, store: u128, message: &impl Message) -> Bytes {
    let mut bytes = BytesMut::with_capacity(BYTES + message.encoded_len());
    bytes.put_u8(FORMAT);
    bytes.put_u128(pact.cluster);
    bytes.put_slice(&pact.fingerprint);
    bytes.put_u64(from.0);
    bytes.put_u128(store);
    message.encode_raw(&mut bytes);
    bytes.freeze()
}

/// Returns the header and the message bytes.
///
/// # Errors
/// If the header is malformed or belongs to another cluster or configuration.
pub(crate) fn unwrap(pact: &Pact, mut body: Bytes) -> Result<(Heading, Bytes), PeerError> {
    let malformed = |reason: &str| PeerError::Malformed { reason: reason.to_owned() };
    if body.len() < BYTES {
        return Err(malformed("it is shorter than the header"));
    }
    if body.get_u8() != FORMAT {
        return Err(malformed("unknown header format: upgrade this node"));
    }
    if body.get_u128() != pact.cluster {
        return Err(PeerError::OtherCluster);
    }
    if body.split_to(32)[..] != pact.fingerprint {
        return Err(PeerError::OtherFingerprint);
    }
    let from = NodeId(body.get_u64());
    let store = body.get_u128();
    Ok((Heading { from, store }, body))
}

/// Decodes a message.
///
/// # Errors
/// [`PeerError::Malformed`] if decoding fails.
pub(crate) fn read<M: Message + Default>(body: Bytes) -> Result<M, PeerError> {
    M::decode(body).map_err(|error| PeerError::Malformed { reason: error.to_string() })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn header_of_another_cluster_or_format_is_rejected() {
        let pact = Pact { cluster: 7, fingerprint: [1; 32] };
        let wrapped = wrap(&pact, NodeId(3), 5, &String::from("hello"));
        let (heading, body) = unwrap(&pact, wrapped.clone()).unwrap();
        assert_eq!(heading, Heading { from: NodeId(3), store: 5 });
        assert_eq!(read::<String>(body).unwrap(), "hello");
        let rows = [
            (Pact { cluster: 8, ..pact }, wrapped.clone(), "another cluster"),
            (Pact { fingerprint: [2; 32], ..pact }, wrapped.clone(), "cluster configuration"),
            (pact, wrapped.slice(..20), "shorter"),
            (pact, Bytes::from(vec![9; 80]), "format"),
        ];
        for (pact, bytes, expected) in rows {
            let error = unwrap(&pact, bytes).unwrap_err().to_string();
            assert!(error.contains(expected), "{error} does not contain {expected}");
        }
    }
}
