//! The messages about studies: their preparation and their results.

use super::clinic::{
    CLINIC, Clinic, FACILITY, FAILING_PHONE, NEW_PHONE, OPERATOR, PHONE, ROOM, slot, text,
};
use super::clinic_with_patient;
use crate::world::{clock, hospital, request_id};
use api::convert::catalogue::facility_record;
use api::convert::request::author_message;
use api::v1::details_service_client::DetailsServiceClient;
use api::v1::{self, DeliveryStatus, MessageKind};
use ledger::Operation;
use ledger::model::{
    AgendaId, AgendaShape, AttachmentId, AttachmentParent, DocumentRequestId, Encrypted,
    FileFormat, PersonId, Place, ServiceId, ServiceKind, SlotId, Specialty, StoredFile, StudyId,
};
use ledger::operations::{
    AddAttachment, Arrive, AttachmentTarget, BookStudy, Fulfil, PublishAgenda, PutFacility,
    PutService, RecordDeath, ReleaseAttachment, RemoveAttachment, SetPreparation,
};
use tonic::Request;

/// Adds a laboratory to the clinic, and completes a study there.
pub(super) async fn complete_study(clinic: &Clinic, person: PersonId) {
    let laboratory = vec![PutService::new("lab", ServiceKind::Outpatient(Specialty(49)))];
    let mut record = hospital("OCIMB000010", 1);
    record
        .services
        .extend(facility_record(&PutFacility::example("OCIMB000010", laboratory)).services);
    clinic.world.import(vec![record]).await;
    let shape = AgendaShape {
        start: clock::current().now().plus_seconds(600),
        step_seconds: 600,
        length_seconds: 600,
        columns: 1,
        row_seconds: 86_400,
        rows: 1,
        capacity: 1,
    };
    clinic.apply(Operation::PublishAgenda(PublishAgenda { service: ServiceId(4), shape })).await;

    let study = Some(Place::Slot(SlotId { agenda: AgendaId(1), index: 0 }));
    let book = BookStudy {
        person,
        study,
        visit: slot(1),
        result_seconds: 60,
        replaces: None,
        without_visit: Default::default(),
        order: Default::default(),
    };
    clinic.apply(Operation::BookStudy(book)).await;
    let view = clinic.world.nodes[0].replica.view();
    let commitment = view.studies().get(StudyId(1)).expect("a study").booking;
    clinic.apply(Operation::Arrive(Arrive::now(commitment))).await;
    clinic.apply(Operation::Fulfil(Fulfil { commitment })).await;
}

pub(super) fn upload(version: u8, release: bool) -> Operation {
    let parent = AttachmentParent::ToRequest { request: DocumentRequestId(1) };
    let target = AttachmentTarget { parent, custodian: FACILITY, release };
    let file = StoredFile {
        id: [version; 16],
        size: 1,
        format: FileFormat::Pdf,
        hash: [version; 32],
        key: Encrypted::new(&[1]).expect("a short key"),
        sealed_to: None,
    };
    Operation::AddAttachment(AddAttachment { target, file })
}

#[tokio::test]
async fn message_refers_to_the_preparation_that_its_link_shows() {
    let (clinic, patient) = clinic_with_patient().await;
    let set = SetPreparation { service: ROOM, text: Some(text("Ayuno de 8 horas")) };
    clinic.apply(Operation::SetPreparation(set)).await;
    clinic.book(patient, &[1]).await;

    let sms = clinic.take_sms(PHONE, "You must prepare").await;
    assert!(!sms.text.contains("Ayuno"), "{sms:?}");

    let request = v1::GetLinkedBookingRequest { token: sms.link_token().expect("a link") };
    let linked = clinic.messages().await.get_linked_booking(request).await.expect("open the link");
    assert_eq!(linked.into_inner().preparation, "Ayuno de 8 horas");
}

#[tokio::test]
async fn each_change_to_a_released_result_sends_one_message() {
    let (clinic, patient) = clinic_with_patient().await;
    complete_study(&clinic, patient).await;
    clinic.apply(upload(1, false)).await;
    let release =
        |id| Operation::ReleaseAttachment(ReleaseAttachment { attachment: AttachmentId(id) });
    let retract = Operation::RemoveAttachment(RemoveAttachment { attachment: AttachmentId(3) });

    for (operation, words) in [
        (release(1), "A result is ready"),
        (upload(2, true), "corrected result"),
        (upload(3, false), "no longer valid"),
        (release(3), "corrected result"),
        (retract, "no longer valid"),
    ] {
        clinic.apply(operation).await;
        assert_eq!(clinic.take_sms(PHONE, words).await.kind, "result");
    }

    clinic.set_phone(patient, NEW_PHONE).await;
    clinic.take_sms(NEW_PHONE, "no longer valid").await;
    clinic.wait_until_all_sent().await;
    assert!(clinic.inbox().iter().all(|sms| sms.kind != "result"), "{:?}", clinic.inbox());
}

async fn results_to_call(clinic: &Clinic) -> Vec<(String, MessageKind)> {
    let request = v1::ListDeliveriesRequest {
        parent: CLINIC.into(),
        unreached_only: true,
        results: true,
        ..Default::default()
    };
    let response = clinic.messages().await.list_deliveries(request).await;
    let listed = response.expect("list the calls").into_inner().deliveries;
    assert!(listed.iter().all(|it| it.status() == DeliveryStatus::NoContact), "{listed:?}");
    listed.iter().map(|it| (it.name.clone(), it.kind())).collect()
}

async fn record_call(clinic: &Clinic, name: &str, kind: MessageKind, reached: bool) {
    let request = v1::RecordCallRequest {
        name: name.to_owned(),
        reached,
        kind: kind.into(),
        author: Some(author_message(OPERATOR)),
        request_id: request_id(),
        ..Default::default()
    };
    clinic.messages().await.record_call(request).await.expect("record the call");
}

#[tokio::test]
async fn each_undelivered_result_message_needs_its_own_call() {
    let clinic = Clinic::start().await;
    let person = clinic.register().await;
    clinic.grant_consent(person).await;
    complete_study(&clinic, person).await;
    let retract = Operation::RemoveAttachment(RemoveAttachment { attachment: AttachmentId(2) });

    for (operation, name, kind) in [
        (upload(1, true), "attachments/1", MessageKind::ResultReleased),
        (upload(2, true), "attachments/2", MessageKind::ResultCorrected),
        (retract, "attachments/2", MessageKind::ResultWithdrawn),
    ] {
        clinic.apply(operation).await;
        assert_eq!(results_to_call(&clinic).await, [(name.to_owned(), kind)]);
        record_call(&clinic, name, kind, true).await;
        assert_eq!(results_to_call(&clinic).await, []);
    }

    // Neither an undone call counts, nor one from a list that predates the withdrawal.
    record_call(&clinic, "attachments/2", MessageKind::Unspecified, false).await;
    record_call(&clinic, "attachments/2", MessageKind::ResultCorrected, true).await;
    assert_eq!(results_to_call(&clinic).await.len(), 1);

    for (mistake, listed) in [(None, 0), (Some(text("namesake")), 1)] {
        clinic.apply(Operation::RecordDeath(RecordDeath { person, mistake })).await;
        assert_eq!(results_to_call(&clinic).await.len(), listed);
    }

    clinic.set_phone(person, PHONE).await;
    clinic.take_sms(PHONE, "no longer valid").await;
    clinic.wait_until_all_sent().await;
    assert_eq!(results_to_call(&clinic).await, []);
}

#[tokio::test]
async fn only_the_listing_facility_gets_the_phone_of_a_results_patient() {
    let (clinic, patient) = clinic_with_patient().await;
    clinic.set_phone(patient, FAILING_PHONE).await;
    complete_study(&clinic, patient).await;
    clinic.add_facility("OCIMB000022").await;
    clinic.apply(upload(1, true)).await;
    let mut details = DetailsServiceClient::new(clinic.world.channel(0).await);

    for (clues, expected) in [("OCIMB000010", Some(FAILING_PHONE)), ("OCIMB000022", None)] {
        let names = vec!["attachments/1".to_owned()];
        let mut request = Request::new(v1::GetPatientsRequest { names, ..Default::default() });
        for (key, value) in [("x-cupo-author", "facility:1"), ("x-cupo-facility", clues)] {
            request.metadata_mut().insert(key, value.parse().expect("a header"));
        }

        let response = details.get_patients(request).await.expect("get the patient").into_inner();
        let found = response.patients.get("attachments/1").and_then(|it| it.details.as_ref());
        assert_eq!(found.map(|it| it.phone.as_str()), expected, "{clues}");
    }
}
