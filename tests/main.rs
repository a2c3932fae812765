//! End-to-end tests with real processes, disks and clients, plus source tidiness checks.

mod support;

mod agent;
mod browser;
mod care;
mod cli;
mod compatibility;
mod faults;
mod fhir;
mod lint;
mod manuals;
mod monitoring;
mod operations;
mod security;
