//! Exactly-once semantics: how short the ways to a double charge are, and what retries cost, in runs and
//! in theory.

use crate::clocks::promised::{fixed, standing};
use crate::kit::played::bound;
use crate::kit::{
    Played, Run, Search, ask, crash, cut, heal, pause, restart, resume, run, set, wipe,
};
use faultline::sim::{Conditions, Latency};
use faultline::topics::exactly_once::retries::{
    effects_at_most_once, effects_without_key, sends_until_answered,
};

/// An outbox whose orders the test places, and whose customers get no mail.
pub fn without_mail(run: Run) -> Run {
    run.set("every_ms", 0).set("mail", "none")
}

fn steps(search: &Search, invariant: &str) -> Option<usize> {
    search.clone().invariant(invariant).go().steps().map(|(_, steps)| steps)
}

/// The lesson has these numbers in its tables, as those below.
#[test]
fn without_a_rule_an_order_is_charged_twice_in_as_many_steps_as_the_lesson_says() {
    for (rule, crashes, fewest) in [
        ("keys", 0, 6),
        ("one_handler", 0, 6),
        ("outlast_retries", 0, 7),
        ("key_before_sending", 1, 7),
        ("one_transaction", 1, 8),
        ("keys_on_disk", 1, 8),
    ] {
        let run = run("idempotency-key").set("every_ms", 0).set(rule, false);
        let search = run.search().client(&[ask(1, "buy 20")]).fires(4).crashes(crashes);
        assert_eq!(steps(&search, "charged-once"), Some(fewest), "{rule}");
    }
}

#[test]
fn without_a_rule_of_the_outbox_it_breaks_in_as_many_steps_as_the_lesson_says() {
    for (rule, orders, invariant, fewest) in [
        ("one_transaction", 1, "nobody-forgotten", 3),
        ("mark_after_ack", 1, "nobody-forgotten", 3),
        ("sent_flag", 2, "nobody-forgotten", 6),
        ("inbox", 1, "charged-once", 6),
    ] {
        let search = without_mail(run("outbox").set(rule, false)).search();
        let search = (0..orders).fold(search, |search, _| search.client(&[ask(0, "order")]));
        let search = search.fires(3).crashes(1).budget(|budget| budget.drops = 1);
        assert_eq!(steps(&search, invariant), Some(fewest), "{rule}");
    }
}

#[test]
fn without_a_rule_readers_see_a_wrong_transfer_in_as_many_steps_as_the_lesson_says() {
    for (rule, transfers, invariant, fewest) in [
        ("read_committed", 1, "nothing-aborted", 3),
        ("no_gaps", 1, "all-or-nothing", 6),
        ("sequences", 1, "transferred-once", 8),
        ("fence", 1, "transferred-once", 9),
        ("epoch_each", 2, "all-or-nothing", 10),
        ("offset_inside", 1, "transferred-once", 13),
    ] {
        let run = run("log-transactions").set("transfers", transfers).set(rule, false);
        assert_eq!(steps(&run.search().fires(1), invariant), Some(fewest), "{rule}");
    }
}

/// What 100 orders come to if a fifth of all messages is lost, on average over many runs: requests,
/// charges, and customers charged.
fn hundred_orders(run: &Run) -> [f64; 3] {
    const RUNS: u64 = 60;
    let network = Conditions { loss_ppm: 200_000, ..Conditions::faultless(Latency::Fixed(30_000)) };
    let run = run.clone().set("every_ms", 100).network(network);
    let mut sums = [0.0; 3];
    for seed in 0..RUNS {
        let mut played = run.clone().seed(seed).play_ms(0);
        let fired = played.until_fact("hundred-orders");
        let of = |name| bound(&fired, name).parse::<f64>().unwrap();
        let counts = [played.sent("Charge") as f64, of("charges"), of("customers")];
        sums = std::array::from_fn(|at| sums[at] + counts[at]);
    }
    sums.map(|sum| sum / RUNS as f64 / 100.0)
}

#[test]
fn retries_cost_what_theory_says() {
    let check = |run: Run, expect: [f64; 3]| {
        let measured = hundred_orders(&run);
        let is_near = (0..3).all(|at| (measured[at] - expect[at]).abs() < 0.04);
        assert!(is_near, "{measured:?}, and not {expect:?}");
    };
    let (loss, run) = (0.2, run("idempotency-key"));
    let (sends, once) = (sends_until_answered(loss), effects_at_most_once(loss));
    check(run.clone().set("tries", 1), [1.0, once, once]);
    check(run.clone().set("keys", false), [sends, effects_without_key(loss), 1.0]);
    check(run, [sends, 1.0, 1.0]);
}

/// Nothing is charged under a key that was used for another amount, and the shop learns which.
#[test]
fn a_key_belongs_to_one_amount() {
    let network = Conditions::faultless(Latency::Fixed(30_000));
    let mut played = run("idempotency-key").set("every_ms", 0).network(network).play_ms(0);
    let id = played.ask(1, "buy 20");
    // The charge is committed, and its receipt is on its way.
    played.run_ms(75).ask(1, "change 25");
    played.run_ms(1_000).happens("other-amount").breaks(&[]);
    assert_eq!(played.outcome(id), Some(faultline::sim::Outcome::Done(20)));
}

/// Node 1 sleeps while another worker does its work.
fn asleep() -> Played {
    let network = Conditions::faultless(Latency::Fixed(30_000));
    let asleep = run("log-transactions").set("transfers", 3).network(network).at(130, pause(1));
    let played = asleep.play_ms(1_000);
    played.happens("handed-over").happens("all-visible");
    played
}

/// The broker refuses whatever it still sends.
#[test]
fn a_zombie_is_fenced() {
    let mut played = asleep();
    played.now(resume(1)).run_ms(1_000);
    played.happens("fenced").never("zombie-wrote").breaks(&[]);
}

#[test]
fn without_fencing_a_zombie_writes_and_is_named() {
    let mut played = asleep();
    played.now(set("fence", 0)).now(resume(1)).run_ms(1_000);
    let wrote = played.fired("zombie-wrote");
    assert!(!wrote.is_empty() && wrote.iter().all(|fired| bound(fired, "node") == "1"));
    played.breaks(&["transferred-once"]);
}

/// One order, whose mail is on its way from 160 to 190 ms and confirmed at 220 ms.
fn one_order() -> Run {
    let run = run("outbox").set("every_ms", 0).set("commit_ms", 0).network(fixed(30));
    run.at(100, ask(0, "order"))
}

#[test]
fn a_mail_after_the_commit_goes_out_twice_if_its_confirmation_is_lost() {
    let run = one_order().set("mail", "after the commit").set("pass_key_on", false);
    run.at(170, cut(3, 2)).at(300, heal()).play_s(1).breaks(&["mailed-once"]);
}

#[test]
fn a_mail_service_that_lost_its_keys_writes_again() {
    let run = one_order().at(170, cut(3, 2)).at(200, crash(3)).at(210, wipe(3));
    let played = run.at(220, restart(3)).at(300, heal()).play_s(1);
    assert_eq!(
        standing(&played, "mailed-once"),
        "not promised: a disk was wiped. The customer of order 1 gets the same mail twice."
    );
}

#[test]
fn an_event_that_waits_for_its_mail_is_charged_once_although_mails_are_turned_off() {
    let run = one_order().at(150, cut(2, 3)).at(200, set("mail", 2)).at(500, heal());
    run.play_s(2).happens("charged").breaks(&[]);
}

/// With one transactional.id the takeover aborts; with two, readers wait for the transaction timeout.
#[test]
fn a_crashed_writer_holds_readers_up_until_its_transaction_is_aborted() {
    let run = run("log-transactions").set("transfers", 3).set("session_ms", 200);
    let run = run.network(fixed(30)).at(75, crash(1));
    run.play_ms(260).happens("aborted");
    let mut played = run.set("same_id", false).play_s(60);
    played.happens("committed").never("aborted").never("first-visible");
    let reason = "stuck: an abandoned transaction holds readers up until it times out";
    assert_eq!(standing(&played, "transfers-seen"), reason);
    played.run_ms(260).happens("aborted").happens("all-visible").breaks(&[]);
    assert_eq!(standing(&played, "transfers-seen"), "holds");
}

#[test]
fn work_that_outlasts_the_session_is_never_committed() {
    let played = run("log-transactions").set("work_ms", 400).play_s(36);
    let reason = "stuck: sessions time out before a worker can write";
    assert_eq!(standing(played.never("committed"), "transfers-seen"), reason);
}

#[test]
fn new_orders_do_not_postpone_the_email_of_an_earlier_one() {
    let busy = run("outbox").set("every_ms", 100).set("commit_ms", 2_000);
    busy.set("mail", "after the commit").play_s(6).happens("mailed");
}
