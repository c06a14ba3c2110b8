//! What several topics share.

pub(crate) mod absence;
pub(crate) mod fit;
pub(crate) mod history_lanes;
pub(crate) mod letter;
pub(crate) mod long_log;
pub(crate) mod long_queue;
pub(crate) mod outages;
pub mod quorum;
pub(crate) mod quorum_register;
pub(crate) mod reach;
pub(crate) mod roles;
pub(crate) mod rounds;
pub(crate) mod samples;
#[doc(hidden)]
pub mod scene;
#[doc(hidden)]
pub mod sources;
#[doc(hidden)]
pub mod text;
pub(crate) mod timing;
pub(crate) mod versions;
pub(crate) mod votes;
