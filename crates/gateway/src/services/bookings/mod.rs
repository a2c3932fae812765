//! The booking service: searching, holding and booking places.

mod appointments;
mod history;
mod import;
mod list;
mod mine;
mod moves;
mod requests;
mod search;
mod series;
mod take;
mod ward_age;

use crate::admission::CallContext;
use crate::bookings::{read, stranded, teleconsultations};
use crate::errors::ApiError;
use crate::state::{AppliedChange, GatewayState};
use crate::streams::bookings;
use crate::streams::bookings::BookingResponses;
use crate::{envelopes, streams};
use api::convert::{booking, commitment, place};
use api::{FieldError, names, time, v1};
use i18n::t;
use ledger::model::{CommitmentId, Ending, Moment, Place, Revision, Status as Stands};
use ledger::operations::{
    Arrive, Confirm, Correct, Discharge, Dispute, Extend, Fulfil, NoShow, Release, Routes,
    ShredEnvelope, Transfer,
};
use ledger::{Done, Granted, Operation, Rejection, View};
use std::sync::Arc;
use tonic::{Request, Response, Status, Streaming};
use v1::booking_service_server::BookingService;

/// The booking service.
pub(crate) struct BookingHandler(pub Arc<GatewayState>);

impl BookingService for BookingHandler {
    type StreamBookingsStream = BookingResponses;

    unary! {
        create_hold(CreateHoldRequest) -> GrantResponse = take::hold;
        book(BookRequest) -> GrantResponse = take::book;
        exchange_bookings(&ExchangeBookingsRequest) -> ChangeResponse =
            appointments::exchange_places;
        set_modality(&SetModalityRequest) -> ChangeResponse = teleconsultations::set_modality;
        join_video_visit(&JoinVideoVisitRequest) -> ChangeResponse = teleconsultations::join;
        book_series(&BookSeriesRequest) -> BookSeriesResponse = series::book;
        cancel_series(&CancelSeriesRequest) -> SeriesResponse = series::cancel;
        transfer_series(&TransferSeriesRequest) -> SeriesResponse = series::transfer;
        import_appointments(ImportAppointmentsRequest) -> ImportAppointmentsResponse = import::run;
        get_appointment_imports(&GetAppointmentImportsRequest) -> GetAppointmentImportsResponse =
            import::undo::list;
        undo_appointment_import(&UndoAppointmentImportRequest) -> UndoAppointmentImportResponse =
            import::undo::undo;
        correct_booking(&CorrectBookingRequest) -> ChangeResponse = correct_booking;
        get_practitioner_day(&GetPractitionerDayRequest) -> GetPractitionerDayResponse =
            list::list_practitioner_day;
        confirm_attendance(&ConfirmAttendanceRequest) -> ChangeResponse =
            appointments::confirm_attendance;
        join_waiting_list(&JoinWaitingListRequest) -> ChangeResponse =
            appointments::join_waiting_list;
        leave_waiting_list(&LeaveWaitingListRequest) -> ChangeResponse =
            appointments::leave_waiting_list;
        get_waiting_list(&GetWaitingListRequest)
            -> GetWaitingListResponse = appointments::waiting_list;
        get_booking(&GetBookingRequest) -> GetBookingResponse = read::find;
        get_current_booking(&GetCurrentBookingRequest) -> GetBookingResponse = moves::find_current;
        get_stranded_bookings(&GetStrandedBookingsRequest) -> GetStrandedBookingsResponse =
            stranded::list;
        list_bookings(ListBookingsRequest) -> ListBookingsResponse = list::list_at_facility;
        list_my_bookings(&ListMyBookingsRequest) -> ListMyBookingsResponse = mine::list;
        list_booking_history(&ListBookingHistoryRequest) -> ListBookingHistoryResponse =
            history::page;
        attach_envelope(&AttachEnvelopeRequest) -> ChangeResponse = envelopes::attach;
        release_envelope(&ReleaseEnvelopeRequest) -> ReleaseEnvelopeResponse = envelopes::release;
        look_up_request(&LookUpRequestRequest) -> LookUpRequestResponse = requests::look_up;
        record_arrival(&RecordArrivalRequest) -> ChangeResponse = record_arrival;
        resolve_request(&ResolveRequestRequest) -> LookUpRequestResponse = requests::resolve;
        search_places(SearchPlacesRequest) -> SearchPlacesResponse = search::places;
        confirm_hold(&ConfirmHoldRequest) -> ChangeResponse = confirm_hold;
        extend_hold(&ExtendHoldRequest) -> ExtendHoldResponse = extend_hold;
        transfer_booking(&TransferBookingRequest) -> GrantResponse = transfer_booking;
    }

    async fn release_hold(
        &self,
        request: Request<v1::ReleaseHoldRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        let operation = |_: &View, input: &v1::ReleaseHoldRequest| {
            let commitment = names::commitment("name", &input.name)?;
            Ok(Operation::Release(Release { commitment, fencing: Revision(input.fencing) }))
        };
        self.0.handle_change(request, operation).await
    }

    async fn cancel_booking(
        &self,
        request: Request<v1::CancelBookingRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        let operation = |_: &View, input: &v1::CancelBookingRequest| {
            let commitment = names::commitment("name", &input.name)?;
            Ok(appointments::cancellation(commitment, input.visit_only))
        };
        self.0.handle_change(request, operation).await
    }

    async fn record_discharge(
        &self,
        request: Request<v1::RecordDischargeRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        let operation = |_: &View, input: &v1::RecordDischargeRequest| {
            let commitment = names::commitment("name", &input.name)?;
            let time = input.discharge_time.map(|it| time::moment("discharge_time", &it));
            Ok(Operation::Discharge(Discharge { commitment, time: time.transpose()? }))
        };
        self.0.handle_change(request, operation).await
    }

    async fn record_fulfilment(
        &self,
        request: Request<v1::RecordFulfilmentRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        let operation = |_: &View, input: &v1::RecordFulfilmentRequest| {
            let commitment = names::commitment("name", &input.name)?;
            Ok(Operation::Fulfil(Fulfil { commitment }))
        };
        self.0.handle_change(request, operation).await
    }

    async fn record_no_show(
        &self,
        request: Request<v1::RecordNoShowRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        let operation = |_: &View, input: &v1::RecordNoShowRequest| {
            let commitment = names::commitment("name", &input.name)?;
            Ok(Operation::NoShow(NoShow { commitment }))
        };
        self.0.handle_change(request, operation).await
    }

    async fn dispute_booking(
        &self,
        request: Request<v1::DisputeBookingRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        let operation = |_: &View, input: &v1::DisputeBookingRequest| {
            let commitment = names::commitment("name", &input.name)?;
            let reason = if input.withdraw {
                Default::default()
            } else {
                booking::parse_reason("reason", &input.reason)?
            };
            Ok(Operation::Dispute(Dispute { commitment, reason }))
        };
        self.0.handle_change(request, operation).await
    }

    async fn shred_envelope(
        &self,
        request: Request<v1::ShredEnvelopeRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        let operation = |_: &View, input: &v1::ShredEnvelopeRequest| {
            let commitment = names::commitment("name", &input.name)?;
            Ok(Operation::ShredEnvelope(ShredEnvelope { commitment }))
        };
        self.0.handle_change(request, operation).await
    }

    async fn stream_bookings(
        &self,
        request: Request<Streaming<v1::StreamBookingsRequest>>,
    ) -> Result<Response<Self::StreamBookingsStream>, Status> {
        let payer = streams::rate_limit_key(&request);
        let (call, messages) = self.0.begin(request)?;
        call.respond(bookings::open(&self.0, call, payer, take::check_streamed, messages))
    }
}

async fn record_arrival(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::RecordArrivalRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let field = "arrive_time";
    let commitment = names::commitment("name", &input.name)?;
    let time = input.arrive_time.map(|it| time::moment(field, &it)).transpose()?;

    let arrive = Arrive { commitment, time };
    let operation = |_: &View, _: &_| Ok(Operation::Arrive(arrive.clone()));
    match gateway.change_without_result(call, input, operation).await {
        Err(error) if time.is_some() && error.reason() == v1::ErrorReason::OutOfBounds => {
            Err(FieldError::inconsistent(field, t!("api-arrive-time-range")).into())
        }
        response => response,
    }
}

async fn confirm_hold(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ConfirmHoldRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let commitment = names::commitment("name", &input.name)?;
    let operation = |_: &View, input: &v1::ConfirmHoldRequest| {
        Ok(Operation::Confirm(Confirm { commitment, fencing: Revision(input.fencing) }))
    };
    let changed = gateway.change(call, input, operation).await?;
    let in_the_way = gateway.find_conflicts(call, &changed, [commitment]).await;
    let bookings = list::changed_group(gateway, call, changed.revision, commitment);
    let revision = changed.revision.0;
    Ok(v1::ChangeResponse { revision, in_the_way, bookings, ..Default::default() })
}

async fn extend_hold(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ExtendHoldRequest,
) -> Result<v1::ExtendHoldResponse, ApiError> {
    let operation = |_: &View, input: &v1::ExtendHoldRequest| {
        Ok(Operation::Extend(Extend {
            commitment: names::commitment("name", &input.name)?,
            fencing: Revision(input.fencing),
            seconds: input.hold_seconds,
        }))
    };
    let changed = gateway.change(call, input, operation).await?;
    let view = gateway.view_at_least(call, changed.revision).await;
    let expiry = view.and_then(|view| hold_expiry(&view, &changed.done));
    Ok(v1::ExtendHoldResponse {
        fencing: granted_result(&changed)?.fencing.0,
        revision: changed.revision.0,
        expire_time: expiry.and_then(time::timestamp),
    })
}

/// Returns the trips to a transfer's wards, if it moves the bed that a referred patient awaits.
async fn transfer_routes(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::TransferBookingRequest,
) -> Result<Option<Routes>, ApiError> {
    let id = names::commitment("name", &input.name)?;
    // This node may not know of a new booking yet.
    let may_be_referred = gateway.replica.with_latest_view(|view| {
        view.commitment(id).is_none_or(|booking| booking.referral().is_some())
    });
    if !may_be_referred {
        return Ok(None);
    }

    let view = gateway.replica.read(replica::Consistency::Linearizable, call.deadline).await?;
    let Some(referral) = view
        .commitment(id)
        .and_then(|booking| view.referral(booking.referral()?))
        .filter(|it| it.awaits_bed())
    else {
        return Ok(None);
    };

    let places = booking::parse_transfer(&view, input)?.candidates;
    let index = gateway.service_index.get(&view).await;
    Ok(router::plan_transfer(&index, &view, referral, &places, gateway.now(&view)))
}

async fn transfer_booking(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::TransferBookingRequest,
) -> Result<v1::GrantResponse, ApiError> {
    let routes = Box::pin(transfer_routes(gateway, call, input)).await?;
    let operation = |view: &View, input: &v1::TransferBookingRequest| {
        let transfer = booking::parse_transfer(view, input)?;
        ward_age::WardChoice::new(gateway, call, view, input)?.check_transfer(&transfer)?;
        Ok(Operation::Transfer(Transfer { routes: routes.clone(), ..transfer }))
    };
    let changed = gateway.change(call, input, operation).await?;
    let candidate = |_: usize, choice: usize| input.candidates.get(choice);
    let mut response = gateway
        .replica
        .with_latest_view(|view| grant_response(view, &changed, Stands::Booked, candidate))?;
    if response.grants.len() > 1 {
        let view = gateway.view_at_least(call, changed.revision).await;
        response
            .grants
            .iter_mut()
            .for_each(|participant| set_current_place(view.as_deref(), participant));
    }
    let in_the_way = gateway.find_conflicts(call, &changed, created_commitments(&changed)).await;
    let first = granted_result(&changed)?.first;
    let bookings = list::changed_group(gateway, call, changed.revision, first);
    Ok(v1::GrantResponse { in_the_way, bookings, ..response })
}

/// Reverts a booking status that was recorded by mistake. When reverting a cancellation, the
/// response also lists the later visits of the series that remain cancelled.
async fn correct_booking(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::CorrectBookingRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let commitment = names::commitment("name", &input.name)?;
    let ended = commitment::parse_correctable_status("recorded", input.recorded)?;
    let operation =
        Correct { commitment, ended, reason: booking::parse_reason("reason", &input.reason)? };
    let changed =
        gateway.change(call, input, |_, _| Ok(Operation::Correct(operation.clone()))).await?;
    let mut still_cancelled = Vec::new();
    if ended == Some(Ending::Cancelled)
        && let Some(view) = gateway.view_at_least(call, changed.revision).await
    {
        let visits = series::cancelled_visits_from(&view, commitment).into_iter();
        still_cancelled.extend(visits.map(names::booking_name));
    }
    Ok(v1::ChangeResponse { revision: changed.revision.0, still_cancelled, ..Default::default() })
}

/// Builds the response to a request that held or booked places. `requested_place` looks up a
/// granted place in the request, by item index and candidate index.
fn grant_response<'a>(
    view: &View,
    changed: &AppliedChange,
    status: Stands,
    requested_place: impl Fn(usize, usize) -> Option<&'a v1::Place>,
) -> Result<v1::GrantResponse, ApiError> {
    let grant = granted_result(changed)?;
    let place_of = |item: usize, choice: usize| -> Option<Place> {
        place::from_message(view, requested_place(item, choice)?).ok()
    };
    Ok(v1::GrantResponse {
        grants: booking::grant_messages(view, grant, status, place_of),
        fencing: grant.fencing.0,
        revision: changed.revision.0,
        ..Default::default()
    })
}

/// After a teleconsultation is moved, fills in one participant's new place in their `Grant`
/// message. The place is left empty if this node has not applied the move yet.
fn set_current_place(view: Option<&View>, participant: &mut v1::Grant) {
    let current =
        view.and_then(|view| Some((view, view.commitment(CommitmentId(participant.id))?.place)));
    let location = current.map(|(view, current_place)| {
        (names::place_name(view, current_place), place::number(current_place))
    });
    (participant.place, participant.place_number) = location.unwrap_or_default();
}

fn granted_result(changed: &AppliedChange) -> Result<&Granted, ApiError> {
    match &changed.done {
        Done::Granted(granted) => Ok(granted),
        _ => Err(Rejection::Internal.into()),
    }
}

/// Returns the commitments that a change created.
pub(super) fn created_commitments(
    changed: &AppliedChange,
) -> impl Iterator<Item = CommitmentId> + use<> {
    let granted = match &changed.done {
        Done::Granted(granted) => Some(*granted),
        _ => None,
    };
    let numbers =
        |granted: Granted| (0..u64::from(granted.items)).map(move |item| granted.first.0 + item);
    granted.into_iter().flat_map(numbers).map(CommitmentId)
}

/// Returns the expiry of a granted hold, while it is still held.
fn hold_expiry(view: &View, done: &Done) -> Option<Moment> {
    match done {
        Done::Granted(granted) => {
            let commitment = view.commitment(granted.first)?;
            (commitment.status == Stands::Held).then_some(commitment.deadline)
        }
        _ => None,
    }
}
