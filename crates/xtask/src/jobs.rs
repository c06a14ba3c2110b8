//! How many compilers, optimizers, or browsers may run at once.

use crate::project::variable;

/// Cargo's own setting. Here it also limits what Cargo doesn't start.
pub const LIMIT: &str = "CARGO_BUILD_JOBS";

/// The user's limit, if there is one.
pub fn chosen() -> Option<usize> {
    parse(variable(LIMIT)?.to_str()?, cores())
}

pub fn cores() -> usize {
    std::thread::available_parallelism().map_or(1, usize::from)
}

/// As in Cargo, a negative number counts back from the cores, and `default` sets no limit.
fn parse(setting: &str, cores: usize) -> Option<usize> {
    let jobs: isize = setting.parse().ok()?;
    let jobs = usize::try_from(jobs).unwrap_or(cores.saturating_add_signed(jobs));
    Some(jobs.max(1))
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_limit_is_read_as_cargo_reads_it() {
        let limits = ["2", "-3", "-9", "default"].map(|setting| super::parse(setting, 8));
        assert_eq!(limits, [Some(2), Some(5), Some(1), None]);
    }
}
