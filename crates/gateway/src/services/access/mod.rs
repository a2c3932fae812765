//! The access service: caller identity, sign-in, sessions and token revocation.

mod calendars;
mod caller_name;

use crate::access::{Authentication, Viewer};
use crate::admission::{Admitted, CallContext, dpop_proof};
use crate::citizens::{sessions, sign_in};
use crate::messaging::sign_in_codes;
use crate::people::accounts::{AccountManager, staff_accounts};
use crate::state::GatewayState;
use api::convert::account::job_number;
use api::convert::request;
use api::{FieldError, Problem, time, v1};
use auth::RequestTarget;
use ledger::model::{Medium, Moment};
use ledger::operations::EndLogins;
use ledger::{Operation, View};
use std::sync::Arc;
use tonic::{Request, Response, Status};
use v1::access_service_server::AccessService;
use v1::sign_in_request::Proof;

/// The access service.
pub(crate) struct AccessHandler(pub Arc<GatewayState>);

impl AccessService for AccessHandler {
    unary! {
        list_sessions(&ListSessionsRequest) -> ListSessionsResponse = sessions::list;
        revoke_session(&RevokeSessionRequest) -> ChangeResponse = sessions::revoke;
        revoke_all_sessions(&RevokeAllSessionsRequest) -> ChangeResponse = sessions::revoke_all;
        share_calendar(&ShareCalendarRequest) -> ShareCalendarResponse = calendars::share;
        end_calendar(&EndCalendarRequest) -> ChangeResponse = calendars::revoke_url;
        get_calendar(&GetCalendarRequest) -> GetCalendarResponse = calendars::read;
        get_calendar_entry(&GetCalendarEntryRequest) -> GetCalendarEntryResponse =
            calendars::get_entry;
    }

    async fn get_caller(
        &self,
        request: Request<v1::GetCallerRequest>,
    ) -> Result<Response<v1::GetCallerResponse>, Status> {
        let authorization = request.metadata().get("authorization").cloned();
        let (call, _) = self.0.begin(request)?;
        let authorization = authorization.as_ref().and_then(|value| value.to_str().ok());
        let display_name =
            caller_name::caller_name(&self.0, &call, authorization).unwrap_or_default();
        call.respond(Ok(caller(&self.0, &call, display_name)))
    }

    async fn get_sign_in_page(
        &self,
        request: Request<v1::GetSignInPageRequest>,
    ) -> Result<Response<v1::GetSignInPageResponse>, Status> {
        let (call, input) = self.0.begin_anonymously(request)?;
        call.respond(sign_in::get_page(&self.0, &input))
    }

    async fn send_sign_in_code(
        &self,
        request: Request<v1::SendSignInCodeRequest>,
    ) -> Result<Response<v1::SendSignInCodeResponse>, Status> {
        let key = Admitted::from_extensions(request.extensions()).rate_limit_key;
        let (call, input) = self.0.begin_anonymously(request)?;
        let result = async {
            self.0.admission.rate_limiters.current().admit_sign_in_attempt(key)?;
            sign_in_codes::send(&self.0, &call, &input).await
        };
        call.respond(result.await)
    }

    async fn sign_in(
        &self,
        request: Request<v1::SignInRequest>,
    ) -> Result<Response<v1::SignInResponse>, Status> {
        let key = Admitted::from_extensions(request.extensions()).rate_limit_key;
        let (call, input) = if matches!(request.get_ref().proof, Some(Proof::Credential(_))) {
            self.0.begin(request)?
        } else {
            self.0.begin_anonymously(request)?
        };
        let result = async {
            if matches!(input.proof, Some(Proof::OneTimeCode(_))) {
                self.0.admission.rate_limiters.current().admit_sign_in_attempt(key)?;
            }
            sign_in::sign_in(&self.0, &call, &input).await
        };
        call.respond(result.await)
    }

    async fn renew_session(
        &self,
        request: Request<v1::RenewSessionRequest>,
    ) -> Result<Response<v1::RenewSessionResponse>, Status> {
        let headers = request.metadata().clone().into_headers();
        let target = request.extensions().get::<RequestTarget>().cloned();
        let (call, input) = self.0.begin_anonymously(request)?;

        let proof = dpop_proof(&headers).zip(target.as_ref());
        call.respond(sessions::renew(&self.0, &call, &input, proof).await)
    }

    async fn end_logins(
        &self,
        request: Request<v1::EndLoginsRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        let (call, input) = self.0.begin(request)?;
        let result = async {
            let own_author = call.caller.resolve_author(input.author.as_ref())?;
            let target = request::author(input.whose.as_ref())?.or(own_author);
            let author = target.ok_or_else(|| FieldError::new("whose", Problem::Missing))?;
            let operation = |_: &View, _: &_| Ok(Operation::EndLogins(EndLogins { author }));
            self.0.change_without_result(&call, &input, operation).await
        };
        call.respond(result.await)
    }
}

fn caller(
    gateway: &GatewayState,
    call: &CallContext,
    display_name: String,
) -> v1::GetCallerResponse {
    let context = &call.caller;
    let proof = match context.authentication {
        Authentication::TrustedLoopback => v1::CallerProof::Word,
        Authentication::Anonymous => v1::CallerProof::Nothing,
        Authentication::Certificate(_) => v1::CallerProof::Certificate,
        Authentication::Token(_) => v1::CallerProof::Token,
    };
    let credentials = context.authentication.caller();
    let moment = |seconds| time::timestamp(Moment::from_seconds(seconds));
    let institution = gateway.replica.with_latest_view(|view| context.own_institution(view));
    let own_person = credentials
        .filter(|credentials| credentials.verified)
        .and_then(|credentials| credentials.person);
    let represents = own_person.map(|person| {
        gateway.replica.with_latest_view(|v| v.people_represented_by(person, gateway.now(v)))
    });
    let accounts_enabled = staff_accounts(gateway).is_ok();
    let manager = gateway.replica.with_latest_view(|it| AccountManager::from_caller(context, it));
    let permissions_to_review = manager.and_then(|it| it.facility).is_some_and(|facility| {
        gateway.replica.with_latest_view(|view| view.has_unreviewed_permissions(facility))
    });
    let job = context.author.and_then(|login| {
        gateway.replica.with_latest_view(|view| view.account_by_login(login).map(job_number))
    });
    let regulated_state = gateway.replica.with_latest_view(|view| {
        let viewer = Viewer::new(context, None, view, gateway.now(view)).ok()?;
        Some(viewer.regulation_centre()?.1.clues.state().to_owned())
    });
    let details_enabled = gateway.replica.with_latest_view(|view| view.stores_details());
    let messenger = gateway.settings.messenger.borrow().clone();
    v1::GetCallerResponse {
        server_time: time::timestamp(gateway.clock.now()),
        details_enabled,
        codes_enabled: details_enabled && messenger.is_some_and(|it| it.supports(Medium::Phone)),
        accounts_enabled,
        code_sign_in_enabled: sign_in_codes::is_offered(gateway),
        manages_accounts: accounts_enabled && manager.is_some(),
        permissions_to_review,
        job: job.unwrap_or_default(),
        regulated_state: regulated_state.unwrap_or_default(),
        author: context.author.map(request::author_message),
        facility: context.facility.map_or_else(String::new, |clues| format!("facilities/{clues}")),
        institution_code: institution.map_or_else(String::new, |code| code.to_string()),
        person: request::person_bytes(context.person),
        represents: represents.iter().flatten().map(api::convert::person::representation).collect(),
        proof: proof.into(),
        display_name,
        clerk: context.clerk().map(request::author_message),
        verified: credentials.is_some_and(|credentials| credentials.verified),
        issue_time: credentials
            .filter(|credentials| credentials.issued_at > 0)
            .and_then(|credentials| moment(credentials.issued_at)),
        expire_time: credentials.and_then(|credentials| moment(credentials.expires_at)),
    }
}
