//! Follows every link of every portal on a day with patients. Each page must open, and must report
//! the failure of each call that it makes.

use crate::support::{FOREIGN, NEIGHBOUR, OWN, User, World};
use crate::{agenda, desk};
use ledger::model::Role;
use std::collections::BTreeSet;

/// Opens each distinct page that the user can reach within their portal, and returns how many.
fn crawl(user: &User) -> usize {
    let portal = user.url.split_inclusive('/').take(3).collect::<String>();
    let mut seen = BTreeSet::new();
    let mut pending = vec![user.clone()];

    while let Some(from) = pending.pop() {
        for link in from.page.all("a").into_iter().filter_map(|link| link.attribute("href")) {
            let is_elsewhere =
                link.contains(':') || link.starts_with('/') && !link.starts_with(&portal);
            if is_elsewhere || link.contains("lang=") || !seen.insert(shape(link, &portal)) {
                continue;
            }

            let mut next = from.clone();
            next.open(link);
            assert!(next.status < 404, "{} links to {link}: {}", from.url, next.text());
            pending.push(next);
        }
    }
    seen.len()
}

/// Returns a link's page and the names of its fields, without their values.
fn shape(link: &str, portal: &str) -> Vec<String> {
    let link = link.trim_start_matches(portal).split('#').next().expect("a first part");
    let parts = link.split(['?', '&']);
    parts.map(|part| part.split('=').next().expect("a first part").to_owned()).collect()
}

#[test]
#[ignore = "suite: journeys"]
fn every_link_of_every_portal_opens() {
    let world = World::start();
    let patient = world.add_patient('B', "Luis Muestra Vega");
    let mut reception = world.staff(Role::Facility, OWN);
    agenda::open_booking_form(&mut reception, "09:00", &patient);
    reception.click("Confirmar cita");
    let mut desk = world.staff(Role::Desk, OWN);
    desk::send_emergency(&mut desk);
    desk.enter("card", &patient.curp).enter("need", "medicina familiar");

    let users = [
        (desk, 15),
        (reception, 40),
        (world.staff(Role::Facility, NEIGHBOUR), 30),
        (world.staff(Role::Desk, FOREIGN), 5),
        (world.citizen(&patient), 15),
        (world.staff(Role::Operator, OWN), 15),
        (world.staff(Role::Auditor, OWN), 5),
    ];
    std::thread::scope(|scope| {
        for (user, pages_min) in &users {
            scope.spawn(move || {
                let pages = crawl(user);
                assert!(pages >= *pages_min, "only {pages} pages were reached from {}", user.url);
            });
        }
    });
}
