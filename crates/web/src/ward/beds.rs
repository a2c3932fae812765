//! Bed reporting. A ward can move a single bed to another state with one tap, submit a full count
//! of the six states, report that nothing has changed, or undo its last report.

use super::count::{BedCounts, BedState};
use super::record;
use super::wards::{self, MOVE_BUTTONS, Ward};
use crate::components::layout;
use crate::request::calls::{linearizable, min_revision};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::{Fields, with};
use crate::request::portal::HOME;
use crate::ui::{self, Button, Field, Notice};
use api::names::{NameField, last_segment};
use api::v1;
use http::StatusCode;
use i18n::t;
use ledger::limits::BEDS_PER_SERVICE_MAX;
use maud::html;

/// Fetches a ward's capacity and current bed counts with a linearizable read.
pub async fn fetch_ward(context: &RequestContext<'_>, name: &str) -> Result<Ward, PageError> {
    read_ward(context, name, linearizable()).await
}

/// Like [`fetch_ward`], with any consistency.
pub async fn read_ward(
    context: &RequestContext<'_>,
    name: &str,
    consistency: Option<v1::Consistency>,
) -> Result<Ward, PageError> {
    // Reject a ward of another facility, because the counts below are computed from the bookings of
    // the caller's facility.
    let facility = context.own_facility().await?;
    if name.facility_name() != facility.name {
        return Err(PageError::NotFound);
    }
    let label = context.service_label(&facility, name);
    let name = name.to_owned();
    let response =
        rpc!(context, Capacities.get_capacity(GetCapacityRequest { name, consistency }))?;
    let bookings = super::fetch_active_bookings(context, min_revision(response.revision)).await?;
    Ok(Ward::new(label, response.capacity.required("capacity")?, &bookings))
}

/// Reports a ward's bed count, or "unchanged" if `count` is `None`, and returns the resulting
/// ledger revision. The count is timestamped with the start of this HTTP request, before
/// [`fetch_ward`] read the ward, so that a patient who arrives between that read and this
/// report is still deducted from the available beds.
pub async fn report(
    context: &RequestContext<'_>,
    name: &str,
    count: Option<BedCounts>,
) -> Result<u64, PageError> {
    let (beds, available) = count.map(|count| count.report()).unzip();
    let report_unchanged = count.is_none();
    let counted_time = api::time::timestamp(context.now);
    let counts = vec![v1::WardCount {
        name: name.to_owned(),
        beds,
        available,
        as_before: report_unchanged,
        counted_time,
    }];
    // No request ID is needed, because reporting a count is idempotent.
    let response = rpc!(context, Capacities.report_capacity(ReportCapacityRequest { counts }))?;
    response.wards.into_iter().filter_map(|ward| ward.outcome).try_fold(
        0,
        |last, entry| match entry.reason {
            0 => Ok(entry.revision.max(last)),
            _ => Err(PageError::InvalidInput(
                api::reason::catalogue_entry(entry.reason())
                    .message(&entry.metadata, context.language),
            )),
        },
    )
}

/// Reports a count and returns to the board, where `notice` describes the result.
async fn report_and_redirect(
    context: &RequestContext<'_>,
    count: Option<BedCounts>,
    notice: Fields,
) -> PageResult {
    let name = context.fields.text("ward");
    let revision = report(context, name, count).await?;
    let code = last_segment(name);
    let mut query = notice.with("at", revision).with("open", code);
    if let Some(count) = count {
        query = query.with("seen", count.version_token());
    }

    let url = query.to_url(HOME);
    let is_facility = name == name.facility_name();
    layout::redirect(&format!("{url}#{}", if is_facility { "beds" } else { code }))
}

/// Replaces a ward's counts if they are still those that the form showed. Otherwise the form was
/// sent twice or is outdated, so this shows the current counts and lets the user decide.
async fn change_counts(
    context: &RequestContext<'_>,
    change: impl FnOnce(BedCounts) -> Option<(BedCounts, Fields)>,
) -> PageResult {
    let ward = fetch_ward(context, context.fields.text("ward")).await?;
    let is_current = ward.count.version_token() == context.fields.text("seen");
    if is_current && let Some((count, notice)) = change(ward.count) {
        return report_and_redirect(context, Some(count), notice).await;
    }
    let body = html! {
        (Notice::error(t!(context, "web-ward-numbers-just-changed")))
        (ui::panel(wards::render_controls(context, &ward)))
        (Button::link(t!(context, "web-ward-change-nothing"), HOME).quiet())
    };
    let mut response = context.page(&ward.label, body)?;
    *response.status_mut() = StatusCode::BAD_REQUEST;
    Ok(response)
}

/// Moves one bed between states.
pub async fn move_bed(context: &RequestContext<'_>) -> PageResult {
    let tap = context.required_field::<usize>("tap")?;
    let (_, _, from, to) = *MOVE_BUTTONS.get(tap).ok_or(PageError::NotFound)?;
    change_counts(context, |count| {
        let notice = with("beds", "moved").with("tap", tap).with("was", count.snapshot());
        Some((count.with_bed_moved(from, to)?, notice))
    })
    .await
}

/// Undoes a move or a count by reporting the previous numbers, which are in the `was` field.
pub async fn restore(context: &RequestContext<'_>) -> PageResult {
    change_counts(context, |count| {
        Some((count.restore_snapshot(context.fields.text("was"))?, with("beds", "restored")))
    })
    .await
}

/// Reports that one ward, or every ward, is unchanged.
pub async fn report_unchanged(context: &RequestContext<'_>) -> PageResult {
    report_and_redirect(context, None, with("beds", "same")).await
}

/// Renders the count form with the current numbers.
pub async fn form(context: &RequestContext<'_>) -> PageResult {
    count_form(context, &fetch_ward(context, context.fields.text("ward")).await?, None)
}

/// The form's field for each [`BedState`].
pub const COUNT_FIELDS: [&str; 6] = ["free", "occupied", "dirty", "cleaning", "blocked", "broken"];

/// Returns the number typed for a state, if it is valid.
pub fn typed_count(context: &RequestContext<'_>, state: BedState) -> Option<u32> {
    context.fields.parsed(COUNT_FIELDS[state as usize]).filter(|beds| *beds <= BEDS_PER_SERVICE_MAX)
}

fn count_field(context: &RequestContext<'_>, count: BedCounts, state: BedState) -> Field {
    let name = COUNT_FIELDS[state as usize];
    let label = context.translate(state);
    let beds_per_service_max = BEDS_PER_SERVICE_MAX;
    let is_invalid = context.is_post() && typed_count(context, state).is_none();
    let error = t!(context, "web-ward-enter-whole-number", label, beds_per_service_max);
    let field = Field::text(name, label).input_mode("numeric").error(is_invalid.then_some(error));
    let is_unknown = count.total() == 0 && matches!(state, BedState::Free | BedState::Occupied);

    // If the counts changed since the form was opened, show the current ones, so that stale input
    // is not resubmitted unnoticed.
    if count.version_token() == context.fields.text("seen") {
        field.value(context.fields.text(name))
    } else if is_unknown {
        field
    } else {
        field.value(count.by_state[state as usize])
    }
}

fn count_form(context: &RequestContext<'_>, ward: &Ward, error: Option<&str>) -> PageResult {
    let kept = ward.reserved();
    let content = html! {
        (ui::optional(error.map(Notice::error)))
        (ward.overwrite_warning(context))
        p { (t!(context, "web-ward-count-each-bed-once", registered = ward.capacity.registered)) }
        @if kept > 0 { b { (t!(context, "web-ward-held-incoming-patients", kept)) } }
        (ui::field_grid(html! { @for &state in BedState::ALL {
            (count_field(context, ward.count, state).required().autofocus(state == BedState::Free))
        } }))
        (ui::action_bar(html! {
            (Button::submit(t!(context, "web-ward-report")).main())
            (Button::link(t!(context, "web-ward-change-nothing"), HOME))
        }))
    };

    let fields = with("ward", &ward.capacity.name).with("seen", ward.count.version_token());
    let form = ui::panel(ui::form("count", fields, content));
    context.page(&ward.label, html! { (record::render_notice(context)) (form) })
}

/// Submits a full bed count. If a patient arrived or another count was reported since the form was
/// opened, shows the form again instead.
pub async fn submit_count(context: &RequestContext<'_>) -> PageResult {
    let ward = fetch_ward(context, context.fields.text("ward")).await?;
    let count = ward.count;
    let retry = |error: &str| count_form(context, &ward, Some(error));
    let typed: Vec<_> = BedState::ALL.iter().filter_map(|it| typed_count(context, *it)).collect();
    let Ok(by_state) = <[u32; 6]>::try_from(typed) else { return count_form(context, &ward, None) };

    if count.version_token() != context.fields.text("seen") && count.by_state != by_state {
        let entered = count.after_recount(by_state).version_token();
        return retry(&t!(context, "web-ward-arrival-another-count", entered));
    } else if by_state[BedState::Occupied as usize] < count.booked {
        return retry(&t!(context, "web-ward-patients-booking", booked = count.booked));
    } else if by_state == [0; 6] {
        return retry(t!(context, "web-ward-count-without-beds"));
    }

    // Offer undo only if the previous numbers were valid. If they were missing, expired or
    // inconsistent, restoring them would present them as current.
    let can_undo = ward.is_reporting() && count.unplaced_arrivals == 0;
    let was = if can_undo { count.snapshot() } else { String::new() };
    let notice = with("beds", "counted").with("was", was);
    report_and_redirect(context, Some(count.after_recount(by_state)), notice)
        .await
        .or_else(|failure| retry(&failure.message(context)))
}
