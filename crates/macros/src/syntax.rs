//! The parsing that the macros share. Expressions and patterns stay tokens: the compiler checks
//! them where they end up.

use proc_macro2::{TokenStream, TokenTree};
use quote::quote;
use syn::parse::{Parse, ParseStream};
use syn::{Attribute, Data, DeriveInput, Error, Expr, ExprLit, Fields, Ident, Lit, Result, Token};

/// A variant of an enum, or a whole struct.
pub struct Case<'a> {
    pub name: &'a Ident,
    /// `Self::Variant` or `Self`.
    pub path: TokenStream,
    pub attributes: &'a [Attribute],
    pub fields: &'a Fields,
}

impl Case<'_> {
    /// The attributes with one of these names.
    pub fn attributes_named(&self, names: &[&str]) -> impl Iterator<Item = &Attribute> {
        self.attributes.iter().filter(|it| names.iter().any(|name| it.path().is_ident(name)))
    }

    /// The only attribute with one of these names. Errors show `example`.
    pub fn attribute(&self, names: &[&str], example: &str) -> Result<&Attribute> {
        let mut found = self.attributes_named(names);
        match (found.next(), found.next()) {
            (Some(only), None) => Ok(only),
            (_, Some(second)) => {
                Err(Error::new_spanned(second, format!("`{}` is declared twice", self.name)))
            }
            _ => Err(self.error(&format!("needs an attribute such as {example}"))),
        }
    }

    /// An error at the name, whose sentence starts with the name.
    pub fn error(&self, predicate: &str) -> Error {
        Error::new(self.name.span(), format!("`{}` {predicate}", self.name))
    }
}

/// The cases of a type, in the order of the source.
pub fn cases(input: &DeriveInput) -> Result<Vec<Case<'_>>> {
    let name = &input.ident;
    match &input.data {
        Data::Struct(data) => {
            let path = quote!(Self);
            Ok(vec![Case { name, path, attributes: &input.attrs, fields: &data.fields }])
        }
        Data::Enum(data) if !data.variants.is_empty() => {
            let cases = data.variants.iter().map(|variant| {
                let name = &variant.ident;
                let path = quote!(Self::#name);
                Case { name, path, attributes: &variant.attrs, fields: &variant.fields }
            });
            Ok(cases.collect())
        }
        _ => Err(Error::new(name.span(), "expected a struct, or an enum with a variant")),
    }
}

/// The first paragraph of the doc comment of `owner`, as one line.
pub fn help(attributes: &[Attribute], owner: &Ident) -> Result<String> {
    let docs = attributes.iter().filter(|attribute| attribute.path().is_ident("doc"));
    let lines = docs.filter_map(|doc| match &doc.meta.require_name_value().ok()?.value {
        Expr::Lit(ExprLit { lit: Lit::Str(line), .. }) => Some(line.value().trim().to_owned()),
        _ => None,
    });
    let paragraph: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
    if paragraph.is_empty() {
        let says = format!("`{owner}` needs a doc comment, which the page shows as its help");
        return Err(Error::new(owner.span(), says));
    }
    Ok(paragraph.join(" "))
}

/// Parses a `T`, or fails with "expected `what`".
pub fn expect<T: Parse>(input: ParseStream<'_>, what: &str) -> Result<T> {
    input.parse().map_err(|error| Error::new(error.span(), format!("expected {what}")))
}

/// Consumes `word` if it comes next.
pub fn take_word(input: ParseStream<'_>, word: &str) -> bool {
    let is_next = input.cursor().ident().is_some_and(|(next, _)| next == word);
    is_next && input.parse::<Ident>().is_ok()
}

/// The tokens before the place where `is_end` holds, or all that are left.
pub fn tokens_until(
    input: ParseStream<'_>,
    is_end: impl Fn(ParseStream<'_>) -> bool,
) -> Result<TokenStream> {
    let mut tokens = TokenStream::new();
    while !input.is_empty() && !is_end(input) {
        tokens.extend([input.parse::<TokenTree>()?]);
    }
    Ok(tokens)
}

/// The end of an attribute's arguments: `, key = value`, or nothing.
pub fn last_option<T: Parse>(input: ParseStream<'_>, key: &str) -> Result<Option<T>> {
    if !input.is_empty() {
        input.parse::<Token![,]>()?;
    }
    if input.is_empty() {
        return Ok(None);
    }
    if !take_word(input, key) {
        return Err(input.error(format!("expected `{key} = …`, which is the only option")));
    }
    input.parse::<Token![=]>()?;
    let value = input.parse()?;
    input.parse::<Option<Token![,]>>()?;
    Ok(Some(value))
}

/// Asserts that a macro rejects each source with an error that contains the given words.
#[cfg(test)]
pub fn assert_rejected(expand: fn(TokenStream) -> Result<TokenStream>, cases: &[(&str, &str)]) {
    for (source, words) in cases {
        let error = expand(source.parse().unwrap()).expect_err(source).to_string();
        assert!(error.contains(words), "{source}\n{error}");
    }
}
