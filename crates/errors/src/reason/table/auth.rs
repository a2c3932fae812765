//! Authentication and authorisation errors.

use super::phrases::phrases;
use super::{Code, Duration, Exit, Reason, first, rows};
use i18n::t;

rows! {
    250 LOGIN_MISSING: Unauthenticated, Denied,
        t!("reason-login-missing"),
        t!("reason-login-missing-hint"), "cupo login";
    251 LOGIN_UNPROVEN: Unauthenticated, Denied,
        t!("reason-login-unproven"),
        t!("reason-login-unproven-hint"), "cupo login";
    890 UNKNOWN_SESSION: NotFound, NotFound,
        t!("reason-unknown-session"),
        t!("reason-unknown-session-hint");
    252 OTHER_ROLE: PermissionDenied, Denied,
        t!("reason-other-role"),
        t!("reason-other-role-hint"), "cupo whoami";
    253 OTHER_AUTHOR: PermissionDenied, Denied,
        t!("reason-other-author"),
        t!("reason-other-author-hint"),
        "cupo whoami";
    254 NOT_YOUR_FACILITY: PermissionDenied, Denied,
        t!("reason-not-your-facility"),
        t!("reason-not-your-facility-hint"), "cupo whoami";
    255 NOT_YOUR_INSTITUTION: PermissionDenied, Denied,
        t!("reason-not-your-institution"),
        t!("reason-not-your-institution-hint");
    256 NOT_YOURSELF: PermissionDenied, Denied,
        t!("reason-not-yourself"),
        t!("reason-not-yourself-hint");
    257 SIGN_IN_NOT_OFFERED: FailedPrecondition, Denied,
        t!("reason-sign-in-not-offered"),
        t!("reason-sign-in-not-offered-hint");
    258 SIGN_IN_SILENT: Unavailable, RateLimited, again 5_000,
        t!("reason-sign-in-silent"),
        t!("reason-sign-in-silent-hint");
    390 SIGN_IN_MISCONFIGURED: FailedPrecondition, Other,
        t!("reason-sign-in-misconfigured"),
        t!("reason-sign-in-misconfigured-hint");
    391 SIGN_IN_CODES_SPENT: FailedPrecondition, Other,
        t!("reason-sign-in-codes-spent"),
        t!("reason-sign-in-codes-spent-hint");
    176 UNKNOWN_ACCOUNT: NotFound, NotFound,
        t!("account-reason-unknown"),
        t!("account-reason-unknown-hint"), "cupo account list";
    177 USERNAME_TAKEN: AlreadyExists, Conflict,
        t!("account-reason-username-taken"),
        t!("account-reason-username-taken-hint");
    178 NOT_ACCOUNT_MANAGER: PermissionDenied, Denied,
        t!("account-reason-not-manager"),
        t!("account-reason-not-manager-hint");
    481 ACCOUNT_LACKS_PERMISSION: PermissionDenied, Denied,
        t!("account-reason-lacks-permission"),
        t!("account-reason-lacks-permission-hint"), "cupo account take-permission";
    59 TAKEN_PERMISSION_ENDED: PermissionDenied, Denied,
        t!("account-reason-permission-ended"),
        t!("account-reason-permission-ended-hint");
    33 NOT_DEVICE_MANAGER: PermissionDenied, Denied,
        t!("offline-reason-not-manager"),
        t!("offline-reason-not-manager-hint");
    34 TOO_MANY_DEVICES: FailedPrecondition, Conflict,
        t!("reason-too-many-devices"),
        t!("reason-too-many-devices-hint");
    35 TOO_MANY_OFFLINE_ENTRIES: FailedPrecondition, Conflict,
        t!("offline-reason-too-many-entries"),
        t!("offline-reason-too-many-entries-hint");
    36 UNKNOWN_OFFLINE_CONFLICT: NotFound, NotFound,
        t!("offline-reason-unknown-conflict"),
        t!("offline-reason-unknown-conflict-hint");
    179 INVITATION_INVALID: NotFound, NotFound,
        t!("account-reason-invitation-invalid"),
        t!("account-reason-invitation-invalid-hint");
    180 SIGN_IN_REJECTED: Unauthenticated, Denied,
        t!("account-reason-sign-in-rejected"),
        t!("account-reason-sign-in-rejected-hint");
    380 ACCOUNTS_DISABLED: FailedPrecondition, Denied,
        t!("account-reason-disabled"),
        t!("account-reason-disabled-hint");
    310 UNKNOWN_LINK: NotFound, NotFound,
        t!("message-reason-unknown-link"),
        t!("message-reason-unknown-link-hint");
    800 NOT_REGULATOR: PermissionDenied, Denied,
        t!("regulation-reason-not-regulator"),
        t!("regulation-reason-not-regulator-hint");
    801 CASE_TAKEN: FailedPrecondition, Conflict,
        t!("regulation-reason-case-taken"),
        t!("regulation-reason-case-taken-hint");
    802 UNKNOWN_TRANSFER_LINK: NotFound, NotFound,
        t!("regulation-reason-unknown-link"),
        t!("regulation-reason-unknown-link-hint");
    311 CODE_WRONG: FailedPrecondition, Denied,
        t!("message-reason-code-wrong"),
        t!("message-reason-code-wrong-hint"),
        "cupo message send-code";
    312 CODE_NOT_SENT: FailedPrecondition, Other,
        t!("message-reason-code-not-sent"),
        t!("message-reason-code-not-sent-hint");
    313 PHONE_MISSING: FailedPrecondition, Conflict,
        t!("message-reason-phone-missing"),
        t!("message-reason-phone-missing-hint");
    314 PHONE_UNVERIFIED: FailedPrecondition, Conflict,
        t!("message-reason-phone-unverified"),
        t!("message-reason-phone-unverified-hint"),
        "cupo message confirm-phone";
    259 ACCOUNT_UNVERIFIED: PermissionDenied, Denied,
        t!("reason-account-unverified"),
        t!("reason-account-unverified-hint");
    260 TOO_MANY_PLACES: FailedPrecondition, Conflict,
        t!("reason-too-many-places"),
        t!("reason-too-many-places-hint");
    261 UNKNOWN_CALENDAR: NotFound, NotFound,
        t!("reason-unknown-calendar"),
        t!("reason-unknown-calendar-hint"),
        "cupo calendar share";
    280 FEED_NOT_PERMITTED: PermissionDenied, Denied,
        t!("reason-feed-not-permitted"),
        t!("reason-feed-not-permitted-hint"),
        "cupo policy put";
}

phrases! {
    "permission" "BOOKING": t!("account-permission-booking");
    "permission" "BEDS": t!("account-permission-beds");
    "permission" "CLINICAL": t!("account-permission-clinical");
    "permission" "REFERRING": t!("account-permission-referring");
    "permission" "DISPENSING": t!("account-permission-dispensing");
    "permission" "DEATHS": t!("account-permission-deaths");
    "permission" "EVACUATION": t!("account-permission-evacuation");
    "permission" "ADMINISTRATION": t!("account-permission-administration");
    "why" "malformed": t!("fact-why-malformed");
    "why" "unknownIssuer": t!("fact-why-unknown-issuer");
    "why" "unknownKey": t!("fact-why-unknown-key");
    "why" "algorithm": t!("fact-why-algorithm");
    "why" "forged": t!("fact-why-forged");
    "why" "otherKind": t!("fact-why-other-kind");
    "why" "otherAudience": t!("fact-why-other-audience");
    "why" "expired": t!("fact-why-expired");
    "why" "early": t!("fact-why-early");
    "why" "otherCertificate": t!("fact-why-other-certificate");
    "why" "otherKey": t!("fact-why-other-key");
    "why" "badProof": t!("fact-why-bad-proof");
    "why" "otherRequest": t!("fact-why-other-request");
    "why" "staleProof": t!("fact-why-stale-proof");
    "why" "replayed": t!("fact-why-replayed");
    "why" "noRole": t!("fact-why-no-role");
    "why" "badClaim": t!("fact-why-bad-claim");
    "why" "otherCaller": t!("fact-why-other-caller");
    "why" "code": t!("fact-why-code");
    "why" "noCurp": t!("fact-why-no-curp");
    "why" "credential": t!("fact-why-credential");
    "why" "ended": t!("fact-why-ended");
}
