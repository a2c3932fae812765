//! Records a representative for the patient at the desk, after checking the supporting documents.

use crate::components::{card, forms, frame, representatives as told};
use crate::request::calls::{numbered, reference};
use crate::request::cases::Case;
use crate::request::failure::{Answer, Failure};
use crate::request::visit::Visit;
use i18n::t;
use maud::html;
use wire::v1::person_reference::Person;
use wire::v1::{self, RepresentationKind as Kind};

async fn known(
    visit: &Visit<'_>,
    person: Option<v1::PersonReference>,
) -> Result<v1::Person, Failure> {
    Ok(ask!(visit, People.get_person(GetPersonRequest { person }))?.person.unwrap_or_default())
}

/// Renders the patient's representatives and the form to add one.
pub async fn page(visit: &Visit<'_>) -> Answer {
    shown(visit, None).await
}

async fn shown(visit: &Visit<'_>, wrong: Option<&str>) -> Answer {
    let case = Case::named(visit).ok_or(Failure::NoPage)?;
    let person = known(visit, numbered(&case.person())).await?;
    let kinds = [
        (Kind::Parent, t!("web-desk-parent-birth-certificate")),
        (Kind::Guardian, t!("web-desk-guardian-court-decision")),
        (Kind::Helper, t!("web-desk-helper-person-asks")),
    ];
    let said = |name| visit.fields.text(name);
    let form = html! {
        label for="card" { (t!(visit, "web-desk-representative-curp")) }
        input id="card" name="card" value=(said("card")) required autofocus autocomplete="off";
        label for="kind" { (t!(visit, "web-desk-checked-besides")) }
        select id="kind" name="kind" required {
            option value="" { (t!(visit, "web-desk-choose")) }
            @for (kind, text) in kinds {
                @let number = i32::from(kind).to_string();
                option value=(number) selected[said("kind") == number] { (visit.say(text)) }
            }
        }
        label for="curp" { (t!(visit, "web-desk-parent-child-curp")) }
        input id="curp" name="curp" value=(said("curp")) autocomplete="off";
        label for="until" { (t!(visit, "web-desk-ends-optional")) }
        input id="until" name="until" type="date" value=(said("until"));
        p.hint { (t!(visit, "web-desk-without-date-holds-year")) }
        button.main { (t!(visit, "web-desk-record")) }
    };
    let body = html! {
        p { a href=(case.name().to("case")) { (case.0.text("mark")) } }
        @for one in &person.representatives {
            (told::card(visit, &told::representative(visit, one), one, case.name()))
        }
        p {
            (t!(visit, "web-desk-telephone-representative-sees", mark = card::mark(&person.number)))
        }
        h2 { (t!(visit, "web-desk-record-representative")) }
        @if let Some(wrong) = wrong { (forms::alarm(wrong)) }
        (forms::form("representatives", case.name(), form))
    };
    visit.page(t!(visit, "web-desk-representatives"), body)
}

/// Adds a representative, registering them if needed.
pub async fn add(visit: &Visit<'_>) -> Answer {
    let case = Case::named(visit).ok_or(Failure::NoPage)?;
    match record(visit, &case).await {
        Ok(()) => frame::see(&case.name().to("representatives")),
        Err(failure) => Box::pin(shown(visit, Some(&failure.told(visit)))).await,
    }
}

async fn record(visit: &Visit<'_>, case: &Case) -> Result<(), Failure> {
    let (who, _) = card::read(visit, visit.fields.text("card"))?;
    let mut person = numbered(&case.person());
    // CURPs are not stored, and only the CURP gives the date on which a child comes of age.
    if visit.fields.has("curp") {
        person = reference(card::read(visit, visit.fields.text("curp"))?.0);
        if known(visit, person.clone()).await?.number != case.person() {
            return Err(Failure::Wrong(t!(visit, "web-desk-curp-not-person-whom").to_owned()));
        }
    }
    if matches!(who, Person::Curp(_)) {
        let (person, request_id) = (reference(who.clone()), visit.request_id(1)?);
        ask!(visit, People.register_person(RegisterPersonRequest { person, request_id }))?;
    }
    change!(
        visit,
        People.add_representative(AddRepresentativeRequest {
            person,
            representative: reference(who),
            kind: visit.needs("kind")?,
            until_date: visit.fields.text("until").to_owned(),
        })
    )
    .map(drop)
}

/// Ends a representation.
pub async fn dismiss(visit: &Visit<'_>) -> Answer {
    let case = Case::named(visit).ok_or(Failure::NoPage)?;
    told::dismiss(visit, &known(visit, numbered(&case.person())).await?.representatives).await?;
    frame::see(&case.name().to("representatives"))
}
