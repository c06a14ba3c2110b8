//! A decision is asked over the lesson's picture or through the node's eyes, and the reader's choice is
//! played on a copy of the run.

use crate::acts::ask;
use crate::checked::Checked;
use crate::coaching::go;
use crate::coaching::{attempt, begin};
use crate::every_lesson::{PATIENCE_MS, in_each_experiment};
use crate::guidance::set_up;
use crate::page::Page;
use faultline::lessons::views::Verdict;
use faultline::sim::{Choice, Intervention, NodeId};
use presenter::action::Action;
use presenter::controller::decision::Phase;

fn go_to_decision(page: &mut Page) {
    for _ in 0..20 {
        match page.due() {
            _ if page.session().decision().is_some() => return,
            Some(what) => page.intervene(what),
            None => _ = page.play(PATIENCE_MS),
        }
    }
    panic!("the reader is never asked");
}

#[test]
#[ignore = "slow: plays every experiment again"]
fn every_choice_with_a_setting_plays_to_its_consequence_and_every_other_is_a_prediction() {
    let checked = Checked::default();
    in_each_experiment(|page, experiment| {
        let Some(written) = page.coaching(&experiment.id).decision else { return Ok(()) };
        checked.note();
        set_up(page, experiment);
        go_to_decision(page);
        let asked = page.session().decision().unwrap();
        assert_eq!(page.session().local_view().is_some(), written.through_eyes);
        let name =
            page.session().run.timeline.borrow().clock().world().names().full(asked.node.unwrap());
        let has_settings = written.alternatives.iter().any(Option::is_some);
        let ending = if has_settings { "What should it do?" } else { "What will it do?" };
        let names_node = asked.question.to_lowercase().contains(&name.to_lowercase());
        if !asked.question.ends_with(ending) || !names_node {
            return Err(format!("of {name}, it asks: {}", asked.question));
        }

        for option in Vec::from_iter((0..u8::MAX).filter(|option| asked.can_play(*option))) {
            set_up(page, experiment);
            go_to_decision(page);
            let journal = page.session().run.timeline.borrow().branch().journal.clone();
            page.act(Action::Decide(Some(option)));
            page.watch(PATIENCE_MS, |_| false);
            page.session().consequence().ok_or("the copy stops before its consequence")?;
            assert!(page.session().local_view().is_none() && !page.session().view_state.playing);

            page.act(Action::Decide(None));
            assert_eq!(page.session().decision().unwrap().phase, Phase::Answered(option));
            assert_eq!(page.session().run.timeline.borrow().branch().journal, journal);
        }
        Ok(())
    });
    checked.assert_some();
}

#[test]
fn a_harm_on_the_copy_earns_no_goal_and_the_copy_takes_no_deed() {
    let mut page = go("16", "too-early", &vec![(0, ask(1, "remove milk"))]);
    page.play(PATIENCE_MS);
    page.act(Action::Decide(Some(0)));
    page.watch(PATIENCE_MS, |_| false);
    assert!(matches!(page.verdict(), Some(Verdict::Broken(_))), "{:?}", page.verdict());
    assert!(!attempt(&page).is_reached() && page.progress().reached.is_empty());

    let steps = page.steps();
    page.intervene(Intervention::Do(Choice::Crash(NodeId(0))));
    assert!(page.notice().is_some() && page.steps() == steps);
    page.act(Action::StepBack);
    assert!(page.session().shows_copy() && page.session().consequence().is_none());

    page.act(Action::ShowMe);
    assert!(
        !page.session().shows_copy()
            && page.session().run.timeline.borrow().violations().is_empty()
    );
}

#[test]
fn skipping_the_question_shows_everything_again() {
    let mut page = begin("12", "late-receipt");
    go_to_decision(&mut page);
    assert!(page.speaks_for_node());
    page.act(Action::Play);
    assert!(page.session().local_view().is_none() && page.session().decision().is_none());
}
