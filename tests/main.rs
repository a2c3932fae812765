//! Real processes on real disks, driven by real clients; and tidiness, which is a test too.

mod support;

mod browser;
mod cli;
mod compatibility;
mod faults;
mod lint;
mod manuals;
mod operations;
mod security;
