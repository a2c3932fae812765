//! Lists what the compatibility data sets must contain, so that their digests depend on
//! every type of record.

use ledger::model::{
    AgendaId, CalendarOwner, CommitmentId, FacilityId, FacilityStatus, OrderId, PersonStatus,
    Place, ReferralId, ServiceId, ServiceKind, Stage, Status,
};
use ledger::{Ledger, Outcome};
use std::collections::BTreeSet;
use std::convert::Infallible;

/// The names of the ledger tables that a checkpoint contains at feature level 8.
const LEVEL_8_TABLES: [&str; 21] = [
    "agendas",
    "calendars",
    "commitments",
    "consents",
    "ended",
    "envelopes",
    "facilities",
    "feeds",
    "institutions",
    "justifications",
    "logins",
    "orders",
    "people",
    "policies",
    "receipts",
    "referrals",
    "requests",
    "services",
    "streams",
    "uniques",
    "voided",
];

/// The tables that level 9 adds. `offers` is left out: its rows last only for a few log entries.
const LEVEL_9_TABLES: [&str; 12] = [
    "accounts",
    "care",
    "codes",
    "details",
    "documents",
    "lines",
    "medicines",
    "names",
    "pharmacies",
    "studies",
    "summaries",
    "transfers",
];

/// The tables that level 10 adds.
const LEVEL_10_TABLES: [&str; 3] = ["attachments", "opt-outs", "signins"];

/// The tables that level 11 adds, apart from `worklist`, which only a restored cluster has.
const LEVEL_11_TABLES: [&str; 5] = ["changes", "devices", "offline", "presence", "replies"];

/// The tables that level 12 adds.
const LEVEL_12_TABLES: [&str; 2] = ["series", "sessions"];

/// For each condition that no record in `$records` meets, adds the condition's source text to
/// `$missing`.
macro_rules! require {
    ($missing:ident, $record:ident in $records:expr => $($condition:expr),+ $(,)?) => {
        $(if !$records.any(|$record| $condition) {
            $missing.push(stringify!($condition));
        })+
    };
}

/// Returns the names of the tables, kinds of record and optional fields of which the ledger has no
/// example.
pub fn missing(ledger: &Ledger) -> Vec<&'static str> {
    [catalogue, schedules, commitments, people, referrals]
        .iter()
        .flat_map(|missing| missing(ledger))
        .chain(tables(ledger, &LEVEL_8_TABLES))
        .collect()
}

/// Like [`missing`], for what level 9 adds.
pub fn missing_at_level_9(ledger: &Ledger) -> Vec<&'static str> {
    let mut missing = tables(ledger, &LEVEL_9_TABLES);
    let commitments = || ledger.commitments_from(CommitmentId(0)).map(|(_, record)| record);
    require!(missing, extras in commitments().map(|record| record.extras()) =>
        extras.delivery.is_some(),
        extras.series.is_some(),
        extras.successor.is_some(),
    );
    let services = || ledger.services_from(ServiceId(0)).map(|(_, record)| record);
    require!(missing, timetable in services().filter_map(|record| record.timetable.as_deref()) =>
        timetable.staffed.is_some(),
        timetable.schedule.imports.is_some(),
    );
    missing
}

/// Like [`missing`], for what level 10 adds.
pub fn missing_at_level_10(ledger: &Ledger) -> Vec<&'static str> {
    [settings_at_level_10, patients_at_level_10, referrals_at_level_10]
        .iter()
        .flat_map(|missing| missing(ledger))
        .chain(tables(ledger, &LEVEL_10_TABLES))
        .collect()
}

/// Like [`missing`], for what level 11 adds.
pub fn missing_at_level_11(ledger: &Ledger) -> Vec<&'static str> {
    [settings_at_level_11, patients_at_level_11]
        .iter()
        .flat_map(|missing| missing(ledger))
        .chain(tables(ledger, &LEVEL_11_TABLES))
        .collect()
}

/// Like [`missing`], for what level 12 adds.
pub fn missing_at_level_12(ledger: &Ledger) -> Vec<&'static str> {
    [settings_at_level_12, patients_at_level_12, referrals_at_level_12]
        .iter()
        .flat_map(|missing| missing(ledger))
        .chain(tables(ledger, &LEVEL_12_TABLES))
        .collect()
}

fn tables(ledger: &Ledger, names: &[&'static str]) -> Vec<&'static str> {
    let mut present = BTreeSet::<&str>::new();
    let Ok(_) = replica::checkpoint::write(ledger, |chunk, _| {
        present.extend(names.iter().copied().filter(|name| chunk.starts_with(&format!("{name}-"))));
        Ok::<(), Infallible>(())
    });
    names.iter().copied().filter(|table| !present.contains(*table)).collect()
}

fn catalogue(ledger: &Ledger) -> Vec<&'static str> {
    let mut missing = Vec::new();
    let facilities = || ledger.facilities_from(FacilityId(0)).map(|(_, record)| record);
    let services = || ledger.services_from(ServiceId(0)).map(|(_, record)| record);
    require!(missing, institution in ledger.institutions() => institution.1.holidays.is_some());
    require!(missing, facility in facilities() =>
        facility.status == FacilityStatus::Merged,
        !facility.aliases.is_empty(),
        facility.envelope_keys.is_some(),
        facility.profile.telephone.is_some(),
        facility.profile.address.is_some(),
    );
    require!(missing, service in services() =>
        matches!(service.profile.kind, ServiceKind::Bed(_)),
        matches!(service.profile.kind, ServiceKind::Outpatient(_)),
        matches!(service.profile.kind, ServiceKind::Teleconsultation(_)),
        service.intake.reserved > 0,
        service.attendance.is_some(),
        service.waiting_entries().iter().any(|entry| entry.hold.is_some()),
        service.waiting_entries().iter().any(|entry| entry.hold.is_none()),
    );
    require!(missing, ward in services().filter_map(|service| service.ward.as_ref()) =>
        ward.report.is_some(),
        ward.claim.is_some(),
    );
    missing
}

fn schedules(ledger: &Ledger) -> Vec<&'static str> {
    let mut missing = Vec::new();
    let services = || ledger.services_from(ServiceId(0)).map(|(_, record)| record);
    let timetables = || services().filter_map(|service| service.timetable.as_deref());
    require!(missing, schedule in timetables().map(|timetable| &timetable.schedule) =>
        schedule.shifts.iter().any(|shift| shift.quotas.is_some()),
        schedule.shifts.iter().any(|shift| shift.practitioner.is_some()),
        schedule.closures.iter().any(|closure| closure.practitioner.is_some()),
        !schedule.extras.is_empty(),
        schedule.overbooking.is_some(),
        schedule.contact.is_some(),
    );
    require!(missing, agenda in ledger.agendas_from(AgendaId(0)).map(|(_, record)| record) =>
        !agenda.blocked.is_empty(),
        agenda.dropped.is_some(),
        agenda.sessions.is_some(),
        agenda.evicted_weeks.is_some(),
    );
    require!(missing, owner in ledger.calendars().map(|(owner, _)| owner) =>
        matches!(owner, CalendarOwner::AtService { .. }),
        matches!(owner, CalendarOwner::OfPerson { .. }),
    );
    missing
}

fn commitments(ledger: &Ledger) -> Vec<&'static str> {
    let mut missing = Vec::new();
    let commitments = || ledger.commitments_from(CommitmentId(0)).map(|(_, record)| record);
    require!(missing, commitment in commitments() =>
        matches!(commitment.place, Place::Bed(_)),
        matches!(commitment.place, Place::Slot(_)),
        commitment.status == Status::Held,
        commitment.status == Status::Booked,
        commitment.status == Status::Arrived,
        matches!(commitment.status, Status::Ended(_)),
        commitment.group.count > 1,
        commitment.overdue,
    );
    require!(missing, extras in commitments().map(|record| record.extras()) =>
        extras.basis.is_some(),
        extras.overcapacity.is_some(),
        extras.dispute.is_some(),
        extras.transferred_from.is_some(),
        extras.referral.is_some(),
        extras.arrived.is_some(),
        extras.referrals_closed_at.is_some(),
        extras.attendance_confirmed_at.is_some(),
        extras.modality.is_some(),
    );
    require!(missing, outcome in ledger.unique_requests_from(0).map(|(_, receipt)| &receipt.outcome) =>
        matches!(outcome, Outcome::Done(_)),
        matches!(outcome, Outcome::Rejected(_)),
    );
    missing
}

fn people(ledger: &Ledger) -> Vec<&'static str> {
    let mut missing = Vec::new();
    let people = || ledger.people_from(0).map(|(_, record)| record);
    require!(missing, person in people() =>
        person.status == PersonStatus::Registered,
        person.status == PersonStatus::Erased,
        person.link.is_some(),
        person.affiliation.is_some(),
        person.credential.is_some(),
    );
    require!(missing, extras in people().filter_map(|record| record.extras.as_deref()) =>
        extras.merged_into.is_some(),
        !extras.merged_from.is_empty(),
        extras.died.is_some(),
        extras.representatives.is_some(),
    );
    require!(missing, order in ledger.orders_from(OrderId(0)).map(|(_, record)| record) =>
        order.countersigned_by.is_some(),
        order.countersigned_by.is_none(),
    );
    missing
}

fn referrals(ledger: &Ledger) -> Vec<&'static str> {
    let mut missing = Vec::new();
    require!(missing, referral in ledger.referrals_from(ReferralId(0)).map(|(_, record)| record) =>
        referral.stage == Stage::Requested,
        referral.stage == Stage::ReturnOwed,
        matches!(referral.stage, Stage::Closed(_)),
        referral.suggested.is_some(),
        referral.decision.is_some(),
        referral.triaged_by.is_some(),
        !referral.offers.is_empty(),
    );
    missing
}

fn settings_at_level_10(ledger: &Ledger) -> Vec<&'static str> {
    let mut missing = Vec::new();

    require!(missing, facility in ledger.facilities_from(FacilityId(0)).map(|(_, record)| record) =>
        facility.profile.capabilities.is_some(),
        facility.suspensions.is_some(),
        facility.emergency_rate.is_some(),
    );
    require!(missing, service in ledger.services_from(ServiceId(0)).map(|(_, record)| record) =>
        service.intake.order_required.is_some(),
    );
    require!(missing, policy in ledger.policies().map(|(_, record)| record) =>
        policy.capabilities.is_some(),
        policy.pathways.is_some(),
        policy.ended_consent_days.is_some(),
        policy.routing.queues.is_some(),
    );
    require!(missing, account in ledger.accounts() => account.1.profile.job.is_some());

    missing
}

fn patients_at_level_10(ledger: &Ledger) -> Vec<&'static str> {
    let mut missing = Vec::new();
    let people = || ledger.people_from(0).map(|(_, record)| record);
    let commitments = || ledger.commitments_from(CommitmentId(0)).map(|(_, record)| record);

    require!(missing, extras in people().filter_map(|record| record.extras.as_deref()) =>
        extras.death_effects.is_some(),
        extras.links_revoked.is_some(),
    );
    require!(missing, details in ledger.all_details() => details.1.phone_attestation.is_some());
    require!(missing, extras in commitments().map(|record| record.extras()) =>
        extras.cancelled_visit.is_some(),
        extras.delivery.as_ref().is_some_and(|delivery| delivery.receipts.is_some()),
    );
    require!(missing, study in ledger.studies().iter().map(|(_, record)| record) =>
        study.visit_service.is_some(),
        study.cancelled.is_some(),
    );
    require!(missing, line in ledger.lines().iter() => line.1.audience.is_some());
    require!(missing, request in ledger.document_requests().iter() => request.1.history.is_some());

    missing
}

fn referrals_at_level_10(ledger: &Ledger) -> Vec<&'static str> {
    let mut missing = Vec::new();
    let referrals = || ledger.referrals_from(ReferralId(0)).map(|(_, record)| record);

    require!(missing, referral in referrals() =>
        referral.need.capabilities.is_some(),
        referral.need.pathway.is_some(),
        referral.lost_ward.is_some(),
        referral.before_close.is_some(),
        referral.acknowledgement.is_some(),
        referral.member.is_some(),
        referral.notes.is_some(),
    );
    require!(missing, decision in referrals().filter_map(|record| record.decision.as_deref()) =>
        decision.treatment.is_some(),
        decision.excluded_wards.is_some(),
    );

    missing
}

fn settings_at_level_11(ledger: &Ledger) -> Vec<&'static str> {
    let mut missing = Vec::new();

    require!(missing, institution in ledger.institutions() => institution.1.changed.is_some());
    require!(missing, facility in ledger.facilities_from(FacilityId(0)).map(|(_, record)| record) =>
        facility.edited.is_some(),
    );
    require!(missing, service in ledger.services_from(ServiceId(0)).map(|(_, record)| record) =>
        service.intake_changed.is_some(),
        service.profile.preparation.is_some(),
        service.ward.as_ref().is_some_and(|ward| ward.stated.is_some()),
        service.waiting_entries().iter().any(|entry| entry.hours.is_some()),
    );
    require!(missing, policy in ledger.policies() => policy.1.enforce_jobs.is_some());
    require!(missing, account in ledger.accounts() => account.1.permissions.is_some());

    missing
}

fn patients_at_level_11(ledger: &Ledger) -> Vec<&'static str> {
    let mut missing = Vec::new();
    let people = || ledger.people_from(0).map(|(_, record)| record);
    let commitments = || ledger.commitments_from(CommitmentId(0)).map(|(_, record)| record);

    require!(missing, extras in people().filter_map(|record| record.extras.as_deref()) =>
        extras.identification.is_some(),
    );
    require!(missing, details in ledger.all_details() => details.1.registrations.is_some());
    require!(missing, extras in commitments().map(|record| record.extras()) =>
        extras.sender.is_some(),
        extras.agreed.is_some(),
        extras.insurer.is_some(),
        extras.visit.is_some(),
    );
    require!(missing, referral in ledger.referrals_from(ReferralId(0)).map(|(_, record)| record) =>
        referral.need.onset.is_some(),
        referral.watch.is_some(),
    );
    require!(missing, study in ledger.studies().iter() => study.1.order.is_some());
    require!(missing, line in ledger.lines().iter() => line.1.follow_up.is_some());

    missing
}

fn settings_at_level_12(ledger: &Ledger) -> Vec<&'static str> {
    let mut missing = Vec::new();
    let pathways = || ledger.policies().filter_map(|(_, policy)| policy.pathways.as_deref());

    require!(missing, facility in ledger.facilities_from(FacilityId(0)).map(|(_, record)| record) =>
        facility.on_call.is_some(),
        facility.regulation.is_some(),
    );
    require!(missing, table in pathways() =>
        table.rules.iter().any(|rule| rule.door_seconds.is_some()),
    );
    require!(missing, change in ledger.recent_changes(ledger.revision(), ledger.moment()) =>
        change.1.origin.is_some(),
    );

    missing
}

fn patients_at_level_12(ledger: &Ledger) -> Vec<&'static str> {
    let mut missing = Vec::new();
    let people = || ledger.people_from(0).map(|(_, record)| record);
    let commitments = || ledger.commitments_from(CommitmentId(0)).map(|(_, record)| record);

    require!(missing, extras in people().filter_map(|record| record.extras.as_deref()) =>
        extras.registrar.is_some(),
        extras.different_people.is_some(),
        extras.merge.is_some(),
    );
    require!(missing, extras in commitments().map(|record| record.extras()) =>
        extras.consultation.is_some(),
    );
    require!(missing, series in ledger.pending_series().iter().map(|(_, record)| record) =>
        series.cancelled.is_some(),
        series.cancelled.is_none(),
    );

    missing
}

fn referrals_at_level_12(ledger: &Ledger) -> Vec<&'static str> {
    let mut missing = Vec::new();
    let referrals = || ledger.referrals_from(ReferralId(0)).map(|(_, record)| record);

    require!(missing, referral in referrals() => referral.need.traits.is_some());
    require!(missing, case in referrals().filter_map(|record| record.coordination.as_deref()) =>
        case.assignment.is_some(),
        !case.calls.is_empty(),
        !case.texts.is_empty(),
        case.crew.is_some(),
    );

    missing
}
