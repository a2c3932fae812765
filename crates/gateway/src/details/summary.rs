//! Converts between a case summary and its encrypted form in the ledger.
//!
//! Every node keeps each summary in memory, with at most the start of its reason. A summary with a
//! longer reason is encrypted a second time, whole, and that copy stays on disk.

use super::encryption::report_unreadable;
use crate::state::GatewayState;
use api::v1;
use identity::{Binding, Keys};
use ledger::View;
use ledger::model::{self, Encrypted, Feature, InitialSummary, Sealed};
use prost::Message;

/// The most bytes of a reason that stay in memory.
const SHORT_REASON_BYTES_MAX: usize = 200;

const ELLIPSIS: &str = "…";

/// A summary as a command carries it.
pub(crate) struct EncryptedSummary {
    /// `None` if the summary is empty.
    pub value: Option<Encrypted>,
    pub whole: Option<Sealed>,
}

/// Whether the cluster can store only the start of this summary's reason, until its upgrade ends.
pub(super) fn is_cut_short(view: &View, summary: &v1::CaseSummary) -> bool {
    summary.reason.trim().len() > SHORT_REASON_BYTES_MAX
        && !view.level().supports(Feature::LongReasons)
}

/// Whether the summary `sent` in the command that creates a case lacks any part of `asked`.
pub(crate) fn is_summary_omitted(
    gateway: &GatewayState,
    asked: Option<&v1::CaseSummary>,
    sent: Option<&InitialSummary>,
) -> bool {
    asked.is_some_and(|asked| {
        sent.is_none() || gateway.replica.with_latest_view(|view| is_cut_short(view, asked))
    })
}

/// Encrypts a validated summary.
pub(crate) fn encrypt_summary(
    keys: &Keys,
    binding: Binding,
    summary: &v1::CaseSummary,
) -> EncryptedSummary {
    let mut short = summary.clone();
    let whole = (summary.reason.len() > SHORT_REASON_BYTES_MAX).then(|| {
        let end = summary.reason.floor_char_boundary(SHORT_REASON_BYTES_MAX - ELLIPSIS.len());
        short.reason.replace_range(end.., ELLIPSIS);
        keys.encrypt_long(binding, &summary.encode_to_vec()).expect("a validated reason fits")
    });

    let plaintext = Some(short.encode_to_vec()).filter(|bytes| !bytes.is_empty());
    let value = plaintext.map(|it| keys.encrypt(binding, &it).expect("a short summary fits"));
    EncryptedSummary { value, whole }
}

/// Decrypts a summary with its whole reason, which may take a read of the disk.
pub(super) fn decrypt_summary(
    keys: &Keys,
    view: &View,
    stored: &model::CaseSummary,
) -> Option<v1::CaseSummary> {
    let binding =
        stored.request.map_or(Binding::Summary(stored.written_for), Binding::InitialSummary);
    let plaintext = match stored.whole {
        Some(stub) => keys.decrypt_long(binding, &view.long_reason(stub)),
        None => keys.decrypt(binding, &stored.value),
    };
    v1::CaseSummary::decode(&*plaintext.or_else(|| report_unreadable(&stored.value))?).ok()
}
