//! Reads the regions and the customers of a store.

use crate::source::fields::Fields;
use crate::source::mistake::{Mistake, Mistakes};
use engine::sim::{Customers, Regions};

/// `[regions]`. What it leaves out is as in Settings.
pub fn regions(mut fields: Fields<'_>, mistakes: &mut Mistakes) -> Result<Regions, Mistake> {
    let sizes = fields.need("sizes", "[2, 2, 1]")?.list("the number of nodes in each region")?;
    let sizes = sizes.iter().map(|size| size.number("a number of nodes"));
    let mut regions = Regions::of(&sizes.collect::<Result<Vec<u16>, _>>()?);

    if let Some(value) = fields.take("inside") {
        regions.inside_us = value.duration_us()?;
    }
    if let Some(value) = fields.take("between") {
        regions.between_us = value.duration_us()?;
    }
    fields.finish(mistakes);
    Ok(regions)
}

/// `[customers]`. What it leaves out is as in Settings.
pub fn customers(mut fields: Fields<'_>, mistakes: &mut Mistakes) -> Result<Customers, Mistake> {
    let mut customers = Customers::default();
    if let Some(value) = fields.take("per_s") {
        customers.per_s = value.number("a number of requests a second")?;
    }
    if let Some(value) = fields.take("read_percent") {
        customers.read_percent = value.number("a percentage")?;
    }
    if let Some(value) = fields.take("timeout_ms") {
        customers.timeout_ms = value.number("a number of milliseconds")?;
    }
    fields.finish(mistakes);
    Ok(customers)
}
