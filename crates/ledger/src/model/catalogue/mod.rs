//! Types for institutions, facilities and services.

pub(crate) mod capability;
pub(crate) mod clues;
pub(crate) mod edit;
pub(crate) mod facility;
pub(crate) mod institution;
pub(crate) mod on_call;
pub(crate) mod presence;
pub(crate) mod service;
pub(crate) mod suspension;
pub(crate) mod teleconsultation;
