//! The field numbers of people and their legal-basis records.

use super::message::{choice_messages, choices, messages};
use super::value::enum_values;
use ledger::model::{
    Acceptance, Action, Affiliation, Attestation, Channel, Cohort, Consent, ConsentDispute,
    ConsentProxy, ConsentRequest, ConsentReview, Coverage, Credential, CredentialStatus,
    DeathEffects, Detour, DifferentPeople, Disposition, EndedBooking, EndedLine, EndedReferral,
    EndedWait, Envelope, Evidence, EvidenceRules, ExportKind, Feeders, FormerRecord,
    Identification, IdentityChange, IdentityProposal, JudicialOrder, Justification,
    JustificationReason, Link, Merge, PatientRecord, Person, PersonExtras, PersonStatus, Policy,
    Purpose, Representation, RepresentationKind, Representatives, Routing, Rule, Scope, Sex,
    Triage, UndoneDeath, Witnesses,
};
use ledger::operations::{
    CloseConsentDispute, CountersignConsent, DeclineIdentityChange, DisputeConsent,
    EndRepresentation, MarkDifferent, MergePatients, RegisterOwnPatient, RemoveCopy, ReplaceCurp,
    UndoMerge,
};
use ledger::{Crossing, Denial, Feed, ProvidedCare};

messages! {
    Link { 1 one version, 2 one token }
    Affiliation { 1 one institution, 2 one coverage, 3 one from, 4 one until }
    Credential { 1 one generation, 2 one until, 3 one status }
    Person { 1 one status, 2 maybe link, 3 maybe affiliation, 4 maybe credential, 5 maybe extras }
    PersonExtras {
        1 many affiliations, 2 many links, 3 maybe merged_into, 4 many merged_from, 5 maybe died,
        6 maybe representatives, 20 maybe death_effects, 30 maybe links_revoked,
        31 maybe identification, 35 maybe proposal, 36 maybe identified, 40 maybe registrar,
        41 maybe different_people, 42 maybe merge
    }
    IdentityProposal { 1 one change, 2 one author, 3 one expires, 10 maybe facility }
    DifferentPeople { 1 many all }
    Merge {
        1 one into, 2 one time, 3 maybe facility, 4 one status, 5 one next_commitment,
        6 one duplicate, 7 one survivor
    }
    FormerRecord {
        1 many merged_from, 2 many links, 3 many affiliations, 4 maybe credential, 5 maybe details,
        6 many consents, 7 many orders, 8 many representations, 9 many records, 10 many shared_waits
    }
    RegisterOwnPatient { 1 one person, 2 one facility }
    RemoveCopy { 1 one person, 2 one facility }
    MergePatients { 1 one duplicate, 2 one into }
    UndoMerge { 1 one duplicate, 2 many returned, 3 many kept }
    MarkDifferent { 1 one person, 2 one other, 3 one different }
    ReplaceCurp { 1 one person, 2 maybe link, 3 one holder }
    DeclineIdentityChange { 1 one person }
    Identification {
        1 many referrals, 2 many links, 3 many consents, 4 many orders, 5 many fields,
        6 one person_had_died, 7 maybe outsider, 8 maybe stated_age
    }
    DeathEffects { 1 many bookings, 2 many referrals, 3 many waiting, 4 many lines }
    EndedBooking { 1 one id, 2 one group, 3 one place, 4 maybe author }
    EndedReferral { 1 one id, 2 one stage, 3 maybe commitment }
    EndedWait { 1 one service, 2 one entry }
    EndedLine { 1 one id, 2 maybe pharmacy }
    UndoneDeath {
        1 one person, 2 many restored_bookings, 3 many lost_bookings, 4 many lost_referrals
    }
    Representatives { 1 many all }
    Representation {
        1 one person, 2 one representative, 3 one kind, 4 one until, 10 maybe witnesses
    }
    Witnesses { 1 one recorded_by, 2 maybe confirmed_by }
    ConsentProxy { 1 one representative, 2 maybe sole_witness }
    EndRepresentation { 1 one person, 2 one representative }
    Feed { 1 one sequence, 2 one received_at, 3 one changed }
    Scope { 1 one purposes, 2 many institutions, 3 one from, 4 one until }
    Consent {
        1 one person, 2 one scope, 3 one channel, 4 maybe witness, 5 one granted, 6 one revoked,
        7 maybe attestation, 8 maybe dispute, 14 maybe proxy
    }
    Attestation {
        1 one evidence, 2 one recorded_by, 3 maybe facility, 4 maybe countersigned_by, 5 one used
    }
    ConsentDispute { 1 one opened, 2 maybe closed }
    CountersignConsent { 1 one consent }
    DisputeConsent { 1 one consent, 2 maybe bookings }
    CloseConsentDispute { 1 one consent }
    EvidenceRules { 1 one staff_statement, 2 one countersigned }
    Feeders { 1 many all }
    JudicialOrder {
        1 one person, 2 one scope, 3 one issuer, 4 one case, 5 one entered_by,
        6 maybe countersigned_by, 7 one ended
    }
    ConsentRequest {
        1 one person, 2 one purposes, 3 many institutions, 4 one through, 5 one deadline
    }
    Justification { 1 one person, 2 one commitment, 3 one author, 4 one due, 5 one overdue }
    Policy {
        1 one source, 2 many rules, 3 maybe unaffiliated, 4 one person_required, 5 one emergency,
        6 one answer_seconds, 7 one decide_seconds, 8 one default_disposition,
        9 one justify_seconds,
        10 one order_roles, 11 one credential_days, 12 many cohorts, 13 one journal_days,
        14 one routing, 15 one referral, 16 maybe overdue_seconds, 17 maybe evidence,
        18 maybe feeders, 19 maybe details_days, 30 maybe capabilities, 31 maybe pathways,
        53 maybe ended_consent_days, 54 maybe enforce_jobs
    }
    Routing {
        1 one detour_permille, 2 many detours, 3 one town_kmh, 4 one country_kmh, 5 one highway_kmh,
        6 one night_permille, 7 one wait_permille, 8 one load_seconds, 9 one age_permille,
        10 one decline_seconds, 11 one divergence_seconds, 12 one crossing_seconds,
        13 one newcomer_seconds, 30 maybe queues
    }
    Detour { 1 one state, 2 one permille }
    Rule { 1 one basis, 2 one actions, 3 one purposes, 4 one from, 5 one until }
    Cohort { 1 one born_from, 2 one born_through, 3 one opens }
    Crossing { 1 one person, 2 one basis }
    ProvidedCare { 1 one facility, 2 one provider, 3 maybe insurer, 4 one start, 10 maybe zone }
    Envelope { 1 one hash, 2 one sealed, 3 one attached, 4 one releases }
}

choices! {
    IdentityChange {
        1 MergeInto { 1 one into },
        2 AddCurp { 1 one link },
        3 NewCurp { 1 maybe link },
    }
    PatientRecord {
        1 OwnBooking { 1 one commitment },
        2 OwnReferral { 1 one referral },
        3 OwnWait { 1 one service },
        4 OwnStudy { 1 one study },
        5 OwnLine { 1 one line },
        6 OwnDocument { 1 one document },
        7 OwnRequest { 1 one request },
        8 OwnCurp {},
    }
}

choice_messages!(IdentityChange, PatientRecord);

enum_values! {
    PersonStatus, Coverage, CredentialStatus, Purpose, Action, Channel, Triage, Disposition,
    JustificationReason, Sex, Acceptance, Denial, ExportKind, RepresentationKind, Evidence,
    ConsentReview
}
