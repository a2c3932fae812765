//! Fields common to all mutating requests.

use crate::v1;

/// A request that modifies state.
pub trait MutatingRequest {
    /// Returns the request ID, a UUIDv7.
    fn request_id(&self) -> &str;
    /// Returns the author of the request.
    fn author(&self) -> Option<&v1::Author>;
    /// Returns the policy version that the caller expects.
    fn policy_version(&self) -> Option<u32>;
}

macro_rules! changing {
    ($($request:ident),* $(,)?) => {
        $(impl MutatingRequest for v1::$request {
            fn request_id(&self) -> &str {
                &self.request_id
            }

            fn author(&self) -> Option<&v1::Author> {
                self.author.as_ref()
            }

            fn policy_version(&self) -> Option<u32> {
                self.policy_version
            }
        })*
    };
}

// The generated file implements `MutatingRequest` for every message that has the fields
// `request_id`, `author` and `policy_version`.
include!("generated/changing.rs");
