//! The region and bed area that a page's query selects, and the links that change them.

use super::health::Health;
use crate::request::calls::allow_stale;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, Required};
use crate::request::fields::{Flag, with};
use crate::request::portal::HOME;
use crate::ui::{self, TabLink};
use api::names::{Name, NameField};
use api::v1::{self, BedArea};
use i18n::t;
use maud::{Html, html};
use output::tables::labels;
use serde::Deserialize;

/// The bed areas that have a tab of their own. 0 is the tab for all beds.
pub const MAIN_AREAS: [i32; 4] =
    [BedArea::Intensive as i32, BedArea::General as i32, BedArea::Emergency as i32, 0];

#[derive(Deserialize)]
struct Query {
    /// Selects all the figures of the country or state, in place of its one screen.
    all: Flag,
    state: Option<String>,
    hospital: Option<String>,
    area: Option<i32>,
}

/// How a region is shown.
pub enum Screen {
    Wall,
    State,
    Figures,
}

/// The region and bed area that the operator is viewing.
pub struct RegionSelection {
    /// The region's name in API requests.
    pub region: String,
    /// The `BedArea` value as an integer; 0 selects all areas.
    pub area: i32,
    pub screen: Screen,
}

/// The figures of the selected region and bed area.
pub struct Region {
    pub total: v1::RegionOccupancy,
    pub beds: v1::BedTotals,
    pub current: v1::GetOccupancyResponse,
    pub history: v1::GetOccupancyHistoryResponse,
    pub health: Health,
}

impl Region {
    pub fn title(&self, context: &RequestContext<'_>) -> String {
        let name = match self.total.display_name.as_str() {
            "" => t!(context, "web-operator-whole-country"),
            name => name,
        };
        format!("{name} · {}", area_label(context, self.total.area))
    }
}

impl RegionSelection {
    /// Reads the query. The default is intensive care in the whole country.
    pub fn parse(context: &RequestContext<'_>) -> Result<Self, PageError> {
        let query: Query = context.form()?;
        let area = query.area.unwrap_or(BedArea::Intensive.into());
        BedArea::try_from(area).map_err(|_| PageError::NotFound)?;

        let (region, screen) = match (query.hospital, query.state) {
            (Some(clues), _) => (Name::Facility(&clues).to_string(), Screen::Figures),
            (None, Some(code)) if geography::find_state(&code).is_some() => (code, Screen::State),
            (None, Some(_)) => return Err(PageError::NotFound),
            (None, None) => (String::new(), Screen::Wall),
        };
        Ok(Self { region, area, screen: if query.all.is_set() { Screen::Figures } else { screen } })
    }

    pub async fn load(&self, context: &RequestContext<'_>) -> Result<Region, PageError> {
        let current = self.fetch_current(context).await?;
        let history = self.fetch_history(context).await?;
        let health = Health::load(context).await?;

        let total = current.total.clone().required("total")?;
        Ok(Region { beds: total.beds.required("beds")?, total, current, history, health })
    }

    /// Fetches the current occupancy of the selected region and bed area.
    pub async fn fetch_current(
        &self,
        context: &RequestContext<'_>,
    ) -> Result<v1::GetOccupancyResponse, PageError> {
        rpc!(
            context,
            Occupancy.get_occupancy(GetOccupancyRequest {
                region: self.region.clone(),
                area: self.area,
                all_areas: self.area == 0,
                consistency: allow_stale(),
            })
        )
    }

    /// Fetches the occupancy history of the selected region and bed area.
    pub async fn fetch_history(
        &self,
        context: &RequestContext<'_>,
    ) -> Result<v1::GetOccupancyHistoryResponse, PageError> {
        rpc!(
            context,
            Occupancy.get_occupancy_history(GetOccupancyHistoryRequest {
                region: self.region.clone(),
                area: self.area,
                all_areas: self.area == 0,
                consistency: allow_stale(),
            })
        )
    }

    /// Renders the links to the same region in each area.
    pub fn area_switch(&self, context: &RequestContext<'_>) -> Html {
        let tab = |area| {
            TabLink::new(area_label(context, area), area_url(context, area), area == self.area)
        };
        let areas = (0..).take_while(|area| BedArea::try_from(*area).is_ok());
        let others = areas.filter(|area| !MAIN_AREAS.contains(area));

        html! { div.row.areas {
            (ui::view_switch(t!(context, "web-operator-area"), MAIN_AREAS.map(tab)))
            (ui::action_menu(context, "areas", html! { @for area in others { (tab(area)) } }))
        } }
    }
}

/// Returns the URL of the page that suspends and resumes a facility's services.
pub fn status_url(facility: &str) -> String {
    with("hospital", facility.clues()).to_url("status")
}

/// Returns an area's name.
pub fn area_label(context: &RequestContext<'_>, area: i32) -> String {
    match area {
        0 => t!(context, "web-operator-all-beds").to_owned(),
        area => context.cell_title(labels::area(area)),
    }
}

/// Returns the URL of the current region's page with the bed area `area` selected.
pub fn area_url(context: &RequestContext<'_>, area: i32) -> String {
    context.fields.only(&["all", "state", "hospital"]).with("area", area).to_url(HOME)
}

/// Returns the URL of a region's page, keeping the selected bed area. `region` is the region's name
/// in the API.
pub fn region_url(context: &RequestContext<'_>, region: &str) -> String {
    let (field, value) = match region.resource().and_then(Name::clues) {
        Some(clues) => ("hospital", clues),
        None if region.is_empty() => ("all", "1"),
        None => ("state", region),
    };
    context.fields.only(&["area"]).with(field, value).to_url(HOME)
}
