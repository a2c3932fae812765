//! Operations on staff accounts, display names and reviews of unusual access.

pub(crate) mod manage_account;
pub(crate) mod offline_devices;
pub(crate) mod permissions;
pub(crate) mod put_display_name;
pub(crate) mod review_finding;
pub(crate) mod sign_in;
