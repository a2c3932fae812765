//! Tables for auditors.

use super::{consents, events, times};
use crate::formats::Cell;
use crate::sheet;
use api::names::last_segment;
use api::v1;
use api::v1::event::Happening;
use audit::Report;
use i18n::t;

sheet! {
    /// A table row for a node's signed journal head and whether its signature is valid, or for the
    /// error from fetching the head.
    pub HEAD head(address: &str, response: Result<(&v1::SignedHead, bool), &str>) {
        let values = |extract: fn(&v1::SignedHead) -> Cell| {
            response.map_or(Cell::Empty, |(head, _)| extract(head))
        };
        "address" t!("column-head-address") => Cell::text(address);
        "node" t!("column-head-node") => values(|head| Cell::Number(head.node_id));
        "jurisdiction" t!("column-head-jurisdiction") =>
            values(|head| Cell::text(&head.jurisdiction));
        "revision" t!("column-head-revision") => values(|head| Cell::Number(head.revision));
        "batches" t!("column-head-batches") => values(|head| Cell::Count(head.batch_count));
        "events" t!("column-head-events") => values(|head| Cell::Count(head.event_count));
        "root" t!("column-head-root") => values(|head| Cell::text(hex::encode(&head.root)));
        "key" t!("column-head-key") => values(|head| Cell::text(hex::encode(&head.public_key)));
        "signed" t!("column-head-signed") =>
            response.map_or(Cell::Empty, |(_, is_valid)| Cell::Flag(is_valid));
        "problem" t!("column-head-problem") => response.map_or_else(Cell::text, |_| Cell::Empty);
    }
}

sheet! {
    /// A Merkle proof for the journal, and whether the proof is valid.
    pub PROOF proof(proof: &v1::ProveResponse, is_valid: bool) {
        let head = proof.head.clone().unwrap_or_default();
        let hashes = proof.inclusion.len() + proof.consistency.len();
        "first" t!("column-proof-first") => Cell::Number(proof.first);
        "last" t!("column-proof-last") => Cell::Number(proof.last);
        "leaf" t!("column-proof-leaf") => Cell::Number(proof.leaf);
        "batches" t!("column-proof-batches") => Cell::Count(head.batch_count);
        "bytes" t!("column-proof-bytes") => Cell::Count(32 * hashes as u64);
        "head_revision" t!("column-proof-head-revision") => Cell::Number(head.revision);
        "root" t!("column-proof-root") => Cell::text(hex::encode(&head.root));
        "key" t!("column-proof-key") => Cell::text(hex::encode(&head.public_key));
        "holds" t!("column-proof-holds") => Cell::Flag(is_valid);
    }
}

sheet! {
    /// A table row that summarises a verified journal export.
    pub EXPORT export(report: &Report) {
        let header = &report.header;
        "cluster" t!("column-export-cluster") => Cell::text(&header.cluster);
        "incarnation" t!("column-export-incarnation") => Cell::Number(header.incarnation);
        "node" t!("column-export-node") => Cell::Number(header.node);
        "from" t!("column-export-from") => Cell::text(header.from.as_str());
        "to" t!("column-export-to") => Cell::text(header.to.as_str());
        "first" t!("column-export-first") => Cell::Number(header.base.revision + 1);
        "last" t!("column-export-last") => Cell::Number(header.last_revision);
        "batches" t!("column-export-batches") => Cell::Count(report.batches);
        "events" t!("column-export-events") => Cell::Count(report.events);
        "root" t!("column-export-root") => Cell::text(hex::encode(report.head.head.root));
        "key" t!("column-export-key") => Cell::text(hex::encode(header.public_key));
    }
}

sheet! {
    /// An event in which someone accessed a person's data or made a decision about them.
    pub ACCESS access(event: &v1::Event) {
        let values = events::event_cells(event.happening.as_ref());
        let author = event.author.as_ref();
        let (basis, purposes) = match &event.happening {
            Some(Happening::Commitment(change)) => (change.basis.as_ref(), None),
            Some(Happening::Person(change)) => (change.basis.as_ref(), Some(&change.purposes)),
            Some(Happening::Referral(change)) => (change.basis.as_ref(), None),
            Some(Happening::Care(change)) => (change.basis.as_ref(), None),
            _ => (None, None),
        };
        "revision" t!("column-seen-revision") => Cell::Number(event.revision);
        "time" t!("column-seen-time") => times::moment(event.time.as_ref(), &event.time_zone);
        "role" t!("column-seen-role") => author.map_or(Cell::Empty, |author| {
            Cell::text(author.role().as_str_name().trim_start_matches("ROLE_").to_ascii_lowercase())
        });
        "author" t!("column-seen-author") =>
            author.map_or(Cell::Empty, |author| Cell::Number(author.principal));
        "kind" t!("column-seen-kind") => values.kind;
        "facility" t!("column-seen-facility") => Cell::text(last_segment(&event.facility));
        "name" t!("column-seen-name") => values.name;
        "purposes" t!("column-seen-purposes") =>
            purposes.map_or(Cell::Empty, |purposes| consents::purposes(purposes));
        "basis" t!("column-seen-basis") => basis.map_or(Cell::Empty, |basis| {
            let kind = basis.kind().as_str_name().trim_start_matches("BASIS_KIND_");
            Cell::text(format!("{}:{}", kind.to_ascii_lowercase(), basis.reference))
        });
        "policy" t!("column-seen-policy") =>
            event.policy_version.map_or(Cell::Empty, |version| Cell::Number(version.into()));
        "works_at" t!("column-seen-works-at") => Cell::text(last_segment(&event.author_facility));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    /// The row shows the author, institution, purpose and legal basis.
    #[test]
    fn access_row_shows_author_purpose_and_basis() {
        let shown = |institution_code: &str, basis| v1::Event {
            author: Some(v1::Author { principal: 5, role: v1::Role::Desk.into() }),
            happening: Some(Happening::Person(v1::PersonChange {
                kind: v1::person_change::Kind::Disclosed.into(),
                institution_code: institution_code.to_owned(),
                purposes: vec![v1::Purpose::ReferralDocuments.into()],
                basis,
                ..Default::default()
            })),
            author_facility: "facilities/OCIMB000011".to_owned(),
            ..Default::default()
        };
        let basis = v1::Basis {
            kind: v1::BasisKind::Consent.into(),
            reference: 7,
            policy_version: Some(1),
        };
        let row = |event: &v1::Event| -> Vec<serde_json::Value> {
            access(event).iter().map(Cell::json).collect()
        };
        let values = row(&shown("IMB", Some(basis)));
        let expected = [json!("institutions/IMB"), json!(["referral-documents"])];
        assert_eq!((&values[2], &values[6..8]), (&json!("desk"), &expected[..]));
        assert_eq!(values[8], json!("consent:7"));
        assert_eq!(values[10], json!("OCIMB000011"), "the author's facility");
        // When staff of the person registry access data, the event has no institution or legal
        // basis, so both cells are empty.
        let values = row(&shown("", None));
        assert_eq!((&values[6], &values[8]), (&json!(null), &json!(null)));
    }
}
