//! Generates the implementation of `Digestible`.

use proc_macro2::TokenStream;
use quote::{format_ident, quote};
use syn::{Data, DataEnum, DeriveInput, Error, Fields, parse_quote};

pub(crate) fn derive(input: DeriveInput) -> Result<TokenStream, Error> {
    let DeriveInput { ident, mut generics, data, .. } = input;
    let arms = match &data {
        Data::Struct(data) => vec![match_arm(&quote!(Self), &data.fields, None)],
        Data::Enum(data) => enum_arms(data),
        Data::Union(_) => {
            return Err(Error::new(ident.span(), "`Digestible` cannot be derived for a union"));
        }
    };
    for parameter in generics.type_params_mut() {
        parameter.bounds.push(parse_quote!(crate::digest::Digestible));
    }
    let (parameters, arguments, bounds) = generics.split_for_impl();
    Ok(quote! {
        #[automatically_derived]
        impl #parameters crate::digest::Digestible for #ident #arguments #bounds {
            #[inline]
            fn feed(&self, digester: &mut crate::digest::Digester) {
                match self { #(#arms)* }
            }
        }
    })
}

fn enum_arms(data: &DataEnum) -> Vec<TokenStream> {
    let mut base = quote!(0);
    let mut offset = 0_u64;
    let arms = data.variants.iter().map(|variant| {
        if let Some((_, explicit)) = &variant.discriminant {
            base = quote!(#explicit);
            offset = 0;
        }
        let discriminant = (data.variants.len() > 1).then(|| quote!((#base) + #offset));
        offset += 1;
        let name = &variant.ident;
        match_arm(&quote!(Self::#name), &variant.fields, discriminant)
    });
    arms.collect()
}

fn match_arm(path: &TokenStream, fields: &Fields, tag: Option<TokenStream>) -> TokenStream {
    let members = fields.members();
    let bindings: Vec<_> = (0..fields.len()).map(|index| format_ident!("field_{index}")).collect();
    let tag = tag.into_iter();
    let feeds = fields.iter().zip(&bindings).map(|(field, binding)| {
        if field.attrs.iter().any(|attribute| attribute.path().is_ident("added")) {
            quote!(digester.added(#binding))
        } else {
            quote!(crate::digest::Digestible::feed(#binding, digester))
        }
    });
    quote! {
        #path { #(#members: #bindings),* } => {
            #(digester.word(#tag);)*
            #(#feeds;)*
        }
    }
}
