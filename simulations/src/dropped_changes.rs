//! Checks that a restore to an earlier time keeps what made cupo safer, and lists the rest.
//!
//! It compares the restored state with the newest one, so it does not rely on the ledger's rule for
//! an event being right.

use ledger::model::{
    AgendaId, ChangeTopic, ConsentId, Day, FacilityId, FacilityStatus, Moment, Role, ServiceId,
    ServiceStatus, Sex, SuspensionTarget,
};
use ledger::{Event, Ledger, RestoreRule};

/// Returns the violations. `events` are those between the restore point and `latest`.
#[must_use]
pub fn check(restored: &Ledger, latest: &Ledger, events: &[Event]) -> Vec<String> {
    let mut problems = lost_restrictions(restored, latest);

    let items = restored.recovery_items(None);
    let listed: Vec<_> = items.iter().filter_map(|item| item.changes.as_ref()).collect();
    let topic_of = |event: &Event| RestoreRule::of(&event.kind).topic();
    for (topic, difference) in differences(restored, latest) {
        // cupo made this change by itself, or its caller was anonymous.
        let is_authorless =
            events.iter().any(|it| it.author.is_none() && topic_of(it) == Some(topic));
        if !is_authorless && listed.iter().all(|changes| changes.topic != topic) {
            problems.push(format!("{difference} differs, and no {topic:?} change is listed"));
        }
    }

    for changes in listed {
        let is_theirs = |event: &Event| {
            let author = event.author.filter(|it| it.role != Role::Citizen);
            author == changes.author && topic_of(event) == Some(changes.topic)
        };
        if !events.iter().any(is_theirs) {
            problems.push(format!("{changes:?} is listed for someone who did not make it"));
        }
    }
    problems
}

/// Finds the places that take patients in the restored state, but not in the newest one.
fn lost_restrictions(restored: &Ledger, latest: &Ledger) -> Vec<String> {
    let now = latest.moment();
    let mut lost = Vec::new();
    for (id, own) in restored.facilities_from(FacilityId(0)) {
        let Some(newest) = latest.facility(id) else { continue };
        for suspension in newest.suspensions_at(now) {
            let stays = own.suspensions_at(now).any(|it| {
                it.target == suspension.target
                    && (it.closes_building() || !suspension.closes_building())
            });
            let has_target = match suspension.target {
                SuspensionTarget::Ward(ward) => restored.service(ward).is_some(),
                _ => true,
            };
            if has_target && !stays {
                lost.push(format!("facility {id} lost {suspension:?}"));
            }
        }
    }

    for (id, own) in restored.services_from(ServiceId(0)) {
        let Some(newest) = latest.service(id).filter(|_| own.status == ServiceStatus::Open) else {
            continue;
        };
        if newest.intake.sex != Sex::Any && own.intake.sex != newest.intake.sex {
            lost.push(format!("service {id} lost its restriction to {:?}", newest.intake.sex));
        }
        if newest.intake.requires_order() && !own.intake.requires_order() {
            lost.push(format!("service {id} no longer requires an order"));
        }

        if let (Some(own), Some(newest)) = (&own.timetable, &newest.timetable) {
            let today = Day::from_moment(now);
            for closure in newest.schedule.all_closures().filter(|it| it.last >= today) {
                if own.schedule.all_closures().all(|it| it != closure) {
                    lost.push(format!("service {id} lost {closure:?}"));
                }
            }
        }
    }
    lost
}

/// Describes what differs between the states, with the topic under which it must be listed.
fn differences(restored: &Ledger, latest: &Ledger) -> Vec<(ChangeTopic, String)> {
    let now = latest.moment();
    let mut found = Vec::new();
    let mut compare = |topic, is_equal: bool, what: &dyn Fn() -> String| {
        if !is_equal {
            found.push((topic, what()));
        }
    };

    let [own, newest] = [restored, latest].map(|it| it.policy().map(|(_, policy)| policy));
    compare(ChangeTopic::Policy, own == newest, &|| "the policy".into());

    for (id, newest) in latest.facilities_from(FacilityId(0)) {
        let own = restored.facility(id);
        let is_same = own.is_some_and(|own| {
            (&own.profile, own.emergency_rate) == (&newest.profile, newest.emergency_rate)
        });
        compare(ChangeTopic::Facilities, is_same, &|| format!("facility {id}"));

        let Some(own) = own else { continue };
        let is_reopened =
            own.status == FacilityStatus::Open && newest.status == FacilityStatus::Closed;
        let is_same =
            !is_reopened && own.suspensions_at(now).count() == newest.suspensions_at(now).count();
        compare(ChangeTopic::Closures, is_same, &|| format!("the status of facility {id}"));
    }

    for (id, newest) in latest.services_from(ServiceId(0)) {
        let is_same = restored.service(id).is_some_and(|own| own.intake == newest.intake);
        compare(ChangeTopic::Facilities, is_same, &|| format!("service {id}"));
    }

    for (id, _) in latest.agendas_from(AgendaId(0)) {
        compare(ChangeTopic::Schedules, restored.agenda(id).is_some(), &|| format!("agenda {id}"));
    }

    for (id, newest) in latest.consents_from(ConsentId(0)) {
        let is_needed = newest.revoked == Moment::ZERO && latest.person(newest.person).is_ok();
        let is_same = !is_needed || restored.consent(id).is_some();
        compare(ChangeTopic::Consents, is_same, &|| format!("{id:?}"));
    }
    found
}
