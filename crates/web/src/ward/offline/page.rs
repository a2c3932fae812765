//! The page that works without internet. It names no patient, because the browser caches it in
//! clear; `offline-page.js` fills it from the encrypted store.

use crate::components::offline::{VALUE, with_values};
use crate::components::page::Page;
use crate::components::places;
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::ui::{self, Button, Card, Confirmation, Field, Icon, Item, Notice, Table, Tag};
use crate::ward::beds::COUNT_FIELDS;
use crate::ward::count::BedState;
use api::FULL_NAME_BYTES_MAX;
use i18n::t;
use ledger::limits::BEDS_PER_SERVICE_MAX;
use maud::{Html, html};

/// The script replaces it with the choices.
const PLACEHOLDER: [(&str, &str); 1] = [("", "…")];

pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let no_lists = ui::empty_state(
        Icon::Offline,
        t!(context, "web-offline-no-lists"),
        t!(context, "web-offline-no-lists-advice"),
    );
    let signed_out = ui::empty_state(
        Icon::Shield,
        t!(context, "web-offline-signed-out"),
        t!(context, "web-offline-signed-out-advice"),
    );

    let body = html! {
        div.stack data-if="work" {
            (heading(context))
            (notices(context))
            div.card data-if="no-lists" { (no_lists) }
            div.split data-if="lists" hidden {
                (list(context))
                div.column.screen {
                    (walk_in_form(context)) (count_form(context)) (unavailable(context))
                }
            }
        }
        form id="sign-out" data-if="sign-out" hidden { (sign_out_question(context)) }
        div.card data-if="signed-out" hidden {
            h1.sr { (t!(context, "web-sign-out")) } (signed_out)
        }
        (templates(context))
    };
    let page = Page::new(t!(context, "web-offline-open")).layout("reception arrivals");
    page.own_heading().script("offline-page.js").render(context, body)
}

fn heading(context: &RequestContext<'_>) -> Html {
    let scan = Field::text("card", t!(context, "web-clinic-check-in"))
        .hide_label()
        .placeholder(t!(context, "web-offline-scan-hint"))
        .button(Button::submit(t!(context, "web-clinic-check-in-button")).main());

    html! { div.heading {
        h1.grow {
            span data-if="today" { (t!(context, "web-offline-today")) }
            span data-if="tomorrow" hidden { (t!(context, "web-offline-tomorrow")) }
        }
        div.scanner.screen data-if="lists" hidden { form id="scan" { (scan.required()) } }
        div.screen data-if="lists" hidden { (Button::print(t!(context, "web-offline-print"))) }
    } }
}

fn notices(context: &RequestContext<'_>) -> Html {
    let back = Button::link(t!(context, "web-offline-back"), "day").quiet();
    let conflicts = t!(context, "web-offline-conflicts-count", number = VALUE);
    let conflicts =
        html! { a href="offline-conflicts" { (with_values(&conflicts, &["conflicts"])) } };
    let discarded = t!(context, "web-offline-discarded", number = VALUE);
    let notices = [
        ("online", Notice::success(t!(context, "web-offline-online")).action(back)),
        ("conflicts", Notice::warning(conflicts)),
        ("discarded", Notice::warning(with_values(&discarded, &["discarded"]))),
        ("interrupted", Notice::warning(t!(context, "web-offline-interrupted"))),
        ("not-saved", Notice::error(t!(context, "web-offline-not-saved"))),
        ("scan-unknown", Notice::error(t!(context, "web-offline-scan-unknown"))),
        ("scan-done", Notice::warning(t!(context, "web-offline-scan-done"))),
        ("scan-choose", Notice::warning(t!(context, "web-offline-scan-choose"))),
    ];

    html! { @for (name, notice) in notices { div.screen data-if=(name) hidden { (notice) } } }
}

fn list(context: &RequestContext<'_>) -> Card {
    let headings = [
        t!(context, "web-offline-appointment"),
        t!(context, "web-offline-patient"),
        t!(context, "web-patient-age-label"),
        t!(context, "web-agenda-with"),
        t!(context, "web-offline-status"),
        t!(context, "web-offline-action"),
    ];
    let table = Table::new(t!(context, "web-appointments"), &headings, html! {}).stacked();
    let switch = |label, day| Button::submit(label).quiet().value("day", day);
    let age = t!(context, "web-offline-may-lack", time = VALUE);

    Card::default()
        .id("visits")
        .part(table)
        .part(html! { p.pad.soft data-if="nobody" { (t!(context, "web-offline-nobody")) } })
        .foot(html! {
            small.grow { (with_values(&age, &["fetched"])) }
            span data-if="has-tomorrow" { (switch(t!(context, "web-offline-show-tomorrow"), 1)) }
            span data-if="tomorrow" { (switch(t!(context, "web-offline-show-today"), 0)) }
        })
}

fn walk_in_form(context: &RequestContext<'_>) -> Html {
    let institution = places::institution_label(&context.caller.institution_code);
    let name = Field::text("full_name", t!(context, "web-offline-full-name"));
    let born = Field::input("date", "birth_date", t!(context, "web-offline-birth-date"));
    let phone = Field::input("tel", "phone", t!(context, "web-offline-phone"));
    let host = Field::select("host", t!(context, "web-agenda-with"), PLACEHOLDER);

    let form = html! { form.stack id="walk-in" {
        (name.max_length(FULL_NAME_BYTES_MAX).required())
        (born.min("1900-01-01").max("9999-12-31").required())
        (phone.max_length(20))
        div data-if="several-hosts" { (host.required()) }
        (ui::checkbox("consent", t!(context, "web-offline-consent", institution), false))
        (Button::submit(t!(context, "web-offline-add")).icon(Icon::Plus))
    } };
    html! { div data-if="hosts" { (Card::new(t!(context, "web-offline-walk-in")).body(form)) } }
}

fn count_form(context: &RequestContext<'_>) -> Html {
    let ward = Field::select("ward", t!(context, "web-offline-ward"), PLACEHOLDER);
    let fields = BedState::ALL.iter().zip(COUNT_FIELDS).map(|(state, name)| {
        let field = Field::input("number", name, context.translate(*state));
        field.min(0).max(BEDS_PER_SERVICE_MAX).required()
    });

    let form = html! { form.stack id="count" {
        (ward.required())
        (ui::field_grid(html! { @for field in fields { (field) } }))
        (Button::submit(t!(context, "web-offline-save-count")).icon(Icon::Bed))
    } };
    html! { div.stack data-if="wards" {
        (ui::disclosure("counting", t!(context, "web-offline-count"), false, form))
        div.card data-if="counts" { ul.list id="counts" {} }
    } }
}

fn unavailable(context: &RequestContext<'_>) -> Card {
    let item = |icon: Icon, title: &str, advice: Html| Item::new(title).lead(icon).meta(&[&advice]);
    let call = html! { (t!(context, "web-offline-no-referral-advice")) " " (ui::telephone("911")) };

    Card::new(t!(context, "web-offline-unavailable")).list([
        item(
            Icon::Calendar,
            t!(context, "web-offline-no-booking"),
            html! { (t!(context, "web-offline-no-booking-advice")) },
        ),
        item(
            Icon::Video,
            t!(context, "web-offline-no-video"),
            html! { (t!(context, "web-offline-no-video-advice")) },
        ),
        item(Icon::Ambulance, t!(context, "web-offline-no-referral"), call),
    ])
}

fn sign_out_question(context: &RequestContext<'_>) -> Html {
    let loss = with_values(&t!(context, "web-offline-sign-out-loss", number = VALUE), &["waiting"]);

    Confirmation {
        question: t!(context, "web-offline-sign-out-question"),
        consequences: &[&loss, &t!(context, "web-offline-sign-out-advice")],
        confirm: Button::submit(t!(context, "web-offline-sign-out-confirm")),
        keep: Button::link(t!(context, "web-offline-sign-out-keep"), "#main"),
    }
    .render()
}

/// Renders the rows that the script copies.
fn templates(context: &RequestContext<'_>) -> Html {
    let button = |label: &str, step: &str| {
        let label = html! { (label) span.sr { ": " span data-value="name" {} } };
        Button::submit(label).value("step", step)
    };
    let undo = button(t!(context, "web-clinic-undo"), "undo").icon(Icon::Undo).quiet();
    let undo = html! { span.screen data-if="undo" { (undo) } };
    let progress = html! {
        span data-if="pending" { (Tag::pending(t!(context, "web-offline-pending"))) }
        span data-if="unconfirmed" { (Tag::pending(t!(context, "web-offline-unconfirmed"))) }
        span data-if="conflict" { (Tag::warning(t!(context, "web-offline-to-review"))) }
    };
    let arrived = with_values(&t!(context, "web-offline-arrived-at", time = VALUE), &["arrived"]);
    let late = with_values(&t!(context, "web-clinic-status-late", age = VALUE), &["late"]);
    let stranded = Tag::warning(t!(context, "web-clinic-status-stranded"));
    let counted = t!(context, "web-offline-counted", time = VALUE, number = VALUE);
    let count = Item::new(html! { span data-value="name" {} })
        .meta(&[&with_values(&counted, &["time", "free"])])
        .line(&progress)
        .end(&undo);

    html! {
        template id="visit-row" { tr {
            td {
                span data-value="start" {}
                span data-if="walk-in" { (t!(context, "web-offline-no-appointment")) }
            }
            th scope="row" { bdi data-value="name" {} }
            td data-value="age" {}
            td data-value="host" {}
            td { p.chips {
                span.soft data-if="expected" { (t!(context, "web-clinic-status-expected")) }
                span data-if="late" { (Tag::warning(late)) }
                span data-if="stranded" { (stranded) }
                span data-if="arrived" { (Tag::good(arrived).icon(Icon::Ok)) }
                span data-if="seen" { (Tag::plain(t!(context, "web-ward-seen")).icon(Icon::Ok)) }
                span data-if="absent" { (Tag::plain(t!(context, "web-ward-no-show"))) }
                (progress)
            } }
            td { div.row.end.screen {
                span data-if="late" { (button(t!(context, "web-ward-no-show"), "NO_SHOW").quiet()) }
                span data-if="arrive" { (button(t!(context, "web-ward-arrived"), "ARRIVAL")) }
                (undo)
            } }
        } }
        template id="count-row" { (count) }
    }
}
