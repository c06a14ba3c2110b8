//! Expands `params!`.

use crate::syntax::{expect, help, take_word, tokens_until};
use proc_macro2::{Delimiter, TokenStream, TokenTree};
use quote::{ToTokens, format_ident, quote};
use syn::ext::IdentExt;
use syn::parse::{ParseStream, Parser};
use syn::punctuated::Punctuated;
use syn::{Attribute, Error, Ident, LitStr, Result, Token, Visibility, token};

const KINDS: &str = "a range such as `1..=9`, or `choice`, `toggle`, or `rule`";

pub fn expand(input: TokenStream) -> Result<TokenStream> {
    Ok(List::parse.parse2(input)?.into_code())
}

/// The entries that have been read, as code.
#[derive(Default)]
struct List {
    /// Slices of `ParamSpec`, which come before `specs`.
    slices: Vec<TokenStream>,
    specs: Vec<TokenStream>,
    handles: TokenStream,
    names: Vec<Ident>,
}

impl List {
    fn parse(input: ParseStream<'_>) -> Result<Self> {
        let mut list = List::default();
        while !input.is_empty() {
            if input.parse::<Option<Token![..]>>()?.is_some() {
                list.end_slice();
                list.slices.push(value(input, "a list of params")?);
            } else {
                list.parse_param(input)?;
            }
            expect::<Token![;]>(input, "`;` at the end of the param")?;
        }
        Ok(list)
    }

    fn parse_param(&mut self, input: ParseStream<'_>) -> Result<()> {
        let docs = input.call(Attribute::parse_outer)?;
        let visibility: Visibility = input.parse()?;
        let handle: Ident = expect(input, r#"a param, such as `SIZE = size("Size"): 1..=9;`"#)?;
        let (handle_type, name, spec) = if input.parse::<Option<Token![:]>>()?.is_some() {
            let handle_type = expect(input, "the type of the handle, such as `Switch`")?;
            expect::<Token![=]>(input, "`=` and a `ParamSpec`")?;
            let spec = value(input, "a `ParamSpec`")?;
            (handle_type, quote!(#spec.name), spec)
        } else {
            expect::<Token![=]>(input, "`=` and the param's name")?;
            let (name, label) = self.parse_name(input)?;
            let kind = Kind::parse(input)?;
            let spec = kind.spec(&name, &label, &help(&docs, &handle)?);
            let options = kind.parse_options(input)?;
            (kind.handle_type(), quote!(#name), quote!(#spec #options))
        };
        self.specs.push(spec);
        self.handles.extend(quote! {
            #(#docs)*
            #visibility const #handle: engine::sim::#handle_type =
                engine::sim::#handle_type::named(PARAMS, #name);
        });
        Ok(())
    }

    /// Parses `name("Label"):`.
    fn parse_name(&mut self, input: ParseStream<'_>) -> Result<(String, LitStr)> {
        let name = input.call(Ident::parse_any)?;
        if self.names.contains(&name) {
            return Err(Error::new(name.span(), format!("two params are named `{name}`")));
        }
        if !input.peek(token::Paren) {
            return Err(input.error(format!(r#"expected a label: `{name}("Label")`"#)));
        }
        let inside;
        syn::parenthesized!(inside in input);
        let label = expect(&inside, "the param's label, in quotes")?;
        expect::<Token![:]>(input, &format!("`:` and {KINDS}"))?;
        self.names.push(name.clone());
        Ok((name.to_string(), label))
    }

    fn end_slice(&mut self) {
        let specs = std::mem::take(&mut self.specs);
        if !specs.is_empty() {
            self.slices.push(quote!(&[#(#specs),*]));
        }
    }

    fn into_code(mut self) -> TokenStream {
        self.end_slice();
        let List { slices, handles, .. } = self;
        let list = match slices.as_slice() {
            [] => quote!(&[]),
            [only] => quote!(#only),
            _ => quote!(&engine::sim::joined::<_, { #(<[_]>::len(#slices))+* }>(&[#(#slices),*])),
        };
        quote! {
            /// What a reader may set. Links refer to these params by position.
            pub const PARAMS: &[engine::sim::ParamSpec] = #list;
            #handles
        }
    }
}

/// What follows the colon, up to the options.
enum Kind {
    Range { min: TokenStream, max: TokenStream, unit: String },
    Choice(TokenStream),
    Toggle,
    Rule(TokenStream),
}

impl Kind {
    fn parse(input: ParseStream<'_>) -> Result<Self> {
        if take_word(input, "toggle") {
            Ok(Kind::Toggle)
        } else if take_word(input, "choice") {
            Ok(Kind::Choice(value(input, r#"the options, such as `["one", "other"]`"#)?))
        } else if take_word(input, "rule") {
            let protects = if take_word(input, "protects") {
                quote!(Invariant)
            } else if take_word(input, "against") {
                quote!(Against)
            } else {
                return Err(input.error(r#"expected `protects "invariant"` or `against "fact"`"#));
            };
            let name = value(input, "the name of an invariant or a fact")?;
            Ok(Kind::Rule(quote!(engine::sim::Protects::#protects(#name))))
        } else {
            Kind::parse_range(input)
        }
    }

    fn parse_range(input: ParseStream<'_>) -> Result<Self> {
        let start = input.span();
        let min = bound(input)?;
        input.parse::<Token![..=]>().map_err(|_| Error::new(start, format!("expected {KINDS}")))?;
        let max = bound(input)?;
        let unit = if input.peek(LitStr) {
            input.parse::<LitStr>()?.value()
        } else {
            input.parse::<Option<Ident>>()?.map(|unit| unit.to_string()).unwrap_or_default()
        };
        if integer(&min).zip(integer(&max)).is_some_and(|(min, max)| min > max) {
            return Err(Error::new_spanned(max, "the range ends before it starts"));
        }
        Ok(Kind::Range { min, max, unit })
    }

    fn handle_type(&self) -> Ident {
        match self {
            Kind::Range { unit, .. } if unit == "ms" || unit == "s" => format_ident!("Duration"),
            Kind::Range { .. } => format_ident!("Number"),
            Kind::Choice(_) => format_ident!("Choices"),
            Kind::Toggle | Kind::Rule(_) => format_ident!("Switch"),
        }
    }

    fn spec(&self, name: &str, label: &LitStr, help: &str) -> TokenStream {
        let call = match self {
            Kind::Range { min, max, unit } => {
                quote!(number(#name, #label, #min..=#max, #unit, #help))
            }
            Kind::Choice(options) => {
                // An array and a slice both coerce from behind one more reference.
                quote!(choice(#name, #label, &#options, #help))
            }
            Kind::Toggle => quote!(toggle(#name, #label, #help)),
            Kind::Rule(protects) => quote!(rule(#name, #label, #protects, #help)),
        };
        quote!(engine::sim::ParamSpec::#call)
    }

    /// Parses `, step 10, default 50` into the calls that set them.
    fn parse_options(&self, input: ParseStream<'_>) -> Result<TokenStream> {
        let (mut step, mut default) = (None, None);
        let is_range = matches!(self, Kind::Range { .. });
        while input.parse::<Option<Token![,]>>()?.is_some() {
            if is_range && step.is_none() && take_word(input, "step") {
                step = Some(value(input, "the size of a step")?);
            } else if default.is_none() && take_word(input, "default") {
                default = Some(value(input, "the default")?);
            } else if is_range {
                return Err(input.error("expected `step` or `default`, each at most once"));
            } else {
                return Err(input.error("expected one `default`: only a range has other options"));
            }
        }
        let step_size = step.as_ref().map_or(Some(1), integer);
        if step_size.is_some_and(|size| size < 1) {
            return Err(Error::new_spanned(step, "a step is at least 1"));
        }
        let default = default.map(|given| self.default_value(given, step_size)).transpose()?;
        let (step, default) = (step.iter(), default.iter());
        Ok(quote!(#(.with_step(#step))* #(.with_default(#default))*))
    }

    /// The default as a number. What is written in literals is checked here.
    fn default_value(&self, given: TokenStream, step: Option<i64>) -> Result<TokenStream> {
        let mistake = |says: &str| Err(Error::new_spanned(&given, says));
        match self {
            Kind::Range { min, max, .. } => match (integer(&given), integer(min), integer(max)) {
                (Some(it), Some(min), Some(max)) if it < min || it > max => {
                    mistake(&format!("the default is not between {min} and {max}"))
                }
                (Some(it), Some(min), _) if step.is_some_and(|step| (it - min) % step != 0) => {
                    mistake(&format!("the default is not a whole number of steps from {min}"))
                }
                _ => Ok(given),
            },
            Kind::Choice(options) => {
                let Ok(text) = syn::parse2::<LitStr>(given.clone()) else { return Ok(given) };
                let Ok(options) = texts.parse2(options.clone()) else {
                    return mistake(
                        "the options are not written here, so give the default's index",
                    );
                };
                match (0i64..).zip(options).find(|(_, option)| option.value() == text.value()) {
                    Some((index, _)) => Ok(quote!(#index)),
                    None => mistake("the default is not one of the options"),
                }
            }
            Kind::Toggle | Kind::Rule(_) => match given.to_string().as_str() {
                "on" => Ok(quote!(1)),
                "off" => Ok(quote!(0)),
                _ => mistake("expected `on` or `off`"),
            },
        }
    }
}

/// An expression, up to the next option or entry.
fn value(input: ParseStream<'_>, what: &str) -> Result<TokenStream> {
    let is_next_entry = |next: ParseStream<'_>| next.peek(Token![#]) || next.peek(Token![pub]);
    let is_end = |next: ParseStream<'_>| next.peek(Token![,]) || next.peek(Token![;]);
    let tokens = tokens_until(input, |next| is_end(next) || is_next_entry(next))?;
    if tokens.is_empty() { Err(input.error(format!("expected {what}"))) } else { Ok(tokens) }
}

/// One end of a range: `5`, `-5`, `MAX`, or `(MAX + 1)`.
fn bound(input: ParseStream<'_>) -> Result<TokenStream> {
    let sign: Option<Token![-]> = input.parse()?;
    match expect(input, KINDS)? {
        TokenTree::Group(group) if group.delimiter() != Delimiter::Parenthesis => {
            Err(Error::new(group.span(), format!("expected {KINDS}")))
        }
        TokenTree::Punct(sign) => Err(Error::new(sign.span(), format!("expected {KINDS}"))),
        number => Ok(quote!(#sign #number)),
    }
}

/// The value of an integer literal.
fn integer(tokens: &impl ToTokens) -> Option<i64> {
    tokens.to_token_stream().to_string().replace(['_', ' '], "").parse().ok()
}

/// Parses `["one", "other"]`.
fn texts(input: ParseStream<'_>) -> Result<Punctuated<LitStr, Token![,]>> {
    let inside;
    syn::bracketed!(inside in input);
    Punctuated::parse_terminated(&inside)
}

#[cfg(test)]
mod tests {
    use crate::syntax::assert_rejected;

    #[test]
    fn a_mistake_in_an_entry_gets_a_sentence() {
        let cases = [
            (r#"A = a("A"): toggle;"#, "`A` needs a doc comment"),
            ("/** Hi. */ A = a: toggle;", r#"expected a label: `a("Label")`"#),
            (r#"/** Hi. */ A = a("A"): toggle; B = a("B"): toggle;"#, "two params are named `a`"),
            (r#"/** Hi. */ A = a("A"): 1..=2, default 2 /** Ho. */ B"#, "`;` at the end"),
            ("..;", "expected a list of params"),
        ];
        assert_rejected(super::expand, &cases);
    }

    #[test]
    fn a_mistake_in_a_kind_gets_a_sentence() {
        for (kind, words) in [
            ("switch", "expected a range such as"),
            ("1..9", "expected a range such as"),
            ("9..=1", "ends before it starts"),
            ("-5..=5, default -6", "not between -5 and 5"),
            ("10..=1_000 ms, step 20, default 100", "whole number of steps from 10"),
            ("1..=9, step 0", "a step is at least 1"),
            ("1..=9, step 1, step 2", "each at most once"),
            ("toggle, step 2", "only a range has other options"),
            ("toggle, default 1", "expected `on` or `off`"),
            (r#"rule "safe""#, "expected `protects"),
            (r#"choice ["a"], default "b""#, "not one of the options"),
            (r#"choice NAMES, default "b""#, "give the default's index"),
        ] {
            assert_rejected(
                super::expand,
                &[(&format!(r#"/** Hi. */ A = a("A"): {kind};"#), words)],
            );
        }
    }
}
