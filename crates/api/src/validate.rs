//! Checks that many request fields share: enum values, ranges and list lengths.

use crate::input::{FieldError, Problem};

/// Converts the number in an enum field with the target type's `from_number`.
///
/// # Errors
/// Fails if the number is undefined.
pub fn parse_enum<T>(
    field: &str,
    actual: i32,
    from_number: fn(u8) -> Option<T>,
) -> Result<T, FieldError> {
    let value = u8::try_from(actual).ok().and_then(from_number);
    value.ok_or_else(|| FieldError::new(field, Problem::UndefinedEnumValue { actual }))
}

/// Converts a number to `u16`, checking that it is in `min..=max`.
///
/// # Errors
/// Fails if it is out of range.
pub fn check_range(
    field: &str,
    actual: impl Into<i64>,
    min: u16,
    max: u16,
) -> Result<u16, FieldError> {
    let actual = actual.into();
    let problem = Problem::OutOfRange { actual, min: min.into(), max: max.into() };
    let value = u16::try_from(actual).ok().filter(|number| (min..=max).contains(number));
    value.ok_or_else(|| FieldError::new(field, problem))
}

/// Checks the length of a list that may be empty.
///
/// # Errors
/// Fails if it has more than `max` items.
pub fn check_max_count(field: &str, actual: usize, max: usize) -> Result<(), FieldError> {
    if actual > max {
        return Err(FieldError::new(field, Problem::TooManyItems { actual, max }));
    }
    Ok(())
}

/// Checks the length of a required list.
///
/// # Errors
/// Fails if it is empty or has more than `max` items.
pub fn check_count(field: &str, actual: usize, max: usize) -> Result<(), FieldError> {
    match actual {
        0 => Err(FieldError::new(field, Problem::Missing)),
        _ => check_max_count(field, actual, max),
    }
}

/// Narrows a number to the smaller integer type that the ledger stores.
pub(crate) fn narrow<T>(field: &str, value: u32) -> Result<T, FieldError>
where
    T: TryFrom<u32> + Bounded,
{
    T::try_from(value).map_err(|_| {
        let problem = Problem::OutOfRange { actual: i64::from(value), min: 0, max: T::MAX_VALUE };
        FieldError::new(field, problem)
    })
}

/// An integer type with a known maximum.
pub(crate) trait Bounded {
    const MAX_VALUE: i64;
}

impl Bounded for u8 {
    const MAX_VALUE: i64 = Self::MAX as i64;
}

impl Bounded for u16 {
    const MAX_VALUE: i64 = Self::MAX as i64;
}
