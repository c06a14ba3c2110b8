//! What the page says and draws of regions and customers, as plain data.
//!
//! - [`words`]: how a customer is doing, and the totals. [`marks`]: the strip.
//! - [`regions`]: the layouts on offer, and what a region's menu does.
//! - [`table`], [`markdown`]: the result of a review.

pub mod markdown;
pub mod marks;
pub mod regions;
pub mod table;
pub mod words;
