//! What needs a citizen's attention.

use super::family;
use crate::components::booking::{self, BookingView};
use crate::components::{consent, datetime};
use crate::limits::RESULT_NOTICE_SECONDS;
use crate::request::calls::reference_by_id;
use crate::request::context::RequestContext;
use crate::ui::{self, Item, Tag};
use api::v1::{self, CommitmentStatus as Status};
use i18n::{Message, t};
use prost_types::Timestamp;

/// Something that a patient has to do or to know.
pub struct Matter {
    text: Message,
    page: String,
    subject: Option<String>,
    /// The deadline and its time zone.
    due: Option<(Timestamp, String)>,
}

impl Matter {
    /// Returns what a visit needs from its patient, if anything.
    pub fn of_visit(context: &RequestContext<'_>, visit: &BookingView) -> Option<Self> {
        let entry = &visit.commitment;
        let is_own_hold = entry.status() == Status::Held && entry.referral.is_empty();
        let (text, due) = if is_own_hold || visit.pending_consent_request().is_some() {
            (t!("web-citizen-needs-answer"), entry.deadline_time)
        } else if let Some(due) = decision_deadline(entry) {
            (t!("web-citizen-needs-answer"), Some(due))
        } else if entry.stranded {
            (t!("web-citizen-must-rescheduled"), entry.slot_start_time)
        } else if entry.study_needs_rebooking {
            (t!("web-citizen-check-studies"), entry.slot_start_time)
        } else {
            return None;
        };

        let subject = Some(context.kind_label(visit.kind()));
        let due = due.map(|time| (time, visit.zone().to_owned()));
        Some(Self { text, page: booking::url(entry.id), subject, due })
    }

    /// Returns a sort key that puts the nearest deadline first.
    pub fn urgency(&self) -> i64 {
        self.due.as_ref().map_or(i64::MAX, |(time, _)| time.seconds)
    }

    /// Renders a link to the matter, which concerns `relative` or else the page's own patient.
    pub fn row(&self, context: &RequestContext<'_>, relative: Option<&family::Relative>) -> Item {
        let url = relative.map_or_else(|| self.page.clone(), |it| it.url(&self.page));
        let due = self.due.as_ref().map(|(time, zone)| context.deadline(*time, zone).clock);
        let name = ui::optional(relative.map(family::Relative::label));

        Item::link(context.translate(self.text), url)
            .meta(&[&name, &ui::optional(self.subject.as_ref())])
            .detail(ui::optional(due.map(Tag::pending)))
    }
}

/// Returns by when the patient must keep or release a booking whose legal basis has ended.
pub fn decision_deadline(booking: &v1::Commitment) -> Option<Timestamp> {
    let due = booking.undecided_time?;
    Some(booking.slot_start_time.filter(|start| start.seconds < due.seconds).unwrap_or(due))
}

/// Fetches a patient's matters other than visits. A failed call must not hide their appointments,
/// so the page only reports its matters as unavailable.
pub async fn fetch(
    context: &RequestContext<'_>,
    permissions: &v1::GetPermissionsResponse,
    lacks_contact: bool,
) -> Vec<Matter> {
    let is_available = |page| family::is_page_available(context, page);
    let mut matters = Vec::new();
    let mut add = |is_pending: bool, text, page, due| {
        if is_pending && is_available(page) {
            matters.push(Matter { text, page: page.to_owned(), subject: None, due });
        }
    };

    if is_available("documents")
        && let Some(response) = context.optional(
            t!("web-unavailable-results"),
            rpc!(context, Documents.get_attachments(GetAttachmentsRequest {})),
        )
    {
        let age = |time| context.now.seconds_since(datetime::moment(time));
        let mut files = response.attachments;
        files.retain(|file| file.create_time.is_some_and(|it| age(it) < RESULT_NOTICE_SECONDS));
        let changed = files.iter().filter(|file| file.withdrawn || file.correction).count();
        add(changed > 0, t!("web-citizen-pending-correction"), "documents", None);
        add(changed < files.len(), t!("web-citizen-pending-result"), "documents", None);
    }

    let person = reference_by_id(&context.caller.person);
    if is_available("medicines")
        && let Some(response) = context.optional(
            t!("web-unavailable-medicines"),
            rpc!(context, Medicines.list_lines(ListLinesRequest { person })),
        )
    {
        let pickups = response.lines.iter().filter_map(|line| {
            let reservation = line.reservation.as_ref()?;
            Some((reservation.expire_time?, reservation.pharmacy.as_ref()?.time_zone.clone()))
        });
        let due = pickups.min_by_key(|(time, _)| time.seconds);
        let is_owed = response.lines.iter().any(|line| line.status() == v1::LineStatus::Waiting);
        add(due.is_some(), t!("web-citizen-pending-pickup"), "medicines", due);
        add(is_owed, t!("web-citizen-pending-stock"), "medicines", None);
    }

    let mut usable = permissions.consents.iter().filter(|it| consent::is_usable(context, it));
    let needs_review = usable.any(consent::is_staff_recorded);
    let is_waiting = !permissions.waiting_services.is_empty();
    let expects_messages = is_waiting || !permissions.commitments.is_empty();
    add(needs_review, t!("web-citizen-staff-recorded-consents"), "permissions", None);
    add(lacks_contact && expects_messages, t!("web-citizen-pending-contact"), "details", None);
    add(is_waiting, t!("web-citizen-pending-list"), "waiting", None);
    matters
}
