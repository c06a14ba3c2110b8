//! What the literature tabulates: how many nodes lying ones take, what agreement costs, and how often
//! a payment is reversed. Pure functions; they know no run.

/// f, how many of `nodes` may be Byzantine: less than a third of them (Pease, Shostak, and Lamport,
/// "Reaching Agreement in the Presence of Faults", 1980).
pub const fn tolerated(nodes: u16) -> u16 {
    nodes.saturating_sub(1) / 3
}

/// The smallest quorum of which any two share more than `faulty` nodes, so at least one correct one:
/// ⌈(n + f + 1) / 2⌉. With n = 3f + 1 this is 2f + 1 (Castro and Liskov 1999, §4.2).
pub const fn quorum(nodes: u16, faulty: u16) -> u16 {
    (nodes + faulty) / 2 + 1
}

/// Messages that OM(m) takes among this many generals: (n−1) + (n−1)(n−2) + …, with m + 1 terms
/// (Lamport, Shostak, and Pease 1982, §3).
pub fn oral_messages(generals: u16, relays: u16) -> u64 {
    let factor = |i: u16| u64::from(generals.saturating_sub(i));
    (0..=relays).map(|k| (1..=k + 1).map(factor).product::<u64>()).sum()
}

/// Messages between replicas for one request of PBFT: pre-prepare n−1, prepare (n−1)², commit
/// n(n−1).
pub const fn pbft_messages(replicas: u16) -> u64 {
    2 * replicas as u64 * (replicas as u64).saturating_sub(1)
}

/// Messages between nodes for one command under a leader that nobody distrusts, as in Raft or
/// Multi-Paxos: there and back.
pub const fn leader_messages(nodes: u16) -> u64 {
    2 * (nodes as u64).saturating_sub(1)
}

/// The probability that a payment with `confirmations` blocks is reversed by an attacker with a
/// share `q` of the work: 1 − Σ C(k+z−1, k) (pᶻqᵏ − qᶻpᵏ) for k < z (Rosenfeld, "Analysis of
/// Hashrate-Based Double Spending", 2012).
///
/// The attacker has one block in hand when it pays, and has to get ahead. To begin level and only
/// draw level comes to the same number.
pub fn reversal(q: f64, confirmations: u32) -> f64 {
    if q >= 0.5 || confirmations == 0 {
        return 1.0;
    }
    let (p, z) = (1.0 - q, f64::from(confirmations));
    // The k-th terms, each made of the one before.
    let (mut honest, mut attacker) = (libm::pow(p, z), libm::pow(q, z));
    let mut kept = 0.0;
    for k in 0..confirmations {
        kept += honest - attacker;
        let next = (f64::from(k) + z) / f64::from(k + 1);
        honest *= next * q;
        attacker *= next * p;
    }
    (1.0 - kept).clamp(0.0, 1.0)
}

/// The same as Nakamoto's paper has it (2008, §11): it takes the attacker's blocks to be Poisson, as
/// if the honest miners always needed the time that they need on average.
pub fn nakamoto(q: f64, confirmations: u32) -> f64 {
    let p = 1.0 - q;
    if q >= 0.5 || confirmations == 0 {
        return 1.0;
    }
    let expected = f64::from(confirmations) * q / p;
    let mut poisson = libm::exp(-expected);
    let mut kept = 0.0;
    for k in 0..=confirmations {
        kept += poisson * (1.0 - libm::pow(q / p, f64::from(confirmations - k)));
        poisson *= expected / f64::from(k + 1);
    }
    (1.0 - kept).clamp(0.0, 1.0)
}

/// The share of a chain's blocks that a selfish miner finds with a share `a` of the work, if a share
/// `followers` of the others builds on its block when two are equally old (Eyal and Sirer, "Majority Is
/// Not Enough: Bitcoin Mining Is Vulnerable", 2014, equation 8). With half of the work it finds all.
pub fn selfish_revenue(a: f64, followers: f64) -> f64 {
    if a >= 0.5 {
        return 1.0;
    }
    let honest = 1.0 - a;
    let own = a * honest * honest * (4.0 * a + followers * (1.0 - 2.0 * a)) - a * a * a;
    own / (1.0 - a * (1.0 + (2.0 - a) * a))
}

/// The share of blocks during whose `delay` another one is found, if one comes every `interval` on
/// average: 1 − e^(−delay/interval) (Decker and Wattenhofer, "Information Propagation in the Bitcoin
/// Network", 2013, §4).
pub fn forks(delay: f64, interval: f64) -> f64 {
    1.0 - libm::exp(-delay / interval)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_two_quorums_share_a_correct_node_and_smaller_ones_may_not() {
        for nodes in 1..40 {
            let (faulty, enough) = (tolerated(nodes), quorum(nodes, tolerated(nodes)));
            assert!(2 * enough - nodes > faulty, "{nodes}");
            assert!(2 * (enough - 1) <= nodes + faulty, "{nodes}");
            assert!(enough <= nodes - faulty, "{nodes}: the correct ones are a quorum");
        }
        assert_eq!([4, 5, 6, 7].map(|n| quorum(n, tolerated(n))), [3, 4, 4, 5]);
    }

    #[test]
    fn agreement_costs_as_many_messages_as_the_papers_say() {
        let generals = [(4, 1), (7, 2), (10, 3), (13, 4)].map(|(n, m)| oral_messages(n, m));
        assert_eq!(generals, [9, 156, 3_609, 108_384]);
        assert_eq!([4, 31].map(pbft_messages), [24, 1_860]);
        assert_eq!([4, 31].map(leader_messages), [6, 60]);
    }

    #[test]
    fn a_payment_is_reversed_as_often_as_the_tables_say() {
        let near =
            |value: f64, expect: f64| assert!((value / expect - 1.0).abs() < 5e-3, "{value}");
        near(reversal(0.1, 1), 0.2);
        near(reversal(0.1, 2), 0.056);
        near(reversal(0.1, 6), 0.000_591);
        near(reversal(0.3, 6), 0.156);
        near(reversal(0.4, 6), 0.493);
        // Nakamoto 2008, section 11: q = 0.1, z = 5 and 6; q = 0.3, z = 5 and 10.
        near(nakamoto(0.1, 5), 0.000_913_7);
        near(nakamoto(0.1, 6), 0.000_242_8);
        near(nakamoto(0.3, 5), 0.177_352_3);
        near(nakamoto(0.3, 10), 0.041_660_5);
        near(forks(2.0, 600.0), 0.003_33);
    }

    /// The table of the lesson, in percent.
    #[test]
    fn the_two_formulas_differ_as_much_as_the_lesson_says() {
        for (q, confirmations, exact, paper) in [
            (0.1, 1, 20.0, 20.5),
            (0.1, 2, 5.6, 5.1),
            (0.1, 6, 0.059, 0.024),
            (0.3, 2, 43.2, 44.6),
            (0.3, 6, 15.6, 13.2),
            (0.4, 6, 49.3, 50.4),
        ] {
            let last_digit = if exact < 1.0 { 0.000_51 } else { 0.051 };
            let (is, was) =
                (100.0 * reversal(q, confirmations), 100.0 * nakamoto(q, confirmations));
            assert!((is - exact).abs() < last_digit, "{q}, {confirmations}: {is}");
            assert!((was - paper).abs() < last_digit, "{q}, {confirmations}: {was}");
        }
    }

    #[test]
    fn hiding_blocks_pays_from_a_third_of_the_work_or_a_quarter_with_followers() {
        let near =
            |value: f64, expect: f64| assert!((value / expect - 1.0).abs() < 5e-3, "{value}");
        near(selfish_revenue(1.0 / 3.0, 0.0), 1.0 / 3.0);
        near(selfish_revenue(0.25, 0.5), 0.25);
        near(selfish_revenue(0.4, 0.0), 0.484);
        near(selfish_revenue(0.3, 0.0), 0.273);
    }
}
