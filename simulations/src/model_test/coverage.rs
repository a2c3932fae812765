//! Tracks which outcomes of which operations were reached.

use super::outcomes::{rare_outcomes, required_outcomes};
use ledger::{Operation, Outcome, Rejection};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

/// Documented outcomes that the model test cannot reach, with the reason.
const UNREACHABLE_OUTCOMES: &[(&str, &str, &str)] = &[
    ("(each)", "Internal", "an internal check; only a bug in the ledger triggers it"),
    (
        "(each)",
        "UpgradeUnfinished",
        "few operations and fields need more than the first feature level",
    ),
    ("PutFacility", "CatalogueFull Facilities", "needs 131,072 facilities, which takes minutes"),
    ("PutDisplayName", "CatalogueFull DisplayNames", "needs 2,048 names at one facility"),
    ("InviteAccount", "CatalogueFull Accounts", "needs 4,096 accounts at one facility"),
    ("Hold", "TooManyCommitments", "needs fifty million commitments"),
    ("Hold", "Taken at 20,000 in a ward", "has the same outcome as a full ward"),
    ("(each)", "CatalogueFull People, Consents, Orders", "needs a million records or more"),
    ("Hold", "OutOfBounds ConsentRequests in all", "needs a million consent requests"),
    ("ChangeCredential", "OutOfBounds Generations", "needs 65,535 credentials of one person"),
    ("PutPolicy", "CatalogueFull Policies", "needs 65,536 versions"),
    ("PutDetails", "CatalogueFull Details", "needs thirty million people"),
    ("RequestReferral", "TooManyReferrals", "needs two million referrals"),
    ("AnswerOffer", "UnknownService", "a service is not removed once it has been offered"),
    ("MakeOffers", "OutOfBounds PerBasis", "a limit of the hold that it takes; covered by Hold"),
    ("AttachEnvelope", "CatalogueFull Envelopes", "needs 262,144 envelopes or a gibibyte"),
    ("ReleaseEnvelope", "PersonErased, UnknownPerson", "an unregistered person has no envelope"),
];

/// The names of an operation and an outcome.
pub type OutcomePair = (String, String);

/// How often each outcome of each operation was reached.
#[derive(Clone, Debug, Default)]
pub struct Coverage {
    reached: BTreeMap<OutcomePair, u64>,
}

impl Coverage {
    /// Counts an outcome. `repeated` means that it is the cached response of a retried request.
    pub fn count(&mut self, operation: &Operation, outcome: &Outcome, repeated: bool) {
        let label = if repeated { "Repeated".to_owned() } else { outcome_name(outcome) };
        *self.reached.entry((variant_name(operation), label)).or_default() += 1;
    }

    /// Adds the counts of another run.
    pub fn add(&mut self, other: &Self) {
        for (pair, count) in &other.reached {
            *self.reached.entry(pair.clone()).or_default() += count;
        }
    }

    /// Returns the number of required (operation, outcome) pairs, and how many of them were
    /// reached.
    #[must_use]
    pub fn summary(&self) -> (usize, usize) {
        let possible = required_outcomes();
        (possible.len(), possible.iter().filter(|pair| self.reached.contains_key(pair)).count())
    }

    /// Returns how often an operation had an outcome.
    #[must_use]
    pub fn times_reached(&self, operation: &str, outcome: &str) -> u64 {
        self.reached.get(&(operation.to_owned(), outcome.to_owned())).copied().unwrap_or_default()
    }

    /// Returns the required pairs that were not reached.
    #[must_use]
    pub fn missing(&self) -> BTreeSet<OutcomePair> {
        required_outcomes().into_iter().filter(|pair| !self.reached.contains_key(pair)).collect()
    }

    /// Returns the pairs that were reached but are not listed as possible.
    #[must_use]
    pub fn unexpected(&self) -> BTreeSet<OutcomePair> {
        let possible = required_outcomes();
        let optional = rare_outcomes();
        let reached = self.reached.keys().cloned();
        reached.filter(|pair| !possible.contains(pair) && !optional.contains(pair)).collect()
    }
}

impl fmt::Display for Coverage {
    /// Writes one line per required operation and outcome with its count, followed by the outcomes
    /// that the test cannot reach.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for pair in required_outcomes() {
            let count = self.reached.get(&pair).copied().unwrap_or_default();
            writeln!(f, "{:<16} {:<32} {count:>10}", pair.0, pair.1)?;
        }
        for (operation, outcome, reason) in UNREACHABLE_OUTCOMES {
            writeln!(f, "{operation:<16} {outcome:<32} never: {reason}")?;
        }
        Ok(())
    }
}

/// Returns an outcome's name. For a rejection that names a limit, appends the limit after a colon,
/// as in `OutOfBounds:Beds`.
fn outcome_name(outcome: &Outcome) -> String {
    match outcome {
        Outcome::Done(done) => variant_name(done),
        Outcome::Rejected(
            rejection @ (Rejection::CatalogueFull { bound }
            | Rejection::OutOfBounds { bound }
            | Rejection::Inconsistent { bound }),
        ) => format!("{}:{bound:?}", variant_name(rejection)),
        Outcome::Rejected(rejection) => variant_name(rejection),
    }
}

/// Returns the name of an enum variant, without formatting its fields.
fn variant_name(value: &impl fmt::Debug) -> String {
    struct NameWriter(String);
    impl fmt::Write for NameWriter {
        fn write_str(&mut self, text: &str) -> fmt::Result {
            let end = text.find(|letter: char| !letter.is_alphanumeric());
            self.0.push_str(&text[..end.unwrap_or(text.len())]);
            end.map_or(Ok(()), |_| Err(fmt::Error))
        }
    }
    let mut writer = NameWriter(String::new());
    // The writer returns an error at the end of the name, to stop formatting.
    let _ = fmt::write(&mut writer, format_args!("{value:?}"));
    writer.0
}
