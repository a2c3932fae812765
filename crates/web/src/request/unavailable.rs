//! The parts of a page that could not be read.
//!
//! A desk or a ward must keep working when a secondary call fails, but an empty list would tell it
//! that there is nothing to do. So the page opens, and says which parts it lacks.

use crate::request::context::RequestContext;
use crate::request::error::PageError;
use i18n::Message;
use std::sync::PoisonError;

impl RequestContext<'_> {
    /// Returns a part that the page can do without. It is `None` if the service rejected the call,
    /// or if the call failed; the page then reports `part` as unavailable.
    pub fn optional<T>(&self, part: Message, result: Result<T, PageError>) -> Option<T> {
        if result.as_ref().is_err_and(PageError::is_outage) {
            self.report_unavailable(part);
        }
        result.ok()
    }

    /// Makes the page report this part as unavailable.
    pub fn report_unavailable(&self, part: Message) {
        let part = self.translate(part);
        let mut parts = self.unavailable.lock().unwrap_or_else(PoisonError::into_inner);
        if !parts.contains(&part) {
            parts.push(part);
        }
    }

    /// Forgets the parts that were reported as unavailable.
    pub fn clear_unavailable(&self) {
        self.unavailable.lock().unwrap_or_else(PoisonError::into_inner).clear();
    }

    /// Returns the names of the unavailable parts, in the user's language.
    pub fn unavailable_parts(&self) -> Vec<&'static str> {
        self.unavailable.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }
}
