//! The FHIR interface, through HTTP, against real servers with token authentication.
//!
//! Each scenario uses its own people and places, so `interop` can run them all on one cluster and
//! give every response to independent validators.

mod appointments;
mod beds;
mod care;
mod catalogue;
mod conditions;
mod examples;
pub mod http;
mod interop;
mod publishing;
mod referrals;
mod requests;
mod searches;
mod visits;
pub mod world;

macro_rules! scenarios {
    ($($module:ident::$name:ident => $start:ident,)*) => {
        $(
            #[tokio::test]
            async fn $name() {
                $module::$name(&world::World::$start().await);
            }
        )*

        fn run_all_scenarios(world: &world::World) {
            $($module::$name(world);)*
        }
    };
}

scenarios! {
    catalogue::catalogue_and_slots_are_searched_in_pages => start_replicated,
    requests::capability_statement_matches_what_is_served => start_replicated,
    requests::bad_requests_get_an_outcome_with_the_remedy => start,
    appointments::appointment_is_found_held_booked_and_cancelled => start,
    appointments::retries_and_races_book_a_slot_once => start_replicated,
    appointments::access_needs_the_role_and_a_legal_basis => start,
    beds::bed_reports_never_offer_a_missing_bed => start,
    referrals::referral_is_offered_answered_and_withdrawn => start,
    referrals::ward_acknowledges_an_emergency => start,
    referrals::referral_carries_its_pathway_and_capabilities => start,
    publishing::only_public_free_slots_are_published => start,
    care::studies_medicines_and_documents_are_written_and_found => start,
    conditions::referral_is_created_once_with_its_whole_meaning => start_replicated,
    visits::long_visit_is_booked_moved_and_cancelled_whole => start_replicated,
    visits::cancellation_keeps_the_other_visit_of_a_group => start,
    searches::appointments_are_found_sorted_and_included => start,
}
