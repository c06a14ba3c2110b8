//! What several topics share.

pub(crate) mod letter;
pub mod quorum;
pub(crate) mod quorum_register;
pub(crate) mod reach;
pub(crate) mod roles;
pub(crate) mod samples;
pub(crate) mod scene;
pub(crate) mod sources;
pub(crate) mod text;
pub(crate) mod timing;
pub(crate) mod versions;
pub(crate) mod votes;
