//! Maps the claims of a valid token to a caller.

use crate::caller::{NAMED_ELSEWHERE, principal};
use crate::limits::{BACKDATED_SECONDS, LEEWAY_SECONDS, TOKEN_SECONDS_MAX};
use crate::tokens::callers::Issuer;
use crate::tokens::issuer::{OF_CITIZENS, OWN};
use crate::tokens::remembered::Proof;
use crate::{Binding, Caller, Unproven};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ledger::model::{Author, Clues, InstitutionCode, PersonId, Role};
use serde_json::{Map, Value};
use std::num::NonZeroU128;
use uuid::Uuid;

/// The claims of a token.
pub(crate) type Claims = Map<String, Value>;

/// Roles in order of precedence, for tokens that have several.
const ROLES: [Role; 5] = [Role::Operator, Role::Auditor, Role::Facility, Role::Desk, Role::Citizen];

/// Claims typical of access tokens; the next constant lists those typical of ID tokens.
const OF_ACCESS_TOKENS: [&str; 2] = ["scope", "scp"];
const OF_ID_TOKENS: [&str; 4] = ["nonce", "at_hash", "c_hash", "s_hash"];

impl Issuer {
    /// Returns the caller of a token whose signature, audience and validity period have been
    /// checked.
    ///
    /// # Errors
    /// If a claim is missing or invalid.
    pub fn proof(&self, claims: &Claims, now: u64) -> Result<Proof, Unproven> {
        if self.untyped && !is_for_access(claims) {
            return Err(Unproven::OtherKind);
        }
        let (issued, until) = life(claims, now)?;
        let subject = claims.get("sub").and_then(Value::as_str).ok_or(Unproven::Malformed)?;
        let author = if self.issuer.starts_with(OWN) {
            let author = Author::parse(subject).filter(|who| who.principal < NAMED_ELSEWHERE);
            let author = author.ok_or(Unproven::BadClaim)?;
            if self.issuer.ends_with(OF_CITIZENS) && author.role != Role::Citizen {
                return Err(Unproven::NoRole);
            }
            author
        } else {
            let role = self.role(claims).ok_or(Unproven::NoRole)?;
            Author { principal: principal(&self.issuer, subject), role }
        };
        let facility = said(claims, &self.claims.facility, |text| Clues::parse(text).ok())?;
        let institution = match self.institution {
            Some(all) => Some(all),
            None => said(claims, &self.claims.institution, InstitutionCode::parse)?,
        };
        let person = said(claims, &self.claims.person, person)?;
        let verified = at(claims, &self.claims.verified) != Some(&Value::Bool(false));
        let caller = Caller { author, facility, institution, person, verified, issued, until };
        Ok(Proof { caller, bound_to: bound_to(claims)? })
    }

    fn role(&self, claims: &Claims) -> Option<Role> {
        let given = match at(claims, &self.claims.role)? {
            Value::Array(several) => several.iter().filter_map(Value::as_str).collect(),
            one => vec![one.as_str()?],
        };
        let known = |word: &&str| match self.roles.is_empty() {
            true => Role::parse(word),
            false => self.roles.get(*word).map(|word| word.0),
        };
        let held: Vec<Role> = given.iter().filter_map(known).collect();
        ROLES.into_iter().find(|role| held.contains(role))
    }
}

/// Returns whether the claims are an access token's. Some issuers state this in a claim; for others
/// it is inferred from which claims are present.
fn is_for_access(claims: &Claims) -> bool {
    match claims.get("typ").and_then(Value::as_str) {
        Some(kind) => kind.eq_ignore_ascii_case("bearer") || kind == "DPoP",
        None => {
            let says = |names: &[&str]| names.iter().any(|claim| claims.contains_key(*claim));
            (says(&OF_ACCESS_TOKENS) || is_app_only(claims)) && !says(&OF_ID_TOKENS)
        }
    }
}

/// Whether Microsoft Entra ID issued the token to an application, without a user. Such a token has
/// no scope. Unlike an ID token it states how the client authenticated (v2.0 and v1.0 claim names).
fn is_app_only(claims: &Claims) -> bool {
    let has = |claim| claims.contains_key(claim);
    let is_marked = claims.get("idtyp").is_some_and(|kind| kind == "app");
    is_marked || !has("scp") && (has("azpacr") || has("appidacr"))
}

/// Returns the issue and expiry times in Unix seconds.
fn life(claims: &Claims, now: u64) -> Result<(u64, u64), Unproven> {
    // RFC 7519 allows fractions of a second.
    let time = |claim| {
        let value: &Value = claims.get(claim)?;
        value
            .as_u64()
            .or_else(|| value.as_f64().filter(|time| *time >= 0.0).map(|time| time as u64))
    };
    let issued = time("iat").ok_or(Unproven::Malformed)?;
    let until = time("exp").ok_or(Unproven::Malformed)?;
    if issued > now + LEEWAY_SECONDS {
        return Err(Unproven::Early);
    }
    match until.checked_sub(issued) {
        Some(0..=TOKEN_SECONDS_MAX) => Ok((issued, until)),
        Some(life) if life <= TOKEN_SECONDS_MAX + BACKDATED_SECONDS && is_app_only(claims) => {
            Ok((issued, until))
        }
        _ => Err(Unproven::Malformed),
    }
}

/// Returns the token's binding (`cnf`). An unsupported binding is rejected, because it could not be
/// enforced.
fn bound_to(claims: &Claims) -> Result<Option<Binding>, Unproven> {
    let Some(confirmation) = claims.get("cnf") else { return Ok(None) };
    let binding = match ["x5t#S256", "jkt"].map(|name| confirmation.get(name)?.as_str()) {
        [Some(hash), _] => {
            let bytes = URL_SAFE_NO_PAD.decode(hash).ok().and_then(|bytes| bytes.try_into().ok());
            bytes.map(Binding::Certificate).ok_or(Unproven::OtherCertificate)
        }
        [None, Some(key)] => Binding::of_thumbprint(key).ok_or(Unproven::OtherKey),
        _ => Err(Unproven::OtherKind),
    };
    binding.map(Some)
}

fn person(text: &str) -> Option<PersonId> {
    NonZeroU128::new(Uuid::parse_str(text).ok()?.as_u128()).map(PersonId)
}

/// Parses an optional claim.
fn said<T>(
    claims: &Claims,
    name: &str,
    read: impl Fn(&str) -> Option<T>,
) -> Result<Option<T>, Unproven> {
    let text = match at(claims, name) {
        None | Some(Value::Null) => return Ok(None),
        // Directory services return single values as one-element lists.
        Some(Value::Array(several)) if several.len() == 1 => several[0].as_str(),
        Some(one) => one.as_str(),
    };
    text.and_then(read).map(Some).ok_or(Unproven::BadClaim)
}

/// Looks up a claim by its literal name, or else as a dotted path.
fn at<'a>(claims: &'a Claims, name: &str) -> Option<&'a Value> {
    claims.get(name).or_else(|| {
        let mut parts = name.split('.');
        let first = claims.get(parts.next()?)?;
        parts.try_fold(first, |value, part| value.get(part))
    })
}
