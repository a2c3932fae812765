//! Operations on holds and bookings.

pub(crate) mod arrive;
pub(crate) mod attend;
pub(crate) mod book_series;
pub(crate) mod cancel;
pub(crate) mod cancel_series;
pub(crate) mod confirm;
pub(crate) mod correct;
pub(crate) mod discharge;
pub(crate) mod exchange;
pub(crate) mod extend;
pub(crate) mod fulfil;
pub(crate) mod hold;
pub(crate) mod move_group;
pub(crate) mod no_show;
pub(crate) mod offline;
mod place_search;
pub(crate) mod read_list;
mod reception;
pub(crate) mod record_read;
pub(crate) mod release;
mod second_bed;
pub(crate) mod set_modality;
pub(crate) mod transfer;
pub(crate) mod transfer_series;
