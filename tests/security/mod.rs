//! Certificates and the protection of personal data.

mod certificates;
mod secrecy;
