//! The playground's logic, without a browser: what a reader can ask for ([`action`]), what follows
//! from it ([`controller`]), how a run is paced ([`director`]) and told ([`narrator`]), and where things
//! stand in the picture ([`stage`]).
//!
//! This package is internal to the page, like `faultline::ui`, and may change in any release.

// Unit tests run only natively, so the wasm tests need not compile this package twice.
#![cfg(not(all(test, target_arch = "wasm32")))]

pub mod action;
pub mod controller;
pub mod customers;
pub mod demo;
pub mod director;
mod gather;
pub mod local_view;
pub mod meters;
pub mod moment;
pub mod narrator;
pub mod pixels;
pub mod run;
pub mod scrubber;
pub mod stage;
pub mod time;
pub mod tone;
pub mod units;
pub mod words;
