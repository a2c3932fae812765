//! The Spanish user guides in `crates/web/guides`, which are compiled into the binary.
//!
//! A comment below a section's heading names the pages whose help link opens that section, as in
//! `<!-- pages: desk/ desk/case -->`.

#[cfg(test)]
mod tests;

use include_dir::{Dir, include_dir};
use pulldown_cmark::{CowStr, Event, Options, Parser, Tag, html};
use std::sync::LazyLock;

/// The path of the guides' index.
pub const PATH: &str = "/web/help/";

static FILES: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/guides");

/// The guides, in the order of the index.
const NAMES: [&str; 13] = [
    "citizen",
    "desk",
    "regulator",
    "transfers",
    "ward",
    "clinic",
    "pharmacy",
    "laboratory",
    "incidents",
    "manager",
    "operations",
    "auditor",
    "downtime",
];

/// All guides.
pub static GUIDES: LazyLock<Vec<Guide>> =
    LazyLock::new(|| NAMES.into_iter().filter_map(Guide::load).collect());

/// One role's guide.
pub struct Guide {
    /// The last segment of its path.
    pub name: &'static str,
    pub title: &'static str,
    /// The Markdown before the first section.
    pub introduction: &'static str,
    pub sections: Vec<Section>,
}

/// One task.
pub struct Section {
    pub title: &'static str,
    /// The pages that it explains, each as `PORTAL/PAGE`.
    pub pages: Vec<&'static str>,
    /// The Markdown below the heading.
    pub text: &'static str,
}

impl Guide {
    fn load(name: &'static str) -> Option<Self> {
        let text = FILES.get_file(format!("{name}.md"))?.contents_utf8()?;
        let mut parts = text.strip_prefix("# ")?.split("\n## ");
        let (title, introduction) = parts.next()?.split_once('\n')?;
        let sections = parts.map(Section::parse).collect::<Option<_>>()?;
        Some(Self { name, title: title.trim(), introduction, sections })
    }

    /// Returns the guide with this name.
    pub fn find(name: &str) -> Option<&'static Self> {
        GUIDES.iter().find(|guide| guide.name == name)
    }

    /// Returns the URL of the section that explains a page, if this guide has one.
    pub fn url_for(&self, page: &str) -> Option<String> {
        let section = self.sections.iter().find(|section| section.pages.contains(&page))?;
        Some(format!("{PATH}{}#{}", self.name, section.anchor()))
    }
}

impl Section {
    fn parse(text: &'static str) -> Option<Self> {
        let (title, mut text) = text.split_once('\n')?;
        let mut pages = Vec::new();
        while let Some(comment) = text.trim_start().strip_prefix("<!-- pages:") {
            let (list, rest) = comment.split_once("-->")?;
            pages.extend(list.split_whitespace());
            text = rest;
        }
        Some(Self { title: title.trim(), pages, text })
    }

    /// Returns the anchor that mdBook and git hosts also give to this heading.
    pub fn anchor(&self) -> String {
        self.title.to_lowercase().replace(' ', "-")
    }
}

/// Returns a picture by its path from a guide.
pub fn picture(path: &str) -> Option<&'static [u8]> {
    FILES.get_file(path).filter(|_| path.ends_with(".webp")).map(|file| file.contents())
}

/// Converts a part of a guide to HTML. Links to other guides lose their `.md`.
pub fn to_html(markdown: &str) -> String {
    let events = Parser::new_ext(markdown, Options::ENABLE_TABLES).map(|mut event| {
        if let Event::Start(Tag::Link { dest_url, .. }) = &mut event {
            *dest_url = CowStr::from(dest_url.replace(".md", ""));
        }
        event
    });
    let mut output = String::new();
    html::push_html(&mut output, events);
    output
}
