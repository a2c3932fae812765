//! Operations about staff.

pub(crate) mod put_display_name;
pub(crate) mod review_finding;
