//! Two editors who read the same revision cannot overwrite each other.

use super::{ROOM, clinic};
use crate::people::consent::OPERATOR;
use crate::world::{World, reason, request_id};
use api::v1;
use api::v1::referral_service_client::ReferralServiceClient as Referrals;
use tonic::Status;

/// Checks a `write` that takes the editor's number, the expected revision and a request ID.
async fn check_editors(
    world: &World,
    write: impl AsyncFn(u32, Option<u64>, String) -> Result<u64, Status>,
) {
    let read = Some(world.nodes[0].replica.view().revision().0);
    world.put_institution("IST").await;
    let first = request_id();
    let written = write(1, read, first.clone()).await.expect("another record's change is harmless");
    for expected in [read, Some(written)] {
        assert_eq!(write(1, expected, first.clone()).await.expect("a retry succeeds"), written);
    }

    for expected in [read, Some(u64::MAX)] {
        let rejected = write(2, expected, request_id()).await.expect_err("the copy is outdated");
        assert_eq!(reason(&rejected), "EDIT_CONFLICT");
    }
    write(2, Some(written), request_id()).await.expect("the copy is current");
    write(1, None, request_id()).await.expect("the revision is optional");
}

#[tokio::test]
async fn outdated_shifts_are_rejected() {
    let (world, published) = clinic("America/Mexico_City", 14).await;
    check_editors(&world, async |editor, expected_revision, request_id| {
        let mut request =
            v1::PublishScheduleRequest { expected_revision, request_id, ..published.clone() };
        request.shifts[0].until_minute += 60 * editor;
        Ok(world.capacity().await.publish_schedule(request).await?.into_inner().revision)
    })
    .await;
}

#[tokio::test]
async fn outdated_holidays_are_rejected() {
    let (world, _) = clinic("America/Mexico_City", 14).await;
    check_editors(&world, async |editor, expected_revision, request_id| {
        let day = v1::Holiday {
            date: format!("2040-06-0{editor}"),
            display_name: "Aniversario".into(),
            source: "Circular 1".into(),
        };
        let institution = Some(v1::Institution {
            name: "institutions/IMB".into(),
            display_name: "IMB".into(),
            holidays: Some(v1::Holidays { days: vec![day] }),
        });
        let request = v1::PutInstitutionRequest {
            institution,
            expected_revision,
            request_id,
            ..Default::default()
        };
        Ok(world.catalogue().await.put_institution(request).await?.into_inner().revision)
    })
    .await;
}

#[tokio::test]
async fn outdated_admission_rules_are_rejected() {
    let (world, _) = clinic("America/Mexico_City", 14).await;
    check_editors(&world, async |editor, expected_revision, request_id| {
        let request = v1::SetIntakeRequest {
            name: ROOM.into(),
            intake: Some(v1::Intake { automatic: editor == 1, ..Default::default() }),
            author: Some(OPERATOR),
            policy_version: None,
            expected_revision,
            request_id,
        };
        Ok(Referrals::new(world.channel(0).await).set_intake(request).await?.into_inner().revision)
    })
    .await;
}
