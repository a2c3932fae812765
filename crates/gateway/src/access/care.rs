//! The resources that studies, prescription lines and documents stand for.

use super::resource::{CareParties, Resource};
use ledger::limits::CORRECTION_WINDOW_SECONDS;
use ledger::model::{DocumentRequest, Moment, PrescriptionLine, Study};
use ledger::operations::BookStudy;
use ledger::{Operation, Rejection, Row, View};

/// Returns the parties to a study: its patient, its author and its facilities.
pub(crate) fn study_parties(study: &Study) -> Resource {
    Resource::CareParties(CareParties {
        person: Some(study.person),
        author: study.author,
        facilities: study.facilities().collect(),
        ..CareParties::default()
    })
}

/// Returns the parties to a line: its patient, its issuer and the pharmacies that supply it.
pub(crate) fn line_parties(line: &PrescriptionLine) -> Resource {
    Resource::Line(line.person, line.facilities().collect())
}

/// Returns a line's parties, and the pharmacy that may need to read it to undo a handover.
pub(crate) fn line_readers(line: &PrescriptionLine, now: Moment) -> Resource {
    let last = line.supplies.last();
    let recent = last.filter(|supply| now.seconds_since(supply.at) < CORRECTION_WINDOW_SECONDS);
    Resource::LineRead(line.person, line.facilities().collect(), recent.map(|it| it.pharmacy))
}

/// Returns the parties to a document request: its patient, its custodian and its reader.
pub(crate) fn request_parties(request: &DocumentRequest) -> Resource {
    Resource::Document(request.person, vec![request.custodian, request.reader])
}

/// Returns the resources that an operation on a study, a line or a document accesses.
pub(super) fn accessed_resources(view: &View, op: &Operation) -> Result<Vec<Resource>, Rejection> {
    let line = |id| view.lines().get(id).ok_or(Rejection::UnknownLine);
    let request = |id| view.document_requests().get(id).ok_or(Rejection::UnknownDocumentRequest);
    let attachment = |id| view.attachments().get(id).ok_or(Rejection::UnknownAttachment);
    let facility = match op {
        Operation::BookStudy(op) => return booked_resources(view, op),
        Operation::CancelStudy(op) => {
            let study = view.studies().get(op.study).ok_or(Rejection::UnknownStudy)?;
            let visit =
                study.consultation().filter(|_| op.with_visit).and_then(|id| view.commitment(id));
            let visit = visit.map(|it| Resource::CareParties(CareParties::for_booking(view, it)));
            return Ok([study_parties(study)].into_iter().chain(visit).collect());
        }
        Operation::ReserveLine(op) => return Ok(vec![line_parties(line(op.line)?)]),
        Operation::ReleaseLine(op) => match op.out_of_stock {
            Some(pharmacy) => pharmacy,
            None => return Ok(vec![line_parties(line(op.line)?)]),
        },
        Operation::CancelLine(op) => {
            let line = line(op.line)?;
            return Ok(vec![Resource::Facility(line.issuer), line_parties(line)]);
        }
        Operation::RemoveDocument(op) => {
            let document = view.documents().get(op.document).ok_or(Rejection::UnknownDocument)?;
            return Ok(vec![Resource::Document(document.person, vec![document.custodian])]);
        }
        Operation::SendDocument(op) => request(op.request)?.custodian,
        Operation::DeclineDocument(op) => request(op.request)?.custodian,
        Operation::FetchDocument(op) => request(op.request)?.reader,
        Operation::CloseDocumentRequest(op) => request(op.request)?.reader,
        Operation::AddAttachment(op) => op.target.custodian,
        Operation::ReleaseAttachment(op) => attachment(op.attachment)?.custodian,
        Operation::RemoveAttachment(op) => attachment(op.attachment)?.custodian,
        Operation::RecordLineCall(op) => line(op.line)?.issuer,
        Operation::RecordResultCall(op) => attachment(op.attachment)?.custodian,
        Operation::OpenAttachment(op) => match op.reader {
            Some(reader) => reader,
            None => {
                let person = attachment(op.attachment)?.person;
                return Ok(vec![Resource::Document(person, Vec::new())]);
            }
        },
        _ => return Ok(vec![Resource::AllPeople]),
    };
    Ok(vec![Resource::Facility(facility)])
}

/// Returns the patient, the replaced study, the bookings that are moved or adopted, and a
/// consultation's new slot. Any staff member may take the study's slot, because most clinics have
/// no laboratory.
fn booked_resources(view: &View, op: &BookStudy) -> Result<Vec<Resource>, Rejection> {
    let old =
        op.replaces.map(|id| view.studies().get(id).ok_or(Rejection::UnknownStudy)).transpose()?;
    let mut resources = vec![Resource::Patient(op.person)];
    resources.extend(old.map(study_parties));
    let study = op.study.map(|slot| (slot, old.map(|it| it.booking)));
    let visit = op.has_visit().then(|| (op.visit, old.and_then(Study::consultation)));
    for (slot, previous) in study.into_iter().chain(visit) {
        let existing = view.booking_at(op.person, slot);
        if existing.is_none() && op.study != Some(slot) {
            let (_, service) = view.service_of(slot).ok_or(Rejection::UnknownAgenda)?;
            resources.push(Resource::Place(service.facility));
        }
        let affected = if existing == previous { None } else { existing.or(previous) };
        let affected = affected.and_then(|id| view.commitment(id)).filter(|it| it.status.is_live());
        resources
            .extend(affected.map(|it| Resource::CareParties(CareParties::for_booking(view, it))));
    }
    Ok(resources)
}
