//! The booking service: searching, holding and booking places.

pub(crate) mod history;
pub(crate) mod list;
mod series;
pub(crate) mod stranded;
mod visit_problem;

use super::{appointments, envelopes, teleconsultations};
use crate::admission::Call;
use crate::errors::Complaint;
use crate::ownership::relation::{Care, Touched};
use crate::state::{Changed, Edge};
use crate::streams;
use crate::streams::bookings::{self, Answers};
use ledger::model::{CommitmentId, Ending, Moment, Place, RequestId, Revision, Status as Stands};
use ledger::operations::{
    Arrive, Cancel, Confirm, Correct, Discharge, Dispute, Extend, Fulfil, NoShow, Release,
    ShredEnvelope,
};
use ledger::{Act, Done, Granted, Outcome, Refusal, View};
use std::sync::Arc;
use tonic::{Request, Response, Status, Streaming};
use v1::booking_service_server::BookingService;
use wire::Changing;
use wire::convert::{booking, commitment, place, request};
use wire::outcome;
use wire::v1::ErrorReason;
use wire::{FieldError, names, time, v1};

/// The booking service.
pub(crate) struct Booking(pub Arc<Edge>);

impl BookingService for Booking {
    type StreamBookingsStream = Answers;

    unary! {
        exchange_bookings(&ExchangeBookingsRequest) -> ChangeResponse = appointments::exchange;
        set_modality(&SetModalityRequest) -> ChangeResponse = teleconsultations::set_modality;
        book_series(&BookSeriesRequest) -> BookSeriesResponse = series::book;
        cancel_series(&CancelSeriesRequest) -> SeriesResponse = series::cancel;
        transfer_series(&TransferSeriesRequest) -> SeriesResponse = series::transfer;
        correct_booking(&CorrectBookingRequest) -> ChangeResponse = correct;
        get_practitioner_day(&GetPractitionerDayRequest) -> GetPractitionerDayResponse =
            list::practitioner_day;
        confirm_attendance(&ConfirmAttendanceRequest) -> ChangeResponse = appointments::attend;
        join_waiting_list(&JoinWaitingListRequest) -> ChangeResponse = appointments::join;
        leave_waiting_list(&LeaveWaitingListRequest) -> ChangeResponse = appointments::leave;
        get_waiting_list(&GetWaitingListRequest) -> GetWaitingListResponse = appointments::waiting;
        get_booking(&GetBookingRequest) -> GetBookingResponse = list::find;
        get_stranded_bookings(&GetStrandedBookingsRequest) -> GetStrandedBookingsResponse =
            stranded::list;
        list_bookings(ListBookingsRequest) -> ListBookingsResponse = list::live;
        list_booking_history(&ListBookingHistoryRequest) -> ListBookingHistoryResponse =
            history::page;
        attach_envelope(&AttachEnvelopeRequest) -> ChangeResponse = envelopes::attach;
        release_envelope(&ReleaseEnvelopeRequest) -> ReleaseEnvelopeResponse = envelopes::release;
        look_up_request(&LookUpRequestRequest) -> LookUpRequestResponse = look_up;
    }

    async fn search_places(
        &self,
        request: Request<v1::SearchPlacesRequest>,
    ) -> Result<Response<v1::SearchPlacesResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let found = async {
            let view = self.0.read(&call, asked.consistency.as_ref()).await?;
            self.0.search_for(&call, &view, asked).await
        };
        call.answer(found.await)
    }

    async fn create_hold(
        &self,
        request: Request<v1::CreateHoldRequest>,
    ) -> Result<Response<v1::GrantResponse>, Status> {
        let (call, mut asked) = self.0.begin(request)?;
        asked.person = call.who.patient(asked.person);
        let held = async {
            let act = |view: &View, asked: &_| booking::hold(view, asked).map(Act::Hold);
            let changed = self.0.change(&call, &asked, act).await?;
            let view = self.0.at_least(&call, changed.revision).await;
            let view = view.unwrap_or_else(|| self.0.replica.view());
            let legs = |leg: usize, choice: usize| asked.legs.get(leg)?.candidates.get(choice);
            let mut response = granted(&view, &changed, Stands::Held, legs)?;
            response.expire_time = expiry(&view, &changed.done).and_then(time::timestamp);
            response.in_the_way = self.0.in_the_way(&call, &changed, taken(&changed)).await;
            Ok(response)
        };
        call.answer(held.await)
    }

    async fn book(
        &self,
        request: Request<v1::BookRequest>,
    ) -> Result<Response<v1::GrantResponse>, Status> {
        let (call, mut asked) = self.0.begin(request)?;
        asked.person = call.who.patient(asked.person);
        let booked = async {
            let act = |view: &View, asked: &_| booking::book(view, asked).map(Act::Hold);
            let changed = self.0.change(&call, &asked, act).await?;
            let legs = |leg: usize, choice: usize| asked.legs.get(leg)?.candidates.get(choice);
            let told =
                self.0.replica.look_up(|view| granted(view, &changed, Stands::Booked, legs))?;
            let in_the_way = self.0.in_the_way(&call, &changed, taken(&changed)).await;
            Ok(v1::GrantResponse { in_the_way, ..told })
        };
        call.answer(booked.await)
    }

    async fn confirm_hold(
        &self,
        request: Request<v1::ConfirmHoldRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let confirmed = async {
            let commitment = names::commitment("name", &asked.name)?;
            let act = |_: &View, asked: &v1::ConfirmHoldRequest| {
                let fencing = Revision(asked.fencing);
                Ok(Act::Confirm(Confirm { commitment, fencing }))
            };
            let changed = self.0.change(&call, &asked, act).await?;
            let in_the_way = self.0.in_the_way(&call, &changed, [commitment]).await;
            let revision = changed.revision.0;
            Ok(v1::ChangeResponse { revision, in_the_way, ..Default::default() })
        };
        call.answer(confirmed.await)
    }

    async fn release_hold(
        &self,
        request: Request<v1::ReleaseHoldRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        self.one(
            request,
            |asked| &asked.name,
            |commitment, asked| {
                Ok(Act::Release(Release { commitment, fencing: Revision(asked.fencing) }))
            },
        )
        .await
    }

    async fn cancel_booking(
        &self,
        request: Request<v1::CancelBookingRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        self.one(
            request,
            |asked| &asked.name,
            |commitment, _| Ok(Act::Cancel(Cancel { commitment })),
        )
        .await
    }

    async fn record_arrival(
        &self,
        request: Request<v1::RecordArrivalRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        self.one(
            request,
            |asked| &asked.name,
            |commitment, _| Ok(Act::Arrive(Arrive { commitment })),
        )
        .await
    }

    async fn record_discharge(
        &self,
        request: Request<v1::RecordDischargeRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        self.one(
            request,
            |asked| &asked.name,
            |commitment, _| Ok(Act::Discharge(Discharge { commitment })),
        )
        .await
    }

    async fn record_fulfilment(
        &self,
        request: Request<v1::RecordFulfilmentRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        self.one(
            request,
            |asked| &asked.name,
            |commitment, _| Ok(Act::Fulfil(Fulfil { commitment })),
        )
        .await
    }

    async fn record_no_show(
        &self,
        request: Request<v1::RecordNoShowRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        self.one(
            request,
            |asked| &asked.name,
            |commitment, _| Ok(Act::NoShow(NoShow { commitment })),
        )
        .await
    }

    async fn dispute_booking(
        &self,
        request: Request<v1::DisputeBookingRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        self.one(
            request,
            |asked| &asked.name,
            |commitment, asked| {
                let reason = booking::reason("reason", &asked.reason)?;
                Ok(Act::Dispute(Dispute { commitment, reason }))
            },
        )
        .await
    }

    async fn extend_hold(
        &self,
        request: Request<v1::ExtendHoldRequest>,
    ) -> Result<Response<v1::ExtendHoldResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let extended = async {
            let act = |_: &View, asked: &v1::ExtendHoldRequest| {
                Ok(Act::Extend(Extend {
                    commitment: names::commitment("name", &asked.name)?,
                    fencing: Revision(asked.fencing),
                    seconds: asked.hold_seconds,
                }))
            };
            let changed = self.0.change(&call, &asked, act).await?;
            let view = self.0.at_least(&call, changed.revision).await;
            let expiry = view.and_then(|view| expiry(&view, &changed.done));
            Ok(v1::ExtendHoldResponse {
                fencing: grant(&changed)?.fencing.0,
                revision: changed.revision.0,
                expire_time: expiry.and_then(time::timestamp),
            })
        };
        call.answer(extended.await)
    }

    async fn transfer_booking(
        &self,
        request: Request<v1::TransferBookingRequest>,
    ) -> Result<Response<v1::GrantResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let moved = async {
            let act = |view: &View, asked: &_| booking::transfer(view, asked).map(Act::Transfer);
            let changed = self.0.change(&call, &asked, act).await?;
            let candidate = |_: usize, choice: usize| asked.candidates.get(choice);
            let mut told = self
                .0
                .replica
                .look_up(|view| granted(view, &changed, Stands::Booked, candidate))?;
            if told.grants.len() > 1 {
                let view = self.0.at_least(&call, changed.revision).await;
                told.grants.iter_mut().for_each(|side| followed(view.as_deref(), side));
            }
            let in_the_way = self.0.in_the_way(&call, &changed, taken(&changed)).await;
            Ok(v1::GrantResponse { in_the_way, ..told })
        };
        call.answer(moved.await)
    }

    async fn shred_envelope(
        &self,
        request: Request<v1::ShredEnvelopeRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        self.one(
            request,
            |asked| &asked.name,
            |commitment, _| Ok(Act::ShredEnvelope(ShredEnvelope { commitment })),
        )
        .await
    }

    async fn stream_bookings(
        &self,
        request: Request<Streaming<v1::StreamBookingsRequest>>,
    ) -> Result<Response<Self::StreamBookingsStream>, Status> {
        let payer = streams::payer(&request);
        let (call, messages) = self.0.begin(request)?;
        call.answer(bookings::open(&self.0, call, payer, messages))
    }
}

impl Booking {
    /// Applies a change to one commitment, and responds with only the revision.
    async fn one<T: Changing + Send + Sync>(
        &self,
        request: Request<T>,
        name: fn(&T) -> &str,
        act: fn(CommitmentId, &T) -> Result<Act, FieldError>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let act = |_: &View, asked: &T| {
            let commitment = names::commitment("name", name(asked))?;
            Ok(act(commitment, asked)?)
        };
        call.answer(self.0.plain(&call, &asked, act).await)
    }
}

/// Reverts a status recorded by mistake. After a cancellation, also lists the later visits of the
/// series that could not be restored.
async fn correct(
    edge: &Edge,
    call: &Call,
    asked: &v1::CorrectBookingRequest,
) -> Result<v1::ChangeResponse, Complaint> {
    let commitment = names::commitment("name", &asked.name)?;
    let ended = commitment::recorded("recorded", asked.recorded)?;
    let act = Correct { commitment, ended, reason: booking::reason("reason", &asked.reason)? };
    let changed = edge.change(call, asked, |_, _| Ok(Act::Correct(act.clone()))).await?;
    let mut still_cancelled = Vec::new();
    if ended == Some(Ending::Cancelled)
        && let Some(view) = edge.at_least(call, changed.revision).await
    {
        let visits = series::cancelled_from(&view, commitment).into_iter();
        still_cancelled.extend(visits.map(names::booking_name));
    }
    Ok(v1::ChangeResponse { revision: changed.revision.0, still_cancelled, ..Default::default() })
}

/// Builds the grant response, resolving the places from the request.
fn granted<'a>(
    view: &View,
    changed: &Changed,
    status: Stands,
    asked: impl Fn(usize, usize) -> Option<&'a v1::Place>,
) -> Result<v1::GrantResponse, Complaint> {
    let grant = grant(changed)?;
    let taken = |leg: usize, choice: usize| -> Option<Place> {
        place::from_message(view, asked(leg, choice)?).ok()
    };
    Ok(v1::GrantResponse {
        grants: booking::grants(view, grant, status, taken),
        fencing: grant.fencing.0,
        revision: changed.revision.0,
        ..Default::default()
    })
}

/// Sets the new place of a participant in a moved teleconsultation; empty if this node does not
/// know it yet.
fn followed(view: Option<&View>, side: &mut v1::Grant) {
    let found = view.and_then(|view| Some((view, view.commitment(CommitmentId(side.id))?.place)));
    let told = found.map(|(view, at)| (names::place_name(view, at), place::number(at)));
    (side.place, side.place_number) = told.unwrap_or_default();
}

fn grant(changed: &Changed) -> Result<&Granted, Complaint> {
    match &changed.done {
        Done::Granted(granted) => Ok(granted),
        _ => Err(Refusal::Internal.into()),
    }
}

/// Returns the commitments that a change created.
pub(super) fn taken(changed: &Changed) -> impl Iterator<Item = CommitmentId> + use<> {
    let granted = match &changed.done {
        Done::Granted(granted) => Some(*granted),
        _ => None,
    };
    let numbers =
        |granted: Granted| (0..u64::from(granted.legs)).map(move |leg| granted.first.0 + leg);
    granted.into_iter().flat_map(numbers).map(CommitmentId)
}

/// Returns the expiry of a granted hold, while it is still held.
fn expiry(view: &View, done: &Done) -> Option<Moment> {
    match done {
        Done::Granted(granted) => {
            let commitment = view.commitment(granted.first)?;
            (commitment.status == Stands::Held).then_some(commitment.deadline)
        }
        _ => None,
    }
}

/// Returns a request's outcome, from a linearizable view.
async fn look_up(
    edge: &Edge,
    call: &Call,
    asked: &v1::LookUpRequestRequest,
) -> Result<v1::LookUpRequestResponse, Complaint> {
    let uuid = request::uuid("request_id", &asked.request_id)?;
    let id = match asked.sequence {
        0 => RequestId::Unique(uuid),
        sequence => RequestId::Stream { stream: uuid, sequence },
    };
    let view = edge.replica.read(replica::Consistency::Linearizable, call.until).await?;
    let receipt = view.receipt(&id).ok_or(ErrorReason::UnknownRequest)?;
    if let Outcome::Done(Done::Granted(granted)) = &receipt.outcome
        && let Some(known) = view.commitment(granted.first)
    {
        // The response includes the fencing token, so check ownership.
        edge.own(call, &view, &Touched::Care(Care::booking(&view, known)))?;
    }
    let applied = ledger::Applied { revision: receipt.revision, outcome: receipt.outcome.clone() };
    let outcome = Some(outcome::message(asked.sequence, &applied));
    Ok(v1::LookUpRequestResponse { outcome, revision: view.revision().0 })
}
