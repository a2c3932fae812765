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
use crate::to_hex;
use crate::tree::Frontier;
use sha2::{Digest, Sha256};

/// The state of a journal before an export's first batch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Base {
    /// The revision before the first batch.
    pub revision: u64,
    /// The head of the journal's hash chain at `revision`.
    pub chain: Hash,
    /// The number of events up to `revision`.
    pub events: u64,
    /// The timestamp of the last event up to `revision`, in UTC microseconds.
    pub moment: u64,
    /// The Merkle tree over the batches up to `revision`.
    pub tree: Frontier,
}

impl Base {
    /// Returns the state of an empty journal.
    #[must_use]
    pub fn genesis() -> Self {
        Self { revision: 0, chain: GENESIS, events: 0, moment: 0, tree: Frontier::default() }
    }
}

/// The header of an export.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Header {
    /// The cluster's name.
    pub cluster: String,
    /// The cluster's incarnation.
    pub incarnation: u64,
    /// The ID of the exporting node.
    pub node: u64,
    /// The jurisdiction of the exporting node.
    pub from: Jurisdiction,
    /// The jurisdiction in which the export may be stored.
    pub to: Jurisdiction,
    /// The journal's state before the first batch.
    pub base: Base,
    /// The last revision in the export.
    pub last: u64,
    /// The node's public key.
    pub key: [u8; 32],
}

const HEADER: &str = "cupo export 1";
const END: &str = "cupo export end 1";

impl Header {
    /// Returns the header as text.
    #[must_use]
    pub fn text(&self) -> String {
        let mut lines = Writer::new(HEADER);
        lines.line("cluster", &self.cluster);
        lines.line("incarnation", self.incarnation);
        lines.line("node", self.node);
        lines.line("from", self.from);
        lines.line("to", self.to);
        lines.line("key", to_hex(&self.key));
        lines.line("last", self.last);
        lines.line("before.revision", self.base.revision);
        lines.line("before.chain", to_hex(&self.base.chain));
        lines.line("before.events", self.base.events);
        lines.line("before.moment", self.base.moment);
        lines.line("before.batches", self.base.tree.size());
        for peak in self.base.tree.peaks() {
            lines.line("before.peak", to_hex(peak));
        }
        lines.finish()
    }

    /// Parses a header.
    ///
    /// # Errors
    /// Identifies the line that is missing or invalid.
    pub fn parse(text: &str) -> Result<Self, TextError> {
        let mut lines = Reader::new(text, HEADER)?;
        let (cluster, incarnation) =
            (lines.text("cluster")?.to_owned(), lines.value("incarnation")?);
        let (node, from, to) = (lines.value("node")?, lines.value("from")?, lines.value("to")?);
        let (key, last) = (lines.bytes("key")?, lines.value("last")?);
        let revision = lines.value("before.revision")?;
        let chain = lines.bytes("before.chain")?;
        let (events, moment) = (lines.value("before.events")?, lines.value("before.moment")?);
        let size = lines.value("before.batches")?;
        let mut peaks = Vec::new();
        while lines.next_is("before.peak") && peaks.len() < PEAKS_MAX {
            peaks.push(lines.bytes("before.peak")?);
        }
        lines.finish()?;
        let tree = Frontier::new(size, peaks).ok_or(TextError { key: "before.peak" })?;
        if size == 0 && (revision, chain) != (0, GENESIS) {
            return Err(TextError { key: "before.batches" });
        }
        let base = Base { revision, chain, events, moment, tree };
        Ok(Self { cluster, incarnation, node, from, to, base, last, key })
    }
}

/// The trailer of an export: the number of batches and the header's hash, signed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Trailer {
    pub batches: u64,
    pub header: Hash,
    pub signature: [u8; 64],
}

impl Trailer {
    fn signed_text(batches: u64, header: &Hash) -> String {
        let mut lines = Writer::new(END);
        lines.line("batches", batches);
        lines.line("header", to_hex(header));
        lines.finish()
    }

    pub fn parse(text: &str) -> Result<Self, TextError> {
        let mut lines = Reader::new(text, END)?;
        let (batches, header) = (lines.value("batches")?, lines.bytes("header")?);
        let signature = lines.bytes("signature")?;
        lines.finish()?;
        Ok(Self { batches, header, signature })
    }

    pub fn is_signed_by(&self, key: &[u8; 32]) -> bool {
        let text = Self::signed_text(self.batches, &self.header);
        crate::head::is_signed(key, text.as_bytes(), &self.signature)
    }
}

/// Returns the first bytes of an export: the magic number and the header.
#[must_use]
pub fn begin(header: &Header) -> Vec<u8> {
    let mut out = MAGIC.to_vec();
    frame::write(&mut out, Kind::Header, &[header.text().as_bytes()]);
    out
}

/// Appends a batch, exactly as it is in the journal.
pub fn batch(out: &mut Vec<u8>, first: u64, last: u64, head: &Hash, payload: &[u8]) {
    let (first, last) = (first.to_le_bytes(), last.to_le_bytes());
    frame::write(out, Kind::Batch, &[&first, &last, head, payload]);
}

/// Appends a signed head that covers the batches so far.
pub fn head(out: &mut Vec<u8>, head: &SignedHead) {
    frame::write(out, Kind::Head, &[head.text().as_bytes()]);
}

/// Appends the trailer, which must follow the last batch's signed head.
pub fn end(out: &mut Vec<u8>, header: &Header, batches: u64, signer: &Signer) {
    let hash = hash_of_header(header.text().as_bytes());
    let text = Trailer::signed_text(batches, &hash);
    let signature = to_hex(&signer.sign_bytes(text.as_bytes()));
    let text = format!("{text}signature = {signature}\n");
    frame::write(out, Kind::End, &[text.as_bytes()]);
}

pub(crate) fn hash_of_header(text: &[u8]) -> Hash {
    Sha256::digest(text).into()
}
