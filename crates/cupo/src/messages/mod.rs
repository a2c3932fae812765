//! What commands print to stderr on the way: [`Notice`].

mod notice;

pub use notice::Notice;

#[cfg(test)]
mod tests;
