//! Who may open a portal, and which forms it accepts.

use crate::support::{OWN, World};
use ledger::model::Role;

#[test]
fn portal_sends_other_roles_to_sign_in() {
    let world = World::start();
    let desk = world.staff_token(Role::Desk, OWN);

    for portal in ["citizen", "ward", "operator", "auditor"] {
        for token in ["", "nonsense", &desk] {
            let mut user = world.visitor(token);
            user.headers.insert("x-cupo-author", "operator:1".to_owned());
            user.open(&format!("/web/{portal}/"));
            assert!(user.url.starts_with(&format!("/web/{portal}/sign-in")), "{}", user.url);
        }
    }
}

#[test]
fn form_from_another_site_is_rejected() {
    let world = World::start();
    let ward = world.staff(Role::Facility, OWN);

    for (name, value, status) in [
        ("origin", "http://elsewhere.example", 403),
        ("origin", "null", 403),
        ("origin", "", 403),
        ("referer", "http://elsewhere.example/", 403),
        ("sec-fetch-mode", "same-origin", 403),
        ("sec-fetch-site", "same-site", 403),
        ("sec-fetch-site", "same-origin", 200),
    ] {
        let mut user = ward.clone();
        // Firefox sends this with every form that a service worker repeats.
        user.headers.insert("sec-fetch-site", "same-origin".to_owned());
        user.headers.insert(name, value.to_owned());
        assert_eq!(user.click("Todo sigue igual").status, status, "{name}: {value}");
    }
}

#[test]
fn oversized_form_is_rejected() {
    let world = World::start();
    let mut desk = world.staff(Role::Desk, OWN);

    assert_eq!(desk.enter("card", &"x".repeat(66_000)).status, 413);
}
