//! Rate limiting: seven limiters against their theory, and several gateways against theirs.

use crate::kit::{Played, Run, ask, crash, jump, pause, restart, resume, run, set};
use faultline::check::schedule::Shape;
use faultline::sim::{Conditions, Exhibit, Latency, Standing, rng};
use faultline::topics::rate_limiting::limits::{Answer, Limit, Limiter, State, busiest_window};
use faultline::topics::rate_limiting::sharing::through_a_race;

const MINUTE_US: i64 = 60_000_000;

/// A clock that is set back and forth while a client sends all it can.
pub fn back_and_forth(run: Run) -> Run {
    let run = run.nodes(2).set("limiter", "token bucket").set("rate_per_min", 0);
    (1..5).map(|second| second * 1_000).fold(run, |run, ms| {
        run.at(ms, ask(1, "send 30"))
            .at(ms + 200, jump(0, -9_000_000))
            .at(ms + 300, ask(1, "send 1"))
            .at(ms + 500, jump(0, 9_000_000))
    })
}

/// A run under random faults. If they end an assumption of the invariant, it may break.
pub fn harsh(run: Run, seed: u64, invariant: &'static str) -> Run {
    let run = run.faults(seed, &Shape::default());
    let end = run.clone().excuse(invariant).end_s(8);
    let is_off = end.clock.lapses().iter().any(|lapse| lapse.promise == invariant);
    if is_off { run.excuse(invariant) } else { run }
}

/// Two gateways, and a limit of one request.
pub fn one_left(run: Run) -> Run {
    run.nodes(3).set("limit", 1).set("rate_per_s", 0)
}

/// What a limiter says to requests at these times.
fn answers(limiter: Limiter, limit: &Limit, times: &[i64]) -> Vec<Answer> {
    let mut state = State::new(limiter, times[0], limit);
    times.iter().map(|now_us| state.ask(*now_us, limit)).collect()
}

/// When requests at these times go through.
fn passed(limiter: Limiter, limit: &Limit, times: &[i64]) -> Vec<i64> {
    let leaves = |(now_us, answer): (&i64, Answer)| match answer {
        Answer::Pass => Some(*now_us),
        Answer::Wait(us) => Some(now_us + us),
        Answer::Refuse(_) => None,
    };
    times.iter().zip(answers(limiter, limit, times)).filter_map(leaves).collect()
}

/// Requests in bursts and with pauses, within a few windows.
fn arrivals(seed: u64, limit: &Limit) -> Vec<i64> {
    let (mut draw, window_us) = (rng::stream(seed), limit.window_us.unsigned_abs());
    let mut now_us = 0;
    let next_us = |_| {
        let longest_us = match rng::pick(&mut draw, 10) {
            0 => 2 * window_us,
            1..=5 => 1,
            _ => window_us / 5,
        };
        now_us += i64::try_from(rng::pick(&mut draw, longest_us)).unwrap();
        now_us
    };
    (0..200).map(next_us).collect()
}

/// Limits of all kinds: few and many requests, bursts smaller and larger than a window's.
fn limits() -> impl Iterator<Item = Limit> {
    let all = [(1, 1), (2, 2), (3, 1), (7, 7), (7, 20), (10, 3)];
    all.into_iter().map(|(requests, burst)| Limit { burst, ..Limit::new(requests, 1_000_003) })
}

#[test]
fn no_window_is_fuller_than_the_theory_says() {
    for (limit, seed) in limits().flat_map(|limit| (0..300).map(move |seed| (limit, seed))) {
        let times = arrivals(seed, &limit);
        for limiter in Limiter::ALL {
            let most = busiest_window(&passed(limiter, &limit, &times), limit.window_us).count;
            let bound = limiter.most_in_window(&limit);
            assert!(most <= bound, "{limiter:?}, {limit:?}, seed {seed}: {most} of {bound}");
        }
    }
}

/// The lesson's table: a client is silent for most of a minute, and then sends as much as it can.
#[test]
fn a_flood_reaches_what_the_theory_says() {
    let limit = Limit::new(100, MINUTE_US);
    let times: Vec<i64> = (59_500..180_000).map(|ms| ms * 1_000).collect();
    let most = |limiter| busiest_window(&passed(limiter, &limit, &times), MINUTE_US).count;
    assert_eq!(Limiter::ALL.map(most), [200, 100, 199, 199, 199, 199, 100]);
    assert_eq!(Limiter::ALL.map(|limiter| limiter.most_in_window(&limit)), Limiter::ALL.map(most));
}

#[test]
fn token_bucket_leaky_bucket_and_gcra_never_differ() {
    for (limit, seed) in limits().flat_map(|limit| (0..300).map(move |seed| (limit, seed))) {
        let times = arrivals(seed, &limit);
        let tokens = answers(Limiter::TokenBucket, &limit, &times);
        assert_eq!(tokens, answers(Limiter::LeakyBucket, &limit, &times), "{limit:?}, seed {seed}");
        assert_eq!(tokens, answers(Limiter::Gcra, &limit, &times), "{limit:?}, seed {seed}");
    }
}

#[test]
fn a_refused_request_fits_exactly_when_its_client_was_told() {
    let strict = limits().map(|limit| Limit { forgives_refused: false, ..limit });
    for (limit, seed) in
        limits().chain(strict).flat_map(|limit| (0..100).map(move |seed| (limit, seed)))
    {
        for limiter in Limiter::ALL {
            let times = arrivals(seed, &limit);
            let mut state = State::new(limiter, times[0], &limit);
            for now_us in times {
                let Answer::Refuse(retry_us) = state.ask(now_us, &limit) else { continue };
                let fits = |at_us| !matches!(state.clone().ask(at_us, &limit), Answer::Refuse(_));
                let context = format!("{limiter:?}, {limit:?}, seed {seed}, at {now_us}");
                assert!(fits(now_us + retry_us), "{context}: not after {retry_us}");
                assert!(!fits(now_us + retry_us - 1), "{context}: before {retry_us}");
            }
        }
    }
}

#[test]
fn a_queue_lets_requests_out_at_even_distances() {
    let limit = Limit { burst: 20, ..Limit::new(10, 1_000_000) };
    let out = passed(Limiter::Queue, &limit, &[0; 30]);
    assert_eq!(out, (0..21).map(|turn| turn * 100_000).collect::<Vec<i64>>());
}

/// The lesson says how short the ways are.
#[test]
fn a_race_and_a_forgotten_expiry_take_a_few_steps() {
    let race = one_left(run("shared-limiter")).set("counting", "the store, read");
    let race = race.set("compare", false).search().invariant("counted");
    let race = race.client(&[ask(1, "send 1")]).client(&[ask(2, "send 1")]);
    assert_eq!(race.go().steps(), Some(("counted", 8)));
    let late = one_left(run("shared-limiter")).set("expire_together", false).search();
    let late = late.client(&[ask(1, "send 1")]).crashes(1).reach("never-expires");
    assert!(late.go().steps().is_some_and(|(_, steps)| steps <= 4));
}

#[test]
fn a_race_lets_through_what_the_formula_says() {
    for latency_ms in [1, 5, 10, 25] {
        let network = Conditions::faultless(Latency::Fixed(latency_ms * 1_000));
        let run = run("shared-limiter").network(network).set("compare", false);
        let run = run.set("counting", "the store, read").set("rate_per_s", 200).play_s(5);
        let exhibits = run.exhibits();
        let most = exhibits.iter().find_map(|exhibit| match exhibit {
            Exhibit::Ledger(ledger) => ledger.rows[0].cells[0].text.parse::<f64>().ok(),
            _ => None,
        });
        let theory = through_a_race(20, 200, 2 * latency_ms * 1_000, 1_000_000) as f64;
        let off = most.unwrap() / theory;
        assert!((0.9..1.1).contains(&off), "{latency_ms} ms: {most:?} instead of {theory}");
    }
}

#[test]
fn what_a_gateway_passes_does_not_depend_on_who_else_asks() {
    let alone = run("limiter").nodes(3).set("rate_per_min", 0).at(1_000, ask(1, "send 30"));
    let both = alone.clone().at(500, ask(2, "send 200"));
    let passed = |run: Run| run.play_s(3).sent("OK");
    assert_eq!((passed(alone), passed(both)), (10, 20));
}

#[test]
fn a_change_of_the_limit_starts_all_counts_over() {
    let run = run("limiter").nodes(2).set("rate_per_min", 0).at(1_000, ask(1, "send 10"));
    let run = run.at(2_000, set("limit", 5)).at(3_000, ask(1, "send 10")).play_s(4);
    run.breaks(&[]);
    assert_eq!((run.sent("OK"), run.sent("429")), (15, 5));
}

/// Why a promise is off, and whether it has failed since.
fn lapse(played: &Played, name: &str) -> Option<(&'static str, bool)> {
    match played.standing(name) {
        Standing::NotPromised { reason, harm } => Some((reason, harm.is_some())),
        _ => None,
    }
}

fn by_hand(limiter: &str) -> Run {
    run("limiter").nodes(2).set("limiter", limiter).set("rate_per_min", 0)
}

#[test]
fn a_gateway_that_restarts_lets_a_second_limit_through() {
    let run = by_hand("sliding log").at(100, ask(1, "send 10")).at(300, crash(0));
    let played = run.at(310, restart(0)).at(400, ask(1, "send 10")).play_s(1);
    assert_eq!(lapse(&played, "bound"), Some(("the gateway crashed and lost its counts", true)));
}

#[test]
fn a_queue_that_was_paused_lets_a_burst_out() {
    let run = by_hand("leaky bucket as a queue").with(&[("window_s", 1), ("burst", 20)]);
    let run = run.at(100, ask(1, "send 20"));
    assert_eq!(run.play_s(4).standing("bound"), Standing::Holds);
    let played = run.at(200, pause(0)).at(3_200, resume(0)).play_s(4);
    assert_eq!(lapse(&played, "bound"), Some(("the queue's clock or a timer was off", true)));
}

#[test]
fn one_request_at_an_old_time_refills_a_bucket_only_if_time_may_turn_back() {
    let run = by_hand("token bucket").with(&[("limit", 2), ("window_s", 1), ("burst", 4)]);
    let run = run.at(20_000, ask(1, "send 5")).at(20_100, jump(0, -10_000_000));
    let run = run.at(20_110, ask(1, "send 1")).at(20_200, jump(0, 10_000_000));
    let run = run.at(20_210, ask(1, "send 5"));
    assert_eq!(run.play_s(21).standing("bound"), Standing::Holds);
    let played = run.set("steady_clock", false).play_s(21);
    assert!(matches!(played.standing("bound"), Standing::Broken(_)));
}

#[test]
fn a_client_that_has_rested_is_not_refused_for_another() {
    let run = by_hand("fixed window").nodes(3).set("per_client", false);
    let run = run.at(100, ask(1, "send 10")).at(30_000, ask(2, "send 10"));
    run.at(31_000, ask(1, "send 1")).play_s(32).breaks(&["isolation"]);
}

#[test]
fn a_store_whose_clock_is_set_back_is_stuck_until_it_has_caught_up() {
    let run = run("shared-limiter").set("counting", "the store, by GCRA").set("rate_per_s", 10);
    let run = run.at(3_000, jump(0, -60_000_000));
    let why = Some("the store's clock was set back");
    assert_eq!(run.play_s(30).standing("requests-pass"), Standing::Stuck { why });
    assert_eq!(run.play_s(70).standing("requests-pass"), Standing::Holds);
}

#[test]
fn a_store_that_restarts_counts_a_second_limit_in_one_window() {
    let run = one_left(run("shared-limiter")).at(100, ask(1, "send 1")).at(200, crash(0));
    let run = run.at(210, restart(0));
    for (ms, harm) in [(300, true), (1_200, false)] {
        let played = run.clone().at(ms, ask(1, "send 1")).play_s(2);
        let reason = "the store crashed and lost its counter";
        assert_eq!(lapse(&played, "counted"), Some((reason, harm)));
    }
}
