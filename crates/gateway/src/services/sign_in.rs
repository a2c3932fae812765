//! Citizen sign-in, through Llave MX or at a counter or kiosk.
//!
//! Of the Llave MX data only the CURP is used, and only its pseudonymous tokens are retained.

use crate::admission::{Call, Proof, Who, unproven};
use crate::errors::Complaint;
use crate::identify::{Identified, Named, named};
use crate::state::Edge;
use auth::{Binding, Caller, Citizens, IssuerError, NotSignedIn};
use i18n::t;
use identity::{Presented, SignedCredential};
use ledger::model::{Day, Moment, PersonId, Purpose, Role};
use ledger::operations::RegisterPerson;
use ledger::{Act, Done, Refusal, View};
use std::sync::Arc;
use std::time::Duration;
use v1::person_reference::Person;
use v1::sign_in_request::Proof as Shown;
use wire::convert::request;
use wire::v1::ErrorReason;
use wire::{FieldError, Problem, time, v1};

/// The maximum characters of an app's `state`.
const STATE_MAX: usize = 256;

/// Returns the sign-in URL.
pub(super) fn page(
    edge: &Edge,
    asked: &v1::GetSignInPageRequest,
) -> Result<v1::GetSignInPageResponse, Complaint> {
    let length = asked.state.chars().count();
    if !(1..=STATE_MAX).contains(&length) {
        let (given, max) = (length as i64, STATE_MAX as i64);
        return Err(FieldError::new("state", Problem::Range { given, min: 1, max }).into());
    }
    let uri = citizens(edge)?.page(&asked.state).ok_or(ErrorReason::SignInNotOffered)?;
    Ok(v1::GetSignInPageResponse { uri })
}

/// Signs a citizen in.
pub(super) async fn sign_in(
    edge: &Edge,
    call: &Call,
    asked: &v1::SignInRequest,
) -> Result<v1::SignInResponse, Complaint> {
    let citizens = citizens(edge)?;
    let key = Binding::of_thumbprint(&asked.dpop_jkt);
    if key.is_none() && !asked.dpop_jkt.is_empty() {
        let texts = t!("api-must-key-sha-256").into();
        return Err(FieldError::new("dpop_jkt", Problem::Unfit(texts)).into());
    }
    match &asked.proof {
        None => Err(FieldError::new("proof", Problem::Missing).into()),
        Some(Shown::LlaveMxCode(code)) => {
            let account = citizens.account(code.clone()).await?;
            let (curp, verified) = (account.curp.as_str(), account.verified);
            let person = registered(edge, call, asked, curp, verified).await?;
            Ok(signed_in(edge, citizens.token(person, &account, key)?, person, verified))
        }
        Some(Shown::Credential(shown)) => {
            let person = at_counter(edge, call, asked, shown).await?;
            let token = citizens.token_at_counter(person, key)?;
            Ok(signed_in(edge, token, person, true))
        }
    }
}

fn citizens(edge: &Edge) -> Result<Arc<Citizens>, Complaint> {
    let logins = edge.settings.logins.as_ref();
    Ok(logins.and_then(|logins| logins.citizens()).ok_or(ErrorReason::SignInNotOffered)?)
}

fn signed_in(
    edge: &Edge,
    (token, lasts): (String, Duration),
    person: PersonId,
    verified: bool,
) -> v1::SignInResponse {
    let until = edge.clock.now().seconds() + lasts.as_secs();
    let expire_time = time::timestamp(Moment::from_seconds(until));
    v1::SignInResponse { token, expire_time, person: request::person_bytes(Some(person)), verified }
}

/// Returns the person with this CURP, self-registering them if necessary.
async fn registered(
    edge: &Edge,
    call: &Call,
    asked: &v1::SignInRequest,
    curp: &str,
    verified: bool,
) -> Result<PersonId, Complaint> {
    let given =
        v1::PersonReference { person: Some(Person::Curp(curp.to_owned())), ..Default::default() };
    let keys = edge.settings.identity_keys.as_deref();
    let Named::Identified(known) = named(keys, "person", Some(&given))? else {
        return Err(Refusal::UnknownPerson.into());
    };
    if let Some(person) = edge.replica.look_up(|view| known.find(view)) {
        return Ok(person);
    }
    let request = request::uuid("request_id", &asked.request_id)?;
    let person = edge.replica.look_up(|view| known.number(view, request));
    let call = call.made_by(themself(person, verified, call.not_after));
    let act = |view: &View, _: &v1::SignInRequest| Ok(register(&known, view, request));
    match edge.change(&call, asked, act).await?.done {
        Done::Person(person) => Ok(person),
        _ => Err(ErrorReason::OutcomeUnknown.into()),
    }
}

fn register(known: &Identified, view: &View, request: u128) -> Act {
    let (person, link) = (known.number(view, request), Some(known.link(view)));
    Act::RegisterPerson(RegisterPerson { person, standing: known.standing, link })
}

/// Returns the caller context of a citizen who has just authenticated.
fn themself(person: PersonId, verified: bool, until: Moment) -> Who {
    let (author, until) = (Citizens::author(person), until.seconds());
    let (facility, institution, person) = (None, None, Some(person));
    let caller = Caller { author, facility, institution, person, verified, issued: 0, until };
    Who { author: Some(author), person, proof: Proof::Token(caller), ..Who::default() }
}

/// Returns the holder of the credential presented to staff, and journals the sign-in.
async fn at_counter(
    edge: &Edge,
    call: &Call,
    asked: &v1::SignInRequest,
    shown: &v1::ShownCredential,
) -> Result<PersonId, Complaint> {
    let call = call.by(asked.author.as_ref())?;
    let is_staff = |role| matches!(role, Role::Desk | Role::Facility | Role::Operator);
    let staff = call.who.author.filter(|author| is_staff(author.role));
    let staff = staff.ok_or(ErrorReason::LoginMissing)?;
    let view = edge.read(&call, None).await?;
    let person = if shown.code.is_empty() {
        let keys = edge.settings.identity_keys.as_deref();
        let whom = named(keys, "credential.person", shown.person.as_ref())?;
        let person = whom.find("credential.person", &view)?;
        if call.who.proven().is_some() && staff.role != Role::Operator {
            call.who.covers(&view, staff, person)?;
        }
        holder(&view, person, u16::try_from(shown.generation).unwrap_or_default(), edge.now(&view))?
    } else {
        scanned(edge, &view, &shown.code)?
    };
    edge.told(&call, [person], None, Purpose::Booking);
    Ok(person)
}

/// Returns the person, if this generation of their credential is valid.
fn holder(view: &View, id: PersonId, generation: u16, now: Moment) -> Result<PersonId, Complaint> {
    let (id, person) = view.person(id)?;
    person
        .credential_holds(generation, Day::of(now))
        .then_some(id)
        .ok_or_else(|| unproven("credential"))
}

/// Returns the holder of a scanned credential, if it is genuine and has not been replaced or
/// revoked.
pub(super) fn scanned(edge: &Edge, view: &View, code: &str) -> Result<PersonId, Complaint> {
    let now = edge.now(view);
    let verifier = edge.settings.credentials.as_ref().ok_or(ErrorReason::SignInNotOffered)?;
    let presented = Presented { day: Day::of(now).into(), at_seconds: now.seconds() };
    let card = SignedCredential::from_text(code).map_err(|_| unproven("credential"))?;
    let said = verifier.verify(&card, presented).map_err(|_| unproven("credential"))?.credential;
    holder(view, said.person, said.generation, now)
}

impl From<NotSignedIn> for Complaint {
    fn from(why: NotSignedIn) -> Self {
        match why {
            NotSignedIn::NotOffered => ErrorReason::SignInNotOffered.into(),
            NotSignedIn::Silent => ErrorReason::SignInSilent.into(),
            NotSignedIn::Code => unproven("code"),
            NotSignedIn::NoCurp => unproven("noCurp"),
        }
    }
}

impl From<IssuerError> for Complaint {
    fn from(error: IssuerError) -> Self {
        tracing::error!(%error, "failed to issue a citizen token");
        ErrorReason::SignInNotOffered.into()
    }
}
