//! The parts that several of these pages share.

use crate::components::places;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, Required};
use crate::ui::{self, Card, Field, Icon, Item};
use api::v1::ErrorReason::{NeedsPermission, NotCountersigned, NotYetLawful};
use api::v1::FacilitySummary;
use i18n::{Message, t};
use maud::{Html, html};
use prost_types::Timestamp;

/// Returns how many options of one kind a page shows. A citizen's must stay under its size limit.
pub fn options_max(context: &RequestContext<'_>) -> usize {
    if super::frame::is_citizen(context) { 6 } else { usize::MAX }
}

/// Returns whether the user works at this facility.
pub fn is_own(context: &RequestContext<'_>, facility: &Option<FacilitySummary>) -> bool {
    facility.as_ref().is_some_and(|facility| facility.name == context.caller.facility)
}

/// Renders a facility that a response must have, with its institution and telephone number.
pub fn facility(facility: &Option<FacilitySummary>) -> Result<Html, PageError> {
    let it = facility.as_ref().required("facility")?;
    let institution = places::institution_label(&it.institution);
    Ok(html! { (it.display_name) (ui::meta(&[&institution, &ui::telephone(&it.telephone)])) })
}

/// Formats a time that a response must have, in a facility's time zone.
pub fn time_at(
    context: &RequestContext<'_>,
    time: Option<Timestamp>,
    facility: &Option<FacilitySummary>,
) -> Result<String, PageError> {
    let zone = &facility.as_ref().required("facility")?.time_zone;
    Ok(context.date_time(time.required("time")?, zone))
}

/// Returns whether a call was rejected for lack of a legal basis.
pub fn is_denial(error: &PageError) -> bool {
    matches!(error.reason(), Some(NeedsPermission | NotCountersigned | NotYetLawful))
}

/// Creates a card with these rows. Without any, it shows the text `empty`.
pub fn list(
    context: &RequestContext<'_>,
    title: Message,
    empty: Message,
    rows: impl Iterator<Item = Result<Item, PageError>>,
) -> Result<Card, PageError> {
    let rows = rows.collect::<Result<Vec<_>, _>>()?;
    let empty = rows.is_empty().then(|| ui::empty_state(Icon::Find, "", context.translate(empty)));
    Ok(Card::new(context.translate(title)).counted_list(rows.iter()).part(ui::optional(empty)))
}

/// Creates a drop-down list that starts without a choice, and requires one.
pub fn select(
    context: &RequestContext<'_>,
    name: &str,
    label: Message,
    options: impl IntoIterator<Item = (String, String)>,
) -> Field {
    let prompt = (String::new(), t!(context, "web-care-choose").to_owned());
    Field::select(name, context.translate(label), [prompt].into_iter().chain(options)).required()
}
