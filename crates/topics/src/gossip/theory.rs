//! What theory says about gossip: how fast news spreads, who never hears of it, how often to repeat an
//! update. Pure functions, each with its source.

/// The share of nodes that still miss the news one round later, if each node that has it pushes it to
/// `fanout` random others. About s·e^(−f·(1−s)) for many nodes (Demers et al., 1987, §1.3).
pub fn after_push(missing: f64, nodes: f64, fanout: f64) -> f64 {
    let pushes = fanout * (1.0 - missing) * nodes;
    let passed_over = 1.0 - 1.0 / (nodes - 1.0).max(1.0);
    if pushes > 0.0 { missing * libm::pow(passed_over, pushes) } else { missing }
}

/// The same if each node asks `fanout` random others. About s^(f+1) for many nodes (§1.3: "p² for
/// pull").
pub fn after_pull(missing: f64, nodes: f64, fanout: f64) -> f64 {
    let others = ((missing * nodes - 1.0) / (nodes - 1.0).max(1.0)).max(0.0);
    missing * libm::pow(others, fanout)
}

/// Rounds until a push has reached everybody: log to the base f + 1 of n, and ln(n) / f for the last
/// ones. For a fan-out of 1 this is log₂ n + ln n (Pittel, "On Spreading a Rumor", 1987).
pub fn rounds_of_push(nodes: f64, fanout: f64) -> f64 {
    let logarithm = libm::log(nodes.max(1.0));
    logarithm / libm::log(fanout + 1.0) + logarithm / fanout
}

/// The share of nodes that never hear a rumor, if a node stops with probability 1/k after each contact
/// that knew it already: the solution of s = e^(−(k+1)·(1−s)) below 1 (Demers et al., §1.4).
pub fn residue(k: u32) -> f64 {
    // Starting from 0, each step comes closer from below.
    (0..200).fold(0.0, |missing, _| libm::exp(-f64::from(k + 1) * (1.0 - missing)))
}

/// The share s of susceptible nodes over time, as pairs (t, s), from one infective node among `nodes`:
/// ds/dt = −s·i and di/dt = s·i − (1 − s)·i/k (Demers et al., §1.4), by the midpoint method. A node
/// makes one contact per unit of time. With an infinite `k`, nobody stops.
pub fn susceptible_over_time(nodes: f64, k: f64) -> impl Iterator<Item = (f64, f64)> {
    const STEP: f64 = 0.2;
    let slope = move |s: f64, i: f64| (-s * i, s * i - (1.0 - s) * i / k);
    let next = move |&(t, s, i): &(f64, f64, f64)| {
        let (ds, di) = slope(s, i);
        let (ds, di) = slope(s + ds * STEP / 2.0, i + di * STEP / 2.0);
        Some((t + STEP, s + ds * STEP, i + di * STEP))
    };
    std::iter::successors(Some((0.0, 1.0 - 1.0 / nodes, 1.0 / nodes)), next).map(|(t, s, _)| (t, s))
}

/// What Demers et al. measured with 1,000 nodes that stop after `k` contacts in a row that knew the
/// rumor already: k, the share that never heard, and messages per node (table 1).
pub const FEEDBACK_AND_COUNTER: [(u32, f64, f64); 5] =
    [(1, 0.18, 1.7), (2, 0.037, 3.3), (3, 0.011, 4.5), (4, 0.0036, 5.6), (5, 0.0012, 6.7)];

/// The same for nodes that stop with probability 1/k after every contact, even one for which the rumor was news (table 2).
pub const BLIND_AND_COIN: [(u32, f64, f64); 5] =
    [(1, 0.96, 0.04), (2, 0.20, 1.6), (3, 0.060, 2.8), (4, 0.021, 3.9), (5, 0.008, 4.9)];

/// How often a member passes an update on: `multiplier` · ⌈log₁₀(n + 1)⌉, as memberlist has it
/// (`util.go`, `retransmitLimit`).
pub fn transmissions(members: u32, multiplier: u32) -> u32 {
    // The logarithm, rounded up, is the number of digits.
    multiplier * members.checked_ilog10().map_or(0, |log| log + 1)
}

/// For how many intervals a member is suspected before it is declared dead: `multiplier` ·
/// max(1, log₁₀ n), as memberlist has it (`util.go`, `suspicionTimeout`).
pub fn suspicion(members: u32, multiplier: f64) -> f64 {
    multiplier * libm::log10(f64::from(members).max(1.0)).max(1.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Rounds until less than one node of `nodes` is expected to miss the news.
    fn rounds(nodes: f64, after: impl Fn(f64) -> f64) -> usize {
        let next = |missing: &f64| Some(after(*missing));
        std::iter::successors(Some(1.0 - 1.0 / nodes), next)
            .take_while(|missing| missing * nodes >= 1.0)
            .count()
    }

    #[test]
    fn from_one_tenth_pull_squares_what_push_only_divides() {
        let many = 1e9;
        let two = |after: fn(f64, f64, f64) -> f64| after(after(0.1, many, 1.0), many, 1.0);
        assert!((two(after_pull) - 1e-4).abs() < 1e-6);
        assert!((two(after_push) - 0.0156).abs() < 5e-4);
    }

    #[test]
    fn a_push_takes_as_many_rounds_as_the_formula_says_or_nearly() {
        for (nodes, fanout) in [(100.0, 1.0), (1_000.0, 1.0), (1_000.0, 3.0), (10_000.0, 2.0)] {
            let counted = rounds(nodes, |missing| after_push(missing, nodes, fanout)) as f64;
            let formula = rounds_of_push(nodes, fanout);
            assert!((counted - formula).abs() < 2.5, "{nodes}, {fanout}: {counted}, {formula}");
        }
        assert!((rounds_of_push(1_000.0, 1.0) - 16.9).abs() < 0.05);
    }

    #[test]
    fn the_residue_solves_its_equation() {
        for (k, expect) in [(1, 0.203), (2, 0.060), (3, 0.020), (4, 0.007), (5, 0.0025)] {
            assert!((residue(k) - expect).abs() < 5e-4, "{k}: {}", residue(k));
        }
    }

    #[test]
    fn memberlists_limits_are_those_of_its_source() {
        assert_eq!(
            [9, 10, 99, 100, 999].map(|members| transmissions(members, 4)),
            [4, 8, 8, 12, 12]
        );
        for (members, expect) in [(5, 4.0), (10, 4.0), (100, 8.0), (1_000, 12.0)] {
            assert!((suspicion(members, 4.0) - expect).abs() < 1e-9, "{members}");
        }
    }
}
