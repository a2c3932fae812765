//! Operations on staff accounts, display names and reviews of unusual access.

pub(crate) mod manage_account;
pub(crate) mod offline_devices;
pub(crate) mod permissions;
pub(crate) mod put_display_name;
pub(crate) mod review_finding;
pub(crate) mod sign_in;

pub use manage_account::{InviteAccount, ReinviteAccount, RevokeAccount, SetAccountJob};
pub use offline_devices::PutOfflineDevice;
pub use permissions::{EndTakenPermission, SetAccountPermissions, TakePermission};
pub use put_display_name::PutDisplayName;
pub use review_finding::ReviewFinding;
pub use sign_in::{AcceptInvitation, RecordSignInFailure, SignIn};
