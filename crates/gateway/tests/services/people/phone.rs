//! A phone that receives a test cluster's one-time codes.

use crate::callers::Connection;
use crate::messages::clinic::{PHONE, Sms, messenger};
use crate::people::registry::{by_curp, curp};
use crate::world::{reason, request_id};
use api::v1;
use api::v1::access_service_client::AccessServiceClient;
use api::v1::details_service_client::DetailsServiceClient;
use api::v1::message_service_client::MessageServiceClient;
use api::v1::sign_in_request::Proof;
use axum::Router;
use bytes::Bytes;
use notifications::Messenger;
use std::sync::Arc;
use std::time::Duration;
use tokio::net::TcpListener;
use tokio::sync::mpsc;
use tonic::{Response, Status};

/// A response, or its error reason.
pub type Reply<T> = Result<T, String>;

fn reply<T>(response: Result<Response<T>, Status>) -> Reply<T> {
    response.map(Response::into_inner).map_err(|status| reason(&status))
}

pub struct Phone {
    pub messenger: Arc<Messenger>,
    inbox: mpsc::Receiver<Sms>,
}

impl Phone {
    pub async fn start() -> Self {
        let (sender, inbox) = mpsc::channel(64);
        let receive = move |body: Bytes| {
            let sms: Sms = serde_json::from_slice(&body).expect("a message");
            drop(sender.try_send(sms));
            async {}
        };
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
        let url = format!("http://{}/", listener.local_addr().expect("an address"));
        tokio::spawn(axum::serve(listener, Router::new().fallback(receive)).into_future());
        Self { messenger: messenger(&url, "none", &[]), inbox }
    }

    /// Waits for the next message, and returns its code.
    pub async fn next_code(&mut self) -> String {
        let sms = tokio::time::timeout(Duration::from_secs(60), self.inbox.recv())
            .await
            .expect("a code arrives")
            .expect("the server runs");
        sms.text.chars().take_while(char::is_ascii_digit).collect()
    }

    /// Stores this phone for the person with this CURP prefix, and verifies it.
    pub async fn enrol(&mut self, caller: &Connection, prefix: &str) -> Reply<()> {
        put_phone(caller, prefix, PHONE).await?;
        self.verify(caller, prefix).await
    }

    /// Verifies the number that is stored for the person with this CURP prefix.
    pub async fn verify(&mut self, caller: &Connection, prefix: &str) -> Reply<()> {
        let mut messages = MessageServiceClient::new(caller.clone());
        let send = v1::SendCodeRequest {
            person: by_curp(&curp(prefix)),
            code_use: v1::send_code_request::Use::ConfirmPhone.into(),
            request_id: request_id(),
            ..Default::default()
        };
        reply(messages.send_code(send).await)?;
        let confirm = v1::ConfirmPhoneRequest {
            person: by_curp(&curp(prefix)),
            one_time_code: self.next_code().await,
            request_id: request_id(),
            ..Default::default()
        };
        reply(messages.confirm_phone(confirm).await).map(drop)
    }

    /// Requests a sign-in code, and waits for it.
    pub async fn sign_in_code(&mut self, caller: &Connection, prefix: &str) -> String {
        assert_eq!(request_code(caller, prefix).await, Ok(()));
        self.next_code().await
    }
}

pub async fn put_phone(caller: &Connection, prefix: &str, phone: &str) -> Reply<()> {
    let request = v1::PutPersonDetailsRequest {
        person: by_curp(&curp(prefix)),
        details: Some(v1::PersonDetails { phone: phone.into(), ..Default::default() }),
        request_id: request_id(),
        ..Default::default()
    };
    reply(DetailsServiceClient::new(caller.clone()).put_person_details(request).await).map(drop)
}

pub async fn request_code(caller: &Connection, prefix: &str) -> Reply<()> {
    let request =
        v1::SendSignInCodeRequest { person: by_curp(&curp(prefix)), ..Default::default() };
    reply(AccessServiceClient::new(caller.clone()).send_sign_in_code(request).await).map(drop)
}

/// Signs in with a code, and returns the token.
pub async fn enter_code(caller: &Connection, prefix: &str, code: &str) -> Reply<String> {
    let entered = v1::EnteredCode { person: by_curp(&curp(prefix)), code: code.into() };
    sign_in(caller, Proof::OneTimeCode(entered)).await
}

/// Signs in, and returns the token.
pub async fn sign_in(caller: &Connection, proof: Proof) -> Reply<String> {
    let request =
        v1::SignInRequest { proof: Some(proof), request_id: request_id(), ..Default::default() };
    Ok(reply(AccessServiceClient::new(caller.clone()).sign_in(request).await)?.token)
}
