//! Uploads and downloads a file in parts, through a [`Session`] or within a node.

use crate::{ClientError, Session};
use api::limits::FILE_PART_BYTES;
use api::v1;
use api::v1::document_service_client::DocumentServiceClient as Documents;
use futures::future::BoxFuture;
use futures::{Stream, StreamExt, stream};
use prost::bytes::Bytes;
use std::sync::Arc;
use tokio::runtime::Handle;
use tokio::sync::Mutex;
use tonic::metadata::MetadataMap;
use tonic::service::Routes;
use tonic::{Extensions, Request, Status};

/// A front end's connection to the services of its own node, with one caller's credentials.
#[derive(Clone)]
pub struct InProcess {
    services: Routes,
    metadata: MetadataMap,
    extensions: Extensions,
    /// Held during a call, so that a cancellation waits for the part that is being stored.
    in_flight: Arc<Mutex<()>>,
}

type Call<R> = BoxFuture<'static, Result<R, Status>>;

macro_rules! transport {
    ($($kind:ident $method:ident($request:ident) -> $response:ident;)*) => {
        /// The calls that transfer a file.
        pub trait Transport: Sync {
            /// The error of a call.
            type Error: Send;

            /// Cancels a dropped upload in the background. By default it is left to expire.
            fn abandon(&self, _request: v1::CancelUploadRequest) {}

            $(
                /// Calls the RPC of the same name.
                fn $method(
                    &self,
                    request: v1::$request,
                ) -> impl Future<Output = Result<v1::$response, Self::Error>> + Send;
            )*
        }

        impl Transport for Session {
            type Error = ClientError;

            $(async fn $method(&self, request: v1::$request) -> Result<v1::$response, ClientError> {
                self.$kind(crate::call!(Documents::$method, request)).await
            })*
        }

        impl Transport for InProcess {
            type Error = Status;

            fn abandon(&self, request: v1::CancelUploadRequest) {
                let Ok(runtime) = Handle::try_current() else { return };
                let transport = self.clone();
                runtime.spawn(async move { drop(transport.cancel_upload(request).await) });
            }

            $(async fn $method(&self, request: v1::$request) -> Result<v1::$response, Status> {
                let request =
                    Request::from_parts(self.metadata.clone(), self.extensions.clone(), request);
                let mut client = Documents::new(self.services.clone());
                let call: Call<tonic::Response<v1::$response>> =
                    Box::pin(async move { client.$method(request).await });
                Ok(self.$kind(call).await?.into_inner())
            })*
        }
    };
}

transport! {
    read start_upload(StartUploadRequest) -> UploadResponse;
    read upload_part(UploadPartRequest) -> UploadResponse;
    read cancel_upload(CancelUploadRequest) -> UploadResponse;
    send finish_upload(FinishUploadRequest) -> AttachmentResponse;
    read download_attachment(DownloadAttachmentRequest) -> DownloadAttachmentResponse;
}

/// An upload in progress, which buffers at most one part. A part that fails cancels it.
pub struct Upload<'a, T: Transport> {
    transport: &'a T,
    author: Option<v1::Author>,
    /// Empty once the upload is being finished, or was cancelled.
    token: Bytes,
    part: Vec<u8>,
}

impl<'a, T: Transport> Upload<'a, T> {
    /// Starts an upload.
    ///
    /// # Errors
    /// If the file could not be attached, or the store is unavailable.
    pub async fn start(
        transport: &'a T,
        request: v1::StartUploadRequest,
    ) -> Result<Self, T::Error> {
        let author = request.author;
        let token = transport.start_upload(request).await?.upload_token;
        Ok(Self { transport, author, token, part: Vec::new() })
    }

    /// Adds bytes to the file.
    ///
    /// # Errors
    /// If a part is rejected.
    pub async fn write(&mut self, mut bytes: &[u8]) -> Result<(), T::Error> {
        while !bytes.is_empty() {
            let free = FILE_PART_BYTES - self.part.len();
            let (head, rest) = bytes.split_at(free.min(bytes.len()));
            self.part.reserve_exact(free);
            self.part.extend_from_slice(head);
            bytes = rest;
            if self.part.len() == FILE_PART_BYTES {
                self.flush().await?;
            }
        }
        Ok(())
    }

    async fn flush(&mut self) -> Result<(), T::Error> {
        let data = std::mem::take(&mut self.part).into();
        let request =
            v1::UploadPartRequest { upload_token: self.token.clone(), data, author: self.author };
        let response = self.transport.upload_part(request).await;
        if response.is_err() {
            self.cancel().await;
        }
        self.token = response?.upload_token;
        Ok(())
    }

    /// Attaches the file.
    ///
    /// # Errors
    /// If the last part or the attachment is rejected.
    pub async fn finish(mut self, request_id: String) -> Result<v1::Attachment, T::Error> {
        if !self.part.is_empty() {
            self.flush().await?;
        }
        let request = v1::FinishUploadRequest {
            upload_token: std::mem::take(&mut self.token),
            policy_version: None,
            author: self.author,
            request_id,
        };
        Ok(self.transport.finish_upload(request).await?.attachment.unwrap_or_default())
    }

    /// Deletes what was sent. If that fails, the cluster does so when the upload expires.
    pub async fn cancel(&mut self) {
        let request =
            v1::CancelUploadRequest { upload_token: self.token.clone(), author: self.author };
        drop(self.transport.cancel_upload(request).await);
        self.token.clear();
    }
}

// A server drops a request's handler when its HTTP/2 stream is reset or its connection is lost.
impl<T: Transport> Drop for Upload<'_, T> {
    fn drop(&mut self) {
        if !self.token.is_empty() {
            let upload_token = std::mem::take(&mut self.token);
            self.transport.abandon(v1::CancelUploadRequest { upload_token, author: self.author });
        }
    }
}

/// Returns the start of the upload that answers a request.
#[must_use]
pub fn answer_to(
    request: &v1::DocumentRequest,
    author: Option<v1::Author>,
) -> v1::StartUploadRequest {
    v1::StartUploadRequest {
        parent: request.name.clone(),
        facility: request.custodian.as_ref().map(|it| it.name.clone()).unwrap_or_default(),
        release: false,
        sealed_to: request.reader_key.as_ref().map(|it| it.fingerprint.clone()).unwrap_or_default(),
        author,
    }
}

/// Uploads a file that is in memory.
///
/// # Errors
/// If any step is rejected.
pub async fn upload<T: Transport>(
    transport: &T,
    request: v1::StartUploadRequest,
    file: &[u8],
    request_id: String,
) -> Result<v1::Attachment, T::Error> {
    let mut upload = Upload::start(transport, request).await?;
    upload.write(file).await?;
    upload.finish(request_id).await
}

/// Downloads a file into memory.
///
/// # Errors
/// If any part is rejected.
pub async fn download(
    session: &Session,
    name: String,
    facility: String,
) -> Result<(v1::Attachment, Vec<u8>), ClientError> {
    let author = session.author();
    let mut request =
        v1::DownloadAttachmentRequest { name, facility, download_token: Bytes::new(), author };
    let mut file = Vec::new();
    loop {
        let part = session.download_attachment(request.clone()).await?;
        file.extend_from_slice(&part.data);
        if part.download_token.is_empty() {
            return Ok((part.attachment.unwrap_or_default(), file));
        }
        request.download_token = part.download_token;
    }
}

impl InProcess {
    /// Takes the credentials of an empty request.
    #[must_use]
    pub fn new((services, request): (Routes, Request<()>)) -> Self {
        let (metadata, extensions, ()) = request.into_parts();
        Self { services, metadata, extensions, in_flight: Arc::default() }
    }

    /// Runs a step of a transfer to its end, even if the caller is dropped.
    async fn read<R: Send + 'static>(&self, call: Call<R>) -> Result<R, Status> {
        let guard = Arc::clone(&self.in_flight).lock_owned().await;
        let task = tokio::spawn(async move {
            let _guard = guard;
            call.await
        });
        task.await.map_err(|_| Status::internal("the transfer's task failed"))?
    }

    /// Runs the call that attaches a file. It stops with the caller, because a reset stream can
    /// look like the end of the file.
    async fn send<R>(&self, call: Call<R>) -> Result<R, Status> {
        let _guard = self.in_flight.lock().await;
        call.await
    }

    /// Opens a file. Its later parts are fetched as the stream is read.
    ///
    /// # Errors
    /// If the first part is rejected.
    pub async fn open(
        self,
        name: String,
    ) -> Result<(v1::Attachment, impl Stream<Item = Result<Bytes, Status>> + Send), Status> {
        let mut request = v1::DownloadAttachmentRequest { name, ..Default::default() };
        let first = self.download_attachment(request.clone()).await?;
        request.download_token = first.download_token;
        let rest = stream::try_unfold((self, request), |(transport, mut request)| async move {
            if request.download_token.is_empty() {
                return Ok::<_, Status>(None);
            }
            let part = transport.download_attachment(request.clone()).await?;
            request.download_token = part.download_token;
            Ok(Some((part.data, (transport, request))))
        });
        Ok((first.attachment.unwrap_or_default(), stream::iter([Ok(first.data)]).chain(rest)))
    }
}

/// Returns the headers with which a file is served, so that a browser never runs it.
#[must_use]
pub fn response_headers(file: &v1::Attachment) -> [(&'static str, String); 6] {
    // A browser's PDF viewer may refuse to load in a sandbox. It runs outside the site's origin.
    let viewer = if file.media_type == "application/pdf" { "object-src 'self'" } else { "sandbox" };
    let policy = "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'";
    [
        ("content-type", file.media_type.clone()),
        ("content-length", file.size_bytes.to_string()),
        ("content-disposition", format!("inline; filename=\"{}\"", file.file_name)),
        ("content-security-policy", format!("{policy}; {viewer}")),
        ("x-content-type-options", "nosniff".to_owned()),
        ("cache-control", "no-store".to_owned()),
    ]
}
