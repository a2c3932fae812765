//! What the level 8 data set must contain, so that its digest depends on every type of record.

use ledger::model::{
    AgendaId, CalendarOwner, CommitmentId, FacilityId, FacilityStatus, OrderId, Place, ReferralId,
    ServiceId, ServiceKind, Stage, Standing, Status,
};
use ledger::{Ledger, Outcome};
use std::collections::BTreeSet;
use std::convert::Infallible;

/// The tables of a checkpoint at level 8.
const TABLES: [&str; 21] = [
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

/// Adds to `missing` each condition that none of the records meets.
macro_rules! require {
    ($missing:ident, $record:ident in $records:expr => $($condition:expr),+ $(,)?) => {
        $(if !$records.any(|$record| $condition) {
            $missing.push(stringify!($condition));
        })+
    };
}

/// The tables, kinds of record and optional parts that the ledger lacks.
pub fn missing(ledger: &Ledger) -> Vec<&'static str> {
    [tables, catalogue, schedules, commitments, people, referrals]
        .iter()
        .flat_map(|missing| missing(ledger))
        .collect()
}

fn tables(ledger: &Ledger) -> Vec<&'static str> {
    let mut present = BTreeSet::new();
    let Ok(_) = replica::checkpoint::write(ledger, |chunk, _| {
        present.extend(chunk.split('-').next().map(str::to_owned));
        Ok::<(), Infallible>(())
    });
    TABLES.into_iter().filter(|table| !present.contains(*table)).collect()
}

fn catalogue(ledger: &Ledger) -> Vec<&'static str> {
    let mut missing = Vec::new();
    let facilities = || ledger.facilities_from(FacilityId(0)).map(|(_, one)| one);
    let services = || ledger.services_from(ServiceId(0)).map(|(_, one)| one);
    require!(missing, institution in ledger.institutions() => institution.1.holidays.0.is_some());
    require!(missing, facility in facilities() =>
        facility.status == FacilityStatus::Merged,
        !facility.aliases.is_empty(),
        facility.envelope_keys.0.is_some(),
        facility.profile.telephone.0.is_some(),
        facility.profile.address.0.is_some(),
    );
    require!(missing, service in services() =>
        matches!(service.profile.kind, ServiceKind::Bed(_)),
        matches!(service.profile.kind, ServiceKind::Outpatient(_)),
        matches!(service.profile.kind, ServiceKind::Teleconsultation(_)),
        service.intake.reserved > 0,
        service.attendance.0.is_some(),
        service.waiters().iter().any(|waiter| waiter.hold.is_some()),
        service.waiters().iter().any(|waiter| waiter.hold.is_none()),
    );
    require!(missing, ward in services().filter_map(|service| service.ward.as_ref()) =>
        ward.statement.is_some(),
        ward.claim.is_some(),
    );
    missing
}

fn schedules(ledger: &Ledger) -> Vec<&'static str> {
    let mut missing = Vec::new();
    let services = || ledger.services_from(ServiceId(0)).map(|(_, one)| one);
    let timetables = || services().filter_map(|service| service.timetable.0.as_deref());
    require!(missing, schedule in timetables().map(|timetable| &timetable.schedule) =>
        schedule.shifts.iter().any(|shift| shift.quotas.0.is_some()),
        schedule.shifts.iter().any(|shift| shift.practitioner.0.is_some()),
        schedule.closures.iter().any(|closure| closure.practitioner.0.is_some()),
        !schedule.extras.is_empty(),
        schedule.overbooking.0.is_some(),
        schedule.contact.0.is_some(),
    );
    require!(missing, agenda in ledger.agendas_from(AgendaId(0)).map(|(_, one)| one) =>
        !agenda.blocked.is_empty(),
        agenda.dropped.0.is_some(),
        agenda.sessions.0.is_some(),
        agenda.weeks_over.0.is_some(),
    );
    require!(missing, owner in ledger.calendars().map(|(owner, _)| owner) =>
        matches!(owner, CalendarOwner::AtService { .. }),
        matches!(owner, CalendarOwner::OfPerson { .. }),
    );
    missing
}

fn commitments(ledger: &Ledger) -> Vec<&'static str> {
    let mut missing = Vec::new();
    let commitments = || ledger.commitments_from(CommitmentId(0)).map(|(_, one)| one);
    require!(missing, commitment in commitments() =>
        matches!(commitment.place, Place::Bed(_)),
        matches!(commitment.place, Place::Slot(_)),
        commitment.status == Status::Held,
        commitment.status == Status::Booked,
        commitment.status == Status::Arrived,
        matches!(commitment.status, Status::Ended(_)),
        commitment.joint.count > 1,
        commitment.overdue,
    );
    require!(missing, rare in commitments().filter_map(|one| one.rare.as_deref()) =>
        rare.basis.is_some(),
        rare.overcapacity.is_some(),
        rare.dispute.is_some(),
        rare.transferred_from.is_some(),
        rare.referral.is_some(),
        rare.arrived.0.is_some(),
        rare.settled.0.is_some(),
        rare.attending.0.is_some(),
        rare.modality.0.is_some(),
    );
    require!(missing, outcome in ledger.unique_from(0).map(|(_, receipt)| &receipt.outcome) =>
        matches!(outcome, Outcome::Done(_)),
        matches!(outcome, Outcome::Refused(_)),
    );
    missing
}

fn people(ledger: &Ledger) -> Vec<&'static str> {
    let mut missing = Vec::new();
    let people = || ledger.people_from(0).map(|(_, one)| one);
    require!(missing, person in people() =>
        person.standing == Standing::Registered,
        person.standing == Standing::Erased,
        person.link.is_some(),
        person.affiliation.is_some(),
        person.credential.is_some(),
    );
    require!(missing, rare in people().filter_map(|one| one.rare.as_deref()) =>
        rare.merged_into.is_some(),
        !rare.merged_from.is_empty(),
        rare.died.0.is_some(),
        rare.representatives.0.is_some(),
    );
    require!(missing, order in ledger.orders_from(OrderId(0)).map(|(_, one)| one) =>
        order.countersigned.is_some(),
        order.countersigned.is_none(),
    );
    missing
}

fn referrals(ledger: &Ledger) -> Vec<&'static str> {
    let mut missing = Vec::new();
    require!(missing, referral in ledger.referrals_from(ReferralId(0)).map(|(_, one)| one) =>
        referral.stage == Stage::Requested,
        referral.stage == Stage::ReturnOwed,
        matches!(referral.stage, Stage::Closed(_)),
        referral.suggested.is_some(),
        referral.decision.is_some(),
        referral.triaged_by.0.is_some(),
        !referral.offers.is_empty(),
    );
    missing
}
