//! The times within the runs that the cores work through by hand. Their results are figures.

use crate::{is_on_path, lessons};
use faultline::sim::{Choice, NodeId};

/// When a message arrives in ms, its sender, and its receiver.
type Arrival = (u64, u16, u16);

#[rustfmt::skip]
const RUNS: [(u8, &str, &[Arrival]); 7] = [
    (6,  "one-precommit",        &[(30, 0, 2), (90, 0, 1), (260, 2, 1), (320, 2, 1)]),
    (8,  "bully-of-three",       &[(870, 2, 0), (870, 2, 1), (1_800, 0, 1), (1_830, 1, 0), (1_930, 0, 1)]),
    (8,  "three-in-line",        &[(890, 1, 0)]),
    (10, "one-sync",             &[(15, 0, 1), (40, 1, 2), (45, 2, 1), (54, 1, 0)]),
    (13, "four-gaps",            &[(20, 1, 0), (145, 1, 0), (225, 1, 0), (330, 1, 0), (420, 1, 0)]),
    (14, "one-of-three-accused", &[(620, 0, 1), (640, 2, 1), (920, 2, 1), (940, 0, 1), (1_220, 2, 0)]),
    (17, "fork",                 &[(150, 0, 1), (170, 2, 1), (350, 2, 0), (350, 2, 1)]),
];

#[test]
fn messages_arrive_when_the_text_says() {
    for lesson in lessons().iter().filter(|lesson| is_on_path(lesson)) {
        for (_, name, stated) in RUNS.iter().filter(|(number, ..)| *number == lesson.data.number) {
            let mut run = lesson.scenarios[*name].timeline().unwrap();
            run.seek_time(2_000_000).unwrap();

            let mut arrivals = Vec::new();
            for event in run.record().trace.events() {
                if let Some(Choice::Deliver(id)) = event.choice() {
                    arrivals.push((event.time_us, id.from, id.to));
                }
            }
            for (ms, from, to) in *stated {
                let arrival = (ms * 1_000, NodeId(*from), NodeId(*to));
                assert!(arrivals.contains(&arrival), "{name}: no {arrival:?} in {arrivals:?}");
            }
        }
    }
}

#[test]
fn ptp_measures_the_offset_of_the_text() {
    for lesson in lessons().iter().filter(|lesson| lesson.data.slug.starts_with("10-")) {
        let mut run = lesson.scenarios["one-sync"].timeline().unwrap();
        run.seek_time(100_000).unwrap();
        let offset = run.fired().iter().find_map(|fired| fired.bindings.value("offset"));
        assert_eq!(offset, Some("+60 ms"));
    }
}
