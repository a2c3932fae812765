//! Citizen sign-in through Llave MX, the Mexican government's citizen login. It uses a non-standard
//! OAuth 2 flow: the code is exchanged as JSON, and user data is fetched with an `accessToken`
//! header.
//!
//! The default URLs and field names come from its public clients (aprendemx/Edx-Oauth2,
//! dticcfcrl/paquete-conexion-api-llave-mx-laravel); all are configurable.

use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use serde::Deserialize;
use serde_json::{Map, Value, json};
use std::fmt;
use std::time::Duration;
use ureq::http::Response;
use ureq::{Agent, Body};
use zeroize::{Zeroize, Zeroizing};

/// The maximum response size in bytes. User data takes about one kilobyte.
const RESPONSE_BYTES_MAX: u64 = 64 << 10;
/// The maximum size of an authorization code in bytes.
const CODE_BYTES_MAX: usize = 1_024;
/// The index of the letter that encodes the person's sex in a CURP (Mexico's national person ID).
const CURP_SEX_INDEX: usize = 10;
/// How long a citizen waits for Llave MX to close its session.
const LOGOUT_TIMEOUT: Duration = Duration::from_secs(2);
/// The OAuth errors (RFC 6749 §5.2) that concern the app's registration, not the citizen's code.
const CLIENT_ERRORS: [&str; 3] =
    ["invalid_client", "unauthorized_client", "unsupported_grant_type"];

/// The Llave MX settings file.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct LlaveMxSettings {
    /// The URL of the sign-in page.
    #[serde(default = "default_login_url")]
    pub login: String,
    /// The URL of the token endpoint.
    #[serde(default = "default_token_url")]
    pub token: String,
    /// The URL of the user data endpoint.
    #[serde(default = "default_person_url")]
    pub person: String,
    /// The URL of the logout endpoint; empty to leave sessions open.
    logout: Option<String>,
    /// The app's redirect URL, as registered with Llave MX.
    pub redirect: String,
    /// The app's client id.
    pub client: String,
    /// The secret for [`LlaveMxSettings::client`].
    pub secret: String,
    /// The user name for HTTP basic authentication with the Llave MX web service.
    pub user: String,
    /// The password for [`LlaveMxSettings::user`].
    pub password: String,
    /// The names of the response fields.
    #[serde(default)]
    pub fields: ResponseFieldNames,
}

/// The field names in Llave MX responses.
#[derive(Clone, Debug, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct ResponseFieldNames {
    /// The name of the response field that holds the access token for fetching user data.
    pub token: String,
    /// The name of the response field that holds the account's number.
    pub account: String,
    /// The name of the response field that holds the person's CURP (national person ID).
    pub curp: String,
    /// The name of the response field that tells whether an account is verified. The account is
    /// verified if the field's value is `true` or equals `verified_as`. If no name is set, every
    /// account counts as unverified.
    pub verified: String,
    /// The text in the field named by [`ResponseFieldNames::verified`] that marks an account as
    /// verified.
    pub verified_as: String,
    /// The names of the response fields that hold the given names and surnames, in order.
    pub name: Vec<String>,
    /// The name of the response field that holds the birth date, as DD/MM/YYYY or YYYY-MM-DD.
    pub birth_date: String,
    /// The name of the response field that holds the mobile number.
    pub phone: String,
    /// The name of the response field that holds the e-mail address.
    pub email: String,
    /// The name of the response field that is `false` if the mobile number is unconfirmed.
    pub phone_verified: String,
    /// The name of the response field that is `false` if the e-mail address is unconfirmed.
    pub email_verified: String,
}

fn default_login_url() -> String {
    "https://www.llave.gob.mx/oauth.xhtml".to_owned()
}

fn default_token_url() -> String {
    "https://www.api.llave.gob.mx/ws/rest/oauth/obtenerToken".to_owned()
}

fn default_person_url() -> String {
    "https://www.api.llave.gob.mx/ws/rest/oauth/datosUsuario".to_owned()
}

impl Default for ResponseFieldNames {
    fn default() -> Self {
        Self {
            token: "accessToken".to_owned(),
            account: "idUsuario".to_owned(),
            curp: "curp".to_owned(),
            verified: String::new(),
            verified_as: String::new(),
            name: ["nombre", "primerApellido", "segundoApellido"].map(str::to_owned).into(),
            birth_date: "fechaNacimiento".to_owned(),
            phone: "telVigente".to_owned(),
            email: "correo".to_owned(),
            phone_verified: "telefonoVerificado".to_owned(),
            email_verified: "correoVerificado".to_owned(),
        }
    }
}

/// The account that signed in. All other data from Llave MX is discarded.
pub struct Account {
    /// The Llave MX account number.
    pub number: String,
    /// The holder's CURP (national person ID), exactly as Llave MX sent it.
    pub curp: Zeroizing<String>,
    /// Whether the holder's identity was verified. Only then may they give consent.
    pub verified: bool,
    /// The holder's personal details.
    pub profile: Profile,
}

/// The personal details of an account, not yet validated. An empty field is unknown.
#[derive(Default)]
pub struct Profile {
    /// The given names and surnames.
    pub full_name: Zeroizing<String>,
    /// The birth date, as YYYY-MM-DD.
    pub birth_date: Zeroizing<String>,
    /// Whether the holder is a woman, according to their CURP (national person ID). Llave MX's own
    /// sex field is not used, because its value `M` could stand for *mujer* (woman) or *masculino*
    /// (male).
    pub is_female: Option<bool>,
    /// The mobile number.
    pub phone: Zeroizing<String>,
    /// The e-mail address.
    pub email: Zeroizing<String>,
}

/// The reason why a sign-in failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CitizenSignInError {
    /// Llave MX is not configured on this node.
    NotConfigured,
    /// The authorization code is wrong, already used or older than a minute; the user must sign in
    /// again.
    InvalidCode,
    /// Llave MX rejected this app's credentials.
    ClientRejected,
    /// Llave MX is unavailable or sent an unexpected response.
    Unavailable,
    /// The account has no CURP, as is the case for some foreigners.
    NoCurp,
}

impl Drop for LlaveMxSettings {
    fn drop(&mut self) {
        self.secret.zeroize();
        self.password.zeroize();
    }
}

impl fmt::Debug for LlaveMxSettings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("LlaveMx").field("token", &self.token).finish_non_exhaustive()
    }
}

impl fmt::Debug for Account {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Account").field("verified", &self.verified).finish_non_exhaustive()
    }
}

impl LlaveMxSettings {
    /// Returns the URL of the Llave MX sign-in page. After sign-in, that page redirects to the app
    /// with an authorization code and this `state`.
    pub fn sign_in_url(&self, state: &str) -> String {
        let parts = [
            ("client_id", self.client.as_str()),
            // Llave MX's name for `redirect_uri`.
            ("redirect_url", &self.redirect),
            ("response_type", "code"),
            ("state", state),
        ];
        let mut url = self.login.clone();
        for (index, (name, value)) in parts.iter().enumerate() {
            url.push(if index == 0 { '?' } else { '&' });
            url.push_str(name);
            url.push('=');
            url.extend(utf8_percent_encode(value, NON_ALPHANUMERIC));
        }
        url
    }

    /// Exchanges an authorization code for the account of the user who signed in. Blocks until the
    /// requests to Llave MX complete or the HTTP agent times out.
    ///
    /// # Errors
    /// The reason why sign-in failed.
    pub fn sign_in(&self, agent: &Agent, code: &str) -> Result<Account, CitizenSignInError> {
        if code.is_empty() || code.len() > CODE_BYTES_MAX {
            return Err(CitizenSignInError::InvalidCode);
        }
        let body = json!({
            "grantType": "authorization_code",
            "code": code,
            "redirectUri": self.redirect,
            "clientId": self.client,
            "clientSecret": self.secret,
        });
        let request = agent
            .post(&self.token)
            .header("authorization", self.basic_auth())
            .header("content-type", "application/json");
        let fields = parse_response(request.send(body.to_string()))?;
        let token =
            field_text(&fields, &self.fields.token).ok_or(CitizenSignInError::InvalidCode)?;
        let request = agent.get(&self.person).header("authorization", self.basic_auth());
        let fields = parse_response(request.header("accessToken", token.as_str()).call());
        self.close_session(agent, &token);
        let fields = fields?;
        let number =
            field_text(&fields, &self.fields.account).ok_or(CitizenSignInError::Unavailable)?;
        let curp = field_text(&fields, &self.fields.curp).ok_or(CitizenSignInError::NoCurp)?;
        let verified = match fields.get(&self.fields.verified) {
            Some(Value::Bool(verified)) => *verified,
            Some(Value::String(value)) => !value.is_empty() && *value == self.fields.verified_as,
            None if !self.fields.verified.is_empty() => {
                tracing::warn!(
                    missing = %self.fields.verified,
                    received = ?fields.keys().collect::<Vec<_>>(),
                    "Llave MX did not send `fields.verified`; the account counts as unverified"
                );
                false
            }
            _ => false,
        };
        let profile = self.profile(&fields, &curp);
        Ok(Account { number: number.to_string(), curp, verified, profile })
    }

    /// Returns the URL of the logout endpoint. The default is next to the user data endpoint, so
    /// that the credentials of a test environment never go to the production service.
    pub fn logout_url(&self) -> Option<String> {
        match self.logout.as_deref() {
            Some("") => None,
            Some(url) => Some(url.to_owned()),
            None => Some(format!("{}/cerrarSesion", self.person.strip_suffix("/datosUsuario")?)),
        }
    }

    /// Closes the session at Llave MX, which cupo needs only to read the account. The sign-in
    /// succeeds even if this fails.
    fn close_session(&self, agent: &Agent, token: &str) {
        let Some(url) = self.logout_url() else { return };
        let response = agent
            .post(&url)
            .config()
            .timeout_global(Some(LOGOUT_TIMEOUT))
            .build()
            .header("authorization", self.basic_auth())
            .header("accessToken", token)
            .header("content-type", "application/json")
            // The service is reported to answer 411 to a request without a body.
            .send("{}");
        if let Err(error) = parse_response(response) {
            tracing::warn!(?error, "failed to close a Llave MX session");
        }
    }

    fn profile(&self, fields: &Map<String, Value>, curp: &str) -> Profile {
        let text = |name: &String| field_text(fields, name).unwrap_or_default();
        let names: Vec<_> = self.fields.name.iter().map(text).collect();
        let names: Vec<&str> = names.iter().flat_map(|name| name.split_whitespace()).collect();
        let birth_date = text(&self.fields.birth_date);
        // An unconfirmed contact may be a stranger's, who would get the patient's messages.
        let contact = |name: &String, flag: &String| match fields.get(flag) {
            Some(Value::Bool(false)) => Zeroizing::default(),
            _ => text(name),
        };
        Profile {
            full_name: names.join(" ").into(),
            birth_date: birth_date.rsplit('/').collect::<Vec<_>>().join("-").into(),
            is_female: match curp.as_bytes().get(CURP_SEX_INDEX).map(u8::to_ascii_uppercase) {
                Some(b'M') => Some(true),
                Some(b'H') => Some(false),
                _ => None,
            },
            phone: contact(&self.fields.phone, &self.fields.phone_verified),
            email: contact(&self.fields.email, &self.fields.email_verified),
        }
    }

    fn basic_auth(&self) -> String {
        use base64::Engine as _;
        let credentials = Zeroizing::new(format!("{}:{}", self.user, self.password));
        format!(
            "Basic {}",
            base64::engine::general_purpose::STANDARD.encode(credentials.as_bytes())
        )
    }
}

/// Parses a response. Llave MX can report an error in the body with any HTTP status.
fn parse_response(
    response: Result<Response<Body>, ureq::Error>,
) -> Result<Map<String, Value>, CitizenSignInError> {
    let mut response = response.map_err(|_| CitizenSignInError::Unavailable)?;
    let bytes = response.body_mut().with_config().limit(RESPONSE_BYTES_MAX).read_to_vec();
    let bytes = Zeroizing::new(bytes.map_err(|_| CitizenSignInError::Unavailable)?);
    let fields: Option<Map<String, Value>> = serde_json::from_slice(&bytes).ok();
    let error = fields.as_ref().and_then(|fields| fields.get("error"));
    let has_error = error.is_some_and(|error| !error.is_null());
    let name = error.and_then(Value::as_str).unwrap_or_default();
    match response.status().as_u16() {
        _ if CLIENT_ERRORS.contains(&name) => Err(CitizenSignInError::ClientRejected),
        404 | 429 | 500.. => Err(CitizenSignInError::Unavailable),
        401 | 403 if !matches!(name, "invalid_grant" | "invalid_code" | "invalid_token") => {
            Err(CitizenSignInError::ClientRejected)
        }
        200..300 if !has_error => fields.ok_or(CitizenSignInError::Unavailable),
        _ if fields.is_none() => Err(CitizenSignInError::Unavailable),
        _ => Err(CitizenSignInError::InvalidCode),
    }
}

/// Returns a field's value as text.
fn field_text(fields: &Map<String, Value>, field: &str) -> Option<Zeroizing<String>> {
    match fields.get(field)? {
        Value::String(text) => Some(text.trim()).filter(|text| !text.is_empty()),
        Value::Number(number) => return Some(Zeroizing::new(number.to_string())),
        _ => None,
    }
    .map(|text| Zeroizing::new(text.to_owned()))
}

#[cfg(test)]
mod tests;
