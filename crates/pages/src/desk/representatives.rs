//! Recording who acts for the person at the desk, on seeing the proof.

use crate::calls::{numbered, reference};
use crate::cases::Case;
use crate::failure::{Answer, Failure};
use crate::visit::Visit;
use crate::{card, forms, frame, representatives as told};
use maud::html;
use terminal::catalogue;
use wire::v1::person_reference::Person;
use wire::v1::{self, RepresentationKind as Kind};

catalogue! {
    /// What is said of representatives.
    Text {
        Title: "Sus representantes" | "Their representatives";
        Code: "En su teléfono, el representante ve a esta persona con la clave {}."
            | "On their telephone, the representative sees this person under the code {}.";
        New: "Registrar a un representante" | "Record a representative";
        Who: "CURP o credencial del representante" | "The representative's CURP or credential";
        Proof: "Qué comprobaste, además de su identificación"
            | "What you have checked, besides their identification";
        Choose: "Elige una" | "Choose one";
        Parent: "Madre o padre: acta de nacimiento" | "Parent: birth certificate";
        Guardian: "Tutor: resolución judicial" | "Guardian: court's decision";
        Helper: "Ayudante: la persona lo pide aquí" | "Helper: the person asks for it here";
        Again: "Para madre o padre: otra vez la CURP del hijo, si la tiene"
            | "For a parent: the child's CURP again, if they have one";
        Until: "Termina el (opcional)" | "Ends on (optional)";
        About: "Sin fecha vale un año; con la CURP de un hijo, hasta sus 18. Padres y tutores \
                también dan permisos; un ayudante no. Queda registrado a tu nombre."
            | "Without a date it holds for a year; with a child's CURP, until they are 18. Parents \
               and guardians give permission too; a helper does not. It is recorded in your name.";
        Record: "Registrar" | "Record";
        Other: "Esa CURP no es la de la persona que estás atendiendo."
            | "That CURP is not that of the person whom you are seeing.";
    }
}

async fn known(
    visit: &Visit<'_>,
    person: Option<v1::PersonReference>,
) -> Result<v1::Person, Failure> {
    Ok(ask!(visit, People.get_person(GetPersonRequest { person }))?.person.unwrap_or_default())
}

/// Who acts for them, and the form for one more.
pub async fn page(visit: &Visit<'_>) -> Answer {
    shown(visit, None).await
}

async fn shown(visit: &Visit<'_>, wrong: Option<&str>) -> Answer {
    let case = Case::named(visit).ok_or(Failure::NoPage)?;
    let person = known(visit, numbered(&case.person())).await?;
    let kinds = [
        (Kind::Parent, Text::Parent),
        (Kind::Guardian, Text::Guardian),
        (Kind::Helper, Text::Helper),
    ];
    let said = |name| visit.fields.text(name);
    let form = html! {
        label for="card" { (visit.say(Text::Who)) }
        input id="card" name="card" value=(said("card")) required autofocus autocomplete="off";
        label for="kind" { (visit.say(Text::Proof)) }
        select id="kind" name="kind" required {
            option value="" { (visit.say(Text::Choose)) }
            @for (kind, text) in kinds {
                @let number = i32::from(kind).to_string();
                option value=(number) selected[said("kind") == number] { (visit.say(text)) }
            }
        }
        label for="curp" { (visit.say(Text::Again)) }
        input id="curp" name="curp" value=(said("curp")) autocomplete="off";
        label for="until" { (visit.say(Text::Until)) }
        input id="until" name="until" type="date" value=(said("until"));
        p.hint { (visit.say(Text::About)) }
        button.main { (visit.say(Text::Record)) }
    };
    let body = html! {
        p { a href=(case.name().to("case")) { (case.0.text("mark")) } }
        @for one in &person.representatives {
            (told::card(visit, &told::representative(visit, one), one, case.name()))
        }
        p { (visit.fill(Text::Code, &[&card::mark(&person.number)])) }
        h2 { (visit.say(Text::New)) }
        @if let Some(wrong) = wrong { (forms::alarm(wrong)) }
        (forms::form("representatives", case.name(), form))
    };
    visit.page(visit.say(Text::Title), body)
}

/// Records one. A representative who is not in the register is entered.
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
    // Nothing keeps a CURP, and it alone tells when a child comes of age.
    if visit.fields.has("curp") {
        person = reference(card::read(visit, visit.fields.text("curp"))?.0);
        if known(visit, person.clone()).await?.number != case.person() {
            return Err(Failure::Wrong(visit.say(Text::Other).to_owned()));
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

/// Ends one.
pub async fn dismiss(visit: &Visit<'_>) -> Answer {
    let case = Case::named(visit).ok_or(Failure::NoPage)?;
    told::dismiss(visit, &known(visit, numbered(&case.person())).await?.representatives).await?;
    frame::see(&case.name().to("representatives"))
}
