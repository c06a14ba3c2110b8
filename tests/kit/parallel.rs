//! Work on all cores whose failure is reported by the test that asked for it.

use rayon::prelude::*;
use std::panic::{AssertUnwindSafe, catch_unwind};

/// Does something with each of these on all cores, and returns the results in their order.
#[track_caller]
pub fn all<T: Sync, R: Send>(things: &[T], work: impl Fn(&T) -> R + Sync) -> Vec<R> {
    let done = AssertUnwindSafe(|| things.par_iter().with_max_len(1).map(&work).collect());
    match catch_unwind(done) {
        Ok(results) => results,
        // What the pool's threads print goes to whichever test started them, so it is said again.
        Err(why) => {
            let said = why.downcast_ref::<String>().map(String::as_str);
            panic!("{}", said.or(why.downcast_ref().copied()).unwrap_or_default())
        }
    }
}
