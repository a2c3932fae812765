//! Maps an `Idempotency-Key` to a request id, with the same result on every node.
//!
//! The ledger deduplicates requests by their UUIDv7, and evicts them by the timestamp in that UUID.
//! A key contains no timestamp, so the nodes must agree on when it was first seen. They do so
//! through the log:
//!
//! 1. Each attempt proposes a *claim*: a no-op whose request id consists of the current minute and
//!    a hash of the caller and the key. The ledger keeps its receipt like any other.
//! 2. The node then looks for the key's claims in every minute that the ledger retains. The claim
//!    with the lowest revision wins. The log is ordered, so every attempt sees the same winner,
//!    even when attempts race across a minute boundary or between nodes whose clocks differ.
//! 3. The request id is derived from the winning claim. It has that claim's timestamp, so both
//!    expire together.
//!
//! This adds no state to the ledger.

use crate::access::{Authentication, CallerIdentity};
use crate::errors::ApiError;
use crate::limits::IDEMPOTENCY_KEY_BYTES_MAX;
use crate::state::GatewayState;
use api::v1::ErrorReason;
use api::{FieldError, Problem};
use i18n::t;
use ledger::limits::{REQUEST_RETENTION_SECONDS, REQUEST_SKEW_SECONDS_MAX};
use ledger::model::{Author, Moment, RequestId, Role, is_uuid_v7};
use ledger::{Command, Operation, Outcome, Rejection, View};
use replica::{Consistency, Instant};
use sha2::{Digest, Sha256};
use uuid::{Builder, Uuid};

/// The granularity, in seconds, of the timestamps in claims (the log entries that record the use of
/// an idempotency key). Resolving a key takes one lookup per time slot, so shorter slots would mean
/// more lookups.
const CLAIM_TIME_STEP_SECONDS: u64 = 60;

/// Returns the request id for an `Idempotency-Key` header value. A UUIDv7 is its own request id.
pub(super) async fn request_id(
    gateway: &GatewayState,
    authentication: Authentication,
    header: &[u8],
    deadline: Instant,
) -> Result<Uuid, ApiError> {
    let key = strip_quotes(header)?;
    if let Some(id) = Uuid::try_parse_ascii(key).ok().filter(|id| is_uuid_v7(id.as_u128())) {
        return Ok(id);
    }
    let author = authentication.caller().map(|caller| caller.author);
    claim(gateway, authentication, &IdempotencyKeyHash::new(author, key), deadline).await
}

/// Returns the request ID for a key that all logins of the caller's facility share. A caller
/// without a facility shares it with no other.
pub(super) async fn shared_request_id(
    gateway: &GatewayState,
    authentication: Authentication,
    key: &[u8],
    deadline: Instant,
) -> Result<Uuid, ApiError> {
    let owner = authentication.caller().map(|caller| {
        caller.facility.map_or_else(|| caller.author.to_string(), |clues| clues.to_string())
    });
    let scope = format!("shared {}", owner.unwrap_or_default());
    claim(gateway, authentication, &IdempotencyKeyHash::in_scope(&scope, key), deadline).await
}

/// Records the use of a key, and returns its request ID.
async fn claim(
    gateway: &GatewayState,
    authentication: Authentication,
    key: &IdempotencyKeyHash,
    deadline: Instant,
) -> Result<Uuid, ApiError> {
    // Ignore an anonymous caller's idempotency key, because recording it would let anyone write to
    // the log. The only change that an anonymous caller can request is a sign-in, whose code is
    // single-use anyway.
    if authentication == Authentication::Anonymous {
        return Ok(Uuid::now_v7());
    }
    gateway.check_credentials(&CallerIdentity { authentication, ..CallerIdentity::default() })?;
    let applied = gateway
        .replica
        .propose(vec![key.claim(gateway.clock.now())], deadline)
        .await?
        .into_iter()
        .next()
        .ok_or(ErrorReason::OutcomeUnknown)?;
    let view = gateway.replica.read(Consistency::AtLeast(applied.revision), deadline).await?;
    key.resolve(&view).ok_or_else(|| match applied.outcome {
        Outcome::Rejected(rejection) => rejection.into(),
        Outcome::Done(_) => Rejection::RequestTooOld.into(),
    })
}

/// Returns the key in an `Idempotency-Key` header value, without the quotes that some clients put
/// around it.
fn strip_quotes(header: &[u8]) -> Result<&[u8], FieldError> {
    let inner = header.strip_prefix(b"\"").and_then(|rest| rest.strip_suffix(b"\""));
    let key = inner.unwrap_or(header);
    if (1..=IDEMPOTENCY_KEY_BYTES_MAX).contains(&key.len()) {
        return Ok(key);
    }
    let texts =
        t!("api-idempotency-key-length", idempotency_key_bytes_max = IDEMPOTENCY_KEY_BYTES_MAX);
    Err(FieldError::new("Idempotency-Key", Problem::MalformedValue(texts)))
}

/// The hash of an idempotency key together with its caller, because two callers may choose the same
/// key.
struct IdempotencyKeyHash([u8; 32]);

impl IdempotencyKeyHash {
    fn new(caller: Option<Author>, key: &[u8]) -> Self {
        Self::in_scope(&caller.map(|author| author.to_string()).unwrap_or_default(), key)
    }

    fn in_scope(scope: &str, key: &[u8]) -> Self {
        Self(
            Sha256::new()
                .chain_update(scope)
                .chain_update("\n")
                .chain_update(key)
                .finalize()
                .into(),
        )
    }

    /// Returns the claim for an attempt made at `now`: a no-op command that records the use of this
    /// key in the log. It is dated at the end of the current time slot, so that it is never dated
    /// before a restore from backup that preceded the attempt.
    fn claim(&self, now: Moment) -> Command {
        // The claim's receipt keeps a fingerprint of its author, and the request ID is derived from
        // that fingerprint. A random author therefore makes the request ID unpredictable even if
        // the key is guessable. This matters because video room names are derived from the request
        // ID.
        let nonce = Author { principal: Uuid::now_v7().as_u64_pair().1, role: Role::Citizen };
        let request = self.claim_id(now.seconds() / CLAIM_TIME_STEP_SECONDS + 1);
        Command { request, author: Some(nonce), ..Command::without_request_id(Operation::Tick) }
    }

    fn claim_id(&self, slot: u64) -> RequestId {
        RequestId::Unique(uuid_at(slot, &self.0).as_u128())
    }

    /// Returns the request ID for this idempotency key. It is derived from the key's earliest claim
    /// (the log entry that records its use) that the ledger still retains.
    fn resolve(&self, view: &View) -> Option<Uuid> {
        let now = view.moment().seconds();
        let oldest = now.saturating_sub(REQUEST_RETENTION_SECONDS) / CLAIM_TIME_STEP_SECONDS + 1;
        let slots = oldest..=(now + REQUEST_SKEW_SECONDS_MAX) / CLAIM_TIME_STEP_SECONDS + 1;
        let claims =
            slots.filter_map(|slot| Some((slot, view.cached_outcome(&self.claim_id(slot))?)));
        let (slot, first) = claims.min_by_key(|(_, receipt)| receipt.revision)?;
        let hash = Sha256::new().chain_update(self.0).chain_update(first.fingerprint.to_be_bytes());
        Some(uuid_at(slot, &hash.finalize().into()))
    }
}

/// Returns a UUIDv7 whose timestamp is the start of time slot `slot` and whose random bits come
/// from `hash`.
fn uuid_at(slot: u64, hash: &[u8; 32]) -> Uuid {
    let random = std::array::from_fn(|index| hash[index]);
    Builder::from_unix_timestamp_millis(slot * CLAIM_TIME_STEP_SECONDS * 1_000, &random).into_uuid()
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::Ledger;

    /// The last second of a minute.
    const END_OF_MINUTE_SECONDS: u64 = 1_800_000_059;

    /// Commits a claim (the log entry that records the use of an idempotency key) from a node whose
    /// clock reads `clock`. The entry gets the timestamp `now`. Returns the key's request ID.
    fn commit_claim(ledger: &mut Ledger, key: &IdempotencyKeyHash, clock: u64, now: u64) -> Uuid {
        let claim = key.claim(Moment::from_seconds(clock));
        let mut events = Vec::new();
        ledger.apply(Moment::from_seconds(now), &[claim], &mut events);
        assert!(events.is_empty(), "a claim changes nothing else");
        key.resolve(ledger).expect("the key is claimed")
    }

    #[test]
    fn key_keeps_its_request_id_for_a_day() {
        let mut ledger = Ledger::default();
        let key = IdempotencyKeyHash::new(None, b"order-17");
        let first = commit_claim(&mut ledger, &key, END_OF_MINUTE_SECONDS, END_OF_MINUTE_SECONDS);
        assert!(is_uuid_v7(first.as_u128()));
        for later in [0, 1, 60, 3_600, REQUEST_RETENTION_SECONDS]
            .map(|seconds| END_OF_MINUTE_SECONDS + seconds)
        {
            assert_eq!(commit_claim(&mut ledger, &key, later, later), first, "{later}");
        }
        let expired = END_OF_MINUTE_SECONDS + REQUEST_RETENTION_SECONDS + CLAIM_TIME_STEP_SECONDS;
        assert_ne!(commit_claim(&mut ledger, &key, expired, expired), first);
    }

    #[test]
    fn first_committed_claim_wins_despite_clock_skew() {
        for clocks in [
            [END_OF_MINUTE_SECONDS, END_OF_MINUTE_SECONDS + 1],
            [END_OF_MINUTE_SECONDS + 1, END_OF_MINUTE_SECONDS],
            [END_OF_MINUTE_SECONDS + 200, END_OF_MINUTE_SECONDS - 200],
        ] {
            let mut ledger = Ledger::default();
            let key = IdempotencyKeyHash::new(None, b"order-17");
            let [first, second] = clocks
                .map(|clock| commit_claim(&mut ledger, &key, clock, END_OF_MINUTE_SECONDS + 1));
            assert_eq!(first, second, "{clocks:?}");
        }
    }

    #[test]
    fn request_ids_differ_by_caller_and_are_not_predictable() {
        let key =
            |principal| IdempotencyKeyHash::new(Some(Author { principal, role: Role::Desk }), b"1");
        let mut ledger = Ledger::default();
        let first =
            commit_claim(&mut ledger, &key(1), END_OF_MINUTE_SECONDS, END_OF_MINUTE_SECONDS);
        assert_ne!(
            commit_claim(&mut ledger, &key(2), END_OF_MINUTE_SECONDS, END_OF_MINUTE_SECONDS),
            first
        );
        assert_ne!(
            commit_claim(
                &mut Ledger::default(),
                &key(1),
                END_OF_MINUTE_SECONDS,
                END_OF_MINUTE_SECONDS
            ),
            first
        );
    }
}
