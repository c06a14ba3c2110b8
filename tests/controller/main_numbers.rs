//! Every entry of the sandbox, with each of its main numbers at its least, a middle, and its greatest.

use crate::every_lesson::in_each_lesson;
use crate::page::Page;
use faultline::sim::ParamKind;
use faultline::sim::tuning::{Changed, SIZE};
use faultline::topics::TOPICS;
use presenter::action::{Action, Setting};

/// A run has work if it gets this many steps beyond the start of its nodes, or makes a fact true.
const STEPS_MIN: u64 = 3;

fn extremes(page: &Page, number: Changed) -> Vec<Setting> {
    let entry = page.session().run.scenario.entry().unwrap();
    let Changed::Param(index) = number else {
        let (fewest, _, most) = entry.nodes;
        return [fewest, fewest.midpoint(most), most].map(Setting::Nodes).to_vec();
    };

    let values = match entry.algorithm.params()[usize::from(index)].kind {
        ParamKind::Range { min, max, step, .. } => {
            vec![min, min + (max - min) / step / 2 * step, max]
        }
        ParamKind::Choice(options) => (0..options.len() as i64).collect(),
        ParamKind::Toggle | ParamKind::Rule(_) => vec![0, 1],
    };
    values.into_iter().map(|value| Setting::Param(index, value)).collect()
}

fn has(page: &Page, setting: Setting) -> bool {
    let timeline = page.session().run.timeline.borrow();
    let world = timeline.clock().world();
    match setting {
        Setting::Param(index, value) => world.params().value(index) == value,
        other => other == Setting::Nodes(world.nodes()),
    }
}

fn flaw(page: &mut Page, setting: Setting) -> Option<String> {
    if !has(page, setting) {
        page.act(Action::Set(setting));
    }
    if !has(page, setting) {
        // A refusal by the algorithm is an answer. One that begins "It asks" is the link reader's.
        let is_refused = page.notice().is_some_and(|why| {
            !why.starts_with("It ") && !why.starts_with("Also") && !why.contains("is not a value")
        });
        return (!is_refused).then(|| format!("is neither taken nor refused: {:?}", page.notice()));
    }

    let facts = |page: &Page| page.session().run.timeline.borrow().fired().len();
    let enough_steps = page.steps() + STEPS_MIN;
    let facts_before = facts(page);
    let has_worked = |page: &Page| page.steps() >= enough_steps || facts(page) > facts_before;
    page.act(Action::Play);
    page.watch(20_000.0, has_worked);

    let failure = page.notice().map(|notice| format!("stops: {notice}"));
    failure.or((!has_worked(page)).then(|| "has nothing to do".to_owned()))
}

#[test]
#[ignore = "slow: plays about a thousand setups"]
fn every_main_number_gives_a_run_with_work_at_its_least_a_middle_and_its_greatest() {
    in_each_lesson(|slug| {
        let mut complaints = Vec::new();
        let mut page = Page::of_sandbox(slug);
        // With a long timeout, the first event comes after the run has begun to go on by itself.
        page.looks_away = false;
        for preset in page.presets() {
            let choose = || Action::Algorithm(preset.id.clone());
            page.act(choose());
            let specs = page.session().run.scenario.entry().unwrap().algorithm.params();
            let settings =
                page.main_numbers().into_iter().flat_map(|number| extremes(&page, number));

            for setting in Vec::from_iter(settings) {
                page.act(choose());
                let name = match setting {
                    Setting::Param(index, value) => {
                        format!("{} = {value}", specs[usize::from(index)].name)
                    }
                    other => format!("{other:?}"),
                };
                complaints.extend(
                    flaw(&mut page, setting).map(|flaw| format!("{}, {name}: {flaw}", preset.id)),
                );
            }
        }
        complaints
    });
}

#[test]
fn every_entry_opens_on_three_to_five_numbers_if_it_has_them() {
    in_each_lesson(|slug| {
        let mut complaints = Vec::new();
        let mut page = Page::of_sandbox(slug);
        for preset in page.presets() {
            page.act(Action::Algorithm(preset.id.clone()));
            let specs = page.session().run.scenario.entry().unwrap().algorithm.params();
            let numbers = specs.iter().filter(|spec| matches!(spec.kind, ParamKind::Range { .. }));

            let main = page.main_numbers().len();
            // The customers' rate stands in place of that of the algorithm's own clients.
            let with_rate = main + usize::from(page.session().has_customers());
            if with_rate < numbers.count().min(3) || main > 5 {
                complaints.push(format!("{} opens on {main} numbers", preset.id));
            }
        }
        complaints
    });
}

#[test]
fn a_tuning_names_only_params_that_exist() {
    for entry in TOPICS.iter().flat_map(|topic| topic.algorithms) {
        let tuning = entry.algorithm.tuning();
        for name in tuning.main.iter().filter(|name| **name != SIZE).chain(tuning.live) {
            let exists = entry.algorithm.params().iter().any(|spec| spec.name == *name);
            assert!(exists, "{} has no param {name}", entry.id);
        }
    }
}
