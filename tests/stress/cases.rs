//! What the picture says in runs whose right verdict is plain.

use crate::witness::red_gauge;
use faultline::lessons::path;
use faultline::lessons::source::mistake::Mistakes;
use faultline::lessons::source::views::read_promise;
use faultline::lessons::source::{read_scripts, script};
use faultline::lessons::views::{Promise, Verdict, verdict};
use faultline::scenario::Scenario;
use faultline::sim::Choice::{Crash, Heal, Partition, Pause, Restart, Resume};
use faultline::sim::{
    Choice, Conditions, Intervention, Latency, NodeId, Outcome, Scope, Standing, Timeline,
};
use faultline::topics;
use std::path::Path;

const STORE: &str = "08-leader-election/raft-store";
const RAFT_LOG: &str = "26-raft-log";
const FAILS_CLOSED: &str =
    "waiting: The store doesn't answer in time, and the gateways fail closed.";
const CHORD: u8 = topics::chord::TOPIC.number;

pub struct Picture {
    promise: Option<Promise>,
    pub run: Timeline,
}

impl Picture {
    /// A lesson's scenario, or else its algorithm of that name as the sandbox has it.
    fn of(lesson: u8, name: &str) -> Self {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("lessons");
        let slug = path::owners().find(|stop| stop.number == lesson).unwrap().slug;
        let topic = topics::topic(lesson).unwrap();
        let scenario = match (0..).zip(topic.algorithms).find(|(_, entry)| entry.id == name) {
            Some((index, _)) => Scenario::new(topic, index, 1).unwrap(),
            None => {
                let script = &read_scripts(&root, slug).unwrap().0[name];
                script.play(script.seed()).unwrap()
            }
        };
        let promise = read_promise(&root, slug, name, &scenario).unwrap();
        Picture { promise, run: scenario.timeline().unwrap() }
    }
    /// A file of `cases/`, played in the lesson with this folder. It may continue one of its scenarios.
    pub fn of_file(slug: &str, name: &str) -> Self {
        let repo = Path::new(env!("CARGO_MANIFEST_DIR"));
        let file = format!("tests/stress/cases/{name}.toml");
        let text = std::fs::read_to_string(repo.join(&file)).unwrap();
        let number = path::owners().find(|stop| stop.slug == slug).unwrap().number;

        let mut mistakes = Mistakes::default();
        let scenarios =
            std::fs::read_dir(repo.join("lessons").join(slug).join("scenarios")).unwrap();
        let scenarios = scenarios.map(|entry| entry.unwrap().path()).map(|path| {
            let id = path.file_stem().unwrap().to_string_lossy().into_owned();
            (id, path.display().to_string(), std::fs::read_to_string(path).unwrap())
        });
        let files: Vec<_> = scenarios.chain([(name.to_owned(), file, text)]).collect();
        let scripts = script::read_all(topics::topic(number).unwrap(), &files, &mut mistakes);
        assert!(mistakes.0.is_empty(), "{mistakes}");

        let scenario = scripts[name].play(scripts[name].seed()).unwrap();
        let promise = read_promise(&repo.join("lessons"), slug, name, &scenario).unwrap();
        Picture { promise, run: scenario.timeline().unwrap() }
    }
    /// One value of a fact, for each time that the fact came true.
    pub fn said(&self, fact: &str, name: &str) -> Vec<String> {
        let facts = self.run.setup().algorithm.facts();
        let all = self.run.fired().iter().filter(|one| facts[usize::from(one.fact)].name == fact);
        let values = all.flat_map(|fired| &fired.bindings.values);
        values.filter(|(own, _)| *own == name).map(|(_, value)| value.clone()).collect()
    }
    /// The tags on the stage.
    fn harms(&self) -> Vec<String> {
        let world = self.run.clock().world();
        let scene = world.algorithm().scene(world, &self.run.record().trace, self.run.now_us());
        scene.harms.into_iter().map(|(_, words)| words).collect()
    }
    pub fn at(&mut self, ms: u64) -> &mut Self {
        self.run.seek_time(ms * 1_000).unwrap();
        self
    }
    pub fn then(&mut self, choice: Choice) -> &mut Self {
        self.run.intervene(Intervention::Do(choice)).unwrap();
        self
    }
    pub fn set(&mut self, name: &str, value: i64) -> &mut Self {
        let mut specs = (0..).zip(self.run.setup().algorithm.params());
        let (index, _) = specs.find(|(_, spec)| spec.name == name).unwrap();
        self.then(Choice::Param { index, value })
    }
    fn with_latency(&mut self, least_ms: u64, most_ms: u64) -> &mut Self {
        let latency = Latency::Uniform(least_ms * 1_000, most_ms * 1_000);
        let conditions = Some(Conditions { latency, ..self.run.setup().network });
        self.run.intervene(Intervention::Network { scope: Scope::Everywhere, conditions }).unwrap();
        self
    }
    fn verdict(&self) -> Verdict {
        verdict(self.promise.as_ref(), &self.run).unwrap()
    }
    pub fn headline(&self) -> String {
        let world = self.run.clock().world();
        world
            .algorithm()
            .scene(world, &self.run.record().trace, self.run.now_us())
            .headline
            .unwrap()
            .says
    }
    pub fn state(&self) -> &'static str {
        self.verdict().state()
    }
    pub fn line(&self) -> String {
        format!("{}: {}", self.state(), self.verdict().why())
    }
    pub fn standing(&self, name: &str) -> Standing {
        self.run.promises().into_iter().find(|one| one.name == name).unwrap().standing
    }
}

#[test]
fn a_dead_server_makes_the_picture_wait_and_its_lost_customers_miss_the_target() {
    assert_eq!(Picture::of(21, "eighty").at(400_000).state(), "holds");
    let mut picture = Picture::of(21, "eighty");
    picture.at(21_000).then(Crash(NodeId(2)));
    assert_eq!(picture.at(80_000).line(), "waiting: The server is down.");
    picture.at(81_000).then(Restart(NodeId(2)));
    assert_eq!(picture.at(90_000).line(), "waiting: Lost requests count against the target.");
    assert_eq!(picture.at(400_000).state(), "broken");
    assert_eq!(picture.at(50_000).line(), "waiting: The server is down.", "after a rewind");
    assert_eq!(picture.at(20_000).state(), "holds");
}

#[test]
fn fifty_in_line_are_not_green() {
    let mut picture = Picture::of(21, "eighty");
    picture.at(20_000).set("arrivals_per_min", 1_200);
    assert_eq!(picture.at(30_000).line(), "broken: The p99 wait so far is over the target.");
}

#[test]
fn consensus_goes_on_with_a_majority_and_waits_without_one() {
    for (lesson, name, job) in [(7, "multi-paxos", "log-executed"), (8, "raft", "leader-commits")] {
        for node in 0..5 {
            let mut picture = Picture::of(lesson, name);
            let groups = (0..5).map(|id| u8::from(id == node || id == (node + 1) % 5)).collect();
            picture.at(10_000).then(Partition(groups));
            assert_eq!(picture.at(30_000).state(), "holds", "{name}, without {node}");
            assert_eq!(picture.standing(job), Standing::Holds);
        }
        let mut picture = Picture::of(lesson, name);
        picture.at(0).then(Partition(vec![0, 0, 1, 1, 2]));
        assert_eq!(picture.at(20_000).line(), "waiting: No side has a quorum.", "{name}");
        let Verdict::Waiting(Some(sentence), _) = picture.verdict() else { panic!("it waits") };
        assert_eq!(sentence, picture.promise.as_ref().unwrap().holds);
        assert_eq!(picture.then(Heal).state(), "waiting", "the repair alone does no work");
        assert_eq!(picture.at(40_000).state(), "holds");
    }
}

#[test]
fn raft_waits_for_as_long_as_it_has_no_leader() {
    for (lesson, name) in [(8, "raft"), (26, "raft-log")] {
        let mut picture = Picture::of(lesson, name);
        assert_eq!(picture.at(10).with_latency(700, 900).state(), "holds", "it is starting up");
        for ms in [1_500, 4_000, 8_000] {
            assert_eq!(picture.at(ms).line(), "waiting: There is no leader.", "{name}, {ms} ms");
        }
        assert_eq!(picture.with_latency(20, 40).at(15_000).state(), "holds", "{name}");
    }

    let mut picture = Picture::of(8, "three-elect");
    assert_eq!(picture.at(2_000).then(Crash(NodeId(0))).line(), "waiting: There is no leader.");
    assert_eq!(picture.at(5_000).state(), "holds");
}

#[test]
fn a_slow_network_that_stalls_an_algorithm_makes_it_wait_within_seconds() {
    let mut green = Vec::new();
    for (lesson, name, ms) in [
        (4, "three", 3_000),
        (6, "paxos-transfer", 4_000),
        (7, "alone-of-three", 3_000),
        (7, "three-commands", 3_000),
        (9, "raft-turns", 3_000),
        (12, "kafka-transfers", 3_000),
        (17, "two-requests", 5_000),
    ] {
        let mut picture = Picture::of(lesson, name);
        let mut setup = picture.run.setup().clone();
        setup.network.latency = Latency::Uniform(700_000, 900_000);
        picture.run = Timeline::new(setup, picture.run.script().to_vec()).unwrap();
        if picture.at(ms).state() != "waiting" {
            green.push(name);
        }
    }
    assert!(green.is_empty(), "{green:?}");
}

#[test]
fn another_limiter_is_judged_again() {
    let mut picture = Picture::of(18, "too-many");
    for limiter in (0..7).rev() {
        picture.at(14_000 + 3_000 * (6 - limiter)).set("limiter", limiter.cast_signed());
    }
    assert_eq!(picture.at(60_000).state(), "holds");
    assert!(picture.run.clock().lapses().is_empty());

    let mut picture = Picture::of(18, "around-the-edge");
    assert_eq!(picture.at(30_000).state(), "broken");
    assert_eq!(picture.set("rate_per_min", 60).state(), "broken");
    assert_eq!(picture.set("limiter", 1).state(), "holds");
}

#[test]
fn swim_promises_to_list_the_living_again_after_a_calm() {
    let mut picture = Picture::of(14, "swim-membership");
    picture.at(2_000).then(Pause(NodeId(1))).at(4_000).then(Resume(NodeId(1)));
    assert!(matches!(picture.standing("living-listed"), Standing::NotPromised { .. }));
    assert_eq!(picture.at(60_000).standing("living-listed"), Standing::Holds);
    assert!(matches!(picture.at(4_100).standing("living-listed"), Standing::NotPromised { .. }));
}

#[test]
fn the_wait_target_is_never_called_met_beside_a_red_gauge() {
    for arrivals_per_min in [570, 780] {
        let mut picture = Picture::of(21, "eighty");
        picture.at(20_000).set("arrivals_per_min", arrivals_per_min);
        let mut red = 0;
        for second in 21..200 {
            if red_gauge(&picture.at(second * 1_000).run).is_some() {
                assert_eq!(picture.state(), "broken", "{arrivals_per_min} a minute, at {second} s");
                red += 1;
            }
        }
        assert!(red > 0, "{arrivals_per_min} a minute");
    }
}

#[test]
fn the_dispatcher_is_not_blamed_for_avoiding_a_dead_server() {
    let mut picture = Picture::of(21, "stale-two");
    picture.at(0).set("fresh", 1).at(5_000).then(Crash(NodeId(5)));
    let standing = picture.at(15_000).standing("shortest-queue");
    assert_eq!(standing, Standing::NotPromised { reason: "a node crashed", harm: None });
}

#[test]
fn the_news_is_gone_while_its_only_holder_is_down() {
    let mut picture = Picture::of(14, "thirty");
    picture.at(20).then(Crash(NodeId(0)));
    assert_eq!(picture.at(5_000).line(), "broken: No running node has the latest news.");
    assert_eq!(picture.then(Restart(NodeId(0))).at(10_000).state(), "holds");
}

#[test]
fn an_idle_leader_without_a_majority_is_not_green() {
    let mut picture = Picture::of(8, "raft");
    let leader: u16 = picture.at(3_000).said("leader-elected", "node")[0].parse().unwrap();
    for offset in 1..=3 {
        assert_eq!(picture.state(), "holds");
        picture.then(Crash(NodeId((leader + offset) % 5)));
    }
    assert_eq!(picture.line(), "waiting: Too few nodes are running for a quorum.");
}

#[test]
fn a_cluster_of_dead_nodes_is_not_green() {
    let mut picture = Picture::of(11, "logical-clocks");
    assert_eq!(picture.state(), "holds", "before the nodes have started");
    for node in 0..picture.at(1).run.setup().nodes {
        picture.then(Crash(NodeId(node)));
    }
    assert_eq!(picture.line(), "waiting: No node is running.");
}

#[test]
fn write_skew_is_reported_while_a_third_client_is_down() {
    let mut picture = Picture::of_file("23-transaction-isolation", "third-client");
    assert_eq!(picture.at(700).said("anomaly", "name"), ["Write skew (G2-item)"]);
    assert_eq!(picture.harms(), ["write skew"]);
}

#[test]
fn a_quorum_read_that_goes_back_is_told_although_it_breaks_no_promise() {
    let mut picture = Picture::of_file("04-replication", "quorum-read-goes-back");
    assert_eq!(picture.at(1_200).said("read-went-back", "value"), ["B"]);
    assert_eq!(picture.harms(), ["read A, after B was read"]);
    assert_eq!(picture.standing("reads-see-writes"), Standing::Holds);
}

#[test]
fn a_read_before_the_first_write_finds_no_value() {
    let mut picture = Picture::of_file("08-leader-election", "empty-read");
    assert_eq!(picture.at(1_000).said("read-answered", "value"), ["no value yet"]);
}

#[test]
fn every_node_that_votes_twice_is_marked() {
    let mut picture = Picture::of_file("08-leader-election", "two-double-voters");
    assert_eq!(picture.at(200).harms(), ["voted for both 0 and 4"; 2]);
}

#[test]
fn the_store_names_a_slow_clock_whether_it_or_the_lease_came_first() {
    let reason = "a server's clock or timer was too far off";
    for (name, ends_ms) in [("store-clock-unnamed", 930), ("store-drift-then-lease", 940)] {
        let mut picture = Picture::of_file(STORE, name);
        assert_eq!(picture.at(ends_ms - 1).state(), "holds", "{name}");
        assert_eq!(picture.at(ends_ms).verdict(), Verdict::NotPromised(reason), "{name}");
        let harm = Verdict::Harm("A read was out of date".to_owned(), reason);
        assert_eq!(picture.at(3_000).verdict(), harm, "{name}");
    }
}

#[test]
fn a_lease_survives_a_jump_of_the_clock() {
    let mut picture = Picture::of_file(STORE, "store-tiny-jump");
    assert_eq!(picture.at(3_000).standing("linearizable"), Standing::Holds);
}

#[test]
fn the_store_reports_each_stale_read() {
    let mut picture = Picture::of_file(STORE, "store-second-stale-read");
    assert_eq!(picture.at(3_000).said("stale-read", "value"), ["1", "1"]);
    assert_eq!(picture.state(), "broken", "reading from memory is no excuse");
}

#[test]
fn a_read_over_slow_links_takes_no_longer_than_a_write() {
    let mut picture = Picture::of_file(STORE, "store-read-starves");
    let read = &picture.at(3_000).run.clock().world().operations()[1];
    assert!(matches!(read.done, Some((2_460_000, Outcome::Done(_)))), "{:?}", read.done);
}

#[test]
fn a_lost_message_is_not_counted_as_delivered() {
    let mut picture = Picture::of(3, "ben-or");
    let first = picture.at(0).run.clock().world().in_flight().next().unwrap().id;
    let world = picture.then(Choice::Drop(first)).run.clock().world();
    assert_eq!((world.arrivals(), world.deliveries()), (1, 0));
}

#[test]
fn a_saga_is_abandoned_although_its_starter_is_down() {
    let mut picture = Picture::of(6, "lost-event");
    let lost = picture.at(5_000).run.journal().last().unwrap().clone();
    picture.run.seek_time(lost.at.time_us - 1).unwrap();
    picture.then(Crash(NodeId(0))).run.intervene(lost.what).unwrap();
    assert_eq!(picture.at(5_000).line(), "broken: A saga got stuck halfway.");
    assert_eq!(picture.harms(), ["done, but nobody goes on"]);
}

#[test]
fn an_old_leader_votes_for_a_member_that_joined_without_it() {
    let mut picture = Picture::of(26, "missed-changes");
    let leaders = picture.at(4_000).said("leader-elected", "node");
    assert!(leaders == ["0", "1", "3"] || leaders == ["0", "1", "4"], "{leaders:?}");
    assert_eq!(picture.said("leader-lost-quorum", "node"), ["0"]);
    assert_eq!(picture.at(15_000).state(), "holds");
}

#[test]
fn the_verdict_counts_members_and_not_machines() {
    let mut picture = Picture::of_file(RAFT_LOG, "majority-of-members-split");
    for second in 1..=22 {
        assert_eq!(picture.at(second * 1_000).state(), "holds", "at {second} s");
    }

    // A paused leader still counts as one.
    let at_once =
        ["waiting: There is no leader.", "holds: Every new leader has all committed entries."];
    for (fault, at_once) in [Crash, Pause].into_iter().zip(at_once) {
        let struck = |nodes: &[u16]| {
            let mut picture = Picture::of(26, "three-members");
            for node in nodes {
                picture.at(500).then(fault(NodeId(*node)));
            }
            picture
        };
        let mut two_members = struck(&[0, 3, 4]);
        let mut one_member = struck(&[1, 2]);
        // The leader is among them, so the other two first have to elect one.
        assert_eq!(two_members.at(600).line(), at_once);
        for ms in [2_000, 12_000] {
            assert_eq!(two_members.at(ms).state(), "holds");
        }
        for ms in [600, 2_000, 12_000] {
            assert_eq!(one_member.at(ms).line(), "waiting: Too few members can reach each other.");
        }
        assert_eq!(two_members.standing("leader-commits"), Standing::Holds);
    }
}

#[test]
fn a_late_refusal_takes_back_no_confirmation() {
    let mut picture = Picture::of_file(RAFT_LOG, "late-refusal-blocks-commit");
    assert_eq!(picture.at(2_000).said("entry-committed", "index"), ["3"]);
}

#[test]
fn a_given_leader_that_nobody_could_have_elected_is_not_green() {
    let mut picture = Picture::of_file(RAFT_LOG, "loaded-leader-too-short");
    let reason = "a leader of the given logs could not have been elected";
    assert_eq!(picture.at(2_000).verdict(), Verdict::NotPromised(reason));
}

#[test]
fn chord_answers_for_the_lookups_of_other_clients_too() {
    let mut picture = Picture::of(CHORD, "joined");
    assert_eq!(picture.at(450).state(), "holds");
    picture.set("lookups_per_s", 200).at(6_000);
    assert_eq!(picture.line(), "broken: A lookup named a wrong owner.");

    let mut keys = picture.said("wrong-owner", "key");
    keys.sort();
    keys.dedup();
    assert_eq!(keys, ["39", "40", "41", "42", "43", "44", "45"]);
    let origins = picture.said("wrong-owner", "node");
    assert_eq!(std::collections::BTreeSet::from_iter(origins).len(), 8, "even without a message");
}

#[test]
fn chord_does_not_miss_a_node_that_never_joined() {
    let mut picture = Picture::of(CHORD, "spare");
    assert_eq!(picture.at(10).then(Crash(NodeId(5))).at(3_000).state(), "holds");
    assert!(matches!(picture.then(Crash(NodeId(4))).verdict(), Verdict::NotPromised(_)));
}

/// Each file's note says what is so in its run.
#[test]
fn the_picture_blames_no_harmless_fault_and_is_green_only_while_work_succeeds() {
    let mut wrong = Vec::new();
    for (name, seconds, line) in [
        ("00-one-shop-never-paid", 10, "waiting: A shop has lost touch with the bank."),
        (
            "04-far-coordinator-always-fails",
            6,
            "waiting: No write request at node 4 has succeeded for 5 s.",
        ),
        (
            "06-lost-event-unused-link-blamed",
            6,
            "waiting: An event was lost, and nobody resends it.",
        ),
        ("06-sagas-done-unused-link-cut", 6, "holds: "),
        (
            "08-deaf-leader-follower-blamed",
            8,
            "waiting: The leader is heard, but hears no majority.",
        ),
        (
            "08-lost-answers-called-all-messages",
            8,
            "waiting: No write request has succeeded for 7 s.",
        ),
        (
            "09-lone-slow-client-never-writes",
            20,
            "waiting: The lock runs out within the two round trips before the work.",
        ),
        (
            "10-slow-sync-dead-clock-blamed",
            10,
            "waiting: Exchanges take longer than the Sync interval.",
        ),
        ("16-split-dead-replica-blamed", 6, "waiting: An update can't cross the partition."),
        ("18-slow-store-gateway-blamed", 6, FAILS_CLOSED),
        ("18-slow-store-refuses-all", 6, FAILS_CLOSED),
        ("19-open-breaker-dead-caller-blamed", 10, "waiting: Every breaker is still open."),
    ] {
        let lesson = path::owners().find(|stop| stop.slug.starts_with(&name[..3])).unwrap();
        let said = Picture::of_file(lesson.slug, name).at(seconds * 1_000).line();
        if !said.starts_with(line) {
            wrong.push(format!("{name}: {said}"));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}
