//! The operations, one per file: each has its parameters, its checks in order of precedence, and
//! its writes.

pub(crate) mod beds;
pub(crate) mod bookings;
mod care;
pub(crate) mod catalogue;
mod changes;
pub(crate) mod clinic;
pub(crate) mod command;
pub(crate) mod consent;
mod coordination;
mod levels;
pub(crate) mod messages;
pub(crate) mod people;
mod raise_level;
pub(crate) mod recovery;
pub(crate) mod referrals;
mod roles;
pub(crate) mod schedules;
pub(crate) mod staff;
pub(crate) mod table;

pub use crate::model::Representation as Represent;
pub use beds::*;
pub use bookings::*;
pub use care::*;
pub use catalogue::*;
pub use changes::*;
pub use clinic::*;
pub use consent::*;
pub use coordination::*;
pub use messages::*;
pub use people::*;
pub use raise_level::RaiseLevel;
pub use recovery::*;
pub use referrals::*;
pub use schedules::*;
pub use staff::*;
