//! A page's elements, as a tree.

use html5gum::{Token, Tokenizer};
use std::collections::BTreeMap;

const VOID_ELEMENTS: [&str; 7] = ["br", "col", "hr", "img", "input", "link", "meta"];

/// An element, or a run of text if it has no name.
#[derive(Clone, Default)]
pub struct Element {
    pub name: String,
    attributes: BTreeMap<String, String>,
    children: Vec<Self>,
    text: String,
}

impl Element {
    /// Parses a document. Panics if its tags are not balanced.
    pub fn parse(html: &str) -> Self {
        let string = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
        let mut open = vec![Self::default()];
        for token in Tokenizer::new(html).flatten() {
            let complete = match token {
                Token::StartTag(tag) => {
                    let attributes = tag.attributes.iter().map(|(k, v)| (string(k), string(v)));
                    let element = Self {
                        name: string(&tag.name),
                        attributes: attributes.collect(),
                        ..Self::default()
                    };
                    if !tag.self_closing && !VOID_ELEMENTS.contains(&&*element.name) {
                        open.push(element);
                        continue;
                    }
                    element
                }
                Token::EndTag(tag) => {
                    let element = open.pop().expect("an open element");
                    assert_eq!(element.name, string(&tag.name), "unbalanced tags in {html}");
                    element
                }
                Token::String(text) => Self { text: string(&text), ..Self::default() },
                _ => continue,
            };
            open.last_mut().expect("the root").children.push(complete);
        }

        assert_eq!(open.len(), 1, "unclosed tags in {html}");
        open.remove(0)
    }

    pub fn attribute(&self, name: &str) -> Option<&str> {
        self.attributes.get(name).map(String::as_str)
    }

    /// Returns this element and its descendants, in document order.
    pub fn descendants(&self) -> Vec<&Self> {
        std::iter::once(self).chain(self.children.iter().flat_map(Self::descendants)).collect()
    }

    /// Returns the elements with this tag name.
    pub fn all(&self, name: &str) -> Vec<&Self> {
        self.descendants().into_iter().filter(|element| element.name == name).collect()
    }

    pub fn by_id(&self, id: &str) -> Option<&Self> {
        self.descendants().into_iter().find(|element| element.attribute("id") == Some(id))
    }

    /// Returns the text, with one space between its runs and words, and none before a colon.
    pub fn text(&self) -> String {
        let elements = self.descendants();
        let words = elements.iter().flat_map(|element| element.text.split_whitespace());
        words.collect::<Vec<_>>().join(" ").replace(" :", ":")
    }

    /// Returns the fields that a form submits if the user changes none.
    pub fn default_fields(&self) -> BTreeMap<String, String> {
        let controls = self.descendants().into_iter().filter_map(|control| {
            let name = control.attribute("name")?;
            Some((name.to_owned(), control.default_value()?))
        });
        controls.collect()
    }

    fn default_value(&self) -> Option<String> {
        let value = self.attribute("value");
        match (&*self.name, self.attribute("type")) {
            ("input", Some("checkbox" | "radio")) => {
                self.attribute("checked").map(|_| value.unwrap_or("on").to_owned())
            }
            ("input", Some("file")) => None,
            ("input", _) => Some(value.unwrap_or("").to_owned()),
            ("textarea", _) => Some(self.text()),
            ("select", _) => {
                let options = self.all("option");
                let selected = options.iter().find(|it| it.attribute("selected").is_some());
                Some(selected.or(options.first())?.attribute("value")?.to_owned())
            }
            _ => None,
        }
    }
}
