//! The forms in which a clinic says a shift, a closure or an extra session.

use crate::failure::Failure;
use crate::fields::{Fields, with};
use crate::forms;
use crate::visit::Visit;
use client::records::schedules;
use maud::{Markup, html};
use terminal::catalogue;
use terminal::output::Cell;
use wire::v1;
use written::shifts::{Cells, Column};
use written::table::Column as _;
use written::values::ValueError;

catalogue! {
    Text {
        Days: "Días (lun-vie)" | "Days (mon-fri)";
        From: "Desde (8:00)" | "From (8:00)";
        To: "Hasta (14:00)" | "To (14:00)";
        Minutes: "Minutos por cita" | "Minutes a visit";
        Who: "Matrícula de quien atiende (opcional)" | "Practitioner's number (optional)";
        More: "Cupo, pausas y semanas" | "Capacity, pauses and weeks";
        Capacity: "Personas por cita (1)" | "People a slot (1)";
        Buffer: "Minutos entre citas (0)" | "Minutes between visits (0)";
        EveryWeeks: "Cada cuántas semanas, desde el primer día (1)"
            | "Every so many weeks, from the first day (1)";
        MonthWeeks: "Solo estas semanas del mes (1, 3, última)"
            | "Only these weeks of a month (1, 3, last)";
        First: "Primer día" | "First day";
        Last: "Último día (opcional)" | "Last day (optional)";
        Holidays: "En días de descanso" | "On days of rest";
        Closed: "Cerrado" | "Closed";
        Open: "Abierto" | "Open";
        Quotas: "Cuotas: cuántas citas del turno se guardan" | "Quotas: how many slots are kept";
        WalkIn: "Fichas" | "Walk-in";
        Desk: "Mesa" | "Desk";
        App: "Por internet" | "On line";
        FirstVisit: "Primera vez" | "First visits";
        FollowUp: "Subsecuentes" | "Follow-ups";
        Add: "Agregar el turno" | "Add the shift";
        Edit: "Cambiar este turno" | "Change this shift";
        Save: "Guardar el turno" | "Save the shift";
        Absent: "Solo falta esta matrícula (opcional)"
            | "Only this practitioner is away (optional)";
        Part: "Cerrar solo unas horas" | "Close only some hours";
        Close: "Cerrar esos días" | "Close those days";
        Extra: "Abrir una sesión extra" | "Open an extra session";
        AddExtra: "Agregar la sesión" | "Add the session";
        Missing: "{}: falta." | "{}: is missing.";
    }
}

type Field = (Column, Text);

/// One of the forms.
pub struct Form {
    /// What its field `set` says.
    name: &'static str,
    needed: &'static [Field],
    optional: &'static [Field],
    /// Fields that few need, under their headings.
    folded: &'static [(Text, &'static [Field])],
    button: Text,
}

const FROM: Field = (Column::From, Text::From);
const TO: Field = (Column::To, Text::To);
const MINUTES: Field = (Column::Minutes, Text::Minutes);
const CAPACITY: Field = (Column::Capacity, Text::Capacity);
const FIRST: Field = (Column::First, Text::First);
const LAST: Field = (Column::Last, Text::Last);
const WHO: Field = (Column::Practitioner, Text::Who);

const MORE: [Field; 7] = [
    CAPACITY,
    (Column::Buffer, Text::Buffer),
    (Column::Holidays, Text::Holidays),
    FIRST,
    LAST,
    (Column::EveryWeeks, Text::EveryWeeks),
    (Column::MonthWeeks, Text::MonthWeeks),
];

const QUOTAS: [Field; 5] = [
    (Column::WalkIn, Text::WalkIn),
    (Column::Desk, Text::Desk),
    (Column::App, Text::App),
    (Column::FirstVisit, Text::FirstVisit),
    (Column::FollowUp, Text::FollowUp),
];

/// Hours that repeat.
pub const SHIFT: Form = Form {
    name: "shift",
    needed: &[(Column::Days, Text::Days), FROM, TO, MINUTES],
    optional: &[WHO],
    folded: &[(Text::More, &MORE), (Text::Quotas, &QUOTAS)],
    button: Text::Add,
};

/// Days or hours without visits, or without one practitioner.
pub const CLOSURE: Form = Form {
    name: "closure",
    needed: &[FIRST],
    optional: &[LAST, (Column::Practitioner, Text::Absent)],
    folded: &[(Text::Part, &[FROM, TO])],
    button: Text::Close,
};

/// Hours that are held once.
pub const EXTRA: Form = Form {
    name: "extra",
    needed: &[FIRST, FROM, TO, MINUTES],
    optional: &[LAST, CAPACITY, WHO],
    folded: &[],
    button: Text::AddExtra,
};

impl Form {
    /// Whether it is the one that was sent.
    pub fn is_sent(&self, visit: &Visit<'_>) -> bool {
        visit.fields.text("set") == self.name
    }

    /// The form that adds one, with what was typed if it was sent.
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

    fn label(&self, column: Column) -> Option<Text> {
        let folded = self.folded.iter().flat_map(|(_, fields)| *fields);
        let mut all = self.needed.iter().chain(self.optional).chain(folded);
        all.find(|(one, _)| *one == column).map(|(_, label)| *label)
    }

    /// What was sent, or which of its fields is wrong.
    pub fn read<T>(
        &self,
        visit: &Visit<'_>,
        read: impl Fn(&Cells<'_>) -> Result<T, (Column, ValueError)>,
    ) -> Result<T, Failure> {
        let typed = |column: Column| {
            self.label(column).map_or("", |_| visit.fields.text(column.heading()).trim())
        };
        if let Some((_, label)) = self.needed.iter().find(|(one, _)| typed(*one).is_empty()) {
            return Err(Failure::Wrong(visit.fill(Text::Missing, &[&visit.say(*label)])));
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
                option value="" { (visit.say(Text::Closed)) }
                option value="yes" selected[!value.is_empty()] { (visit.say(Text::Open)) }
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

/// The label of what a message calls so, in the form that was sent.
pub fn label(visit: &Visit<'_>, field: &str) -> Option<&'static str> {
    let form = [SHIFT, CLOSURE, EXTRA].into_iter().find(|one| one.is_sent(visit))?;
    let column = match field {
        "quotas" => return Some(visit.say(Text::Quotas)),
        "from_minute" => Column::From,
        "until_minute" => Column::To,
        _ => Column::HEADINGS.iter().find(|(_, names)| names.contains(&field))?.0,
    };
    form.label(column).map(|label| visit.say(label))
}

/// The form of an extra session, folded until it is needed.
pub fn extra(visit: &Visit<'_>, service: &str) -> Markup {
    html! { details open[EXTRA.is_sent(visit)] {
        summary { (visit.say(Text::Extra)) }
        (EXTRA.shown(visit, service))
    } }
}

/// The form that changes the shift with this key, folded until it is needed.
pub fn change(visit: &Visit<'_>, hours: &v1::Schedule, shift: &v1::Shift, key: &str) -> Markup {
    let cells = schedules::shift(hours, shift);
    let said = schedules::SHIFT.columns().iter().zip(cells.iter()).filter(|(column, cell)| {
        // What is usual is left empty.
        !matches!(cell, Cell::Nothing | Cell::Flag(false))
            && (column.key, cell.field().as_str()) != ("capacity", "1")
    });
    let known = said.fold(Fields::default(), |all, (column, cell)| match cell {
        Cell::List(_) => all.with(column.key, cell.human(visit.language)),
        _ => all.with(column.key, cell.field()),
    });
    let is_sent = SHIFT.is_sent(visit) && visit.fields.text("shift") == key;
    let (form, hidden) = (Form { button: Text::Save, ..SHIFT }, with("service", &hours.service));
    let values = if is_sent { &visit.fields } else { &known };
    html! { details open[is_sent] {
        summary { (visit.say(Text::Edit)) }
        (form.filled(visit, hidden.with("shift", key), values))
    } }
}
