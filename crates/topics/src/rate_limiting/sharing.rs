//! What it costs several gateways to share a limit: formulas, for every way of sharing. Knows no gateway.

/// The part of a limit that each of that many gateways gets if they don't talk to each other. What is left
/// over is given to nobody, but each gets at least one request.
pub const fn equal_share(limit: u32, gateways: u32) -> u32 {
    match limit.checked_div(gateways) {
        Some(0) => 1,
        Some(share) => share,
        None => limit,
    }
}

/// How many requests go through in a window if gateways read a counter and write it back, evenly spaced
/// requests arriving at `offered` a window.
///
/// From reading to writing, `gap_us` pass. All requests that read in that time see the same count, so each
/// step of the counter lets 1 + λg of them through instead of one.
pub const fn through_a_race(limit: u32, offered: u32, gap_us: u64, window_us: u64) -> u64 {
    let (limit, offered) = (limit as u64, offered as u64);
    let together = limit + limit * offered * gap_us / window_us;
    if together < offered { together } else { offered }
}

/// By how many requests gateways may go over a limit before they hear of each other, if each of them passes
/// `passed_per_s` requests a second and reports every `report_us`.
pub const fn over_between_reports(gateways: u32, passed_per_s: u32, report_us: u64) -> u64 {
    (gateways.saturating_sub(1) as u64) * (passed_per_s as u64) * report_us / 1_000_000
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_race_lets_more_through_the_longer_it_takes_to_write_back() {
        let through = |gap_ms: u64| through_a_race(100, 1_000, gap_ms * 1_000, 1_000_000);
        assert_eq!([0, 1, 2, 9, 10].map(through), [100, 200, 300, 1_000, 1_000]);
    }

    #[test]
    fn shares_never_add_up_to_more_than_the_limit_unless_it_is_smaller_than_their_number() {
        for (limit, gateways) in (1..50).flat_map(|limit| (1..9).map(move |of| (limit, of))) {
            let all = gateways * equal_share(limit, gateways);
            assert!(all <= limit.max(gateways), "{limit} among {gateways}");
        }
        assert_eq!(over_between_reports(4, 25, 1_000_000), 75);
    }
}
