//! Writes the hand-ins of a made-up class into a folder, and prints the link of their assignment, for
//! `benches/grading.mjs`. Each has ten runs, and no two runs are the same.
//!
//! Its arguments are the folder of the lessons, the folder to write to, and the number of students.

// Empty in WebAssembly, for which the wasm tests build every package.
#![cfg_attr(target_arch = "wasm32", no_main)]
#![cfg(not(target_arch = "wasm32"))]

use class::assignment::What;
use class::catalog::Kind;
use class::{Assignment, hand_in, offers};
use lessons::path;
use lessons::source::read_shaped;
use lessons::work::Work;
use scenario::link;
use std::error::Error;
use std::path::Path;

const ITEMS: usize = 10;
/// How much of a solution is played before its goal is looked at again, in virtual microseconds.
const STRIDE_US: u64 = 100_000;

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [lessons, folder, students] = &arguments[..] else {
        return Err("usage: hand_ins LESSONS FOLDER STUDENTS".into());
    };
    let (mut assignment, mut runs) = (Assignment::default(), Vec::new());
    // The last experiment of every second lesson's core, played to its goal.
    for stop in path::lessons().skip(2).step_by(2).take(ITEMS) {
        let (lesson, shape) =
            read_shaped(Path::new(lessons), stop.slug).map_err(|all| all.to_string())?;
        let core = offers::of_lesson(&lesson, &shape)
            .into_iter()
            .filter(|offer| offer.is_core && offer.kind == Kind::Experiment);
        let mut solved = core.filter_map(|offer| {
            let experiment =
                lesson.data.experiment(&offer.id).filter(|one| !one.goal.is_empty())?;
            Some((offer.key, &experiment.goal, lesson.scenarios.get(&experiment.solution)?.clone()))
        });
        let (key, goal, solution) =
            solved.next_back().ok_or("A core has no experiment with a run.")?;
        let mut timeline = solution.timeline()?;
        while goal.progress(&timeline, solution.moment.at.time_us).reached_us.is_none() {
            timeline.seek_time(timeline.now_us() + STRIDE_US)?;
        }
        assignment.add(What::Listed(key.clone()))?;
        runs.push((key, solution, timeline));
    }
    let text = assignment.tidied().encode();
    for number in 1..=students.parse::<u32>()? {
        let mut work = Work::new(text.clone());
        work.name = format!("Student {number}");
        for (key, solution, timeline) in &mut runs {
            timeline.seek_time(timeline.now_us() + 1)?;
            work.item(key).run = link::encode(&solution.share(timeline))?;
        }
        std::fs::write(Path::new(folder).join(format!("{number}.json")), hand_in::write(&work))?;
    }
    println!("{text}");
    Ok(())
}
