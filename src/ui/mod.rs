//! The page: Yew components that draw the state of the package `presenter`. It is internal, and may
//! change in any release. It refers to no algorithm by name.
//!
//! Each folder uses only those after it: [`pages`], [`playground`], [`pictures`], [`widgets`], and
//! [`browser`].

pub mod browser;
pub mod pages;
pub mod pictures;
pub mod playground;
pub mod widgets;
