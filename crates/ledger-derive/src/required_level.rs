//! Generates implementations of `RequiredLevel`.

use proc_macro2::TokenStream;
use quote::{format_ident, quote};
use syn::{Attribute, Data, DeriveInput, Error, Fields, Ident, Result};

pub(crate) fn derive(input: &DeriveInput) -> Result<TokenStream> {
    let name = &input.ident;
    let mut arms = Vec::new();
    match &input.data {
        Data::Struct(data) => arms.push(match_arm(&quote!(Self), &input.attrs, &data.fields)?),
        Data::Enum(data) => {
            for variant in &data.variants {
                let name = &variant.ident;
                arms.push(match_arm(&quote!(Self::#name), &variant.attrs, &variant.fields)?);
            }
        }
        Data::Union(_) => {
            return Err(Error::new(name.span(), "`RequiredLevel` cannot be derived for a union"));
        }
    }
    Ok(quote! {
        #[automatically_derived]
        impl crate::model::RequiredLevel for #name {
            #[inline]
            fn required_level(&self) -> crate::model::FeatureLevel {
                match self { #(#arms)* }
            }
        }
    })
}

fn match_arm(path: &TokenStream, attributes: &[Attribute], fields: &Fields) -> Result<TokenStream> {
    let feature = declared_feature(attributes, "level")?.unwrap_or_else(|| format_ident!("Base"));
    let members = fields.members();
    let bindings: Vec<_> = (0..fields.len()).map(|index| format_ident!("field_{index}")).collect();
    let mut levels = Vec::new();
    for (field, binding) in fields.iter().zip(&bindings) {
        levels.push(match declared_feature(&field.attrs, "added")? {
            Some(feature) => quote! {
                crate::model::level_if_set(#binding, crate::model::Feature::#feature)
            },
            None => quote!(crate::model::RequiredLevel::required_level(#binding)),
        });
    }
    Ok(quote! {
        #path { #(#members: #bindings),* } => {
            crate::model::Feature::#feature.level() #(.max(#levels))*
        }
    })
}

fn declared_feature(attributes: &[Attribute], name: &str) -> Result<Option<Ident>> {
    let attribute = attributes.iter().find(|attribute| attribute.path().is_ident(name));
    attribute.map(Attribute::parse_args).transpose()
}
