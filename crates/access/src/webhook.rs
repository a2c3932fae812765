//! Messages to somebody else's server, signed as Standard Webhooks are, so that it knows who calls.

use crate::limits::WEBHOOK_SECRET_BYTES;
use crate::web::Web;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use jsonwebtoken::get_current_timestamp;
use ring::hmac;
use ureq::Agent;
use ureq::http::Uri;
use zeroize::Zeroizing;

/// An address that takes signed messages. It keeps whoever calls it waiting: it is for commands.
#[derive(Debug)]
pub struct Webhook {
    agent: Agent,
    address: Uri,
    key: hmac::Key,
}

/// Why a message was not taken.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Undelivered {
    /// The receiver answered with this status of HTTP or SMTP.
    Refused(u16),
    /// It did not answer; the system says why.
    Silent(String),
}

impl Webhook {
    /// A receiver with whom this secret is shared: base64, with or without `whsec_` before it.
    ///
    /// # Errors
    /// What is wrong with either, in Spanish and in English. Neither is repeated.
    pub fn new(address: &str, secret: &str) -> Result<Self, [String; 2]> {
        let agent = Web::new(None, address).and_then(|web| web.agent(address).cloned());
        let (Ok(agent), Ok(address)) = (agent, address.parse()) else {
            return Err([
                "un webhook es una dirección https://, o http:// en esta máquina".to_owned(),
                "a webhook is an https:// address, or http:// on this machine".to_owned(),
            ]);
        };
        let secret = secret.trim().trim_start_matches("whsec_");
        let secret = Zeroizing::new(STANDARD.decode(secret).unwrap_or_default());
        if !WEBHOOK_SECRET_BYTES.contains(&secret.len()) {
            let (least, most) = WEBHOOK_SECRET_BYTES.into_inner();
            let make = "openssl rand -base64 32";
            return Err([
                format!("el secreto tiene de {least} a {most} bytes en base64: {make}"),
                format!("the secret has {least} to {most} bytes in base64: {make}"),
            ]);
        }
        Ok(Self { agent, address, key: hmac::Key::new(hmac::HMAC_SHA256, &secret) })
    }

    /// Sends JSON under an id that stays the same when it is sent again.
    ///
    /// # Errors
    /// The receiver did not say that it has it.
    pub fn send(&self, id: &str, body: &str) -> Result<(), Undelivered> {
        let now = get_current_timestamp();
        let request = self
            .agent
            .post(&self.address)
            .content_type("application/json")
            .header("webhook-id", id)
            .header("webhook-timestamp", now)
            .header("webhook-signature", self.signature(id, now, body));
        match request.send(body).map(|answer| answer.status()) {
            Ok(status) if status.is_success() => Ok(()),
            Ok(status) => Err(Undelivered::Refused(status.as_u16())),
            Err(error) => Err(Undelivered::Silent(error.to_string())),
        }
    }

    fn signature(&self, id: &str, seconds: u64, body: &str) -> String {
        let tag = hmac::sign(&self.key, format!("{id}.{seconds}.{body}").as_bytes());
        format!("v1,{}", STANDARD.encode(tag))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Addresses are judged here and never asked.
    const HERE: &str = "http://127.0.0.1/";
    const SECRET: &str = "whsec_AAECAwQFBgcICQoLDA0ODxAREhMUFRYX";

    #[test]
    fn a_signature_is_the_one_that_openssl_computes() {
        let webhook = Webhook::new(HERE, SECRET).expect("both are good");
        let expected = "v1,1mER3A3A4JXdrJxZgEKlyDHhJ+iY5QDYCRJBbwPPTHg=";
        assert_eq!(webhook.signature("7-48", 1_800_000_000, "{}"), expected);
    }

    #[test]
    fn what_others_could_read_or_guess_is_refused() {
        for (address, secret, expected) in [
            ("http://sms.example/", SECRET, "https://"),
            ("https://sms example/", SECRET, "https://"),
            (HERE, "c2hvcnQ=", "24 to 64 bytes"),
            (HERE, "no base64", "24 to 64 bytes"),
        ] {
            let [_, told] = Webhook::new(address, secret).expect_err("it is wrong");
            assert!(told.contains(expected), "{address}: {told}");
        }
    }
}
