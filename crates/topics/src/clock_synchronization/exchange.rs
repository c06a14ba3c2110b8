//! What a request and its answer say about two clocks. Pure functions.
//!
//! ```text
//!   server      T2 ●─────● T3        T2 and T3 are read from the server's clock,
//!                 ╱       ╲          T1 and T4 from the client's
//!   client   T1 ●           ● T4
//! ```

/// The four timestamps of an exchange, in microseconds (RFC 5905, §8).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Exchange {
    /// When the request left, by the client's clock.
    pub t1: i64,
    /// When it arrived, by the server's clock.
    pub t2: i64,
    /// When the answer left, by the server's clock.
    pub t3: i64,
    /// When it arrived, by the client's clock.
    pub t4: i64,
}

impl Exchange {
    /// θ = ((T2 − T1) + (T3 − T4)) / 2: how far the server is ahead of the client, if both messages
    /// took equally long (RFC 5905, §8).
    ///
    /// ```
    /// use topics::clock_synchronization::exchange::Exchange;
    ///
    /// // The request took 40 ms, the server 5 ms, the answer 10 ms, and both clocks are right.
    /// let exchange = Exchange { t1: 0, t2: 40_000, t3: 45_000, t4: 55_000 };
    /// assert_eq!((exchange.offset_us(), exchange.delay_us()), (15_000, 50_000));
    /// assert!(exchange.offset_us().abs() <= exchange.error_us());
    /// ```
    pub fn offset_us(self) -> i64 {
        ((self.t2 - self.t1) + (self.t3 - self.t4)) / 2
    }
    /// δ = (T4 − T1) − (T3 − T2): how long both messages were on their way, together (RFC 5905, §8).
    pub fn delay_us(self) -> i64 {
        (self.t4 - self.t1) - (self.t3 - self.t2)
    }
    /// The most that the offset can be wrong: δ / 2, if one of the messages took no time at all.
    pub fn error_us(self) -> i64 {
        (self.delay_us().max(0) + 1) / 2
    }
}

/// How far a slave's clock is ahead of its master's: ((t2 − t1) − (t4 − t3)) / 2, where t1 to t2 is
/// the way of a Sync, and t3 to t4 that of a Delay_Req (IEEE 1588-2019, §11.3). `corrections_us` are
/// the correction fields of the two messages: time that they spent in switches.
///
/// The sign is the opposite of NTP's.
pub fn offset_from_master_us(t: [i64; 4], corrections_us: [i64; 2]) -> i64 {
    let [t1, t2, t3, t4] = t;
    let [there, back] = corrections_us;
    ((t2 - t1 - there) - (t4 - t3 - back)) / 2
}

/// No algorithm can bring `nodes` clocks closer together than this, if a message may take up to
/// `uncertainty_us` longer than another: u (1 − 1/n) (Lundelius & Lynch, "An Upper and Lower Bound for
/// Clock Synchronization", 1984).
pub fn closest_us(uncertainty_us: u64, nodes: u16) -> u64 {
    let nodes = u64::from(nodes.max(1));
    uncertainty_us - uncertainty_us / nodes
}

#[cfg(test)]
mod tests {
    use super::*;

    /// An exchange with a server that is ahead by `ahead`, and whose messages take `out` and `back`.
    fn exchange(ahead: i64, out: i64, back: i64) -> Exchange {
        Exchange {
            t1: 1_000,
            t2: 1_000 + out + ahead,
            t3: 1_007 + out + ahead,
            t4: 1_007 + out + back,
        }
    }

    #[test]
    fn the_error_is_half_of_the_asymmetry_and_never_more_than_half_of_the_delay() {
        for ahead in [-90_000, -1, 0, 15_000] {
            for (out, back) in [(0, 0), (40, 10), (10, 40), (0, 50), (31, 30)] {
                let measured = exchange(ahead, out, back);
                assert_eq!(measured.delay_us(), out + back);
                let error = measured.offset_us() - ahead;
                assert!((2 * error - (out - back)).abs() <= 1, "{out} and {back}: {error}");
                assert!(error.abs() <= measured.error_us(), "{out} and {back}: {error}");
            }
        }
    }

    #[test]
    fn two_worlds_give_the_same_four_timestamps() {
        assert_eq!(exchange(0, 40, 10), exchange(15, 25, 25));
    }

    #[test]
    fn ptp_measures_the_same_with_the_other_sign() {
        for (ahead, out, back) in [(500, 20, 30), (-70, 3, 90), (0, 11, 11)] {
            // The slave answers a Sync, so the way there is the master's message.
            let Exchange { t1, t2, t3, t4 } = exchange(ahead, out, back);
            let ptp = offset_from_master_us([t3, t4, t1, t2], [0, 0]);
            assert!((ptp + exchange(ahead, out, back).offset_us()).abs() <= 1);
        }
        assert_eq!(offset_from_master_us([0, 900, 1_000, 1_100], [800, 0]), 0);
    }

    #[test]
    fn two_clocks_come_as_close_as_half_of_the_uncertainty() {
        assert_eq!((closest_us(100, 2), closest_us(100, 4), closest_us(100, 1)), (50, 75, 0));
    }
}
