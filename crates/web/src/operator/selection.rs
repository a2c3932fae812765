//! The region and bed area that a page's query selects, and the links that change them.

use crate::request::calls::allow_stale;
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::request::portal::HOME;
use i18n::t;
use maud::{Markup, html};
use output::tables::labels;
use wire::v1::{self, BedArea};

/// The fields that select a region's page: the whole country, a state, or a hospital's CLUES.
pub const REGION_FIELDS: [&str; 3] = ["all", "state", "hospital"];

/// The bed areas that have a tab of their own. `BedArea::Unspecified` is the tab for all beds.
const MAIN_AREAS: [BedArea; 4] =
    [BedArea::Intensive, BedArea::General, BedArea::Emergency, BedArea::Unspecified];

/// The region and bed area that the operator is viewing.
pub struct RegionSelection {
    /// The region's name in API requests.
    pub region: String,
    /// The `BedArea` value as an integer; 0 selects all areas.
    pub area: i32,
}

impl RegionSelection {
    /// Reads the query. The default is intensive care in the whole country.
    pub fn parse(context: &RequestContext<'_>) -> Result<Self, PageError> {
        let area = context.fields.parsed("area").unwrap_or(BedArea::Intensive.into());
        BedArea::try_from(area).map_err(|_| PageError::NotFound)?;
        let region = match (context.fields.text("hospital"), context.fields.text("state")) {
            ("", "") => String::new(),
            ("", code) => {
                geography::find_state(code).ok_or(PageError::NotFound)?.clues_prefix.into()
            }
            (clues, _) => format!("facilities/{clues}"),
        };
        Ok(Self { region, area })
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
    pub fn tabs(&self, context: &RequestContext<'_>) -> Markup {
        let is_main = |area: i32| MAIN_AREAS.iter().any(|main| i32::from(*main) == area);
        let tab = |area: i32| {
            html! {
                a href=(area_url(context, area))
                    aria-current=[(area == self.area).then_some("true")] {
                    (area_label(context, area))
                }
            }
        };
        let areas = (0..).take_while(|area| BedArea::try_from(*area).is_ok());
        html! {
            nav.tabs.dark aria-label=(t!(context, "web-operator-area")) {
                @for area in MAIN_AREAS { (tab(area.into())) }
                details {
                    summary.chosen[!is_main(self.area)] { (t!(context, "web-operator-more-areas")) }
                    div { @for area in areas.filter(|area| !is_main(*area)) { (tab(area)) } }
                }
            }
        }
    }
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
    context.fields.only(&REGION_FIELDS).with("area", area).to_url(HOME)
}

/// Returns the URL of a region's page, keeping the selected bed area. `region` is the region's name
/// in the API.
pub fn region_url(context: &RequestContext<'_>, region: &str) -> String {
    let (field, value) = match region.strip_prefix("facilities/") {
        Some(clues) => ("hospital", clues),
        None if region.is_empty() => ("all", "1"),
        None => ("state", region),
    };
    context.fields.only(&["area"]).with(field, value).to_url(HOME)
}
