//! Eligibility checks at a clinic's counter: whether a person may be seen here now, and on what
//! legal basis.
//!
//! For an institution's own patients any node responds, even without a quorum. The same holds for
//! denying another institution's patient, which is journalled asynchronously.

use crate::admission::Call;
use crate::disclosure::Looker;
use crate::errors::Complaint;
use crate::identify::Named;
use crate::limits::VERIFY_MAX;
use crate::state::Edge;
use ledger::model::{
    Affiliation, Basis, BasisKind, Consent, ConsentId, Day, Deed, InstitutionCode, Moment, OrderId,
    PersonId, Purpose, RequestId,
};
use ledger::operations::Disclose;
use ledger::{Act, Command, Refusal, View};
use wire::convert::{person, request};
use wire::outcome;
use wire::v1::ErrorReason;
use wire::{reason, time, v1};

/// Verifies one person.
pub(super) async fn one(
    edge: &Edge,
    call: &Call,
    asked: &v1::VerifyRequest,
) -> Result<v1::VerifyResponse, Complaint> {
    let view = edge.read(call, asked.consistency.as_ref()).await?;
    let question = Question::read(edge, call, &view, asked)?;
    let mut denied = Vec::new();
    let response = question.ask(edge, call, &view, asked, &mut denied).await?;
    edge.note(call, denied);
    Ok(response)
}

/// Verifies a waiting room of people, all at one revision.
pub(super) async fn many(
    edge: &Edge,
    call: &Call,
    asked: &v1::VerifyManyRequest,
) -> Result<v1::VerifyManyResponse, Complaint> {
    let given = asked.requests.len();
    if given > VERIFY_MAX {
        return Err(Complaint::batch_too_large(given, VERIFY_MAX));
    }
    let view = edge.read(call, asked.consistency.as_ref()).await?;
    let (mut responses, mut denied) = (Vec::with_capacity(given), Vec::new());
    for (index, asked) in asked.requests.iter().enumerate() {
        let answer = match Question::read(edge, call, &view, asked) {
            Ok(question) => question.ask(edge, call, &view, asked, &mut denied).await,
            Err(complaint) => Err(complaint),
        };
        // One mistyped CURP must not fail the whole batch.
        responses.push(answer.unwrap_or_else(|complaint| unanswered(&view, index, complaint)));
    }
    edge.note(call, denied);
    Ok(v1::VerifyManyResponse { responses, revision: view.revision().0 })
}

/// Returns the response for a batch item that failed.
fn unanswered(view: &View, index: usize, complaint: Complaint) -> v1::VerifyResponse {
    let (reason, metadata) = match complaint {
        Complaint::Input(error) => {
            let unfit = outcome::unfit(0, &error.item("requests", index));
            (unfit.reason, unfit.metadata)
        }
        other => (other.reason().into(), other.metadata()),
    };
    v1::VerifyResponse { reason, metadata, revision: view.revision().0, ..Default::default() }
}

/// A parsed verification request, with its identifier pseudonymized.
struct Question {
    whom: Named,
    institution: InstitutionCode,
    purpose: Purpose,
    generation: u32,
}

impl Question {
    fn read(
        edge: &Edge,
        call: &Call,
        view: &View,
        asked: &v1::VerifyRequest,
    ) -> Result<Self, Complaint> {
        let purpose = match asked.purpose {
            0 => Purpose::Availability,
            given => person::purpose("purpose", given)?,
        };
        Ok(Self {
            whom: edge.named("person", asked.person.as_ref())?,
            institution: institution(call, view, &asked.institution_code)?,
            purpose,
            generation: asked.generation,
        })
    }

    /// Returns the verification result. Data disclosed under a legal basis other than affiliation
    /// is returned only after the read is journalled.
    async fn ask(
        &self,
        edge: &Edge,
        call: &Call,
        view: &View,
        asked: &v1::VerifyRequest,
        denied: &mut Vec<Command>,
    ) -> Result<v1::VerifyResponse, Complaint> {
        let (answer, institution) = (self.answer(edge, view), Some(self.institution));
        let author = asked.author.as_ref();
        if answer.basis.is_none() {
            let known = self.whom.find("person", view).ok();
            if answer.permitted {
                // The person's own institution needs no legal basis, but the read is still
                // journalled.
                edge.told(&call.by(author)?, known, institution, self.purpose);
            } else if let Some(person) = known {
                let purpose = self.purpose;
                denied.push(Command {
                    request: RequestId::Natural,
                    not_after: call.not_after,
                    author: call.who.author(author)?,
                    presence: edge.presence(call)?,
                    policy: None,
                    act: Act::Disclose(Disclose { person, institution, purpose }),
                });
            }
            return Ok(answer);
        }
        let looker = Looker { author, institution_code: self.institution.as_str() };
        let shown = edge.disclose(call, &self.whom, looker, self.purpose).await?;
        Ok(self.answer(edge, &shown))
    }

    fn answer(&self, edge: &Edge, view: &View) -> v1::VerifyResponse {
        let heard = edge.replica.age().unwrap_or_default();
        let response = v1::VerifyResponse {
            revision: view.revision().0,
            staleness_milliseconds: u64::try_from(heard.as_millis()).unwrap_or(u64::MAX),
            ..Default::default()
        };
        match self.whom.find("person", view) {
            Ok(id) => self.judge(view, id, edge.now(view), response),
            // An unregistered person is a valid result, not a caller error.
            Err(_) => refused(response, &Refusal::UnknownPerson),
        }
    }

    fn judge(
        &self,
        view: &View,
        id: PersonId,
        now: Moment,
        response: v1::VerifyResponse,
    ) -> v1::VerifyResponse {
        let deed = match self.purpose {
            Purpose::Availability => Deed::Disclose,
            Purpose::Booking | Purpose::Teleconsultation => Deed::Book,
            Purpose::ReferralDocuments | Purpose::Prescription => Deed::Disclose,
        };
        let (id, person) = match view.person(id) {
            Ok(known) => known,
            Err(refusal) => return refused(response, &refusal),
        };
        let said = person.affiliations().find(|said| said.institution == self.institution);
        let coverage = said.map_or(0, |said| said.coverage as i32);
        let response = v1::VerifyResponse { coverage, ..response };
        // A denied caller gets the reason and no further data.
        let permitted = |deed| view.permitted(id, self.institution, deed, self.purpose, now);
        let is_statement = |basis: &Option<Basis>| {
            let consent = basis.filter(|basis| basis.kind == BasisKind::Consent);
            let consent = consent.and_then(|basis| view.consent(ConsentId(basis.reference)));
            consent.is_some_and(Consent::is_lone_statement)
        };
        // A staff statement permits no second booking, but its patient is still received.
        let received = |refusal| permitted(Deed::Receive).ok().filter(is_statement).ok_or(refusal);
        match permitted(deed).or_else(received) {
            Err(refusal) => refused(response, &refusal),
            Ok(basis) => {
                // One staff member's statement discloses nothing of the person's record.
                let hidden = is_statement(&basis);
                let answering =
                    view.answering(id, now).ok().filter(|_| !hidden).unwrap_or_default();
                let theirs = answering.iter().find(|(code, _)| *code == self.institution);
                let affiliation = theirs.and_then(|(_, affiliation)| *affiliation);
                let since = since(view, affiliation, basis.as_ref());
                let status = person.credential.filter(|_| !hidden).map(|held| held.status);
                let generation = u16::try_from(self.generation).unwrap_or_default();
                v1::VerifyResponse {
                    standing: person.standing as i32,
                    number: request::person_bytes(Some(id)),
                    credential_good: person.credential_holds(generation, Day::of(now)),
                    permitted: true,
                    basis: basis.as_ref().map(request::basis_message),
                    since_date: since.map_or_else(String::new, time::day_text),
                    credential: status.map_or(0, |status| status as i32),
                    institution_codes: answering.iter().map(|(code, _)| code.to_string()).collect(),
                    ..response
                }
            }
        }
    }
}

/// Returns the institution that the request is for; by default the caller's own.
fn institution(call: &Call, view: &View, code: &str) -> Result<InstitutionCode, Complaint> {
    if code.is_empty()
        && call.who.proven().is_some()
        && let Some(own) = call.who.on_behalf_of(view, None)?
    {
        return Ok(own);
    }
    let asked = person::institution("institution_code", code)?;
    call.who.on_behalf_of(view, Some(asked)).map(|_| asked)
}

/// Returns the start date of the applicable basis: the affiliation, the consent, or an order that
/// specifies one.
fn since(view: &View, own: Option<&Affiliation>, basis: Option<&Basis>) -> Option<Day> {
    let Some(basis) = basis else { return own.map(|own| own.from) };
    let began = match basis.kind {
        BasisKind::Consent => view.consent(ConsentId(basis.reference)).map(Consent::since),
        BasisKind::JudicialOrder => {
            let order = view.order(OrderId(basis.reference));
            order.map(|order| order.scope.from).filter(|from| *from > Moment::ZERO)
        }
        BasisKind::Emergency | BasisKind::ConsentRequest | BasisKind::Kept => None,
    };
    began.map(Day::of)
}

fn refused(response: v1::VerifyResponse, refusal: &Refusal) -> v1::VerifyResponse {
    let why: ErrorReason = reason::of(refusal);
    v1::VerifyResponse { reason: why.into(), metadata: reason::metadata(refusal), ..response }
}
