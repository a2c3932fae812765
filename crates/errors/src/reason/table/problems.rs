//! Messages for problems in user-supplied files, by name. `{keys}` are replaced with the problem's
//! details.

use super::phrases::phrases;
use i18n::t;

phrases! {
    "problem" "findings.line":
        t!("problem-findings-line");
    "problem" "findings.word":
        t!("problem-findings-word");
    "problem" "note.line":
        t!("problem-note-line");
    "problem" "note.key":
        t!("problem-note-key");
    "problem" "note.text":
        t!("problem-note-text");
    "problem" "note.missing":
        t!("problem-note-missing");
    "problem" "note.long":
        t!("problem-note-long");
    "problem" "note.unprintable":
        t!("problem-note-unprintable");
    "problem" "note.date":
        t!("problem-note-date");
    "problem" "note.time":
        t!("problem-note-time");
    "problem" "note.physician_licence":
        t!("problem-note-physician-licence");

    "problem" "export.Foreign":
        t!("problem-export-foreign");
    "problem" "export.Short":
        t!("problem-export-short");
    "problem" "export.Long":
        t!("problem-export-long");
    "problem" "export.Checksum":
        t!("problem-export-checksum");
    "problem" "export.Frame":
        t!("problem-export-frame");
    "problem" "export.Text":
        t!("problem-export-text");
    "problem" "export.Gap":
        t!("problem-export-gap");
    "problem" "export.Chain":
        t!("problem-export-chain");
    "problem" "export.Events":
        t!("problem-export-events");
    "problem" "export.Signature":
        t!("problem-export-signature");
    "problem" "export.Stranger":
        t!("problem-export-stranger");
    "problem" "export.Head":
        t!("problem-export-head");
    "problem" "export.End":
        t!("problem-export-end");
    "problem" "export.where":
        t!("problem-export-where");
}
