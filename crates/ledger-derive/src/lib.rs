//! Derive macros for use inside the `ledger` crate. The code generated for `Digestible` is part of
//! the storage format, which `ledger/src/digest/mod.rs` specifies and tests.

mod digestible;
mod required_level;

use syn::{DeriveInput, Error, parse_macro_input};

/// Derives `RequiredLevel`: the highest level among a value's fields. `#[level(Feature)]` names the
/// feature that introduced a variant, and `#[added(Feature)]` the one that introduced a field.
#[proc_macro_derive(RequiredLevel, attributes(level, added))]
pub fn derive_required_level(input: proc_macro::TokenStream) -> proc_macro::TokenStream {
    let input = parse_macro_input!(input as DeriveInput);
    required_level::derive(&input).unwrap_or_else(Error::into_compile_error).into()
}

/// Derives `Digestible`. The generated code feeds the digester an enum's discriminant (if the enum
/// has several variants), then the fields in declaration order. A field that is marked
/// `#[added]` feeds nothing while it is unset.
#[proc_macro_derive(Digestible, attributes(added))]
pub fn derive_digestible(input: proc_macro::TokenStream) -> proc_macro::TokenStream {
    let input = parse_macro_input!(input as DeriveInput);
    digestible::derive(input).unwrap_or_else(Error::into_compile_error).into()
}
