//! The capacity service: current beds and slots, and the operations by which facilities report
//! them.

mod counts;

use crate::access::Resource;
use crate::admission::CallContext;
use crate::bookings::live::services_from;
use crate::bookings::stranded;
use crate::catalogue::filters::read_institution;
use crate::errors::ApiError;
use crate::limits::{PAGE_BYTES_MAX, PAGE_SIZE_MAX, SCANNED_PER_PAGE_MAX};
use crate::pagination::encode_page_token;
use crate::schedules::slot_filter::{SlotFilter, slot_sort_key};
use crate::search::slots;
use crate::state::GatewayState;
use crate::streams::facility::FacilityStream;
use crate::streams::watch::CapacityWatch;
use crate::streams::{facility, watch};
use crate::{pagination, schedules, streams};
use api::convert::{agenda, capacity};
use api::{FieldError, InputError, Problem, names, time, v1};
use calendar::Hours;
use ledger::model::{
    Agenda, AgendaId, Moment, Place, PresenceReport, PresenceSignal, ServiceId, SlotId,
};
use ledger::operations::{PublishAgenda, WithdrawAgenda};
use ledger::{Done, Operation, Rejection, View};
use std::sync::Arc;
use tonic::{Request, Response, Status, Streaming};
use v1::capacity_service_server::CapacityService;

/// The capacity service.
pub(crate) struct CapacityHandler(pub Arc<GatewayState>);

impl CapacityService for CapacityHandler {
    type StreamCapacityStream = FacilityStream;
    type WatchCapacityStream = CapacityWatch;

    unary! {
        report_capacity(&ReportCapacityRequest) -> ReportCapacityResponse = counts::report;
        report_presence(&ReportPresenceRequest) -> ReportPresenceResponse = report_presence;
        list_capacities(ListCapacitiesRequest) -> ListCapacitiesResponse = list_capacities;
        publish_schedule(&PublishScheduleRequest) -> ScheduleResponse = schedules::publish;
        except_schedule(&ExceptScheduleRequest) -> ScheduleResponse = schedules::change_exception;
        import_absences(&ImportAbsencesRequest) -> ScheduleResponse = schedules::import_absences;
        recompute_schedule(&RecomputeScheduleRequest) -> ScheduleResponse = schedules::recompute;
        get_schedules(&GetSchedulesRequest) -> GetSchedulesResponse = schedules::facility_schedules;
        block_slots(&BlockSlotsRequest) -> ChangeResponse = stranded::block_slots;
        list_slots(ListSlotsRequest) -> ListSlotsResponse = list_slots;
        get_capacity(&GetCapacityRequest) -> GetCapacityResponse = get_capacity;
        publish_agenda(&PublishAgendaRequest) -> PublishAgendaResponse = publish_agenda;
    }

    async fn stream_capacity(
        &self,
        request: Request<Streaming<v1::StreamCapacityRequest>>,
    ) -> Result<Response<Self::StreamCapacityStream>, Status> {
        let payer = streams::rate_limit_key(&request);
        let (call, messages) = self.0.begin(request)?;
        call.respond(facility::open(&self.0, call, payer, messages))
    }

    async fn withdraw_agenda(
        &self,
        request: Request<v1::WithdrawAgendaRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        let operation = |_: &View, input: &v1::WithdrawAgendaRequest| {
            Ok(Operation::WithdrawAgenda(WithdrawAgenda { agenda: AgendaId(input.agenda) }))
        };
        self.0.handle_change(request, operation).await
    }

    async fn watch_capacity(
        &self,
        request: Request<v1::WatchCapacityRequest>,
    ) -> Result<Response<Self::WatchCapacityStream>, Status> {
        let (call, input) = self.0.begin(request)?;
        call.respond(watch::open_capacity(&self.0, &call, &input).await)
    }
}

async fn report_presence(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ReportPresenceRequest,
) -> Result<v1::ReportPresenceResponse, ApiError> {
    let signal = match input.signal() {
        v1::PresenceSignal::Agent => PresenceSignal::Agent,
        v1::PresenceSignal::Screen => PresenceSignal::Screen,
        v1::PresenceSignal::ScreenClosed => PresenceSignal::ScreenClosed,
        v1::PresenceSignal::Unspecified => {
            let problem = Problem::UndefinedEnumValue { actual: input.signal };
            return Err(FieldError::new("signal", problem).into());
        }
    };

    gateway.replica.with_latest_view(|view| {
        let facility = names::facility(view, "name", &input.name)?;
        gateway.check_access(call, view, &Resource::Facility(facility))?;
        gateway.presence.add(PresenceReport { facility, signal, screen: input.screen });
        Ok(v1::ReportPresenceResponse {})
    })
}

async fn get_capacity(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetCapacityRequest,
) -> Result<v1::GetCapacityResponse, ApiError> {
    let view = gateway.read(call, input.consistency.as_ref()).await?;
    let id = names::service(&view, "name", &input.name)?;
    let now = gateway.now(&view);
    let beds = capacity_with_board(&view, call, id, now);
    let capacity = Some(beds.ok_or(Rejection::WrongKind)?);
    Ok(v1::GetCapacityResponse { capacity, revision: view.revision().0 })
}

async fn publish_agenda(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::PublishAgendaRequest,
) -> Result<v1::PublishAgendaResponse, ApiError> {
    let operation = |view: &View, input: &v1::PublishAgendaRequest| {
        let service = names::service(view, "service", &input.service)?;
        let shape = agenda::parse_shape("shape", input.shape.as_ref())?;
        Ok(Operation::PublishAgenda(PublishAgenda { service, shape }))
    };
    let changed = gateway.change(call, input, operation).await?;
    match changed.done {
        Done::Agenda(AgendaId(agenda)) => {
            Ok(v1::PublishAgendaResponse { agenda, revision: changed.revision.0 })
        }
        _ => Err(Rejection::Internal.into()),
    }
}

/// Returns a service's bed capacity, with its board if the caller may see it.
fn capacity_with_board(
    view: &View,
    call: &CallContext,
    id: ServiceId,
    now: Moment,
) -> Option<v1::Capacity> {
    let service = view.service(id)?;
    let mut message = capacity::message(view, id, service, now)?;
    if call.caller.sees_staff_data(view, service.facility) {
        message.board = capacity::board_message(service.ward.as_ref()?);
    }
    Some(message)
}

async fn list_capacities(
    gateway: &GatewayState,
    call: &CallContext,
    input: v1::ListCapacitiesRequest,
) -> Result<v1::ListCapacitiesResponse, ApiError> {
    let institution = read_institution(&input.institution_code)?;
    let size = pagination::page_size(input.page_size, PAGE_SIZE_MAX)?;
    let consistency = input.consistency;
    let filter = pagination::filter_fingerprint(&v1::ListCapacitiesRequest {
        parent: input.parent.clone(),
        institution_code: input.institution_code.clone(),
        state: input.state.clone(),
        only_requested: input.only_requested,
        ..Default::default()
    });
    let page = gateway.page_view_and_start::<u64>(call, &input.page_token, filter, consistency);
    let (view, from) = page.await?;
    let only = match input.parent.as_str() {
        "facilities/-" => None,
        parent => Some(names::facility(&view, "parent", parent)?),
    };
    let now = gateway.now(&view);
    let state = input.state.as_str();
    let from = ServiceId(u32::try_from(from).unwrap_or(u32::MAX));
    let mut capacities = Vec::new();
    let mut bytes = 0;
    let mut next = None;
    for (scanned, (id, service)) in services_from(&view, only, from).enumerate() {
        if capacities.len() >= size || scanned >= SCANNED_PER_PAGE_MAX || bytes >= PAGE_BYTES_MAX {
            next = Some(id);
            break;
        }
        let facility = view.facility(service.facility);
        let is_match = (!input.only_requested || service.awaits_bed_confirmation())
            && institution
                .is_none_or(|code| facility.is_some_and(|f| f.profile.institution == code))
            && (state.is_empty()
                || facility.is_some_and(|f| f.clues.state().eq_ignore_ascii_case(state)));
        if is_match && only.is_some() {
            let message = capacity_with_board(&view, call, id, now);
            bytes += message.as_ref().map_or(0, prost::Message::encoded_len);
            capacities.extend(message);
        } else if is_match {
            capacities.extend(capacity::message(&view, id, service, now));
        }
    }
    let next_page_token = encode_page_token(&view, next.map(|id| u64::from(id.0)), filter);
    Ok(v1::ListCapacitiesResponse { capacities, next_page_token, revision: view.revision().0 })
}

/// Lists a service's slots by time, or its days with free slots. If `parent` names a slot, the
/// slots of that slot's service are listed.
async fn list_slots(
    gateway: &GatewayState,
    call: &CallContext,
    mut input: v1::ListSlotsRequest,
) -> Result<v1::ListSlotsResponse, ApiError> {
    let size = pagination::page_size(input.page_size, PAGE_SIZE_MAX)?;
    let consistency = input.consistency.take();
    let token = std::mem::take(&mut input.page_token);
    let input = v1::ListSlotsRequest { page_size: 0, ..input };
    let filter = pagination::filter_fingerprint(&input);
    let page = gateway.page_view_and_start::<[u64; 2]>(call, &token, filter, consistency);
    let (view, start_key) = page.await?;
    let service = match names::place(&view, "parent", &input.parent)? {
        Place::Bed(service) => Some(service),
        slot @ Place::Slot(_) => view.service_of(slot).map(|(service, _)| service),
    };
    let unknown = || InputError::unknown("parent", &input.parent, Rejection::UnknownAgenda);
    let service = service.ok_or_else(unknown)?;
    let earliest =
        input.earliest_time.as_ref().map(|from| time::moment("earliest_time", from)).transpose()?;
    let booker = slots::booker_for_caller(&view, call, call.caller.author);
    let now = gateway.now(&view);
    let earliest = earliest
        .unwrap_or_else(|| slots::earliest_bookable_time(&view, service, booker, now))
        .max(Moment::from_micros(start_key[0]));
    let latest =
        input.latest_time.as_ref().map_or(Ok(Moment::MAX), |to| time::moment("latest_time", to))?;
    let hours = slots::parse_hours(input.hours.as_ref())?;
    let revision = view.revision().0;
    let practitioner = (input.practitioner > 0).then_some(input.practitioner);
    if input.by_day {
        let hours = hours.unwrap_or(Hours::ALL);
        let window = [earliest, latest];
        let (days, next) =
            slots::free_days(&view, service, &hours, practitioner, window, size, (booker, now));
        let next_page_token = encode_page_token(&view, next.map(|from| [from.micros(), 0]), filter);
        let practitioners = slots::bookable_practitioners(&view, service, booker, now);
        return Ok(v1::ListSlotsResponse {
            days,
            practitioners,
            next_page_token,
            revision,
            ..Default::default()
        });
    }
    let window = SlotFilter {
        hours,
        practitioner,
        earliest,
        latest,
        start_key,
        show_full: input.show_full,
        booker,
        now,
    };
    let mut listed_slots = window.slots(&view, service, size + 1);
    let next = listed_slots.get(size).map(|(start, slot)| slot_sort_key(*start, *slot));
    listed_slots.truncate(size);
    let slot = |slot: &SlotId| {
        let agenda = view.agenda(slot.agenda)?;
        let held = if input.show_full { held_places(&view, agenda, slot.index) } else { 0 };
        Some(v1::Slot {
            available: agenda.places_left_for(slot.index, booker, now).into(),
            held,
            ..agenda::slot_message(&view, slot.agenda, agenda, slot.index)
        })
    };
    let slots = listed_slots.iter().filter_map(|(_, id)| slot(id)).collect();
    let next_page_token = encode_page_token(&view, next, filter);
    Ok(v1::ListSlotsResponse { slots, next_page_token, revision, ..Default::default() })
}

/// Counts the holds on a slot.
fn held_places(view: &View, agenda: &Agenda, index: u16) -> u32 {
    let in_slot = agenda
        .taken
        .live()
        .iter()
        .filter(|(_, at)| *at == index)
        .take(agenda.taken.count_at(index).into());
    let commitments = in_slot.filter_map(|(id, _)| view.commitment(*id));
    commitments.map(|it| u32::from(it.status == ledger::model::Status::Held)).sum()
}
