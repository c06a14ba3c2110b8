//! The macros declare exactly what the same algorithm would declare by hand.

#![cfg(test)]
#![cfg(not(target_arch = "wasm32"))]

use engine::sim::{
    MessageKind, Messages, NodeId, ParamSpec, Params, Protects, TimerInfo, Timers, Tone, params,
};

const SIZES: &[&str] = &["small", "large"];
const SKEW_MAX: i64 = 4;
const SHARED: ParamSpec = ParamSpec::toggle("shared", "Shared", "Declared elsewhere.");

mod base {
    engine::sim::params! {
        /// One line,
        /// and another.
        ///
        /// Not for the page.
        pub WAIT = wait_s("Wait"): 1..=9 s, default 3, step 2;
    }
}

params! {
    ..base::PARAMS;
    /// Help.
    SKEW = skew("Skew"): -4..=(SKEW_MAX + 1) "%", default -1;
    /// Help.
    SIZE = size("Size"): choice SIZES, default 1;
    /// Help.
    ORDER = order("Order"): choice ["up", "down", "any"], default "any";
    SHARING: Switch = SHARED;
    /// Help.
    LOOP = loop("Loop"): toggle, default on;
    /// Help.
    SAFE = safe("Safe"): rule protects "agreement";
    /// Help.
    LIVE = live("Live"): rule against "stuck", default off;
}

#[test]
fn params_are_listed_in_order_with_their_kinds_and_defaults() {
    let wait = ParamSpec::number("wait_s", "Wait", 1..=9, "s", "One line, and another.");
    let by_hand = [
        wait.with_step(2).with_default(3),
        ParamSpec::number("skew", "Skew", -4..=5, "%", "Help.").with_default(-1),
        ParamSpec::choice("size", "Size", SIZES, "Help.").with_default(1),
        ParamSpec::choice("order", "Order", &["up", "down", "any"], "Help.").with_default(2),
        SHARED,
        ParamSpec::toggle("loop", "Loop", "Help.").with_default(1),
        ParamSpec::rule("safe", "Safe", Protects::Invariant("agreement"), "Help."),
        ParamSpec::rule("live", "Live", Protects::Against("stuck"), "Help.").with_default(0),
    ];
    assert_eq!(PARAMS, by_hand);
}

#[test]
fn each_handle_reads_its_own_param() {
    let params = Params::defaults(PARAMS);
    assert_eq!((params.us(base::WAIT), params.number(SKEW)), (3_000_000, -1));
    assert_eq!((params.choice(SIZE), params.choice(ORDER)), (1, 2));
    assert_eq!([SHARING, LOOP, SAFE, LIVE].map(|it| params.on(it)), [false, true, true, false]);
}

#[derive(Clone, PartialEq, Hash, Debug, Messages)]
enum Message {
    /// Asks.
    ///
    /// Not for the page.
    #[request("A", Leader)]
    #[says(if keys.is_empty() => "Nothing in round {round}")]
    #[says("{} keys", keys.len())]
    Ask { round: u32, keys: Vec<u8> },
    /// Answers.
    #[reply("ok", Good, name = "answer")]
    #[says((None) => "Not found")]
    #[says((Some(value)) if *value > 9 => "Too large")]
    #[says((Some(value)) => value.to_string())]
    Answer(Option<u8>),
}

#[test]
fn each_variant_is_a_kind_of_message() {
    let ask = MessageKind::request("Ask", "A", Tone::Leader, "Asks.");
    let answer = MessageKind::reply("answer", "ok", Tone::Good, "Answers.");
    assert_eq!(Message::KINDS, [ask, answer]);
    assert_eq!(Message::Ask { round: 1, keys: vec![] }.kind(), &ask);
    assert_eq!(Message::Answer(None).kind(), &answer);
}

#[test]
fn the_first_description_that_matches_is_used() {
    let asks = [vec![], vec![7, 8]].map(|keys| Message::Ask { round: 3, keys }.describe());
    assert_eq!(asks, ["Nothing in round 3", "2 keys"]);
    let answers = [None, Some(10), Some(9)].map(|value| Message::Answer(value).describe());
    assert_eq!(answers, ["Not found", "Too large", "9"]);
}

#[derive(Clone, Copy, PartialEq, Debug, Timers)]
enum Timer {
    #[timer("tick", "tick now")]
    Tick,
    #[timer("retry", "retry now")]
    Retry,
    #[timer("work", "finish now", first_code = 8)]
    Work(u32),
    #[timer("silence", "suspect now", first_code = 16)]
    Silence(NodeId),
}

#[test]
fn a_timer_is_found_again_by_its_code() {
    for (timer, code, name, action) in [
        (Timer::Tick, 0, "tick", "tick now"),
        (Timer::Retry, 1, "retry", "retry now"),
        (Timer::Work(7), 15, "work", "finish now"),
        (Timer::Silence(NodeId(0)), 16, "silence", "suspect now"),
    ] {
        assert_eq!(timer.code(), code);
        assert_eq!(Timer::of_code(code), Some((timer, TimerInfo { name, action })));
    }
}

#[test]
fn a_code_that_no_timer_has_decodes_to_nothing() {
    assert_eq!([2, 7, 16 + 65_536].map(Timer::of_code), [None; 3]);
}
