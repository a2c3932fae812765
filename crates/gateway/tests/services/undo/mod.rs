//! An undo shows its effects first, finishes its job, and can itself be undone.

mod facts;
mod operator;
mod property;

use crate::people::consent::{HOSPITAL, policy};
use crate::world::hospital;
use api::v1;
use facts::Facts;
use input::policy::example_pathways;
use ledger::model::CommitmentId;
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
        count: 1,
        ..Default::default()
    }
}

/// Adds the newest booking to a record, as the one appointment in its way.
fn blocked_by_last_booking(operator: &Operator, record: v1::KeptRecord) -> v1::KeptRecord {
    let view = operator.view();
    let (id, booking) = view.commitments_from(CommitmentId(0)).last().expect("a booking");
    let appointment = v1::BlockingAppointment {
        name: api::names::booking_name(id),
        slot_start_time: api::time::timestamp(view.slot_start_of(booking.place)),
        time_zone: "America/Mexico_City".into(),
    };
    v1::KeptRecord { appointments: vec![appointment], appointment_count: 1, ..record }
}

#[tokio::test]
async fn finished_undo_names_the_changes_that_undid_and_redid_it() {
    let mut operator = Operator::start().await;
    let id = operator.put_policy(example_pathways()).await;
    assert_eq!(operator.preview(id, false).await.finished_undos, [0; 0]);

    let undo = operator.undo(id, false).await.revision;
    assert_eq!(operator.preview(id, false).await.finished_undos, [undo]);
    let redo = operator.undo(undo, false).await.revision;
    assert_eq!(operator.preview(id, false).await.finished_undos, [undo, redo]);
}

#[tokio::test]
async fn partial_undo_of_a_policy_names_each_setting_with_its_holder() {
    let mut operator = Operator::start().await;
    let with =
        |credential_days, journal_days| v1::Policy { credential_days, journal_days, ..policy() };
    let wrong = operator
        .replace_policy(v1::Policy { pathways: example_pathways(), ..with(10, 4_000) })
        .await;
    let first = operator
        .replace_policy(v1::Policy { pathways: example_pathways(), ..with(20, 4_000) })
        .await;
    let second = operator
        .replace_policy(v1::Policy { pathways: example_pathways(), ..with(20, 5_000) })
        .await;

    let kept = operator.undo(wrong, false).await.kept;
    let held = Vec::from_iter(kept.iter().map(|it| (it.settings.concat(), it.held_by)));
    assert_eq!(held, [("credential_days".into(), first), ("journal_days".into(), second)]);
}

#[tokio::test]
async fn undo_of_a_policy_shows_the_pathways_that_it_removes() {
    let mut operator = Operator::start().await;
    let disabled_pathways = example_pathways().iter().map(|rule| rule.pathway).collect();
    operator.replace_policy(v1::Policy { disabled_pathways, ..policy() }).await;
    let id = operator.put_policy(Vec::new()).await;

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
        [(Kind::SlotsOpened, 2), (Kind::BookingsRestored, 1), (Kind::HolidaysRemoved, 1)];
    assert_eq!(effects(&preview), expected);
    assert_eq!(preview.effects[2].dates, [operator.date(3)]);
    operator.undo(id, false).await;
    assert_eq!(Facts::of(&operator.view()), before);

    let undo = operator.list().await[0].id;
    let slots = kept(Record::Slots, &room(HOSPITAL), &[], Obstacle::Bookings);
    assert_eq!(operator.undo(undo, false).await.kept, [blocked_by_last_booking(&operator, slots)]);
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
    assert_eq!(operator.undo(wrong, false).await.kept, [blocked_by_last_booking(&operator, hours)]);

    let preview = effects(&operator.preview(wrong, true).await);
    assert_eq!(preview[3..], [(Kind::BookingsStranded, 1), (Kind::BookingsRestored, 1)]);
    assert_eq!(operator.undo(wrong, true).await.kept, []);
}
