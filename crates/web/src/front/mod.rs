//! The landing page, which needs no sign-in. It introduces cupo, shows national figures and links
//! to the portals.

pub(crate) mod emergency;

use crate::components::map;
use crate::components::page::Page;
use crate::request::caller::demo_token;
use crate::request::calls::allow_stale;
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::fields::with;
use crate::request::portal::{Portal, ROOT};
use crate::ui::{self, Button, Icon};
use api::v1::{self, BedArea, Job};
use i18n::{Message, t};
use maud::{Html, ToHtml, html};

/// A card's portal, job, icon and purpose.
type Entry = (Portal, Option<Job>, Icon, Message);

const ENTRIES: [Entry; 14] = [
    (Portal::Citizen, None, Icon::Calendar, t!("web-front-citizen")),
    (Portal::Desk, None, Icon::Swap, t!("web-front-desk")),
    (Portal::Desk, Some(Job::Regulator), Icon::Live, t!("web-regulation-front")),
    (Portal::Ward, None, Icon::Bed, t!("web-front-ward")),
    (Portal::Ward, Some(Job::Nurse), Icon::Bed, t!("web-front-nurse")),
    (Portal::Ward, Some(Job::WardDoctor), Icon::Ambulance, t!("web-front-ward-doctor")),
    (Portal::Ward, Some(Job::ClinicDoctor), Icon::User, t!("web-front-clinic-doctor")),
    (Portal::Ward, Some(Job::Receptionist), Icon::People, t!("web-front-receptionist")),
    (Portal::Ward, Some(Job::Pharmacist), Icon::Pill, t!("web-front-pharmacist")),
    (Portal::Ward, Some(Job::Laboratory), Icon::Flask, t!("web-front-laboratory")),
    (Portal::Ward, Some(Job::Administrator), Icon::Time, t!("web-front-administrator")),
    (Portal::Ward, Some(Job::Director), Icon::Chart, t!("web-front-director")),
    (Portal::Operations, None, Icon::Live, t!("web-front-operator")),
    (Portal::Auditor, None, Icon::Shield, t!("web-front-auditor")),
];

/// Serves the landing page, even if the national figures are unavailable.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let is_demo = demo_token(context, Portal::Citizen).await.is_some();
    let consistency = allow_stale();
    let country = rpc!(context, Occupancy.get_occupancy(GetOccupancyRequest { consistency }));
    let country = context
        .optional(t!("web-unavailable-beds"), country)
        .filter(|country| !country.areas.is_empty());

    let body = html! { (hero(context, country.as_ref())) (entries(context, is_demo)) };
    let page = Page::new(t!(context, "web-login-find-bed-appointment"));
    page.layout("landing").own_heading().render(context, body)
}

fn hero(context: &RequestContext<'_>, country: Option<&v1::GetOccupancyResponse>) -> Html {
    let slogan = t!(context, "web-front-slogan");
    let (start, last_word) = slogan.rsplit_once(' ').unwrap_or(("", slogan));
    let emergency = Button::link(t!(context, "web-front-emergency"), format!("{ROOT}emergency"));

    html! { div.hero.dark {
        div.stack {
            h1 { (start) " " span.own { (last_word) } }
            p { (t!(context, "web-login-beds-appointments-teleconsultations")) }
            div.row.wrap {
                (emergency.icon(Icon::Pin).main())
                (Button::link(t!(context, "web-front-book"), Portal::Citizen.path()))
            }
            p.soft { (t!(context, "web-front-no-sign-in")) " " (ui::telephone("911")) "." }
            @if let Some(country) = country { hr; (figures(context, country)) }
        }
        @if let Some(country) = country { figure.over {
            @let share = map::percent_text(country.total.as_ref().and_then(|it| it.beds?.percent));
            (map::render(context, &country.states, |_| None))
            figcaption.stack.tight {
                b { (t!(context, "web-front-intensive-at", percent = share)) }
                (map::legend(context))
            }
        } }
    } }
}

fn figures(context: &RequestContext<'_>, country: &v1::GetOccupancyResponse) -> Html {
    let free = |area: Option<BedArea>| -> u32 {
        let areas = country.areas.iter().filter(|it| area.is_none_or(|area| area == it.area()));
        areas.filter_map(|it| Some(it.beds?.free)).sum()
    };
    let figures = [
        (free(None), t!(context, "web-front-free-beds")),
        (free(Some(BedArea::Intensive)), t!(context, "web-front-free-intensive")),
        (country.clinics, t!(context, "web-front-clinics")),
    ];

    html! {
        p.row.tight.own {
            (Icon::Live) b { (t!(context, "web-front-now")) }
            @if let Some(time) = country.time { " " span.soft { (context.render_age(time)) } }
        }
        ul.cols { @for (number, label) in figures {
            li { p.big { (context.format_count(number)) } " " (label) }
        } }
    }
}

/// Renders the cards. Only a demo has one for each job, because a real account has its own job.
fn entries(context: &RequestContext<'_>, is_demo: bool) -> Html {
    let is_shown = |(portal, job, ..): &Entry| match job {
        Some(_) => is_demo,
        None => *portal != Portal::Ward || !is_demo,
    };
    let card = |(portal, job, icon, purpose): Entry| {
        let name = job.map_or(context.translate(portal).to_owned(), |job| {
            context.cell_title(output::tables::accounts::job(job.into()))
        });
        let fields = with("trial", 1).with("job", job.map_or(0, i32::from));
        let control = if is_demo {
            Button::submit(name).quiet().post(&(portal.path() + "sign-in"), fields)
        } else {
            Button::link(name, portal.path()).quiet().to_html()
        };
        ui::entry_card(icon, control, context.translate(purpose))
    };

    html! { section.stack {
        div.chips {
            h2 { (t!(context, "web-front-what")) }
            @if is_demo {
                p.soft { (t!(context, "web-login-demo-sign-role")) }
                a.end href={ (ROOT) "components" } { (t!(context, "web-gallery-title")) }
            }
        }
        ul.tiles { @for entry in ENTRIES.into_iter().filter(is_shown) { (card(entry)) } }
    } }
}

#[cfg(test)]
mod tests {
    use crate::{Changes, Settings, WebUi};
    use futures::stream::BoxStream;
    use http_body_util::BodyExt;
    use ledger::model::Moment;
    use std::time::Duration;
    use tonic::body::Body;
    use tonic::service::Routes;

    struct CutOff;

    impl Changes for CutOff {
        fn subscribe(&self, _: String) -> Option<BoxStream<'static, ()>> {
            None
        }

        fn staleness(&self) -> Option<Duration> {
            None
        }
    }

    #[tokio::test]
    async fn public_pages_are_useful_when_every_service_fails() {
        let site = WebUi::new(Settings::default(), || Moment::ZERO, CutOff);
        for (path, link) in
            [("/web/", "/web/desk/"), ("/web/emergency?near=17.06,-96.72", "tel:911")]
        {
            let request = http::Request::get(path).body(Body::empty()).expect("a valid request");
            let response = site.handle(Routes::default(), request).await;
            assert_eq!(response.status(), 200, "{path}");
            let page = response.into_body().collect().await.expect("a body").to_bytes();
            assert!(String::from_utf8_lossy(&page).contains(&format!("href=\"{link}\"")), "{path}");
        }
    }
}
