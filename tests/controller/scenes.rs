//! The drawings of the algorithms' ideas, as data: in the lessons' own runs, and against what the runs did.

use crate::page::{Page, slugs};
use crate::parallel::all;
use faultline::sim::scene::{Drawing, Fill, Knob, Press, Scene, Seat};
use faultline::sim::{Choice, Intervention, NodeId};
use faultline::ui::action::{Action, Sight};
use faultline::ui::playground::stage::knobs::command;

fn scene(page: &Page) -> Scene {
    let timeline = page.run.timeline.borrow();
    let world = timeline.clock().world();
    world.algorithm().scene(world, &timeline.record().trace, timeline.now_us())
}

fn flat(drawing: &Drawing) -> Vec<&Drawing> {
    match drawing {
        Drawing::Row(drawings) => drawings.iter().flat_map(|(_, one)| flat(one)).collect(),
        one => vec![one],
    }
}

/// The drawings of one kind at a seat.
macro_rules! drawn {
    ($scene:expr, $seat:expr, $kind:ident) => {
        Vec::from_iter($scene.at($seat).flat_map(flat).filter_map(|drawing| match drawing {
            Drawing::$kind(one) => Some(one.clone()),
            _ => None,
        }))
    };
}

fn solved(lesson: &str, experiment: &str) -> Page {
    let mut page = Page::of(lesson);
    page.act(Action::Solution(experiment.to_owned()));
    page.watch(120_000.0, |_| false);
    page
}

fn press(page: &mut Page, press: &Press, typed: Option<&str>) {
    let asked =
        command(press, typed.map(str::to_owned), page.run.timeline.borrow().clock().world());
    page.intervene(Intervention::Do(asked.unwrap()));
}

#[test]
fn every_knob_does_what_the_algorithm_allows() {
    let counts = all(&slugs(), |slug| {
        let (mut page, mut count) = (Page::of(slug), 0);
        for run in &page.lesson.clone().scenarios {
            page.act(Action::OpenNamed(run.id.clone()));
            let timeline = page.run.timeline.borrow();
            let world = timeline.clock().world();
            let is_valid = |press: &Press| command(press, None, world).is_ok();
            for knob in scene(&page).knobs {
                count += 1;
                let works = match &knob {
                    Knob::Press(press) => is_valid(press),
                    Knob::Typing(typing) => typing.presses.iter().all(is_valid),
                    Knob::Slider(slider) => {
                        let (spec, (min, max, step)) =
                            (world.algorithm().params()[usize::from(slider.param)], slider.range);
                        min < max && spec.admits(min) && spec.admits(min + step) && spec.admits(max)
                    }
                    _ => false,
                };
                assert!(works, "{slug}, {}: {knob:?}", run.id);
            }
        }
        count
    });
    assert!(slugs().len() < 20 || counts.iter().sum::<usize>() > 30, "{counts:?}");
}

#[test]
fn the_line_is_as_long_as_the_queue() {
    let scene = scene(&solved("21", "slow-down"));
    let line = &drawn!(scene, Seat::Board, Lines)[0].lines[0];
    assert!((45..=55).contains(&line.waiting.len()) && line.served.is_some(), "{line:?}");
    assert_eq!(line.note, "7.0 a second");
    assert_ne!(line.waiting[0].tone, line.waiting.last().unwrap().tone);
}

#[test]
fn the_keys_of_a_node_that_leaves_keep_its_color_on_one_other_node() {
    let mut page = Page::of("05");
    page.act(Action::OpenNamed("one-token".to_owned()));
    page.play(2_000.0);
    let bins = |page: &Page| drawn!(scene(page), Seat::Board, Bins).remove(0).bins;
    let leaver = bins(&page).remove(1);
    press(&mut page, leaver.press.as_ref().unwrap(), None);
    page.play(60_000.0);
    let foreign = |bin: &faultline::sim::scene::Bin| {
        bin.pieces.iter().filter(|key| key.tone == leaver.tone && key.fill == Fill::Lit).count()
    };
    assert_eq!(Vec::from_iter(bins(&page).iter().map(foreign)), [leaver.pieces.len(), 0, 0, 0, 0]);
}

#[test]
fn a_leader_without_committed_entries_is_marked() {
    let scene = scene(&solved("08", "stale-leader"));
    assert_eq!(scene.harms.len(), 1, "{scene:?}");
    let log = drawn!(scene, Seat::Node(scene.harms[0].0), Log).remove(0);
    assert!(log.pieces.iter().any(|entry| entry.fill == Fill::Harm), "{log:?}");
    assert_eq!(self::scene(&solved("08", "two-writes")).harms, []);
}

#[test]
fn two_chosen_values_share_the_node_that_forgot() {
    let scene = scene(&solved("07", "amnesia"));
    let [first, second] = &scene.regions[..] else { panic!("{:?}", scene.regions) };
    let shared =
        Vec::from_iter(first.nodes.iter().copied().filter(|node| second.nodes.contains(node)));
    assert_eq!(shared, Vec::from_iter(scene.harms.iter().map(|(node, _)| *node)));
    assert!(shared.len() == 1 && first.tone != second.tone);
}

#[test]
fn a_lost_write_crosses_the_one_before_it() {
    let lanes = drawn!(scene(&solved("10", "lose-a-write")), Seat::Board, Lanes).remove(0);
    let places =
        |lane| Vec::from_iter(lanes.pins.iter().filter(|pin| pin.lane == lane).map(|pin| pin.at));
    assert_eq!((places(0), places(1)), (vec![0.25, 0.75], vec![0.75, 0.25]));
}

#[test]
fn a_suspects_silence_is_over_the_threshold() {
    let mut page = Page::of("13");
    page.act(Action::Solution("frozen".to_owned()));
    page.watch(60_000.0, |page| !scene(page).harms.is_empty());
    let scene = scene(&page);
    let levels = drawn!(scene, Seat::Node(scene.harms[0].0), Level);
    assert_eq!(
        levels.iter().filter(|level| Some(level.share) >= level.threshold).count(),
        1,
        "{levels:?}"
    );
}

#[test]
fn the_requests_beyond_the_limit_are_marked_and_the_bucket_is_empty() {
    let scene = scene(&solved("18", "twice"));
    let pins = drawn!(scene, Seat::Board, Lanes).remove(0).pins;
    assert_eq!(pins.iter().filter(|pin| pin.piece.fill == Fill::Harm).count(), 10);
    assert_eq!(drawn!(scene, Seat::Node(NodeId(0)), Pile)[0].count, 0);
}

#[test]
fn a_typed_key_is_a_false_positive_if_other_keys_have_set_its_bits() {
    let mut page = Page::of("20");
    page.play(20_000.0);
    let Knob::Typing(typing) = scene(&page).knobs.remove(0) else { panic!() };
    for (key, is_wrong) in [("30", false), ("32", true)] {
        press(&mut page, &typing.presses[0], Some(key));
        page.play(20_000.0);
        let bits = drawn!(scene(&page), Seat::Board, Bits).remove(0);
        let is_set_by_others = |bit| bits.keys.iter().any(|key| key.bits.contains(bit));
        assert_eq!(
            bits.asked.as_ref().unwrap().bits.iter().all(is_set_by_others),
            is_wrong,
            "{key}"
        );
        assert_eq!(bits.is_wrong, is_wrong, "{key}");
    }
}

#[test]
fn the_network_stays_in_sight_until_another_run_opens() {
    let mut page = Page::of("21");
    page.act(Action::Sight(Sight::Network));
    page.intervene(Intervention::Do(Choice::Partition(vec![0, 0, 1])));
    assert_eq!(page.look.sight, Sight::Network);
    page.act(Action::OpenNamed("busy".to_owned()));
    assert_eq!(page.look.sight, Sight::Idea);
}
