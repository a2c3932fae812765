//! A call's deadline and language.

use super::Who;
use crate::errors::Complaint;
use crate::language;
use crate::limits::{WAY_BACK_MAX, WAY_BACK_SHARE};
use crate::settings::Settings;
use i18n::Language;
use ledger::model::Moment;
use replica::{Clock, Instant};
use std::fmt::Display;
use std::time::Duration;
use tonic::metadata::{MetadataMap, MetadataValue};
use tonic::{Code, Response, Status};
use wire::v1;
use wire::v1::ErrorReason;

/// The context of a call, known before its request is read.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Call {
    /// The caller's language.
    pub language: Language,
    /// The deadline for sending the response.
    pub until: Instant,
    /// The same deadline in cluster time, for the ledger.
    pub not_after: Moment,
    /// The default deadline, when the call carried none.
    default: Option<Duration>,
    /// The caller.
    pub who: Who,
}

/// How much of a call's deadline has passed before its service runs.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Waited {
    /// The time in admission, which counts against the default deadline.
    pub queued: Duration,
    /// When the call arrived. A caller's own deadline counts from here, so it includes reading the
    /// body and resolving an idempotency key.
    pub arrival: Option<Instant>,
}

impl Call {
    /// Reads a call's metadata.
    pub fn begin(
        metadata: &MetadataMap,
        Waited { queued, arrival }: Waited,
        settings: &Settings,
        clock: &dyn Clock,
    ) -> Result<Self, Status> {
        let text = |key| metadata.get(key).and_then(|value| value.to_str().ok());
        let language = language::asked(text("accept-language"));
        let refuse = |complaint: Complaint| complaint.status(language);
        let given = text("grpc-timeout").and_then(timeout);
        let default = given.is_none().then_some(settings.deadline_default);
        let (max, required) = (settings.deadline_max, settings.deadline_required);
        let length = match given {
            None if required => return Err(refuse(ErrorReason::DeadlineMissing.into())),
            None => settings.deadline_default,
            Some(length) if length > max => {
                let facts: [(&str, &dyn Display); 1] = [("maxSeconds", &max.as_secs())];
                return Err(refuse(Complaint::with(ErrorReason::DeadlineTooLong, &facts)));
            }
            Some(length) => length,
        };
        let waited = given.and(arrival).map_or(queued, |arrival| arrival.elapsed());
        let length = length.saturating_sub(waited + WAY_BACK_MAX.min(length / WAY_BACK_SHARE));
        let micros = u64::try_from(length.as_micros()).unwrap_or(u64::MAX);
        let not_after = clock.now().micros().saturating_add(micros);
        Ok(Self {
            language,
            until: Instant::now() + length,
            not_after: Moment::from_micros(not_after),
            default,
            who: Who::default(),
        })
    }

    /// Returns a copy with the given caller.
    pub const fn made_by(self, who: Who) -> Self {
        Self { who, ..self }
    }

    /// Returns a copy with the author that the request message specifies.
    pub fn by(&self, author: Option<&v1::Author>) -> Result<Self, Complaint> {
        let author = self.who.author(author)?;
        Ok(self.made_by(Who { author, ..self.who }))
    }

    /// Converts a result to the gRPC response, localizing any error.
    pub fn answer<T>(&self, result: Result<T, Complaint>) -> Result<Response<T>, Status> {
        let mut response = Response::new(result.map_err(|wrong| {
            if wrong.code() == Code::Internal {
                tracing::error!(?wrong, "request failed with an internal error");
            }
            wrong.status(self.language)
        })?);
        if let Some(length) = self.default {
            let seconds = MetadataValue::from(length.as_secs());
            response.metadata_mut().insert("x-cupo-deadline-default", seconds);
        }
        Ok(response)
    }
}

/// Parses `grpc-timeout`: at most eight digits and a unit.
pub(crate) fn timeout(text: &str) -> Option<Duration> {
    let (digits, unit) = text.split_at_checked(text.len().checked_sub(1)?)?;
    if digits.is_empty() || digits.len() > 8 || !digits.bytes().all(|b| b.is_ascii_digit()) {
        return None;
    }
    let number: u64 = digits.parse().ok()?;
    Some(match unit {
        "H" => Duration::from_secs(number * 3_600),
        "M" => Duration::from_secs(number * 60),
        "S" => Duration::from_secs(number),
        "m" => Duration::from_millis(number),
        "u" => Duration::from_micros(number),
        "n" => Duration::from_nanos(number),
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn queue_time_counts_against_the_default_deadline() {
        let (settings, clock) = (Settings::default(), replica::SystemClock::default());
        let queued = settings.deadline_default - Duration::from_secs(1);
        let waited = Waited { queued, arrival: None };
        let call =
            Call::begin(&MetadataMap::new(), waited, &settings, &clock).expect("valid metadata");
        assert!(call.not_after <= clock.now().plus_seconds(1));
    }

    #[tokio::test(start_paused = true)]
    async fn explicit_deadline_counts_from_arrival() {
        let (settings, clock) = (Settings::default(), replica::SystemClock::default());
        let waited = Waited { queued: Duration::ZERO, arrival: Some(Instant::now()) };
        tokio::time::advance(Duration::from_secs(4)).await;
        let mut metadata = MetadataMap::new();
        metadata.insert("grpc-timeout", MetadataValue::from_static("5S"));
        let call = Call::begin(&metadata, waited, &settings, &clock).expect("a valid deadline");
        assert!(call.not_after <= clock.now().plus_seconds(1));
    }

    #[test]
    fn grpc_timeout_header_is_parsed() {
        #[track_caller]
        fn check(text: &str, expected: Option<Duration>) {
            assert_eq!(timeout(text), expected, "{text}");
        }
        check("2H", Some(Duration::from_secs(7_200)));
        check("3M", Some(Duration::from_secs(180)));
        check("10S", Some(Duration::from_secs(10)));
        check("250m", Some(Duration::from_millis(250)));
        check("99999999u", Some(Duration::from_micros(99_999_999)));
        check("0n", Some(Duration::ZERO));
        check("100000000m", None);
        check("S", None);
        check("", None);
        check("1", None);
        check("-1S", None);
        check("1é", None);
    }
}
