//! Cases: the patients that a staff member is currently working on. The URL holds a random case ID,
//! and only this browser's cookie maps that ID to a patient. Browser tabs therefore never mix up
//! patients, and a URL does not reveal who the patient is.

use crate::limits::{CASES_MAX, COOKIE_BYTES_MAX};
use crate::request::context::RequestContext;
use crate::request::fields::{Fields, with};
use prost::bytes::Bytes;
use uuid::Uuid;

/// One patient that a staff member is working on, and the progress so far, as fields stored in a
/// cookie.
#[derive(Clone)]
pub struct Case(pub Fields);

fn clerk_id(context: &RequestContext<'_>) -> u64 {
    context.caller.author.unwrap_or_default().principal
}

impl Case {
    /// Creates a case that is not yet saved.
    pub fn new(context: &RequestContext<'_>, person: &[u8]) -> Self {
        let fields = with("case", format!("{:08x}", rand::random::<u32>()))
            .with("person", Uuid::from_slice(person).unwrap_or_default().simple())
            .with("clerk", clerk_id(context));
        Self(fields.with("opened", context.now.seconds()))
    }

    /// Returns this clerk's cases, most recently used first.
    pub fn all(context: &RequestContext<'_>) -> Vec<Self> {
        let all = context.cookie("cases").split('|').map(|entry| Fields::read(entry.as_bytes()));
        all.filter(|entry| entry.parsed("clerk") == Some(clerk_id(context))).map(Self).collect()
    }

    /// Returns the case that the URL or form refers to.
    pub fn from_request(context: &RequestContext<'_>) -> Option<Self> {
        Self::all(context)
            .into_iter()
            .find(|entry| entry.0.text("case") == context.fields.text("case"))
    }

    /// Returns the patient's ID.
    pub fn person(&self) -> Bytes {
        Bytes::copy_from_slice(self.0.parsed::<Uuid>("person").unwrap_or_default().as_bytes())
    }

    /// Returns the query fields that identify the case in a URL.
    pub fn query(&self) -> Fields {
        self.0.only(&["case"])
    }

    /// Returns a copy with one field set.
    pub fn with(&self, name: &str, value: &str) -> Self {
        Self(self.0.clone().with(name, value))
    }

    /// Saves the case in the cookie, evicting the oldest one if needed.
    pub fn save(&self, context: &RequestContext<'_>) {
        let mut all = Self::all(context);
        all.retain(|other| other.0.text("case") != self.0.text("case"));
        let mut cookie = self.0.to_string();
        for other in all.iter().take(CASES_MAX - 1).map(|other| format!("|{}", other.0)) {
            if cookie.len() + other.len() <= COOKIE_BYTES_MAX {
                cookie.push_str(&other);
            }
        }
        context.set_cookie(&context.home_path(), "cases", cookie);
    }
}
