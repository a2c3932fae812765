//! Each institution's own holidays.

use crate::components::{forms, frame};
use crate::request::calls::newest;
use crate::request::failure::{Answer, Failure};
use crate::request::fields::with;
use crate::request::visit::Visit;
use i18n::{Message, t};
use input::holidays;
use maud::html;
use wire::names::code;
use wire::v1;

/// The fields of the form: name, type and label.
const FIELDS: [(&str, &str, Message); 3] = [
    ("date", "date", t!("web-operator-date")),
    ("name", "text", t!("web-operator-name")),
    ("source", "text", t!("web-operator-source-contract-circular")),
];

async fn institutions(visit: &Visit<'_>) -> Result<Vec<v1::Institution>, Failure> {
    Ok(list!(
        visit,
        Catalogue.list_institutions(ListInstitutionsRequest { consistency: newest() }).institutions
    ))
}

async fn chosen(visit: &Visit<'_>) -> Result<v1::Institution, Failure> {
    let mut all = institutions(visit).await?.into_iter();
    all.find(|one| code(&one.name) == visit.fields.text("of")).ok_or(Failure::NoPage)
}

/// Renders the holidays of the institution in `of`, or else the list of institutions.
pub async fn page(visit: &Visit<'_>) -> Answer {
    if visit.fields.has("of") {
        return shown(visit, None).await;
    }
    let all = institutions(visit).await?;
    let all = all.iter().map(|one| (&one.display_name, with("of", code(&one.name)).to("holidays")));
    visit.page(t!(visit, "web-operator-days-rest"), forms::choices(all))
}

async fn shown(visit: &Visit<'_>, wrong: Option<&str>) -> Answer {
    let (institution, of) = (chosen(visit).await?, visit.fields.only(&["of"]));
    let days = institution.holidays.unwrap_or_default().days;
    let rows = days.iter().map(|day| {
        html! {
            p { strong { (day.date) } " · " (day.display_name) " · " (day.source) }
            @let fields = of.clone().with("remove", &day.date);
            (forms::button("holidays", fields, t!(visit, "web-operator-remove")))
        }
    });
    let inside = html! {
        div.numbers { @for (name, kind, label) in FIELDS { label {
            (visit.say(label))
            input type=(kind) name=(name) value=(visit.fields.text(name)) required;
        } } }
        p { button { (t!(visit, "web-operator-add-day")) } }
    };
    let body = html! {
        @if let Some(wrong) = wrong { (forms::alarm(wrong)) }
        p { (t!(visit, "web-operator-ley-federal-del-trabajo")) }
        (forms::counted(t!(visit, "web-operator-own-days"), rows))
        (forms::form("holidays", of.clone(), inside))
        p { (t!(visit, "web-operator-days-whose-slots-open")) }
        pre { "cupo schedule recompute --institution " (code(&institution.name)) " --preview" }
    };
    visit.page(
        &format!("{} · {}", t!(visit, "web-operator-days-rest"), institution.display_name),
        body,
    )
}

/// Adds a holiday, replacing any on the same date, or removes one.
pub async fn change(visit: &Visit<'_>) -> Answer {
    match changed(visit).await {
        Ok(()) => frame::see(&visit.fields.only(&["of"]).to("holidays")),
        Err(failure) => shown(visit, Some(&failure.told(visit))).await,
    }
}

async fn changed(visit: &Visit<'_>) -> Result<(), Failure> {
    let mut institution = chosen(visit).await?;
    let days = &mut institution.holidays.get_or_insert_default().days;
    if visit.fields.has("remove") {
        days.retain(|day| day.date != visit.fields.text("remove"));
    } else {
        let day = holidays::day(FIELDS.map(|(name, ..)| visit.fields.text(name).trim()));
        let day = day.map_err(|(at, error)| visit.unread_in(visit.say(FIELDS[at].2), &error))?;
        days.retain(|known| known.date != day.date);
        days.push(day);
        days.sort_by(|one, next| one.date.cmp(&next.date));
    }
    let institution = Some(institution);
    change!(visit, Catalogue.put_institution(PutInstitutionRequest { institution })).map(drop)
}
