//! The kinds of dependent record, which are the table's columns, and how to read their state.

use super::world::{HERE, OTHER, PATIENT};
use crate::model::*;
use crate::state::{Care, State};

/// Declares [`Record`] from a table of `Name = "title", reader` rows.
macro_rules! records {
    ($($name:ident = $title:literal, $read:ident;)*) => {
        /// A kind of record that depends on a person, a consent or a facility.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Record {
            $($name,)*
        }

        impl Record {
            pub const ALL: &[Self] = &[$(Self::$name,)*];
            pub const TITLES: &[&str] = &[$($title,)*];

            /// Describes the patient's record of this kind in the manual's words.
            pub fn read(self, state: &State) -> &'static str {
                match self {
                    $(Self::$name => $read(state),)*
                }
            }
        }
    };
}

records! {
    Booking = "Booking", booking;
    Referral = "Referral", referral;
    WaitingEntry = "Waiting-list entry", waiting_entry;
    Study = "Study", study;
    StudyResult = "Study result", study_result;
    Line = "Prescription line", line;
    Stock = "Packs in stock", stock;
    Document = "Requested document", document;
    Emergency = "Emergency in transit", emergency;
}

/// Assigns every field of a struct to its columns. The pattern has no `..`, so a new field does not
/// compile until it is listed.
macro_rules! columns {
    ($type:ident { $($($field:ident)+ => [$($record:ident),*],)* }) => {
        const _: fn(&$type) -> &[Record] =
            |$type { $($($field: _,)+)* }| &[$($(Record::$record,)*)*];
    };
}

columns!(State {
    commitments next_commitment commitments_by_person series ended next_ended => [Booking],
    beds_by_sender envelopes envelope_bytes envelopes_by_person => [Booking],
    referrals => [Referral, Emergency],
    waiting => [WaitingEntry],
    // Listed field by field below.
    care services => [],
    // The gateway's table covers these.
    codes cancelled_visits => [],
    // The tests of a restore cover this.
    worklist => [],
    // The gateway's sign-in tests cover these.
    sign_in_codes => [],
    // The tests of sessions cover these.
    device_sessions => [],
    // Readers resolve an entry's patient; the gateway's offline tests cover that.
    offline => [],
    // The changes themselves are made to these.
    people details calendars legal_bases institutions directory facilities changes => [],
    justifications_by_author => [],
    agendas next_agenda agendas_by_practitioner availability clinic_work_due called_off_beds => [],
    // These concern no patient.
    moment revision incarnation level journal restorations catalogue_revision presence => [],
    display_names accounts revocations deadlines requests opt_outs replies => [],
    regulation_centres merged_facilities => [],
});

columns!(Care {
    studies => [Study],
    // The tests of pending visits cover this.
    pending_series => [],
    lines reserved waiting shortages => [Line],
    medicines claves pharmacies positions offers_due => [Stock],
    documents requests attachments envelope_bytes => [Document, StudyResult],
});

columns!(Service {
    waiting => [WaitingEntry],
    ward agendas => [Booking],
    facility code profile status intake intake_changed unreliability timetable attendance => [],
});

/// Returns the ID under which staff now find the patient.
fn patient(state: &State) -> PersonId {
    state.people.person(PATIENT).map_or(PATIENT, |(id, _)| id)
}

fn booking(state: &State) -> &'static str {
    let mut live = state.live_commitments_of_person(patient(state));
    let Some(id) = live.next() else { return "cancelled" };
    assert_eq!(live.next(), None, "the patient has one booking");
    appointment(state, id)
}

fn appointment(state: &State, id: CommitmentId) -> &'static str {
    match state.find_commitment(id).unwrap().place {
        _ if state.undecided_bookings_of(patient(state)).any(|it| it == id) => "patient decides",
        _ if state.is_stranded(id) => "to rebook",
        Place::Slot(SlotId { index: 5, .. }) => "booked",
        _ => "moved",
    }
}

fn referral(state: &State) -> &'static str {
    let open = state.referrals.open_referrals_of(patient(state)).next();
    match open.map(|(_, referral)| (referral.stage, referral.commitment)) {
        None => "closed",
        Some((Stage::Searching, None)) => "searching",
        Some((Stage::Accepted, Some(id))) => appointment(state, id),
        other => panic!("unexpected referral: {other:?}"),
    }
}

fn emergency(state: &State) -> &'static str {
    let mut open = state.referrals.open_referrals_of(patient(state));
    let Some((_, referral)) = open.next() else { return "closed" };
    assert!(open.next().is_none(), "the patient has one referral");
    let ward = state.destination(referral).and_then(|id| state.services.get(id.0.into()));
    match ward.map(|ward| ward.facility) {
        None => "searching",
        Some(_) if referral.escalated.is_some() => "sender alerted",
        Some(HERE) => "booked",
        Some(_) => "moved",
    }
}

fn waiting_entry(state: &State) -> &'static str {
    match state.waiting_entries_of(patient(state)).first() {
        None => "removed",
        Some((service, entry)) if state.latest_offer_start(*service, entry) < entry.latest => {
            "earlier slots only"
        }
        Some((_, entry)) if state.offered_hold(entry, state.moment).is_some() => "offered",
        Some(_) => "waiting",
    }
}

fn study(state: &State) -> &'static str {
    let Some((_, study)) = state.rows_of(&state.care.studies, patient(state)).pop() else {
        return "deleted";
    };
    match state.study_status(&study, state.moment) {
        StudyStatus::Booked => appointment(state, study.visit),
        StudyStatus::Cancelled => "cancelled",
        status if status.needs_rebooking() => "to rebook",
        other => panic!("unexpected study: {other:?}"),
    }
}

fn study_result(state: &State) -> &'static str {
    request(state, OTHER).unwrap_or("deleted")
}

fn document(state: &State) -> &'static str {
    let is_listed = !state.rows_of(&state.care.documents, patient(state)).is_empty();
    request(state, FacilityId(1)).unwrap_or(if is_listed { "request again" } else { "deleted" })
}

/// Describes the request on the custodian's worklist.
fn request(state: &State, first_reader: FacilityId) -> Option<&'static str> {
    let custodian = state.surviving_facility(HERE);
    let (_, request) = state.rows_at(&state.care.requests, custodian, 0).next()?;
    Some(match request {
        _ if request.declined => "declined",
        _ if state.request_basis(request, state.moment).is_err() => "blocked",
        _ if request.is_fetched() => "fetched",
        _ if request.envelope.is_some() => "to fetch",
        _ if custodian != HERE || request.reader != first_reader => "moved",
        _ => "owed",
    })
}

fn line(state: &State) -> &'static str {
    let Some((_, line)) = state.rows_of(&state.care.lines, patient(state)).pop() else {
        return "deleted";
    };
    match (line.status, line.reservation.map(|reservation| reservation.pharmacy)) {
        (LineStatus::Open, Some(HERE)) => "reserved",
        (LineStatus::Open, Some(OTHER)) => "moved",
        (LineStatus::Open, None) => "waiting",
        (LineStatus::Cancelled, None) => "cancelled",
        other => panic!("unexpected line: {other:?}"),
    }
}

/// Describes the pharmacy's nine packs, of which three were reserved.
fn stock(state: &State) -> &'static str {
    match [HERE, OTHER].map(|id| state.available_packs(id, MedicineId(0), state.moment)) {
        [6, _] => "reserved",
        [9, _] => "freed",
        [0, 6] => "moved",
        [0, 0] => "withdrawn",
        other => panic!("unexpected stock: {other:?}"),
    }
}
