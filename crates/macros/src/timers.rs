//! Expands `#[derive(Timers)]`.

use crate::syntax::{Case, cases, expect, last_option};
use proc_macro2::TokenStream;
use quote::{quote, quote_spanned};
use syn::parse::ParseStream;
use syn::spanned::Spanned;
use syn::{DeriveInput, Error, Fields, LitInt, LitStr, Result, Token};

pub fn expand(input: TokenStream) -> Result<TokenStream> {
    let input: DeriveInput = syn::parse2(input)?;
    let cases = cases(&input)?;
    let (mut plain, mut encoders, mut decoders) = (Vec::new(), Vec::new(), Vec::new());
    // Plain timers take their positions as codes, and the others come above them.
    let last_plain = (0u32..).zip(&cases).filter(|(_, case)| case.fields.is_empty()).last();
    let mut free_code = last_plain.map_or(0, |(position, _)| position + 1);
    for (position, case) in (0u32..).zip(&cases) {
        let path = &case.path;
        match (case.fields, declaration(case)?) {
            (Fields::Unit, (info, None)) => {
                plain.push(quote!((#path, #info)));
                encoders.push(quote!(#path => #position));
            }
            (Fields::Unit, (_, Some(first))) => {
                return Err(Error::new(first.span(), "only a timer with a field has a first code"));
            }
            (Fields::Unnamed(fields), (info, first)) if fields.unnamed.len() == 1 => {
                let first = first_code(case, first, free_code)?;
                free_code = first.saturating_add(1);
                let field = &fields.unnamed[0].ty;
                let field = quote_spanned!(field.span()=> <#field as engine::sim::TimerArgument>);
                encoders.push(quote!(#path(it) => #first.saturating_add(#field::to_offset(it))));
                decoders.push(quote! {
                    if let Some(offset) = code.checked_sub(#first) {
                        return Some((#path(#field::from_offset(offset)?), #info));
                    }
                });
            }
            _ => return Err(case.error("can have only one field, without a name")),
        }
    }
    decoders.reverse();
    let with_argument = (!decoders.is_empty()).then(|| {
        quote! {
            fn with_argument(code: u32) -> Option<(Self, engine::sim::TimerInfo)> {
                #(#decoders)*
                None
            }
        }
    });
    let name = &input.ident;
    let (generics, arguments, bounds) = input.generics.split_for_impl();
    Ok(quote! {
        #[automatically_derived]
        impl #generics engine::sim::Timers for #name #arguments #bounds {
            const PLAIN: &'static [(Self, engine::sim::TimerInfo)] = &[#(#plain),*];

            fn code(self) -> u32 {
                match self { #(#encoders),* }
            }
            #with_argument
        }
    })
}

/// The `TimerInfo` and the `first_code` that `#[timer]` declares.
fn declaration(case: &Case<'_>) -> Result<(TokenStream, Option<LitInt>)> {
    let attribute = case.attribute(&["timer"], r#"`#[timer("heartbeat", "send it now")]`"#)?;
    attribute.parse_args_with(|input: ParseStream<'_>| {
        let name: LitStr = expect(input, "the timer's name, in quotes")?;
        expect::<Token![,]>(input, r#"a comma and an action, such as "send it now""#)?;
        let action: LitStr = expect(input, r#"an action, such as "send it now""#)?;
        let info = quote!(engine::sim::TimerInfo { name: #name, action: #action });
        Ok((info, last_option(input, "first_code")?))
    })
}

/// The first code of a timer with a field, which must not be below `free_code`.
fn first_code(case: &Case<'_>, given: Option<LitInt>, free_code: u32) -> Result<u32> {
    let given = given.ok_or_else(|| case.error("has a field, so it needs `first_code = …`"))?;
    let first = given.base10_parse()?;
    if first < free_code {
        let says = format!("the codes below {free_code} belong to other timers");
        return Err(Error::new(given.span(), says));
    }
    Ok(first)
}

#[cfg(test)]
mod tests {
    use crate::syntax::assert_rejected;

    #[test]
    fn a_mistake_gets_a_sentence() {
        let cases = [
            ("enum T { Tick }", "`Tick` needs an attribute such as `#[timer("),
            ("#[timer(tick)] struct T;", "the timer's name, in quotes"),
            (r#"#[timer("a")] struct T;"#, "a comma and an action"),
            (r#"#[timer("a", "b")] struct T(u32);"#, "`T` has a field, so it needs `first_code"),
            (r#"#[timer("a", "b", first_code = 1)] struct T;"#, "only a timer with a field"),
            (r#"#[timer("a", "b", first_code = 1)] struct T(u32, u32);"#, "only one field"),
            (
                r#"enum T { #[timer("a", "b", first_code = 1)] A(u32), #[timer("c", "d")] B }"#,
                "the codes below 2 belong to other timers",
            ),
        ];
        assert_rejected(super::expand, &cases);
    }
}
