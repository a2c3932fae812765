//! The people service: the patient registry.

use super::catalogue::next_page;
use super::{representatives, verify};
use crate::admission::Call;
use crate::disclosure::Looker;
use crate::errors::Complaint;
use crate::identify::{Identified, Named, named};
use crate::limits::PAGE_SIZE_MAX;
use crate::pagination;
use crate::state::{Changed, Edge};
use ledger::limits::FEED_LINES_MAX;
use ledger::model::{Day, PersonId, Purpose};
use ledger::operations::{
    AffiliationLine, ChangeCredential, CredentialChange, ErasePerson, FeedAffiliations, LinkPerson,
    MergePersons, RecordDeath, RegisterPerson, UnlinkPerson,
};
use ledger::{Act, Done, Refusal, View};
use std::sync::Arc;
use tonic::{Request, Response, Status};
use v1::change_credential_request::Change;
use v1::people_service_server::PeopleService;
use wire::Changing;
use wire::convert::{person, request};
use wire::v1::ErrorReason;
use wire::{FieldError, InputError, Problem, time, v1};

/// The people service.
pub(crate) struct People(pub Arc<Edge>);

impl PeopleService for People {
    unary! {
        feed_affiliations(&FeedAffiliationsRequest) -> FeedAffiliationsResponse = feed;
        change_credential(&ChangeCredentialRequest) -> ChangeCredentialResponse = change_credential;
        list_void_credentials(&ListVoidCredentialsRequest) -> ListVoidCredentialsResponse =
            void_credentials;
        verify(&VerifyRequest) -> VerifyResponse = verify::one;
        verify_many(&VerifyManyRequest) -> VerifyManyResponse = verify::many;
    }

    async fn register_person(
        &self,
        request: Request<v1::RegisterPersonRequest>,
    ) -> Result<Response<v1::PersonResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let registered = async {
            let known = self.0.identified("person", asked.person.as_ref())?;
            self.0.renew(&call, asked.author.as_ref(), [&known]).await?;
            let act = |view: &View, asked: &v1::RegisterPersonRequest| {
                let request = request::uuid("request_id", &asked.request_id)?;
                let (person, link) = (known.number(view, request), Some(known.link(view)));
                Ok(Act::RegisterPerson(RegisterPerson { person, standing: known.standing, link }))
            };
            self.0.enter(&call, &asked, act).await.map(|changed| someone(&changed))
        };
        call.answer(registered.await)
    }

    async fn link_person(
        &self,
        request: Request<v1::LinkPersonRequest>,
    ) -> Result<Response<v1::PersonResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let linked = async {
            let whom = self.0.named("person", asked.person.as_ref())?;
            let known = self.0.identified("identifier", asked.identifier.as_ref())?;
            self.0.renew(&call, asked.author.as_ref(), [&known]).await?;
            let act = |view: &View, _: &v1::LinkPersonRequest| {
                let person = whom.find("person", view)?;
                Ok(Act::LinkPerson(LinkPerson { person, link: known.link(view) }))
            };
            self.0.enter(&call, &asked, act).await.map(|changed| someone(&changed))
        };
        call.answer(linked.await)
    }

    async fn unlink_person(
        &self,
        request: Request<v1::UnlinkPersonRequest>,
    ) -> Result<Response<v1::PersonResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let unlinked = async {
            let whom = self.0.named("person", asked.person.as_ref())?;
            let known = self.0.identified("identifier", asked.identifier.as_ref())?;
            let act = |view: &View, _: &v1::UnlinkPersonRequest| {
                let person = whom.find("person", view)?;
                Ok(Act::UnlinkPerson(UnlinkPerson { person, links: known.all.clone() }))
            };
            self.0.enter(&call, &asked, act).await.map(|changed| someone(&changed))
        };
        call.answer(unlinked.await)
    }

    async fn merge_persons(
        &self,
        request: Request<v1::MergePersonsRequest>,
    ) -> Result<Response<v1::PersonResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let merged = async {
            let duplicate = self.0.named("duplicate", asked.duplicate.as_ref())?;
            let into = self.0.named("into", asked.into.as_ref())?;
            let act = |view: &View, _: &v1::MergePersonsRequest| {
                let duplicate = duplicate.find("duplicate", view)?;
                let into = into.find("into", view)?;
                Ok(Act::MergePersons(MergePersons { duplicate, into }))
            };
            self.0.enter(&call, &asked, act).await.map(|changed| someone(&changed))
        };
        call.answer(merged.await)
    }

    async fn erase_person(
        &self,
        request: Request<v1::ErasePersonRequest>,
    ) -> Result<Response<v1::ErasePersonResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let erased = async {
            let whom = self.0.named("person", asked.person.as_ref())?;
            let act = |view: &View, _: &v1::ErasePersonRequest| {
                Ok(Act::ErasePerson(ErasePerson { person: whom.find("person", view)? }))
            };
            let changed = self.0.enter(&call, &asked, act).await?;
            Ok(v1::ErasePersonResponse { revision: changed.revision.0 })
        };
        call.answer(erased.await)
    }

    async fn record_death(
        &self,
        request: Request<v1::RecordDeathRequest>,
    ) -> Result<Response<v1::PersonResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let recorded = async {
            let whom = self.0.named("person", asked.person.as_ref())?;
            let mistake = match &*asked.mistake {
                "" => None,
                said => Some(wire::convert::booking::reason("mistake", said)?),
            };
            let act = |view: &View, _: &v1::RecordDeathRequest| {
                let (person, mistake) = (whom.find("person", view)?, mistake.clone());
                Ok(Act::RecordDeath(RecordDeath { person, mistake }))
            };
            self.0.enter(&call, &asked, act).await.map(|changed| someone(&changed))
        };
        call.answer(recorded.await)
    }

    async fn add_representative(
        &self,
        request: Request<v1::AddRepresentativeRequest>,
    ) -> Result<Response<v1::PersonResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        call.answer(representatives::add(&self.0, &call, &asked).await.map(|done| someone(&done)))
    }

    async fn remove_representative(
        &self,
        request: Request<v1::RemoveRepresentativeRequest>,
    ) -> Result<Response<v1::PersonResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        call.answer(
            representatives::remove(&self.0, &call, &asked).await.map(|done| someone(&done)),
        )
    }

    async fn get_person(
        &self,
        request: Request<v1::GetPersonRequest>,
    ) -> Result<Response<v1::GetPersonResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let found = async {
            let whom = self.0.named("person", asked.person.as_ref())?;
            let (author, institution_code) = (asked.author.as_ref(), &asked.institution_code);
            let looker = Looker { author, institution_code };
            let view = self.0.disclose(&call, &whom, looker, Purpose::Availability).await?;
            let id = whom.find("person", &view)?;
            let person = person::message(&view, id, self.0.now(&view))?;
            Ok(v1::GetPersonResponse { person: Some(person), revision: view.revision().0 })
        };
        call.answer(found.await)
    }

    async fn get_feeds(
        &self,
        request: Request<v1::GetFeedsRequest>,
    ) -> Result<Response<v1::GetFeedsResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let found = async {
            let view = self.0.read(&call, asked.consistency.as_ref()).await?;
            let now = self.0.now(&view);
            let feeds = view.feeds().map(|(code, feed)| v1::Feed {
                institution_code: code.to_string(),
                sequence: feed.sequence,
                age_seconds: now.seconds_since(feed.heard),
                changed: feed.changed,
            });
            Ok(v1::GetFeedsResponse { feeds: feeds.collect(), revision: view.revision().0 })
        };
        call.answer(found.await)
    }
}

impl Edge {
    /// Applies a registry change. It requires an author, so that the person concerned can see who
    /// made it.
    async fn enter<T: Changing + Sync>(
        &self,
        call: &Call,
        asked: &T,
        act: impl Fn(&View, &T) -> Result<Act, InputError> + Sync,
    ) -> Result<Changed, Complaint> {
        call.who.author(asked.author())?.ok_or(Refusal::RoleMissing)?;
        self.change(call, asked, act).await
    }

    /// Parses a request's reference to a person.
    pub(super) fn named(
        &self,
        field: &str,
        given: Option<&v1::PersonReference>,
    ) -> Result<Named, Complaint> {
        named(self.settings.identity_keys.as_deref(), field, given)
    }

    /// Parses a reference that must be an identifier, because a person id cannot be used to
    /// register.
    fn identified(
        &self,
        field: &str,
        given: Option<&v1::PersonReference>,
    ) -> Result<Identified, Complaint> {
        match self.named(field, given)? {
            Named::Identified(known) => Ok(known),
            Named::Number(_) => Err(FieldError::new(field, Problem::Missing).within("curp").into()),
        }
    }
}

fn someone(changed: &Changed) -> v1::PersonResponse {
    let number = match changed.done {
        Done::Person(id) => request::person_bytes(Some(id)),
        _ => Default::default(),
    };
    v1::PersonResponse { number, revision: changed.revision.0 }
}

async fn feed(
    edge: &Edge,
    call: &Call,
    asked: &v1::FeedAffiliationsRequest,
) -> Result<v1::FeedAffiliationsResponse, Complaint> {
    let given = asked.lines.len();
    if given > FEED_LINES_MAX {
        return Err(Complaint::batch_too_large(given, FEED_LINES_MAX));
    }
    let institution = person::institution("institution_code", &asked.institution_code)?;
    let request = request::uuid("request_id", &asked.request_id)?;
    let lines = asked.lines.iter().enumerate();
    let lines = lines.map(|(index, given)| read_line(edge, index, given));
    let lines: Vec<Line> = lines.collect::<Result<_, _>>()?;
    let known = lines.iter().filter_map(|line| match &line.whom {
        Named::Identified(known) => Some(known),
        Named::Number(_) => None,
    });
    edge.renew(call, asked.author.as_ref(), known).await?;
    let act = |view: &View, asked: &v1::FeedAffiliationsRequest| {
        let lines = lines.iter().zip(0_u32..);
        let lines = lines.map(|(line, row)| line.act(view, request::row_uuid(request, row)));
        let (sequence, lines) = (asked.sequence, lines.collect());
        Ok(Act::FeedAffiliations(FeedAffiliations { institution, sequence, lines }))
    };
    let changed = edge.enter(call, asked, act).await?;
    let mut response =
        v1::FeedAffiliationsResponse { revision: changed.revision.0, ..Default::default() };
    match changed.done {
        Done::Fed { changed, unknown } => {
            (response.changed, response.unknown) = (changed, unknown);
        }
        Done::Stale { sequence } => response.newest_sequence = Some(sequence),
        _ => {}
    }
    Ok(response)
}

/// A feed line whose identifier is already pseudonymized.
struct Line {
    whom: Named,
    coverage: ledger::model::Coverage,
    from: Day,
    until: Day,
}

fn read_line(edge: &Edge, index: usize, given: &v1::AffiliationLine) -> Result<Line, Complaint> {
    let item = |error: FieldError| Complaint::from(error.item("lines", index));
    let whom =
        edge.named("person", given.person.as_ref()).map_err(|complaint| match complaint {
            Complaint::Input(InputError::Field(error)) => item(error),
            other => other,
        })?;
    if given.from_date.is_empty() {
        return Err(item(FieldError::new("from_date", Problem::Missing)));
    }
    let coverage = person::coverage("coverage", given.coverage).map_err(item)?;
    let from = time::day("from_date", &given.from_date).map_err(item)?;
    let until = time::day("until_date", &given.until_date).map_err(item)?;
    Ok(Line { whom, coverage, from, until })
}

impl Line {
    fn act(&self, view: &View, request: u128) -> AffiliationLine {
        let (person, link) = match &self.whom {
            Named::Number(id) => (*id, None),
            // Gives the same result whether or not the person is registered yet, because a part may
            // be sent twice.
            Named::Identified(known) => (known.number(view, request), Some(known.link(view))),
        };
        AffiliationLine {
            person,
            link,
            coverage: self.coverage,
            from: self.from,
            until: self.until,
        }
    }
}

async fn change_credential(
    edge: &Edge,
    call: &Call,
    asked: &v1::ChangeCredentialRequest,
) -> Result<v1::ChangeCredentialResponse, Complaint> {
    let whom = edge.named("person", asked.person.as_ref())?;
    let change = match asked.change() {
        Change::Unspecified => {
            let problem = Problem::Choice { given: asked.change };
            return Err(FieldError::new("change", problem).into());
        }
        Change::Issue => CredentialChange::Issue { born: birth_year(&whom, asked.birth_year)? },
        Change::Renew => CredentialChange::Renew,
        Change::Replace => CredentialChange::Replace,
        Change::Suspend => CredentialChange::Suspend,
        Change::Reinstate => CredentialChange::Reinstate,
        Change::Revoke => CredentialChange::Revoke,
    };
    let act = |view: &View, _: &v1::ChangeCredentialRequest| {
        let person = whom.find("person", view)?;
        Ok(Act::ChangeCredential(ChangeCredential { person, change }))
    };
    let changed = edge.enter(call, asked, act).await?;
    let view = edge.at_least(call, changed.revision).await.ok_or(ErrorReason::OutcomeUnknown)?;
    let (id, person) = view.person(whom.find("person", &view)?)?;
    Ok(v1::ChangeCredentialResponse {
        number: request::person_bytes(Some(id)),
        credential: person.credential.as_ref().map(person::credential_message),
        revision: changed.revision.0,
    })
}

/// Returns the year of birth. A CURP encodes it, and a request that contradicts the CURP is
/// rejected.
fn birth_year(whom: &Named, given: u32) -> Result<u16, Complaint> {
    let told = whom.born().map(|(year, _)| year);
    let year = u16::try_from(given).ok().filter(|year| *year > 0).or(told);
    let range = Problem::Range { given: given.into(), min: 1_900, max: 2_179 };
    let year = year.ok_or_else(|| FieldError::new("birth_year", range.clone()))?;
    let contradicts = told.is_some_and(|told| told != year);
    if contradicts || !(1_900..=2_179).contains(&year) {
        return Err(FieldError::new("birth_year", range).into());
    }
    Ok(year)
}

async fn void_credentials(
    edge: &Edge,
    call: &Call,
    asked: &v1::ListVoidCredentialsRequest,
) -> Result<v1::ListVoidCredentialsResponse, Complaint> {
    let size = pagination::size(asked.page_size, PAGE_SIZE_MAX)?;
    let filter = pagination::filter(&v1::ListVoidCredentialsRequest::default());
    let (view, from) = edge.page(call, &asked.page_token, filter, None).await?;
    let key = |(until, person, generation): &(Day, PersonId, u16)| -> [u64; 4] {
        let number = person.0.get();
        [until.0.into(), (number >> 64) as u64, number as u64, (*generation).into()]
    };
    let mut voided = view.voided_credentials().skip_while(|voided| key(voided) < from);
    let page: Vec<v1::VoidCredential> = voided
        .by_ref()
        .take(size)
        .map(|(until, person, generation)| v1::VoidCredential {
            number: request::person_bytes(Some(person)),
            generation: generation.into(),
            until_date: time::day_text(until),
        })
        .collect();
    let next_page_token = next_page(&view, voided.next().map(|next| key(&next)), filter);
    let revision = view.revision().0;
    Ok(v1::ListVoidCredentialsResponse { credentials: page, next_page_token, revision })
}
