//! Cases: the patients that a staff member is currently working on. The URL holds a random case ID,
//! and only this browser's cookie maps that ID to a patient. Browser tabs therefore never mix up
//! patients, and a URL does not reveal who the patient is.
//!
//! What a clerk types about the patient is encrypted in the cookie, with a random key that only the
//! URL has: `case=ID.KEY`. Neither the cookie nor the URL alone reveals the text, and any server
//! that receives both can decrypt it. The text can be a doctor's note, so it is compressed, and the
//! cases continue in further cookies if they do not fit in one.

use crate::limits::{CASES_BYTES_MAX, CASES_MAX, COOKIE_BYTES_MAX};
use crate::request::context::RequestContext;
use crate::request::fields::{Fields, with};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;
use flate2::Compression;
use flate2::read::{ZlibDecoder, ZlibEncoder};
use input::values::need::NEED_CHARACTERS_MAX;
use prost::bytes::Bytes;
use ring::aead::{AES_128_GCM, Aad, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};
use std::io::Read;
use uuid::Uuid;

/// The cookies that hold the cases, one after the other. They have room for the longest need, even
/// if it cannot be compressed.
pub const COOKIES: [&str; 5] = ["cases", "cases2", "cases3", "cases4", "cases5"];

/// The most bytes of an encrypted field's text. A need may exceed its limit by one character.
const TEXT_BYTES_MAX: usize = (NEED_CHARACTERS_MAX + 1) * char::MAX_LEN_UTF8;

/// The most characters of a search's starting place.
const START_CHARACTERS_MAX: usize = 360;

/// One patient that a staff member is working on, and the progress so far, as fields stored in a
/// cookie.
#[derive(Clone)]
pub struct Case(pub Fields);

fn clerk_id(context: &RequestContext<'_>) -> Option<u64> {
    context.caller.author.map(|author| author.principal)
}

impl Case {
    /// Creates a case that is not yet saved.
    pub fn new(context: &RequestContext<'_>, person: &[u8]) -> Self {
        let person = hex::encode(person);
        let mut fields = with("case", format!("{:08x}", rand::random::<u32>()));
        if let Some(clerk) = clerk_id(context) {
            fields = fields.with("clerk", clerk);
        }
        Self(fields.with("person", person).with("opened", context.now.seconds()))
    }

    /// Returns this clerk's cases, most recently used first.
    pub fn all(context: &RequestContext<'_>) -> Vec<Self> {
        let stored = COOKIES.map(|name| context.cookie(name)).concat();
        let all = stored.split('|').map(|entry| Fields::read(entry.as_bytes()));
        let own = all.filter(|entry| entry.parsed("clerk") == clerk_id(context));
        own.filter(|entry| entry.parsed::<Uuid>("person").is_some()).map(Self).collect()
    }

    /// Returns the case that the URL or form refers to.
    pub fn from_request(context: &RequestContext<'_>) -> Option<Self> {
        let link = context.fields.text("case");
        let (id, key) = link.split_once('.').unwrap_or((link, ""));
        let case = Self::all(context).into_iter().find(|entry| entry.0.text("case") == id)?;
        Some(case.with("key", key))
    }

    /// Returns this patient's most recently used case.
    pub fn find_by_person(context: &RequestContext<'_>, person: &[u8]) -> Option<Self> {
        Self::all(context).into_iter().find(|case| case.person() == person)
    }

    /// Returns the patient's ID, which [`Self::all`] has checked.
    pub fn person(&self) -> Bytes {
        self.0.parsed("person").into_iter().flat_map(Uuid::into_bytes).collect()
    }

    /// Returns the query fields that identify the case in a URL.
    pub fn query(&self) -> Fields {
        match self.0.text("key") {
            "" => self.0.only(&["case"]),
            key => with("case", format!("{}.{key}", self.0.text("case"))),
        }
    }

    /// Returns the URL of the case's page, with the need and the start that were last saved.
    pub fn url(&self) -> String {
        let query = self.query().with("need", self.0.text("need"));
        match self.unseal("near", "near") {
            Some(start) => query.with("near", start).to_url("case"),
            None => query.to_url("case"),
        }
    }

    /// Returns the URL of the consultation in which a doctor is seeing the patient, if any.
    pub fn consultation_url(&self) -> Option<String> {
        self.0.has("visit").then(|| self.query().to_url("consultation"))
    }

    /// Returns a copy whose searches start at a location, or at the desk's facility if it is empty.
    pub fn with_start(&self, start: &str) -> Self {
        let start: String = start.trim().chars().take(START_CHARACTERS_MAX).collect();
        if start.is_empty() {
            self.with("near", "")
        } else {
            self.with_sealed("near", "near", &start)
        }
    }

    /// Returns a copy that stores the care need `need`, and `typed`, the clerk's text from which it
    /// was parsed. Only `typed` is encrypted, so `need` must hold no personal data.
    pub fn with_need(&self, need: &str, typed: &str) -> Self {
        self.with("need", need).with_sealed("typed", need, typed)
    }

    /// Returns a copy with one encrypted field, which only the same `label` decrypts.
    pub fn with_sealed(&self, name: &str, label: &str, text: &str) -> Self {
        let case = match self.encryption_key() {
            Some(_) => self.clone(),
            None => self.with("key", &BASE64.encode(rand::random::<[u8; 16]>())),
        };
        let nonce = rand::random::<[u8; NONCE_LEN]>();
        let mut bytes = Vec::new();
        let mut compressed = ZlibEncoder::new(text.as_bytes(), Compression::best());
        compressed.read_to_end(&mut bytes).expect("compressing in memory cannot fail");
        let key = case.encryption_key().expect("the case has a key");
        key.seal_in_place_append_tag(
            Nonce::assume_unique_for_key(nonce),
            Aad::from(label),
            &mut bytes,
        )
        .expect("a form's field is far below AES-GCM's size limit");
        case.with(name, &BASE64.encode([&nonce[..], &bytes].concat()))
    }

    /// Decrypts the clerk's text from which `need` was parsed. Returns `None` if the URL lacks the
    /// key or the clerk has since typed another need.
    pub fn typed_text(&self, need: &str) -> Option<String> {
        self.unseal("typed", need)
    }

    /// Decrypts a field that [`Self::with_sealed`] set.
    pub fn unseal(&self, name: &str, label: &str) -> Option<String> {
        let mut bytes = BASE64.decode(self.0.text(name)).ok()?;
        let (nonce, sealed) = bytes.split_first_chunk_mut::<NONCE_LEN>()?;
        let nonce = Nonce::assume_unique_for_key(*nonce);
        let compressed =
            self.encryption_key()?.open_in_place(nonce, Aad::from(label), sealed).ok()?;
        std::io::read_to_string(ZlibDecoder::new(&*compressed).take(TEXT_BYTES_MAX as u64)).ok()
    }

    fn encryption_key(&self) -> Option<LessSafeKey> {
        let bytes = BASE64.decode(self.0.text("key")).ok()?;
        UnboundKey::new(&AES_128_GCM, &bytes).ok().map(LessSafeKey::new)
    }

    /// Returns a copy with one field set.
    pub fn with(&self, name: &str, value: &str) -> Self {
        Self(self.0.clone().with(name, value))
    }

    /// Saves the case in the cookies, evicting older ones if needed.
    pub fn save(&self, context: &RequestContext<'_>) {
        let mut all = Self::all(context);
        all.retain(|other| other.0.text("case") != self.0.text("case"));
        let mut cookie = self.with("key", "").0.to_string();
        for other in all.iter().take(CASES_MAX - 1).map(|other| format!("|{}", other.0)) {
            if cookie.len() + other.len() <= CASES_BYTES_MAX {
                cookie.push_str(&other);
            }
        }

        let mut rest = cookie.as_str();
        for name in COOKIES {
            let part;
            (part, rest) = rest.split_at(rest.floor_char_boundary(COOKIE_BYTES_MAX));
            if !part.is_empty() || !context.cookie(name).is_empty() {
                context.set_cookie(&context.home_path(), name, part);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn typed_text_decrypts_only_with_same_key_and_need() {
        let case = Case(with("case", "1")).with_need("UCI", "UCI infarto");
        assert!(!case.0.to_string().contains("infarto") && !case.url().contains("infarto"));
        assert_eq!(case.typed_text("UCI").as_deref(), Some("UCI infarto"));
        assert_eq!(case.typed_text("cama"), None);
        assert_eq!(case.with("key", "").typed_text("UCI"), None);
    }
}
