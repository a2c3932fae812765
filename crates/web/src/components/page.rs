//! The frame of every page: the document, the top bar, the heading and the phone's tabs.

use crate::components::layout::content_response;
use crate::components::{card, help_link, offline, representatives, tabs};
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::fields::{Fields, with};
use crate::request::portal::{Portal, ROOT};
use crate::ui::{self, Button, Icon, Notice, TabLink, Tag};
use http::Response;
use i18n::{Language, t};
use maud::{DOCTYPE, Html, ToHtml, html};
use tonic::body::Body;

/// A page. By default it is one narrow column under its title, which suits a form.
#[derive(Default)]
pub struct Page<'a> {
    title: &'a str,
    tab_alert: Html,
    subtitle: Html,
    actions: Html,
    header: Html,
    back_url: Option<String>,
    stream: Option<&'a str>,
    script: Option<&'static str>,
    layout: &'static str,
    is_wide: bool,
    has_own_heading: bool,
    is_board: bool,
}

impl RequestContext<'_> {
    /// Renders a default [`Page`].
    pub fn page(&self, title: &str, body: impl ToHtml) -> PageResult {
        Page::new(title).render(self, body)
    }

    fn asset_url(&self, name: &str) -> String {
        format!("{ROOT}{name}?v={}", self.site.assets.hash)
    }
}

impl<'a> Page<'a> {
    /// Creates a page. The browser's history keeps the title, so it must not name a patient.
    pub fn new(title: &'a str) -> Self {
        Self { title, ..Self::default() }
    }

    /// Uses the window's whole width.
    pub fn wide(self) -> Self {
        Self { is_wide: true, ..self }
    }

    /// Uses the whole width, and gives the `body` these classes of `layouts.css`.
    pub fn layout(self, layout: &'static str) -> Self {
        Self { layout, is_wide: true, ..self }
    }

    /// Puts a warning before the title in the browser's tab.
    pub fn tab_alert(self, text: &str) -> Self {
        Self { tab_alert: html! { (text) " · " }, ..self }
    }

    /// Puts a line under the title.
    pub fn subtitle(self, text: impl ToHtml) -> Self {
        Self { subtitle: html! { div.soft { (text) } }, ..self }
    }

    /// Puts buttons or figures beside the title.
    pub fn actions(self, actions: impl ToHtml) -> Self {
        Self { actions: actions.to_html(), ..self }
    }

    /// Leaves out the title and what goes with it, because the body has its own `h1`.
    pub fn own_heading(self) -> Self {
        Self { has_own_heading: true, ..self }
    }

    /// Adds content to the top bar. It replaces the desk's search box.
    pub fn header(self, content: impl ToHtml) -> Self {
        Self { header: content.to_html(), ..self }
    }

    /// Adds a link to the previous step.
    pub fn back(self, url: impl Into<String>) -> Self {
        Self { back_url: Some(url.into()), ..self }
    }

    /// Refreshes the `data-live` parts whenever the event stream at this URL signals a change.
    pub fn live(self, stream: &'a str) -> Self {
        Self { stream: Some(stream), ..self }
    }

    /// Loads a script that only this page needs.
    pub fn script(self, name: &'static str) -> Self {
        Self { script: Some(name), ..self }
    }

    /// Makes it a board that sounds an alarm. It stays awake, and warns while it cannot sound.
    pub fn board(self) -> Self {
        Self { is_board: true, ..self.script("sound.js") }
    }

    /// Renders the page as a handler's result. It stacks the top-level elements of `body`.
    pub fn render(self, context: &RequestContext<'_>, body: impl ToHtml) -> PageResult {
        Ok(self.response(context, &body.to_html()))
    }

    /// Renders the page.
    pub fn response(self, context: &RequestContext<'_>, body: &Html) -> Response<Body> {
        let tabs = tabs::links(context);
        let content = html! {
            (self.top_bar(context, &tabs))
            @if self.stream.is_some() { (outage_banner(context)) }
            @if self.is_board { (silence_banner(context)) }
            (offline::banner(context))
            (self.main(context, body))
            @if matches!(context.portal, None | Some(Portal::Citizen)) { (footer(context)) }
            @if !tabs.is_empty() { (ui::bottom_tabs(context, t!(context, "web-sections"), &tabs)) }
        };

        let is_citizen = context.portal == Some(Portal::Citizen) || context.page.starts_with("m/");
        let stylesheet = if is_citizen { "citizen.css" } else { "cupo.css" };
        let portal_script = match context.portal {
            Some(Portal::Desk) => Some("desk.js"),
            Some(Portal::Ward) => Some("ward.js"),
            _ => None,
        };
        let live_script = self.stream.map(|_| "live.js");
        let offline_script = offline::is_active(context).then_some("offline.js");
        let scripts = [Some("cupo.js"), live_script, portal_script, offline_script, self.script];

        let document = html! {
            (DOCTYPE)
            html lang=(context.language_tag()) {
                head {
                    meta charset="utf-8";
                    meta name="viewport" content="width=device-width, initial-scale=1";
                    title {
                        @if !context.unavailable_parts().is_empty() {
                            (t!(context, "web-unavailable-tab")) " · "
                        }
                        (self.tab_alert) (self.title) " · " (context.site.settings.config.name)
                    }
                    link rel="stylesheet" href=(context.asset_url(stylesheet));
                    link rel="icon" href=(context.asset_url("logo.svg"));
                    @for script in scripts.into_iter().flatten() {
                        script type="module" src=(context.asset_url(script)) {}
                    }
                }
                body class=(self.layout) { (ui::icon_symbols(&content)) (content) }
            }
        };
        content_response("text/html; charset=utf-8", document.into_string())
    }

    fn top_bar(&self, context: &RequestContext<'_>, tabs: &[TabLink]) -> Html {
        html! { header.top.row.dark {
            a.skip href="#main" { (t!(context, "web-skip-content")) }
            (logo(context))
            @if let Some(url) = &self.back_url {
                (Button::link(t!(context, "web-back"), url).icon(Icon::Back).quiet())
            }
            @if !tabs.is_empty() { (ui::top_tabs(context, t!(context, "web-sections"), tabs)) }
            @if context.portal == Some(Portal::Desk) && ui::is_empty(&self.header) {
                (card::search_box(context, false))
            }
            (self.header)
            div.row.end {
                @if context.site.settings.config.trial_logins.is_some() {
                    (Tag::good(t!(context, "web-sample-data")))
                }
                (help_link::render(context))
                @if context.token.is_empty() { (language_links(context)) }
                @else { (account_menu(context)) }
            }
        } }
    }

    fn main(&self, context: &RequestContext<'_>, body: &Html) -> Html {
        let review = context.home_path() + "accounts";

        html! {
            main.page.narrow[!self.is_wide] id="main" data-stream=[self.stream]
                data-now=(context.now.seconds()) {
                div id="incomplete" data-live { (unavailable_notice(context)) }
                @if let Some(acting) = &context.acting_for {
                    @let label = representatives::represented_label(context, acting);
                    p { (Tag::good(label).icon(Icon::People)) }
                }
                @if context.caller.permissions_to_review && context.page != "accounts" {
                    (Notice::warning(html! {
                        a href=(review) { (t!(context, "web-account-taken-permissions")) }
                    }))
                }
                @if !self.has_own_heading {
                    div.heading {
                        div.grow id="title" data-live { h1 { (self.title) } " " (self.subtitle) }
                        (self.actions)
                    }
                }
                (body)
                (permission_link(context))
            }
        }
    }
}

fn logo(context: &RequestContext<'_>) -> Html {
    html! { a.logo.row href=(ROOT) {
        @if context.site.settings.logo.is_some() {
            img src=(context.asset_url("logo.svg")) alt="";
        } @else {
            svg viewBox="0 0 22 22" aria-hidden="true" {
                path d="M0 0h10v10H0zm12 0h10v10H12zM0 12h10v10H0z" {}
                path.hole d="M13.2 13.2h7.6v7.6h-7.6z" {}
            }
        }
        span { (context.site.settings.config.name) }
    } }
}

fn account_menu(context: &RequestContext<'_>) -> Html {
    let caller = &context.caller;
    let home = context.home_path();
    let name = match caller.display_name.as_str() {
        "" => t!(context, "web-own-account"),
        name => name,
    };

    html! { details.more.account {
        summary.row {
            span.right { bdi { (name) } " " small { (tabs::job_label(context)) } }
            (ui::initials(&caller.display_name))
        }
        div.card.menu {
            @if caller.manages_accounts {
                a href={ (home) "accounts" } { (t!(context, "web-account-tab")) }
            }
            (language_links(context))
            form method="post" action={ (home) "sign-out" } {
                (Button::submit(t!(context, "web-sign-out")))
            }
        }
    } }
}

fn language_links(context: &RequestContext<'_>) -> Html {
    // A POST's fields may identify a person, so they must never go into a URL.
    let url = |tag| {
        if context.is_post() {
            Fields::default().with("lang", tag).to_url(&context.home_path())
        } else {
            context.fields.clone().with("lang", tag).to_url("")
        }
    };

    let built_in = [Language::Es, Language::En].map(|item| (item.tag(), t!(item, "web-english")));
    let added = context.site.settings.translations.iter().map(|item| (&*item.tag, &*item.name));
    let others =
        built_in.into_iter().chain(added).filter(|(tag, _)| *tag != context.language_tag());

    html! { @for (tag, name) in others { a href=(url(tag)) lang=(tag) { (name) } } }
}

/// Renders the banner that `live.js` shows during an outage. It offers no reload, which would lose
/// the page's contents.
fn outage_banner(context: &RequestContext<'_>) -> Html {
    let title = t!(context, "web-outage-title");
    let age = |age: &str| t!(context, "web-outage-advice", age);
    let now = api::time::timestamp(context.now);
    let advice = ui::optional(now.map(|now| context.render_elapsed(age, now)));

    html! {
        aside id="stale" aria-label=(title) hidden { (ui::connection_banner(title, advice)) }
        noscript { p.n { a href="" { (t!(context, "web-refresh")) } } }
    }
}

/// Renders the banner that `sound.js` shows while the board cannot sound.
fn silence_banner(context: &RequestContext<'_>) -> Html {
    let title = t!(context, "web-silence-title");
    let banner = Notice::error(title).advice(t!(context, "web-silence-advice"));
    html! { aside id="silent" aria-label=(title) hidden { (banner) } }
}

/// Names the parts of the page that could not be read, if there are any.
fn unavailable_notice(context: &RequestContext<'_>) -> Html {
    let parts = context.unavailable_parts().join("; ");

    html! { @if !parts.is_empty() {
        (Notice::warning(t!(context, "web-unavailable-title", parts = &parts))
            .advice(t!(context, "web-unavailable-advice")))
    } }
}

/// Renders the link that takes a permission, if the page reports that the user lacks one.
fn permission_link(context: &RequestContext<'_>) -> Html {
    let Some(permission) = context.missing_permission.get() else { return html! {} };
    let query = with("permission", i32::from(*permission)).with("back", context.back_url());
    let url = context.home_path() + &query.to_url("permission");

    ui::action_bar(Button::link(t!(context, "web-account-take-permission"), url))
}

fn footer(context: &RequestContext<'_>) -> Html {
    let config = &context.site.settings.config;
    // Only this machine can open a demo's simulated phone.
    let demo_phone = config.trial_phone.as_ref().filter(|_| context.is_local());

    html! { footer.pad.n.soft {
        (t!(context, "web-emergency-call")) " " (ui::telephone("911")) ". "
        @if !config.telephone.is_empty() {
            (t!(context, "web-help")) " " (ui::telephone(&config.telephone)) ". "
        }
        @if let Some(url) = demo_phone {
            a.screen href=(url) target="_blank" { (t!(context, "web-front-demo-phone")) }
        }
    } }
}
