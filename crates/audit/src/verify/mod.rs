//! Verifies an export in one pass, holding one batch in memory at a time.

use crate::chain::{Hash, next_chain_head};
use crate::events;
use crate::export::{BaseState, Header, Trailer, hash_of_header};
use crate::finding::{Finding, Problem, VerifyError};
use crate::frame::{FrameError, FrameReader, Kind};
use crate::head::SignedHead;
use crate::jurisdiction::Jurisdiction;
use crate::limits::RESTORE_GAP_REVISIONS_MIN;
use crate::limits::TEXT_BYTES_MAX;
use crate::tree::leaf_hash;
use std::io::Read;

/// The summary of a valid export.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    /// The export's header.
    pub header: Header,
    /// The node's signed statement of the journal's state after the last batch.
    pub head: SignedHead,
    /// The number of batches in the export.
    pub batches: u64,
    /// The number of events in those batches.
    pub events: u64,
    /// The number of signed heads (signed statements of the journal's state) in the export. All of
    /// them were verified.
    pub head_count: u64,
}

/// Verifies an export: every checksum, every link of the chain, the order of revisions and
/// timestamps, every signed head against the tree over the preceding batches, and that no batch is
/// missing at the start or the end. If `trusted` is not empty, one of its keys must have signed the
/// export. Otherwise the export is checked against the key in its header, which the caller must
/// authenticate by other means.
///
/// # Errors
/// The problem and its location, or a read error.
pub fn verify(input: impl Read, trusted: &[[u8; 32]]) -> Result<Report, VerifyError> {
    let mut frames = match FrameReader::new(input) {
        Ok(frames) => frames,
        Err(FrameError::Read(error)) => return Err(error.into()),
        Err(FrameError::Invalid(problem)) => {
            let finding =
                Finding { problem, offset: 0, batch: None, first_revision: 1, last_revision: None };
            return Err(VerifyError::Invalid(finding));
        }
    };
    let mut progress = None;
    match verify_frames(&mut frames, trusted, &mut progress) {
        Ok(report) => Ok(report),
        Err(FrameError::Read(error)) => Err(error.into()),
        Err(FrameError::Invalid(problem)) => {
            Err(VerifyError::Invalid(locate_problem(problem, frames.offset, progress.as_ref())))
        }
    }
}

/// Returns a finding with the batch and revisions that a problem affects, based on how far
/// verification got.
fn locate_problem(problem: Problem, offset: u64, progress: Option<&Progress>) -> Finding {
    let Some(progress) = progress else {
        return Finding { problem, offset, batch: None, first_revision: 1, last_revision: None };
    };
    if let Problem::HeadMismatch | Problem::InvalidSignature | Problem::UntrustedKey = problem {
        // Everything up to the last valid signature is verified, so the problem lies in the
        // revisions after that signature.
        let first_revision = progress.signed_through + 1;
        let last_revision = Some(progress.state.revision);
        return Finding { problem, offset, batch: None, first_revision, last_revision };
    }
    let batch = progress.in_batch.then_some(progress.batches + 1);
    Finding {
        problem,
        offset,
        batch,
        first_revision: progress.state.revision + 1,
        last_revision: progress.batch_last_revision,
    }
}

/// The progress of a verification.
struct Progress {
    state: BaseState,
    /// The earliest timestamp that the next event may have. Only a restore sets the time back.
    earliest_moment: u64,
    batches: u64,
    head_count: u64,
    /// The last revision covered by a valid signature.
    signed_through: u64,
    newest_head: Option<SignedHead>,
    /// Whether the current frame is a batch. If so, `batch_last_revision` holds the batch's last
    /// revision as soon as that has been read.
    in_batch: bool,
    batch_last_revision: Option<u64>,
}

fn verify_frames<R: Read>(
    frames: &mut FrameReader<R>,
    trusted: &[[u8; 32]],
    progress: &mut Option<Progress>,
) -> Result<Report, FrameError> {
    let fail = |problem| Err(FrameError::Invalid(problem));
    if frames.advance()? != Kind::Header {
        return fail(Problem::InvalidFrame);
    }
    let text = frame_text(&frames.content)?;
    let header =
        Header::parse(text).map_err(|error| FrameError::Invalid(Problem::MalformedText(error)))?;
    let hash = hash_of_header(text.as_bytes());
    if !trusted.is_empty() && !trusted.contains(&header.public_key) {
        return fail(Problem::UntrustedKey);
    }
    // The header does not say whether the batch before the export was that of a restore.
    let may_follow_restore = header.incarnation > 1;
    let progress = progress.insert(Progress {
        state: header.base.clone(),
        earliest_moment: if may_follow_restore { 0 } else { header.base.moment },
        batches: 0,
        head_count: 0,
        signed_through: header.base.revision,
        newest_head: None,
        in_batch: false,
        batch_last_revision: None,
    });
    loop {
        // If more batches are expected, assume that the next frame is a batch until it has been
        // read. If the frame turns out to be unreadable, the error then names the batch that was
        // most likely damaged.
        progress.in_batch = progress.state.revision < header.last_revision;
        progress.batch_last_revision = None;
        let kind = frames.advance()?;
        progress.in_batch = kind == Kind::Batch;
        match kind {
            Kind::Header => return fail(Problem::InvalidFrame),
            Kind::Batch => progress.check_batch(&frames.content).map_err(FrameError::Invalid)?,
            Kind::Head => progress.check_head(frame_text(&frames.content)?, &header)?,
            Kind::End => break,
        }
    }
    let end = Trailer::parse(frame_text(&frames.content)?)
        .map_err(|error| FrameError::Invalid(Problem::MalformedText(error)))?;
    let complete =
        progress.state.revision == header.last_revision && end.batch_count == progress.batches;
    if !complete || end.header_hash != hash {
        return fail(Problem::TrailerMismatch);
    }
    if progress.signed_through != header.last_revision {
        return fail(Problem::TrailerMismatch);
    }
    let Some(head) = progress.newest_head.clone() else {
        return fail(Problem::TrailerMismatch);
    };
    if !end.is_signed_by(&header.public_key) {
        return fail(Problem::InvalidSignature);
    }
    frames.finish()?;
    let events = progress.state.event_count - header.base.event_count;
    Ok(Report { head, batches: progress.batches, events, head_count: progress.head_count, header })
}

impl Progress {
    fn check_batch(&mut self, content: &[u8]) -> Result<(), Problem> {
        let (first, content) = content.split_first_chunk().ok_or(Problem::InvalidFrame)?;
        let (last, content) = content.split_first_chunk().ok_or(Problem::InvalidFrame)?;
        let (head, payload) = content.split_first_chunk::<32>().ok_or(Problem::InvalidFrame)?;
        let first = u64::from_le_bytes(*first);
        let last = u64::from_le_bytes(*last);
        // Remember the batch's last revision for error reports. So far it is only what the file
        // claims; the chain check below verifies it.
        self.batch_last_revision =
            Some(last).filter(|last| *last >= first && first == self.state.revision + 1);
        if first != self.state.revision.wrapping_add(1) || last < first {
            return Err(Problem::RevisionGap);
        }
        let computed_head: Hash = next_chain_head(&self.state.chain_head, first, last, payload);
        if computed_head != *head {
            return Err(Problem::ChainMismatch);
        }
        let count = events::summarize_events(payload, first, last, self.earliest_moment)
            .map_err(Problem::InconsistentEvents)?;
        self.state.tree.push(leaf_hash(first, last, head), |_| {});
        self.state.revision = last;
        self.state.chain_head = computed_head;
        self.state.event_count = self.state.event_count.saturating_add(count.event_count);
        if count.event_count > 0 {
            self.state.moment = count.moment;
            self.earliest_moment = count.moment;
        } else if last - first >= RESTORE_GAP_REVISIONS_MIN {
            self.earliest_moment = 0;
        }
        self.batches += 1;
        Ok(())
    }

    fn check_head(&mut self, text: &str, header: &Header) -> Result<(), FrameError> {
        let fail = |problem| Err(FrameError::Invalid(problem));
        let signed = SignedHead::parse(text)
            .map_err(|error| FrameError::Invalid(Problem::MalformedText(error)))?;
        if signed.key != header.public_key {
            return fail(Problem::UntrustedKey);
        }
        if !signed.is_valid() {
            return fail(Problem::InvalidSignature);
        }
        let head = &signed.head;
        let claimed =
            (head.revision, head.batches, head.events, head.moment, head.chain, head.root);
        let tree = &self.state.tree;
        let BaseState { revision, event_count, moment, chain_head, .. } = self.state;
        let computed = (revision, tree.size(), event_count, moment, chain_head, tree.root());
        let origin: (&str, u64, u64, Jurisdiction) =
            (&head.cluster, head.incarnation, head.node, head.jurisdiction);
        let expected = (header.cluster.as_str(), header.incarnation, header.node, header.from);
        if claimed != computed || origin != expected {
            return fail(Problem::HeadMismatch);
        }
        self.signed_through = revision;
        self.head_count += 1;
        self.newest_head = Some(signed);
        Ok(())
    }
}

fn frame_text(content: &[u8]) -> Result<&str, FrameError> {
    let bounded = (content.len() <= TEXT_BYTES_MAX).then_some(content);
    let text = bounded.and_then(|content| std::str::from_utf8(content).ok());
    text.ok_or(FrameError::Invalid(Problem::InvalidFrame))
}

#[cfg(test)]
mod tests;
