//! Virtual time in words.

/// `412.0 ms`, `1.250 s`.
pub fn format_time(time_us: u64) -> String {
    if time_us < 1_000_000 {
        format!("{}.{} ms", time_us / 1_000, time_us / 100 % 10)
    } else {
        format!("{}.{:03} s", time_us / 1_000_000, time_us / 1_000 % 1_000)
    }
}
