//! Interleaves two measurements, so that changes in machine speed and leftover state affect both
//! equally.

use super::measure::Measure;
use std::time::Duration;

/// Duration of one measurement's slice.
const TURN: Duration = Duration::from_secs(1);

/// Alternates between two measurements until each has run for `seconds`. Each call receives the
/// duration of its slice.
///
/// # Errors
/// Returns the first error of either measurement.
pub async fn in_turns<E>(
    seconds: Duration,
    mut one: impl AsyncFnMut(Duration) -> Result<Measure, E>,
    mut other: impl AsyncFnMut(Duration) -> Result<Measure, E>,
) -> Result<(Measure, Measure), E> {
    let turns = u32::try_from(seconds.as_millis().div_ceil(TURN.as_millis())).unwrap_or(u32::MAX);
    let turn = seconds / turns.max(1);
    let (mut first, mut second) = (Measure::new(), Measure::new());
    for _ in 0..turns {
        first.then(&one(turn).await?);
        second.then(&other(turn).await?);
    }
    Ok((first, second))
}
