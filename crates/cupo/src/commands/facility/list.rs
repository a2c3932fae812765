//! `cupo facility list`.

use crate::commands::context::PageArgs;
use crate::commands::options::need::Kind;
use crate::commands::{CommandError, Context};
use api::v1::catalogue_service_client::CatalogueServiceClient;
use api::v1::{ListFacilitiesRequest, ServiceFilter};
use clap::Args;
use errors::Exit;
use i18n::{localize, t};
use input::values;
use input::values::ValueError;
use output::tables;

/// Arguments of `cupo facility list`.
#[derive(Clone, Debug, Args)]
pub struct FacilityListArgs {
    #[arg(long, value_name = "OC", value_parser = parse_state_filter,
        help = localize(t!("help-state-filter")))]
    pub state: Option<String>,
    #[arg(long, default_value = "", hide_default_value = true, value_name = "IMB",
        help = localize(t!("help-institution-filter")))]
    pub institution: String,
    #[arg(long, value_enum, help = localize(t!("help-kind-of-care")), hide_possible_values = true,
        value_name = "bed|outpatient|teleconsultation")]
    pub kind: Option<Kind>,
    #[arg(long,
        help = localize(t!("help-facility-list-closed")))]
    pub closed: bool,
    /// Pagination options.
    #[command(flatten)]
    pub page: PageArgs,
}

/// Parses a state into its two-letter code. An empty string means all states.
fn parse_state_filter(text: &str) -> Result<String, ValueError> {
    if text.is_empty() { Ok(String::new()) } else { values::parse_state(text) }
}

/// Lists a page of facilities.
///
/// # Errors
/// Fails if the call fails.
pub async fn run(context: &Context, args: &FacilityListArgs) -> Result<Exit, CommandError> {
    let offers = match args.kind {
        None => ServiceFilter::Unspecified,
        Some(Kind::Bed) => ServiceFilter::Bed,
        Some(Kind::Outpatient) => ServiceFilter::Outpatient,
        Some(Kind::Teleconsultation) => ServiceFilter::Teleconsultation,
    };
    let request = ListFacilitiesRequest {
        page_size: args.page.page_size,
        page_token: args.page.page_token.clone(),
        state: args.state.clone().unwrap_or_default(),
        institution_code: args.institution.to_uppercase(),
        offers: offers.into(),
        show_closed: args.closed,
        ..Default::default()
    };
    let page = request!(context, read, CatalogueServiceClient::list_facilities, request)?;
    let rows = page.facilities.iter().map(tables::facility);
    context.print_page(&tables::FACILITY, rows, page.next_page_token)
}
