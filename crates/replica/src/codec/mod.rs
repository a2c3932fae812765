//! Encodes and decodes log entries, journal events, responses between nodes, and checkpoints.
//!
//! Start at [`encode_command`], [`assemble_entry`] and [`decode_entry`]. The format is protobuf,
//! but the ledger's types are written and read field by field, from tables (`operation`, `outcome`,
//! `event`, `record`). Every node decodes every command, and going through generated messages would
//! double the allocations. The same tables generate the published schema,
//! `proto/cupo/internal/v1/stored.proto`, against which the tests check random values.
//!
//! Invariants: every encoded value decodes to an equal value. Equal values have equal bytes.
//! Decoding any bytes gives a value or a [`DecodeError`], and allocates at most a constant multiple
//! of their length.
//!
//! Not covered here: checksums (see `store`), compression, and validation of commands.

mod care;
mod changes;
mod command;
mod coordination;
mod details;
mod diversion;
mod error;
mod event;
mod field;
mod incident;
pub mod limits;
mod message;
mod model;
mod offline;
mod operation;
mod outcome;
mod patient_messages;
mod people;
mod presence;
mod read_event;
mod record;
mod recovery;
mod referral;
mod schedule;
mod staff;
mod value;
mod wire;

#[cfg(test)]
mod tests;

pub use command::{
    assemble_entry, decode_command, decode_entry, encode_command, encode_commands, encode_entry,
};
pub use error::{DecodeError, FieldPath};
pub(crate) use event::decode_event_at;
pub use event::{decode_events, encode_events};
pub use outcome::{decode_applied, encode_applied};
pub(crate) use record::{
    ChunkWriter, Record, StreamReceipt, decode_meta, encode_meta, read_chunk, split_chunk,
};

/// The format version that this binary writes in every top-level message, and the newest that it
/// reads.
pub const FORMAT: u32 = 1;
