//! How many seeds a random test tries. `scripts/test` asks for fewer; `scripts/test --all` and a
//! plain `cargo test` try them all.

/// A tenth of `all` if `FAULTLINE_FEWER_SEEDS` is set, but no fewer than 20. For claims about every
/// run: a test that looks for one particular run, or recomputes a figure, needs all of its seeds.
pub fn share(all: u64) -> u64 {
    match std::env::var_os("FAULTLINE_FEWER_SEEDS") {
        Some(_) => (all / 10).max(20).min(all),
        None => all,
    }
}
