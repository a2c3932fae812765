//! Building blocks for tests that speak raw HTTP/2.

use tonic::codegen::http::{Request, Version};

/// The HTTP/2 client connection preface.
pub const PREFACE: &[u8] = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";

/// An empty SETTINGS frame.
pub const SETTINGS: &[u8] = &[0, 0, 0, 4, 0, 0, 0, 0, 0];

/// Builds the headers of a gRPC call.
pub fn grpc_request(address: &str, path: &str) -> Request<()> {
    Request::builder()
        .version(Version::HTTP_2)
        .method("POST")
        .uri(format!("http://{address}{path}"))
        .header("content-type", "application/grpc")
        .header("te", "trailers")
        .body(())
        .expect("the headers are valid")
}
