//! A cluster with a few hospitals, and users who browse its pages.

mod html;
mod outages;
mod site;
mod user;
mod world;

pub use user::User;
pub use world::{FOREIGN, NEIGHBOUR, OWN, Patient, WARD, World};
