//! Compares the ledger with the model: free capacity after every entry, and all records
//! periodically.

mod people;
mod referrals;

use crate::model::{CachedRequest, Commitment, Model, Service, Ward};
use ledger::model::{
    AgendaId, Commitment as Kept, CommitmentId, FacilityId, FacilityStatus, Place, ServiceId,
    ServiceStatus, Ward as LedgerWard,
};
use ledger::{CachedOutcome, Ledger};
use std::collections::BTreeSet;
use std::fmt::Debug;

/// A description of a mismatch: the subject, the ledger's value and the model's value.
pub type Difference = String;

fn expect_equal<T: PartialEq + Debug>(
    subject: &str,
    ledger: &T,
    model: &T,
) -> Result<(), Difference> {
    if ledger == model {
        return Ok(());
    }
    Err(format!("{subject}: the ledger has {ledger:?}, the model {model:?}"))
}

/// Compares the free capacity of every place, and the next timer.
///
/// # Errors
/// Returns the first difference.
pub fn compare_free_places(ledger: &Ledger, model: &Model) -> Result<(), Difference> {
    let free = model.free_places();
    let mut wards = free.beds.iter();
    for (id, service) in ledger.services_from(ServiceId(0)) {
        let Some(ward) = &service.ward else { continue };
        let counted = (id, (ward.available(), ward.overcommitted_beds()));
        let expected = wards.next().map(|(id, count)| (*id, *count));
        expect_equal("free beds and overcommitment", &Some(counted), &expected)?;
    }
    expect_equal("extra wards in the model", &None, &wards.next())?;
    let mut agendas = free.slots.iter();
    for (id, agenda) in ledger.agendas_from(AgendaId(0)) {
        let Some((modelled, slots)) = agendas.next() else {
            return Err(format!("agenda {id}: missing from the model"));
        };
        expect_equal("agenda", &id, modelled)?;
        expect_equal("slots", &(agenda.shape.slot_count() as usize), &slots.len())?;
        for (index, expected) in (0..).zip(slots) {
            if agenda.free_places(index) != *expected {
                expect_equal(
                    &format!("free in slot {id}-{index}"),
                    &agenda.free_places(index),
                    expected,
                )?;
            }
        }
    }
    expect_equal("extra agendas in the model", &None, &agendas.next())?;
    expect_equal("next timer", &ledger.next_timer_deadline(), &model.next_timer_deadline())?;
    let live = model.commitments.values().filter(|c| c.status.is_live()).count() as u64;
    expect_equal("live commitments", &ledger.live_commitment_count(), &live)
}

/// Compares all records and counters.
///
/// # Errors
/// Returns the first difference.
pub fn compare_full_state(ledger: &Ledger, model: &Model) -> Result<(), Difference> {
    compare_counters(ledger, model)?;
    let institutions = ledger.institutions().map(|(code, i)| (code, i.clone())).collect();
    expect_equal("institutions", &institutions, &model.institutions)?;
    let changes: Vec<_> = ledger
        .recent_changes(model.revision, model.moment)
        .map(|(id, change)| (id, change.clone()))
        .collect();
    expect_equal("recent changes", &changes, &model.changes.list(model.moment))?;
    compare_facilities(ledger, model)?;
    compare_services(ledger, model)?;
    compare_agendas(ledger, model)?;
    compare_commitments(ledger, model)?;
    people::compare_people(ledger, model)?;
    referrals::compare_referrals(ledger, model)?;
    let mut stored = ledger.care_records();
    let mut modelled = model.care.records().into_iter();
    while let pair @ ((Some(_), _) | (_, Some(_))) = (stored.next(), modelled.next()) {
        expect_equal("a study, medicine or document", &pair.0, &pair.1)?;
    }
    compare_requests(ledger, model)
}

fn compare_counters(ledger: &Ledger, model: &Model) -> Result<(), Difference> {
    let meta = ledger.meta();
    expect_equal("moment", &meta.moment, &model.moment)?;
    expect_equal("revision", &meta.revision, &model.revision)?;
    expect_equal("feature level", &meta.level, &model.level)?;
    expect_equal("catalogue revision", &meta.catalogue_revision, &model.catalogue_revision)?;
    expect_equal("next agenda", &meta.next_agenda, &model.next_agenda)?;
    expect_equal("next commitment", &meta.next_commitment, &model.next_commitment)?;
    expect_equal("total ended commitments", &meta.next_ended, &model.ended_count)?;
    let floors = (model.requests.floor_millis, model.requests.stream_floor_millis);
    expect_equal("floors", &(meta.request_floor_millis, meta.stream_floor_millis), &floors)?;
    expect_equal("facilities", &ledger.facility_count(), &(model.facilities.len() as u64))?;
    expect_equal("services", &ledger.service_count(), &(model.services.len() as u64))?;
    expect_equal("agendas", &ledger.agenda_count(), &(model.agendas.len() as u64))?;
    expect_equal("commitments", &ledger.commitment_count(), &(model.commitments.len() as u64))
}

fn compare_facilities(ledger: &Ledger, model: &Model) -> Result<(), Difference> {
    let presence = ledger.presences().map(|(id, presence)| (id, presence.clone())).collect();
    expect_equal("presence", &presence, &model.presence)?;

    for (id, facility) in ledger.facilities_from(FacilityId(0)) {
        let Some(expected) = model.facilities.get(&id) else {
            return Err(format!("facility {id}: missing from the model"));
        };
        let subject = format!("facility {id}");
        expect_equal(&subject, &facility.clues, &expected.clues)?;
        expect_equal(&subject, &facility.profile, &expected.profile)?;
        expect_equal(&subject, &facility.status, &expected.status)?;
        expect_equal(&subject, &facility.aliases, &expected.aliases)?;
        expect_equal(&subject, &facility.emergency_rate, &expected.emergency_rate)?;
        expect_equal(&subject, &facility.edited_fields(), &expected.edited)?;
        expect_equal(&subject, &facility.envelope_keys(), &&expected.envelope_keys[..])?;
        expect_equal(&subject, &facility.suspensions(), &&expected.suspensions[..])?;
        let services = expected.services.iter().map(|(code, id)| (code.clone(), *id)).collect();
        expect_equal(&subject, &facility.services, &services)?;
        if facility.status == FacilityStatus::Open {
            expect_equal(&subject, &ledger.resolve_clues(&facility.clues), &Some(id))?;
        }
    }
    for (clues, id) in &model.facility_by_clues {
        expect_equal(&format!("facility of {clues}"), &ledger.resolve_clues(clues), &Some(*id))?;
    }
    Ok(())
}

fn compare_services(ledger: &Ledger, model: &Model) -> Result<(), Difference> {
    for (id, service) in ledger.services_from(ServiceId(0)) {
        let Some(expected) = model.services.get(&id) else {
            return Err(format!("service {id}: missing from the model"));
        };
        let subject = format!("service {id}");
        expect_equal(&subject, &service.facility, &expected.facility)?;
        expect_equal(&subject, &service.code, &expected.code)?;
        expect_equal(&subject, &service.profile, &expected.profile)?;
        expect_equal(&subject, &service.attendance.unwrap_or_default(), &expected.attendance)?;
        expect_equal(&subject, &service.waiting_entries(), &&expected.waiting_list[..])?;
        expect_equal(&subject, &service.timetable.as_deref(), &expected.timetable.as_ref())?;
        expect_equal(&subject, &(service.status == ServiceStatus::Open), &expected.open)?;
        expect_equal(
            &subject,
            &(service.intake, service.intake_changed, service.unreliability),
            &(expected.intake, expected.intake_changed, expected.unreliability),
        )?;
        let live: Vec<_> = ledger.live_commitments_of(service).collect();
        expect_equal(&subject, &live, &model.live_commitments_at(id))?;
        expect_equal(&subject, &service.ward.is_some(), &expected.ward.is_some())?;
        if let (Some(ward), Service { ward: Some(expected), .. }) = (&service.ward, expected) {
            compare_ward(&subject, ward, expected)?;
        }
    }
    Ok(())
}

fn compare_ward(subject: &str, ward: &LedgerWard, expected: &Ward) -> Result<(), Difference> {
    expect_equal(subject, &ward.registered, &expected.registered)?;
    expect_equal(subject, &ward.stated, &expected.stated)?;
    expect_equal(subject, &ward.claim, &expected.excess_claim)?;
    expect_equal(subject, &ward.last_heard, &expected.reported_at)?;
    expect_equal(subject, &ward.counted, &expected.counted_at)?;
    expect_equal(subject, &ward.dated_ahead, &expected.dated_ahead)?;
    let board = ward.board.as_ref().map(|board| &board.beds);
    expect_equal(subject, &board, &expected.board.as_ref())?;
    expect_equal(subject, &ward.last_number, &expected.last_number)?;
    expect_equal(subject, &ward.placed_through.unwrap_or(0), &expected.eased_through)?;
    expect_equal(subject, &ward.contradicted.unwrap_or(0), &expected.contradiction_count)?;
    expect_equal(subject, &(ward.returned as usize), &expected.acknowledged_free.len())?;
    expect_equal(subject, &ward.awaiting_return, &expected.awaiting_return())?;
    let report = ward.report.as_ref().map(|report| crate::model::WardReport {
        sequence: report.sequence,
        beds: report.beds,
        available: report.available,
        accounted_through: report.accounted_through,
        exceptions: report.exceptions.clone(),
        reported_through: report.reported_through,
    });
    expect_equal(subject, &report, &expected.last_report)
}

fn compare_agendas(ledger: &Ledger, model: &Model) -> Result<(), Difference> {
    for (id, agenda) in ledger.agendas_from(AgendaId(0)) {
        let Some(expected) = model.agendas.get(&id) else {
            return Err(format!("agenda {id}: missing from the model"));
        };
        let subject = format!("agenda {id}");
        let facility = model.services[&expected.service].facility;
        expect_equal(&subject, &(agenda.service, agenda.facility), &(expected.service, facility))?;
        expect_equal(&subject, &agenda.shape, &expected.shape)?;
        expect_equal(&subject, &agenda.blocked, &expected.blocked)?;
        expect_equal(&subject, &agenda.closed_slots().iter().copied().collect(), &expected.closed)?;
        let sessions = agenda.sessions.as_deref().map(|all| {
            let list = all.list.iter().flat_map(|session| session.occurrences()).collect();
            ledger::model::Sessions { list, ..*all }
        });
        expect_equal(&subject, &sessions, &expected.sessions)?;
        expect_equal(&subject, &agenda.evicted_weeks, &expected.evicted_weeks)?;
        let staffed =
            agenda.slot_range().filter_map(|index| Some((index, agenda.practitioner(index)?)));
        expect_equal(&subject, &staffed.collect(), &expected.practitioners)?;
        expect_equal(
            &subject,
            &agenda.served.clone().unwrap_or_default().slots,
            &expected.fulfilled_slots,
        )?;
        expect_equal(
            &subject,
            &agenda.dropped.clone().unwrap_or_default().slots,
            &expected.dropped,
        )?;
        expect_equal(&subject, &agenda.taken.ids().collect(), &model.live_commitments_in(id))?;
    }
    Ok(())
}

fn compare_commitments(ledger: &Ledger, model: &Model) -> Result<(), Difference> {
    for (id, actual) in ledger.commitments_from(CommitmentId(0)) {
        let Some(expected) = model.commitments.get(&id) else {
            return Err(format!("commitment {id}: missing from the model"));
        };
        compare_commitment(id, actual, expected)?;
    }
    let ended: Vec<_> = ledger.ended_commitments_from(0).map(|(_, id)| id).collect();
    expect_equal("order of ended commitments", &ended, &model.ended_commitments)?;
    let places: BTreeSet<Place> = model.commitments.values().map(|c| c.place).collect();
    for place in places {
        let capacity = ledger.check_capacity(place, model.moment);
        expect_equal(
            &format!("capacity check at {place:?}"),
            &capacity,
            &model.check_capacity(place, &[], false),
        )?;
    }
    Ok(())
}

fn compare_commitment(
    id: CommitmentId,
    actual: &Kept,
    expected: &Commitment,
) -> Result<(), Difference> {
    let subject = format!("commitment {id}");
    let extras = actual.extras().into_owned();
    expect_equal(&subject, &(actual.place, actual.number), &(expected.place, expected.number))?;
    expect_equal(&subject, &(actual.status, actual.overdue), &(expected.status, expected.overdue))?;
    expect_equal(
        &subject,
        &(actual.group, actual.fencing),
        &(expected.group_position, expected.fencing),
    )?;
    expect_equal(
        &subject,
        &(actual.deadline, actual.granted),
        &(expected.deadline, expected.granted_at),
    )?;
    expect_equal(&subject, &actual.arrival_seconds, &expected.arrival_seconds)?;
    expect_equal(&subject, &(actual.person, actual.author), &(expected.person, expected.author))?;
    expect_equal(&subject, &extras, &expected.extras)
}

fn compare_requests(ledger: &Ledger, model: &Model) -> Result<(), Difference> {
    let modelled = &model.requests;
    expect_equal(
        "remembered",
        &ledger.request_counts(),
        &(modelled.by_id.len(), modelled.streams.len()),
    )?;
    for ((uuid, receipt), (id, expected)) in ledger.unique_requests_from(0).zip(&modelled.by_id) {
        expect_equal("request", &uuid, id)?;
        compare_cached_outcome(&format!("request {uuid:x}"), receipt, expected)?;
    }
    for ((id, stream), (modelled, expected)) in ledger.streams().zip(&modelled.streams) {
        expect_equal("stream", &id, modelled)?;
        let subject = format!("stream {id:x}");
        expect_equal(
            &subject,
            &(stream.first, stream.used),
            &(expected.first_sequence, expected.last_used_at),
        )?;
        expect_equal(&subject, &(stream.outcomes.len() as usize), &expected.responses.len())?;
        for ((at, receipt), (modelled, expected)) in
            stream.outcomes.iter_from(0).zip(&expected.responses)
        {
            expect_equal(&subject, &at, modelled)?;
            compare_cached_outcome(&subject, receipt, expected)?;
        }
    }
    Ok(())
}

fn compare_cached_outcome(
    subject: &str,
    receipt: &CachedOutcome,
    expected: &CachedRequest,
) -> Result<(), Difference> {
    let response = (receipt.revision, &receipt.outcome);
    expect_equal(subject, &response, &(expected.response.revision, &expected.response.outcome))
}
