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

/// The texts that a referral keeps: several for every phone of a hospital and of two states'
/// centres, and those to the crew. Forgetting one that arrived would repeat it too soon.
pub const TRANSFER_TEXTS_MAX: usize = 200;

/// How often a text is tried below level 13, if it is known to have failed. At level 13, how often
/// a text that needs no answer is sent without a receipt.
pub const TEXT_ATTEMPTS_MAX: usize = 3;

/// The pause before a failed text is tried again. It outlasts a provider's restart.
pub const TEXT_RETRY_SECONDS: u64 = 30;

/// The pause after further failures. It bounds the wait once a provider works again.
pub const TEXT_RETRY_SECONDS_MAX: u64 = 60;

/// How long a provider has to report a delivery before the next one gets the text.
pub const TEXT_RECEIPT_SECONDS: u64 = 30;

/// How long a provider may keep a text. cupo then sends the present state instead.
pub const TEXT_VALID_SECONDS: u64 = 120;

/// The pauses between the texts that reach a phone without an answer. The last one repeats.
pub const REMINDER_SECONDS: [u64; 4] = [120, 240, 480, 900];

/// The most other patients that share one patient's SMS: those of the largest incident.
pub const SHARED_TEXT_REFERRALS_MAX: usize = 999;

/// How long news that needs no answer is worth a text to a crew. Below level 13, alerts end then
/// too.
pub const TEXT_WINDOW_SECONDS: u64 = 3_600;

/// How long after an alert cupo still sends its phone a stand-down: one shift.
pub const STAND_DOWN_WINDOW_SECONDS: u64 = 12 * 3_600;

/// How long a crew's patient must be without a bed before cupo texts the crew. The search usually
/// finds another within a second, and one text is clearer than two.
pub const NO_BED_TEXT_DELAY_SECONDS: u64 = 20;

/// How long a ward that declined casualties takes no new patients. Staff can resume or extend it.
pub const DECLINE_SUSPENSION_SECONDS: u32 = 3_600;
