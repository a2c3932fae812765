//! A specialist's inbox: the routine referrals, beside the one that is being answered.

pub mod answer;
mod detail;
mod list;

use crate::components::page::Page;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::{Fields, Flag};
use crate::ui::Button;
use api::Order as _;
use api::names::NameField;
use api::v1::{self, OfferAnswer};
use i18n::t;
use maud::html;
use serde::Deserialize;
use std::cmp::Reverse;

pub const PAGE: &str = "inbox";

#[derive(Deserialize)]
struct Query {
    tray: Option<String>,
    /// The code of the only service to list.
    clinic: Option<String>,
    /// The selected referral.
    id: Option<u64>,
    /// The question that replaces its notes: `date` or `decline`.
    step: Option<String>,
    /// The referral that the user has just answered.
    done: Option<u64>,
    /// Whether that answer came too late.
    late: Flag,
    /// Whether the user has just sent a note.
    sent: Flag,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Tray {
    Open,
    Waiting,
    Answered,
}

impl Tray {
    const ALL: [Self; 3] = [Self::Open, Self::Waiting, Self::Answered];

    const fn code(self) -> &'static str {
        match self {
            Self::Open => "",
            Self::Waiting => "waiting",
            Self::Answered => "answered",
        }
    }
}

/// One offer to the user's facility.
struct Entry {
    /// The referral's ID.
    id: u64,
    asked: v1::AskedOffer,
    offer: v1::Offer,
}

impl Entry {
    fn tray(&self) -> Tray {
        match self.offer.answer() {
            OfferAnswer::Open if self.asked.question_open => Tray::Waiting,
            OfferAnswer::Open => Tray::Open,
            _ => Tray::Answered,
        }
    }

    /// Whether the facility declined, and so may no longer read the referral.
    fn is_declined(&self) -> bool {
        self.offer.answer() == OfferAnswer::Refused
    }
}

/// Returns the filter that the inbox's links and forms keep.
fn filter(context: &RequestContext<'_>) -> Fields {
    context.fields.only(&["clinic"])
}

/// Fetches the open offers by deadline, or the answered ones with the newest first.
async fn fetch(context: &RequestContext<'_>, answered: bool) -> Result<Vec<Entry>, PageError> {
    let offers: Vec<v1::AskedOffer> = rpc_list!(
        context,
        Referrals
            .list_offers(ListOffersRequest {
                parent: context.caller.facility.clone(),
                routine: Some(true),
                answered,
            })
            .offers
    );

    let mut entries = Vec::new();
    for mut asked in offers {
        let id = asked.referral.number().required("referral")?;
        let offer = asked.offer.take().required("offer")?;
        entries.push(Entry { id, asked, offer });
    }
    if answered {
        entries.order_by_key(|it| Reverse((it.id, it.offer.number)));
    } else {
        entries.order_by_key(|it| {
            (it.offer.deadline_time.map(|time| time.seconds), it.asked.urgency, it.id)
        });
    }
    Ok(entries)
}

/// Renders the inbox.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let query: Query = context.form()?;
    let facility = context.own_facility().await?;
    let mut entries = Box::pin(fetch(context, false)).await?;
    entries.extend(Box::pin(fetch(context, true)).await?);

    let notice = answer::render_notice(context, &query, &entries);
    let services = list::service_filter(context, &facility, &entries);
    if let Some(code) = &query.clinic {
        entries.retain(|it| it.offer.service.code() == code);
    }

    let tray = Tray::ALL.into_iter().find(|it| Some(it.code()) == query.tray.as_deref());
    let named = entries.iter().filter(|it| Some(it.id) == query.id);
    let chosen = named.min_by_key(|it| Some(it.tray()) != tray);
    let tray = chosen.map(Entry::tray).or(tray).unwrap_or(Tray::Open);
    // Another patient must not appear under the button of one who was just answered, or a double
    // click would accept both.
    let first = entries.iter().find(|it| it.tray() == tray);
    let selected = if query.id.or(query.done).is_some() { chosen } else { first };

    let list = list::List { facility: &facility, entries: &entries, tray, selected, services };
    let list = Box::pin(list.render(context)).await?;
    let detail = match selected {
        Some(entry) => Box::pin(detail::render(context, entry, query.step.as_deref())).await?,
        None => html! { @if let Some(next) = first {
            @let url = filter(context).with("id", next.id).to_url(PAGE);
            div id="selected" { p { (Button::link(t!(context, "web-inbox-next"), url).main()) } }
        } },
    };

    let layout = if chosen.is_some() { "inbox opened" } else { "inbox" };
    let page = Page::new(t!(context, "web-inbox-title")).layout(layout).own_heading();
    page.live("live").render(context, html! { (notice) div.split { (list) (detail) } })
}
