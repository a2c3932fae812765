//! An undo shows its effects first, finishes its job, and can itself be undone.

mod facts;
mod operator;
mod property;

use crate::people::consent::HOSPITAL;
use crate::world::hospital;
use api::v1;
use facts::Facts;
use input::policy::example_pathways;
use operator::{Operator, room};
use v1::change_effect::Kind;
use v1::kept_record::{Field, Kind as Record, Obstacle};

fn effects(preview: &v1::PreviewChangeResponse) -> Vec<(Kind, u64)> {
    preview.effects.iter().map(|effect| (effect.kind(), effect.count)).collect()
}

fn kept(kind: Record, subject: &str, fields: &[Field], obstacle: Obstacle) -> v1::KeptRecord {
    v1::KeptRecord {
        kind: kind.into(),
        subject: subject.into(),
        fields: fields.iter().map(|field| (*field).into()).collect(),
        obstacle: obstacle.into(),
        held_by: 0,
        count: 1,
    }
}

#[tokio::test]
async fn undo_of_a_policy_shows_the_pathways_that_it_removes() {
    let mut operator = Operator::start().await;
    let id = operator.put_policy(example_pathways()).await;

    let preview = operator.preview(id, false).await;
    assert_eq!(effects(&preview), [(Kind::PathwaysRemoved, example_pathways().len() as u64)]);
    assert_eq!(preview.policy.map(|policy| policy.pathways), Some(Vec::new()));
}

#[tokio::test]
async fn undo_restores_the_fields_that_no_later_change_wrote_and_names_the_others() {
    let mut operator = Operator::start().await;
    let position = Some(v1::Position { latitude: 17.46, longitude: -96.72 });
    let row = |telephone: &str| v1::FacilityRecord {
        position,
        telephone: telephone.into(),
        ..hospital(HOSPITAL, 8)
    };
    let wrong = operator.import(vec![row("9510000001")]).await;
    let held_by = operator.import(vec![row("9510000002")]).await;

    let preview = operator.preview(wrong, false).await;
    assert_eq!(effects(&preview), [(Kind::FacilitiesChanged, 1), (Kind::FacilitiesMoved, 1)]);
    let name = format!("facilities/{HOSPITAL}");
    let telephone = kept(Record::Profile, &name, &[Field::Telephone], Obstacle::Change);
    assert_eq!(operator.undo(wrong, false).await.kept, [v1::KeptRecord { held_by, ..telephone }]);

    operator.undo(held_by, false).await;
    assert_eq!(operator.undo(wrong, false).await.kept, []);
}

#[tokio::test]
async fn kept_coverages_are_counted_and_name_nobody() {
    let mut operator = Operator::start().await;
    let first = operator.feed(v1::Coverage::Active).await;
    let held_by = operator.feed(v1::Coverage::Suspended).await;

    let coverage = kept(Record::Coverages, "institutions/IMB", &[], Obstacle::Change);
    assert_eq!(operator.undo(first, false).await.kept, [v1::KeptRecord { held_by, ..coverage }]);
}

#[tokio::test]
async fn undo_of_a_holiday_gives_its_appointments_their_slots_back() {
    let mut operator = Operator::start().await;
    operator.publish(HOSPITAL, [8, 10]).await.expect("publish the hours");
    operator.book_first_slot(HOSPITAL).await.expect("a free slot");
    let before = Facts::of(&operator.view());
    let id = operator.put_institution("Institución IMB", Some(3)).await;
    operator.recompute_all().await;

    let preview = operator.preview(id, false).await;
    let expected =
        [(Kind::HolidaysChanged, 1), (Kind::SlotsOpened, 2), (Kind::BookingsRestored, 1)];
    assert_eq!(effects(&preview), expected);
    operator.undo(id, false).await;
    assert_eq!(Facts::of(&operator.view()), before);

    let undo = operator.list().await[0].id;
    let slots = kept(Record::Slots, &room(HOSPITAL), &[], Obstacle::Bookings);
    assert_eq!(operator.undo(undo, false).await.kept, [slots]);
    let preview = operator.preview(undo, true).await;
    assert_eq!(effects(&preview), [(Kind::SlotsRemoved, 2), (Kind::BookingsStranded, 1)]);
}

#[tokio::test]
async fn undo_of_a_time_zone_moves_the_slots_back() {
    let mut operator = Operator::start().await;
    operator.publish(HOSPITAL, [8, 10]).await.expect("publish the hours");
    let before = Facts::of(&operator.view());
    let row =
        v1::FacilityRecord { time_zone: "America/Hermosillo".into(), ..hospital(HOSPITAL, 8) };
    let id = operator.import(vec![row]).await;
    operator.recompute_all().await;

    assert_eq!(operator.undo(id, false).await.kept, []);
    assert_eq!(Facts::of(&operator.view()), before);
}

#[tokio::test]
async fn undo_of_hours_strands_no_appointment_unless_it_is_told_to() {
    let mut operator = Operator::start().await;
    operator.publish(HOSPITAL, [8, 10]).await.expect("publish the hours");
    operator.book_first_slot(HOSPITAL).await.expect("a free slot");
    let wrong = operator.publish(HOSPITAL, [20, 22]).await.expect("publish the wrong hours");
    operator.book_first_slot(HOSPITAL).await.expect("a free slot");

    let hours = kept(Record::Hours, &room(HOSPITAL), &[Field::Shifts], Obstacle::Bookings);
    assert_eq!(operator.undo(wrong, false).await.kept, [hours]);

    let preview = effects(&operator.preview(wrong, true).await);
    assert_eq!(preview[3..], [(Kind::BookingsStranded, 1), (Kind::BookingsRestored, 1)]);
    assert_eq!(operator.undo(wrong, true).await.kept, []);
}
