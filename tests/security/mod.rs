//! Certificates and the protection of personal data.

mod access;
mod certificates;
mod secrecy;
