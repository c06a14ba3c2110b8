//! Numbers and names in words. Pure.

use engine::sim::capital;
pub use english::{count, thousands};

/// Turns `election-safety` into `Election safety`, and a paper's label such as `ic1` into `IC1`.
pub fn title(name: &str) -> String {
    let is_label = name.len() <= 3 && name.ends_with(|last: char| last.is_ascii_digit());
    if is_label { name.to_uppercase() } else { capital(&name.replace(['-', '_'], " ")) }
}
