//! Three real servers, a nation on them, and desks that book: something to look at, something to
//! break, and a proof from outside that nothing acknowledged is lost.
//!
//! Enter at [`run`]. [`Servers`] keeps the processes running; [`founding`] makes a cluster and a
//! nation; `wards`, [`desk`] and [`people`] are its people; [`notebook`] and [`check`] are the
//! observer, who knows only what a client knows.

mod arguments;
pub mod check;
mod claim;
mod command;
mod connections;
pub mod desk;
mod error;
pub mod feed;
mod figures;
pub mod founding;
pub mod hours;
mod layout;
mod logins;
pub mod notebook;
pub mod people;
mod screen;
mod servers;
mod wards;

pub use arguments::Demo;
pub use command::run;
pub use connections::Connections;
pub use error::DemoError;
pub use layout::Layout;
pub use logins::Logins;
pub use servers::Servers;
