//! The inputs of the forms that register an account, sign in to it and set its job.

use crate::request::context::RequestContext;
use crate::request::fields::Fields;
use crate::ui::{self, Button, Field};
use api::v1::{Job, Role};
use i18n::t;
use maud::Html;
use output::tables::accounts as labels;

/// Creates a password field. Never give it a value: no response may contain a password.
pub fn password(name: &str, label: &str, autocomplete: &'static str, hint: Option<&str>) -> Field {
    let field = Field::input("password", name, label).autocomplete(autocomplete).required();
    if let Some(hint) = hint { field.hint(hint) } else { field }
}

/// Creates the field for an authenticator app's code.
pub fn code(context: &RequestContext<'_>) -> Field {
    let field = Field::text("code", t!(context, "web-account-code")).input_mode("numeric");
    field.hint(t!(context, "web-account-code-hint")).autocomplete("one-time-code").required()
}

/// Creates the list of jobs. At a desk, only a director and a regulator have different pages.
pub fn job(context: &RequestContext<'_>, role: Role, selected: i32) -> Field {
    let applies = |job: &Job| match job {
        Job::Unspecified | Job::Director => true,
        Job::Regulator => role == Role::Desk,
        _ => role != Role::Desk,
    };
    let numbers = labels::all_jobs().filter(applies).map(i32::from);
    let options = numbers.map(|number| (number, context.cell_title(labels::job(number))));
    Field::select("job", t!(context, "web-account-job"), options).value(selected)
}

/// Renders a form that changes a job.
pub fn job_form(
    context: &RequestContext<'_>,
    action: &str,
    hidden: &Fields,
    role: Role,
    selected: i32,
) -> Html {
    let save = Button::submit(t!(context, "web-account-save-job"));
    ui::form(action, hidden.clone(), job(context, role, selected).button(save))
}
