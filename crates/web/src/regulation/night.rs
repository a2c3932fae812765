//! What both views of the console read, and the heading that they share.

use super::{BOARD_PAGE, CONSOLE_PAGE};
use crate::components::page::Page;
use crate::components::{datetime, live};
use crate::incidents;
use crate::referrals::assignment::{assignment, is_assigned_to_user};
use crate::request::calls::allow_stale;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::Fields;
use crate::request::portal::HOME;
use crate::ui::{self, Button, Icon, TabLink};
use api::v1::{self, Triage};
use i18n::t;
use maud::{Html, html};
use prost_types::Timestamp;

/// An open case.
pub struct Case {
    pub referral: v1::Referral,
    pub due: Timestamp,
    pub is_overdue: bool,
    /// The rest of the response.
    pub details: v1::RegulatedCase,
}

impl Case {
    fn new(
        context: &RequestContext<'_>,
        mut details: v1::RegulatedCase,
    ) -> Result<Self, PageError> {
        let due = details.due_time.required("due_time")?;
        let referral = details.referral.take().required("referral")?;
        Ok(Self { referral, due, is_overdue: datetime::moment(due) <= context.now, details })
    }

    /// Whether no regulator has taken it.
    pub fn is_unattended(&self) -> bool {
        assignment(&self.referral).is_none_or(|it| !it.accepted)
    }

    pub fn is_red_and_overdue(&self) -> bool {
        self.is_overdue && self.referral.urgency() == Triage::Red
    }
}

/// A state's open cases, hospitals and incidents.
pub struct Night {
    state_name: &'static str,
    /// By triage level and then deadline.
    pub cases: Vec<Case>,
    pub hospitals: Vec<v1::HospitalStatus>,
    incidents: Vec<v1::Incident>,
}

impl Night {
    /// Reads the node's own copy, so that the console outlasts a lost quorum.
    pub async fn fetch(context: &RequestContext<'_>) -> Result<Self, PageError> {
        let code = match context.caller.regulated_state.as_str() {
            "" => context.chosen_state(),
            own => own,
        };
        let state = geography::find_state(code).ok_or(PageError::NotFound)?;

        let cases: Vec<v1::RegulatedCase> = rpc_list!(
            context,
            Regulation
                .list_cases(ListCasesRequest { state: code.to_owned(), consistency: allow_stale() })
                .cases
        );
        let hospitals = rpc_list!(
            context,
            Regulation
                .list_hospital_statuses(ListHospitalStatusesRequest {
                    state: code.to_owned(),
                    consistency: allow_stale()
                })
                .hospitals
        );
        let mut incidents = incidents::fetch_all(context, allow_stale()).await?;
        incidents.retain(|it| it.pending_count > 0 && incidents::is_in_state(it, code));

        let cases = cases.into_iter().map(|it| Case::new(context, it)).collect::<Result<_, _>>()?;
        Ok(Self { state_name: state.name, cases, hospitals, incidents })
    }

    /// Renders a view under the heading.
    pub fn render(&self, context: &RequestContext<'_>, body: Html) -> PageResult {
        let zone = self.hospitals.iter().find_map(|it| it.facility.as_ref());
        let actions = html! {
            div.row.wrap.grow id="views" data-live { (self.views(context)) (self.alerts(context)) }
            @if !context.is_regulator() {
                @let query = scope(context);
                (Button::link(t!(context, "web-downtime-sheet"), query.to_url("downtime")).quiet())
                @let figures = query.with("all", 1).to_url(HOME);
                (Button::link(t!(context, "web-operator-all-figures"), figures).quiet())
            }
            @if context.is_regulator() { (live::sound_button(context)) }
            (context.clock(zone.map_or("", |it| &it.time_zone)))
        };

        let title = t!(context, "web-operator-state-now", state = self.state_name);
        let page = Page::new(&title).layout("regulator dark").live("regulation-live");
        if !context.is_regulator() {
            return page.actions(actions).render(context, body);
        }

        let body = html! { (body) div.sr id="sounds" data-live { (self.sounds(context)) } };
        page.actions(actions).board().render(context, body)
    }

    /// Renders the keys from which `sound.js` detects a case that has become overdue, or was handed
    /// to the user. Its alarm repeats until someone takes each overdue red case.
    fn sounds(&self, context: &RequestContext<'_>) -> Html {
        let is_own = |case: &Case| {
            assignment(&case.referral).is_some_and(|it| is_assigned_to_user(context, it))
        };
        let needs_user = |case: &&Case| match (case.is_unattended(), is_own(case)) {
            (true, true) => true,
            (false, false) => false,
            _ => case.is_overdue,
        };
        let keys = self.cases.iter().filter(needs_user);
        let keys: Vec<_> =
            keys.map(|it| format!("{}:{}", it.referral.id, it.details.status)).collect();
        let has_alarm = self.cases.iter().any(|it| it.is_red_and_overdue() && it.is_unattended());

        html! { span hidden data-background data-cases=(keys.join(" ")) data-alarm[has_alarm] {} }
    }

    fn views(&self, context: &RequestContext<'_>) -> Html {
        let is_board = context.page == BOARD_PAGE;
        let cases = t!(context, "web-regulation-cases");
        let hospitals = t!(context, "web-regulation-hospitals");
        let views = [
            TabLink::new(cases, scope(context).to_url(CONSOLE_PAGE), !is_board)
                .count(self.cases.len(), false),
            TabLink::new(hospitals, scope(context).to_url(BOARD_PAGE), is_board)
                .count(self.hospitals.len(), false),
        ];
        ui::view_switch(t!(context, "web-regulation-views"), views)
    }

    /// Renders a link to each thing that needs attention and that this view does not show.
    fn alerts(&self, context: &RequestContext<'_>) -> Html {
        let link = |icon, text: String, url: String| Button::link(text, url).icon(icon).quiet();
        let board = scope(context).to_url(BOARD_PAGE);
        let late = self.cases.iter().filter(|it| it.is_red_and_overdue()).count();
        let suspended: usize = self.hospitals.iter().map(|it| it.suspensions.len()).sum();
        let offline = self.hospitals.iter().filter(|it| it.offline_since_time.is_some()).count();

        html! {
            @if context.page == BOARD_PAGE {
                @if late > 0 {
                    @let url = scope(context).with("show", "overdue").to_url(CONSOLE_PAGE);
                    (link(Icon::Warning, t!(context, "web-regulation-red-late", count = late), url))
                }
            } @else {
                @if suspended > 0 {
                    @let text = t!(context, "web-regulation-suspended", count = suspended);
                    (link(Icon::Pause, text, board.clone()))
                }
                @if offline > 0 {
                    @let text = t!(context, "web-regulation-offline", count = offline);
                    (link(Icon::Offline, text, board))
                }
            }
            @if let [only] = &self.incidents[..] {
                (link(Icon::Ambulance, incidents::title(context, only), incidents::board_url(only)))
            } @else if !self.incidents.is_empty() {
                @let text = t!(context, "web-regulation-incidents", count = self.incidents.len());
                (link(Icon::Ambulance, text, "incidents".to_owned()))
            }
        }
    }
}

/// Returns the fields that every link of the console keeps: an operator's state and bed area.
pub fn scope(context: &RequestContext<'_>) -> Fields {
    context.fields.only(&["state", "area"])
}
