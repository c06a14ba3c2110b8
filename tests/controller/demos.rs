//! The demonstrations of the fallacies and of the closing design, as the director plays them.

use crate::page::{FRAME_MS, root};
use faultline::lessons::demo::{Demo, Setting};
use faultline::lessons::path::CAPSTONE;
use faultline::lessons::source::read_shaped;
use faultline::sim::{Choice, Intervention, NodeId};
use faultline::topics::topic;
use presenter::demo::DemoRun;

const WORD_MS: f64 = 250.0;
/// A demonstration that takes longer than this has stalled, in real milliseconds.
const PATIENCE_MS: f64 = 90_000.0;

/// Plays a run to its end. Returns its sentences, each with its time on the screen.
fn watch(run: &mut DemoRun) -> Vec<(String, f64)> {
    watch_until(run, DemoRun::is_over)
}

fn watch_until(run: &mut DemoRun, is_done: fn(&DemoRun) -> bool) -> Vec<(String, f64)> {
    let mut sentences: Vec<(String, f64)> = Vec::new();
    let mut now_ms = 0.0;
    while !is_done(run) {
        assert!(now_ms < PATIENCE_MS, "it stalls after {sentences:?}");
        now_ms += FRAME_MS;
        run.frame(now_ms).unwrap();

        let Some(said) = &run.said else { continue };
        match sentences.last_mut() {
            Some((last, shown_ms)) if *last == said.say => *shown_ms += FRAME_MS,
            _ => sentences.push((said.say.clone(), FRAME_MS)),
        }
    }
    sentences
}

#[test]
fn every_demonstration_comes_to_its_end_and_each_sentence_on_the_way_can_be_read() {
    let (page, _) = read_shaped(&root(), "00-eight-fallacies").unwrap();
    let captions = page.data.captions.as_slice().into();
    let topic = topic(page.data.number).unwrap();

    let mut replaced = 0;
    for demo in &page.demos {
        for setting in &demo.settings {
            let mut sentences = watch(&mut DemoRun::open(demo, setting, &captions, topic).unwrap());
            sentences.pop();
            replaced += sentences.len();
            for (say, shown_ms) in sentences {
                let needed_ms = WORD_MS * say.split_whitespace().count() as f64;
                assert!(shown_ms >= needed_ms, "{}: {shown_ms} ms for {say}", demo.id);
            }
        }
    }
    assert!(replaced > 0, "no sentence ever gives way to another");
}

#[test]
fn a_demonstration_of_raft_answers_a_fault() {
    let (lesson, _) = read_shaped(&root(), "08-leader-election").unwrap();
    let setting = Setting { link: lesson.data.scenarios[0].link.clone(), ..Setting::default() };
    let demo = Demo { slowdown: 10, until_us: 2_000_000, ..Demo::default() };
    let captions = lesson.data.captions.as_slice().into();
    let mut run = DemoRun::open(&demo, &setting, &captions, topic(8).unwrap()).unwrap();
    for frame in 0..10 {
        run.frame(f64::from(frame) * FRAME_MS).unwrap();
    }
    run.rest();

    run.intervene(vec![Intervention::Do(Choice::Crash(NodeId(0)))]).unwrap();
    let sentences = watch(&mut run);
    let answer = run.timeline().consequences()[0].says.clone();
    assert!(sentences.iter().any(|(say, _)| *say == answer), "{answer}: {sentences:?}");
}

/// Makes a move, checks that the run tells it and rests at its answer, and returns that answer.
fn answer_to(run: &mut DemoRun, choice: Choice) -> String {
    run.rest();
    let step = run.timeline().step_count();
    run.intervene(vec![Intervention::Do(choice.clone())]).unwrap();
    assert!(run.awaits_answer() && !run.is_over(), "{choice:?} gets no answer");
    let deed = run.said.clone().unwrap().say;
    let sentences = watch_until(run, |run| !run.awaits_answer());

    let answer = run.timeline().consequences().last().unwrap().clone();
    assert_eq!((answer.fault_step, &answer.says), (step, &sentences.last().unwrap().0));
    let needed_ms = WORD_MS * deed.split_whitespace().count() as f64;
    assert!(sentences[0].0 == deed && sentences[0].1 >= needed_ms, "{sentences:?}");
    answer.says
}

fn drop_next(run: &mut DemoRun) -> String {
    watch_until(run, DemoRun::shows_message);
    let id = run.timeline().clock().world().in_flight().next().unwrap().id;
    answer_to(run, Choice::Drop(id))
}

/// The run of each setting of the fallacies, with the setting's name.
fn fallacies() -> Vec<(String, DemoRun)> {
    let (page, _) = read_shaped(&root(), "00-eight-fallacies").unwrap();
    let captions = page.data.captions.as_slice().into();
    let topic = topic(page.data.number).unwrap();

    let mut runs = Vec::new();
    for demo in &page.demos {
        for setting in &demo.settings {
            runs.push((
                setting.name.clone(),
                DemoRun::open(demo, setting, &captions, topic).unwrap(),
            ));
        }
    }
    runs
}

#[test]
fn each_fallacy_rests_at_the_answer_to_a_fault_even_after_its_own_harm_and_its_end() {
    for (_, mut run) in fallacies() {
        drop_next(&mut run);
        watch(&mut run);

        let nodes = run.timeline().setup().nodes;
        for node in (0..nodes).map(NodeId) {
            let cut = Choice::Partition((0..nodes).map(|each| u8::from(each == node.0)).collect());
            for choice in [Choice::Crash(node), Choice::Restart(node), cut, Choice::Heal] {
                answer_to(&mut run, choice);
            }
        }
    }
}

#[test]
fn a_hard_coded_address_is_not_blamed_for_a_dropped_request() {
    let (_, mut run) = fallacies().into_iter().find(|(name, _)| name == "Hard-coded").unwrap();
    let answer = drop_next(&mut run);
    assert!(answer.starts_with("“Request 1” was dropped") && answer.ends_with("is right."));
    assert!(run.timeline().violations()[0].broken.says.ends_with("no answer came in time."));
}

#[test]
fn each_choice_of_the_closing_design_plays_to_its_end_and_answers_a_crash() {
    let (page, shape) = read_shaped(&root(), CAPSTONE.slug).unwrap();
    let no_captions = [].as_slice().into();

    for demo in &page.demos {
        let topic = topic(shape.tradeoffs[&demo.id].topic).unwrap();
        for setting in &demo.settings {
            let mut run = DemoRun::open(demo, setting, &no_captions, topic).unwrap();
            watch(&mut run);

            let last = NodeId(run.timeline().setup().nodes - 1);
            run.rest();
            run.intervene(vec![Intervention::Do(Choice::Crash(last))]).unwrap();
            assert!(run.awaits_answer(), "{}: {}", demo.id, setting.name);

            let sentences = watch_until(&mut run, |run| !run.awaits_answer());
            let answer = run.timeline().consequences().last().unwrap().says.clone();
            assert!(sentences.iter().any(|(say, _)| *say == answer), "{answer}: {sentences:?}");
        }
    }
}
