//! Checks that no page shows a failed call as "nothing to do".

use super::html::Element;
use super::user::User;
use std::cell::RefCell;
use std::collections::BTreeSet;

thread_local! {
    /// The pages and methods that this test has checked.
    static CHECKED: RefCell<BTreeSet<(String, String)>> = RefCell::default();
}

/// The methods whose failure a page need not report, because it then shows more and not less.
const HARMLESS: [(&str, &str); 2] = [
    // A ward's pages show every tab if they cannot tell whether the facility has beds.
    ("/web/ward/", "GetFacility"),
    // A patient's clinic is inferred from their upcoming appointments instead.
    ("/web/citizen/", "ListBookingHistory"),
];

impl User {
    /// Fetches the current page again for each of these methods, while that method fails. The page
    /// must then fail too, or show a new notice.
    pub(super) fn check_outages(&self, methods: &str) {
        let path = self.url.split('?').next().expect("a path");
        let usual = notices(&self.page);

        for method in methods.split_whitespace() {
            let is_harmless = HARMLESS.iter().any(|it| path.starts_with(it.0) && method == it.1);
            let key = (path.to_owned(), method.to_owned());
            if is_harmless || !CHECKED.with_borrow_mut(|checked| checked.insert(key)) {
                continue;
            }

            let response = self.get_while_failing(method);
            let is_reported = response.status() != 200
                || !notices(&Element::parse(response.body())).is_subset(&usual);
            assert!(is_reported, "{} hides a failure of {method}", self.url);
        }
    }
}

/// Returns the text of each notice and field error of a page.
fn notices(page: &Element) -> BTreeSet<String> {
    let is_notice = |element: &&Element| {
        let mut classes = element.attribute("class").into_iter().flat_map(str::split_whitespace);
        classes.any(|class| class == "notice" || class == "invalid")
    };
    page.descendants().into_iter().filter(is_notice).map(Element::text).collect()
}
