//! The inputs of the forms that register an account and sign in to it.

use crate::request::context::RequestContext;
use i18n::t;
use maud::{Markup, html};

/// Renders a password input. It never has a value, so no response contains a password.
pub fn password(name: &str, label: &str, autocomplete: &str, hint: Option<&str>) -> Markup {
    html! {
        label for=(name) { (label) }
        @if let Some(hint) = hint { p.hint id={ (name) "-hint" } { (hint) } }
        input id=(name) name=(name) type="password" required autocomplete=(autocomplete)
            aria-describedby=[hint.map(|_| format!("{name}-hint"))];
    }
}

/// Renders the input for an authenticator app's code.
pub fn code(context: &RequestContext<'_>) -> Markup {
    html! {
        label for="code" { (t!(context, "web-account-code")) }
        p.hint id="code-hint" { (t!(context, "web-account-code-hint")) }
        input id="code" name="code" required inputmode="numeric" autocomplete="one-time-code"
            aria-describedby="code-hint";
    }
}
