//! Errors about people, legal bases and referrals.

use super::{Code, Exit, Reason, first, rows};
use i18n::t;

rows! {
    110 UNKNOWN_PERSON: NotFound, NotFound,
        t!("reason-unknown-person"),
        t!("reason-unknown-person-hint"), "cupo person register";
    111 PERSON_TAKEN: AlreadyExists, Conflict,
        t!("reason-person-taken"),
        t!("reason-person-taken-hint"),
        "cupo person merge";
    112 SAME_PERSON: InvalidArgument, Conflict,
        t!("reason-same-person"),
        t!("reason-same-person-hint"), "cupo person show";
    113 PERSON_TEMPORARY: FailedPrecondition, Conflict,
        t!("reason-person-temporary"),
        t!("reason-person-temporary-hint"),
        "cupo person merge";
    114 PERSON_ERASED: FailedPrecondition, Conflict,
        t!("reason-person-erased"),
        t!("reason-person-erased-hint"),
        "cupo person register";
    115 PERSON_MISSING: InvalidArgument, Usage,
        t!("reason-person-missing"),
        t!("reason-person-missing-hint"),
        "cupo person register --temporary unidentified:CLUES:WRISTBAND";
    116 FEED_GAP: FailedPrecondition, Conflict,
        t!("reason-feed-gap"),
        t!("reason-feed-gap-hint"),
        "cupo affiliation feed";
    117 CREDENTIAL_IS: FailedPrecondition, Conflict,
        t!("reason-credential-is"),
        t!("reason-credential-is-hint"), "cupo person show";
    118 COHORT_CLOSED: FailedPrecondition, Denied,
        t!("reason-cohort-closed"),
        t!("reason-cohort-closed-hint"),
        "cupo policy show";
    119 PERSON_DIED: FailedPrecondition, Conflict,
        t!("reason-person-died"),
        t!("reason-person-died-hint"),
        "cupo person died --person PERSON --mistake REASON";
    120 NOT_REPRESENTED: PermissionDenied, Denied,
        t!("reason-not-represented"),
        t!("reason-not-represented-hint");
    121 ONLY_THE_PERSON: PermissionDenied, Denied,
        t!("reason-only-the-person"),
        t!("reason-only-the-person-hint");
    173 DETAILS_DISABLED: FailedPrecondition, Conflict,
        t!("details-disabled"),
        t!("details-disabled-hint"), "cupo policy show";
    174 DETAIL_PROTECTED: PermissionDenied, Denied,
        t!("details-protected"),
        t!("details-protected-hint");
    175 PHONE_CHANGED: FailedPrecondition, Conflict,
        t!("details-phone-changed"),
        t!("details-phone-changed-hint");
    303 DETAILS_KEY_MISSING: FailedPrecondition, Conflict,
        t!("details-key-missing"),
        t!("details-key-missing-hint");

    130 NEEDS_PERMISSION: PermissionDenied, Denied,
        t!("reason-needs-permission"),
        t!("reason-needs-permission-hint"),
        "cupo consent grant, cupo hold create --ask-person";
    131 PERMISSION_TOO_SHORT: PermissionDenied, Denied,
        t!("reason-permission-too-short"),
        t!("reason-permission-too-short-hint"), "cupo consent grant --until TIME";
    132 NOT_YET_LAWFUL: PermissionDenied, Denied,
        t!("reason-not-yet-lawful"),
        t!("reason-not-yet-lawful-hint"), "cupo policy show";
    133 NOT_COUNTERSIGNED: PermissionDenied, Denied,
        t!("reason-not-countersigned"),
        t!("reason-not-countersigned-hint"), "cupo order countersign ORDER";
    134 AWAITING_ANSWER: PermissionDenied, Denied,
        t!("reason-awaiting-answer"),
        t!("reason-awaiting-answer-hint"),
        "cupo consent answer REQUEST";
    135 UNKNOWN_CONSENT: NotFound, NotFound,
        t!("reason-unknown-consent"),
        t!("reason-unknown-consent-hint"), "cupo consent list";
    136 CONSENT_OVER: FailedPrecondition, Conflict,
        t!("reason-consent-over"),
        t!("reason-consent-over-hint"),
        "cupo consent grant";
    137 UNKNOWN_ORDER: NotFound, NotFound,
        t!("reason-unknown-order"),
        t!("reason-unknown-order-hint"), "cupo order list";
    138 ORDER_OVER: FailedPrecondition, Conflict,
        t!("reason-order-over"),
        t!("reason-order-over-hint"), "cupo order enter";
    139 SAME_OFFICER: PermissionDenied, Denied,
        t!("reason-same-officer"),
        t!("reason-same-officer-hint");
    140 UNKNOWN_CONSENT_REQUEST: NotFound, NotFound,
        t!("reason-unknown-consent-request"),
        t!("reason-unknown-consent-request-hint"), "cupo hold create --ask-person";
    141 NOTHING_TO_DECIDE: FailedPrecondition, Conflict,
        t!("reason-nothing-to-decide"),
        t!("reason-nothing-to-decide-hint"), "cupo consent list";
    142 UNKNOWN_JUSTIFICATION: NotFound, NotFound,
        t!("reason-unknown-justification"),
        t!("reason-unknown-justification-hint"), "cupo justification list";
    143 POLICY_MOVED: Aborted, Conflict,
        t!("reason-policy-moved"),
        t!("reason-policy-moved-hint"), "cupo policy show";
    930 POLICY_MISSING: FailedPrecondition, Conflict,
        t!("reason-policy-missing"),
        t!("reason-policy-missing-hint"), "cupo cluster init";
    144 ROLE_MISSING: PermissionDenied, Denied,
        t!("reason-role-missing"),
        t!("reason-role-missing-hint"),
        "--author ROLE:N --on-behalf-of IMS";
    145 WITNESS_MISSING: InvalidArgument, Usage,
        t!("reason-witness-missing"),
        t!("reason-witness-missing-hint"), "--witness N";
    146 NO_ENVELOPE: NotFound, NotFound,
        t!("reason-no-envelope"),
        t!("reason-no-envelope-hint"),
        "cupo envelope attach";
    147 WRONG_ENVELOPE_KEY: FailedPrecondition, Conflict,
        t!("reason-wrong-envelope-key"),
        t!("reason-wrong-envelope-key-hint"),
        "cupo envelope seal, cupo envelope key publish";
    148 OTHER_PERSON: PermissionDenied, Denied,
        t!("reason-other-person"),
        t!("reason-other-person-hint"), "--for-person UUID";
    149 AWAITING_DECISION: PermissionDenied, Denied,
        t!("reason-awaiting-decision"),
        t!("reason-awaiting-decision-hint"),
        "cupo consent decide {booking} --disposal keep --channel counter --witness N";

    160 UNKNOWN_REFERRAL: NotFound, NotFound,
        t!("reason-unknown-referral"),
        t!("reason-unknown-referral-hint"), "cupo referral list";
    161 REFERRAL_CLOSED: FailedPrecondition, Conflict,
        t!("reason-referral-closed"),
        t!("reason-referral-closed-hint"), "cupo referral request";
    162 REFERRAL_MOVED: Aborted, Conflict,
        t!("reason-referral-moved"),
        t!("reason-referral-moved-hint"), "cupo referral show";
    163 WRONG_STAGE: FailedPrecondition, Conflict,
        t!("reason-wrong-stage"),
        t!("reason-wrong-stage-hint"), "cupo referral show";
    164 UNKNOWN_OFFER: NotFound, NotFound,
        t!("reason-unknown-offer"),
        t!("reason-unknown-offer-hint"), "cupo referral show";
    165 OFFER_OVER: FailedPrecondition, Conflict,
        t!("reason-offer-over"),
        t!("reason-offer-over-hint"),
        "cupo referral show";
    166 PASSED_OVER: FailedPrecondition, Conflict,
        t!("reason-passed-over"),
        t!("reason-passed-over-hint");
    167 ALREADY_HELD: FailedPrecondition, Conflict,
        t!("reason-already-held"),
        t!("reason-already-held-hint");
    168 NOT_AN_EMERGENCY: FailedPrecondition, Conflict,
        t!("reason-not-an-emergency"),
        t!("reason-not-an-emergency-hint");
    169 RESERVED: Aborted, NoCapacity,
        t!("reason-reserved"),
        t!("reason-reserved-hint"), "cupo place find";
    170 OF_REFERRAL: FailedPrecondition, Conflict,
        t!("reason-of-referral"),
        t!("reason-of-referral-hint"),
        "cupo referral answer";
    171 TOO_MANY_REFERRALS: ResourceExhausted, RateLimited,
        t!("reason-too-many-referrals"),
        t!("reason-too-many-referrals-hint");
    172 NOT_THE_ORIGIN: InvalidArgument, Usage,
        t!("reason-not-the-origin"),
        t!("reason-not-the-origin-hint");
    124 WARD_OUT_OF_SERVICE: Aborted, NoCapacity,
        t!("reason-ward-out-of-service"),
        t!("reason-ward-out-of-service-hint");
    155 INTAKE_SUSPENDED: Aborted, NoCapacity,
        t!("reason-intake-suspended"),
        t!("reason-intake-suspended-hint");
    156 SUSPENSION_LIMIT: FailedPrecondition, Conflict,
        t!("reason-suspension-limit"),
        t!("reason-suspension-limit-hint");
    153 ALREADY_SUSPENDED: FailedPrecondition, Conflict,
        t!("reason-already-suspended"),
        t!("reason-already-suspended-hint");
    157 UNKNOWN_INCIDENT: NotFound, NotFound,
        t!("reason-unknown-incident"),
        t!("reason-unknown-incident-hint");
    158 INCIDENT_LIMIT: FailedPrecondition, Conflict,
        t!("reason-incident-limit"),
        t!("reason-incident-limit-hint");
    159 ALREADY_EVACUATING: FailedPrecondition, Conflict,
        t!("reason-already-evacuating"),
        t!("reason-already-evacuating-hint");
    154 ALREADY_IDENTIFIED: FailedPrecondition, Conflict,
        t!("reason-already-identified"),
        t!("reason-already-identified-hint");
    150 IDENTITY_IN_USE: FailedPrecondition, Conflict,
        t!("reason-identity-in-use"),
        t!("reason-identity-in-use-hint");
    129 NOTHING_TO_CORRECT: FailedPrecondition, Conflict,
        t!("reason-nothing-to-correct"),
        t!("reason-nothing-to-correct-hint");
    480 DEATH_UNCONFIRMED: FailedPrecondition, Conflict,
        t!("reason-death-unconfirmed"),
        t!("reason-death-unconfirmed-hint"),
        "--confirm-death";
    485 COLLEAGUE_NEEDED: FailedPrecondition, Conflict,
        t!("reason-colleague-needed"),
        t!("reason-colleague-needed-hint");
    490 MERGE_FINAL: FailedPrecondition, Conflict,
        t!("reason-merge-final"),
        t!("reason-merge-final-hint");
    491 LATER_MERGE: FailedPrecondition, Conflict,
        t!("reason-later-merge"),
        t!("reason-later-merge-hint");
    492 RECORDS_UNASSIGNED: FailedPrecondition, Conflict,
        t!("reason-records-unassigned"),
        t!("reason-records-unassigned-hint");
    493 RECORD_IN_USE: FailedPrecondition, Conflict,
        t!("reason-record-in-use"),
        t!("reason-record-in-use-hint");
    494 OWN_PERMISSION: FailedPrecondition, Conflict,
        t!("reason-own-permission"),
        t!("reason-own-permission-hint");
    495 CURP_UNCONFIRMED: InvalidArgument, Usage,
        t!("reason-curp-unconfirmed"),
        t!("reason-curp-unconfirmed-hint");
    496 DIFFERENT_CURPS: FailedPrecondition, Conflict,
        t!("reason-different-curps"),
        t!("reason-different-curps-hint");
    497 NO_SUCH_REQUEST: NotFound, NotFound,
        t!("reason-no-such-request"),
        t!("reason-no-such-request-hint");
    498 MARKED_DIFFERENT: FailedPrecondition, Conflict,
        t!("reason-marked-different"),
        t!("reason-marked-different-hint");
    125 WARD_UNSUITABLE: FailedPrecondition, Conflict,
        t!("reason-ward-unsuitable"),
        t!("reason-ward-unsuitable-hint");
    402 REFERRAL_NEEDS_STAFF: PermissionDenied, Denied,
        t!("reason-referral-needs-staff"),
        t!("reason-referral-needs-staff-hint");
}
