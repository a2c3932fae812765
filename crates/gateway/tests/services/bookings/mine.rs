//! A citizen's list of bookings, and the bookings that their changes return.

use super::appointments::change_request;
use crate::callers::{AuthenticatedNode, Connection, HOSPITAL};
use crate::people::consent::{OPERATOR, policy};
use crate::people::registry::{by_curp, curp};
use crate::tokens::{citizen, token_claims};
use crate::world::{book, leg, reason, request_id, ward};
use api::v1;
use api::v1::booking_service_client::BookingServiceClient as Bookings;
use api::v1::details_service_client::DetailsServiceClient as Details;
use api::v1::people_service_client::PeopleServiceClient as People;
use api::v1::staff_service_client::StaffServiceClient as Staff;
use auth::TokenClaims;
use ledger::model::Role;
use prost::bytes::Bytes;
use tonic::Request;
use uuid::Uuid;

const MOTHER: &str = "XEXA400413MOCXXX0";
const SON: &str = "XEXA700413HOCXXX0";

/// A clinic with adjacent slots of an hour, and a son who helps his mother.
struct Family {
    node: AuthenticatedNode,
    slots: Vec<v1::Slot>,
    operator: Connection,
    mother: Uuid,
    hers: Connection,
    son: Uuid,
    his: Connection,
}

impl Family {
    async fn new() -> Self {
        let node = AuthenticatedNode::new().await;
        let operator = node.connect_with_claims(&token_claims(1, Role::Operator));
        let policy = v1::Policy {
            details_days: 90,
            unaffiliated_institution_code: "IMB".into(),
            ..policy()
        };
        let put =
            change_request!(PutPolicyRequest { policy: Some(policy), author: Some(OPERATOR) });
        node.world.policies().await.put_policy(put).await.expect("the policy is valid");

        let (mother, hers) = citizen(&node, 8, MOTHER).await;
        let (son, his) = citizen(&node, 9, SON).await;
        let details = v1::PersonDetails { full_name: "Ana Muestra".into(), ..Default::default() };
        let name = change_request!(PutPersonDetailsRequest {
            person: by_curp(&curp(MOTHER)),
            details: Some(details)
        });
        Details::new(hers.clone()).put_person_details(name).await.expect("store her name");
        let add = change_request!(AddRepresentativeRequest {
            person: by_curp(&curp(MOTHER)),
            representative: by_curp(&curp(SON)),
            kind: v1::RepresentationKind::Helper.into()
        });
        People::new(operator.clone()).add_representative(add).await.expect("add a helper");

        let slots = publish_slots(&node).await;
        Self { node, slots, operator, mother, hers, son, his }
    }

    /// Books these slots together, and returns the name of the first booking.
    async fn book(&self, caller: &Connection, indexes: &[usize]) -> String {
        let legs = indexes.iter().map(|index| leg(&self.slots[*index].name)).collect();
        let booked =
            Bookings::new(caller.clone()).book(change_request!(BookRequest { legs: legs })).await;
        booked.expect("book").into_inner().grants.remove(0).name
    }
}

async fn publish_slots(node: &AuthenticatedNode) -> Vec<v1::Slot> {
    let service = format!("facilities/{HOSPITAL}/services/room");
    let shift = v1::Shift {
        weekdays: (1..=7).collect(),
        from_minute: 480,
        until_minute: 720,
        slot_minutes: 60,
        on_holidays: true,
        practitioner: 7,
        ..Default::default()
    };
    let mut capacity = node.world.capacity().await;
    let publish = change_request!(PublishScheduleRequest {
        service: service.clone(),
        shifts: vec![shift],
        horizon_days: Some(7)
    });
    capacity.publish_schedule(publish).await.expect("publish the schedule");

    let list = v1::ListSlotsRequest { parent: service, ..Default::default() };
    let mut slots = capacity.list_slots(list).await.expect("list the slots").into_inner().slots;
    // Keep the last three days, which are whole whatever the time is now.
    slots.split_off(slots.len() - 12)
}

/// Lists the entries, one per page.
async fn list(caller: &Connection, acting_for: Option<Uuid>) -> Vec<v1::MyBooking> {
    let mut all = Vec::new();
    let mut page_token = String::new();
    loop {
        let mut request =
            Request::new(v1::ListMyBookingsRequest { page_size: 1, page_token, consistency: None });
        if let Some(person) = acting_for {
            let person = person.to_string().parse().expect("plain text");
            request.metadata_mut().insert("x-cupo-person", person);
        }

        let page = Bookings::new(caller.clone()).list_my_bookings(request).await;
        let page = page.expect("list the bookings").into_inner();
        all.extend(page.bookings);
        page_token = page.next_page_token;
        if page_token.is_empty() {
            return all;
        }
    }
}

fn names(entries: &[v1::MyBooking]) -> Vec<&str> {
    entries.iter().map(|entry| &*entry.booking.as_ref().expect("a booking").name).collect()
}

#[tokio::test]
async fn list_has_the_familys_visits_in_order_with_their_details() {
    let family = Family::new().await;
    let doctor =
        v1::DisplayName { text: "Dra. Ejemplo".into(), room: "4".into(), practitioner: None };
    let put = change_request!(PutDisplayNameRequest {
        name: format!("facilities/{HOSPITAL}/practitioners/7"),
        display_name: Some(doctor)
    });
    Staff::new(family.operator.clone()).put_display_name(put).await.expect("name the doctor");
    let late = family.book(&family.his, &[8]).await;
    let long = family.book(&family.hers, &[4, 5]).await;
    let early = family.book(&family.his, &[0]).await;
    let bed = Bookings::new(family.hers.clone()).book(book(&ward(HOSPITAL))).await;
    let bed = bed.expect("book a bed").into_inner().grants.remove(0).name;

    let all = list(&family.his, None).await;

    assert_eq!(names(&all), [&bed, &early, &long, &late]);
    let [_, his, hers, _] = &all[..] else { panic!("there are four entries") };
    assert_eq!((&*his.person, &*his.relative_display_name), (&family.son.as_bytes()[..], ""));
    assert_eq!(hers.person, Bytes::copy_from_slice(family.mother.as_bytes()));
    assert_eq!(hers.relative_display_name, "Ana Muestra");
    assert_eq!(hers.start_time, family.slots[4].start_time);
    assert_eq!(hers.end_time, family.slots[5].end_time);
    assert_eq!(hers.time_zone, family.slots[4].time_zone);
    let facility = hers.facility.as_ref().expect("a facility");
    assert_eq!(facility.display_name, format!("Hospital {HOSPITAL}"));
    assert_eq!(hers.practitioner.as_ref().expect("a practitioner").text, "Dra. Ejemplo");
    let kind = hers.service_kind.and_then(|it| it.kind);
    assert_eq!(kind, Some(v1::service_kind::Kind::Outpatient(8)));

    assert_eq!(names(&list(&family.his, Some(family.mother)).await), [&bed, &long]);
    assert_eq!(names(&list(&family.hers, None).await), [&bed, &long]);
}

#[tokio::test]
async fn unverified_account_and_former_helper_see_no_more_than_theirs() {
    let family = Family::new().await;
    family.book(&family.hers, &[0]).await;
    let his = family.book(&family.his, &[4]).await;
    let person = api::convert::request::parse_person_id("", family.son.as_bytes()).expect("an ID");
    let claims = TokenClaims { person, verified: false, ..token_claims(10, Role::Citizen) };
    let unverified = family.node.connect_with_claims(&claims);
    assert_eq!(list(&unverified, None).await, []);
    let own = family.book(&unverified, &[8]).await;
    assert_eq!(names(&list(&unverified, None).await), [&own]);

    let remove = change_request!(RemoveRepresentativeRequest {
        person: by_curp(&curp(MOTHER)),
        representative: by_curp(&curp(SON))
    });
    People::new(family.operator.clone()).remove_representative(remove).await.expect("remove");
    assert_eq!(names(&list(&family.his, None).await), [&his, &own]);
}

#[tokio::test]
async fn confirmation_and_move_return_the_booking() {
    let family = Family::new().await;
    let mut bookings = Bookings::new(family.hers.clone());
    let hold = change_request!(CreateHoldRequest { legs: vec![leg(&family.slots[0].name)] });
    let held = bookings.create_hold(hold).await.expect("hold the slot").into_inner();
    assert_eq!(names(&list(&family.hers, None).await), [&held.grants[0].name]);

    let confirm = change_request!(ConfirmHoldRequest {
        name: held.grants[0].name.clone(),
        fencing: held.fencing
    });
    let confirmed = bookings.confirm_hold(confirm.clone()).await.expect("confirm").into_inner();
    let [booking] = &confirmed.bookings[..] else { panic!("{confirmed:?}") };
    assert_eq!(booking.name, format!("bookings/{}", held.grants[0].id));
    assert_eq!(booking.status(), v1::CommitmentStatus::Booked);
    assert_eq!(booking.slot_start_time, family.slots[0].start_time);
    assert_eq!(bookings.confirm_hold(confirm).await.expect("a retry").into_inner(), confirmed);

    let move_to = |index: usize| {
        let candidates = leg(&family.slots[index].name).candidates;
        change_request!(TransferBookingRequest {
            name: booking.name.clone(),
            candidates: candidates
        })
    };
    family.book(&family.his, &[1]).await;
    for (index, expected) in [(0, "SAME_SLOT"), (1, "TAKEN")] {
        let status = bookings.transfer_booking(move_to(index)).await.expect_err(expected);
        assert_eq!(reason(&status), expected);
    }

    let moved = bookings.transfer_booking(move_to(2)).await.expect("move").into_inner();
    let [new] = &moved.bookings[..] else { panic!("{moved:?}") };
    assert_eq!((&new.name, &new.transferred_from), (&moved.grants[0].name, &booking.name));
    assert_eq!(new.slot_start_time, family.slots[2].start_time);
}
