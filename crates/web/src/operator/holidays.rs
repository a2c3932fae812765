//! Each institution's own holidays.

use crate::components::layout;
use crate::components::page::Page;
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::with;
use crate::ui::{self, Button, Card, Field, Item, Notice};
use api::names::NameField;
use api::v1;
use i18n::{Message, t};
use maud::html;
use serde::Deserialize;

/// The fields of a holiday: name, type and label.
const FIELDS: [(&str, &str, Message); 3] = [
    ("date", "date", t!("web-operator-date")),
    ("name", "text", t!("web-operator-name")),
    ("source", "text", t!("web-operator-source-contract-circular")),
];

#[derive(Deserialize)]
struct Form {
    /// The institution's code.
    of: Option<String>,
    /// The date to remove.
    remove: Option<String>,
}

/// Lists the institutions, or one's holidays. A POST adds, replaces or removes a holiday.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let form: Form = context.form()?;
    let page_size = client::limits::PAGE_SIZE_MAX;
    let consistency = linearizable();
    let all = rpc!(
        context,
        Catalogue.list_institutions(ListInstitutionsRequest { page_size, consistency })
    )?;

    let Some(code) = form.of else {
        let rows = all.institutions.iter().map(|it| Item::link(&it.display_name, url(it)));
        return context.page(t!(context, "web-operator-holidays"), Card::default().list(rows));
    };
    let current =
        all.institutions.iter().find(|it| it.name.code() == code).ok_or(PageError::NotFound)?;
    if !context.is_post() {
        return render(context, current, None);
    }

    let mut changed = current.clone();
    let days = &mut changed.holidays.get_or_insert_default().days;
    let typed = FIELDS.map(|(name, ..)| context.fields.text(name).trim());
    match (form.remove, input::holidays::parse_holiday(typed)) {
        (Some(date), _) => days.retain(|day| day.date != date),
        (None, Ok(day)) => {
            days.retain(|existing| existing.date != day.date);
            days.insert(days.partition_point(|existing| existing.date < day.date), day);
        }
        (None, Err((index, error))) => {
            let (name, _, label) = FIELDS[index];
            let failure = context.invalid_field(context.translate(label), &error);
            return render(context, current, Some(&(Some(name), failure)));
        }
    }

    let institution = Some(changed);
    let expected_revision = Some(all.revision);
    match rpc_write!(
        context,
        Catalogue.put_institution(PutInstitutionRequest { institution, expected_revision })
    ) {
        Ok(_) => layout::redirect(&url(current)),
        Err(failure) => render(context, current, Some(&(None, failure))),
    }
}

fn url(institution: &v1::Institution) -> String {
    with("of", institution.name.code()).to_url("holidays")
}

/// Renders an institution's holidays. `failure` names the field at fault, if there is one.
fn render(
    context: &RequestContext<'_>,
    institution: &v1::Institution,
    failure: Option<&(Option<&str>, PageError)>,
) -> PageResult {
    let code = institution.name.code();
    let error = |field| failure.filter(|(at, _)| *at == field).map(|(_, it)| it.message(context));
    let days: Vec<_> = institution.holidays.iter().flat_map(|it| &it.days).collect();
    let rows = days.iter().map(|day| {
        let remove = Button::submit(t!(context, "web-operator-remove"));
        Item::new(&day.display_name)
            .meta(&[&day.date, &day.source])
            .end(remove.post("holidays", with("of", code).with("remove", &day.date)))
    });
    let inputs = html! {
        p { (t!(context, "web-operator-public-holidays-ley")) }
        @for (name, kind, label) in FIELDS {
            (Field::input(kind, name, context.translate(label))
                .value(context.fields.text(name)).required().error(error(Some(name))))
        }
        (ui::action_bar(Button::submit(t!(context, "web-operator-add-day")).main()))
    };

    let body = html! {
        (ui::optional(error(None).map(Notice::error)))
        (ui::panel(ui::form("holidays", with("of", code), inputs)))
        (Card::new(t!(context, "web-operator-institution-own-holidays")).counted_list(rows))
        p.soft { (t!(context, "web-operator-days-whose-slots-already")) }
        pre { "cupo schedule recompute --institution " (code) " --dry-run" }
    };
    let page = Page::new(t!(context, "web-operator-holidays"));
    page.subtitle(&institution.display_name).render(context, body)
}
