//! One seat and two buyers: a log sells it once, and quorums sell it twice.

use crate::kit::{Inspect, Played, Run, ask, run};
use faultline::sim::scene::{Drawing, Fill, Seat};
use faultline::sim::{Conditions, Latency, Outcome};

const GRANTED: Option<Outcome> = Some(Outcome::Done(1));
const REFUSED: Option<Outcome> = Some(Outcome::Done(0));

fn steady(run: Run) -> Run {
    run.seed(1).network(Conditions::faultless(Latency::Fixed(20_000)))
}

/// Node 0 leads, and no message is in flight.
pub fn settled(run: Run) -> Played {
    let mut played = steady(run).play_ms(10);
    played.fire(0, "election timeout").run_ms(90);
    played
}

/// What the board says of each buyer.
fn board(played: &Played) -> Vec<(String, Fill)> {
    let world = played.world();
    let scene = world.algorithm().scene(world, &played.0.record().trace, played.0.now_us());
    let Some(Drawing::Slots(buyers)) = scene.at(Seat::Board).next() else { panic!("no board") };
    buyers.pieces.iter().map(|piece| (piece.text.clone(), piece.fill)).collect()
}

#[test]
fn of_two_claims_at_once_the_first_in_the_log_wins() {
    for nodes in 2..=5 {
        let mut played = settled(run("raft-seat").nodes(nodes));
        let claims = ["claim Bob", "claim Ann", "claim Bob"].map(|claim| played.ask(0, claim));
        played.run_ms(200).breaks(&[]);

        assert_eq!(claims.map(|claim| played.outcome(claim)), [GRANTED, REFUSED, GRANTED]);
        let [ann, bob] = ["Ann is refused", "Bob has the seat"].map(str::to_owned);
        assert_eq!(board(&played), [(ann, Fill::Outline), (bob, Fill::Solid)]);
    }
}

#[test]
fn the_owner_outlasts_a_restart_of_every_member() {
    let mut played = settled(run("raft-seat"));
    played.ask(0, "claim Ann");
    played.run_ms(50).crash(0).crash(1).crash(2).restart(0).restart(1).restart(2).run_ms(3_000);

    let leader = played.leader();
    let claim = played.ask(leader, "claim Bob");
    assert_eq!(played.run_ms(200).outcome(claim), REFUSED);
}

#[test]
fn quorums_sell_the_seat_twice_only_if_the_claims_overlap() {
    for kept_by in ["majorities", "all replicas"] {
        let sale = |bob_ms| {
            let run = steady(run("raft-seat")).set("kept_by", kept_by).at(100, ask(0, "claim Ann"));
            run.at(bob_ms, ask(2, "claim Bob")).play_ms(600)
        };
        sale(300).happens("seat-refused").breaks(&[]);

        let overlapping = sale(115);
        overlapping.breaks(&["one-owner"]);
        assert!(board(&overlapping).iter().all(|(_, fill)| *fill == Fill::Harm), "{kept_by}");
    }
}
