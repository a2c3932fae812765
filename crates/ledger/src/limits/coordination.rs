//! Limits of on-call phones, regulation centres and the texts about a transfer.

/// Maximum on-call phones of a facility: a first and a second call for each of ten wards.
pub const ON_CALL_PHONES_MAX: usize = 20;

/// Maximum bytes of an on-call phone's label, such as "Urgenciólogo de guardia".
pub const ON_CALL_LABEL_BYTES_MAX: usize = 60;

/// Maximum bytes of a phone number in E.164 form: a plus sign and 15 digits.
pub const PHONE_BYTES_MAX: usize = 16;

/// Maximum bytes of an ambulance's name.
pub const CREW_UNIT_BYTES_MAX: usize = 40;

/// Maximum shift notes of a regulation centre: as many as a regulator reads at a handover.
pub const SHIFT_NOTES_MAX: usize = 12;

/// How long a shift note is kept. It may mention a patient despite the advice, so it must end.
pub const SHIFT_NOTE_SECONDS: u64 = 7 * 86_400;

/// The calls that a referral keeps. The journal has the earlier ones.
pub const CASE_CALLS_MAX: usize = 20;

/// The texts that a referral keeps: every attempt at every phone of a hospital and of two states'
/// centres, and those to the crew. Forgetting one of the current bed would repeat it.
pub const TRANSFER_TEXTS_MAX: usize = 200;

/// How often a text is tried, if it is known to have failed.
pub const TEXT_ATTEMPTS_MAX: usize = 3;

/// The pause before a failed text is tried again. It outlasts a provider's restart.
pub const TEXT_RETRY_SECONDS: u64 = 30;

/// How long an emergency is worth a text. After that, it would wake someone for an old case, as
/// when a hospital lists its first phone.
pub const TEXT_WINDOW_SECONDS: u64 = 3_600;

/// How long after an alert cupo still sends its phone a stand-down: one shift.
pub const STAND_DOWN_WINDOW_SECONDS: u64 = 12 * 3_600;

/// How long a crew's patient must be without a bed before cupo texts the crew. The search usually
/// finds another within a second, and one text is clearer than two.
pub const NO_BED_TEXT_DELAY_SECONDS: u64 = 20;
