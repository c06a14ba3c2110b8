//! The largest text on the stage, against the runs that it speaks of.

use crate::page::{Page, slugs};
use crate::parallel::all;
use crate::scenes::{scene, solved};
use faultline::sim::scene::Headline;
use presenter::action::Action;

#[test]
fn the_headline_at_the_goal_names_the_harm() {
    let cases = [
        ("01", "proof", "The copies disagree: x = 7 and x = 1"),
        ("01", "lost", "The confirmed write x = 7 is lost"),
        ("02", "write-back", "Client B has read the old x = 0"),
        ("04", "basket", "A removed item is back in the basket"),
        ("04", "sloppy", "The last read has missed X"),
        ("05", "cold", "31 of the last 64 requests hit the cache"),
        ("08", "forget-vote", "Term 2 has more than one leader"),
        ("12", "late-receipt", "Order 1 is charged twice"),
        ("12", "dual-write", "Billing will never hear of order 1"),
        ("12", "two-mails", "Order 1 gets its email twice"),
        ("14", "away-too-long", "The deleted x came back at node 1"),
        ("15", "out-of-nowhere", "The snapshot counts 40 too much"),
        ("15", "counted-twice", "3 records too many from source 0"),
        ("17", "money-back", "The longest chain now lacks the payment"),
        ("18", "vanish", "Last 1 s: 168 passed, and the limit is 20"),
        ("20", "rare", "Estimate: 436 times. True count: 1"),
        ("25", "lose-the-delete", "The cache says $20, but the price is $25"),
        ("25", "stampede", "Last second: 27 of 94 requests failed"),
    ];
    all(&cases, |(lesson, experiment, says)| {
        let headline = scene(&solved(lesson, experiment)).headline;
        assert_eq!(headline, Some(Headline::harm(*says)), "{lesson} {experiment}");
    });
}

#[test]
fn a_goal_without_harm_has_a_calm_headline() {
    let cases = [
        ("02", "stale", "Client B has read the old x = 0"),
        ("02", "two-orders", "Client B has read the old x = 1"),
        ("04", "one-wrong-key", "The copies agree on all 1,024 keys"),
        ("08", "crash", "One leader in term 2, with 2 of 3 up"),
        ("08", "two-leaders", "2 nodes think that they lead"),
        ("14", "accused", "Node 4 is suspected by 4 of 4"),
        ("15", "counted-once", "The snapshot adds up to 300"),
        ("20", "distinct", "Estimate: 7,494 keys. True count: 7,497"),
        ("25", "lease", "The price is $25, and the cache is empty"),
        ("26", "commit", "Entry 3: 5 of 5 copies, committed"),
        ("26", "elect", "Entry 4: 2 of 5 copies, not committed yet"),
        ("26", "figure-8", "Entry 2 waits for an entry of term 5"),
    ];
    all(&cases, |(lesson, experiment, says)| {
        let headline = scene(&solved(lesson, experiment)).headline;
        assert_eq!(headline, Some(Headline::calm(*says)), "{lesson} {experiment}");
    });
}

#[test]
fn a_limiter_that_passes_nothing_is_red_unless_it_was_told_to_fail_closed() {
    for (experiment, is_harm) in
        [("forever", true), ("fast-clock", true), ("open-or-closed", false)]
    {
        let headline = scene(&solved("18", experiment)).headline.unwrap();
        assert!(headline.says.ends_with("and none passed"), "{experiment}: {headline:?}");
        assert_eq!(headline.is_harm, is_harm, "{experiment}");
    }
}

#[test]
fn the_headline_is_hidden_until_the_bet_is_placed() {
    let mut page = Page::of("01");
    assert!(!page.hides_headline());

    let with_bet = page.lesson().experiments.iter().find(|experiment| experiment.bet.is_some());
    let id = with_bet.unwrap().id.clone();
    page.act(Action::OpenCard(id.clone()));
    assert!(page.hides_headline());

    page.act(Action::Bet(id, 0));
    assert!(!page.hides_headline());
}

#[test]
#[ignore = "slow: draws the first steps of every run"]
fn every_headline_fits_its_line_at_every_step() {
    let counts = all(&slugs(), |lesson| {
        let mut page = Page::of(lesson);
        let mut seen = Vec::new();
        for run in &page.lesson().clone().scenarios {
            page.act(Action::OpenNamed(run.id.clone()));
            let mut steps = 0;
            while steps < 80 && page.session().run.timeline.borrow_mut().step().unwrap() {
                steps += 1;
                let Some(Headline { says, .. }) = scene(&page).headline else { break };
                assert!(says.chars().count() <= 44, "{lesson}, {}: {says}", run.id);
                seen.push(says);
            }
        }
        seen.sort();
        seen.dedup_by_key(|says| says.replace(|sign: char| sign.is_ascii_digit(), ""));
        assert!(seen.is_empty() || seen.len() > 2, "{lesson}: {seen:?}");
        seen.len()
    });
    assert!(counts.iter().filter(|count| **count > 0).count() >= 21);
}
