//! Preallocates a segment with zeros, so that a sync writes only the records' bytes.
//!
//! Where a file grows, each sync must also commit its new size and place, which takes as long
//! again; over zeros that are durable already it need not. They go with a sync that is due anyway.
//! The last segment alone may end in them, and none lie beyond the size at which it is followed by
//! another.

use super::Segments;
use crate::error::StoreError;
use crate::limits::ZEROS_SYNCS_MIN;

impl Segments {
    /// Lays the next zeros when the records have used up the last, for the coming sync to make
    /// durable. A disk without room for them keeps what it has for the records.
    pub(super) fn lay_zeros(&mut self) -> Result<(), StoreError> {
        let (active, step) = (&mut self.active, self.stream.zeros_bytes);
        let end = (active.written + step).min(self.stream.segment_bytes);
        let is_due = active.written >= active.zeros_due && active.written < end;
        let is_worth_it = (active.written - active.synced) * ZEROS_SYNCS_MIN <= step;
        if !is_due || !is_worth_it {
            return Ok(());
        }
        active.zeros_due = end;
        let length = usize::try_from(end - active.written).expect("a step fits memory");
        if active.file.write_at(active.written, &vec![0; length]).is_err() {
            active.file.truncate(active.written)?;
        }
        Ok(())
    }

    /// Cuts the active segment to its records, durably: a complete one has nothing else.
    pub(super) fn cut_zeros(&mut self) -> Result<(), StoreError> {
        if self.active.zeros_due > self.active.written {
            self.active.file.truncate(self.active.written)?;
            let synced = self.active.file.sync();
            self.noting_failure(synced)?;
            self.active.zeros_due = self.active.written;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests;
