//! `cupo facility list`.

use crate::commands::context::Page;
use crate::commands::options::need::Kind;
use crate::commands::{Context, Failure};
use clap::Args;
use errors::Exit;
use i18n::say;
use i18n::t;
use input::values;
use input::values::ValueError;
use output::tables;
use wire::v1::catalogue_service_client::CatalogueServiceClient;
use wire::v1::{ListFacilitiesRequest, ServiceFilter};

/// Arguments of `cupo facility list`.
#[derive(Clone, Debug, Args)]
pub struct FacilityList {
    #[arg(long, value_name = "OC", value_parser = any_or_one,
        help = say(t!("help-only-state-two-letters")))]
    pub state: Option<String>,
    #[arg(long, default_value = "", hide_default_value = true, value_name = "IMB",
        help = say(t!("help-only-institution-imb")))]
    pub institution: String,
    #[arg(long, value_enum, help = say(t!("help-needed")), hide_possible_values = true,
        value_name = "bed|outpatient|teleconsultation")]
    pub kind: Option<Kind>,
    #[arg(long,
        help = say(t!("help-facility-list-closed")))]
    pub closed: bool,
    /// Pagination options.
    #[command(flatten)]
    pub page: Page,
}

/// Parses a state into its two-letter code. An empty string means all states.
fn any_or_one(text: &str) -> Result<String, ValueError> {
    if text.is_empty() { Ok(String::new()) } else { values::state(text) }
}

/// Lists a page of facilities.
///
/// # Errors
/// Fails if the call fails.
pub async fn run(context: &Context, wanted: &FacilityList) -> Result<Exit, Failure> {
    let offers = match wanted.kind {
        None => ServiceFilter::Unspecified,
        Some(Kind::Bed) => ServiceFilter::Bed,
        Some(Kind::Outpatient) => ServiceFilter::Outpatient,
        Some(Kind::Teleconsultation) => ServiceFilter::Teleconsultation,
    };
    let request = ListFacilitiesRequest {
        page_size: wanted.page.page_size,
        page_token: wanted.page.page_token.clone(),
        state: wanted.state.clone().unwrap_or_default(),
        institution_code: wanted.institution.to_uppercase(),
        offers: offers.into(),
        show_closed: wanted.closed,
        ..Default::default()
    };
    let page = asked!(context, read, CatalogueServiceClient::list_facilities, request)?;
    let rows: Vec<_> = page.facilities.iter().map(tables::facility).collect();
    context.records(&tables::FACILITY, &rows)?;
    context.ends(rows.len(), page.next_page_token);
    Ok(Exit::Done)
}
