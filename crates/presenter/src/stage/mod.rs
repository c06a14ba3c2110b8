//! The stage as plain data: where nodes and messages stand, and what their menus offer.

pub mod arrangement;
pub mod card;
pub mod columns;
mod crack;
pub mod forms;
pub mod geometry;
pub mod grab;
pub mod groups;
mod growth;
pub mod knobs;
pub mod lanes;
pub mod menu;
pub mod picture;
pub mod places;
mod plan;
pub mod repair;
pub mod room;
pub mod rounds;
pub mod routes;
pub mod row;
mod rows;
mod seating;
mod shapes;
pub mod solution;
pub mod subjects;
pub mod trimming;
pub mod verbs;
