//! Receipts: a server's signed proof that a revision is in the journal, and the page that verifies
//! one. A receipt holds only hashes, because the journal batch that it covers also has events about
//! other people. To show the booking's event at that revision, the page looks it up with the user's
//! own permissions.

use crate::components::{events, layout};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::{Fields, with};
use crate::ui::{self, Button, Field, Notice};
use api::v1;
use base64::prelude::{BASE64_URL_SAFE_NO_PAD as BASE64, Engine};
use i18n::t;
use maud::html;
use prost::Message;
use serde::Deserialize;

/// The prefix of the line that holds the proof.
const PROOF_PREFIX: &str = "cupo-receipt-1:";

#[derive(Deserialize)]
struct Query {
    id: Option<u64>,
    revision: Option<u64>,
}

/// Downloads the receipt of `revision`, or of the latest event of the booking `id`.
pub async fn download(context: &RequestContext<'_>) -> PageResult {
    let Query { id, revision } = context.form()?;
    let revision = match id {
        Some(id) => {
            let mut all = events::booking_history(context, id).await?;
            all.retain(|event| {
                matches!(event.happening, Some(v1::event::Happening::Commitment(_)))
            });
            all.last().ok_or(PageError::NotFound)?.revision
        }
        None => revision.ok_or(PageError::NotFound)?,
    };
    let proof = rpc!(context, Audit.prove(ProveRequest { revision }))?;
    let fields = with("revision", revision)
        .with_some("id", id)
        .with("proof", BASE64.encode(proof.encode_to_vec()));
    let text = format!(
        "{}\n\n{PROOF_PREFIX}{fields}\n",
        t!(context, "web-signed-receipt", check = t!(context, "web-verify-receipt"))
    );
    layout::download("text/plain; charset=utf-8", &format!("cupo-{revision}.txt"), text)
}

/// Renders the verification form and, after submission, its result.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let result = if context.is_post() { Some(verify(context).await) } else { None };

    let text = Field::text_area("receipt", t!(context, "web-receipt-text")).required();
    let fields = html! {
        (text.value(context.fields.text("receipt")))
        div.scripted { (Field::file("receipt-file", t!(context, "web-choose-file"), ".txt")) }
        (Button::submit(t!(context, "web-verify")).main())
    };
    let body = html! {
        @if let Some(Ok(message)) = &result { (Notice::success(message)) }
        @if let Some(Err(failure)) = &result { (Notice::error(failure.message(context))) }
        (ui::panel(ui::form("verify", Fields::default(), fields)))
    };
    context.page(t!(context, "web-verify-receipt"), body)
}

fn parse(text: &str) -> Option<(u64, Option<u64>, v1::ProveResponse)> {
    // Remove all whitespace from the proof, because mail clients wrap long lines.
    let line: String = text.split_once(PROOF_PREFIX)?.1.split_whitespace().collect();
    let fields = Fields::read(line.as_bytes());
    let proof = v1::ProveResponse::decode(&BASE64.decode(fields.text("proof")).ok()?[..]).ok()?;
    Some((fields.parsed("revision")?, fields.parsed("id"), proof))
}

async fn verify(context: &RequestContext<'_>) -> Result<String, PageError> {
    let parsed = parse(context.fields.text("receipt"));
    let (revision, booking, proof) =
        parsed.ok_or_else(|| context.input_error(t!("web-not-receipt-incomplete")))?;
    let invalid = || context.input_error(t!("web-receipt-not-valid"));
    if !client::proof::verify(&proof, revision, None) {
        return Err(invalid());
    }
    // Anyone can sign a journal of their own, so check that the receipt's Merkle root matches this
    // cluster's root at the same revision.
    let signed = proof.head.ok_or_else(invalid)?;
    let local = rpc!(context, Audit.get_head(GetHeadRequest { revision: Some(signed.revision) }))?;
    if local.head.is_none_or(|local| local.root != signed.root) {
        return Err(invalid());
    }
    let valid_message = t!(context, "web-receipt-valid", revision);
    let Some(id) = booking else { return Ok(valid_message) };
    let all = events::booking_history(context, id).await?;
    let event = all.iter().find(|event| event.revision == revision).ok_or_else(invalid)?;
    let when = context.date_time(event.time.required("time")?, &event.time_zone);
    let status = events::describe(context, event).to_lowercase();
    Ok(format!("{valid_message} {}", t!(context, "web-number-id-when", id, when, status)))
}
