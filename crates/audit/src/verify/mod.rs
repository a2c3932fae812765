//! Verifies an export in one pass, holding one batch in memory at a time.

use crate::chain::{Hash, chain};
use crate::events;
use crate::export::{Base, End, Header, hash_of_header};
use crate::finding::{Finding, Problem, VerifyError};
use crate::frame::{Frames, Kind, Stop};
use crate::head::SignedHead;
use crate::jurisdiction::Jurisdiction;
use crate::limits::TEXT_BYTES_MAX;
use crate::tree::leaf;
use std::io::Read;

/// The summary of a valid export.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    /// The export's header.
    pub header: Header,
    /// The signed head after the last batch.
    pub head: SignedHead,
    /// The number of batches in the export.
    pub batches: u64,
    /// The number of events in those batches.
    pub events: u64,
    /// The number of signed heads, all of them verified.
    pub heads: u64,
}

/// Verifies an export: every checksum, every link of the chain, the order of revisions and
/// timestamps, every signed head against the tree over the preceding batches, and that nothing is
/// missing at either end. If `trusted` is not empty, one of its keys must have signed the export.
/// Otherwise the export is checked against the key in its header, which the caller must
/// authenticate by other means.
///
/// # Errors
/// The problem and its location, or a read error.
pub fn verify(input: impl Read, trusted: &[[u8; 32]]) -> Result<Report, VerifyError> {
    let mut frames = match Frames::new(input) {
        Ok(frames) => frames,
        Err(Stop::Read(error)) => return Err(error.into()),
        Err(Stop::Found(problem)) => {
            let found = Finding { problem, offset: 0, batch: None, first: 1, last: None };
            return Err(VerifyError::Found(found));
        }
    };
    let mut journey = None;
    match go(&mut frames, trusted, &mut journey) {
        Ok(report) => Ok(report),
        Err(Stop::Read(error)) => Err(error.into()),
        Err(Stop::Found(problem)) => {
            Err(VerifyError::Found(locate(problem, frames.offset, journey.as_ref())))
        }
    }
}

/// Locates a problem, based on how far verification had succeeded.
fn locate(problem: Problem, offset: u64, journey: Option<&Journey>) -> Finding {
    let Some(journey) = journey else {
        return Finding { problem, offset, batch: None, first: 1, last: None };
    };
    if let Problem::Head | Problem::Signature | Problem::Stranger = problem {
        // Everything up to the last valid signature is verified, so the problem is after it.
        let (first, last) = (journey.vouched + 1, Some(journey.at.revision));
        return Finding { problem, offset, batch: None, first, last };
    }
    let batch = journey.in_batch.then_some(journey.batches + 1);
    Finding { problem, offset, batch, first: journey.at.revision + 1, last: journey.last }
}

/// The progress of a verification.
struct Journey {
    at: Base,
    batches: u64,
    heads: u64,
    /// The last revision covered by a valid signature.
    vouched: u64,
    newest: Option<SignedHead>,
    /// Whether the current frame is a batch. `last` is its last revision, once known.
    in_batch: bool,
    last: Option<u64>,
}

fn go<R: Read>(
    frames: &mut Frames<R>,
    trusted: &[[u8; 32]],
    journey: &mut Option<Journey>,
) -> Result<Report, Stop> {
    let found = |problem| Err(Stop::Found(problem));
    if frames.advance()? != Kind::Header {
        return found(Problem::Frame);
    }
    let text = text(&frames.content)?;
    let header = Header::parse(text).map_err(|error| Stop::Found(Problem::Text(error)))?;
    let hash = hash_of_header(text.as_bytes());
    if !trusted.is_empty() && !trusted.contains(&header.key) {
        return found(Problem::Stranger);
    }
    let journey = journey.insert(Journey {
        at: header.base.clone(),
        batches: 0,
        heads: 0,
        vouched: header.base.revision,
        newest: None,
        in_batch: false,
        last: None,
    });
    loop {
        // A corrupt frame is most likely a batch, so it is reported as one.
        (journey.in_batch, journey.last) = (journey.at.revision < header.last, None);
        let kind = frames.advance()?;
        journey.in_batch = kind == Kind::Batch;
        match kind {
            Kind::Header => return found(Problem::Frame),
            Kind::Batch => journey.batch(&frames.content).map_err(Stop::Found)?,
            Kind::Head => journey.head(self::text(&frames.content)?, &header)?,
            Kind::End => break,
        }
    }
    let end = End::parse(self::text(&frames.content)?);
    let end = end.map_err(|error| Stop::Found(Problem::Text(error)))?;
    let complete = journey.at.revision == header.last && end.batches == journey.batches;
    if !complete || end.header != hash {
        return found(Problem::End);
    }
    let Some(head) = journey.newest.clone().filter(|_| journey.vouched == header.last) else {
        return found(Problem::End);
    };
    if !end.holds(&header.key) {
        return found(Problem::Signature);
    }
    frames.finish()?;
    let events = journey.at.events - header.base.events;
    Ok(Report { head, batches: journey.batches, events, heads: journey.heads, header })
}

impl Journey {
    fn batch(&mut self, content: &[u8]) -> Result<(), Problem> {
        let (first, content) = content.split_first_chunk().ok_or(Problem::Frame)?;
        let (last, content) = content.split_first_chunk().ok_or(Problem::Frame)?;
        let (head, payload) = content.split_first_chunk::<32>().ok_or(Problem::Frame)?;
        let (first, last) = (u64::from_le_bytes(*first), u64::from_le_bytes(*last));
        // This is only the file's claim. The chain check below verifies it.
        self.last = Some(last).filter(|last| *last >= first && first == self.at.revision + 1);
        if first != self.at.revision.wrapping_add(1) || last < first {
            return Err(Problem::Gap);
        }
        let reached: Hash = chain(&self.at.chain, first, last, payload);
        if reached != *head {
            return Err(Problem::Chain);
        }
        let count = events::count(payload, first, last, self.at.moment).map_err(Problem::Events)?;
        self.at.tree.push(leaf(first, last, head), |_| {});
        self.at.revision = last;
        self.at.chain = reached;
        self.at.events = self.at.events.saturating_add(count.events);
        self.at.moment = count.moment;
        self.batches += 1;
        Ok(())
    }

    fn head(&mut self, text: &str, header: &Header) -> Result<(), Stop> {
        let found = |problem| Err(Stop::Found(problem));
        let signed = SignedHead::parse(text).map_err(|error| Stop::Found(Problem::Text(error)))?;
        if signed.key != header.key {
            return found(Problem::Stranger);
        }
        if !signed.holds() {
            return found(Problem::Signature);
        }
        let head = &signed.head;
        let said = (head.revision, head.batches, head.events, head.moment, head.chain, head.root);
        let tree = &self.at.tree;
        let Base { revision, events, moment, chain, .. } = self.at;
        let seen = (revision, tree.size(), events, moment, chain, tree.root());
        let origin: (&str, u64, u64, Jurisdiction) =
            (&head.cluster, head.incarnation, head.node, head.jurisdiction);
        let expected = (header.cluster.as_str(), header.incarnation, header.node, header.from);
        if said != seen || origin != expected {
            return found(Problem::Head);
        }
        self.vouched = revision;
        self.heads += 1;
        self.newest = Some(signed);
        Ok(())
    }
}

fn text(content: &[u8]) -> Result<&str, Stop> {
    let bounded = (content.len() <= TEXT_BYTES_MAX).then_some(content);
    let text = bounded.and_then(|content| std::str::from_utf8(content).ok());
    text.ok_or(Stop::Found(Problem::Frame))
}

#[cfg(test)]
mod tests;
