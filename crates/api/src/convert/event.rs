//! Conversion of events to messages.

use crate::convert::{
    agenda, care, commitment, diversion, person_change, referral_change, request, staff,
};
use crate::free_text::{Decryptor, reveal};
use crate::{names, time, v1};
use ledger::model::{
    AgendaId, CalendarOwner, CommitmentId, Ending, ExportKind, Moment, Place, ServiceId, Status,
};
use ledger::{Crossing, Event, EventKind, ReadEvent, ScheduleEvent, StaffEvent, View, any_event};
use v1::event::Happening as EventPayload;
use v1::{agenda_change, capacity_change, catalogue_change, cluster_change, commitment_change};

/// Converts an event to a message with resource names. The view may be newer than the event; it
/// supplies the names of the resources that still exist.
#[must_use]
pub fn message(decryptor: &dyn Decryptor, view: &View, event: &Event) -> v1::Event {
    let facility = event.facility;
    let happening = payload(decryptor, view, &event.kind);
    debug_assert!(happening.is_some(), "no message conversion for {event:?}");
    v1::Event {
        revision: event.revision.0,
        time: time::timestamp(event.moment),
        facility: facility.map_or_else(String::new, |id| names::facility_name(view, id)),
        author: event.author.map(request::author_message),
        author_facility: event
            .caller_facility
            .map_or_else(String::new, |id| names::facility_name(view, id)),
        policy_version: event.policy.map(|version| version.0),
        happening,
        time_zone: commitment::time_zone_name(view, facility),
    }
}

/// Passes an event to its payload's converter. Returns `None` only if that has no arm for it.
#[deny(clippy::wildcard_enum_match_arm)]
fn payload(decryptor: &dyn Decryptor, view: &View, event: &EventKind) -> Option<EventPayload> {
    match event {
        any_event!(Catalogue)
        | any_event!(Diversion)
        | EventKind::Staff(StaffEvent::ServiceAdded { .. } | StaffEvent::FacilityEdited { .. }) => {
            to_catalogue_change(view, event).map(EventPayload::Catalogue)
        }
        any_event!(Capacity) | EventKind::Staff(StaffEvent::BedsStated { .. }) => {
            to_capacity_change(view, event).map(EventPayload::Capacity)
        }
        any_event!(Cluster)
        | EventKind::Staff(_)
        | EventKind::Read(
            ReadEvent::ListRead { .. }
            | ReadEvent::CalendarPut { owner: CalendarOwner::AtService { .. }, .. },
        ) => to_cluster_change(decryptor, view, event).map(EventPayload::Cluster),
        any_event!(Agenda) => to_agenda_change(view, event).map(EventPayload::Agenda),
        any_event!(Person)
        | EventKind::Read(ReadEvent::CalendarPut {
            owner: CalendarOwner::OfPerson { .. }, ..
        }) => person_change::message(decryptor, view, event).map(EventPayload::Person),
        any_event!(Commitment) => {
            Some(EventPayload::Commitment(commitment_change(decryptor, view, event)))
        }
        EventKind::Schedule(change) => schedule_payload(decryptor, view, event, change),
        EventKind::Care(change) => Some(EventPayload::Care(care::change_message(change))),
        EventKind::Referral { .. } => {
            referral_change::message(view, event).map(EventPayload::Referral)
        }
    }
}

#[deny(clippy::wildcard_enum_match_arm)]
fn schedule_payload(
    decryptor: &dyn Decryptor,
    view: &View,
    event: &EventKind,
    change: &ScheduleEvent,
) -> Option<EventPayload> {
    match change {
        ScheduleEvent::Put { .. }
        | ScheduleEvent::Rolled { .. }
        | ScheduleEvent::SlotsDropped { .. }
        | ScheduleEvent::SlotsSuspended { .. }
        | ScheduleEvent::Waiting { .. }
        | ScheduleEvent::Left { .. }
        | ScheduleEvent::QuotasSet { .. }
        | ScheduleEvent::KeptClosed { .. }
        | ScheduleEvent::PractitionersSet { .. }
        | ScheduleEvent::SeriesPending { .. }
        | ScheduleEvent::SeriesBooked { .. } => {
            to_agenda_change(view, event).map(EventPayload::Agenda)
        }
        ScheduleEvent::Attending { .. }
        | ScheduleEvent::PlaceOffered { .. }
        | ScheduleEvent::ModalitySet { .. }
        | ScheduleEvent::SeriesContinued { .. }
        | ScheduleEvent::ConsultationSet { .. }
        | ScheduleEvent::MessagesSet { .. }
        | ScheduleEvent::Replaced { .. }
        | ScheduleEvent::Called { .. }
        | ScheduleEvent::LinkAnswered { .. } => {
            Some(EventPayload::Commitment(commitment_change(decryptor, view, event)))
        }
    }
}

/// Returns the kind and the booking of a scheduling event that leaves the booking's status alone.
const fn annotation(change: &ScheduleEvent) -> Option<(commitment_change::Kind, CommitmentId)> {
    use commitment_change::Kind;
    Some(match *change {
        ScheduleEvent::Called { commitment, reached } => {
            (if reached { Kind::Called } else { Kind::CallUnanswered }, commitment)
        }
        ScheduleEvent::LinkAnswered { commitment, .. } => (Kind::LinkAnswered, commitment),
        ScheduleEvent::SeriesContinued { commitment, .. } => (Kind::SeriesContinued, commitment),
        ScheduleEvent::ConsultationSet { commitment, started } => {
            (if started { Kind::CalledIn } else { Kind::SentBack }, commitment)
        }
        ScheduleEvent::MessagesSet { commitment, enabled } => {
            (if enabled { Kind::MessagesEnabled } else { Kind::MessagesDisabled }, commitment)
        }
        _ => return None,
    })
}

fn to_cluster_change(
    decryptor: &dyn Decryptor,
    view: &View,
    event: &EventKind,
) -> Option<v1::ClusterChange> {
    use cluster_change::Kind;
    let change = |kind: Kind| v1::ClusterChange { kind: kind.into(), ..Default::default() };
    Some(match event {
        EventKind::LevelRaised { level } => {
            v1::ClusterChange { level: level.0.into(), ..change(Kind::LevelRaised) }
        }
        EventKind::Staff(event) => staff::cluster_change(decryptor, view, event)?,
        EventKind::TokensRevoked { of } => v1::ClusterChange {
            logins_of: Some(request::author_message(*of)),
            ..change(Kind::LoginsEnded)
        },
        EventKind::Read(ReadEvent::ListRead { facility, at: read_at }) => v1::ClusterChange {
            name: names::facility_name(view, *facility),
            read_time: time::timestamp(*read_at),
            ..change(Kind::ListRead)
        },
        EventKind::Read(ReadEvent::CalendarPut {
            owner: CalendarOwner::AtService { service },
            calendar,
        }) => v1::ClusterChange {
            name: names::service_name(view, *service),
            ..change(calendar.map_or(Kind::CalendarEnded, |_| Kind::CalendarShared))
        },
        EventKind::Exported { kind, first, last, to } => v1::ClusterChange {
            first: first.0,
            last: last.0,
            jurisdiction: to.to_string(),
            ..change(match kind {
                ExportKind::Journal => Kind::JournalExported,
                ExportKind::Events => Kind::EventsListed,
                ExportKind::Backup => Kind::SnapshotCopied,
                ExportKind::Watch => Kind::Watched,
                ExportKind::Report => Kind::ReportExported,
            })
        },
        _ => return None,
    })
}

fn to_catalogue_change(view: &View, event: &EventKind) -> Option<v1::CatalogueChange> {
    use catalogue_change::Kind;
    let mut into = String::new();
    let mut intake = None;
    let mut suspension = None;
    let mut emergencies_per_hour = 0;
    let mut fingerprint = String::new();
    let (kind, name) = match event {
        EventKind::InstitutionPut { code, .. } => {
            (Kind::InstitutionPut, names::institution_name(*code))
        }
        EventKind::FacilityPut { clues } => (Kind::FacilityPut, format!("facilities/{clues}")),
        EventKind::Staff(StaffEvent::FacilityEdited { facility, .. }) => {
            (Kind::FacilityPut, names::facility_name(view, *facility))
        }
        EventKind::FacilityClosed { clues } => {
            (Kind::FacilityClosed, format!("facilities/{clues}"))
        }
        EventKind::FacilityMerged { clues, into: survivor } => {
            into = names::facility_name(view, *survivor);
            (Kind::FacilityMerged, format!("facilities/{clues}"))
        }
        EventKind::ServiceClosed { service } => {
            (Kind::ServiceClosed, names::service_name(view, *service))
        }
        EventKind::FacilityReopened { clues } => {
            (Kind::FacilityReopened, format!("facilities/{clues}"))
        }
        EventKind::ServiceReopened { service } => {
            (Kind::ServiceReopened, names::service_name(view, *service))
        }
        EventKind::Staff(StaffEvent::ServiceAdded { service, .. }) => {
            (Kind::ServiceAdded, names::service_name(view, *service))
        }
        EventKind::EmergencyRateSet { clues, rate } => {
            emergencies_per_hour = u32::from(*rate);
            (Kind::EmergencyRateSet, format!("facilities/{clues}"))
        }
        EventKind::PreparationSet { service, .. } => {
            (Kind::PreparationSet, names::service_name(view, *service))
        }
        EventKind::IntakeSet { service, intake: new_intake } => {
            intake = Some(crate::convert::service::intake_message(*new_intake));
            (Kind::IntakeSet, names::service_name(view, *service))
        }
        EventKind::Suspended { facility, suspension: started } => {
            suspension = Some(diversion::suspension_message(view, *facility, started));
            (Kind::Suspended, names::facility_name(view, *facility))
        }
        EventKind::Resumed { facility, target } => {
            suspension = Some(diversion::target_message(view, *facility, *target));
            (Kind::Resumed, names::facility_name(view, *facility))
        }
        EventKind::EnvelopeKeyPublished { clues, fingerprint: key } => {
            fingerprint = key.to_string();
            (Kind::EnvelopeKeyPublished, format!("facilities/{clues}"))
        }
        _ => return None,
    };
    Some(v1::CatalogueChange {
        kind: kind.into(),
        name,
        into,
        intake,
        emergencies_per_hour,
        fingerprint,
        suspension,
    })
}

fn to_capacity_change(view: &View, event: &EventKind) -> Option<v1::CapacityChange> {
    use capacity_change::Kind;
    let change = |kind: Kind, service: ServiceId| v1::CapacityChange {
        kind: kind.into(),
        service: names::service_name(view, service),
        service_number: service.0,
        ..Default::default()
    };
    Some(match *event {
        EventKind::CapacityProposed { service, beds }
        | EventKind::Staff(StaffEvent::BedsStated { service, beds, is_plausible: false }) => {
            v1::CapacityChange { beds, ..change(Kind::Proposed, service) }
        }
        EventKind::CapacityConfirmed { service, beds }
        | EventKind::Staff(StaffEvent::BedsStated { service, beds, is_plausible: true }) => {
            v1::CapacityChange { beds, ..change(Kind::Confirmed, service) }
        }
        EventKind::ClaimHeld { service, beds, registered } => {
            v1::CapacityChange { beds, registered, ..change(Kind::ClaimHeld, service) }
        }
        EventKind::BedsChanged { service, available, overcommitted, sequence } => {
            let counted = change(Kind::Counted, service);
            v1::CapacityChange { available, overcommitted, sequence, ..counted }
        }
        EventKind::Returned { service, number } => {
            v1::CapacityChange { returned_number: number, ..change(Kind::Returned, service) }
        }
        _ => return None,
    })
}

fn to_agenda_change(view: &View, event: &EventKind) -> Option<v1::AgendaChange> {
    use agenda_change::Kind;
    let name = |agenda| view.agenda(agenda).map(|entry| names::service_name(view, entry.service));
    let agenda_change = |kind: Kind, agenda: &AgendaId| v1::AgendaChange {
        kind: kind.into(),
        service: name(*agenda).unwrap_or_default(),
        agenda: agenda.0,
        ..Default::default()
    };
    let service_change = |kind: Kind, service: &ServiceId| v1::AgendaChange {
        person: request::person_bytes(event.person()),
        kind: kind.into(),
        service: names::service_name(view, *service),
        ..Default::default()
    };
    Some(match event {
        EventKind::Schedule(ScheduleEvent::Put { service, .. }) => {
            service_change(Kind::SchedulePut, service)
        }
        EventKind::Schedule(ScheduleEvent::Rolled { service, .. }) => {
            service_change(Kind::ScheduleRolled, service)
        }
        EventKind::Schedule(ScheduleEvent::Waiting { service, .. }) => {
            service_change(Kind::WaitingJoined, service)
        }
        EventKind::Schedule(ScheduleEvent::Left { service, .. }) => {
            service_change(Kind::WaitingLeft, service)
        }
        EventKind::Schedule(ScheduleEvent::QuotasSet { agenda, .. }) => {
            agenda_change(Kind::QuotasSet, agenda)
        }
        EventKind::Schedule(ScheduleEvent::PractitionersSet { agenda, .. }) => {
            agenda_change(Kind::PractitionersSet, agenda)
        }
        EventKind::Schedule(ScheduleEvent::SeriesBooked { service, count, .. }) => {
            v1::AgendaChange { count: *count, ..service_change(Kind::SeriesBooked, service) }
        }
        EventKind::Schedule(ScheduleEvent::SeriesPending { series }) => {
            let left = series.starts.len() + series.unbooked.len();
            let count = if series.cancelled.is_some() { 0 } else { left as u32 };
            v1::AgendaChange { count, ..service_change(Kind::SeriesPending, &series.service) }
        }
        EventKind::Schedule(ScheduleEvent::KeptClosed { agenda, slots }) => {
            let count = u32::try_from(slots.len()).unwrap_or(u32::MAX);
            v1::AgendaChange { count, ..agenda_change(Kind::KeptClosed, agenda) }
        }
        EventKind::AgendaPublished { service, agenda, shape, .. } => v1::AgendaChange {
            kind: Kind::Published.into(),
            service: names::service_name(view, *service),
            agenda: agenda.0,
            shape: Some(agenda::shape_message(shape)),
            ..Default::default()
        },
        EventKind::SlotsBlocked { agenda, first, count, blocked }
        | EventKind::Schedule(
            ScheduleEvent::SlotsDropped { agenda, first, count, dropped: blocked }
            | ScheduleEvent::SlotsSuspended { agenda, first, count, suspended: blocked },
        ) => v1::AgendaChange {
            first: (*first).into(),
            count: (*count).into(),
            ..agenda_change(if *blocked { Kind::Blocked } else { Kind::Unblocked }, agenda)
        },
        EventKind::AgendaWithdrawn { agenda } => agenda_change(Kind::Withdrawn, agenda),
        _ => return None,
    })
}

fn commitment_change(
    decryptor: &dyn Decryptor,
    view: &View,
    event: &EventKind,
) -> v1::CommitmentChange {
    use commitment_change::Kind;
    let reason_text = |id: &CommitmentId, reason| {
        reveal(decryptor, view, view.commitment(*id).and_then(|entry| entry.person), reason)
    };

    match event {
        EventKind::Booked { commitment, deadline, crossing } => {
            let booked =
                change_from_view(view, Kind::Booked, *commitment, Status::Booked, *deadline);
            with_crossing(booked, crossing.as_ref())
        }
        EventKind::Extended { commitment, deadline, is_booking } => {
            // An event from below feature level 12 does not say, and counts as a hold's.
            let status = if *is_booking == Some(true) { Status::Booked } else { Status::Held };
            change_from_view(view, Kind::Extended, *commitment, status, *deadline)
        }
        EventKind::Arrived { commitment, crossing, .. } => {
            let arrived =
                change_from_view(view, Kind::Arrived, *commitment, Status::Arrived, Moment::MAX);
            with_crossing(arrived, crossing.as_ref())
        }
        EventKind::Schedule(ScheduleEvent::Attending { commitment }) => {
            change_from_view(view, Kind::Attending, *commitment, Status::Booked, Moment::MAX)
        }
        EventKind::Schedule(ScheduleEvent::PlaceOffered { entry, .. })
            if let Some(hold) = entry.hold =>
        {
            change_from_view(view, Kind::Offered, hold, Status::Held, Moment::MAX)
        }
        EventKind::Schedule(ScheduleEvent::ModalitySet { commitment, modality }) => {
            let set =
                change_from_view(view, Kind::ModalitySet, *commitment, Status::Booked, Moment::MAX);
            v1::CommitmentChange { modality: *modality as i32, ..set }
        }
        EventKind::Schedule(ScheduleEvent::Replaced { commitment, successor }) => {
            let status = Status::Ended(Ending::Transferred);
            let replaced = change_from_view(view, Kind::Replaced, *commitment, status, Moment::MAX);
            v1::CommitmentChange { transferred_to: names::booking_name(*successor), ..replaced }
        }
        EventKind::Overdue { commitment } => {
            change_from_view(view, Kind::Overdue, *commitment, Status::Booked, Moment::MAX)
        }
        EventKind::BookingReassigned { commitment, .. } => {
            non_status_change(view, Kind::Reassigned, *commitment)
        }
        EventKind::Disputed { commitment, reason } => {
            let reason = reason.as_ref().map(|reason| reason_text(commitment, reason));
            dispute_change(view, *commitment, reason.as_deref())
        }
        EventKind::Schedule(change) if let Some((kind, commitment)) = annotation(change) => {
            non_status_change(view, kind, commitment)
        }
        EventKind::Corrected { commitment, ended, number, deadline, reason } => {
            let corrected = correction_change(view, *commitment, *ended, *deadline);
            let reason = reason_text(commitment, reason);
            v1::CommitmentChange { number: *number, reason, ..corrected }
        }
        EventKind::Exchanged { commitment, person, place, number, .. } => v1::CommitmentChange {
            number: *number,
            person: request::person_bytes(*person),
            ..change_at_place(view, Kind::Exchanged, *commitment, Status::Arrived, *place)
        },
        EventKind::Ended { commitment, place, number, ending, person, start, .. } => {
            v1::CommitmentChange {
                number: *number,
                slot_start_time: time::timestamp(*start),
                person: request::person_bytes(*person),
                ..change_at_place(view, Kind::Ended, *commitment, Status::Ended(*ending), *place)
            }
        }
        granted => grant_change(decryptor, view, granted),
    }
}

fn correction_change(
    view: &View,
    id: CommitmentId,
    ended: Option<Ending>,
    deadline: Moment,
) -> v1::CommitmentChange {
    let restored = if ended == Some(Ending::Fulfilled) { Status::Arrived } else { Status::Booked };
    let undone = ended.map_or(Status::Arrived, Status::Ended);
    v1::CommitmentChange {
        undone_status: commitment::status_message(undone).into(),
        ..change_from_view(view, commitment_change::Kind::Corrected, id, restored, deadline)
    }
}

fn dispute_change(view: &View, id: CommitmentId, reason: Option<&str>) -> v1::CommitmentChange {
    use commitment_change::Kind;
    let kind = if reason == Some("") { Kind::DisputeWithdrawn } else { Kind::Disputed };
    let reason = reason.unwrap_or_default().to_owned();
    v1::CommitmentChange { reason, ..non_status_change(view, kind, id) }
}

/// Converts an event that does not change its commitment's status.
fn non_status_change(
    view: &View,
    kind: commitment_change::Kind,
    id: CommitmentId,
) -> v1::CommitmentChange {
    let status = view.commitment(id).map_or(Status::Booked, |entry| entry.status);
    change_from_view(view, kind, id, status, Moment::MAX)
}

fn grant_change(decryptor: &dyn Decryptor, view: &View, event: &EventKind) -> v1::CommitmentChange {
    let EventKind::Granted {
        commitment,
        place,
        number,
        start,
        group,
        booked,
        deadline,
        person,
        basis,
        transferred_from,
        overcapacity,
        reason,
        agreed,
        visit,
        ..
    } = event
    else {
        debug_assert!(false, "no message conversion for {event:?}");
        return v1::CommitmentChange::default();
    };
    let status = if *booked { Status::Booked } else { Status::Held };
    let from = transferred_from.map(names::booking_name);
    let promised = visit.as_ref().and_then(|flags| flags.promised);
    v1::CommitmentChange {
        number: *number,
        slot_start_time: time::timestamp(promised.unwrap_or(*start)),
        deadline_time: time::timestamp(*deadline),
        person: request::person_bytes(*person),
        basis: basis.as_ref().map(request::basis_message),
        transferred_from: from.unwrap_or_default(),
        overcapacity: *overcapacity,
        silent: visit.as_ref().is_some_and(|flags| flags.silent),
        agreed_time: agreed.and_then(time::timestamp),
        reason: reason.as_ref().map_or_else(String::new, |it| reveal(decryptor, view, *person, it)),
        joint_index: group.index.into(),
        joint_count: group.count.into(),
        ..change_at_place(view, commitment_change::Kind::Granted, *commitment, status, *place)
    }
}

/// Builds the `CommitmentChange` message for an event that does not record the commitment's place.
/// The place is looked up in the view, and omitted if the view no longer has the commitment.
fn change_from_view(
    view: &View,
    kind: commitment_change::Kind,
    id: CommitmentId,
    status: Status,
    deadline: Moment,
) -> v1::CommitmentChange {
    let Some(entry) = view.commitment(id) else {
        return v1::CommitmentChange {
            kind: kind.into(),
            name: names::commitment_name(status, id),
            id: id.0,
            status: commitment::status_message(status).into(),
            deadline_time: time::timestamp(deadline),
            ..Default::default()
        };
    };
    v1::CommitmentChange {
        number: entry.number,
        slot_start_time: time::timestamp(view.slot_start_of(entry.place)),
        deadline_time: time::timestamp(deadline),
        person: request::person_bytes(entry.person),
        ..change_at_place(view, kind, id, status, entry.place)
    }
}

/// Fills in the patient and legal basis of a crossing (care at an institution that does not cover
/// the patient). Both are taken from the event, since the view may no longer have them.
fn with_crossing(
    change: v1::CommitmentChange,
    crossing: Option<&Crossing>,
) -> v1::CommitmentChange {
    match crossing {
        Some(Crossing { person, basis }) => v1::CommitmentChange {
            person: request::person_bytes(Some(*person)),
            basis: Some(request::basis_message(basis)),
            ..change
        },
        None => change,
    }
}

fn change_at_place(
    view: &View,
    kind: commitment_change::Kind,
    id: CommitmentId,
    status: Status,
    place: Place,
) -> v1::CommitmentChange {
    let service = view.service_of(place);
    v1::CommitmentChange {
        kind: kind.into(),
        name: names::commitment_name(status, id),
        id: id.0,
        status: commitment::status_message(status).into(),
        place: names::place_name(view, place),
        service: service.map_or_else(String::new, |(id, _)| names::service_name(view, id)),
        ..Default::default()
    }
}
