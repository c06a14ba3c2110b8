//! Whether the stage can be read while a run plays, on a laptop and on a phone.
//!
//! The sweeps draw every solution, opening, outage, and puzzle, and take every algorithm and preset
//! through a crash and a partition. Passages, questions, and stories are drawn on the two low screens.
//! Each fault names a file in `target/tmp/legible` that shows its frame. They fail on:
//!
//! - a text that covers another, leaves its shape, is cut short, is smaller than 12 px, lies under a
//!   card, or is crossed by a line;
//! - a fourth label, a label over 20 px from its wire or under 8 px from the next, and a message that
//!   has no name or that a finger cannot hit;
//! - a web of idle wires, and a count of losses away from its fault;
//! - a drawing, a board, a plot, or a strip that found no room, and a headline that is missing or is
//!   not the largest text;
//! - in a passage, a burst without a name and a piece without its words;
//! - a preset that never covers a quarter of its stage, or never spans half of its board.

mod deciding;
mod ink;
mod passages;
mod sheet;
mod space;
mod stories;
mod texts;
mod traffic;

use crate::checked::Checked;
use crate::designs;
use crate::every_lesson::{PATIENCE_MS, in_each_experiment, in_each_lesson};
use crate::page::{Page, root, views};
use faultline::lessons::outage::PLAY;
use faultline::lessons::source::puzzle::{self, pars};
use faultline::scenario::{Scenario, link};
use faultline::sim::scene::Seats;
use faultline::sim::{Choice, Intervention, Layout, NodeId};
use faultline::topics::TOPICS;
use faultline::ui::pages::designs::studio;
use faultline::ui::pages::prerender;
use faultline::ui::pictures::stage::drawing::Pen;
use faultline::ui::pictures::stage::layers::{self, Moving};
use presenter::action::{Action, Highlight};
use presenter::controller::Input;
use presenter::run::Run;
use presenter::stage::arrangement::Arrangement;
use presenter::stage::geometry::Area;
use presenter::stage::picture::{Key, Picture, paint};
use space::Usage;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The size of a stage, alone and with a panel.
#[derive(Clone, Copy, PartialEq)]
struct Screen {
    name: &'static str,
    alone: (f32, f32),
    with_panel: (f32, f32),
}

const fn screen(name: &'static str, alone: (f32, f32), with_panel: (f32, f32)) -> Screen {
    Screen { name, alone, with_panel }
}

/// A lesson's stage in windows of 1280 × 550, 390 × 664, 1366 × 650, and 390 × 844, and the sandbox's.
const SCREENS: [Screen; 5] = [
    screen("low laptop", (721.0, 390.0), (389.0, 358.0)),
    screen("low phone", (390.0, 380.0), (390.0, 251.0)),
    screen("laptop", (723.0, 484.0), (723.0, 274.0)),
    screen("phone", (390.0, 526.0), (390.0, 316.0)),
    screen("sandbox", (744.0, 383.0), (744.0, 383.0)),
];
const LESSON_SCREENS: &[Screen] = SCREENS.split_at(4).0;
/// What a legend takes of the low phone's stage. Elsewhere it shares the row of the knobs, or has room.
const LEGEND: f32 = 32.0;
/// A design's stage, above the markers of four steps.
const DESIGN_SCREENS: [Screen; 2] = [
    screen("laptop", (723.0, 374.0), (723.0, 274.0)),
    screen("phone", (390.0, 416.0), (390.0, 316.0)),
];
/// The real time between two looks.
const GLANCE_MS: f64 = 900.0;

/// A stage at one moment.
#[derive(Default)]
struct Frame {
    stage: Area,
    markup: String,
}

/// What was wrong in a run. Faults of one screen that differ only in their numbers count as one.
#[derive(Default)]
struct Faults {
    found: BTreeMap<String, String>,
    /// Whether the text points at what is looked at.
    is_still: bool,
    /// How full each screen has been at its fullest, and its last frame.
    usage: BTreeMap<&'static str, (Usage, Frame)>,
}

impl Faults {
    /// Watches a page until its run stops, or `most_ms` have passed.
    fn of_page(page: &mut Page, most_ms: f64) -> Self {
        Faults::on(LESSON_SCREENS, page, most_ms)
    }

    /// The same on these screens.
    fn on(screens: &[Screen], page: &mut Page, most_ms: f64) -> Self {
        let mut faults = Faults::default();
        for _ in 0..=(most_ms / GLANCE_MS) as usize {
            let mut run = page.session().run.handle();
            run.featured = page.session().featured();
            faults.look(&run, screens, page.session().panels.below().is_some());
            if !page.session().view_state.playing {
                break;
            }
            page.watch(GLANCE_MS, |_| false);
        }
        faults
    }

    /// Steps through the first thousand or so events of a scenario, in strides that grow.
    fn of_scenario(scenario: Scenario) -> Self {
        let timeline = Rc::new(RefCell::new(scenario.timeline().unwrap()));
        timeline.borrow_mut().seek_step(0).unwrap();
        let scenario = Rc::new(scenario);

        let mut faults = Faults::default();
        for stride in 1..15 {
            let goes_on = (0..stride * stride).all(|_| timeline.borrow_mut().step().unwrap());
            faults.look(
                &Run::new(&timeline, &scenario, 0, None, &Rc::default()),
                LESSON_SCREENS,
                false,
            );
            if !goes_on {
                break;
            }
        }
        faults
    }

    /// Plays a scenario, crashes a node and restarts it, and then cuts it off and heals the cut.
    fn through_faults(scenario: Scenario) -> Self {
        let timeline = Rc::new(RefCell::new(scenario.timeline().unwrap()));
        let cut = Choice::Partition((0..scenario.nodes).map(|node| u8::from(node > 0)).collect());
        let scenario = Rc::new(scenario);
        let moves = [Choice::Crash(NodeId(0)), Choice::Restart(NodeId(0)), cut, Choice::Heal];

        let mut faults = Faults::default();
        for choice in std::iter::once(None).chain(moves.map(Some)) {
            // The run may have crashed that node itself, or have only one.
            let done =
                choice.map(|choice| timeline.borrow_mut().intervene(Intervention::Do(choice)));
            if done.is_some_and(|done| done.is_err()) {
                continue;
            }
            for stride in [3, 8, 21, 55] {
                let goes_on = (0..stride).all(|_| timeline.borrow_mut().step().unwrap());
                faults.look(
                    &Run::new(&timeline, &scenario, 0, None, &Rc::default()),
                    &SCREENS,
                    false,
                );
                if !goes_on {
                    break;
                }
            }
        }
        faults
    }

    /// Adds each screen that has stayed too empty.
    fn with_emptiness(mut self) -> Self {
        for (screen, (usage, frame)) in std::mem::take(&mut self.usage) {
            self.add(screen, &frame, usage.faults());
        }
        self
    }

    fn add(&mut self, screen: &str, frame: &Frame, faults: Vec<String>) {
        for fault in faults {
            let kind = fault.replace(|sign: char| sign.is_ascii_digit(), "") + screen;
            self.found.entry(kind).or_insert_with(|| {
                format!("{screen}: {fault} ({})", sheet::save(&frame.markup, frame.stage))
            });
        }
    }

    fn look(&mut self, run: &Run, screens: &[Screen], has_panel: bool) {
        // A crowd is drawn as dots, without text.
        if Layout::is_crowd(run.scenario.nodes) {
            return;
        }

        for &Screen { name: screen, alone, with_panel } in screens {
            let size = if has_panel { with_panel } else { alone };
            let mut picture = picture(run, size);
            let is_low_phone = alone == SCREENS[1].alone;
            if is_low_phone && !picture.scene.legend.is_empty() {
                picture = self::picture(run, (size.0, size.1 - LEGEND));
            }
            let spots = picture.spots(run.timeline().now_us());
            let html =
                layers::view(&Pen::still(&picture, &picture.scene), &spots, &Moving::default());
            let markup = prerender::of_html(html).unwrap();
            let inks = ink::read(&markup);
            let frame = Frame { stage: picture.key.arranged.stage, markup };

            self.add(screen, &frame, texts::faults(&inks, frame.stage));
            if !picture.key.arranged.has_whole_board() {
                // There the panel is the subject, and plain cards show the nodes' state.
                let left_out = left_out(&picture, is_low_phone && has_panel);
                self.add(screen, &frame, Vec::from_iter(left_out.map(str::to_owned)));
                self.add(screen, &frame, traffic::faults(&picture, &spots, &inks));
            }
            if !has_panel {
                self.add(screen, &frame, space::faults(&picture, &inks));
            }
            if self.is_still {
                self.add(screen, &frame, passages::faults(&picture, &spots, &inks));
            }
            // Only the sweep of all screens asks how full they get.
            if screens == SCREENS {
                let (usage, last) = self.usage.entry(screen).or_default();
                *usage = usage.max(Usage::of(&picture, &inks));
                *last = frame;
            }
        }
    }

    fn in_words(self) -> Option<String> {
        (!self.found.is_empty()).then(|| Vec::from_iter(self.found.into_values()).join("; "))
    }

    fn named(self, name: &str) -> Option<String> {
        Some(format!("{name}: {}", self.in_words()?))
    }
}

fn picture(run: &Run, size: (f32, f32)) -> Picture {
    let timeline = run.timeline();
    let arranged = Rc::new(Arrangement::of(size, run));
    let key = Key {
        run: run.clone(),
        arranged,
        selected: None,
        targeted: None,
        highlight: Highlight::default(),
        pointed: None,
    };
    paint(key, &timeline, None)
}

/// What had no room at all: a stage must not get clean by hiding things.
fn left_out(picture: &Picture, may_be_plain: bool) -> Option<&'static str> {
    let arranged = &picture.key.arranged;
    let has_seats = may_be_plain || arranged.nodes().all(|node| arranged.seat(node).is_some());
    let harms = picture.tags(&picture.scene).iter().filter(|tag| tag.class == "harm").count();

    match () {
        () if arranged.staging.seats != Seats::None && !has_seats && !arranged.has_lanes() => {
            Some("the drawings have no room")
        }
        () if harms < picture.scene.harms.len() => Some("a harm has no room"),
        () => None,
    }
}

#[test]
#[ignore = "slow: draws the stage many times"]
fn every_solution_can_be_read() {
    in_each_experiment(|page, experiment| {
        page.act(Action::Solution(experiment.id.clone()));
        Faults::of_page(page, PATIENCE_MS).in_words().map_or(Ok(()), Err)
    });
}

#[test]
#[ignore = "slow: draws the stage many times"]
fn every_opening_and_every_station_of_an_outage_can_be_read() {
    in_each_lesson(|slug| {
        let mut page = Page::of(slug);
        page.act(Action::Play);
        let mut complaints = Vec::from_iter(Faults::of_page(&mut page, 8_000.0).named("opening"));

        let stations = Vec::from_iter(page.beats().iter().map(|beat| beat.id.clone()));
        for id in stations {
            page.tell(Input::Address(format!("{PLAY}{id}")));
            complaints.extend(Faults::of_page(&mut page, PATIENCE_MS).named(&id));
        }
        complaints
    });
}

#[test]
#[ignore = "slow: draws the stage many times"]
fn every_puzzle_can_be_read() {
    let checked = Checked::default();
    in_each_lesson(|slug| {
        let Some(written) = puzzle::read(&root(), slug, &[]).unwrap() else { return Vec::new() };
        checked.note();
        let posed = pars::puzzle(&written, &pars::read(&root(), slug, &written).unwrap()).unwrap();

        let mut faults = Faults::default();
        for variant in &posed.variants {
            let solution = link::decode(&variant.solution, TOPICS).unwrap();
            faults.found.extend(Faults::of_scenario(solution).found);
        }
        Vec::from_iter(faults.named("puzzle"))
    });
    checked.assert_some();
}

#[test]
#[ignore = "slow: draws the stage many times"]
fn every_brief_can_be_read() {
    let mut complaints = Vec::new();
    for mut studio in designs::studios() {
        designs::run_check(&mut studio);
        let mut pages = vec![designs::playground(&studio)];
        studio.design = studio.brief.solution.clone();
        for input in [studio::Input::PlayGoodDay, studio::Input::PlayRush] {
            studio.handle(input);
            pages.push(designs::playground(&studio));
        }

        for mut page in pages {
            let name = format!("{}, {}", studio.brief.id, page.session().run.title);
            complaints.extend(Faults::on(&DESIGN_SCREENS, &mut page, PATIENCE_MS).named(&name));
        }
    }
    assert!(complaints.is_empty(), "{}", complaints.join("\n"));
}

#[test]
#[ignore = "slow: draws the stage many times"]
fn every_algorithm_can_be_read_through_a_crash_and_a_partition() {
    let only = std::env::var("FAULTLINE_LESSONS").unwrap_or_default();
    let is_asked = |number: u8| {
        only.trim().is_empty() || only.split_whitespace().any(|start| start.parse() == Ok(number))
    };
    let algorithms = TOPICS.iter().filter(|topic| is_asked(topic.number)).flat_map(|topic| {
        (0..).zip(topic.algorithms).map(move |(index, entry)| (topic, index, entry))
    });

    let complaints = crate::parallel::all(&Vec::from_iter(algorithms), |(topic, index, entry)| {
        Faults::through_faults(Scenario::new(topic, *index, 1).unwrap()).named(entry.id)
    });
    let complaints = Vec::from_iter(complaints.into_iter().flatten());
    assert!(complaints.is_empty(), "\n{}", complaints.join("\n"));
}

#[test]
#[ignore = "slow: draws the stage many times"]
fn every_preset_fills_its_stage_and_can_be_read_through_a_crash_and_a_partition() {
    in_each_lesson(|slug| {
        let complaints = views(slug).presets.iter().filter_map(|preset| {
            let mut page = Page::of(slug);
            page.act(Action::Algorithm(preset.id.clone()));
            let scenario = (*page.session().run.scenario).clone();
            Faults::through_faults(scenario).with_emptiness().named(&preset.id)
        });
        complaints.collect()
    });
}
