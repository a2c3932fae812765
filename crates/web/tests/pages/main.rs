//! Tests pages without a browser: forms, redirects and HTML, against the real services in this
//! process. Each test has a one-node cluster of its own.

mod access;
mod agenda;
mod citizen;
mod clinic_day;
mod desk;
mod duplicates;
mod growth;
mod imports;
mod incidents;
mod navigation;
mod regulation;
mod support;
mod ward;
