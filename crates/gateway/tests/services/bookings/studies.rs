//! The search for a study and its consultation.

use crate::messages::clinic::{Clinic, OPERATOR};
use crate::world::hospital;
use api::convert::request::author_message;
use api::v1::study_service_client::StudyServiceClient;
use api::{names, time, v1};
use ledger::Operation;
use ledger::model::{AgendaId, ServiceId};
use ledger::operations::PublishAgenda;

#[tokio::test]
async fn offered_study_does_not_overlap_another_appointment() {
    let clinic = Clinic::start().await;
    let specialty = v1::Specialty::Electrocardiogram.into();
    let mut laboratory = hospital("OCIMB000030", 1);
    let kind = Some(v1::service_kind::Kind::Outpatient(specialty));
    laboratory.services[1].kind = Some(v1::ServiceKind { kind });
    clinic.world.import(vec![laboratory]).await;
    let shape = clinic.world.nodes[0].replica.view().agenda(AgendaId(0)).expect("an agenda").shape;
    clinic.apply(Operation::PublishAgenda(PublishAgenda { service: ServiceId(5), shape })).await;

    let patient = clinic.register().await;
    clinic.grant_consent(patient).await;
    clinic.book(patient, &[0]).await;
    let visit = clinic.book(patient, &[7]).await;

    let request = v1::SearchStudySlotsRequest {
        specialty,
        visit: names::booking_name(visit),
        consistency: Some(v1::Consistency {
            want: Some(v1::consistency::Want::Linearizable(true)),
        }),
        author: Some(author_message(OPERATOR)),
        ..Default::default()
    };
    let mut studies = StudyServiceClient::new(clinic.world.channel(0).await);
    let found = studies.search_study_slots(request).await.expect("search").into_inner();
    let offered = found.options.first().and_then(|it| it.study.as_ref()?.start_time);
    assert_eq!(offered, time::timestamp(shape.slot_start(1)), "{found:?}");
}
