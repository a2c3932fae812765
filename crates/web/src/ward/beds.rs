//! Bed reporting. A ward can move a single bed to another state with one tap, submit a full count
//! of the six states, or report that nothing has changed.

use super::count::{BedCounts, BedState};
use crate::components::{forms, layout};
use crate::request::calls::{at_least, linearizable};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::with;
use crate::request::portal::HOME;
use i18n::{Message, t};
use ledger::limits::BEDS_PER_SERVICE_MAX;
use maud::{Markup, html};
use wire::v1;

/// The buttons that move one bed. Each entry has the label, the state next to which the button is
/// shown, the state that the bed leaves, and the state that it enters.
const MOVE_BUTTONS: [(Message, BedState, BedState, BedState); 8] = [
    (t!("web-ward-admission-without-booking"), BedState::Free, BedState::Free, BedState::Occupied),
    (
        t!("web-ward-discharge-without-booking"),
        BedState::Occupied,
        BedState::Occupied,
        BedState::Dirty,
    ),
    (t!("web-ward-start-cleaning"), BedState::Dirty, BedState::Dirty, BedState::Cleaning),
    (t!("web-ward-ready"), BedState::Cleaning, BedState::Cleaning, BedState::Free),
    (t!("web-ward-no-staff-oxygen"), BedState::Blocked, BedState::Free, BedState::Blocked),
    (t!("web-ward-unblock"), BedState::Blocked, BedState::Blocked, BedState::Free),
    (t!("web-ward-out-order"), BedState::OutOfOrder, BedState::Free, BedState::OutOfOrder),
    (t!("web-ward-repaired"), BedState::OutOfOrder, BedState::OutOfOrder, BedState::Free),
];

/// Renders all wards of the facility.
pub fn render_ward_board(
    context: &RequestContext<'_>,
    wards: &[v1::Capacity],
    bookings: &[v1::Commitment],
) -> Markup {
    html! { @if !wards.is_empty() {
        h2 { (t!(context, "web-ward-beds")) }
        (forms::main_button("same", with("ward", &context.caller.facility),
            t!(context, "web-ward-all-unchanged")))
        div.wards { @for ward in wards { (card(context, ward, bookings)) } }
    } }
}

fn card(context: &RequestContext<'_>, ward: &v1::Capacity, bookings: &[v1::Commitment]) -> Markup {
    let (count, fields) = (BedCounts::from_report(ward, bookings), with("ward", &ward.name));
    let ward_bookings = bookings.iter().filter(|entry| entry.service == ward.name);
    let reserved =
        ward_bookings.filter(|entry| entry.status() != v1::CommitmentStatus::Arrived).count();
    let offered = if ward.freshness() == v1::Freshness::Silent { 0 } else { ward.available };
    let by_state = html! { @for state in BedState::ALL { div.heap {
        p { strong.large { (count.by_state[*state as usize]) } " " (context.translate(*state)) }
        @for (number, (text, shown_at, from, to)) in MOVE_BUTTONS.iter().enumerate() {
            @if shown_at == state && count.with_bed_moved(*from, *to).is_some() {
                button name="tap" value=(number) { (context.translate(*text)) }
            }
        }
    } } };
    html! { div.card id=(wire::names::last_segment(&ward.name)) {
        h3 { (context.kind_label(ward.kind)) }
        p {
            strong { (t!(context, "web-ward-available-offered", offered)) } " · "
            (context.report_age(ward.heard_time, ward.freshness()))
            br; (t!(context, "web-ward-held-incoming-patients", kept = reserved))
            @let all = count.by_state.iter().sum::<u32>() + count.not_offered;
            @if all < ward.registered {
                br; (t!(context, "web-ward-counted-registered", all, registered = ward.registered))
            }
            @if count.not_offered > 0 {
                br; (t!(context, "web-ward-empty-but-not-available", aside = count.not_offered))
            }
        }
        @if count.unplaced_arrivals > 0 {
            p.alarm {
                (t!(
                    context, "web-ward-arrived-without-free-bed", unplaced = count.unplaced_arrivals
                ))
            }
        }
        @if ward.overcommitted > 0 {
            p.alarm {
                (t!(context, "web-ward-bookings-without-bed", overcommitted = ward.overcommitted))
            }
        }
        @if let Some(claimed) = ward.claimed_beds {
            p.alarm {
                (t!(context, "web-ward-counted-but-registered", claimed,
                    registered = ward.registered))
            }
        }
        (forms::form("tap", fields.clone().with("seen", count.version_token()), by_state))
        div.actions {
            a.button href=(fields.to_url("count")) { (t!(context, "web-ward-count-again")) }
            @if ward.beds.is_some() {
                (forms::button("same", fields, t!(context, "web-ward-unchanged")))
            }
        }
    } }
}

/// Fetches a ward's capacity and current bed counts with a linearizable read.
pub async fn current_counts(
    context: &RequestContext<'_>,
    name: &str,
) -> Result<(v1::Capacity, BedCounts), PageError> {
    // Reject a ward of another facility, because the counts below are computed from the bookings of
    // the caller's facility.
    if crate::request::calls::facility_of(name)
        != context.facility(&context.caller.facility).await?.name
    {
        return Err(PageError::NotFound);
    }
    let (name, consistency) = (name.to_owned(), linearizable());
    let response =
        rpc!(context, Capacities.get_capacity(GetCapacityRequest { name, consistency }))?;
    let ward = response.capacity.unwrap_or_default();
    let count = BedCounts::from_report(
        &ward,
        &super::fetch_active_bookings(context, at_least(response.revision)).await?,
    );
    Ok((ward, count))
}

/// Reports a ward's bed count, or "unchanged" if `count` is `None`, and returns the resulting
/// ledger revision. The count is timestamped with the start of this HTTP request, before
/// [`current_counts`] read the ward, so that a patient who arrives between that read and this
/// report is still deducted from the available beds.
pub async fn report(
    context: &RequestContext<'_>,
    name: &str,
    count: Option<BedCounts>,
) -> Result<u64, PageError> {
    let (beds, available) = count.map(|count| count.report()).unzip();
    let (report_unchanged, counted_time) = (count.is_none(), wire::time::timestamp(context.now));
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
                wire::reason::catalogue_entry(entry.reason())
                    .message(&entry.metadata, context.language),
            )),
        },
    )
}

async fn report_and_redirect(context: &RequestContext<'_>, count: Option<BedCounts>) -> PageResult {
    let name = context.fields.text("ward");
    let revision = report(context, name, count).await?;
    layout::redirect(&format!(
        "{}#{}",
        with("at", revision).to_url(HOME),
        wire::names::last_segment(name)
    ))
}

/// Moves one bed between states.
pub async fn move_bed(context: &RequestContext<'_>) -> PageResult {
    let (_, _, from, to) =
        *MOVE_BUTTONS.get(context.required_field::<usize>("tap")?).ok_or(PageError::NotFound)?;
    let (_, count) = current_counts(context, context.fields.text("ward")).await?;
    match count
        .with_bed_moved(from, to)
        .filter(|_| count.version_token() == context.fields.text("seen"))
    {
        None => {
            Err(PageError::InvalidInput(t!(context, "web-ward-numbers-just-changed").to_owned()))
        }
        moved => report_and_redirect(context, moved).await,
    }
}

/// Reports that one ward, or every ward, is unchanged.
pub async fn report_unchanged(context: &RequestContext<'_>) -> PageResult {
    report_and_redirect(context, None).await
}

/// Renders the count form with the current numbers.
pub async fn form(context: &RequestContext<'_>) -> PageResult {
    let (ward, count) = current_counts(context, context.fields.text("ward")).await?;
    count_form(context, &ward, count, None)
}

/// Returns the name of the form field that counts beds in this state.
const fn count_field_name(state: BedState) -> &'static str {
    match state {
        BedState::Free => "free",
        BedState::Occupied => "occupied",
        BedState::Dirty => "dirty",
        BedState::Cleaning => "cleaning",
        BedState::Blocked => "blocked",
        BedState::OutOfOrder => "broken",
    }
}

fn count_form(
    context: &RequestContext<'_>,
    ward: &v1::Capacity,
    count: BedCounts,
    error: Option<&str>,
) -> PageResult {
    // If the counts changed since the form was opened, show the current ones, so that stale input
    // is not resubmitted unnoticed.
    let value = |state: BedState| match count.version_token() == context.fields.text("seen") {
        true => context.fields.text(count_field_name(state)).to_owned(),
        false => count.by_state[state as usize].to_string(),
    };
    let content = html! {
        @if let Some(error) = error { (forms::alert(error)) }
        p.hint { (t!(context, "web-ward-count-each-bed-once", registered = ward.registered)) }
        div.numbers { @for state in BedState::ALL { label {
            (context.translate(*state))
            input name=(count_field_name(*state)) value=(value(*state)) inputmode="numeric" required
                autocomplete="off" autofocus[*state == BedState::Free];
        } } }
        p { button.main { (t!(context, "web-ward-report")) } }
    };
    let fields = with("ward", &ward.name).with("seen", count.version_token());
    context.page(&context.kind_label(ward.kind), forms::form("count", fields, content))
}

/// Submits a full bed count. If a patient arrived or another count was reported since the form was
/// opened, shows the form again instead.
pub async fn submit_count(context: &RequestContext<'_>) -> PageResult {
    let (ward, count) = current_counts(context, context.fields.text("ward")).await?;
    let retry = |error: &str| count_form(context, &ward, count, Some(error));
    let mut by_state = [0; 6];
    for state in BedState::ALL {
        match context
            .fields
            .parsed(count_field_name(*state))
            .filter(|beds| *beds <= BEDS_PER_SERVICE_MAX)
        {
            Some(beds) => by_state[*state as usize] = beds,
            None => {
                return retry(&t!(
                    context,
                    "web-ward-enter-whole-number",
                    label = context.translate(*state),
                    beds_per_service_max = BEDS_PER_SERVICE_MAX
                ));
            }
        }
    }
    if count.version_token() != context.fields.text("seen") && count.by_state != by_state {
        return retry(&t!(
            context,
            "web-ward-arrival-another-count",
            entered = count.recounted(by_state).version_token()
        ));
    } else if by_state[BedState::Occupied as usize] < count.booked {
        return retry(&t!(context, "web-ward-patients-booking", booked = count.booked));
    }
    report_and_redirect(context, Some(count.recounted(by_state)))
        .await
        .or_else(|failure| retry(&failure.message(context)))
}
