//! The engine's code that only a store needs.

use super::crowd::{self, Clientele};
use crate::sim::account::{Bookkeeper, open_books};
use crate::sim::{Customers, Error, Params, World};

/// The way to the customers, and to the judgment of a store's answers. Only a store's own code refers to
/// it, so a page without a store downloads none of that. One direct call would undo this.
pub struct Equipment {
    pub(in crate::sim) books: fn(&World) -> Box<dyn Bookkeeper>,
    pub(in crate::sim) crowd: fn(&World, u64) -> Option<Box<dyn Clientele>>,
    /// Refuses regions and customers that are out of range, for this many nodes in the regions.
    pub(in crate::sim) validate: fn(&Params, u16) -> Result<(), Error>,
}

pub(in crate::sim) static EQUIPMENT: Equipment =
    Equipment { books: open_books, crowd: crowd::gather, validate };

fn validate(params: &Params, placed: u16) -> Result<(), Error> {
    params.customers().map_or(Ok(()), Customers::validate)?;
    params.regions().map_or(Ok(()), |regions| regions.validate(placed))
}
