//! Errors about the catalogue, bed reports, agendas, holds and bookings.

use super::{Code, Exit, Reason, first, rows};
use i18n::t;

rows! {
    20 UNKNOWN_INSTITUTION: NotFound, NotFound,
        t!("reason-unknown-institution"),
        t!("reason-unknown-institution-hint");
    21 UNKNOWN_FACILITY: NotFound, NotFound,
        t!("reason-unknown-facility"),
        t!("reason-unknown-facility-hint"), "cupo facility list";
    22 UNKNOWN_SERVICE: NotFound, NotFound,
        t!("reason-unknown-service"),
        t!("reason-unknown-service-hint"),
        "cupo facility show CLUES";
    23 FACILITY_CLOSED: FailedPrecondition, Conflict,
        t!("reason-facility-closed"),
        t!("reason-facility-closed-hint"), "cupo facility reopen CLUES";
    24 SERVICE_CLOSED: FailedPrecondition, Conflict,
        t!("reason-service-closed"),
        t!("reason-service-closed-hint"),
        "cupo facility reopen CLUES CODE";
    25 CODES_DISAGREE: FailedPrecondition, Conflict,
        t!("reason-codes-disagree"),
        t!("reason-codes-disagree-hint"),
        "cupo facility merge";
    26 HAS_COMMITMENTS: FailedPrecondition, Conflict,
        t!("reason-has-commitments"),
        t!("reason-has-commitments-hint"),
        "cupo booking transfer";
    126 HAS_WAITING_PATIENTS: FailedPrecondition, Conflict,
        t!("reason-has-waiting-patients"),
        t!("reason-has-waiting-patients-hint");
    27 KIND_FIXED: FailedPrecondition, Conflict,
        t!("reason-kind-fixed"),
        t!("reason-kind-fixed-hint");
    196 SERVICE_EXISTS: FailedPrecondition, Conflict,
        t!("reason-service-exists"),
        t!("reason-service-exists-hint");
    28 CATALOGUE_FULL: ResourceExhausted, Conflict,
        t!("reason-catalogue-full"),
        t!("reason-catalogue-full-hint");
    29 OUT_OF_BOUNDS: InvalidArgument, Usage,
        t!("reason-out-of-bounds"),
        t!("reason-out-of-bounds-hint");
    30 SAME_FACILITY: InvalidArgument, Usage,
        t!("reason-same-facility"),
        t!("reason-same-facility-hint");

    40 WRONG_KIND: InvalidArgument, Usage,
        t!("reason-wrong-kind"),
        t!("reason-wrong-kind-hint");
    41 OTHER_INCARNATION: FailedPrecondition, Conflict,
        t!("reason-other-incarnation"),
        t!("reason-other-incarnation-hint");
    42 WATERMARK_WENT_BACK: FailedPrecondition, Conflict,
        t!("reason-watermark-went-back"),
        t!("reason-watermark-went-back-hint");
    43 WATERMARK_AHEAD: FailedPrecondition, Conflict,
        t!("reason-watermark-ahead"),
        t!("reason-watermark-ahead-hint");
    44 INCONSISTENT: InvalidArgument, Usage,
        t!("reason-inconsistent"),
        t!("reason-inconsistent-hint");
    46 CAPACITY_UNCONFIRMED: FailedPrecondition, NoCapacity,
        t!("reason-capacity-unconfirmed"),
        t!("reason-capacity-unconfirmed-hint"),
        "cupo facility confirm CLUES CODE --beds N";
    47 NOTHING_TO_RETURN: FailedPrecondition, Conflict,
        t!("reason-nothing-to-return"),
        t!("reason-nothing-to-return-hint");
    48 NEVER_REPORTED: FailedPrecondition, NoCapacity,
        t!("reason-never-reported"),
        t!("reason-never-reported-hint"),
        "cupo place find";
    49 COUNTED_OUTSIDE: InvalidArgument, Usage,
        t!("reason-counted-outside"),
        t!("reason-counted-outside-hint");

    60 UNKNOWN_AGENDA: NotFound, NotFound,
        t!("reason-unknown-agenda"),
        t!("reason-unknown-agenda-hint"), "cupo place find";
    61 UNKNOWN_SLOT: NotFound, NotFound,
        t!("reason-unknown-slot"),
        t!("reason-unknown-slot-hint"), "cupo place find";
    62 SLOT_BEGUN: FailedPrecondition, Conflict,
        t!("reason-slot-begun"),
        t!("reason-slot-begun-hint"), "cupo place find";
    63 BLOCKED: FailedPrecondition, NoCapacity,
        t!("reason-blocked"),
        t!("reason-blocked-hint"), "cupo place find";
    64 STALE_FACILITY: FailedPrecondition, NoCapacity,
        t!("reason-stale-facility"),
        t!("reason-stale-facility-hint"),
        "cupo place find";
    65 TAKEN: Aborted, NoCapacity,
        t!("reason-taken"),
        t!("reason-taken-hint"),
        "cupo place find";
    66 AGENDA_OVERLAPS: FailedPrecondition, Conflict,
        t!("reason-agenda-overlaps"),
        t!("reason-agenda-overlaps-hint");
    67 SCHEDULE_MOVED: FailedPrecondition, Conflict,
        t!("reason-schedule-moved"),
        t!("reason-schedule-moved-hint"),
        "cupo schedule show CLUES";
    151 REFERRAL_PENDING: FailedPrecondition, Conflict,
        t!("reason-referral-pending"),
        t!("reason-referral-pending-hint");
    940 NEEDS_BED: InvalidArgument, Usage,
        t!("reason-needs-bed"),
        t!("reason-needs-bed-hint");
    941 NOT_URGENT: InvalidArgument, Usage,
        t!("reason-not-urgent"),
        t!("reason-not-urgent-hint");
    942 ALREADY_REFERRED: FailedPrecondition, Conflict,
        t!("reason-already-referred"),
        t!("reason-already-referred-hint");
    152 EDIT_CONFLICT: Aborted, Conflict,
        t!("reason-edit-conflict"),
        t!("reason-edit-conflict-hint");
    32 UNKNOWN_CHANGE: NotFound, NotFound,
        t!("change-unknown"),
        t!("change-unknown-hint"),
        "cupo change list";
    68 WOULD_STRAND: FailedPrecondition, Conflict,
        t!("reason-would-strand"),
        t!("reason-would-strand-hint"),
        "--preview, cupo booking transfer BOOKING, --strand";
    69 NO_SCHEDULE: NotFound, NotFound,
        t!("reason-no-schedule"),
        t!("reason-no-schedule-hint"), "cupo schedule publish";
    70 NOT_WAITING: NotFound, NotFound,
        t!("reason-not-waiting"),
        t!("reason-not-waiting-hint"),
        "cupo booking waiting SERVICE";
    71 SERIES_BROKEN: FailedPrecondition, NoCapacity,
        t!("reason-series-broken"),
        t!("reason-series-broken-hint"),
        "cupo booking series --best-effort";
    72 OTHER_QUOTA: FailedPrecondition, NoCapacity,
        t!("reason-other-quota"),
        t!("reason-other-quota-hint"),
        "cupo place slots PLACE";
    73 NOT_EXCHANGEABLE: FailedPrecondition, Conflict,
        t!("reason-not-exchangeable"),
        t!("reason-not-exchangeable-hint"),
        "cupo booking transfer BOOKING";
    74 NOT_REMOTE: FailedPrecondition, Conflict,
        t!("reason-not-remote"),
        t!("reason-not-remote-hint"), "cupo booking show BOOKING";
    75 PRACTITIONER_BUSY: Aborted, NoCapacity,
        t!("reason-practitioner-busy"),
        t!("reason-practitioner-busy-hint"), "cupo place slots PLACE";
    109 ORDER_REQUIRED: FailedPrecondition, Conflict,
        t!("reason-order-required"),
        t!("reason-order-required-hint");
    76 TOO_MANY_VISITS: FailedPrecondition, Conflict,
        t!("reason-too-many-visits"),
        t!("reason-too-many-visits-hint"),
        "cupo booking transfer BOOKING, cupo booking create --another";
    104 SECOND_VISIT: FailedPrecondition, Conflict,
        t!("reason-second-visit"),
        t!("reason-second-visit-hint"),
        "cupo booking transfer BOOKING";
    31 NOT_ON_WORKLIST: NotFound, NotFound,
        t!("recovery-error-not-listed"),
        t!("recovery-error-not-listed-hint"), "cupo snapshot worklist";
    77 NOT_IN_SERIES: FailedPrecondition, Conflict,
        t!("reason-not-in-series"),
        t!("reason-not-in-series-hint"),
        "cupo booking cancel BOOKING";
    870 NO_PENDING_VISIT: NotFound, NotFound,
        t!("reason-no-pending-visit"),
        t!("reason-no-pending-visit-hint"),
        "cupo booking pending CLUES";
    871 ALREADY_CALLED: FailedPrecondition, Conflict,
        t!("reason-already-called"),
        t!("reason-already-called-hint");
    891 SAME_SLOT: FailedPrecondition, Conflict,
        t!("reason-same-slot"),
        t!("reason-same-slot-hint");
    78 CANNOT_REPLACE: FailedPrecondition, Conflict,
        t!("reason-cannot-replace"),
        t!("reason-cannot-replace-hint"),
        "cupo message confirm LINK";
    79 REBOOKED: FailedPrecondition, Conflict,
        t!("reason-rebooked"),
        t!("reason-rebooked-hint"),
        "cupo booking transfer BOOKING, cupo booking create";

    80 UNKNOWN_COMMITMENT: NotFound, NotFound,
        t!("reason-unknown-commitment"),
        t!("reason-unknown-commitment-hint"), "cupo booking list --facility CLUES";
    81 FORGOTTEN: NotFound, NotFound,
        t!("reason-forgotten"),
        t!("reason-forgotten-hint"),
        "cupo booking list --facility CLUES --day DATE";
    82 NOT_YOURS: PermissionDenied, Denied,
        t!("reason-not-yours"),
        t!("reason-not-yours-hint"), "--for-person UUID";
    83 FENCING_MISMATCH: FailedPrecondition, Conflict,
        t!("reason-fencing-mismatch"),
        t!("reason-fencing-mismatch-hint");
    84 EXPIRED: FailedPrecondition, Conflict,
        t!("reason-expired"),
        t!("reason-expired-hint"),
        "cupo hold create";
    85 ALREADY_RELEASED: FailedPrecondition, Conflict,
        t!("reason-already-released"),
        t!("reason-already-released-hint"),
        "cupo hold create";
    86 ALREADY_BOOKED: FailedPrecondition, Conflict,
        t!("reason-already-booked"),
        t!("reason-already-booked-hint"), "cupo booking cancel BOOKING";
    87 ALREADY_CANCELLED: FailedPrecondition, Conflict,
        t!("reason-already-cancelled"),
        t!("reason-already-cancelled-hint"),
        "cupo booking correct BOOKING cancellation --reason TEXT, cupo booking create";
    88 ALREADY_ARRIVED: FailedPrecondition, Conflict,
        t!("reason-already-arrived"),
        t!("reason-already-arrived-hint"),
        "cupo booking show BOOKING";
    89 ALREADY_ENDED: FailedPrecondition, Conflict,
        t!("reason-already-ended"),
        t!("reason-already-ended-hint"), "cupo booking show BOOKING";
    90 NOT_BOOKED: FailedPrecondition, Conflict,
        t!("reason-not-booked"),
        t!("reason-not-booked-hint"), "cupo booking confirm BOOKING --fencing N";
    91 NOT_ARRIVED: FailedPrecondition, Conflict,
        t!("reason-not-arrived"),
        t!("reason-not-arrived-hint"), "cupo booking arrive BOOKING";
    885 DISCHARGE_TIME_OUT_OF_RANGE: FailedPrecondition, Conflict,
        t!("reason-discharge-time"),
        t!("reason-discharge-time-hint");
    92 SLOT_NOT_BEGUN: FailedPrecondition, Conflict,
        t!("reason-slot-not-begun"),
        t!("reason-slot-not-begun-hint");
    93 TOO_MANY_COMMITMENTS: ResourceExhausted, RateLimited,
        t!("reason-too-many-commitments"),
        t!("reason-too-many-commitments-hint");
    94 REASON_MISSING: InvalidArgument, Usage,
        t!("reason-reason-missing"),
        t!("reason-reason-missing-hint");
    95 GRANTED_TOGETHER: FailedPrecondition, Conflict,
        t!("reason-granted-together"),
        t!("reason-granted-together-hint"),
        "cupo hold create --also";
    96 HOLDS_ANOTHER: FailedPrecondition, Conflict,
        t!("reason-holds-another"),
        t!("reason-holds-another-hint"),
        "cupo booking create";
    97 TOO_EARLY: FailedPrecondition, Conflict,
        t!("reason-too-early"),
        t!("reason-too-early-hint"),
        "cupo booking show BOOKING";
    98 SLOT_TWICE: FailedPrecondition, Conflict,
        t!("reason-slot-twice"),
        t!("reason-slot-twice-hint"),
        "cupo booking show BOOKING";
    99 GIVEN_AWAY: FailedPrecondition, Conflict,
        t!("reason-given-away"),
        t!("reason-given-away-hint"),
        "cupo place find, cupo booking create --overcapacity REASON";
    100 HAS_ANOTHER: FailedPrecondition, Conflict,
        t!("reason-has-another"),
        t!("reason-has-another-hint"),
        "cupo booking cancel BOOKING, cupo booking create --another";
    101 SAME_WARD: FailedPrecondition, Conflict,
        t!("reason-same-ward"),
        t!("reason-same-ward-hint");
    102 NOT_RECORDED: FailedPrecondition, Conflict,
        t!("reason-not-recorded"),
        t!("reason-not-recorded-hint"), "cupo booking show BOOKING";
    103 SIDE_CANNOT_FOLLOW: Aborted, NoCapacity,
        t!("reason-side-cannot-follow"),
        t!("reason-side-cannot-follow-hint"),
        "cupo booking connect BOOKING, cupo booking transfer BOOKING";
}
