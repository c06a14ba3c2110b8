//! The pictures of a run. Each draws what it is given, and knows nothing of the playground around it.

pub mod customers;
pub mod diagram;
pub mod exercise;
pub mod exhibits;
pub mod fast_forward;
pub mod history;
pub mod local_view;
pub mod meters;
pub mod stage;
pub(super) mod stroke;
pub mod verbs;
