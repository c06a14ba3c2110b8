//! Through one node's eyes: runs that it cannot tell apart look the same, and a new message shows.

use crate::every_lesson::{PATIENCE_MS, in_each_lesson};
use crate::page::Page;
use faultline::scenario::{Scenario, link};
use faultline::sim::scene::{Drawing, Seat};
use faultline::sim::{Choice, Intervention, NodeId, Timeline};
use faultline::topics::{Entry, TOPICS};
use presenter::action::{Action, Tab, Walking};
use presenter::local_view::{LocalView, NodeHistory};
use presenter::stage::knobs;
use std::collections::BTreeSet;

const SERVICE: NodeId = NodeId(0);
const SHOP: NodeId = NodeId(1);

fn local_view(entry: &Entry, node: NodeId, run: &Timeline) -> LocalView {
    LocalView::new(&NodeHistory::new(node, run).unwrap(), entry, run, None)
}

fn paused(lesson: &str, scenario: &str) -> Page {
    let mut page = Page::of(lesson);
    page.act(Action::OpenNamed(scenario.to_owned()));
    page.act(Action::Pause);
    page
}

#[test]
fn a_lost_receipt_a_late_one_a_cut_and_a_crash_look_the_same_and_a_receipt_does_not() {
    let seen_after = |faults: &[Intervention]| {
        let mut page = paused("12", "receipt-on-its-way");
        page.act(Action::DoAll(faults.to_vec()));
        page.act(Action::LocalView(Some(SHOP)));
        // By then the service has charged twice, in the runs in which it could.
        page.act(Action::SeekTime(490_000));
        assert!(page.verdict().is_none() && page.session().key_moments().is_empty());
        (page.session().local_view().unwrap().clone(), page.scale())
    };
    let receipt = paused("12", "receipt-on-its-way").in_flight()[0];
    let drop = Intervention::Do(Choice::Drop(receipt));

    let lost = seen_after(std::slice::from_ref(&drop));
    assert!(lost.0.peers[0].heard.is_none() && lost.0.thought.contains("is silent"));
    assert_eq!(seen_after(&[Intervention::Hold(receipt)]), lost);
    assert_eq!(seen_after(&[Intervention::Do(Choice::Partition(vec![0, 1]))]), lost);
    assert_eq!(seen_after(&[drop, Intervention::Do(Choice::Crash(SERVICE))]), lost);

    let (paid, _) = seen_after(&[]);
    assert_eq!(paid.peers[0].heard.as_ref().unwrap().age(), "290 ms ago");
    assert!(paid.fields != lost.0.fields && !paid.thought.contains("silent"));
}

#[test]
fn in_every_algorithm_a_node_that_is_cut_off_sees_nothing_of_what_befalls_the_others() {
    for topic in TOPICS {
        for (index, entry) in (0u8..).zip(topic.algorithms) {
            let mut run = Scenario::new(topic, index, 1).unwrap().timeline().unwrap();
            let nodes = run.setup().nodes;
            run.play_to(2_000_000, 200 + u32::from(nodes)).unwrap();

            for node in [0, nodes / 2, nodes - 1] {
                let mut calm = run.fork();
                let sides = (0..nodes).map(|other| u8::from(other == node)).collect();
                calm.intervene(Intervention::Do(Choice::Partition(sides))).unwrap();
                let mut wrecked = calm.fork();
                for other in (0..nodes).filter(|other| *other != node).take(32).map(NodeId) {
                    wrecked.intervene(Intervention::Do(Choice::Crash(other))).unwrap();
                    wrecked.intervene(Intervention::Do(Choice::Wipe(other))).unwrap();
                }

                let [calm, wrecked] = [calm, wrecked].map(|mut one| {
                    one.seek_time(run.now_us() + 300_000).unwrap();
                    local_view(entry, NodeId(node), &one)
                });
                assert_eq!(calm, wrecked, "{}, node {node}", entry.id);
            }

            let before = local_view(entry, NodeId(0), &run);
            run.intervene(Intervention::Do(Choice::ClockDrift { node: NodeId(0), ppm: 100_000 }))
                .unwrap();
            assert_eq!(
                local_view(entry, NodeId(0), &run),
                before,
                "{} notices its drift",
                entry.id
            );
        }
    }
}

#[test]
fn a_last_message_outlasts_the_trace_follows_a_rewind_and_goes_with_a_crash() {
    let mut page = paused("13", "watching");
    let crashed_us = page.session().run.now_us();
    let age_s = |page: &Page| {
        Some(page.session().local_view()?.peers[0].heard.as_ref()?.age_us? / 1_000_000)
    };
    page.intervene(Intervention::Do(Choice::Crash(NodeId(1))));
    page.act(Action::SeekTime(crashed_us + 100_500_000));
    page.act(Action::LocalView(Some(NodeId(0))));
    assert!(
        page.session()
            .run
            .timeline
            .borrow()
            .record()
            .trace
            .events()
            .all(|event| event.time_us > crashed_us)
    );
    assert_eq!(age_s(&page), Some(100));

    page.act(Action::SeekTime(crashed_us + 3_500_000));
    assert_eq!(age_s(&page), Some(3));

    page.intervene(Intervention::Do(Choice::Crash(NodeId(0))));
    page.intervene(Intervention::Do(Choice::Restart(NodeId(0))));
    page.act(Action::LocalView(Some(NodeId(0))));
    assert!(page.session().local_view().unwrap().peers.iter().all(|peer| peer.heard.is_none()));
}

#[test]
fn steps_stop_only_at_the_nodes_own_events_and_a_tool_shows_everything_again() {
    let mut page = paused("13", "watching");
    page.act(Action::LocalView(Some(NodeId(2))));
    for action in [Action::Step, Action::NextMoment, Action::StepBack, Action::PreviousMoment] {
        let before = page.steps();
        page.act(action);
        assert!(page.steps() != before && page.session().local_view().is_some());
        assert_eq!(
            page.session().run.timeline.borrow().record().trace.last().unwrap().actor,
            Some(NodeId(2))
        );
    }
    page.act(Action::Tab(Tab::Log));
    assert!(page.session().local_view().is_none());
}

#[test]
fn a_tours_station_can_show_the_run_through_a_nodes_eyes() {
    let mut views = crate::page::views("25").clone();
    views.stations[0].eyes = Some(1);
    let mut page = Page::with((**Page::of("25").lesson()).clone(), views);
    page.act(Action::Tour);
    page.watch(PATIENCE_MS, |_| false);
    assert!(page.session().local_view().is_some() && page.speaks_for_node());

    page.act(Action::Walk(Walking::Next));
    assert!(page.session().local_view().is_none());
}

#[test]
fn a_node_does_not_see_the_observers_word_for_its_trouble() {
    let mut page = paused("outages/s3", "wrong-bit");
    page.act(Action::SeekTime(6_000_000));
    let run = page.session().run.timeline.borrow();
    let world = run.clock().world();

    assert_eq!(world.algorithm().role(world, NodeId(1)).unwrap().label, "infected");
    assert_eq!(
        local_view(page.session().run.scenario.entry().unwrap(), NodeId(1), &run).role,
        "gossiping"
    );
}

#[test]
fn a_node_sees_its_log_in_the_pieces_of_the_picture() {
    let topic = faultline::topics::topic(8).unwrap();
    let (index, entry) = topic.by_id("raft").unwrap();
    let mut run = Scenario::new(topic, index, 1).unwrap().timeline().unwrap();
    run.seek_time(1_000_000).unwrap();
    assert!(local_view(entry, NodeId(0), &run).log.is_none());

    let scene_of = |run: &Timeline| {
        let world = run.clock().world();
        world.algorithm().scene(world, &run.record().trace, run.now_us())
    };
    let write = knobs::choice(&scene_of(&run).knobs[0], None, run.clock().world()).unwrap();
    run.intervene(Intervention::Do(write)).unwrap();
    run.seek_time(1_500_000).unwrap();

    let scene = scene_of(&run);
    let Some(Drawing::Log(drawn)) = scene.at(Seat::Node(NodeId(0))).next() else {
        panic!("no log")
    };
    let seen = local_view(entry, NodeId(0), &run);
    assert_eq!(seen.log.unwrap().pieces, drawn.pieces);
    let names = Vec::from_iter(seen.fields.iter().map(|field| field.name));
    assert_eq!(names[..3], ["term", "voted for", "entries committed"]);
}

#[test]
fn no_field_is_shown_under_a_symbol_or_with_a_value_in_code() {
    let has_hump = |pair: &[u8]| pair[0].is_ascii_lowercase() && pair[1].is_ascii_uppercase();
    let is_symbol = |name: &str| name.len() == 1 || name.as_bytes().windows(2).any(has_hump);
    let has_pair = |three: &[u8]| three[0].is_ascii_digit() && three[1] == b':' && three[2] != b' ';
    let is_code = |value: &str| value.contains('←') || value.as_bytes().windows(3).any(has_pair);

    in_each_lesson(|slug| {
        let mut raw = BTreeSet::new();
        for data in &Page::of(slug).controller.lesson().scenarios {
            let scenario = link::decode(&data.link, TOPICS).unwrap();
            let entry = scenario.entry().unwrap();
            let mut run = scenario.timeline().unwrap();
            let end_us = scenario.journal.last().map_or(0, |step| step.at.time_us) + 2_000_000;
            for quarter in 1..=4 {
                run.play_to(end_us * quarter / 4, 10_000).unwrap();
                let world = run.clock().world();
                let nodes = (0..world.nodes()).map(NodeId);
                for field in nodes.flat_map(|node| entry.algorithm.view(world, node).fields) {
                    let Some(name) = entry.plain_name(field.name) else { continue };
                    if is_symbol(name) || is_code(&field.value) {
                        raw.insert(format!("{}: “{name}” = {}", entry.id, field.value));
                    }
                }
            }
        }
        raw.into_iter().collect()
    });
}
