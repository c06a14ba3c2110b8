//! What the controller does when an action concerns several of its parts, by subject.

mod aiming;
mod bets;
mod comparing;
mod deciding;
mod directing;
mod experiments;
pub(crate) mod eyes;
pub mod following;
mod free_play;
pub mod hosting;
pub mod moves;
mod opening;
mod outage;
pub(crate) mod own_run;
mod presets;
pub mod receiving;
mod resuming;
mod scrubbing;
mod search;
mod setting;
mod telling;
pub mod terms;
mod time;
mod tools;
mod tour;
mod walking;
pub mod why;
