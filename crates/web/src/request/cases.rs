//! The patients that a staff member has open. The URL holds a random case ID that only this
//! browser's cookie maps to a patient, so that tabs never mix up patients and links identify no
//! one.

use crate::limits::{CASES_MAX, COOKIE_BYTES_MAX};
use crate::request::fields::{Fields, with};
use crate::request::visit::Visit;
use prost::bytes::Bytes;
use uuid::Uuid;

/// An open patient, and the progress of the work on them.
#[derive(Clone)]
pub struct Case(pub Fields);

fn clerk(visit: &Visit<'_>) -> u64 {
    visit.caller.author.unwrap_or_default().principal
}

impl Case {
    /// Creates a case that is not yet saved.
    pub fn of(visit: &Visit<'_>, person: &[u8]) -> Self {
        let fields = with("case", format!("{:08x}", rand::random::<u32>()))
            .with("person", Uuid::from_slice(person).unwrap_or_default().simple())
            .with("clerk", clerk(visit));
        Self(fields.with("opened", visit.now.seconds()))
    }

    /// Returns this clerk's cases, most recently used first.
    pub fn all(visit: &Visit<'_>) -> Vec<Self> {
        let all = visit.cookie("cases").split('|').map(|one| Fields::read(one.as_bytes()));
        all.filter(|one| one.parsed("clerk") == Some(clerk(visit))).map(Self).collect()
    }

    /// Returns the case that the URL or form refers to.
    pub fn named(visit: &Visit<'_>) -> Option<Self> {
        Self::all(visit).into_iter().find(|one| one.0.text("case") == visit.fields.text("case"))
    }

    /// Returns the patient's ID.
    pub fn person(&self) -> Bytes {
        Bytes::copy_from_slice(self.0.parsed::<Uuid>("person").unwrap_or_default().as_bytes())
    }

    /// Returns the query fields that identify the case in a URL.
    pub fn name(&self) -> Fields {
        self.0.only(&["case"])
    }

    /// Returns a copy with one field set.
    pub fn with(&self, name: &str, value: &str) -> Self {
        Self(self.0.clone().with(name, value))
    }

    /// Saves the case in the cookie, evicting the oldest one if needed.
    pub fn keep(&self, visit: &Visit<'_>) {
        let mut all = Self::all(visit);
        all.retain(|other| other.0.text("case") != self.0.text("case"));
        let mut kept = self.0.to_string();
        for other in all.iter().take(CASES_MAX - 1).map(|other| format!("|{}", other.0)) {
            if kept.len() + other.len() <= COOKIE_BYTES_MAX {
                kept.push_str(&other);
            }
        }
        visit.keep(&visit.home(), "cases", kept);
    }
}
