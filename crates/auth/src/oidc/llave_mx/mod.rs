//! Citizens' sign-in by Llave MX, which speaks an OAuth 2 of its own: the code is exchanged as
//! JSON, and the person is read with a header `accessToken`.
//!
//! Addresses and names of fields are those that its clients use in public code
//! (aprendemx/Edx-Oauth2, dticcfcrl/paquete-conexion-api-llave-mx-laravel); each can be set.

use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use serde::Deserialize;
use serde_json::{Map, Value, json};
use std::fmt;
use ureq::http::Response;
use ureq::{Agent, Body};
use zeroize::{Zeroize, Zeroizing};

/// Bytes of an answer that are read: a person's takes about one kilobyte.
const ANSWER_BYTES_MAX: u64 = 64 << 10;
/// Bytes of a code.
const CODE_BYTES_MAX: usize = 1_024;

/// How Llave MX is asked, as a file of its own says it.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct LlaveMx {
    /// Where a browser signs in.
    #[serde(default = "login")]
    pub login: String,
    /// Where a code is exchanged.
    #[serde(default = "token")]
    pub token: String,
    /// Where the person is read.
    #[serde(default = "person")]
    pub person: String,
    /// The address of the app that the code comes back to, as it is registered there.
    pub redirect: String,
    /// The app's number and secret.
    pub client: String,
    /// See [`LlaveMx::client`].
    pub secret: String,
    /// The web service's user and password.
    pub user: String,
    /// See [`LlaveMx::user`].
    pub password: String,
    /// What the answers' fields are called.
    #[serde(default)]
    pub fields: Fields,
}

/// What the fields of Llave MX's answers are called.
#[derive(Clone, Debug, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct Fields {
    /// The token with which the person is read.
    pub token: String,
    /// The account's number.
    pub account: String,
    /// The person's CURP.
    pub curp: String,
    /// Whether the account is verified: `true`, or the word that stands for it in `verified_as`.
    /// Without it nobody counts as verified.
    pub verified: String,
    /// See [`Fields::verified`].
    pub verified_as: String,
}

fn login() -> String {
    "https://www.llave.gob.mx/oauth.xhtml".to_owned()
}

fn token() -> String {
    "https://www.api.llave.gob.mx/ws/rest/oauth/obtenerToken".to_owned()
}

fn person() -> String {
    "https://www.api.llave.gob.mx/ws/rest/oauth/datosUsuario".to_owned()
}

impl Default for Fields {
    fn default() -> Self {
        Self {
            token: "accessToken".to_owned(),
            account: "idUsuario".to_owned(),
            curp: "curp".to_owned(),
            verified: String::new(),
            verified_as: String::new(),
        }
    }
}

/// Who signed in. Whatever else Llave MX tells is dropped.
pub struct Account {
    /// The account's number there.
    pub number: String,
    /// The CURP, as it was given.
    pub curp: Zeroizing<String>,
    /// Whether somebody has seen that it is theirs: only then may they consent.
    pub verified: bool,
}

/// Why nobody signed in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NotSignedIn {
    /// This node does not ask Llave MX.
    NotOffered,
    /// The code is wrong, used or older than a minute: begin anew.
    Code,
    /// Llave MX does not answer, or not as its clients know it.
    Silent,
    /// The account has no CURP, as some of foreigners.
    NoCurp,
}

impl Drop for LlaveMx {
    fn drop(&mut self) {
        self.secret.zeroize();
        self.password.zeroize();
    }
}

impl fmt::Debug for LlaveMx {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("LlaveMx").field("token", &self.token).finish_non_exhaustive()
    }
}

impl fmt::Debug for Account {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Account").field("verified", &self.verified).finish_non_exhaustive()
    }
}

impl LlaveMx {
    /// Where a browser signs in, to come back with a code and this `state`.
    pub fn page(&self, state: &str) -> String {
        let parts = [
            ("client_id", self.client.as_str()),
            // Its own word for `redirect_uri`.
            ("redirect_url", &self.redirect),
            ("response_type", "code"),
            ("state", state),
        ];
        let mut page = self.login.clone();
        for (at, (name, value)) in parts.iter().enumerate() {
            page.push(if at == 0 { '?' } else { '&' });
            page.push_str(name);
            page.push('=');
            page.extend(utf8_percent_encode(value, NON_ALPHANUMERIC));
        }
        page
    }

    /// Who brought this code. Blocks until Llave MX has answered twice, or the agent's time is
    /// over.
    ///
    /// # Errors
    /// Why nobody did.
    pub fn sign_in(&self, agent: &Agent, code: &str) -> Result<Account, NotSignedIn> {
        if code.is_empty() || code.len() > CODE_BYTES_MAX {
            return Err(NotSignedIn::Code);
        }
        let asked = json!({
            "grantType": "authorization_code",
            "code": code,
            "redirectUri": self.redirect,
            "clientId": self.client,
            "clientSecret": self.secret,
        });
        let request = agent.post(&self.token).header("authorization", self.basic());
        let request = request.header("content-type", "application/json");
        let told = answer(request.send(asked.to_string()))?;
        let token = text(&told, &self.fields.token).ok_or(NotSignedIn::Code)?;
        let request = agent.get(&self.person).header("authorization", self.basic());
        let told = answer(request.header("accessToken", token.as_str()).call())?;
        let number = text(&told, &self.fields.account).ok_or(NotSignedIn::Silent)?;
        let curp = text(&told, &self.fields.curp).ok_or(NotSignedIn::NoCurp)?;
        let verified = match told.get(&self.fields.verified) {
            Some(Value::Bool(verified)) => *verified,
            Some(Value::String(word)) => !word.is_empty() && *word == self.fields.verified_as,
            _ => false,
        };
        Ok(Account { number: number.to_string(), curp, verified })
    }

    fn basic(&self) -> String {
        use base64::Engine as _;
        let both = Zeroizing::new(format!("{}:{}", self.user, self.password));
        format!("Basic {}", base64::engine::general_purpose::STANDARD.encode(both.as_bytes()))
    }
}

/// An answer's fields. What it refuses is said in them too, whatever its status is.
fn answer(
    answered: Result<Response<Body>, ureq::Error>,
) -> Result<Map<String, Value>, NotSignedIn> {
    let mut answered = answered.map_err(|_| NotSignedIn::Silent)?;
    let read = answered.body_mut().with_config().limit(ANSWER_BYTES_MAX).read_to_vec();
    let read = Zeroizing::new(read.map_err(|_| NotSignedIn::Silent)?);
    let told = serde_json::from_slice(&read).map_err(|_| NotSignedIn::Silent)?;
    let Value::Object(told) = told else { return Err(NotSignedIn::Silent) };
    let refused = told.get("error").is_some_and(|error| !error.is_null());
    match answered.status().as_u16() {
        500.. => Err(NotSignedIn::Silent),
        _ if refused => Err(NotSignedIn::Code),
        200..300 => Ok(told),
        _ => Err(NotSignedIn::Code),
    }
}

/// What a field says, as text.
fn text(told: &Map<String, Value>, field: &str) -> Option<Zeroizing<String>> {
    match told.get(field)? {
        Value::String(text) => Some(text.trim()).filter(|text| !text.is_empty()),
        Value::Number(number) => return Some(Zeroizing::new(number.to_string())),
        _ => None,
    }
    .map(|text| Zeroizing::new(text.to_owned()))
}

#[cfg(test)]
mod tests;
