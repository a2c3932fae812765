//! The forms that change a schedule. Their fields are named as the columns of a sheet of hours,
//! whose parser reads them.

use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::request::fields::Fields;
use crate::translation::capitalize;
use crate::ui::{self, Button, Field, Notice, Tag};
use api::v1;
use i18n::{Message, t};
use input::shifts::{Cells, Column};
use input::table::Column as _;
use input::values::ValueError;
use maud::{Html, ToHtml, html};
use output::Cell;
use output::tables::schedules;

/// A field's name and label.
type Input = (&'static str, Message);

/// The definition of one form.
pub struct Form {
    /// The value of the `set` field, which selects the form.
    pub name: &'static str,
    pub title: Message,
    required: &'static [Input],
    optional: &'static [Input],
    /// Rarely used fields, collapsed under their headings.
    collapsed: &'static [(Message, &'static [Input])],
}

const FROM: Input = ("from", t!("web-ward-8-00"));
const TO: Input = ("to", t!("web-ward-14-00"));
const MINUTES: Input = ("minutes", t!("web-ward-minutes-per-visit"));
const CAPACITY: Input = ("capacity", t!("web-ward-patients-per-slot-1"));
const FIRST_DAY: Input = ("first_date", t!("web-ward-first-day"));
const LAST_DAY: Input = ("last_date", t!("web-ward-last-day-optional"));
const PRACTITIONER: Input = ("practitioner", t!("web-ward-practitioner-number"));
const HORIZON: Input = ("horizon", t!("web-ward-days-bookable-advance-1"));
const OVERBOOKING: Input = ("overbooking", t!("web-ward-maximum-overbooking-0-20"));

const ADVANCED: [Input; 7] = [
    CAPACITY,
    ("buffer", t!("web-ward-minutes-between-visits-0")),
    FIRST_DAY,
    LAST_DAY,
    ("every_weeks", t!("web-ward-interval-weeks-first-day")),
    ("month_weeks", t!("web-ward-only-weeks-month-1")),
    ("on_holidays", t!("web-clinic-opens-on-holidays")),
];

const QUOTAS: [Input; 5] = [
    ("walk_in", t!("web-ward-walk")),
    ("desk", t!("web-ward-referral-desk")),
    ("app", t!("web-ward-online")),
    ("first_visit", t!("web-ward-first-visits")),
    ("follow_up", t!("web-ward-follow-ups")),
];

pub const SHIFT: Form = Form {
    name: "shift",
    title: t!("web-clinic-new-shift"),
    required: &[("days", t!("web-ward-days-mon-fri")), MINUTES, FROM, TO],
    optional: &[PRACTITIONER],
    collapsed: &[
        (t!("web-ward-capacity-breaks-weeks"), &ADVANCED),
        (t!("web-ward-quotas-slots-reserved"), &QUOTAS),
    ],
};

pub const CLOSURE: Form = Form {
    name: "closure",
    title: t!("web-clinic-new-closure"),
    required: &[FIRST_DAY],
    optional: &[LAST_DAY, ("practitioner", t!("web-ward-close-only-practitioner"))],
    collapsed: &[(t!("web-ward-close-only-hours"), &[FROM, TO])],
};

pub const EXTRA_SESSION: Form = Form {
    name: "extra",
    title: t!("web-ward-open-extra-session"),
    required: &[FIRST_DAY, MINUTES, FROM, TO],
    optional: &[LAST_DAY, CAPACITY, PRACTITIONER],
    collapsed: &[],
};

/// The forms of one field each. The last two are for teleconsultations.
pub const SETTINGS: [Form; 5] = [
    setting(t!("web-ward-when-slots-booked"), &[HORIZON]),
    setting(t!("web-clinic-release-time"), &[("release", t!("web-ward-time-each-new-day"))]),
    setting(t!("web-ward-overbooking"), &[OVERBOOKING]),
    setting(t!("web-clinic-video-link"), &[("link", t!("web-ward-link-https-video-example"))]),
    setting(t!("web-clinic-visit-phone"), &[("telephone", t!("web-ward-number-patients-call"))]),
];

const fn setting(title: Message, input: &'static [Input; 1]) -> Form {
    Form { name: input[0].0, title, required: &[], optional: input, collapsed: &[] }
}

/// Why a change was rejected, and the form's field that caused it, if one did.
pub struct Rejection {
    pub field: Option<&'static str>,
    pub error: PageError,
}

impl From<PageError> for Rejection {
    fn from(error: PageError) -> Self {
        let field = error.rejected_field().and_then(|path| {
            Some(match path.rsplit('.').next()? {
                "from_minute" => "from",
                "until_minute" => "to",
                name => Column::HEADINGS.iter().find(|(_, all)| all.contains(&name))?.0.heading(),
            })
        });
        Self { field, error }
    }
}

impl Form {
    /// Returns the form with this name.
    pub fn find(name: &str) -> Option<Self> {
        [SHIFT, CLOSURE, EXTRA_SESSION].into_iter().chain(SETTINGS).find(|form| form.name == name)
    }

    fn has_field(&self, name: &str) -> bool {
        let collapsed = self.collapsed.iter().flat_map(|(_, inputs)| *inputs);
        self.required.iter().chain(self.optional).chain(collapsed).any(|input| input.0 == name)
    }

    /// Parses the submitted form.
    pub fn read<T>(
        &self,
        context: &RequestContext<'_>,
        parse: impl Fn(&Cells<'_>) -> Result<T, (Column, ValueError)>,
    ) -> Result<T, Rejection> {
        let typed = |name| if self.has_field(name) { context.fields.text(name).trim() } else { "" };
        if let Some((name, label)) = self.required.iter().find(|(name, _)| typed(name).is_empty()) {
            let text = t!(context, "web-ward-field-required", label = context.translate(*label));
            return Err(Rejection { field: Some(name), error: PageError::InvalidInput(text) });
        }

        parse(&Cells::new(&|column: Column| typed(column.heading()))).map_err(|(column, error)| {
            Rejection { field: Some(column.heading()), error: context.invalid_input(&error) }
        })
    }

    /// Renders the form with these values. `people` are the practitioners to suggest.
    pub fn render(
        &self,
        context: &RequestContext<'_>,
        values: &Fields,
        people: &[(String, String)],
        rejection: Option<&Rejection>,
    ) -> Html {
        // A setting's only field has the form's name.
        let rejected =
            rejection.map(|it| it.field.unwrap_or(self.name)).filter(|it| self.has_field(it));
        let message = |label| rejection.map(|it| it.error.message_with_label(context, label));
        let field = |&(name, label): &Input| {
            let label = context.translate(label);
            let field = match name {
                "on_holidays" => return ui::checkbox(name, label, values.has(name)),
                "first_date" | "last_date" => Field::input("date", name, label),
                "practitioner" => Field::text(name, label).suggestions(people),
                _ => Field::text(name, label),
            };
            let error = message(label).filter(|_| rejected == Some(name));
            let field = field.value(values.text(name)).autofocus(error.is_some()).error(error);
            let is_required = self.required.iter().any(|input| input.0 == name);
            if is_required { field.required() } else { field }.to_html()
        };
        let fields = |inputs: &[Input]| html! { @for input in inputs { (field(input)) } };

        let content = html! {
            @if rejected.is_none() {
                (ui::optional(message(context.translate(self.title)).map(Notice::error)))
            }
            (ui::field_grid(fields(self.required))) (fields(self.optional))
            @for (index, (heading, inputs)) in self.collapsed.iter().enumerate() {
                @let is_open = inputs.iter().any(|it| values.has(it.0) || rejected == Some(it.0));
                @let heading = context.translate(*heading);
                (ui::disclosure(&format!("group-{index}"), heading, is_open, fields(inputs)))
            }
            (ui::action_bar(Button::submit(t!(context, "web-ward-save")).main()))
        };
        let hidden = context.fields.only(&["service", "shift"]).with("set", self.name);
        ui::form("schedule", hidden, content)
    }
}

/// Returns the values that differ from their defaults, as a shift's form shows them.
pub fn shift_values(context: &RequestContext<'_>, shift: &v1::Shift) -> Fields {
    let cells = schedules::shift(&v1::Schedule::default(), shift);
    let columns = schedules::SHIFT.columns().iter().zip(cells.iter());
    columns.fold(Fields::default(), |all, (column, cell)| match cell {
        Cell::Empty | Cell::Flag(false) => all,
        _ if column.key == CAPACITY.0 && shift.capacity == 1 => all,
        Cell::List(_) | Cell::Flag(_) => {
            all.with(column.key, cell.to_display_text(context.language))
        }
        _ => all.with(column.key, cell.to_csv_field()),
    })
}

/// Renders a shift's practitioner, the length of its visits, and its unusual settings.
pub fn shift_facts(context: &RequestContext<'_>, shift: &v1::Shift, practitioner: &str) -> Html {
    let values = shift_values(context, shift);
    let is_listed = |key| values.has(key) && ADVANCED.iter().chain(&QUOTAS).any(|it| it.0 == key);
    let minutes = t!(context, "web-clinic-slot-minutes", minutes = shift.slot_minutes);

    html! {
        (ui::meta(&[&ui::optional((shift.practitioner > 0).then_some(practitioner)), &minutes]))
        @for column in schedules::SHIFT.columns().iter().filter(|column| is_listed(column.key)) {
            @let label = capitalize(context.translate(column.titles));
            (Tag::plain(html! { (label) ": " (values.text(column.key)) }))
        }
    }
}
