//! Real processes on real disks, driven by real clients; and tidiness, which is a test too.

mod support;
mod tidy;

mod audit;
mod browser;
mod catalogue;
mod certificates;
mod commands;
mod deaf;
mod dependencies;
mod founding;
mod full_disk;
mod garbage;
mod hung;
mod idle;
mod kill;
mod links;
mod lost_disks;
mod markdown;
mod members;
mod network;
mod pages;
mod people;
mod quorum;
mod reference;
mod referral;
mod refusals;
mod released;
mod reminders;
mod rolling;
mod secrecy;
mod services;
mod settings;
mod tables;
mod upgrade;
