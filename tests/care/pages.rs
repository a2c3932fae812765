//! The pages of a patient whom the facility's institution does not cover.

use super::network::{DAY, FOREIGN, browser, facility, publish_slots, start};
use crate::fhir::http::Caller;
use serde_json::json;
use uuid::Uuid;

/// A user of the ward's portal, with the page that they last opened.
struct User {
    caller: Caller,
    url: String,
    page: String,
}

impl User {
    fn open(&mut self, url: &str) {
        let response = self.caller.get(&format!("/web/ward/{url}"));
        assert_eq!(response.status, 200, "{response:?}");
        url.clone_into(&mut self.url);
        self.page = response.text;
    }

    /// Submits a form, keeps its cookie, and follows its redirect.
    fn submit(&mut self, action: &str, fields: &str) {
        let target = format!("/web/ward/{action}");
        let body = format!("{fields}&request={}", Uuid::now_v7());
        let response =
            self.caller.send("POST", &target, "application/x-www-form-urlencoded", &body);

        if let Some((cookie, _)) = response.header("set-cookie").split_once(';') {
            self.caller.headers.push(("cookie".into(), cookie.into()));
        }
        match response.status {
            303 => self.open(response.header("location")),
            _ => self.page = response.text,
        }
    }

    #[track_caller]
    fn assert_shows(&self, text: &str) {
        assert!(self.page.contains(text), "no {text} in {}", self.page);
    }

    fn first_value(&self, name: &str) -> String {
        let (_, rest) = self.page.split_once(&format!("name=\"{name}\" value=\"")).expect(name);
        rest.chars().take_while(|it| *it != '"').collect()
    }

    fn book_first_pair(&mut self, search: &str) {
        self.assert_shows("Agendar estos horarios");
        let pair = self.first_value("pair");
        self.submit("study", &format!("{search}&do=book&pair={pair}&examination=Abdomen"));
        self.assert_shows("Orden del estudio");
    }
}

#[tokio::test]
async fn study_and_waiting_list_ask_for_the_consent_that_they_need() {
    let world = start().await;
    let services = format!("{}/services", facility(FOREIGN));
    let service =
        json!({ "code": "family", "kind": { "outpatient": "SPECIALTY_FAMILY_MEDICINE" } });
    world.operator.post(&format!("/v1/{services}"), &json!({ "service": service })).ok();
    publish_slots(&world, FOREIGN, "family", [8 * DAY, DAY, 3]);
    publish_slots(&world, FOREIGN, "ct", [DAY, DAY, 1]);
    let caller = browser(&world.staff("facility:3", FOREIGN));
    let mut user = User { caller, url: String::new(), page: String::new() };

    user.submit("find", "pick=register&full_name=Ana+Ejemplo&birth_date=1960-01-02&consent=2");
    user.assert_shows("Agendar cita");

    let again = "full_name=Ana+Ejemplo&birth_date=1960-01-02&phone=2220000141&consent=2";
    user.submit("find", &format!("pick=register&{again}"));
    user.submit("find", &format!("pick={}&{again}", user.first_value("pick")));
    user.assert_shows("222 000 0141");

    let case = user.url.replace("patient?", "");
    let search = format!("{case}&kind=53&visit=2");
    user.open(&format!("study-search?{search}"));
    user.book_first_pair(&search);

    // That pair has taken the registration's consent.
    user.open(&format!("studies?{case}"));
    user.assert_shows("value=\"bookings/");
    user.open(&format!("study-search?{search}"));
    user.assert_shows("action=\"care-consent\"");
    user.submit("care-consent", &format!("{search}&to=study-search&institution=IMS"));
    user.assert_shows("Usar esa consulta");
    user.book_first_pair(&search);

    let entry = format!("{case}&service={services}/family&join=1");
    user.submit("waiting-list", &entry);
    user.assert_shows("Falta su consentimiento");
    user.submit("waiting-list", &format!("{entry}&consent=4"));
    user.assert_shows("Turno 1");
}
