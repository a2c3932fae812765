//! A call's deadline and language.

use super::admitted::AdmissionDelay;
use crate::access::CallerIdentity;
use crate::errors::ApiError;
use crate::language;
use crate::limits::{RESPONSE_MARGIN_DIVISOR, RESPONSE_MARGIN_MAX};
use crate::settings::Settings;
use api::v1;
use api::v1::ErrorReason;
use i18n::Language;
use ledger::model::Moment;
use replica::{Clock, Instant};
use std::fmt::Display;
use std::time::Duration;
use tonic::metadata::{MetadataMap, MetadataValue};
use tonic::{Code, Extensions, Response, Status};

/// The context of a call, known before its request is read.
#[derive(Clone, Copy, Debug)]
pub(crate) struct CallContext {
    /// The caller's language.
    pub language: Language,
    /// The deadline for sending the response.
    pub deadline: Instant,
    /// The call's deadline as a cluster timestamp, after which the ledger rejects the call's
    /// commands.
    pub not_after: Moment,
    /// The default timeout that was applied because the call specified none; `None` if the call
    /// specified its own.
    default_timeout: Option<Duration>,
    /// The caller.
    pub caller: CallerIdentity,
}

impl CallContext {
    /// Reads a call's metadata.
    pub fn begin(
        metadata: &MetadataMap,
        AdmissionDelay { queued, arrival }: AdmissionDelay,
        settings: &Settings,
        clock: &dyn Clock,
    ) -> Result<Self, Status> {
        let text = |key| metadata.get(key).and_then(|value| value.to_str().ok());
        let language = language::negotiate(text("accept-language"));
        let reject = |error: ApiError| error.status(language);
        let requested = text("grpc-timeout").and_then(parse_grpc_timeout);
        let default_timeout = requested.is_none().then_some(settings.deadline_default);
        let max = settings.deadline_max;
        let duration = match requested {
            None => settings.deadline_default,
            Some(duration) if duration > max => {
                let metadata_values: [(&str, &dyn Display); 1] = [("maxSeconds", &max.as_secs())];
                return Err(reject(ApiError::with_metadata(
                    ErrorReason::DeadlineTooLong,
                    &metadata_values,
                )));
            }
            Some(duration) => duration,
        };
        let waited = requested.and(arrival).map_or(queued, |arrival| arrival.elapsed());
        let duration = duration
            .saturating_sub(waited + RESPONSE_MARGIN_MAX.min(duration / RESPONSE_MARGIN_DIVISOR));
        let micros = u64::try_from(duration.as_micros()).unwrap_or(u64::MAX);
        let not_after = clock.now().micros().saturating_add(micros);
        Ok(Self {
            language,
            deadline: Instant::now() + duration,
            not_after: Moment::from_micros(not_after),
            default_timeout,
            caller: CallerIdentity::default(),
        })
    }

    /// Returns a copy whose deadline is `timeout` from `now`, for the next message of a stream.
    pub fn renewed(self, timeout: Duration, now: Moment) -> Self {
        let not_after = now.plus_seconds(timeout.as_secs().max(1));
        Self { deadline: Instant::now() + timeout, not_after, ..self }
    }

    /// Returns a copy with the given caller.
    pub const fn with_caller(self, caller: CallerIdentity) -> Self {
        Self { caller, ..self }
    }

    /// Returns a copy with the author that the request message specifies.
    pub fn with_author(&self, author: Option<&v1::Author>) -> Result<Self, ApiError> {
        let author = self.caller.resolve_author(author)?;
        Ok(self.with_caller(CallerIdentity { author, ..self.caller }))
    }

    /// Converts a result to the gRPC response, localizing any error.
    pub fn respond<T>(&self, result: Result<T, ApiError>) -> Result<Response<T>, Status> {
        match result {
            Ok(message) => Ok(Response::from_parts(self.metadata(), message, Extensions::new())),
            Err(error) => Err(self.status(&error)),
        }
    }

    fn metadata(&self) -> MetadataMap {
        let mut metadata = MetadataMap::new();
        if let Some(duration) = self.default_timeout {
            metadata.insert("x-cupo-deadline-default", MetadataValue::from(duration.as_secs()));
        }
        metadata
    }

    fn status(&self, error: &ApiError) -> Status {
        if error.code() == Code::Internal {
            tracing::error!(?error, "request failed with an internal error");
        }
        error.status(self.language)
    }
}

/// Parses `grpc-timeout`: at most eight digits and a unit.
pub(crate) fn parse_grpc_timeout(text: &str) -> Option<Duration> {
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
        let settings = Settings::default();
        let clock = replica::SystemClock::default();
        let queued = settings.deadline_default - Duration::from_secs(1);
        let waited = AdmissionDelay { queued, arrival: None };
        let call = CallContext::begin(&MetadataMap::new(), waited, &settings, &clock)
            .expect("valid metadata");
        assert!(call.not_after <= clock.now().plus_seconds(1));
    }

    #[tokio::test(start_paused = true)]
    async fn explicit_deadline_counts_from_arrival() {
        let settings = Settings::default();
        let clock = replica::SystemClock::default();
        let waited = AdmissionDelay { queued: Duration::ZERO, arrival: Some(Instant::now()) };
        tokio::time::advance(Duration::from_secs(4)).await;
        let mut metadata = MetadataMap::new();
        metadata.insert("grpc-timeout", MetadataValue::from_static("5S"));
        let call =
            CallContext::begin(&metadata, waited, &settings, &clock).expect("a valid deadline");
        assert!(call.not_after <= clock.now().plus_seconds(1));
    }

    #[test]
    fn grpc_timeout_header_is_parsed() {
        #[track_caller]
        fn assert_timeout(text: &str, expected: Option<Duration>) {
            assert_eq!(parse_grpc_timeout(text), expected, "{text}");
        }
        assert_timeout("2H", Some(Duration::from_secs(7_200)));
        assert_timeout("3M", Some(Duration::from_secs(180)));
        assert_timeout("10S", Some(Duration::from_secs(10)));
        assert_timeout("250m", Some(Duration::from_millis(250)));
        assert_timeout("99999999u", Some(Duration::from_micros(99_999_999)));
        assert_timeout("0n", Some(Duration::ZERO));
        assert_timeout("100000000m", None);
        assert_timeout("S", None);
        assert_timeout("", None);
        assert_timeout("1", None);
        assert_timeout("-1S", None);
        assert_timeout("1é", None);
    }
}
