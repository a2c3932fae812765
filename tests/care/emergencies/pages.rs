//! Sends a patient of the table from each page that can refer or book.

use super::patient::Patient;
use super::region::{Region, SENDER, SENDER_POSITION};
use crate::care::network::{act, facility};
use crate::care::user::User;
use crate::fhir::http::text;
use api::v1::{self, need::Kind};
use serde_json::json;

pub fn encode(text: &str) -> String {
    form_urlencoded::byte_serialize(text.as_bytes()).collect()
}

/// Submits a form. If `is_asked`, the page must ask about a pathway, which it then answers.
fn submit_and_answer(user: &mut User, action: &str, form: &str, is_asked: bool, agrees: bool) {
    user.submit(action, form);
    assert_eq!(user.page.contains("Sí, activar"), is_asked, "{form}");
    if is_asked {
        let answer = if agrees { user.first_value("pathway") } else { "0".to_owned() };
        user.submit(action, &format!("{form}&pathway={answer}"));
    }
}

/// Opens a desk's case for a patient, or for an unidentified one.
pub fn open_case(region: &Region, person: Option<&str>) -> (User, String) {
    let mut user = User::new(&region.desk, "desk");
    user.submit("", &person.map_or_else(|| "unknown=1".to_owned(), |id| format!("card={id}")));
    let case = user.first_value("case");
    (user, case)
}

/// Searches for a need, and accepts the pathway about which the page must ask if `is_asked`.
pub fn search_at_desk(user: &mut User, case: &str, typed: &str, is_asked: bool) {
    submit_and_answer(user, "case", &format!("case={case}&need={}", encode(typed)), is_asked, true);
    user.assert_shows("Recomendado");
}

/// Sends the patient to the recommended ward.
pub fn send_as_recommended(user: &mut User) {
    let (_, query) = user.url.split_once('?').expect("the URL names the case");
    let full = if user.page.contains("name=\"overcapacity\"") { "&overcapacity=1" } else { "" };
    let form = format!("{query}&place={}&now=1{full}", user.first_value("place"));
    user.submit("keep", &form);
}

pub fn desk(region: &Region, patient: &Patient) -> Option<String> {
    let (mut user, case) = open_case(region, Some(&region.register(patient)));
    let form = format!("case={case}&need={}", encode(patient.typed));
    let agrees = !patient.has("no-pathway");
    submit_and_answer(&mut user, "case", &form, patient.raises_question(), agrees);

    if user.page.contains("Recomendado") {
        send_as_recommended(&mut user);
    }
    Some(user.page)
}

/// A doctor can refer only to an emergency room or to a specialty.
pub fn doctor(region: &Region, patient: &Patient) -> Option<String> {
    let need = patient.need();
    let to = match need.kind? {
        Kind::Bed(bed) => (bed.area() == v1::BedArea::Emergency).then(|| "emergency".to_owned())?,
        Kind::Outpatient(slot) | Kind::Teleconsultation(slot) => slot.specialty.to_string(),
    };
    let clinic = json!({ "outpatient": { "specialty": "SPECIALTY_GENERAL_PRACTICE" } });
    let free = region.ward.post("/v1/places:search", &json!({ "need": clinic })).ok();
    let visit = region.book(&region.register(patient), text(&free["candidates"][0]["place"]));

    let mut user = User::new(&region.ward, "ward");
    let (_, id) = text(&visit["name"]).split_once('/')?;
    user.follow(&format!("consultation?visit={id}"));
    let (_, case) = user.url.split_once('?').expect("the URL names the case");

    let triage = match patient.triage() {
        v1::Triage::Unspecified => v1::Triage::Blue,
        level => level,
    };
    let code = if need.pathway == 0 { String::new() } else { need.pathway.to_string() };
    let reason = encode(patient.reason);
    let form =
        format!("{case}&panel=refer&to={to}&triage={}&code={code}&reason={reason}", triage as i32);
    submit_and_answer(
        &mut user,
        "consultation",
        &form,
        patient.raises_question(),
        !need.no_pathway,
    );
    Some(user.page)
}

/// A ward can transfer an inpatient only to a bed, and chooses a pathway only when it is asked.
pub fn ward(region: &Region, patient: &Patient) -> Option<String> {
    let need = patient.need();
    let Some(Kind::Bed(bed)) = need.kind else { return None };
    let own = format!("{}/services/general", facility(SENDER));
    let stay = region.book(&region.register(patient), &own);
    act(&region.ward, &stay, "recordArrival", &json!({})).ok();

    let group = if patient.is_child() { v1::AgeGroup::Paediatric } else { v1::AgeGroup::Adult };
    let form = format!(
        "id={}&area={}&age_group={}&triage={}&reason={}{}",
        text(&stay["name"]).split_once('/')?.1,
        bed.area,
        group as i32,
        patient.triage() as i32,
        encode(patient.reason),
        if bed.ventilator { "&ventilator=1" } else { "" },
    );
    let mut user = User::new(&region.ward, "ward");
    let is_asked = patient.pathway.is_some() || need.no_pathway;
    submit_and_answer(&mut user, "transfer", &form, is_asked, !need.no_pathway);
    Some(user.page)
}

/// An incident gives every casualty a bed, so it rejects none.
pub fn incident(region: &Region, patient: &Patient) -> Option<String> {
    let level = patient.option("triage").filter(|_| patient.gets_bed())?;
    let form = format!(
        "title=Muestra&near={SENDER_POSITION}&reason={}&{level}=1&bed={}&book=1",
        v1::JustificationReason::LifeInDanger as i32,
        encode(patient.typed),
    );
    let mut user = User::new(&region.desk, "desk");
    user.submit("incident-add", &form);

    assert_eq!(user.page.contains("El texto de la cama sugiere"), patient.raises_question());
    if patient.raises_question() {
        let name = super::patient::value_name("PATHWAY", patient.pathway.unwrap_or("unspecified"));
        let answer = v1::Pathway::from_str_name(&name)? as i32;
        user.submit("incident-add", &format!("{form}&pathway={answer}"));
    }
    Some(user.page)
}
