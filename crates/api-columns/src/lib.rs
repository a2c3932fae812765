//! The API's messages as rows of data: their column keys, enum codes and labels. `output` prints
//! them, and `input` accepts the same words.
//!
//! Start at [`tables`].
//!
//! Must not use: the terminal, files, the network.

mod formats;
pub mod tables;

pub use formats::{
    Cell, Column, Row, Rows, TableSchema, concat_columns, escape_formula, local_time,
    local_time_key, record_fields, time_columns, unescape_formula,
};
