//! Checks the guides against the pages, labels and pictures of the UI.

use super::*;
use crate::request::portal::Portal;
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

fn source(guide: &Guide) -> &'static str {
    FILES.get_file(format!("{}.md", guide.name)).unwrap().contents_utf8().unwrap()
}

fn crate_folder() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

#[test]
fn every_guide_loads_with_distinct_anchors_and_pages() {
    assert_eq!(GUIDES.len(), FILES.files().count());
    for guide in GUIDES.iter() {
        let mut seen = BTreeSet::new();
        for section in &guide.sections {
            let title = section.title;
            assert!(title.chars().all(|it| it.is_alphanumeric() || it == ' '), "{title}");
            assert!(!section.text.contains("<!--"), "{title} has a misplaced comment");
            assert!(seen.insert(section.anchor()), "{} repeats {title}", guide.name);
            for page in &section.pages {
                assert!(seen.insert((*page).to_owned()), "{} repeats {page}", guide.name);
            }
        }
    }
}

#[test]
fn pictures_are_exactly_those_that_the_guides_show() {
    let events = GUIDES.iter().flat_map(|guide| Parser::new(source(guide)));
    let shown = events.filter_map(|event| match event {
        Event::Start(Tag::Image { dest_url, .. }) => Some(dest_url.to_string()),
        _ => None,
    });
    let stored: BTreeSet<_> = FILES
        .get_dir("pictures")
        .unwrap()
        .files()
        .map(|file| file.path().display().to_string())
        .collect();
    assert_eq!(shown.collect::<BTreeSet<_>>(), stored);
    assert!(picture("desk.md").is_none());
}

#[test]
fn bold_text_is_a_label_of_the_ui() {
    let files = fs::read_dir(crate_folder().join("../i18n/locales/es")).unwrap();
    let messages = files
        .map(|file| fs::read_to_string(file.unwrap().path()).unwrap())
        .collect::<String>()
        .to_lowercase();
    let mut unknown = Vec::new();
    for guide in GUIDES.iter() {
        for label in source(guide).split("**").skip(1).step_by(2) {
            let label = label.split_whitespace().collect::<Vec<_>>().join(" ");
            if !messages.contains(&label.to_lowercase()) {
                unknown.push((guide.name, label));
            }
        }
    }
    assert!(unknown.is_empty(), "{unknown:#?}");
}

/// The browser tests check the pages that several portals share, and those that answer a form.
#[test]
fn every_page_of_a_portal_has_a_section() {
    let mut missing = Vec::new();
    for portal in Portal::ALL.iter().map(|portal| portal.code()) {
        let routes =
            fs::read_to_string(crate_folder().join(format!("src/{portal}/mod.rs"))).unwrap();
        let pages = routes.split("GET \"").skip(1).filter_map(|rest| rest.split('"').next());
        let is_html = |page: &&str| !page.contains('.') && !page.ends_with("live");
        let pages: Vec<_> = pages.filter(is_html).chain(["sign-in"]).collect();
        assert!(pages.contains(&""), "{portal} has no routes");
        let pages = pages.iter().map(|page| format!("{portal}/{page}"));
        missing.extend(pages.filter(|page| GUIDES.iter().all(|it| it.url_for(page).is_none())));
    }
    assert!(missing.is_empty(), "{missing:?}");
}

#[test]
fn link_to_another_guide_loses_its_extension() {
    assert_eq!(to_html("[a](ward.md#b)"), "<p><a href=\"ward#b\">a</a></p>\n");
}
