//! Questions that readers bring to the sandbox, staged with their numbers.

use crate::page::Page;
use faultline::sim::free_play::Work;
use faultline::sim::{Argument, Choice, CommandCall, Intervention, NodeId, Outcome};
use presenter::action::{Action, Setting};
use presenter::controller::authors::is_extra_request;
use presenter::controller::extra_work::next_work;

pub fn staged(lesson: &str, id: &str, nodes: Option<u16>, params: &[(&str, i64)]) -> Page {
    let mut page = Page::of_sandbox(lesson);
    page.act(Action::Algorithm(id.to_owned()));
    page.send_customers_away();
    if let Some(nodes) = nodes {
        page.act(Action::Set(Setting::Nodes(nodes)));
    }
    for (name, value) in params {
        page.act(Action::Set(Setting::Param(page.param(name), *value)));
    }
    page
}

fn make(page: &mut Page, choice: Choice) {
    page.intervene(Intervention::Do(choice));
    page.watch(20_000.0, |_| false);
}

pub fn ask(page: &mut Page, node: u16, name: &str, arguments: Vec<Argument>) {
    let world = page.session().run.timeline.borrow().clock().world().clone();
    let command = world.algorithm().commands().iter().position(|spec| spec.name == name);
    let call = CommandCall { command: command.unwrap().try_into().unwrap(), arguments };
    make(page, Choice::Command { id: world.next_command(0), node: NodeId(node), call });
}

/// When a fact first comes true, if it does in the run's next five seconds or has already.
fn first_us(page: &Page, fact: &str) -> Option<u64> {
    let mut run = page.session().run.timeline.borrow().fork_with_script();
    run.play_to(run.now_us() + 5_000_000, 6_000).unwrap();
    let index = run.setup().algorithm.facts().iter().position(|info| info.name == fact).unwrap();
    run.fired().iter().find(|fired| usize::from(fired.fact) == index).map(|fired| fired.time_us)
}

fn state(page: &Page) -> &'static str {
    page.verdict().unwrap().state()
}

#[test]
fn seven_nodes_survive_three_crashes_with_raft_and_two_with_pbft() {
    for (lesson, id, survived) in [("08", "raft", 3), ("17", "pbft", 2)] {
        let mut page = staged(lesson, id, Some(7), &[]);
        page.play(20_000.0);
        for node in 7 - survived..7 {
            make(&mut page, Choice::Crash(NodeId(node)));
        }
        assert_eq!(state(&page), "holds", "{id}");
        make(&mut page, Choice::Crash(NodeId(1)));
        assert_eq!(state(&page), "waiting", "{id}");
    }
}

#[test]
fn quorums_of_two_among_five_copies_miss_the_readers_write() {
    let mut page = staged("04", "leaderless", None, &[("n", 5)]);
    assert_eq!(page.setup_title().unwrap(), "5 nodes · N = 5");
    make(&mut page, Choice::Partition(vec![0, 0, 1, 1, 1]));
    ask(&mut page, 0, "write", vec![Argument::Text("X".to_owned())]);
    ask(&mut page, 4, "read", Vec::new());

    let timeline = page.session().run.timeline.borrow();
    let missed = timeline.fired().iter().rev().find_map(|fired| fired.bindings.value("newer"));
    assert_eq!(missed, Some("X"));
}

#[test]
fn one_no_among_four_participants_stops_the_commit() {
    let page = staged("06", "two-phase-commit", Some(5), &[("refuses", 3)]);
    assert_eq!(page.setup_title().unwrap(), "4 participants · who votes no: bank C");
    assert!(first_us(&page, "transfer-over").is_some());
    assert_eq!(first_us(&page, "transfer-committed"), None);
}

#[test]
fn a_larger_fan_out_reaches_a_hundred_nodes_sooner() {
    let [slow_us, fast_us] = [1, 3].map(|fanout| {
        let page = staged("14", "epidemic", Some(100), &[("fanout", fanout)]);
        first_us(&page, "everyone-knows").unwrap()
    });
    assert!(fast_us < slow_us, "{fast_us} and {slow_us}");
}

#[test]
fn a_node_that_joins_a_new_ring_at_once_gets_its_keys() {
    let mut page = staged("05", "sharding", None, &[("tokens", 100)]);
    assert_eq!(page.session().run.now_us(), 0);
    ask(&mut page, 0, "join", vec![Argument::Number(5), Argument::Number(1)]);

    let timeline = page.session().run.timeline.borrow();
    let join = &timeline.clock().world().operations()[0];
    assert!(matches!(join.done, Some((_, Outcome::Done(_)))), "{join:?}");
    assert!(timeline.fired().iter().any(|fired| fired.bindings.value("moved").is_some()));
}

#[test]
fn a_request_that_is_refused_on_the_spot_is_told_with_the_reason() {
    let mut page = staged("05", "sharding", None, &[]);
    page.play(20_000.0);
    ask(&mut page, 0, "join", vec![Argument::Number(1), Argument::Number(1)]);

    let said = &page.session().run.said.as_ref().unwrap().say;
    assert!(said.ends_with("That is refused (“that node is already a member”)."), "{said}");
}

#[test]
fn gossip_gets_no_second_value_where_the_picture_shows_no_values() {
    for (nodes, gets_one) in [(9, true), (32, false)] {
        let mut page = staged("14", "epidemic", Some(nodes), &[]);
        page.act(Action::PauseAt(5_000_000));
        make(&mut page, Choice::Crash(NodeId(0)));

        let timeline = page.session().run.timeline.borrow();
        let work = next_work(&timeline);
        assert_eq!(matches!(work, Work::Requests(_)), gets_one, "{nodes} nodes");
    }
}

#[test]
fn a_cluster_of_another_size_gets_the_algorithms_job_done() {
    for (lesson, id, nodes, fact) in [
        ("04", "chain", 7, "write-acknowledged"),
        ("07", "synod", 5, "value-chosen"),
        ("07", "multi-paxos", 5, "value-chosen"),
        ("09", "redlock", 10, "write-taken"),
        ("09", "replicated", 8, "write-taken"),
        ("17", "pbft", 7, "all-executed"),
    ] {
        assert!(first_us(&staged(lesson, id, Some(nodes), &[]), fact).is_some(), "{id}");
    }
}

#[test]
fn no_extra_request_brings_back_what_the_reader_has_deleted() {
    let mut page = staged("14", "epidemic", Some(5), &[]);
    page.play(20_000.0);
    ask(&mut page, 0, "delete", vec![Argument::Text("x".to_owned())]);
    let deleted_us = page.session().run.now_us();
    for _ in 0..2 {
        page.play(30_000.0);
        page.act(Action::Pause);
    }
    make(&mut page, Choice::Crash(NodeId(1)));

    let timeline = page.session().run.timeline.borrow();
    let mut later = timeline.branch().journal.iter().filter(|entry| entry.at.time_us >= deleted_us);
    assert!(!later.any(|entry| is_extra_request(&entry.what)));
}

#[test]
fn a_fault_that_only_another_write_would_show_asks_the_reader_for_one() {
    let mut page = staged("10", "timestamps", None, &[]);
    page.play(60_000.0);
    ask(&mut page, 0, "write", vec![Argument::Number(42)]);
    page.intervene(Intervention::Do(Choice::Crash(NodeId(1))));
    assert!(page.notice().unwrap().contains("Write again"));
}

#[test]
fn faults_can_be_made_at_a_typed_moment() {
    let mut page = Page::of_sandbox("08");
    page.act(Action::PauseAt(3_000_000));
    for node in [0, 1] {
        page.intervene(Intervention::Do(Choice::Crash(NodeId(node))));
        page.watch(1_000.0, |_| false);
    }
    let times = page.session().run.readers_moves().into_iter().map(|entry| entry.at.time_us);
    assert_eq!(Vec::from_iter(times), [3_000_000; 2]);

    for time_us in [8_000_000, 1_500] {
        page.act(Action::PauseAt(time_us));
        assert_eq!((page.session().run.now_us(), page.notice()), (time_us, None));
    }
}
