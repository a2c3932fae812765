//! Parses the commands for studies, medicines and documents in test tables. They concern person 1,
//! one medicine, and by default the first line, document and document request.

use super::people::{Options, moment, person};
use super::{Script, number};
use crate::Operation;
use crate::model::*;
use crate::operations::*;
use alloc::vec;

/// Parses a verb about care. Returns `None` for any other verb.
pub fn operation(script: &Script, words: &[&str], options: &Options<'_>) -> Option<Operation> {
    let facility = || script.facility(words[1]);
    let packs = || u16::try_from(number(words[2])).unwrap();
    let person = person("1");
    let medicine = MedicineId(0);
    let option = |name| options.get(name).map(|text| number(text));
    let line = LineId(option("line").unwrap_or(1));
    Some(match words[0] {
        "medicine" => Operation::PutMedicines(PutMedicines {
            medicines: vec![Medicine {
                clave: Clave(1),
                name: Text::default(),
                group: u8::try_from(option("group").unwrap_or(4)).unwrap(),
            }],
        }),
        "stock" => Operation::ReportStock(ReportStock {
            pharmacy: facility(),
            counted: StockCountCutoff::AtTime { time: script.ledger.moment() },
            rows: vec![StockRow { medicine, packs: packs() }],
            complete: true,
        }),
        "enter-line" => Operation::EnterLine(EnterLine {
            person,
            issuer: facility(),
            folio: Text::new(options.get("folio").unwrap_or(&"A1")).unwrap(),
            medicine,
            packs: packs(),
            expires: moment("900000"),
        }),
        "reserve-line" => {
            Operation::ReserveLine(ReserveLine { line, pharmacies: vec![facility()] })
        }
        "lack-packs" => {
            Operation::ReleaseLine(ReleaseLine { line, out_of_stock: Some(facility()) })
        }
        "release-line" => Operation::ReleaseLine(ReleaseLine { line, out_of_stock: None }),
        "cancel-line" => Operation::CancelLine(CancelLine { line }),
        "dispense" => Operation::Dispense(Dispense {
            line,
            pharmacy: facility(),
            packs: packs(),
            collector: None,
        }),
        "undo-dispense" => {
            Operation::UndoDispense(UndoDispense { line, pharmacy: facility(), number: 1 })
        }
        "study" => Operation::BookStudy(BookStudy {
            person,
            study: Some(script.place(words[1])),
            visit: script.place(words.get(2).unwrap_or(&words[1])),
            without_visit: (words.len() == 2).then_some(true),
            result_seconds: u32::try_from(option("result").unwrap_or(3_600)).unwrap(),
            replaces: option("replaces").map(StudyId),
            order: Default::default(),
        }),
        "cancel-study" => Operation::CancelStudy(CancelStudy {
            study: StudyId(number(words[1])),
            with_visit: false,
        }),
        _ => return document_operation(script, words),
    })
}

fn document_operation(script: &Script, words: &[&str]) -> Option<Operation> {
    let facility = || script.facility(words[1]);
    let person = person("1");
    let document = DocumentId(1);
    let request = DocumentRequestId(1);
    let hash = || [words.get(1).map_or(1, |text| text.parse::<u8>().unwrap()); 32];
    Some(match words[0] {
        "publish-document" => Operation::PublishDocument(PublishDocument {
            person,
            custodian: facility(),
            kind: DocumentKind::Summary,
            date: Day::from_moment(moment("0")),
            hash: [1; 32],
        }),
        "remove-document" => Operation::RemoveDocument(RemoveDocument { document }),
        "request-document" => Operation::RequestDocument(RequestDocument {
            document,
            person,
            reader: facility(),
            has_store: None,
        }),
        "send-document" => Operation::SendDocument(SendDocument {
            request,
            hash: hash(),
            sealed: Sealed::new(words[1].as_bytes()).unwrap(),
            sealed_to: Fingerprint([1; 8]),
        }),
        "fetch-document" => Operation::FetchDocument(FetchDocument { request, hash: hash() }),
        "add-file" => Operation::AddAttachment(AddAttachment {
            target: AttachmentTarget {
                parent: match words.get(2) {
                    Some(id) => AttachmentParent::ToReferral { referral: ReferralId(number(id)) },
                    None => AttachmentParent::ToRequest { request },
                },
                custodian: FacilityId(words.get(3).map_or(3, |id| id.parse().unwrap())),
                release: false,
            },
            file: StoredFile {
                id: [hash()[0]; 16],
                size: 1,
                format: FileFormat::Pdf,
                hash: hash(),
                key: Encrypted::new(&[1]).unwrap(),
                sealed_to: None,
            },
        }),
        "open-file" => Operation::OpenAttachment(OpenAttachment {
            attachment: AttachmentId(number(words[1])),
            reader: words.get(2).map(|id| FacilityId(id.parse().unwrap())),
        }),
        "release-file" => Operation::ReleaseAttachment(ReleaseAttachment {
            attachment: AttachmentId(number(words[1])),
        }),
        "remove-file" => Operation::RemoveAttachment(RemoveAttachment {
            attachment: AttachmentId(number(words[1])),
        }),
        "decline-document" => Operation::DeclineDocument(DeclineDocument { request }),
        "close-document" => Operation::CloseDocumentRequest(CloseDocumentRequest { request }),
        _ => return None,
    })
}
