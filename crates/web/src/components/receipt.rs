//! Receipts: a server's signed proof that a revision is in the journal, and the page that verifies
//! one. A receipt holds only hashes, because a journal batch also concerns other people. The
//! booking's event at that revision is looked up with the user's own permissions.

use crate::components::{events, forms, frame};
use crate::request::failure::{Answer, Failure};
use crate::request::fields::{Fields, with};
use crate::request::visit::Visit;
use base64::prelude::{BASE64_URL_SAFE_NO_PAD as BASE64, Engine};
use i18n::t;
use maud::html;
use prost::Message;
use wire::v1;

/// The prefix of the line that holds the proof.
const MARK: &str = "cupo-receipt-1:";

/// Downloads the receipt of `revision`, or of the latest event of the booking `id`.
pub async fn download(visit: &Visit<'_>) -> Answer {
    let revision = match visit.fields.parsed("id") {
        Some(id) => {
            let mut all = events::of_booking(visit, id).await?;
            all.retain(|one| matches!(one.happening, Some(v1::event::Happening::Commitment(_))));
            all.last().ok_or(Failure::NoPage)?.revision
        }
        None => visit.needs("revision")?,
    };
    let proof = ask!(visit, Audit.prove(ProveRequest { revision }))?;
    let said = with("revision", revision)
        .with("id", visit.fields.text("id"))
        .with("proof", BASE64.encode(proof.encode_to_vec()));
    let text = format!(
        "{}\n\n{MARK}{said}\n",
        t!(visit, "web-signed-receipt", check = t!(visit, "web-verify-receipt"))
    );
    frame::download("text/plain; charset=utf-8", &format!("cupo-{revision}.txt"), text)
}

/// Renders the verification form and, after submission, its result.
pub async fn page(visit: &Visit<'_>) -> Answer {
    let verdict = match visit.posts() {
        false => html! {},
        true => match judge(visit).await {
            Ok(told) => forms::done(&told),
            Err(failure) => forms::alarm(&failure.told(visit)),
        },
    };
    let body = html! {
        (verdict)
        form method="post" action="verify" {
            label for="receipt" { (t!(visit, "web-receipt-text")) }
            textarea id="receipt" name="receipt" rows="6" required {
                (visit.fields.text("receipt"))
            }
            label data-file { (t!(visit, "web-choose-file")) input type="file" accept=".txt"; }
            p { button.main { (t!(visit, "web-verify")) } }
        }
    };
    visit.page(t!(visit, "web-verify-receipt"), body)
}

fn read(text: &str) -> Option<(u64, Option<u64>, v1::ProveResponse)> {
    // Mail clients wrap long lines.
    let line: String = text.split_once(MARK)?.1.split_whitespace().collect();
    let said = Fields::read(line.as_bytes());
    let proof = v1::ProveResponse::decode(&BASE64.decode(said.text("proof")).ok()?[..]).ok()?;
    Some((said.parsed("revision")?, said.parsed("id"), proof))
}

async fn judge(visit: &Visit<'_>) -> Result<String, Failure> {
    let wrong = |text: i18n::Message| Failure::Wrong(visit.say(text).to_owned());
    let read = read(visit.fields.text("receipt"));
    let (revision, booking, proof) =
        read.ok_or_else(|| wrong(t!("web-no-receipt-part-missing")))?;
    if !client::proof::holds(&proof, revision, None) {
        return Err(wrong(t!("web-receipt-not-valid")));
    }
    // Anyone can sign a journal of their own, so check that the root matches this cluster's.
    let signed = proof.head.unwrap_or_default();
    let own = ask!(visit, Audit.get_head(GetHeadRequest { revision: Some(signed.revision) }))?;
    if own.head.is_none_or(|own| own.root != signed.root) {
        return Err(wrong(t!("web-receipt-not-valid")));
    }
    let holds = t!(visit, "web-receipt-valid", revision);
    let Some(id) = booking else { return Ok(holds) };
    let all = events::of_booking(visit, id).await?;
    let event = all.iter().find(|one| one.revision == revision);
    let event = event.ok_or_else(|| wrong(t!("web-receipt-not-valid")))?;
    let (when, what) = (visit.when(event.time, &event.time_zone), events::what(visit, event));
    Ok(format!(
        "{holds} {}",
        t!(visit, "web-number-id-when", id, when, status = what.to_lowercase())
    ))
}
