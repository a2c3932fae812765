//! Operations on studies, medicines and documents. The gateway checks that the caller works at the
//! facility that an operation names.

pub(crate) mod attachments;
mod closures;
pub(crate) mod dispense;
pub(crate) mod document_requests;
pub(crate) mod documents;
pub(crate) mod lines;
pub(crate) mod stock;
pub(crate) mod studies;

pub use attachments::{
    AddAttachment, AttachmentTarget, OpenAttachment, ReleaseAttachment, RemoveAttachment,
    RewrapAttachment,
};
pub use dispense::{Dispense, UndoDispense};
pub use document_requests::{
    CloseDocumentRequest, DeclineDocument, FetchDocument, RequestDocument, SendDocument,
};
pub use documents::{PublishDocument, ReadDocuments, RemoveDocument};
pub use lines::{CancelLine, EnterLine, RecordLineNotice, ReleaseLine, ReserveLine};
pub use stock::{PutMedicines, ReportStock, StockCountCutoff, StockRow};
pub use studies::{BookStudy, CancelStudy};
