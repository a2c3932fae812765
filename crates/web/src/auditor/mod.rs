//! The auditor's portal: a search box, the log of reads and decisions, reports of staff's access,
//! and worklists.

mod filter;
mod findings;
mod home;
mod journal;
mod reports;
mod view;
mod worklists;

use crate::components::receipt;
use crate::request::context::RequestContext;
use crate::request::error::PageResult;

routes! {
    GET "" => home::page;
    POST "" => home::page;
    GET "person" => journal::person;
    GET "booking" => journal::booking_page;
    GET "referral" => journal::referral_page;
    GET "journal" => journal::search;
    GET "summary" => reports::summary;
    GET "summary.csv" => reports::export_summary;
    GET "accesses" => reports::accesses;
    GET "accesses.csv" => reports::export_accesses;
    GET "findings" => findings::page;
    POST "findings" => findings::page;
    GET "owed" => worklists::unjustified_page;
    GET "disputes" => worklists::disputes;
    POST "disputes" => worklists::close_dispute;
    GET "receipt" => receipt::download;
    GET "verify" => receipt::page;
    POST "verify" => receipt::page;
}
