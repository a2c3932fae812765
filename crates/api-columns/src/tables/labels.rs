//! Labels for enum values. Each label has a translated text and a machine-readable code, which is
//! usually the protobuf name in lower case without its prefix.

use crate::formats::Cell;
use api::v1;
use i18n::t;

pub use super::care_labels::{
    care_change, document_kind, document_request_status, line_status, study_status,
};
pub use super::referral_labels::{
    acknowledgement, bed_alert, call_party, call_result, close_reason, decision_check, journey,
    note_kind, offer_answer, offer_kind, offer_refusal, referral_change, referral_owner,
    referral_stage, sex, text_kind, text_status, triage,
};

/// Defines functions that map an enum's number to its label. An unknown number from a newer server
/// is shown as a number.
macro_rules! enum_labels {
    ($($(#[$doc:meta])* $function:ident($list:ty) {
        $($value:ident: $code:literal, $name:expr;)*
    })*) => { $(
        $(#[$doc])*
        #[must_use]
        pub fn $function(number: i32) -> Cell {
            match <$list>::try_from(number) {
                $(Ok(<$list>::$value) => Cell::Label {
                    code: $code,
                    names: $name,
                },)*
                Err(_) => Cell::Text(format!("{number}?")),
            }
        }
    )* };
}
pub(super) use enum_labels;

enum_labels! {
    /// Returns the label of a commitment's status.
    commitment_status(v1::CommitmentStatus) {
        Unspecified: "unspecified", t!("word-commitment-status-unspecified");
        Held: "held", t!("word-commitment-status-held");
        Booked: "booked", t!("word-commitment-status-booked");
        Arrived: "arrived", t!("word-commitment-status-arrived");
        Released: "released", t!("word-commitment-status-released");
        Expired: "expired", t!("word-commitment-status-expired");
        Cancelled: "cancelled", t!("word-commitment-status-cancelled");
        Fulfilled: "fulfilled", t!("word-commitment-status-fulfilled");
        NoShow: "no_show", t!("word-commitment-status-no-show");
        Transferred: "transferred", t!("word-commitment-status-transferred");
        Unreported: "unreported", t!("word-commitment-status-unreported");
        Withdrawn: "withdrawn", t!("word-commitment-status-withdrawn");
    }

    /// Returns the label of a facility's status.
    facility_status(v1::FacilityStatus) {
        Unspecified: "unspecified", t!("word-facility-status-unspecified");
        Open: "open", t!("word-facility-status-open");
        Closed: "closed", t!("word-facility-status-closed");
        Merged: "merged", t!("word-facility-status-merged");
    }

    /// Returns the label of a service's status.
    service_status(v1::ServiceStatus) {
        Unspecified: "unspecified", t!("word-service-status-unspecified");
        Open: "open", t!("word-service-status-open");
        Closed: "closed", t!("word-service-status-closed");
    }

    /// Returns the label of a level of care.
    level(v1::CareLevel) {
        Unspecified: "unspecified", t!("word-level-unspecified");
        First: "first", t!("word-level-first");
        Second: "second", t!("word-level-second");
        Third: "third", t!("word-level-third");
    }

    /// Returns the label that says how recent a ward's last bed report is.
    freshness(v1::Freshness) {
        Unspecified: "unspecified", t!("word-freshness-unspecified");
        Fresh: "fresh", t!("word-freshness-fresh");
        Aged: "aged", t!("word-freshness-aged");
        Silent: "silent", t!("word-freshness-silent");
    }

    /// Returns the label that says whether a ward's registered number of beds is proposed or
    /// confirmed.
    registration(v1::RegistrationStatus) {
        Unspecified: "unspecified", t!("word-registration-unspecified");
        Proposed: "proposed", t!("word-registration-proposed");
        Confirmed: "confirmed", t!("word-registration-confirmed");
    }

    /// Returns the label of the reason why a service was excluded from a search.
    exclusion_reason(v1::ExclusionReason) {
        Unspecified: "unspecified", t!("word-exclusion-reason-unspecified");
        Closed: "closed", t!("word-exclusion-reason-closed");
        OtherInstitution: "other_institution", t!("word-exclusion-reason-other-institution");
        OtherType: "other_type", t!("word-exclusion-reason-other-type");
        Unconfirmed: "unconfirmed", t!("word-exclusion-reason-unconfirmed");
        NeverReported: "never_reported", t!("word-exclusion-reason-never-reported");
        Silent: "silent", t!("word-exclusion-reason-silent");
        Full: "full", t!("word-exclusion-reason-full");
        NoSlots: "no_slots", t!("word-exclusion-reason-no-slots");
        LowerLevel: "lower_level", t!("word-exclusion-reason-lower-level");
        OtherSex: "other_sex", t!("word-exclusion-reason-other-sex");
        OrderRequired: "order_required", t!("word-exclusion-reason-order-required");
        OtherAge: "other_age", t!("word-exclusion-reason-other-age");
        NoVentilator: "no_ventilator", t!("word-exclusion-reason-no-ventilator");
        NoIsolation: "no_isolation", t!("word-exclusion-reason-no-isolation");
        LacksWard: "lacks_ward", t!("word-exclusion-reason-lacks-ward");
        LongerWait: "longer_wait", t!("word-exclusion-reason-longer-wait");
        Spared: "spared", t!("word-exclusion-reason-spared");
        Offline: "offline", t!("word-exclusion-reason-offline");
        TooFar: "too_far", t!("word-exclusion-reason-too-far");
        Unreachable: "unreachable", t!("word-exclusion-reason-unreachable");
        Passed: "passed", t!("word-exclusion-reason-passed");
        Reserved: "reserved", t!("word-exclusion-reason-reserved");
        NeedsPermission: "needs_permission",
            t!("word-exclusion-reason-needs-permission");
        NotPermitted: "not_permitted", t!("word-exclusion-reason-not-permitted");
        OutOfService: "out_of_service", t!("word-exclusion-reason-out-of-service");
        Origin: "origin", t!("word-exclusion-reason-origin");
        Suspended: "suspended", t!("diversion-excluded-suspended");
        Saturated: "saturated", t!("diversion-excluded-saturated");
        LacksCapability: "lacks_capability", t!("diversion-excluded-lacks-capability");
        OutsideHours: "outside_hours", t!("diversion-excluded-outside-hours");
        CapabilityUnknown: "capability_unknown", t!("diversion-excluded-capability-unknown");
    }

    /// Returns the label of a node's raft role.
    role(v1::NodeRole) {
        Unspecified: "unspecified", t!("word-role-unspecified");
        Leader: "leader", t!("word-role-leader");
        Follower: "follower", t!("word-role-follower");
        Candidate: "candidate", t!("word-role-candidate");
        Learner: "learner", t!("word-role-learner");
        Stopping: "stopping", t!("word-role-stopping");
    }

    /// Returns the label of a bed area.
    area(v1::BedArea) {
        Unspecified: "unspecified", t!("word-area-unspecified");
        General: "general", t!("word-area-general");
        Intensive: "intensive", t!("word-area-intensive");
        Intermediate: "intermediate", t!("word-area-intermediate");
        Emergency: "emergency", t!("word-area-emergency");
        Labour: "labour", t!("word-area-labour");
        Recovery: "recovery", t!("word-area-recovery");
        Newborn: "newborn", t!("word-area-newborn");
        NeonatalIntensive: "neonatal_intensive",
            t!("word-area-neonatal-intensive");
        Burns: "burns", t!("word-area-burns");
        Psychiatric: "psychiatric", t!("word-area-psychiatric");
    }

    /// Returns the label of a medical specialty.
    specialty(v1::Specialty) {
        Unspecified: "unspecified", t!("word-specialty-unspecified");
        GeneralPractice: "general-practice", t!("word-specialty-general-practice");
        FamilyMedicine: "family-medicine", t!("word-specialty-family-medicine");
        InternalMedicine: "internal-medicine", t!("word-specialty-internal-medicine");
        Paediatrics: "paediatrics", t!("word-specialty-paediatrics");
        GynaecologyObstetrics: "gynaecology-obstetrics",
            t!("word-specialty-gynaecology-obstetrics");
        GeneralSurgery: "general-surgery", t!("word-specialty-general-surgery");
        Orthopaedics: "orthopaedics", t!("word-specialty-orthopaedics");
        Cardiology: "cardiology", t!("word-specialty-cardiology");
        Dermatology: "dermatology", t!("word-specialty-dermatology");
        Endocrinology: "endocrinology", t!("word-specialty-endocrinology");
        Gastroenterology: "gastroenterology", t!("word-specialty-gastroenterology");
        Geriatrics: "geriatrics", t!("word-specialty-geriatrics");
        Haematology: "haematology", t!("word-specialty-haematology");
        InfectiousDiseases: "infectious-diseases", t!("word-specialty-infectious-diseases");
        Nephrology: "nephrology", t!("word-specialty-nephrology");
        Pulmonology: "pulmonology", t!("word-specialty-pulmonology");
        Neurology: "neurology", t!("word-specialty-neurology");
        Neurosurgery: "neurosurgery", t!("word-specialty-neurosurgery");
        Ophthalmology: "ophthalmology", t!("word-specialty-ophthalmology");
        MedicalOncology: "medical-oncology", t!("word-specialty-medical-oncology");
        Otolaryngology: "otolaryngology", t!("word-specialty-otolaryngology");
        Psychiatry: "psychiatry", t!("word-specialty-psychiatry");
        ClinicalPsychology: "clinical-psychology", t!("word-specialty-clinical-psychology");
        Rheumatology: "rheumatology", t!("word-specialty-rheumatology");
        Urology: "urology", t!("word-specialty-urology");
        Rehabilitation: "rehabilitation", t!("word-specialty-rehabilitation");
        AllergyImmunology: "allergy-immunology", t!("word-specialty-allergy-immunology");
        VascularSurgery: "vascular-surgery", t!("word-specialty-vascular-surgery");
        PlasticSurgery: "plastic-surgery", t!("word-specialty-plastic-surgery");
        CardiothoracicSurgery: "cardiothoracic-surgery",
            t!("word-specialty-cardiothoracic-surgery");
        PaediatricSurgery: "paediatric-surgery", t!("word-specialty-paediatric-surgery");
        Coloproctology: "coloproctology", t!("word-specialty-coloproctology");
        SurgicalOncology: "surgical-oncology", t!("word-specialty-surgical-oncology");
        RadiationOncology: "radiation-oncology", t!("word-specialty-radiation-oncology");
        MaxillofacialSurgery: "maxillofacial-surgery",
            t!("word-specialty-maxillofacial-surgery");
        Dentistry: "dentistry", t!("word-specialty-dentistry");
        MedicalGenetics: "medical-genetics", t!("word-specialty-medical-genetics");
        Neonatology: "neonatology", t!("word-specialty-neonatology");
        PainPalliativeCare: "pain-palliative-care",
            t!("word-specialty-pain-palliative-care");
        Anaesthesiology: "anaesthesiology", t!("word-specialty-anaesthesiology");
        Radiology: "radiology", t!("word-specialty-radiology");
        ClinicalNutrition: "clinical-nutrition", t!("word-specialty-clinical-nutrition");
        PreventiveMedicine: "preventive-medicine",
            t!("word-specialty-preventive-medicine");
        OccupationalMedicine: "occupational-medicine",
            t!("word-specialty-occupational-medicine");
        PaediatricNeurology: "paediatric-neurology",
            t!("word-specialty-paediatric-neurology");
        PaediatricCardiology: "paediatric-cardiology",
            t!("word-specialty-paediatric-cardiology");
        MaternalFetalMedicine: "maternal-fetal-medicine",
            t!("word-specialty-maternal-fetal-medicine");
        Audiology: "audiology", t!("word-specialty-audiology");
        Laboratory: "laboratory", t!("word-specialty-laboratory");
        XRay: "x-ray", t!("word-specialty-x-ray");
        Ultrasound: "ultrasound", t!("word-specialty-ultrasound");
        Mammography: "mammography", t!("word-specialty-mammography");
        Ct: "ct", t!("word-specialty-ct");
        Mri: "mri", t!("word-specialty-mri");
        Endoscopy: "endoscopy", t!("word-specialty-endoscopy");
        Electrocardiogram: "electrocardiogram", t!("word-specialty-electrocardiogram");
    }

    /// Returns the label of a catalogue event.
    catalogue_change(v1::catalogue_change::Kind) {
        Unspecified: "catalogue", t!("word-catalogue-change-catalogue");
        InstitutionPut: "institution_put", t!("word-catalogue-change-institution-put");
        FacilityPut: "facility_put", t!("word-catalogue-change-facility-put");
        FacilityClosed: "facility_closed", t!("word-catalogue-change-facility-closed");
        FacilityMerged: "facility_merged", t!("word-catalogue-change-facility-merged");
        ServiceClosed: "service_closed", t!("word-catalogue-change-service-closed");
        FacilityReopened: "facility_reopened", t!("word-catalogue-change-facility-reopened");
        ServiceReopened: "service_reopened", t!("word-catalogue-change-service-reopened");
        ServiceAdded: "service_added", t!("staff-event-service-added");
        EmergencyRateSet: "emergency_rate_set", t!("word-catalogue-change-emergency-rate-set");
        IntakeSet: "intake_set", t!("word-catalogue-change-intake-set");
        PreparationSet: "preparation_set", t!("care-event-preparation-set");
        Suspended: "intake_suspended", t!("diversion-event-suspended");
        Resumed: "intake_resumed", t!("diversion-event-resumed");
        EnvelopeKeyPublished: "envelope_key_published",
            t!("word-catalogue-change-envelope-key-published");
    }

    /// Returns the label of a capacity event.
    capacity_change(v1::capacity_change::Kind) {
        Unspecified: "capacity", t!("word-capacity-change-capacity");
        Proposed: "beds_proposed", t!("word-capacity-change-beds-proposed");
        Confirmed: "beds_confirmed", t!("word-capacity-change-beds-confirmed");
        ClaimHeld: "claim_held", t!("word-capacity-change-claim-held");
        Counted: "counted", t!("word-capacity-change-counted");
        Returned: "returned", t!("word-capacity-change-returned");
    }

    /// Returns the label of a commitment event.
    commitment_change(v1::commitment_change::Kind) {
        Unspecified: "commitment", t!("word-commitment-change-commitment");
        Granted: "granted", t!("word-commitment-change-granted");
        Booked: "booked", t!("word-commitment-change-booked");
        Extended: "extended", t!("word-commitment-change-extended");
        Arrived: "arrived", t!("word-commitment-change-arrived");
        Overdue: "overdue", t!("word-commitment-change-overdue");
        Disputed: "disputed", t!("word-commitment-change-disputed");
        Reassigned: "reassigned", t!("word-commitment-change-reassigned");
        DisputeWithdrawn: "dispute_withdrawn", t!("word-commitment-change-dispute-withdrawn");
        Ended: "ended", t!("word-commitment-change-ended");
        Corrected: "corrected", t!("word-commitment-change-corrected");
        Exchanged: "exchanged", t!("word-commitment-change-exchanged");
        Attending: "attending", t!("word-commitment-change-attending");
        Called: "called", t!("message-event-called");
        CallUnanswered: "call_unanswered", t!("message-event-call-unanswered");
        LinkAnswered: "link_answered", t!("message-event-link-answered");
        SeriesContinued: "series_continued", t!("clinic-event-series-continued");
        CalledIn: "called_in", t!("clinic-event-called-in");
        SentBack: "sent_back", t!("clinic-event-sent-back");
        MessagesEnabled: "messages_enabled", t!("clinic-event-messages-enabled");
        MessagesDisabled: "messages_disabled", t!("clinic-event-messages-disabled");
        ModalitySet: "modality_set", t!("word-commitment-change-modality-set");
        Replaced: "replaced", t!("word-commitment-change-replaced");
        Offered: "offered", t!("word-commitment-change-offered");
    }

    /// Returns the label of a person's registration status.
    registration_status(v1::Standing) {
        Unspecified: "unspecified", t!("word-standing-unspecified");
        Registered: "registered", t!("word-standing-registered");
        Newborn: "newborn", t!("word-standing-newborn");
        Foreigner: "foreigner", t!("word-standing-foreigner");
        Unidentified: "unidentified", t!("word-standing-unidentified");
        Merged: "merged", t!("word-standing-merged");
        Erased: "erased", t!("word-standing-erased");
    }

    /// Returns the label of a coverage status.
    coverage(v1::Coverage) {
        Unspecified: "unspecified", t!("word-coverage-unspecified");
        Active: "active", t!("word-coverage-active");
        Suspended: "suspended", t!("word-coverage-suspended");
    }

    /// Returns the label of a credential's status.
    credential_status(v1::CredentialStatus) {
        Unspecified: "none", t!("word-credential-status-none");
        Active: "active", t!("word-credential-status-active");
        Suspended: "suspended", t!("word-credential-status-suspended");
        Revoked: "revoked", t!("word-credential-status-revoked");
    }

    /// Returns the label of a purpose of use.
    purpose(v1::Purpose) {
        Unspecified: "unspecified", t!("word-purpose-unspecified");
        Availability: "availability", t!("word-purpose-availability");
        Booking: "booking", t!("word-purpose-booking");
        Teleconsultation: "teleconsultation", t!("word-purpose-teleconsultation");
        ReferralDocuments: "referral-documents", t!("word-purpose-referral-documents");
        Prescription: "prescription", t!("word-purpose-prescription");
        Records: "records", t!("word-purpose-records");
    }

    /// Returns the label of a consent channel.
    channel(v1::Channel) {
        Unspecified: "unspecified", t!("word-channel-unspecified");
        App: "app", t!("word-channel-app");
        Counter: "counter", t!("word-channel-counter");
        Kiosk: "kiosk", t!("word-channel-kiosk");
        Telephone: "telephone", t!("word-channel-telephone");
        Paper: "paper", t!("word-channel-paper");
    }

    /// Returns the label of a patient message's kind, such as a reminder.
    message_kind(v1::MessageKind) {
        Unspecified: "none", t!("message-kind-none");
        Confirmation: "confirmation", t!("message-kind-confirmation");
        Reminder: "reminder", t!("message-kind-reminder");
        Offer: "offer", t!("message-kind-offer");
        Change: "change", t!("message-kind-change");
        Cancellation: "cancellation", t!("message-kind-cancellation");
        ResultReleased: "result_released", t!("message-kind-result-released");
        ResultCorrected: "result_corrected", t!("message-kind-result-corrected");
        ResultWithdrawn: "result_withdrawn", t!("message-kind-result-withdrawn");
        MedicineReserved: "medicine_reserved", t!("message-kind-medicine-reserved");
        MedicineReleased: "medicine_released", t!("message-kind-medicine-released");
    }

    /// Returns the label of a patient message's delivery status.
    delivery_status(v1::DeliveryStatus) {
        Unspecified: "none", t!("message-kind-none");
        Pending: "pending", t!("message-status-pending");
        Accepted: "accepted", t!("message-status-accepted");
        Delivered: "delivered", t!("message-status-delivered");
        Failed: "failed", t!("message-status-failed");
        NoContact: "no_contact", t!("message-status-no-contact");
        Called: "called", t!("message-status-called");
    }

    /// Returns the label of the kind of evidence that supports a consent.
    evidence(v1::Evidence) {
        Unspecified: "unspecified", t!("word-evidence-unspecified");
        Account: "account", t!("word-evidence-account");
        Credential: "credential", t!("word-evidence-credential");
        StaffStatement: "staff-statement", t!("word-evidence-staff-statement");
        OneTimeCode: "one-time-code", t!("message-evidence-one-time-code");
    }

    /// Returns the label of a kind of legal basis.
    basis_kind(v1::BasisKind) {
        Unspecified: "unspecified", t!("word-basis-kind-unspecified");
        Consent: "consent", t!("word-basis-kind-consent");
        JudicialOrder: "judicial-order", t!("word-basis-kind-judicial-order");
        Emergency: "emergency", t!("word-basis-kind-emergency");
        ConsentRequest: "consent-request", t!("word-basis-kind-consent-request");
        Kept: "kept", t!("word-basis-kind-kept");
    }

    /// Returns the label of an event about a person or about a legal basis for their care, such as
    /// a consent.
    person_change(v1::person_change::Kind) {
        Unspecified: "person", t!("word-person-change-person");
        PersonRegistered: "person_registered", t!("word-person-change-person-registered");
        PersonLinked: "person_linked", t!("word-person-change-person-linked");
        PersonUnlinked: "person_unlinked", t!("word-person-change-person-unlinked");
        PersonDied: "person_died", t!("word-person-change-person-died");
        PersonLives: "person_lives", t!("word-person-change-person-lives");
        RepresentativeAdded: "representative_added", t!("word-person-change-representative-added");
        RepresentativeRemoved:
            "representative_removed", t!("word-person-change-representative-removed");
        PersonErased: "person_erased", t!("word-person-change-person-erased");
        DetailsChanged: "details_changed", t!("details-event-changed");
        PhoneVerified: "phone_verified", t!("details-event-phone-verified");
        PhoneOptedOut: "phone_opted_out", t!("message-event-opted-out");
        PhoneOptedIn: "phone_opted_in", t!("message-event-opted-in");
        DetailsDestroyed: "details_destroyed", t!("details-event-destroyed");
        BookingSummaryChanged: "booking_summary_changed", t!("details-event-booking-summary");
        ReferralSummaryChanged: "referral_summary_changed", t!("details-event-referral-summary");
        CalendarShared: "calendar_shared", t!("word-person-change-calendar-shared");
        CalendarEnded: "calendar_ended", t!("word-person-change-calendar-ended");
        IdentificationUndone: "identification_undone", t!("incident-identification-undone");
        IdentityChangeDeclined: "identity_change_declined", t!("word-person-change-declined");
        MarkedDifferent: "marked_different", t!("word-person-change-marked-different");
        DifferenceWithdrawn: "difference_withdrawn", t!("word-person-change-difference-withdrawn");
        IdentityChangeProposed: "identity_change_proposed", t!("word-person-change-proposed");
        PersonsMerged: "persons_merged", t!("word-person-change-persons-merged");
        AffiliationChanged: "affiliation_changed", t!("word-person-change-affiliation-changed");
        CredentialChanged: "credential_changed", t!("word-person-change-credential-changed");
        FeedTaken: "feed_taken", t!("word-person-change-feed-taken");
        ConsentGranted: "consent_granted", t!("word-person-change-consent-granted");
        ConsentRevoked: "consent_revoked", t!("word-person-change-consent-revoked");
        ConsentCountersigned: "consent_countersigned",
            t!("word-person-change-consent-countersigned");
        ConsentDisputed: "consent_disputed", t!("word-person-change-consent-disputed");
        ConsentDisputeClosed: "consent_dispute_closed",
            t!("word-person-change-consent-dispute-closed");
        ConsentRequested: "consent_requested", t!("word-person-change-consent-requested");
        ConsentAnswered: "consent_answered", t!("word-person-change-consent-answered");
        ConsentRequestExpired: "consent_request_expired",
            t!("word-person-change-consent-request-expired");
        OrderEntered: "order_entered", t!("word-person-change-order-entered");
        OrderCountersigned: "order_countersigned",
            t!("word-person-change-order-countersigned");
        OrderEnded: "order_ended", t!("word-person-change-order-ended");
        BasisChanged: "basis_changed", t!("word-person-change-basis-changed");
        Undecided: "undecided", t!("word-person-change-undecided");
        JustificationOwed: "justification_owed", t!("word-person-change-justification-owed");
        Justified: "justified", t!("word-person-change-justified");
        JustificationOverdue: "justification_overdue",
            t!("word-person-change-justification-overdue");
        PolicyPut: "policy_put", t!("word-person-change-policy-put");
        Denied: "denied", t!("word-person-change-denied");
        EnvelopeAttached: "envelope_attached", t!("word-person-change-envelope-attached");
        EnvelopeReleased: "envelope_released", t!("word-person-change-envelope-released");
        EnvelopeShredded: "envelope_shredded", t!("word-person-change-envelope-shredded");
        Disclosed: "disclosed", t!("word-person-change-disclosed");
    }
}

/// Describes a service as a list of labels, with its kind first.
#[must_use]
pub fn kind(kind: Option<&v1::ServiceKind>) -> Cell {
    use v1::service_kind::Kind;
    let label = |code, names| Cell::Label { code, names };
    match kind.and_then(|kind| kind.kind.as_ref()) {
        None => Cell::Empty,
        Some(Kind::Outpatient(number)) => {
            Cell::List(vec![label("outpatient", t!("output-outpatient-visit")), specialty(*number)])
        }
        Some(Kind::Teleconsultation(number)) => Cell::List(vec![
            label("teleconsultation", t!("output-teleconsultation")),
            specialty(*number),
        ]),
        Some(Kind::Bed(bed)) => Cell::List(bed_labels(bed)),
    }
}

fn bed_labels(bed: &v1::BedType) -> Vec<Cell> {
    let label = |code, names| Cell::Label { code, names };
    let mut words = vec![label("bed", t!("output-bed")), area(bed.area)];
    words.extend(attributes(bed));
    if bed.censable {
        words.push(label("censable", t!("output-census-bed")));
    }
    words
}

/// Returns the labels of a bed's age group and equipment.
#[must_use]
pub fn attributes(bed: &v1::BedType) -> Vec<Cell> {
    let label = |code, names| Cell::Label { code, names };
    let mut words = Vec::new();
    match v1::AgeGroup::try_from(bed.age_group) {
        Ok(v1::AgeGroup::Adult) => words.push(label("adult", t!("output-adult"))),
        Ok(v1::AgeGroup::Paediatric) => words.push(label("paediatric", t!("output-paediatric"))),
        Ok(v1::AgeGroup::Unspecified) | Err(_) => {}
    }
    if bed.isolation {
        words.push(label("isolation", t!("output-isolation")));
    }
    if bed.ventilator {
        words.push(label("ventilator", t!("output-ventilator")));
    }
    words
}
