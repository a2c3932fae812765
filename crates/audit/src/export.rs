//! The journal export format, as a node writes it: a file of frames.
//!
//! An export has the magic number, a text header, the journal's batches, and a text trailer. A
//! signed head follows every [`BATCHES_PER_HEAD`](crate::limits::BATCHES_PER_HEAD) batches and the
//! last batch. The trailer is signed by the exporting node and covers the header. If the export
//! does not start at revision 1, the header includes the peaks (see [`Frontier`]) of the Merkle
//! tree over the earlier batches. The peaks need no signature of their own, because the root
//! computed from them and the exported batches must match the signed root.

use crate::chain::{GENESIS, Hash};
use crate::frame::{self, Kind, MAGIC};
use crate::head::{SignedHead, Signer};
use crate::jurisdiction::Jurisdiction;
use crate::limits::PEAKS_MAX;
use crate::lines::{Reader, TextError, Writer};
use crate::tree::Frontier;
use sha2::{Digest, Sha256};

/// The state of a journal before an export's first batch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BaseState {
    /// The revision before the first batch.
    pub revision: u64,
    /// The value of the journal's hash chain at `revision`.
    pub chain_head: Hash,
    /// The number of events up to `revision`.
    pub event_count: u64,
    /// The timestamp of the last event up to `revision`, in UTC microseconds.
    pub moment: u64,
    /// The Merkle tree over the batches up to `revision`.
    pub tree: Frontier,
}

impl BaseState {
    /// Returns the state of an empty journal.
    #[must_use]
    pub fn genesis() -> Self {
        Self {
            revision: 0,
            chain_head: GENESIS,
            event_count: 0,
            moment: 0,
            tree: Frontier::default(),
        }
    }
}

/// The header of an export.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Header {
    /// The cluster's name.
    pub cluster: String,
    /// The cluster's incarnation number, which increases when the cluster is restored after a
    /// disaster.
    pub incarnation: u64,
    /// The ID of the exporting node.
    pub node: u64,
    /// The jurisdiction of the exporting node.
    pub from: Jurisdiction,
    /// The jurisdiction in which the export may be stored.
    pub to: Jurisdiction,
    /// The journal's state before the first batch.
    pub base: BaseState,
    /// The last revision in the export.
    pub last_revision: u64,
    /// The node's public key.
    pub public_key: [u8; 32],
}

const HEADER_TITLE: &str = "cupo export 1";
const TRAILER_TITLE: &str = "cupo export end 1";

impl Header {
    /// Returns the header as text.
    #[must_use]
    pub fn text(&self) -> String {
        let mut lines = Writer::new(HEADER_TITLE);
        lines.line("cluster", &self.cluster);
        lines.line("incarnation", self.incarnation);
        lines.line("node", self.node);
        lines.line("from", self.from);
        lines.line("to", self.to);
        lines.line("key", hex::encode(self.public_key));
        lines.line("last", self.last_revision);
        lines.line("before.revision", self.base.revision);
        lines.line("before.chain", hex::encode(self.base.chain_head));
        lines.line("before.events", self.base.event_count);
        lines.line("before.moment", self.base.moment);
        lines.line("before.batches", self.base.tree.size());
        for peak in self.base.tree.peaks() {
            lines.line("before.peak", hex::encode(peak));
        }
        lines.finish()
    }

    /// Parses a header.
    ///
    /// # Errors
    /// Identifies the line that is missing or invalid.
    pub fn parse(text: &str) -> Result<Self, TextError> {
        let mut lines = Reader::new(text, HEADER_TITLE)?;
        let cluster = lines.text("cluster")?.to_owned();
        let incarnation = lines.value("incarnation")?;
        let node = lines.value("node")?;
        let from = lines.value("from")?;
        let to = lines.value("to")?;
        let public_key = lines.bytes("key")?;
        let last_revision = lines.value("last")?;
        let revision = lines.value("before.revision")?;
        let chain_head = lines.bytes("before.chain")?;
        let event_count = lines.value("before.events")?;
        let moment = lines.value("before.moment")?;
        let size = lines.value("before.batches")?;
        let mut peaks = Vec::new();
        while lines.next_key_is("before.peak") && peaks.len() < PEAKS_MAX {
            peaks.push(lines.bytes("before.peak")?);
        }
        lines.finish()?;
        let tree = Frontier::new(size, peaks).ok_or(TextError { key: "before.peak" })?;
        if size == 0 && (revision, chain_head) != (0, GENESIS) {
            return Err(TextError { key: "before.batches" });
        }
        let base = BaseState { revision, chain_head, event_count, moment, tree };
        Ok(Self { cluster, incarnation, node, from, to, base, last_revision, public_key })
    }
}

/// The last frame of an export, which holds the number of batches and the header's hash, and is
/// signed by the exporting node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Trailer {
    pub batch_count: u64,
    pub header_hash: Hash,
    pub signature: [u8; 64],
}

impl Trailer {
    fn signed_text(batches: u64, header: &Hash) -> String {
        let mut lines = Writer::new(TRAILER_TITLE);
        lines.line("batches", batches);
        lines.line("header", hex::encode(header));
        lines.finish()
    }

    pub fn parse(text: &str) -> Result<Self, TextError> {
        let mut lines = Reader::new(text, TRAILER_TITLE)?;
        let batch_count = lines.value("batches")?;
        let header_hash = lines.bytes("header")?;
        let signature = lines.bytes("signature")?;
        lines.finish()?;
        Ok(Self { batch_count, header_hash, signature })
    }

    pub fn is_signed_by(&self, key: &[u8; 32]) -> bool {
        let text = Self::signed_text(self.batch_count, &self.header_hash);
        crate::head::is_valid_signature(key, text.as_bytes(), &self.signature)
    }
}

/// Returns the first bytes of an export: the magic number and the header.
#[must_use]
pub fn encode_preamble(header: &Header) -> Vec<u8> {
    let mut out = MAGIC.to_vec();
    frame::write(&mut out, Kind::Header, &[header.text().as_bytes()]);
    out
}

/// Appends a batch, exactly as it is in the journal.
pub fn append_batch(out: &mut Vec<u8>, first: u64, last: u64, head: &Hash, payload: &[u8]) {
    let first = first.to_le_bytes();
    let last = last.to_le_bytes();
    frame::write(out, Kind::Batch, &[&first, &last, head, payload]);
}

/// Appends a signed head (the node's signed statement of the journal's state) that covers all
/// batches written so far.
pub fn append_head(out: &mut Vec<u8>, head: &SignedHead) {
    frame::write(out, Kind::Head, &[head.text().as_bytes()]);
}

/// Appends the trailer, which must follow the last batch's signed head.
pub fn append_trailer(out: &mut Vec<u8>, header: &Header, batches: u64, signer: &Signer) {
    let hash = hash_of_header(header.text().as_bytes());
    let text = Trailer::signed_text(batches, &hash);
    let signature = hex::encode(signer.sign_bytes(text.as_bytes()));
    let text = format!("{text}signature = {signature}\n");
    frame::write(out, Kind::End, &[text.as_bytes()]);
}

pub(crate) fn hash_of_header(text: &[u8]) -> Hash {
    Sha256::digest(text).into()
}
