//! Records a representative for the patient at the desk, after checking the supporting documents.

use crate::components::page::Page;
use crate::components::{card, layout, representatives as shared};
use crate::request::calls::{person_reference, reference_by_id};
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::ui::{self, Button, Card, Field, Notice};
use api::v1::person_reference::Person;
use api::v1::{self, RepresentationKind as Kind};
use i18n::t;
use maud::{Html, html};
use serde::Deserialize;

#[derive(Default, Deserialize)]
#[serde(default)]
struct Form {
    card: String,
    kind: i32,
    curp: String,
    until: String,
    /// The key of the representation to confirm.
    key: Option<String>,
}

/// Renders the patient's representatives and the form to add one.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    show(context, &Form::default(), None).await
}

async fn show(context: &RequestContext<'_>, form: &Form, error: Option<String>) -> PageResult {
    let case = Case::from_request(context).ok_or(PageError::NotFound)?;
    let all = context.fetch_person(reference_by_id(&case.person())).await?.representatives;
    let banner = super::patient::case_card(context, &case).await;

    let blank = Form::default();
    let typed = |key: Option<String>| if form.key == key { form } else { &blank };
    let is_open = all.is_empty() || (error.is_some() && form.key.is_none());
    let addition = ui::form("representatives", case.query(), inputs(context, typed(None)));
    let body = html! {
        (banner)
        (ui::optional(error.map(Notice::error)))
        @for entry in &all {
            @if entry.unconfirmed && entry.recorded_by != context.caller.author {
                (confirmation(context, &case, entry, typed(Some(shared::url_key(entry)))))
            }
            @let title = shared::representative_label(context, entry);
            (shared::card(context, &title, entry, case.query()))
        }
        (ui::disclosure("add", t!(context, "web-desk-record-representative"), is_open, addition))
    };
    Page::new(t!(context, "web-desk-representatives")).own_heading().render(context, body)
}

/// Returns the fields that identify the representative and the child.
fn identity_fields(context: &RequestContext<'_>, form: &Form) -> [Field; 2] {
    let card = Field::text("card", t!(context, "web-desk-representative-curp")).required();
    let child = Field::text("curp", t!(context, "web-desk-parent-child-curp"));
    [card.value(&form.card), child.value(&form.curp)]
}

fn inputs(context: &RequestContext<'_>, form: &Form) -> Html {
    let [card, child] = identity_fields(context, form);
    let kinds = [
        (String::new(), t!(context, "web-desk-choose")),
        (i32::from(Kind::Parent).to_string(), t!(context, "web-desk-parent-birth-certificate")),
        (i32::from(Kind::Guardian).to_string(), t!(context, "web-desk-guardian-court-decision")),
        (i32::from(Kind::Helper).to_string(), t!(context, "web-desk-helper-patient-requests")),
    ];
    let kind = Field::select("kind", t!(context, "web-desk-proof-checked-besides"), kinds);

    html! {
        (card.autofocus(true)) (kind.value(form.kind).required()) (child)
        (Field::input("date", "until", t!(context, "web-desk-ends-optional")).value(&form.until))
        small { (t!(context, "web-desk-without-date-valid-year")) }
        (ui::action_bar(Button::submit(t!(context, "web-desk-record")).main()))
    }
}

/// Renders a second clerk's confirmation. They identify the representative again, because the page
/// cannot show whom the first clerk recorded.
fn confirmation(
    context: &RequestContext<'_>,
    case: &Case,
    entry: &v1::Representation,
    form: &Form,
) -> Card {
    let key = shared::url_key(entry);
    let fields =
        case.query().with("key", &key).with("kind", entry.kind).with("until", &entry.until_date);
    let [card, child] = identity_fields(context, form);
    let content = html! {
        (card.id(format!("card-{key}")).hint(t!(context, "web-desk-representative-check")))
        @if entry.kind() == Kind::Parent { (child.id(format!("curp-{key}"))) }
        (ui::action_bar(Button::submit(t!(context, "web-booking-confirm")).main()))
    };

    let who = shared::representative_label(context, entry);
    Card::new(t!(context, "web-desk-representative-to-confirm", who)).body(ui::form(
        "representatives",
        fields,
        content,
    ))
}

/// Adds or confirms a representative, registering them if needed.
pub async fn add(context: &RequestContext<'_>) -> PageResult {
    let case = Case::from_request(context).ok_or(PageError::NotFound)?;
    let form = context.form()?;
    match record(context, &case, &form).await {
        Ok(()) => layout::redirect(&case.query().to_url("representatives")),
        Err(failure) => Box::pin(show(context, &form, Some(failure.message(context)))).await,
    }
}

async fn record(context: &RequestContext<'_>, case: &Case, form: &Form) -> Result<(), PageError> {
    let (identifier, _) = card::identify(context, &form.card)?;
    let mut person = reference_by_id(&case.person());
    // Identify the child by CURP if one is entered. The server needs the CURP to work out when the
    // child comes of age, and the registry does not store it.
    if !form.curp.is_empty() {
        person = person_reference(card::identify(context, &form.curp)?.0);
        if context.fetch_person(person.clone()).await?.number != case.person() {
            return Err(context.input_error(t!("web-desk-curp-not-belong-patient")));
        }
    }

    let representative = if let Person::Number(number) = &identifier {
        number.clone()
    } else {
        let person = person_reference(identifier.clone());
        let request_id = context.request_id(1)?;
        rpc!(context, People.register_person(RegisterPersonRequest { person, request_id }))?.number
    };
    let pair = v1::Representation { person: case.person(), representative, ..Default::default() };
    if form.key.as_ref().is_some_and(|key| *key != shared::url_key(&pair)) {
        return Err(context.input_error(t!("web-desk-representative-differs")));
    }

    let added = rpc_write!(
        context,
        People.add_representative(AddRepresentativeRequest {
            person,
            representative: person_reference(identifier),
            kind: form.kind,
            until_date: form.until.clone(),
        })
    )?;
    if form.key.is_some() && added.unconfirmed {
        return Err(context.input_error(t!("web-desk-representative-still-unconfirmed")));
    }
    Ok(())
}

/// Ends a representation.
pub async fn end_representation(context: &RequestContext<'_>) -> PageResult {
    let case = Case::from_request(context).ok_or(PageError::NotFound)?;
    let person = context.fetch_person(reference_by_id(&case.person())).await?;
    shared::end_representation(context, &person.representatives).await?;
    layout::redirect(&case.query().to_url("representatives"))
}
