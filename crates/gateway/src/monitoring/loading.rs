//! Tells callers the progress of a node that loads its checkpoint at start.
//!
//! The gateway needs the loaded state. Until it serves, every call fails at once with `NOT_READY`,
//! so that clients use another node instead of waiting. No caller is authenticated, because the
//! error holds only a percentage.

use crate::connections::accept_connections;
use crate::errors::ApiError;
use crate::language;
use crate::limits::{LOADING_CONNECTIONS_MAX, LOADING_NOTICE_DELAY};
use api::health::LOADED_PERCENT_KEY;
use api::v1::ErrorReason;
use auth::Acceptor;
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{IntoResponse, Response};
use std::io;
use std::os::fd::AsFd;
use std::sync::Arc;
use tokio::net::TcpListener;
use tokio::sync::oneshot;
use tonic::service::Routes;
use tonic::transport::Server;

/// Answers the calls to a listener until it is dropped. Its connections are then closed.
pub struct LoadingResponder {
    _stop: oneshot::Sender<()>,
}

impl LoadingResponder {
    /// Starts answering once `percent` has a value after a delay. During a shorter start, callers
    /// wait for the gateway.
    ///
    /// # Errors
    /// Fails if the process has no file descriptor left.
    pub fn spawn(
        listener: &TcpListener,
        acceptor: Option<Acceptor>,
        percent: impl Fn() -> Option<u8> + Send + Sync + 'static,
    ) -> io::Result<Self> {
        let listener = TcpListener::from_std(listener.as_fd().try_clone_to_owned()?.into())?;
        let (stop, stopped) = oneshot::channel();
        tokio::spawn(serve(listener, acceptor, Arc::new(percent), stopped));
        Ok(Self { _stop: stop })
    }
}

async fn serve(
    listener: TcpListener,
    acceptor: Option<Acceptor>,
    percent: Arc<dyn Fn() -> Option<u8> + Send + Sync>,
    mut stopped: oneshot::Receiver<()>,
) {
    loop {
        if tokio::time::timeout(LOADING_NOTICE_DELAY, &mut stopped).await.is_ok() {
            return;
        }
        if percent().is_some() {
            break;
        }
    }

    let handler = move |headers: HeaderMap| std::future::ready(respond(&headers, percent()));
    let routes = Routes::from(axum::Router::new().fallback(handler));
    let incoming = accept_connections(listener, LOADING_CONNECTIONS_MAX, acceptor);
    let server = Server::builder().accept_http1(true).add_routes(routes);
    let served = server.serve_with_incoming_shutdown(incoming, async { drop(stopped.await) });
    if let Err(error) = served.await {
        tracing::warn!(%error, "cannot report the progress of the start to callers");
    }
}

fn respond(headers: &HeaderMap, percent: Option<u8>) -> Response {
    let text = |name| headers.get(name).and_then(|value| value.to_str().ok());
    let error = match percent {
        Some(percent) => {
            ApiError::with_metadata(ErrorReason::NotReady, &[(LOADED_PERCENT_KEY, &percent)])
        }
        None => ErrorReason::NotReady.into(),
    };
    let status = error.status(language::negotiate(text(header::ACCEPT_LANGUAGE)));

    if text(header::CONTENT_TYPE).is_some_and(|it| it.starts_with("application/grpc")) {
        return status.into_http();
    }
    let message = status.message().to_owned();
    (StatusCode::SERVICE_UNAVAILABLE, [(header::RETRY_AFTER, "1")], message).into_response()
}

#[cfg(test)]
mod tests {
    use super::*;
    use api::v1::GetHealthRequest;
    use api::v1::health_service_client::HealthServiceClient;
    use tonic_types::StatusExt;

    #[tokio::test]
    async fn calls_get_the_progress_and_then_reach_the_listener_again() {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let address = listener.local_addr().unwrap();
        let responder = LoadingResponder::spawn(&listener, None, || Some(40)).unwrap();

        let mut client = HealthServiceClient::new(
            tonic::transport::Endpoint::new(format!("http://{address}")).unwrap().connect_lazy(),
        );
        let status = client.get_health(GetHealthRequest {}).await.unwrap_err();
        let info = status.get_details_error_info().unwrap();
        assert_eq!((&*info.reason, &*info.metadata[LOADED_PERCENT_KEY]), ("NOT_READY", "40"));

        drop(responder);
        let calls = async {
            loop {
                drop(client.get_health(GetHealthRequest {}).await);
            }
        };
        tokio::select! {
            accepted = listener.accept() => drop(accepted.unwrap()),
            () = calls => {}
        }
    }
}
