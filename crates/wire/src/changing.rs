//! What every changing request carries, whatever else it asks.

use crate::v1;

/// A request that changes something.
pub trait Changing {
    /// Its UUIDv7.
    fn request_id(&self) -> &str;
    /// Who asks.
    fn author(&self) -> Option<&v1::Author>;
    /// The version of the policy its sender had in mind.
    fn policy_version(&self) -> Option<u32>;
}

macro_rules! changing {
    ($($request:ident),* $(,)?) => {
        $(impl Changing for v1::$request {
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

// Every message that has these three fields.
include!("generated/changing.rs");
