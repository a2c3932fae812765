//! A choice among the facility's appointment services.

use super::period::Clinic;
use crate::request::fields::with;
use crate::ui::{self, Card, Icon, Item};
use i18n::t;

/// Lists the services that offer appointments, each as a link to its `page`.
pub fn links(clinic: &Clinic<'_>, page: &str) -> Card {
    let none = ui::empty_state(Icon::Time, t!(clinic.context, "web-clinic-no-services"), "");
    let link = |name| Item::link(clinic.service_label(name), with("service", name).to_url(page));
    match clinic.services().next() {
        Some(_) => Card::default().list(clinic.services().map(|service| link(&service.name))),
        None => Card::default().part(none),
    }
}
