//! Whether the stage can be read while a run plays, on a laptop and on a phone.

mod deciding;
mod texts;

use crate::checked::Checked;
use crate::designs;
use crate::every_lesson::{PATIENCE_MS, in_each_experiment, in_each_lesson};
use crate::page::{Page, root};
use faultline::lessons::outage::PLAY;
use faultline::lessons::source::puzzle::{self, pars};
use faultline::scenario::{Scenario, link};
use faultline::sim::Layout;
use faultline::sim::scene::Seats;
use faultline::topics::TOPICS;
use faultline::ui::pages::designs::studio;
use faultline::ui::pages::prerender;
use faultline::ui::pictures::stage::drawing::Pen;
use faultline::ui::pictures::stage::layers::{self, Moving};
use presenter::action::{Action, Highlight};
use presenter::controller::Input;
use presenter::run::Run;
use presenter::stage::arrangement::Arrangement;
use presenter::stage::picture::{Going, Key, Picture, Spot, paint};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

const SCREENS: [(&str, (f32, f32)); 2] = [("laptop", (723.0, 484.0)), ("phone", (390.0, 526.0))];
/// How much of that height a panel below the stage takes.
const PANEL: f32 = 210.0;
/// And how much the markers of a design take, with four steps.
const MARKERS: f32 = 110.0;
/// The real time between two looks.
const GLANCE_MS: f64 = 900.0;
/// Up to this many messages that are not routine all have room for their names.
const NAMED_MAX: usize = 4;

/// What was wrong in a run. Faults that differ only in their numbers count as one.
#[derive(Default)]
struct Faults(BTreeMap<String, String>);

impl Faults {
    /// Watches a page until its run stops, or `most_ms` have passed.
    fn of_page(page: &mut Page, most_ms: f64) -> Self {
        Faults::above(0.0, page, most_ms)
    }

    /// The same, where the page's host takes this height from the stage.
    fn above(taken: f32, page: &mut Page, most_ms: f64) -> Self {
        let mut faults = Faults::default();
        for _ in 0..=(most_ms / GLANCE_MS) as usize {
            let mut run = page.session().run.handle();
            run.featured = page.session().featured();
            faults.look(&run, if page.session().panels.below().is_some() { PANEL } else { taken });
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
            faults.look(&Run::new(&timeline, &scenario, 0, None, &Rc::default()), 0.0);
            if !goes_on {
                break;
            }
        }
        faults
    }

    fn look(&mut self, run: &Run, panel: f32) {
        // A crowd is drawn as dots, without text.
        if Layout::is_crowd(run.scenario.nodes) {
            return;
        }

        for (screen, (width, height)) in SCREENS {
            let picture = picture(run, (width, height - panel));
            let spots = picture.spots(run.timeline().now_us());
            let html =
                layers::view(&Pen::still(&picture, &picture.scene), &spots, &Moving::default());
            let markup = prerender::of_html(html).unwrap();

            let mut found = texts::faults(&markup, picture.key.arranged.stage);
            found.extend(left_out(&picture, &spots).map(str::to_owned));
            for fault in found {
                let kind = fault.replace(|sign: char| sign.is_ascii_digit(), "");
                self.0.entry(kind).or_insert(format!("{screen}: {fault}"));
            }
        }
    }

    fn in_words(self) -> Option<String> {
        (!self.0.is_empty()).then(|| Vec::from_iter(self.0.into_values()).join("; "))
    }

    fn named(self, name: &str) -> Option<String> {
        Some(format!("{name}: {}", self.in_words()?))
    }
}

fn picture(run: &Run, size: (f32, f32)) -> Picture {
    let timeline = run.timeline();
    let world = timeline.clock().world();
    let layout = world.algorithm().layout(world.nodes(), world.params());
    let staging = world.algorithm().staging(world.nodes(), world.params());
    let arranged = Rc::new(Arrangement::new(size, &layout, staging, world));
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
fn left_out(picture: &Picture, spots: &[Spot]) -> Option<&'static str> {
    let Key { arranged, run, .. } = &picture.key;
    let has_seats = arranged.nodes().all(|node| arranged.seat(node).is_some());
    let harms = picture.tags(&picture.scene).iter().filter(|tag| tag.class == "harm").count();
    let featured = picture.messages.iter().zip(spots).filter(|(message, _)| {
        !run.is_routine(message.mark.id) && message.motion.going != Going::Waiting
    });
    let are_dots = Vec::from_iter(featured.map(|(_, spot)| spot.is_dot));

    match () {
        () if arranged.has_whole_board() => None,
        () if arranged.staging.seats != Seats::None && !has_seats && !arranged.has_lanes() => {
            Some("the drawings have no room")
        }
        () if harms < picture.scene.harms.len() => Some("a harm has no room"),
        () if are_dots.len() <= NAMED_MAX && are_dots.contains(&true) => {
            Some("a message has no name")
        }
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
            faults
                .0
                .extend(Faults::of_scenario(link::decode(&variant.solution, TOPICS).unwrap()).0);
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
            complaints.extend(Faults::above(MARKERS, &mut page, PATIENCE_MS).named(&name));
        }
    }
    assert!(complaints.is_empty(), "{}", complaints.join("\n"));
}

#[test]
#[ignore = "slow: draws the stage many times"]
fn every_algorithm_of_the_sandbox_can_be_read() {
    let mut complaints = Vec::new();
    for topic in TOPICS {
        for (index, entry) in (0..).zip(topic.algorithms) {
            complaints.extend(
                Faults::of_scenario(Scenario::new(topic, index, 1).unwrap()).named(entry.id),
            );
        }
    }
    assert!(complaints.is_empty(), "\n{}", complaints.join("\n"));
}
