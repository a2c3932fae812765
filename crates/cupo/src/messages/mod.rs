//! Progress and status messages that commands print to stderr: [`Notice`].

mod notice;

pub use notice::Notice;

#[cfg(test)]
mod tests;
