//! Readers who make several faults at random moments, and then repair them. A sentence that they
//! reach must be on record, so that somebody has read it against a run.
//! `FAULTLINE_TRANSCRIPT=1` with `--nocapture` prints all their runs.

mod templates;

use crate::every_lesson::in_each_folder;
use crate::free_play::examples::{self, Reader};
use crate::free_play::{has_opening, sweep};
use crate::page::{root, slugs_with_fallacies};
use faultline::sim::{NodeId, ParamKind, Status, Timeline};
use rand::seq::{IndexedRandom, SliceRandom};
use rand::{RngExt, SeedableRng};
use rand_pcg::Pcg64;
use std::fs;
use templates::Template;

/// The steps that are spent on a scenario, and as many again on all its other settings.
const STEPS: u64 = 8_000;
/// What a reader costs besides the run's steps.
const READER_STEPS: u64 = 40;
/// The same of one for whom the page may have looked far ahead in vain.
const STUCK_READER_STEPS: u64 = 500;
/// The most steps that a reader lets pass before a fault.
const WAIT_STEPS: u32 = 24;

/// One reader, and the moves that they have made.
struct Walk<'a> {
    reader: Reader,
    random: &'a mut Pcg64,
    row: Vec<String>,
    /// The row and its answers, each time that it has waited for one.
    stages: Vec<(String, String)>,
}

impl Walk<'_> {
    /// Ends early at a move that the run refuses, or doesn't answer.
    fn go(&mut self) -> Result<(), String> {
        let mut repairs = Vec::new();
        for _ in 0..self.random.random_range(2..=3) {
            self.wait()?;
            let (fault, repair) = self.fault().ok_or("every node is down")?;
            if self.row.contains(&fault) {
                continue;
            }
            repairs.extend(repair.filter(|repair| !repairs.contains(repair)));
            self.make(fault)?;
            if self.random.random_ratio(3, 4) {
                self.await_answer()?;
            }
        }

        repairs.shuffle(self.random);
        for repair in repairs {
            self.make(repair)?;
            self.await_answer()?;
        }
        Ok(())
    }

    fn take(&mut self, step: String) -> Result<(), String> {
        self.reader.take(&step)?;
        self.row.push(step);
        Ok(())
    }

    fn make(&mut self, fault: String) -> Result<(), String> {
        self.take(fault)?;
        if self.reader.answer_us.is_some() {
            return Ok(());
        }
        self.await_answer()?;
        Err("there is no answer".to_owned())
    }

    fn await_answer(&mut self) -> Result<(), String> {
        self.take("play".to_owned())?;
        self.stages.push((self.row.join("; "), self.reader.answers()));
        Ok(())
    }

    fn wait(&mut self) -> Result<(), String> {
        let steps = self.random.random_range(0..WAIT_STEPS);
        if self.reader.run().clock().is_manual() {
            return (0..steps / 3).try_for_each(|_| self.take("play".to_owned()));
        }
        if self.random.random_ratio(1, 3) {
            self.take("play".to_owned())?;
        }

        let mut ahead = self.reader.run().fork_with_script();
        ahead.play_to(ahead.now_us() + 5_000_000, steps).unwrap();
        let wait_us = ahead.now_us() - self.reader.page.session().run.now_us();
        self.take(format!("+{}", wait_us / 1_000 + 1))
    }

    /// A drop, a cut, or a crash, with its repair.
    fn fault(&mut self) -> Option<(String, Option<String>)> {
        let run = self.reader.run();
        let world = run.clock().world();
        let flights = Vec::from_iter(world.in_flight());
        if let Some(flight) = flights.choose(self.random)
            && self.random.random_ratio(1, 3)
        {
            let algorithm = world.algorithm();
            let kind = algorithm.kinds()[usize::from(algorithm.kind(&*flight.payload))].name;
            return Some((format!("drop {kind} {}>{}", flight.id.from, flight.id.to), None));
        }

        let nodes = (0..world.nodes()).map(NodeId);
        let running = Vec::from_iter(nodes.filter(|node| world.status(*node) == Status::Up));
        let node = running.choose(self.random)?;
        let other = running.choose(self.random)?;
        let heal = Some("heal".to_owned());
        Some(match self.random.random_range(0..6) {
            0 if node != other && world.nodes() > 3 => (format!("partition {node}+{other}"), heal),
            0..3 => (format!("partition {node}"), heal),
            _ => (format!("crash {node}"), Some(format!("restart {node}"))),
        })
    }
}

/// The examples that readers make of one setup, each with its answers.
fn walks(slug: &str, setup: &str, steps: u64, random: &mut Pcg64) -> Vec<(String, String)> {
    let mut found = Vec::new();
    let mut spent = 0;
    while spent < steps {
        // Some settings don't go with the scenario's others.
        let Ok(reader) = examples::open(slug, setup) else { break };
        let first_step = reader.page.steps();
        let mut walk = Walk { reader, random, row: Vec::new(), stages: Vec::new() };
        spent += if walk.go().is_ok() { READER_STEPS } else { STUCK_READER_STEPS };
        spent += walk.reader.page.steps() - first_step;

        if let Some((row, answers)) = walk.stages.last()
            && std::env::var_os("FAULTLINE_TRANSCRIPT").is_some()
        {
            print!("{slug}/{setup}: {row}\n{answers}");
        }
        let stages = walk.stages.into_iter();
        found.extend(stages.map(|(row, answers)| (format!("{setup}: {row}"), answers)));
    }
    found
}

/// Each switch and each option that the run doesn't have.
fn other_settings(run: &Timeline) -> Vec<String> {
    let mut settings = Vec::new();
    for (index, spec) in (0..).zip(run.setup().algorithm.params()) {
        let options = match spec.kind {
            ParamKind::Range { .. } => continue,
            ParamKind::Choice(options) => options,
            ParamKind::Toggle | ParamKind::Rule(_) => &["off", "on"],
        };
        let present = run.clock().world().params().value(index);
        let others = (0..).zip(options).filter(|(value, _)| *value != present);
        let plain = others.filter(|(_, option)| !option.contains([':', ';']));
        settings.extend(plain.map(|(_, option)| format!("{}={option}", spec.name)));
    }
    settings
}

/// The examples of a lesson, the shortest first.
fn search(slug: &str) -> Vec<(String, String)> {
    let mut found = Vec::new();
    for (seed, scenario) in (0..).zip(sweep::scenarios(slug)) {
        let random = &mut Pcg64::seed_from_u64(seed);
        found.extend(walks(slug, &scenario, STEPS, random));

        let settings = other_settings(&examples::open(slug, &scenario).unwrap().run());
        for setting in &settings {
            let steps = STEPS / settings.len() as u64;
            found.extend(walks(slug, &format!("{scenario}; {setting}"), steps, random));
        }
    }
    found.sort_by_key(|(example, answers)| (answers.lines().count(), example.len()));
    found
}

#[test]
#[ignore = "slow: makes tens of thousands of faults"]
fn every_sentence_that_several_faults_reach_has_an_example() {
    in_each_folder(slugs_with_fallacies(), |slug| {
        if !has_opening(slug) {
            return Vec::new();
        }
        let (mut transcript, mut complaints) = examples::replay(slug);
        let of_one_fault = fs::read_to_string(root().join(slug).join(sweep::RECORD)).unwrap();
        let recorded = (of_one_fault + &transcript).to_lowercase();
        let mut unread = Template::of_lesson(slug);
        unread.retain(|template| !template.is_in(&recorded));

        for (example, answers) in search(slug) {
            let last = answers.lines().last().unwrap().to_lowercase();
            if unread.extract_if(.., |template| template.is_in(&last)).count() > 0 {
                transcript += &format!("{example}\n{answers}");
            }
        }
        complaints.extend(sweep::differs_from_record(slug, examples::RECORD, &transcript));
        complaints
    });
}
