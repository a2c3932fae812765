//! The worklist of a restore, as it appears on the pages of wards, clinics and desks.

use super::layout;
use super::patients::PatientsByCase;
use super::staff::FacilityLabels;
use crate::limits::ROWS_MAX;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, none_if_forbidden};
use crate::request::fields::with;
use crate::ui::{self, Button, Card, Icon, Item, Notice};
use api::Order as _;
use api::convert::request::author_text;
use api::names::{NameField, last_segment};
use api::v1::recovery_item::Reason;
use api::v1::settle_recovery_item_request::Action;
use api::v1::{self, RecoveryItem};
use i18n::{Message, t};
use maud::{Html, html};
use output::edits::{Labels, describe_all};
use output::tables;
use serde::Deserialize;

/// The part of the worklist that a page shows.
#[derive(Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Part {
    /// Wards that must report, and bookings of beds.
    Beds,
    /// Appointments.
    Calls,
    /// Referrals.
    Referrals,
}

impl Part {
    /// Whether its page shows an item. Dropped changes are on every page, because their author may
    /// use only one.
    fn shows(self, item: &RecoveryItem) -> bool {
        match item.reason() {
            Reason::Dropped => true,
            Reason::ReferralLost => self == Self::Referrals,
            _ if item.slot_start_time.is_some() => self == Self::Calls,
            _ => self == Self::Beds,
        }
    }

    /// Returns the part's name in a form, and its page's address.
    const fn name_and_page(self) -> (&'static str, &'static str) {
        match self {
            Self::Beds => ("beds", "./"),
            Self::Calls => ("calls", "calls"),
            Self::Referrals => ("referrals", "./"),
        }
    }
}

async fn fetch(context: &RequestContext<'_>) -> Result<Vec<RecoveryItem>, PageError> {
    Ok(rpc_list!(
        context,
        Backups
            .list_recovery_items(ListRecoveryItemsRequest {
                parent: context.caller.facility.clone(),
                show_dismissed: true,
                consistency: context.read_consistency(),
            })
            .items
    ))
}

/// Renders a part of the facility's worklist, and returns whether a patient's item is open. Wards
/// and desks must keep working if the worklist cannot be read. It then counts as open, so that the
/// call list does not say that no patient needs a call.
pub async fn render(context: &RequestContext<'_>, part: Part) -> (Html, bool) {
    let fetched = none_if_forbidden(Box::pin(fetch(context)).await);
    let Some(items) = context.optional(t!("web-unavailable-recovery"), fetched) else {
        return (html! { div.column id="recovery" data-live {} }, true);
    };

    let mut items: Vec<_> = items.into_iter().flatten().collect();
    items.retain(|item| part.shows(item));
    items.order_by_key(|item| {
        (item.dismissed, item.changes.is_some(), item.slot_start_time.map(|time| time.seconds))
    });
    let wards: Vec<_> = items.extract_if(.., |item| item.reason() == Reason::ReportDue).collect();
    let must_report = wards.iter().any(|ward| !ward.dismissed);
    let is_open = items.iter().any(|item| !item.dismissed && item.changes.is_none());
    // A dismissed item is shown for its undo button, but only while the list is in use.
    if items.iter().all(|item| item.dismissed) && !context.fields.has("settled") {
        items.clear();
    }

    let names = items.iter().take(ROWS_MAX).filter(|it| it.changes.is_none()).map(|it| &it.name);
    let patients = context.fetch_patients(names.collect()).await;
    let facility = match items[..] {
        [] => None,
        _ => {
            context.optional(t!("web-unavailable-facility"), Box::pin(context.own_facility()).await)
        }
    };
    let has_edits = items.iter().flat_map(|it| &it.changes).any(|it| !it.edits.is_empty());
    let practitioners = Vec::from_iter(has_edits.then(|| context.caller.facility.clone()));
    let names = Box::pin(context.fetch_staff_names(practitioners)).await;

    let rows = items.iter().map(|item| {
        let row = match &item.changes {
            Some(changes) => {
                let (facility, zone) = (facility.as_ref(), &item.time_zone);
                changes_row(
                    &FacilityLabels { context, facility, names: &names, zone },
                    item,
                    changes,
                )
            }
            None => case_row(context, &patients, facility.as_ref(), item),
        };
        with_actions(context, row, item, part)
    });
    let markup = html! { div.column id="recovery" data-live {
        @if must_report {
            (Notice::warning(t!(context, "recovery-web-report"))
                .advice(t!(context, "recovery-web-report-advice")))
        }
        @if !items.is_empty() {
            (Card::new(t!(context, "recovery-web-title")).list(rows))
        }
    } };
    (markup, is_open)
}

fn changes_row(
    labels: &FacilityLabels<'_>,
    item: &RecoveryItem,
    changes: &v1::DroppedChanges,
) -> Item {
    let context = labels.context;
    let topic = context.translate(tables::dropped_topic(changes.topic()).1);
    let author = match &changes.author {
        None => t!(context, "recovery-web-by-patients").to_owned(),
        Some(author) if changes.author_display_name.is_empty() => author_text(author),
        Some(_) => changes.author_display_name.clone(),
    };
    let times = [changes.first_time, changes.last_time].into_iter().flatten();
    let mut times: Vec<_> = times.map(|time| labels.time(time)).collect();
    times.dedup();
    let clinic = (!item.service.is_empty()).then(|| labels.service(last_segment(&item.service)));

    let row = Item::new(t!(context, "recovery-web-dropped-title", topic)).meta(&[
        &ui::optional(clinic.map(|it| html! { b { (it) } })),
        &author,
        &times.join(" – "),
    ]);
    let edits = describe_all(&changes.edits, changes.more_edits, labels);
    if item.dismissed {
        row
    } else if edits.is_empty() {
        row.line(t!(context, "recovery-web-dropped"))
    } else {
        let list = html! { ul.bulleted { @for edit in edits { li { (edit) } } } };
        row.line(t!(context, "recovery-web-dropped-edits")).below(list)
    }
}

fn case_row(
    context: &RequestContext<'_>,
    patients: &PatientsByCase,
    facility: Option<&v1::Facility>,
    item: &RecoveryItem,
) -> Item {
    let number = format!("{} {}", t!(context, "web-booking-number"), last_segment(&item.name));
    let name = patients.name(&item.name);
    let phone = patients.details(&item.name).map(|it| &it.phone).filter(|it| !it.is_empty());
    let facility = facility.filter(|it| it.services.iter().any(|one| one.name == item.service));
    let service = facility.map(|facility| context.service_label(facility, &item.service));
    let start = item.slot_start_time.map(|time| context.date_time(time, &item.time_zone));

    Item::new(name.unwrap_or(&number)).meta(&[
        &ui::optional(phone.map(|phone| html! { b { (ui::telephone(phone)) } })),
        &ui::optional(name.map(|_| &number)),
        &service.as_deref().unwrap_or(item.service.code()),
        &ui::optional(start),
    ])
}

/// Adds an item's advice and buttons to its row.
fn with_actions(context: &RequestContext<'_>, row: Item, item: &RecoveryItem, part: Part) -> Item {
    let detail =
        if item.dismissed { Some(t!("recovery-web-dismiss")) } else { advice(item.reason()) };
    let row = row.detail(ui::optional(detail.map(|text| context.translate(text))));

    let part = part.name_and_page().0;
    let post = |button: Button, action: Action| {
        let fields = with("name", &item.name).with("action", action as i32).with("part", part);
        button.post("recovery", fields)
    };
    if item.dismissed {
        let undo = Button::submit(t!(context, "web-clinic-undo")).icon(Icon::Undo).quiet();
        return row.end(post(undo, Action::Reopen));
    }

    let done = Button::submit(t!(context, "recovery-web-dismiss")).icon(Icon::Ok).quiet();
    if !item.booking_missing {
        return row.end(post(done, Action::Dismiss));
    }
    row.end(post(Button::submit(t!(context, "recovery-web-enter")), Action::Enter))
        .end(post(Button::submit(t!(context, "recovery-web-cancel")).danger(), Action::Cancel))
        .end(post(done, Action::Dismiss))
}

/// Returns what staff must do about an item.
const fn advice(reason: Reason) -> Option<Message> {
    match reason {
        Reason::Unspecified | Reason::ReportDue | Reason::Dropped => None,
        Reason::NoPlace => Some(t!("recovery-web-no-place")),
        Reason::PlaceTaken => Some(t!("recovery-web-place-taken")),
        Reason::NoBasis => Some(t!("recovery-web-no-basis")),
        Reason::Undone => Some(t!("recovery-web-undone")),
        Reason::PatientUnknown => Some(t!("recovery-web-patient-unknown")),
        Reason::Revived => Some(t!("recovery-web-revived")),
        Reason::Rebooked => Some(t!("recovery-web-rebooked")),
        Reason::ReferralLost => Some(t!("recovery-web-referral-lost")),
    }
}

#[derive(Deserialize)]
struct SettleForm {
    name: String,
    action: i32,
    part: Part,
}

/// Settles an item, and returns to its page.
pub async fn settle(context: &RequestContext<'_>) -> PageResult {
    let SettleForm { name, action, part } = context.form()?;
    let response = rpc_write!(
        context,
        Backups.settle_recovery_item(SettleRecoveryItemRequest { name, action })
    )?;

    let fields = with("at", response.revision).with("settled", 1);
    layout::redirect(&fields.to_url(part.name_and_page().1))
}
