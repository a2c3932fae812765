//! The catalogue of institutions, facilities and services.

mod diversion;
mod locations;

use crate::admission::{CallContext, SearchKind};
use crate::catalogue::filters::read_institution;
use crate::catalogue::operations::{close_operation, close_service_operation, merge_operation};
use crate::errors::ApiError;
use crate::limits::{IMPORT_ROWS_MAX, PAGE_SIZE_MAX, SCANNED_PER_PAGE_MAX};
use crate::pagination::{PageCapacity, encode_page_token};
use crate::state::GatewayState;
use crate::{envelopes, pagination};
use api::Order as _;
use api::convert::care::study;
use api::convert::{catalogue, place, request};
use api::{FieldError, InputError, MutatingRequest, Problem, names, outcome, v1};
use calendar::Zone;
use ledger::model::{
    Facility, FacilityId, FacilityStatus, InstitutionCode, Position, RequestId, ServiceKind,
};
use ledger::operations::{
    AddService, ConfirmCapacity, PutFacility, ReopenFacility, ReopenService, SetBeds,
};
use ledger::{Command, Operation, View};
use std::sync::Arc;
use tonic::{Request, Response, Status};
use v1::catalogue_service_server::CatalogueService;

/// The catalogue service.
pub(crate) struct CatalogueHandler(pub Arc<GatewayState>);

impl CatalogueService for CatalogueHandler {
    unary! {
        import_facilities(&ImportFacilitiesRequest) -> ImportFacilitiesResponse = import;
        add_facility_service(&AddFacilityServiceRequest) -> ChangeResponse = add_service;
        suspend_intake(&SuspendIntakeRequest) -> ChangeResponse = diversion::suspend;
        resume_intake(&ResumeIntakeRequest) -> ChangeResponse = diversion::resume;
        list_facilities(ListFacilitiesRequest) -> ListFacilitiesResponse = list_facilities;
        list_institutions(ListInstitutionsRequest) -> ListInstitutionsResponse = list_institutions;
        get_facility(&GetFacilityRequest) -> GetFacilityResponse = get_facility;
    }

    async fn search_locations(
        &self,
        request: Request<v1::SearchLocationsRequest>,
    ) -> Result<Response<v1::SearchLocationsResponse>, Status> {
        let (call, input) = self.0.begin(request)?;
        call.respond(locations::search(&input.query))
    }

    async fn edit_facility(
        &self,
        request: Request<v1::EditFacilityRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        self.0.handle_change(request, edit_operation).await
    }

    async fn close_facility(
        &self,
        request: Request<v1::CloseFacilityRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        self.0.handle_change(request, close_operation).await
    }

    async fn merge_facility(
        &self,
        request: Request<v1::MergeFacilityRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        self.0.handle_change(request, merge_operation).await
    }

    async fn close_facility_service(
        &self,
        request: Request<v1::CloseFacilityServiceRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        self.0.handle_change(request, close_service_operation).await
    }

    async fn reopen_facility(
        &self,
        request: Request<v1::ReopenFacilityRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        let operation = |view: &View, input: &v1::ReopenFacilityRequest| {
            let facility = names::facility(view, "name", &input.name)?;
            Ok(Operation::ReopenFacility(ReopenFacility { facility }))
        };
        self.0.handle_change(request, operation).await
    }

    async fn reopen_facility_service(
        &self,
        request: Request<v1::ReopenFacilityServiceRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        let operation = |view: &View, input: &v1::ReopenFacilityServiceRequest| {
            let service = names::service(view, "name", &input.name)?;
            Ok(Operation::ReopenService(ReopenService { service }))
        };
        self.0.handle_change(request, operation).await
    }

    async fn set_beds(
        &self,
        request: Request<v1::SetBedsRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        let operation = |view: &View, input: &v1::SetBedsRequest| {
            let service = names::service(view, "name", &input.name)?;
            let expected = input.expected_beds;
            Ok(Operation::SetBeds(SetBeds { service, beds: input.beds, expected }))
        };
        self.0.handle_change(request, operation).await
    }

    async fn confirm_capacity(
        &self,
        request: Request<v1::ConfirmCapacityRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        let operation = |view: &View, input: &v1::ConfirmCapacityRequest| {
            let service = names::service(view, "name", &input.name)?;
            Ok(Operation::ConfirmCapacity(ConfirmCapacity { service, beds: input.beds }))
        };
        self.0.handle_change(request, operation).await
    }

    async fn set_service_preparation(
        &self,
        request: Request<v1::SetServicePreparationRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        let operation = |view: &View, input: &v1::SetServicePreparationRequest| {
            study::parse_preparation(view, input).map(Operation::SetPreparation)
        };
        self.0.handle_change(request, operation).await
    }

    async fn publish_envelope_key(
        &self,
        request: Request<v1::PublishEnvelopeKeyRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        self.0.handle_change(request, envelopes::publish_key_operation).await
    }

    async fn put_institution(
        &self,
        request: Request<v1::PutInstitutionRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        let operation = |_: &View, input: &v1::PutInstitutionRequest| {
            let mut put = catalogue::parse_institution(input.institution.as_ref())?;
            put.expected = request::expected_revision(input.expected_revision);
            Ok(Operation::PutInstitution(put))
        };
        self.0.handle_change(request, operation).await
    }
}

async fn get_facility(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetFacilityRequest,
) -> Result<v1::GetFacilityResponse, ApiError> {
    let view = gateway.read(call, input.consistency.as_ref()).await?;
    let id = names::facility(&view, "name", &input.name)?;
    let facility = view.facility(id).map(|result| catalogue::facility_message(&view, id, result));
    Ok(v1::GetFacilityResponse { facility, revision: view.revision().0 })
}

/// Imports facilities, one per row. An invalid row gets an error outcome without failing the
/// others; the valid rows are proposed together.
async fn import(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ImportFacilitiesRequest,
) -> Result<v1::ImportFacilitiesResponse, ApiError> {
    let count = input.facilities.len();
    if count > IMPORT_ROWS_MAX {
        return Err(ApiError::batch_too_large(count, IMPORT_ROWS_MAX));
    }
    let batch = request::parse_uuid("request_id", input.request_id())?;
    let author = call.caller.resolve_author(input.author())?;
    let caller = gateway.caller_context(call)?;
    let policy = request::expected_policy_version(MutatingRequest::policy_version(input));
    let view = gateway.replica.view();
    let mut outcomes = Vec::new();
    let mut commands = Vec::new();
    let mut proposed_rows = Vec::new();
    for (row, sequence) in input.facilities.iter().zip(1_u32..) {
        match read_row(&view, row) {
            Err(error) => outcomes.push(outcome::invalid_input(sequence.into(), &error.into())),
            Ok(put) => {
                proposed_rows.push(outcomes.len());
                outcomes.push(v1::Outcome { sequence: sequence.into(), ..Default::default() });
                let request = RequestId::Unique(request::row_uuid(batch, sequence));
                let operation = Operation::PutFacility(put);
                let not_after = call.not_after;
                commands.push(Command { request, not_after, author, caller, policy, operation });
            }
        }
    }
    let mut revision = view.revision().0;
    drop(view);
    if !input.validate_only && !commands.is_empty() {
        let applied = gateway.propose(&call.caller, commands, call.deadline).await?;
        for (index, applied) in proposed_rows.into_iter().zip(applied) {
            let applied = applied?;
            outcomes[index] = outcome::message(outcomes[index].sequence, &applied);
            revision = revision.max(applied.revision.0);
        }
    }
    Ok(v1::ImportFacilitiesResponse { outcomes, revision })
}

async fn add_service(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::AddFacilityServiceRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let operation = |view: &View, input: &v1::AddFacilityServiceRequest| {
        let record = input.service.as_ref().ok_or(FieldError::new("service", Problem::Missing))?;
        let service = catalogue::read_service(record).map_err(|error| error.within("service"))?;
        let facility = names::facility(view, "parent", &input.parent)?;
        Ok(Operation::AddService(AddService { facility, service }))
    };
    gateway.change_without_result(call, input, operation).await
}

fn edit_operation(view: &View, input: &v1::EditFacilityRequest) -> Result<Operation, InputError> {
    let mut operation = catalogue::parse_edit(view, input)?;
    if let Some(capabilities) = &mut operation.edit.capabilities
        && let Some(facility) = view.facility(operation.facility)
    {
        let zone = parse_zone(&facility.profile.zone)?;
        diversion::prepare_capabilities(view, Arc::make_mut(capabilities), zone)?;
    }
    Ok(Operation::EditFacility(operation))
}

fn parse_zone(name: &str) -> Result<Zone, FieldError> {
    Zone::parse(name).map_err(|_| FieldError::new("time_zone", Problem::InvalidTimeZone))
}

fn read_row(view: &View, row: &v1::FacilityRecord) -> Result<PutFacility, FieldError> {
    let mut put = catalogue::parse_facility_record(row)?;
    let zone = parse_zone(&put.profile.zone)?;
    if let Some(capabilities) = &mut put.profile.capabilities {
        diversion::prepare_capabilities(view, Arc::make_mut(capabilities), zone)?;
    }
    Ok(put)
}

async fn list_facilities(
    gateway: &GatewayState,
    call: &CallContext,
    mut input: v1::ListFacilitiesRequest,
) -> Result<v1::ListFacilitiesResponse, ApiError> {
    let institution = read_institution(&input.institution_code)?;
    let size = pagination::page_size(input.page_size, PAGE_SIZE_MAX)?;
    let consistency = input.consistency.take();
    let text = std::mem::take(&mut input.page_token);
    let input = v1::ListFacilitiesRequest { page_size: 0, ..input };
    let filter = pagination::filter_fingerprint(&input);
    let (view, from) = gateway.page_view_and_start::<u64>(call, &text, filter, consistency).await?;
    if let Some(near) = &input.near {
        let near = place::position("near", near)?;
        gateway.admission.low_priority.admit_search(SearchKind::Appointment).await?;
        let is_listed = |facility: &Facility| matches_filter(&view, facility, &input, institution);
        let ordered = facilities_by_travel_time(gateway, &view, near, is_listed).await;
        // The token names a facility, so that one added between two pages shifts nothing.
        let first = ordered.iter().position(|id| u64::from(id.0) == from);
        let first =
            if text.is_empty() { 0 } else { first.ok_or(v1::ErrorReason::PageTokenExpired)? };
        return Ok(facility_page(&view, &ordered[first..], size, filter));
    }
    let from = FacilityId(u32::try_from(from).unwrap_or(u32::MAX));
    let mut facilities = Vec::new();
    let mut next = None;
    let mut capacity = PageCapacity::new(size);
    for (scanned, (id, facility)) in view.facilities_from(from).enumerate() {
        let message = matches_filter(&view, facility, &input, institution)
            .then(|| catalogue::facility_message(&view, id, facility));
        if scanned >= SCANNED_PER_PAGE_MAX
            || message.as_ref().is_some_and(|message| !capacity.try_add(message))
        {
            next = Some(u64::from(id.0));
            break;
        }
        facilities.extend(message);
    }
    let next_page_token = encode_page_token(&view, next, filter);
    Ok(v1::ListFacilitiesResponse { facilities, next_page_token, revision: view.revision().0 })
}

async fn facilities_by_travel_time(
    gateway: &GatewayState,
    view: &Arc<View>,
    near: Position,
    is_listed: impl Fn(&Facility) -> bool,
) -> Vec<FacilityId> {
    let index = gateway.service_index.get(view).await;
    let mut by_distance = Vec::new();
    for (id, facility) in view.facilities_from(FacilityId(0)) {
        if is_listed(facility) {
            by_distance.push((id, router::distance_metres(near, facility.profile.position)));
        }
    }
    by_distance.order_by_key(|(_, metres)| *metres);
    let now = gateway.now(view);
    let by_time = router::order_by_travel_time(&index, view, near, now, by_distance.into_iter());
    by_time.map(|(id, _)| id).collect()
}

/// Returns as many of these facilities as fit in a page.
fn facility_page(
    view: &View,
    ids: &[FacilityId],
    size: usize,
    filter: u64,
) -> v1::ListFacilitiesResponse {
    let mut page = v1::ListFacilitiesResponse { revision: view.revision().0, ..Default::default() };
    let mut capacity = PageCapacity::new(size);
    for &id in ids {
        let Some(facility) = view.facility(id) else { continue };
        let message = catalogue::facility_message(view, id, facility);
        if !capacity.try_add(&message) {
            page.next_page_token = encode_page_token(view, Some(u64::from(id.0)), filter);
            break;
        }
        page.facilities.push(message);
    }
    page
}

fn matches_filter(
    view: &View,
    facility: &Facility,
    input: &v1::ListFacilitiesRequest,
    institution: Option<InstitutionCode>,
) -> bool {
    let offers = |filter: v1::ServiceFilter| {
        let mut kinds = facility.services.iter().filter_map(|(_, id)| view.service(*id));
        kinds.any(|service| match service.profile.kind {
            ServiceKind::Bed(_) => filter == v1::ServiceFilter::Bed,
            ServiceKind::Outpatient(_) => filter == v1::ServiceFilter::Outpatient,
            ServiceKind::Teleconsultation(_) => filter == v1::ServiceFilter::Teleconsultation,
        })
    };
    let state = &input.state;
    (input.show_closed || facility.status == FacilityStatus::Open)
        && (state.is_empty() || facility.clues.state().eq_ignore_ascii_case(state))
        && institution.is_none_or(|code| code == facility.profile.institution)
        && (input.offers == 0 || offers(input.offers()))
}

async fn list_institutions(
    gateway: &GatewayState,
    call: &CallContext,
    input: v1::ListInstitutionsRequest,
) -> Result<v1::ListInstitutionsResponse, ApiError> {
    let size = pagination::page_size(input.page_size, PAGE_SIZE_MAX)?;
    let filter = pagination::filter_fingerprint(&"institutions".to_owned());
    let page =
        gateway.page_view_and_start::<u64>(call, &input.page_token, filter, input.consistency);
    let (view, from) = page.await?;
    let key = |code: InstitutionCode| {
        code.as_str().bytes().fold(0, |number, letter| number << 8 | u64::from(letter))
    };
    let mut rest = view.institutions().skip_while(|(code, _)| key(*code) < from);
    let institutions = rest
        .by_ref()
        .take(size)
        .map(|(code, institution)| catalogue::institution_message(code, institution))
        .collect();
    let next_page_token = encode_page_token(&view, rest.next().map(|(code, _)| key(code)), filter);
    Ok(v1::ListInstitutionsResponse { institutions, next_page_token, revision: view.revision().0 })
}
