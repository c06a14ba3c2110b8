//! What each kind of page runs. Pages are static files, and these modules make their islands
//! interactive.

pub mod checklist;
pub mod demos;
pub mod designs;
pub mod exercises;
pub mod home;
pub mod outages;
#[cfg(not(target_arch = "wasm32"))]
pub mod prerender;
pub mod puzzle;
pub mod start;
pub mod teach;
pub mod workbench;
