//! Declares each param, message, and timer of an algorithm in one place.
//!
//! `engine::sim` re-exports these macros. They expand to the constants and impls that one could
//! write by hand, and that code names the crate `engine`. A program that depends only on
//! `faultline` adds `use faultline as engine;`.
//!
//! The first paragraph of a param's or a message's doc comment is the help that the page shows.
//! Later paragraphs are for programmers.

mod messages;
mod params;
mod syntax;
mod timers;

use proc_macro::TokenStream;

/// See `engine::sim::params`.
#[proc_macro]
pub fn params(input: TokenStream) -> TokenStream {
    params::expand(input.into()).unwrap_or_else(syn::Error::into_compile_error).into()
}

/// See `engine::sim::Messages`.
#[proc_macro_derive(Messages, attributes(request, reply, says, label))]
pub fn messages(input: TokenStream) -> TokenStream {
    messages::expand(input.into()).unwrap_or_else(syn::Error::into_compile_error).into()
}

/// See `engine::sim::Timers`.
#[proc_macro_derive(Timers, attributes(timer))]
pub fn timers(input: TokenStream) -> TokenStream {
    timers::expand(input.into()).unwrap_or_else(syn::Error::into_compile_error).into()
}
