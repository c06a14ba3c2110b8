//! How the promises of `topics::the_order_that_got_lost` are tried.

use crate::kit::{crash, cut, jump};
use crate::promises::{Promise, promise};
use crate::web_shop::{asynchronous, browsing, customers};
use faultline::check::schedule::Shape;

promises! {
    no_customer_of_the_shop_is_wronged: promise("web-shop")
        .searched(&[], |run| customers(asynchronous(run), "order", 2))
        .searched(&[], |run| customers(run, "order", 1).fires(1).crashes(1))
        .searched(&[], |run| customers(run.set("outbox", false), "order", 1).fires(1))
        .searched(&["outbox", "idempotency_keys"], |run| {
            customers(asynchronous(run), "order", 1).fires(1).crashes(1).budget(|budget| budget.drops = 1)
        })
        .searched(&["causal_delivery"], |run| {
            customers(asynchronous(run), "order and cancel", 1).fires(1)
        })
        .searched(&["stock_primary"], |run| customers(asynchronous(run), "buy", 1).fires(1).crashes(1))
        .searched(&["read_your_writes"], |run| customers(asynchronous(run), "change", 1).fires(1))
        .searched(&["merge_carts"], |run| customers(asynchronous(run), "fill", 1).fires(1))
        .searched(&[], |run| customers(run, "pay", 1).fires(1).crashes(1))
        .drawn((5, 3_000), &["atomic_commit"], |run, _| run.set("errand", "pay"))
        .drawn((20, 3_000), &["fencing_tokens"], |run, _| {
            run.set("errand", "redeem").set("pause_ms", 300)
        })
        .drawn((5, 3_000), &["two_copies"], |run, _| {
            let run = run.set("atomic_commit", false).set("errand", "pre-order");
            run.set("disk_life_ms", 800).at(1, cut(4, 5))
        })
        .drawn((20, 3_000), &["hybrid_clocks"], |run, _| {
            run.set("errand", "change").at(1, jump(4, 400_000))
        })
        .drawn((5, 5_000), &["health_checks"], |run, _| browsing(run, 1_000).at(1, crash(3)))
        .drawn((5, 5_000), &["rate_limit"], |run, _| browsing(run, 300).set("crawler", 40))
        .drawn((5, 5_000), &["least_requests"], |run, _| browsing(run, 150).set("render_ms", 480))
        .drawn((150, 8_000), &[], |run, seed| run.faults(seed, &Shape::default()))
        .drawn((150, 8_000), &[], |run, seed| {
            let errand = ["order and cancel", "buy", "change", "fill", "order"][seed as usize % 5];
            let run = asynchronous(run).set("two_copies", seed % 2 == 0).set("errand", errand);
            run.faults(seed, &Shape::default())
        });
}
