//! The access service: caller identity, sign-in and token revocation.

use super::{calendars, sign_in};
use crate::admission::{Call, Proof};
use crate::state::Edge;
use ledger::model::Moment;
use ledger::operations::EndLogins;
use ledger::{Act, View};
use std::sync::Arc;
use tonic::{Request, Response, Status};
use v1::access_service_server::AccessService;
use wire::convert::request;
use wire::{FieldError, Problem, time, v1};

/// The access service.
pub(crate) struct Access(pub Arc<Edge>);

impl AccessService for Access {
    unary! {
        sign_in(&SignInRequest) -> SignInResponse = sign_in::sign_in;
        share_calendar(&ShareCalendarRequest) -> ShareCalendarResponse = calendars::share;
        end_calendar(&EndCalendarRequest) -> ChangeResponse = calendars::end;
        get_calendar(&GetCalendarRequest) -> GetCalendarResponse = calendars::read;
        get_calendar_entry(&GetCalendarEntryRequest) -> GetCalendarEntryResponse = calendars::entry;
    }

    async fn get_caller(
        &self,
        request: Request<v1::GetCallerRequest>,
    ) -> Result<Response<v1::GetCallerResponse>, Status> {
        let (call, _) = self.0.begin(request)?;
        call.answer(Ok(caller(&self.0, &call)))
    }

    async fn get_sign_in_page(
        &self,
        request: Request<v1::GetSignInPageRequest>,
    ) -> Result<Response<v1::GetSignInPageResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        call.answer(sign_in::page(&self.0, &asked))
    }

    async fn end_logins(
        &self,
        request: Request<v1::EndLoginsRequest>,
    ) -> Result<Response<v1::ChangeResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let ended = async {
            let own = call.who.author(asked.author.as_ref())?;
            let whose = request::author(asked.whose.as_ref())?.or(own);
            let author = whose.ok_or_else(|| FieldError::new("whose", Problem::Missing))?;
            let act = |_: &View, _: &_| Ok(Act::EndLogins(EndLogins { author }));
            self.0.plain(&call, &asked, act).await
        };
        call.answer(ended.await)
    }
}

fn caller(edge: &Edge, call: &Call) -> v1::GetCallerResponse {
    let who = &call.who;
    let proof = match who.proof {
        Proof::Word => v1::CallerProof::Word,
        Proof::Nothing => v1::CallerProof::Nothing,
        Proof::Certificate(_) => v1::CallerProof::Certificate,
        Proof::Token(_) => v1::CallerProof::Token,
    };
    let login = who.proof.caller();
    let moment = |seconds| time::timestamp(Moment::from_seconds(seconds));
    let institution = edge.replica.look_up(|view| who.own_institution(view));
    let own = login.filter(|login| login.verified).and_then(|login| login.person);
    let represents = own.map(|own| edge.replica.look_up(|v| v.represented(own, edge.now(v))));
    v1::GetCallerResponse {
        author: who.author.map(request::author_message),
        facility: who.facility.map_or_else(String::new, |own| format!("facilities/{own}")),
        institution_code: institution.map_or_else(String::new, |code| code.to_string()),
        person: request::person_bytes(who.person),
        represents: represents
            .iter()
            .flatten()
            .map(wire::convert::person::representation)
            .collect(),
        proof: proof.into(),
        verified: login.is_some_and(|login| login.verified),
        issue_time: login.filter(|login| login.issued > 0).and_then(|login| moment(login.issued)),
        expire_time: login.and_then(|login| moment(login.until)),
    }
}
