//! Limits of staff display names and accounts.

/// Maximum bytes of a display name: a title, two given names and two surnames.
pub const DISPLAY_NAME_BYTES_MAX: usize = 120;

/// Maximum bytes of a consulting room's name.
pub const ROOM_BYTES_MAX: usize = 40;

/// Maximum number of display names: about sixty per operating facility.
pub const DISPLAY_NAMES_MAX: usize = 1 << 21;

/// Maximum number of named practitioners per facility, so that one facility cannot fill the table.
pub const PRACTITIONER_NAMES_PER_FACILITY_MAX: usize = 2_048;

/// Maximum bytes of an account's username: enough for a work e-mail address.
pub const USERNAME_BYTES_MAX: usize = 64;

/// Maximum number of accounts: about thirty per operating facility.
pub const ACCOUNTS_MAX: usize = 1 << 20;

/// Maximum number of accounts per facility, so that one facility cannot fill the table.
pub const ACCOUNTS_PER_FACILITY_MAX: usize = 4_096;

/// The minimum time for which a revoked account is kept, so that its recent actions can be traced
/// to the logins that invited it. After that, the account may be removed to make room when its
/// facility reaches the account limit.
pub const REVOKED_ACCOUNT_SECONDS_MIN: u64 = 90 * 24 * 60 * 60;

/// The maximum number of inviters (logins that sent an invitation) stored per account; the most
/// recent are kept. Only a few logins may invite staff to any one facility.
pub const INVITERS_MAX: usize = 8;

/// How long an invitation is valid: long enough to reach staff who work only at weekends.
pub const INVITATION_SECONDS: u64 = 7 * 24 * 60 * 60;

/// The number of consecutive failed sign-ins after which an account is temporarily locked. It
/// leaves room for typing errors.
pub const SIGN_IN_FAILURES_BEFORE_LOCK: u8 = 5;

/// The duration of an account's first lock. Each further failure doubles it.
pub const LOCK_SECONDS_MIN: u64 = 60;

/// The longest temporary lock, so that a locked-out nurse can still sign in during the shift.
pub const LOCK_SECONDS_MAX: u64 = 60 * 60;

/// The number of consecutive failed sign-ins after which an account needs a new invitation. NIST SP
/// 800-63B allows at most 100.
pub const SIGN_IN_FAILURES_MAX: u8 = 100;

/// How long an authenticator app shows one code (RFC 6238). Most apps support no other value.
pub const AUTHENTICATOR_STEP_SECONDS: u64 = 30;

/// Maximum cancelled appointments that are retained only for the call lists: about thirty for each
/// of the country's facilities.
pub const UNTOLD_CANCELLATIONS_MAX: usize = 1 << 20;

/// How long a staff member keeps a permission that they took: one day shift.
pub const TAKEN_PERMISSION_SECONDS: u64 = 8 * 3_600;
