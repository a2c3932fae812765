//! A minimal gRPC client for unary calls. A load generator shares the cores with the servers that
//! it measures, and tonic's channel passes each call through two more tasks than this client does.

use bytes::{Buf, BufMut, Bytes, BytesMut};
use demo::HTTP2_WINDOW_BYTES;
use h2::client::{Builder, SendRequest};
use prost::Message;
use std::io;
use tokio::net::TcpStream;
use tonic::codegen::http::header::{CONTENT_TYPE, TE};
use tonic::codegen::http::uri::{Authority, Scheme};
use tonic::codegen::http::{HeaderValue, Request, Uri};
use tonic::{Code, Response, Status};

/// The size of a gRPC message's prefix: the compression flag and the length.
const PREFIX_BYTES: usize = 5;

/// One connection without TLS. It does not reconnect.
pub struct Client {
    sender: SendRequest<Bytes>,
    authority: Authority,
}

impl Client {
    /// Connects to a server.
    pub async fn connect(address: &str) -> io::Result<Self> {
        let socket = TcpStream::connect(address).await?;
        socket.set_nodelay(true)?;
        let handshake = Builder::new()
            .initial_window_size(HTTP2_WINDOW_BYTES)
            .initial_connection_window_size(HTTP2_WINDOW_BYTES)
            .handshake(socket);
        let (sender, connection) = handshake.await.map_err(io::Error::other)?;
        tokio::spawn(connection);
        Ok(Self { sender, authority: address.parse().map_err(io::Error::other)? })
    }

    /// Calls the method at `path`, with the server's default deadline.
    pub async fn call<R: Message + Default>(
        &self,
        path: &'static str,
        request: impl Message,
    ) -> Result<Response<R>, Status> {
        let (status, mut body) = self.exchange(path, frame(&request)).await.map_err(lost)?;
        let status = status.unwrap_or_else(|| Status::internal("the response has no status"));
        if status.code() != Code::Ok {
            return Err(status);
        }
        if body.len() < PREFIX_BYTES {
            return Err(Status::internal("the response has no message"));
        }
        body.advance(PREFIX_BYTES);
        R::decode(&body[..]).map(Response::new).map_err(|error| Status::internal(error.to_string()))
    }

    /// Sends a request, and returns the response's status and body.
    async fn exchange(
        &self,
        path: &'static str,
        message: Bytes,
    ) -> Result<(Option<Status>, BytesMut), h2::Error> {
        let uri = Uri::builder().scheme(Scheme::HTTP).authority(self.authority.clone());
        let request = Request::post(uri.path_and_query(path).build().expect("a valid path"))
            .header(CONTENT_TYPE, HeaderValue::from_static("application/grpc"))
            .header(TE, HeaderValue::from_static("trailers"));
        let mut sender = self.sender.clone().ready().await?;
        let (response, mut stream) =
            sender.send_request(request.body(()).expect("valid headers"), false)?;
        stream.send_data(message, true)?;
        let (head, mut stream) = response.await?.into_parts();
        let mut body = BytesMut::new();
        // A call that fails before any message has its status in the headers.
        if let Some(status) = Status::from_header_map(&head.headers) {
            return Ok((Some(status), body));
        }
        while let Some(data) = stream.data().await.transpose()? {
            stream.flow_control().release_capacity(data.len())?;
            body.extend_from_slice(&data);
        }
        Ok((stream.trailers().await?.as_ref().and_then(Status::from_header_map), body))
    }
}

/// Encodes a message with its gRPC prefix.
fn frame(message: &impl Message) -> Bytes {
    let length = message.encoded_len();
    let mut frame = Vec::with_capacity(PREFIX_BYTES + length);
    frame.put_u8(0);
    frame.put_u32(length as u32);
    message.encode(&mut frame).expect("a vector grows as needed");
    frame.into()
}

fn lost(error: h2::Error) -> Status {
    Status::unavailable(error.to_string())
}
