//! The pages of a patient whom the facility's institution does not cover.

use super::network::{DAY, FOREIGN, facility, publish_slots, start};
use super::user::User;
use crate::support::secrets::TestPerson;
use serde_json::json;

impl User {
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
    let mut user = User::new(&world.staff("facility:3", FOREIGN), "ward");

    user.submit("find", "pick=register&full_name=Ana+Ejemplo&birth_date=1960-01-02&consent=2");
    user.assert_shows("Agendar cita");

    let again = "full_name=Ana+Ejemplo&birth_date=1960-01-02&phone=2220000141&consent=2";
    user.submit("find", &format!("pick=register&{again}"));
    user.submit("find", &format!("pick={}&{again}", user.first_value("pick")));
    user.assert_shows("222 000 0141");

    // Only a patient with a CURP can be another institution's.
    let curp = TestPerson::new(900).curp;
    user.submit("find", &format!("pick=register&full_name=Eva+Muestra&curp={curp}&consent=2"));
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
