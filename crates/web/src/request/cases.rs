//! The people whom staff have before them. An address holds a random name for each, and only this
//! browser knows whom that means: so two tabs never mix two patients up, and a link names nobody.

use crate::limits::{CASES_MAX, COOKIE_BYTES_MAX};
use crate::request::fields::{Fields, with};
use crate::request::visit::Visit;
use prost::bytes::Bytes;
use uuid::Uuid;

/// Somebody, and how far the work for them has come.
#[derive(Clone)]
pub struct Case(pub Fields);

fn clerk(visit: &Visit<'_>) -> u64 {
    visit.caller.author.unwrap_or_default().principal
}

impl Case {
    /// A new one, not kept yet.
    pub fn of(visit: &Visit<'_>, person: &[u8]) -> Self {
        let fields = with("case", format!("{:08x}", rand::random::<u32>()))
            .with("person", Uuid::from_slice(person).unwrap_or_default().simple())
            .with("clerk", clerk(visit));
        Self(fields.with("opened", visit.now.seconds()))
    }

    /// This clerk's, the one touched last first.
    pub fn all(visit: &Visit<'_>) -> Vec<Self> {
        let all = visit.cookie("cases").split('|').map(|one| Fields::read(one.as_bytes()));
        all.filter(|one| one.parsed("clerk") == Some(clerk(visit))).map(Self).collect()
    }

    /// The one that the address or form names.
    pub fn named(visit: &Visit<'_>) -> Option<Self> {
        Self::all(visit).into_iter().find(|one| one.0.text("case") == visit.fields.text("case"))
    }

    /// Whose it is.
    pub fn person(&self) -> Bytes {
        Bytes::copy_from_slice(self.0.parsed::<Uuid>("person").unwrap_or_default().as_bytes())
    }

    /// What names it in an address.
    pub fn name(&self) -> Fields {
        self.0.only(&["case"])
    }

    /// The same with another value for a name.
    pub fn with(&self, name: &str, value: &str) -> Self {
        Self(self.0.clone().with(name, value))
    }

    /// Keeps it; the oldest one may be forgotten for it.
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
