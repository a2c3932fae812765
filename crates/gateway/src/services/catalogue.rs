//! The catalogue of institutions, facilities and services.

use super::envelopes;
use crate::admission::Call;
use crate::errors::Complaint;
use crate::limits::{IMPORT_ROWS_MAX, PAGE_LOOKED_AT_MAX, PAGE_SIZE_MAX};
use crate::pagination::{self, Key, Room, Token};
use crate::state::Edge;
use calendar::Zone;
use ledger::model::{
    Facility, FacilityId, FacilityStatus, Feature, InstitutionCode, RequestId, ServiceKind,
};
use ledger::operations::{
    CloseFacility, CloseService, ConfirmCapacity, MergeFacility, PutFacility, ReopenFacility,
    ReopenService,
};
use ledger::{Act, Command, View};
use replica::Consistency;
use std::sync::Arc;
use tonic::{Request, Response, Status};
use v1::catalogue_service_server::CatalogueService;
use wire::Changing;
use wire::convert::{catalogue, request};
use wire::outcome;
use wire::{FieldError, Problem, names, v1};

/// The catalogue service.
pub(crate) struct Catalogue(pub Arc<Edge>);

impl CatalogueService for Catalogue {
    unary! {
        import_facilities(&ImportFacilitiesRequest) -> ImportFacilitiesResponse = import;
        list_facilities(ListFacilitiesRequest) -> ListFacilitiesResponse = list_facilities;
        list_institutions(ListInstitutionsRequest) -> ListInstitutionsResponse = list_institutions;
    }

    async fn get_facility(
        &self,
        request: Request<v1::GetFacilityRequest>,
    ) -> Result<Response<v1::GetFacilityResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let found = async {
            let view = self.0.read(&call, asked.consistency.as_ref()).await?;
            let id = names::facility(&view, "name", &asked.name)?;
            let facility =
                view.facility(id).map(|found| catalogue::facility_message(&view, id, found));
            Ok(v1::GetFacilityResponse { facility, revision: view.revision().0 })
        };
        call.answer(found.await)
    }

    async fn close_facility(
        &self,
        request: Request<v1::CloseFacilityRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let act = |view: &View, asked: &v1::CloseFacilityRequest| {
            let facility = names::facility(view, "name", &asked.name)?;
            Ok(Act::CloseFacility(CloseFacility { facility }))
        };
        call.answer(self.0.plain(&call, &asked, act).await)
    }

    async fn merge_facility(
        &self,
        request: Request<v1::MergeFacilityRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let act = |view: &View, asked: &v1::MergeFacilityRequest| {
            let into = names::facility(view, "into", &asked.into)?;
            let duplicate = names::merged(view, "name", &asked.name, into)?;
            Ok(Act::MergeFacility(MergeFacility { duplicate, into }))
        };
        call.answer(self.0.plain(&call, &asked, act).await)
    }

    async fn close_facility_service(
        &self,
        request: Request<v1::CloseFacilityServiceRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let act = |view: &View, asked: &v1::CloseFacilityServiceRequest| {
            let service = names::service(view, "name", &asked.name)?;
            Ok(Act::CloseService(CloseService { service }))
        };
        call.answer(self.0.plain(&call, &asked, act).await)
    }

    async fn reopen_facility(
        &self,
        request: Request<v1::ReopenFacilityRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let act = |view: &View, asked: &v1::ReopenFacilityRequest| {
            let facility = names::facility(view, "name", &asked.name)?;
            Ok(Act::ReopenFacility(ReopenFacility { facility }))
        };
        call.answer(self.0.plain(&call, &asked, act).await)
    }

    async fn reopen_facility_service(
        &self,
        request: Request<v1::ReopenFacilityServiceRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let act = |view: &View, asked: &v1::ReopenFacilityServiceRequest| {
            let service = names::service(view, "name", &asked.name)?;
            Ok(Act::ReopenService(ReopenService { service }))
        };
        call.answer(self.0.plain(&call, &asked, act).await)
    }

    async fn confirm_capacity(
        &self,
        request: Request<v1::ConfirmCapacityRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let act = |view: &View, asked: &v1::ConfirmCapacityRequest| {
            let service = names::service(view, "name", &asked.name)?;
            Ok(Act::ConfirmCapacity(ConfirmCapacity { service, beds: asked.beds }))
        };
        call.answer(self.0.plain(&call, &asked, act).await)
    }

    async fn publish_envelope_key(
        &self,
        request: Request<v1::PublishEnvelopeKeyRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        call.answer(self.0.plain(&call, &asked, envelopes::publish).await)
    }

    async fn put_institution(
        &self,
        request: Request<v1::PutInstitutionRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let act = |_: &View, asked: &v1::PutInstitutionRequest| {
            let put = catalogue::put_institution(asked.institution.as_ref())?;
            Ok(Act::PutInstitution(put))
        };
        call.answer(self.0.plain(&call, &asked, act).await)
    }
}

/// Imports rows. Each invalid row gets its own outcome; the valid ones form one proposal.
async fn import(
    edge: &Edge,
    call: &Call,
    asked: &v1::ImportFacilitiesRequest,
) -> Result<v1::ImportFacilitiesResponse, Complaint> {
    let given = asked.facilities.len();
    if given > IMPORT_ROWS_MAX {
        return Err(Complaint::batch_too_large(given, IMPORT_ROWS_MAX));
    }
    let batch = request::uuid("request_id", asked.request_id())?;
    let (author, presence) = (call.who.author(asked.author())?, edge.presence(call)?);
    let policy = request::policy(Changing::policy_version(asked));
    let level = edge.replica.view().level();
    let (mut outcomes, mut commands, mut asked_of) = (Vec::new(), Vec::new(), Vec::new());
    for (row, sequence) in asked.facilities.iter().zip(1_u32..) {
        match read_row(row) {
            Err(error) => outcomes.push(outcome::unfit(sequence.into(), &error.into())),
            Ok(mut put) => {
                // Drop addresses below the required level, so that the same file can be imported
                // during an upgrade.
                put.profile.address.0.take_if(|_| !level.supports(Feature::FacilityAddresses));
                asked_of.push(outcomes.len());
                outcomes.push(v1::Outcome { sequence: sequence.into(), ..Default::default() });
                let request = RequestId::Unique(request::row_uuid(batch, sequence));
                let act = Act::PutFacility(put);
                let not_after = call.not_after;
                commands.push(Command { request, not_after, author, presence, policy, act });
            }
        }
    }
    let mut revision = edge.replica.view().revision().0;
    if !asked.validate_only && !commands.is_empty() {
        let applied = edge.propose(&call.who, commands, call.until).await?;
        for (index, applied) in asked_of.into_iter().zip(applied) {
            let applied = applied?;
            outcomes[index] = outcome::message(outcomes[index].sequence, &applied);
            revision = revision.max(applied.revision.0);
        }
    }
    Ok(v1::ImportFacilitiesResponse { outcomes, revision })
}

fn read_row(row: &v1::FacilityRecord) -> Result<PutFacility, FieldError> {
    let put = catalogue::put_facility(row)?;
    Zone::parse(&put.profile.zone).map_err(|_| FieldError::new("time_zone", Problem::Zone))?;
    Ok(put)
}

async fn list_facilities(
    edge: &Edge,
    call: &Call,
    asked: v1::ListFacilitiesRequest,
) -> Result<v1::ListFacilitiesResponse, Complaint> {
    let institution = read_institution(&asked.institution_code)?;
    let (size, consistency) =
        (pagination::size(asked.page_size, PAGE_SIZE_MAX)?, asked.consistency);
    let (text, asked) = (
        asked.page_token.clone(),
        v1::ListFacilitiesRequest {
            page_size: 0,
            page_token: String::new(),
            consistency: None,
            ..asked
        },
    );
    let filter = pagination::filter(&asked);
    let (view, from) = edge.page::<u64>(call, &text, filter, consistency).await?;
    let from = FacilityId(u32::try_from(from).unwrap_or(u32::MAX));
    let (mut facilities, mut next, mut room) = (Vec::new(), None, Room::new(size));
    for (looked_at, (id, facility)) in view.facilities_from(from).enumerate() {
        let told = fits(&view, facility, &asked, institution)
            .then(|| catalogue::facility_message(&view, id, facility));
        if looked_at >= PAGE_LOOKED_AT_MAX || told.as_ref().is_some_and(|told| !room.takes(told)) {
            next = Some(u64::from(id.0));
            break;
        }
        facilities.extend(told);
    }
    let next_page_token = next_page(&view, next, filter);
    Ok(v1::ListFacilitiesResponse { facilities, next_page_token, revision: view.revision().0 })
}

/// Parses an institution code filter; `None` if it is empty.
pub(super) fn read_institution(code: &str) -> Result<Option<InstitutionCode>, FieldError> {
    if code.is_empty() {
        return Ok(None);
    }
    let wrong = || FieldError::new("institution_code", Problem::Institution);
    InstitutionCode::parse(code).map(Some).ok_or_else(wrong)
}

fn fits(
    view: &View,
    facility: &Facility,
    asked: &v1::ListFacilitiesRequest,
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
    let state = &asked.state;
    (asked.show_closed || facility.status == FacilityStatus::Open)
        && (state.is_empty() || facility.clues.state().eq_ignore_ascii_case(state))
        && institution.is_none_or(|code| code == facility.profile.institution)
        && (asked.offers == 0 || offers(asked.offers()))
}

async fn list_institutions(
    edge: &Edge,
    call: &Call,
    asked: v1::ListInstitutionsRequest,
) -> Result<v1::ListInstitutionsResponse, Complaint> {
    let size = pagination::size(asked.page_size, PAGE_SIZE_MAX)?;
    let filter = pagination::filter(&"institutions".to_owned());
    let page = edge.page::<u64>(call, &asked.page_token, filter, asked.consistency);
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
    let next_page_token = next_page(&view, rest.next().map(|(code, _)| key(code)), filter);
    Ok(v1::ListInstitutionsResponse { institutions, next_page_token, revision: view.revision().0 })
}

impl Edge {
    /// Returns the view and start key of a page. The view has the requested consistency, and is
    /// never older than the previous page's.
    pub(super) async fn page<K: Key>(
        &self,
        call: &Call,
        token: &str,
        filter: u64,
        consistency: Option<v1::Consistency>,
    ) -> Result<(Arc<View>, K), Complaint> {
        let Some(token) = Token::read(token, filter)? else {
            return Ok((self.read(call, consistency.as_ref()).await?, K::FIRST));
        };
        let view = self.replica.read(Consistency::AtLeast(token.revision), call.until).await?;
        Ok((view, token.key))
    }
}

/// Returns the token of the page that starts at this key; empty if there is none.
pub(super) fn next_page(view: &View, next: Option<impl Key>, filter: u64) -> String {
    next.map_or_else(String::new, |key| Token::new(view.revision(), key, filter).text())
}
