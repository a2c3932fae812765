//! Describes the effects of a change, and what an undo leaves as it is.

use api::v1;
use api::v1::change_effect::Kind as Effect;
use api::v1::kept_record::{Field, Kind, Obstacle};
use i18n::{Texts, t};

/// Describes one effect of a change; `None` for one that this build does not know.
#[must_use]
pub fn describe_effect(effect: &v1::ChangeEffect) -> Option<Texts<String>> {
    let count = effect.count;
    let moment = effect.time.as_ref().and_then(|time| api::time::moment("time", time).ok());
    let day = moment.map(|moment| api::time::day_text(ledger::model::Day::from_moment(moment)));
    Some(match effect.kind() {
        Effect::Unspecified => return None,
        Effect::CoveragesEnded => t!("change-coverages-ended", count),
        Effect::CoveragesStarted => t!("change-coverages-started", count),
        Effect::BookingsUncovered => t!("change-bookings-uncovered", count),
        Effect::DetailsDestroyed => t!("change-details-destroyed", count, day = day?),
        Effect::DetailsExpired => t!("change-details-expired", count, day = day?),
        Effect::ConsentsEvicted => t!("change-consents-evicted", count, day = day?),
        Effect::JournalPruned => t!("change-journal-pruned", count, day = day?),
        Effect::FacilitiesClosed => t!("change-facilities-closed", count),
        Effect::ServicesClosed => t!("change-services-closed", count),
        Effect::SchedulesRemoved => t!("change-schedules-removed", count),
        Effect::ReservationsReleased => t!("change-reservations-released", count),
        Effect::DocumentsDeclined => t!("change-documents-declined", count),
        Effect::MedicinesChanged => t!("change-medicines-changed", count),
        Effect::ControlsLifted => t!("change-controls-lifted", count),
        Effect::PathwaysRemoved => t!("change-pathways-removed", count),
        Effect::FacilitiesOpened => t!("change-facilities-opened", count),
        Effect::FacilitiesChanged => t!("change-facilities-changed", count),
        Effect::FacilitiesMoved => t!("change-facilities-moved", count),
        Effect::ServicesOpened => t!("change-services-opened", count),
        Effect::BedsChanged => t!("change-beds-changed", count),
        Effect::InstitutionsRenamed => t!("change-institutions-renamed", count),
        Effect::HolidaysAdded => t!("change-holidays-added", dates = effect.dates.join(", ")),
        Effect::HolidaysRemoved => t!("change-holidays-removed", dates = effect.dates.join(", ")),
        Effect::HoursChanged => t!("change-hours-changed", count),
        Effect::SlotsOpened => t!("change-slots-opened", count),
        Effect::SlotsRemoved => t!("change-slots-removed", count),
        Effect::BookingsStranded => t!("change-bookings-stranded", count),
        Effect::BookingsRestored => t!("change-bookings-restored", count),
    })
}

/// Says what stays of a record, and why. `subject` is the record's name for this reader.
#[must_use]
pub fn describe_kept(record: &v1::KeptRecord, subject: &str) -> Texts<String> {
    let fields: Vec<_> = record.fields().filter_map(field_label).collect();
    let part = if fields.is_empty() {
        record_label(record)
    } else {
        Texts::from_fn(|language| {
            fields.iter().map(|it| it.get(language).as_str()).collect::<Vec<_>>().join(", ")
        })
    };
    let what = if subject.is_empty() { part } else { t!("change-kept-part", subject, part) };

    match record.obstacle() {
        Obstacle::Change => t!("change-kept-by-change", what, id = record.held_by.to_string()),
        Obstacle::Use => t!("change-kept-by-use", what),
        Obstacle::Bookings => t!("change-kept-by-bookings", what),
        Obstacle::Edit | Obstacle::Unspecified => t!("change-kept-by-edit", what),
    }
}

fn record_label(record: &v1::KeptRecord) -> Texts<String> {
    let label = match record.kind() {
        Kind::Coverages => return t!("change-record-coverages", count = record.count),
        Kind::Policy if !record.settings.is_empty() => {
            return t!("change-record-settings", settings = record.settings.join(", "));
        }
        Kind::Policy => t!("change-record-policy"),
        Kind::Institution => t!("change-record-institution"),
        Kind::Medicine => t!("change-record-medicine"),
        Kind::Codes => t!("change-record-codes"),
        Kind::Profile | Kind::Unspecified => t!("change-record-profile"),
        Kind::Beds => t!("change-record-beds"),
        Kind::Registration => t!("change-record-registration"),
        Kind::Closure => t!("change-record-closure"),
        Kind::Hours => t!("change-record-hours"),
        Kind::Slots => t!("change-record-slots"),
    };
    label.into()
}

pub(crate) fn field_label(field: Field) -> Option<Texts<String>> {
    let label = match field {
        Field::Unspecified => return None,
        Field::Name => t!("change-field-name"),
        Field::Institution => t!("change-field-institution"),
        Field::Level => t!("change-field-level"),
        Field::Position => t!("change-field-position"),
        Field::Municipality => t!("change-field-municipality"),
        Field::TimeZone => t!("change-field-time-zone"),
        Field::Telephone => t!("change-field-telephone"),
        Field::Address => t!("change-field-address"),
        Field::Capabilities => t!("change-field-capabilities"),
        Field::Holidays => t!("change-field-holidays"),
        Field::Group => t!("change-field-group"),
        Field::Shifts => t!("change-field-shifts"),
        Field::Horizon => t!("change-field-horizon"),
        Field::Release => t!("change-field-release"),
        Field::Overbooking => t!("change-field-overbooking"),
        Field::Contact => t!("change-field-contact"),
    };
    Some(label.into())
}
