//! Bookings through the JSON API, over the same connections as gRPC.

use bytes::Bytes;
use http_body_util::BodyExt;
use serde_json::{Value, json};
use std::future::poll_fn;
use tonic::body::Body;
use tonic::codegen::Service;
use tonic::codegen::http::Request;
use tonic::transport::Channel;
use tonic::{Code, Status};
use uuid::Uuid;

/// Books a place for a person and returns the booking's ID.
///
/// # Errors
/// Fails if the request is rejected or gets no response.
pub async fn book(channel: &Channel, place: u64, person: &[u8]) -> Result<Option<u64>, Status> {
    let person = Uuid::from_slice(person).map_err(|error| Status::internal(error.to_string()))?;
    let booking = json!({
        "legs": [{ "candidates": [{ "number": place }] }],
        "person": person.to_string(),
        "author": { "principal": 1, "role": "ROLE_DESK" },
        "requestId": Uuid::now_v7().to_string(),
    });
    let request = Request::post("/v1/bookings")
        .header("content-type", "application/json")
        .header("grpc-timeout", "10S")
        .body(Body::new(booking.to_string()))
        .map_err(|error| Status::internal(error.to_string()))?;
    let mut channel = channel.clone();
    let failed = |error: tonic::transport::Error| Status::unavailable(error.to_string());
    poll_fn(|context| channel.poll_ready(context)).await.map_err(failed)?;
    let response = channel.call(request).await.map_err(failed)?;
    let status = response.status();
    let body: Bytes = response.into_body().collect().await?.to_bytes();
    let parsed: Value = serde_json::from_slice(&body).unwrap_or_default();
    if !status.is_success() {
        return Err(Status::new(Code::Unknown, parsed["error"]["message"].to_string()));
    }
    Ok(parsed["grants"][0]["id"].as_str().and_then(|id| id.parse().ok()))
}
