//! Descriptions of the ledger's limits, keyed by their names in error metadata.

use super::phrases::phrases;
use i18n::t;

phrases! {
    "bound" "referralTimes":
        t!("fact-bound-referral-times");
    "bound" "need":
        t!("fact-bound-need");
    "bound" "referrals":
        t!("fact-bound-referrals");
    "bound" "decision":
        t!("fact-bound-decision");
    "bound" "invitations":
        t!("fact-bound-invitations");
    "bound" "institutions":
        t!("fact-bound-institutions");
    "bound" "facilities":
        t!("fact-bound-facilities");
    "bound" "services":
        t!("fact-bound-services");
    "bound" "aliases":
        t!("fact-bound-aliases");
    "bound" "position":
        t!("fact-bound-position");
    "bound" "municipality":
        t!("fact-bound-municipality");
    "bound" "beds":
        t!("fact-bound-beds");
    "bound" "sequence":
        t!("fact-bound-sequence");
    "bound" "exceptions":
        t!("fact-bound-exceptions");
    "bound" "bedTotals":
        t!("fact-bound-bed-totals");
    "bound" "available":
        t!("fact-bound-available");
    "bound" "slots":
        t!("fact-bound-slots");
    "bound" "slotLength":
        t!("fact-bound-slot-length");
    "bound" "rowLength":
        t!("fact-bound-row-length");
    "bound" "agendaTime":
        t!("fact-bound-agenda-time");
    "bound" "slotCapacity":
        t!("fact-bound-slot-capacity");
    "bound" "agendas":
        t!("fact-bound-agendas");
    "bound" "legs":
        t!("fact-bound-legs");
    "bound" "candidates":
        t!("fact-bound-candidates");
    "bound" "holdSeconds":
        t!("fact-bound-hold-seconds");
    "bound" "arrivalSeconds":
        t!("fact-bound-arrival-seconds");
    "bound" "wardCommitments":
        t!("fact-bound-ward-commitments");
    "bound" "people":
        t!("fact-bound-people");
    "bound" "affiliations":
        t!("fact-bound-affiliations");
    "bound" "links":
        t!("fact-bound-links");
    "bound" "representatives":
        t!("fact-bound-representatives");
    "bound" "representationDays":
        t!("fact-bound-representation-days");
    "bound" "merges":
        t!("fact-bound-merges");
    "bound" "feedLines":
        t!("fact-bound-feed-lines");
    "bound" "days":
        t!("fact-bound-days");
    "bound" "consents":
        t!("fact-bound-consents");
    "bound" "purposes":
        t!("fact-bound-purposes");
    "bound" "scopeInstitutions":
        t!("fact-bound-scope-institutions");
    "bound" "scopeTime":
        t!("fact-bound-scope-time");
    "bound" "orders":
        t!("fact-bound-orders");
    "bound" "consentRequests":
        t!("fact-bound-consent-requests");
    "bound" "perBasis":
        t!("fact-bound-per-basis");
    "bound" "policies":
        t!("fact-bound-policies");
    "bound" "rules":
        t!("fact-bound-rules");
    "bound" "cohorts":
        t!("fact-bound-cohorts");
    "bound" "policySeconds":
        t!("fact-bound-policy-seconds");
    "bound" "credentialDays":
        t!("fact-bound-credential-days");
    "bound" "generations":
        t!("fact-bound-generations");
    "bound" "envelopes":
        t!("fact-bound-envelopes");
    "bound" "details":
        t!("details-bound-count");
    "bound" "detailsDays":
        t!("details-bound-days");
    "bound" "weights":
        t!("fact-bound-weights");
    "bound" "displayNames":
        t!("fact-bound-display-names");
    "bound" "accounts":
        t!("account-bound-count");
    "bound" "codes":
        t!("message-bound-codes");
    "bound" "loginsEnded":
        t!("fact-bound-logins-ended");
    "bound" "sessions":
        t!("fact-bound-sessions");
    "bound" "journalDays":
        t!("fact-bound-journal-days");
    "bound" "schedule":
        t!("fact-bound-schedule");
    "bound" "waiters":
        t!("fact-bound-waiters");
    "bound" "waitingTime":
        t!("fact-bound-waiting-time");
    "bound" "visits":
        t!("fact-bound-visits");
    "bound" "onCallPhones":
        t!("regulation-bound-on-call-phones");
    "bound" "shiftNotes":
        t!("regulation-bound-shift-notes");
}
