//! The message catalogue: every text that people read, as Fluent files in `locales/`.
//!
//! Start at [`t!`]. A message lives in the file whose name is the longest prefix of its id, so
//! `help-booking-cancel` is in `help-booking.ftl`. Files are embedded and parsed on first use.
//!
//! Invariants, checked by `i18n/tests/catalogue.rs`: every message exists in every language and is
//! used, and each call site passes exactly the variables of its message.

mod argument;
mod bundle;
mod embedded;
mod language;
mod message;
pub mod process;
mod system;
mod toml_error;

pub use argument::{Argument, Arguments};
pub use bundle::{Bundle, SyntaxError};
pub use language::{Language, Texts};
pub use message::{Localize, Message};
pub use process::localize;
pub use system::{error_chain, io_error};
pub use toml_error::{expected_type, from_toml, unexpected_value};

/// Refers to a message of the catalogue by its id.
///
/// | form | result |
/// |---|---|
/// | `t!(language, "id")` | `&'static str` |
/// | `t!(language, "id", name = value)` | `String` |
/// | `t!("id")` | a constant [`Message`], to be localized later |
/// | `t!("id", name = value)` | [`Texts<String>`]: the text in every language |
///
/// `language` is anything that implements [`Localize`], and each value is an [`Argument`]. A bare
/// `name` is short for `name = name`. Values are borrowed.
#[macro_export]
macro_rules! t {
    ($id:literal $(,)?) => {
        $crate::Message::new($id)
    };
    ($id:literal, $($name:ident $(= $value:expr)?),+ $(,)?) => {{
        $crate::Message::new($id).with(&[$($crate::t!(@argument $name $($value)?)),+])
    }};
    (@argument $name:ident) => {
        $crate::t!(@argument $name $name)
    };
    (@argument $name:ident $value:expr) => {
        (stringify!($name), &$value as &dyn $crate::Argument)
    };
    ($language:expr, $id:literal $(,)?) => {{
        use $crate::Localize as _;
        $language.localize($crate::Message::new($id))
    }};
    ($language:expr, $id:literal, $($name:ident $(= $value:expr)?),+ $(,)?) => {{
        $crate::Localize::localize_with(
            {
                use $crate::Localize as _;
                $language.as_localizer()
            },
            $crate::Message::new($id),
            &[$($crate::t!(@argument $name $($value)?)),+],
        )
    }};
}
