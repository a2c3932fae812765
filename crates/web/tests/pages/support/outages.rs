//! Checks that no page shows a failed call as "nothing to do".

use super::user::User;
use std::collections::BTreeSet;
use std::sync::Mutex;

/// The pages and methods that some test has checked.
static CHECKED: Mutex<BTreeSet<(String, String)>> = Mutex::new(BTreeSet::new());

/// The methods whose failure a page need not report, because it then shows more and not less.
const HARMLESS: [(&str, &str); 2] = [
    // A ward's pages show every tab if they cannot tell whether the facility has beds.
    ("/web/ward/", "GetFacility"),
    // A patient's clinic is inferred from their upcoming appointments instead.
    ("/web/citizen/", "ListBookingHistory"),
];

impl User {
    /// Fetches the current page again for each of these methods, while that method fails. The page
    /// must then fail too, or show a notice.
    pub(super) fn check_outages(&self, methods: &str) {
        let path = self.url.split('?').next().expect("a path");
        let notices = self.html.matches("class=\"notice").count();

        for method in methods.split_whitespace() {
            let is_harmless = HARMLESS.iter().any(|it| path.starts_with(it.0) && method == it.1);
            let key = (path.to_owned(), method.to_owned());
            if is_harmless || !CHECKED.lock().expect("not poisoned").insert(key) {
                continue;
            }

            let response = self.get_while_failing(method);
            let html = response.body();
            let is_reported = response.status() != 200
                || html.contains("Por ahora no se pudo consultar")
                || html.matches("class=\"notice").count() > notices;
            assert!(is_reported, "{} hides a failure of {method}", self.url);
        }
    }
}
