//! Printable HTML pages. Each is one self-contained file that displays offline and prints on letter
//! paper.

use i18n::Language;
use maud::{DOCTYPE, Html, html};

/// The style sheet of printable pages: one typeface, black on white. Table headers repeat on each
/// page, and no row is split across pages.
const STYLE: &str = "
@page { size: letter landscape; margin: 12mm; }
body { font: 10pt/1.35 system-ui, sans-serif; color: #000; margin: 0 auto; max-width: 64rem; }
h1 { font-size: 16pt; margin: 0 0 .2em; }
h2 { font-size: 12pt; margin: 1.2em 0 .3em; break-after: avoid; }
h2::first-letter { text-transform: uppercase; }
h2.sheet { break-before: page; }
p { margin: .2em 0; }
table { border-collapse: collapse; width: 100%; }
thead { display: table-header-group; }
tr { break-inside: avoid; }
th { text-align: left; font-weight: 600; border-bottom: 1.5pt solid #000; }
td { border-bottom: .5pt solid #999; vertical-align: top; }
th, td { padding: .15em .8em .15em 0; }
.number { text-align: right; white-space: nowrap; font-variant-numeric: tabular-nums; }
.name { width: 40%; }
.telephone { white-space: nowrap; }
.quiet { color: #555; }
.rule { border: 1.5pt solid #000; padding: .4em .6em; margin: .8em 0; }
.blank td { height: 2.1em; border: .5pt solid #000; }
";

/// Renders a complete HTML document.
pub(super) fn render_page(language: Language, title: &str, body: &Html) -> String {
    let document = html! {
        (DOCTYPE)
        html lang=(language.tag()) {
            head {
                meta charset="utf-8";
                meta name="viewport" content="width=device-width";
                title { (title) }
                style { (Html::from_already_escaped_const(STYLE)) }
            }
            body { (body) }
        }
    };
    document.into_string()
}
