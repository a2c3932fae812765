//! The wards, with their numbers of beds and of blocked beds.

use super::{Hospital, edited, original, overview, redirect_saved, services};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::{Fields, with};
use crate::ui::{self, Button, Card, Field, Icon, Item, Notice, Table, Tag};
use crate::ward::beds::{fetch_ward, report};
use crate::ward::count::{BedCounts, BedState};
use crate::ward::is_ward;
use crate::ward::wards::Ward;
use api::Order as _;
use api::v1;
use i18n::t;
use ledger::limits::BEDS_PER_SERVICE_MAX;
use maud::{Html, html};

/// Fetches the open wards. The page names no patient, so it does not read their bookings.
pub(super) async fn fetch_wards(
    context: &RequestContext<'_>,
    facility: &v1::Facility,
) -> Result<Vec<Ward>, PageError> {
    let mut wards = Vec::new();
    for service in &facility.services {
        if is_ward(service) && service.status() == v1::ServiceStatus::Open {
            let name = service.name.clone();
            let label = context.service_label(facility, &name);
            let response = rpc!(context, Capacities.get_capacity(GetCapacityRequest { name }))?;
            wards.push(Ward::new(label, response.capacity.required("capacity")?, &[]));
        }
    }
    Ok(wards)
}

pub(super) fn count_url(ward: &Ward) -> String {
    with("ward", &ward.capacity.name).to_url("count")
}

/// Returns the requested or confirmed number of beds. One that an import proposed does not count,
/// so that saving another ward does not confirm it.
fn stated_beds(ward: &Ward) -> Option<u32> {
    ward.capacity.requested_beds.or(ward.is_confirmed().then_some(ward.capacity.registered))
}

/// A column of the form.
#[derive(Clone, Copy)]
enum Column {
    Beds,
    Blocked,
}

impl Column {
    fn name(self, ward: &Ward) -> String {
        match self {
            Self::Beds => format!("beds-{}", ward.capacity.number),
            Self::Blocked => format!("blocked-{}", ward.capacity.number),
        }
    }

    fn label(self, context: &RequestContext<'_>, ward: &Ward) -> String {
        match self {
            Self::Beds => t!(context, "web-hospital-beds-in", ward = ward.label),
            Self::Blocked => t!(context, "web-hospital-blocked-in", ward = ward.label),
        }
    }

    const fn min(self) -> u32 {
        match self {
            Self::Beds => 1,
            Self::Blocked => 0,
        }
    }

    fn input(self, context: &RequestContext<'_>, ward: &Ward, stored: Option<u32>) -> Html {
        let name = self.name(ward);
        let original = original(&name);
        let hidden = Fields::default().with_some(&original, stored);
        let field = Field::input("number", &name, self.label(context, ward))
            .value(edited(context, &name).unwrap_or(hidden.text(&original)));

        html! {
            (ui::hidden_inputs(&hidden))
            (field.min(self.min()).max(BEDS_PER_SERVICE_MAX).hide_label())
        }
    }

    /// Returns the submitted number, if the user changed it.
    fn parse(self, context: &RequestContext<'_>, ward: &Ward) -> Result<Option<u32>, PageError> {
        let Some(text) = edited(context, &self.name(ward)) else { return Ok(None) };
        let min = self.min();
        let max = BEDS_PER_SERVICE_MAX;

        match text.parse::<u32>() {
            Ok(beds) if (min..=max).contains(&beds) => Ok(Some(beds)),
            _ => {
                let label = self.label(context, ward);
                Err(PageError::InvalidInput(t!(context, "web-hospital-number", label, min, max)))
            }
        }
    }

    /// Returns the number that the form showed.
    fn shown(self, context: &RequestContext<'_>, ward: &Ward) -> Option<u32> {
        context.fields.parsed(&original(&self.name(ward)))
    }
}

pub(super) fn card(hospital: &Hospital<'_>) -> Html {
    let context = hospital.clinic.context;
    let title = t!(context, "web-hospital-wards");
    let add = Button::link(t!(context, "web-hospital-add-ward"), services::ADD_WARD_URL).quiet();
    let card = Card::new(title).id("wards");
    let closed = services::closed_links(hospital, true);
    if hospital.wards.is_empty() {
        let advice = t!(context, "web-hospital-no-wards-hint");
        let empty = ui::empty_state(Icon::Bed, t!(context, "web-hospital-no-wards"), advice);
        return html! { (card.aside(add).part(empty).part(closed)) };
    }

    let headings = [
        t!(context, "web-hospital-ward"),
        t!(context, "web-ward-beds"),
        t!(context, "web-hospital-blocked"),
        t!(context, "web-ward-occupied"),
    ];
    let rows = html! { @for ward in &hospital.wards { (row(context, ward)) } };
    let save = Button::submit(t!(context, "web-hospital-save-changes"));
    let mut card = card.aside(html! { (add) (save) }).part(Table::new(title, &headings, rows));
    if hospital.wards.iter().any(|ward| ward.capacity.requested_beds.is_some()) {
        card = card.body(Notice::warning(t!(context, "web-hospital-requested-hint")));
    }
    ui::form("hospital-beds", Fields::default(), card.part(closed))
}

fn row(context: &RequestContext<'_>, ward: &Ward) -> Html {
    let [_, occupied, _, _, blocked, broken] = ward.count.by_state;
    let usable = ward.count.total().min(ward.capacity.registered).saturating_sub(blocked + broken);
    let confirmed = if ward.is_confirmed() { ward.capacity.registered } else { 0 };
    // Changing an expired count would present the rest of it as current.
    let can_block = ward.is_reporting() && ward.capacity.board.is_empty();

    html! { tr {
        th scope="row" {
            a href=(services::status_url(&ward.capacity.name)) { (ward.label) } " "
            @if ward.capacity.requested_beds.is_some() {
                (Tag::pending(t!(context, "web-hospital-requested", confirmed)))
            }
        }
        td { (Column::Beds.input(context, ward, stated_beds(ward))) }
        td {
            @if can_block { (Column::Blocked.input(context, ward, Some(blocked))) }
            @else if ward.is_reporting() { (blocked) }
        }
        td {
            @if let Some(percent) = ui::percent(occupied, usable).filter(|_| ward.is_reporting()) {
                @let share = t!(context, "web-hospital-share", part = occupied, total = usable);
                (ui::occupancy_figure(share, percent))
            }
            @if !ward.is_reporting() || ward.count.total() != ward.capacity.registered {
                a href=(count_url(ward)) { (t!(context, "web-hospital-count")) }
            }
        }
    } }
}

/// Warns of each ward that has more patients than beds. That can be true, so it is not rejected.
pub(super) fn overflow_warnings(hospital: &Hospital<'_>) -> Html {
    let context = hospital.clinic.context;

    html! { @for entry in hospital.wards.iter().filter(|ward| ward.is_reporting()) {
        @let occupied = entry.count.by_state[BedState::Occupied as usize];
        @let beds = entry.capacity.registered;
        @if occupied > beds {
            @let ward = &entry.label;
            (Notice::warning(t!(context, "web-hospital-overflow", ward, occupied, beds)))
        }
    } }
}

/// Renders whether the wards' reports are up to date, and lists those that are not.
pub(super) fn reports_card(hospital: &Hospital<'_>) -> Html {
    let context = hospital.clinic.context;
    let is_due = |ward: &&Ward| ward.capacity.freshness() != v1::Freshness::Fresh;
    let due = hospital.wards.iter().filter(is_due);
    let mut rows: Vec<_> =
        due.map(|it| Item::new(&it.label).status(it.report_age(context))).collect();
    if rows.is_empty() {
        let tag = Tag::good(t!(context, "web-hospital-up-to-date")).icon(Icon::Ok);
        rows.push(Item::new(t!(context, "web-hospital-all-wards")).end(tag));
    }

    let card = Card::new(t!(context, "web-hospital-reports")).list(rows);
    html! { @if !hospital.wards.is_empty() { (card) } }
}

/// The changed numbers of one ward.
struct Change<'a> {
    ward: &'a Ward,
    beds: Option<u32>,
    count: Option<BedCounts>,
}

/// Saves the changed numbers. If one is invalid or outdated, it saves none.
pub async fn save(context: &RequestContext<'_>) -> PageResult {
    match Box::pin(apply(context)).await {
        Ok(()) => redirect_saved(),
        Err(failure) if failure.is_retryable() => Err(failure),
        Err(failure) => {
            overview(context, html! { (Notice::error(failure.message(context))) }).await
        }
    }
}

async fn apply(context: &RequestContext<'_>) -> Result<(), PageError> {
    // Asking for a request ID makes the next page wait for the counts too, which need none.
    context.request_id(0)?;
    let wards = fetch_wards(context, &context.own_facility().await?).await?;
    let mut changes = Vec::new();
    for ward in &wards {
        let beds = Column::Beds.parse(context, ward)?;
        if let Some((typed, current)) = beds.zip(stated_beds(ward)) {
            check_current(context, Column::Beds, ward, typed, current)?;
        }
        let count = Box::pin(changed_count(context, ward)).await?;
        changes.push(Change { ward, beds, count });
    }

    // Decreases go first, because they may leave room for the increases.
    changes.order_by_key(|change| change.beds > Column::Beds.shown(context, change.ward));
    for (step, Change { ward, beds, count }) in (0_u32..).zip(changes) {
        if count.is_some() {
            report(context, &ward.capacity.name, count).await?;
        }
        // The number is already stored if the form was submitted twice.
        let Some(beds) = beds.filter(|beds| Some(*beds) != stated_beds(ward)) else { continue };
        rpc!(
            context,
            Catalogue.set_beds(SetBedsRequest {
                name: ward.capacity.name.clone(),
                beds,
                expected_beds: stated_beds(ward).or(Some(ward.capacity.registered)),
                request_id: context.request_id(step)?
            })
        )?;
    }
    Ok(())
}

/// Fails if a colleague has set another number since the form was rendered.
fn check_current(
    context: &RequestContext<'_>,
    column: Column,
    ward: &Ward,
    typed: u32,
    current: u32,
) -> Result<(), PageError> {
    if typed == current || column.shown(context, ward) == Some(current) {
        return Ok(());
    }

    let label = column.label(context, ward);
    Err(PageError::InvalidInput(t!(context, "web-hospital-number-changed", label, current)))
}

/// Returns the ward's current count with the submitted number of blocked beds, if that changed.
async fn changed_count(
    context: &RequestContext<'_>,
    ward: &Ward,
) -> Result<Option<BedCounts>, PageError> {
    let Some(typed) = Column::Blocked.parse(context, ward)? else { return Ok(None) };
    let ward = fetch_ward(context, &ward.capacity.name).await?;
    let label = Column::Blocked.label(context, &ward);
    let [free, _, _, _, blocked, _] = ward.count.by_state;
    check_current(context, Column::Blocked, &ward, typed, blocked)?;

    let max = blocked + free.saturating_sub(ward.reserved());
    if !ward.is_reporting() || ward.count.unplaced_arrivals > 0 {
        return Err(PageError::InvalidInput(t!(context, "web-hospital-count-first", label)));
    } else if typed > max {
        return Err(PageError::InvalidInput(t!(
            context,
            "web-hospital-too-many-blocked",
            label,
            max
        )));
    }

    let mut count = ward.count;
    count.by_state[BedState::Blocked as usize] = typed;
    count.by_state[BedState::Free as usize] = free + blocked - typed;
    Ok(Some(count))
}
