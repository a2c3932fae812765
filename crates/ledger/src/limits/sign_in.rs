//! Limits of citizens' sign-in codes and sessions. Anyone can request a code, and each costs an
//! SMS.

/// Minimum seconds before an unused sign-in code is replaced, so that a repeated request does not
/// invalidate a code that is on its way.
pub const SIGN_IN_CODE_INTERVAL_SECONDS: u64 = 60;

/// Maximum sign-in codes per person in a day. With five guesses at each eight-digit code, an
/// attacker's chance is 1 in 4 million per day.
pub const SIGN_IN_CODES_PER_PERSON_MAX: usize = 5;

/// Maximum sign-in codes per phone in a day. It allows for a family that shares one.
pub const SIGN_IN_CODES_PER_PHONE_MAX: usize = 15;

/// The highest daily budget of sign-in codes. Each code stays in memory for a day.
pub const SIGN_IN_CODES_MAX: u32 = 2_000_000;

/// The longest absolute lifetime of a renewable session, in days. Carriers reassign phone numbers,
/// so the person must prove theirs again.
pub const SESSION_DAYS_MAX: u16 = 365;

/// Seconds after which a session that is not renewed expires (RFC 9700, 4.14.2). It allows for an
/// app that is opened only for a monthly prescription.
pub const SESSION_IDLE_SECONDS: u64 = 60 * 86_400;

/// Seconds for which a session outlasts its own change of the person's phone. It is enough for
/// several codes to the new number.
pub const SESSION_PHONE_CHANGE_SECONDS: u64 = 3_600;

/// Maximum sessions per login. They are not counted per person, because an unverified account
/// could then sign the person out.
pub const SESSIONS_PER_LOGIN_MAX: usize = 10;

/// Maximum sessions in the cluster, which bounds their memory.
pub const SESSIONS_MAX: usize = 20_000_000;

/// Maximum bytes of a device's name, which fits one row on a phone's screen.
pub const DEVICE_NAME_BYTES_MAX: usize = 60;
