//! What the picture says in runs whose right verdict is plain.

use faultline::lessons::path;
use faultline::lessons::source::read_scripts;
use faultline::lessons::source::views::read_promise;
use faultline::lessons::views::{Promise, Verdict, verdict};
use faultline::scenario::Scenario;
use faultline::sim::Choice::{Crash, Heal, Partition, Pause, Restart, Resume};
use faultline::sim::{Choice, Intervention, NodeId, Standing, Timeline};
use faultline::topics;
use std::path::Path;

struct Picture {
    promise: Option<Promise>,
    run: Timeline,
}

impl Picture {
    /// A lesson's scenario, or else its algorithm of that name as the sandbox has it.
    fn of(lesson: u8, name: &str) -> Self {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("lessons");
        let slug = path::lessons().find(|stop| stop.number == lesson).unwrap().slug;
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
    fn at(&mut self, ms: u64) -> &mut Self {
        self.run.seek_time(ms * 1_000).unwrap();
        self
    }
    fn then(&mut self, choice: Choice) -> &mut Self {
        self.run.intervene(Intervention::Do(choice)).unwrap();
        self
    }
    fn set(&mut self, name: &str, value: i64) -> &mut Self {
        let mut specs = (0..).zip(self.run.setup().algorithm.params());
        let (index, _) = specs.find(|(_, spec)| spec.name == name).unwrap();
        self.then(Choice::Param { index, value })
    }
    fn verdict(&self) -> Verdict {
        verdict(self.promise.as_ref(), &self.run).unwrap()
    }
    fn state(&self) -> &'static str {
        self.verdict().state()
    }
    fn line(&self) -> String {
        format!("{}: {}", self.state(), self.verdict().why())
    }
    fn standing(&self, name: &str) -> Standing {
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
    assert_eq!(picture.at(90_000).line(), "waiting: Customers have been lost.");
    assert_eq!(picture.at(400_000).state(), "broken");
    assert_eq!(picture.at(50_000).line(), "waiting: The server is down.", "after a rewind");
    assert_eq!(picture.at(20_000).state(), "holds");
}

#[test]
fn fifty_in_line_are_not_green() {
    let mut picture = Picture::of(21, "eighty");
    picture.at(20_000).set("arrivals_per_min", 1_200);
    assert_eq!(picture.at(30_000).line(), "waiting: A long line has built up.");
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
        assert_eq!(picture.at(20_000).line(), "waiting: No side has a majority.", "{name}");
        let Verdict::Waiting(sentence, _) = picture.verdict() else { panic!("it waits") };
        assert_eq!(sentence, picture.promise.as_ref().unwrap().holds);
        assert_eq!(picture.then(Heal).state(), "waiting", "the repair alone does no work");
        assert_eq!(picture.at(40_000).state(), "holds");
    }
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
