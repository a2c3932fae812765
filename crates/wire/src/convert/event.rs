//! Conversion of events to messages.

use crate::convert::{agenda, commitment, person_change, referral_change, request};
use crate::{names, time, v1};
use ledger::model::{
    AgendaId, CalendarOwner, CommitmentId, Ending, Extract, Moment, Place, ServiceId, Status,
};
use ledger::{Crossing, Event, Happening, Scheduled, Shown, View};
use v1::event::Happening as Said;
use v1::{agenda_change, capacity_change, catalogue_change, cluster_change, commitment_change};

/// Converts an event to a message with resource names. The view may be newer than the event; it
/// supplies the names of the resources that still exist.
#[must_use]
pub fn message(view: &View, event: &Event) -> v1::Event {
    let facility = event.facility;
    v1::Event {
        revision: event.revision.0,
        time: time::timestamp(event.moment),
        facility: facility.map_or_else(String::new, |id| names::facility_name(view, id)),
        author: event.author.map(request::author_message),
        author_facility: event
            .office
            .0
            .map_or_else(String::new, |id| names::facility_name(view, id)),
        policy_version: event.policy.map(|version| version.0),
        happening: Some(happening(view, &event.happening)),
        time_zone: commitment::zone(view, facility),
    }
}

fn happening(view: &View, happening: &Happening) -> Said {
    catalogue(view, happening)
        .map(Said::Catalogue)
        .or_else(|| cluster(view, happening).map(Said::Cluster))
        .or_else(|| capacity(view, happening).map(Said::Capacity))
        .or_else(|| slots(view, happening).map(Said::Agenda))
        .or_else(|| person_change::message(happening).map(Said::Person))
        .or_else(|| referral_change::message(view, happening).map(Said::Referral))
        .unwrap_or_else(|| Said::Commitment(commitment_change(view, happening)))
}

fn cluster(view: &View, happening: &Happening) -> Option<v1::ClusterChange> {
    use cluster_change::Kind;
    let change = |kind: Kind| v1::ClusterChange { kind: kind.into(), ..Default::default() };
    Some(match happening {
        Happening::LevelRaised { level } => {
            v1::ClusterChange { level: level.0.into(), ..change(Kind::LevelRaised) }
        }
        Happening::LoginsEnded { of } => v1::ClusterChange {
            logins_of: Some(request::author_message(*of)),
            ..change(Kind::LoginsEnded)
        },
        Happening::Shown(Shown::ListRead { facility, at }) => v1::ClusterChange {
            name: names::facility_name(view, *facility),
            read_time: time::timestamp(*at),
            ..change(Kind::ListRead)
        },
        Happening::Shown(Shown::CalendarPut {
            owner: CalendarOwner::AtService { service },
            calendar,
        }) => v1::ClusterChange {
            name: names::service_name(view, *service),
            ..change(calendar.map_or(Kind::CalendarEnded, |_| Kind::CalendarShared))
        },
        Happening::HandedOut { extract, first, last, to } => v1::ClusterChange {
            first: first.0,
            last: last.0,
            jurisdiction: to.to_string(),
            ..change(match extract {
                Extract::Journal => Kind::JournalExported,
                Extract::Events => Kind::EventsListed,
                Extract::Copy => Kind::SnapshotCopied,
                Extract::Watch => Kind::Watched,
            })
        },
        _ => return None,
    })
}

fn catalogue(view: &View, happening: &Happening) -> Option<v1::CatalogueChange> {
    use catalogue_change::Kind;
    let (mut into, mut intake, mut fingerprint) = (String::new(), None, String::new());
    let (kind, name) = match happening {
        Happening::InstitutionPut { code, .. } => {
            (Kind::InstitutionPut, names::institution_name(*code))
        }
        Happening::FacilityPut { clues } => (Kind::FacilityPut, format!("facilities/{clues}")),
        Happening::FacilityClosed { clues } => {
            (Kind::FacilityClosed, format!("facilities/{clues}"))
        }
        Happening::FacilityMerged { clues, into: survivor } => {
            into = names::facility_name(view, *survivor);
            (Kind::FacilityMerged, format!("facilities/{clues}"))
        }
        Happening::ServiceClosed { service } => {
            (Kind::ServiceClosed, names::service_name(view, *service))
        }
        Happening::FacilityReopened { clues } => {
            (Kind::FacilityReopened, format!("facilities/{clues}"))
        }
        Happening::ServiceReopened { service } => {
            (Kind::ServiceReopened, names::service_name(view, *service))
        }
        Happening::IntakeSet { service, intake: said } => {
            intake = Some(crate::convert::service::intake_message(*said));
            (Kind::IntakeSet, names::service_name(view, *service))
        }
        Happening::EnvelopeKeyPublished { clues, fingerprint: key } => {
            fingerprint = key.to_string();
            (Kind::EnvelopeKeyPublished, format!("facilities/{clues}"))
        }
        _ => return None,
    };
    Some(v1::CatalogueChange { kind: kind.into(), name, into, intake, fingerprint })
}

fn capacity(view: &View, happening: &Happening) -> Option<v1::CapacityChange> {
    use capacity_change::Kind;
    let change = |kind: Kind, service: ServiceId| v1::CapacityChange {
        kind: kind.into(),
        service: names::service_name(view, service),
        service_number: service.0,
        ..Default::default()
    };
    Some(match *happening {
        Happening::CapacityProposed { service, beds } => {
            v1::CapacityChange { beds, ..change(Kind::Proposed, service) }
        }
        Happening::CapacityConfirmed { service, beds } => {
            v1::CapacityChange { beds, ..change(Kind::Confirmed, service) }
        }
        Happening::ClaimHeld { service, beds, registered } => {
            v1::CapacityChange { beds, registered, ..change(Kind::ClaimHeld, service) }
        }
        Happening::BedsChanged { service, available, overcommitted, sequence } => {
            let counted = change(Kind::Counted, service);
            v1::CapacityChange { available, overcommitted, sequence, ..counted }
        }
        Happening::Returned { service, number } => {
            v1::CapacityChange { returned_number: number, ..change(Kind::Returned, service) }
        }
        _ => return None,
    })
}

fn slots(view: &View, happening: &Happening) -> Option<v1::AgendaChange> {
    use agenda_change::Kind;
    let name = |agenda| view.agenda(agenda).map(|found| names::service_name(view, found.service));
    let of = |kind: Kind, agenda: &AgendaId| v1::AgendaChange {
        kind: kind.into(),
        service: name(*agenda).unwrap_or_default(),
        agenda: agenda.0,
        ..Default::default()
    };
    let at = |kind: Kind, service: &ServiceId| v1::AgendaChange {
        person: request::person_bytes(happening.person()),
        kind: kind.into(),
        service: names::service_name(view, *service),
        ..Default::default()
    };
    Some(match happening {
        Happening::Scheduled(Scheduled::Put { service, .. }) => at(Kind::SchedulePut, service),
        Happening::Scheduled(Scheduled::Rolled { service, .. }) => {
            at(Kind::ScheduleRolled, service)
        }
        Happening::Scheduled(Scheduled::Waiting { service, .. }) => {
            at(Kind::WaitingJoined, service)
        }
        Happening::Scheduled(Scheduled::Left { service, .. }) => at(Kind::WaitingLeft, service),
        Happening::Scheduled(Scheduled::QuotasSet { agenda, .. }) => of(Kind::QuotasSet, agenda),
        Happening::Scheduled(Scheduled::PractitionersSet { agenda, .. }) => {
            of(Kind::PractitionersSet, agenda)
        }
        Happening::Scheduled(Scheduled::SeriesBooked { service, count, .. }) => {
            v1::AgendaChange { count: *count, ..at(Kind::SeriesBooked, service) }
        }
        Happening::Scheduled(Scheduled::KeptClosed { agenda, slots }) => {
            let count = u32::try_from(slots.len()).unwrap_or(u32::MAX);
            v1::AgendaChange { count, ..of(Kind::KeptClosed, agenda) }
        }
        Happening::AgendaPublished { service, agenda, shape, .. } => v1::AgendaChange {
            kind: Kind::Published.into(),
            service: names::service_name(view, *service),
            agenda: agenda.0,
            shape: Some(agenda::shape_message(shape)),
            ..Default::default()
        },
        Happening::SlotsBlocked { agenda, first, count, blocked }
        | Happening::Scheduled(Scheduled::SlotsDropped {
            agenda,
            first,
            count,
            dropped: blocked,
        }) => v1::AgendaChange {
            first: (*first).into(),
            count: (*count).into(),
            ..of(if *blocked { Kind::Blocked } else { Kind::Unblocked }, agenda)
        },
        Happening::AgendaWithdrawn { agenda } => of(Kind::Withdrawn, agenda),
        _ => return None,
    })
}

fn commitment_change(view: &View, happening: &Happening) -> v1::CommitmentChange {
    use commitment_change::Kind;
    match happening {
        Happening::Booked { commitment, deadline, crossing } => {
            let booked = going_on(view, Kind::Booked, *commitment, Status::Booked, *deadline);
            crossed(booked, crossing.as_ref())
        }
        Happening::Extended { commitment, deadline } => {
            going_on(view, Kind::Extended, *commitment, Status::Held, *deadline)
        }
        Happening::Arrived { commitment, crossing } => {
            let arrived = going_on(view, Kind::Arrived, *commitment, Status::Arrived, Moment::MAX);
            crossed(arrived, crossing.as_ref())
        }
        Happening::Scheduled(Scheduled::Attending { commitment }) => {
            going_on(view, Kind::Attending, *commitment, Status::Booked, Moment::MAX)
        }
        Happening::Scheduled(Scheduled::PlaceOffered { waiter, .. })
            if let Some(hold) = waiter.hold =>
        {
            going_on(view, Kind::Offered, hold, Status::Held, Moment::MAX)
        }
        Happening::Scheduled(Scheduled::ModalitySet { commitment, modality }) => {
            let set = going_on(view, Kind::ModalitySet, *commitment, Status::Booked, Moment::MAX);
            v1::CommitmentChange { modality: *modality as i32, ..set }
        }
        Happening::Scheduled(Scheduled::Replaced { commitment, successor }) => {
            let status = Status::Ended(Ending::Transferred);
            let replaced = going_on(view, Kind::Replaced, *commitment, status, Moment::MAX);
            v1::CommitmentChange { transferred_to: names::booking_name(*successor), ..replaced }
        }
        Happening::Overdue { commitment } => {
            going_on(view, Kind::Overdue, *commitment, Status::Booked, Moment::MAX)
        }
        Happening::Disputed { commitment, reason } => {
            let known = view.commitment(*commitment);
            let status = known.map_or(Status::Booked, |found| found.status);
            let disputed = going_on(view, Kind::Disputed, *commitment, status, Moment::MAX);
            let reason = reason.as_deref().unwrap_or_default().to_owned();
            v1::CommitmentChange { reason, ..disputed }
        }
        Happening::Corrected { commitment, ended, number, deadline, reason } => {
            let before =
                if *ended == Some(Ending::Fulfilled) { Status::Arrived } else { Status::Booked };
            let corrected = going_on(view, Kind::Corrected, *commitment, before, *deadline);
            v1::CommitmentChange { number: *number, reason: reason.to_string(), ..corrected }
        }
        Happening::Exchanged { commitment, person, place, number, .. } => v1::CommitmentChange {
            number: *number,
            person: request::person_bytes(*person),
            ..at(view, Kind::Exchanged, *commitment, Status::Arrived, *place)
        },
        Happening::Ended { commitment, place, number, ending, person, start } => {
            v1::CommitmentChange {
                number: *number,
                slot_start_time: time::timestamp(*start),
                person: request::person_bytes(*person),
                ..at(view, Kind::Ended, *commitment, Status::Ended(*ending), *place)
            }
        }
        granted => grant(view, granted),
    }
}

fn grant(view: &View, happening: &Happening) -> v1::CommitmentChange {
    let Happening::Granted {
        commitment,
        place,
        number,
        start,
        joint,
        booked,
        deadline,
        person,
        basis,
        transferred_from,
        overcapacity,
        reason,
        ..
    } = happening
    else {
        debug_assert!(false, "no message conversion for {happening:?}");
        return v1::CommitmentChange::default();
    };
    let status = if *booked { Status::Booked } else { Status::Held };
    let from = transferred_from.map(names::booking_name);
    v1::CommitmentChange {
        number: *number,
        slot_start_time: time::timestamp(*start),
        deadline_time: time::timestamp(*deadline),
        person: request::person_bytes(*person),
        basis: basis.as_ref().map(request::basis_message),
        transferred_from: from.unwrap_or_default(),
        overcapacity: *overcapacity,
        reason: reason.as_deref().unwrap_or_default().to_owned(),
        joint_index: joint.index.into(),
        joint_count: joint.count.into(),
        ..at(view, commitment_change::Kind::Granted, *commitment, status, *place)
    }
}

/// Builds a commitment change for an event that does not include the place, which is looked up in
/// the view.
fn going_on(
    view: &View,
    kind: commitment_change::Kind,
    id: CommitmentId,
    status: Status,
    deadline: Moment,
) -> v1::CommitmentChange {
    let Some(found) = view.commitment(id) else {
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
        number: found.number,
        slot_start_time: time::timestamp(view.start_of(found.place)),
        deadline_time: time::timestamp(deadline),
        person: request::person_bytes(found.person),
        ..at(view, kind, id, status, found.place)
    }
}

/// Adds the person and legal basis of a crossing from the event itself, since the view may no
/// longer have them.
fn crossed(change: v1::CommitmentChange, crossing: Option<&Crossing>) -> v1::CommitmentChange {
    match crossing {
        Some(Crossing { person, basis }) => v1::CommitmentChange {
            person: request::person_bytes(Some(*person)),
            basis: Some(request::basis_message(basis)),
            ..change
        },
        None => change,
    }
}

fn at(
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
