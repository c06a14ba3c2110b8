//! The settings of the page.

use engine::sim::tuning::SIZE;
use engine::sim::{Tuning, params};

params! {
    /// Pictures, style sheets, rows of a table.
    pub PARTS = parts("Parts of a page"): 1..=100, default 12;

    /// The original size, before anyone asked what a screen needs.
    pub BYTES = bytes("Size of a part"): 500..=200_000 bytes, default 2_000;

    /// How long a reader is happy to wait for a page.
    pub PATIENCE = patience_ms("Patience"): 100..=20_000 ms, default 1_000;

    /// The time from a page load to the next click.
    pub PAUSE = pause_ms("Time between pages"): 100..=5_000 ms, step 100, default 500;

    /// Without this rule a browser asks for each part only when the one before it has arrived.
    pub ONE_CALL = one_call("All parts in one call"): rule protects "in-time";

    /// Parts are sent at a tenth of their size. Without this rule they are sent as they were made,
    /// which a narrow link cannot carry in time.
    pub FIT = fit("Send what the screen needs"): rule protects "in-time";
}

pub const TUNING: Tuning = Tuning::new(&[SIZE, "parts", "bytes", "patience_ms"])
    .counting("browser", "browsers", 1)
    .with_live(&["pause_ms"]);
