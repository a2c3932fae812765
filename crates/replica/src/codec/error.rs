//! Decoding errors and their locations.

use prost::DecodeError as WireError;
use std::fmt;

/// The path from the top-level message to a field, such as `entry.commands.act.Hold.items`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FieldPath(Vec<&'static str>);

impl fmt::Display for FieldPath {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // Names were pushed while the error propagated, so the innermost is first.
        for (index, name) in self.0.iter().rev().enumerate() {
            if index > 0 {
                f.write_str(".")?;
            }
            f.write_str(name)?;
        }
        Ok(())
    }
}

/// The reason why bytes could not be decoded.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum DecodeError {
    /// The bytes were written by a newer version, and use something that this one does not support.
    #[error(
        "{field} {number} was written by a newer version of cupo than this one; \
         upgrade this node"
    )]
    Newer {
        /// The field (a format version, enum or oneof) that has the unknown number.
        field: FieldPath,
        /// The unknown number.
        number: u64,
    },
    /// The bytes are not valid protobuf, or are a message of another type.
    #[error("{field} is truncated or has the wrong type; the data is corrupt")]
    Malformed {
        /// The malformed field.
        field: FieldPath,
    },
    /// A required field is missing.
    #[error("{field} is missing; the data is corrupt or is another message type")]
    Missing {
        /// The missing field.
        field: FieldPath,
    },
    /// A number or text is not valid for its type.
    #[error("{field} has a value out of range; the data is corrupt")]
    OutOfBounds {
        /// The field with the invalid value.
        field: FieldPath,
    },
    /// A size or count exceeds its limit.
    #[error("{field} has {size}; at most {size_max} are allowed")]
    TooLarge {
        /// The field that is too large.
        field: FieldPath,
        /// The actual size or count.
        size: usize,
        /// The maximum size or count.
        size_max: usize,
    },
}

impl DecodeError {
    /// Prepends `name` to the error's field path.
    #[cold]
    #[must_use]
    pub(super) fn within(mut self, name: &'static str) -> Self {
        match &mut self {
            Self::Newer { field, .. }
            | Self::Malformed { field }
            | Self::Missing { field }
            | Self::OutOfBounds { field }
            | Self::TooLarge { field, .. } => field.0.push(name),
        }
        self
    }

    pub(super) fn malformed() -> Self {
        Self::Malformed { field: FieldPath::default() }
    }

    pub(super) fn missing() -> Self {
        Self::Missing { field: FieldPath::default() }
    }

    pub(super) fn out_of_bounds() -> Self {
        Self::OutOfBounds { field: FieldPath::default() }
    }

    pub(super) fn newer(number: u64) -> Self {
        Self::Newer { field: FieldPath::default(), number }
    }

    /// Fails if `size` exceeds `size_max`.
    pub(super) fn check_size(what: &'static str, size: usize, size_max: usize) -> Result<(), Self> {
        if size <= size_max {
            return Ok(());
        }
        Err(Self::TooLarge { field: FieldPath(vec![what]), size, size_max })
    }
}

impl From<WireError> for DecodeError {
    fn from(_: WireError) -> Self {
        Self::malformed()
    }
}

/// Adds a field's name to the path of a result's error. With a closure for `map_err`, each of the
/// thousands of fields would compile its own copy of it.
#[inline]
pub(super) fn within<T>(
    name: &'static str,
    result: Result<T, DecodeError>,
) -> Result<T, DecodeError> {
    match result {
        Ok(value) => Ok(value),
        Err(error) => Err(error.within(name)),
    }
}
