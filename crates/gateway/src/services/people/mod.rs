//! The people service: the patient registry.

mod representatives;
mod verify;

use crate::admission::CallContext;
use crate::details::sources::{apply_curp, store_from_feed};
use crate::errors::ApiError;
use crate::identify::{IdentifierTokens, PersonRef};
use crate::journal::read_journal::Reader;
use crate::limits::PAGE_SIZE_MAX;
use crate::pagination;
use crate::pagination::encode_page_token;
use crate::people::affiliations::{FeedLine, combine_periods, parse_feed_line};
use crate::people::deaths;
use crate::state::{AppliedChange, GatewayState};
use api::convert::{person, request};
use api::v1::ErrorReason;
use api::{FieldError, InputError, MutatingRequest, Problem, time, v1};
use ledger::limits::FEED_LINES_MAX;
use ledger::model::{Day, PersonId, Purpose};
use ledger::operations::{
    ChangeCredential, CredentialChange, ErasePerson, FeedAffiliations, LinkPerson, MergePersons,
    RecordDeath, RegisterPerson, UnlinkPerson,
};
use ledger::{Done, Operation, Rejection, View};
use std::sync::Arc;
use tonic::{Request, Response, Status};
use v1::change_credential_request::Change;
use v1::people_service_server::PeopleService;

/// The people service.
pub(crate) struct PeopleHandler(pub Arc<GatewayState>);

impl PeopleService for PeopleHandler {
    unary! {
        feed_affiliations(&FeedAffiliationsRequest) -> FeedAffiliationsResponse = feed;
        change_credential(&ChangeCredentialRequest) -> ChangeCredentialResponse = change_credential;
        list_void_credentials(&ListVoidCredentialsRequest) -> ListVoidCredentialsResponse =
            revoked_credentials;
        verify(&VerifyRequest) -> VerifyResponse = verify::verify_one;
        verify_many(&VerifyManyRequest) -> VerifyManyResponse = verify::verify_many;
        add_representative(&AddRepresentativeRequest) -> PersonResponse = representatives::add;
        remove_representative(&RemoveRepresentativeRequest) -> PersonResponse =
            representatives::remove;
        unlink_person(&UnlinkPersonRequest) -> PersonResponse = unlink_person;
        merge_persons(&MergePersonsRequest) -> PersonResponse = merge_persons;
        erase_person(&ErasePersonRequest) -> ErasePersonResponse = erase_person;
        record_death(&RecordDeathRequest) -> PersonResponse = record_death;
        get_person(&GetPersonRequest) -> GetPersonResponse = get_person;
        get_feeds(&GetFeedsRequest) -> GetFeedsResponse = get_feeds;
    }

    async fn register_person(
        &self,
        request: Request<v1::RegisterPersonRequest>,
    ) -> Result<Response<v1::PersonResponse>, Status> {
        let (call, input) = self.0.begin(request)?;
        let registered = async {
            let identity = self.0.parse_identifier_reference("person", input.person.as_ref())?;
            self.0.migrate_tokens(&call, input.author.as_ref(), [&identity]).await?;
            let operation = |view: &View, input: &v1::RegisterPersonRequest| {
                let request = request::parse_uuid("request_id", &input.request_id)?;
                Ok(Operation::RegisterPerson(RegisterPerson {
                    person: identity.person_id(view, request),
                    status: identity.status,
                    link: Some(identity.token_to_link(view)),
                }))
            };
            person_response(&self.0.change_registry(&call, &input, operation).await?)
        };
        let mut response = self.0.while_key_is_stable(&call, registered).await;
        if let Ok(response) = &mut response {
            Box::pin(apply_curp(&self.0, &call, &input, response)).await;
        }
        call.respond(response)
    }

    async fn link_person(
        &self,
        request: Request<v1::LinkPersonRequest>,
    ) -> Result<Response<v1::PersonResponse>, Status> {
        let (call, input) = self.0.begin(request)?;
        let linked = async {
            let subject = self.0.person_ref("person", input.person.as_ref())?;
            let identity =
                self.0.parse_identifier_reference("identifier", input.identifier.as_ref())?;
            self.0.migrate_tokens(&call, input.author.as_ref(), [&identity]).await?;
            let operation = |view: &View, _: &v1::LinkPersonRequest| {
                let person = subject.find("person", view)?;
                let link = identity.token_to_link(view);
                let grants_sign_in = Some(!identity.status.is_temporary());
                Ok(Operation::LinkPerson(LinkPerson { person, link, grants_sign_in }))
            };
            identity_change_response(&self.0.change_registry(&call, &input, operation).await?)
        };
        call.respond(self.0.while_key_is_stable(&call, linked).await)
    }
}

async fn unlink_person(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::UnlinkPersonRequest,
) -> Result<v1::PersonResponse, ApiError> {
    let subject = gateway.person_ref("person", input.person.as_ref())?;
    let identity = gateway.parse_identifier_reference("identifier", input.identifier.as_ref())?;
    let operation = |view: &View, _: &v1::UnlinkPersonRequest| {
        let person = subject.find("person", view)?;
        Ok(Operation::UnlinkPerson(UnlinkPerson { person, links: identity.links.clone() }))
    };
    person_response(&gateway.change_registry(call, input, operation).await?)
}

async fn merge_persons(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::MergePersonsRequest,
) -> Result<v1::PersonResponse, ApiError> {
    let duplicate = gateway.person_ref("duplicate", input.duplicate.as_ref())?;
    let into = gateway.person_ref("into", input.into.as_ref())?;
    let operation = |view: &View, _: &v1::MergePersonsRequest| {
        let duplicate = duplicate.find("duplicate", view)?;
        let into = into.find("into", view)?;

        // Damaged details fail only the call here. When the command is applied, they stop the node.
        drop([duplicate, into].map(|person| view.details(person)));
        Ok(Operation::MergePersons(MergePersons { duplicate, into }))
    };
    deaths::check_confirmed(gateway, call, input.death_confirmed, &|view| operation(view, input))
        .await?;
    identity_change_response(&gateway.change_registry(call, input, operation).await?)
}

/// A change that is only proposed is an error, so that no client takes it for done.
fn identity_change_response(changed: &AppliedChange) -> Result<v1::PersonResponse, ApiError> {
    if changed.done == Done::Empty {
        return Err(ErrorReason::ColleagueNeeded.into());
    }
    person_response(changed)
}

async fn erase_person(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ErasePersonRequest,
) -> Result<v1::ErasePersonResponse, ApiError> {
    let subject = gateway.person_ref("person", input.person.as_ref())?;
    let operation = |view: &View, _: &v1::ErasePersonRequest| {
        Ok(Operation::ErasePerson(ErasePerson { person: subject.find("person", view)? }))
    };
    let changed = gateway.change_registry(call, input, operation).await?;
    Ok(v1::ErasePersonResponse { revision: changed.revision.0 })
}

async fn record_death(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::RecordDeathRequest,
) -> Result<v1::PersonResponse, ApiError> {
    let subject = gateway.person_ref("person", input.person.as_ref())?;
    let mistake = match &*input.mistake {
        "" => None,
        text => Some(api::convert::booking::parse_reason("mistake", text)?),
    };
    let operation = |view: &View, _: &v1::RecordDeathRequest| {
        let person = subject.find("person", view)?;
        let mistake = mistake.clone();
        Ok(Operation::RecordDeath(RecordDeath { person, mistake }))
    };
    deaths::check_confirmed(gateway, call, input.death_confirmed, &|view| operation(view, input))
        .await?;
    person_response(&gateway.change_registry(call, input, operation).await?)
}

async fn get_person(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetPersonRequest,
) -> Result<v1::GetPersonResponse, ApiError> {
    let subject = gateway.person_ref("person", input.person.as_ref())?;
    let author = input.author.as_ref();
    let reader = Reader { author, institution_code: &input.institution_code };
    let view =
        gateway.view_after_audited_read(call, &subject, reader, Purpose::Availability).await?;
    let id = subject.find("person", &view)?;
    let person = person::message(&view, id, gateway.now(&view))?;
    Ok(v1::GetPersonResponse { person: Some(person), revision: view.revision().0 })
}

async fn get_feeds(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetFeedsRequest,
) -> Result<v1::GetFeedsResponse, ApiError> {
    let view = gateway.read(call, input.consistency.as_ref()).await?;
    let now = gateway.now(&view);
    let feeds = view.affiliation_feeds().map(|(code, feed)| v1::Feed {
        institution_code: code.to_string(),
        sequence: feed.sequence,
        age_seconds: now.seconds_since(feed.received_at),
        changed: feed.changed,
    });
    Ok(v1::GetFeedsResponse { feeds: feeds.collect(), revision: view.revision().0 })
}

impl GatewayState {
    /// Applies a registry change. It requires an author, so that the person concerned can see who
    /// made it.
    async fn change_registry<T: MutatingRequest + Sync>(
        &self,
        call: &CallContext,
        input: &T,
        operation: impl Fn(&View, &T) -> Result<Operation, InputError> + Sync,
    ) -> Result<AppliedChange, ApiError> {
        call.caller.resolve_author(input.author())?.ok_or(Rejection::RoleMissing)?;
        self.change(call, input, operation).await
    }

    /// Parses a reference that must be an identifier such as a CURP. A person ID is rejected,
    /// because it cannot be registered or linked.
    fn parse_identifier_reference(
        &self,
        field: &str,
        value: Option<&v1::PersonReference>,
    ) -> Result<IdentifierTokens, ApiError> {
        match self.person_ref(field, value)? {
            PersonRef::IdentifierTokens(identity) => Ok(identity),
            PersonRef::Number(_) => {
                Err(FieldError::new(field, Problem::Missing).within("curp").into())
            }
        }
    }
}

pub(super) fn person_response(changed: &AppliedChange) -> Result<v1::PersonResponse, ApiError> {
    let mut response = v1::PersonResponse { revision: changed.revision.0, ..Default::default() };
    match &changed.done {
        Done::Person(id) => response.number = request::person_bytes(Some(*id)),
        Done::DeathUndone(undone) => {
            let booking = |id| format!("bookings/{id}");
            let referrals = undone.lost_referrals.iter().map(|id| format!("referrals/{id}"));
            response.number = request::person_bytes(Some(undone.person));
            response.restored_bookings = undone.restored_bookings.iter().map(booking).collect();
            response.not_restored =
                undone.lost_bookings.iter().map(booking).chain(referrals).collect();
        }
        _ => return Err(Rejection::Internal.into()),
    }
    Ok(response)
}

pub(crate) async fn feed(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::FeedAffiliationsRequest,
) -> Result<v1::FeedAffiliationsResponse, ApiError> {
    gateway.while_key_is_stable(call, apply_feed(gateway, call, input)).await
}

async fn apply_feed(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::FeedAffiliationsRequest,
) -> Result<v1::FeedAffiliationsResponse, ApiError> {
    let count = input.lines.len();
    if count > FEED_LINES_MAX {
        return Err(ApiError::batch_too_large(count, FEED_LINES_MAX));
    }
    let institution = person::institution("institution_code", &input.institution_code)?;
    let request = request::parse_uuid("request_id", &input.request_id)?;
    let lines: Vec<FeedLine> = input
        .lines
        .iter()
        .enumerate()
        .map(|(index, count)| parse_feed_line(gateway, index, count))
        .collect::<Result<_, _>>()?;
    let identity = lines.iter().filter_map(|line| match &line.subject {
        PersonRef::IdentifierTokens(identity) => Some(identity),
        PersonRef::Number(_) => None,
    });
    gateway.migrate_tokens(call, input.author.as_ref(), identity).await?;
    let operation = |view: &View, input: &v1::FeedAffiliationsRequest| {
        let lines = lines
            .iter()
            .zip(0_u32..)
            .map(|(line, row)| line.to_affiliation(view, request::row_uuid(request, row)));
        let sequence = input.sequence;
        let lines = combine_periods(view, lines.collect(), gateway.now(view));
        Ok(Operation::FeedAffiliations(FeedAffiliations { institution, sequence, lines }))
    };
    let changed = gateway.change_registry(call, input, operation).await?;
    let mut response =
        v1::FeedAffiliationsResponse { revision: changed.revision.0, ..Default::default() };
    match changed.done {
        Done::FeedApplied { changed, unknown } => {
            response.changed = changed;
            response.unknown = unknown;
        }
        Done::Stale { sequence } => response.newest_sequence = Some(sequence),
        _ => return Err(Rejection::Internal.into()),
    }
    // If the newest feed batch is sent again, store its personal details again, because the first
    // attempt may have failed halfway. Skip the details of an older batch, which are outdated.
    let is_newest = response.newest_sequence.is_none_or(|newest| newest == input.sequence);
    let detailed: Vec<&FeedLine> =
        lines.iter().filter(|line| is_newest && !line.details.is_empty()).collect();
    if !detailed.is_empty() {
        let view = gateway
            .view_at_least(call, changed.revision)
            .await
            .ok_or(ErrorReason::OutcomeUnknown)?;
        let author = call.caller.resolve_author(input.author.as_ref())?;
        let sender = (author.ok_or(Rejection::RoleMissing)?, institution);
        let people = detailed.iter().map(|line| line.subject.find("person", &view).ok());
        let lines = people.zip(detailed.iter().map(|line| &line.details)).collect();
        (response.details_stored, response.details_skipped) =
            store_from_feed(gateway, call, &view, sender, lines).await?;
    }
    Ok(response)
}

async fn change_credential(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ChangeCredentialRequest,
) -> Result<v1::ChangeCredentialResponse, ApiError> {
    let subject = gateway.person_ref("person", input.person.as_ref())?;
    let change = match input.change() {
        Change::Unspecified => {
            let problem = Problem::UndefinedEnumValue { actual: input.change };
            return Err(FieldError::new("change", problem).into());
        }
        Change::Issue => CredentialChange::Issue { born: birth_year(&subject, input.birth_year)? },
        Change::Renew => CredentialChange::Renew,
        Change::Replace => CredentialChange::Replace,
        Change::Suspend => CredentialChange::Suspend,
        Change::Reinstate => CredentialChange::Reinstate,
        Change::Revoke => CredentialChange::Revoke,
    };
    let operation = |view: &View, _: &v1::ChangeCredentialRequest| {
        let person = subject.find("person", view)?;
        Ok(Operation::ChangeCredential(ChangeCredential { person, change }))
    };
    let changed = gateway.change_registry(call, input, operation).await?;
    let view =
        gateway.view_at_least(call, changed.revision).await.ok_or(ErrorReason::OutcomeUnknown)?;
    let (id, person) = view.person(subject.find("person", &view)?)?;
    Ok(v1::ChangeCredentialResponse {
        number: request::person_bytes(Some(id)),
        credential: person.credential.as_ref().map(person::credential_message),
        revision: changed.revision.0,
    })
}

/// Returns the year of birth: the requested `value`, or the year encoded in the person's CURP if
/// `value` is 0. A `value` that contradicts the CURP is rejected.
fn birth_year(subject: &PersonRef, value: u32) -> Result<u16, ApiError> {
    let from_curp = subject.birth_month().map(|(year, _)| year);
    let year = u16::try_from(value).ok().filter(|year| *year > 0).or(from_curp);
    let range = Problem::OutOfRange { actual: value.into(), min: 1_900, max: 2_179 };
    let year = year.ok_or_else(|| FieldError::new("birth_year", range.clone()))?;
    let contradicts = from_curp.is_some_and(|from_curp| from_curp != year);
    if contradicts || !(1_900..=2_179).contains(&year) {
        return Err(FieldError::new("birth_year", range).into());
    }
    Ok(year)
}

async fn revoked_credentials(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ListVoidCredentialsRequest,
) -> Result<v1::ListVoidCredentialsResponse, ApiError> {
    let size = pagination::page_size(input.page_size, PAGE_SIZE_MAX)?;
    let filter = pagination::filter_fingerprint(&v1::ListVoidCredentialsRequest::default());
    let (view, from): (_, [u64; 4]) =
        gateway.page_view_and_start(call, &input.page_token, filter, None).await?;
    let key = |(until, person, generation): &(Day, PersonId, u16)| -> [u64; 4] {
        let number = person.0.get();
        [until.0.into(), (number >> 64) as u64, number as u64, (*generation).into()]
    };
    let mut voided = view.revoked_credentials().skip_while(|voided| key(voided) < from);
    let page: Vec<v1::VoidCredential> = voided
        .by_ref()
        .take(size)
        .map(|(until, person, generation)| v1::VoidCredential {
            number: request::person_bytes(Some(person)),
            generation: generation.into(),
            until_date: time::day_text(until),
        })
        .collect();
    let next_page_token = encode_page_token(&view, voided.next().map(|next| key(&next)), filter);
    let revision = view.revision().0;
    Ok(v1::ListVoidCredentialsResponse { credentials: page, next_page_token, revision })
}
