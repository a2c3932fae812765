//! The forms for entering a shift, a closure or an extra session.

use crate::components::forms;
use crate::request::failure::Failure;
use crate::request::fields::{Fields, with};
use crate::request::visit::Visit;
use i18n::{Message, t};
use input::shifts::{Cells, Column};
use input::table::Column as _;
use input::values::ValueError;
use maud::{Markup, html};
use output::Cell;
use output::tables::schedules;
use wire::v1;

type Field = (Column, Message);

/// The definition of one form.
pub struct Form {
    /// The value of its `set` field.
    name: &'static str,
    needed: &'static [Field],
    optional: &'static [Field],
    /// Rarely used fields, collapsed under their headings.
    folded: &'static [(Message, &'static [Field])],
    button: Message,
}

const FROM: Field = (Column::From, t!("web-ward-8-00"));
const TO: Field = (Column::To, t!("web-ward-14-00"));
const MINUTES: Field = (Column::Minutes, t!("web-ward-minutes-visit"));
const CAPACITY: Field = (Column::Capacity, t!("web-ward-people-slot-1"));
const FIRST: Field = (Column::First, t!("web-ward-first-day"));
const LAST: Field = (Column::Last, t!("web-ward-last-day-optional"));
const WHO: Field = (Column::Practitioner, t!("web-ward-practitioner-number"));

const MORE: [Field; 7] = [
    CAPACITY,
    (Column::Buffer, t!("web-ward-minutes-between-visits-0")),
    (Column::Holidays, t!("web-ward-days-rest-2")),
    FIRST,
    LAST,
    (Column::EveryWeeks, t!("web-ward-every-many-weeks-first")),
    (Column::MonthWeeks, t!("web-ward-only-weeks-month-1")),
];

const QUOTAS: [Field; 5] = [
    (Column::WalkIn, t!("web-ward-walk")),
    (Column::Desk, t!("web-ward-desk")),
    (Column::App, t!("web-ward-line")),
    (Column::FirstVisit, t!("web-ward-first-visits")),
    (Column::FollowUp, t!("web-ward-follow-ups")),
];

/// The form for a recurring shift.
pub const SHIFT: Form = Form {
    name: "shift",
    needed: &[(Column::Days, t!("web-ward-days-mon-fri")), FROM, TO, MINUTES],
    optional: &[WHO],
    folded: &[
        (t!("web-ward-capacity-pauses-weeks"), &MORE),
        (t!("web-ward-quotas-how-many"), &QUOTAS),
    ],
    button: t!("web-ward-add-shift"),
};

/// The form for a closure, or for one practitioner's absence.
pub const CLOSURE: Form = Form {
    name: "closure",
    needed: &[FIRST],
    optional: &[LAST, (Column::Practitioner, t!("web-ward-only-practitioner-away"))],
    folded: &[(t!("web-ward-close-only-hours"), &[FROM, TO])],
    button: t!("web-ward-close-days"),
};

/// The form for a one-off extra session.
pub const EXTRA: Form = Form {
    name: "extra",
    needed: &[FIRST, FROM, TO, MINUTES],
    optional: &[LAST, CAPACITY, WHO],
    folded: &[],
    button: t!("web-ward-add-session"),
};

impl Form {
    /// Returns whether this form was submitted.
    pub fn is_sent(&self, visit: &Visit<'_>) -> bool {
        visit.fields.text("set") == self.name
    }

    /// Renders the form for adding an entry, keeping the typed values if it was submitted.
    pub fn shown(&self, visit: &Visit<'_>, service: &str) -> Markup {
        let (is_sent, none) =
            (self.is_sent(visit) && !visit.fields.has("shift"), Fields::default());
        self.filled(visit, with("service", service), if is_sent { &visit.fields } else { &none })
    }

    fn filled(&self, visit: &Visit<'_>, hidden: Fields, values: &Fields) -> Markup {
        let inputs = |fields: &[Field], needed| {
            html! { @for field in fields { (input(visit, *field, values, needed)) } }
        };
        let inside = html! {
            div.numbers { (inputs(self.needed, true)) (inputs(self.optional, false)) }
            @for (heading, fields) in self.folded {
                @let is_used = fields.iter().any(|(one, _)| values.has(one.heading()));
                details open[is_used] {
                    summary { (visit.say(*heading)) }
                    div.numbers { (inputs(fields, false)) }
                }
            }
            p { button { (visit.say(self.button)) } }
        };
        forms::form("schedule", hidden.with("set", self.name), inside)
    }

    fn label(&self, column: Column) -> Option<Message> {
        let folded = self.folded.iter().flat_map(|(_, fields)| *fields);
        let mut all = self.needed.iter().chain(self.optional).chain(folded);
        all.find(|(one, _)| *one == column).map(|(_, label)| *label)
    }

    /// Parses the submitted form. The error names the invalid field.
    pub fn read<T>(
        &self,
        visit: &Visit<'_>,
        read: impl Fn(&Cells<'_>) -> Result<T, (Column, ValueError)>,
    ) -> Result<T, Failure> {
        let typed = |column: Column| {
            self.label(column).map_or("", |_| visit.fields.text(column.heading()).trim())
        };
        if let Some((_, label)) = self.needed.iter().find(|(one, _)| typed(*one).is_empty()) {
            return Err(Failure::Wrong(t!(
                visit,
                "web-ward-label-missing",
                label = visit.say(*label)
            )));
        }
        read(&Cells::new(&typed)).map_err(|(column, error)| {
            visit.unread_in(self.label(column).map_or("", |label| visit.say(label)), &error)
        })
    }
}

fn input(visit: &Visit<'_>, (column, label): Field, values: &Fields, needed: bool) -> Markup {
    let (name, value) = (column.heading(), values.text(column.heading()));
    html! { label {
        (visit.say(label))
        @match column {
            Column::Holidays => select name=(name) {
                option value="" { (t!(visit, "web-ward-closed")) }
                option value="yes" selected[!value.is_empty()] { (t!(visit, "web-ward-open")) }
            },
            Column::First | Column::Last => {
                input type="date" name=(name) value=(value) required[needed];
            }
            Column::Days | Column::From | Column::To | Column::MonthWeeks => {
                input name=(name) value=(value) required[needed];
            }
            _ => input inputmode="numeric" name=(name) value=(value) required[needed];,
        }
    } }
}

/// Returns the label of an API field in the submitted form.
pub fn label(visit: &Visit<'_>, field: &str) -> Option<&'static str> {
    let form = [SHIFT, CLOSURE, EXTRA].into_iter().find(|one| one.is_sent(visit))?;
    let column = match field {
        "quotas" => return Some(t!(visit, "web-ward-quotas-how-many")),
        "from_minute" => Column::From,
        "until_minute" => Column::To,
        _ => Column::HEADINGS.iter().find(|(_, names)| names.contains(&field))?.0,
    };
    form.label(column).map(|label| visit.say(label))
}

/// Renders the collapsed form for an extra session.
pub fn extra(visit: &Visit<'_>, service: &str) -> Markup {
    html! { details open[EXTRA.is_sent(visit)] {
        summary { (t!(visit, "web-ward-open-extra-session")) }
        (EXTRA.shown(visit, service))
    } }
}

/// Renders the collapsed form for editing the shift with this key.
pub fn change(visit: &Visit<'_>, hours: &v1::Schedule, shift: &v1::Shift, key: &str) -> Markup {
    let cells = schedules::shift(hours, shift);
    let said = schedules::SHIFT.columns().iter().zip(cells.iter()).filter(|(column, cell)| {
        // Leave default values empty.
        !matches!(cell, Cell::Nothing | Cell::Flag(false))
            && (column.key, cell.field().as_str()) != ("capacity", "1")
    });
    let known = said.fold(Fields::default(), |all, (column, cell)| match cell {
        Cell::List(_) => all.with(column.key, cell.human(visit.language)),
        _ => all.with(column.key, cell.field()),
    });
    let is_sent = SHIFT.is_sent(visit) && visit.fields.text("shift") == key;
    let (form, hidden) =
        (Form { button: t!("web-ward-save-shift"), ..SHIFT }, with("service", &hours.service));
    let values = if is_sent { &visit.fields } else { &known };
    html! { details open[is_sent] {
        summary { (t!(visit, "web-ward-change-shift")) }
        (form.filled(visit, hidden.with("shift", key), values))
    } }
}
