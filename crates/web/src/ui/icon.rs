//! Icons. A page embeds the symbols that it uses, so they need no request.

use maud::{Html, Output, ToHtml, html};

const SYMBOLS: &str = include_str!("../../assets/icons.svg");

macro_rules! icons {
    ($($name:ident)*) => {
        /// An icon. Screen readers skip it, so it always stands beside a word.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Icon { $($name),* }

        impl Icon {
            pub const ALL: &[Self] = &[$(Self::$name),*];

            /// Returns the ID of the icon's symbol.
            pub const fn name(self) -> &'static str {
                match self { $(Self::$name => stringify!($name)),* }
            }
        }
    };
}

icons! {
    Back Next Down Close Plus Pen Find Save Print Undo Swap Pause Ok Success Warning Error Time
    Offline Shield Live Ambulance Bed Drop Flask Pill Document Calendar Video User People Card
    Phone Pin Home Chart
}

impl ToHtml for Icon {
    fn append_html_to(&self, output: &mut Output) {
        output.push(html! { svg.i aria-hidden="true" { use href={ "#" (self.name()) } {} } });
    }
}

/// Renders the symbols of the icons in `content`.
pub fn icon_symbols(content: &Html) -> Html {
    let content = content.clone().into_string();
    let references = content.split("<use href=\"#").skip(1);
    let used: Vec<_> = references.filter_map(|rest| rest.split('"').next()).collect();
    let symbols = SYMBOLS.lines().filter_map(|line| {
        let name = line.strip_prefix("<symbol id=\"")?.split('"').next()?;
        line.split(" <!--").next().filter(|_| used.contains(&name))
    });

    html! {
        svg.sr id="icons" aria-hidden="true" {
            @for symbol in symbols { (Html::from_already_escaped_const(symbol)) }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn page_embeds_each_icon_that_it_uses_once() {
        for icon in Icon::ALL {
            let symbols = icon_symbols(&html! { (icon) (icon) }).into_string();

            assert_eq!(symbols.matches("<symbol").count(), 1, "{icon:?}");
            assert!(symbols.contains(icon.name()), "{icon:?}");
        }
    }
}
