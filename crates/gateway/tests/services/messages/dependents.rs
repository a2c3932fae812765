//! Makes every [`Change`], and compares what happens to messages, links, codes and the call list
//! with the table in the manual.

use super::change::Change;
use super::clinic::{
    CLINIC, Clinic, FACILITY, NEW_PHONE, OPERATOR, PHONE, ROOM, Sms, accepted, in_days, reference,
    slot, text,
};
use crate::world::request_id;
use api::convert::request::author_message;
use api::v1;
use api::v1::medicine_service_client::MedicineServiceClient;
use futures::StreamExt;
use ledger::Operation;
use ledger::model::{
    Channel, CommitmentId, ConsentId, Disposition, Ending, FacilityId, LineId, Moment, PersonId,
};
use ledger::operations::{
    AnswerLink, Cancel, CancelLine, CloseFacility, CloseService, Correct, Dispense,
    EndRepresentation, ErasePerson, JoinWaiting, MergeFacility, MergePersons, RecordCall,
    RecordDeath, ReleaseLine, ReopenFacility, RevokeConsent, Transfer, UndoDispense,
};
use std::time::Duration;

const MANUAL: &str = include_str!("../../../../cupo/docs/dependent-records.md");

/// The slot of both patients' appointments. Only one slot is earlier.
const BOOKED_SLOT: u16 = 1;

/// The manual's name for each message, by the words that identify it.
const TOPICS: [(&str, &str); 7] = [
    ("no longer set aside", "packs released"),
    ("is set aside at Hospital", "packs reserved"),
    ("new appointment", "booked"),
    ("has changed", "moved"),
    ("going ahead", "stands"),
    ("was cancelled", "cancelled"),
    ("no longer available", "offer ended"),
];

/// A patient with a guardian, an appointment that staff have told them of, and reserved packs.
#[derive(Clone, Copy)]
struct Patient {
    person: PersonId,
    guardian: PersonId,
    consent: ConsentId,
    commitment: CommitmentId,
    line: LineId,
    has_phone: bool,
}

impl Patient {
    async fn create(clinic: &Clinic, change: Change, has_phone: bool) -> Self {
        let person = clinic.register().await;
        let guardian = clinic.register().await;
        clinic.represent(person, guardian).await;
        if has_phone {
            clinic.set_phone(if is_for_guardian(change) { guardian } else { person }, PHONE).await;
        }
        let consent = clinic.grant_consent(person).await;
        let commitment = clinic.book(person, &[BOOKED_SLOT]).await;
        clinic.apply(Operation::RecordCall(RecordCall { commitment, reached: true })).await;
        let line = clinic.reserve_medicine(person).await;
        Self { person, guardian, consent, commitment, line, has_phone }
    }

    async fn undergo(&mut self, clinic: &Clinic, change: Change) {
        let Self { person, guardian, commitment, line, .. } = *self;
        let operation = match change {
            Change::Death | Change::DeathUndone => {
                let mistake = (change == Change::DeathUndone).then(|| text("wrong record"));
                Operation::RecordDeath(RecordDeath { person, mistake })
            }
            Change::PersonMerged => {
                let into = clinic.register().await;
                Self { person: into, ..*self }.set_phone(clinic, NEW_PHONE).await;
                Operation::MergePersons(MergePersons { duplicate: person, into })
            }
            Change::PersonErased => {
                self.revoke_consent(clinic, Disposition::Keep).await;
                self.wait_for(clinic, "no longer set aside").await;
                Operation::ErasePerson(ErasePerson { person })
            }
            Change::ConsentRevoked => {
                return self.revoke_consent(clinic, Disposition::Release).await;
            }
            Change::ConsentGrantedAgain => {
                self.consent = clinic.grant_consent(person).await;
                return;
            }
            Change::RepresentationEnded => {
                Operation::EndRepresentation(EndRepresentation { person, representative: guardian })
            }
            Change::RepresentationRestored => return clinic.represent(person, guardian).await,
            Change::PhoneChanged => return self.set_phone(clinic, NEW_PHONE).await,
            Change::PhoneChangedBack => return self.set_phone(clinic, PHONE).await,
            Change::FacilityClosed | Change::FacilityMerged | Change::ServiceClosed => {
                Operation::Cancel(Cancel { commitment })
            }
            Change::FacilityReopened | Change::ServiceReopened => return,
            Change::Moved => return self.move_to(clinic, 3).await,
            Change::MovedBack => return self.move_to(clinic, BOOKED_SLOT).await,
            Change::Cancelled => {
                clinic.apply(Operation::CancelLine(CancelLine { line })).await;
                Operation::Cancel(Cancel { commitment })
            }
            Change::CancellationUndone => {
                clinic.reserve_medicine(person).await;
                let ended = Some(Ending::Cancelled);
                Operation::Correct(Correct { commitment, ended, reason: text("mistake") })
            }
            Change::Declined => {
                self.answer_offer(clinic, false).await;
                Operation::ReleaseLine(ReleaseLine { line, out_of_stock: None })
            }
            Change::Corrected => {
                let handover = Dispense { line, pharmacy: FACILITY, packs: 5, collector: None };
                clinic.apply(Operation::Dispense(handover)).await;
                Operation::UndoDispense(UndoDispense { line, pharmacy: FACILITY, number: line.0 })
            }
            Change::OfferAccepted => return self.answer_offer(clinic, true).await,
        };
        clinic.apply(operation).await;
    }

    async fn set_phone(&self, clinic: &Clinic, phone: &str) {
        if self.has_phone {
            clinic.set_phone(self.person, phone).await;
        }
    }

    async fn wait_for(&self, clinic: &Clinic, words: &str) {
        if self.has_phone {
            clinic.take_sms(PHONE, words).await;
        }
    }

    async fn move_to(&mut self, clinic: &Clinic, index: u16) {
        let candidates = vec![slot(index)];
        let transfer = Transfer {
            commitment: self.commitment,
            candidates,
            arrival_seconds: 0,
            routes: None,
            options: None,
        };
        self.commitment = clinic.grant(Operation::Transfer(transfer)).await;
    }

    async fn revoke_consent(&self, clinic: &Clinic, bookings: Disposition) {
        let revoke = RevokeConsent {
            consent: self.consent,
            bookings: Some(bookings),
            channel: Channel::App,
            witness: None,
        };
        clinic.apply_as(self.person, Operation::RevokeConsent(revoke)).await;
    }

    async fn answer_offer(&self, clinic: &Clinic, confirms: bool) {
        let person = self.person;
        let join = JoinWaiting {
            service: ROOM,
            person,
            earliest: Moment::ZERO,
            latest: in_days(9),
            hours: Default::default(),
        };
        clinic.apply(Operation::JoinWaiting(join)).await;
        let offer = || {
            let view = clinic.world.nodes[0].replica.view();
            view.service(ROOM)?.waiting_entries().iter().find(|entry| entry.person == person)?.hold
        };
        for _ in 0..600 {
            if let Some(commitment) = offer() {
                self.wait_for(clinic, "A slot is available").await;
                let answer = AnswerLink { commitment, confirms, reply: None };
                clinic.apply_as(person, Operation::AnswerLink(answer)).await;
                return;
            }
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
        panic!("the waiting list offered no slot");
    }
}

const fn is_for_guardian(change: Change) -> bool {
    matches!(change, Change::RepresentationEnded | Change::RepresentationRestored)
}

/// Returns the change that this one undoes.
const fn undone_by(change: Change) -> Option<Change> {
    Some(match change {
        Change::DeathUndone => Change::Death,
        Change::ConsentGrantedAgain => Change::ConsentRevoked,
        Change::RepresentationRestored => Change::RepresentationEnded,
        Change::PhoneChangedBack => Change::PhoneChanged,
        Change::FacilityReopened => Change::FacilityClosed,
        Change::ServiceReopened => Change::ServiceClosed,
        Change::MovedBack => Change::Moved,
        Change::CancellationUndone => Change::Cancelled,
        _ => return None,
    })
}

async fn change_catalogue(clinic: &Clinic, change: Change) {
    let operation = match change {
        Change::FacilityClosed => Operation::CloseFacility(CloseFacility { facility: FACILITY }),
        Change::FacilityReopened => {
            Operation::ReopenFacility(ReopenFacility { facility: FACILITY })
        }
        Change::FacilityMerged => {
            Operation::MergeFacility(MergeFacility { duplicate: FACILITY, into: FacilityId(1) })
        }
        Change::ServiceClosed => Operation::CloseService(CloseService { service: ROOM }),
        Change::ServiceReopened => return clinic.add_facility("OCIMB000010").await,
        _ => return,
    };
    clinic.apply(operation).await;
}

/// Returns the cells of a change's row in the manual.
fn documented_row(change: Change) -> Vec<&'static str> {
    let (_, section) = MANUAL.split_once("## Messages, links").expect("the section exists");
    let start = format!("| {} |", change.title());
    let row = section.lines().find_map(|line| line.strip_prefix(&start));
    row.unwrap_or_else(|| panic!("no row for {change:?}"))
        .split_terminator('|')
        .map(str::trim)
        .collect()
}

/// Returns the last message about the appointment, and the last about the medicine.
fn last_messages(clinic: &Clinic) -> Vec<Sms> {
    let last =
        |is_pickup| clinic.inbox().into_iter().rfind(|sms| (sms.kind == "pickup") == is_pickup);
    [false, true].into_iter().filter_map(last).collect()
}

fn messages_cell(clinic: &Clinic) -> String {
    let describe = |sms: &Sms| {
        let topic = TOPICS.iter().find(|(words, _)| sms.text.contains(words));
        let recipient = if sms.to == NEW_PHONE { " (new phone)" } else { "" };
        format!("{}{recipient}", topic.map_or(&*sms.text, |(_, name)| name))
    };
    let all: Vec<_> = last_messages(clinic).iter().map(describe).collect();
    if all.is_empty() { "none".to_owned() } else { all.join(", ") }
}

pub async fn call_list(clinic: &Clinic) -> Vec<v1::Delivery> {
    let request = v1::ListDeliveriesRequest {
        parent: CLINIC.into(),
        unreached_only: true,
        ..Default::default()
    };
    let response = clinic.messages().await.list_deliveries(request).await;
    response.expect("list the calls").into_inner().deliveries
}

/// Describes the call list, and checks that recording the calls empties it.
async fn call_list_cell(clinic: &Clinic) -> &'static str {
    let listed = call_list(clinic).await;
    for delivery in &listed {
        let request = v1::RecordCallRequest {
            name: delivery.name.clone(),
            reached: true,
            author: Some(author_message(OPERATOR)),
            request_id: request_id(),
            ..Default::default()
        };
        clinic.messages().await.record_call(request).await.expect("record the call");
    }
    assert_eq!(call_list(clinic).await, []);
    match listed.first().map(v1::Delivery::kind) {
        None => "no",
        Some(v1::MessageKind::Cancellation) => "cancellation",
        Some(v1::MessageKind::Change) => "change",
        Some(_) => "appointment",
    }
}

async fn link_cell(clinic: &Clinic, sms: &Sms) -> &'static str {
    let status = clinic.open_link(sms).await.map(|booking| booking.status());
    let request = v1::AnswerLinkRequest {
        token: sms.link_token().expect("a link"),
        answer: v1::answer_link_request::Answer::Confirm.into(),
        request_id: request_id(),
        ..Default::default()
    };
    let answer = clinic.messages().await.answer_link(request).await;
    assert_eq!(answer.is_ok(), status == Some(v1::CommitmentStatus::Booked), "{answer:?}");
    match status {
        None => "rejected",
        Some(v1::CommitmentStatus::Booked) => "works",
        Some(v1::CommitmentStatus::Transferred) => "shows the move",
        Some(_) => "shows the end",
    }
}

fn calendar_cell(before: &v1::CalendarEntry, after: Option<&[v1::CalendarEntry]>) -> &'static str {
    match after {
        None => "rejected",
        Some([]) => "entry removed",
        Some([entry]) if entry == before => "unchanged",
        Some([entry]) if entry.uid == before.uid && entry.sequence > before.sequence => {
            "entry updated"
        }
        Some(_) => "another entry",
    }
}

async fn pickup_code_cell(clinic: &Clinic, line: LineId, sms: &Sms) -> &'static str {
    let request = v1::DispenseLineRequest {
        name: api::names::numbered_name(line),
        facility: CLINIC.into(),
        packs: 1,
        pickup_code: sms.pickup_code().expect("a code"),
        author: Some(author_message(OPERATOR)),
        request_id: request_id(),
        ..Default::default()
    };
    let mut client = MedicineServiceClient::new(clinic.world.channel(0).await);
    let reasons =
        ["PICKUP_CODE_WRONG", "LINE_CLOSED", "NOT_RESERVED", "UNKNOWN_LINE", "FACILITY_CLOSED"];
    accepted(client.dispense_line(request).await, &reasons).map_or("rejected", |_| "works")
}

async fn send_one_time_code(clinic: &Clinic, person: PersonId) -> String {
    let request = v1::SendCodeRequest {
        person: reference(person),
        code_use: v1::send_code_request::Use::ConfirmPhone.into(),
        author: Some(author_message(OPERATOR)),
        request_id: request_id(),
        ..Default::default()
    };
    clinic.messages().await.send_code(request).await.expect("send the code");
    clinic.take_sms(PHONE, "is your code").await.text[..6].to_owned()
}

async fn one_time_code_cell(clinic: &Clinic, person: PersonId, code: String) -> &'static str {
    let request = v1::ConfirmPhoneRequest {
        person: reference(person),
        one_time_code: code,
        author: Some(author_message(OPERATOR)),
        request_id: request_id(),
        ..Default::default()
    };
    let reasons = ["CODE_WRONG", "PERSON_DIED", "PERSON_ERASED", "PHONE_MISSING"];
    let response = clinic.messages().await.confirm_phone(request).await;
    accepted(response, &reasons).map_or("rejected", |_| "works")
}

/// Makes a change in a new cluster. Returns the observed row if it differs from the manual's.
async fn check_row(change: Change) -> Option<String> {
    let clinic = &Clinic::start().await;
    let mut patient = Patient::create(clinic, change, true).await;
    let mut without_phone = Patient::create(clinic, change, false).await;
    let confirmation = clinic.take_sms(PHONE, "new appointment").await;
    let pickup = clinic.take_sms(PHONE, "is set aside").await;
    let recipient = if is_for_guardian(change) { patient.guardian } else { patient.person };
    let code = send_one_time_code(clinic, recipient).await;
    let secret = clinic.share_calendar(patient.person).await;
    let entry = clinic.calendar(&secret).await.expect("a valid secret").remove(0);

    for step in undone_by(change).into_iter().chain([change]) {
        patient.undergo(clinic, step).await;
        without_phone.undergo(clinic, step).await;
        change_catalogue(clinic, step).await;
        // Wait for the expected messages, and then for any that should not come.
        for _ in 0..300 {
            if messages_cell(clinic) != documented_row(step)[0] {
                tokio::time::sleep(Duration::from_millis(100)).await;
            }
        }
        clinic.wait_until_all_sent().await;
    }

    let calls = call_list_cell(clinic).await;
    let observed = [
        &*messages_cell(clinic),
        link_cell(clinic, &confirmation).await,
        calendar_cell(&entry, clinic.calendar(&secret).await.as_deref()),
        pickup_code_cell(clinic, patient.line, &pickup).await,
        one_time_code_cell(clinic, patient.person, code).await,
        calls,
    ];
    for sms in last_messages(clinic) {
        if sms.link_token().is_some() {
            assert_eq!(link_cell(clinic, &sms).await, "works", "{change:?}");
        } else if sms.pickup_code().is_some() {
            assert_eq!(pickup_code_cell(clinic, patient.line, &sms).await, "works", "{change:?}");
        }
    }
    (documented_row(change) != observed)
        .then(|| format!("| {} | {} |", change.title(), observed.join(" | ")))
}

#[tokio::test]
async fn every_change_has_its_documented_effects() {
    let rows = Change::ALL.iter().map(|change| Box::pin(check_row(*change)));
    // The clusters share one thread, so too many at once would miss their election deadlines.
    let results: Vec<_> = futures::stream::iter(rows).buffer_unordered(6).collect().await;
    let different: Vec<_> = results.into_iter().flatten().collect();
    assert!(different.is_empty(), "observed instead:\n{}", different.join("\n"));
}
