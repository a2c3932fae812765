//! The calls about medicines.

use super::clinic::{CLINIC, Clinic, FACILITY, FAILING_PHONE, OPERATOR, PHONE};
use super::clinic_with_patient;
use crate::world::{clock, request_id};
use api::convert::request::author_message;
use api::names::numbered_name;
use api::v1::details_service_client::DetailsServiceClient;
use api::v1::{self, DeliveryStatus, MessageKind};
use ledger::Operation;
use ledger::operations::{RecordDeath, ReleaseLine, ReserveLine};
use tonic::Request;
use workers::limits::PHONE_FALLBACK_SECONDS;

async fn to_call(clinic: &Clinic) -> Option<v1::Delivery> {
    let request = v1::ListDeliveriesRequest {
        parent: CLINIC.into(),
        unreached_only: true,
        medicines: true,
        ..Default::default()
    };
    let response = clinic.messages().await.list_deliveries(request).await;
    response.expect("list the calls").into_inner().deliveries.pop()
}

async fn record_call(clinic: &Clinic, listed: &v1::Delivery, reached: bool) {
    let request = v1::RecordCallRequest {
        name: listed.name.clone(),
        sequence: listed.sequence,
        reached,
        author: Some(author_message(OPERATOR)),
        request_id: request_id(),
        ..Default::default()
    };
    clinic.messages().await.record_call(request).await.expect("record the call");
}

#[tokio::test]
async fn each_undelivered_medicine_message_needs_its_own_call() {
    let clinic = Clinic::start().await;
    let person = clinic.register().await;
    clinic.grant_consent(person).await;
    let line = clinic.reserve_medicine(person).await;

    let reserved = to_call(&clinic).await.expect("the reservation is listed");
    assert_eq!(reserved.kind(), MessageKind::MedicineReserved);
    assert_eq!(reserved.pharmacy.as_ref().expect("its pharmacy").name, CLINIC);
    for reached in [true, false, true] {
        record_call(&clinic, &reserved, reached).await;
        assert_eq!(to_call(&clinic).await.is_none(), reached);
    }

    clinic.apply(Operation::ReleaseLine(ReleaseLine { line, out_of_stock: None })).await;
    let released = to_call(&clinic).await.expect("the release is listed");
    assert_eq!(released.kind(), MessageKind::MedicineReleased);

    clinic.apply(Operation::ReserveLine(ReserveLine { line, pharmacies: vec![FACILITY] })).await;
    record_call(&clinic, &reserved, true).await;
    assert!(to_call(&clinic).await.is_some(), "that call was about an earlier reservation");

    clinic.apply(Operation::RecordDeath(RecordDeath { person, mistake: None })).await;
    assert_eq!(to_call(&clinic).await, None);
}

#[tokio::test]
async fn stuck_medicine_message_lists_the_phone_until_it_is_sent() {
    let (clinic, patient) = clinic_with_patient().await;
    clinic.set_phone(patient, FAILING_PHONE).await;
    let name = numbered_name(clinic.reserve_medicine(patient).await);
    let phone = async || {
        let names = vec![name.clone()];
        let mut request = Request::new(v1::GetPatientsRequest { names, ..Default::default() });
        for (key, value) in [("x-cupo-author", "facility:1"), ("x-cupo-facility", "OCIMB000010")] {
            request.metadata_mut().insert(key, value.parse().expect("a header"));
        }

        let mut details = DetailsServiceClient::new(clinic.world.channel(0).await);
        let response = details.get_patients(request).await.expect("get the patient").into_inner();
        response.patients[&name].details.clone().expect("their details").phone
    };
    assert_eq!(to_call(&clinic).await, None);

    clock::advance(PHONE_FALLBACK_SECONDS + 1);
    clinic.apply(Operation::Tick).await;
    assert_eq!(to_call(&clinic).await.map(|it| it.status()), Some(DeliveryStatus::Pending));
    assert_eq!(phone().await, FAILING_PHONE);

    clinic.set_phone(patient, PHONE).await;
    clinic.take_sms(PHONE, "this code").await;
    clinic.wait_until_all_sent().await;
    assert_eq!(to_call(&clinic).await, None);
    assert_eq!(phone().await, "");
}
